//! `zablab lesson render`.

use std::fs;
use std::path::Path;

use pulldown_cmark::{Event, Options, Parser, Tag};
use tempfile::TempDir;

use crate::lesson::zablab;

const MARKUP: &str = include_str!("../../../tests/tests/page/teaching/markup.md");

fn examples() -> TempDir {
    let dir = TempDir::new().expect("there is a folder for temporary files");
    let examples = Path::new(env!("CARGO_MANIFEST_DIR")).join("../static/examples");
    for name in ["unit.md", "two-disks.md", "quorums.md", "quorums.svg"] {
        fs::copy(examples.join(name), dir.path().join(name)).expect("it can be copied");
    }
    dir
}

/// Renders into `out/`, and returns one of the files.
fn render(dir: &TempDir, arguments: &str, name: &str) -> String {
    let (code, said) = zablab(dir.path(), &format!("lesson render {arguments} --out out"));
    assert_eq!(code, Some(0), "{said}");
    read(dir, name)
}

fn read(dir: &TempDir, name: &str) -> String {
    fs::read_to_string(dir.path().join("out").join(name)).expect(name)
}

/// The text of a Markdown file, which must have no HTML, and link only to files that exist.
fn plain_text(dir: &TempDir, markdown: &str) -> String {
    let mut text = String::new();
    for event in Parser::new_ext(markdown, Options::ENABLE_TABLES) {
        match event {
            Event::Html(html) | Event::InlineHtml(html) => panic!("{html} in {markdown}"),
            Event::Start(Tag::Image { dest_url, .. } | Tag::Link { dest_url, .. }) => {
                assert!(dest_url.starts_with("https:") || !read(dir, &dest_url).contains("<img"));
            }
            Event::Text(piece) | Event::Code(piece) => text += &piece,
            _ => {}
        }
    }
    text
}

#[test]
#[ignore = "slow"]
fn pictures_are_stills_unless_the_site_is_named() {
    let dir = examples();
    let still = render(&dir, "leader-dies --lang zh-CN", "leader-dies.html");
    assert!(still.contains("<html lang=\"zh-CN\">") && still.contains("<svg"));
    assert!(!still.contains("<script") && !still.contains("?s="));
    let live = render(
        &dir,
        "two-disks.md --site https://HOST/z/index.html?s=x",
        "two-disks.html",
    );
    let frame = "\"https://HOST/z/index.html?ui=figure&amp;lang=en#at=beat:two-disks&amp;lesson=";
    assert!(live.contains("<script>") && live.contains(frame));
    assert!(!live.contains("fetch("), "only the site fetches ahead");
    let linked = render(
        &dir,
        "watches --markdown --site https://HOST/z",
        "watches.md",
    );
    assert!(linked.contains("/1.svg)](https://HOST/z/?s=watches&ui=story&lang=en#at=beat:"));
}

#[test]
fn links_between_the_lessons_of_a_unit_reach_their_chapters() {
    let dir = examples();
    let write = |name: &str, text: &str| fs::write(dir.path().join(name), text).expect(name);
    fs::create_dir(dir.path().join("more")).expect("it is new");
    let lesson = fs::read_to_string(dir.path().join("two-disks.md")).expect("it was copied");
    write(
        "more/b.md",
        &format!("{lesson}\n[Back](../two-disks.md#at=beat:healed)\n"),
    );
    write(
        "unit.md",
        "# U\n\n[On](./more/b.md#at=beat:healed)\n\n1. [A](two-disks.md)\n2. [B](more/b.md)\n",
    );
    for (option, ending, id) in [("", "html", "ch-healed"), (" --markdown", "md", "4-healed")] {
        let cover = render(
            &dir,
            &format!("unit.md{option}"),
            &format!("index.{ending}"),
        );
        assert!(cover.contains(&format!("02-b.{ending}#{id}")));
        let second = read(&dir, &format!("02-b.{ending}"));
        assert!(second.contains(&format!("01-two-disks.{ending}#{id}")));
    }
}

#[test]
#[ignore = "slow"]
fn a_unit_has_a_cover_and_each_lesson_leads_to_the_next() {
    let dir = examples();
    assert!(render(&dir, "unit.md", "index.html").contains("href=\"01-leader-dies.html\""));
    assert!(read(&dir, "01-leader-dies.html").contains("href=\"02-two-disks.html\""));
    let cover = render(&dir, "unit.md --markdown", "index.md");
    assert!(cover.contains("(02-two-disks.md)"), "{cover}");
    assert!(plain_text(&dir, &cover).contains("Two short lessons"));
    assert!(plain_text(&dir, &read(&dir, "02-two-disks.md")).contains("is on the disks of"));
}

#[test]
fn markdown_has_its_formulas_and_pictures_that_need_no_style_sheet() {
    let dir = examples();
    let text = plain_text(&dir, &render(&dir, "quorums.md --markdown", "quorums.md"));
    assert!(text.contains("2f+1"), "{text}");
    let stage = read(&dir, "quorums-pictures/1.svg");
    assert!(stage.contains("xmlns=") && !stage.contains("var("));
}

#[test]
fn markup_in_a_lesson_stays_text() {
    let dir = examples();
    let write = "client a server=2\na create /x \"<img src=x>\"\nuntil quiet\ncrash 1 power";
    let signs = "\n1\\. \\*a\\* \\[b\\](c) &amp;lt; `` `<i>` ``\n\n````text\n```\n<b>\n````\n";
    let lesson = MARKUP.replace("crash 1 power", write) + signs;
    fs::write(dir.path().join("markup.md"), lesson).expect("it can be written");
    let html = render(&dir, "markup.md", "markup.html");
    for markup in [
        "<img",
        "<script",
        "<iframe",
        "<u>",
        "<svg onload",
        "\"javascript:",
    ] {
        assert!(!html.contains(markup), "{markup}");
    }
    let text = plain_text(&dir, &render(&dir, "markup.md --markdown", "markup.md"));
    for kept in [
        "</script> & {title}",
        "<u>Head</u>",
        "1. *a* [b](c) &lt; `<i>`",
        "```\n<b>",
    ] {
        assert!(text.contains(kept), "{kept} in {text}");
    }
}

#[test]
fn bad_input_is_named_and_only_an_earlier_article_is_replaced() {
    let dir = examples();
    let lesson = fs::read_to_string(dir.path().join("two-disks.md")).expect("it was copied");
    let wrong = lesson.replace("\nheal\n", "\nexpect leader 1\n");
    fs::write(dir.path().join("wrong.md"), wrong).expect("it can be written");
    for (arguments, hint) in [
        ("two-disks.md --markdown --out .", "Choose another folder"),
        ("leader-dise --out out", "did you mean"),
        ("quorums.svg --out out", "ends in .md"),
        ("wrong.md --out out", "wrong.md:"),
        (
            "two-disks.md --out out --site zablab",
            "https://HOST/zablab/",
        ),
    ] {
        let (code, said) = zablab(dir.path(), &format!("lesson render {arguments}"));
        assert!(
            code == Some(2) && said.contains(hint),
            "{arguments}: {said}"
        );
    }
    assert!(!dir.path().join("out").exists());
    let again = || render(&dir, "two-disks.md --markdown", "two-disks.md");
    assert_eq!(again(), again());
    assert_eq!(read(&dir, "../two-disks.md"), lesson);
}
