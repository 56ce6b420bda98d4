//! Tests of the lesson list, the author's captions, the help dialog, the hints on a first visit, and printing.

use serde_json::json;
use zablab_core::lab::scenarios::{SCENARIOS, Scenario};
use zablab_core::lab::search::Index;
use zablab_core::lab::{Group, Lab};
use zablab_tests::browser::{View, in_browser, temp_folder};
use zablab_tests::{Extent, sweep};

use super::story::{answer, chapter, without_motion};
use crate::{
    assert_sound, assert_sound_again, chapters, choose, focus, focused, of, open_at, step,
};

/// WebDriver's key codes.
const ENTER: &str = "\u{e007}";
const ESCAPE: &str = "\u{e00c}";
const DOWN: &str = "\u{e015}";

/// JavaScript that is true if the dialog with this id is open.
fn is_open(sheet: &str) -> String {
    format!("{}.open", of("sheet", sheet))
}

fn is_first_result(id: &str) -> String {
    format!("document.querySelector('.list-results .list-row')?.dataset.id === '{id}'")
}

sweep!(a_scenario_is_found_and_opened_by_keyboard_alone);
fn a_scenario_is_found_and_opened_by_keyboard_alone(extent: Extent) {
    in_browser(async |site, browser| {
        let page = open_at(&browser, &site, "s=happy-path", "").await;
        focus(&page, "tool", "gallery").await;
        page.keys(ENTER).await;
        page.wait_until(&is_open("gallery")).await;
        assert_eq!(focused(&page).await, "gallery filter");
        let all = page.count("[data-kind=scenario]").await;
        assert!(all >= 30, "{all} scenarios");
        assert_sound(&page, &site).await;

        page.keys("torn tail").await;
        page.wait_until(&is_first_result("torn-tail")).await;
        page.keys(DOWN).await;
        assert_eq!(focused(&page).await, "scenario torn-tail");
        page.keys(ENTER).await;
        page.wait_until("location.search === '?s=torn-tail'").await;
        assert_eq!(page.value(&is_open("gallery")).await, false);
        assert_eq!(focused(&page).await, "tool gallery");
        assert!(page.text(".story-title").await.starts_with("Half a write"));

        page.keys(ENTER).await;
        page.wait_until(&is_open("gallery")).await;
        // A variation is marked by the lesson that it deepens.
        let marked = ".list-row[aria-current][data-id=half-a-write]";
        assert_eq!(page.count(marked).await, 1);
        page.keys(ESCAPE).await;
        page.wait_until(&format!("!{}", is_open("gallery"))).await;
        assert_eq!(focused(&page).await, "tool gallery");
        assert_sound_again(extent, &page, &site).await;
    });
}

#[test]
fn keys_typed_into_a_sheet_do_not_reach_the_run() {
    in_browser(async |site, browser| {
        let page = open_at(&browser, &site, "s=happy-path&ui=full", "").await;
        let before = step(&page).await;
        focus(&page, "tool", "gallery").await;
        page.keys(ENTER).await;
        page.wait_until(&is_open("gallery")).await;
        page.keys(DOWN).await;
        page.keys("\u{e014}\u{e014}k").await;
        page.keys(ESCAPE).await;
        page.wait_until(&format!("!{}", is_open("gallery"))).await;
        assert_eq!(step(&page).await, before);
        assert_eq!(page.root("data-playback").await.as_deref(), Some("paused"));
    });
}

sweep!(the_gallery_fits_every_window_in_both_languages_and_themes);
fn the_gallery_fits_every_window_in_both_languages_and_themes(extent: Extent) {
    in_browser(async |site, browser| {
        for (width, height) in extent.only(&[2], [(1440, 900), (800, 500), (390, 844)]) {
            for (lang, theme) in extent.only(&[0], [("en", "dark"), ("zh-CN", "light")]) {
                let view = View::sized(width, height).lang(lang).theme(theme);
                let page = browser
                    .switch(&site.page(), "s=happy-path&ui=full", "", &view)
                    .await;
                page.press("tool", "gallery").await;
                page.wait_until(&is_open("gallery")).await;
                let wide = "[...document.querySelectorAll('.gallery .shin, .list-body, .shead, .gown, .course, .shelf')]\
                    .filter(e => e.scrollWidth > e.clientWidth + 1).map(e => e.className).join()";
                assert_eq!(page.value(wide).await, "", "{width}x{height} {lang}");
                let unfolded = if width == 1440 { 5 } else { 1 };
                assert_eq!(page.count(".course ol").await, unfolded);
                assert_sound(&page, &site).await;
            }
        }
    });
}

