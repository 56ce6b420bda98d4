//! Describes a violated property: what is wrong, and which assumption did not hold.
//!
//! The `match` over [`BreachDetail`] is exhaustive, so every check has a sentence in English and in Chinese. These sentences
//! appear in the expected output of test scripts, and in the UI's list of invariants and its explanation of a violation.

use crate::words::caption::z;
use crate::words::names::listed;
use zablab_sim::check::assumption::{BrokenAssumption, DamageKind};
use zablab_sim::check::breach_detail::{BreachDetail, Difference};
use zablab_sim::check::history::{Contradiction, ContradictionKind, OperationName};
use zablab_sim::check::{REQUESTS_MAX, Unjudged};
use zablab_sim::world::World;
use zablab_store::base::{ClientId, ServerId, Text};
use zablab_store::model::{Quorum, Zxid};
use zablab_store::phrase::{Phrase, ToPhrase};

/// Describes the violation. `world` only gives the names of clients and the kind of quorum.
pub fn what(what: &BreachDetail, world: &World) -> Text {
    what_phrase(what, world).text()
}

/// Like [`what`], for any notation of zxids.
pub(crate) fn what_phrase(what: &BreachDetail, world: &World) -> Phrase {
    let quorum = match world.config().ensemble.quorum {
        Quorum::Majority => phrase!("a majority", "过半"),
        _ => phrase!("a quorum", "达到法定人数"),
    };
    match what {
        BreachDetail::TwoLeaders {
            epoch,
            first,
            second,
        } if first == second => phrase!(
            "{first} became the leader of epoch {epoch} twice.",
            "{first} 两次成为 epoch {epoch} 的 Leader。";
            first, epoch = epoch.0
        ),
        BreachDetail::TwoLeaders {
            epoch,
            first,
            second,
        } => phrase!(
            "{first} and {second} have both led epoch {epoch}.",
            "{first} 和 {second} 都当过 epoch {epoch} 的 Leader。";
            first, second, epoch = epoch.0
        ),
        BreachDetail::EpochFell {
            server,
            file,
            from,
            to,
        } => phrase!(
            "{server}'s {file} went back from {from} to {to}.",
            "{server} 的 {file} 从 {from} 退回到 {to}。";
            server, file = file.name(), from = from.0, to = to.0
        ),
        BreachDetail::AcceptedBelowCurrent {
            server,
            accepted,
            current,
        } => phrase!(
            "{server} has acceptedEpoch {accepted}, below its currentEpoch {current}.",
            "{server} 的 acceptedEpoch {accepted} 小于 currentEpoch {current}。";
            server, accepted = accepted.0, current = current.0
        ),
        BreachDetail::HistoryAheadOfEpoch {
            server,
            zxid,
            current,
        } => phrase!(
            "The log of {server} reaches {zxid}, but its currentEpoch is {current}.",
            "{server} 的事务日志已到 {zxid}，而它的 currentEpoch 只有 {current}。";
            server, zxid = z(*zxid), current = current.0
        ),
        BreachDetail::TwoTransactions { zxid, server } => phrase!(
            "The write {zxid} of {server} is not the one that had this number before.",
            "{server} 的 {zxid} 与此前使用这个编号的不是同一条事务。";
            server, zxid = z(*zxid)
        ),
        BreachDetail::NeverProposed { server, zxid } => phrase!(
            "{server} applied {zxid}, but no leader ever proposed it.",
            "{server} 应用了 {zxid}，但没有 Leader 提出过它。";
            server, zxid = z(*zxid)
        ),
        BreachDetail::Diverged {
            server,
            zxid,
            instead_of,
        } => diverged(*server, *zxid, *instead_of),
        BreachDetail::ServesOtherState { server, zxid } => phrase!(
            "{server} seems up to date at {zxid}, but its data does not match the committed writes.",
            "{server} 看似已同步到 {zxid}，数据却与已提交的写入不符。";
            server, zxid = z(*zxid)
        ),
        BreachDetail::SkippedProposal {
            server,
            zxid,
            missing,
        } => phrase!(
            "{server} applied {zxid}, but not {missing}, which comes before it.",
            "{server} 应用了 {zxid}，却漏掉了之前的 {missing}。";
            server, zxid = z(*zxid), missing = z(*missing)
        ),
        BreachDetail::EpochsReversed {
            server,
            zxid,
            after,
        } => phrase!(
            "{server} applied {zxid} after {after}, which is of a newer epoch.",
            "{server} 先应用了新 epoch 的 {after}，之后才应用 {zxid}。";
            server, zxid = z(*zxid), after = z(*after)
        ),
        BreachDetail::LeaderLacks {
            leader,
            epoch,
            zxid,
        } => phrase!(
            "{leader} proposes writes in epoch {epoch}, but it lacks {zxid}, which was applied before.",
            "{leader} 在 epoch {epoch} 发出提案，却没有此前已应用的 {zxid}。";
            leader, epoch = epoch.0, zxid = z(*zxid)
        ),
        BreachDetail::LateDelivery { zxid, epoch } => phrase!(
            "{zxid} is applied, although epoch {epoch} began without it.",
            "epoch {epoch} 开始时没有 {zxid}，现在却应用了它。";
            zxid = z(*zxid), epoch = epoch.0
        ),
        BreachDetail::LostAtElection {
            leader,
            epoch,
            zxid,
            count,
            confirmed,
        } => {
            phrase!(
                "{leader} leads epoch {epoch} but lacks the committed write {zxid}{more}.{told}",
                "{leader} 是 epoch {epoch} 的 Leader，却没有已提交的 {zxid}{more}。{told}";
                leader, epoch, zxid = z(*zxid), more = others(*count), told = got_ok(*confirmed)
            )
        }
        BreachDetail::OnTooFewDisks {
            zxid,
            holders,
            confirmed,
        } => {
            phrase!(
                "{zxid} is committed, but {held}.{told}", "{zxid} 已提交，但{held}。{told}";
                zxid = z(*zxid), held = who_holds(holders, &quorum), told = got_ok(*confirmed)
            )
        }
        BreachDetail::AckBeforeDurable {
            server,
            zxid,
            pending,
        } => too_early(*server, *zxid, *pending),
        BreachDetail::NewLeaderLacks {
            server,
            epoch,
            missing,
        } => phrase!(
            "{server} joined epoch {epoch} before {missing} was on its disk.",
            "{server} 加入 epoch {epoch} 时，{missing} 尚未落盘。";
            server, epoch = epoch.0, missing = z(*missing)
        ),
        BreachDetail::NewLeaderExtra {
            server,
            epoch,
            extra,
        } => phrase!(
            "{server} joined epoch {epoch}, but still has {extra}, which the leader lacks.",
            "{server} 加入了 epoch {epoch}，却仍有 Leader 没有的 {extra}。";
            server, epoch = epoch.0, extra = z(*extra)
        ),
        BreachDetail::NewLeaderEpoch {
            server,
            epoch,
            file,
        } => {
            let holds = file.map_or("–".to_owned(), |e| e.0.to_string());
            phrase!(
                "{server} joined epoch {epoch}, but its currentEpoch was {holds}.",
                "{server} 加入了 epoch {epoch}，而它的 currentEpoch 是 {holds}。";
                server, epoch = epoch.0, holds
            )
        }
        BreachDetail::CommitOutOfOrder {
            leader,
            zxid,
            expected,
        } => phrase!(
            "{leader} committed {zxid}, but {expected} was next.",
            "{leader} 提交了 {zxid}，而下一个应是 {expected}。";
            leader, zxid = z(*zxid), expected = z(*expected)
        ),
        BreachDetail::CommitWithoutQuorum {
            leader,
            zxid,
            durable,
        } => phrase!(
            "{leader} committed {zxid} before {quorum} had it on disk. On disk: {durable}.",
            "{leader} 提交了 {zxid}，但落盘的服务器没有{quorum}。已落盘：{durable}。";
            leader, quorum, zxid = z(*zxid),
            durable = match durable.is_empty() {
                true => phrase!("none", "无"),
                false => Text::list(durable).phrase(),
            }
        ),
        BreachDetail::Hole {
            server,
            after,
            next,
        } => phrase!(
            "{server}'s log jumps from {after} to {next}.",
            "{server} 的事务日志从 {after} 直接跳到 {next}。";
            server, after = z(*after), next = z(*next)
        ),
        BreachDetail::TreeDiffers {
            server,
            zxid,
            path,
            how,
        } => tree_differs(*server, *zxid, path, *how),
        BreachDetail::DigestDiffers { server, zxid, .. } => {
            let zxid = z(*zxid);
            phrase!(
                "After {zxid}, the digest of {server}'s data is not the one that the leader calculated.",
                "应用 {zxid} 之后，{server} 数据的摘要与 Leader 算出的不同。";
                server, zxid
            )
        }
        BreachDetail::ServesWithoutLostWrite { server, zxid } => phrase!(
            "{server} serves data without the lost write {zxid}. Only the checker has compared \
             digests here, and no server.",
            "{server} 提供的数据缺少已丢失的 {zxid}。这里比较摘要的只是检查器，不是服务器。";
            server, zxid = z(*zxid)
        ),
        BreachDetail::EphemeralOutlives {
            server,
            session,
            path,
        } => phrase!(
            "{server} still has {path}, although its session {session} is closed.",
            "会话 {session} 已关闭，{server} 上仍有它的临时节点 {path}。";
            server, path, session
        ),
        BreachDetail::RepliesReordered { client, .. } => {
            let client = name(*client, world);
            phrase!(
                "Client {client} got its answers in a different order than it sent the requests.",
                "客户端 {client} 收到响应的顺序与请求的顺序不同。";
                client
            )
        }
        BreachDetail::WentBack { client, seen, now } => {
            let client = name(*client, world);
            phrase!(
                "Client {client} had seen {seen}, but now it sees only {now}.",
                "客户端 {client} 曾看到 {seen}，现在却只看到 {now}。";
                client, seen = z(*seen), now = z(*now)
            )
        }
        BreachDetail::OwnWriteUnseen { client, write, now } => {
            let client = name(*client, world);
            phrase!(
                "Client {client} does not see its own write {write}, because it reads the data at {now}.",
                "客户端 {client} 看不到自己的写入 {write}，因为读到的是 {now} 时的数据。";
                client, write = z(*write), now = z(*now)
            )
        }
        BreachDetail::RestoreUndone {
            server,
            restored,
            now,
        } => phrase!(
            "{server} was restored to {restored}, but its disk does not have that data. It starts at {now}.",
            "{server} 曾从备份恢复到 {restored}，但磁盘上没有这份数据，启动后只到 {now}。";
            server, restored = z(*restored), now = z(*now)
        ),
        BreachDetail::RestoreEpoch {
            server,
            epoch,
            used,
        } => phrase!(
            "{server} was restored into epoch e{epoch}. The epoch must be new and the same on all servers, and e{used} was used before.",
            "{server} 恢复后的 epoch 是 e{epoch}。epoch 必须是新的，且所有服务器相同，而此前已用到 e{used}。";
            server, epoch, used
        ),
        BreachDetail::NoLeader => phrase!(
            "A majority was not disturbed, but it has no leader.",
            "过半的服务器未受干扰，却没有选出 Leader。"
        ),
        BreachDetail::Unanswered { client, .. } => {
            let client = name(*client, world);
            phrase!(
                "A request of client {client} is not answered in time.",
                "客户端 {client} 的一个请求没有及时得到响应。";
                client
            )
        }
        BreachDetail::Behind {
            server,
            has,
            committed,
        } => phrase!(
            "{server} is connected, but it has only reached {has}, and {committed} is committed.",
            "{server} 已连接，却只到 {has}，而 {committed} 已经提交。";
            server, has = z(*has), committed = z(*committed)
        ),
        BreachDetail::Flaps { server, times } => phrase!(
            "{server} left a working leader {times} times.",
            "{server} {times} 次离开正常的 Leader。";
            server, times
        ),
        BreachDetail::SessionLingers { session } => phrase!(
            "Session {session} has no client any more, but it is still open.",
            "会话 {session} 已没有客户端，却仍未关闭。";
            session
        ),
        BreachDetail::Contradiction(fault) => contradiction(fault),
        BreachDetail::NotBack { server } => {
            phrase!("{server} has a good disk, but it has not rejoined.", "{server} 的磁盘完好，却没有重新加入。"; server)
        }
    }
}

