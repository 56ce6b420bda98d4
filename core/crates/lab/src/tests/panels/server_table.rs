//! Tests of what the server table shows besides plain log entries: entries that were just truncated ("ghosts"), damage, the range
//! that a snapshot covers, the progress of an election, partitions, and older transactions when scrolled back.

use super::*;
use zablab_view::frame::{
    Cell, ClientOutcome, InLog, MessageFate, Phase, RecordDamage, ServerRow, SyncMode,
};
use zablab_view::strip::Strip;

fn ran(script: &str) -> Lab {
    Lab::new(&format!("zablab 1\n{script}")).expect("the script is good")
}

fn at_beat(lab: &mut Lab, name: &str) -> Arc<Frame> {
    lab.dispatch(Action::SeekBeat(name.to_owned()));
    lab.frame()
}

fn ghosts(row: &ServerRow) -> usize {
    let cells = row.cells.iter();
    cells.filter(|c| c.state == CellState::Truncated).count()
}

#[test]
fn what_was_cut_away_stays_as_a_ghost_until_something_else_happened() {
    let mut lab = ran(&format!(
        "{WRITES}partition 3,b 1,2,a\nb create /tail \"x\"\nrun 60ms\ncrash 3 process\nheal\n\
         until leader within=9s\nrestart 3\nuntil synced 3 within=9s\nrun 2s\n"
    ));
    let frames = frames(&mut lab);
    let shown: Vec<u64> = frames
        .iter()
        .filter(|frame| frame.servers.iter().any(|row| ghosts(row) > 0))
        .map(|frame| frame.step)
        .collect();
    assert!(shown.len() > 1, "longer than one step: {shown:?}");
    let last = frames.last().expect("a run has an end");
    assert!(last.servers.iter().all(|row| ghosts(row) == 0));
    // Seeking to a step gives the same frame as stepping to it.
    let step = shown[shown.len() / 2];
    lab.dispatch(Action::Seek(0));
    lab.dispatch(Action::Seek(step));
    assert_eq!(*lab.frame(), *frames[step as usize]);
}

const WRITES: &str = "ensemble servers=3 seed=5\nuntil leader within=5s\nclient a server=1\n\
    client b server=3\n\
    a create /a \"1\"\nuntil reply a within=5s\na create /b \"2\"\nuntil reply a within=5s\n\
    a create /c \"3\"\nuntil reply a within=5s\nuntil quiet within=5s\n";

#[test]
fn damage_in_a_log_is_seen_at_its_place_and_no_other() {
    let mut lab = ran(&format!(
        "{WRITES}crash 2 power\ndisk 2 flip file=log.100000001 offset=200 bit=3\nbeat flipped\nrun 10ms\n"
    ));
    let frame = at_beat(&mut lab, "flipped");
    let damaged: Vec<(usize, usize)> = frame
        .servers
        .iter()
        .enumerate()
        .flat_map(|(row, server)| {
            let cells = server.cells.iter().enumerate();
            let bad =
                |(_, cell): &(usize, &Cell)| cell.record == InLog::Damaged(RecordDamage::Corrupt);
            cells
                .filter(bad)
                .map(move |(at, _)| (row, at))
                .collect::<Vec<_>>()
        })
        .collect();
    assert_eq!(damaged.len(), 1, "{damaged:?}");
    assert_eq!(damaged[0].0, 1, "it is on S2");
    let cell = frame.servers[1].cells[damaged[0].1];
    assert_eq!((cell.state, cell.durable), (CellState::Missing, false));
}

#[test]
fn a_snapshot_is_a_bracket_that_is_fuzzy_while_writes_go_on() {
    let mut lab = ran(&format!(
        "{WRITES}snapshot 1\na create /d \"4\"\nuntil reply a within=5s\na create /e \"5\"\nuntil reply a within=5s\nbeat done\nrun 10ms\n"
    ));
    let last = at_beat(&mut lab, "done");
    let newest = last.servers[0].spans.first().expect("S1 has a snapshot");
    assert!(!newest.writing && newest.durable, "{newest:?}");
    let strip = Strip::fit(&last.columns, 8);
    assert!(strip.reach(newest.zxid) >= zablab_view::strip::Reach::Column(0));
}

#[test]
fn a_backup_leaves_a_gap_that_grows_with_every_write() {
    let mut lab = ran(&format!(
        "{WRITES}backup cold from=1 as=b1\nbeat backed-up\na create /d \"4\"\nuntil reply a within=5s\na create /e \"5\"\n\
         until reply a within=5s\nbeat later\nrun 10ms\n"
    ));
    let frame = at_beat(&mut lab, "backed-up");
    assert_eq!((frame.backups.len(), frame.gap), (1, None));
    let gap = at_beat(&mut lab, "later")
        .gap
        .expect("two writes are in no backup");
    assert_eq!((gap.count, gap.after), (2, frame.backups[0].zxid));
}

