//! Tests of tabs that share one storage. They check the stored text, and not the records.

mod corrections;

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;

use zablab_store::base::Dice;
use zablab_store::base::rng::Subject;
use zablab_view::inspect::Operation;

use super::*;
use crate::content::lesson::{Lesson, LessonFiles};
use crate::content::task::TaskAction;
use crate::seeds;
use crate::sweep;
use crate::sweep::Extent;
use crate::teaching::course::{Course, CourseFiles, without_waiting};
use crate::teaching::homework::{Gradebook, Homework, Student};
use crate::{Action, Activity, Command, CrashKind, Given, Lab, ServerId};

/// Two of its questions are at the same step.
const LESSON: &str = "# Three questions
```zab
ensemble servers=5 latency=2ms fsync=5ms
until quiet
```
## Q0
Text.
### First?
- [x] Yes
- [ ] No
## Q1
```zab
run 1ms
```
Text.
### Second?
- [x] Yes
- [ ] No
## Q2
Text.
### Third?
- [x] Yes
- [ ] No
## Last
```zab
run 1ms
```
Text.
## Task: elect S4
Text.
```task
goal: leader 4
allow: crash
```
```zab solution
crash 5 power
until leader 4
```
";

#[derive(Default)]
struct Memory {
    texts: RefCell<BTreeMap<String, String>>,
    is_full: Cell<bool>,
}

impl Storage for Memory {
    fn read(&self, key: &str) -> Option<String> {
        self.texts.borrow().get(key).cloned()
    }

    fn write(&self, key: &str, text: &str) -> bool {
        if !self.is_full.get() {
            self.texts
                .borrow_mut()
                .insert(key.to_owned(), text.to_owned());
        }
        !self.is_full.get()
    }
}

impl Memory {
    fn text(&self) -> String {
        self.texts.borrow().values().cloned().collect()
    }

    /// For each question `r`, `w` or `-`, as in a unit's record.
    fn results(&self, kind: Kind) -> String {
        let text = self.text();
        let sign = |at: usize| {
            let (start, offset) = match kind {
                Kind::Progress => (format!("answer three q{at} "), 0),
                Kind::Unit => (":".to_owned(), at),
                Kind::Homework => ("answers: ".to_owned(), 2 * at),
            };
            Some(match text.split_once(&start)?.1.as_bytes()[offset] {
                b'0' | b'r' | b'A' => 'r',
                b'-' if kind != Kind::Progress => '-',
                _ => 'w',
            })
        };
        (0..3).map(|at| sign(at).unwrap_or('-')).collect()
    }

    fn is_finished(&self) -> bool {
        self.text().contains('!') || self.text().contains("finished three")
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    Progress,
    Unit,
    Homework,
}

const KINDS: [Kind; 3] = [Kind::Progress, Kind::Unit, Kind::Homework];

enum Answers {
    Progress(ReaderRecord),
    Unit(UnitAnswers),
    Homework(HomeworkAnswers),
}

/// It is never told of another tab's changes, which is the worst case.
struct Tab {
    lab: Lab,
    presses: Presses,
    course: Course,
    answers: Answers,
}

fn course(file: &str, lesson: &str) -> Course {
    let mut files = CourseFiles::default();
    files.unit.lesson = format!("# Week 1\n\n1. [A]({file})\n");
    files.lessons.insert(file.to_owned(), lesson.to_owned());
    let reading = without_waiting(Course::read(files.unit.clone(), &files, None));
    reading.and_then(|it| it.course).expect("it opens")
}

impl Tab {
    fn open(kind: Kind, memory: &Rc<Memory>) -> Self {
        Self::with(course("a.md", LESSON), kind, memory)
    }

