//! Evaluates claims, which are the conditions after `until` and `expect`, and describes the actual state when one fails.
//!
//! A claim is evaluated on the simulation's current state, the property monitor and the index of past events ([`Book`]), never on
//! printed output. `until` evaluates its claim after every step, so cheap checks come first.

mod clients;
mod members;
mod protocol;
mod quiet;
mod snapshot;
mod vault;
mod znodes;

use super::ast::{Claim, Fact, On, TxnTarget};
use super::book::{Book, writes_to};
use super::print;
use clients::{ended, reply_czxid, reply_data, reply_path, reply_text};
use zablab_sim::check::{Monitor, Property, Verdict};
use zablab_sim::history::quiet::{activity, leader};
use zablab_sim::protocol::HaltReason;
use zablab_sim::protocol::zab::peer::Peer;
use zablab_sim::protocol::zab::state::{Phase, Status};
use zablab_sim::world::client::{Client, Invocation, RequestOutcome};
use zablab_sim::world::{DownReason, Host, World};
use zablab_store::base::{ServerId, Text};
use zablab_store::model::Zxid;
use zablab_store::storage::ReadFiles;
use zablab_store::storage::epochs::{EpochFile, epoch_in};
use zablab_view::LogIndex;
use zablab_view::breach;

/// The state on which a condition of `until` or `expect` is evaluated.
#[derive(Clone, Copy, Debug)]
pub struct ClaimContext<'a> {
    pub world: &'a World,
    pub monitor: &'a Monitor,
    pub book: &'a Book,
}

