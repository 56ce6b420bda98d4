//! Tests of the data for the panel that shows the vault: chains of incremental backups, progress, verification results, and the
//! cost of a disaster.

use super::cargo::COPIES;
use super::*;
use zablab_sim::world::vault::BackupKind;
use zablab_store::model::{Epoch, Zxid};
use zablab_view::vault::{Means, VaultBackup, VaultState, VaultView};
use zablab_view::{Lang, Target};

const CHAIN: &str = "zablab 1
ensemble servers=3 seed=7 pre-alloc=4K
until leader within=5s
client a server=1
a create /x \"1\"
until reply a OK within=2s
backup full from=2 as=b1
until backup b1 whole within=5s
a set /x \"2\"
until reply a OK within=2s
backup incremental from=2 parent=b1 as=b2
until backup b2 whole within=5s
backup verify b2
a set /x \"3\"
until reply a OK within=2s
";

fn named<'a>(view: &'a VaultView, name: &str) -> &'a VaultBackup {
    let found = view.backups.iter().find(|backup| backup.name == name);
    found.unwrap_or_else(|| panic!("{name} is in the vault"))
}

#[test]
fn the_panel_calls_a_backup_and_its_parent_as_the_lesson_does() {
    let mut lab = Lab::open(Some("full-and-incremental"));
    lab.dispatch(Action::Seek(u64::MAX));
    let view = lab.vault(Lang::En);
    let tuesday = named(&view, "Tuesday");
    assert_eq!(tuesday.id, "tuesday");
    assert_eq!(tuesday.parent.as_deref(), Some("Monday"));

    let view = at_end(CHAIN).vault(Lang::Zh);
    let ids = Vec::from_iter(view.backups.iter().map(|it| &it.id));
    assert_eq!(ids, ["b1", "b2"]);
    assert_eq!(view.backups[1].name, "b2");
}

#[test]
fn a_chain_is_shown_with_what_it_holds_and_what_it_lacks() {
    let view = at_end(CHAIN).vault(Lang::En);
    let (full, child) = (named(&view, "b1"), named(&view, "b2"));
    assert_eq!(
        (full.kind, child.kind),
        (BackupKind::Full, BackupKind::Incremental)
    );
    assert_eq!(child.parent.as_deref(), Some("b1"));
    assert_eq!((full.from, child.from), (None, Some(child.to)));
    assert_eq!(child.chain_bytes, full.bytes + child.bytes);
    assert_eq!(view.bytes, full.bytes + child.bytes);
    assert_eq!(
        (&full.state, &child.state),
        (&VaultState::Whole, &VaultState::Whole)
    );
    let verdict = child.verdict.as_ref().expect("it was tried");
    assert_eq!(verdict.range.map(|(_, last)| last), Some(child.to));
    assert!(verdict.words.zh.contains("可恢复"), "{}", verdict.words.zh);
    assert_eq!(full.verdict, None);
    let gap = view.gap.expect("a write came later");
    assert_eq!((gap.after, gap.count, view.lost_in_gap), (child.to, 1, 0));
    assert_eq!(view.toll, None);
    assert_eq!(
        at_end(CHAIN).frame().gap,
        Some(gap),
        "the bench says the same"
    );
}

#[test]
fn a_backup_under_way_has_a_progress_and_one_that_stopped_a_reason() {
    let script = format!("{COPIES}backup full from=2 as=b1 rate=1K\nrun 1200ms\n");
    let view = at_end(&script).vault(Lang::En);
    let VaultState::Taking {
        done,
        all,
        eta_us,
        ref file,
    } = named(&view, "b1").state
    else {
        panic!("it is under way: {:?}", view.backups);
    };
    assert!(
        0 < done && done <= all && !file.is_empty(),
        "{done} of {all}"
    );
    assert_eq!(eta_us, (all - done) * 1_000_000 / 1024);
    let cut = at_end(&format!("{script}vault cut\nrun 2s\n")).vault(Lang::En);
    assert!(cut.cut);
    let VaultState::Stopped { why, .. } = &named(&cut, "b1").state else {
        panic!("it has stopped: {:?}", cut.backups);
    };
    assert!(why.zh.contains("链路"), "{}", why.zh);
}

#[test]
fn a_joint_restore_shows_its_price_before_and_after() {
    let script = format!("{CHAIN}restore b2 to=1,2,3\n");
    let under_way = at_end(&script).vault(Lang::En);
    let restoring = under_way.restoring.expect("it is under way");
    assert_eq!((restoring.backup.as_str(), restoring.lost.len()), ("b2", 1));
    let done = format!(
        "{script}until leader within=30s\nuntil quiet within=30s\na set /x \"4\"\nuntil reply a OK within=10s\n"
    );
    let mut lab = at_end(&done);
    let view = lab.vault(Lang::En);
    assert_eq!(view.restoring, None);
    let toll = view.toll.expect("a restore costs");
    assert_eq!((toll.lost.clone(), toll.undeclared), (restoring.lost, 0));
    assert!(
        toll.rpo_us.is_some() && toll.rto_us.is_some_and(|us| us > 100_000),
        "{toll:?}"
    );
    assert!(toll.words.en.contains("RPO") && toll.words.zh.contains("RTO"));
    lab.dispatch(Action::Seek(3));
    assert_eq!(lab.vault(Lang::En).backups, []);
}

