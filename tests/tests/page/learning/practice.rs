//! Practice questions in the page.

use zablab_core::lab::practice::{Case, PracticeKind};
use zablab_tests::browser::{Page, View, in_browser};

use crate::{assert_sound, of};

/// WebDriver's code for the Enter key.
const ENTER: &str = "\u{e007}";

/// Waits until the page shows the practice question that the URL names, and returns that question.
async fn asked(page: &Page) -> Case {
    let name = "new URLSearchParams(location.search).get('practice')";
    let is_asked =
        format!("document.querySelector('main.practice:has(#stem)')?.dataset.id === {name}");
    page.wait_until(&is_asked).await;
    let name = page.value(name).await;
    let case: Case = name.as_str().expect("a name").parse().expect("a case");
    assert_eq!(page.text("#stem").await, case.stem().en);
    case
}

async fn judged(page: &Page, verdict: &str) -> String {
    let is_there = format!("Boolean({})", of("verdict", verdict));
    page.wait_until(&is_there).await;
    page.text("[data-kind=verdict]").await
}

#[test]
fn practice_is_found_answered_on_the_stage_and_gets_harder() {
    in_browser(async |site, browser| {
        let mut view = View::sized(390, 664);
        view.reduced_motion = true;
        let query = "practice=election-1-4711";
        let page = browser.open(&site.page(), query, "", &view).await;
        let case = asked(&page).await;
        assert_sound(&page, &site).await;
        let mut wrong = case.answers().iter().filter(|it| !it.is_right);
        let wrong = wrong.find(|it| it.server.is_some()).expect("a rival");
        let server = wrong.server.expect("it was found by that");
        page.press("practice-answer", &server.to_string()).await;
        assert!(judged(&page, "wrong").await.contains(&wrong.why.en));
        assert_eq!(page.root("data-chapter").await.as_deref(), Some("2/2"));
        assert_sound(&page, &site).await;

        for _ in 0..5 {
            page.keys(ENTER).await;
            let case = asked(&page).await;
            assert_eq!((case.kind(), case.level()), (PracticeKind::Election, 1));
            let right = case.answers()[case.right()].server;
            let key = right.map_or_else(|| "a".to_owned(), |it| it.0.to_string());
            page.keys(&key).await;
            judged(&page, "right").await;
        }
        assert_eq!(page.text("[data-id=streak]").await, "5 in a row");
        page.press("practice", "next").await;
        let harder = asked(&page).await;
        assert_eq!(harder.level(), 2);

        page.press("tool", "gallery").await;
        page.click("[data-kind=gallery][data-id=filter]").await;
        page.keys("quiz").await;
        page.press("practise", "backups").await;
        page.wait_until("location.search.includes('practice=backups-1-')")
            .await;
        let case = asked(&page).await;
        let letter = char::from(b'a' + case.right() as u8);
        page.press("practice-answer", &letter.to_string()).await;
        assert!(judged(&page, "right").await.contains(&case.summary().en));

        page.value("(history.go(-2), true)").await;
        page.wait_until("location.search.includes('practice=election')")
            .await;
        assert_eq!(asked(&page).await, harder);
        page.assert_console_clean().await;
    });
}

#[test]
fn a_reloaded_question_does_not_count_again() {
    in_browser(async |site, browser| {
        let view = super::story::without_motion(View::default());
        let page = browser.open(&site.page(), "practice=sync", "", &view).await;
        for is_repeat in [false, true] {
            let letter = char::from(b'a' + asked(&page).await.right() as u8);
            page.press("practice-answer", &letter.to_string()).await;
            judged(&page, "right").await;
            assert_eq!(page.text("[data-id=streak]").await, "1 in a row");
            let note = page.text(".practice-move").await;
            assert_eq!(note.starts_with("Not counted"), is_repeat, "{note}");
            page.client().refresh().await.expect("it loads again");
            page.wait_ready().await;
        }
    });
}
