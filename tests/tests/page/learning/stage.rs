//! Tests of the stage: a lesson advances one move at a time, plays at reading pace, and can be paused at any moment.
//!
//! The tests control the page's clock, so they do not have to wait in real time for the pauses for reading.

use serde_json::{Value, json};
use zablab_core::lab::scenarios::Scenario;
use zablab_tests::browser::{Page, View, in_browser};
use zablab_tests::{Extent, sweep};

use super::story::{answer, chapter, without_motion};
use crate::layout::fit::OVERPRINTED;
use crate::teaching::teachers_lesson::carried;
use crate::{assert_sound, focused, of};

const PAGE_DOWN: &str = "\u{e00f}";
const PAGE_UP: &str = "\u{e00e}";

/// JavaScript that advances the test clock in large increments until playback stops, and returns the elapsed seconds.
pub(crate) const PLAY_TO_REST: &str = "(async () => {
    const start = await testClock.frame();
    let now = start;
    while (document.documentElement.dataset.playback === 'playing' && now - start < 600_000) {
        testClock.stall(184);
        now = await testClock.frame();
    }
    return (now - start) / 1000;
})()";

/// JavaScript that estimates the seconds needed to read the lesson's text on screen, at 200 words or 300 Chinese characters
/// a minute.
const READING: &str = "(text => (text.match(/\\p{sc=Han}/gu) ?? []).length / 5 + (text.match(/[!-~]+/g) ?? []).length * .3)
    ([...document.querySelectorAll('.read, .answers, .onward')].map(e => e.innerText).join(' '))";
/// The time that a reader is assumed to need for one tap or key press, in seconds.
const PRESS: f64 = 3.0;

const DRAWN: &str = "document.querySelector('[data-kind=stage]').innerHTML";
const RUNNING: &str = "document.getAnimations().filter(a => a.playState === 'running').length";

async fn seconds(page: &Page, expression: &str) -> f64 {
    page.value(expression).await.as_f64().expect("a number")
}

async fn moves(page: &Page) -> u64 {
    let count = page.root("data-move").await.expect("moves are counted");
    count.parse().expect("a number")
}

async fn wait_for_move(page: &Page, count: u64) {
    page.wait_until(&format!(
        "document.documentElement.dataset.move === '{count}'"
    ))
    .await;
}

async fn playback(page: &Page) -> String {
    page.root("data-playback").await.unwrap_or_default()
}

/// JavaScript that reports what the stage shows now: its messages, server states, size and accessible texts.
const SEEN: &str = "(() => {
    const all = css => [...document.querySelectorAll(css)];
    const stage = document.querySelector('[data-kind=stage]');
    const server = id => stage.querySelector(`[data-kind=server][data-id=${id}]`).dataset.state;
    const line = document.querySelector('[data-kind=caption] p:last-of-type').innerText;
    return {
        messages: all('[data-kind=stage] [data-kind=message]').map(it => it.dataset.name),
        servers: ['S1', 'S2', 'S3'].map(server).join(' '),
        named: stage.role === 'img' && stage.ariaLabel.length > 0,
        said: document.querySelector('.step-count') === null || document.querySelector('[data-kind=speaker]').textContent === line,
        size: `${stage.clientWidth}x${stage.clientHeight}`,
        on_the_way: document.querySelector('.step-count') !== null,
        rows: all('[data-kind=stage-table] tbody tr').length,
    };
})()";

#[test]
fn from_the_bare_link_a_visitor_stops_at_the_proposal_the_acks_the_power_loss_the_votes_and_the_new_leader()
 {
    step_through_first_lesson(&[(720, 450, "zh-CN")]);
}

#[test]
#[ignore = "long page test"]
fn a_visitor_stops_at_the_same_moves_on_a_desktop_and_on_a_phone() {
    step_through_first_lesson(&[(1440, 900, "en"), (390, 664, "en")]);
}

