//! An opened answer to "Why?" in each view, and the lecture's screen around it.

use zablab_tests::browser::{Page, View, in_browser};
use zablab_tests::{Extent, sweep};

use super::story::without_motion;
use crate::{assert_sound, of};

/// Two servers against three, a write on each side, and the repair that drops one of them.
const SPLIT: &str = "at=413&run=zablab+1~ensemble+servers=5+seed=7~at+0.402361s%2B1~\
    client+a+server=1+timeout=10s~at+0.425322s%2B1~client+b+server=5+timeout=10s~\
    at+0.445225s%2B1~beat+ready~partition+1,2,3+5,4,b~b+create+/key1+%22v1%22~at+3.017246s%2B1~\
    a+create+/key2+%22v1%22~at+3.521993s%2B1~heal~at+3.593908s%2B1~%23+own+stops=207,321,350,413";
const STAGE: &str =
    "JSON.stringify(document.querySelector('[data-kind=stage]').getBoundingClientRect())";
const SMALLEST_LABEL: &str = "Math.min(...[...document.querySelectorAll('svg.stage text')]
    .map(it => it.getScreenCTM().a * parseFloat(getComputedStyle(it).fontSize)))";
const TEXT: &str = "document.querySelector('.prose')";

/// The expression for whether the first line of an element is in sight and not covered.
fn begins_in_sight(css: &str) -> String {
    format!(
        "(it => {{ const box = it?.getClientRects()[0];
            return !!box && it.contains(document.elementFromPoint(box.left + 9, box.top + 8));
        }})(document.querySelector('{css}'))"
    )
}

/// Makes the text overflow in any font.
async fn restyle(page: &Page, rule: &str) {
    let add = format!("document.styleSheets[0].insertRule('{rule}')");
    page.value(&add).await;
}

#[test]
fn a_lecture_has_large_labels_named_dots_and_an_answer_in_place_of_its_caption() {
    in_browser(async |site, browser| {
        let view = without_motion(View::sized(1366, 768));
        let page = browser
            .open(&site.page(), "s=playground-5&ui=present", SPLIT, &view)
            .await;
        page.wait_until(&format!("{} !== null", of("story", "details")))
            .await;
        let (stage, label) = (page.value(STAGE).await, page.value(SMALLEST_LABEL).await);
        assert!(label.as_f64() >= Some(18.0), "{label}");
        let names = "[...document.querySelectorAll('.action-name')]
            .filter(it => it.scrollWidth <= it.clientWidth).map(it => it.textContent).join()";
        let whole = "Partition,b: create /key1,a: create /key2,Repair";
        assert_eq!(page.value(names).await, whole);
        assert_eq!(page.count(".lecture-key").await, 2);

        page.press("story", "details").await;
        page.wait_until(&begins_in_sight(".why-answer > p")).await;
        page.wait_until(&format!("{} !== null", of("story", "show-other-run")))
            .await;
        let others = "[data-kind=result], .why-answer :is(a, button), .why-rest";
        assert_eq!(page.count(others).await, 0);
        let fits = format!("{TEXT}.scrollHeight <= {TEXT}.clientHeight + 1");
        assert_eq!(page.value(&fits).await, true);
        assert_eq!(page.value(STAGE).await, stage);
        assert_sound(&page, &site).await;

        // A longer answer takes lines from the stage, and only a much longer one continues.
        restyle(&page, ".why-answer { width: 800px }").await;
        assert_eq!(page.value(&fits).await, true);
        restyle(&page, ".why-answer { max-width: 300px }").await;
        page.wait_until("document.activeElement === document.body")
            .await;
        page.keys(" ").await;
        page.wait_until(&format!("{TEXT}.scrollTop > 90")).await;
        let question = begins_in_sight(".asked-why[open] > summary");
        assert_eq!(page.value(&question).await, true);

        page.press("story", "close-why").await;
        page.press("power", "S1").await;
        page.wait_until("document.querySelectorAll('.action-dot').length === 5")
            .await;
        page.press("story", "undo").await;
        page.wait_until("document.querySelectorAll('.action-dot').length === 4")
            .await;
        page.wait_until("document.activeElement === document.body")
            .await;
        assert_eq!(page.value(STAGE).await, stage);
        page.press("popover", "keys").await;
        page.press("hall", "leave").await;
        page.wait_until("!!document.querySelector('.stopbar')")
            .await;
    });
}

#[test]
fn revealing_a_lessons_answer_in_a_lecture_leaves_the_stage_alone() {
    in_browser(async |site, browser| {
        let view = without_motion(View::sized(1366, 768));
        let query = "s=leader-dies&ui=present";
        let page = browser
            .open(&site.page(), query, "at=beat:power-loss", &view)
            .await;
        page.wait_until(&format!("{} !== null", of("answer", "a")))
            .await;
        let stage = page.value(STAGE).await;
        page.keys(" ").await;
        page.wait_until(&begins_in_sight(".reply")).await;
        let text = page.value(&format!("{TEXT}.innerText")).await.to_string();
        assert!(!text.contains("lost power"), "{text}");
        assert_eq!(page.value(STAGE).await, stage);
    });
}