/// A search word that occurs only in this lesson's chapters, so that the search finds it only after fetching the full
/// texts. The word is computed, so that the test still works when the lesson is reworded.
fn word_only_in_chapters(id: &str) -> String {
    let files = |it: &Scenario| it.lesson().files().clone();
    let entry = |it: &Scenario| {
        let files = files(it);
        let translation = files.translation.unwrap_or_default();
        format!("\u{c}{}\n\u{c}{}\u{c}{translation}", it.id, files.lesson)
    };
    let whole = Index::new(&SCENARIOS.iter().map(entry).collect::<String>());
    let heads = Index::from_cards(&Lab::gallery());
    let leads_there = |word: &&str| {
        let first = || whole.find(word).hits.into_iter().next();
        word.len() > 5 && heads.find(word).hits.is_empty() && first().is_some_and(|it| it.id == id)
    };
    let text = files(Scenario::find(id).expect("it is bundled")).lesson;
    let mut words = text.split(|it: char| !it.is_ascii_alphabetic());
    let word = words.find(leads_there).expect("it has a word of its own");
    word.to_owned()
}

sweep!(results_replace_the_list_mark_the_matches_and_name_unknown_words);
fn results_replace_the_list_mark_the_matches_and_name_unknown_words(extent: Extent) {
    let in_chapter = word_only_in_chapters("replace-a-machine");
    in_browser(async |site, browser| {
        for (lang, theme, typed, marked) in extent.only(
            &[1],
            [
                ("en", "light", "hot backup xyzzy", "hot"),
                ("zh-CN", "dark", "热备份 xyzzy", "热备份"),
            ],
        ) {
            let view = View::default().lang(lang).theme(theme);
            let page = browser.open(&site.page(), "", "", &view).await;
            page.press("tool", "gallery").await;
            page.wait_until(&is_open("gallery")).await;
            let names_it = "document.querySelector('.list-status').textContent.includes('“xyzzy”')";
            page.keys("xyzzy").await;
            page.wait_until(names_it).await;
            assert_eq!(page.count(".course").await, 5);
            page.value("document.activeElement.select()").await;
            page.keys(&in_chapter).await;
            page.wait_until(&is_first_result("replace-a-machine")).await;
            page.value("document.activeElement.select()").await;
            page.keys(typed).await;
            page.wait_until(&is_first_result("cold-and-hot-backup"))
                .await;
            page.wait_until(names_it).await;
            assert_eq!(page.count(".course").await, 0);
            let marks = "[...document.querySelectorAll('[data-id=cold-and-hot-backup] mark')]";
            let is_marked = format!("{marks}.some(it => it.textContent.includes('{marked}'))");
            assert_eq!(page.value(&is_marked).await, true, "{lang}");
            assert_sound(&page, &site).await;
            page.keys(ENTER).await;
            page.wait_until("location.search.includes('s=cold-and-hot-backup')")
                .await;
        }
    });
}

#[test]
fn a_pasted_log_gets_its_repair_and_a_loose_match_stays_folded_below_a_lesson() {
    in_browser(async |site, browser| {
        let page = open_at(&browser, &site, "s=leader-dies", "lessons").await;
        page.click(".list-find input").await;
        let log = "at org.apache.zookeeper.server.ZKDatabase.loadDataBase ".repeat(4);
        page.keys(&(log + "Caused by: java.io.IOException: CRC check failed"))
            .await;
        page.wait_until(
            "document.querySelector('.list-results > [open] samp')?.textContent
                === 'CRC check failed'",
        )
        .await;
        assert!(page.text(".list-answer").await.contains("Repair:"));
        assert_sound(&page, &site).await;

        let page = open_at(&browser, &site, "s=leader-dies", "search=fuzzy%20snapshot").await;
        page.wait_until("!!document.querySelector('li:nth-child(2) > .list-answer:not([open])')")
            .await;
        assert_eq!(page.count(".list-results > .list-answer").await, 0);
        assert_sound(&page, &site).await;
    });
}

