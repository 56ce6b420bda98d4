//! Checks that the stage draws what a lesson is about: snapshots, recoveries, backups, sessions and the cause of a loss.

use zablab_core::base::Lang;
use zablab_core::lab::lesson::{Lesson, LessonFiles};
use zablab_core::lab::{Action, Lab};
use zablab_core::view::Target;
use zablab_core::view::figure::{Figure, Style};
use zablab_core::view::stage::{Shot, StageLayout, SvgGroup};

/// The last frame of the animation of one move, with its caption.
pub(super) struct Seen {
    pub(super) line: String,
    groups: Vec<SvgGroup>,
    pub(super) is_asking: bool,
}

impl Seen {
    pub(super) fn of(shot: &Shot, (width, height): (u32, u32)) -> Self {
        Self {
            line: shot.line.en.clone(),
            groups: shot.animation(width, height, Lang::En).at(u32::MAX).groups,
            is_asking: false,
        }
    }

    fn marks(&self, kind: &str) -> impl Iterator<Item = &SvgGroup> {
        let groups = self.groups.iter();
        groups.filter(move |it| attribute(it, "data-kind") == kind)
    }

    /// The `data-id` and `data-state` of every SVG group with this `data-kind`.
    pub(super) fn states(&self, kind: &str) -> Vec<String> {
        let state = |it| {
            format!(
                "{} {}",
                attribute(it, "data-id"),
                attribute(it, "data-state")
            )
        };
        self.marks(kind)
            .map(|it| state(it).trim().to_owned())
            .collect()
    }

    /// Like [`Self::says`], for a part of a text.
    pub(super) fn mentions(&self, key: &str, words: &str) -> bool {
        let mut groups = self.groups.iter();
        groups.any(|it| it.key.starts_with(key) && it.content.contains(words))
    }

    /// Whether an SVG group whose key starts with `key` shows this text.
    pub(super) fn says(&self, key: &str, text: &str) -> bool {
        let mut groups = self.groups.iter();
        groups.any(|it| it.key.starts_with(key) && it.content.contains(&format!(">{text}<")))
    }
}

pub(super) fn attribute<'a>(group: &'a SvgGroup, name: &str) -> &'a str {
    let found = group.attributes.iter().find(|(it, _)| *it == name);
    found.map_or("", |(_, value)| value)
}

fn seen(lab: &Lab) -> Seen {
    seen_in(lab, (1220, 600))
}

pub(super) fn seen_in(lab: &Lab, size: (u32, u32)) -> Seen {
    let shot = lab.shot().expect("it tells a story");
    Seen {
        is_asking: lab.is_asking(),
        ..Seen::of(&shot, size)
    }
}

pub(super) fn moves_of(mut lab: Lab) -> Vec<Seen> {
    let mut all = Vec::new();
    loop {
        all.push(seen(&lab));
        if !super::stage::forward(&mut lab) {
            return all;
        }
    }
}

fn scenario(id: &str) -> Vec<Seen> {
    moves_of(unfolded(id))
}

pub(super) fn unfolded(id: &str) -> Lab {
    let mut lab = Lab::open_story(Some(id));
    lab.dispatch(Action::KeepLayout(StageLayout::Servers));
    lab
}

#[track_caller]
pub(super) fn at<'a>(moves: &'a [Seen], words: &str) -> &'a Seen {
    let found = moves.iter().find(|it| it.line.contains(words));
    found.unwrap_or_else(|| panic!("no line has {words:?}"))
}

#[test]
fn a_fuzzy_snapshot_shows_its_old_value_until_the_replay_repairs_it() {
    let moves = scenario("snapshot-photo");
    let written = at(&moves, "is complete. It may have");
    assert!(written.says("S1/znode", "/apples: 7"));
    assert!(at(&moves, "loads its newest snapshot").says("S1/znode", "/apples: 8"));
    assert!(at(&moves, "replays write 4").says("S1/znode", "/apples: 7"));
    assert!(
        at(&moves, "replays write 5")
            .line
            .contains("had it already")
    );
}

