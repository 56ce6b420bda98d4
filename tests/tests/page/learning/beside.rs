//! Tests the side-by-side comparison of two runs of one script under different protocol rules. The comparison must work in the
//! story view, in the full view and when opened from a link.

use zablab_core::lab::{Card, Group, Lab};
use zablab_tests::browser::{Browser, Page, Site, View, in_browser};
use zablab_tests::{Extent, sweep};

use super::lessons::play;
use super::story::{row, wait_for_chapter};
use crate::{assert_sound, of};

/// Plays the lessons of the group `theme` to their end, in both languages, and calls `look` on the last screen of each.
async fn play_all(
    site: &Site,
    browser: &Browser,
    extent: Extent,
    theme: Group,
    look: impl AsyncFn(&str, &Page),
) {
    let of_theme = |card: &Card| card.group == theme && extent.has_lesson(&card.id);
    let cards = Lab::gallery().into_iter().filter(of_theme);
    let lessons = Lab::lessons();
    let windows = [(1440, 900), (390, 844), (800, 500)];
    let (mut played, mut flaws) = (0, Vec::new());
    for card in cards.filter(|card| lessons.contains(&card.id)) {
        let looks = [(0, "en", "light"), (1, "zh-CN", "dark")];
        for (turn, lang, colours) in extent.only(&[usize::from(theme == Group::Myths)], looks) {
            let (width, height) = windows[(sweep::spread(&card.id) + turn) % windows.len()];
            let mut view = View::sized(width, height).lang(lang).theme(colours);
            view.reduced_motion = true;
            let (id, query) = (&card.id, format!("s={}", card.id));
            let page = browser.switch(&site.page(), &query, "", &view).await;
            let halves = u64::from(Lab::open(Some(id)).beside().is_some()) * 2;
            assert_eq!(page.count("[data-kind=half]").await, halves, "{id}");
            let (asked, wrong) = play(&page).await;
            let place = format!("{id}, {width}x{height} {lang}");
            flaws.extend(wrong.iter().map(|flaw| format!("{place}: {flaw}")));
            assert_eq!(asked, 1, "{id}");
            look(id, &page).await;
            page.assert_console_clean().await;
            played += 1;
        }
    }
    assert!(played >= extent.pick(1, 20), "{played} of {theme:?}");
    assert!(flaws.is_empty(), "{flaws:#?}");
}

sweep!(each_belief_is_played_to_its_end_in_both_languages);
fn each_belief_is_played_to_its_end_in_both_languages(extent: Extent) {
    in_browser(async |site, browser| {
        play_all(&site, &browser, extent, Group::Myths, async |_, _| {}).await;
    });
}

sweep!(each_defect_is_played_to_its_cure_in_both_languages_and_names_its_report);
fn each_defect_is_played_to_its_cure_in_both_languages_and_names_its_report(extent: Extent) {
    in_browser(async |site, browser| {
        play_all(&site, &browser, extent, Group::Museum, async |id, page| {
            let about = Lab::gallery().into_iter().find(|card| card.id == id);
            let about = about.expect("it is in the gallery").about.en;
            let reported = about.contains("ZOOKEEPER-");
            let link = page.value("document.querySelector('[data-kind=issue]')?.href");
            let link = link.await.as_str().unwrap_or_default().to_owned();
            let number = link.strip_prefix("https://issues.apache.org/jira/browse/");
            assert_eq!(
                number.is_some_and(|it| about.contains(it)),
                reported,
                "{id}: {link}"
            );
        })
        .await;
    });
}

