//! Checks the facts about surprising losers, two leaders, backups and restores, and that each
//! failure raises its question.

use std::collections::BTreeSet;

use zablab_core::base::rng::{Dice, Subject};
use zablab_core::history::Timeline;
use zablab_core::protocol::zab::state::{Phase, Role};
use zablab_core::protocol::{Decision, Effect};
use zablab_core::world::{Actor, Cause, Command, Outcome, Step, VaultEvent, World};
use zablab_tests::{Extent, sweep};
use zablab_view::incidents::{Incident, Victory};
use zablab_view::why::{
    BackupFailure, BackupFault, DefeatReason, Explainer, FailedRestore, Question, RestoreFault,
    Rivalry, RivalryEnd,
};
use zablab_view::writes::{Notes, Writes};

use super::why::played;
use super::{
    Played, Verdict, assert_none, claims, decisions, effects, ensure, improvised, incidents,
    moves_of, seeds,
};

pub(super) fn has_lost(victory: &Victory, world: &World) -> Verdict {
    let winner = world.host(victory.leader).process.as_ref();
    let winner = winner.ok_or("the winner is down")?;
    let running = world.hosts().iter().filter(|it| it.is_up() && !it.paused);
    let voters = running.filter(|it| winner.ensemble().is_voter(it.id));
    let expected = voters.map(|it| it.id).max().filter(|it| *it > winner.id());
    ensure!(victory.defeat.map(|it| it.loser) == expected, victory);
    if let Some(defeat) = victory.defeat
        && let DefeatReason::Outvoted(compared) = defeat.reason
    {
        let loser = world.host(defeat.loser).process.as_ref();
        let (better, worse) = (compared.better, compared.worse);
        ensure!(loser.is_some_and(|it| it.status().current == worse.peer_epoch));
        ensure!(better.peer_epoch > worse.peer_epoch || better.zxid > worse.zxid);
    }
    Ok(())
}

pub(super) fn both_lead(Rivalry { older, newer, end }: &Rivalry, world: &World) -> Verdict {
    let status = |id| world.host(id).process.as_ref().map(|it| it.status());
    for claim in [older, newer] {
        let own = status(claim.leader).map(|it| (it.role, it.phase, it.current));
        ensure!(own == Some((Role::Leading, Phase::Broadcast, claim.epoch)));
        for id in &claim.followers {
            ensure!(
                status(*id).and_then(|it| it.leader) == Some(claim.leader),
                id
            );
        }
    }
    ensure!(older.leader != newer.leader && older.epoch <= newer.epoch);
    ensure!((*end == RivalryEnd::Thaw) == world.host(older.leader).paused);
    Ok(())
}

pub(super) fn has_stalled(stall: &BackupFailure, step: &Step, world: &World) -> Verdict {
    let (vault, source) = (world.vault(), world.host(stall.source));
    let holds = match &stall.fault {
        BackupFault::VaultCut => vault.cut,
        BackupFault::SourceOff => !source.has_power(),
        BackupFault::ParentDeleted(name) => vault.get(name).is_none(),
        BackupFault::SourceBehind => {
            let mut peers = world.hosts().iter().filter_map(|it| it.process.as_ref());
            peers.any(|it| it.status().committed > stall.zxid)
        }
        _ => false,
    };
    ensure!(holds && step.cause == Cause::Operator, stall);
    Ok(())
}

pub(super) fn has_failed(restore: &FailedRestore, run: &Played<'_>, step: &Step) -> Verdict {
    let (server, host) = (restore.server, run.after(step).host(restore.server));
    let restores = |it: &Step| {
        matches!(&it.cause, Cause::Command(command) if matches!(&**command,
            Command::Copy { name, to } | Command::AdminRestore { name, to }
                if **name == *restore.backup && *to == server))
    };
    let since = run.up_to(step).iter().rposition(restores);
    let since = since.map_or(&[][..], |it| &run.up_to(step)[it..]);
    let is_given_up = step.outcomes.contains(&Outcome::Vault(VaultEvent::GivenUp {
        backup: restore.backup.clone(),
        server,
    }));
    let holds = match &restore.fault {
        RestoreFault::Running => is_given_up && host.is_up(),
        RestoreFault::DiskFull => is_given_up && host.disk.is_full(),
        RestoreFault::Refused(why) => {
            !since.is_empty() && effects(step).any(|it| *it == Effect::Halt(why.clone()))
        }
        RestoreFault::Undone { leader, mode } => {
            let of_leader = since.iter().filter(|it| it.actor == Actor::Server(*leader));
            of_leader.flat_map(decisions).any(|it| {
                matches!(it, Decision::PlannedSync { learner, plan, .. }
                    if *learner == server && plan.mode == *mode)
            }) && host
                .process
                .iter()
                .any(|it| it.status().logged != restore.zxid)
        }
    };
    ensure!(holds, restore);
    Ok(())
}

