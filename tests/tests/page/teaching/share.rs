//! Tests of the "Share" dialog: links, an `<iframe>` for an article, and the page as one file. The links in Help are
//! tested too.

use std::fs;
use std::path::Path;
use std::process::Command;

use data_encoding::BASE64;
use flate2::bufread::DeflateDecoder;
use rawzip::ZipArchive;
use zablab_tests::browser::{Page, Site, View, in_browser, temp_folder};
use zablab_tests::live::program;
use zablab_tests::{Extent, sweep};

use crate::{assert_sound, assert_sound_again, digest, dist, of, script};

/// JavaScript that intercepts downloads, and stores the file as base64 in `window.saved` instead.
pub(crate) const KEEP: &str = "(() => { const make = URL.createObjectURL;
    URL.createObjectURL = blob => {
        const reader = new FileReader();
        reader.onload = () => { window.saved = reader.result.split(',')[1]; };
        reader.readAsDataURL(blob);
        return make(blob);
    };
    HTMLAnchorElement.prototype.click = () => {}; })()";

/// Presses the button with this id in the Share dialog, and returns the file that it would download.
pub(crate) async fn saved(page: &Page, id: &str) -> Vec<u8> {
    page.value(KEEP).await;
    page.press("tool", "share").await;
    page.press("share", id).await;
    kept(page).await
}

/// Waits for the download that [`KEEP`] intercepts, and returns its bytes.
pub(crate) async fn kept(page: &Page) -> Vec<u8> {
    page.wait_until("typeof window.saved === 'string'").await;
    let letters = page.value("window.saved").await;
    let letters = letters.as_str().expect("a text");
    BASE64.decode(letters.as_bytes()).expect("base64")
}

pub(crate) fn address(file: &Path) -> String {
    format!("file://{}", file.display())
}

sweep!(a_moment_is_shared_as_a_link_a_frame_and_a_line_for_a_notebook);
fn a_moment_is_shared_as_a_link_a_frame_and_a_line_for_a_notebook(extent: Extent) {
    in_browser(async |site, browser| {
        for (lang, theme) in extent.only(&[0], [("en", "light"), ("zh-CN", "dark")]) {
            let view = View::default().lang(lang).theme(theme);
            let page = browser
                .open(&site.page(), "s=leader-dies", "at=beat:copies", &view)
                .await;
            page.press("tool", "share").await;
            let text = async |id: &str| {
                let value = page.value(&format!("{}.value", of("share-text", id))).await;
                value.as_str().unwrap_or_default().to_owned()
            };
            let link = format!("{}?s=leader-dies#at=beat:copies", site.page());
            assert_eq!(text("link").await, link);
            assert_sound(&page, &site).await;
            page.press("share-choice", "zh").await;
            page.press("share-choice", "begin").await;
            let framed = format!("{}?s=leader-dies&lang=zh-CN&ui=embed", site.page());
            page.wait_until(&format!(
                "{}.value === 'from IPython.display import IFrame; IFrame(\"{framed}\", \"100%\", 560)'",
                of("share-text", "notebook")
            ))
            .await;
            let article = text("article").await;
            assert!(
                article.starts_with(&format!("<iframe src=\"{framed}\" title=\"")),
                "{article}"
            );
            // The button copies the text to the clipboard. If the clipboard is missing or forbidden, the button selects the
            // text instead.
            if lang == "en" {
                page.value(
                    "Object.defineProperty(navigator, 'clipboard', { value: undefined }) && 0",
                )
                .await;
            }
            page.press("share", "article").await;
            page.wait_until("/Copied|Selected|已/.test(document.querySelector('.sheet.share [role=status]').textContent)")
                .await;
        }
    });
}

#[test]
fn a_run_that_is_too_long_for_a_link_goes_by_file() {
    in_browser(async |site, browser| {
        let comments = "%23+a+comment~".repeat(200);
        let hash =
            format!("at=0&digest=0&run=zablab+1~{comments}ensemble+servers%3D3+seed%3D1~run+1s");
        let page = browser
            .open(&site.page(), "ui=full", &hash, &View::default())
            .await;
        page.press("tool", "share").await;
        page.wait_until(&format!("{} !== null", of("share", "file")))
            .await;
        let with_link = "[data-kind=share-text]:not([data-id=block], [data-id=script])";
        assert_eq!(page.count(with_link).await, 0);
        page.press("sheet-close", "share").await;
        page.press("transport", "link").await;
        page.wait_until(
            "document.querySelector('.toast').textContent.includes('too long for a link')",
        )
        .await;

        let run = (script(&page).await, digest(&page).await);
        assert_eq!(run.0.matches("# a comment").count(), 200);
        let folder = temp_folder();
        let file = folder.path().join("run.html");
        fs::write(&file, saved(&page, "file").await).expect("the file can be written");
        page.go(&address(&file)).await;
        page.wait_ready().await;
        assert_eq!((script(&page).await, digest(&page).await), run);
    });
}

