//! The risks of a restore, stated before it is tried: which servers forget which writes, which servers still have them, and
//! which clients have seen them.
//!
//! The risks are named by their kind. With `minority`, a few servers forget acknowledged writes, so only the other servers still
//! have them. With `majority`, the servers that forget can elect a leader on their own. With `mix`, the logs end at different
//! transactions, so the order of starting decides which one wins. With `empty`, servers with empty disks can elect a leader
//! without data. With `ahead`, a client has seen a newer zxid than the restored servers have. With `declared`, a joint restore (a
//! rollback of all servers) discards writes on purpose.
//!
//! The risks are read from the state at the current step. The [drill](crate::drill) then tries the restore on copies of the run,
//! to show what really happens.

use litemap::LiteMap;
use zablab_sim::world::World;
use zablab_store::base::{ServerId, Text};
use zablab_store::phrase::ToPhrase;
use zablab_view::Frame;
use zablab_view::frame::{ServerRow, Zx};
use zablab_view::ledger::{Fate, LedgerView};
use zablab_view::names::listed;

use super::drill::Plan;
use crate::playing::screen::Screen;
use crate::run::Run;

/// One risk of a restore plan.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Risk {
    /// The kind of risk: `minority`, `majority`, `declared`, `mix`, `empty` or `ahead`. The module documentation explains
    /// each.
    pub kind: &'static str,
    pub text: Text,
}

/// The last transaction on a server's disk after the plan has been carried out.
#[derive(Clone, Debug)]
struct DiskEnd {
    server: ServerId,
    /// The last transaction on the disk, or `None` if it is empty.
    at: Option<Zx>,
    /// The backup that the disk's files came from, if any.
    backup: Option<String>,
}

/// Acknowledged writes that the backup does not contain.
struct WritesAtRisk {
    writes: Vec<Zx>,
    clients: Vec<String>,
}

/// Returns the risks of a plan at the current step.
pub(crate) fn risks(run: &Run, screen: &mut Screen, plan: &Plan) -> Vec<Risk> {
    let ledger = screen.ledger(run);
    RiskContext {
        run,
        frame: screen.frame(),
        ledger,
    }
    .risks(plan)
}

/// The state of the run from which the risks of a restore are worked out.
struct RiskContext<'a> {
    run: &'a Run,
    frame: &'a Frame,
    ledger: LedgerView,
}

impl RiskContext<'_> {
    fn risks(&self, plan: &Plan) -> Vec<Risk> {
        let Some(puts) = self.puts(plan) else {
            return Vec::new();
        };
        let oldest = puts.iter().filter_map(|put| put.at).min();
        let ends = self.ends(&puts);
        let mut risks = Vec::new();
        if let Plan::Joint { .. } = plan {
            risks.extend(declared(&self.told_beyond(oldest), oldest));
        } else {
            for (at, servers) in groups(&puts, &ends) {
                risks.extend(forgotten(&ends, &servers, &self.told_beyond(at), at));
            }
            risks.extend(empty(&ends, self.creates_empty()));
            risks.extend(mix(&ends));
        }
        if let Some(oldest) = oldest {
            let joint = matches!(plan, Plan::Joint { .. });
            risks.extend(client_ahead(&self.seen_beyond(oldest), oldest, joint));
        }
        risks
    }

    /// Returns the last transaction that each restored or wiped disk will hold, or `None` if a backup in the plan is incomplete.
    fn puts(&self, plan: &Plan) -> Option<Vec<DiskEnd>> {
        let put = |server, backup: &str, until: Option<Zx>| {
            Some(DiskEnd {
                server,
                at: Some(until.or(self.ends_at(backup))?),
                backup: Some(backup.to_owned()),
            })
        };
        let all = self.frame.servers.iter();
        match plan {
            Plan::Files { to, .. } => to.iter().map(|(id, name)| put(*id, name, None)).collect(),
            Plan::Joint { backup, until } => all.map(|row| put(row.id, backup, *until)).collect(),
            Plan::Resync(server) => Some(vec![DiskEnd {
                server: *server,
                at: None,
                backup: None,
            }]),
        }
    }

    /// Returns the last transaction of a backup, if the backup is complete.
    fn ends_at(&self, backup: &str) -> Option<Zx> {
        let backup = self.run.world()?.vault().get(backup)?;
        backup.manifest.is_whole().then(|| backup.zxid.into())
    }

    fn told_beyond(&self, point: Option<Zx>) -> WritesAtRisk {
        let (mut writes, mut clients) = (Vec::new(), Vec::new());
        for row in &self.ledger.rows {
            let stands = row.told.is_some() && !matches!(row.fate, Fate::Lost(_));
            let Some(zxid) = row.zxid.filter(|zxid| stands && Some(*zxid) > point) else {
                continue;
            };
            writes.push(zxid);
            if !clients.contains(&row.name) {
                clients.push(row.name.clone());
            }
        }
        writes.reverse();
        clients.reverse();
        WritesAtRisk { writes, clients }
    }

    /// Returns the clients that have seen a zxid above `point`.
    fn seen_beyond(&self, point: Zx) -> Vec<(String, Zx)> {
        let seen = self.run.world().into_iter().flat_map(World::clients);
        let seen = seen.map(|client| (client.name.clone(), Zx::from(client.last_zxid)));
        seen.filter(|(_, zxid)| *zxid > point).collect()
    }

    /// Whether a server with an empty disk is allowed to start, with an empty data tree (the `db_autocreate` setting).
    fn creates_empty(&self) -> bool {
        let now = self.run.world();
        now.is_some_and(|world| world.config().db_autocreate)
    }

    /// Returns the last transaction on each voter's disk after the plan.
    fn ends(&self, puts: &[DiskEnd]) -> Vec<DiskEnd> {
        let voters = self.frame.servers.iter().filter(|row| row.counts);
        let end = |row: &ServerRow| match puts.iter().find(|put| put.server == row.id) {
            Some(put) => put.clone(),
            None => {
                let put = self
                    .run
                    .branch()
                    .index
                    .coverage
                    .put_on(row.id, self.run.at());
                let put = put.filter(|_| !row.power.has_memory());
                let known = |zxid: &Zx| zxid.counter > 0 || zxid.epoch > 0;
                DiskEnd {
                    server: row.id,
                    at: row.reaches.filter(known),
                    backup: put.map(str::to_owned),
                }
            }
        };
        voters.map(end).collect()
    }
}

