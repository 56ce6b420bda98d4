//! Tests of the storage view on chosen runs: its head, its bytes, its questions and its sizes.

use super::stage::{BOXES, can_be_read, check_layout, forward};
use super::stage_pictures::attribute;
use super::stage_vault::{played, texts};
use zablab_core::base::{Duration, Lang, ServerId};
use zablab_core::history::{Keep, Timeline};
use zablab_core::lab::{Action, Command, Lab};
use zablab_core::storage::ReadFiles;
use zablab_core::view::inspect::Operation;
use zablab_core::view::stage::{
    Animation, HeadKey, Overlay, Presentation, ReplayHead, Shot, Stage, StageLayout, StorageButton,
    StoragePress, Story, SvgGroup,
};
use zablab_core::view::writes::Notes;

const S1: ServerId = ServerId(1);
const START: &str = "zablab 1\nensemble servers=3\nuntil quiet\nclient a\nuntil quiet\n";

/// A storage picture as the page draws it on a laptop.
pub(super) struct Drawn {
    pub(super) shot: Shot,
    animation: Animation,
    groups: Vec<SvgGroup>,
}

impl Drawn {
    pub(super) fn of(shot: Shot) -> Self {
        let animation = shot.scrolled(BOXES[0], Lang::En, None);
        Self {
            groups: animation.at(u32::MAX).groups,
            animation,
            shot,
        }
    }

    pub(super) fn marks(&self, kind: &str) -> impl Iterator<Item = &SvgGroup> {
        let groups = self.groups.iter();
        groups.filter(move |it| attribute(it, "data-kind") == kind)
    }

    /// The texts of all groups whose keys begin with `key`.
    pub(super) fn said(&self, key: &str) -> Vec<&str> {
        let own = self.groups.iter().filter(|it| it.key.starts_with(key));
        own.flat_map(texts).collect()
    }

    pub(super) fn has_group(&self, is_it: impl Fn(&SvgGroup) -> bool) -> bool {
        self.groups.iter().any(is_it)
    }

    fn has(&self, kind: &str, state: &str) -> bool {
        self.marks(kind)
            .any(|it| attribute(it, "data-state") == state)
    }

    pub(super) fn head(&self) -> Option<&ReplayHead> {
        self.animation.storage_controls()?.head.as_ref()
    }

    /// The zxid after which the head stands.
    pub(super) fn head_at(&self) -> &str {
        self.marks("head")
            .next()
            .map_or("", |it| attribute(it, "data-id"))
    }

    pub(super) fn after_key(&self, key: HeadKey) -> Self {
        let head = self.head().expect("the head can move");
        Self::of(self.shot.focused(head.after_key(key)))
    }

    fn buttons(&self) -> &[StorageButton] {
        let controls = self.animation.storage_controls();
        &controls.expect("it is a storage picture").buttons
    }

    /// An empty `id` stands for the last button of that kind.
    pub(super) fn button(&self, kind: &str, id: &str) -> Option<&StoragePress> {
        let mut all = self.buttons().iter();
        let found = all.rfind(|it| it.kind == kind && (id.is_empty() || it.id == id));
        found.map(|it| &it.press)
    }

    #[track_caller]
    fn press(&self, kind: &str, id: &str) -> Self {
        match self.button(kind, id) {
            Some(StoragePress::Focus(focus)) => Self::of(self.shot.focused(focus.clone())),
            other => panic!("{kind} {id} does {other:?}"),
        }
    }

    /// Each row of the table for screen readers, as one text.
    fn rows(&self) -> Vec<String> {
        Vec::from_iter(
            self.shot
                .table(Lang::En)
                .rows
                .iter()
                .map(|it| it.join(": ")),
        )
    }

    fn tells(&self, words: &str) -> bool {
        self.rows().iter().any(|it| it.contains(words))
    }
}

/// The stage of a run from a step on. It stops at each `beat`.
pub(super) fn stage_from(start: u64, timeline: &Timeline, server: ServerId) -> Stage {
    let mut story = Story {
        unplanned_from: Some(0),
        ..Story::default()
    };
    story.layouts.rest = StageLayout::Storage(Some(server));
    let stops = Vec::from_iter(timeline.recording().beats.iter().map(|it| it.at_step));
    let span = start..timeline.len();
    Stage::of(timeline, &Notes::of(timeline), span, &stops, story)
}

