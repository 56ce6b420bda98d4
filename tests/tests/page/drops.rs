//! Tests that each kind of dropped file has a result that the reader can see, on every screen.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::json;
use tempfile::TempDir;
use zablab_tests::browser::{Browser, Page, Site, in_browser, temp_folder};
use zablab_tests::{Extent, released, sweep};

use crate::book::press;
use crate::full_view::disks::{drop_on, recorded, unpack};
use crate::teaching::share::{KEEP, kept};
use crate::teaching::teachers_lesson::{carried, drop_files, still_view};

const FULL_STORAGE: &str = "void (Storage.prototype.setItem = () => { throw new Error('full'); })";
const OPENED_DISK: &str = "[data-id=opened-disk]:has([data-layout=storage]) .shead h2";
const RECORD: &str = "localStorage['zablab.progress']";

/// Waits until an element with this text is in the window, and no dialog lies over it.
async fn sees(page: &Page, css: &str, text: &str) {
    page.wait_until(&format!(
        "[...document.querySelectorAll({css})].some(it => {{
            const {{ x, y }} = it.getBoundingClientRect();
            return it.contains(document.elementFromPoint(x + 8, y + 8))
                && (it.value ?? it.textContent).includes({text});
        }})",
        css = json!(css),
        text = json!(text)
    ))
    .await;
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Screen {
    Story,
    Article,
    Full,
    List,
    Lecture,
    Map,
    Practice,
    RunFile,
    Share,
    Editor,
    EditorsHomework,
    Homework,
    Grading,
    Embedded,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    HandIn,
    Lesson,
    RunFile,
    Script,
    Progress,
    Disks,
    Unknown,
}

struct Files(TempDir);

impl Files {
    fn new() -> Self {
        let folder = temp_folder();
        unpack(&recorded("ensemble.tar.gz"), folder.path());
        for (name, text) in [
            (
                "week.md",
                "# Week 9\n```zab\nuntil quiet\n```\n## A\nText.\n",
            ),
            ("a.zab", "# title: My script\nuntil quiet\n"),
            ("picture.bin", "\u{1}"),
        ] {
            fs::write(folder.path().join(name), text).expect("it is written");
        }
        Self(folder)
    }

    fn of(&self, kind: Kind) -> PathBuf {
        match kind {
            Kind::HandIn => released::folder().join("homework/hand-in-1.txt"),
            Kind::RunFile => released::folder().join("live/escape-1.zabrun"),
            Kind::Progress => released::folder().join("progress/4d669788.txt"),
            Kind::Lesson => self.0.path().join("week.md"),
            Kind::Script => self.0.path().join("a.zab"),
            Kind::Disks => self.0.path().join("s1"),
            Kind::Unknown => self.0.path().join("picture.bin"),
        }
    }
}

async fn open(browser: &Browser, site: &Site, screen: Screen, files: &Files) -> Page {
    let lesson = fs::read_to_string(released::folder().join("homework/lesson.md"));
    let lesson = carried(&lesson.expect("it is committed"));
    let (query, hash) = match screen {
        Screen::Article => ("s=leader-dies&ui=read", String::new()),
        Screen::Full => ("ui=full", String::new()),
        Screen::List => ("", "lessons".to_owned()),
        Screen::Lecture => ("s=leader-dies&ui=present", String::new()),
        Screen::Map => (
            "s=leader-dies&ui=story",
            "map=write&at=beat:copies".to_owned(),
        ),
        Screen::Practice => ("practice=backups-1-7", String::new()),
        Screen::Editor | Screen::EditorsHomework => ("ui=story", lesson),
        Screen::Homework => ("", format!("homework=12345-7&{lesson}")),
        Screen::Embedded => ("s=leader-dies&ui=embed", String::new()),
        _ => ("s=sandbox-3", String::new()),
    };
    let page = (browser.open(&site.page(), query, &hash, &still_view())).await;
    match screen {
        Screen::Map => page.wait_until("!!document.querySelector('.map')").await,
        Screen::Share => page.press("tool", "share").await,
        Screen::Editor | Screen::EditorsHomework => {
            page.press("tool", "edit").await;
            sees(&page, "textarea", "#").await;
        }
        Screen::RunFile => {
            drop_files(&page, &[&released::folder().join("live/kazoo-1.zabrun")]).await;
            sees(&page, "h1", "kazoo-1").await;
        }
        Screen::Grading => {
            // The table takes the same file only once, so it begins with another student's.
            let (other, text) = (
                files.0.path().join("ann.txt"),
                fs::read_to_string(files.of(Kind::HandIn)),
            );
            fs::write(
                &other,
                text.expect("it is committed").replace("José", "Ann"),
            )
            .expect("it is written");
            drop_files(&page, &[&other]).await;
            sees(&page, "[data-id=grades]>*", "Add the Markdown file").await;
            drop_files(&page, &[&released::folder().join("homework/lesson.md")]).await;
            sees(&page, "[data-kind=hand-in]", "").await;
        }
        _ => {}
    }
    if screen == Screen::EditorsHomework {
        page.press("tool", "share").await;
        page.press("share", "homework").await;
    }
    page
}