/// Groups the voters that the plan touches by the last transaction on their disks, lowest zxid first.
fn groups(puts: &[DiskEnd], ends: &[DiskEnd]) -> LiteMap<Option<Zx>, Vec<ServerId>> {
    let mut groups: LiteMap<Option<Zx>, Vec<ServerId>> = LiteMap::new();
    let is_put = |end: &&DiskEnd| puts.iter().any(|put| put.server == end.server);
    for end in ends.iter().filter(is_put) {
        groups.entry(end.at).or_default().push(end.server);
    }
    groups
}

fn is_majority(some: usize, ends: &[DiskEnd]) -> bool {
    2 * some > ends.len()
}

/// The risk that restored servers forget acknowledged writes. It names the servers that still have them.
fn forgotten(
    ends: &[DiskEnd],
    new: &[ServerId],
    told: &WritesAtRisk,
    point: Option<Zx>,
) -> Option<Risk> {
    let last = told.writes.last()?;
    let has = |end: &&DiskEnd| end.at.is_some_and(|at| at >= *last);
    let keepers: Vec<ServerId> = ends.iter().filter(has).map(|e| e.server).collect();
    let others = ends.len() - keepers.len();
    let (who, writes) = (names(new), told.words());
    let one = told.writes.len() == 1;
    let end = match point {
        Some(point) => text!("go back to {point}", "退回 {point}"; point),
        None => text!("start empty", "清空磁盘"),
    };
    let some = names(&keepers);
    let kept = match (keepers.as_slice(), one) {
        ([], true) => text!("No disk has it any more.", "此后没有一块磁盘还有这条事务。"),
        ([], false) => text!(
            "No disk has them any more.",
            "此后没有一块磁盘还有这些写入。"
        ),
        (_, true) if is_majority(others, ends) => text!(
            "Only {some} will have it. If the others elect a leader first, it is lost for good.",
            "只有 {some} 还有这条事务。如果其余服务器先选出 Leader，它就永远丢失。";
            some
        ),
        (_, false) if is_majority(others, ends) => text!(
            "Only {some} will have them. If the others elect a leader first, they are lost for good.",
            "只有 {some} 还有这些写入。如果其余服务器先选出 Leader，这些写入就永远丢失。";
            some
        ),
        (_, true) => text!(
            "{some} still have it and can elect a leader. If one of them fails before the others have caught up, it may be lost.",
            "{some} 还有这条事务，并且足以选出 Leader。如果其中一台在其余服务器补齐之前出故障，它可能丢失。";
            some
        ),
        (_, false) => text!(
            "{some} still have them and can elect a leader. If one of them fails before the others have caught up, they may be lost.",
            "{some} 还有这些写入，并且足以选出 Leader。如果其中一台在其余服务器补齐之前出故障，这些写入可能丢失。";
            some
        ),
    };
    let (kind, also) = match is_majority(new.len(), ends) {
        true => ("majority", text!(", a majority,", "（已过半）")),
        false => ("minority", text!("", " ")),
    };
    Some(Risk {
        kind,
        text: text!("{who}{also} will {end} and lose {writes}. {kept}", "{who}{also}将{end}，失去 {writes}。{kept}"; who, also, end, writes, kept),
    })
}