#[test]
fn the_page_as_one_file_opens_without_a_network_at_its_own_moment() {
    in_browser(async |site, browser| {
        let folder = temp_folder();
        let folder = folder.path();
        let query = "s=two-leaders&lang=zh-CN";
        let page = browser
            .open(&site.page(), query, "at=beat:one-ok", &View::default())
            .await;
        let digest = page.root("data-digest").await;
        let file = folder.join("lesson.html");
        fs::write(&file, saved(&page, "file").await).expect("the file can be written");

        page.go(&address(&file)).await;
        page.wait_ready().await;
        assert_eq!(page.root("data-digest").await, digest);
        // A page that was saved as one file can be saved again from that file.
        let again = String::from_utf8(saved(&page, "file").await).expect("it is a text");
        // The saved file offers no links to share, because a link to a local file would be useless to other readers.
        assert_eq!(page.count("[data-kind=share-text]").await, 0);
        let first = fs::read_to_string(&file).expect("it was written");
        // Compare only the code, because the static preview in the body depends on the language and window at the time of
        // saving.
        assert!(code(&again) == code(&first), "it is another page");
        // Without JavaScript, the file still shows a picture and an explanation.
        let body = &first[first.find("<body>").expect("it has a body")..];
        assert!(
            body.contains("class=\"stage") && body.contains("画面会动起来"),
            "{body}"
        );

        // The file must also start and report to its host in a sandboxed frame that only allows scripts, and in a `srcdoc`
        // frame.
        let text = first.replace('&', "&amp;").replace('"', "&quot;");
        let frames = [
            "sandbox='allow-scripts' src='lesson.html'".to_owned(),
            format!("srcdoc=\"{text}\""),
        ];
        for (at, frame) in frames.iter().enumerate() {
            let host = folder.join(format!("host{at}.html"));
            let head = "<!DOCTYPE html><title>x</title><script>heard = []; onmessage = e => heard.push(e.data.zablab)</script>";
            let text = format!("{head}<iframe {frame} width='720' height='450'></iframe>");
            fs::write(&host, text).expect("the file can be written");
            page.go(&address(&host)).await;
            page.wait_until("heard.some(it => it && it.ready && it.at === 'beat:one-ok')")
                .await;
        }
    });
}

/// Copies what the built page needs to run.
pub(crate) fn copy_page(folder: &Path) {
    let parts = ["", "scenarios", "read", "read/en", "read/zh"];
    for part in parts.iter().filter(|part| dist().join(part).is_dir()) {
        let to = folder.join(part);
        fs::create_dir_all(&to).expect("a folder can be made");
        let entries = fs::read_dir(dist().join(part)).expect("it is a folder");
        for entry in entries.flatten().filter(|it| it.path().is_file()) {
            fs::copy(entry.path(), to.join(entry.file_name())).expect("it can be copied");
        }
    }
}

/// Copies the built page and gives it three style sheets, because a page under `trunk serve` also has several. Returns the
/// names of the files that go into a page saved as one file.
pub(crate) fn deploy(folder: &Path) -> Vec<String> {
    copy_page(folder);
    let mut parts = Vec::new();
    for entry in fs::read_dir(folder).expect("it is a folder").flatten() {
        let name = entry.file_name().to_string_lossy().into_owned();
        parts.extend(Some(name).filter(|name| name.starts_with("zablab-web")));
    }
    // The tests' sites do not compress, so the page takes a compressed copy where there is one.
    parts.retain(|name| !folder.join(format!("{name}.gz")).exists());
    let index = fs::read_to_string(folder.join("index.html")).expect("it was copied");
    let mut links = String::new();
    for name in ["second", "third"] {
        let file = format!("{name}.css");
        fs::write(folder.join(&file), format!(".{name} {{ top: 0 }}")).expect("it can be written");
        links += &format!("<link rel='stylesheet' href='{file}'>");
        parts.push(file);
    }
    let index = index.replace("</head>", &(links + "</head>"));
    fs::write(folder.join("index.html"), index).expect("it can be written");
    parts
}

