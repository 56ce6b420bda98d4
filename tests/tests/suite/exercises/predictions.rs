//! The experiments of the bundled lessons: their texts agree with their runs, and their predictions
//! count nowhere.

use std::sync::Arc;

use zablab_core::lab::course::{Course, CourseFiles, UnitRecord, without_waiting};
use zablab_core::lab::homework::{Assignment, Homework, Student};
use zablab_core::lab::lesson::{Lesson, LessonFiles};
use zablab_core::lab::scenarios::{SCENARIOS, Scenario};
use zablab_core::lab::{Action, Given, Handout, Lab, Question};
use zablab_lab::experiment::Sweep;
use zablab_lab::progress::Progress;
use zablab_lab::search::Index;
use zablab_view::experiment::Results;

const LESSONS: [&str; 5] = [
    "pipeline",
    "voters-and-observers",
    "where-a-write-lives",
    "backup-policy",
    "paused-leader",
];
const CHAPTER: &str = "experiment";

fn bundled(id: &str) -> Arc<Lesson> {
    Arc::new(Scenario::find(id).expect("it is bundled").lesson())
}

fn at_prediction(id: &str) -> Lab {
    let mut lab = Lab::open_story(Some(id));
    lab.dispatch(Action::Go(format!("beat:{CHAPTER}")));
    assert!(lab.is_asking(), "{id}");
    lab
}

/// A bundled experiment after all its runs, with the question that predicts it.
struct Predicted {
    results: Results,
    question: Question,
}

impl Predicted {
    /// The prediction must be about the last value, which is hidden while the question is open.
    fn of(id: &str) -> Self {
        let block = bundled(id).experiment_at(CHAPTER).cloned();
        let experiment = block.and_then(|it| it.experiment()).expect("it is valid");
        let results = Sweep::finished(experiment).results().clone();
        assert_eq!(results.remarks(), [], "{id}");
        assert!(results.own.expect("the script has one") + 1 < results.values.len());
        let question = at_prediction(id).story_view().question.expect("it asks");
        Self { results, question }
    }

    fn index(&self, value: &str) -> usize {
        let mut values = self.results.values.iter();
        values.position(|it| it == value).expect(value)
    }

    fn mean(&self, value: &str, measure: usize) -> f64 {
        self.results.mean(self.index(value), measure).expect(value)
    }

    fn range(&self, value: &str, measure: usize) -> (f64, f64) {
        self.results.range(self.index(value), measure).expect(value)
    }

    /// Asserts the right answer, and that the summary has exactly these numbers in both languages.
    #[track_caller]
    fn assert_says(&self, right: &str, numbers: &[String]) {
        let answer = self.question.answers.iter().find(|it| it.right);
        assert_eq!(answer.map(|it| &*it.text.en), Some(right));
        for summary in [&self.question.head.en, &self.question.head.zh] {
            assert_eq!(numbers_in(summary), numbers, "{summary}");
        }
    }
}

fn numbers_in(text: &str) -> Vec<&str> {
    let words = text.split(|it: char| !it.is_ascii_digit() && it != '.');
    let numbers = words.map(|it| it.trim_matches('.'));
    numbers.filter(|it| !it.is_empty()).collect()
}

#[test]
fn sixteen_times_the_load_adds_a_few_milliseconds() {
    let it = Predicted::of("pipeline");
    let (light, heavy) = (it.mean("100", 1), it.mean("1600", 1));
    assert!((2.0..8.0).contains(&(heavy - light)), "{light} {heavy}");
    // One fsync of 10 ms for each of 100 writes a second leaves the disk no idle time.
    assert_eq!(it.mean("100", 0), 1.0);
    for stem in [&it.question.stem.en, &it.question.stem.zh] {
        assert_eq!(numbers_in(stem)[0], format!("{light:.0}"));
    }
    let batch = 1.0 / it.mean("1600", 0);
    let numbers = [format!("{heavy:.0}"), format!("{batch:.0}")];
    it.assert_says("A few milliseconds longer", &numbers);
}

