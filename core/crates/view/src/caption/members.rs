//! The sentences about member lists, data centres and read-only mode.

use super::z;
use zablab_sim::check::ListsDiffer;
use zablab_sim::protocol::decision::ReadOnlyRefusal;
use zablab_sim::world::SiteChange;
use zablab_store::base::{ServerId, Text};
use zablab_store::model::{Ensemble, Members, Zxid};

/// A member list in a sentence, such as `{S1, S2, S3}`. Observers follow the voters.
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

pub(super) fn added(s: ServerId, list: Option<&Ensemble>) -> Text {
    match list.map(member_list) {
        Some(list) => text!(
            "A new machine, {s}, gets the member list {list}.", "新机器 {s} 就位，成员列表是 {list}。"; s, list
        ),
        None => text!(
            "A new machine, {s}, gets a list of the present members and itself.", "新机器 {s} 就位，成员列表是现有成员加上它自己。"; s
        ),
    }
}

pub(super) fn edited(s: ServerId, members: &Members) -> Text {
    let list = member_list(&members.ensemble);
    match members.version {
        Zxid::ZERO => text!(
            "An operator writes the member list {list} into the zoo.cfg of {s}.", "运维人员把 {s} 的 zoo.cfg 中的成员列表改为 {list}。"; list, s
        ),
        version => text!(
            "An operator copies version {version} of the member list, {list}, to {s}.",
            "运维人员把版本为 {version} 的成员列表 {list} 复制到 {s}。";
            version = z(version), list, s
        ),
    }
}

pub(super) fn site(name: &str, change: SiteChange) -> Text {
    match change {
        SiteChange::PowerOff => text!("Site {name} loses power.", "机房 {name} 断电。"; name),
        SiteChange::PowerOn => {
            text!("Site {name} has power again.", "机房 {name} 恢复供电。"; name)
        }
        SiteChange::Cut => text!("Site {name} is cut off.", "机房 {name} 与外界断网。"; name),
        SiteChange::Heal => {
            text!("Site {name} is connected again.", "机房 {name} 的网络恢复。"; name)
        }
    }
}

pub(super) fn noted(s: ServerId, members: &Members) -> Text {
    let (list, version) = (member_list(&members.ensemble), z(members.version));
    match members.version.is_epoch_start() {
        true => text!(
            "{s} notes that the member list {list} is to get its first version, {version}.",
            "{s} 记下：成员列表 {list} 将得到第一个版本号 {version}。";
            s, list, version
        ),
        false => text!(
            "{s} notes the proposed member list {list}. It now needs a majority of both lists.",
            "{s} 记下待定的成员列表 {list}，此后新旧两份列表都要过半。";
            s, list
        ),
    }
}

pub(super) fn activated(s: ServerId, members: &Members, from_vote: Option<ServerId>) -> Text {
    let (list, version) = (member_list(&members.ensemble), z(members.version));
    let sentence = match from_vote {
        Some(from) => text!(
            "The vote of {from} carries a newer member list, so {s} now counts by {list}.",
            "{from} 的选票带来了更新的成员列表，{s} 改按 {list} 计数。";
            from, s, list
        ),
        None => text!(
            "{s} now counts by the member list {list}, version {version}.", "{s} 从现在起按成员列表 {list} 计数，版本为 {version}。"; s, list, version
        ),
    };
    match members.ensemble.contains(s) {
        true => sentence,
        false => {
            text!("{sentence} It has no vote there.", "{sentence}它不在其中，没有投票权。"; sentence)
        }
    }
}

pub(super) fn refused_read_only(s: ServerId, why: ReadOnlyRefusal) -> Text {
    match why {
        ReadOnlyRefusal::NotAsked => text!(
            "{s} is read-only, and refuses a client that has not asked for that.", "{s} 处于只读模式，拒绝没有声明接受只读的客户端。"; s
        ),
        ReadOnlyRefusal::EnsembleSession => text!(
            "{s} is read-only, and refuses a session that only a leader can confirm.", "{s} 处于只读模式，拒绝只有 Leader 才能确认的会话。"; s
        ),
        ReadOnlyRefusal::NoLocalSessions => text!(
            "{s} answers NOTREADONLY: without local sessions, a new session is a write.",
            "{s} 回复 NOTREADONLY：没有开启本地会话，新建会话就是一次写入。";
            s
        ),
    }
}

/// The cause of a broken guarantee: two leaders whose lists allow separate majorities.
pub(crate) fn lists_differ(lists: &ListsDiffer) -> Text {
    let ((a, earlier), (b, later)) = (&lists.earlier, &lists.later);
    text!(
        "The member lists differ: {a} led with {earlier} and {b} with {later}. Their majorities need not share a server.",
        "成员列表不一致：{a} 按 {earlier} 当 Leader，{b} 按 {later} 当 Leader，两边的过半集合可以没有交集。";
        a, earlier = member_list(earlier), b, later = member_list(later)
    )
}
