//! Tests of what leaves the screen: handouts and saved figures.

use std::sync::Arc;

use zablab_core::base::{Lang, Text};
use zablab_core::lab::course::{Course, CourseFiles, UnitRecord, without_waiting};
use zablab_core::lab::practice::{Case, PracticeKind};
use zablab_core::lab::{Action, Given, Handout, Lab};
use zablab_core::scenario::generate::{self, Class};
use zablab_core::view::figure::{Figure, FigureMoment, Style};
use zablab_core::view::moves::MoveKind;
use zablab_core::view::stage::{
    Animation, DeliveryState, Overlay, Stage, StageLayout, Story, SvgGroup,
};
use zablab_core::view::writes::Notes;
use zablab_tests::{Extent, seeds, sweep};

use super::stage_wires::attribute;

/// Two questions at one moment, a chapter that answers them, and a task.
const HOMEWORK: &str = include_str!("../../../../static/examples/homework.md");
const CHINESE_HOMEWORK: &str = include_str!("../../../../static/examples/homework.zh-CN.md");

/// Reads a lesson to its end. At each graded question, the scored handout must have exactly the
/// chapters that were on the screen, and no figure may show a later step.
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
        if story.question.as_ref().is_some_and(|it| !it.is_graded) {
            // A prediction counts for no score, so it holds back nothing.
            assert_eq!(part.question, story.question, "{name}");
            assert!(scored.chapters.len() > at + 1, "{name}");
            lab.dispatch(Action::Give(Given::Answer(0)));
        } else if lab.is_asking() {
            assert_eq!(part.question, story.question, "{name}");
            assert_eq!(scored.chapters.len(), at + 1, "{name}");
            assert!(scored.awaits_answer && scored.task.is_none() && scored.ending.is_none());
            let printed = scored.chapters.into_iter().map(|it| it.moment);
            let saved = [lab.recent_moves(), lab.charted().recent_moves()];
            let saved = saved.into_iter().flat_map(|it| it.moves);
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

/// The text of an SVG file, without its title and description, and without spaces.
fn letters(svg: &str) -> String {
    let body = svg.split_once("</desc>").map_or("", |it| it.1);
    let texts = body.split('<').filter_map(|it| it.split_once('>'));
    texts.flat_map(|it| it.1.split_whitespace()).collect()
}

/// The first path of each arrow in a chart, with the id of its message.
fn arrows(rows: &[Animation]) -> Vec<(u64, String)> {
    let groups = rows.iter().flat_map(|it| it.at(u32::MAX).groups);
    let messages = groups.filter(|it| attribute(it, "data-kind") == Some("message"));
    let arrow = |it: SvgGroup| {
        let path = it.content.split(" d=\"").nth(1)?.split('"').next()?;
        Some((attribute(&it, "data-id")?.parse().ok()?, path.to_owned()))
    };
    messages.map(|it| arrow(it).expect("an arrow")).collect()
}

sweep!(in_a_saved_chart_of_a_random_run_each_message_has_its_own_arrow);
fn in_a_saved_chart_of_a_random_run_each_message_has_its_own_arrow(extent: Extent) {
    let figure = Figure::new(Text::default(), Lang::En, Style::of(""));
    let (mut messages, mut wrapped) = (0, 0);
    for seed in seeds::or_fresh(1..=extent.seeds(12)) {
        let (runner, _) = generate::play(seed, [Class::A, Class::B][seed as usize % 2]);
        let (run, mut story) = (runner.timeline(), Story::default());
        story.layouts.rest = StageLayout::Messages;
        let stage = Stage::of(run, &Notes::of(run), 0..run.len(), &[], story);
        let moment = |nth| FigureMoment {
            shot: Arc::new(stage.shot(nth, Overlay::default())),
            beside: None,
            line: Text::default(),
            text: Text::default(),
            hold_ms: 0,
        };
        let all = Vec::from_iter((1..=stage.moves().len()).map(moment));
        for (nth, moments) in all.chunks(20).enumerate() {
            let svg = figure.chart(moments).expect("there are moves").text;
            let (last, place) = (moments.len() - 1, format!("seed {seed}, part {nth}"));
            let rows = (moments[last].shot).chart_rows(moments.len(), 1_220, Lang::En);
            let arrows = arrows(&rows);
            assert!(arrows.iter().all(|it| svg.contains(&it.1)), "{place}");
            for (moment, shown) in moments.iter().zip(&stage.moves()[nth * 20..]) {
                // The chart chooses among the votes, and shortens what a move sums up.
                let sends = moment.shot.scene().sends.iter().filter(|it| {
                    it.course == DeliveryState::Arrives
                        && it.word != "notification"
                        && shown.kind == MoveKind::Plain
                });
                for send in sends {
                    let is_drawn = arrows.iter().any(|it| it.0 == send.id);
                    assert!(is_drawn, "{place}: {} {send:?}", shown.line.en);
                    messages += 1;
                }
            }
            wrapped += usize::from(rows.len() > 1);
        }
    }
    assert!(messages > 20 && wrapped > 0, "{messages} {wrapped}");
}

#[test]
fn a_chart_that_reaches_beyond_the_moves_at_hand_still_draws_every_one() {
    let writes = (0..30).map(|nth| format!("a create /n{nth}\nuntil quiet\na get /n{nth}\n"));
    let writes = String::from_iter(writes.map(|it| it + "until quiet\n"));
    let script = format!("zablab 1\nuntil quiet\nclient a server=3\nuntil quiet\n{writes}");
    let mut lab = Lab::new(&script).expect("it runs");
    lab.dispatch(Action::Seek(u64::MAX));
    let moves = lab.charted().recent_moves().moves;
    let mut figure = Figure::new(Text::default(), Lang::En, Style::of(""));
    figure.has_caption = false;
    let drawn = letters(&figure.chart(&moves).expect("there are moves").text);
    let paths = Vec::from_iter((10..30).map(|nth| format!("/n{nth}")));
    let is_told = |path: &&String| moves.iter().any(|it| it.line.en.contains(*path));
    let told = Vec::from_iter(paths.iter().filter(is_told));
    let newest = &moves.last().expect("there are moves").shot;
    let rows = newest.chart_rows(moves.len(), 1_220, Lang::En);
    let mut at_hand = rows.iter().flat_map(Animation::labels);
    assert!(at_hand.all(|it| !it.text.contains(told[0])), "{told:?}");
    assert!(told.iter().all(|it| drawn.contains(*it)), "{drawn}");
}
