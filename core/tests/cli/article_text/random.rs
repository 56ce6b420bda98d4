//! Random notes whose words are numbered, so that a lost, repeated or moved one shows.

use pulldown_cmark::{Event, Options, Parser};
use zablab_core::base::Dice;
use zablab_core::base::rng::Subject;
use zablab_tests::seeds;

use super::{TOP, exported, lesson, warned_lines};

/// In all patterns, `@` is a word and `%` is one of these phrases.
const PHRASES: &[&str] = &[
    "@",
    "@ @",
    "*@*",
    "**@**",
    "~~@~~",
    "`@`",
    "[@](a.pdf)",
    "[@](#week)",
    "@<br>@",
    "@[^n]",
    "中**“@”：**文",
    "**中(@)**@",
    "@**“中”**@",
    "@ <!-- secret -->",
    "@<!-- secret | `secret` --><!--secret-->@",
    "@ $x$ &amp; $5",
    "~~**@** @~~",
];
const BLOCKS: &[&str] = &[
    "%",
    "% %\n%",
    "**@**",
    "**Remember:** %",
    "### %",
    "##### %",
    "- %\n  - %\n- %",
    "3. %\n\n   %\n4. %",
    "> %\n>\n> ### %",
    "| % | % |\n|-|-|\n| % | % |",
    "| @ |\n|-|\n| @ | @ |",
    "```python\n@ <!-- @ -->\n```",
    "~~~\n@\n~~~",
    "---",
    "[@]: @",
    "@ <!-- secret\n\n```mermaid\n@-->@\n```",
    "`<!-- @ -->`",
    "[^n]: %",
    "[^m]: @\n\n    %",
    "<!-- secret --> %",
    "<!-- secret --><!-- secret -->",
    "<!--\n## secret\n\n- [x] secret\n-->",
    "@ <!-- secret\n\nsecret --> %",
    "> @ <!-- secret\n> secret --> @",
    "<div>\n<!-- secret\n\nsecret -->\n%\n</div>",
    "<p align=center>%</p>",
    "<details>\n<summary>@</summary>\n\n%\n\n</details>",
    "<x-tag>@</x-tag>",
    "![@](missing.png)",
];

fn blocks(dice: &mut Dice) -> String {
    (0..dice.below(4))
        .flat_map(|_| [*dice.pick(BLOCKS), "\n\n"])
        .collect()
}

fn notes(dice: &mut Dice) -> String {
    let mut pattern = blocks(dice);
    for _ in 0..dice.below(4) {
        pattern += *dice.pick(&[
            "## @\n",
            "## 1. @ <!-- secret -->\n",
            "## @\n```zab\nrun 1ms\n```\n",
        ]);
        pattern += &blocks(dice);
        for _ in 0..dice.below(3) {
            // Markdown has the replies after all answers, so only the last one keeps its place.
            pattern.extend([
                "### @?\n",
                *dice.pick(&["", "%\n\n"]),
                "+ [x] @\n+ [ ] @\n  > %\n\n",
            ]);
            pattern += &blocks(dice);
        }
    }
    if dice.chance(1, 3) {
        pattern.extend([
            "## Try @\n```task\n",
            *dice.pick(&["", "goal: not leader\n"]),
            "```\n",
        ]);
        pattern += &blocks(dice);
    }
    let with_phrase = |part: &str| part.replace('%', dice.pick::<&str>(PHRASES));
    let pattern: String = pattern.split_inclusive('%').map(with_phrase).collect();
    let with_word = |(at, part): (usize, &str)| part.replace('@', &format!("qq{at}x"));
    pattern
        .split_inclusive('@')
        .enumerate()
        .map(with_word)
        .collect()
}

fn words(text: &str) -> Vec<u32> {
    let number = |rest: &str| rest.split_once('x')?.0.parse().ok();
    text.split("qq").skip(1).filter_map(number).collect()
}

fn shown_of_html(html: &str) -> String {
    assert!(!html.contains("<x-tag"));
    // The table of contents repeats the headings.
    let (before, rest) = html
        .split_once("<details class=\"book-outline\">")
        .unwrap_or((html, ""));
    let (_, after) = rest.split_once("</details>").unwrap_or_default();
    [before, after]
        .concat()
        .split('<')
        .filter_map(|part| Some(part.split_once('>')?.1))
        .collect()
}

fn shown_of_markdown(markdown: &str) -> String {
    let shown = |event| match event {
        Event::Html(html) | Event::InlineHtml(html) => panic!("{html} in {markdown}"),
        Event::Text(text) | Event::Code(text) => Some(text.into_string()),
        _ => None,
    };
    let options =
        Options::ENABLE_TABLES | Options::ENABLE_STRIKETHROUGH | Options::ENABLE_FOOTNOTES;
    Parser::new_ext(markdown, options)
        .filter_map(shown)
        .collect()
}

#[test]
fn every_word_appears_once_and_in_order_unless_its_line_has_a_warning() {
    let (mut written, mut compared) = (0, 0);
    for seed in seeds::or_fresh(0..100) {
        let text = notes(&mut Dice::new(seed, Subject::Generator));
        let (lesson, file) = (lesson(&text), format!("{TOP}{text}"));
        let warned = warned_lines(&lesson);
        let lines = (1..)
            .zip(file.lines())
            .filter(|(number, _)| !warned.contains(number));
        let expected: Vec<u32> = lines.flat_map(|(_, line)| words(line)).collect();
        let [html, markdown] = exported(&lesson, None);
        let case = format!("seed {seed}:\n{file}\nbecame\n{markdown}");
        assert!(
            !html.contains("secret") && !markdown.contains("secret"),
            "{case}"
        );
        for shown in [shown_of_html(&html), shown_of_markdown(&markdown)] {
            // ZabLab's own sentence below the task quotes a heading.
            let end = shown.find("Start from the chapter").unwrap_or(shown.len());
            let mut found = words(&shown[..end]);
            found.retain(|word| expected.contains(word));
            assert_eq!(found, expected, "{case}");
            assert!(!shown.contains(['*', '~', '\u{fdd0}']), "{case}");
        }
        written += words(&text).len();
        compared += expected.len();
    }
    assert!(
        compared * 10 > written * 8,
        "warnings excuse too many words"
    );
}
