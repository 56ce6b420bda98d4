//! Writes scripts about the upkeep of an ensemble: purges, restores, ends of sessions and a change
//! of members. Checks what their moves claim against disks, trees and messages.

use std::collections::BTreeSet;

use zablab_core::base::rng::{Dice, Subject};
use zablab_core::base::{ClientId, Duration, ServerId, SessionId};
use zablab_core::model::TxnBody;
use zablab_core::protocol::zab::peer::RoleState;
use zablab_core::protocol::zab::{Packet, Peer};
use zablab_core::protocol::{Decision, Effect};
use zablab_core::storage::ReadFiles;
use zablab_core::world::vault::VaultOrder;
use zablab_core::world::{Actor, Cause, Command, End, Payload, Step, World};
use zablab_view::incidents::Revival;

use super::reading::{Reading, servers, zxids};
use super::{Played, Verdict, decisions, effects, ensure, log_of};

/// Some of the lines may turn out to be impossible, such as restarting a server that runs.
pub(super) fn script(seed: u64) -> Vec<String> {
    let dice = &mut Dice::new(seed, Subject::Generator);
    let settings = dice.pick(&[
        "commit-log=2 snap-count=4",
        "commit-log=2 snap-count=4 profile=3.8.0",
        "reconfig=yes super=secret",
    ]);
    let mut text = format!("ensemble servers=3 {settings} seed={seed}\nrun 500ms\n");
    text += &format!("client a server={}\n", dice.between(1, 3));
    for round in 0..dice.between(1, 3) {
        let (b, s) = (format!("b{round}"), dice.between(1, 3));
        text += &format!("client {b} server={s} timeout=3s\nrun 300ms\n");
        for nth in 0..dice.below(4) {
            let kind = dice.pick(&["ephemeral", "ephemeral", ""]);
            text += &format!("{b} create /{b}-{nth} {kind}\nrun 50ms\n");
        }
        let writes =
            (0..dice.between(1, 24)).map(|n| format!("a create /n{round}-{n}\nrun 40ms\n"));
        let writes = String::from_iter(writes);
        let t = dice.between(2, 3);
        let purge = format!("purge {t} retain={}", dice.between(1, 4));
        text += &match dice.below(10) {
            0 | 1 => format!("crash 1 process\n{writes}purge 3\n{purge}\nrestart 1"),
            2 => format!("crash 1 process\nwipe 1\n{writes}snapshot {t}\n{purge}\nrestart 1"),
            3 => format!("{b} close\nrun 100ms\nexpire a"),
            4 => format!("run {}ms\npause {b}\nrun 5s", dice.below(1_500)),
            5 => format!("pause {b}\ncrash 3 power\nrun 7s\nrestart 3"),
            6 => format!(
                "backup cold from=2 as=k{round}\n{b} delete /{b}-0\n{b} close\nrun 100ms\n\
                 restore k{round} to=1,2,3"
            ),
            7 => format!(
                "crash 2 process\n{writes}crash 1 process\nrestart 2\nrun 2s\n{writes}\
                 crash 3 process\nrestart 1"
            ),
            _ => format!(
                "a auth digest \"super:secret\"\nrun 50ms\na reconfig {}\na create /late",
                dice.pick(&["remove=3", "add=1:observer"])
            ),
        };
        text += "\nrun 2s\n";
    }
    text.lines().map(str::to_owned).collect()
}

fn peer(world: &World, id: ServerId) -> Option<&Peer> {
    world.host(id).process.as_ref()
}

/// The files of `all` that a text names, singly or in a range.
fn named(text: &str, all: &BTreeSet<String>) -> BTreeSet<String> {
    let key = |name: &str| {
        let (kind, zxid) = name.trim_end_matches([',', '.']).split_once('.')?;
        Some((kind.to_owned(), i64::from_str_radix(zxid, 16).ok()?))
    };
    let words = Vec::from_iter(text.split(' '));
    let is_named = |name: &&String| {
        let own = key(name);
        let is_within = |it: &[&str]| it[1] == "to" && (key(it[0])..=key(it[2])).contains(&own);
        own.is_some() && (words.iter().any(|it| key(it) == own) || words.windows(3).any(is_within))
    };
    all.iter().filter(is_named).cloned().collect()
}

