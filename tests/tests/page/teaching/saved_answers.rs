//! Tests that neither a second tab, a link, a view nor a full storage costs a reader their answers.

use zablab_core::lab::course::CourseFiles;
use zablab_tests::browser::{Page, in_browser};

use super::share::{KEEP, kept};
use super::teachers_lesson::{carried, still_view};
use crate::learning::story::choose;
use crate::of;

const HOMEWORK: &str = include_str!("../../../../static/examples/homework.md");

/// JavaScript for all that is stored under the keys that begin with this word.
fn stored(word: &str) -> String {
    format!(
        "Object.keys(localStorage).filter(key => key.startsWith('zablab.{word}'))
          .map(key => localStorage[key]).join()"
    )
}

async fn shows(page: &Page, css: &str) {
    page.wait_until(&format!("!!document.querySelector({css:?})"))
        .await;
}

async fn contains(page: &Page, expression: &str, words: &str) {
    page.wait_until(&format!("!!{expression}?.includes({words:?})"))
        .await;
}

async fn answer(page: &Page, chapter: &str, letter: &str) {
    shows(
        page,
        &format!("[data-chapter='{chapter}'] [data-kind=answer]"),
    )
    .await;
    choose(page, letter).await;
    page.press("next", "answer").await;
}

/// Enters a name, and follows a link to the last chapter, which lands at the first question.
async fn begin_homework(page: &Page, address: &str) {
    page.go(address).await;
    page.wait_ready().await;
    contains(
        page,
        "document.querySelector('main form')?.textContent",
        "may delete it",
    )
    .await;
    shows(page, "input:focus").await;
    page.keys("Ann\u{e007}").await;
    shows(page, "[data-kind=homework][data-id=hand-in]").await;
    page.value("location.hash = 'at=beat:new-leader'").await;
    shows(page, "[data-chapter='2/4'] [data-kind=answer]").await;
}

#[test]
fn homework_survives_a_second_tab_and_offers_a_file_when_the_storage_is_full() {
    in_browser(async |site, browser| {
        let address = format!("{}#homework=12345-7&{}", site.page(), carried(HOMEWORK));
        let page = browser.blank(&still_view()).await;
        begin_homework(&page, &address).await;
        let tabs = page.client();
        let first = tabs.window().await.expect("there is a tab");
        let second = tabs.new_window(true).await.expect("a tab opens").handle;
        tabs.switch_to_window(second).await.expect("it is there");
        begin_homework(&page, &address).await;
        answer(&page, "2/4", "b").await;
        contains(&page, &stored("homework"), "answers: B -").await;
        page.value("location.hash = 'at=beat:new-leader'").await;
        answer(&page, "3/4", "c").await;
        contains(&page, &stored("homework"), "answers: B C").await;
        tabs.close_window().await.expect("it closes");
        tabs.switch_to_window(first).await.expect("it is there");
        contains(&page, &stored("homework"), "answers: B C").await;
        answer(&page, "2/4", "a").await;
        let count = format!("{}?.textContent", of("homework", "lesson"));
        contains(&page, &count, "2/3").await;
        contains(&page, &stored("homework"), "answers: B C").await;

        page.value("void (Storage.prototype.setItem = () => { throw new Error('full'); })")
            .await;
        page.press("homework", "practice").await;
        answer(&page, "1/2", "a").await;
        page.value(KEEP).await;
        page.press("notice", "save-file").await;
        let file = String::from_utf8(kept(&page).await).expect("it is text");
        assert!(file.contains("answers: B C\npractice: A - -"), "{file}");
        page.assert_accessible().await;
    });
}

#[test]
fn a_second_homework_in_the_same_tab_has_its_own_answers_and_file() {
    in_browser(async |site, browser| {
        let page = browser.blank(&still_view()).await;
        for (week, letter, answers) in [(1, "b", "answers: B -"), (2, "a", "answers: A -")] {
            let lesson = HOMEWORK.replacen("# Who leads", &format!("# Week {week}: who leads"), 1);
            let address = format!("{}#homework=12345-7&{}", site.page(), carried(&lesson));
            page.go("about:blank").await;
            begin_homework(&page, &address).await;
            answer(&page, "2/4", letter).await;
            page.value(KEEP).await;
            page.press("homework", "hand-in").await;
            let file = String::from_utf8(kept(&page).await).expect("it is text");
            assert!(file.contains(answers), "{file}");
            let receipt = format!("{}?.textContent", of("sheet", "receipt"));
            let name = format!("hand-in-Ann-Week-{week}-who-leads-after-the-split.txt");
            contains(&page, &receipt, &name).await;
        }
        contains(&page, &stored("homework"), "answers: B -").await;
    });
}

#[test]
fn skimming_an_article_finishes_nothing() {
    in_browser(async |site, browser| {
        let page = browser
            .open(&site.page(), "s=leader-dies&ui=read", "", &still_view())
            .await;
        shows(&page, "#ch-returned").await;
        page.wait_until(
            "(document.getElementById('ch-returned').scrollIntoView(),
              location.hash === '#at=beat:returned')",
        )
        .await;
        page.press("view", "play").await;
        shows(&page, "[data-chapter='6/6'] .stops").await;
        assert_eq!(
            page.value("localStorage['zablab.progress']").await,
            "zablab-progress 1\nplace leader-dies returned 6\n"
        );
    });
}

#[test]
fn a_link_into_a_unit_answers_nothing_and_units_with_one_title_keep_their_scores() {
    in_browser(async |site, browser| {
        let results = format!("({}.match(/:[^,]*/g) ?? []).join('')", stored("unit"));
        for (file, letter, before, after) in
            [("a.md", "b", "", ":r-"), ("b.md", "a", ":r-", ":w-:r-")]
        {
            let mut files = CourseFiles::default();
            files.unit.lesson = format!("# Week 1\n\n1. [Lesson]({file})\n");
            files
                .lessons
                .insert(file.to_owned(), HOMEWORK.replace("Who leads", file));
            let link = format!("part=1&at=beat:new-leader&{}", files.fragment());
            let page = browser.open(&site.page(), "", &link, &still_view()).await;
            contains(&page, "location.hash", "at=beat:two-disks").await;
            assert_eq!(page.value(&results).await, before);
            answer(&page, "2/4", letter).await;
            page.wait_until(&format!("{results} === {after:?}")).await;
        }
    });
}
