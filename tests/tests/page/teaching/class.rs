//! Lecture mode as a hall sees it, and as the lecturer steers it.

use zablab_tests::browser::{Page, View, in_browser};
use zablab_tests::{Extent, sweep};

use crate::assert_sound;
use crate::learning::story::without_motion;

const ESCAPE: &str = "\u{e00c}";
const STORED: &str = "Object.entries(localStorage).filter(([key]) => /progress/.test(key)).join()";

async fn wait_for_chapter(page: &Page, number: u32) {
    let is_there = format!("parseInt(document.documentElement.dataset.chapter) === {number}");
    page.wait_until(&is_there).await;
}

#[test]
fn a_lecturer_jumps_past_questions_and_leaves_the_progress_record_alone() {
    in_browser(async |site, browser| {
        let view = without_motion(View::sized(1366, 768));
        let page = browser
            .open(&site.page(), "s=create-timed-out&ui=present", "", &view)
            .await;
        let before = page.value(STORED).await;
        for (key, number) in [("8", 8), ("]", 9), ("[", 8)] {
            page.keys(key).await;
            wait_for_chapter(&page, number).await;
        }
        page.press("chapter", "1").await;
        wait_for_chapter(&page, 1).await;
        assert_sound(&page, &site).await;
        page.keys(" ").await;
        page.wait_until("!!document.querySelector('.lecture-option.right')")
            .await;
        page.click(".lecture-chapters :last-child").await;
        page.keys(ESCAPE).await;
        page.wait_until("!!document.querySelector('.stopbar')")
            .await;
        assert_eq!(page.value(STORED).await, before);
    });
}

sweep!(a_projected_map_has_large_type_and_needs_no_scrolling);
fn a_projected_map_has_large_type_and_needs_no_scrolling(extent: Extent) {
    const SMALLEST: &str = "Math.min(...[...document.querySelectorAll('.map :not(.sr)')]
        .filter(e => e.checkVisibility() && [...e.childNodes].some(node => node.data?.trim()))
        .map(e => parseFloat(getComputedStyle(e).fontSize)))";
    const FITS: &str = "(grid => grid.scrollWidth <= grid.clientWidth
        && grid.scrollHeight <= grid.clientHeight + 1)(document.querySelector('.map-grid'))";
    in_browser(async |site, browser| {
        for (width, height, least) in extent.only(
            &[2],
            [(1920, 1080, 20.0), (1366, 768, 16.0), (1024, 768, 14.0)],
        ) {
            for (lesson, at) in extent.only(
                &[1],
                [
                    ("s=leader-dies", "map=write&at=beat:copies"),
                    ("lesson=examples/read-a-map.md", "at=beat:map"),
                ],
            ) {
                let (query, view) = (format!("{lesson}&ui=present"), View::sized(width, height));
                let page = browser.open(&site.page(), &query, at, &view).await;
                page.wait_until("!!document.querySelector('.map[data-state=complete]')")
                    .await;
                let smallest = page.value(SMALLEST).await.as_f64();
                assert!(smallest >= Some(least), "{lesson} at {width}: {smallest:?}");
                assert_eq!(page.value(FITS).await, true, "{lesson} at {width}");
            }
        }
    });
}
