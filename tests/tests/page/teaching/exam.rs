//! Tests of the paper exam: what its sheets and its key contain.

use zablab_core::lab::practice::{Case, PracticeKind};
use zablab_tests::browser::{Page, in_browser};
use zablab_tests::released::Release;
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
        open_form(&page).await;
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
fn changes_that_come_before_the_form_is_rendered_again_all_count() {
    in_browser(async |site, browser| {
        let page = browser
            .open(&site.page(), "s=leader-dies", "", &still_view())
            .await;
        open_form(&page).await;
        let (questions, variants) = (
            of("picker", "exam-questions"),
            of("picker", "exam-variants"),
        );
        let kinds = ["commit", "sync", "survival", "restart", "backups"];
        let kinds = kinds.map(|it| of("exam", it)).join(", ");
        page.wait_until(&format!("!!{questions}")).await;
        page.value(&format!(
            "(() => {{
                for (const it of [{kinds}]) it.click();
                for (const [it, value] of [[{questions}, 2], [{variants}, 3]]) {{
                    it.value = value;
                    it.dispatchEvent(new Event('change', {{ bubbles: true }}));
                }}
            }})()"
        ))
        .await;
        let (_, key) = mark_and_key(&page, "print").await;
        assert_eq!(key.len(), 6, "{key:?}");
        assert!(key.iter().all(|it| it.contains("election-")), "{key:?}");
    });
}

async fn open_form(page: &Page) {
    page.press("tool", "menu").await;
    page.press("share", "exam").await;
}

/// Prints, and returns the print mark and the names of the cases.
async fn mark_and_key(page: &Page, id: &str) -> (String, Vec<String>) {
    print(page, id).await;
    let labels = printed(page, "small", "textContent.slice(-5)").await;
    assert!(labels.iter().all(|it| *it == labels[0]), "{labels:?}");
    let key = printed(page, ".exam-key code", "textContent").await;
    (labels[0].clone(), key)
}

#[test]
fn sheets_find_their_key_after_a_reload_and_after_a_new_exam() {
    in_browser(async |site, browser| {
        let page = browser
            .open(&site.page(), "s=leader-dies", "", &still_view())
            .await;
        let come_back = async || {
            page.go(&format!("{}?s=backup", site.page())).await;
            page.wait_ready().await;
            open_form(&page).await;
        };
        open_form(&page).await;
        choose(&page, "exam-questions", "2").await;
        let first = mark_and_key(&page, "print").await;
        come_back().await;
        assert_eq!(mark_and_key(&page, "sheets").await.0, first.0);
        assert_eq!(mark_and_key(&page, "key").await, first);

        page.press("exam", "new").await;
        let second = mark_and_key(&page, "key").await;
        assert!(second.0 != first.0 && second.1 != first.1);
        choose(&page, "exam-questions", "1").await;
        let marks = format!("[...{}.options]", of("picker", "exam-mark"));
        let listed = format!(
            "{marks}.find(it => it.text.startsWith('{}')).value",
            first.0
        );
        let listed = page.value(&listed).await;
        choose(&page, "exam-mark", listed.as_str().expect("a value")).await;
        assert_eq!(mark_and_key(&page, "key").await, first);
        let questions = format!("{}.value", of("picker", "exam-questions"));
        assert_eq!(page.value(&questions).await, "2");
        assert_sound(&page, &site).await;

        // In another browser, only the link gives that mark, and the number alone does not.
        let link = page.value(&format!("{}.value", of("exam", "link"))).await;
        let link = link.as_str().expect("a link");
        for (link, has_mark) in [(link, true), (&*link.replace("mark=", "x="), false)] {
            page.value("localStorage.clear()").await;
            page.go(link).await;
            let (mark, key) = mark_and_key(&page, "key").await;
            assert_eq!((mark == first.0, &key), (has_mark, &first.1));
        }

        page.value("void (Storage.prototype.setItem = () => { throw Error() })")
            .await;
        page.press("exam", "new").await;
        page.wait_until(&format!("!!{}", of("exam", "not-kept")))
            .await;
    });
}

#[test]
fn a_number_of_a_release_without_print_marks_gives_the_same_sheets_and_key() {
    let exams = Release::unpack("4d669788").text("exams.json");
    let exams: serde_json::Value = serde_json::from_str(&exams).expect("it is JSON");
    let then: Vec<String> = serde_json::from_value(exams["4711"]["key"][0].clone()).expect("a key");
    in_browser(async |site, browser| {
        let query = "exam=4711&questions=2&variants=1&level=1&kinds=commit,sync";
        let page = browser.open(&site.page(), query, "", &still_view()).await;
        let (_, names) = mark_and_key(&page, "print").await;
        let letters = printed(&page, ".exam-key tbody td", "textContent").await;
        let situations = printed(&page, ".exam-sheet section > p", "textContent").await;
        assert_eq!(names.len(), then.len());
        for (at, entry) in then.iter().enumerate() {
            let name = names[at].trim_start_matches("?practice=");
            assert_eq!(format!("{name} {}", letters[at]), *entry);
            let case: Case = name.parse().expect("it names a case");
            assert_eq!(situations[at], case.situation().en);
        }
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
