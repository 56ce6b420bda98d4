//! Tests of images, formulas and a third language in a teacher's lesson: in the page, the editor and every export.

use std::fs;
use std::path::{Path, PathBuf};

use tempfile::TempDir;
use zablab_tests::browser::{Page, in_browser, temp_folder};

use super::share::{KEEP, address, kept, saved};
use super::teachers_lesson::{complete, drop_files, problems, still_view};
use crate::{assert_sound, of, reload};

const QUORUMS: &str = include_str!("../../../../static/examples/quorums.md");
const DRAWING: &str = include_str!("../../../../static/examples/quorums.svg");
const IS_DRAWN: &str = "document.querySelector('.tell .lesson-image')?.naturalWidth === 440";
const AREA: &str = "document.querySelector('[data-kind=editor-text][data-id=lesson]')";

fn write(folder: &TempDir, name: &str, content: impl AsRef<[u8]>) -> PathBuf {
    let path = folder.path().join(name);
    fs::write(&path, content).expect("it is written");
    path
}

async fn open(page: &Page, files: &[&Path]) {
    drop_files(page, files).await;
    page.wait_until("document.querySelector('.story-title')?.textContent.startsWith('How many')")
        .await;
}

#[test]
fn a_served_lesson_shows_its_formulas_and_its_image() {
    in_browser(async |site, browser| {
        let (query, at) = ("lesson=examples/quorums.md", "at=beat:two-are-down");
        let page = browser.open(&site.page(), query, at, &still_view()).await;
        assert_eq!(page.count("#stem math").await, 2);
        assert_eq!(page.count(".answers math").await, 3);
        let is_stacked = "(([above, below]) => above.getBoundingClientRect().bottom <= below.getBoundingClientRect().top)(document.querySelector('mfrac').children)";
        assert_eq!(page.value(is_stacked).await, true);
        assert_sound(&page, &site).await;
        complete(&page).await;
        page.wait_until(IS_DRAWN).await;
        page.press("story", "image").await;
        page.wait_until("document.querySelector('.sheet.image[open] img')?.width > 800")
            .await;
        assert_sound(&page, &site).await;
    });
}

#[test]
fn a_script_in_an_image_and_html_in_a_formula_do_nothing_in_the_page_or_a_saved_file() {
    in_browser(async |site, browser| {
        let folder = temp_folder();
        let script =
            "<script>top.ran = 1</script><image href='/loaded.png' onerror='top.ran = 1'/></svg>";
        let formula = "$\\text{<img src=x onerror=\"window.ran=1\">} \\color{red} b$";
        let lesson = write(
            &folder,
            "a.md",
            format!("---\nlang: es\n---\n{QUORUMS}\n{formula}\n"),
        );
        let drawing = write(&folder, "Quorums.SVG", DRAWING.replace("</svg>", script));
        let is_harmless = async |page: &Page| {
            page.wait_until(IS_DRAWN).await;
            page.value("dispatchEvent(new Event('beforeprint'))").await;
            assert_eq!(page.count("#handout img").await, 1);
            assert_eq!(
                page.count("#handout [lang=es] .book-question :is(h3, summary) math")
                    .await,
                5
            );
            assert_eq!(
                page.count("[onerror], math :is([href], [style], a, img), object, embed")
                    .await,
                0
            );
            page.value("dispatchEvent(new Event('afterprint'))").await;
            assert!(page.text(".prose[lang=es]").await.contains("onerror"));
            assert_eq!(page.value("typeof window.ran").await, "undefined");
            page.assert_console_clean().await;
        };
        let page = browser.open(&site.page(), "", "", &still_view()).await;
        open(&page, &[&lesson]).await;
        assert!(problems(&page).await.contains("quorums.svg did not come"));
        page.press("sheet-close", "problems").await;
        open(&page, &[&lesson, &drawing]).await;
        page.wait_until("location.hash.length > 1400").await;
        complete(&page).await;
        is_harmless(&page).await;
        assert_eq!(page.root("lang").await.as_deref(), Some("en"));
        assert_sound(&page, &site).await;

        // A file that starts at this moment also has a still copy of the text.
        page.press("tool", "share").await;
        page.press("share-choice", "here").await;
        page.press("sheet-close", "share").await;
        let file = String::from_utf8(saved(&page, "file").await).expect("a text");
        assert!(
            file.contains("<math") && !file.contains("<img src=x") && !file.contains("top.ran")
        );
        page.go(&address(&write(&folder, "a.html", file))).await;
        page.wait_ready().await;
        complete(&page).await;
        is_harmless(&page).await;
    });
}

#[test]
fn a_lesson_with_an_image_too_large_for_an_address_survives_a_reload() {
    in_browser(async |site, browser| {
        let folder = temp_folder();
        let noise = (0..150_000_u64).map(|it| {
            format!(
                "{:016x}",
                it.wrapping_mul(0x9e37_79b9_7f4a_7c15).wrapping_pow(3)
            )
        });
        let large = format!("{DRAWING}<!--{}-->", noise.collect::<String>());
        let files = [
            write(&folder, "a.md", QUORUMS),
            write(&folder, "quorums.svg", large),
        ];
        let page = browser.open(&site.page(), "", "", &still_view()).await;
        open(&page, &[&files[0], &files[1]]).await;
        complete(&page).await;
        assert_eq!(page.value("location.hash").await, "");
        reload(&page).await;
        page.wait_until(IS_DRAWN).await;
        page.press("tool", "share").await;
        page.wait_until(
            "document.querySelector('.shlist')?.textContent.includes('too long for a link')",
        )
        .await;
    });
}

#[test]
fn the_editor_takes_an_image_and_adds_a_task_that_can_be_solved() {
    in_browser(async |site, browser| {
        let folder = temp_folder();
        let page = browser
            .open(
                &site.page(),
                "lesson=examples/two-disks.md",
                "",
                &still_view(),
            )
            .await;
        page.press("tool", "edit").await;
        page.wait_until(&format!("Boolean({AREA}?.value)")).await;
        drop_files(&page, &[&write(&folder, "photo.heic", "no image")]).await;
        page.wait_until(
            "document.querySelector('.editor-bar [role=alert]')?.textContent.includes('not a PNG')",
        )
        .await;
        drop_files(&page, &[&write(&folder, "my drawing.svg", DRAWING)]).await;
        page.wait_until(IS_DRAWN).await;
        page.keys("Two quorums").await;
        page.press("insert", "task").await;
        page.wait_until(&format!("{}.disabled", of("insert", "task")))
            .await;
        page.wait_until("document.querySelector('.editor-problems[data-state=checked]')?.textContent.includes('No problems')").await;
        page.press("editor", "format").await;
        page.wait_until("document.querySelector('.format[open] dl') !== null")
            .await;
        assert_sound(&page, &site).await;

        page.client().refresh().await.expect("it loads anew");
        page.wait_until(IS_DRAWN).await;
        let typed = page.value(&format!("{AREA}.value")).await.to_string();
        assert!(
            typed.contains("![Two quorums](my%20drawing.svg)")
                && typed.contains("zab solution")
                && !typed.contains("base64"),
            "{typed}"
        );
        page.value(KEEP).await;
        page.press("editor", "download").await;
        let file = String::from_utf8(kept(&page).await).expect("a text");
        assert!(
            file.contains("\n[my%20drawing.svg]: <data:image/svg+xml;base64,"),
            "{file}"
        );
    });
}