#[test]
fn a_question_gets_its_short_answer_which_leads_to_a_chapter_with_a_folded_reason() {
    in_browser(async |site, browser| {
        let page = open_at(&browser, &site, "s=leader-dies", "search=CP%20or%20AP").await;
        page.wait_until("!!document.querySelector('.list-answer[open]')")
            .await;
        assert!(page.text(".list-answer").await.contains("CAP theorem"));
        assert_sound(&page, &site).await;
        page.press("short-answer", "cap").await;
        page.wait_until("!!document.querySelector('.folded-why:not([open])')")
            .await;
        page.press("story", "why").await;
        assert_eq!(page.count(".folded-why[open] p").await, 1);
        assert_sound(&page, &site).await;
    });
}

#[test]
fn back_and_forward_go_between_lessons_and_the_list() {
    in_browser(async |site, browser| {
        let view = without_motion(View::default());
        let page = browser
            .open(&site.page(), "s=leader-dies", "at=beat:power-loss", &view)
            .await;
        let shows = async |id: &str, has_list: bool| {
            page.wait_until(&format!(
                "location.search === '?s={id}' && !document.querySelector('[data-kind=progress]')
                    && !!document.querySelector('.gallery[open]') === {has_list}"
            ))
            .await;
            page.text(".story-title").await
        };
        let travel = async |by: i32| page.value(&format!("history.go({by})")).await;
        answer(&page).await;
        let left = (chapter(&page).await, page.text(".mine").await);
        page.press("tool", "gallery").await;
        page.press("gallery", "myths").await;
        page.press("scenario", "gossip").await;
        let gossip = shows("gossip", false).await;
        travel(-1).await;
        shows("leader-dies", true).await;
        travel(-1).await;
        assert!(shows("leader-dies", false).await.starts_with("The leader"));
        assert_eq!((chapter(&page).await, page.text(".mine").await), left);
        travel(2).await;
        assert_eq!(shows("gossip", false).await, gossip);

        // Closing the lesson list leaves no entry in the browser's history, and the other entries still work after a
        // reload.
        page.press("tool", "gallery").await;
        page.press("sheet-close", "gallery").await;
        page.wait_until("!history.state.endsWith('list')").await;
        crate::reload(&page).await;
        travel(-1).await;
        assert!(shows("leader-dies", true).await.starts_with("The leader"));
        page.assert_console_clean().await;
    });
}

#[test]
fn a_late_close_event_does_not_close_the_list_that_back_has_opened() {
    in_browser(async |site, browser| {
        let page = open_at(&browser, &site, "s=leader-dies", "").await;
        page.press("tool", "gallery").await;
        // A busy browser may deliver the dialog's `close` event only after the user has pressed Back. Delay the event to
        // force that order.
        page.value(
            "addEventListener('close', event => {
                event.stopPropagation();
                window.deliver = () => event.target.dispatchEvent(new Event('close'));
            }, { capture: true, once: true })",
        )
        .await;
        page.press("gallery", "myths").await;
        page.press("scenario", "gossip").await;
        page.wait_until("!!window.deliver && location.search.includes('gossip')")
            .await;
        page.value("history.back()").await;
        page.wait_until(&is_open("gallery")).await;
        page.value("deliver(), new Promise(done => setTimeout(done, 300))")
            .await;
        assert_eq!(page.count(".gallery[open]").await, 1);

        page.press("sheet-close", "gallery").await;
        page.wait_until("!history.state.endsWith('list')").await;
    });
}

#[test]
fn a_link_in_a_lesson_opens_the_other_one_in_the_same_language() {
    in_browser(async |site, browser| {
        let view = View::default().lang("zh-CN");
        let page = browser
            .open(&site.page(), "s=undo-a-delete", "at=beat:restored", &view)
            .await;
        page.click(".prose a[href^='?s=manual-recovery']").await;
        page.wait_until("location.search === '?s=manual-recovery&lang=zh-CN'")
            .await;
        assert!(chapter(&page).await.starts_with("1/"));
        assert_eq!(page.root("lang").await.as_deref(), Some("zh-CN"));
    });
}

#[test]
fn the_variations_of_a_lesson_are_at_its_end_also_in_a_course() {
    in_browser(async |site, browser| {
        let lesson = Scenario::find("manual-recovery").expect("it is bundled");
        let last = chapters(lesson.lesson().script())
            .pop()
            .expect("it has some");
        let hash = format!("part=7&at=beat:{last}");
        let page = open_at(&browser, &site, "course=persistence", &hash).await;
        page.wait_until("!!document.querySelector('.further')")
            .await;
        assert_eq!(page.count("[href*=point-in-time]").await, 0);
        page.click(".further a[href*=safe-restore]").await;
        page.wait_until("location.search.includes('s=safe-restore')")
            .await;
        page.press("tool", "gallery").await;
        page.wait_until(&is_open("gallery")).await;
        page.press("gallery", "challenge").await;
        page.wait_until("location.search.includes('s=lose-a-write')")
            .await;
        assert_eq!(page.count("[data-kind=server]").await, 3);
    });
}

