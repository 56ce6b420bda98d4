//! Tests of a lesson exported as a SCORM package (the format of e-learning platforms). A mock platform records what the
//! package reports, such as progress and score.

use std::fs;
use std::io::Read;

use flate2::bufread::DeflateDecoder;
use rawzip::{CompressionMethod, ZipArchive};
use serde_json::json;
use tempfile::TempDir;
use zablab_tests::browser::{Browser, Page, Site, View, in_browser, temp_folder};

use super::share::{KEEP, kept, saved, unzipped};
use crate::assert_sound;
use crate::learning::story::without_motion;

/// A mock learning platform with Moodle's rules. `kept` is its server, and survives a reload. A
/// commit sends only the values that have changed, and marks them as sent beforehand. While
/// `kept.offline` is set, it loses them and reports success.
///
/// It refuses the call or the key that `kept.refuses` names, and throws at that of `kept.throws`.
const PLATFORM: &str = "<!DOCTYPE html><title>x</title><link rel='icon' href='data:,'><script>
    const kept = JSON.parse(sessionStorage.kept || '{}'), said = [];
    const values = { ...kept }, sent = { ...kept };
    const fails = name => { if (kept.throws === name) throw Error(name); return kept.refuses === name; };
    const commit = () => {
        const changed = Object.entries(values).filter(([key, value]) => sent[key] !== value);
        Object.assign(sent, values);
        if (kept.offline) return 'true';
        if (fails('commit') || changed.some(([, value]) => fails(`commit of ${value}`))) return 'false';
        sessionStorage.kept = JSON.stringify(Object.assign(kept, Object.fromEntries(changed)));
        return 'true';
    };
    window.API = {
        LMSInitialize: () => { said.push('begin'); return String(!fails('begin')); },
        LMSCommit: commit,
        LMSFinish: commit,
        LMSGetValue: key => key === 'cmi.interactions._count' ? String(Object.keys(values).filter(name => /[0-9][.]id$/.test(name)).length) : values[key] || '',
        LMSSetValue: (key, value) => {
            if (fails(key)) return 'false';
            values[key] = key.includes('.score.') ? String(Number(value)) : value;
            return 'true';
        },
    };
    </script><iframe name='sco' src='index.html' width='800' height='500'></iframe>";

const LESSON: &str = "frames.sco.frames[0]?.document";

/// A student who takes a lesson from a SCORM package that a teacher has exported.
struct Learner {
    page: Page,
    platform: String,
    folder: TempDir,
}

impl Learner {
    async fn with_package(browser: &Browser, site: &Site, query: &str, hash: &str) -> Self {
        let mut view = View::sized(900, 600);
        view.reduced_motion = true;
        let page = browser.open(&site.page(), query, hash, &view).await;
        let zip = saved(&page, "platform").await;
        Self::with_zip(page, zip).await
    }

    async fn with_homework(browser: &Browser, site: &Site) -> Self {
        let view = without_motion(View::sized(900, 600));
        let page = browser.open(&site.page(), "s=leader-dies", "", &view).await;
        page.value(KEEP).await;
        page.press("tool", "share").await;
        page.press("share", "homework").await;
        page.press("share", "platform").await;
        let zip = kept(&page).await;
        Self::with_zip(page, zip).await
    }

    async fn with_zip(page: Page, zip: Vec<u8>) -> Self {
        let folder = temp_folder();
        let zip = ZipArchive::from_slice(zip).expect("it is a zip");
        let mut names = Vec::new();
        for entry in zip.entries() {
            let entry = entry.expect("an entry");
            assert_eq!(entry.compression_method(), CompressionMethod::DEFLATE);
            let name = String::from_utf8_lossy(entry.file_path().as_bytes()).into_owned();
            let (member, mut bytes) = (
                zip.get_entry(entry.wayfinder()).expect("a member"),
                Vec::new(),
            );
            let mut reader = member.verifying_reader(DeflateDecoder::new(member.data()));
            reader.read_to_end(&mut bytes).expect("it is whole");
            fs::write(folder.path().join(&name), bytes).expect("a file is written");
            names.push(name);
        }
        assert_eq!(names, ["imsmanifest.xml", "index.html", "lesson.html"]);
        fs::write(folder.path().join("platform.html"), PLATFORM).expect("a file is written");
        let platform = Site::lenient(folder.path()).page() + "platform.html";
        let learner = Self {
            page,
            platform,
            folder,
        };
        learner.open().await;
        learner
    }