#[test]
fn an_election_shows_who_votes_for_whom_and_why_a_vote_changed() {
    let five = frames(&mut ran("ensemble servers=5\nuntil leader within=10s\n"));
    let phases = five.iter().filter_map(|frame| frame.phase.as_ref());
    let reasons: Vec<&str> = phases.map(|p| p.reason.en.as_str()).collect();
    assert!(
        reasons.iter().any(|r| r.contains("changes its vote to S")),
        "{reasons:?}"
    );
    let mut lab = Lab::open(Some("leader-power-loss"));
    let frames = frames(&mut lab);
    let seen = |phase| {
        frames
            .iter()
            .filter_map(move |f| f.phase.as_ref().filter(|p| p.phase == phase))
    };
    let reasons: Vec<&str> = seen(Phase::Election)
        .map(|p| p.reason.en.as_str())
        .collect();
    assert!(
        reasons
            .iter()
            .any(|r| r.contains("S4 has no vote; it expects S")),
        "{reasons:?}"
    );
    assert!(seen(Phase::Election).any(|p| p.fact.en.contains("majority")));
    let slots = seen(Phase::Election).map(|p| p.slots.len()).max();
    assert_eq!(slots, Some(3), "one slot for each voter");
    assert!(
        seen(Phase::Discovery).any(|p| p.slots.iter().any(|s| s.says == "e0" || s.says == "e1"))
    );
    assert!(seen(Phase::Discovery).all(|p| !p.reason.zh.is_empty()));
    assert!(seen(Phase::Synchronization).any(|p| p.slots.iter().any(|s| s.says == "DIFF")));
    assert!(
        frames[frames.len() - 1].phase.is_none(),
        "nothing is shown in broadcast"
    );
}

#[test]
fn a_returning_server_shows_what_it_gets_with_the_numbers() {
    let mut lab = ran(&format!(
        "{WRITES}crash 2 process\na create /d \"4\"\nuntil reply a within=9s\na create /e \"5\"\nuntil reply a within=9s\n\
         restart 2\nuntil synced 2 within=9s\n"
    ));
    let frames = frames(&mut lab);
    let syncs = frames.iter().filter_map(|f| f.servers[1].sync.as_ref());
    let plans: Vec<_> = syncs.filter(|s| s.why.en != "gets no write").collect();
    assert!(!plans.is_empty());
    for plan in plans {
        assert_eq!(plan.mode, SyncMode::Diff, "{plan:?}");
        assert!(plan.what.starts_with("DIFF e"), "{plan:?}");
        assert!(
            plan.told.en.contains("gets") && plan.told.zh.contains("补收"),
            "{plan:?}"
        );
    }
}

#[test]
fn a_partition_parts_the_rows_and_one_cut_link_does_not() {
    let mut lab = ran(&format!(
        "{WRITES}cut 1 2\nbeat link\npartition 1 2,3\nbeat parted\nrun 10ms\n"
    ));
    assert_eq!(at_beat(&mut lab, "link").groups.len(), 1);
    let groups: Vec<usize> = at_beat(&mut lab, "parted")
        .groups
        .iter()
        .map(Vec::len)
        .collect();
    assert_eq!(groups, [1, 2]);
}

#[test]
fn a_message_that_is_lost_is_shown_in_the_step_that_lost_it() {
    let mut lab = Lab::open(Some("leader-power-loss"));
    let frames = frames(&mut lab);
    let lost = |frame: &Frame| {
        frame
            .lost
            .iter()
            .filter(|m| m.fate == MessageFate::Lost)
            .count()
    };
    let steps: Vec<usize> = (0..frames.len())
        .filter(|at| lost(&frames[*at]) > 0)
        .collect();
    assert!(!steps.is_empty());
    assert_eq!(lost(&frames[frames.len() - 1]), 0);
}

