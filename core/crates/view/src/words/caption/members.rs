//! The sentences about member lists, data centres, local sessions and read-only mode.

use super::{QuorumRule, z};
use zablab_sim::check::ListsDiffer;
use zablab_sim::protocol::Decision;
use zablab_sim::protocol::decision::{LocalSessionChange, ReadOnlyRefusal};
use zablab_sim::world::SiteChange;
use zablab_store::base::{ServerId, SessionId, Text};
use zablab_store::model::{Ensemble, Member, MemberChange, Members, Zxid};
use zablab_store::phrase::Phrase;

/// Formats a member list for use in a sentence, such as `{S1, S2, S3}`. Observers are listed after the voters.
pub fn member_list(list: &Ensemble) -> Text {
    let names = |ids: &[ServerId]| {
        ids.iter()
            .map(ToString::to_string)
            .collect::<Vec<_>>()
            .join(", ")
    };
    let voters = format!("{{{}}}", names(&list.voters));
    match names(&list.observers) {
        none if none.is_empty() => Text::same(voters),
        observers => {
            text!("{voters} (observing: {observers})", "{voters}（Observer：{observers}）"; voters, observers)
        }
    }
}

/// A `reconfig` request in the notation of scripts, such as `reconfig add=4 remove=1`. A malformed line is shown as `?`.
pub(super) fn request(change: &MemberChange) -> String {
    let entries = |list: &str, entry: &dyn Fn(&str) -> String| {
        let all = list.split([',', '\n']).map(str::trim);
        let all: Vec<String> = all.filter(|it| !it.is_empty()).map(entry).collect();
        all.join(",")
    };
    let member = |line: &str| Member::parse(line).map_or_else(|| "?".to_owned(), short);
    let parts = match &change.members {
        Some(all) => vec![("members", entries(all, &member))],
        None => {
            let (joining, leaving) = (change.joining.as_deref(), change.leaving.as_deref());
            vec![
                ("add", entries(joining.unwrap_or_default(), &member)),
                (
                    "remove",
                    entries(leaving.unwrap_or_default(), &str::to_owned),
                ),
            ]
        }
    };
    let parts = parts.into_iter().filter(|(_, list)| !list.is_empty());
    parts.fold("reconfig".to_owned(), |text, (key, list)| {
        format!("{text} {key}={list}")
    })
}

/// A `reconfig` transaction, such as `reconfig members=2,3,4`. Returns `None` if its data is no member list.
pub(super) fn transaction(data: &[u8]) -> Option<String> {
    let members = Members::parse(data)?.ensemble.members();
    let members: Vec<String> = members.into_iter().map(short).collect();
    Some(format!("reconfig members={}", members.join(",")))
}

fn short(member: Member) -> String {
    let role = if member.is_observer { ":observer" } else { "" };
    format!("{}{role}", member.id.0)
}

/// Whether the decision only records that the first leader gave the initial member list a version number. Such a decision gets no
/// caption.
pub(super) fn is_first_version(decision: &Decision) -> bool {
    match decision {
        Decision::NotedMembers { members }
        | Decision::DroppedMembers { members }
        | Decision::ActivatedMembers {
            members,
            from_vote: None,
        } => members.version.is_epoch_start(),
        _ => false,
    }
}

pub(super) fn quorum(zxid: Zxid, acks: &[ServerId], rule: QuorumRule) -> Phrase {
    let enough = match rule {
        QuorumRule::Majority => phrase!("a majority", "过半"),
        QuorumRule::BothLists => phrase!(
            "a majority of both member lists",
            "新旧两份成员列表都已过半"
        ),
        QuorumRule::Other => phrase!("enough in this run", "这次运行中已经够了"),
    };
    phrase!(
        "ACKs for {zxid} are in from {acks}: {enough}.", "已收到 {acks} 对 {zxid} 的 ACK，{enough}。";
        zxid = z(zxid), acks = Text::list(acks), enough
    )
}

pub(crate) fn added(s: ServerId, list: Option<Text>) -> Phrase {
    match list {
        Some(list) => phrase!(
            "A new machine, {s}, gets the member list {list}.", "新机器 {s} 就位，成员列表是 {list}。"; s, list
        ),
        None => phrase!(
            "A new machine, {s}, gets a list of the present members and itself.", "新机器 {s} 就位，成员列表是现有成员加上它自己。"; s
        ),
    }
}