pub(super) fn shot_of(stage: &Stage, moves: usize, server: ServerId) -> Shot {
    let presentation = Presentation {
        layout: StageLayout::Storage(Some(server)),
        ..Presentation::default()
    };
    let shot = stage.shot(moves, Overlay::default());
    shot.presented(presentation).acting(true)
}

fn run(script: &str) -> Timeline {
    played(script).expect("it runs").timeline().clone()
}

/// Runs the same commands again, with each request many times. A script has too few commands
/// for that.
fn with_requests_repeated(short: &Timeline, times: u64) -> Timeline {
    let recording = short.recording();
    let mut long = Timeline::new(recording.config.clone(), Keep::Everything);
    let wait = |long: &mut Timeline| {
        let end = long.world().now() + Duration::from_s(3);
        while long.step_until(end).is_some() {}
    };
    let (mut next_step, mut has_created) = (0, false);
    for it in &recording.commands[..] {
        if it.at_step > next_step {
            wait(&mut long);
        }
        let is_request = matches!(*it.command, Command::Invoke { .. });
        for _ in 0..if is_request && has_created { times } else { 1 } {
            let command = Command::clone(&it.command);
            long.perform(command).expect("it was accepted before");
        }
        (next_step, has_created) = (it.at_step + 1, has_created || is_request);
    }
    wait(&mut long);
    long
}

fn all_moves(timeline: &Timeline) -> Vec<Drawn> {
    let stage = stage_from(0, timeline, S1);
    Vec::from_iter((0..=stage.moves().len()).map(|it| Drawn::of(shot_of(&stage, it, S1))))
}

fn end_of(timeline: &Timeline, server: ServerId) -> Drawn {
    let stage = stage_from(timeline.len() - 1, timeline, server);
    Drawn::of(shot_of(&stage, stage.moves().len(), server))
}

/// Every move of a lesson in the storage view, with the id of the chapter at which it ends, if any.
fn lesson(id: &str) -> Vec<(String, Drawn)> {
    let (mut lab, mut all) = (Lab::open_story(Some(id)), Vec::new());
    loop {
        if !lab.shot().expect("it has a stage").layout().is_storage() {
            lab.dispatch(Action::Layout(StageLayout::Storage(None)));
        }
        let (story, shot) = (lab.story_view(), lab.shot().expect("it has a stage"));
        let chapter = match story.here {
            true => story.chapters[story.number - 1].id.to_string(),
            false => String::new(),
        };
        let mut shot = Shot::clone(&shot);
        *shot.overlay_mut() = Overlay::default();
        all.push((chapter, Drawn::of(shot)));
        if !forward(&mut lab) {
            return all;
        }
    }
}

#[track_caller]
fn chapter<'a>(lesson: &'a [(String, Drawn)], id: &str) -> &'a Drawn {
    let found = lesson.iter().find(|it| it.0 == id);
    &found.expect("the lesson has that chapter").1
}

/// Two logs: `/x` is created in e1·2, set in e1·3, deleted in e1·4, and created again in e1·5.
fn deleted_and_created() -> Drawn {
    let writes = "a create /x \"1\"\na set /x \"2\"\nuntil quiet\nsnapshot 1\nrun 1s\n\
        a delete /x\na create /x \"3\"\nuntil quiet\n";
    end_of(&run(&format!("{START}{writes}")), S1)
}

#[test]
fn the_keys_step_the_head_by_a_record_or_a_file_and_stop_at_both_ends() {
    use HeadKey::{Back, EarlierFile, End, Forward, LaterFile, Start};
    let mut drawn = deleted_and_created();
    assert!(drawn.shot.trial_tree().is_none());
    for (key, head, value) in [
        (Back, "e1·4", None),
        (EarlierFile, "e1·3", Some("2")),
        (Back, "e1·2", Some("1")),
        (LaterFile, "e1·3", Some("2")),
        (End, "e1·5", Some("3")),
        (Forward, "e1·5", Some("3")),
    ] {
        drawn = drawn.after_key(key);
        let znode = drawn.shot.trial_tree().expect("it replays").node("/x");
        let data = znode.and_then(|it| it.data.as_deref());
        assert_eq!((drawn.head_at(), data), (head, value.map(str::as_bytes)));
    }
    let first = drawn.after_key(Start).after_key(Back);
    assert_eq!(first.head().expect("it moves").position, (0, 5));
    let present = first.shot.focus().closed().expect("Escape ends the trial");
    assert!(first.shot.focused(present).trial_tree().is_none());
}