#[test]
fn older_columns_are_shown_on_request_and_the_newest_again() {
    let writes: String = (0..60).map(|n| format!("a create /n{n} \"x\"\n")).collect();
    let mut lab = ran(&format!("{WRITES}{writes}until quiet within=60s\n"));
    lab.dispatch(Action::Seek(u64::MAX));
    let newest = lab.frame().columns.clone();
    assert!(newest.later.is_none() && newest.fold.is_some());
    lab.dispatch(Action::Columns(Some(-30)));
    let older = lab.frame().columns.clone();
    let later = older.later.expect("newer columns are folded");
    assert_eq!(later.last, *newest.shown.last().expect("columns"));
    assert_eq!(
        later.first.counter,
        older.shown.last().expect("columns").counter + 1
    );
    assert_eq!(lab.frame().servers[0].cells.len(), older.shown.len());
    assert!(
        lab.frame().servers[0].reaches >= Some(later.last),
        "how far it reaches is not cut"
    );
    lab.dispatch(Action::Columns(Some(5)));
    let nearer = lab.frame().columns.clone();
    assert!(nearer.shown.last() > older.shown.last() && nearer.shown.last() < newest.shown.last());
    lab.dispatch(Action::Columns(None));
    assert_eq!(lab.frame().columns, newest);
}

#[test]
fn a_confirmed_write_that_is_lost_keeps_its_column() {
    let mut lab = Lab::open(Some("not-on-disk"));
    let told = at_beat(&mut lab, "told");
    let confirmed = *told.columns.shown.last().expect("columns");
    assert_eq!(told.columns.lost, Vec::<usize>::new());
    let end = at_beat(&mut lab, "end");
    let mut lost = end.columns.lost.iter().map(|at| end.columns.shown[*at]);
    assert!(lost.any(|zxid| zxid == confirmed));
}

#[test]
fn what_only_a_snapshot_holds_is_told_from_what_the_log_holds() {
    let mut lab = ran(
        "ensemble servers=3 seed=1\nuntil leader 3 within=10s\nuntil quiet within=5s\nclient a server=3\n\
         until quiet within=5s\na create /x \"1\"\nuntil reply a OK within=5s\nuntil quiet within=5s\n\
         crash 2 process\nwipe 2\nrestart 2\nuntil synced 2 within=20s\nbeat late\nrun 10ms\n",
    );
    let frame = at_beat(&mut lab, "late");
    let records = frame.servers.iter().map(|row| row.cells[0].record);
    let purged: Vec<bool> = records.map(|record| record == InLog::Purged).collect();
    assert_eq!(purged, [false, true, false], "S2 took the tree");
    assert_eq!(frame.servers[1].cells[0].state, CellState::Applied);
    assert!(
        frame.servers[1]
            .spans
            .iter()
            .any(|span| span.zxid >= frame.columns.shown[0])
    );
}

#[test]
fn a_record_that_was_half_written_is_torn_and_not_merely_missing() {
    let mut lab = ran(
        "ensemble servers=3 seed=47\nuntil leader 3 within=10s\nuntil quiet within=5s\nclient a server=2\n\
         until quiet within=5s\ndisk 1 slow=50x\ncrash 1 power at=after-write\na create /order \"torn in two\"\n\
         until crash 1 within=5s\nbeat torn\nrun 10ms\n",
    );
    let frame = at_beat(&mut lab, "torn");
    let last = frame.servers[0].cells.last().expect("the leader has it");
    assert_eq!(last.record, InLog::Damaged(RecordDamage::Torn));
    assert!(last.state == CellState::Missing && !last.durable);
}

#[test]
fn a_session_that_the_leader_ends_takes_its_znode_along() {
    let mut lab = Lab::open(Some("session-expiry"));
    lab.dispatch(Action::SeekBeat("expired".to_owned()));
    let ended = lab.frame().followed.clone().expect("the text names it");
    let said = (ended.request.as_str(), &ended.answer);
    assert_eq!(said, ("closeSession", &ClientOutcome::ByLeader));
    lab.dispatch(Action::SeekBeat("unaware".to_owned()));
    let lock = lab.frame().followed.clone().expect("the text names it");
    assert_eq!(lock.request, "create /lock");
    assert_eq!(lock.undone.len(), 3, "{lock:?}");
}

#[test]
fn what_was_purged_from_the_logs_is_still_held_by_the_snapshots() {
    let mut lab = Lab::open(Some("purge"));
    lab.dispatch(Action::SeekBeat("end".to_owned()));
    let frame = lab.frame();
    let fold = frame.columns.fold.expect("not all writes have room");
    assert_eq!(fold.first.counter, 1);
    assert!(frame.servers[0].fold.state >= CellState::Committed);
}

