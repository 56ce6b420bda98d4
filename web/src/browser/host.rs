//! The `postMessage` protocol between an embedded page and its host page.
//!
//! ```text
//!   host ──► { zablab: { at: "beat:split" } }   go there and pause (other keys: step: 1 or -1, reveal, scored, lang, theme)
//!        ──► "slide:stop"                        a slide deck has left this slide: pause
//!        ◄── { zablab: { ready: { questions }, scenario, at, answer: { id, right }, results, chosen, end } }   each on change
//!        ◄── { zablab: { height } }              the height that the frame wants; see `static/embed.js`
//!        ◄── { zablab: { mistake } }             only to a code block; see `static/embed_blocks.js`
//! ```
//! A host that keeps a lesson's score may send `results` and `chosen` back, to show a returning
//! reader their answers.
//!
//! In a unit, the host may also send `part` (a lesson, numbered from 1) and `record` (the reader's stored progress), and receives
//! `unit: { part, parts, finished, right, answered, questions, record, hosted }`.
//!
//! Homework reports only `homework: { hosted, points, of, record, results, chosen, handedIn }`. Its host may send `student` (a name)
//! together with `record`, and the work is then stored by the host instead of in the browser's storage. It may answer
//! each report with `stored`, which says whether that has worked.
//!
//! Messages are exchanged only with the parent window. Values are parsed as run positions, language tags or numbers,
//! never as HTML or URLs. Invalid values are ignored.
//!
//! `at` and `end` refer to the run that the host linked to, and are no longer reported once the reader has changed
//! it. If the reader goes on to another lesson, `scenario` changes, and the rest of that message and all later ones
//! refer to the new lesson.

use js_sys::{Object, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{MessageEvent, Window};
use zablab_lab::answers::CountedAnswer;
use zablab_lab::course::Score;
use zablab_lab::homework::GradeRow;
use zablab_lab::{Given, Lab, StoryView};
use zablab_script::scenario::parser::SCRIPT_BYTES_MAX;
use zablab_view::Lang;

/// The maximum length of a string from the host, in bytes. Longer ones are ignored, except for `record`, which has no limit.
const WORD_MAX: usize = 200;

/// A request from the host page.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct HostRequest {
    /// The position in the run to go to, such as `beat:split` or `commit:1.3`.
    pub(crate) at: Option<String>,
    /// Sent with `at` by a slide deck: whether the question there is shown with its answer.
    pub(crate) reveal: Option<bool>,
    /// Whether the host keeps a score of the answers. An open question then locks the stage's menus.
    pub(crate) scored: Option<bool>,
    /// How far to go forward, or back if negative. It counts chapters in the story view, and steps of the run in the full
    /// view.
    pub(crate) step: i32,
    pub(crate) lang: Option<String>,
    pub(crate) theme: Option<String>,
    /// Playback should pause, because the slide is no longer shown.
    pub(crate) pause: bool,
    /// The lesson to open within the current unit, numbered from 1.
    pub(crate) part: Option<usize>,
    /// The reader's saved progress. Once the host has sent it, the progress is stored by the host, not in local storage.
    pub(crate) record: Option<String>,
    /// The name of the student who does the homework. `record` is then their work so far.
    pub(crate) student: Option<String>,
    /// Whether the host has stored the homework that was last reported.
    pub(crate) stored: Option<bool>,
    /// The answers that the host has counted in earlier visits, by the ids of their chapters.
    pub(crate) answers: Vec<(String, CountedAnswer)>,
}

/// The state of a homework, as reported to the host.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct HomeworkStatus {
    /// The grade so far and the text of the student's submission. `None` until the host page has sent the student's name.
    pub(crate) hosted: Option<(GradeRow, String)>,
    pub(crate) points_max: usize,
    /// This is a count so that every hand-in is reported, and the host can try again to store it.
    pub(crate) hand_ins: u32,
}

/// The reader's progress in a unit, as reported to the host.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct UnitStatus {
    /// The lesson that is shown, numbered from 1.
    pub(crate) part: usize,
    pub(crate) score: Score,
    pub(crate) record: String,
    /// Whether the progress continues from a saved state that the host sent.
    pub(crate) is_hosted: bool,
}