#[test]
fn the_unfolded_list_has_each_listed_lesson_once_except_the_variations() {
    let cards = Lab::gallery()
        .into_iter()
        .filter(|it| it.deepens().is_none());
    // The sandboxes are chosen in a form.
    let listed = cards.filter(|it| it.is_listed() && it.group != Group::Sandbox);
    let mut ids: Vec<String> = listed.map(|it| it.id).collect();
    ids.sort();
    in_browser(async |site, browser| {
        let page = open_at(&browser, &site, "s=leader-dies", "").await;
        page.press("tool", "gallery").await;
        page.wait_until(&is_open("gallery")).await;
        assert_eq!(page.count(".list-unfolded").await, 0);
        let folded = "document.querySelectorAll('.list-body [aria-expanded=false]')";
        page.value(&format!("{folded}.forEach(it => it.click())"))
            .await;
        page.wait_until(&format!("{folded}.length === 0")).await;
        let rows = "[...document.querySelectorAll('.list-row[data-kind=scenario]')].map(it => it.dataset.id).sort()";
        assert_eq!(page.value(rows).await, json!(ids));
        assert_sound(&page, &site).await;
    });
}

sweep!(the_first_screen_has_both_halves_and_the_write_ahead_lesson_but_no_other_defect);
fn the_first_screen_has_both_halves_and_the_write_ahead_lesson_but_no_other_defect(extent: Extent) {
    const IN_SIGHT: &str = "[...document.querySelectorAll('.list-row[data-kind=scenario]')]
        .filter(row => row.getBoundingClientRect().bottom <= innerHeight)
        .map(row => row.dataset.id)";
    in_browser(async |site, browser| {
        for lang in extent.only(&[0], ["en", "zh-CN"]) {
            // This is what a browser leaves of a screen of 1366 by 768 pixels.
            let view = View::sized(1366, 650).lang(lang);
            let page = browser.open(&site.page(), "", "lessons", &view).await;
            page.wait_until(&is_open("gallery")).await;
            let rows: Vec<String> =
                serde_json::from_value(page.value(IN_SIGHT).await).expect("a list of ids");
            for id in [
                "leader-dies",
                "one-write",
                "ok-before-disk",
                "where-a-write-lives",
                "cold-and-hot-backup",
            ] {
                assert!(rows.iter().any(|it| it == id), "{id} in {lang}: {rows:?}");
            }
            let beside = ".course[data-id=persistence] [data-id=ok-before-disk]";
            assert_eq!(page.count(beside).await, 1);
            assert_eq!(page.count(".shelf a").await, 0);
            page.press("gallery", "museum").await;
            page.wait_until(&format!("!!{}", of("scenario", "early-ack")))
                .await;
        }
    });
}

#[test]
fn only_the_end_of_a_lesson_links_to_those_that_deepen_it() {
    in_browser(async |site, browser| {
        let page = open_at(&browser, &site, "s=leader-dies", "").await;
        assert_eq!(page.count(".further").await, 0);
        let page = open_at(&browser, &site, "s=leader-dies", "at=beat:returned").await;
        page.click(".further a[href*=leader-after-commit]").await;
        page.wait_until("location.search.includes('s=leader-after-commit')")
            .await;
    });
}

#[test]
fn the_end_of_a_course_and_a_lesson_with_a_drill_link_to_practice() {
    in_browser(async |site, browser| {
        let link = ".further [data-kind=practise]";
        let page = open_at(&browser, &site, "s=leader-dies", "at=beat:returned").await;
        assert_eq!(page.count(link).await, 0);
        let page = open_at(&browser, &site, "s=what-it-is-for", "at=beat:agreed").await;
        page.click(link).await;
        page.wait_until("location.search.includes('practice=survival')")
            .await;
        let page = open_at(&browser, &site, "s=automatic-recovery", "at=beat:real").await;
        page.click(link).await;
        page.wait_until("location.search.includes('practice=restart')")
            .await;
    });
}

