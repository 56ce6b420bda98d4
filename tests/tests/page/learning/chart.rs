//! Tests of the messages view by mouse, touch and keyboard.

use zablab_tests::browser::{Browser, Page, Site, View, in_browser};

use super::hands::wait_for;
use super::story::without_motion;
use crate::{assert_sound, focus, focused, of, step};

const ENTER: &str = "\u{e007}";
const ESCAPE: &str = "\u{e00c}";
const LEFT: &str = "\u{e012}";
const UP: &str = "\u{e013}";
const RIGHT: &str = "\u{e014}";
const DOWN: &str = "\u{e015}";

const MENU: &str = "document.querySelector('[data-kind=menu][data-id=stage]')";
const HEADINGS: &str = "[...document.querySelectorAll('.hands [data-kind=column]')]";

/// The sandbox's chart at the result of one write.
async fn after_a_write(site: &Site, browser: &Browser, view: View) -> Page {
    let query = "s=playground-3&ui=story&layout=messages";
    let page = browser
        .open(&site.page(), query, "", &without_motion(view))
        .await;
    page.press("next", "write").await;
    page.wait_until("document.querySelector('[data-kind=success], [data-kind=result]') !== null")
        .await;
    page.wait_until(&format!("{HEADINGS}.length > 1")).await;
    page
}

/// The `data-id` of the last heading whose name has this word, and those of its messages.
async fn column(page: &Page, word: &str) -> (String, Vec<String>) {
    let find = format!("{HEADINGS}.findLast(it => it.ariaLabel.includes('{word}'))");
    page.wait_until(&format!("!!{find}")).await;
    let found = page.value(&format!(
        "(heading => {{
            const ids = [];
            for (let it = heading.nextElementSibling; it?.dataset.kind === 'target'; it = it.nextElementSibling)
                ids.push(it.dataset.id);
            return [heading.dataset.id, ids];
        }})({find})"
    ))
    .await;
    serde_json::from_value(found).expect("a column")
}

/// Waits until the chart draws this message as lost.
async fn wait_until_lost(page: &Page, target: &str) {
    let message = of("message", target.trim_prefix("message-"));
    page.wait_until(&format!("{message}?.dataset.state === 'lost'"))
        .await;
}

#[test]
fn an_arrow_of_an_earlier_move_can_be_lost_and_a_heading_goes_to_its_move() {
    in_browser(async |site, browser| {
        let page = after_a_write(&site, &browser, View::sized(1366, 768)).await;
        assert!(page.count("[data-kind=stage-table] tbody tr").await >= 8);
        assert!(page.count("[data-kind=requests-table] tbody tr").await >= 1);
        let end = step(&page).await;
        let (heading, _) = column(&page, "REQUEST").await;
        let (_, proposals) = column(&page, "PROPOSAL").await;
        // The press is far from the arrow's middle.
        page.value(&format!(
            "(line => {{
                const {{ x, y }} = line.getPointAtLength(line.getTotalLength() - 12)
                    .matrixTransform(line.getScreenCTM());
                return document.elementFromPoint(x, y)
                    .dispatchEvent(new MouseEvent('click', {{ bubbles: true, detail: 1 }}));
            }})({})",
            of("arrow", &proposals[0])
        ))
        .await;
        wait_for(&page, "verb", "what-if-late-200").await;
        assert_sound(&page, &site).await;
        page.press("verb", "what-if-lost").await;
        // The run goes on to its result, which pushes the lost message out to the left.
        page.press("chart-scroll", "earlier").await;
        wait_until_lost(&page, &proposals[0]).await;
        page.press("story", "undo").await;
        page.wait_until(&format!(
            "document.documentElement.dataset.step === '{end}'"
        ))
        .await;
        page.press("column", &heading).await;
        page.wait_until(&format!("{HEADINGS}.at(-1).dataset.id === '{heading}'"))
            .await;
        assert!(step(&page).await < end);
        page.assert_console_clean().await;
    });
}

#[test]
fn the_chart_is_one_tab_stop_with_columns_sideways_and_messages_downwards() {
    in_browser(async |site, browser| {
        let page = after_a_write(&site, &browser, View::sized(1366, 768)).await;
        assert_eq!(page.count(".hands [tabindex='0']").await, 1);
        let end = step(&page).await;
        let (heading, commits) = column(&page, "COMMIT").await;
        let before = format!(
            "(all => all[all.findIndex(it => it.dataset.id === '{heading}') - 1].dataset.id)({HEADINGS})"
        );
        let before = page.value(&before).await;
        let before = before.as_str().expect("a column");
        focus(&page, "column", before).await;
        for (key, wanted) in [
            (RIGHT, format!("column {heading}")),
            (DOWN, format!("target {}", commits[0])),
            (LEFT, format!("column {before}")),
            (RIGHT, format!("column {heading}")),
            (UP, format!("target {}", commits[1])),
        ] {
            page.keys(key).await;
            assert_eq!(focused(&page).await, wanted);
        }
        assert_eq!(page.count(".hands [tabindex='0']").await, 1);
        assert_eq!(step(&page).await, end);
        page.keys(ENTER).await;
        wait_for(&page, "verb", "what-if-lost").await;
        page.keys(ESCAPE).await;
        page.wait_until(&format!("{MENU} === null")).await;
        assert_eq!(focused(&page).await, format!("target {}", commits[1]));
        let (heading, _) = column(&page, "REQUEST").await;
        focus(&page, "column", &heading).await;
        page.keys(ENTER).await;
        page.wait_until(&format!("{HEADINGS}.at(-1).dataset.id === '{heading}'"))
            .await;
        assert_eq!(focused(&page).await, format!("column {heading}"));
        page.assert_console_clean().await;
    });
}

#[test]
fn a_phone_scrolls_the_chart_and_a_finger_chooses_among_the_messages_of_a_column() {
    in_browser(async |site, browser| {
        let view = View::sized(390, 664).lang("zh-CN").theme("dark");
        let page = after_a_write(&site, &browser, view).await;
        let later = of("chart-scroll", "later");
        assert_eq!(page.value(&format!("{later} === null")).await, true);
        let end = step(&page).await;
        page.press("chart-scroll", "earlier").await;
        wait_for(&page, "chart-scroll", "later").await;
        assert_eq!(step(&page).await, end);
        assert_sound(&page, &site).await;
        page.press("move", "back").await;
        page.wait_until(&format!("{later} === null")).await;

        let (_, commits) = column(&page, "COMMIT").await;
        assert_eq!(commits.len(), 2);
        page.press("target", &commits[1]).await;
        wait_for(&page, "verb", &commits[1]).await;
        page.press("verb", &commits[0]).await;
        page.press("verb", "what-if-lost").await;
        wait_until_lost(&page, &commits[0]).await;
        page.assert_console_clean().await;
    });
}