#[test]
fn a_restart_replays_anything_up_to_snap_count() {
    let it = Predicted::of("where-a-write-lives");
    let (least, most) = it.range("200", 0);
    assert!(
        least < 30.0 && (170.0..210.0).contains(&most),
        "{least} {most}"
    );
    assert!(it.mean("200", 1) < it.mean("50", 1) && it.mean("200", 0) > it.mean("50", 0));
    // No run has failed, so this line held in all of them.
    let lesson = bundled("where-a-write-lives");
    assert!(
        lesson
            .experiments()
            .all(|it| it.script.contains("\nexpect lost none"))
    );
    let numbers = [format!("{:.0}", it.mean("200", 0))];
    it.assert_says("Anything up to about 200", &numbers);
}

#[test]
fn a_longer_timeout_ends_the_false_alarms_and_doubles_the_outage() {
    let it = Predicted::of("paused-leader");
    let (short, long) = (it.mean("4", 0), it.mean("12", 0));
    assert!((1.8..2.3).contains(&(long / short)), "{short} {long}");
    assert!(it.mean("4", 1) > 0.5 && it.mean("12", 1) == 0.0);
    let numbers = [format!("{short:.1}"), format!("{long:.1}")];
    it.assert_says("It about doubles", &numbers);
}

#[test]
fn half_the_writes_of_an_interval_are_lost_on_average() {
    let it = Predicted::of("backup-policy");
    let (mean, (least, most)) = (it.mean("12s", 0), it.range("12s", 0));
    assert!((0.4..0.6).contains(&(mean / 48.0)), "{mean}");
    assert!(
        least < 8.0 && (40.0..=50.0).contains(&most),
        "{least} {most}"
    );
    let numbers = [format!("{mean:.0}"), format!("{most:.0}")];
    it.assert_says("About half of them", &numbers);
}

#[test]
fn each_follower_adds_three_messages() {
    let it = Predicted::of("voters-and-observers");
    for voters in [3, 5, 7, 9] {
        let messages = f64::from(3 * (voters - 1) + 1);
        assert_eq!(it.range(&voters.to_string(), 0), (messages, messages));
    }
    let messages = format!("{:.0}", it.mean("9", 0));
    it.assert_says(&messages, std::slice::from_ref(&messages));
}

/// The lesson as it was before it had an experiment.
fn without_experiment(lesson: &Lesson) -> Arc<Lesson> {
    let without = |text: &str| {
        let chapters = text.split("\n## ");
        let kept = chapters.filter(|it| !it.contains("\n```experiment"));
        kept.collect::<Vec<_>>().join("\n## ")
    };
    let files = LessonFiles {
        lesson: without(&lesson.files().lesson),
        translation: lesson.files().translation.as_deref().map(without),
    };
    Arc::new(Lesson::read(files).expect("it is valid"))
}

/// Naming the variant saves the search for all of them.
fn homework(lesson: &Arc<Lesson>) -> Homework {
    let homework = Homework::from_fragment("homework=123-7", lesson).and_then(Result::ok);
    homework.expect("it has three voters")
}

#[test]
fn an_experiment_changes_neither_homework_nor_the_letters_of_answers() {
    for id in LESSONS {
        let lesson = bundled(id);
        let [now, before] = [&lesson, &without_experiment(&lesson)].map(|lesson| {
            let homework = homework(lesson);
            let questions = homework.questions().into_iter();
            let asked =
                Vec::from_iter(questions.map(|it| (it.at.clone(), lesson.answer_order(it))));
            (homework.version(), homework.points_max(), asked)
        });
        assert_eq!(now, before, "{id}");
    }
}

#[test]
fn a_link_to_a_step_or_a_chapter_lands_where_it_did_without_the_experiment() {
    for id in LESSONS {
        let lesson = bundled(id);
        let open = |lesson| Lab::open_lesson(lesson).expect("it runs");
        let labs = [open(without_experiment(&lesson)), open(lesson)];
        let reached = |lab: &Lab, place: &str| {
            let mut lab = lab.clone();
            lab.dispatch(Action::Go(place.to_owned()));
            (lab.transport().step, lab.reached_chapter().map(|it| it.1))
        };
        for chapter in Handout::of(&labs[0], false).chapters {
            let by_name = format!("beat:{}", chapter.id);
            let by_step = format!("t={}", reached(&labs[0], &by_name).0);
            for place in [by_name, by_step] {
                assert_eq!(
                    reached(&labs[1], &place),
                    reached(&labs[0], &place),
                    "{id} {place}"
                );
            }
        }
    }
}