    async fn open(&self) {
        self.page.go(&self.platform).await;
        self.page.wait_until("said.includes('begin')").await;
        self.lesson_shows("documentElement?.dataset.ready === 'true'")
            .await;
    }

    /// Opens the package in a mock platform that has already stored the values in `kept` for this student.
    async fn open_with(&self, kept: serde_json::Value) {
        let text = json!(kept.to_string());
        let store = format!("(kept.offline = true, sessionStorage.kept = {text})");
        self.page.value(&store).await;
        self.open().await;
    }

    async fn lesson_shows(&self, condition: &str) {
        self.page
            .wait_until(&format!("{LESSON}?.{condition}"))
            .await;
    }

    async fn press(&self, kind: &str, id: &str) {
        let button = format!("querySelector('[data-kind={kind}][data-id={id}]')");
        self.lesson_shows(&format!("{button} != null")).await;
        self.page.value(&format!("{LESSON}.{button}.click()")).await;
    }

    /// Moves the lesson to a chapter. The message is sent from the package's wrapper page, because the lesson accepts
    /// messages only from its parent window.
    async fn go(&self, chapter: &str) {
        let tell = format!("frames.sco.setTimeout(\"tell({{ at: 'beat:{chapter}' }})\")");
        self.page.value(&tell).await;
    }

    async fn reach_question(&self) {
        for chapter in 2..=3 {
            self.press("next", "story").await;
            let is_there = format!("documentElement.dataset.chapter.startsWith('{chapter}/')");
            self.lesson_shows(&is_there).await;
        }
    }

    async fn answer(&self, letter: &str) {
        self.press("answer", letter).await;
        self.press("next", "answer").await;
        self.lesson_shows("querySelector('.mine') != null").await;
    }

    /// The value that the platform has stored under `key`, after all pending messages from the lesson have arrived.
    async fn kept(&self, key: &str) -> String {
        let heard = "new Promise(done => { frames.sco.addEventListener('message', event => event.data.zablab?.ready && done());
            frames.sco.setTimeout('tell({})'); })";
        let saved = format!("{heard}.then(() => frames.sco.eval('saving'))");
        let value = format!("{saved}.then(() => kept['cmi.core.{key}'] ?? '')");
        self.page
            .value(&value)
            .await
            .as_str()
            .expect("a text")
            .to_owned()
    }

    /// Waits until the lesson has closed a question with this result and letter, and asks none.
    async fn has_counted(&self, chapter: &str, shown: &str) {
        let told = "new Promise(done => { frames.sco.addEventListener('message', ({ data }) => data.zablab?.ready && done(data.zablab));
            frames.sco.setTimeout('tell({})'); })";
        let words = format!("`${{it.results['{chapter}']}} ${{it.chosen['{chapter}'] ?? '-'}}`");
        self.lesson_shows("querySelector('[data-kind=skip]') === null")
            .await;
        let found = self
            .page
            .value(&format!("{told}.then(it => {words})"))
            .await;
        assert_eq!(found, shown);
    }

    /// Waits until the warning above the lesson has these words, or until there is none.
    async fn warns(&self, words: Option<&str>) {
        let text = "frames.sco.document.getElementById('warning').textContent";
        let holds = words.map_or(" === ''".to_owned(), |it| format!(".includes('{it}')"));
        self.page.wait_until(&format!("{text}{holds}")).await;
    }

    /// Like [`Self::open_with`], for homework on a platform that names its student.
    async fn open_as_student(&self, mut kept: serde_json::Value) {
        kept["cmi.core.student_id"] = json!("s1042");
        self.open_with(kept).await;
    }

    async fn receipt_says(&self, words: &str) {
        let says = format!("querySelector('.receipt[open]')?.textContent.includes('{words}')");
        self.lesson_shows(&says).await;
    }

    /// Waits until the platform's report has these rows, each with a question's id, the answer and the result.
    async fn reports(&self, rows: &str) {
        let report = "Array.from({ length: API.LMSGetValue('cmi.interactions._count') }, (_, at) =>
            ['id', 'student_response', 'result'].map(it => kept[`cmi.interactions.${at}.${it}`] ?? '-').join(' ')).join(', ')";
        self.page
            .wait_until(&format!("{report} === '{rows}'"))
            .await;
    }

    async fn wait_kept(&self, key: &str, value: &str) {
        self.page
            .wait_until(&format!("kept['cmi.core.{key}'] === '{value}'"))
            .await;
    }
}