/// Describes the assumption that did not hold, such as a disk that lied or a bug fix that was switched off.
pub fn assumption(assumption: &BrokenAssumption) -> Text {
    match assumption {
        BrokenAssumption::SwitchOff(switch) => {
            let card = switch.card();
            let issue = match card.issue.starts_with("ZOOKEEPER-") {
                true => text!(" ({issue})", "（{issue}）"; issue = card.issue),
                false => Text::new("", " "),
            };
            text!(
                "The correction {name}{issue} is turned off; with it, this run keeps the guarantee.",
                "修正 {name}{issue}被关闭；打开它重放，这项保证就成立。";
                name = card.name, issue
            )
        }
        BrokenAssumption::ListsDiffer(lists) => crate::words::caption::lists_differ(lists),
        BrokenAssumption::Standalone(s) => text!(
            "The cause: {s} left the ensemble and ran standalone, where it gives out zxids without a new epoch.",
            "原因：{s} 离开集群后以单机模式运行，没有开启新 epoch 就继续分配 zxid。"; s
        ),
        BrokenAssumption::ContradictoryCreate => text!(
            "A client sent a create whose flags and op code disagree on whether the znode is a container. ZooKeeper follows the op code, but calculates the digest from the flags.",
            "客户端发来的 create 中，标志位与操作码对该节点是否为容器节点的说法不一致。ZooKeeper 按操作码创建节点，却按标志位计算摘要。"
        ),
        BrokenAssumption::Several(causes) => several(causes),
        BrokenAssumption::Release(profile) => text!(
            "The cause is how release {release} reads or applies a write; it has no switch.",
            "原因在于 {release} 版读取或应用写入的方式，没有对应的修正开关。";
            release = profile.name()
        ),
        BrokenAssumption::SwitchesUntried => text!(
            "Some corrections are turned off. Whether one of them would have helped is untested.",
            "有修正被关闭，但打开它们是否有用，尚未得到验证。"
        ),
        BrokenAssumption::ForceSyncOff => text!(
            "forceSync=no: servers send ACKs before the data is on disk.",
            "forceSync=no：服务器不等落盘就回 ACK。"
        ),
        BrokenAssumption::Damaged(damage) => {
            let s = damage.server;
            match damage.kind {
                DamageKind::Lying => text!(
                    "The disk of {s} lied: it reported data as stored that was not.",
                    "{s} 的磁盘谎报：没有落盘，也返回成功。";
                    s
                ),
                DamageKind::Flipped => {
                    text!("A bit on {s}'s disk was flipped.", "{s} 的磁盘上有一个比特被翻转。"; s)
                }
                DamageKind::Deleted => {
                    text!("A file of {s} was deleted.", "{s} 的一个文件被删除。"; s)
                }
                DamageKind::EpochSet => {
                    text!("The epoch files of {s} were written by hand.", "{s} 的 epoch 文件被手工改写。"; s)
                }
                DamageKind::Torn => {
                    text!("The last record in the log of {s} was torn.", "{s} 事务日志的最后一条记录残缺。"; s)
                }
                DamageKind::Wiped => text!("{s}'s disk was wiped.", "{s} 的磁盘被清空。"; s),
                DamageKind::Copied => {
                    text!("An operator copied the files of a backup to {s}.", "运维人员把备份的文件复制到了 {s}。"; s)
                }
                DamageKind::Restored => {
                    text!("An operator restored a backup only on {s}.", "运维人员只在 {s} 上恢复了备份。"; s)
                }
            }
        }
    }
}

