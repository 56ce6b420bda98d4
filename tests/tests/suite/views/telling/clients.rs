//! Checks what is said of sessions, refusals and notifications, in runs that are full of them.

use std::collections::BTreeSet;

use zablab_core::base::rng::{Dice, Subject};
use zablab_core::base::{Duration, SessionId};
use zablab_core::history::{Keep, Timeline};
use zablab_core::model::{ErrorCode, TxnBody};
use zablab_core::protocol::zab::TimeoutStart;
use zablab_core::protocol::{Decision, Effect};
use zablab_core::tree::NodeOwner;
use zablab_core::world::{Actor, Cause, ClientState, Command, End, Outcome, Step, World};
use zablab_tests::{Extent, outages, sweep};
use zablab_view::why::{
    ClientFact, Explainer, GapKind, Ground, Need, Question, Refusal, SessionEnd, SessionEndCause,
    Survival, WatchGap, ZnodeKind,
};
use zablab_view::writes::{Notes, Writes};

use super::why::played;
use super::{Played, Verdict, assert_none, decisions, effects, ensure, seeds};

pub(super) fn has_ended(run: &Played<'_>, step: &Step, end: &SessionEnd) -> Verdict {
    let index = usize::from(end.client.0);
    let (client, world) = (&run.before(step).clients()[index], run.after(step));
    let session = client.session;
    ensure!(Duration::from_ms(client.timeout_ms as u64) == end.granted);
    let expires = decisions(step).any(|it| {
        matches!(it, Decision::ExpiredSession { session: own }
            | Decision::LocalSession { session: own, .. } if *own == session)
    });
    let is_closed = run.timeline.monitor().ledger().any(|(record, at, _)| {
        at < step.id
            && record.txn.header.session == session
            && matches!(record.txn.body, TxnBody::CloseSession { .. })
    });
    let is_local_at = |id| (world.host(id).process.iter()).any(|it| it.service().is_local(session));
    match end.how {
        SessionEndCause::Silence { server, start, .. } => {
            ensure!(expires && step.actor == Actor::Server(server));
            ensure!(matches!(step.cause, Cause::Timer(_)));
            let serves = |it: &World| it.host(server).process.iter().any(|peer| peer.serves());
            let idle = run.up_to(step).iter().rfind(|it| !serves(run.before(it)));
            let began = idle.ok_or("it has always served")?.at;
            // A timer that runs out during a pause fires when the server resumes.
            let last_time_of = |command: Command| {
                let is_it =
                    |it: &&Step| matches!(&it.cause, Cause::Command(own) if **own == command);
                run.up_to(step).iter().rfind(is_it).map(|it| it.at)
            };
            let paused = last_time_of(Command::Pause(server))
                .filter(|_| last_time_of(Command::Resume(server)) == Some(step.at));
            let (led, ran) = (step.at.since(began), paused.unwrap_or(step.at).since(began));
            let is_new = end.granted <= led && ran <= end.granted + world.config().tick;
            ensure!(is_new || start != TimeoutStart::NewLeader, led);
        }
        SessionEndCause::Ordered => {
            ensure!(expires && matches!(step.cause, Cause::Command(_)));
        }
        SessionEndCause::GaveUp(_) => {
            let event = Outcome::GaveUpSession { client: end.client };
            ensure!(step.outcomes.contains(&event) && !is_closed);
        }
        SessionEndCause::LocalDropped(server) => {
            ensure!(world.config().local_sessions && !is_local_at(server));
        }
        SessionEndCause::LocalMoved(server) => {
            ensure!(world.config().local_sessions && client.server != Some(server));
        }
        SessionEndCause::Forgotten => {
            ensure!(!is_closed && !run.has_one_history(step) || world.config().local_sessions);
        }
    }
    Ok(())
}