#[test]
fn the_run_without_the_cause_plays_and_leads_back_to_the_answer() {
    in_browser(async |site, browser| {
        let view = without_motion(View::sized(1366, 768));
        let page = browser
            .open(&site.page(), "s=playground-5&ui=story", SPLIT, &view)
            .await;
        page.wait_until(&format!("{} !== null", of("story", "details")))
            .await;
        page.press("story", "details").await;
        page.wait_until(&format!("{} !== null", of("story", "show-other-run")))
            .await;
        let (answer, link) = (page.text(".why-answer").await, page.root("data-link").await);
        assert!(
            answer.contains("the write is kept in 5 of 5 replays"),
            "{answer}"
        );
        assert_sound(&page, &site).await;

        page.press("story", "show-other-run").await;
        page.wait_until(&format!(
            "{}?.textContent.includes('To the answer')",
            of("story", "undo")
        ))
        .await;
        let result = page.text("[data-kind=result]").await;
        assert!(
            result.contains("Without “Partition”, the write is kept"),
            "{result}"
        );
        assert_eq!(page.text(".stopbar .own").await, "Without the cause");
        assert_sound(&page, &site).await;

        page.press("story", "undo").await;
        page.wait_until(&begins_in_sight(".why-answer > p")).await;
        assert_eq!(page.text(".why-answer").await, answer);
        assert_eq!(page.root("data-link").await, link);
    });
}

sweep!(a_whole_answer_is_in_sight_beside_the_write_form);
fn a_whole_answer_is_in_sight_beside_the_write_form(extent: Extent) {
    in_browser(async |site, browser| {
        let windows = [
            (1280, 720, "en", ""),
            (1280, 720, "zh-CN", "&consoles=on"),
            (1440, 900, "en", "&consoles=on"),
            (1920, 1080, "en", ""),
        ];
        for (width, height, lang, consoles) in extent.only(&[0], windows) {
            let view = without_motion(View::sized(width, height).lang(lang));
            let query = format!("s=playground-5&ui=story{consoles}");
            let page = browser.open(&site.page(), &query, SPLIT, &view).await;
            page.wait_until(&format!("{} !== null", of("story", "details")))
                .await;
            page.press("replay", "take-over").await;
            page.press("story", "details").await;
            page.wait_until(&format!("{} !== null", of("story", "show-other-run")))
                .await;
            let is_whole = format!(
                "(bottom => {TEXT}.scrollTop === 0 && bottom('.why-answer') <= bottom('.prose')
                    && bottom('.stopbar') <= innerHeight)
                (css => Math.round(document.querySelector(css).getBoundingClientRect().bottom))"
            );
            assert_eq!(page.value(&is_whole).await, true, "{width} {lang}");
            assert_sound(&page, &site).await;
        }
    });
}

sweep!(an_answer_begins_in_sight_however_far_the_caption_was_scrolled);
fn an_answer_begins_in_sight_however_far_the_caption_was_scrolled(extent: Extent) {
    in_browser(async |site, browser| {
        let windows = [
            ("story", 390, 664),
            ("embed", 720, 450),
            ("story", 720, 450),
            ("story", 1366, 768),
            ("present", 1366, 768),
        ];
        for (ui, width, height) in extent.only(&[0, 1], windows) {
            let view = without_motion(View::sized(width, height));
            let query = format!("s=playground-5&ui={ui}");
            let page = browser.open(&site.page(), &query, SPLIT, &view).await;
            page.wait_until(&format!("{} !== null", of("story", "details")))
                .await;
            restyle(&page, ".prose { max-width: 220px; max-height: 5.5em }").await;
            page.value(&format!("{TEXT}.scrollTop = 1e6")).await;
            page.press("story", "details").await;
            page.wait_until(&begins_in_sight(".why-answer > p")).await;
            let top = page.value(&format!("{TEXT}.scrollTop")).await;
            assert_eq!(top, 0, "{ui} at {width}");
        }
    });
}

#[test]
fn a_small_sandbox_cuts_neither_its_question_nor_the_name_of_a_phase() {
    in_browser(async |site, browser| {
        for (width, height) in [(720, 450), (390, 664)] {
            let view = without_motion(View::sized(width, height));
            let page = browser.open(&site.page(), "s=sandbox-5", "", &view).await;
            page.press("power", "S5").await;
            page.press("episode-phase", "discovery").await;
            page.wait_until("document.documentElement.dataset.episodePhase === 'discovery'")
                .await;
            let is_whole = "(it => it.scrollWidth <= it.clientWidth)
                (document.querySelector('.current .phase-name'))";
            assert_eq!(page.value(is_whole).await, true, "{width}");

            // A healthy failover raises no question, but a server that is cut off does.
            page.press("story", "undo").await;
            page.open_menu("S5").await;
            page.press("verb", "links").await;
            page.press("verb", "cut-off").await;
            let question = of("story", "details");
            let bottom = "getBoundingClientRect().bottom";
            page.wait_until(&format!("{question}?.{bottom} <= {TEXT}.{bottom} + 1"))
                .await;
            assert_sound(&page, &site).await;
        }
    });
}
