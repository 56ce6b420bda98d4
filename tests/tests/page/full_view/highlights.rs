//! Tests of the chart's highlights: the causes of an event, and the life of a write.

use zablab_tests::browser::{View, in_browser};

use crate::{assert_sound, of, open_at, step};

const IN_CHART: &str = "document.querySelector('.stage-box[data-layout=messages]') !== null";
/// JavaScript for the number of messages in the chart that are faded.
const FADED: &str = "document.querySelectorAll('.stage [data-kind=message][opacity]').length";
const STATIONS: &str = "document.querySelectorAll('[data-kind=station]').length";
const ESCAPE: &str = "\u{e00c}";

#[test]
fn causes_bring_up_the_chart_at_the_same_step_and_fade_the_rest() {
    in_browser(async |site, browser| {
        let page = open_at(&browser, &site, "s=leader-power-loss&ui=full", "").await;
        let (before, causes) = (step(&page).await, of("space-time", "causes"));
        assert_eq!(page.count(".server-table").await, 1);
        page.press("space-time", "causes").await;
        page.wait_until(&format!(
            "{IN_CHART} && {FADED} > 0 && {causes}.ariaPressed === 'true'"
        ))
        .await;
        assert_eq!(step(&page).await, before);
        assert_sound(&page, &site).await;
        page.press("space-time", "causes").await;
        page.wait_until(&format!(
            "{IN_CHART} && {FADED} === 0 && {causes}.ariaPressed === 'false'"
        ))
        .await;
        page.press("space-time", "causes").await;
        page.wait_until(&format!("{FADED} > 0")).await;
        page.keys(ESCAPE).await;
        page.wait_until(&format!("{FADED} === 0")).await;
    });
}

#[test]
fn the_life_of_a_write_has_stations_that_lead_to_their_steps() {
    in_browser(async |site, browser| {
        let page = open_at(&browser, &site, "s=leader-power-loss&ui=full", "").await;
        page.press("space-time", "life").await;
        page.wait_until(&format!("{IN_CHART} && {FADED} > 0 && {STATIONS} >= 3"))
            .await;
        let first = "Number(document.querySelector('[data-kind=station]').dataset.id)";
        let asked = page.value(first).await.as_u64().expect("a step");
        page.click("[data-kind=station]").await;
        page.wait_until(&format!(
            "document.documentElement.dataset.step === '{}'
                && document.querySelector('[data-kind=station]').ariaCurrent === 'step'",
            asked + 1
        ))
        .await;
        assert_sound(&page, &site).await;
        page.press("space-time", "close-life").await;
        page.wait_until(&format!("{FADED} === 0 && {STATIONS} === 0"))
            .await;
    });
}

#[test]
fn a_narrow_window_has_the_highlights_in_a_tab() {
    in_browser(async |site, browser| {
        for (width, height) in [(390, 844), (800, 500)] {
            let view = View::sized(width, height).lang("zh-CN");
            let page = browser
                .open(&site.page(), "s=leader-power-loss&ui=full", "", &view)
                .await;
            page.press("tab", "highlights").await;
            page.press("space-time", "life").await;
            page.wait_until(&format!("{IN_CHART} && {STATIONS} >= 3"))
                .await;
            assert_sound(&page, &site).await;
        }
    });
}
