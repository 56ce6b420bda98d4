//! The sentences for moves about member lists, the hand-over to a new leader, and sites (data centres).

use super::{LineContext, SubjectNames, span, them};
use crate::Text;
use crate::facts::lists::ListChange;
use crate::telling::moves::classifying::decided;
use crate::telling::moves::notation::short_member_list;
use crate::telling::moves::subject::{FoldableActivity, MoveSubject};
use crate::words::caption::{self, Caption};
use crate::words::names::wire_name;
use zablab_sim::protocol::Decision;
use zablab_sim::protocol::decision::LeaveReason;
use zablab_sim::world::{Command, End, Outcome, SiteChange};
use zablab_store::model::{Ensemble, Zxid};
use zablab_store::phrase::Phrase;

/// A member list longer than this is abbreviated, as in `{1–7}`, to keep the sentence short.
const NAMED_MAX: usize = 5;

impl LineContext<'_> {
    pub(super) fn of_members(&self, subject: &MoveSubject) -> Option<Phrase> {
        let text = self.of_hand_over(subject);
        let text = text.or_else(|| self.of_list_change(subject));
        let text = text.or_else(|| self.of_two_quorums(subject));
        let text = text.or_else(|| self.of_two_leaders(subject));
        text.or_else(|| self.of_operator(subject))
    }

    /// The sentence that summarizes several writes during a split brain, when leaders with different member lists are active at
    /// once.
    fn of_two_leaders(&self, subject: &MoveSubject) -> Option<Phrase> {
        let facts = self.facts;
        if *subject != MoveSubject::Folded(FoldableActivity::Write) || !facts.spans_lists {
            return None;
        }
        Some(match (&facts.proposers[..], &facts.committers[..]) {
            (_, all @ [_, _, ..]) => phrase!(
                "{who} lead at the same time. Each commits writes of its own, with a majority of its own list.",
                "{who} 同时担任 Leader，各自凭自己列表中的过半服务器提交写入。";
                who = SubjectNames::of(all, self.world).text
            ),
            (all @ [_, _, ..], _) => phrase!(
                "{who} lead at the same time, and each proposes writes of its own.",
                "{who} 同时担任 Leader，各自发出提案。";
                who = SubjectNames::of(all, self.world).text
            ),
            _ => return None,
        })
    }

    fn of_hand_over(&self, subject: &MoveSubject) -> Option<Phrase> {
        let actors = &self.actors;
        Some(match subject {
            MoveSubject::Activate { word, leader, next } if leader == next => phrase!(
                "{word} from {leader} commits the change, so {who} by {list} alone.{rejoin}",
                "{leader} 的 {word} 表示变更已提交，{who} 从此只按 {list} 计数。{rejoin}";
                word = wire_name(word), leader, who = actors.with("now counts", "now count"),
                list = list(&self.facts.lists.as_ref()?.after.active.ensemble),
                rejoin = match &self.facts.reconfigured[..] {
                    [] => Phrase::default(),
                    all @ [_, _, ..] if *all == self.facts.actors[..] => phrase!(
                        " They reconnect in a new role.", "它们的角色变了，所以重新连接。"
                    ),
                    all => phrase!(
                        " {who} in a new role.", "{who} 的角色变了，所以重新连接。";
                        who = SubjectNames::of(all, self.world).with("reconnects", "reconnect")
                    ),
                }
            ),
            MoveSubject::Activate { word, leader, next } => phrase!(
                "{word} makes the new list active and names {next} as the next leader, so {who} {leader}.",
                "{word} 让新列表生效，并指定 {next} 接任 Leader，所以 {who} 离开 {leader}。";
                word = wire_name(word), leader, next, who = actors.with("leaves", "leave")
            ),
            _ => return None,
        })
    }

    /// The sentence for a move in which servers store a proposed member list as pending, activate it or drop it.
    fn of_list_change(&self, subject: &MoveSubject) -> Option<Phrase> {
        let facts = self.facts;
        let (change, members) = facts.list_change.as_ref()?;
        let (who, list) = (SubjectNames::of(&facts.changed, self.world), list(members));
        Some(match (change, subject) {
            (ListChange::Noted, MoveSubject::Request(_) | MoveSubject::Forward(_)) => phrase!(
                "The reconfig reaches the leader, {who}, which notes {list} as pending. Now it needs a majority of both lists.",
                "reconfig 到达 Leader {who}，它把 {list} 记为待定。从现在起，新旧两份列表都要过半。";
                who = who.text, list
            ),
            (ListChange::Noted, MoveSubject::Proposal(leader)) => phrase!(
                "{leader} proposes the list {list} like a write. {who} it as pending before logging it.",
                "{leader} 把新列表 {list} 作为提案发出，和普通写入一样。{who} 先把它记为待定，再写入日志。";
                leader, list, who = who.with("notes", "note")
            ),
            (ListChange::Activated, MoveSubject::Ack(leader) | MoveSubject::OwnAck(leader)) => {
                match facts.successor {
                    Some(next) => phrase!(
                        "Both lists have a majority. {leader} activates {list}, where it has no vote, and names {next} as its successor.",
                        "新旧列表都已过半。{leader} 启用 {list}，自己不再有投票权，于是指定 {next} 接任。";
                        leader, list, next
                    ),
                    None => phrase!(
                        "A majority of each list has acknowledged the change, so {leader} commits it and activates {list}.",
                        "新旧列表中都有过半的服务器确认了这次变更，于是 {leader} 提交它，并启用 {list}。";
                        leader, list
                    ),
                }
            }
            (ListChange::Activated, MoveSubject::AckNewLeader(leader))
                if let Some(next) = facts.successor =>
            {
                phrase!(
                    "A majority of each list acknowledges NEWLEADER. {leader} activates {list}, loses its vote, and names {next} as its successor.",
                    "新旧列表中都有过半的服务器确认了 NEWLEADER。{leader} 启用 {list}，自己不再有投票权，于是指定 {next} 接任。";
                    leader, list, next
                )
            }
            (ListChange::Activated, MoveSubject::AckNewLeader(leader)) => phrase!(
                "A majority of each list acknowledges NEWLEADER, so epoch e{epoch} begins, and {leader} activates {list}.",
                "新旧列表中都有过半的服务器确认了 NEWLEADER，epoch e{epoch} 开始，{leader} 启用 {list}。";
                epoch = facts.established?, leader, list
            ),
            (ListChange::Activated, MoveSubject::UpToDate(leader)) => phrase!(
                "UPTODATE says that the epoch of {leader} has begun, so {who} the pending list {list}.",
                "UPTODATE 表示 {leader} 的 epoch 已经开始，所以 {who} 启用待定的列表 {list}。";
                leader, who = who.with("activates", "activate"), list
            ),
            (ListChange::Activated, MoveSubject::NewLeader(leader)) => phrase!(
                "NEWLEADER carries the member list of {leader}, so {who} by {list}.",
                "NEWLEADER 带来了 {leader} 的成员列表，{who} 改按 {list} 计数。";
                leader, who = who.with("now counts", "now count"), list
            ),
            (ListChange::Noted, MoveSubject::NewLeader(leader)) => phrase!(
                "NEWLEADER from {leader} carries the unfinished change, so {who} {list} as pending.",
                "{leader} 的 NEWLEADER 带来了尚未完成的变更，{who} 把 {list} 记为待定。";
                leader, who = who.with("notes", "note"), list
            ),
            (ListChange::Dropped, MoveSubject::NewLeader(leader)) => phrase!(
                "NEWLEADER shows that {leader} does not know the pending list {list}, so {who} it.",
                "NEWLEADER 表明 {leader} 不知道待定的列表 {list}，所以 {who} 把它丢弃。";
                leader, who = who.with("forgets", "forget"), list
            ),
            (ListChange::Activated, MoveSubject::NewerList) => {
                let is_out = |it: &End| matches!(it, End::Server(id) if !members.contains(*id));
                let outcome = match facts.changed.iter().all(is_out) {
                    true => {
                        phrase!(" and {has} no vote", "{has}，自己不在其中，没有投票权"; has = who.pick("has", "have"))
                    }
                    false => Phrase::default(),
                };
                phrase!(
                    "A vote carries the newer member list {list}. {who} it{outcome}.",
                    "选票带来了更新的成员列表 {list}。{who} 改用这份列表{outcome}。";
                     list, who = who.with("adopts", "adopt"), outcome
                )
            }
            _ => return None,
        })
    }

    /// The sentence for a move in which a server needs quorums of both the old and the new member list, because of a
    /// reconfiguration.
    fn of_two_quorums(&self, subject: &MoveSubject) -> Option<Phrase> {
        let (facts, actors) = (self.facts, &self.actors.text);
        if let (
            MoveSubject::Ack(leader) | MoveSubject::OwnAck(leader),
            Some((first, last, _)),
            true,
        ) = (subject, facts.committed, facts.counts_old_members)
        {
            return Some(phrase!(
                "{leader} commits {writes}, proposed during the change, because a majority of each list has acknowledged {it}.",
                "{writes} 是在变更期间提出的。新旧列表中都有过半的服务器确认了{it}，于是 {leader} 提交。";
                leader, writes = span((first, last)), it = them(Some((first, last)))
            ));
        }
        let before = &facts.lists.as_ref()?.before;
        if let (MoveSubject::Ack(leader), None) = (subject, facts.committed)
            && !before.active.ensemble.is_voter(*leader)
        {
            return Some(phrase!(
                "With an ACK, {who} {writes} as stored. But {leader} has named its successor, and \
                 commits nothing more.",
                "{who} 用 ACK 报告 {writes} 已保存。但 {leader} 已经指定了接任者，不再提交。";
                who = self.senders.with("reports", "report"), leader, writes = span(facts.zxids?)
            ));
        }
        let pending = before.change()?;
        let is_behind_change = |(_, last): &(Zxid, Zxid)| *last >= pending.version;
        Some(match subject {
            MoveSubject::Ack(leader) if facts.committed.is_none() => phrase!(
                "With an ACK, {who} {writes} as stored. {leader} commits nothing until both lists have a majority.",
                "{who} 用 ACK 报告 {writes} 已保存。新旧两份列表都过半之前，{leader} 不会提交。";
                who = self.senders.with("reports", "report"), leader,
                writes = span(facts.zxids.filter(is_behind_change)?)
            ),
            MoveSubject::Alone(caption) => match decided(caption)? {
                Decision::TooFewVotes {
                    leader,
                    votes,
                    voters,
                } => phrase!(
                    "While a change is pending, {actors} needs a majority of both lists. In one, {leader} has only {votes} of {voters} votes.",
                    "变更待定期间，{actors} 需要新旧两份列表都过半。其中一份的 {voters} 票里，{leader} 只得到 {votes} 票。";
                    actors, leader, votes, voters
                ),
                Decision::WentLooking {
                    why: LeaveReason::NoQuorum,
                } => phrase!(
                    "While a change is pending, a leader needs a majority of both lists. {actors} hears too few, so it steps down.",
                    "变更待定期间，Leader 需要新旧两份列表都过半。{actors} 收到的回应不够，于是退位。";
                    actors
                ),
                _ => return None,
            },
            _ => return None,
        })
    }

    fn of_operator(&self, subject: &MoveSubject) -> Option<Phrase> {
        let MoveSubject::Alone(Caption::Command(command)) = subject else {
            return None;
        };
        match &**command {
            Command::Site { name, change } => self.of_site(name, *change),
            Command::AddMachine { server, list: own } => {
                Some(caption::added(*server, own.as_ref().map(list)))
            }
            Command::EditMembers { server, members } => Some(caption::edited(
                *server,
                members.version,
                &list(&members.ensemble),
            )),
            _ => None,
        }
    }

    fn of_site(&self, name: &str, change: SiteChange) -> Option<Phrase> {
        let died = |it: &Outcome| match it {
            Outcome::Died { server, .. } => Some(End::Server(*server)),
            _ => None,
        };
        let outcomes = self.facts.first.iter().flat_map(|it| &it.outcomes);
        let dead: Vec<End> = outcomes.filter_map(died).collect();
        Some(match change {
            SiteChange::PowerOff if !dead.is_empty() => phrase!(
                "Site {name} loses power, so {who} at once. Only what is on disk remains.",
                "机房 {name} 断电，{who} 随即停机，只有已落盘的数据还在。";
                name, who = SubjectNames::of(&dead, self.world).with("stops", "stop")
            ),
            SiteChange::Cut => phrase!(
                "Site {name} is cut off. Its machines keep running, but reach nobody outside.",
                "机房 {name} 与外界断网。里面的机器照常运行，只是联系不上外面。";
                name
            ),
            _ => return None,
        })
    }
}

fn list(members: &Ensemble) -> Text {
    match members.voters.len() <= NAMED_MAX && members.observers.is_empty() {
        true => caption::member_list(members),
        false => Text::same(short_member_list(members)),
    }
}
