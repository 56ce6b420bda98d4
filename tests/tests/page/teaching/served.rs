//! Under `trunk serve`, and only there, the page says how to get the manual and the book.

use std::fs;
use std::path::Path;

use zablab_tests::browser::{Page, Site, View, in_browser, temp_folder};
use zablab_tests::{Extent, sweep};

use super::share::{address, copy_page, saved};
use crate::{assert_sound, dist, of};

const SERVED: &str = "<meta name='zablab-served' content='target/serve'>";
const MANUAL: &str = "<meta name='zablab-manual' content='./manual/'>";
const BOOK: &str = "<meta name='zablab-book' content='./read/'>";
const GET_MANUAL: &str = "cargo xtask manual target/serve";
const GET_BOOK: &str = "cargo xtask book target/serve";

/// Serves a copy of the page that announces only `metas`, whichever build is being tested.
fn site_with(folder: &Path, metas: &[&str]) -> Site {
    copy_page(folder);
    let mut index = fs::read_to_string(dist().join("index.html")).expect("the page is built");
    for name in ["manual", "book", "download"] {
        index = index.replace(&format!("name=\"zablab-{name}\""), "name=\"unused\"");
    }
    // The loading screen must not look for articles in a book that is not announced.
    let index = index.replace(",true]", ",false]");
    let index = index.replace("</head>", &(metas.concat() + "</head>"));
    fs::write(folder.join("index.html"), index).expect("it can be written");
    Site::new(folder)
}

/// The addresses of the links and the commands in the element that `css` selects.
async fn offers(page: &Page, css: &str) -> Vec<String> {
    let place = format!("document.querySelector('{css}')");
    page.wait_until(&format!("{place} !== null")).await;
    let all = format!(
        "[...{place}.querySelectorAll('[data-kind=help-link][href], .how-to-add code')]\
         .map(it => it.getAttribute('href') ?? it.textContent)"
    );
    serde_json::from_value(page.value(&all).await).expect("a list")
}

sweep!(help_names_a_command_for_each_missing_part_and_links_to_the_others);
fn help_names_a_command_for_each_missing_part_and_links_to_the_others(extent: Extent) {
    in_browser(async |_, browser| {
        let links = ["./manual/index.zh-CN.html", "./read/zh/index.html"];
        let cases: [(&[&str], &str, &[&str]); 4] = [
            (&[], "en", &[]),
            (&[SERVED], "zh-CN", &[GET_MANUAL, GET_BOOK]),
            (&[SERVED, MANUAL], "en", &["./manual/index.html", GET_BOOK]),
            (&[SERVED, MANUAL, BOOK], "zh-CN", &links),
        ];
        for (metas, lang, expected) in extent.only(&[2], cases) {
            let folder = temp_folder();
            let site = site_with(folder.path(), metas);
            let view = View::sized(720, 450).lang(lang);
            let page = browser.open(&site.page(), "", "", &view).await;
            page.press("tool", "help").await;
            assert_eq!(offers(&page, ".hlinks").await, expected);
            assert_sound(&page, &site).await;
        }
    });
}

sweep!(the_search_and_the_editor_name_the_command_or_link_to_the_reference);
fn the_search_and_the_editor_name_the_command_or_link_to_the_reference(extent: Extent) {
    in_browser(async |_, browser| {
        for manual in extent.only(&[0], ["", MANUAL]) {
            let expected = |name| match manual {
                "" => [GET_MANUAL.to_owned()],
                _ => [format!("./manual/docs/reference/{name}.html")],
            };
            let (folder, view) = (temp_folder(), View::default());
            let site = site_with(folder.path(), &[SERVED, manual]);
            let page = browser.open(&site.page(), "", "", &view).await;
            page.press("tool", "gallery").await;
            page.press("gallery", "filter").await;
            page.keys("Moodle").await;
            page.wait_until(&format!("{} !== null", of("help-link", "homework")))
                .await;
            assert_eq!(offers(&page, "body").await, expected("homework"));
            assert_sound(&page, &site).await;

            let lesson = dist().join("examples/two-disks.md");
            fs::copy(lesson, folder.path().join("own.md")).expect("it can be copied");
            let page = browser.open(&site.page(), "lesson=own.md", "", &view).await;
            page.press("tool", "edit").await;
            page.press("editor", "format").await;
            assert_eq!(offers(&page, ".format-inside").await, expected("lessons"));
            assert_sound(&page, &site).await;
        }
    });
}

#[test]
fn a_file_saved_from_a_served_page_names_no_command() {
    in_browser(async |_, browser| {
        let folder = temp_folder();
        let site = site_with(folder.path(), &[SERVED]);
        let page = browser.open(&site.page(), "", "", &View::default()).await;
        let file = folder.path().join("saved.html");
        fs::write(&file, saved(&page, "file").await).expect("it can be written");
        page.go(&address(&file)).await;
        page.wait_ready().await;
        page.press("tool", "help").await;
        assert!(offers(&page, ".hlinks").await.is_empty());
    });
}