#[test]
fn a_dragged_head_passes_every_record_in_order() {
    let mut drawn = deleted_and_created();
    let mut positions = Vec::new();
    for x in (0..BOXES[0].0).step_by(20) {
        let head = drawn.head().expect("it moves");
        drawn = Drawn::of(drawn.shot.focused(head.dragged_to(x as f32)));
        positions.push(drawn.head().expect("it moves").position.0);
    }
    positions.dedup();
    assert_eq!(positions, [0, 1, 2, 3, 4, 5]);
    let released = drawn.head().expect("it moves").released();
    assert_eq!(Drawn::of(drawn.shot.focused(released)).head_at(), "e1·5");
}

#[test]
fn a_path_leads_before_its_last_delete_and_then_before_its_earlier_writes() {
    let mut drawn = deleted_and_created();
    assert_eq!(drawn.shot.before_write_to("/y"), None);
    for (typed, head) in [("/x", "e1·3"), (" x/ ", "e1·2"), ("/x", "e1·1")] {
        let focus = drawn.shot.before_write_to(typed).expect("the log has it");
        drawn = Drawn::of(drawn.shot.focused(focus));
        assert_eq!(drawn.head_at(), head);
    }
}

#[test]
fn the_lesson_on_the_data_directory_shows_the_bytes_that_its_log_holds() {
    let timeline = run(&Lab::open_story(Some("data-directory")).script());
    let log = timeline.world().host(S1).disk.content("log.100000001");
    let log = log.expect("it is there").read(0..261);
    let moves = lesson("data-directory");
    let drawn = chapter(&moves, "record");
    let hex: String = drawn.marks("byte").flat_map(texts).collect();
    let on_disk: String = log[183..].iter().map(|it| format!("{it:02x}")).collect();
    assert_eq!((drawn.marks("field").count(), hex), (12, on_disk));
    for words in ["78 bytes at offset 183", "checksum 8 B matches", "/limit"] {
        assert!(drawn.tells(words), "{words}: {:?}", drawn.rows());
    }
    for size in BOXES.into_iter().chain([(358, 300)]) {
        for lang in [Lang::En, Lang::Zh] {
            assert_eq!(can_be_read(&drawn.shot, size, lang), Ok(()));
        }
    }
}

#[test]
fn a_long_field_can_be_opened_on_a_narrow_and_low_stage() {
    let create = "a create /a-path-of-many-letters \"a value of many letters\"";
    let timeline = run(&format!("{START}{create}\nuntil quiet\n"));
    let opened = end_of(&timeline, S1).press("storage-record", "S1/e1·2");
    for name in ["path,", "data,"] {
        let field = opened.buttons().iter().find(|it| it.name.starts_with(name));
        let id = &field.expect("the record has it").id;
        let shot = opened.press("storage-field", id).shot;
        for size in [(300, 240), (338, 240), (358, 240)] {
            let groups = shot.scrolled(size, Lang::En, None).at(u32::MAX).groups;
            let mut fields = groups
                .iter()
                .filter(|it| attribute(it, "data-kind") == "field");
            assert!(
                fields.any(|it| attribute(it, "data-id") == id),
                "{name} {size:?}"
            );
        }
    }
}

#[test]
fn a_pressed_bit_is_flipped_on_that_disk_alone_and_spoils_the_checksum() {
    let mut timeline = run(&format!("{START}a create /x \"1\"\nuntil quiet\n"));
    let opened = end_of(&timeline, S1).press("storage-record", "S1/e1·2");
    for words in ["8 B matches", "client a", "create", "/x", "complete"] {
        assert!(opened.tells(words), "{words}: {:?}", opened.rows());
    }
    let data = opened
        .buttons()
        .iter()
        .find(|it| it.name.starts_with("data,"));
    let bits = opened.press("storage-field", &data.expect("it has data").id);
    assert_eq!(bits.said("bit/").concat(), "10001100");
    let Some(StoragePress::Act(Operation::Do(flip))) = bits.button("storage-bit", "0") else {
        panic!("no flip is offered");
    };
    timeline.perform(flip.clone()).expect("the file is there");
    let flipped = end_of(&timeline, S1);
    assert!(flipped.has("entry", "corrupt"));
    let flipped = Drawn::of(flipped.shot.focused(bits.shot.focus().clone()));
    assert_eq!(flipped.said("bit/").concat(), "00001100");
    assert!(flipped.tells("differs: computed"));
    let other = end_of(&timeline, ServerId(2)).press("storage-record", "S2/e1·2");
    assert!(other.tells("8 B matches"));
}