/// An element that shows the result, and a text in it.
fn result(kind: Kind, screen: Screen) -> (&'static str, &'static str) {
    const REPORT: &str = ".dropped-lines";
    let is_editing = matches!(screen, Screen::Editor | Screen::EditorsHomework);
    match (kind, screen) {
        (_, Screen::Embedded) => (REPORT, "tab of its own"),
        (Kind::HandIn, Screen::Grading) => ("[data-kind=hand-in]", "José"),
        (Kind::Lesson, Screen::Grading) => ("[data-kind=grades][data-id=status]", " "),
        (_, Screen::Grading) => ("[data-id=grades]>*", "Not a hand-in"),
        (Kind::HandIn, _) if is_editing || screen == Screen::Homework => {
            ("[data-kind=hand-in]", "")
        }
        (Kind::HandIn, _) => ("[data-id=grades]>*", "Add the Markdown file"),
        (Kind::Progress, _) => (REPORT, "Finished lessons"),
        (Kind::Lesson, _) if is_editing => ("textarea", "# Week 9"),
        (Kind::Unknown, _) if is_editing => ("textarea", "\u{1}"),
        (Kind::Unknown, _) => (REPORT, "cannot read picture.bin"),
        (_, _) if is_editing => (REPORT, "close the editor"),
        (Kind::Script | Kind::Disks, Screen::Homework) => (REPORT, "another tab"),
        (Kind::Lesson, _) => ("h1", "Week 9"),
        (Kind::RunFile, _) => ("h1", "escape-1.zabrun"),
        (Kind::Script, _) => ("h1", "My script"),
        (Kind::Disks, _) => (OPENED_DISK, "s1"),
    }
}

sweep!(each_kind_of_file_has_a_visible_result_on_each_screen);
fn each_kind_of_file_has_a_visible_result_on_each_screen(extent: Extent) {
    use Kind::{Disks, HandIn, Lesson, Progress, RunFile, Script, Unknown};
    // The sample drops the kind that stands beside a screen.
    let screens = [
        (Screen::Story, Disks),
        (Screen::Article, Script),
        (Screen::Full, Unknown),
        (Screen::List, Disks),
        (Screen::Lecture, Disks),
        (Screen::Map, Disks),
        (Screen::Practice, Progress),
        (Screen::RunFile, Disks),
        (Screen::Share, Lesson),
        (Screen::Editor, RunFile),
        (Screen::EditorsHomework, HandIn),
        (Screen::Homework, Disks),
        (Screen::Grading, Progress),
        (Screen::Embedded, Lesson),
    ];
    in_browser(async |site, browser| {
        let files = Files::new();
        for (screen, sampled) in screens {
            let all = [HandIn, Lesson, RunFile, Script, Progress, Disks, Unknown];
            let is_tried = |kind: &Kind| *kind == sampled || matches!(extent, Extent::Whole);
            for kind in all.into_iter().filter(is_tried) {
                println!("{kind:?} on {screen:?}");
                let page = open(&browser, &site, screen, &files).await;
                match screen {
                    Screen::Embedded => drop_files(&page, &[&files.of(kind)]).await,
                    _ => drop_on(&page, &[&files.of(kind)]).await,
                }
                let (css, text) = result(kind, screen);
                sees(&page, css, text).await;
                assert_eq!(page.count("[data-kind=drop]").await, 0);
                page.assert_console_clean().await;
                page.value("(sessionStorage.clear(), localStorage.clear())")
                    .await;
            }
        }
    });
}

