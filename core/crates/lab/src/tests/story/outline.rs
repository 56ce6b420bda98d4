//! Tests of the strip of phases, of stepping by phase, and of the chapters of a plain script.

use zablab_store::base::rng::{Dice, Subject};
use zablab_view::episodes::{EpisodePhase, PhaseProgress};
use zablab_view::inspect::Operation;
use zablab_view::stage::StageLayout;

use super::moves::labels;
use super::*;
use crate::content::lesson::{Lesson, LessonFiles};
use crate::{Given, PhaseAction, seeds};

const SCRIPT: &str = "until quiet\nclient a server=1\nuntil quiet\na create /x\nuntil quiet\n\
    crash 3 power\nrun 4s\na get /x\nuntil quiet\n";
const NEXT_PHASE: Action = Action::Phase(PhaseAction::Next { watch: false });
const STEP: Action = Action::Move {
    direction: Direction::Forward,
    watch: false,
};

fn script(text: &str) -> Lab {
    let mut lab = Lab::open_story(None);
    lab.dispatch(Action::Load(text.to_owned()));
    finish(&mut lab);
    lab
}

/// A paused sandbox in which the reader has just cut the leader's power.
fn failover(servers: u8) -> Lab {
    let mut lab = Lab::open_story(Some(&format!("playground-{servers}")));
    lab.dispatch(Action::StayPaused);
    act(&mut lab, crash(servers, CrashKind::Power));
    lab
}

fn act(lab: &mut Lab, command: Command) {
    let (operation, watch) = (Operation::Do(command), false);
    lab.dispatch(Action::Act { operation, watch });
}

/// The strip as text, with the current phase in brackets.
fn strip(lab: &Lab) -> String {
    let Some(strip) = lab.phase_strip() else {
        return String::new();
    };
    let mut text = format!("{}:", strip.title.en);
    for shown in strip.phases {
        let result = shown.result.map(|it| format!(" {}", it.text.en));
        let name = shown.phase.name().en + &result.unwrap_or_default();
        text += &match shown.progress {
            PhaseProgress::Current => format!(" [{name}]"),
            PhaseProgress::Passed => format!(" {name},"),
            PhaseProgress::Ahead => String::new(),
        };
    }
    text
}

fn play_phase(lab: &mut Lab, phase: EpisodePhase, watch: bool) {
    lab.dispatch(Action::Phase(PhaseAction::Play { phase, watch }));
}

fn main_button(lab: &Lab) -> Button {
    lab.buttons(&lab.story_view(), Surroundings::default()).main
}

#[test]
fn a_script_opens_after_its_set_up_and_its_main_button_goes_by_phase() {
    let mut lab = script(SCRIPT);
    let story = lab.story_view();
    let names = Vec::from_iter(story.chapters.iter().map(|it| &*it.name.en));
    assert_eq!(names, ["Start", "Write", "Failover", "Read"]);
    assert_eq!(
        (story.number, story.here, strip(&lab)),
        (1, true, String::new())
    );
    assert!(lab.frame().servers.iter().all(|it| it.leader.is_some()));
    assert!(lab.beats().is_empty() && &*lab.script() == SCRIPT);
    let mut stops = Vec::new();
    while main_button(&lab) == Button::NextPhase {
        lab.dispatch(NEXT_PHASE);
        stops.push(strip(&lab));
    }
    let (write, elected) = (
        "Write: Request, Proposal,",
        "Failover: Detection, Election S2,",
    );
    assert_eq!(
        stops,
        [
            "Write: [Request e1·2]".to_owned(),
            "Write: Request, [Proposal e1·2]".to_owned(),
            format!("{write} [Log and ACK e1·2]"),
            format!("{write} Log and ACK, [Commit e1·2]"),
            format!("{write} Log and ACK, Commit, [Reply e1·2 ✓]"),
            "Failover: [Detection]".to_owned(),
            "Failover: [Detection]".to_owned(),
            "Failover: Detection, [Election S2]".to_owned(),
            format!("{elected} [Discovery e2]"),
            format!("{elected} Discovery e2, [Synchronization DIFF]"),
            format!("{elected} Discovery e2, Synchronization DIFF, [Broadcast]"),
            "Read: [Request]".to_owned(),
            "Read: Request, [Reply]".to_owned(),
        ]
    );
    assert!(lab.story_view().consequence.is_some());
}