#[test]
fn a_learning_platform_keeps_place_score_and_end() {
    in_browser(async |site, browser| {
        // The teacher exports the package while viewing the end of the lesson. A student must still start at the beginning.
        let learner =
            Learner::with_package(&browser, &site, "s=leader-dies", "at=beat:returned").await;
        let manifest = fs::read_to_string(learner.folder.path().join("imsmanifest.xml"));
        let manifest = manifest.expect("it was written");
        for part in [
            "<title>The leader dies. Is my write lost?</title>",
            "<manifest identifier=\"zablab-leader-dies-en-",
        ] {
            assert!(manifest.contains(part), "{manifest}");
        }
        learner
            .wait_kept("lesson_location", "beat:your-write")
            .await;
        assert_eq!(learner.kept("lesson_status").await, "incomplete");
        learner.go("power-loss").await;
        learner
            .wait_kept("lesson_location", "beat:power-loss")
            .await;
        learner.press("answer", "b").await;
        learner.press("next", "answer").await;
        learner.wait_kept("score.raw", "100").await;
        learner.go("no-answer").await;
        learner.wait_kept("lesson_location", "beat:no-answer").await;

        // After the student leaves and returns, the lesson resumes at the same place.
        learner.open().await;
        learner
            .lesson_shows("documentElement.dataset.chapter.startsWith('4/')")
            .await;
        assert_eq!(learner.kept("lesson_status").await, "incomplete");
        learner.go("returned").await;
        learner.wait_kept("lesson_status", "completed").await;
        assert_eq!(learner.kept("score.raw").await, "100");
        learner.reports("power-loss b correct").await;

        // A wrong answer keeps the score at 0. The lesson ends with its own task, which changes neither score nor place.
        learner
            .open_with(json!({ "cmi.core.lesson_location": "beat:power-loss" }))
            .await;
        learner.answer("a").await;
        learner.go("returned").await;
        learner
            .lesson_shows("querySelector('.onward').textContent === 'Do the task'")
            .await;
        learner.press("next", "story").await;
        learner.lesson_shows("querySelector('.task') != null").await;
        assert_eq!(learner.kept("score.raw").await, "0");
        assert_eq!(learner.kept("lesson_location").await, "beat:returned");
        learner.open().await;
        learner.has_counted("power-loss", "wrong a").await;
        assert_eq!(learner.kept("score.raw").await, "0");

        // Release 0.8.0 kept only whether an answer was right.
        for (kept, shown) in [("true", "right b"), ("false", "skipped -")] {
            let answers = format!(r#"{{"power-loss":{kept}}}"#);
            let place = "beat:power-loss";
            learner
                .open_with(
                    json!({ "cmi.core.lesson_location": place, "cmi.suspend_data": answers }),
                )
                .await;
            learner.has_counted("power-loss", shown).await;
        }

        // Skipping a question reveals its answer, so it is not asked again for points.
        learner
            .open_with(json!({ "cmi.core.lesson_location": "beat:power-loss" }))
            .await;
        learner.press("skip", "question").await;
        learner.wait_kept("score.raw", "0").await;
        learner.open().await;
        learner.has_counted("power-loss", "skipped -").await;
        assert_eq!(learner.kept("score.raw").await, "0");
        learner.reports("power-loss - wrong").await;

        // Revisiting a completed lesson in review mode does not change the stored results.
        let review = json!({ "cmi.core.lesson_location": "beat:power-loss", "cmi.core.lesson_status": "completed",
            "cmi.core.lesson_mode": "review", "cmi.core.credit": "no-credit" });
        learner.warns(None).await;
        learner.open_with(review.clone()).await;
        learner.warns(Some("does not count")).await;
        learner.answer("b").await;
        assert_eq!(learner.kept("score.raw").await, "");
        assert_eq!(learner.page.value("kept").await, review);
        learner.page.assert_console_clean().await;
    });
}

#[test]
fn a_package_of_an_own_script_is_completed_only_by_going_through_it() {
    in_browser(async |site, browser| {
        // The second script has no chapter at all.
        for end in ["until+leader~beat+elected", "run+1ms"] {
            let hash = format!("run=zablab+1~ensemble+servers=3~{end}");
            let learner = Learner::with_package(&browser, &site, "ui=story", &hash).await;
            learner.wait_kept("lesson_location", "t=0").await;
            assert_eq!(learner.kept("lesson_status").await, "incomplete");
            // Press the main button until the end. Each press skips an animation or a pause.
            let on = format!(
                "({LESSON}.querySelector('[data-kind=next]')?.click(),
                    kept['cmi.core.lesson_status'] === 'completed')"
            );
            learner.page.wait_until(&on).await;
            assert_eq!(learner.kept("score.raw").await, "");
        }
    });
}

