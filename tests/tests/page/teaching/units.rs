//! Tests of a unit (a sequence of lessons with one score), opened from a folder, from the page's site and from a link.

use std::fs;

use zablab_tests::browser::{Page, Site, in_browser, temp_folder};

use super::share::{address, deploy, saved};
use super::teachers_lesson::{complete, drop_files, problems, share_text, still_view};
use crate::{assert_sound, reload};

const UNIT: &str =
    "# Week 7\n\nRead <b>this</b>.\n\n1. [Eight](lessons/eight.md)\n2. [Leader](?s=leader-dies)\n";
const EIGHT: &str = "# 八个选项\n```zab\nuntil quiet\n```\n## 一\n请选择一个答案。\n### 哪一个？\n\
    - [ ] 一\n- [ ] 二\n- [ ] 三\n- [ ] 四\n- [ ] 五\n- [x] 六\n- [ ] 七\n- [ ] 八\n";

async fn wait_for_title(page: &Page, title: &str) {
    let shown = "document.querySelector('.story-title')?.textContent";
    page.wait_until(&format!("{shown}?.startsWith({title:?})"))
        .await;
}

/// Waits until the unit's dialog is open, and returns its text: the score and the list of lessons.
async fn list(page: &Page) -> String {
    page.wait_until("document.querySelector('.unit[open]') !== null")
        .await;
    page.text(".unit").await
}

#[test]
fn a_unit_is_completed_with_one_score_that_survives_a_reload() {
    in_browser(async |site, browser| {
        let temporary = temp_folder();
        let [folder, html] = ["week", "week.html"].map(|it| temporary.path().join(it));
        fs::create_dir_all(folder.join("lessons")).expect("a folder");
        for (name, text) in [
            ("unit.md", UNIT),
            ("lessons/eight.md", EIGHT),
            ("slides.pdf", "%PDF"),
        ] {
            fs::write(folder.join(name), text).expect("it is written");
        }
        let page = browser.open(&site.page(), "", "", &still_view()).await;
        drop_files(&page, &[&folder.join("unit.md")]).await;
        assert!(problems(&page).await.contains("unit.md:5"));
        page.press("sheet-close", "problems").await;
        drop_files(&page, &[&folder]).await;
        let shown = list(&page).await;
        assert!(
            shown.contains("Week 7") && shown.contains("Read <b>this</b>."),
            "{shown}"
        );
        assert_sound(&page, &site).await;
        page.press("part", "1").await;
        wait_for_title(&page, "八个选项").await;

        assert_eq!(
            page.count(":is(.story-title, .prose, #stem, .answers)[lang=zh-CN]")
                .await,
            4
        );
        for letter in ["h", "f"] {
            page.keys(letter).await;
            page.wait_until(&format!(
                "document.querySelector('.answers :checked')?.value === '{letter}'"
            ))
            .await;
        }
        page.press("next", "answer").await;
        reload(&page).await;
        assert_eq!(page.text(".mine").await, "You said: 六");

        // `complete` picks the first option of each question, which is wrong in this lesson.
        page.press("next", "lesson").await;
        wait_for_title(&page, "The leader dies").await;
        complete(&page).await;
        reload(&page).await;
        page.press("next", "lesson").await;
        let shown = list(&page).await;
        assert!(
            shown.contains("Score: 1 of 2") && shown.contains("2 of 2 finished"),
            "{shown}"
        );
        page.press("unit", "clear").await;
        page.press("erase", "confirm").await;
        wait_for_title(&page, "八个选项").await;

        fs::write(&html, saved(&page, "file").await).expect("it is written");
        for copy in [address(&html), share_text(&page, "link").await] {
            page.go(&copy).await;
            let shown = list(&page).await;
            assert!(
                shown.contains("Week 7") && shown.contains("0 of 2 finished"),
                "{shown}"
            );
            page.press("part", "2").await;
            wait_for_title(&page, "The leader dies").await;
        }
        page.assert_console_clean().await;
    });
}

#[test]
fn a_unit_on_the_site_opens_at_a_lesson_whose_links_count_from_its_file() {
    in_browser(async |_, browser| {
        let folder = temp_folder();
        deploy(folder.path());
        fs::create_dir_all(folder.path().join("week/lessons")).expect("a folder");
        let lesson = "# Links\n```zab\nuntil quiet\n```\n## A\n[Slides](slides.pdf), [more](?s=leader-dies)\n";
        let unit = format!("{UNIT}\nSee [the first](lessons/eight.md).\n");
        for (name, text) in [("week/unit.md", &*unit), ("week/lessons/eight.md", lesson)] {
            fs::write(folder.path().join(name), text).expect("it is written");
        }
        let site = Site::new(folder.path());
        let home = site.page();
        let page = browser.blank(&still_view()).await;
        // The unit has the linked lesson, so there the reader stays in it.
        for (query, more) in [
            ("lesson=week/lessons/eight.md", "s=leader-dies&lang=en"),
            (
                "lesson=week/unit.md#part=1",
                "lesson=week/unit.md&lang=en#part=2",
            ),
        ] {
            page.go(&format!("{home}?{query}")).await;
            wait_for_title(&page, "Links").await;
            let links =
                page.value("[...document.querySelectorAll('.prose a')].map(a => a.href).join(' ')");
            assert_eq!(
                links.await,
                format!("{home}week/lessons/slides.pdf {home}?{more}")
            );
        }
        page.press("tool", "share").await;
        assert_eq!(
            share_text(&page, "link").await,
            format!("{home}?lesson=week/unit.md")
        );
        assert_sound(&page, &site).await;

        page.go(&format!("{home}?lesson=week/unit.md&lang=en"))
            .await;
        page.wait_ready().await;
        page.click(".unit-body .formatted a[href$='#part=1']").await;
        page.wait_until(
            "!document.querySelector('dialog[open]') && location.hash.startsWith('#part=1')",
        )
        .await;
    });
}

#[test]
fn a_course_opens_as_a_unit_whose_link_opens_it_again() {
    in_browser(async |site, browser| {
        let page = browser.open(&site.page(), "", "", &still_view()).await;
        page.press("tool", "gallery").await;
        page.press("open-unit", "persistence").await;
        let shown = list(&page).await;
        assert!(
            shown.contains("what is ZabLab") && shown.contains("0 of 12 finished"),
            "{shown}"
        );
        page.press("part", "8").await;
        wait_for_title(&page, "Undo a mistaken delete").await;
        page.client().back().await.expect("it goes back");
        wait_for_title(&page, "Where a write lives").await;
        page.press("tool", "share").await;
        let link = share_text(&page, "link").await;
        let page = browser.blank(&still_view()).await;
        page.go(&link).await;
        assert!(list(&page).await.contains("0 of 12 finished"));
        assert_sound(&page, &site).await;
    });
}