#[test]
fn on_a_phone_the_link_to_a_course_unfolds_it_at_the_top() {
    in_browser(async |site, browser| {
        let view = without_motion(View::sized(390, 664));
        let page = browser.open(&site.page(), "", "lessons", &view).await;
        // A second press must not fold it again.
        for _ in 0..2 {
            page.press("gallery", "to-course-4").await;
            let row = of("scenario", "where-a-write-lives");
            page.wait_until(&format!("{row}?.getBoundingClientRect().top < 150"))
                .await;
        }
    });
}

#[test]
fn the_tools_of_teachers_share_one_entry_of_the_menu() {
    in_browser(async |site, browser| {
        let page = open_at(&browser, &site, "s=leader-dies", "").await;
        let tools = [("tool", "present"), ("tool", "edit"), ("share", "exam")];
        let tools = tools.map(|(kind, id)| of(kind, id)).join(",");
        let shown = format!("[{tools}].filter(it => it.checkVisibility()).length");
        page.press("tool", "menu").await;
        assert_eq!(page.value(&shown).await, 0);
        focus(&page, "tool", "teachers").await;
        page.keys(ENTER).await;
        page.wait_until(&format!("{shown} === 3")).await;
        assert_sound(&page, &site).await;
        page.keys(ESCAPE).await;
        assert_eq!(focused(&page).await, "tool menu");
    });
}

sweep!(the_search_opens_tools_without_a_reload);
fn the_search_opens_tools_without_a_reload(extent: Extent) {
    in_browser(async |site, browser| {
        for (typed, is_shown) in extent.only(
            &[2],
            [
                ("sandbox", "!!document.querySelector('main.sandbox')"),
                ("practice", "location.search.includes('practice=')"),
                (
                    "failure map",
                    "!!document.querySelector('[role=grid]') && location.hash.includes('map')",
                ),
                (
                    "zkCli",
                    "!!document.querySelector('[data-kind=console-line]')",
                ),
            ],
        ) {
            let page = open_at(&browser, &site, "s=election", "").await;
            page.value("window.isSamePage = true").await;
            page.press("tool", "gallery").await;
            page.wait_until(&is_open("gallery")).await;
            page.keys(typed).await;
            page.keys(ENTER).await;
            page.wait_until(&format!(
                "window.isSamePage && {is_shown} && !document.querySelector('.gallery[open]')"
            ))
            .await;
            page.assert_console_clean().await;
        }
    });
}

#[test]
fn a_sandbox_has_the_servers_and_rules_that_were_chosen() {
    in_browser(async |site, browser| {
        let page = open_at(&browser, &site, "s=happy-path&ui=full", "").await;
        page.press("tool", "gallery").await;
        page.wait_until(&is_open("gallery")).await;
        page.click(".gown summary").await;
        for (field, value) in [("voters", "5"), ("observers", "1"), ("rules", "3.9.4")] {
            choose(&page, field, value).await;
        }
        page.wait_until("document.querySelector('.zab').textContent.includes('profile=3.9.4')")
            .await;
        page.press("gallery", "sandbox").await;
        page.wait_until("document.querySelectorAll('[data-kind=server]').length === 6")
            .await;
        assert_eq!(page.value(&is_open("gallery")).await, false);
        let page = open_at(&browser, &site, "s=sandbox-7", "").await;
        assert_eq!(page.count("[data-kind=server]").await, 7);
        assert_sound(&page, &site).await;
    });
}

sweep!(a_beat_is_told_by_its_author_and_what_he_points_at_can_be_looked_at);
fn a_beat_is_told_by_its_author_and_what_he_points_at_can_be_looked_at(extent: Extent) {
    in_browser(async |site, browser| {
        for lang in extent.only(&[1], ["en", "zh-CN"]) {
            let view = View::default().lang(lang);
            let page = browser
                .open(&site.page(), "s=leader-power-loss&ui=full", "", &view)
                .await;
            assert!(page.text(".story").await.contains("e1·6"));
            assert_eq!(page.count("[data-kind=spotlight]").await, 2);
            page.press("spotlight", "S3").await;
            page.wait_until("document.querySelector('[data-kind=tab][data-id=inspect]').getAttribute('aria-pressed') === 'true'")
                .await;
            // One event past the chapter's position, the lesson author's text is gone and only the automatically generated
            // caption is shown.
            page.keys(".").await;
            page.wait_until("document.querySelector('.story') === null")
                .await;
            assert_sound(&page, &site).await;
        }
    });
}

