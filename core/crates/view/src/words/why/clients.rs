//! Both sentences of the answers about sessions, claims, znodes, refusals and watches.

use zablab_sim::protocol::decision::ReadOnlyRefusal;
use zablab_sim::protocol::zab::TimeoutStart;
use zablab_sim::world::{End, World};
use zablab_store::base::ClientId;
use zablab_store::model::ErrorCode;
use zablab_store::phrase::Phrase;

use super::{names, servers};
use crate::facts::why::{
    Author, ClaimKind, ClientFact, ExpiryReason, GapKind, Ground, LastWrite, LostClaim, Need,
    NewList, Refusal, SessionEnd, SessionEndCause, Survival, WatchGap, ZnodeChange, ZnodeKind,
};
use crate::words::caption::{SubjectNames, z};
use crate::words::names::clock;
use crate::words::outcome::lasting;

/// What the rule needs, and what was missing if the record says more.
pub(super) struct Sentences {
    pub(super) need: Phrase,
    pub(super) missing: Option<Phrase>,
}

fn both(need: Phrase, missing: Phrase) -> Sentences {
    let missing = Some(missing);
    Sentences { need, missing }
}

pub(super) fn name(client: ClientId, world: &World) -> Phrase {
    names(&[End::Client(client)], world)
}

pub(super) fn sentences(fact: &ClientFact, world: &World) -> Sentences {
    match fact {
        ClientFact::SessionEnded(end) => session_end(end, world),
        ClientFact::ClaimLost(lost) => lost_claim(lost, world),
        ClientFact::Written(error, write) => both(condition(*error), last_write(write, world)),
        ClientFact::NeverCreated(path) => both(
            condition(ErrorCode::NoNode),
            phrase!("Nobody had created {path}.", "此前没有人创建过 {path}。"; path),
        ),
        ClientFact::Reconfig(_, Some(list)) => new_list(list, world),
        ClientFact::Reconfig(error, None) => Sentences {
            need: reconfig_condition(*error),
            missing: None,
        },
        ClientFact::Refused(refusal) => refused(refusal, world),
        ClientFact::Watch(gap) => watch(gap, world),
    }
}

fn timeout(end: &SessionEnd, who: &Phrase) -> Phrase {
    let (asked, granted) = (lasting(end.asked), lasting(end.granted));
    let had = match end.asked == end.granted {
        true => phrase!(
            "{who} had a timeout of {granted}", "{who}的会话超时是 {granted}"; who, granted
        ),
        false => phrase!(
            "{who} asked for a timeout of {asked} and got {granted}",
            "{who}申请的超时是 {asked}，实际得到 {granted}"; who, asked, granted
        ),
    };
    let SessionEndCause::Silence {
        server,
        since,
        start,
        ..
    } = end.how
    else {
        return phrase!("{had}.", "{had}。"; had);
    };
    let when = match start {
        TimeoutStart::Loaded => phrase!(
            "{server} loaded its data and restarted every timeout",
            "{server} 加载了数据，所有会话重新计时"; server
        ),
        TimeoutStart::NewLeader => phrase!(
            "{server} restarted every timeout as the new leader",
            "{server} 成为 Leader，所有会话重新计时"; server
        ),
        TimeoutStart::Heard => phrase!(
            "{server} learned of its last heartbeat or request",
            "{server} 最后一次得知它的心跳或请求"; server
        ),
    };
    phrase!(
        "{had}, which ran from {since}, when {when}.", "{had}，从 {since} 算起，当时 {when}。";
        had, since = clock(since.0), when
    )
}

