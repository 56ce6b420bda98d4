//! The strip of confirmed writes: one tick for each OK of the last 20 seconds, with outages, faults and new leaders.

use std::ops::Range;

use super::log::{LiveEvent, LiveLog};
use super::tally::TallyKind;
use crate::Text;
use crate::words::names::lasting;
use zablab_sim::world::command::CommandClass;
use zablab_sim::world::vault::VaultOrder;
use zablab_sim::world::{Command, World};
use zablab_store::base::{Instant, StepLog};

/// Positions are in milliseconds from the left edge.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct WriteStrip {
    /// The time from the start of steady writing to the left edge.
    pub offset_ms: u64,
    /// The number of confirmed writes that still exist, including those that have left the strip.
    pub total: usize,
    pub ticks: Vec<u64>,
    pub gaps: Vec<StripGap>,
    pub marks: Vec<StripMark>,
    /// The writes that a restore has given up on purpose.
    pub undone: StripLoss,
    pub lost: StripLoss,
}

/// Confirmed writes that are gone. They are not among the strip's own ticks and total.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StripLoss {
    pub total: usize,
    pub ticks: Vec<u64>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StripGap {
    pub span: Range<u64>,
    /// The length of the whole outage, even if it began beyond the left edge.
    pub length: Text,
    pub is_open: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StripMark {
    pub at: u64,
    /// `fault`, `repair` or `leader`.
    pub kind: &'static str,
    pub label: Text,
}

impl WriteStrip {
    pub const WIDTH_MS: u64 = 20_000;

    /// The strip at the moment of `world`, or `None` if no client has kept writing so far.
    pub fn of(log: &LiveLog, world: &World) -> Option<Self> {
        let (steps, now) = (world.steps(), world.now());
        let origin = log.first_start(steps)?;
        let edge = origin.max(Instant(now.0.saturating_sub(Self::WIDTH_MS * 1_000)));
        let place = |at: Instant| at.max(edge).since(edge).as_ms();
        let gap = |outage: &Range<Instant>, is_open| StripGap {
            span: place(outage.start)..place(outage.end),
            length: length_of(outage),
            is_open,
        };
        let (confirmed, outages, events) = (
            log.tally.events.up_to(steps),
            log.tally.outages.up_to(steps),
            log.events.up_to(steps),
        );
        let first = confirmed.partition_point(|(_, it)| it.at < edge);
        let ticks = |is_meant: &dyn Fn(usize) -> bool| -> Vec<u64> {
            let meant = confirmed[first..].iter().filter(
                |(_, it)| matches!(it.kind, TallyKind::Ok { number, .. } if is_meant(number)),
            );
            meant.map(|(_, it)| place(it.at)).collect()
        };
        let is_in = |gone: &[usize], index: usize| gone.binary_search(&index).is_ok();
        let loss = |gone: &[usize]| StripLoss {
            total: gone.len(),
            ticks: ticks(&|index| is_in(gone, index)),
        };
        let losses = log.losses_at(steps);
        let outages = &outages[outages.partition_point(|(_, it)| it.end <= edge)..];
        let events = &events[events.partition_point(|(_, (at, _))| *at < edge)..];
        let open = log.tally.open_outage(steps, now).map(|it| gap(&it, true));
        Some(Self {
            offset_ms: edge.since(origin).as_ms(),
            total: log.tally.confirmed(steps) - losses.undone.len() - losses.lost.len(),
            ticks: ticks(&|index| !is_in(&losses.undone, index) && !is_in(&losses.lost, index)),
            undone: loss(&losses.undone),
            lost: loss(&losses.lost),
            gaps: outages
                .iter()
                .map(|(_, it)| gap(it, false))
                .chain(open)
                .collect(),
            marks: events
                .iter()
                .filter_map(|(_, (at, it))| mark(place(*at), it))
                .collect(),
        })
    }
}

pub(super) fn length_of(outage: &Range<Instant>) -> Text {
    lasting(outage.end.since(outage.start)).text()
}

fn mark(at: u64, event: &LiveEvent) -> Option<StripMark> {
    let (kind, label) = match event {
        LiveEvent::Leads(server) => ("leader", text!("{server} leads", "{server} 当选"; server)),
        LiveEvent::Command(command) => match (&**command, command.class()) {
            (Command::Crash { server, .. }, _) => {
                ("fault", text!("{server} down", "{server} 宕机"; server))
            }
            (Command::Pause(server), _) => {
                ("fault", text!("{server} frozen", "{server} 冻结"; server))
            }
            (Command::Partition(_), _) => ("fault", text!("split", "分区")),
            (Command::Cut(..) | Command::CutOneWay { .. }, _) => {
                ("fault", text!("link cut", "链路断开"))
            }
            (Command::Restart(server) | Command::Resume(server), _) => {
                ("repair", text!("{server} back", "{server} 恢复"; server))
            }
            (Command::Vault(VaultOrder::Restore(_)), _) | (_, CommandClass::Restore(_)) => {
                ("repair", text!("restore", "恢复备份"))
            }
            (_, CommandClass::Operation) => return None,
            (_, CommandClass::Repair) => ("repair", text!("repair", "修复")),
            _ => ("fault", text!("fault", "故障")),
        },
        _ => return None,
    };
    Some(StripMark { at, kind, label })
}