    fn with(course: Course, kind: Kind, memory: &Rc<Memory>) -> Self {
        let (storage, mut lesson) = (Rc::clone(memory), Arc::clone(&course.parts[0].lesson));
        if kind == Kind::Progress {
            Arc::make_mut(&mut lesson).id = Some("three".to_owned());
        }
        let mut lab = Lab::open_lesson(Arc::clone(&lesson)).expect("it runs");
        let answers = match kind {
            Kind::Progress => Answers::Progress(ReaderRecord::open(Some(storage), &[])),
            Kind::Unit => Answers::Unit(UnitAnswers::open(storage, &course, None)),
            Kind::Homework => {
                let homework = Homework::from_fragment("homework=12345-7", &lesson);
                let homework = homework.and_then(Result::ok).expect("it is homework");
                let student = Student::named("Ann").expect("it is a name");
                let answers = HomeworkAnswers::open(storage, &homework, student, None);
                let answers = answers.expect("the variant can be read");
                answers.work().open(0, None, &mut lab);
                Answers::Homework(answers)
            }
        };
        let mut tab = Self {
            lab,
            presses: Presses::default(),
            course,
            answers,
        };
        tab.follow();
        tab
    }

    fn note(&mut self, events: impl IntoIterator<Item = ReaderEvent>) {
        for event in events {
            match &mut self.answers {
                Answers::Progress(it) => it.note(&self.lab, event),
                Answers::Unit(it) => it.note(&self.course, &self.lab, event),
                Answers::Homework(it) => it.note(&self.lab, event),
            }
        }
    }

    fn follow(&mut self) {
        while self.lab.work(u64::MAX) {}
        match &mut self.answers {
            Answers::Progress(it) => it.recall(&mut self.lab),
            Answers::Unit(it) => _ = it.ask_open_questions(&self.course, &mut self.lab),
            Answers::Homework(it) => _ = it.ask_open_questions(&mut self.lab),
        }
        let events = self.presses.after(&self.lab);
        self.note(events);
    }

    fn act(&mut self, action: Action) {
        let event = self.presses.before(&self.lab, &action);
        self.note(event);
        self.lab.dispatch(action);
        self.follow();
    }

    fn link(&mut self, chapter: &str) {
        self.act(Action::Go(format!("beat:{chapter}")));
    }

    fn answer(&mut self, chapter: &str, choice: usize) {
        self.link(chapter);
        self.act(Action::Give(Given::Answer(choice)));
    }

    fn asked(&self) -> Option<usize> {
        let question = self.lab.story_view().question;
        question.filter(|_| self.lab.is_asking())?.at[1..]
            .parse()
            .ok()
    }

    fn start_again(&mut self) {
        match &mut self.answers {
            Answers::Progress(it) => it.start_again(vec!["three".to_owned()]),
            Answers::Unit(it) => it.start_again(),
            Answers::Homework(_) => {}
        }
        self.lab.forget_answers();
        self.link("q0");
    }

    fn attempt(&mut self, crashed: &[u8]) {
        for chapter in ["q0", "q1", "q2"] {
            self.answer(chapter, 0);
        }
        self.link("last");
        self.act(Action::FreePlay);
        for server in crashed {
            let operation = Operation::Do(Command::Crash {
                server: ServerId(*server),
                kind: CrashKind::Power,
            });
            self.act(Action::Act {
                operation,
                watch: false,
            });
        }
        self.act(Action::NextChapter);
    }