fn step_through_first_lesson(windows: &[(u32, u32, &str)]) {
    in_browser(async |site, browser| {
        for &(width, height, lang) in windows {
            let view = without_motion(View::sized(width, height).lang(lang));
            let page = browser.switch(&site.page(), "", "", &view).await;
            let (first, place) = (moves(&page).await, format!("{width}x{height} {lang}"));
            let mut seen: Vec<Value> = vec![page.value(SEEN).await];
            while page.count("[data-kind=end]").await == 0 {
                if page.count("[data-kind=answer]").await > 0 {
                    assert_eq!(page.count("[data-kind=move][data-id=next]").await, 0);
                    answer(&page).await;
                }
                page.value(&format!("{}.click()", of("move", "next"))).await;
                let count = first + seen.len() as u64;
                wait_for_move(&page, count).await;
                assert_eq!(page.value(OVERPRINTED).await, "", "{place}, move {count}");
                seen.push(page.value(SEEN).await);
            }
            let message = |name: &str| {
                let sends = |it: &Value| {
                    it["messages"]
                        .as_array()
                        .is_some_and(|all| all.contains(&json!(name)))
                };
                seen.iter().position(sends)
            };
            let servers = |is: fn(&str) -> bool| {
                seen.iter()
                    .position(|it| it["servers"].as_str().is_some_and(is))
            };
            let order = [
                message("proposal"),
                servers(|states| states.ends_with("down")),
                message("notification"),
                servers(|states| states.ends_with("leading down")),
            ];
            assert!(
                order[0].is_some() && order.is_sorted(),
                "{place}: {order:?} in {seen:#?}"
            );
            assert!(message("ack") > order[0], "{place}: {seen:#?}");
            for it in &seen {
                assert!(
                    it["named"] == true && it["said"] == true && it["rows"].as_u64() >= Some(3),
                    "{place}: {it}"
                );
                assert!(
                    it["on_the_way"] == false || it["size"] == seen[0]["size"],
                    "{place}: {it}"
                );
            }
            page.keys(",").await;
            wait_for_move(&page, first + seen.len() as u64 - 2).await;
            assert_sound(&page, &site).await;
        }
    });
}

#[test]
#[ignore = "long page test"]
fn at_its_own_pace_the_first_question_comes_within_two_minutes_and_the_end_within_five() {
    in_browser(async |site, browser| {
        for lang in ["en", "zh-CN"] {
            let page = browser
                .open(&site.page(), "", "", &View::default().lang(lang))
                .await;
            page.take_clock().await;
            let mut total = 0.0;
            for number in 2..=6 {
                total += seconds(&page, READING).await + PRESS;
                page.value("testClock.stall(1000)").await;
                page.keys(PAGE_DOWN).await;
                total += seconds(&page, PLAY_TO_REST).await;
                assert_eq!(chapter(&page).await, format!("{number}/6"));
                if number == 3 {
                    assert!(total < 120.0, "{lang}: the question after {total} s");
                    total += seconds(&page, READING).await + 2.0 * PRESS;
                    answer(&page).await;
                }
            }
            total += seconds(&page, READING).await;
            println!("{lang}: the first lesson takes {total:.0} s");
            assert!(total < 300.0, "{lang}: the end after {total} s");
            page.value("testClock.release()").await;
            assert_sound(&page, &site).await;
        }
    });
}

/// Plays until a PROPOSAL has been moving for some frames.
const UNTIL_IN_FLIGHT: &str = "(async () => {
    const flying = () => [...document.querySelectorAll('[data-kind=message][data-name=proposal]')].map(it => it.outerHTML).join();
    for (let n = 0, moved = 0; n < 400; n += 1) {
        const before = flying();
        testClock.stall(84);
        await testClock.frame();
        if (before && flying() && before !== flying() && (moved += 1) === 4) return true;
    }
    return false;
})()";

sweep!(pause_holds_a_message_in_flight_in_the_story_in_a_frame_and_in_a_lecture_hall);
fn pause_holds_a_message_in_flight_in_the_story_in_a_frame_and_in_a_lecture_hall(extent: Extent) {
    in_browser(async |site, browser| {
        for (ui, kind) in extent.only(
            &[2],
            [("story", "story"), ("embed", "story"), ("present", "hall")],
        ) {
            let query = format!("s=leader-dies&ui={ui}");
            let page = browser
                .open(&site.page(), &query, "", &View::default())
                .await;
            page.take_clock().await;
            page.keys(PAGE_DOWN).await;
            assert_eq!(page.value(UNTIL_IN_FLIGHT).await, true, "{ui}");
            page.press(kind, "pause").await;
            assert_eq!(playback(&page).await, "paused", "{ui}");
            let (held, count) = (page.value(DRAWN).await, moves(&page).await);
            page.value("(testClock.stall(2000), testClock.run(100))")
                .await;
            assert_eq!(page.value(DRAWN).await, held, "{ui}");
            assert_eq!(page.value(RUNNING).await, 0, "{ui}");

            page.keys("k").await;
            page.value("testClock.run(100)").await;
            assert_eq!(playback(&page).await, "playing", "{ui}");
            assert_ne!(page.value(DRAWN).await, held, "{ui}");
            assert_eq!(moves(&page).await, count, "{ui}");

            if ui == "present" {
                page.press("popover", "keys").await;
            }
            page.press("move", "back").await;
            assert_eq!(moves(&page).await, count - 1, "{ui}");
            page.press("move", "next").await;
            page.value(PLAY_TO_REST).await;
            assert_eq!(moves(&page).await, count, "{ui}");
            assert_ne!(
                page.value(DRAWN).await,
                held,
                "{ui}: it was held before its end"
            );
            page.keys(PAGE_UP).await;
            assert_eq!(moves(&page).await, count - 1, "{ui}");
            page.keys("1").await;
            assert_eq!(page.count("[style]").await, 0);
            assert_eq!(
                (chapter(&page).await, page.count(".ticks").await),
                ("1/6".to_owned(), 0)
            );
            page.assert_console_clean().await;
        }
    });
}

