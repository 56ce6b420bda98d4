//! Homework: a teacher shares it, a student does it and hands it in, and the teacher grades the file.

use std::fs;
use std::path::Path;

use zablab_tests::browser::{Browser, Page, Site, View, in_browser, temp_folder};
use zablab_tests::zips::{bomb, zip};

use super::editor::{put_cursor_behind, text};
use super::share::{KEEP, kept};
use super::teachers_lesson::{complete, drop_files};
use crate::learning::consoles::{enter, wait_until_solved};
use crate::learning::story::without_motion;
use crate::{assert_sound, of, reload};

async fn shows(page: &Page, kind: &str, id: &str) {
    page.wait_until(&format!("{} !== null", of(kind, id))).await;
}

async fn saved_text(page: &Page, kind: &str, id: &str) -> String {
    page.value(&format!("(window.saved = undefined, {KEEP})"))
        .await;
    page.press(kind, id).await;
    String::from_utf8(kept(page).await).expect("it is text")
}

/// Shares a lesson as homework, opens that link and enters a name.
async fn begin_as_student(browser: &Browser, site: &Site, lesson: &Path, title: &str) -> Page {
    let view = without_motion(View::default());
    let page = browser.open(&site.page(), "", "", &view).await;
    drop_files(&page, &[lesson]).await;
    page.wait_until(&format!(
        "document.querySelector('.story-title').textContent.startsWith('{title}')"
    ))
    .await;
    share_and_begin(&page).await;
    page
}

async fn share_and_begin(page: &Page) {
    page.press("tool", "share").await;
    page.press("share", "homework").await;
    shows(page, "share", "contents").await;
    let link = page
        .value(&format!("{}.value", of("share-text", "link")))
        .await;
    page.go("about:blank").await;
    page.go(link.as_str().expect("it is a text")).await;
    page.wait_ready().await;

    page.keys("Ｓ １０４２\u{e007}").await;
    shows(page, "homework", "hand-in").await;
}

async fn grade(page: &Page, site: &Site, hand_ins: &Path, lesson: &Path) {
    page.go(&site.page()).await;
    page.wait_ready().await;
    drop_files(page, &[hand_ins]).await;
    page.wait_until(&format!(
        "{}?.textContent.includes('Add the Markdown file')",
        of("grades", "status")
    ))
    .await;
    drop_files(page, &[lesson]).await;
    shows(page, "replay", "back").await;
}

#[test]
fn a_student_works_on_a_locked_variant_and_the_teacher_replays_his_file() {
    in_browser(async |site, browser| {
        let lesson = Path::new(env!("CARGO_MANIFEST_DIR")).join("../static/examples/homework.md");
        let lesson = lesson.canonicalize().expect("it is committed");
        let page = begin_as_student(&browser, &site, &lesson, "Who leads").await;
        let ways_out =
            "[data-id=full], [data-id=edit], [data-id=share], [data-id=gallery], [data-id=present]";
        assert_eq!(page.count(ways_out).await, 0);
        let read = complete(&page).await;
        assert!(
            read.contains("The leader, S3, is cut off together with S4."),
            "{read}"
        );
        page.press("next", "story").await;
        for server in ["S4", "S3"] {
            page.open_menu(server).await;
            page.press("verb", "crash-power").await;
        }
        page.press("story", "finish").await;
        reload(&page).await;
        page.press("next", "lesson").await;
        complete(&page).await;
        assert_eq!(
            page.text("[data-kind=homework][data-id=practice] small")
                .await,
            "1/3"
        );
        let hand_in = saved_text(&page, "homework", "hand-in").await;
        assert!(
            hand_in.contains("answers: A A\npractice: A - -\ntask: solved\n"),
            "{hand_in}"
        );
        assert_sound(&page, &site).await;

        let folder = temp_folder();
        fs::write(folder.path().join("a.txt"), hand_in).expect("a file is written");
        fs::write(folder.path().join("=b.txt"), "").expect("a file is written");
        grade(&page, &site, folder.path(), &lesson).await;
        let rows = page
            .text("[data-kind=sheet][data-id=grades] .grades-rows tbody")
            .await;
        assert!(
            rows.contains("The file is empty") && rows.contains("2 of 2"),
            "{rows}"
        );
        let end = page.text("[data-kind=replay][data-id=line]").await;
        page.press("replay", "back").await;
        assert_ne!(page.text("[data-kind=replay][data-id=line]").await, end);
        let csv = saved_text(&page, "grades", "csv").await;
        assert!(
            csv.contains("\r\nＳ １０４２,") && csv.contains(",6,solved,2,0,0,"),
            "{csv}"
        );
        assert_sound(&page, &site).await;
    });
}

#[test]
fn a_task_that_was_solved_by_typing_is_handed_in_and_graded() {
    in_browser(async |site, browser| {
        let lesson = Path::new(env!("CARGO_MANIFEST_DIR")).join("console/typed-task.md");
        let page = begin_as_student(&browser, &site, &lesson, "Clear the old jobs").await;
        let is_locked = format!("{}.disabled", of("console-line", "a"));
        assert_eq!(page.value(&is_locked).await, true, "the question counts");
        complete(&page).await;
        page.press("next", "story").await;
        shows(&page, "task", "state").await;
        enter(&page, "a", "set /old 1").await;
        let output = page.text("[data-kind=console-log][data-id=a]").await;
        assert!(output.contains("This task does not allow set."), "{output}");
        enter(&page, "a", "deleteall /old").await;
        reload(&page).await;
        enter(&page, "b", "create /new 1").await;
        wait_until_solved(&page).await;
        let hand_in = saved_text(&page, "homework", "hand-in").await;
        assert!(hand_in.contains("b create /new \"1\""), "{hand_in}");

        let folder = temp_folder();
        fs::write(folder.path().join("a.txt"), hand_in).expect("a file is written");
        grade(&page, &site, folder.path(), &lesson).await;
        let csv = saved_text(&page, "grades", "csv").await;
        assert!(csv.contains(",solved,0,"), "{csv}");
    });
}