/// Whether [`assumption`] goes on after its first sentence.
pub(crate) fn is_long(assumption: &BrokenAssumption) -> bool {
    use BrokenAssumption::{ContradictoryCreate, ListsDiffer, Several, SwitchOff, SwitchesUntried};
    match assumption {
        ContradictoryCreate | ListsDiffer(_) | SwitchesUntried => true,
        Several(causes) => !causes.iter().all(|it| matches!(it, SwitchOff(_))),
        _ => false,
    }
}

/// Describes a violation with several causes. Disabled bug fixes ("corrections") are listed in one sentence, because the
/// guarantee holds only if all of them are enabled.
fn several(causes: &[BrokenAssumption]) -> Text {
    let mut names = Vec::new();
    let mut others = Text::default();
    for cause in causes {
        match cause {
            BrokenAssumption::SwitchOff(switch) => names.push(switch.card().name),
            other => {
                others = text!("{others} {it}", "{others}{it}"; others, it = assumption(other))
            }
        }
    }
    let all_are_corrections = names.len() == causes.len();
    let off = match names[..] {
        [] => Text::default(),
        _ => text!(" Turned off: {names}.", "被关闭的修正：{names}。"; names = Text::list(&names)),
    };
    match all_are_corrections {
        true => text!(
            "The corrections {names} are turned off; with all of them, this run keeps the guarantee.",
            "修正 {names} 被关闭；全部打开后重放，这项保证就成立。";
            names = Text::list(&names)
        ),
        false => text!(
            "It has several causes, and each would have to go.{others}{off}", "原因不止一个，须全部排除。{others}{off}"; others, off
        ),
    }
}