pub(super) fn is_refused_again(run: &Played<'_>, step: &Step, refusal: &Refusal) -> Verdict {
    let refuses = |step: &&Step| {
        let is_from_party = matches!(&step.cause, Cause::Delivered(it) if it.from == refusal.party);
        step.actor == Actor::Server(refusal.server)
            && decisions(step).any(|decision| match (decision, refusal.ground) {
                (Decision::RefusedStaleServer { seen, .. }, Ground::Zxid { seen: said, .. }) => {
                    is_from_party && *seen == said
                }
                (Decision::RefusedEpoch { offered, accepted }, said) => {
                    let (offered, accepted) = (*offered, *accepted);
                    said == Ground::Epoch { offered, accepted }
                }
                (Decision::LearnerHasNewerMembers { learner, .. }, Ground::Members { .. }) => {
                    End::Server(*learner) == refusal.party
                }
                (Decision::RefusedReadOnly { .. }, Ground::ReadOnly(_)) => is_from_party,
                _ => false,
            })
    };
    ensure!(refuses(&step) && run.up_to(step).iter().filter(refuses).count() > 1);
    Ok(())
}

pub(super) fn is_late(run: &Played<'_>, step: &Step, gap: &WatchGap) -> Verdict {
    let events = |world: &World| world.clients()[usize::from(gap.client.0)].events.clone();
    let all = events(run.after(step));
    ensure!(all.len() > events(run.before(step)).len());
    ensure!(all.last().is_some_and(|it| *it.event.path == gap.path));
    let writes = |it: &Effect| {
        matches!(it, Effect::Propose(record) if record.zxid() == gap.zxid
            && record.txn.body.paths().iter().any(|path| path.starts_with(&gap.path)))
    };
    let proposal = run.up_to(step).iter().find(|it| effects(it).any(writes));
    ensure!(proposal.is_some_and(|it| it.at + gap.delay <= step.at), gap);
    Ok(())
}

/// Clients with short timeouts, watches, a lock and a retry, under faults that last.
fn script(seed: u64) -> Vec<String> {
    let dice = &mut Dice::new(seed, Subject::Generator);
    let settings = *dice.pick(&["", "", "local-sessions=yes", "profile=3.8.0"]);
    let mut text = format!("ensemble servers=3 seed={seed} {settings}\nrun 500ms\n");
    for name in ["a", "b", "c"] {
        let (server, timeout) = (dice.between(1, 3), dice.pick(&["2s", "4s", "30s"]));
        text += &format!("client {name} server={server} timeout={timeout}\n");
    }
    text += "run 500ms\na create /e ephemeral\nb create /w\nc recipe lock /l\nrun 100ms\n";
    for round in 0..dice.between(2, 4) {
        let (server, client) = (dice.between(1, 3), *dice.pick(&["a", "b", "c"]));
        let (fault, repair) = match dice.below(8) {
            0 => (format!("pause {client}"), format!("resume {client}")),
            1 => (format!("partition 1,2,3 {client}"), "heal".to_owned()),
            2 => (
                format!("crash {server} process"),
                format!("restart {server}"),
            ),
            3 => (
                format!("pause {client}\nrun 1s\ncrash 3 process"),
                format!("resume {client}\nrestart 3"),
            ),
            4 => (
                format!(
                    "crash 1 process\ncrash 2 process\ncrash 3 process\n{}",
                    dice.pick(&["run 1ms", "wipe 1\nwipe 2\nwipe 3"])
                ),
                "restart 1\nrestart 2\nrestart 3".to_owned(),
            ),
            5 => (format!("expire {client}"), "heal".to_owned()),
            6 => ("a drop".to_owned(), "heal".to_owned()),
            _ => ("lose next reply".to_owned(), "heal".to_owned()),
        };
        let write = format!("b create /n{round}");
        let wait = dice.pick(&["800ms", "3s", "7s"]);
        text += &format!("a get /w watch\nrun 50ms\n{fault}\n{write}\nb set /w \"{round}\"\n");
        text += &format!("run {wait}\n{repair}\nrun 3s\n{write}\nrun 100ms\n");
    }
    text.lines().map(str::to_owned).collect()
}