impl ClaimContext<'_> {
    pub fn holds(&self, claim: &Claim) -> bool {
        self.is_so(&claim.fact) != claim.not
    }

    fn is_so(&self, fact: &Fact) -> bool {
        match fact {
            Fact::Leader(None) => self.leader().is_some(),
            Fact::Leader(Some(wanted)) => self.leader() == *wanted,
            Fact::Role(server, role) => self.status(*server).map(|s| s.role) == *role,
            Fact::RoleInRound(server, role, round) => {
                self.role_in_round(*server) == Some((*role, *round))
            }
            Fact::Data { path, data, on } => self.all(on, |peer| {
                let node = peer.db().tree.node(path);
                node.is_some_and(|n| n.data.as_deref() == data.as_deref())
            }),
            Fact::Absent { path, on } => self.all(on, |peer| peer.db().tree.node(path).is_none()),
            Fact::Committed(target) => self.is_committed(target),
            Fact::Applied { target, on } => self
                .newest_of(target)
                .is_some_and(|zxid| self.all(on, |peer| peer.db().last_zxid >= zxid)),
            Fact::Stored { target, on } => {
                let hosts = self.disks(on);
                let newest = self.newest_known(target);
                newest.is_some_and(|zxid| hosts.iter().all(|host| self.is_stored(host, zxid)))
            }
            Fact::Lost(None) => !self.lost().any(|_| true),
            Fact::Lost(Some(TxnTarget::Zxid(zxid))) => self.lost().any(|z| z == *zxid),
            Fact::Lost(Some(TxnTarget::Path(path))) => {
                self.lost().any(|z| self.book.writes(path).any(|w| w == z))
            }
            Fact::Lamp { name, green } => self.invariant(name).as_bool().unwrap_or(true) == *green,
            Fact::Property { name, holds } => self.property(name).as_bool() == Some(*holds),
            Fact::Sync(server, mode) => self
                .book
                .sync_of(*server)
                .is_some_and(|plan| plan.mode == *mode),
            Fact::Sent(packet) => self.is_among(&self.book.sent, packet),
            Fact::Arrived(packet) => self.is_among(&self.book.arrived, packet),
            Fact::Votes {
                voters,
                candidate,
                seen_by,
            } => self.vote_for(voters, *candidate, seen_by),
            Fact::Refused { client, by } => self.was_refused(client, *by),
            Fact::SnapshotHas { server, path, data } => {
                self.snapshot_has(*server, path, data.as_deref())
            }
            Fact::File {
                server,
                name,
                durable,
                pending,
            } => {
                let file = self.file(*server, name);
                file.is_some_and(|(d, p)| {
                    durable.is_none_or(|n| n == d) && pending.is_none_or(|n| n == p)
                })
            }
            Fact::Equal(servers) => self.equal(servers),
            Fact::Reply {
                client,
                outcome,
                path,
                data,
                czxid,
            } => {
                let last = self.world.client_named(client).and_then(Client::last);
                last.is_some_and(|asked| {
                    ended(asked, *outcome)
                        && path.as_deref().is_none_or(|p| reply_path(asked) == Some(p))
                        && data.as_deref().is_none_or(|d| reply_data(asked) == Some(d))
                        && czxid.is_none_or(|z| reply_czxid(asked) == Some(z))
                })
            }
            Fact::Recipe {
                client,
                state,
                count,
                data,
            } => self.standing(client).is_some_and(|now| {
                state.is_none_or(|state| now.state == state)
                    && count.is_none_or(|count| u64::from(now.count) == count)
                    && data
                        .as_deref()
                        .is_none_or(|data| now.data.as_deref() == Some(data))
            }),
            Fact::Store {
                by,
                accepted,
                refused,
            } => {
                let (taken, not_taken) = self.stored(by.as_deref());
                accepted.is_none_or(|n| n == taken) && refused.is_none_or(|n| n == not_taken)
            }
            Fact::StoreInOrder(yes) => self.world.store().is_in_order() == *yes,
            Fact::Event {
                client,
                kind,
                path,
                times,
            } => {
                let heard = self.heard(client, *kind, |it| it == path);
                times.map_or(heard > 0, |times| heard == times)
            }
            Fact::Session { client, state, on } => {
                let found = self.world.client_named(client);
                found.is_some_and(|c| c.state == *state && (on.is_none() || c.server == *on))
            }
            Fact::Backup(name, state) => self.backup_state(name) == *state,
            Fact::BackupProgress(name, least) => {
                self.backup_percent(name) >= Some(u64::from(*least))
            }
            Fact::BackupHas(name, kind) => self.backup_has(name, *kind),
            Fact::Verified(name, to) => self.is_verified(name, *to),
            Fact::Declared(None) => self.monitor.declared().is_empty(),
            Fact::Declared(Some(zxid)) => self.monitor.declared().contains(zxid),
            Fact::Rpo(count) => self.rpo() == *count,
            Fact::Rto(most) => self.rto().is_some_and(|rto| rto <= *most),
            Fact::Epoch {
                server,
                accepted,
                current,
            } => {
                let file = |which, wanted: Option<_>| {
                    wanted.is_none_or(|n| self.epoch(*server, which) == Some(n))
                };
                file(EpochFile::Accepted, accepted.map(|e| e.0))
                    && file(EpochFile::Current, current.map(|e| e.0))
            }
            Fact::Members { list, version, on } => self.all_lists(on, |it| {
                it.active.ensemble.members() == list.members()
                    && version.is_none_or(|version| it.active.version == version)
            }),
            Fact::Pending { list, on } => self.all_lists(on, |it| {
                it.pending.as_ref().map(|pending| &pending.ensemble) == list.as_ref()
            }),
            Fact::ReadOnly(server) => {
                let process = self.host(*server).process.as_ref();
                process.is_some_and(Peer::is_read_only)
            }
            Fact::Started(server, yes) => match yes {
                true => self.host(*server).is_up(),
                false => matches!(
                    self.host(*server).down,
                    Some(DownReason::Halted(
                        HaltReason::Refused(_) | HaltReason::Epochs(_) | HaltReason::NotAMember
                    ))
                ),
            },
            Fact::Crash(server) => !self.host(*server).is_up(),
            Fact::Synced(server) => self.is_synced(self.host(*server)),
            Fact::Quiet => activity(self.world).is_none(),
            Fact::Struck(None) => self.world.all_faults_struck(),
            Fact::Struck(Some(least)) => self.world.struck_faults().len() as u64 >= *least,
            Fact::Znode(it) => self.all(&it.on, |peer| self.has_znode(peer, it)),
            Fact::Watching { client, path } => {
                self.watched(client).any(|it| znodes::matches(path, it))
            }
            Fact::Notified { client, kind, path } => {
                self.heard(client, *kind, |it| znodes::matches(path, it)) > 0
            }
            Fact::Request(it) => self.has_requested(it),
        }
    }

    /// Describes the actual state, for the message about a failed `until` or `expect`. What a
    /// script would spell the same way is not translated.
    pub fn reason(&self, claim: &Claim) -> Text {
        match &claim.fact {
            Fact::Leader(_) => match self.leader() {
                Some(leader) => text!("{leader} leads", "Leader 是 {leader}"; leader),
                None => no_leader(),
            },
            Fact::RoleInRound(server, ..) => match self.role_in_round(*server) {
                Some((role, round)) => text!(
                    "{server} is {role} in round {round}", "{server} 的状态是 {role}，处于第 {round} 轮";
                    server, role = role.word(), round
                ),
                None => self.state_of(*server),
            },
            Fact::Role(server, _)
            | Fact::Crash(server)
            | Fact::Synced(server)
            | Fact::ReadOnly(server)
            | Fact::Started(server, _) => self.state_of(*server),
            Fact::Members { on, .. } | Fact::Pending { on, .. } => self.lists_text(on),
            Fact::Data { path, on, .. } | Fact::Absent { path, on } => {
                self.each(on, |peer| node_text(peer, path))
            }
            Fact::Committed(target) => {
                let last = self.monitor.committed();
                match self.newest_of(target) {
                    Some(zxid) => {
                        text!("committed up to {last}, and {zxid}", "已提交到 {last}，包括 {zxid}"; last, zxid)
                    }
                    None => text!("committed up to {last}", "已提交到 {last}"; last),
                }
            }
            Fact::Applied { on, .. } => self.each(
                on,
                |peer| text!("applied up to {last}", "已应用到 {last}"; last = peer.db().last_zxid),
            ),
            Fact::Stored { target, on } => {
                let Some(zxid) = self.newest_known(target) else {
                    return text!("nobody has written it", "还没有这次写入");
                };
                let disks = self.disks(on);
                let has = disks.iter().filter(|host| self.is_stored(host, zxid));
                let has = Text::list(has.map(|host| host.id));
                match has.is_empty() {
                    true => {
                        text!("no disk of these has {zxid}", "{zxid} 在这些服务器上都没有落盘"; zxid)
                    }
                    false => {
                        text!("{zxid} is on the disk of {has}", "{zxid} 已在 {has} 上落盘"; zxid, has)
                    }
                }
            }
            Fact::Lost(_) => {
                let lost = Text::list(self.lost());
                match lost.is_empty() {
                    true => text!("nothing is lost", "已确认的写入都没有丢失"),
                    false => text!("lost: {lost}", "丢失了 {lost}"; lost),
                }
            }
            Fact::Lamp { name, .. } => verdict_text(name, &self.invariant(name)),
            Fact::Property { name, .. } => self.property_text(name),
            Fact::Sync(server, _) => match self.book.sync_of(*server) {
                Some(plan) => text!(
                    "{server} was synced by {mode}", "{server} 的同步方式是 {mode}";
                    server, mode = plan.mode.word()
                ),
                None => text!("{server} was not synced", "{server} 没有同步过"; server),
            },
            Fact::Sent(packet) => {
                self.messages_text(&self.book.sent, packet, &text!("was sent", "发出"))
            }
            Fact::Arrived(packet) => {
                self.messages_text(&self.book.arrived, packet, &text!("arrived", "送达"))
            }
            Fact::Votes {
                voters, seen_by, ..
            } => self.votes_text(voters, seen_by),
            Fact::Refused { client, by } => match self.was_refused(client, *by) {
                true => text!("{by} has refused {client}", "{by} 拒绝过 {client}"; by, client),
                false => {
                    text!("{by} has never refused {client}", "{by} 从未拒绝 {client}"; by, client)
                }
            },
            Fact::SnapshotHas { server, path, .. } => self.snapshot_text(*server, path),
            Fact::File { server, name, .. } => match self.file(*server, name) {
                Some((durable, pending)) => {
                    Text::same(format!("durable={durable} pending={pending}"))
                }
                None => {
                    text!("{server} has no file {name}", "{server} 上没有文件 {name}"; server, name)
                }
            },
            Fact::Equal(servers) => self.difference(servers),
            Fact::Reply { client, .. } => {
                match self.world.client_named(client).and_then(Client::last) {
                    Some(asked) => reply_text(asked),
                    None => {
                        text!("{client} has asked for nothing", "{client} 还没有发出请求"; client)
                    }
                }
            }
            Fact::Recipe { client, .. } => self.recipe_text(client),
            Fact::Store { by, .. } => {
                let (accepted, refused) = self.stored(by.as_deref());
                Text::same(format!("accepted={accepted} refused={refused}"))
            }
            Fact::StoreInOrder(_) => match self.world.store().is_in_order() {
                true => text!(
                    "every write had a token at least as high as those before it",
                    "每次写入的令牌都不小于之前的令牌"
                ),
                false => text!(
                    "the store took an old token after a newer one",
                    "外部存储在新令牌之后又接受了旧令牌"
                ),
            },
            Fact::Event { client, .. } | Fact::Notified { client, .. } => self.events_text(client),
            Fact::Session { client, .. } => self.session_text(client),
            Fact::Backup(name, _) => self.backup_state_text(name),
            Fact::BackupProgress(name, _) | Fact::BackupHas(name, _) => self.backup_text(name),
            Fact::Verified(name, _) => self.verdict_text(name),
            Fact::Declared(_) => self.declared_text(),
            Fact::Rpo(_) => {
                text!("{count} confirmed writes are gone", "丢失了 {count} 次已确认的写入"; count = self.rpo())
            }
            Fact::Rto(_) => match self.rto() {
                Some(rto) => {
                    text!("no write was confirmed for {rto}", "有 {rto} 没有任何写入得到确认"; rto)
                }
                None => text!("no write is confirmed since", "此后还没有写入得到确认"),
            },
            Fact::Epoch { server, .. } => {
                let epoch = |which| {
                    let found: Option<i64> = self.epoch(*server, which);
                    found.map_or_else(|| "none".to_owned(), |e| e.to_string())
                };
                let (accepted, current) = (epoch(EpochFile::Accepted), epoch(EpochFile::Current));
                Text::same(format!("accepted={accepted} current={current}"))
            }
            Fact::Znode(it) => self.each(&it.on, |peer| self.znodes_text(peer, &it.path)),
            Fact::Watching { client, .. } => self.watches_text(client),
            Fact::Request(it) => self.requests_text(it),
            Fact::Struck(_) => {
                let struck = self.world.struck_faults().len();
                let others = self.world.unstruck_faults().map(print::command);
                let others = Text::joined(others.map(Text::same), "; ", "；");
                if others.is_empty() {
                    text!("{struck} struck, and no fault is armed", "已触发 {struck} 个故障，没有待触发的故障"; struck)
                } else {
                    text!("{struck} struck, but not: {others}", "已触发 {struck} 个故障，尚未触发 {others}"; struck, others)
                }
            }
            Fact::Quiet => match activity(self.world) {
                Some(activity) => quiet::text(activity),
                None => text!("it is quiet", "集群已经空闲"),
            },
        }
    }

    fn host(&self, server: ServerId) -> &Host {
        self.world.host(server)
    }

    fn status(&self, server: ServerId) -> Option<Status> {
        self.host(server).process.as_ref().map(Peer::status)
    }

    /// The established leader of the newest epoch.
    pub(crate) fn leader(&self) -> Option<ServerId> {
        leader(self.world)?.leader
    }

    fn is_synced(&self, host: &Host) -> bool {
        let process = host.process.as_ref();
        process.is_some_and(|p| p.serves() && p.status().phase == Phase::Broadcast)
    }

    /// The hosts that `on` selects. `On::All` selects those that are up.
    fn hosts(&self, on: &On) -> Vec<&Host> {
        match on {
            On::All => self.world.hosts().iter().filter(|h| h.is_up()).collect(),
            On::Servers(list) => list.iter().map(|s| self.host(*s)).collect(),
        }
    }

    /// The hosts that `on` selects. Here `On::All` also includes those that are down, but no spare machines.
    fn disks(&self, on: &On) -> Vec<&Host> {
        match on {
            On::All => self.world.hosts().iter().filter(|h| !h.is_spare).collect(),
            On::Servers(_) => self.hosts(on),
        }
    }

    /// Whether the transaction would survive a power loss on this disk.
    fn is_stored(&self, host: &Host, zxid: Zxid) -> bool {
        let tail = LogIndex::default().tail(host.id, &host.disk, 1, zxid);
        let logged = tail.records.last();
        let snapshot = tail.durable_snapshot();
        logged.is_some_and(|record| record.zxid == zxid && record.durable)
            || snapshot.is_some_and(|end| zxid <= end && self.monitor.leads_to(zxid, end))
    }

    /// The zxid that `target` names. If `target` is a path, the zxid of the newest write to that znode, committed or not.
    fn newest_known(&self, target: &TxnTarget) -> Option<Zxid> {
        match target {
            TxnTarget::Zxid(zxid) => Some(*zxid),
            TxnTarget::Path(path) => self.book.writes(path).next(),
        }
    }

    /// Whether `on` selects at least one server, and each selected server is up and satisfies `holds`.
    fn all(&self, on: &On, holds: impl Fn(&Peer) -> bool) -> bool {
        let hosts = self.hosts(on);
        let at = |h: &&Host| h.process.as_ref().is_some_and(&holds);
        !hosts.is_empty() && hosts.iter().all(at)
    }

    fn each(&self, on: &On, say: impl Fn(&Peer) -> Text) -> Text {
        let said = self.hosts(on).into_iter().map(|host| {
            let state = host
                .process
                .as_ref()
                .map_or_else(|| text!("down", "已宕机"), &say);
            text!("{id}: {state}", "{id}：{state}"; id = host.id, state)
        });
        let said = Text::joined(said, ", ", "；");
        if said.is_empty() { all_down() } else { said }
    }

    /// Whether the target is committed. For a path, at least one write to it must be committed, and no client may be waiting for an
    /// uncommitted one.
    fn is_committed(&self, target: &TxnTarget) -> bool {
        match target {
            TxnTarget::Zxid(zxid) => self.monitor.is_committed(*zxid),
            TxnTarget::Path(path) => self.newest_of(target).is_some() && !self.is_awaited(path),
        }
    }

    /// True when a client waits for a write to `path` that is not committed.
    fn is_awaited(&self, path: &str) -> bool {
        let waits = |asked: &Invocation| {
            asked.outcome == RequestOutcome::Pending
                && writes_to(&asked.request, path)
                && !self
                    .book
                    .zxid_of(asked.session, asked.cxid)
                    .is_some_and(|z| self.monitor.is_committed(z))
        };
        // Requests are answered in order, so the pending ones are at the end of the history.
        let pending = |c: &Client| {
            let first = c.history.len() - c.pending();
            (first..c.history.len()).any(|i| c.history.get(i).is_some_and(|a| waits(a)))
        };
        self.world.clients().iter().any(pending)
    }

    /// Like `newest_known`, but considers only committed transactions.
    fn newest_of(&self, target: &TxnTarget) -> Option<Zxid> {
        match target {
            TxnTarget::Zxid(zxid) => self.monitor.is_committed(*zxid).then_some(*zxid),
            TxnTarget::Path(path) => {
                let mut writes = self.book.writes(path);
                writes.find(|zxid| self.monitor.is_committed(*zxid))
            }
        }
    }

    /// The lost transactions that had been confirmed to a client.
    fn lost(&self) -> impl Iterator<Item = Zxid> {
        let lost = self.monitor.lost();
        let confirmed = |zxid: &Zxid| {
            let told = |record: &Zxid, step: bool| record == zxid && step;
            self.monitor
                .ledger()
                .any(|(record, _, confirmed)| told(&record.zxid(), confirmed.is_some()))
        };
        lost.into_iter()
            .filter(confirmed)
            .collect::<Vec<_>>()
            .into_iter()
    }

    fn invariant(&self, name: &str) -> Verdict {
        let invariants = self.monitor.invariants();
        let found = invariants.into_iter().find(|l| l.name == name);
        found.map_or(Verdict::NotApplicable, |l| l.verdict)
    }

    fn property_text(&self, name: &str) -> Text {
        let Some(property) = Property::from_name(name) else {
            return text!("{name} is no guarantee", "没有名为 {name} 的保证"; name);
        };
        let title = property.title();
        match (self.property(name), self.monitor.unjudged()) {
            (Verdict::NotApplicable, _) if !property.is_safety() => {
                text!(
                    "{title} was not asked: it is judged a minute after `beat calm`",
                    "{title} 要到 `beat calm` 之后一分钟才判定"; title
                )
            }
            (Verdict::NotApplicable, Some(why)) if property.is_of_clients() => {
                text!("{title} is not judged: {why}", "{title} 未作判定：{why}"; title, why = breach::unjudged(why))
            }
            (verdict, _) => verdict_text(title, &verdict),
        }
    }

    fn property(&self, name: &str) -> Verdict {
        let found = Property::from_name(name);
        found.map_or(Verdict::NotApplicable, |p| self.monitor.verdicts().of(p))
    }

    /// The numbers of durable and of unsynced bytes in a file, without preallocated zeros, or `None` if the file is missing.
    /// No byte counts as durable until the file's name is durable too.
    fn file(&self, server: ServerId, name: &str) -> Option<(u64, u64)> {
        let disk = &self.host(server).disk;
        let file = disk.file(name)?;
        let durable = if disk.name_is_durable(name) {
            file.durable_end()
        } else {
            0
        };
        Some((durable, file.pending_bytes()))
    }

    /// The number in an epoch file, as a process would read it.
    fn epoch(&self, server: ServerId, which: EpochFile) -> Option<i64> {
        let content = self.host(server).disk.content(which.name())?;
        Some(epoch_in(content).ok()?.0)
    }

    fn equal(&self, servers: &[ServerId]) -> bool {
        let peers: Option<Vec<&Peer>> = servers
            .iter()
            .map(|s| self.host(*s).process.as_ref())
            .collect();
        let same = |a: &Peer, b: &Peer| {
            let (a, b) = (a.db(), b.db());
            a.tree.difference(&b.tree).is_none() && a.sessions == b.sessions
        };
        peers.is_some_and(|p| p.windows(2).all(|pair| same(pair[0], pair[1])))
    }

    fn difference(&self, servers: &[ServerId]) -> Text {
        let on = On::Servers(servers.to_vec());
        let state = self.each(&on, |peer| {
            text!(
                "{count} nodes at {last}", "已应用到 {last}，有 {count} 个节点";
                count = peer.db().tree.len(), last = peer.db().last_zxid
            )
        });
        let mut peers = servers
            .iter()
            .filter_map(|s| self.host(*s).process.as_ref());
        let Some(first) = peers.next() else {
            return state;
        };
        let path = peers.find_map(|p| first.db().tree.difference(&p.db().tree));
        match path {
            Some(path) => text!("{path} differs; {state}", "{path} 不一致；{state}"; path, state),
            None => state,
        }
    }

    fn state_of(&self, server: ServerId) -> Text {
        let host = self.host(server);
        match (self.status(server), &host.down) {
            (Some(status), _) if host.paused => text!(
                "{server} is paused while {role}", "{server} 在 {role} 状态下被冻结";
                server, role = status.role.word()
            ),
            (Some(status), _) => status_text(server, status),
            (None, Some(DownReason::Halted(_))) => {
                text!("{server} has ended itself", "{server} 已自行退出"; server)
            }
            (None, Some(DownReason::NotStarted)) => {
                text!("{server} has not been started", "{server} 尚未启动"; server)
            }
            (None, _) => text!("{server} is down", "{server} 已宕机"; server),
        }
    }
}

