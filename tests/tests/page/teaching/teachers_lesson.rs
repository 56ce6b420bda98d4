//! Tests of a teacher's own lesson: opening it from a file, from the page's site and from a link, and sharing it.

use std::fs;
use std::io::{Read, Write};
use std::path::Path;

use data_encoding::BASE64URL;
use flate2::Compression;
use flate2::bufread::DeflateDecoder;
use flate2::write::DeflateEncoder;
use rawzip::ZipArchive;
use zablab_tests::browser::{Page, Site, View, in_browser, temp_folder};

use super::share::{address, deploy, saved};
use crate::{assert_sound, of, reload};

const TWO_DISKS: &str = include_str!("../../../../static/examples/two-disks.md");
const MARKUP: &str = include_str!("markup.md");
const TITLE: &str = "document.querySelector('.story-title')?.textContent";

pub(crate) fn still_view() -> View {
    let mut view = View::sized(1280, 800);
    view.reduced_motion = true;
    view
}

/// Encodes a lesson as a URL fragment without using the page's own encoder, as another program would.
pub(crate) fn carried(lesson: &str) -> String {
    let mut encoder = DeflateEncoder::new(Vec::new(), Compression::fast());
    encoder.write_all(lesson.as_bytes()).expect("in memory");
    let bytes = encoder.finish().expect("in memory");
    format!("lesson={}", BASE64URL.encode(&bytes))
}

fn title_of(lesson: &str) -> &str {
    let title = lesson.lines().find_map(|line| line.strip_prefix("# "));
    title.expect("a lesson has a title")
}

pub(crate) async fn drop_files(page: &Page, files: &[&Path]) {
    for kind in ["dragEnter", "dragOver", "drop"] {
        page.drag(kind, files).await;
    }
}

async fn assert_at_first_chapter(page: &Page, lesson: &str) {
    assert_eq!(page.value(TITLE).await, title_of(lesson));
    let chapter = page.root("data-chapter").await.unwrap_or_default();
    assert!(chapter.starts_with("1/"), "{chapter}");
}

/// Presses the main button until the lesson ends, and gives the first answer to each question. Returns all text that was
/// shown.
pub(crate) async fn complete(page: &Page) -> String {
    let presses = "(async () => {
        const find = css => document.querySelector(css);
        let read = '';
        for (let presses = 0; presses < 300; presses += 1) {
            read += find('.tell').textContent + '\\n';
            const answer = find('[data-kind=answer]:not(:checked)[data-id=a]');
            if (!find('[data-kind=answer]') && find('[data-kind=end]')) return read;
            (answer ?? find('[data-kind=next]')).click();
            // After a slow render, Yew handles the next click only from a timer.
            await new Promise(done => requestAnimationFrame(() => setTimeout(done)));
        }
        return 'no end: ' + read;
    })()";
    let read = page.value(presses).await;
    let read = read.as_str().expect("a text").to_owned();
    assert!(!read.starts_with("no end"), "{read}");
    read
}

async fn complete_two_disks(page: &Page) {
    assert_at_first_chapter(page, TWO_DISKS).await;
    let read = complete(page).await;
    let question = TWO_DISKS.lines().find_map(|it| it.strip_prefix("### "));
    assert!(read.contains(question.expect("it asks")), "{read}");
    assert!(read.contains("You said"), "{read}");
}

pub(crate) async fn share_text(page: &Page, id: &str) -> String {
    let field = of("share-text", id);
    page.wait_until(&format!("{field} !== null")).await;
    let text = page.value(&format!("{field}.value")).await;
    text.as_str().expect("a text").to_owned()
}

pub(crate) async fn problems(page: &Page) -> String {
    page.wait_until("document.querySelector('.problems[open]') !== null")
        .await;
    page.text(".problems ul").await
}