impl UnitStatus {
    fn object(&self) -> Object {
        let (object, score) = (Object::new(), &self.score);
        for (key, number) in [
            ("part", self.part),
            ("parts", score.lessons),
            ("finished", score.finished),
            ("right", score.right),
            ("answered", score.answered),
            ("questions", score.questions),
        ] {
            set(&object, key, (number as u32).into());
        }
        set(&object, "record", (&self.record).into());
        set(&object, "hosted", self.is_hosted.into());
        object
    }
}

/// The parent window, if the page is embedded in a frame.
pub(crate) fn window() -> Option<Window> {
    let own = gloo_utils::window();
    own.parent().ok().flatten().filter(|host| *host != own)
}

/// Whether this frame stands for a code block of its host, which shows the script and its mistakes.
pub(crate) fn is_code_block() -> bool {
    gloo_utils::window()
        .name()
        .is_ok_and(|name| name == "zablab-block")
}

/// Parses a message. Returns `None` unless it is a request from the host.
pub(crate) fn read(event: &MessageEvent) -> Option<HostRequest> {
    let from: JsValue = event.source()?.into();
    if from != JsValue::from(window()?) {
        return None;
    }
    let data = event.data();
    if data.as_string().is_some_and(|word| word == "slide:stop") {
        return Some(HostRequest {
            pause: true,
            ..HostRequest::default()
        });
    }
    let asked = Reflect::get(&data, &"zablab".into()).ok()?;
    let asked = asked.dyn_ref::<Object>()?;
    let get = |key: &str| Reflect::get(asked, &key.into()).ok();
    let word = |key: &str| {
        let word = get(key)?.as_string()?;
        (word.len() <= WORD_MAX).then_some(word)
    };
    let step = get("step").and_then(|step| step.as_f64());
    Some(HostRequest {
        at: word("at"),
        reveal: get("reveal").and_then(|it| it.as_bool()),
        scored: get("scored").and_then(|it| it.as_bool()),
        step: step.map_or(0, |step| step.clamp(-1_000.0, 1_000.0) as i32),
        lang: word("lang"),
        theme: word("theme"),
        pause: false,
        student: word("student"),
        stored: get("stored").and_then(|it| it.as_bool()),
        part: get("part").and_then(|it| it.as_f64()).map(|it| it as usize),
        record: get("record").and_then(|it| it.as_string()),
        answers: counted_answers(get("results"), get("chosen")).unwrap_or_default(),
    })
}

/// Reads what [`Reported::add_results`] has sent.
fn counted_answers(
    results: Option<JsValue>,
    chosen: Option<JsValue>,
) -> Option<Vec<(String, CountedAnswer)>> {
    let results = results?.dyn_into::<Object>().ok()?;
    let word = |object: &JsValue, id: &JsValue| Reflect::get(object, id).ok()?.as_string();
    let choice = |id: &JsValue| match *word(chosen.as_ref()?, id)?.as_bytes() {
        [letter @ b'a'..=b'z'] => Some(usize::from(letter - b'a')),
        _ => None,
    };
    let answer = |id: JsValue| {
        let counted = match &*word(&results, &id)? {
            "right" => CountedAnswer::Right,
            "wrong" => CountedAnswer::Wrong(choice(&id)),
            "skipped" => CountedAnswer::Wrong(None),
            _ => return None,
        };
        Some((id.as_string()?, counted))
    };
    Some(Object::keys(&results).iter().filter_map(answer).collect())
}

/// The state last reported to the host, so that only changes are sent.
#[derive(Debug, Default)]
pub(crate) struct Reported {
    /// The script that the host page's link contained, to detect the reader's changes to it. It is `None` until the page
    /// shows a run that is not an unchanged lesson, and empty if the reader made that run.
    script: Option<String>,
    /// The id of the scenario, empty for another script; `None` before the first message.
    scenario: Option<String>,
    unit: Option<UnitStatus>,
    homework: Option<HomeworkStatus>,
    at: String,
    height: Option<u32>,
    /// How many questions have been answered or skipped.
    results: usize,
    answered: Option<(String, bool)>,
    ended: bool,
    /// The full state must be reported, because the host has sent a request or another lesson of the unit was opened. Except
    /// for homework, that report waits until playback is paused.
    again: bool,
}

