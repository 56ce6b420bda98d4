//! Tests that the predicted recovery is the one that happens.

use super::*;
use crate::sweep;
use crate::sweep::Extent;
use zablab_sim::world::host::DownReason;
use zablab_store::model::Zxid;
use zablab_store::storage::ReadFiles;
use zablab_view::disk::{OutlookView, RecoveryTrigger};

fn outlook(lab: &mut Lab, server: u8) -> OutlookView {
    loop {
        let view = lab.outlook(ServerId(server)).expect("there is a server");
        if view.reading.is_none() {
            return view;
        }
    }
}

/// Restarts a server and lets it load its disk. Returns its last zxid, or `None` if it refuses to start.
fn restarted(lab: &mut Lab, server: u8) -> Option<Zxid> {
    lab.dispatch(Action::Perform(Command::Restart(ServerId(server))));
    for _ in 0..200 {
        let world = lab.run().world().expect("a moment is shown");
        let host = world.host(ServerId(server));
        match (&host.process, &host.down) {
            (Some(peer), _) if peer.recovery().is_some() => return Some(peer.db().last_zxid),
            (None, Some(DownReason::Halted(_))) => return None,
            _ => lab.dispatch(Action::Step(1)),
        }
        finish(lab);
    }
    panic!("S{server} neither starts nor refuses");
}

#[test]
fn a_flipped_bit_changes_what_recovery_would_do() {
    let mut lab = at_end(SCRIPT);
    assert_eq!(outlook(&mut lab, 1).lines[0].refusal, None);
    lab.dispatch(Action::Perform(Command::Disk {
        server: ServerId(1),
        fault: zablab_sim::world::command::DiskFault::Flip {
            file: "log.100000001".to_owned(),
            offset: 130,
            bit: 0,
        },
    }));
    let outlook = outlook(&mut lab, 1);
    let refusal = outlook.lines[0].refusal.as_ref().expect("it would refuse");
    assert!(refusal.en.contains("wrong checksum"), "{refusal:?}");
    lab.dispatch(Action::Perform(crash(1, CrashKind::Process)));
    assert_eq!(restarted(&mut lab, 1), None, "and it does");
}

sweep!(
    #[ignore = "slow"]
    what_recovery_would_do_is_what_it_does
);
fn what_recovery_would_do_is_what_it_does(extent: Extent) {
    let mut told = [0, 0];
    for id in extent.lessons().map(|it| it.id) {
        let mut lab = Lab::open(Some(id));
        let end = lab.transport().total;
        for part in 1..8 {
            for kind in [CrashKind::Process, CrashKind::Power] {
                lab.dispatch(Action::SwitchBranch(0));
                lab.dispatch(Action::Seek(end * part / 8));
                let frame = lab.frame();
                let mut up = frame.servers.iter().filter(|row| row.power == Power::Up);
                let Some(row) = up.next_back() else { continue };
                let server = row.id;
                let lines = outlook(&mut lab, server.0).lines;
                let line = match kind {
                    CrashKind::Process => lines.last(),
                    CrashKind::Power => lines.first(),
                };
                let line = line.expect("a line").clone();
                let disk = features::disks::export::disk_of(lab.run(), server)
                    .expect("a disk")
                    .clone();
                let durable = disk.durable_view();
                lab.dispatch(Action::Perform(Command::Crash { server, kind }));
                let left = features::disks::export::disk_of(lab.run(), server).expect("a disk");
                // The prediction is for the case that only the fsynced bytes survive. A power loss may randomly keep some
                // unsynced bytes too, and such a case is skipped.
                let least = left.names() == durable.names()
                    && left
                        .names()
                        .iter()
                        .all(|n| left.content(n) == durable.content(n));
                if kind == CrashKind::Power && !least {
                    continue;
                }
                told[usize::from(line.cause == RecoveryTrigger::Power)] += 1;
                let ends = restarted(&mut lab, server.0).map(Into::into);
                let place = format!("{id} {part}/8 {server} {kind:?}: {line:?}");
                match &line.refusal {
                    Some(_) => assert_eq!(ends, None, "{place}"),
                    None => assert_eq!(ends, line.ends, "{place}"),
                }
            }
        }
    }
    assert!(told[0] > extent.pick(2, 50), "{told:?}");
}

#[test]
fn a_power_loss_would_take_pending_bytes() {
    let script = SCRIPT.replace("until reply a within=2s\nbeat written\n", "");
    let mut lab = Lab::new(&script).expect("the script is good");
    lab.dispatch(Action::Seek(u64::MAX));
    let pending = |lab: &Lab| lab.frame().servers[0].disk.pending > 0;
    for _ in 0..200 {
        if pending(&lab) {
            break;
        }
        lab.dispatch(Action::Step(1));
    }
    assert!(pending(&lab), "a write was not forced yet");
    let lines = outlook(&mut lab, 1).lines;
    let causes: Vec<RecoveryTrigger> = lines.iter().map(|line| line.cause).collect();
    assert_eq!(causes, [RecoveryTrigger::Power, RecoveryTrigger::Process]);
    let lost = lines[0].lost_range();
    assert_eq!(lost.as_deref(), Some("e1·2"));
    assert_eq!(lines[1].lost, None);
}
