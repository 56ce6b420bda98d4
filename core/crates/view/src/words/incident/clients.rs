//! The sentences that give a move the reason for a session's end, a refusal or a late notification.

use zablab_sim::protocol::zab::TimeoutStart;
use zablab_sim::world::{End, World};
use zablab_store::base::ClientId;
use zablab_store::phrase::{Phrase, ToPhrase};

use super::{listed, names};
use crate::facts::watching::RenewedWatches;
use crate::facts::why::{
    Claim, ClaimKind, GapKind, Ground, Refusal, SessionEnd, SessionEndCause, WatchGap,
};
use crate::words::caption::{NAMED_MAX, after_renewal, z};
use crate::words::outcome::lasting;

pub(super) fn clients(all: Vec<ClientId>, world: &World) -> Phrase {
    match all.len() {
        ..=NAMED_MAX => names(all.into_iter().map(End::Client), world).text,
        n => phrase!("{n} clients", " {n} 个客户端"; n),
    }
}

impl Claim {
    pub(crate) fn phrase(&self) -> Phrase {
        let path = &*self.path;
        match self.kind {
            ClaimKind::Lock => phrase!("the lock {path}", "锁 {path}"; path),
            ClaimKind::Leadership => phrase!("the lead of {path}", " {path} 的主节点身份"; path),
            ClaimKind::Place => phrase!("its place in {path}", "在 {path} 中的位置"; path),
        }
    }
}

impl SessionEnd {
    /// The ephemeral znodes, or `None` if there were none.
    pub(crate) fn znodes(&self) -> Option<Phrase> {
        match self.ephemerals.len() {
            0 => None,
            1 | 2 => Some(listed(
                self.ephemerals.iter().map(|it| it.phrase()).collect(),
            )),
            n => Some(phrase!("{n} ephemeral znodes", "{n} 个临时节点"; n)),
        }
    }
}

/// All of these sessions have ended alike.
pub(super) fn session_ends(all: &[&SessionEnd], world: &World) -> Phrase {
    let (end, who) = (
        all[0],
        clients(all.iter().map(|it| it.client).collect(), world),
    );
    let mut timeout = lasting(end.granted);
    if end.asked != end.granted {
        timeout = phrase!(
            "{timeout} (granted in place of {asked})", "{timeout}（申请的是 {asked}）";
            timeout, asked = lasting(end.asked)
        );
    }
    // The latest of these moments is true of all the sessions.
    let since = all.iter().map(|it| match it.how {
        SessionEndCause::Silence { since, .. } => since.0,
        _ => 0,
    });
    let since = crate::words::names::clock(since.max().unwrap_or(0));
    let reason = match end.how {
        SessionEndCause::Silence {
            server,
            start: TimeoutStart::Heard | TimeoutStart::Loaded,
            ..
        } => phrase!(
            "{server} has heard nothing from {who} since {since}, so the timeout of {timeout} has \
             run out.",
            "{server} 从 {since} 起就没有{who}的消息，已达超时时间 {timeout}。";
            server, who, since, timeout
        ),
        SessionEndCause::Silence { server, .. } => phrase!(
            "As a new leader, {server} restarted the timeout of {timeout} at {since}, and has \
             heard nothing from {who} since.",
            "{server} 在 {since} 成为 Leader 时把 {timeout}的超时重新计时，此后一直没有{who}的消息。";
            server, who, since, timeout
        ),
        SessionEndCause::Ordered => phrase!(
            "The timeout of {who} had not run out.", "{who}的会话此时并未超时。"; who
        ),
        SessionEndCause::GaveUp(_) => phrase!(
            "No server has ended the session of {who} yet.", "服务器还没有结束{who}的会话。"; who
        ),
        SessionEndCause::LocalDropped(server) => phrase!(
            "The session of {who} was local, and ended when {server} stopped serving.",
            "{who}用的是本地会话，{server} 停止服务时它就结束了。"; who, server
        ),
        SessionEndCause::LocalMoved(server) => phrase!(
            "The session of {who} was local, so only {server} knew it.",
            "{who}用的是本地会话，只有 {server} 知道它。"; who, server
        ),
        SessionEndCause::Forgotten => phrase!(
            "The session of {who} did not time out, but is missing from the servers’ data.",
            "{who}的会话并未超时，但服务器的数据里已经没有它。"; who
        ),
    };
    match &end.claim {
        Some(claim) if end.proposal.is_some() => phrase!(
            "{reason} With the session, {who} loses {claim}.", "{reason}{who}随之失去{claim}。";
            reason, who, claim = claim.phrase()
        ),
        _ => reason,
    }
}

pub(super) fn refused_again(refusal: &Refusal, world: &World) -> Phrase {
    let until = match refusal.ground {
        Ground::Zxid { seen, .. } => {
            phrase!("it has reached {seen}", "它追上 {seen}"; seen = z(seen))
        }
        Ground::Epoch { accepted, .. } => phrase!(
            "a leader offers e{accepted} or more", "有 Leader 提出不低于 e{accepted} 的 epoch";
            accepted
        ),
        Ground::Members { .. } => phrase!("it has the newer list", "它得到较新的成员列表"),
        Ground::ReadOnly(_) => phrase!("it has a leader", "它找到 Leader"),
    };
    phrase!(
        "{server} will keep refusing {party} until {until}.",
        "{server} 会一直拒绝{party}，直到{until}。";
        server = refusal.server, party = names([refusal.party], world).text, until
    )
}

pub(super) fn watches_renewed(all: &[ClientId], kind: RenewedWatches, world: &World) -> Phrase {
    phrase!(
        "After the reconnect, the watches of {who} are set again. {effect}",
        "{who}重连后重新注册 Watcher。{effect}";
        who = clients(all.to_vec(), world), effect = after_renewal(kind)
    )
}

pub(super) fn late_notification(gap: &WatchGap) -> Phrase {
    let (path, delay, n) = (&gap.path, lasting(gap.delay), gap.changes);
    let why = match gap.kind {
        GapKind::SlowWay(_) => phrase!("it was held up on the way", "它在路上耽搁了"),
        GapKind::SlowServer(server) => {
            phrase!("{server} was behind", "{server} 的数据落后了"; server)
        }
        _ if n > 1 => phrase!(
            "it comes only after the reconnect, and stands for {n} changes",
            "它在重连之后才补发，代表 {n} 次变更"; n
        ),
        _ => phrase!("it comes only after the reconnect", "它在重连之后才补发"),
    };
    phrase!(
        "The notification for {path} is {delay} late: {why}.", "{path} 的通知晚了 {delay}：{why}。";
        path, delay, why
    )
}