#[test]
fn a_package_is_of_the_lesson_unless_the_teacher_chooses_the_run() {
    in_browser(async |site, browser| {
        let view = without_motion(View::sized(1280, 800));
        let page = browser
            .open(&site.page(), "s=leader-dies", "at=beat:returned", &view)
            .await;
        page.value(KEEP).await;
        let manifest = async |choice: Option<&str>| {
            page.value("delete window.saved").await;
            page.press("tool", "share").await;
            if let Some(id) = choice {
                page.press("share-choice", id).await;
            }
            page.press("share", "platform").await;
            let zip = kept(&page).await;
            assert_sound(&page, &site).await;
            page.press("sheet-close", "share").await;
            unzipped(zip, "imsmanifest.xml")
        };
        let untouched = manifest(None).await;
        page.open_menu("S1").await;
        page.press("verb", "crash-power").await;
        assert!(manifest(Some("pack-run")).await.contains("A demonstration"));
        // The identifier in the manifest is a checksum of what the package opens.
        assert_eq!(manifest(None).await, untouched);
    });
}

#[test]
#[ignore = "long page test"]
fn a_package_of_a_unit_has_one_score_and_is_completed_with_its_last_lesson() {
    in_browser(async |site, browser| {
        let learner =
            Learner::with_package(&browser, &site, "lesson=examples/unit.md", "part=2").await;
        let manifest = fs::read_to_string(learner.folder.path().join("imsmanifest.xml"));
        assert!(
            manifest
                .expect("it was written")
                .contains("<title>When is a write safe?</title>")
        );
        learner
            .wait_kept("lesson_location", "1 beat:your-write")
            .await;
        learner.go("power-loss").await;
        learner.press("answer", "b").await;
        learner.press("next", "answer").await;
        learner.wait_kept("score.raw", "33").await;
        learner.go("returned").await;
        learner.press("next", "lesson").await;
        learner.wait_kept("lesson_location", "2 beat:start").await;
        learner.go("two-disks").await;
        learner.answer("a").await;
        assert_eq!(learner.kept("lesson_status").await, "incomplete");

        // The student comes back to the same question, and sees the answer that has counted.
        learner.open().await;
        learner.has_counted("two-disks", "wrong a").await;
        assert_eq!(learner.kept("score.raw").await, "33");
        learner.go("new-leader").await;
        learner.answer("b").await;
        learner.go("healed").await;
        learner.wait_kept("lesson_status", "completed").await;
        assert_eq!(learner.kept("score.raw").await, "67");
        learner.reports("lesson1-power-loss b correct, lesson2-two-disks a wrong, lesson2-new-leader b correct").await;

        // Another student who uses the same browser starts with no progress.
        learner.open_with(json!({})).await;
        learner
            .wait_kept("lesson_location", "1 beat:your-write")
            .await;
        assert_eq!(learner.kept("lesson_status").await, "incomplete");
        assert_eq!(learner.kept("score.raw").await, "");
        learner.page.assert_console_clean().await;
    });
}

#[test]
#[ignore = "long page test"]
fn homework_takes_the_platforms_student_and_reports_its_points() {
    in_browser(async |site, browser| {
        let learner = Learner::with_homework(&browser, &site).await;
        learner
            .open_with(json!({ "cmi.core.student_id": "s1042" }))
            .await;
        let student = "querySelector('[data-kind=homework][data-id=student]')?.textContent";
        learner
            .lesson_shows(&format!("{student} === 's1042'"))
            .await;
        learner.reach_question().await;
        // The question and the lesson's task are worth one point each.
        learner.answer("b").await;
        learner.wait_kept("score.raw", "50").await;
        learner.open().await;
        learner
            .lesson_shows(&format!("{student} === 's1042'"))
            .await;
        learner.wait_kept("lesson_status", "incomplete").await;
        // The task is still open, so the attempt is completed only after a warning.
        learner.press("homework", "hand-in").await;
        learner.receipt_says("a later visit may not count").await;
        learner.press("homework", "keep-working").await;
        learner
            .lesson_shows("querySelector('.receipt').open === false")
            .await;
        learner.wait_kept("lesson_status", "incomplete").await;
        learner.press("homework", "hand-in").await;
        learner.press("homework", "hand-in-anyway").await;
        learner.receipt_says("has your result").await;
        learner.warns(None).await;
        learner.wait_kept("lesson_status", "completed").await;
        let kept = learner
            .page
            .value("[kept['cmi.core.score.raw'], kept['cmi.suspend_data'].includes('answers: B')]");
        assert_eq!(kept.await, json!(["50", true]));
        learner.reports("Q1 b correct, task - wrong").await;
    });
}

