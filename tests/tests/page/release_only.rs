//! Tests of what only the release page has. `cargo xtask test` leaves them out on any other page.

use zablab_tests::browser::{View, in_browser};
use zablab_tests::download_size;

use crate::dist;
use crate::teaching::share::saved;

#[test]
fn the_download_stays_below_its_limit() {
    let size = download_size::measure(&dist()).expect("brotli or node is installed");
    let size = size.largest_lesson_kb;
    assert!(
        size <= download_size::LESSON_KB_MAX,
        "a lesson fetches {size:.0} KB after brotli"
    );
}

#[test]
fn the_single_file_of_the_release_opens_the_first_lesson_with_its_styles() {
    in_browser(async |site, browser| {
        let file = dist().join("zablab.html");
        let view = View::default();
        let looks = "[document.querySelector('h1').textContent, getComputedStyle(document.querySelector('.app')).display]";
        let served = browser
            .open(&site.page(), "", "", &view)
            .await
            .value(looks)
            .await;
        let file = format!("file://{}", file.display());
        let page = browser.open(&file, "", "", &view).await;
        assert_eq!(page.value(looks).await, served);
        assert_eq!(page.root("data-chapter").await.as_deref(), Some("1/6"));
        page.assert_console_clean().await;
    });
}

#[test]
fn a_package_has_about_the_size_that_its_row_gives() {
    in_browser(async |site, browser| {
        let page = browser
            .open(&site.page(), "s=leader-dies", "", &View::default())
            .await;
        let megabytes = saved(&page, "platform").await.len() as f64 / 1e6;
        let row = page
            .text("li:has([data-kind=share][data-id=platform])")
            .await;
        assert!(
            row.contains(&format!("about {megabytes:.0} MB")),
            "{megabytes}: {row}"
        );
    });
}