#[test]
fn the_records_behind_a_flipped_length_or_header_are_drawn_as_out_of_reach() {
    let set_up = format!("{START}a create /x \"1\"\nuntil quiet\n");
    // The first record begins after the header of 16 bytes, and its length after 8 more.
    let lengths = (24..28).flat_map(|offset| (0..8).map(move |bit| (offset, bit)));
    for (offset, bit) in lengths.chain([(0, 0)]) {
        let flip = format!("disk 1 flip file=log.100000001 offset={offset} bit={bit}");
        let script = format!("{set_up}{flip}\na set /x \"2\"\nuntil quiet\n");
        let end = end_of(&run(&script), S1);
        let states = Vec::from_iter(end.marks("entry").map(|it| attribute(it, "data-state")));
        let first = if offset == 0 {
            "unreachable"
        } else {
            "corrupt"
        };
        assert_eq!(states, [first, "unreachable", "unreachable"], "{flip}");
    }
}

#[test]
fn a_flip_among_the_zeros_makes_no_record_durable_before_its_fsync() {
    let flip = "disk 1 flip file=log.100000001 offset=2000 bit=0";
    let script = format!("{START}disk 1 lying\n{flip}\na create /x \"1\"\nuntil quiet\n");
    let end = end_of(&run(&script), S1);
    let states = Vec::from_iter(end.marks("entry").map(|it| attribute(it, "data-state")));
    assert_eq!(states, ["durable", "volatile"]);
}

#[test]
fn every_byte_of_a_disk_can_be_reached_part_by_part() {
    let timeline = run(&format!("{START}a create /x \"1\"\nuntil quiet\n"));
    let end = end_of(&timeline, S1);
    let zeros = end.press("storage-bytes", "S1/log.100000001");
    assert!(zeros.said("upper/title")[0].starts_with("zeros: "));
    let first = (0..9).fold(zeros, |it, _| it.press("storage", "previous-part"));
    assert!(first.said("upper/title")[0].starts_with("acceptedEpoch: "));
    assert_eq!(first.said("byte/"), ["31"]);
    let (mut drawn, mut parts) = (first, Vec::new());
    loop {
        let title = drawn.rows()[1].clone();
        if parts.last() == Some(&title) {
            break;
        }
        assert_readable(&drawn.shot);
        parts.push(title);
        drawn = drawn.press("storage", "next-part");
    }
    let disk = &timeline.world().host(S1).disk;
    for name in disk.names() {
        let mut reached = 0;
        for title in &parts {
            let place = format!(" bytes at offset {reached} of {name}:");
            let len = title
                .split_once(&place)
                .and_then(|it| it.0.rsplit(' ').next());
            reached += len.map_or(0, |it| it.parse::<u64>().expect("it is a number"));
        }
        let len = disk.content(&name).expect("it is there").len();
        assert_eq!(reached, len, "{name}: {parts:#?}");
    }
    assert!(parts.iter().any(|it| it.starts_with("header: 16 bytes")));
}

#[test]
fn a_fuzzy_snapshot_shows_what_it_has_missed_until_the_replay_repairs_it() {
    let moves = lesson("snapshot-photo");
    let written = chapter(&moves, "sold");
    let saved = Vec::from_iter(written.marks("saved-znode").flat_map(texts));
    assert!(
        saved.contains(&"/apples: 8") && saved.contains(&"/pears: 7"),
        "{saved:?}"
    );
    assert_eq!(
        Vec::from_iter(written.marks("missed").flat_map(texts)),
        ["missed 7"]
    );
    let first = |state| moves.iter().position(|it| it.1.has("znode", state));
    let [stale, repaired] = ["stale", "repaired"].map(|it| first(it).expect("a move shows it"));
    assert_eq!(moves[stale].1.said("znode/apples")[0], "/apples: 8");
    assert_eq!(moves[repaired].1.said("znode/apples")[0], "/apples: 7");
    assert!(stale < repaired && moves[stale].1.has("znode", "ahead"));
}