fn session_end(end: &SessionEnd, world: &World) -> Sentences {
    let who = name(end.client, world);
    let with = |words: fn(Phrase) -> Phrase| end.znodes().map(words).unwrap_or_default();
    let gone = with(|it| phrase!(", and {it} went with it", "，{it} 随之消失"; it));
    let local = |server| {
        phrase!(
            "The session was local, so only {server} knew it.",
            "这是本地会话，只有 {server} 知道它。"; server
        )
    };
    match &end.how {
        SessionEndCause::Silence { server, reason, .. } => {
            let why = match reason {
                ExpiryReason::TooLate(_) => Phrase::default(),
                _ => phrase!(
                    " ({it})", "（{it}）";
                    it = reason.clause(&SubjectNames::default(), &phrase!("the client", ""), world)
                ),
            };
            both(
                timeout(end, &who),
                phrase!(
                    "{server} heard nothing for that long{why} and ended the session{gone}.",
                    "{server} 在这段时间里没有它的消息{why}，于是结束了会话{gone}。"; server, why, gone
                ),
            )
        }
        SessionEndCause::GaveUp(_) => both(
            timeout(end, &who),
            phrase!(
                "It reached no server for 4/3 of that and gave up by itself, before any server \
                 had ended the session{kept}.",
                "它联系不上服务器的时间达到超时的 4/3，于是自行放弃；当时服务器还没有结束会话{kept}。";
                kept = with(|it| phrase!(" or deleted {it}", "，也没有删除 {it}"; it))
            ),
        ),
        SessionEndCause::Ordered => both(
            timeout(end, &who),
            phrase!(
                "An operator expired the session before that ran out{gone}.",
                "会话还没有超时，就被运维人员强制结束{gone}。"; gone
            ),
        ),
        SessionEndCause::LocalDropped(server) => both(
            local(*server),
            phrase!(
                "{server} forgot it when it stopped serving.", "{server} 停止服务时就丢掉了它。"; server
            ),
        ),
        SessionEndCause::LocalMoved(server) => both(
            local(*server),
            phrase!("{who} reconnected to another server.", "{who}改连了另一台服务器。"; who),
        ),
        SessionEndCause::Forgotten => both(
            phrase!(
                "A session is part of the servers’ data, like a znode.",
                "会话和 znode 一样，是服务器数据的一部分。"
            ),
            phrase!(
                "It did not time out, but was missing from that data when {who} came back{gone}.",
                "它并未超时，但{who}重连时，数据里已经没有它{gone}。"; who, gone
            ),
        ),
    }
}

fn lost_claim(lost: &LostClaim, world: &World) -> Sentences {
    let who = name(lost.client, world);
    let znode = lost.end.as_ref().and_then(|end| {
        let mut all = end.ephemerals.iter();
        all.find(|it| it.starts_with(&*lost.claim.path))
    });
    let znode = znode.map_or_else(
        || phrase!("an ephemeral znode", "一个临时节点"),
        |path| phrase!("the ephemeral {path}", "临时节点 {path}"; path),
    );
    let fate = match lost.end.as_ref().map(|it| &it.how) {
        Some(SessionEndCause::GaveUp(_)) => phrase!(
            "and {who} gave up the session that owned it", "而{who}放弃了它所属的会话"; who
        ),
        Some(_) => phrase!("which went with the session", "而该节点已随会话消失"),
        None => phrase!(
            "and the store had seen a newer token",
            "而外部存储已经见过更新的令牌"
        ),
    };
    let next = match lost.successor {
        Some(id) => Some(phrase!("{it} has it now", "现在的持有者是{it}"; it = name(id, world))),
        None if lost.claim.kind == ClaimKind::Place => None,
        None => Some(phrase!(
            "No other client has it now",
            "现在没有其他客户端持有它"
        )),
    };
    let missing = match (next, lost.is_unaware) {
        (Some(next), true) => Some(phrase!(
            "{next}, but {who} still believes that it does.", "{next}，但{who}仍以为自己持有。";
            next, who
        )),
        (None, true) => Some(phrase!("{who} does not know that yet.", "{who}还不知道。"; who)),
        (next, false) => next.map(|it| phrase!("{it}.", "{it}。"; it)),
    };
    let need = phrase!("It rested on {znode}, {fate}.", "它靠的是{znode}，{fate}。"; znode, fate);
    Sentences { need, missing }
}