#[test]
#[ignore = "long page test"]
fn a_dropped_lesson_is_completed_and_travels_as_a_link_and_as_one_file() {
    in_browser(async |site, browser| {
        let folder = temp_folder();
        let [good, bad, html] = ["good.md", "bad.md", "a.html"].map(|it| folder.path().join(it));
        fs::write(&good, TWO_DISKS).expect("it is written");
        let wrong = "# Bad\n\n```zab\nensemble servers=3\nexplode 1\n```\n\n## A\n\n### Q?\n\n- [ ] a\n- [ ] b\n";
        fs::write(&bad, wrong).expect("it is written");
        let view = still_view();
        let page = browser.open(&site.page(), "ui=full", "", &view).await;
        let untrue = folder.path().join("untrue.md");
        let text =
            "# U\n```zab\nuntil quiet\n```\n## A\n### Q?\n- [x] S1 `expect leader 1`\n- [ ] S3\n";
        fs::write(&untrue, text).expect("it is written");
        drop_files(&page, &[&untrue]).await;
        let listed = problems(&page).await;
        assert!(
            listed.contains("untrue.md:7") && listed.contains("marked right"),
            "{listed}"
        );
        page.press("sheet-close", "problems").await;

        drop_files(&page, &[&good]).await;
        page.wait_until(&format!("{TITLE} === {:?}", title_of(TWO_DISKS)))
            .await;
        reload(&page).await;
        complete_two_disks(&page).await;

        drop_files(&page, &[&bad]).await;
        let listed = problems(&page).await;
        assert!(
            listed.contains("bad.md:5") && listed.contains("bad.md:10"),
            "{listed}"
        );
        assert_sound(&page, &site).await;
        page.press("sheet-close", "problems").await;
        assert_eq!(page.count("[data-kind=end]").await, 1);

        // The teacher's own experiments in the lesson survive a reload, but are not included in what is shared with
        // students.
        page.click("[data-kind=next]").await;
        page.wait_until(&format!("{} !== null", of("story", "lesson")))
            .await;
        reload(&page).await;
        assert_eq!(page.value(TITLE).await, title_of(TWO_DISKS));
        assert_eq!(page.count("[data-kind=story][data-id=lesson]").await, 1);
        fs::write(&html, saved(&page, "file").await).expect("it is written");
        let link = share_text(&page, "link").await;

        page.go(&address(&html)).await;
        page.wait_ready().await;
        complete_two_disks(&page).await;
        page.press("tool", "share").await;
        page.click("#share-site").await;
        page.keys(&site.page()).await;
        page.press("share", "site").await;
        assert_eq!(share_text(&page, "link").await, link);

        page.go(&link).await;
        page.wait_ready().await;
        complete_two_disks(&page).await;
        assert_sound(&page, &site).await;
    });
}

#[test]
fn a_lesson_is_fetched_from_the_own_site_and_from_no_other() {
    in_browser(async |site, browser| {
        let (view, query) = (still_view(), "lesson=examples/two-disks.md");
        let page = browser.open(&site.page(), query, "", &view).await;
        complete_two_disks(&page).await;
        page.press("tool", "share").await;
        let link = format!("{}?{query}", site.page());
        assert_eq!(share_text(&page, "link").await, link);
        assert_sound(&page, &site).await;

        let folder = temp_folder();
        deploy(folder.path());
        let other = Site::new(folder.path());
        let elsewhere = format!("{}examples/two-disks.md", site.page());
        page.go(&format!(
            "{}?lesson=index.html&translation={elsewhere}",
            other.page()
        ))
        .await;
        let listed = problems(&page).await;
        assert!(listed.contains("a web page instead"), "{listed}");
        assert!(listed.contains("only from the web site"), "{listed}");
        assert_sound(&page, &other).await;

        let whole = carried(TWO_DISKS);
        page.go(&format!("{}#{}", site.page(), &whole[..whole.len() / 2]))
            .await;
        assert!(problems(&page).await.contains("cut off"));
        page.go(&format!("{}?lesson=absent.md", site.page())).await;
        assert!(problems(&page).await.contains("404"));
        let mut console = page.console().await;
        console.retain(|line| !line.contains("404"));
        assert_eq!(console, Vec::<String>::new());
    });
}