#[test]
#[ignore = "slow"]
fn lessons_on_files_show_those_that_are_deleted_damaged_or_at_risk() {
    let count = |drawn: &Drawn, state: &str| {
        let rows = drawn.rows().into_iter();
        let files = rows.filter(|it| it.starts_with("log.") || it.starts_with("snapshot."));
        files.filter(|it| it.contains(state)).count()
    };
    let purge = lesson("purge");
    let counts = |id| ["", "deleted", "damaged"].map(|it| count(chapter(&purge, id), it));
    assert_eq!(counts("before"), [12, 0, 0]);
    assert_eq!(counts("purged"), [12, 5, 0]);
    assert_eq!(counts("damaged"), [7, 0, 2]);
    let pointed = chapter(&purge, "purged").marks("pointed");
    assert!(
        pointed
            .map(|it| attribute(it, "data-id"))
            .any(|it| it == "S1/snapshot.10000000b")
    );

    let missing = lesson("missing-file");
    let both = chapter(&missing, "files");
    assert!(both.tells("log.100000001: e1·1–3") && both.tells("log.100000004: e1·4"));
    assert!(chapter(&missing, "deleted").has("file", "deleted"));
    let epochs = lesson("forgotten-epoch");
    assert_eq!(
        epochs[0].1.said("disk/epochs"),
        ["currentEpoch 2, name not on disk"]
    );
}

/// A full backup at e1·3, and two increments of one write each.
const CHAIN: &str = "a create /limit \"100\"\na create /mode \"live\"\nuntil quiet\n\
    snapshot 1\nrun 1s\nbackup full from=1 as=sun\nuntil backup sun whole\n\
    a set /limit \"200\"\nuntil quiet\n\
    backup incremental from=1 parent=sun as=mon\nuntil backup mon whole\n\
    a set /mode \"paused\"\nuntil quiet\n\
    backup incremental from=1 parent=mon as=tue\nuntil backup tue whole\nbeat saved\n";
const DISASTER: &str = "repeat 3 crash $i power\nrun 8s\nrestore tue to=1,2,3 until=1.4\n\
    until leader\nuntil session a connected\na set /limit \"300\"\nuntil reply a OK\nuntil quiet\n";

#[test]
fn backups_show_their_values_and_a_lost_one_is_the_reason_why_a_trial_fails() {
    let faults = "vault flip tue file=log.100000001 offset=20 bit=0\nvault delete mon\n\
        beat lost\nbackup verify tue\n";
    let moves = all_moves(&run(&format!("{START}{CHAIN}{faults}")));
    let lost = moves.iter().position(|it| it.has("backup", "deleted"));
    let lost = lost.expect("it stays as an outline");
    let flipped = &moves[lost - 1];
    assert!(
        flipped
            .marks("backup")
            .all(|it| attribute(it, "data-state") == "whole")
    );
    assert!(
        flipped
            .said("backup/sun/znodes")
            .concat()
            .contains("/limit: 100")
    );
    assert!(flipped.said("backup/mon").contains(&"/limit: 200"));
    assert!(moves[lost].said("backup/tue").contains(&"/mode: paused"));
    let end = moves.last().expect("it has moves");
    assert!(end.said("upper/").concat().contains("‘mon’ is missing"));
}

#[test]
fn a_write_during_a_copy_is_outside_the_backup_until_the_log_travels() {
    let copy = "a create /db \"a\"\nuntil quiet\nsnapshot 1\nrun 1s\n\
        backup full from=1 as=b rate=1K\nrun 100ms\na set /db \"b\"\nuntil backup b whole\n\
        backup hot from=1 as=c\nrun 1s\n";
    let moves = all_moves(&run(&format!("{START}{copy}")));
    let held = |drawn: &Drawn, name: &str| {
        let mut own = drawn
            .marks("backup")
            .filter(|it| attribute(it, "data-id") == name);
        attribute(own.next().expect("it is drawn"), "data-zxids").to_owned()
    };
    let written = moves
        .iter()
        .find(|it| it.said("record/").contains(&"/db: b"));
    assert_eq!(held(written.expect("it is logged"), "b"), "");
    let end = moves.last().expect("it has moves");
    assert!(end.said("backup/b/").contains(&"/db: b") && held(end, "c").is_empty());
}

#[test]
fn a_restore_replays_its_backups_up_to_its_point_and_the_clock_shows_its_cost() {
    let moves = all_moves(&run(&format!("{START}{CHAIN}{DISASTER}")));
    let replay = moves
        .iter()
        .filter(|it| it.said("upper/title") == ["restore"]);
    let mut limits = Vec::from_iter(replay.map(|it| (it.head_at(), it.said("znode/limit")[0])));
    limits.dedup();
    assert_eq!(limits, [("e1·3", "/limit: 100"), ("e1·4", "/limit: 200")]);
    assert!(moves.iter().any(|it| it.has("snapshot", "staged")));
    let end = moves.last().expect("it has moves");
    assert!(end.has("entry", "lost") && end.tells("Data loss (RPO): 1 write"));
    let clock = end.press("storage", "clock");
    assert_eq!(clock.marks("span").count(), 2);
    assert_readable(&clock.shot);
}