fn no_leader() -> Text {
    text!("nobody leads", "没有 Leader")
}

fn all_down() -> Text {
    text!("every server is down", "所有服务器都已宕机")
}

fn absent(path: &str) -> Text {
    text!("{path} is absent", "{path} 不存在"; path)
}

fn status_text(server: ServerId, status: Status) -> Text {
    let chinese = match status.phase {
        Phase::Election => "选举",
        Phase::Discovery => "发现",
        Phase::Synchronization => "同步",
        Phase::Broadcast => "广播",
    };
    text!(
        "{server} is {role} in {phase}", "{server} 的状态是 {role}，处于{phase}阶段";
        server, role = status.role.word(), phase = Text::new(status.phase.word(), chinese)
    )
}

fn node_text(peer: &Peer, path: &str) -> Text {
    let Some(node) = peer.db().tree.node(path) else {
        return absent(path);
    };
    let data = node.data.as_deref().map_or("null".to_owned(), print::bytes);
    text!("{path} is {data}", "{path} 的值是 {data}"; path, data)
}

fn verdict_text(name: &str, verdict: &Verdict) -> Text {
    match verdict {
        Verdict::NotApplicable => text!("{name} does not apply", "{name} 不适用"; name),
        Verdict::Holds => text!("{name} holds", "{name} 成立"; name),
        Verdict::Broken(v) => {
            text!("{name} is broken since step {step}", "{name} 在第 {step} 步被破坏"; name, step = v.at.0)
        }
    }
}