#[test]
#[ignore = "long page test"]
fn after_a_second_one_half_waits_and_the_other_has_its_ok() {
    in_browser(async |site, browser| {
        let view = View::default();
        let query = "s=all-must-agree&ui=story";
        let page = browser
            .open(&site.page(), query, "at=beat:waits", &view)
            .await;
        wait_for_chapter(&page, 3).await;
        let half = |id: &str| format!("[data-kind=half][data-id={id}]");
        assert!(page.text(&half("here")).await.contains("waiting"));
        assert!(row(&page, &half("here"), "You").await.contains("waiting"));
        assert!(row(&page, &half("there"), "You").await.contains("OK"));
        assert_eq!(page.count("[data-kind=half] [data-kind=stage]").await, 2);
        assert!(
            page.text("[data-kind=parting]")
                .await
                .contains("differs after")
        );
        // The full view shows both runs too, and only the first is interactive.
        page.press("story", "full").await;
        page.wait_until("document.querySelector('.otherrun[inert]') !== null")
            .await;
        assert_eq!(page.count("main .server-table").await, 2);
        assert_sound(&page, &site).await;
    });
}

#[test]
fn a_defect_is_compared_with_the_corrected_run_by_button_and_by_link() {
    in_browser(async |site, browser| {
        let view = View::default();
        let query = "s=old-backup-shipped&ui=story&beside=on";
        let page = browser
            .open(&site.page(), query, "at=beat:end", &view)
            .await;
        let there = "[data-kind=half][data-id=there]";
        for server in ["S1", "S2", "S3"] {
            assert!(row(&page, there, server).await.contains("/final"));
            assert!(
                !row(&page, "[data-id=here]", server)
                    .await
                    .contains("/final")
            );
        }
        let button = of("story", "compare");
        assert_eq!(page.value(&format!("{button}.ariaPressed")).await, "true");
        page.press("story", "compare").await;
        page.wait_until(&format!("document.querySelector('{there}') === null"))
            .await;
        page.press("story", "compare").await;
        page.wait_until(&format!("document.querySelector('{there}') !== null"))
            .await;
        assert_sound(&page, &site).await;
    });
}

#[test]
fn the_second_run_shows_its_own_messages() {
    in_browser(async |site, browser| {
        let (query, view) = ("s=observers-elect&ui=full", View::default());
        let page = browser
            .open(&site.page(), query, "at=beat:seen", &view)
            .await;
        page.wait_until(
            "[...document.querySelectorAll('.otherrun .wires .flight')]
                .filter(mark => mark.checkVisibility({ visibilityProperty: true })).length === 2",
        )
        .await;
    });
}

#[test]
fn two_tables_leave_room_for_the_highlights_and_one_guarantee_is_red() {
    in_browser(async |site, browser| {
        let open = async |width, height| {
            let (query, view) = ("s=queued-history&ui=full", View::sized(width, height));
            let page = browser
                .switch(&site.page(), query, "at=beat:back", &view)
                .await;
            page.wait_until(
                "document.querySelector('.highlights')?.getBoundingClientRect().bottom
                    <= document.querySelector('.transport').getBoundingClientRect().top + 1",
            )
            .await;
            page
        };
        open(1280, 800).await;
        let page = open(1440, 900).await;
        let broken = "[data-kind=lamp][data-state=bad]";
        assert_eq!(page.count(broken).await, 3);
        page.press("popover", "guarantees").await;
        page.wait_until(&format!("{} !== null", of("box", "guarantees")))
            .await;
        assert_eq!(page.count(&format!("{broken}:not(.later)")).await, 1);
        assert_sound(&page, &site).await;
    });
}

#[test]
fn a_small_phone_shows_one_run_at_a_time_in_type_that_can_be_read() {
    in_browser(async |site, browser| {
        let view = View::sized(390, 664);
        let page = browser
            .open(&site.page(), "s=all-must-agree", "", &view)
            .await;
        for (shown, hidden) in [("there", "here"), ("here", "there")] {
            page.press("show-half", shown).await;
            let stage =
                |id| format!("document.querySelector('[data-kind=half][data-id={id}] .stage')");
            let (shown, hidden) = (stage(shown), stage(hidden));
            page.wait_until(&format!(
                "{hidden}.clientWidth === 0 && {shown}.querySelector('text') !== null
                    && {shown}.clientWidth >= {shown}.viewBox.baseVal.width"
            ))
            .await;
        }
        page.assert_accessible().await;
    });
}
