//! Tests of the move that a chapter's still picture shows.

use std::sync::Arc;

use zablab_store::base::Text;

use crate::content::lesson::{Lesson, LessonFiles, inferred, named_topic};
use crate::playing::still::Candidates;
use crate::sweep::Extent;
use crate::{Action, Handout, Lab, Library, Still, sweep};

fn lesson(heading: &str, setting: &str, question: &str) -> Arc<Lesson> {
    let lesson = format!(
        "# Title\n```zab\nensemble servers=3\nuntil quiet\nclient a server=3\nuntil quiet\n```\n\
         ## {heading}\n```lesson\n{setting}\n```\n\
         ```zab\ncrash 1 process\na create /x\nuntil quiet\nrestart 1\nuntil quiet\n```\n\
         All have /x.\n{question}"
    );
    Arc::new(
        Lesson::read(LessonFiles {
            lesson,
            translation: None,
        })
        .expect("it is valid"),
    )
}

/// The kind of the second chapter's picture, and the names of the messages in it.
fn shown(lesson: &Arc<Lesson>) -> (Still, Vec<&'static str>) {
    let mut handout = Handout::of_lesson(lesson, None).expect("it runs");
    let still = handout.chapters.remove(1).still.expect("it is a chapter");
    (
        still.kind,
        still
            .moment
            .shot
            .scene()
            .sends
            .iter()
            .map(|it| it.word)
            .collect(),
    )
}

#[test]
fn a_heading_chooses_the_move_and_a_setting_overrides_it() {
    let diff = shown(&lesson("A DIFF helps", "", ""));
    assert!(matches!(diff.0, Still::Earlier(_)) && diff.1.contains(&"diff"));
    assert_eq!(shown(&lesson("All agree", "", "")), (Still::AtRest, vec![]));
    for setting in ["picture: “Missing  write, diff”", "picture：（DIFF）"] {
        let lesson = lesson("All agree", setting, "");
        assert_eq!(shown(&lesson), diff);
        assert_eq!(Handout::picture_problems(&lesson), []);
    }
    for (setting, kind) in [
        ("picture: End", Still::AtRest),
        ("picture: last", Still::LastMove),
    ] {
        assert_eq!(shown(&lesson("A DIFF helps", setting, "")).0, kind);
    }
}

#[test]
fn a_topic_names_a_move_in_any_spelling() {
    for (message, settings) in [
        (
            "proposal",
            [
                "proposal S2 e1·2",
                "Proposal s2, 1.2",
                "PROPOSAL /x S2 E1.2",
            ],
        ),
        (
            "diff",
            ["catch-up DIFF", "Catch up diff", "catchup S1（DIFF）"],
        ),
    ] {
        for setting in settings {
            let lesson = lesson("All agree", &format!("picture: {setting}"), "");
            assert_eq!(Handout::picture_problems(&lesson), []);
            let (kind, messages) = shown(&lesson);
            assert!(
                matches!(kind, Still::Earlier(_)) && messages.contains(&message),
                "{setting}"
            );
        }
    }
}

#[test]
fn a_quote_wins_over_a_topic_and_no_other_choice_reads_a_sentence() {
    let lesson = lesson("S1 replays its log", "", "");
    let mut chapter = Handout::of_lesson(&lesson, None)
        .expect("it runs")
        .chapters
        .remove(1);
    let mut choices = |first_line: Text| {
        chapter
            .moves
            .iter_mut()
            .for_each(|it| it.line = Text::default());
        chapter.moves[0].line = first_line;
        let candidates = Candidates {
            chapter: &lesson.chapters[&chapter.id],
            question: None,
            moves: &chapter.moves,
            topics: &chapter.topics,
            end: chapter.moves.last().expect("it has moves"),
        };
        (candidates.named("replay"), candidates.best())
    };
    let replay = shown(&lesson).0;
    std::assert_matches!(replay, Still::Earlier(1..));
    assert_eq!(choices(Text::default()), (Some(replay), replay));
    for line in [
        Text::new("It replays all.", ""),
        Text::new("", "重放（replay）"),
    ] {
        assert_eq!(choices(line), (Some(Still::Earlier(0)), replay));
    }
}