#[test]
fn a_prediction_is_in_no_result_and_no_record() {
    for id in LESSONS {
        let (lesson, mut lab) = (bundled(id), at_prediction(id));
        let graded = homework(&lesson).questions().len();
        assert_eq!(lab.story_view().questions, graded, "{id}");
        assert!(!lab.has_unanswered_question() && !Handout::of(&lab, true).awaits_answer);
        lab.dispatch(Action::Give(Given::Answer(0)));
        assert!(lab.story_view().answer.is_some(), "{id}");
        assert_eq!(
            (lab.results().len(), lab.chosen_answers()),
            (graded, vec![])
        );

        let mut progress = Progress::default();
        progress.answer(&lesson, CHAPTER, Given::Skipped);
        assert_eq!(progress, Progress::default(), "{id}");

        let mut files = CourseFiles::default();
        files.unit.lesson = format!("# Week\n\n1. [A](?s={id})\n");
        let reading = without_waiting(Course::read(files.unit.clone(), &files, None));
        let unit = reading.and_then(|it| it.course).expect("it opens");
        assert_eq!(
            UnitRecord::read(&unit, "").score().questions,
            graded,
            "{id}"
        );
    }
}

#[test]
fn homework_opens_again_at_a_chapter_after_a_prediction() {
    let student = || Student::named("Amara Okafor").expect("it is a name");
    let homework = homework(&bundled("paused-leader"));
    let work = Assignment::begin(&homework, student(), "").expect("it begins");
    let mut lab = Lab::open_story(Some("paused-leader"));
    work.open(0, None, &mut lab);
    lab.dispatch(Action::Go(format!("beat:{CHAPTER}")));
    let work = work.after(&lab).expect("the graded question was skipped");
    assert!(work.progress().is_complete());
    lab.dispatch(Action::Give(Given::Answer(0)));
    assert_eq!(work.after(&lab), None);
    for (chapter, is_asking) in [("end", false), (CHAPTER, true)] {
        work.open(0, Some(chapter), &mut lab);
        let reached = lab.reached_chapter().expect("it is a lesson").1;
        assert_eq!((&*reached, lab.is_asking()), (chapter, is_asking));
    }
}

#[test]
fn the_cards_list_every_experiment_and_the_search_finds_it_by_its_title() {
    let cards = Lab::gallery();
    let listed = Vec::from_iter(cards.iter().filter(|it| it.experiment.is_some()));
    assert!(listed.iter().map(|it| &it.id).eq(LESSONS), "{listed:?}");
    let has_block = |it: &&Scenario| it.lesson().experiments().next().is_some();
    assert_eq!(SCENARIOS.iter().filter(has_block).count(), LESSONS.len());
    let entry = |scenario: &Scenario| {
        let LessonFiles {
            lesson,
            translation,
        } = scenario.lesson().files().clone();
        format!(
            "\u{c}{}\n\u{c}{lesson}\u{c}{}",
            scenario.id,
            translation.unwrap_or_default()
        )
    };
    let index = Index::new(&String::from_iter(SCENARIOS.iter().map(entry)));
    for card in listed {
        let (listed, lesson) = (
            card.experiment.as_ref().expect("it has one"),
            bundled(&card.id),
        );
        let block = lesson.experiment_at(&listed.chapter).expect("it is there");
        let measures =
            [listed.read(), block.experiment()].map(|it| it.map(|it| it.measures().to_vec()));
        assert!(measures[0].is_some() && measures[0] == measures[1]);
        for title in [&listed.title.en, &listed.title.zh] {
            let found = index.find(title);
            assert!(
                found.hits.iter().take(3).any(|it| it.id == card.id),
                "{title}"
            );
        }
    }
}
