//! Tests of the paper exam: what its sheets and its key contain.

use zablab_core::lab::practice::{Case, PracticeKind};
use zablab_tests::browser::{Page, in_browser};
use zablab_tests::{Extent, sweep};

use super::teachers_lesson::still_view;
use crate::{assert_sound, choose, of};

/// Stands in for the browser's dialog, and keeps the pages as they are during the call.
const PRINT: &str = "void (window.print = () => { dispatchEvent(new Event('beforeprint'));
    window.printed = document.querySelector('.handout').cloneNode(true);
    dispatchEvent(new Event('afterprint')) })";

async fn print(page: &Page, id: &str) {
    page.value(&format!("(window.printed = null, {PRINT})"))
        .await;
    page.press("exam", id).await;
    page.wait_until("window.printed !== null").await;
}

async fn printed(page: &Page, css: &str, property: &str) -> Vec<String> {
    let all = format!("[...printed.querySelectorAll('{css}')].map(it => it.{property})");
    serde_json::from_value(page.value(&all).await).expect("a list of texts")
}

#[test]
fn the_key_has_the_answers_of_the_sheets_and_no_sheet_leads_to_them() {
    in_browser(async |site, browser| {
        let page = browser
            .open(&site.page(), "s=leader-dies", "", &still_view())
            .await;
        page.press("tool", "menu").await;
        page.press("share", "exam").await;
        for kind in ["sync", "survival", "restart", "backups"] {
            page.press("exam", kind).await;
        }
        choose(&page, "exam-questions", "4").await;
        choose(&page, "exam-variants", "3").await;
        let number = format!(
            "(it => {{ it.value = 987654321; it.dispatchEvent(new Event('change', {{ bubbles: true }})) }})({})",
            of("exam", "number")
        );
        page.value(&number).await;
        page.press("exam", "title").await;
        page.keys("<b>Midterm").await;
        print(&page, "print").await;
        assert_sound(&page, &site).await;

        let names = printed(&page, ".exam-key code", "textContent").await;
        let case = |it: &String| {
            it.trim_start_matches("?practice=")
                .parse()
                .expect("it names a case")
        };
        let cases: Vec<Case> = names.iter().map(case).collect();
        let kinds: Vec<PracticeKind> = cases.iter().map(Case::kind).collect();
        assert_eq!(
            kinds,
            [PracticeKind::Election, PracticeKind::Commit].repeat(6)
        );
        let letters = printed(&page, ".exam-key tbody td", "textContent").await;
        let options = printed(&page, ".exam-sheet ol", "textContent").await;
        let situations = printed(&page, ".exam-sheet section > p", "textContent").await;
        for (at, case) in cases.iter().enumerate() {
            assert_eq!(letters[at].as_bytes(), [b'A' + case.right() as u8]);
            assert_eq!(
                options[at],
                case.answers()
                    .iter()
                    .map(|it| &*it.text.en)
                    .collect::<String>()
            );
            assert_eq!(situations[at], case.situation().en);
        }
        let sheets = printed(&page, ".exam-sheet", "outerHTML").await;
        assert_eq!(
            (
                sheets.len(),
                printed(&page, "figure svg.stage", "tagName").await.len()
            ),
            (3, 12)
        );
        for sheet in &sheets {
            let leads_on = [
                "practice=",
                "election-",
                "commit-1",
                "987654321",
                &site.origin(),
            ];
            assert!(
                sheet.contains("&lt;b&gt;Midterm") && !leads_on.iter().any(|it| sheet.contains(it)),
                "{sheet}"
            );
        }

        let legends = printed(&page, ".exam-legend", "textContent").await;
        assert!(legends[2].contains("client") && !legends[2].contains("snapshot"));

        print(&page, "sheets").await;
        assert_eq!(printed(&page, "article", "outerHTML").await, sheets);
        print(&page, "key").await;
        assert_eq!(printed(&page, "article", "className").await, ["exam-key"]);

        choose(&page, "exam-level", "2").await;
        choose(&page, "exam-language", "zh-CN").await;
        page.press("exam", "title").await;
        page.keys(" &level=1 #+%").await;
        print(&page, "print").await;
        let pages = printed(&page, "article", "textContent").await;
        let link = page.value(&format!("{}.value", of("exam", "link"))).await;
        page.go(link.as_str().expect("a link")).await;
        print(&page, "print").await;
        assert_eq!(printed(&page, "article", "textContent").await, pages);
        // A browser may print the address on every sheet.
        assert_eq!(
            page.value("location.href.includes('987654321')").await,
            false
        );
    });
}

#[test]
fn a_search_for_exam_or_moodle_leads_to_the_form() {
    in_browser(async |site, browser| {
        let view = still_view().lang("zh-CN").theme("dark");
        let page = browser.open(&site.page(), "", "", &view).await;
        page.press("tool", "gallery").await;
        page.press("gallery", "filter").await;
        page.keys("Moodle").await;
        page.wait_until(&format!("{} !== null", of("help-link", "homework")))
            .await;
        assert_sound(&page, &site).await;
        page.press("exam", "found").await;
        print(&page, "print").await;
        assert_eq!(printed(&page, "article", "lang").await, ["zh-CN"; 3]);
        assert_sound(&page, &site).await;
    });
}

#[test]
fn a_bad_link_names_each_wrong_value_and_keeps_the_others() {
    in_browser(async |site, browser| {
        let query = "exam=12x&questions=31&variants=3&level=0&kinds=commit,%3Cb%3E";
        let page = browser.open(&site.page(), query, "", &still_view()).await;
        let problem = page.text("[data-kind=exam][data-id=problem]").await;
        for part in [
            "exam=12x",
            "questions=31",
            "1 to 30",
            "level=0",
            "commit,<b>",
            "another exam",
        ] {
            assert!(problem.contains(part), "{problem}");
        }
        let variants = format!("{}.value", of("picker", "exam-variants"));
        assert_eq!(page.value(&variants).await, "3");
        assert_sound(&page, &site).await;
    });
}

sweep!(a_script_opens_the_form_in_both_views_and_each_part_counts_its_own_pages);
fn a_script_opens_the_form_in_both_views_and_each_part_counts_its_own_pages(extent: Extent) {
    in_browser(async |site, browser| {
        for query in extent.only(&[1], ["s=leader-dies", "s=leader-dies&ui=full"]) {
            let page = browser.open(&site.page(), query, "", &still_view()).await;
            page.press("tool", "share").await;
            page.wait_until(&format!("!!{}?.open", of("sheet", "share")))
                .await;
            page.value(&format!("{}.click()", of("share", "exam")))
                .await;
            page.value("void (window.print = () => dispatchEvent(new Event('beforeprint')))")
                .await;
            page.press("exam", "print").await;
            page.wait_until(
                "[...document.querySelectorAll('.handout article')]
                    .map(part => getComputedStyle(part).page).join() === 'exam1,exam2,exam3'",
            )
            .await;
        }
    });
}
