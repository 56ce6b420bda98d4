//! What a fault or a write of the reader's own did: one line, about the write that he follows.
//!
//! The engine's state decides which line it is. A lesson may have a better one for the same state, when what it
//! claims besides holds as well.

use super::Lab;
use super::lesson::Free;
use zablab_script::scenario::book::Book;
use zablab_script::scenario::claim::Scene;
use zablab_store::base::ServerId;
use zablab_store::model::Zxid;
use zablab_view::Text;
use zablab_view::frame::{Answer, Cell, FollowedView, Frame, OutcomeView, Power, ServerRow, Zx};

/// A short verdict, and why.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Consequence {
    /// `Your write is lost.`
    pub head: Text,
    /// The reason, in a sentence or two.
    pub text: Text,
}

/// How a write stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Fate {
    /// No server has it, and none can bring it back.
    Lost,
    /// Its client has an OK.
    Answered,
    /// It is final, and its client does not know.
    Unanswered,
    /// Too few servers run to elect a leader.
    Stuck,
    /// Some server has it, and who leads next decides.
    Open,
}

impl Fate {
    /// What the texts of a lesson call each, in the same order.
    pub(super) const WORDS: [&str; 5] = ["lost", "answered", "unanswered", "stuck", "open"];

    /// How the followed write stands; nothing before it was sent.
    fn of(frame: &Frame, write: &FollowedView) -> Option<Self> {
        let majority = usize::from(frame.ensemble.majority);
        Some(match &write.answer {
            Answer::NotSent | Answer::ByLeader => return None,
            _ if write.is_gone => Self::Lost,
            Answer::ReadBack | Answer::Asked(OutcomeView::Confirmed(_)) => Self::Answered,
            _ if write.is_final => Self::Unanswered,
            _ if electors(frame) < majority => Self::Stuck,
            _ => Self::Open,
        })
    }
}

impl Lab {
    /// What the reader's own deeds did to the write, at the moment shown.
    pub(super) fn own_consequence(&self) -> Option<Consequence> {
        let frame = self.frame();
        if self.is_fresh() {
            return None;
        }
        let write = frame.followed.as_ref();
        let fate = write.and_then(|write| Fate::of(&frame, write));
        let mut told = self.lesson.iter().flat_map(|lesson| &lesson.free);
        let fits = |line: &&Free| {
            let word = fate.map(|fate| Fate::WORDS[fate as usize]);
            word.is_some_and(|word| line.fate.is_empty() || line.fate == word) && self.holds(line)
        };
        let own = told.find(fits).map(|line| line.said.clone());
        own.or_else(|| self.lost_an_answered_write(&frame))
            .or_else(|| Some(said(&frame, write?, fate?)))
    }

    /// The challenge is won: a write is lost although its client got an OK. The assumption that broke says how.
    fn lost_an_answered_write(&self, frame: &Frame) -> Option<Consequence> {
        // What a restore has given up is no surprise.
        let monitor = self.run.branch().timeline.monitor();
        let surprises = |zxid: &&Zx| !monitor.is_declared(Zxid::from(**zxid), self.run.at());
        let lost = frame.columns.lost.iter();
        let mut lost = lost.filter_map(|at| frame.columns.shown.get(*at));
        let zxid = lost.find(surprises)?;
        let breaches = self.breaches();
        let why = breaches.iter().find_map(|breach| breach.why.clone());
        let why = why.unwrap_or_default();
        Some(Consequence {
            head: text!(
                "You did it: a write is lost, although its client got an OK.",
                "你做到了：一个已返回成功的写入丢了。"
            ),
            text: text!("No leader will bring {zxid} back. {why}", "{zxid} 再也找不回来。{why}"; zxid, why),
        })
    }

    /// Is everything so that a line of the lesson claims?
    fn holds(&self, line: &Free) -> bool {
        let here = self.run.branch().timeline.fork_at(self.run.at());
        let mut book = Book::default();
        for step in here.steps(0..here.len()) {
            book.note(&step);
        }
        let scene = Scene {
            world: here.world(),
            monitor: here.monitor(),
            book: &book,
        };
        line.when.iter().all(|claim| scene.holds(claim))
    }
}

fn said(frame: &Frame, write: &FollowedView, fate: Fate) -> Consequence {
    let has = |row: &&ServerRow| {
        let cell: Option<&Cell> = write.column.and_then(|at| row.cells.get(at));
        !row.observer && cell.is_some_and(|cell| cell.durable)
    };
    let holders: Vec<ServerId> = frame.servers.iter().filter(has).map(|row| row.id).collect();
    let (have, all) = (holders.len(), frame.ensemble.voters);
    let up = electors(frame);
    let (head, text) = match fate {
        Fate::Lost if matches!(write.answer, Answer::Asked(OutcomeView::Confirmed(_))) => (
            text!(
                "The write is lost, although its client got an OK.",
                "写入丢了，尽管客户端收到过成功响应。"
            ),
            text!("No leader can bring it back.", "没有领导者能把它找回来。"),
        ),
        Fate::Lost => (
            text!("The write is lost.", "写入丢了。"),
            text!(
                "No server has it. Its client got no OK.",
                "没有一台服务器有它，客户端也没有收到成功响应。"
            ),
        ),
        Fate::Answered => (
            text!("The write is done.", "写入成功。"),
            text!("{have} of {all} servers have it on disk.", "{all} 台中的 {have} 台已落盘。"; have, all),
        ),
        Fate::Unanswered => (
            text!(
                "The write is done, but its client got no answer.",
                "写入已生效，只是客户端没有收到响应。"
            ),
            text!("{have} of {all} servers have it on disk. Read it to find out.", "{all} 台中的 {have} 台已落盘，读一次就知道。"; have, all),
        ),
        Fate::Stuck => (
            text!("No server answers now.", "现在没有服务器响应。"),
            text!(
                "{up} of {all} servers cannot elect a leader. Nothing is deleted. Restart one and see.",
                "{all} 台中只剩 {up} 台，选不出领导者。数据没有删除，重启一台再看看。"; up, all
            ),
        ),
        Fate::Open if have == 0 => (
            text!("The write is on its way.", "写入还在路上。"),
            text!("No server has it on disk yet.", "还没有服务器落盘。"),
        ),
        Fate::Open => (
            text!("The write is not decided yet.", "写入的去留未定。"),
            text!("{have} of {all} servers have it on disk. The next leader decides.", "{all} 台中的 {have} 台已落盘，由下一任领导者决定。"; have, all),
        ),
    };
    Consequence { head, text }
}

/// How many servers could elect a leader now.
fn electors(frame: &Frame) -> usize {
    let voters = frame.servers.iter().filter(|row| !row.observer);
    voters.filter(|row| row.power == Power::Up).count()
}