#[test]
fn a_torn_record_is_dropped_and_a_damaged_one_is_refused() {
    let moves = scenario("half-a-write");
    let has = |words, state: &str| {
        at(&moves, words)
            .states("entry")
            .contains(&state.to_owned())
    };
    assert!(has("replays e1·3", "S1/e1·4 torn"));
    assert!(has("looks half written", "S1/e1·4 trunc"));
    let refused = at(&moves, "refuses to start");
    assert!(refused.says("S1/refusal", "log.100000001"));
    assert!(refused.says("S1/record/e1·4", "out of reach"));
    assert!(at(&moves, "is emptied").says("S1/fault", "empty disk"));
}

#[test]
fn a_restore_ends_in_a_success_and_what_it_gives_up_is_not_red() {
    let moves = scenario("point-in-time");
    let copying = at(&moves, "copies snapshot.0");
    assert_eq!(copying.states("backup"), ["b1 copying"]);
    assert!(copying.says("transfer", "snapshot.0"));
    assert_eq!(
        at(&moves, "beside the old ones").states("transfer").len(),
        3
    );
    let end = moves.last().expect("it has moves");
    assert_eq!(end.states("restore"), ["restore done"]);
    assert!(end.says("S2/znode", "/orders: 42"));
    assert!(end.groups.iter().all(|it| !it.content.contains("hue-loss")));
}

#[test]
fn a_verification_blames_one_backup_and_those_that_rest_on_it_are_unusable() {
    let script = "zablab 1\nensemble servers=3\nuntil quiet\nclient a\nuntil quiet\nbeat start\n\
        backup full from=1 as=b1\nrun 1s\na create /p\nrun 1s\nbackup incremental from=1 parent=b1 as=b2\nrun 1s\n\
        a create /q\nrun 1s\nbackup incremental from=1 parent=b2 as=b3\nrun 1s\nvault flip b2 file=log.100000001 offset=20 bit=0\nbeat flipped\nbackup verify b3\nbeat end\n";
    for (layout, key) in [
        (StageLayout::Servers, "vault"),
        (StageLayout::Storage(None), "backup"),
    ] {
        let mut lab = Lab::new(script).expect("it is valid");
        lab.ask_questions(true);
        lab.dispatch(Action::KeepLayout(layout));
        let moves = moves_of(lab);
        let whole = ["b1 whole", "b2 whole", "b3 whole"];
        assert_eq!(at(&moves, "flips").states("backup"), whole);
        let end = moves.last().expect("it has moves");
        assert!(end.says(&format!("{key}/b2"), "✕ damaged"), "{layout:?}");
        assert!(end.says(&format!("{key}/b3"), "✕ needs b2"), "{layout:?}");
        assert!(end.states("backup").contains(&"b1 whole".to_owned()));
    }
}

#[test]
fn a_backup_that_a_policy_deletes_is_named_and_stays_until_the_next_chapter() {
    let script = "zablab 1\nensemble servers=3\nuntil quiet\nbeat start\n\
        backup policy from=1 full=1s keep=1 as=b\nrun 1500ms\nbeat retired\nrun 400ms\nbeat end\n";
    let mut lab = Lab::new(script).expect("it is valid");
    lab.ask_questions(true);
    let moves = moves_of(lab);
    let retired = at(&moves, "The policy deletes backup b-1");
    assert_eq!(retired.states("backup"), ["b-1 deleted", "b-2 whole"]);
    let end = moves.last().expect("it has moves");
    assert_eq!(end.states("backup"), ["b-2 whole"]);
}

#[test]
fn a_lock_shows_its_queue_the_session_that_ends_and_the_store() {
    let moves = scenario("lock-with-fencing");
    let silence = at(&moves, "hears nothing from client a");
    assert_eq!(silence.states("session"), ["a silent", "b alive"]);
    assert!(silence.says("S1/znode", "a-1…0") && silence.says("S1/znode", "b-1…1"));
    assert_eq!(silence.states("watch"), ["S2/lock/a-1-0000000000"]);
    assert!(at(&moves, "The store refuses").says("store/", "below e1·6: refused"));
}