pub(super) fn condition(error: ErrorCode) -> Phrase {
    match error {
        ErrorCode::NodeExists => phrase!("The znode exists already.", "这个 znode 已经存在。"),
        ErrorCode::NoNode => phrase!(
            "The znode or its parent does not exist.",
            "这个 znode 或它的父节点不存在。"
        ),
        ErrorCode::BadVersion => phrase!(
            "The znode has another version than the request names.",
            "znode 的版本号与请求指定的不同。"
        ),
        ErrorCode::NotEmpty => phrase!(
            "A znode with children cannot be deleted.",
            "有子节点的 znode 不能删除。"
        ),
        ErrorCode::NoChildrenForEphemerals => phrase!(
            "An ephemeral znode cannot have children.",
            "临时节点不能有子节点。"
        ),
        ErrorCode::NoAuth => phrase!(
            "The ACL does not allow this to that client.",
            "ACL 不允许这个客户端执行此操作。"
        ),
        ErrorCode::NotReadOnly => phrase!(
            "Its server had no leader, and in read-only mode it answers only reads.",
            "它所连的服务器没有 Leader，处于只读模式，只处理读请求。"
        ),
        ErrorCode::SessionMoved => phrase!(
            "The session had moved to another server, so the leader refuses what comes the old \
             way.",
            "会话已经转到另一台服务器，Leader 不再接受从原来那台转来的请求。"
        ),
        ErrorCode::NoWatcher => phrase!(
            "The server has no such watch of this client.",
            "服务器上没有这个客户端的这种 Watcher。"
        ),
        ErrorCode::QuotaExceeded => phrase!(
            "The write would exceed a hard quota.",
            "这次写入会超出硬配额。"
        ),
        _ => phrase!("The server refused it with {error}.", "服务器拒绝了它：{error}。"; error),
    }
}

fn reconfig_condition(error: ErrorCode) -> Phrase {
    match error {
        ErrorCode::NewConfigNoQuorum => phrase!(
            "A quorum of the new member list must already be with the leader as voters.",
            "新成员列表中必须已有足够多的服务器以投票身份跟随 Leader。"
        ),
        ErrorCode::NoAuth => phrase!(
            "A reconfig needs the right to write /zookeeper/config, which at first only the \
             superuser has.",
            "reconfig 需要 /zookeeper/config 的写权限，起初只有超级用户才有。"
        ),
        ErrorCode::ReconfigInProgress => phrase!(
            "Only one reconfig may be open at a time, and an earlier one was not committed yet.",
            "同一时间只能进行一次 reconfig，而上一次还没有提交。"
        ),
        ErrorCode::ReconfigDisabled => phrase!(
            "A reconfig needs reconfigEnabled=true.",
            "只有设置了 reconfigEnabled=true 才能执行 reconfig。"
        ),
        ErrorCode::BadVersion => phrase!(
            "The member list has another version than the request names.",
            "成员列表的版本与请求指定的不同。"
        ),
        ErrorCode::BadArguments => phrase!(
            "The new member list must be valid, and keep at least two voters.",
            "新的成员列表必须有效，并且至少保留两台投票服务器。"
        ),
        _ => condition(error),
    }
}

fn new_list(list: &NewList, world: &World) -> Sentences {
    let need = phrase!(
        "A reconfig begins only if {of} are with the leader already.",
        "{of}已经与 Leader 同步，reconfig 才能开始。"; of = list.of.phrase(world)
    );
    let had = match list.present[..] {
        [] => phrase!("none", "一台也没有"),
        _ => phrase!("only {it}", "只有{it}"; it = servers(&list.present, world)),
    };
    let besides = match list.observing[..] {
        [] => Phrase::default(),
        _ => phrase!(
            "; {it} {were}", "；{it}{were}";
            it = servers(&list.observing, world),
            were = match list.observing.len() {
                1 => phrase!("was still an observer", "当时还是 Observer"),
                _ => phrase!("were still observers", "当时还是 Observer"),
            }
        ),
    };
    both(
        need,
        phrase!(
            "Of these, the leader could count {had}{besides}.", "当时其中{had}{besides}。";
            had, besides
        ),
    )
}