/// At every step, not only at the end, the backup panel counts as many lost writes as the table of the clients' writes (the
/// ledger).
#[test]
fn an_undeclared_loss_has_its_price_from_the_moment_it_happens() {
    let mut lab = Lab::open(Some("restored-one"));
    lab.dispatch(Action::Seek(u64::MAX));
    let len = lab.frame().step;
    let mut prices = Vec::new();
    for step in (0..=len).step_by(7).chain([len]) {
        lab.dispatch(Action::Seek(step));
        let (ledger, toll) = (lab.ledger(), lab.vault(Lang::En).toll);
        let (lost, undeclared) =
            toll.map_or((0, 0), |toll| (toll.lost.len() as u64, toll.undeclared));
        assert_eq!(
            (lost, undeclared),
            (ledger.lost, ledger.lost),
            "step {step}"
        );
        prices.push(lost);
    }
    prices.dedup();
    assert_eq!(prices, [0, 2]);
}

#[test]
fn a_rule_is_told_with_its_next_turn() {
    let script = "zablab 1
ensemble servers=3 seed=7 pre-alloc=4K
until leader within=5s
backup policy from=1 full=1h incremental=5m keep=3
backup cold from=1 as=c
run 1s
";
    let view = at_end(script).vault(Lang::En);
    let rule = view.policy.as_ref().expect("it is in force");
    assert_eq!(rule.next_us, Some(299_000_000));
    assert!(rule.words.zh.contains("全量"), "{}", rule.words.zh);
    assert_eq!(named(&view, "policy-1").kind, BackupKind::Full);
}

#[test]
fn what_the_leader_sends_stands_beside_what_an_operator_puts_there() {
    let script = format!(
        "{CHAIN}crash 1 power\nwipe 1\nrestart 1\nuntil synced 1 within=30s\nuntil quiet within=30s\n\
         restore b2 to=1,2,3\nuntil leader within=30s\nuntil quiet within=30s\n"
    );
    let view = at_end(&script).vault(Lang::En);
    let of = |automatic: bool| {
        let all = view.recoveries.iter();
        let mut found =
            all.filter(|r| r.server == ServerId(1) && r.means.is_automatic() == automatic);
        found
            .next_back()
            .unwrap_or_else(|| panic!("{:?}", view.recoveries))
    };
    let (by_leader, by_hand) = (of(true), of(false));
    assert!(
        by_leader.bytes > 0 && by_leader.took_us > 0,
        "{by_leader:?}"
    );
    assert!(
        by_hand.bytes > 0 && by_hand.at_us > by_leader.at_us,
        "{by_hand:?}"
    );
    assert!(by_hand.means.words().zh.contains("b2"));
}

#[test]
fn a_fork_at_any_step_of_a_recovery_still_lists_it() {
    let script =
        format!("{CHAIN}crash 1 power\nwipe 1\nbeat down\nrestart 1\nuntil synced 1 within=30s\n");
    let mut lab = at_end(&script);
    let whole = lab.vault(Lang::En).recoveries.clone();
    assert_eq!(whole.len(), 1);
    let down = lab.player().run.branch().beat("down");
    for step in down.expect("the script has this beat") + 1..lab.transport().total {
        let mut lab = at_end(&script);
        lab.dispatch(Action::Seek(step));
        lab.dispatch(Action::Perform(Command::Heal(None)));
        lab.dispatch(Action::Step(300));
        finish(&mut lab);
        assert_eq!(
            lab.vault(Lang::En).recoveries,
            whole,
            "fork after step {step}"
        );
    }
}

#[test]
fn what_an_operator_put_there_is_not_praised_for_what_the_leader_did() {
    let script = CHAIN
        .replace("backup full", "backup cold")
        .replace("until backup b1 whole within=5s\n", "");
    let script = script
        .split("backup incremental")
        .next()
        .expect("a beginning");
    let script = format!(
        "{script}a set /x \"3\"\nuntil reply a OK within=2s\ncrash 1 power\ncopy b1 to=1\nrestart 1\n\
         until synced 1 within=30s\nuntil quiet within=30s\n"
    );
    let view = at_end(&script).vault(Lang::En);
    let back = view.recoveries.last().expect("S1 came back");
    assert_eq!(
        (back.server, &back.means),
        (ServerId(1), &Means::Copy("b1".to_owned()))
    );
    assert_eq!(back.then, Some(Means::Diff), "{back:?}");
    assert_eq!(view.toll, None, "the others served all the time");
}