#[test]
fn html_in_a_lesson_stays_text_in_the_page_and_in_every_export() {
    in_browser(async |site, browser| {
        let is_text = async |page: &Page| {
            let live = "[onerror], [onload], [onclick], [href^=javascript], body iframe, .app style, .app u";
            assert_eq!(page.count(live).await, 0);
            assert_eq!(page.value("typeof window.ran").await, "undefined");
        };
        let page = browser
            .open(&site.page(), "", &carried(MARKUP), &still_view())
            .await;
        assert_at_first_chapter(&page, MARKUP).await;
        is_text(&page).await;
        assert_sound(&page, &site).await;
        page.value("dispatchEvent(new Event('beforeprint'))").await;
        assert_eq!(page.count("#handout").await, 1);
        is_text(&page).await;
        page.value("dispatchEvent(new Event('afterprint'))").await;

        // An export that starts at the current position contains a static HTML preview of the picture and its text, so the
        // title must be escaped there too.
        page.press("tool", "share").await;
        page.press("share-choice", "here").await;
        let mut exports = Vec::new();
        for id in ["article", "slide"] {
            exports.push(share_text(&page, id).await);
        }
        page.press("sheet-close", "share").await;
        let file = String::from_utf8(saved(&page, "file").await).expect("a text");
        page.press("sheet-close", "share").await;
        page.value("delete window.saved").await;
        let zip = ZipArchive::from_slice(saved(&page, "platform").await).expect("a zip");
        for entry in zip.entries() {
            let member = zip.get_entry(entry.expect("an entry").wayfinder());
            let mut text = String::new();
            let mut reader = DeflateDecoder::new(member.expect("a member").data());
            reader.read_to_string(&mut text).expect("a text");
            exports.push(text);
        }
        exports.push(file.clone());
        assert_eq!(exports.len(), 6);
        for export in exports {
            assert!(export.contains("&lt;img src=x"), "the title is missing");
            assert!(!export.contains("<img src=x") && !export.contains("<script>window.ran"));
        }

        let folder = temp_folder();
        let html = folder.path().join("a.html");
        fs::write(&html, file).expect("it is written");
        page.go(&address(&html)).await;
        page.wait_ready().await;
        let read = complete(&page).await;
        for text in [
            "<script>window.ran=1</script>",
            "Is {this} <i onclick=\"window.ran=1\">[1, 2] text</i>?",
            "<svg onload=",
            "<u>Head</u>",
        ] {
            assert!(read.contains(text), "{text} is not in {read}");
        }
        is_text(&page).await;
        page.assert_console_clean().await;
    });
}

#[test]
fn a_slow_render_delays_neither_the_roots_attributes_nor_the_saved_position() {
    in_browser(async |site, browser| {
        let lesson =
            "# Slow\n```zab\nuntil quiet\n```\n## One\nA.\n## Two\n```zab\nrun 1s\n```\nB.\n";
        let page = browser
            .open(&site.page(), "", &carried(lesson), &still_view())
            .await;
        // With this clock every render seems to exceed Yew's time slice. No timer can fire between the click and the result.
        let press = "(async () => {
            await new Promise(done => requestAnimationFrame(() => setTimeout(done)));
            let now = Date.now();
            Date.now = () => now += 20;
            document.querySelector('[data-kind=next]').click();
            while (!document.querySelector('[data-kind=end]')) await new Promise(done =>
                new MutationObserver(done).observe(document.body, { subtree: true, childList: true, attributes: true }));
            for (let microtasks = 0; microtasks < 20; microtasks += 1) await null;
            const { chapter, step } = document.documentElement.dataset;
            sessionStorage.clear();
            dispatchEvent(new Event('pagehide'));
            return `${chapter} ${Object.values(sessionStorage).some(it => it.includes(`shown 0 ${step}`))}`;
        })()";
        assert_eq!(page.value(press).await, "2/2 true");
    });
}

#[test]
fn a_contents_link_scrolls_the_article_and_is_text_in_the_player() {
    in_browser(async |site, browser| {
        let filler = "Text.\n\n".repeat(40);
        let lesson = carried(&format!(
            "# Notes\n```zab\nuntil quiet\n```\n## One\n### Contents\n[Reads](#读)\n\
             ## Two\n{filler}### 读\n{filler}"
        ));
        let page = browser.open(&site.page(), "", &lesson, &still_view()).await;
        assert_eq!(page.text(".formatted .subheading").await, "Contents");
        assert_eq!(page.count(".formatted .subheading + p a").await, 0);
        let page = browser
            .open(&site.page(), "ui=read", &lesson, &still_view())
            .await;
        page.click("#heading-contents + p a").await;
        let top = "document.getElementById('heading-读').getBoundingClientRect().top";
        page.wait_until(&format!("Math.abs({top}) < 200")).await;
    });
}