/// Log shipping and a second backup, each of which may fail, and then a restore.
fn backup_script(seed: u64) -> Vec<String> {
    let dice = &mut Dice::new(seed, Subject::Generator);
    let fault = *dice.pick(&[
        "vault cut",
        "crash 2 power",
        "crash 2 process",
        "partition 1,3,a 2",
        "backup stop c",
        "vault flip b file=log.100000001 offset=30 bit=1",
        "crash 2 process; wipe 2; restart 2",
        "run 1ms",
    ]);
    let restore = *dice.pick(&[
        "crash 1 process; copy b to=1; restart 1",
        "crash 3 power; copy b to=3; run 3s; restart 3",
        "restore b to=1,2,3",
        "restore b to=1,2,3; restart 1",
        "restore b to=1,2,3; disk 3 full",
    ]);
    let text = format!(
        "ensemble servers=3 seed={seed}; run 500ms; client a server=3; run 500ms; \
        backup full from=2 as=b; run 200ms; backup ship from=2 parent=b as=i every=500ms; \
        a create /p; run 50ms; backup full from=2 as=c; run {}ms; {fault}; a create /q; run 2s; \
        backup verify b; {restore}; run 3s",
        dice.between(1, 30)
    );
    text.split("; ").map(str::to_owned).collect()
}

/// The questions right after a step, for a reader who has seen all that came before it.
fn asked_after(step: &Step, run: &Played<'_>, notes: &Notes) -> Vec<Question> {
    let timeline = run.timeline;
    let writes = &Writes::at(run.after(step), timeline.monitor(), notes);
    let answers = Explainer { timeline, writes }.questions(step.id.0);
    answers.into_iter().map(|it| it.wait.question).collect()
}

fn check_questions(timeline: &Timeline, seen: &mut BTreeSet<&'static str>) -> Verdict {
    let (run, notes) = (Played::of(timeline), Notes::of(timeline));
    if let Some(first) = (timeline.monitor().verdicts().violations()).min_by_key(|it| it.at) {
        let asked = asked_after(run.step(first.at), &run, &notes);
        let is_about_it = |it: &Question| matches!(it, Question::Broken(_) | Question::Gone(_));
        ensure!(asked.iter().any(is_about_it), first, asked);
        seen.insert("breach");
    }
    for step in &run.steps {
        for outcome in &step.outcomes {
            let Outcome::Vault(event) = outcome else {
                continue;
            };
            let kind = match event {
                VaultEvent::Stopped { .. } => "stopped",
                VaultEvent::Broken { .. } => "broken",
                VaultEvent::GivenUp { .. } => "given up",
                VaultEvent::Verified { verdict, .. } if verdict.restorable.is_err() => "trial",
                _ => continue,
            };
            let is_about_it = |it: &Question| {
                matches!(it, Question::Backup(backup, _) | Question::Restore { backup, .. }
                    if backup == event.backup())
            };
            ensure!(
                asked_after(step, &run, &notes).iter().any(is_about_it),
                event
            );
            seen.insert(kind);
        }
    }
    Ok(())
}

sweep!(every_breach_raises_a_question);
fn every_breach_raises_a_question(extent: Extent) {
    let (mut seen, mut faults) = (BTreeSet::new(), Vec::new());
    for seed in seeds(extent.seeds(800)) {
        let mut lines = improvised::script(seed);
        let fault = check_questions(&played(&mut lines), &mut seen).err();
        faults.extend(fault.map(|why| format!("{why}\nscript: {}", lines.join("; "))));
    }
    assert_none(&faults);
    assert!(seen.contains("breach"));
}

#[test]
fn every_failed_backup_raises_a_question_and_is_told_truly() {
    let (mut seen, mut faults) = (BTreeSet::new(), Vec::new());
    for seed in seeds(60) {
        let mut lines = backup_script(seed);
        let timeline = &played(&mut lines);
        let (run, told) = (Played::of(timeline), moves_of(timeline));
        let mut verdicts = vec![check_questions(timeline, &mut seen)];
        for shown in &told {
            for incident in &shown.incidents {
                if let Incident::BackupStalled(_) | Incident::RestoreFailed(_) = incident {
                    seen.insert(claims::kind(incident));
                    verdicts.push(claims::check(&run, shown, incident).map(drop));
                }
            }
        }
        let fault = verdicts.into_iter().find_map(Result::err);
        faults.extend(fault.map(|why| format!("{why}\nscript: {}", lines.join("; "))));
    }
    assert_none(&faults);
    for kind in [
        "stopped",
        "broken",
        "given up",
        "trial",
        "backup stalled",
        "restore",
    ] {
        assert!(seen.contains(kind), "never checked: {kind}");
    }
}

#[test]
fn a_run_without_faults_is_never_stuck() {
    for seed in seeds(60) {
        let dice = &mut Dice::new(seed, Subject::Generator);
        let count = *dice.pick(&[3, 4, 5]);
        let mut lines = vec![format!("ensemble servers={count} stopped=all seed={seed}")];
        lines.extend(["client a", "a create /early"].map(str::to_owned));
        for id in 1..=count {
            lines.push(format!("run {}ms", dice.pick(&[1, 195, 205, 700, 4_000])));
            lines.push(format!("start {id}"));
        }
        lines.extend(["a create /late", "run 8s"].map(str::to_owned));
        let told = moves_of(&played(&mut lines));
        let mut all = incidents(&told);
        assert!(
            all.clone().any(|it| matches!(it, Incident::Won(_))),
            "{lines:?}"
        );
        assert!(
            !all.any(|it| matches!(it, Incident::Stalled(_))),
            "{lines:?}"
        );
    }
}