/// The first sentence names exactly the files that are gone, and the second every log that stays.
pub(super) fn names_purged_files(it: &Reading<'_>) -> Option<bool> {
    let (id, (deletes, keeps)) = (it.server()?, it.line.split_once(". ")?);
    let [before, after] = [it.run.before(it.step), it.world].map(|world| {
        BTreeSet::from_iter(world.host(id).disk.names().iter().map(ToString::to_string))
    });
    let kept = named(keeps, &before);
    let retain: usize = keeps.split(' ').find_map(|it| it.parse().ok())?;
    let snapshots = kept.iter().filter(|it| it.starts_with("snapshot.")).count();
    Some(
        named(deletes, &before) == &before - &after
            && kept.is_subset(&after)
            && (&after - &kept).iter().all(|it| !it.starts_with("log."))
            && (snapshots < retain) == keeps.contains("up to"),
    )
}

/// Whether the log of the leader that has sent a SNAP had the learner's last zxid at that time.
pub(super) fn leader_had_record(it: &Reading<'_>) -> Option<bool> {
    let Cause::Delivered(message) = &it.step.cause else {
        return None;
    };
    let (world, last) = (it.run.after(it.run.step(message.step)), zxids(it.line)[0]);
    matches!(message.payload, Payload::Peer(Packet::Snap { .. })).then(|| {
        log_of(world, servers(it.line)[1])
            .iter()
            .any(|it| it.zxid() == last)
    })
}

pub(super) fn has_purged_the_log(it: &Reading<'_>) -> Option<bool> {
    let (leader, last) = (servers(it.line)[1], zxids(it.line)[0]);
    let reaches = |world| log_of(world, leader).iter().any(|it| it.zxid() <= last);
    let purges = |step: &Step| {
        matches!(&step.cause, Cause::Command(it) if matches!(**it, Command::Purge { .. }))
            && reaches(it.run.before(step))
            && !reaches(it.run.after(step))
    };
    Some(!leader_had_record(it)? && it.run.up_to(it.step).iter().any(purges))
}

/// The ephemerals in the leader's tree of the sessions whose end it proposes. With other proposals
/// still open, the tree does not tell.
pub(super) fn doomed_ephemerals(it: &Reading<'_>) -> Option<Vec<String>> {
    let leader = peer(it.run.before(it.step), it.server()?)?;
    let sessions = Vec::from_iter(effects(it.step).filter_map(|it| match it {
        Effect::Propose(it) if matches!(it.txn.body, TxnBody::CloseSession { .. }) => {
            Some(it.txn.header.session)
        }
        _ => None,
    }));
    let is_idle = matches!(leader.part(), RoleState::Leading(it) if it.outstanding.is_empty());
    let is_owned = |owner| sessions.contains(&SessionId(owner));
    let nodes = leader.db().tree.iter();
    let own = nodes.filter(|(_, node)| is_owned(node.stat.ephemeral_owner));
    (is_idle && !sessions.is_empty()).then(|| own.map(|(path, _)| path.to_string()).collect())
}

/// The named time is that of the last step in which the leader had any word of the session.
pub(super) fn is_silent_since(it: &Reading<'_>) -> Option<bool> {
    let sessions = Vec::from_iter(decisions(it.step).filter_map(|it| match it {
        Decision::ExpiredSession { session } => Some(*session),
        _ => None,
    }));
    let [session] = sessions[..] else { return None };
    let client = it.world.clients().iter().find(|it| it.session == session)?;
    let has_word = |step: &&Step| {
        let is_of_session = match &step.cause {
            Cause::Delivered(message) => match &message.payload {
                Payload::Peer(Packet::PingReply { touched }) => {
                    touched.iter().any(|it| it.0 == session)
                }
                Payload::Peer(Packet::Revalidate { session: own, .. }) => *own == session,
                _ => message.from == End::Client(client.id),
            },
            _ => false,
        };
        let opens = effects(step).any(|it| {
            matches!(it, Effect::Propose(it) if it.txn.header.session == session
                && matches!(it.txn.body, TxnBody::CreateSession { .. }))
        });
        step.actor == it.step.actor && (is_of_session || opens)
    };
    let ms = it.run.up_to(it.step).iter().rfind(has_word)?.at.0 / 1_000;
    Some(
        it.line
            .contains(&format!("since {}.{:03} s", ms / 1_000, ms % 1_000)),
    )
}