fn last_write(write: &LastWrite, world: &World) -> Phrase {
    let (path, zxid) = (&write.path, z(write.zxid));
    let who = match write.author {
        Author::EndedSession(owner) => {
            return phrase!(
                "{path} belonged to the session of {who}, and went when that ended ({zxid}).",
                "{path} 属于{who}的会话，会话结束时它就被删除了（{zxid}）。";
                path, who = name(owner, world), zxid
            );
        }
        Author::FirstAttempt(client, _) => phrase!(
            "{it}’s own first attempt", "{it}自己的第一次尝试"; it = name(client, world)
        ),
        Author::Client(client) => name(client, world),
        Author::Servers => phrase!("An earlier write", "之前的一次写入"),
    };
    let did = match write.change {
        ZnodeChange::Create => phrase!("created", "创建"),
        ZnodeChange::Set => phrase!("changed", "修改"),
        ZnodeChange::Delete => phrase!("deleted", "删除"),
    };
    let kind = write.kind.map(kind).unwrap_or_default();
    phrase!(
        "{who} had {did} {path} ({zxid}){kind}.", "{who}已经{did}了 {path}（{zxid}）{kind}。";
        who, did, path, zxid, kind
    )
}

fn kind(kind: ZnodeKind) -> Phrase {
    match kind {
        ZnodeKind::Persistent => phrase!(
            " as a persistent znode, which stays until it is deleted",
            "，它是持久节点，不删除就一直存在"
        ),
        ZnodeKind::Ephemeral => phrase!(
            " as an ephemeral znode, which stays until its session ends",
            "，它是临时节点，会话结束时才消失"
        ),
        ZnodeKind::Container => phrase!(
            " as a container, which goes some time after its last child",
            "，它是容器节点，最后一个子节点删除后过一段时间才消失"
        ),
        ZnodeKind::Ttl => phrase!(
            " with a TTL, so it goes only some time after that has run out",
            "，它是 TTL 节点，到期后过一段时间才消失"
        ),
    }
}

/// Why the znode that was in a request's way had not gone. A result has no room for this.
pub(super) fn survival(need: &Need) -> Option<Phrase> {
    let Need::Client(fact) = need else {
        return None;
    };
    let ClientFact::Written(_, write) = &**fact else {
        return None;
    };
    Some(match write.survival? {
        Survival::Outlived(zxid) => phrase!(
            "That client’s session had ended ({zxid}), but this removes only ephemeral znodes.",
            "该客户端的会话已经结束（{zxid}），但随会话删除的只有临时节点。"; zxid = z(zxid)
        ),
        Survival::Revived {
            zxid,
            was_session_end,
            is_restored,
        } => {
            let how = match is_restored {
                true => phrase!("a restore gave up that write", "恢复备份放弃了那次写入"),
                false => phrase!("that write was lost", "那次写入丢失了"),
            };
            match was_session_end {
                true => phrase!(
                    "That session had ended ({zxid}), but {how}, so both are back until the \
                     session times out.",
                    "该会话本已结束（{zxid}），但{how}，所以会话和节点都回来了，直到会话超时。";
                    zxid = z(zxid), how
                ),
                false => phrase!(
                    "It had been deleted ({zxid}), but {how}.", "它本已被删除（{zxid}），但{how}。";
                    zxid = z(zxid), how
                ),
            }
        }
    })
}

