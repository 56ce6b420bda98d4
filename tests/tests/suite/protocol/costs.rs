//! Counts messages and fsyncs in the run of the lesson on voters and observers, and compares them with its texts.

use std::sync::Arc;

use zablab_core::history::Timeline;
use zablab_core::lab::scenarios::Scenario;
use zablab_core::scenario::{Options, Progress, Runner, parse};
use zablab_core::world::{Cause, End, Outcome, Step};

/// The kinds of the messages that a step sends to other servers, without heartbeats.
fn sent(step: &Step) -> impl Iterator<Item = &'static str> {
    let all = step.outcomes.iter().filter_map(|outcome| match outcome {
        Outcome::Sent(it) if matches!((it.from, it.to), (End::Server(_), End::Server(_))) => {
            Some(it.payload.word())
        }
        _ => None,
    });
    all.filter(|it| !it.starts_with("ping"))
}

/// The messages and fsyncs between two chapters, and the number of disks that the leader had heard of when it committed.
fn cost(timeline: &Timeline, chapters: [&str; 2]) -> [usize; 3] {
    let [from, to] = chapters.map(|name| {
        let mut beats = timeline.recording().beats.iter();
        beats.find(|it| it.name == name).expect(name).at_step
    });
    let steps = timeline.steps(from..to);
    let is_fsync = |it: &&Step| matches!(it.cause, Cause::Synced { .. });
    let is_ack =
        |it: &&Step| matches!(&it.cause, Cause::Delivered(it) if it.payload.word() == "ack");
    let commit = steps
        .iter()
        .position(|it| sent(it).any(|it| it == "commit"));
    let awaited = commit.map_or(0, |at| {
        let of_leader = steps[..=at].iter().filter(|it| it.actor == steps[at].actor);
        of_leader.filter(|it| is_fsync(it) || is_ack(it)).count()
    });
    [
        steps.iter().flat_map(sent).count(),
        steps.iter().filter(is_fsync).count(),
        awaited,
    ]
}

#[test]
fn the_lesson_on_observers_states_the_counts_of_its_run() {
    let scenario = Scenario::find("voters-and-observers").expect("it is bundled");
    let (lesson, chapters) = (scenario.lesson(), scenario.beats());
    for profile in ["zablab", "3.9.4"] {
        let script = lesson
            .script()
            .replace("ensemble ", &format!("ensemble profile={profile} "));
        let mut runner = Runner::new(
            Arc::new(parse(&script).expect("it is a script")),
            Options::default(),
        );
        assert_eq!(runner.finish_with(&mut ()), Progress::Finished);
        let [_, three, observed, five] = [
            ("informed", "read", "read"),
            ("ready", "three", "three"),
            ("joined", "informed", "informed"),
            ("promoted", "five", "waiting"),
        ]
        .map(|(from, to, stated_at)| {
            let cost @ [messages, fsyncs, _] = cost(runner.timeline(), [from, to]);
            let text = &chapters[stated_at].caption;
            for (text, count) in [
                (&text.en, format!(" {messages} messages")),
                (&text.en, format!(" {fsyncs} fsyncs")),
                (&text.zh, format!(" {messages} 条消息、{fsyncs} 次 fsync")),
            ] {
                assert!(text.contains(&count), "{profile}:{count}, but {text}");
            }
            cost
        });
        let files = lesson.files();
        for file in files.translation.iter().chain([&files.lesson]) {
            let rows: Vec<&str> = file
                .lines()
                .filter(|it| it.starts_with('|'))
                .skip(2)
                .collect();
            assert_eq!(rows.len(), 3);
            for (at, row) in rows.into_iter().enumerate() {
                let counts = format!("| {} | {} | {} |", three[at], observed[at], five[at]);
                assert!(row.ends_with(&counts), "{profile}: {counts}, but {row}");
            }
        }
    }
}