pub(crate) fn edited(s: ServerId, version: Zxid, list: &Text) -> Phrase {
    match version {
        Zxid::ZERO => phrase!(
            "An operator writes the member list {list} into the zoo.cfg of {s}.", "运维人员把 {s} 的 zoo.cfg 中的成员列表改为 {list}。"; list, s
        ),
        version => phrase!(
            "An operator copies version {version} of the member list, {list}, to {s}.",
            "运维人员把版本为 {version} 的成员列表 {list} 复制到 {s}。";
            version = z(version), list, s
        ),
    }
}

pub(super) fn site(name: &str, change: SiteChange) -> Phrase {
    match change {
        SiteChange::PowerOff => phrase!("Site {name} loses power.", "机房 {name} 断电。"; name),
        SiteChange::PowerOn => {
            phrase!("Site {name} has power again.", "机房 {name} 恢复供电。"; name)
        }
        SiteChange::Cut => phrase!("Site {name} is cut off.", "机房 {name} 与外界断网。"; name),
        SiteChange::Heal => {
            phrase!("Site {name} is connected again.", "机房 {name} 的网络恢复。"; name)
        }
    }
}

pub(super) fn noted(s: ServerId, members: &Members) -> Phrase {
    let (list, version) = (member_list(&members.ensemble), z(members.version));
    match members.version.is_epoch_start() {
        true => phrase!(
            "{s} notes that the member list {list} is to get its first version, {version}.",
            "{s} 记下：成员列表 {list} 将得到第一个版本号 {version}。";
            s, list, version
        ),
        false => phrase!(
            "{s} notes the proposed member list {list}. It now needs a majority of both lists.",
            "{s} 记下待定的成员列表 {list}，此后新旧两份列表都要过半。";
            s, list
        ),
    }
}

pub(super) fn activated(s: ServerId, members: &Members, from_vote: Option<ServerId>) -> Phrase {
    let (list, version) = (member_list(&members.ensemble), z(members.version));
    let sentence = match from_vote {
        Some(from) => phrase!(
            "The vote of {from} carries a newer member list, so {s} now counts by {list}.",
            "{from} 的选票带来了更新的成员列表，{s} 改按 {list} 计数。";
            from, s, list
        ),
        None => phrase!(
            "{s} now counts by the member list {list}, version {version}.", "{s} 从现在起按成员列表 {list} 计数，版本为 {version}。"; s, list, version
        ),
    };
    match members.ensemble.contains(s) {
        true => sentence,
        false => {
            phrase!("{sentence} It has no vote there.", "{sentence}它不在其中，没有投票权。"; sentence)
        }
    }
}

pub(super) fn refused_read_only(s: ServerId, why: ReadOnlyRefusal) -> Phrase {
    match why {
        ReadOnlyRefusal::NotAsked => phrase!(
            "{s} is read-only, and refuses a client that has not asked for that.", "{s} 处于只读模式，拒绝没有声明接受只读的客户端。"; s
        ),
        ReadOnlyRefusal::EnsembleSession => phrase!(
            "{s} is read-only, and refuses a session that only a leader can confirm.", "{s} 处于只读模式，拒绝只有 Leader 才能确认的会话。"; s
        ),
        ReadOnlyRefusal::NoLocalSessions => phrase!(
            "{s} answers NOTREADONLY: without local sessions, a new session is a write.",
            "{s} 回复 NOTREADONLY：没有开启本地会话，新建会话就是一次写入。";
            s
        ),
    }
}

/// Explains a violation that happened because two leaders had different member lists, so their majorities did not have to
/// overlap.
pub(crate) fn lists_differ(lists: &ListsDiffer) -> Text {
    let ((a, earlier), (b, later)) = (&lists.earlier, &lists.later);
    text!(
        "The member lists differ: {a} led with {earlier} and {b} with {later}. Their majorities need not share a server.",
        "成员列表不一致：{a} 按 {earlier} 当 Leader，{b} 按 {later} 当 Leader，两边的过半集合可以没有交集。";
        a, earlier = member_list(earlier), b, later = member_list(later)
    )
}

pub(super) fn local_session(s: ServerId, session: SessionId, change: LocalSessionChange) -> Phrase {
    match change {
        LocalSessionChange::Opened => phrase!(
            "{s} opens local session {session}, which no other server knows.", "{s} 建立本地会话 {session}，其他服务器并不知道它。"; s, session
        ),
        LocalSessionChange::Upgraded => phrase!(
            "An ephemeral znode needs a global session, so {s} upgrades session {session}.", "临时节点需要全局会话，{s} 因此升级会话 {session}。"; s, session
        ),
        _ => phrase!(
            "{s} ends local session {session}, without a proposal.", "{s} 判定本地会话 {session} 过期，无需提案。"; s, session
        ),
    }
}