#[test]
fn files_that_bring_everything_back_cost_nothing_but_time() {
    let script = "zablab 1
ensemble servers=3 seed=13
until leader 3 within=10s
client a server=2
a create /stock \"40\"
until reply a OK within=5s
until quiet within=5s
backup cold from=2 as=b1
crash 1 power
crash 2 power
crash 3 power
wipe 1
wipe 2
wipe 3
";
    let lost = at_end(script)
        .vault(Lang::En)
        .toll
        .expect("everything is gone");
    assert_eq!((lost.lost.len(), lost.rto_us), (1, None));
    let script = format!(
        "{script}copy b1 to=1\ncopy b1 to=2\ncopy b1 to=3\nrestart 1\nrestart 2\nrestart 3\n\
         until leader within=20s\nuntil quiet within=20s\na set /stock \"39\"\nuntil reply a OK within=30s\n"
    );
    let mut lab = at_end(&script);
    let back = lab.vault(Lang::En).toll.expect("it was a disaster");
    assert_eq!(back.lost.len(), 0);
    assert!(back.rto_us.is_some_and(|rto| rto > 0), "{back:?}");
    assert!(back.words.en.starts_with("RPO 0"), "{}", back.words.en);
    assert_eq!(lab.ledger().lost, 0);
}

/// Restoring all servers from a newer backup brings back writes that an earlier restore discarded.
#[test]
fn a_later_restore_brings_back_what_an_earlier_one_ended() {
    let to = |name: &str| {
        format!("restore {name} to=1,2,3\nuntil leader within=30s\nuntil quiet within=30s\n")
    };
    let standing = |script: &str| {
        let lab = at_end(script);
        let first = Zxid::new(Epoch(1), u32::MAX);
        lab.run()
            .branch()
            .index
            .commits()
            .committed_between(Zxid::ZERO, first, lab.run().at())
    };
    let before = standing(CHAIN);
    let ended = standing(&format!("{CHAIN}{}", to("b1")));
    let again = standing(&format!("{CHAIN}{}{}", to("b1"), to("b2")));
    assert_eq!([ended, again], [before - 2, before - 1]);
}

/// An operation that is not possible yet is still listed, and says what it needs.
#[test]
fn an_increment_is_offered_before_there_is_a_full_backup_and_shipping_can_be_ended() {
    let offered = |script: &str| {
        let mut lab = at_end(script);
        let groups = lab.offers(&Target::Vault).into_iter();
        let all = groups.flat_map(|group| group.all);
        all.map(|offer| (offer.id, offer.refusal.map(|why| why.en), offer.line))
            .collect::<Vec<_>>()
    };
    let find = |all: &[(String, Option<String>, String)], id: &str| {
        let found = all.iter().find(|(name, ..)| name == id);
        found.unwrap_or_else(|| panic!("{id} in {all:?}")).clone()
    };
    let before = offered("zablab 1\nensemble servers=3 seed=7\nuntil leader within=5s\n");
    for id in ["incremental-S2", "ship-S2"] {
        let (_, why, line) = find(&before, id);
        assert!(
            why.is_some_and(|why| why.contains("Take a full one first")),
            "{id}"
        );
        assert_eq!(line, "");
    }
    let script = format!("{CHAIN}backup ship from=2 parent=b2 as=ship1 every=1s\nrun 100ms\n");
    let shipping = offered(&script);
    assert_eq!(find(&shipping, "stop-ship1").2, "backup stop ship1");
    assert!(
        find(&shipping, "ship-S2").2.contains("as=ship2"),
        "{shipping:?}"
    );
}

#[test]
fn a_restore_of_older_data_remembers_that_sessions_had_ended_before() {
    let lab = at_end(
        "zablab 1\nensemble servers=3 observers=1 seed=1797890458 tick=200ms init-limit=6 sync-limit=5 commit-log=10 \
         latency=0ms..1ms fsync=0ms..1ms snap-rate=20000\nclient c1 server=1 timeout=2s\nuntil leader within=1m\n\
         c1 create /b\nbackup full from=2 as=b1 rate=8K\nc1 create /b/z ephemeral sequential\n\
         backup policy from=1 full=5172ms incremental=1196ms as=rule rate=1K\nrun 450ms\n\
         restore b1 to=1,2,3,4 sessions=drop\nrun 3071ms\nclient c4 server=2 timeout=9s\n\
         backup ship from=1 parent=rule-2 as=b4 every=351ms rate=1K\nrun 5905ms\n\
         restore b4-1 to=1,2,3,4 sessions=drop epoch=3\nstep 14\nrestore rule-2 to=1,2,3,4\nuntil quiet within=90s\n",
    );
    let monitor = lab.run().branch().timeline.monitor();
    assert_eq!(monitor.verdicts().violations().next(), None);
}