#[test]
#[ignore = "slow"]
fn a_broken_guarantee_has_one_marker_and_none_before_a_question() {
    for id in ["lying-disk", "backup", "old-backup-shipped"] {
        let moves = scenario(id);
        let last_question = moves.iter().rposition(|it| it.is_asking).unwrap_or(0);
        let markers: Vec<usize> = moves.iter().map(|it| it.marks("cause").count()).collect();
        assert!(markers[..=last_question].iter().all(|it| *it == 0), "{id}");
        assert_eq!(markers.last(), Some(&1), "{id}");
    }
    let end_of = |id| scenario(id).pop().expect("it has moves").states("cause");
    assert_eq!(end_of("old-backup-shipped"), ["cause broken"]);
    assert_eq!(end_of("old-backup-corrected"), ["cause over"]);
    assert!(end_of("flipped-bit").is_empty());
    assert!(
        scenario("safe-restore")
            .iter()
            .all(|it| it.marks("cause").count() == 0)
    );
}

#[test]
fn the_stage_and_the_table_give_a_backup_the_same_progress() {
    let (mut lab, mut compared) = (Lab::open_story(Some("point-in-time")), 0);
    while super::stage::forward(&mut lab) {
        let shot = lab.shot().expect("it tells a story");
        let picture = shot.animation(1220, 600, Lang::En).at(u32::MAX).to_svg("");
        for percent in lab.frame().backups.iter().filter_map(|it| it.percent) {
            assert!(percent < 100, "{}", shot.line.en);
            assert!(
                picture.contains(&format!("{percent} %")),
                "{}",
                shot.line.en
            );
            compared += 1;
        }
    }
    assert!(compared > 1);
}

#[test]
fn a_write_that_one_log_skips_keeps_its_row_in_a_low_box() {
    let mut lab = Lab::open_story(Some("queue-writes-on"));
    while !lab.is_asking() {
        assert!(super::stage::forward(&mut lab));
    }
    let shot = lab.shot().expect("it tells a story");
    for (width, height) in [(378, 220), (344, 280)] {
        let picture = shot.animation(width, height, Lang::En).at(u32::MAX);
        let own = picture.groups.iter().filter(|it| it.key.starts_with("S2/"));
        let drawn: String = own.map(|it| &*it.content).collect();
        assert!(
            drawn.contains(">e1·4<") && drawn.contains(">e2·1<"),
            "{drawn}"
        );
    }
}

#[test]
fn a_wipe_is_blamed_only_until_the_disk_gets_a_backup() {
    let shipped = scenario("admin-restore-shipped");
    let wiped = "A guarantee broke because this disk was wiped";
    assert!(!shipped.iter().any(|it| it.says("cause", wiped)));
    let inexact = "No longer guaranteed: “a restore is exact”";
    assert!(shipped.last().is_some_and(|it| it.says("cause", inexact)));
    let end = scenario("admin-restore-corrected")
        .pop()
        .expect("it has moves");
    assert_eq!(end.states("cause"), ["cause earlier"]);
    let elsewhere = scenario("restored-elsewhere");
    let left_out = "A guarantee broke because the restore left this disk empty";
    assert!(elsewhere.iter().any(|it| it.says("cause", left_out)));
    assert_ne!(
        elsewhere[elsewhere.len() - 1].states("cause"),
        ["cause broken"]
    );
}

/// The picture at a chapter, with all questions before it answered.
fn chapter(id: &str, name: &str) -> Seen {
    let mut lab = unfolded(id);
    while lab.caption().is_none_or(|it| it.name.en != name) || !lab.story_view().here {
        assert!(super::stage::forward(&mut lab), "{id} has no {name:?}");
    }
    seen(&lab)
}

#[test]
fn an_election_that_has_just_ended_shows_each_first_vote_beside_the_winning_one() {
    let ended = chapter("election", "The epoch decides");
    let ballots = [
        "S1/S1 beaten",
        "S1/S2 own",
        "S2/S2 own",
        "S3/S3 beaten",
        "S3/S2 own",
    ];
    assert_eq!(ended.states("ballot"), ballots);
    assert!(ended.says("S3/ballotS3", "e1·3"));
    // No ballots are shown for a server that joins after the election, or once discovery has begun.
    assert_eq!(
        chapter("election", "Latecomers follow").states("ballot"),
        [""; 0]
    );
    assert_eq!(
        chapter("new-epoch", "FOLLOWERINFO reports the accepted epoch").states("ballot"),
        [""; 0]
    );
}

