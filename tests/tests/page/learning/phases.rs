//! Tests of the strip of phases: its keys, its place in the layout, and a script's main button.

use zablab_tests::browser::{Page, View, in_browser};
use zablab_tests::{Extent, sweep};

use super::story::without_motion;
use crate::{assert_sound, assert_sound_again, of};

const ENTER: &str = "\u{e007}";
const SCRIPT: &str = "run=zablab+1~until+quiet~client+a+server=1~until+quiet~a+create+/x~\
    until+quiet~crash+3+power~run+4s";
const STAGE: &str =
    "JSON.stringify(document.querySelector('[data-kind=stage]').getBoundingClientRect())";

async fn wait_for_phase(page: &Page, episode: &str, phase: &str) {
    let state = "document.documentElement.dataset";
    let wanted = format!("{state}.episode === '{episode}' && {state}.episodePhase === '{phase}'");
    page.wait_until(&wanted).await;
}

sweep!(a_keyboard_reaches_each_phase_of_a_failover_and_the_stage_keeps_its_size);
fn a_keyboard_reaches_each_phase_of_a_failover_and_the_stage_keeps_its_size(extent: Extent) {
    in_browser(async |site, browser| {
        let sizes = [(390, 664), (1366, 768), (720, 450)];
        for (width, height) in extent.only(&[0, 1], sizes) {
            let view = without_motion(View::sized(width, height));
            let page = browser.open(&site.page(), "s=sandbox-5", "", &view).await;
            assert_eq!(page.count("[data-kind=phases]").await, 0);
            let title = "document.querySelector('.title-row').getBoundingClientRect().height";
            let before = page.value(title).await;
            page.press("power", "S5").await;
            wait_for_phase(&page, "failover", "broadcast").await;
            assert_eq!(page.value(title).await, before);

            page.value(&format!("{}.focus()", of("episode-phase", "discovery")))
                .await;
            page.keys(ENTER).await;
            wait_for_phase(&page, "failover", "discovery").await;
            let spoken = "document.querySelector('[data-kind=phases] [role=status]').textContent";
            assert_eq!(page.value(spoken).await, "Failover, Discovery");
            let election = format!("{}.textContent", of("episode-phase", "election"));
            assert_eq!(page.value(&election).await, "2Election S3, done");
            let outside = "[...document.querySelectorAll('[data-kind=episode-phase]')].filter(it =>
                it.getBoundingClientRect().right - 1
                    > it.closest('nav').getBoundingClientRect().right
            ).length";
            assert_eq!(page.value(outside).await, 0);
            assert_sound(&page, &site).await;

            page.press("power", "S3").await;
            wait_for_phase(&page, "failover", "detection").await;
            page.press("popover", "episodes").await;
            assert_eq!(page.count("[data-kind=episode]").await, 2);
            assert_sound_again(extent, &page, &site).await;
        }
    });
}

#[test]
fn a_script_goes_by_phase_in_a_frame_and_with_a_clicker() {
    in_browser(async |site, browser| {
        let view = without_motion(View::sized(720, 450));
        for ui in ["embed", "present"] {
            let hash = format!("at=reply&{SCRIPT}");
            let page = browser
                .open(&site.page(), &format!("ui={ui}"), &hash, &view)
                .await;
            wait_for_phase(&page, "write", "reply").await;
            let stage = page.value(STAGE).await;
            for phase in ["detection", "detection", "election", "discovery"] {
                let before = page.root("data-move").await.unwrap_or_default();
                match ui {
                    "embed" => page.press("next", "story").await,
                    _ => page.keys(" ").await,
                }
                let has_moved = format!("document.documentElement.dataset.move !== '{before}'");
                page.wait_until(&has_moved).await;
                wait_for_phase(&page, "failover", phase).await;
            }
            assert_eq!(page.root("data-chapter").await.as_deref(), Some("2/3"));
            assert_eq!(page.value(STAGE).await, stage, "{ui}");
            assert_sound(&page, &site).await;
        }
    });
}