/// The clients that find in a step that their session is over, or whose end the step commits.
fn ended_in(run: &Played<'_>, step: &Step) -> Vec<Question> {
    let closes = |session: SessionId| {
        run.timeline.monitor().ledger().any(|(record, at, _)| {
            at == step.id
                && record.txn.header.session == session
                && matches!(record.txn.body, TxnBody::CloseSession { .. })
        })
    };
    let clients = run.before(step).clients().iter();
    let ended = clients.zip(run.after(step).clients()).filter(|(old, new)| {
        old.is_active() && (new.state == ClientState::Expired || closes(old.session))
    });
    ended.map(|(it, _)| Question::SessionEnded(it.id)).collect()
}

sweep!(every_session_that_ends_unasked_has_a_question);
fn every_session_that_ends_unasked_has_a_question(extent: Extent) {
    let (mut seen, mut faults, mut count) = (BTreeSet::new(), Vec::new(), 0);
    for seed in seeds(extent.seeds(400)) {
        let mut lines = script(seed);
        let runner = outages::play(&mut lines);
        let (recording, len) = (runner.timeline().recording(), runner.timeline().len());
        let timeline = &Timeline::replay(recording, len, Keep::Everything);
        let (run, notes) = (Played::of(timeline), Notes::of(timeline));
        let mut wrong = Vec::from_iter(super::check(timeline, &mut seen).err());
        for step in &run.steps {
            for question in ended_in(&run, step) {
                let writes = &Writes::at(run.after(step), timeline.monitor(), &notes);
                // A pause looks back only as far as the reader's last action.
                let is_learned = matches!(step.actor, Actor::Client(_));
                for since in [0, if is_learned { step.id.0 } else { 0 }] {
                    let all = Explainer { timeline, writes }.answers(since);
                    if !all.iter().any(|it| it.wait.question == question) {
                        wrong.push(format!("{:?}, since {since}: no {question:?}", step.at));
                    }
                }
                count += 1;
            }
        }
        let script = lines.join("; ");
        faults.extend(
            wrong
                .first()
                .map(|why| format!("seed {seed}: {why}\nscript: {script}")),
        );
    }
    assert_none(&faults);
    let kinds = ["session", "renewed", "notified", "retry"];
    assert!(
        count > 10 && kinds.iter().all(|it| seen.contains(it)),
        "{count} {seen:?}"
    );
}

/// One watch of any kind, and then a few changes at and below its znode, without a fault.
fn watch_script(seed: u64) -> Vec<String> {
    let dice = &mut Dice::new(seed, Subject::Generator);
    let mut lines = vec![
        "until quiet; client r server=1; client w server=3; until quiet",
        *dice.pick(&["w create /w; w create /w/a", "w create /w", "run 1ms"]),
        "until quiet",
        *dice.pick(&[
            "r get /w watch",
            "r ls /w watch",
            "r exists /w watch",
            "r watch /w",
            "r watch /w recursive",
            "r watch / recursive",
        ]),
    ];
    for _ in 0..dice.between(1, 3) {
        lines.push(match dice.chance(1, 4) {
            true => "until quiet; r unwatch /w; until quiet",
            false => "until quiet",
        });
        lines.push(*dice.pick(&[
            "w create /w",
            "w set /w; w set /w",
            "w set /w/a",
            "w create /w/a/x",
            "w create /w/s acl=digest:x:y:cdrwa",
            "w acl /w world:anyone:crdw",
        ]));
    }
    let text = format!("ensemble seed={seed}; {}; run 1s", lines.join("; "));
    text.split("; ").map(str::to_owned).collect()
}