fn refused(refusal: &Refusal, world: &World) -> Sentences {
    let (server, party) = (refusal.server, names(&[refusal.party], world));
    match refusal.ground {
        Ground::Zxid { seen, have } => both(
            phrase!(
                "A server takes no client that has seen a newer zxid than its own.",
                "客户端见过的 zxid 比服务器的新，服务器就不接受它。"
            ),
            phrase!(
                "{party} has seen {seen}, and {server} has only {have}.",
                "{party}见过 {seen}，而 {server} 只到 {have}。";
                party, seen = z(seen), server, have = z(have)
            ),
        ),
        Ground::Epoch { offered, accepted } => both(
            phrase!(
                "A server follows no leader whose epoch is below one that it has accepted.",
                "Leader 的 epoch 低于自己接受过的，服务器就不会跟随它。"
            ),
            phrase!(
                "{server} has accepted e{accepted} and {party} offers e{offered}, so waiting does \
                 not help.",
                "{server} 接受过 e{accepted}，而{party}提出的是 e{offered}，所以再等也没有用。";
                server, accepted, party, offered
            ),
        ),
        Ground::Members { own, newer } => both(
            phrase!(
                "A leader takes no server whose member list is newer than its own.",
                "服务器的成员列表比 Leader 的新，Leader 就不接受它。"
            ),
            phrase!(
                "{party} has version {newer}, and {server} has only {own}.",
                "{party}的版本是 {newer}，而 {server} 只有 {own}。";
                party, newer = z(newer), server, own = z(own)
            ),
        ),
        Ground::ReadOnly(why) => both(
            phrase!(
                "{server} has no leader, and takes only read-only clients with a local session.",
                "{server} 没有 Leader，只接受使用本地会话的只读客户端。"; server
            ),
            match why {
                ReadOnlyRefusal::NotAsked => phrase!(
                    "{party} does not accept a read-only server.", "{party}不接受只读服务器。"; party
                ),
                ReadOnlyRefusal::EnsembleSession => {
                    phrase!("{party} has a global session.", "{party}用的是全局会话。"; party)
                }
                ReadOnlyRefusal::NoLocalSessions => {
                    phrase!("Local sessions are off.", "本地会话没有启用。")
                }
            },
        ),
    }
}