#[test]
fn a_write_that_a_restore_left_out_stays_in_the_picture_as_given_up() {
    let mut lab = Lab::open(Some("safe-restore"));
    let frame = at_beat(&mut lab, "serves");
    let request = frame.clients[0].request.as_ref().expect("it has asked");
    assert_eq!(request.text, "create /final");
    assert!(request.lost && request.given_up, "{request:?}");
    assert_eq!(frame.columns.lost.len(), 1, "{:?}", frame.columns);
    assert_eq!(frame.columns.given_up, frame.columns.lost);
    let verdict = frame.verdict.as_ref().expect("there are writes");
    let fact = verdict.fact.en.as_str();
    assert_eq!(fact, "committed, but given up", "{verdict:?}");
}

#[test]
fn a_write_that_waits_for_the_log_is_counted_as_queued() {
    let mut lab = Lab::open(Some("queued-history"));
    let frame = at_beat(&mut lab, "queued");
    let queued: Vec<usize> = frame.servers.iter().map(|row| row.queued()).collect();
    assert_eq!(queued, [1, 0, 0]);
}

#[test]
fn a_session_is_no_write_that_a_backup_lacks() {
    let mut lab = Lab::open(Some("old-backup-shipped"));
    let gap = at_beat(&mut lab, "restored").gap.expect("two came later");
    assert_eq!(gap.count, 2, "a session was opened and closed around them");
}

#[test]
fn a_refused_write_is_in_all_logs_and_no_client_got_ok_for_it() {
    let wait = "until quiet within=5s\n";
    let mut lab = ran(&format!(
        "ensemble servers=3\nuntil leader within=9s\nclient a\na create /x\n{wait}a create /x\n{wait}"
    ));
    lab.dispatch(Action::Seek(u64::MAX));
    let frame = lab.frame();
    let told = |at: usize| frame.servers.iter().any(|row| row.cells[at].told);
    let last = frame.columns.shown.len() - 1;
    assert_eq!([told(last - 1), told(last)], [true, false]);
    let verdict = frame.verdict.as_ref().expect("there are writes");
    assert!(verdict.reason.en.starts_with("refused"), "{verdict:?}");
}

#[test]
fn a_client_with_a_dead_connection_is_cut_off() {
    for (scenario, beat, name) in [
        ("recipe-config", "one-is-away", "b"),
        ("tail-truncated", "returns", "a"),
    ] {
        let mut lab = Lab::open(Some(scenario));
        let frame = at_beat(&mut lab, beat);
        let cut = frame.clients.iter().filter(|client| client.cut);
        let cut: Vec<&str> = cut.map(|client| client.name.as_str()).collect();
        assert_eq!(cut, [name], "{scenario}");
    }
}

#[test]
fn what_is_only_in_the_data_keeps_its_columns_and_its_place_in_the_list() {
    let mut lab = Lab::open(Some("dirty-snapshot-shipped"));
    let frame = at_beat(&mut lab, "answered");
    let stray = |row: &ServerRow| {
        let cells = row.cells.iter();
        cells.filter(|cell| cell.state == CellState::Stray).count()
    };
    let strays: Vec<usize> = frame.servers.iter().map(stray).collect();
    assert_eq!(strays, [0, 0, 3]);
    let slots = lab.ledger().rows.into_iter().flat_map(|row| row.slots);
    let listed = slots.filter(|slot| slot.state == CellState::Stray).count();
    assert_eq!(listed, 3);
}

#[test]
fn what_a_power_loss_took_is_told_until_the_server_starts() {
    let mut lab = Lab::open(Some("lying-disk"));
    let lost = |frame: &Frame| {
        frame
            .servers
            .iter()
            .map(|row| row.disk.lost)
            .collect::<Vec<_>>()
    };
    // S1 lost its unsynced bytes one step before S2 did. Both losses must still be shown.
    let both = at_beat(&mut lab, "power-loss");
    assert_eq!(lost(&both), [114, 114, 0]);
    assert_eq!(lost(&at_beat(&mut lab, "without-it")), [0, 0, 0]);
    assert_eq!(lost(&at_beat(&mut lab, "told")), [0, 0, 0]);
}

#[test]
fn few_sentences_have_the_one_that_matters_most() {
    let mut lab = Lab::open(Some("half-a-write"));
    lab.dispatch(Action::Seek(127));
    let caption = &lab.frame().caption;
    let said = |most| caption.shortened(most).map(|text| text.en.as_str());
    assert!(said(1).eq([caption.sentences[caption.main].en.as_str()]));
    assert!(
        said(1).all(|text| text.starts_with("S1 loses power")),
        "{caption:?}"
    );
    assert!(
        said(2)
            .next()
            .is_some_and(|text| text.starts_with("S1 gets PROPOSAL"))
    );
    assert_eq!(said(9).count(), caption.sentences.len());
}