#[test]
fn a_slide_has_a_fragment_for_each_press_and_shows_the_same_moment() {
    let (mut pressed, mut slide) = (script(SCRIPT), script(SCRIPT));
    let fragments = slide.slide_steps(true);
    assert_eq!(fragments.len(), 14);
    for fragment in fragments {
        slide.show_slide(&fragment.at, false);
        assert_eq!(slide.position(), pressed.position());
        assert_eq!(strip(&slide), strip(&pressed));
        assert_eq!(slide.story_view().text, pressed.story_view().text);
        pressed.dispatch(NEXT_PHASE);
    }
}

#[test]
fn an_episode_or_a_phase_names_the_moment_of_its_last_move() {
    let at = |name: &str| {
        let mut lab = script(SCRIPT);
        lab.dispatch(Action::Go(name.to_owned()));
        let notice = lab.notice().map(|it| it.text.en);
        notice.unwrap_or_else(|| format!("{} | {}", strip(&lab), lab.story_view().text.en))
    };
    let found = at("Discovery");
    assert!(found.contains("[Discovery e2] | S2 offers"), "{found}");
    assert_eq!(at("phase:discovery"), found);
    assert!(at("episode:failover").contains("[Broadcast]"));
    assert!(at("reply#2").starts_with("Read: Request, [Reply]"));
    assert!(at("write#2").contains("It has: write, request, proposal"));
}

#[test]
fn every_kind_of_moment_can_be_named_in_every_view() {
    let text = "until quiet\nclient a server=1\nuntil quiet\nbeat start\na create /x\nuntil quiet\n\
        a create /y\nuntil quiet\nbeat written\ncrash 3 power\nrun 4s\nrestart 3\nrun 1s\n\
        a get /x\nuntil quiet\nbackup full from=2 as=b rate=1K\nrun 9s\nrestore b to=1,2,3\nrun 2s";
    let whole = script(text);
    let episodes = whole.run().branch().index.notes.episodes();
    let end = whole.run().branch().timeline.len();
    // Each name has the steps within which the run must stand, or none if they are the same in
    // every view.
    let fixed = [
        "beat:start",
        "beat:written",
        "commit:1.3",
        "crash:S3#1",
        "t=100",
        "5s",
    ];
    let mut names = Vec::from_iter(fixed.map(|it| (it.to_owned(), None)));
    let mut words = Vec::new();
    for episode in episodes
        .all()
        .iter()
        .filter(|it| it.begins >= episodes.set_up())
    {
        let phases = episode
            .phases()
            .map(|(from, it)| ("phase", it.word(), from));
        let own = ("episode", episode.kind.word(), episode.begins + 1);
        for (prefix, word, from) in phases.chain(episode.phases().next().map(|_| own)) {
            words.push(word);
            let nth = words.iter().filter(|it| **it == word).count();
            let until = episodes
                .all()
                .iter()
                .map(|it| it.begins)
                .find(|it| *it > from && episode.ends().is_some_and(|ends| *it > ends + 1));
            let steps = episode.begins..=until.unwrap_or(end);
            names.push((format!("{prefix}:{word}#{nth}"), Some(steps)));
        }
    }
    assert!(names.len() > 40);
    for (name, steps) in names {
        let reached = StageLayout::ALL.map(|layout| {
            let mut lab = whole.clone();
            lab.dispatch(Action::Layout(layout));
            lab.dispatch(Action::Go(name.clone()));
            assert!(
                lab.notice().is_none() && lab.shot().is_some(),
                "{name} {layout:?}"
            );
            lab.position().steps
        });
        let steps = steps.unwrap_or(reached[0]..=reached[0]);
        assert!(
            reached.iter().all(|it| steps.contains(it)),
            "{name}: {reached:?} {steps:?}"
        );
    }
}

