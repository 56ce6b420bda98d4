//! Tests of what leaves the screen: handouts and saved figures.

use std::sync::Arc;

use zablab_core::base::{Lang, Text};
use zablab_core::lab::course::{Course, CourseFiles, UnitRecord, without_waiting};
use zablab_core::lab::practice::{Case, PracticeKind};
use zablab_core::lab::{Action, Given, Handout, Lab};
use zablab_core::scenario::generate::{self, Class};
use zablab_core::view::figure::{Figure, FigureMoment, Style};
use zablab_core::view::stage::{Overlay, Stage, Story};
use zablab_core::view::writes::Notes;
use zablab_core::world::End;
use zablab_tests::{Extent, seeds, sweep};

/// Two questions at one moment, a chapter that answers them, and a task.
const HOMEWORK: &str = include_str!("../../../../static/examples/homework.md");
const CHINESE_HOMEWORK: &str = include_str!("../../../../static/examples/homework.zh-CN.md");

/// Reads a lesson to its end. At each question, the scored handout must have exactly the chapters that were on the screen, and
/// no figure may show a later step.
fn assert_paper_follows_screen(mut lab: Lab, name: &str) {
    let whole = Handout::of(&lab, false);
    assert_eq!(whole.chapters.len(), lab.story_view().chapters.len());
    assert_eq!(whole.task.as_deref(), lab.lesson().and_then(|it| it.task()));
    let mut scored = Handout::of(&lab, true);
    for (at, part) in whole.chapters.iter().enumerate() {
        let story = lab.story_view();
        assert_eq!(
            (story.number, &story.prose),
            (at + 1, &part.prose),
            "{name}"
        );
        if lab.is_asking() {
            assert_eq!(part.question, story.question, "{name}");
            assert_eq!(scored.chapters.len(), at + 1, "{name}");
            assert!(scored.awaits_answer && scored.task.is_none() && scored.ending.is_none());
            let printed = scored.chapters.into_iter().map(|it| it.moment);
            let saved = lab.recent_moves().moves;
            for moment in printed.chain(saved).chain([lab.present_moment()]) {
                assert!(moment.shot.scene().steps <= lab.transport().step, "{name}");
            }
            lab.dispatch(Action::Give([Given::Answer(0), Given::Skipped][at % 2]));
            scored = Handout::of(&lab, true);
        }
        lab.dispatch(Action::NextChapter);
    }
    assert!(!scored.awaits_answer && scored.task == whole.task, "{name}");
    assert_eq!(scored.chapters.len(), whole.chapters.len(), "{name}");
}

sweep!(
    #[ignore = "slow"]
    paper_shows_no_more_of_a_scored_lesson_than_the_screen
);
fn paper_shows_no_more_of_a_scored_lesson_than_the_screen(extent: Extent) {
    for id in extent.lessons().map(|it| it.id) {
        let lab = Lab::open_story(Some(id));
        if lab.story_view().questions > 0 {
            assert_paper_follows_screen(lab, id);
        }
    }
    for kind in PracticeKind::ALL {
        for seed in seeds::or_fresh(0..extent.pick(1, 6)) {
            let case = Case::new(kind, 1 + (seed % 3) as u8, seed);
            let lab = Lab::open_lesson(Arc::new(case.lesson())).expect("it runs");
            assert_paper_follows_screen(lab, &case.to_string());
        }
    }
}

#[test]
fn each_lesson_of_a_unit_is_printed_as_far_as_it_is_answered() {
    assert_unit_is_printed_as_far_as_it_is_answered(HOMEWORK);
    assert_unit_is_printed_as_far_as_it_is_answered(CHINESE_HOMEWORK);
}

