//! Both sentences of the answers about sessions, claims, znodes, refusals and watches.

use zablab_sim::protocol::decision::ReadOnlyRefusal;
use zablab_sim::world::{End, World};
use zablab_store::base::ClientId;
use zablab_store::model::ErrorCode;
use zablab_store::phrase::Phrase;

use super::names;
use crate::facts::why::{
    Author, ClaimKind, ClientFact, ExpiryReason, GapKind, Ground, LastWrite, LostClaim, Refusal,
    SessionEnd, SessionEndCause, WatchGap, ZnodeChange,
};
use crate::words::caption::{SubjectNames, z};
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
        ClientFact::Reconfig(error, connected) => Sentences {
            need: reconfig_condition(*error),
            missing: (*error == ErrorCode::NewConfigNoQuorum && !connected.is_empty()).then(|| {
                let ends = Vec::from_iter(connected.iter().copied().map(End::Server));
                phrase!(
                    "The leader could count only {who}.", "当时 Leader 只能算上{who}。";
                    who = names(&ends, world)
                )
            }),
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
    match end.how {
        SessionEndCause::Silence {
            server,
            is_restarted: true,
            ..
        } => phrase!(
            "{had}, which {server} restarted as the new leader.",
            "{had}，{server} 成为 Leader 时又重新计时。"; had, server
        ),
        _ => phrase!("{had}.", "{had}。"; had),
    }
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
        _ => phrase!(
            "The server checked the request, and refused it with {error}.",
            "服务器检查请求后拒绝了它：{error}。"; error
        ),
    }
}

fn reconfig_condition(error: ErrorCode) -> Phrase {
    match error {
        ErrorCode::NewConfigNoQuorum => phrase!(
            "A quorum of the new member list must already be with the leader as voters.",
            "新成员列表中必须已有足够多的服务器以投票身份跟随 Leader。"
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
            "The new member list must be valid, and keep enough voters.",
            "新的成员列表必须有效，并保留足够的投票服务器。"
        ),
        _ => condition(error),
    }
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
    let owned = match write.is_ephemeral {
        true => phrase!(", and its session owned it", "，这是它的会话拥有的临时节点"),
        false => Phrase::default(),
    };
    phrase!(
        "{who} had {did} {path} ({zxid}){owned}.", "{who}已经{did}了 {path}（{zxid}）{owned}。";
        who, did, path, zxid, owned
    )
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
            "{path} had {n} changes while {who} was away, the first {delay} earlier ({zxid}).",
            "{who}断线期间 {path} 变了 {n} 次，第一次在 {delay}之前（{zxid}）。";
            path, n, who, delay, zxid
        ),
        GapKind::Renewed => phrase!(
            "{path} had changed {delay} earlier ({zxid}), while {who} was away.",
            "{path} 在 {delay}之前就变了（{zxid}），当时{who}不在线。"; path, delay, zxid, who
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
            "It had fired before the write {zxid}, and {who} had not set it again.",
            "它在写入 {zxid} 之前已经触发过，{who}没有重新注册。"; zxid, who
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
            "{path} was created and deleted again ({zxid}) while {who} was away.",
            "{who}断线期间，{path} 被创建后又被删除（{zxid}）。"; path, zxid, who
        ),
        GapKind::Skipped => phrase!(
            "{who} was away during a change, and got no notification for it.",
            "有变更发生时{who}不在线，所以没有收到它的通知。"; who
        ),
    };
    both(need, missing)
}