/// Says why the checker did not examine the replies that clients received.
pub fn unjudged(why: Unjudged) -> Text {
    match why {
        Unjudged::TooLong => text!(
            "the run has more than {max} requests and notifications", "本次运行的请求和通知超过 {max} 个"; max = REQUESTS_MAX
        ),
        Unjudged::Loaded => text!("the run began with loaded data", "本次运行从导入的数据开始"),
        Unjudged::ReadOnly => text!(
            "a client has read from a server in read-only mode",
            "有客户端读取过只读模式的服务器"
        ),
        Unjudged::Restored => text!(
            "a restore has given up writes on purpose",
            "恢复备份时有意放弃了写入"
        ),
    }
}

fn contradiction(fault: &Contradiction) -> Phrase {
    let asked = |it: &OperationName| {
        let request = format!("{} {}", it.word, it.path);
        phrase!("{request} of client {client}", "客户端 {client} 的 {request}"; request = request.trim_end(), client = it.client)
    };
    match (fault.kind, &fault.first, &fault.second) {
        (ContradictionKind::MissedEvent | ContradictionKind::EventOutOfPlace, _, Some(read)) => {
            phrase!(
                "Client {client} read a change of {path} that its watch had not reported.",
                "客户端 {client} 读到了 {path} 的变更，而它的 Watcher 没有事先通知。";
                client = read.client, path = read.path
            )
        }
        (ContradictionKind::UnwatchedEvent, ..) => phrase!(
            "A client was notified although it had no such watch.",
            "客户端没有注册 Watcher，却收到了通知。"
        ),
        (ContradictionKind::Uncommitted, _, Some(write)) => phrase!(
            "The final history lacks {write}, although it was answered.",
            "{write} 得到了响应，最终的历史里却没有它。"; write = asked(write)
        ),
        (_, Some(first), Some(second)) => phrase!(
            "No single order of the writes explains the answers to both {first} and {second}.",
            "没有任何一种写入顺序能同时解释{first} 和{second} 得到的响应。";
            first = asked(first), second = asked(second)
        ),
        (_, _, Some(only)) => phrase!(
            "The committed writes do not explain the answer to {only}.",
            "已提交的写入无法解释{only} 得到的响应。";
            only = asked(only)
        ),
        _ => phrase!(
            "A write was committed that no client had asked for.",
            "提交了一个没有客户端请求过的写入。"
        ),
    }
}