/// JavaScript that counts the page's animation frame requests, timers and DOM changes during two seconds.
const BUSY: &str = "(async () => {
    await testClock.frame();
    let busy = 0;
    const real = { requestAnimationFrame, setTimeout, setInterval };
    for (const name in real) window[name] = (...all) => (busy += 1, real[name].apply(window, all));
    const changes = new MutationObserver(all => { busy += all.length; });
    changes.observe(document, { subtree: true, attributes: true, childList: true, characterData: true });
    await testClock.run(2000);
    changes.disconnect();
    Object.assign(window, real);
    return busy;
})()";

#[test]
fn nothing_runs_at_rest_and_a_press_that_comes_too_late_is_ignored() {
    in_browser(async |site, browser| {
        let page = browser.open(&site.page(), "", "", &View::default()).await;
        page.take_clock().await;
        assert_eq!(page.value(BUSY).await, 0, "at the start");
        page.press("next", "story").await;
        page.value("testClock.frame()").await;
        assert_eq!(page.text(".onward").await, "Continue");
        assert_eq!(page.count(".wait-line").await, 1);
        page.value(PLAY_TO_REST).await;
        let arrived = moves(&page).await;
        page.press("next", "story").await;
        assert_eq!(
            (moves(&page).await, playback(&page).await),
            (arrived, "paused".to_owned())
        );
        assert_eq!(page.value(BUSY).await, 0, "at a chapter");
        assert_eq!(page.value(RUNNING).await, 0);

        page.press("story", "steps").await;
        page.value(PLAY_TO_REST).await;
        assert_eq!(moves(&page).await, arrived + 1);
        assert_eq!(page.text(".onward").await, "Next step");
        assert_eq!(focused(&page).await, "next story");
        assert!(
            page.text("[data-kind=count]")
                .await
                .starts_with("3 of 6, step 1 of")
        );
        assert_eq!(page.value(BUSY).await, 0, "on the way");
        page.assert_console_clean().await;
    });
}

#[test]
#[ignore = "long page test"]
fn the_tools_of_free_play_are_on_the_stage_or_in_the_menu_of_their_server() {
    // Only a task without a goal has tools, so replace the tasks of three lessons.
    let with_verbs = |markdown: &str, keys: &str| {
        let (chapters, _) = markdown.split_once("## Task").expect("it has a task");
        carried(&format!(
            "{chapters}## Task: try\n\nTry.\n\n```task\n{keys}\n```\n"
        ))
    };
    let leader_dies = with_verbs(
        include_str!("../../../../static/scenarios/leader-dies.md"),
        "allow: crash",
    );
    let two_leaders = with_verbs(
        include_str!("../../../../static/scenarios/two-leaders.md"),
        "from: one-leader\nallow: partition, crash",
    );
    let backup = with_verbs(
        include_str!("../../../../static/scenarios/backup.md"),
        "from: no-effect\nallow: crash, restore",
    );
    in_browser(async |site, browser| {
        for (id, lesson, tools) in [
            ("leader-dies", Some(&leader_dies), &["power"][..]),
            ("two-leaders", Some(&two_leaders), &["network", "power"]),
            ("five-servers", None, &["power"]),
            ("backup", Some(&backup), &["power", "restore"]),
        ] {
            for (width, height, lang) in [
                (1440, 900, "en"),
                (720, 450, "en"),
                (390, 664, "en"),
                (390, 664, "zh-CN"),
            ] {
                let view = without_motion(View::sized(width, height).lang(lang));
                let last =
                    crate::chapters(Scenario::find(id).expect("it is built in").script()).pop();
                let at = format!("at=beat:{}", last.expect("it has chapters"));
                let (query, hash) = match lesson {
                    Some(lesson) => ("ui=story".to_owned(), format!("{lesson}&{at}")),
                    None => (format!("s={id}&ui=story"), at),
                };
                let page = browser.switch(&site.page(), &query, &hash, &view).await;
                page.press("next", "story").await;
                page.wait_until(&format!("{} !== null", of("power", "S1")))
                    .await;
                for tool in tools {
                    let before = crate::step(&page).await;
                    if *tool != "power" {
                        page.open_menu("S1").await;
                    }
                    page.press(tool, "S1").await;
                    page.wait_until(&format!(
                        "Number(document.documentElement.dataset.step) > {before}"
                    ))
                    .await;
                }
                crate::wait_for_state(&page, "S1", "down").await;
                page.value("sessionStorage.clear()").await;
            }
        }
    });
}