impl Reported {
    /// Requests a report of the full state instead of only the changes. Except for homework, it is sent once playback is
    /// paused.
    pub(crate) const fn ask(&mut self) {
        self.again = true;
    }

    /// Whether the run is as its author wrote it: an unchanged lesson, or the script that the host page linked to.
    fn is_authors(&mut self, lab: &Lab, story_view: &StoryView) -> bool {
        if !story_view.own {
            return true;
        }
        let script = lab.shared().script;
        let first = self.at.is_empty();
        *self
            .script
            .get_or_insert_with(|| if first { script.clone() } else { String::new() })
            == script
    }

    /// Posts what has changed to the host.
    pub(crate) fn report(
        &mut self,
        lab: &Lab,
        story_view: &StoryView,
        unit: Option<UnitStatus>,
        height: Option<u32>,
    ) {
        let Some(host) = window() else {
            return;
        };
        // Within a unit, detect a switch to another lesson by the lesson's number. Nothing else identifies it: a teacher's
        // lessons have no ids, and different lessons may use the same chapter names.
        let is_other_part = self.unit.as_ref().map(|it| it.part) != unit.as_ref().map(|it| it.part);
        self.again |= is_other_part;
        let (news, stands) = (Object::new(), !lab.is_playing());
        let again = stands && std::mem::take(&mut self.again);
        if self.scenario.is_none() || again {
            let ready = Object::new();
            set(&ready, "questions", (story_view.questions as u32).into());
            set(&news, "ready", ready.into());
        }
        if self.scenario.is_none() && is_code_block() {
            add_mistake(&news, lab);
        }
        let scenario = lab.scenario().unwrap_or_default();
        let is_other = is_other_part || self.scenario.as_ref() != Some(&scenario);
        if is_other || again {
            set(&news, "scenario", (&scenario).into());
        }
        if is_other {
            self.scenario = Some(scenario);
            (self.results, self.answered, self.ended) = (0, None, false);
        }
        // Report quiz results even during playback. If they waited for the next pause, a reader could leave before a wrong
        // answer is reported.
        self.add_results(&news, lab, again);
        if let Some(unit) = unit.as_ref().filter(|_| again || self.unit != unit) {
            set(&news, "unit", unit.object().into());
        }
        self.unit = unit;
        if let Some(pixels) = height.filter(|_| again || self.height != height) {
            set(&news, "height", pixels.into());
        }
        self.height = height;
        if stands {
            self.add_moment(&news, lab, story_view, again);
        }
        if Object::keys(&news).length() > 0 {
            post(&host, news);
        }
    }

    pub(crate) fn report_homework(&mut self, status: HomeworkStatus) {
        let is_new = std::mem::take(&mut self.again) || self.homework.as_ref() != Some(&status);
        let Some(host) = window().filter(|_| is_new) else {
            return;
        };
        let (news, homework) = (Object::new(), Object::new());
        set(&homework, "hosted", status.hosted.is_some().into());
        set(&homework, "of", (status.points_max as u32).into());
        set(&homework, "handedIn", (status.hand_ins > 0).into());
        if let Some((grade, record)) = &status.hosted {
            set(&homework, "points", (grade.points() as u32).into());
            add_marks(&homework, grade);
            set(&homework, "record", record.into());
        }
        set(&news, "homework", homework.into());
        post(&host, news);
        self.homework = Some(status);
    }

    fn add_results(&mut self, news: &Object, lab: &Lab, again: bool) {
        let results = lab.results();
        if std::mem::replace(&mut self.results, results.len()) == results.len() && !again {
            return;
        }
        let all = Object::new();
        for (id, right) in results {
            let word = right.map_or("skipped", |right| if right { "right" } else { "wrong" });
            set(&all, id, word.into());
        }
        set(news, "results", all.into());
        let chosen = Object::new();
        for (id, answer) in lab.chosen_answers() {
            set(&chosen, id, letter(answer));
        }
        set(news, "chosen", chosen.into());
    }