sweep!(help_opens_by_a_key_and_lists_every_key_and_mark);
fn help_opens_by_a_key_and_lists_every_key_and_mark(extent: Extent) {
    in_browser(async |site, browser| {
        for (width, height, lang) in extent.only(&[1], [(1440, 900, "en"), (390, 844, "zh-CN")]) {
            let view = View::sized(width, height).lang(lang);
            let page = browser
                .open(&site.page(), "s=happy-path&ui=full", "", &view)
                .await;
            focus(&page, "transport", "play").await;
            page.keys("?").await;
            page.wait_until(&is_open("help")).await;
            assert!(page.count(".keysof kbd").await >= 12);
            assert!(page.count(".marks li").await >= 25);
            assert_eq!(page.count("a[data-kind=glossary][data-id=help]").await, 1);
            assert_sound(&page, &site).await;
            page.keys(ESCAPE).await;
            page.wait_until(&format!("!{}", is_open("help"))).await;
            assert_eq!(focused(&page).await, "transport play");
        }
    });
}

sweep!(pointers_are_for_the_first_visit_and_take_no_focus);
fn pointers_are_for_the_first_visit_and_take_no_focus(extent: Extent) {
    in_browser(async |site, browser| {
        let hints = "[data-kind=hint]";
        let newcomer = View {
            newcomer: true,
            ..View::default()
        };
        for query in extent.only(&[0], ["s=happy-path", "ui=embed"]) {
            let page = browser.open(&site.page(), query, "", &newcomer).await;
            assert_eq!(page.count(hints).await, 0, "{query}");
        }
        let page = browser.open(&site.page(), "ui=full", "", &newcomer).await;
        assert_eq!(page.count(hints).await, 1);
        assert_eq!(
            page.value("document.activeElement === document.body").await,
            true
        );
        assert_sound(&page, &site).await;
        // The page stays usable while a hint is shown.
        page.press("transport", "forward").await;
        assert_eq!(page.count(hints).await, 1);
        for _ in 0..3 {
            page.press("hint-next", "hints").await;
        }
        assert_eq!(
            page.count("[data-kind='hint-next']").await,
            0,
            "the last one"
        );
        page.press("hint-close", "hints").await;
        page.wait_until("document.querySelector('[data-kind=hint]') === null")
            .await;
        let page = browser.open(&site.page(), "ui=full", "", &newcomer).await;
        assert_eq!(page.count(hints).await, 0, "they were seen");
    });
}

#[test]
fn on_paper_the_page_is_light_and_says_where_it_comes_from() {
    in_browser(async |site, browser| {
        let view = View::default().theme("dark");
        let page = browser
            .open(&site.page(), "s=leader-power-loss&ui=full", "", &view)
            .await;
        let ground = "getComputedStyle(document.body).backgroundColor";
        let dark = page.value(ground).await;
        page.devtools("Emulation.setEmulatedMedia", &json!({ "media": "print" }))
            .await;
        assert_ne!(page.value(ground).await, dark);
        let shown =
            |css: &str| format!("document.querySelector('{css}').getClientRects().length > 0");
        for css in [
            ".server-table",
            ".story",
            ".events",
            ".run-title",
            ".printed",
        ] {
            assert_eq!(page.value(&shown(css)).await, true, "{css}");
        }
        for css in [".transport", ".tools", ".acts"] {
            assert_eq!(page.value(&shown(css)).await, false, "{css}");
        }
        assert!(page.text(".printed").await.contains("s=leader-power-loss"));
    });
}

#[test]
fn a_lesson_that_cannot_be_fetched_says_so_and_opens_at_the_next_try() {
    in_browser(async |_, browser| {
        let folder = temp_folder();
        crate::teaching::share::copy_page(folder.path());
        let file = folder.path().join("scenarios/lose-a-write.txt");
        let lesson = std::fs::read(&file).expect("it was built");
        // Many web hosts answer a request for a missing file with an HTML page like this.
        std::fs::write(&file, "<!DOCTYPE html>").expect("it can be written");
        let site = zablab_tests::browser::Site::new(folder.path());
        let page = browser
            .blank(&crate::teaching::teachers_lesson::still_view())
            .await;
        page.go(&site.page()).await;
        let choose = "document.querySelector('[data-kind=gallery][data-id=challenge]').click()";
        page.press("tool", "gallery").await;
        page.value(choose).await;
        page.wait_until("document.body.innerText.includes('The lesson did not load')")
            .await;
        std::fs::write(&file, lesson).expect("it can be written");
        page.press("tool", "gallery").await;
        page.value(choose).await;
        page.wait_until("location.search.includes('s=lose-a-write')")
            .await;
    });
}
