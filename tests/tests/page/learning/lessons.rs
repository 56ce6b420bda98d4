//! Plays the lessons of the courses in order, as a reader does, by pressing the button at the end of each.

use serde_json::json;
use zablab_core::lab::scenarios::Scenario;
use zablab_core::lab::{Card, Group, Lab};
use zablab_core::view::Lang;
use zablab_tests::browser::{Page, View, in_browser};
use zablab_tests::{Extent, sweep};

use super::story::{PAUSED, RIGHT, answer, chapter, wait_for_chapter};
use crate::layout::fit::OVERPRINTED;
use crate::{assert_sound, of};

const PAGE_DOWN: &str = "\u{e00f}";
const SHOWS_LOSS: &str =
    "/lost|dropped|丢|作废/.test(document.querySelector('[data-kind=stage-table]').textContent)";

const HAS_NEW_MARKUP: &str = include_str!("new_markup.js");
/// JavaScript for the position in the lesson. Its value changes with every press that advances the lesson.
const PLACE: &str =
    "(({ chapter, move }) => `${chapter} ${move}`)(document.documentElement.dataset)";

/// Lists the problems of the page in its current state, such as violated accessibility rules.
async fn flaws(page: &Page) -> Vec<String> {
    let mut wrong = Vec::new();
    if page.value(HAS_NEW_MARKUP).await == true {
        wrong.extend(page.axe().await.unwrap_or_default());
    }
    let wide = "document.documentElement.scrollWidth - innerWidth";
    if page.value(wide).await != 0 {
        wrong.push("it scrolls sideways".to_owned());
    }
    let overprinted = page.value(OVERPRINTED).await;
    if overprinted != "" {
        wrong.push(overprinted.to_string());
    }
    wrong
}

/// Plays the lesson to its end and answers its questions. Returns the number of questions and the problems that were found.
pub(crate) async fn play(page: &Page) -> (usize, Vec<String>) {
    let (mut asked, mut wrong) = (0, Vec::new());
    loop {
        let at = chapter(page).await;
        let found = flaws(page).await;
        wrong.extend(found.into_iter().map(|flaw| format!("{at}: {flaw}")));
        if page.count("[data-kind=end]").await > 0 {
            return (asked, wrong);
        }
        if page.count("[data-kind=answer]").await > 0 {
            answer(page).await;
            asked += 1;
        } else {
            // A chapter with `pace: move` stops after each animation, so it takes several presses.
            while chapter(page).await == at {
                let place = page.value(PLACE).await;
                page.keys(RIGHT).await;
                page.wait_until(&format!("{PLACE} !== {place} && {PAUSED}"))
                    .await;
            }
        }
        page.wait_until(PAUSED).await;
    }
}

#[test]
#[ignore = "long page test"]
fn the_first_course_is_completed_in_both_languages() {
    in_browser(async |site, browser| {
        for (lang, theme, (width, height), remember) in [
            ("en", "light", (1440, 900), "Remember"),
            ("zh-CN", "dark", (390, 844), "记住"),
            ("en", "dark", (800, 500), "Remember"),
        ] {
            let mut view = View::sized(width, height).lang(lang).theme(theme);
            view.reduced_motion = true;
            let page = browser
                .switch(&site.page(), "s=leader-dies", "", &view)
                .await;
            let (mut questions, mut lost) = (Vec::new(), Vec::new());
            loop {
                let title = page.text("h1").await;
                let (asked, wrong) = play(&page).await;
                assert!(wrong.is_empty(), "{title}, {width}x{height}: {wrong:#?}");
                questions.push(asked);
                lost.push(page.value(SHOWS_LOSS).await == true);
                let said = page.text("[data-kind=caption]").await;
                assert_eq!(said.matches(remember).count(), 1, "{title}: {said}");
                assert!(page.text(".read .takeaway").await.starts_with(remember));
                assert_sound(&page, &site).await;
                if questions.len() == 8 {
                    break;
                }
                page.press("next", "lesson").await;
                page.wait_until(&format!(
                    "document.querySelector('h1').textContent !== {}",
                    json!(title)
                ))
                .await;
                page.wait_until(PAUSED).await;
            }
            assert_eq!(questions, [1, 2, 1, 2, 2, 2, 3, 3], "{lang}");
            // The stage marks a write as lost in exactly those lessons that end with a lost write.
            let losses = [false, true, true, false, false, true, false, false];
            assert_eq!(lost, losses, "{lang}");
            // After the last lesson, the button leads to the next course.
            page.press("next", "lesson").await;
            page.wait_until("location.search.includes('s=znodes')")
                .await;
        }
    });
}

