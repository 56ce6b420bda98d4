//! An experiment on the page: with the mouse, the keys and a clicker, and from a script.

use serde_json::json;
use zablab_core::lab::Lab;
use zablab_core::lab::experiment::Sweep;
use zablab_core::view::experiment::Results;
use zablab_tests::browser::{Page, View, in_browser};
use zablab_tests::{Extent, sweep};

use super::story::{RIGHT, answer, chapter, without_motion};
use super::what_if::wait_for;
use crate::{assert_sound, focus, focused, of, reload};

const LESSON: &str = "voters-and-observers";
const LEFT: &str = "\u{e012}";
const DOWN: &str = "\u{e015}";
const ENTER: &str = "\u{e007}";
const ESCAPE: &str = "\u{e00c}";
const PAGE_DOWN: &str = "\u{e00f}";
const PLOT: &str = "document.querySelector('[data-kind=experiment][data-state=complete]')";
const SENTENCE: &str = "document.querySelector('[data-kind=caption][data-id=experiment]')";

fn native_results(id: &str) -> Option<Results> {
    let lab = Lab::open(Some(id));
    let experiment = lab.lesson()?.experiments().next()?.experiment()?;
    Some(Sweep::finished(experiment).results().clone())
}

async fn wait_for_run(page: &Page, value: usize, run: usize) {
    page.wait_until(&format!(
        "{}.value === '{value}' && {SENTENCE}.textContent.startsWith('Run {} of')",
        of("experiment", "value"),
        run + 1
    ))
    .await;
}

/// Presses the slider at this share of a column's width.
async fn press_slider(page: &Page, column: usize, share: f64) {
    let x = format!(
        "(({{ x, width }}) => x + width * {share})(document
            .querySelector('[data-kind=column][data-value=\"{column}\"]').getBoundingClientRect())"
    );
    let y = format!(
        "{}.getBoundingClientRect().y + 15",
        of("experiment", "value")
    );
    let (x, y) = (page.value(&x).await, page.value(&y).await);
    for kind in ["mousePressed", "mouseReleased"] {
        let event = json!({ "type": kind, "x": x, "y": y, "button": "left", "clickCount": 1 });
        page.devtools("Input.dispatchMouseEvent", &event).await;
    }
}

async fn table(page: &Page) -> Vec<Vec<String>> {
    page.press("experiment", "table").await;
    page.wait_until(&format!("{}.open", of("sheet", "table")))
        .await;
    let rows = "[...document.querySelectorAll('[data-kind=experiment-table] tbody tr')]
        .map(row => [...row.cells].map(cell => cell.textContent))";
    let rows = serde_json::from_value(page.value(rows).await).expect("rows");
    page.press("sheet-close", "table").await;
    rows
}

sweep!(the_browser_shows_the_native_means_once_the_prediction_is_made);
fn the_browser_shows_the_native_means_once_the_prediction_is_made(extent: Extent) {
    in_browser(async |site, browser| {
        for (id, view) in extent.only(
            &[0],
            [
                ("pipeline", View::sized(390, 664).theme("dark")),
                (LESSON, View::sized(720, 450)),
                ("paused-leader", View::sized(1366, 768)),
                ("where-a-write-lives", View::sized(1366, 768)),
                ("backup-policy", View::sized(1366, 768)),
            ],
        ) {
            let results = native_results(id).expect("it has an experiment");
            let (query, view) = (format!("s={id}&ui=story"), without_motion(view));
            let page = (browser.open(&site.page(), &query, "at=beat:experiment", &view)).await;
            page.wait_until(&format!("!!{PLOT}")).await;
            let own = results.own.expect("the script has one of the values");
            assert_eq!(table(&page).await.len(), own + 1);
            let hidden = format!("[data-value='{}']", own + 1);
            assert_eq!(page.count(&hidden).await, 0);
            assert_sound(&page, &site).await;

            answer(&page).await;
            let rows = table(&page).await;
            assert_eq!(rows.len(), results.values.len());
            let spoken = format!("{}.ariaValueText", of("experiment", "value"));
            let spoken = page.value(&spoken).await.to_string();
            for (index, measure) in results.measures.iter().enumerate() {
                let mean = |value| {
                    measure
                        .amount(results.mean(value, index).expect("a mean"))
                        .en
                };
                for (value, row) in rows.iter().enumerate() {
                    assert_eq!(row[1 + 2 * index], mean(value), "{id}");
                }
                assert!(spoken.contains(&mean(rows.len() - 1)), "{spoken}");
            }
            assert_sound(&page, &site).await;
        }
    });
}