#[test]
fn work_survives_a_corrected_title_and_task_of_a_lesson_that_had_no_id() {
    in_browser(async |site, browser| {
        let lesson = Path::new(env!("CARGO_MANIFEST_DIR")).join("../static/examples/homework.md");
        let lesson = lesson.canonicalize().expect("it is committed");
        let page = begin_as_student(&browser, &site, &lesson, "Who leads").await;
        complete(&page).await;
        page.press("next", "story").await;
        for server in ["S4", "S3"] {
            page.open_menu(server).await;
            page.press("verb", "crash-power").await;
        }
        page.press("story", "finish").await;
        let solved = saved_text(&page, "homework", "hand-in").await;
        assert!(solved.contains("task: solved"), "{solved}");

        page.go(&format!("{}?lesson=examples/homework.md", site.page()))
            .await;
        page.wait_ready().await;
        page.press("tool", "edit").await;
        page.press("editor", "keep-work").await;
        page.wait_until(&format!("{} === null", of("editor", "keep-work")))
            .await;
        assert!(
            text(&page)
                .await
                .contains("\nid: Who leads after the split?\n")
        );
        for (place, typed) in [
            ("# Who leads", " now"),
            ("goal: leader 3", "\u{e007}goal: crash 1"),
        ] {
            put_cursor_behind(&page, place).await;
            page.keys(typed).await;
        }
        share_and_begin(&page).await;
        shows(&page, "homework", "changed").await;
        assert_eq!(
            page.text("[data-kind=homework][data-id=lesson] small")
                .await,
            "2/3"
        );
        assert_sound(&page, &site).await;
        let later = saved_text(&page, "homework", "hand-in").await;
        assert!(later.contains("lesson: Who leads now after"), "{later}");
        assert_eq!(
            later.split_once("version:").map(|it| it.1),
            solved.split_once("version:").map(|it| it.1)
        );
    });
}

#[test]
fn the_zip_of_a_platform_is_graded_and_one_that_unpacks_to_gigabytes_is_refused() {
    in_browser(async |site, browser| {
        let released = Path::new(env!("CARGO_MANIFEST_DIR")).join("released/homework");
        let hand_in = fs::read(released.join("hand-in-1.txt")).expect("it is committed");
        let folder = temp_folder();
        let [moodle, huge] = ["moodle.zip", "huge.zip"].map(|it| folder.path().join(it));
        let files = [
            ("王芳_4101_assignsubmission_file/a.txt", &hand_in[..]),
            ("B_4102_assignsubmission_file/a.md", b"# Notes"),
        ];
        fs::write(&moodle, zip(&files)).expect("a file is written");
        fs::write(&huge, bomb(2_000, 4 << 20)).expect("a file is written");

        let page = browser.open(&site.page(), "", "", &View::default()).await;
        drop_files(&page, &[&huge]).await;
        let is_refused = format!(
            "{}?.textContent.includes('huge.zip: This zip unpacks')",
            of("grades", "status")
        );
        page.wait_until(&is_refused).await;
        grade(&page, &site, &moodle, &released.join("lesson.md")).await;
        assert!(
            !page
                .text(".grades-rows table")
                .await
                .contains("Participant")
        );
        page.press("grades", "individual").await;
        page.wait_until(
            "document.querySelector('.grades-rows thead').textContent.includes('Participant')",
        )
        .await;
        let rows = page.text(".grades-rows table").await;
        assert!(
            ["Participant", "4101", "Not a hand-in"]
                .iter()
                .all(|it| rows.contains(it)),
            "{rows}"
        );
        let csv = saved_text(&page, "grades", "csv").await;
        assert!(
            csv.contains("moodle.zip/王芳_4101_assignsubmission_file/a.txt,4101\r\n"),
            "{csv}"
        );
        drop_files(&page, &[&huge]).await;
        page.wait_until(&is_refused).await;
        assert_eq!(page.count("[data-kind=hand-in]").await, 2);
        assert_sound(&page, &site).await;
    });
}

#[test]
fn a_student_reads_the_map_of_a_question_but_can_neither_play_it_nor_jump_ahead() {
    in_browser(async |site, browser| {
        let lesson = Path::new(env!("CARGO_MANIFEST_DIR")).join("../static/examples/read-a-map.md");
        let lesson = lesson.canonicalize().expect("it is committed");
        let page = begin_as_student(&browser, &site, &lesson, "Read a").await;
        page.keys("2").await;
        page.wait_until("!!document.querySelector('.asks .map[data-state=complete]')")
            .await;
        page.click("[data-kind=cell]").await;
        page.keys("\u{e007}p]").await;
        assert_eq!(page.count(".asks .map").await, 1);
        assert_eq!(page.count(".lecture, .map button").await, 0);
        assert_eq!(page.root("data-chapter").await.as_deref(), Some("2/4"));
        page.keys("b\u{e007}").await;
        shows(&page, "map", "watch").await;
        assert_sound(&page, &site).await;
    });
}