fn diverged(server: ServerId, zxid: Zxid, instead_of: Option<Zxid>) -> Phrase {
    match instead_of {
        Some(other) if other == zxid => phrase!(
            "{server} applied a different write as {zxid} than the other servers.",
            "{server} 应用的 {zxid} 与其他服务器的不是同一条事务。";
            server, zxid = z(zxid)
        ),
        Some(other) => phrase!(
            "{server} applied {zxid}, but another server applied {other} there.",
            "{server} 应用了 {zxid}，而另一台服务器在此处应用的是 {other}。";
            server, zxid = z(zxid), other = z(other)
        ),
        None => phrase!(
            "{server} applied {zxid}, which does not belong to the committed writes.",
            "{server} 应用了 {zxid}，但它不属于已提交的写入。";
            server, zxid = z(zxid)
        ),
    }
}

fn too_early(server: ServerId, zxid: Zxid, pending: Zxid) -> Phrase {
    let what = match zxid.is_epoch_start() {
        true => {
            phrase!("NEWLEADER of epoch {epoch}", "epoch {epoch} 的 NEWLEADER"; epoch = zxid.epoch())
        }
        false => phrase!("{zxid}", " {zxid}"; zxid = z(zxid)),
    };
    let pending = match zxid == pending {
        true => phrase!("it", "它"),
        false => z(pending).phrase(),
    };
    phrase!(
        "{server} sent its ACK for {what} before {pending} was on its disk.",
        "{server} 对{what} 回复了 ACK，而 {pending} 尚未落盘。";
        server, what, pending
    )
}