    fn is_unsaved(&self) -> bool {
        match &self.answers {
            Answers::Progress(it) => it.is_unsaved(),
            Answers::Unit(it) => it.is_unsaved(),
            Answers::Homework(it) => it.is_unsaved(),
        }
    }
}

sweep!(two_tabs_answer_reload_and_start_again_in_any_order);
fn two_tabs_answer_reload_and_start_again_in_any_order(extent: Extent) {
    for kind in KINDS {
        let mut second_answers = 0;
        for seed in seeds::or_fresh(0..extent.pick(2, 24)) {
            let (mut dice, memory) = (Dice::new(seed, Subject::Generator), Rc::default());
            let mut tabs = [(); 2].map(|()| Tab::open(kind, &memory));
            let mut first = ['-'; 3];
            for step in 0..50 {
                let tab = &mut tabs[dice.below(2) as usize];
                let (before, was_finished) = (memory.text(), memory.is_finished());
                let case = format!("{kind:?}, seed {seed}, step {step}");
                let choice = dice.below(14);
                match (choice, tab.asked()) {
                    (0, _) => *tab = Tab::open(kind, &memory),
                    (1, _) if kind != Kind::Homework => {
                        let run = tab.lab.saved_in_any_case();
                        *tab = Tab::open(kind, &memory);
                        // Only a teacher's lesson is reloaded with the answers of its tab.
                        if kind == Kind::Unit {
                            tab.act(Action::Restore(run));
                        }
                    }
                    (1..=3, _) => tab.link(dice.pick::<&str>(&["q0", "q1", "q2", "last"])),
                    (4, _) if kind != Kind::Homework => {
                        tab.start_again();
                        first = ['-'; 3];
                        assert!(!memory.is_finished(), "{case}");
                    }
                    (_, Some(question)) => {
                        let (given, sign) = *dice.pick(&[
                            (Given::Answer(0), 'r'),
                            (Given::Answer(1), 'w'),
                            (Given::Skipped, 'w'),
                        ]);
                        tab.act(Action::Give(given));
                        match first[question] {
                            '-' => first[question] = sign,
                            _ => second_answers += 1,
                        }
                    }
                    _ if tab.lab.story_view().is_at_last_chapter() => {
                        tab.act(Action::Dismiss);
                        assert_eq!(memory.text(), before, "{case}");
                    }
                    _ => {
                        tab.act(Action::NextChapter);
                        let counts =
                            kind == Kind::Progress || kind == Kind::Unit && !first.contains(&'-');
                        let finishes = counts && tab.lab.story_view().is_at_last_chapter();
                        assert_eq!(memory.is_finished(), was_finished || finishes, "{case}");
                    }
                }
                assert!(choice > 3 || memory.text() == before, "{case}");
                assert_eq!(memory.results(kind), String::from_iter(first), "{case}");
            }
        }
        assert!(second_answers > 0, "the tabs must conflict in {kind:?}");
    }
}

#[test]
fn where_a_score_counts_a_link_or_a_change_of_view_lands_at_the_first_open_question() {
    let ways: [fn(&mut Lab); 4] = [
        |lab| lab.dispatch(Action::Go("beat:last".to_owned())),
        Lab::go_to_task,
        |lab| lab.jump_to_chapter(4),
        |lab| {
            lab.ask_questions(false);
            lab.dispatch(Action::Go("beat:last".to_owned()));
            lab.ask_questions(true);
        },
    ];
    for kind in [Kind::Unit, Kind::Homework] {
        let memory = Rc::default();
        let mut tab = Tab::open(kind, &memory);
        for question in 0..3 {
            let before = memory.text();
            for way in ways {
                way(&mut tab.lab);
                tab.follow();
                assert_eq!(tab.asked(), Some(question));
                assert_eq!(tab.lab.results().len(), question);
                assert_eq!(tab.lab.activity(), Activity::Lesson);
                assert_eq!(memory.text(), before);
            }
            tab.act(Action::Give(Given::Answer(0)));
        }
        let mut later = Tab::open(kind, &memory);
        later.link("last");
        assert!(later.lab.story_view().is_at_last_chapter() && !memory.is_finished());
    }
}

#[test]
fn a_finished_lesson_still_asks_what_a_link_has_passed_over() {
    let memory = Rc::default();
    let mut tab = Tab::open(Kind::Progress, &memory);
    tab.answer("q2", 0);
    tab.act(Action::NextChapter);
    assert!(memory.is_finished());
    assert_eq!(Tab::open(Kind::Progress, &memory).asked(), Some(0));
}

#[test]
fn a_host_moves_for_the_reader() {
    let memory = Rc::default();
    let mut tab = Tab::open(Kind::Unit, &memory);
    tab.answer("q0", 0);
    tab.lab.dispatch(Action::Go("beat:last".to_owned()));
    let events = tab.presses.after_host(&tab.lab);
    tab.note(events);
    tab.follow();
    assert!(memory.text().ends_with(":rww!"));
}

#[test]
fn units_with_one_title_keep_each_others_results() {
    let memory = Rc::default();
    let shorter = LESSON.split("## Q1").next().unwrap_or_default();
    let mut tabs = [("a.md", LESSON), ("b.md", LESSON), ("a.md", shorter)]
        .map(|(file, lesson)| Tab::with(course(file, lesson), Kind::Unit, &memory));
    tabs.iter_mut().for_each(|tab| tab.answer("q0", 0));
    tabs[1].start_again();
    let reopened = tabs.map(|tab| UnitAnswers::open(memory.clone(), &tab.course, None));
    assert_eq!(reopened.map(|it| it.record().score().right), [1, 0, 1]);
}

fn second_week() -> String {
    LESSON
        .replace("Three questions", "Week 2")
        .replace("First?", "Another?")
}

fn homework(lesson: &str, translation: Option<&str>) -> Homework {
    let files = LessonFiles {
        lesson: lesson.to_owned(),
        translation: translation.map(str::to_owned),
    };
    let lesson = Arc::new(Lesson::read(files).expect("it is a lesson"));
    let homework = Homework::from_fragment("homework=12345-7", &lesson);
    homework.and_then(Result::ok).expect("it is homework")
}

/// How many questions and tasks are done when Ann opens the homework.
fn done(homework: &Homework, memory: &Rc<Memory>, hosted: Option<&str>) -> usize {
    let student = Student::named("Ann").expect("it is a name");
    let answers = HomeworkAnswers::open(memory.clone(), homework, student, hosted);
    answers.expect("it begins").work().progress().of_lesson().0
}

#[test]
fn homework_of_one_version_keeps_its_own_work_and_notes_the_others_hand_in() {
    let (memory, text) = (Rc::default(), second_week());
    let weeks = [LESSON, &text].map(|it| homework(it, None));
    assert_eq!(weeks[0].version(), weeks[1].version());
    Tab::open(Kind::Homework, &memory).attempt(&[5]);
    let hand_in = memory.text();
    Tab::with(course("a.md", &text), Kind::Homework, &memory).answer("q0", 1);
    assert_eq!(weeks.each_ref().map(|it| done(it, &memory, None)), [4, 1]);
    let notes = [
        "",
        "Made for another lesson, or under an earlier title: “Three questions”",
    ];
    for (week, note) in weeks.into_iter().zip(notes) {
        let mut book = Gradebook::new(week);
        book.add("a.txt", Ok(hand_in.as_bytes()));
        let row = &book.rows()[0];
        assert_eq!((row.points(), &*row.note().en), (4, note));
    }
}

#[test]
fn an_old_record_goes_by_its_title_and_that_of_a_host_does_not() {
    let (memory, text) = (Rc::default(), second_week());
    let weeks = [LESSON, &text].map(|it| homework(it, None));
    Tab::open(Kind::Homework, &memory).answer("q0", 1);
    let record: String = memory.texts.take().into_values().collect();
    let old_key = format!("homework.{:08x}.ann", weeks[0].version());
    assert!(memory.write(&old_key, &record));
    assert_eq!(weeks.each_ref().map(|it| done(it, &memory, None)), [1, 0]);
    Tab::with(course("a.md", &text), Kind::Homework, &memory).attempt(&[5]);
    Tab::open(Kind::Homework, &memory).answer("q1", 0);
    assert_eq!(weeks.each_ref().map(|it| done(it, &memory, None)), [2, 4]);
    assert_eq!(done(&weeks[0], &memory, Some("")), 0);
    assert_eq!(done(&weeks[1], &memory, Some(&record)), 1);
    assert_eq!(memory.read(&old_key), Some(record));
}

#[test]
fn homework_keeps_its_work_when_it_gets_a_translation() {
    let english = "# One question\n## Q0\nText.\n### First?\n- [x] Yes\n- [ ] No\n## End\nText.\n";
    let chinese =
        "# 一个问题\n## Q0\n这里是正文。\n### 对吗？\n- [x] 对\n- [ ] 错\n## 结束\n正文。\n";
    for (own, translation) in [(english, chinese), (chinese, english)] {
        let text = own.replace(
            "## Q0",
            "```zab\nensemble servers=5\nuntil quiet\n```\n## Q0",
        );
        let memory = Rc::default();
        Tab::with(course("a.md", &text), Kind::Homework, &memory).answer("q0", 0);
        let translated = homework(&text, Some(translation));
        assert_eq!(translated.titles(), ["One question", "一个问题"]);
        assert_eq!(done(&translated, &memory, None), 1);
        let mut book = Gradebook::new(translated);
        book.add("a.txt", Ok(memory.text().as_bytes()));
        assert_eq!(book.rows()[0].notes, []);
    }
}

#[test]
fn the_best_solution_of_any_tab_stays() {
    let memory = Rc::default();
    let attempts = [(&[1, 5][..], 2), (&[1], 2), (&[5], 1), (&[2, 5], 1)];
    let tabs = attempts.map(|_| Tab::open(Kind::Homework, &memory));
    for (mut tab, (crashed, best)) in tabs.into_iter().zip(attempts) {
        tab.attempt(crashed);
        tab.act(Action::Task(TaskAction::Restart));
        let text = memory.text();
        assert!(text.contains("task: solved"), "{text}");
        assert_eq!(text.matches("crash").count(), best, "{text}");
    }
}

#[test]
fn a_solved_task_on_the_screen_does_not_undo_a_new_start() {
    let memory = Rc::default();
    let mut tab = Tab::open(Kind::Progress, &memory);
    tab.attempt(&[5]);
    assert!(memory.text().contains("solved three"));
    Tab::open(Kind::Progress, &memory).start_again();
    tab.act(Action::Dismiss);
    assert_eq!(memory.text(), "zablab-progress 1\n");
}

#[test]
fn a_failed_save_is_reported_and_made_up_for_with_the_next_one() {
    for kind in KINDS {
        let memory = Rc::<Memory>::default();
        let mut tab = Tab::open(kind, &memory);
        memory.is_full.set(true);
        tab.answer("q0", 0);
        assert!(tab.is_unsaved());
        tab.answer("q1", 0);
        memory.is_full.set(false);
        Tab::open(kind, &memory).answer("q0", 1);
        tab.answer("q2", 0);
        assert!(!tab.is_unsaved());
        assert_eq!(memory.results(kind), "wrr", "{kind:?}");
    }
}

#[test]
fn the_progress_of_a_later_release_is_not_overwritten() {
    let (memory, later) = (Rc::<Memory>::default(), "zablab-progress 2\n");
    assert!(memory.write("progress", later));
    let mut tab = Tab::open(Kind::Progress, &memory);
    tab.answer("q0", 0);
    assert!(tab.is_unsaved());
    assert_eq!(memory.text(), later);
}

#[test]
fn the_notes_of_an_article_do_not_displace_the_progress_of_an_early_release() {
    let memory = Rc::new(Memory::default());
    assert!(memory.write("done.gossip", "yes"));
    assert!(memory.write("progress", "read leader-dies returned end\n"));
    let mut record = ReaderRecord::open(Some(memory.clone()), &Lab::gallery());
    assert!(record.progress().is_finished("gossip"));
    record.start_again(vec!["gossip".to_owned()]);
    let record = ReaderRecord::open(Some(memory), &Lab::gallery());
    let finished = ["gossip", "leader-dies"].map(|id| record.progress().is_finished(id));
    assert_eq!(finished, [false, true]);
}

#[test]
fn the_notes_under_both_keys_count_and_stay_until_the_record_holds_them() {
    let (memory, notes) = (
        Rc::<Memory>::default(),
        "opened three q1 1 wrong\nread three last end\n",
    );
    assert!(memory.write("progress", "zablab-progress 1\nopened three q0 0 right"));
    let mut tab = Tab::open(Kind::Progress, &memory);
    assert!(memory.write("progress-notes", notes));
    memory.is_full.set(true);
    tab.answer("q1", 1);
    assert!(memory.text().ends_with(notes));
    memory.is_full.set(false);
    tab.answer("q2", 0);
    assert_eq!(memory.results(Kind::Progress), "rwr");
    assert!(memory.is_finished());
    tab.start_again();
    assert_eq!(memory.text(), "zablab-progress 1\n");
}
