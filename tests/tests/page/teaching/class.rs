//! Lecture mode as a hall sees it, and as the lecturer steers it.

use zablab_core::lab::Lab;
use zablab_core::lab::course::Lecture;
use zablab_tests::browser::{Page, View, in_browser};
use zablab_tests::{Extent, sweep};

use crate::assert_sound;
use crate::learning::story::without_motion;

const ESCAPE: &str = "\u{e00c}";
const PAGE_UP: &str = "\u{e00e}";
const PAGE_DOWN: &str = "\u{e00f}";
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

/// The number of the plan's lesson and of its chapter.
async fn place(page: &Page) -> (usize, usize) {
    const PLACE: &str = "[document.querySelector('.lecture-plan b').textContent,
        document.querySelector('.lecture-chapters [aria-current]').dataset.id]
        .map(it => parseInt(it))";
    page.wait_until(
        "document.documentElement.dataset.playback === 'paused'
            && !document.querySelector('[data-kind=progress]')
            && !!document.querySelector('.lecture-chapters [aria-current]')",
    )
    .await;
    serde_json::from_value(page.value(PLACE).await).expect("two numbers")
}

/// Presses one key until the lecture is at `end`, and returns the places on the way.
async fn click_to(page: &Page, key: &str, end: (usize, usize)) -> Vec<(usize, usize)> {
    let mut places = vec![place(page).await];
    while places.last() != Some(&end) {
        assert!(places.len() < 400, "it stays at {:?}", places.last());
        page.keys(key).await;
        places.push(place(page).await);
    }
    places.dedup();
    places
}

sweep!(a_clicker_leads_through_a_whole_plan_and_back_and_stores_nothing);
fn a_clicker_leads_through_a_whole_plan_and_back_and_stores_nothing(extent: Extent) {
    in_browser(async |site, browser| {
        for lecture in extent.only(&[2], Lecture::ALL) {
            let mut chapters = Vec::new();
            for (part, id) in (1..).zip(lecture.lesson_ids()) {
                let count = Lab::open_story(Some(id)).chapter_titles().len();
                chapters.extend((1..=count).map(|number| (part, number)));
            }
            let query = format!("course={}&ui=present", lecture.id());
            let view = without_motion(View::sized(1366, 768));
            let page = browser.open(&site.page(), &query, "", &view).await;
            let before = page.value(STORED).await;
            for key in [PAGE_DOWN, PAGE_UP] {
                let end = chapters[chapters.len() - 1];
                assert_eq!(click_to(&page, key, end).await, chapters);
                assert_sound(&page, &site).await;
                chapters.reverse();
            }
            assert_eq!(page.value(STORED).await, before);
        }
    });
}

#[test]
fn a_lesson_that_is_opened_after_a_lecture_is_no_part_of_its_plan() {
    in_browser(async |site, browser| {
        let view = without_motion(View::sized(1366, 768));
        let query = "course=lecture-backup&ui=story";
        let page = browser.open(&site.page(), query, "part=1", &view).await;
        page.value("(location.hash = 'search=WAL', true)").await;
        page.click(".list-results [data-id=ok-before-disk]").await;
        page.wait_until("location.search.includes('s=ok-before-disk')")
            .await;
        assert_eq!(page.count(".unit-button").await, 0);
    });
}

#[test]
fn the_menu_and_the_search_open_a_plan_whose_text_one_key_hides() {
    const STAGE: &str = "document.querySelector('.lecture .pictures').clientHeight";
    in_browser(async |site, browser| {
        let view = without_motion(View::sized(1366, 768));
        for (fragment, kind) in [("", "tool"), ("search=lecture%20plan", "gallery")] {
            let page = browser.open(&site.page(), "", fragment, &view).await;
            match kind {
                "tool" => page.press(kind, "lecture-backup").await,
                _ => page.click(".list-results [data-id=lecture-backup]").await,
            }
            assert_eq!(place(&page).await, (1, 1));
            let height = page.value(STAGE).await;
            page.keys("n").await;
            page.wait_until(&format!("{STAGE} > {height} + 80")).await;
            page.press("popover", "plan").await;
            page.press("hall-lesson", "2").await;
            page.wait_until("location.hash.includes('part=2')").await;
            assert_eq!(page.count(".lecture .prose").await, 0);
            assert_sound(&page, &site).await;
            page.press("hall", "narration").await;
            page.wait_until("!!document.querySelector('.lecture .prose')")
                .await;
            page.go("about:blank").await;
        }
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