#[test]
#[ignore = "long page test"]
fn homework_that_the_platform_does_not_store_says_so_and_offers_a_file() {
    in_browser(async |site, browser| {
        let learner = Learner::with_homework(&browser, &site).await;
        learner.warns(Some("does not know you")).await;
        let forgotten =
            json!({ "cmi.core.lesson_status": "completed", "cmi.core.score.raw": "50" });
        for (kept, warning) in [
            (json!({ "refuses": "begin" }), "not connected"),
            (json!({ "refuses": "cmi.suspend_data" }), "has not stored"),
            (json!({ "throws": "cmi.core.score.raw" }), "has not stored"),
            (json!({ "refuses": "commit" }), "has not stored"),
            (forgotten, "new attempt"),
            (json!({ "cmi.core.credit": "no-credit" }), "new attempt"),
            (json!({ "cmi.core.lesson_mode": "browse" }), "new attempt"),
            (json!({ "cmi.core.lesson_mode": "review" }), "new attempt"),
        ] {
            learner.open_as_student(kept).await;
            learner.warns(Some(warning)).await;
            learner.press("homework", "hand-in").await;
            learner.receipt_says("Not handed in").await;
            learner.receipt_says("Save as a file").await;
        }
        learner.press("sheet-close", "receipt").await;
        learner.press("tool", "lang").await;
        learner.warns(Some("不计成绩")).await;
        learner.press("homework", "hand-in").await;
        learner.receipt_says("未能提交").await;
        learner.page.assert_console_clean().await;
    });
}

#[test]
fn a_hand_in_that_fails_leaves_the_attempt_open_and_is_sent_again() {
    in_browser(async |site, browser| {
        let learner = Learner::with_homework(&browser, &site).await;
        learner.open_as_student(json!({})).await;
        learner.wait_kept("score.raw", "0").await;
        learner.press("homework", "hand-in").await;
        learner.receipt_says("unfinished").await;
        learner
            .page
            .value("kept.refuses = 'cmi.core.score.raw'")
            .await;
        learner.press("homework", "hand-in-anyway").await;
        learner.receipt_says("Not handed in").await;
        learner.wait_kept("lesson_status", "incomplete").await;

        learner.page.value("delete kept.refuses").await;
        learner.wait_kept("lesson_status", "completed").await;
        learner.receipt_says("has your result").await;
        learner.warns(None).await;
    });
}

#[test]
fn points_that_a_commit_has_lost_arrive_before_the_attempt_is_completed() {
    in_browser(async |site, browser| {
        let learner = Learner::with_homework(&browser, &site).await;
        let page = &learner.page;
        let settle = "frames.sco.eval('saving')";
        let repair = "(delete kept.refuses, delete kept.offline, frames.sco.eval('save()'))";
        let unreachable = "(kept.offline = true,
            frames.sco.fetch = async () => { if (kept.offline) throw Error(); }, 0)";
        for (fault, is_noticed) in [
            ("kept.refuses = 'commit'", true),
            (unreachable, true),
            ("kept.offline = true", false),
        ] {
            learner.open_as_student(json!({})).await;
            learner.wait_kept("score.raw", "0").await;
            learner.reach_question().await;
            page.value(settle).await;
            page.value(fault).await;
            learner.answer("b").await;
            page.wait_until("sent['cmi.core.score.raw'] === '50'").await;
            page.value(settle).await;
            learner.warns(is_noticed.then_some("has not stored")).await;
            learner.wait_kept("score.raw", "0").await;
            page.value(repair).await;
            if is_noticed {
                learner.warns(None).await;
                learner.wait_kept("score.raw", "50").await;
                learner.reports("Q1 b correct").await;
            }

            page.value("kept.refuses = 'commit of completed'").await;
            learner.press("homework", "hand-in").await;
            learner.press("homework", "hand-in-anyway").await;
            learner.receipt_says("Not handed in").await;
            page.value(repair).await;
            learner.receipt_says("has your result").await;
            learner.receipt_says("Save as a file").await;
            let kept = "[kept['cmi.core.lesson_status'], kept['cmi.core.score.raw'],
                kept['cmi.suspend_data'].includes('answers: B')]";
            assert_eq!(
                page.value(kept).await,
                json!(["completed", "50", true]),
                "{fault}"
            );
        }
    });
}