sweep!(a_saved_page_is_whole_or_the_page_says_that_it_failed);
fn a_saved_page_is_whole_or_the_page_says_that_it_failed(extent: Extent) {
    in_browser(async |_, browser| {
        let folder = temp_folder();
        let parts = deploy(folder.path());
        let site = Site::new(folder.path());
        let page = browser
            .open(&site.page(), "ui=full", "", &View::default())
            .await;
        let file = String::from_utf8(saved(&page, "file").await).expect("it is a text");
        let places = ["--paper:", ".second {", ".third {", "</style>"].map(|part| file.find(part));
        assert!(places[0].is_some() && places.is_sorted(), "{places:?}");

        page.value("delete window.saved").await;
        let status = "document.querySelector('.sheet.share [role=status]').textContent";
        let fails = async |id: &str, part: &str| {
            // Pressing an option clears the result of the previous attempt.
            page.press("share-choice", "here").await;
            page.wait_until(&format!("!{status}.includes('{part}')"))
                .await;
            page.press("share", id).await;
            page.wait_until(&format!("{status}.includes('did not deliver {part}')"))
                .await;
            let button = format!("{}.textContent", of("share", id));
            assert_eq!(page.value(&button).await, "Not saved");
            assert_eq!(page.value("typeof window.saved").await, "undefined");
        };
        for part in &parts[..extent.pick(1, parts.len())] {
            let (file, aside) = (folder.path().join(part), folder.path().join("aside"));
            fs::rename(&file, &aside).expect("it can be moved");
            fails("file", part).await;
            fs::write(&file, "\n<!DOCTYPE html><title>Welcome</title>").expect("it can be written");
            fails("platform", part).await;
            fs::rename(&aside, &file).expect("it can be moved back");
        }
        page.assert_accessible().await;
        let mut console = page.console().await;
        console.retain(|line| !line.contains("404"));
        assert_eq!(console, Vec::<String>::new());
    });
}

#[test]
fn an_own_script_can_be_shared_from_its_beginning() {
    in_browser(async |site, browser| {
        let run = "run=zablab+1~ensemble+servers=3~until+leader~beat+elected~run+1s";
        let hash = format!("at=beat:elected&{run}");
        let page = browser
            .open(&site.page(), "ui=story", &hash, &View::default())
            .await;
        page.wait_until("document.documentElement.dataset.chapter === '1/1'")
            .await;
        assert_eq!(page.count("[data-kind=notice]").await, 0);
        page.press("tool", "share").await;
        page.press("share-choice", "begin").await;
        let link = format!("{}?ui=story#at=t=0&{run}", site.page());
        page.wait_until(&format!("{}.value === '{link}'", of("share-text", "link")))
            .await;
    });
}

/// Opens Help and returns the id and the address of each of its links.
async fn help_links(page: &Page) -> Vec<(String, String)> {
    page.press("tool", "help").await;
    page.wait_until(&format!("{} !== null", of("glossary", "help")))
        .await;
    let links = "[...document.querySelectorAll('.help a[data-kind=help-link]')].map(a => [a.dataset.id, a.href])";
    serde_json::from_value(page.value(links).await).expect("a list")
}

sweep!(help_links_to_the_manual_and_the_download_beside_the_page);
fn help_links_to_the_manual_and_the_download_beside_the_page(extent: Extent) {
    in_browser(async |site, browser| {
        let dist = dist();
        let view = View::sized(720, 450).lang("zh-CN").theme("dark");
        let page = browser.open(&site.page(), "", "", &view).await;
        let manual = site.page() + "manual/index.zh-CN.html";
        // The development build has neither the manual nor a single-file copy of the page.
        if !dist.join("manual").is_dir() {
            assert!(help_links(&page).await.is_empty());
            return;
        }
        let mut expected = vec![("manual".to_owned(), manual.clone())];
        if dist.join("zablab.html").is_file() {
            expected.push(("download".to_owned(), site.page() + "zablab.html"));
        }
        assert_eq!(help_links(&page).await, expected);
        assert_sound(&page, &site).await;

        let page = browser.blank(&View::sized(390, 664)).await;
        page.go(&manual).await;
        page.wait_until(
            "getComputedStyle(document.querySelector('header')).display === 'flex' \
             && document.images[0].naturalWidth > 0",
        )
        .await;
        assert_sound(&page, &site).await;

        page.go(&(site.page() + "manual/docs/reference/lectures.html"))
            .await;
        for lesson in ["one-write", "leader-dies"] {
            let link = format!("a[href^='../../../index.html?s={lesson}&ui=present#at=beat:']");
            assert!(
                page.count(&link).await > 0,
                "the plan does not open {lesson}"
            );
        }
        let plans = "a[href^='../../../index.html?ui=present&course=lecture-']";
        assert_eq!(page.count(plans).await, 3);

        for (old, new) in extent.only(
            &[2],
            [
                ("exams.html", "homework.html#paper-exams"),
                ("scripts.html#facts", "scripts.html#facts"),
                ("cli.html#test-and-restore", "backups.html#test-and-restore"),
            ],
        ) {
            page.go(&format!("{}manual/docs/{old}", site.page())).await;
            let is_there = format!("location.href.endsWith('/docs/reference/{new}')");
            page.wait_until(&format!("{is_there} && document.readyState === 'complete'"))
                .await;
        }
        assert_sound_again(extent, &page, &site).await;
    });
}