#[test]
fn a_message_that_a_chapter_shows_stays_until_that_chapter_and_no_longer() {
    let has = |seen: &Seen, word: &str| {
        seen.marks("message")
            .any(|it| attribute(it, "data-name") == word)
    };
    assert!(has(
        &chapter("catching-up", "TRUNC cuts the log back"),
        "trunc"
    ));
    let moves = scenario("catching-up");
    assert!(!has(at(&moves, "The process of S1 dies"), "trunc"));
    let refused = chapter("sessions", "Your view never goes back");
    assert!(refused.says("message", "CONNECT refused") && refused.says("message", "session"));
}

#[test]
fn trees_show_what_their_servers_would_answer() {
    assert!(
        chapter("one-write", "Three servers keep one tree").says("S1/empty", "the tree is empty")
    );
    let stale = chapter("raft-and-paxos", "Reads stay local");
    assert!(stale.says("S1/", "/app: old") && stale.says("S2/", "/app: new"));
    assert!(chapter("new-epoch", "Two transactions share one zxid").says("S3/", "/seat: Ann"));
}

#[test]
fn a_chapter_that_points_at_an_epoch_file_names_it_on_that_disk() {
    let seen = chapter("new-epoch", "FOLLOWERINFO reports the accepted epoch");
    assert_eq!(seen.states("pointed"), ["S1/acceptedEpoch"]);
    assert!(seen.mentions("S1/epochs", "acceptedEpoch e1"));
    assert!(!seen.mentions("S2/epochs", "acceptedEpoch"));
}

#[test]
fn a_client_that_follows_a_setting_shows_the_values_that_it_has_read() {
    let last = chapter("recipe-config", "the last value");
    assert!(last.says("client1/does", "has read “one”, “four”"));
    assert!(last.says("client2/does", "has read “one”, “two”, “four”"));
}

#[test]
fn a_write_that_waits_in_a_queue_is_said_to() {
    assert!(
        chapter("queued-history", "S1 queues it and acknowledges")
            .says("S1/record/e1·2", "in a queue for the disk")
    );
}

#[test]
fn a_chapter_points_at_servers_clients_and_files_but_not_at_all_servers() {
    let pointed = |id, name| chapter(id, name).states("pointed");
    assert_eq!(pointed("recipe-config", "one is cut off"), ["b", "S3"]);
    assert_eq!(
        pointed("purge", "A purge deletes five"),
        ["S1/log.100000009"]
    );
    assert!(pointed("disk-full", "All three are equal again").is_empty());
}

/// A lesson with two backups, whose last chapter names the older one in its `show:` setting.
fn lesson_of_backups() -> Lab {
    let lesson = "# Backups\n```zab\nuntil quiet\n```\n## Before\nNone yet.\n## After\n```lesson\nshow: last-night\n```\n\
        ```zab\nbackup full from=1 as=last-night\nrun 1s\nbackup cold from=2 as=today\ncrash 3 power\nrestart 3\nrun 1s\n```\nTwo.\n";
    let lesson = Lesson::read(LessonFiles {
        lesson: lesson.to_owned(),
        translation: None,
    });
    let mut lab = Lab::open_lesson(lesson.expect("it is valid").into()).expect("it runs");
    lab.ask_questions(true);
    while super::stage::forward(&mut lab) {}
    lab
}

#[test]
fn a_chapter_points_at_a_backup_on_the_stage_and_in_the_full_view() {
    let lab = lesson_of_backups();
    assert_eq!(seen(&lab).states("pointed"), ["last-night"]);
    let pointed = lab.caption().expect("it is at a chapter").spotlight;
    assert_eq!(pointed[0].1, Target::Backup("last-night".to_owned()));
}

#[test]
fn a_chart_has_a_lane_for_the_vault_and_columns_for_backups_and_a_restart() {
    let lab = lesson_of_backups();
    let mut figure = Figure::new(lab.title(), Lang::En, Style::of(""));
    figure.has_caption = false;
    let chart = figure.chart(&lab.charted().recent_moves().moves);
    let svg = chart.expect("there are moves").text;
    for word in ["vault", "snapshot.0", "all files", "no power", "start"] {
        assert!(svg.contains(&format!(">{word}<")), "{word}");
    }
}