#[test]
fn hand_ins_are_graded_by_a_draft_that_is_not_open() {
    in_browser(async |site, browser| {
        let files = Files::new();
        let editor = open(&browser, &site, Screen::Editor, &files).await;
        editor
            .value(
                "(field => {
                    field.value += '\\n';
                    field.dispatchEvent(new InputEvent('input', { bubbles: true }));
                })(document.querySelector('textarea'))",
            )
            .await;
        editor
            .wait_until("Object.keys(localStorage).some(it => it.startsWith('zablab.draft.'))")
            .await;
        editor.value("sessionStorage.clear()").await;
        let page = open(&browser, &site, Screen::Story, &files).await;
        drop_on(&page, &[&files.of(Kind::HandIn)]).await;
        sees(&page, "[data-kind=hand-in]", "").await;
        page.assert_console_clean().await;
    });
}

#[test]
fn back_returns_from_dropped_disks_to_the_lesson() {
    in_browser(async |site, browser| {
        let files = Files::new();
        let page = open(&browser, &site, Screen::Article, &files).await;
        drop_on(&page, &[&files.of(Kind::Disks)]).await;
        sees(&page, OPENED_DISK, "s1").await;
        page.value("void history.back()").await;
        page.wait_until("!!document.querySelector('.reading .book')")
            .await;
        assert_eq!(page.count(OPENED_DISK).await, 0);
    });
}

async fn load(page: &Page, file: &Path, says: &str) {
    drop_on(page, &[file]).await;
    sees(page, ".dropped-lines", says).await;
}

#[test]
fn the_file_of_a_failed_save_adds_its_answers_to_another_browsers_own() {
    in_browser(async |site, browser| {
        let folder = temp_folder();
        let file = folder.path().join("progress.txt");
        for (article, save) in [
            ("read/en/leader-dies.html", ".site-unsaved button"),
            ("?s=leader-dies&ui=read", "[data-id=save-file]"),
        ] {
            let page = browser.blank(&still_view()).await;
            page.go(&(site.page() + article)).await;
            page.wait_until("!!document.querySelector('[data-option]')")
                .await;
            page.value(FULL_STORAGE).await;
            press(&page, "[data-option=\"2\"] > summary").await;
            sees(&page, "[role=alert]", "could not store").await;
            page.assert_accessible().await;
            page.value(KEEP).await;
            page.click(save).await;
            fs::write(&file, kept(&page).await).expect("it is written");

            page.go("about:blank").await;
            page.go(&(site.page() + "?s=leader-dies&ui=read")).await;
            page.wait_ready().await;
            let own = "zablab-progress 1\nfinished znodes\nanswer znodes tree 1 right\n";
            page.value(&format!("{RECORD} = {}", json!(own))).await;
            load(&page, &file, "Answered questions: 2 (1 new)").await;
            page.assert_accessible().await;
            assert_eq!(page.count("[data-option='2'][open]").await, 1);
            let stored = page.value(RECORD).await;
            let stored = stored.as_str().expect("it is stored");
            let mut lines = own
                .lines()
                .chain(["answer leader-dies power-loss 2 missed"]);
            assert!(lines.all(|line| stored.contains(line)), "{stored}");

            fs::write(&file, "zablab-progress 2\n").expect("it is written");
            load(&page, &file, "A newer ZabLab").await;
            assert_eq!(page.value(RECORD).await, stored);
            page.value("localStorage.clear()").await;
            page.assert_console_clean().await;
        }
    });
}