/// Describes the acknowledged writes that a joint restore (a rollback of all servers) discards on purpose.
fn declared(told: &WritesAtRisk, point: Option<Zx>) -> Option<Risk> {
    told.writes.last()?;
    let (writes, point) = (told.words(), point?);
    Some(Risk {
        kind: "declared",
        text: match told.writes.len() {
            1 => text!(
                "Every server goes back to {point}. {writes} is lost, as listed.",
                "每台服务器都退回 {point}，并按清单放弃 {writes}。";
                point, writes
            ),
            _ => text!(
                "Every server goes back to {point}. {writes} are lost, as listed.",
                "每台服务器都退回 {point}，并按清单放弃 {writes}。";
                point, writes
            ),
        },
    })
}

/// The risk that empty servers form a majority and elect a leader on their own.
fn empty(ends: &[DiskEnd], creates: bool) -> Option<Risk> {
    let empty = ends.iter().filter(|e| e.at.is_none());
    let empty: Vec<ServerId> = empty.map(|e| e.server).collect();
    let rest = ends.iter().max_by_key(|e| e.at)?;
    if !creates || !is_majority(empty.len(), ends) {
        return None;
    }
    let (who, at) = (names(&empty), rest.at?);
    let holder = rest.server;
    Some(Risk {
        kind: "empty",
        text: text!(
            "{who} are empty, and they are a majority. If they start before {holder}, they elect a leader without data, and {holder} loses everything up to {at}.",
            "{who} 是空的，却已过半。如果它们先于 {holder} 启动，就会选出没有数据的 Leader，{holder} 则放弃 {at} 及之前的数据。";
            who, holder, at
        ),
    })
}

/// The risk that the disks end at different transactions.
fn mix(ends: &[DiskEnd]) -> Option<Risk> {
    let first = ends.first()?.at;
    if ends.iter().all(|end| end.at == first) {
        return None;
    }
    let each = ends.iter().map(|end| {
        let at = end
            .at
            .map_or_else(|| text!("empty", "空"), |at| Text::same(at.to_string()));
        let from = end
            .backup
            .as_ref()
            .map_or_else(String::new, |name| format!(" ({name})"));
        text!("{server} {at}{from}", "{server} {at}{from}"; server = end.server, at, from)
    });
    let each = Text::joined(each, ", ", "、");
    Some(Risk {
        kind: "mix",
        text: text!(
            "The logs then end at different points: {each}. The first majority that forms keeps the newest log among its members, and the others must follow.",
            "此后各台日志的终点不同：{each}。最先凑够过半的几台以其中最新的日志为准，其余服务器只能跟随。";
            each
        ),
    })
}

/// The risk that clients have seen transactions which the restored servers lack.
fn client_ahead(ahead: &[(String, Zx)], point: Zx, joint: bool) -> Option<Risk> {
    let (_, seen) = ahead.iter().max_by_key(|(_, zxid)| *zxid)?;
    let who = Text::list(ahead.iter().map(|(name, _)| name));
    let has = match ahead.len() {
        1 => text!("has", "已"),
        _ => text!("have", "已"),
    };
    let text = match joint {
        true => text!(
            "{who} {has} seen {seen}. The new epoch is higher, so every server accepts the client, which then reads older data.",
            "客户端 {who} {has}见过 {seen}。新 epoch 的编号更大，所以各服务器都会接受连接，但客户端读到的是更早的数据。";
            who, has, seen
        ),
        false => text!(
            "{who} {has} seen {seen}. A server that is still at {point} refuses the client until that server has caught up.",
            "客户端 {who} {has}见过 {seen}。仍停在 {point} 的服务器会拒绝连接，直到补齐数据。";
            who, has, seen, point
        ),
    };
    Some(Risk {
        kind: "ahead",
        text,
    })
}

impl WritesAtRisk {
    /// Formats the writes, as in `e1·3 … e1·4 (2 writes with OK for a)`, where `a` is the client that got the acknowledgements.
    fn words(&self) -> Text {
        let count = self.writes.len();
        let range = match self.writes.as_slice() {
            [] => String::new(),
            [one] => one.to_string(),
            [first, .., last] => format!("{first} … {last}"),
        };
        let who = Text::list(&self.clients);
        match count {
            1 => {
                text!("{range} (1 write with OK for {who})", "{range}（已向 {who} 返回成功的 1 次写入）"; range, who)
            }
            _ => text!(
                "{range} ({count} writes with OK for {who})", "{range}（已向 {who} 返回成功的 {count} 次写入）"; range, count, who
            ),
        }
    }
}

fn names(servers: &[ServerId]) -> Text {
    listed(servers.iter().map(ToPhrase::phrase).collect()).text()
}