/// A report is called late exactly if the leader had chosen its epoch when it came.
pub(super) fn names_late_reports(it: &Reading<'_>) -> Option<bool> {
    let (End::Server(from), (_, late)) = (it.sender()?, it.line.split_once("quorum without")?)
    else {
        return None;
    };
    let leader = peer(it.run.before(it.step), it.server()?)?;
    let has_chosen = matches!(leader.part(), RoleState::Leading(it) if it.epoch.is_some());
    let late = servers(late.split('.').next()?);
    Some(has_chosen == late.contains(&from))
}

pub(super) fn is_revived(run: &Played<'_>, step: &Step, revival: &Revival) -> Verdict {
    let Actor::Server(id) = step.actor else {
        return Err("no server acts".into());
    };
    let db = peer(run.after(step), id).ok_or("it is down")?.db();
    let deleted = |path: &str| {
        let created = db.tree.stat(path).map(|it| it.czxid);
        let mut all = run.up_to(step).iter().flat_map(effects);
        all.any(|it| {
            matches!(it, Effect::Apply(it) if Some(it.zxid()) > created
                && matches!(it.txn.body, TxnBody::Delete { .. } | TxnBody::CloseSession { .. })
                && it.txn.body.paths().contains(&path))
        })
    };
    // An earlier restore, of a backup from before the znode, has also made it go.
    let given_up = |path: &str| {
        let created = db.tree.stat(path).map(|it| it.czxid);
        run.up_to(step).iter().any(|earlier| {
            matches!(&earlier.cause, Cause::Command(it)
                if matches!(&**it, Command::Vault(VaultOrder::Restore(order))
                    if run.after(earlier).vault().get(&order.name)
                        .is_some_and(|it| Some(it.zxid) < created)))
        })
    };
    for path in &revival.paths {
        ensure!(db.tree.node(path).is_some(), path);
        ensure!(deleted(path) || given_up(path), path);
    }
    if let Some((path, client)) = &revival.orphan {
        let client = &run.after(step).clients()[usize::from(client.0)];
        let owner = db.tree.stat(path).map(|it| SessionId(it.ephemeral_owner));
        ensure!(owner == Some(client.session) && !client.is_active());
        ensure!(db.sessions.contains_key(&client.session));
    }
    Ok(())
}

/// The leader must not end the session before a whole timeout has passed from this step on.
pub(super) fn is_restarted(run: &Played<'_>, step: &Step, id: ServerId, own: ClientId) -> Verdict {
    ensure!(step.actor == Actor::Server(id));
    ensure!(decisions(step).any(|it| matches!(it, Decision::Established { .. })));
    let client = &run.after(step).clients()[usize::from(own.0)];
    let db = peer(run.after(step), id).ok_or("it is down")?.db();
    let timeout_ms = db.sessions.get(&client.session).ok_or("no session")?;
    let end = step.at + Duration::from_ms(timeout_ms.unsigned_abs().into());
    let expiry = Decision::ExpiredSession {
        session: client.session,
    };
    let later = run.steps[step.id.0 as usize..].iter();
    let mut timers =
        later.filter(|it| it.actor == step.actor && matches!(it.cause, Cause::Timer(_)));
    ensure!(timers.all(|it| it.at >= end || decisions(it).all(|it| *it != expiry)));
    Ok(())
}