#[test]
#[ignore = "long page test"]
fn everything_in_share_works_from_a_plain_trunk_build_under_any_path() {
    in_browser(async |_, browser| {
        // `cargo xtask test page` keeps Trunk's unprocessed output here. It has an inline script, so it must be served
        // without the strict content security policy.
        let built = Path::new(env!("CARGO_MANIFEST_DIR")).join("../target/trunk-page");
        let site = Site::lenient(&built);
        let page = browser
            .open(
                &site.page(),
                "s=leader-dies",
                "at=beat:copies",
                &View::default(),
            )
            .await;
        assert!(page.count("link[rel=stylesheet]").await > 20);
        let looks = "[document.documentElement.dataset.digest, \
            [...document.styleSheets].reduce((sum, it) => sum + it.cssRules.length, 0)]";
        let served = page.value(looks).await;
        assert_eq!(help_links(&page).await, []);
        page.press("sheet-close", "help").await;

        let file = saved(&page, "file").await;
        for id in ["link", "article", "notebook", "slide"] {
            let text = page.value(&format!("{}.value", of("share-text", id))).await;
            let link = format!("{}?s=leader-dies", site.page());
            assert!(text.as_str().is_some_and(|it| it.contains(&link)), "{text}");
        }
        let next_file = async |kind: &str, id: &str| {
            page.value("delete window.saved").await;
            page.press(kind, id).await;
            kept(&page).await
        };
        let lesson = unzipped(next_file("share", "platform").await, "lesson.html");
        page.press("share", "picture").await;
        let picture = String::from_utf8(next_file("figure-save", "svg").await).expect("a text");
        assert!(picture.contains("<svg") && picture.contains(" fill=\"#"));
        page.assert_console_clean().await;
        page.assert_loads_only_from(&site.origin()).await;

        let file = String::from_utf8(file).expect("it is a text");
        assert!(code(&lesson) == code(&file), "the package has another page");
        let folder = temp_folder();
        let path = folder.path().join("lesson.html");
        fs::write(&path, file).expect("the file can be written");
        page.go(&address(&path)).await;
        page.wait_ready().await;
        assert_eq!(page.value(looks).await, served);
        assert_eq!(help_links(&page).await, []);
        page.assert_console_clean().await;
    });
}

#[test]
fn only_its_own_lesson_replaces_an_article_that_the_page_has_saved() {
    const LESSON: &str = include_str!("../../../../static/examples/two-disks.md");
    in_browser(async |site, browser| {
        let query = "lesson=examples/two-disks.md";
        let page = browser
            .open(&site.page(), query, "", &View::default())
            .await;
        let (folder, article) = (temp_folder(), saved(&page, "reading").await);
        let file = folder.path().join("in.html");
        fs::write(&file, &article).expect("it can be written");
        // The other lesson has the same title and the same chapters.
        let other = LESSON.replacen("\nheal\n", "\nrun 1ms\nheal\n", 1);
        for (lesson, is_replaced) in [(other.as_str(), false), (LESSON, true)] {
            fs::write(folder.path().join("in.md"), lesson).expect("it can be written");
            let done = Command::new(program())
                .args(["lesson", "render", "in.md", "--out", "."])
                .current_dir(folder.path())
                .output()
                .expect("it starts");
            let said = String::from_utf8_lossy(&done.stderr);
            assert_eq!(said.contains("another lesson"), !is_replaced, "{said}");
            assert_eq!(fs::read(&file).is_ok_and(|it| it != article), is_replaced);
        }
    });
}

/// The part of a page saved as one file that holds its styles, code and lessons.
fn code(file: &str) -> &str {
    let from = file.find("<style").expect("it has a style sheet");
    &file[from..file.find("</head>").expect("it has a head")]
}

/// The text of one file in a zip.
pub(crate) fn unzipped(zip: Vec<u8>, name: &str) -> String {
    let zip = ZipArchive::from_slice(zip).expect("it is a zip");
    let mut entries = zip.entries().flatten();
    let entry = entries.find(|it| it.file_path().as_bytes() == name.as_bytes());
    let member = zip.get_entry(entry.expect("it has the file").wayfinder());
    let inflated = DeflateDecoder::new(member.expect("a member").data());
    std::io::read_to_string(inflated).expect("it is a text")
}