#[test]
fn pressing_a_phase_plays_it_from_its_beginning_and_pauses_at_its_end() {
    let mut lab = failover(7);
    let mut shown = Vec::new();
    play_phase(&mut lab, EpisodePhase::Election, true);
    while lab.is_playing() {
        shown.extend(lab.player().move_line().map(|it| it.en));
        assert!(strip(&lab).contains("[Election"));
        lab.advance(600_000_000);
    }
    assert!(
        shown[0].contains("to S5: same epoch") && shown.len() >= 3,
        "{shown:#?}"
    );
    lab.dispatch(STEP);
    assert!(strip(&lab).contains("[Discovery"));
    play_phase(&mut lab, EpisodePhase::Election, false);
    assert!(lab.story_view().text.en.starts_with("S6 is elected"));
}

#[test]
fn a_crash_between_discovery_and_synchronization_begins_a_second_attempt() {
    let mut lab = failover(5);
    play_phase(&mut lab, EpisodePhase::Discovery, false);
    assert!(lab.story_view().text.en.contains("LEADERINFO"));
    act(&mut lab, crash(4, CrashKind::Process));
    assert_eq!(strip(&lab), "Failover, attempt 2: [Detection]");
    play_phase(&mut lab, EpisodePhase::Broadcast, false);
    assert!(
        strip(&lab).contains("Election S3, Discovery e3"),
        "{}",
        strip(&lab)
    );
    let listed = lab.episodes_so_far();
    let titles = Vec::from_iter(listed.iter().map(|it| &*it.title.en));
    assert_eq!(titles, ["Failover", "Failover, attempt 2"]);
    lab.dispatch(Action::Phase(PhaseAction::Show(listed[0].index)));
    assert!(lab.story_view().text.en.starts_with("S5 loses power"));
}

#[test]
fn a_phase_that_the_run_does_not_reach_is_refused_in_words() {
    let mut lab = failover(3);
    act(&mut lab, crash(2, CrashKind::Power));
    let before = lab.position();
    play_phase(&mut lab, EpisodePhase::Discovery, false);
    assert_eq!(lab.position(), before);
    assert!(
        lab.notice()
            .is_some_and(|it| it.text.en.contains("“Discovery”"))
    );
}

#[test]
fn pipelined_writes_share_a_strip_and_the_clicker_follows_the_oldest() {
    let mut lab = script(
        "until quiet\nclient a server=1\nclient b server=3\nuntil quiet\n\
         b create /x\nrun 3ms\na create /y\nuntil quiet",
    );
    let mut stops = Vec::new();
    while main_button(&lab) == Button::NextPhase {
        lab.dispatch(NEXT_PHASE);
        stops.push(strip(&lab));
    }
    assert!(
        stops.last().is_some_and(|it| it.starts_with("2 writes")),
        "{stops:#?}"
    );
    assert!(
        stops
            .iter()
            .any(|it| it.contains("e1·3") && it.contains("e1·4")),
        "{stops:#?}"
    );
    assert!((6..=9).contains(&stops.len()), "{stops:#?}");
}

#[test]
fn stepping_by_phase_by_move_and_to_the_result_reach_the_same_run() {
    for seed in seeds::or_fresh(0..8) {
        let mut dice = Dice::new(seed, Subject::Generator);
        let servers = *dice.pick(&[3, 5, 7]);
        let mut lab = failover(servers);
        for _ in 0..dice.below(20) {
            lab.dispatch(STEP);
        }
        let server = *dice.pick(&[1, servers - 1]);
        act(
            &mut lab,
            crash(server, *dice.pick(&[CrashKind::Power, CrashKind::Process])),
        );
        let end = |action: Action| {
            let (mut lab, mut presses) = (lab.clone(), 0);
            while !lab.run().is_at_head() {
                lab.dispatch(action.clone());
                presses += 1;
                assert!(presses < 300, "seed {seed}");
            }
            (lab.frame().digest.clone(), lab.story_view().consequence)
        };
        let by_move = end(STEP);
        assert!(by_move.1.is_some(), "seed {seed}");
        assert_eq!(end(NEXT_PHASE), by_move, "seed {seed}");
        assert_eq!(end(Action::NextChapter), by_move, "seed {seed}");
    }
}