fn assert_unit_is_printed_as_far_as_it_is_answered(homework: &str) {
    let mut files = CourseFiles::default();
    files.unit.lesson = "# Week\n\n1. [A](a.md)\n2. [B](?s=leader-dies)\n".to_owned();
    files.lessons.insert("a.md".to_owned(), homework.to_owned());
    let reading = without_waiting(Course::read(files.unit.clone(), &files, None));
    let course = reading.and_then(|it| it.course).expect("it opens");
    let lengths = |record: Option<&UnitRecord>| -> Vec<usize> {
        let handouts = course.handouts(record).into_iter().flatten();
        handouts.map(|it| it.chapters.len()).collect()
    };
    let mut record = UnitRecord::read(&course, "");
    let mut lab = Lab::open_lesson(Arc::clone(&course.parts[0].lesson)).expect("it runs");
    assert_paper_follows_screen(lab.clone(), "homework");
    assert_eq!(lengths(None), [4, 6]);
    for chapters in 2..=4 {
        assert_eq!(lengths(Some(&record)), [chapters, 3]);
        lab.dispatch(Action::NextChapter);
        lab.dispatch(Action::Give(Given::Answer(0)));
        record.note(&course, &lab);
    }
    lab.dispatch(Action::FreePlay);
    let in_task = Handout::of(&lab, true);
    assert!(lab.task().is_some() && in_task.task.is_some());
    assert_eq!(in_task.chapters.len(), 4);
}

/// The arrows of a chart, each as the x of its start, its y, and the x at which its head begins. An arrow starts with a dot.
fn arrows(svg: &str) -> Vec<[f32; 3]> {
    let chart = svg.split("<svg y=").next().unwrap_or_default();
    let arrow = |after_dot: &str| {
        let path = after_dot.split_once("d=\"M")?.1;
        let mut numbers = path.split([' ', 'L']).map_while(|it| it.parse().ok());
        Some([numbers.next()?, numbers.next()?, numbers.next()?])
    };
    let dots = chart.split(r#"rx="4.5" ry="4.5""#).skip(1);
    dots.map(|it| arrow(it).expect("a line follows")).collect()
}

fn lifeline(svg: &str, end: End) -> Option<f32> {
    let End::Server(id) = end else {
        return None;
    };
    let name = svg.split_once(&format!(">{id}</text>"))?.0;
    name.rsplit_once(" x=\"")?.1.split('"').next()?.parse().ok()
}

sweep!(in_a_chart_of_a_random_run_each_message_has_its_own_arrow);
fn in_a_chart_of_a_random_run_each_message_has_its_own_arrow(extent: Extent) {
    let mut figure = Figure::new(Text::default(), Lang::En, Style::of(""));
    figure.has_caption = false;
    let mut broadcasts = 0;
    for seed in seeds::or_fresh(1..=extent.seeds(12)) {
        let (runner, _) = generate::play(seed, [Class::A, Class::B][seed as usize % 2]);
        let (run, story) = (runner.timeline(), Story::default());
        let stage = Stage::of(run, &Notes::of(run), 0..run.len(), &[], story);
        for nth in 1..=stage.moves().len() {
            let moments = [FigureMoment {
                shot: Arc::new(stage.shot(nth, Overlay::default())),
                beside: None,
                line: Text::default(),
                text: Text::default(),
                hold_ms: 0,
            }];
            let svg = figure.chart(&moments).expect("there is a move").text;
            let (mut arrows, place) = (arrows(&svg), format!("seed {seed}, move {nth}"));
            assert!(arrows.is_sorted_by(|a, b| a[1] + 20.0 < b[1]), "{place}");
            let sends = moments[0].shot.scene().sends.iter();
            let sends: Vec<_> = sends.filter(|it| !it.is_earlier).collect();
            assert!(arrows.len() >= sends.len(), "{place}");
            for send in &sends {
                if let [Some(from), Some(to)] = [send.from, send.to].map(|it| lifeline(&svg, it)) {
                    let joins = |it: &[f32; 3]| (it[0] - from).abs() + (it[2] - to).abs() < 13.0;
                    let own = arrows.iter().position(joins);
                    arrows.remove(own.unwrap_or_else(|| panic!("{place}: {send:?}")));
                }
            }
            broadcasts += usize::from(sends.windows(2).any(|it| it[0].from == it[1].from));
        }
    }
    assert!(broadcasts > 5, "{broadcasts}");
}