sweep!(the_later_courses_are_completed_in_both_languages);
fn the_later_courses_are_completed_in_both_languages(extent: Extent) {
    let is_of_course = |it: &Card| it.group.is_course() && it.group != Group::Start;
    let cards: Vec<Card> = Lab::gallery().into_iter().filter(is_of_course).collect();
    assert_eq!(cards.len(), 42);
    in_browser(async |site, browser| {
        let mut wrong = Vec::new();
        for (lang, theme, (width, height), sample) in [
            (Lang::En, "light", (1440, 900), "three-sites"),
            (Lang::Zh, "dark", (390, 664), "manual-recovery"),
        ] {
            assert!(cards.iter().any(|card| card.id == sample), "{sample}");
            let mut view = View::sized(width, height).lang(lang.tag()).theme(theme);
            view.reduced_motion = true;
            let mut previous: Option<Page> = None;
            for card in &cards {
                if extent == Extent::Sample && card.id != sample {
                    previous = None;
                    continue;
                }
                let page = match previous {
                    Some(page) => {
                        page.press("next", "lesson").await;
                        page
                    }
                    None => {
                        browser
                            .switch(&site.page(), &format!("s={}", card.id), "", &view)
                            .await
                    }
                };
                let title = json!(card.title.get(lang));
                page.wait_until(&format!(
                    "document.querySelector('h1').textContent === {title} && {PAUSED}"
                ))
                .await;
                let (asked, flaws) = play(&page).await;
                let lesson = Scenario::find(&card.id).expect("it is bundled").lesson();
                assert_eq!(
                    asked,
                    lesson.files().lesson.matches("\n### ").count(),
                    "{title}"
                );
                assert_eq!(page.count(".read .takeaway").await, 1, "{title}");
                wrong.extend(
                    flaws
                        .iter()
                        .map(|it| format!("{} {width}x{height}, {it}", card.id)),
                );
                assert_sound(&page, &site).await;
                previous = Some(page);
            }
        }
        assert!(wrong.is_empty(), "{wrong:#?}");
    });
}

sweep!(rounds_and_observers_are_completed_and_a_phone_shows_the_rounds);
fn rounds_and_observers_are_completed_and_a_phone_shows_the_rounds(extent: Extent) {
    in_browser(async |site, browser| {
        for (lang, rounds) in extent.only(
            &[1],
            [
                ("en", ["round 3", "round 1"]),
                ("zh-CN", ["第 3 轮", "第 1 轮"]),
            ],
        ) {
            let mut view = View::sized(390, 664).lang(lang);
            view.reduced_motion = true;
            let lessons = [("s=voters-and-observers", 4), ("s=election-rounds", 3)];
            for (query, asked) in extent.only(&[1], lessons) {
                let page = browser.switch(&site.page(), query, "", &view).await;
                assert_eq!(play(&page).await, (asked, Vec::new()), "{query} {lang}");
            }
            let page = browser
                .switch(&site.page(), "s=election-rounds", "at=beat:ignored", &view)
                .await;
            let drawn = page.text(".views svg").await;
            assert!(rounds.iter().all(|it| drawn.contains(it)), "{drawn}");
        }
    });
}

sweep!(in_a_lecture_hall_a_key_shows_the_answer);
fn in_a_lecture_hall_a_key_shows_the_answer(extent: Extent) {
    in_browser(async |site, browser| {
        for (lang, theme) in extent.only(&[1], [("en", "light"), ("zh-CN", "dark")]) {
            let mut view = View::sized(1920, 1080).lang(lang).theme(theme);
            view.reduced_motion = true;
            let page = browser
                .switch(&site.page(), "s=leader-dies", "at=beat:copies", &view)
                .await;
            page.press("tool", "present").await;
            page.wait_until(&format!("{} !== null", of("hall", "next")))
                .await;
            let mut wrong = flaws(&page).await;
            page.keys(" ").await;
            page.wait_until(&format!("{} !== null", of("answer", "c")))
                .await;
            assert_eq!(page.count(".lecture-option").await, 3);
            assert_eq!(page.count(".lecture-option.right").await, 0);
            wrong.extend(flaws(&page).await);
            // In a presentation, the speaker presses "a" to mark the audience's answer, and then Space to reveal the right
            // one.
            page.keys("a").await;
            page.wait_until("document.querySelector('.lecture-option.called') !== null")
                .await;
            page.keys(" ").await;
            page.wait_until("document.querySelector('.lecture-option.right') !== null")
                .await;
            let right = page
                .value(&format!("{}.className", of("answer", "b")))
                .await;
            assert!(right.as_str().is_some_and(|class| class.contains("right")));
            wrong.extend(flaws(&page).await);
            page.keys(" ").await;
            page.wait_until(&format!("{} === null", of("answer", "b")))
                .await;
            assert_eq!(chapter(&page).await, "4/6");
            // `.` and `b` black out the screen. The next key only ends the blackout, and does nothing else.
            for key in [".", "b"] {
                page.keys(key).await;
                let cover = "document.elementFromPoint(900, 500).dataset.id";
                page.wait_until(&format!("{cover} === 'show'")).await;
                page.keys(PAGE_DOWN).await;
                page.wait_until(&format!("{cover} !== 'show'")).await;
                assert_eq!(chapter(&page).await, "4/6");
            }
            page.keys("?").await;
            page.wait_until(&format!("{}.open", of("sheet", "help")))
                .await;
            assert!(page.text(".keysof").await.contains("., B"));
            page.press("sheet-close", "help").await;
            // For a frame or two, the focus stays in the closed dialog, which keeps keys to itself.
            page.wait_until("document.activeElement.closest('dialog') === null")
                .await;
            page.keys("6").await;
            wait_for_chapter(&page, 6).await;
            page.keys(PAGE_DOWN).await;
            page.wait_until("location.search.includes('s=ok-and-lost')")
                .await;
            page.keys("\u{e00c}").await;
            page.wait_until(&format!("{} !== null", of("story", "full")))
                .await;
            assert!(wrong.is_empty(), "{lang}: {wrong:#?}");
            assert_sound(&page, &site).await;
        }
    });
}