fn watch(gap: &WatchGap, world: &World) -> Sentences {
    let (who, path, zxid) = (name(gap.client, world), &gap.path, z(gap.zxid));
    let (delay, n) = (lasting(gap.delay), gap.changes);
    let need = match gap.kind {
        GapKind::Renewed | GapKind::Undone => phrase!(
            "After a reconnect, a watch is set again and fires once, if the znode differs then.",
            "重连后 Watcher 会重新注册；znode 此时有差异，它才触发一次。"
        ),
        GapKind::Used => phrase!("A watch fires only once.", "Watcher 只触发一次。"),
        GapKind::NeverSet(ErrorCode::NoNode) => phrase!(
            "On a missing znode, getData and getChildren set no watch; exists does.",
            "znode 不存在时，getData 和 getChildren 不会注册 Watcher，exists 才会。"
        ),
        GapKind::NeverSet(_) => phrase!(
            "A request that fails sets no watch.",
            "请求失败时，Watcher 不会注册。"
        ),
        GapKind::Removed => phrase!(
            "A watch that is removed no longer fires.",
            "Watcher 移除后就不再触发。"
        ),
        GapKind::Withheld => phrase!(
            "A client is notified only of a znode that it may read.",
            "客户端有权读取 znode，才会收到它的通知。"
        ),
        GapKind::OnlyAcl => phrase!("A new ACL fires no watch.", "修改 ACL 不会触发 Watcher。"),
        GapKind::Below => phrase!(
            "Only a recursive watch covers every change below its znode.",
            "只有递归 Watcher 才覆盖 znode 之下的所有变更。"
        ),
        GapKind::ChildsData => phrase!(
            "A watch on children fires only if one is created or deleted.",
            "对子节点列表的 Watcher 只在增删子节点时触发。"
        ),
        GapKind::NewChild => phrase!(
            "A watch on a znode’s data does not cover its children.",
            "对 znode 数据的 Watcher 不管它的子节点。"
        ),
        GapKind::SessionOver => phrase!(
            "Watches end with their session.",
            "Watcher 随会话一起失效。"
        ),
        GapKind::Skipped => phrase!(
            "A persistent watch does not report what happened between two connections.",
            "持久 Watcher 不会补发断线期间的变更。"
        ),
        _ => phrase!(
            "A client is notified over its connection, once its server has applied the write.",
            "客户端所连的服务器应用写入之后，才会沿这条连接发出通知。"
        ),
    };
    let missing = match gap.kind {
        GapKind::Renewed if n > 1 => phrase!(
            "{path} had {n} changes before {who} reconnected, the first {delay} earlier ({zxid}).",
            "{who}重连之前 {path} 变了 {n} 次，第一次在 {delay}之前（{zxid}）。";
            path, n, who, delay, zxid
        ),
        GapKind::Renewed => phrase!(
            "{path} had changed {delay} earlier ({zxid}), before {who} reconnected.",
            "{path} 在 {delay}之前就变了（{zxid}），那是在{who}重连之前。"; path, delay, zxid, who
        ),
        GapKind::SlowWay(server) => phrase!(
            "{server} sent the notification, but {who} read it only {delay} after {zxid}.",
            "{server} 发出了通知，但{who}在 {zxid} 提交 {delay}之后才读到。"; server, who, delay, zxid
        ),
        GapKind::SlowServer(server) => phrase!(
            "{server} applied {zxid} about {delay} after its commit.",
            "{zxid} 提交约 {delay}之后，{server} 才应用它。"; server, zxid, delay
        ),
        GapKind::ChildsData => phrase!(
            "The write {zxid} only changed data.", "写入 {zxid} 只修改了数据。"; zxid
        ),
        GapKind::NewChild => phrase!(
            "The write {zxid} only created or deleted a child.", "写入 {zxid} 只是增删了子节点。"; zxid
        ),
        GapKind::Used => phrase!(
            "An earlier change had fired it, and {who} had not set it again for the write {zxid}.",
            "更早的变更已经触发过它，写入 {zxid} 时{who}还没有重新注册。"; zxid, who
        ),
        GapKind::NeverSet(error) => phrase!(
            "{who} got {error} when it asked for the watch, so none was there for the write \
             {zxid}.",
            "{who}注册时得到的是 {error}，所以写入 {zxid} 时并没有 Watcher。"; who, error, zxid
        ),
        GapKind::Removed => phrase!(
            "{who} had removed it before the write {zxid}.", "{who}在写入 {zxid} 之前已经移除了它。";
            who, zxid
        ),
        GapKind::Withheld => phrase!(
            "The ACL of a changed znode kept its notification from {who}.",
            "发生变更的 znode 的 ACL 不允许通知{who}。"; who
        ),
        GapKind::OnlyAcl => phrase!(
            "The write {zxid} only changed the ACL.", "写入 {zxid} 只修改了 ACL。"; zxid
        ),
        GapKind::Below => phrase!(
            "The write {zxid} changed a znode below {path}, and the watch is not recursive.",
            "写入 {zxid} 修改的是 {path} 之下的 znode，而这个 Watcher 不是递归的。"; zxid, path
        ),
        GapKind::SessionOver => phrase!(
            "The session of {who} ended before it heard of {zxid}.",
            "{who}还没得知 {zxid}，会话就结束了。"; who, zxid
        ),
        GapKind::Away => phrase!(
            "{who} is out of reach, and has not heard of {zxid} yet.",
            "现在联系不上{who}，它还不知道 {zxid}。"; who, zxid
        ),
        GapKind::NotArrived(server) => phrase!(
            "No word of {zxid} has come from {server} yet.", "{server} 还没有送来 {zxid} 的消息。";
            zxid, server
        ),
        GapKind::Undone => phrase!(
            "{path} was created and deleted again ({zxid}) before {who} reconnected.",
            "{who}重连之前，{path} 被创建后又被删除（{zxid}）。"; path, zxid, who
        ),
        GapKind::Skipped => phrase!(
            "The connection of {who} broke before the write {due} was reported to it.",
            "写入 {due} 还没通知到{who}，它的连接就断了。"; who, due = z(gap.due)
        ),
    };
    both(need, missing)
}