/// An extra sentence for a write that had been confirmed to a client.
fn got_ok(confirmed: bool) -> Phrase {
    match confirmed {
        true => phrase!(" A client had got OK for it.", "此前已向客户端返回成功。"),
        false => Phrase::default(),
    }
}

/// The suffix "and N more" for a sentence that names one of `count` items, so N is `count - 1`. It is empty for a single
/// item.
fn others(count: u32) -> Phrase {
    match count {
        0 | 1 => Phrase::default(),
        n => phrase!(" and {more} more", "（另有 {more} 个）"; more = n - 1),
    }
}

fn tree_differs(server: ServerId, zxid: Zxid, path: &str, how: Difference) -> Phrase {
    let text = match how {
        Difference::Missing => phrase!("is missing", "缺失"),
        Difference::Extra => phrase!("should not be there", "不应存在"),
        Difference::Data => phrase!("has different data", "的数据不同"),
        Difference::Stat => phrase!("has a different stat", "的状态（Stat）不同"),
        Difference::Children => phrase!("has different children", "的子节点不同"),
        Difference::Acl => phrase!("has a different ACL", "的 ACL 不同"),
        Difference::Sessions => {
            return phrase!(
                "The sessions of {server} at {zxid} do not match the committed writes.",
                "{server} 在 {zxid} 的会话与已提交的写入不符。";
                server, zxid = z(zxid)
            );
        }
    };
    phrase!(
        "The data of {server} at {zxid} does not match the committed writes: {path} {new}.",
        "{server} 在 {zxid} 的数据与已提交的写入不符：{path} {new}。";
        server, zxid = z(zxid), path, new = text
    )
}

/// Names the voters that have a write, in the case where the voters that lack it form a majority.
fn who_holds(holders: &[ServerId], quorum: &Phrase) -> Phrase {
    match holders {
        [] => phrase!("no server has it", "没有一台服务器存有该事务"),
        [one] => phrase!(
            "of the voters only {one} has it, and the others are {quorum}",
            "只剩 {one} 存有该事务，缺少它的投票服务器已{quorum}";
            quorum, one
        ),
        some => phrase!(
            "of the voters only {some} have it, and the others are {quorum}",
            "只剩 {some} 存有该事务，缺少它的投票服务器已{quorum}";
            quorum, some = listed(some.iter().map(ServerId::phrase).collect())
        ),
    }
}

fn name(client: ClientId, world: &World) -> &str {
    let found = world.clients().get(usize::from(client.0));
    found.map_or("?", |client| client.name.as_str())
}

#[cfg(test)]
mod tests {
    use super::*;
    use zablab_sim::world::Config;
    use zablab_store::model::Epoch;

    #[test]
    fn a_lost_write_names_the_leader_and_says_that_a_client_was_told() {
        let lost = BreachDetail::LostAtElection {
            leader: ServerId(2),
            epoch: Epoch(2),
            zxid: Zxid::new(Epoch(1), 7),
            count: 3,
            confirmed: true,
        };
        let text = what(&lost, &World::new(Config::default().into()));
        assert_eq!(
            [text.en, text.zh],
            [
                "S2 leads epoch 2 but lacks the committed write e1·7 and 2 more. A client had got OK for it.",
                "S2 是 epoch 2 的 Leader，却没有已提交的 e1·7（另有 2 个）。此前已向客户端返回成功。"
            ]
        );
    }

    #[test]
    fn nobody_is_named_when_no_disk_holds_it() {
        let lost = BreachDetail::OnTooFewDisks {
            zxid: Zxid::new(Epoch(1), 7),
            holders: Vec::new(),
            confirmed: false,
        };
        let Text { en, zh } = what(&lost, &World::new(Config::default().into()));
        assert_eq!(en, "e1·7 is committed, but no server has it.");
        assert_eq!(zh, "e1·7 已提交，但没有一台服务器存有该事务。");
    }
}