/// Compares the reason for a missed notification with the client's own watches and events.
fn is_missed(gap: &WatchGap, timeline: &Timeline) -> Verdict {
    let (then, now) = (timeline.world_at(gap.commit), timeline.world());
    let [before, after] = [&then, now].map(|it| &it.clients()[usize::from(gap.client.0)]);
    let (is_waiting, heard) = (!before.watches.is_empty(), after.events.len());
    let holds = match gap.kind {
        GapKind::NeverSet(error) => error == ErrorCode::NoNode && !is_waiting && heard == 0,
        GapKind::Removed => !is_waiting && heard == before.events.len(),
        GapKind::Used => heard == 1 && gap.changes > 1,
        GapKind::Withheld => is_waiting && heard < gap.changes,
        GapKind::Below | GapKind::OnlyAcl | GapKind::ChildsData | GapKind::NewChild => {
            let is_recursive = !before.watches.list().recursive.is_empty();
            is_waiting
                && heard == before.events.len()
                && (!is_recursive || gap.kind == GapKind::OnlyAcl)
        }
        _ => false,
    };
    ensure!(holds, gap);
    Ok(())
}

fn client_facts(timeline: &Timeline) -> Vec<ClientFact> {
    let notes = Notes::of(timeline);
    let writes = &Writes::at(timeline.world(), timeline.monitor(), &notes);
    let all = Explainer { timeline, writes }.answers(0).into_iter();
    let facts = all.filter_map(|it| match it.wait.need {
        Need::Client(fact) => Some(*fact),
        _ => None,
    });
    facts.collect()
}

#[test]
fn a_watch_that_stays_silent_without_a_fault_has_its_true_reason() {
    let (mut seen, mut faults) = (BTreeSet::new(), Vec::new());
    for seed in seeds(150) {
        let mut lines = watch_script(seed);
        let timeline = &played(&mut lines);
        for fact in client_facts(timeline) {
            if let ClientFact::Watch(gap) = fact {
                seen.insert(format!("{:?}", gap.kind));
                let fault = is_missed(&gap, timeline).err();
                faults.extend(fault.map(|why| format!("{why}\nscript: {}", lines.join("; "))));
            }
        }
    }
    assert_none(&faults);
    for kind in [
        "NeverSet(NoNode)",
        "Removed",
        "Used",
        "Withheld",
        "Below",
        "OnlyAcl",
    ] {
        assert!(seen.contains(kind), "never checked: {kind}");
    }
}

#[test]
fn a_znode_that_is_in_the_way_has_the_kind_that_the_tree_gives_it() {
    let restore = "restore b to=1,2,3; until leader";
    let fates = [
        "run 1ms".to_owned(),
        "a close".to_owned(),
        format!("a close; run 1s; {restore}"),
    ];
    for (flag, fate) in ["", "ephemeral", "container", "ttl=1m"]
        .into_iter()
        .flat_map(|flag| (0..fates.len()).map(move |fate| (flag, fate)))
    {
        let text = format!(
            "until quiet; client a server=3; a create /x {flag}; until quiet; \
             backup full from=3 as=b; until backup b whole; {}; until quiet; client c server=3; \
             c create /x; until reply c",
            fates[fate]
        );
        let timeline = &played(&mut text.split("; ").map(str::to_owned).collect());
        let write = client_facts(timeline).into_iter().find_map(|it| match it {
            ClientFact::Written(ErrorCode::NodeExists, write) => Some(write),
            _ => None,
        });
        let Some(write) = write else {
            assert_eq!((flag, fate), ("ephemeral", 1));
            continue;
        };
        let mut peers = timeline.world().hosts().iter().flat_map(|it| &it.process);
        let owner = peers.find_map(|it| Some(it.db().tree.node("/x")?.stat.owner()));
        let kind = owner.map(|it| match it {
            NodeOwner::Nobody => ZnodeKind::Persistent,
            NodeOwner::Session(_) => ZnodeKind::Ephemeral,
            NodeOwner::Container => ZnodeKind::Container,
            NodeOwner::Ttl(_) => ZnodeKind::Ttl,
        });
        assert_eq!(write.kind, kind, "{text}");
        let is_right = match write.survival {
            Some(Survival::Outlived(_)) => fate == 1,
            Some(Survival::Revived { is_restored, .. }) => is_restored && flag == "ephemeral",
            None => fate == 0 || fate == 2 && flag != "ephemeral",
        };
        assert!(is_right, "{text}: {write:?}");
    }
}
