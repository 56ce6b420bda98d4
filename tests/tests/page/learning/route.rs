//! The short route from a write to a recovery: where it is offered, and the way to its end.

use zablab_core::lab::Lab;
use zablab_core::lab::course::BuiltInUnit;
use zablab_core::lab::practice::{Case, PracticeKind};
use zablab_tests::browser::{Page, View, in_browser};

use super::place::visit;
use super::story::without_motion;
use crate::{assert_sound, of, open_at, reload};

const IS_LISTED: &str = "!!document.querySelector('.unit[open] [data-kind=practise]')";

/// Waits for a question of this kind, and answers it correctly.
async fn answer_right(page: &Page, kind: PracticeKind) {
    let name = "document.querySelector('main.practice:has(#stem)')?.dataset.id";
    page.wait_until(&format!("!!{name}?.startsWith('{}')", kind.name()))
        .await;
    let name = page.value(name).await;
    let case: Case = name.as_str().expect("a name").parse().expect("a case");
    let letter = char::from(b'a' + case.right() as u8);
    page.press("practice-answer", &letter.to_string()).await;
    page.wait_until(&format!("!!{}", of("verdict", "right")))
        .await;
}

async fn wait_for_lesson(page: &Page, number: usize) {
    let cards = Lab::gallery();
    let title = &BuiltInUnit::Route.lessons(&cards)[number - 1].title.en;
    page.wait_until(&format!(
        "document.querySelector('.story-title')?.textContent === {title:?}
          && new URLSearchParams(location.search).get('course') === 'recovery'"
    ))
    .await;
}

async fn go_on(page: &Page) {
    match page.count("#stem").await {
        0 => page.press("next", "story").await,
        _ => page.press("skip", "question").await,
    }
}

async fn finish_lesson(page: &Page, number: usize) {
    wait_for_lesson(page, number).await;
    while page.count("[data-kind=end]").await == 0 {
        go_on(page).await;
    }
    assert_eq!(page.count(".further").await, 0, "{number}");
}

async fn assert_greeting(page: &Page, start: &str) {
    let greeting = page.text(".resume p").await;
    assert!(greeting.starts_with(start), "{greeting}");
}

#[test]
fn the_route_leads_over_breaks_and_a_skipped_lesson_through_both_drills_to_its_end() {
    in_browser(async |site, browser| {
        let view = without_motion(View::sized(390, 664));
        let page = browser.open(&site.page(), "", "lessons", &view).await;
        page.press("open-unit", "recovery").await;
        page.wait_until(IS_LISTED).await;
        assert_sound(&page, &site).await;
        page.press("part", "1").await;
        finish_lesson(&page, 1).await;
        page.press("next", "lesson").await;
        finish_lesson(&page, 2).await;

        visit(&page, &site, "").await;
        assert_greeting(&page, "Short route, lesson 3 of 9").await;
        page.press("story", "continue").await;
        wait_for_lesson(&page, 3).await;
        page.press("unit", "list").await;
        page.press("part", "4").await;
        wait_for_lesson(&page, 4).await;
        reload(&page).await;
        while page.value("/at=beat:(?!ready)/.test(location.hash)").await != true {
            go_on(&page).await;
        }
        let is_back = format!("location.href === {}", page.value("location.href").await);

        visit(&page, &site, "").await;
        page.press("story", "continue").await;
        page.wait_until(&is_back).await;
        page.value("history.back()").await;
        page.wait_until("!location.search.includes('course')").await;
        page.go(&(site.page() + "read/en/index.html")).await;
        page.click(".front-start.continues").await;
        page.wait_until(IS_LISTED).await;
        page.click(".unit .next").await;
        page.wait_until("/^#part=4&at=beat:(?!ready)/.test(location.hash)")
            .await;
        for number in 4..=9 {
            finish_lesson(&page, number).await;
            page.press("next", "lesson").await;
        }
        page.wait_until(IS_LISTED).await;
        let score = page.text("[data-kind=unit][data-id=score]").await;
        assert!(score.contains("8 of 9 finished"), "{score}");
        page.click(".unit .next").await;
        answer_right(&page, PracticeKind::Sync).await;
        assert_sound(&page, &site).await;
        page.press("practice", "next-drill").await;

        visit(&page, &site, "").await;
        assert_greeting(&page, "Short route, drill 2 of 2").await;
        page.press("story", "continue").await;
        answer_right(&page, PracticeKind::Restart).await;
        page.press("practice", "end-route").await;
        page.wait_until(IS_LISTED).await;
        assert_eq!(page.count(".unit .done[data-kind=practise]").await, 2);
        assert_sound(&page, &site).await;
        page.press("route", "onward").await;
        finish_lesson(&page, 3).await;
        page.press("next", "lesson").await;
        page.wait_until(IS_LISTED).await;
        assert_eq!(page.count(".unit .done").await, 11);
        page.press("route", "onward").await;
        page.wait_until("location.search === '?s=cold-and-hot-backup'")
            .await;
        visit(&page, &site, "").await;
        assert_greeting(&page, "You have finished the short route.").await;
    });
}

#[test]
fn a_task_on_the_route_is_continued_and_another_lesson_leaves_a_way_back() {
    in_browser(async |site, browser| {
        let page = open_at(&browser, &site, "course=recovery", "part=1").await;
        finish_lesson(&page, 1).await;
        page.click(".onward").await;
        page.wait_until("localStorage['zablab.progress'].includes(' task')")
            .await;
        visit(&page, &site, "").await;
        page.press("story", "continue").await;
        let in_task = "location.search + location.hash === '?course=recovery#part=1&task=on'";
        page.wait_until(in_task).await;

        visit(&page, &site, "?s=znodes").await;
        go_on(&page).await;
        page.wait_until("localStorage['zablab.progress'].includes(' aside')")
            .await;
        visit(&page, &site, "").await;
        assert_greeting(&page, "You stopped in").await;
        page.press("story", "route").await;
        page.wait_until(IS_LISTED).await;
        assert_eq!(page.count(".unit .next[data-id='2']").await, 1);
    });
}

#[test]
fn the_end_of_the_first_course_offers_the_route_and_an_early_drill_leads_back_to_it() {
    in_browser(async |site, browser| {
        let page = open_at(&browser, &site, "s=what-it-is-for", "at=beat:agreed").await;
        page.press("open-unit", "recovery").await;
        page.wait_until(IS_LISTED).await;
        page.click(".unit [data-kind=practise][data-id=sync]").await;
        answer_right(&page, PracticeKind::Sync).await;
        page.press("practice", "next").await;
        answer_right(&page, PracticeKind::Sync).await;
        assert_eq!(page.count("[data-kind=practice][data-id=lesson]").await, 1);
        page.press("unit", "list").await;
        page.wait_until(IS_LISTED).await;
        assert_eq!(page.count(".unit .done[data-id=sync]").await, 1);
    });
}