    fn add_moment(&mut self, news: &Object, lab: &Lab, story_view: &StoryView, again: bool) {
        let anchor = self
            .is_authors(lab, story_view)
            .then(|| lab.anchor().to_string());
        let given = story_view.answer.as_ref().zip(story_view.question.as_ref());
        let given = given.filter(|(_, question)| question.is_graded);
        let answered = given.map(|((_, choice), question)| (question.at.clone(), choice.right));
        let ended = self.ended || lab.is_at_end(story_view) && anchor.is_some();
        let at = anchor.unwrap_or_else(|| self.at.clone());
        if self.at != at || again {
            set(news, "at", (&at).into());
        }
        if let Some((id, right)) = answered.as_ref().filter(|_| answered != self.answered) {
            let answer = Object::new();
            set(&answer, "id", id.into());
            set(&answer, "right", (*right).into());
            set(news, "answer", answer.into());
        }
        if ended && (!self.ended || again) {
            set(news, "end", true.into());
        }
        self.at = at;
        self.answered = answered.or(self.answered.take());
        self.ended = ended;
    }
}

fn add_mistake(news: &Object, lab: &Lab) {
    // A script whose expectation fails still runs. After an error, the lab keeps its first lesson.
    let runs = lab.lesson().is_none();
    let (line, text) = match lab.notice().and_then(|it| Some((it.place?, it.text))) {
        Some(((line, _), text)) => (line, text),
        None if runs => return,
        // Only its length makes a block's link unreadable.
        None => (
            1,
            text!(
                "the blocks of one run have at most {most} KiB together",
                "同一次运行的代码块合计不能超过 {most} KiB"; most = SCRIPT_BYTES_MAX >> 10
            ),
        ),
    };
    let mistake = Object::new();
    set(&mistake, "line", line.into());
    set(&mistake, "en", text.get(Lang::En).into());
    set(&mistake, "zh", text.get(Lang::Zh).into());
    set(&mistake, "runs", runs.into());
    set(news, "mistake", mistake.into());
}

/// Adds the result of each question that was answered or skipped, and of the task. They are named like the columns of the grades.
fn add_marks(homework: &Object, grade: &GradeRow) {
    let (results, chosen) = (Object::new(), Object::new());
    for (prefix, marks) in [("Q", &grade.answers), ("P", &grade.practice)] {
        for (at, mark) in marks.iter().enumerate() {
            let id = format!("{prefix}{}", at + 1);
            match mark.given {
                Some(Given::Answer(answer)) => {
                    set(
                        &results,
                        &id,
                        if mark.is_right { "right" } else { "wrong" }.into(),
                    );
                    set(&chosen, &id, letter(answer));
                }
                Some(Given::Skipped) => set(&results, &id, "skipped".into()),
                None => {}
            }
        }
    }
    if grade.task.is_some() {
        set(
            &results,
            "task",
            grade.faults().map_or("open", |_| "right").into(),
        );
    }
    set(homework, "results", results.into());
    set(homework, "chosen", chosen.into());
}

fn letter(answer: usize) -> JsValue {
    char::from(b'a' + answer.min(25) as u8).to_string().into()
}

/// Tells an article that the stage in its figure can take the place of the picture.
pub(crate) fn report_painted() {
    if let Some(host) = window() {
        let news = Object::new();
        set(&news, "painted", true.into());
        post(&host, news);
    }
}

/// The height that `news` asks for, if the frame has less. As with `static/embed.js`, the frame
/// never shrinks, and it stays low enough for a laptop's window.
fn larger_height(news: &Object) -> Option<f64> {
    const HEIGHT_MAX: f64 = 700.0;
    let wanted = Reflect::get(news, &"height".into()).ok()?.as_f64()?;
    let present = gloo_utils::window().inner_height().ok()?.as_f64()?;
    Some(wanted.min(HEIGHT_MAX)).filter(|height| *height > present)
}

fn post(host: &Window, news: Object) {
    let message = Object::new();
    if let Some(height) = larger_height(&news) {
        // Canvas removes the site script from its pages, but resizes a frame that asks in this way.
        set(&message, "subject", "lti.frameResize".into());
        set(&message, "height", height.into());
    }
    set(&message, "zablab", news.into());
    // The message holds no secrets, and the host may have any origin.
    let _ = host.post_message(&message, "*");
}

fn set(object: &Object, key: &str, value: JsValue) {
    // Setting a key on a plain object cannot fail.
    let _ = Reflect::set(object, &key.into(), &value);
}