#[test]
fn a_setting_without_effect_is_reported_with_its_line() {
    for (setting, question, advice) in [
        ("picture: SNAP arrives", "", "(DIFF)"),
        ("picture:", "", "No step"),
        ("picture: proposal e1·9", "", "[proposal S2 e1·2"),
        ("picture: crash S2", "", "[crash S1]"),
        (
            "picture: DIFF",
            "### Why?\n- [x] So\n- [ ] Not so\n",
            "asks about",
        ),
    ] {
        let lesson = lesson("All agree", setting, question);
        let problems = Handout::picture_problems(&lesson);
        std::assert_matches!(&problems[..], [it] if it.line == 10 && it.what.en.contains(advice));
        assert_eq!(shown(&lesson).0, Still::AtRest);
    }
}

sweep!(
    #[ignore = "slow"]
    the_stills_of_the_courses_are_those_of_the_live_stage
);
fn the_stills_of_the_courses_are_those_of_the_live_stage(extent: Extent) {
    let (library, mut topics, mut earlier) = (Library::default(), Vec::new(), 0);
    let cards = library.cards();
    for card in (cards.iter()).filter(|it| it.group.is_course() && extent.has_lesson(&it.id)) {
        let lesson = library.lesson(&card.id).expect("it is bundled");
        let handout = Handout::of_lesson(&lesson, None).expect("it runs");
        let opened = Lab::open_story(Some(&card.id));
        for chapter in &handout.chapters {
            let place = format!("{}#{}", card.id, chapter.id);
            let still = chapter.still.as_ref().expect(&place);
            let setting = lesson.article_text().picture_of(&chapter.id);
            assert_eq!(still.is_authored, setting.is_some(), "{place}");
            if let Still::Earlier(at) = still.kind {
                assert!(chapter.question.is_none(), "{place}");
                assert_eq!(still.moment.line, chapter.moves[at].line, "{place}");
                earlier += 1;
            }
            let mut live = opened.clone();
            live.dispatch(Action::Go(format!("beat:{}", chapter.id)));
            live.show_still();
            let shot = live.shot().expect(&place);
            let (live, drawn) = (shot.scene(), still.moment.shot.scene());
            assert_eq!(
                (live.steps, &live.sends),
                (drawn.steps, &drawn.sends),
                "{place}"
            );
            topics.extend(chapter.topics.iter().cloned());
        }
    }
    assert!(earlier >= extent.pick(1, 10), "{earlier}");
    for (event, _) in inferred::FLEETING {
        assert!(
            extent == Extent::Sample || topics.iter().any(|it| it.has(event)),
            "no move shows {event:?}"
        );
    }
    for topic in &topics {
        let setting = named_topic::spelled(topic);
        assert!(
            setting.is_none_or(|it| named_topic::names(&it, topic)),
            "{topic:?}"
        );
    }
}

#[test]
#[ignore = "slow"]
fn bundled_lessons_name_topics_and_quote_no_sentence() {
    let library = Library::default();
    for card in library.cards().iter() {
        let lesson = library.lesson(&card.id).expect("it is bundled");
        let settings = lesson.article_text().pictures.iter();
        for setting in settings.filter(|it| !matches!(&*it.words, "end" | "last")) {
            let handout = Handout::of_lesson(&lesson, None).expect("it runs");
            let place = format!("{}#{}", card.id, setting.chapter);
            let mut chapters = handout.chapters.iter();
            let chapter = chapters.find(|it| it.id == setting.chapter).expect(&place);
            let mut topics = chapter.topics.iter();
            let named = topics.rposition(|it| named_topic::names(&setting.words, it));
            let shown = match chapter.still.as_ref().expect(&place).kind {
                Still::Earlier(at) => at,
                _ => chapter.moves.len() - 1,
            };
            assert_eq!(named, Some(shown), "{place}");
        }
    }
}