#[test]
#[ignore = "slow"]
fn an_open_question_sees_no_conclusion_and_hidden_data_no_value() {
    let conclusions = |drawn: &Drawn| {
        let keys = ["head/along", "count/", "purge/", "clock/"].into_iter();
        let mut found =
            Vec::from_iter(keys.filter(|key| drawn.has_group(|it| it.key.starts_with(key))));
        for state in ["stale", "ahead", "repaired", "unreachable"] {
            let kinds = ["znode", "saved-znode", "entry"];
            found.extend(kinds.iter().any(|it| drawn.has(it, state)).then_some(state));
        }
        found.extend(drawn.marks("missed").map(|_| "missed"));
        found.extend(drawn.head().map(|_| "head"));
        found
    };
    let mut all = all_moves(&run(&format!("{START}{CHAIN}{DISASTER}")));
    let end = &all[all.len() - 1];
    let opened = [
        end.press("storage", "clock"),
        end.press("storage-record", ""),
        end.after_key(HeadKey::Back),
    ];
    all.extend(opened);
    for id in ["snapshot-photo", "purge", "half-a-write"] {
        all.extend(lesson(id).into_iter().map(|it| it.1));
    }
    let mut seen = Vec::new();
    for drawn in &all {
        let (mut shot, line) = (drawn.shot.clone(), &drawn.shot.line.en);
        seen.extend(conclusions(drawn));
        shot.overlay_mut().asks = true;
        assert_eq!(conclusions(&Drawn::of(shot.clone())), [""; 0], "{line}");
        shot.overlay_mut().is_quiet = true;
        let quiet = Drawn::of(shot);
        // The client's own request is no data of a server.
        let shown = ["record/", "znode", "snapshot/", "backup/"].map(|it| quiet.said(it).concat());
        let told = [shown.concat(), quiet.rows().concat()].concat();
        assert!(
            !told.contains('/') && quiet.marks("byte").count() == 0,
            "{line}: {told}"
        );
    }
    seen.sort_unstable();
    seen.dedup();
    assert_eq!(seen.len(), 10, "{seen:?}");
}

#[track_caller]
fn assert_readable(shot: &Shot) {
    for size in BOXES[..3].iter().copied() {
        for lang in [Lang::En, Lang::Zh] {
            assert_eq!(can_be_read(shot, size, lang), Ok(()));
            assert_eq!(
                check_layout(shot, &shot.scrolled(size, lang, None), size, lang),
                Ok(())
            );
        }
    }
}

#[test]
#[ignore = "slow"]
fn short_and_long_logs_of_three_epochs_can_be_read_with_any_number_of_servers() {
    for (servers, writes) in (1..=7).flat_map(|it| [(it, 1), (it, 1_000)]) {
        let epoch = "a set /x \"v\"\nuntil quiet\n";
        let restart = format!(
            "snapshot 1\nrun 1s\nrepeat {servers} crash $i process\nrepeat {servers} restart $i\n\
             until leader\nuntil session a connected\n"
        );
        let short = run(&format!(
            "zablab 1\nensemble servers={servers}\nuntil leader\nclient a\na create /x\n{epoch}\
             backup cold from=1 as=b\n{restart}{epoch}{restart}{epoch}"
        ));
        let timeline = with_requests_repeated(&short, writes);
        let end = end_of(&timeline, S1);
        assert!(end.head().expect("it moves").position.1 >= 3 * writes);
        assert!(end.head_at().starts_with("e3·"), "{}", end.head_at());
        let bytes = end.press("storage-record", "");
        let middle = end.head().expect("it moves").dragged_to(400.0);
        let dragged = Drawn::of(end.shot.focused(middle));
        let released = dragged.head().expect("it moves").released();
        for shot in [
            end.shot.focused(released),
            end.after_key(HeadKey::Start).shot,
            end.after_key(HeadKey::EarlierFile).shot,
            bytes.press("storage-field", "").shot,
            dragged.shot,
            bytes.shot,
            end.shot,
        ] {
            assert_readable(&shot);
        }
    }
}