#[test]
fn the_mouse_and_the_keys_choose_a_run_watch_it_and_return() {
    in_browser(async |site, browser| {
        let (query, view) = (
            format!("s={LESSON}&ui=story"),
            without_motion(View::default()),
        );
        let page = (browser.open(&site.page(), &query, "at=beat:experiment", &view)).await;
        page.wait_until(&format!("!!{PLOT}")).await;
        answer(&page).await;
        let here = chapter(&page).await;
        let dot = "[data-kind=dot][data-value='1'][data-run='10']";
        page.click(dot).await;
        wait_for_run(&page, 1, 10).await;
        page.click(dot).await;
        wait_for(&page, "story", "map").await;
        assert_eq!(page.count("[data-layout=messages]").await, 1);
        reload(&page).await;
        page.press("story", "map").await;
        wait_for_run(&page, 1, 10).await;

        // The native thumb must stop where the slider is drawn, and its arrows go one value on.
        for (column, share, value) in [(3, 0.1, 3), (0, 0.9, 0), (0, 0.8, 1), (1, 0.5, 1)] {
            press_slider(&page, column, share).await;
            wait_for_run(&page, value, 10).await;
        }
        page.keys(DOWN).await;
        wait_for_run(&page, 1, 9).await;

        page.keys(ENTER).await;
        wait_for(&page, "story", "map").await;
        page.keys(ESCAPE).await;
        let slider = of("experiment", "value");
        page.wait_until(&format!("document.activeElement === {slider}"))
            .await;
        page.keys(LEFT).await;
        wait_for_run(&page, 0, 9).await;
        assert_eq!(chapter(&page).await, here);
        assert_sound(&page, &site).await;
    });
}

#[test]
fn a_clicker_gets_past_an_experiment_wherever_the_focus_is() {
    in_browser(async |site, browser| {
        let (query, view) = (
            format!("s={LESSON}&ui=present"),
            without_motion(View::default()),
        );
        for (key, is_pressed) in [(RIGHT, true), (RIGHT, false), (PAGE_DOWN, false)] {
            let page = (browser.open(&site.page(), &query, "at=beat:experiment", &view)).await;
            page.wait_until(&format!("!!{PLOT}")).await;
            if is_pressed {
                page.click("[data-kind=experiment][data-id=value]").await;
                assert_eq!(focused(&page).await, " ");
            } else {
                focus(&page, "experiment", "value").await;
            }
            // One press reveals the answer and one goes on. Another may scroll the reply.
            for _ in 0..3 {
                if page.value(&format!("!!{PLOT}")).await == true {
                    page.keys(key).await;
                }
            }
            page.wait_until(&format!("!{PLOT}")).await;
            page.assert_console_clean().await;
            page.go("about:blank").await;
        }
    });
}

#[test]
fn a_link_to_a_script_opens_its_experiment_unless_it_names_the_full_view() {
    in_browser(async |site, browser| {
        let run = "run=%23+vary:+servers=3,5~%23+measure:+messages~ensemble+servers=3~until+quiet\
                   ~client+a+server=1~until+quiet~beat+start~a+create+/x~until+quiet";
        let view = without_motion(View::default());
        let page = browser.open(&site.page(), "", run, &view).await;
        page.wait_until(&format!("!!{PLOT}")).await;
        let count = page.text("[data-kind=experiment][data-id=count]").await;
        assert_eq!(count, "22 simulated runs");
        assert_sound(&page, &site).await;
        page.press("story", "full").await;
        page.wait_until("document.documentElement.dataset.view === 'full'")
            .await;
        page.go("about:blank").await;

        let page = browser.open(&site.page(), "ui=full", run, &view).await;
        page.wait_until("document.title.includes('Your own script')")
            .await;
        assert_eq!(page.root("data-view").await.as_deref(), Some("full"));
    });
}

#[test]
fn the_sandbox_leads_to_every_experiment_also_on_a_phone() {
    in_browser(async |site, browser| {
        for (width, height) in [(1366, 768), (390, 664)] {
            let view = without_motion(View::sized(width, height));
            let page = (browser.open(&site.page(), "s=playground-3", "", &view)).await;
            if width < 640 {
                page.press("popover", "layout").await;
            }
            page.press("popover", "experiments").await;
            let entry = of("open-experiment", LESSON);
            page.wait_until(&format!("{entry}?.checkVisibility()"))
                .await;
            assert_eq!(page.count("[data-kind=open-experiment]").await, 5);
            assert_sound(&page, &site).await;
            page.press("open-experiment", LESSON).await;
            page.wait_until(&format!("!!{PLOT}")).await;
            assert_eq!(page.count("[data-kind=answer]").await, 3);
        }
    });
}