#[test]
fn a_lesson_has_the_strip_only_step_by_step_and_never_on_the_way_to_an_open_question() {
    let (mut with_strip, mut before_questions) = (0, 0);
    for id in ["leader-dies", "two-leaders", "election", "catching-up"] {
        let mut lab = Lab::open_story(Some(id));
        let mut played = lab.clone();
        played.dispatch(Action::Next { watch: true });
        assert_eq!(
            (strip(&lab), strip(&played)),
            (String::new(), String::new())
        );
        let mut has_shown = false;
        while !lab.story_view().is_at_last_chapter() {
            if lab.story_view().has_open_question() {
                assert!(!has_shown && lab.phase_strip().is_none(), "{id}");
                before_questions += 1;
                lab.dispatch(Action::Give(Given::Skipped));
            }
            has_shown &= !lab.story_view().here;
            lab.dispatch(Action::StayPaused);
            lab.dispatch(STEP);
            has_shown |= lab.phase_strip().is_some();
            with_strip += usize::from(lab.phase_strip().is_some());
        }
    }
    assert!(with_strip > 10 && before_questions > 3);
}

#[test]
fn an_elected_server_shows_the_quorum_that_it_counted_and_names_its_snapshot() {
    for seed in seeds::or_fresh(1..=12) {
        let mut lab = script(&format!(
            "ensemble servers=5 seed={seed}\nuntil quiet\nclient a server=1\nuntil quiet\n\
             crash 5 process\nrun 1s"
        ));
        lab.dispatch(Action::Go("election".to_owned()));
        while !lab.story_view().text.en.contains("is elected") {
            let (direction, watch) = (Direction::Back, false);
            lab.dispatch(Action::Move { direction, watch });
        }
        assert!(
            lab.story_view()
                .text
                .en
                .ends_with("first writes a snapshot.")
        );
        let all = labels(&lab);
        let counts = all
            .iter()
            .filter_map(|it| it.split_once(" of 5")?.0.parse().ok());
        let counts: Vec<usize> = counts.collect();
        assert!(
            !counts.is_empty() && counts.iter().all(|it| *it >= 3),
            "seed {seed}: {all:?}"
        );
    }
}

#[test]
fn what_follows_the_last_beat_gets_a_chapter_even_in_the_middle_of_a_write() {
    let lab = script(
        "until quiet\nclient a server=1\nuntil quiet\na create /p\nbeat sent\n\
         crash 3 power\nrun 4s",
    );
    let chapters = lab.story_view().chapters;
    let names = Vec::from_iter(chapters.iter().map(|it| &*it.name.en));
    assert_eq!(names, ["sent", "Failover"]);
}

#[test]
fn a_chart_of_a_script_begins_after_its_set_up_and_not_at_its_last_chapter() {
    let mut lab = script(SCRIPT);
    lab.dispatch(Action::Seek(u64::MAX));
    let moves = lab.moves_since(None).expect("few enough moves");
    assert!(
        moves[0].line.en.contains("sends create /x"),
        "{}",
        moves[0].line.en
    );
}

#[test]
fn a_chapter_folds_a_repeated_write_unless_its_teacher_has_chosen_a_picture() {
    let moves = |setting: &str| {
        let lesson = format!(
            "# T\n```zab\nuntil quiet\nclient a server=3\nuntil quiet\n```\n## Two\n{setting}\n\
             ```zab\na create /x\nuntil quiet\na create /y\nuntil quiet\n```\nBoth are there.\n"
        );
        let translation = None;
        let lesson = Lesson::read(LessonFiles {
            lesson,
            translation,
        })
        .expect("it is valid");
        let mut lab = Lab::open_lesson(Arc::new(lesson)).expect("it runs");
        let mut lines = Vec::new();
        while !lab.story_view().is_at_last_chapter() {
            lab.dispatch(STEP);
            lines.push(lab.shot().expect("a stage").line.en.clone());
        }
        lines.iter().any(|it| it.starts_with("An fsync puts e1·3"))
    };
    assert!(!moves(""));
    assert!(moves("```lesson\npicture: fsync e1·3\n```"));
}
