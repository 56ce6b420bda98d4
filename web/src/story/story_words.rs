//! The words of the story: plain ones, said of what the frame shows.

use zablab_lab::ServerId;
use zablab_view::frame::{
    Answer, CellState, Damage, FollowedView, InLog, OutcomeView, Phase, Power, Role, ServerRow,
};
use zablab_view::{Lang, Text};

crate::words::words! {
    Tag: "See how ZooKeeper keeps your data when servers die.", "看 ZooKeeper 在服务器宕机时怎样保住数据。";
    AllLessons: "All lessons", "全部课程";
    You: "You", "你";
    OtherWrites: "others", "其他写入";
    OlderWrites: "older", "以前";
    YourWrite: "your write", "你的写入";
    ThisWrite: "this write", "这个写入";
    NewestWrite: "last write", "最新写入";
    Colon: ": ", "：";
    TurnsAway: "refuses you: you saw newer data", "会拒绝你，因为你见过更新的数据";
    Copies: "a copy on each server", "每台服务器各存一份";
    NoConnection: "no connection", "网络不通";
    Chapters: "Chapters", "章节";
    Back: "Back", "后退";
    Again: "Watch again", "再看一遍";
    WatchAgain: "See the last steps again", "重看刚才的几步";
    SessionOver: "session is over", "会话已结束";
    Connecting: "looks for a server", "正在寻找服务器";
    Hidden: "hidden until you answer", "回答后显示后续内容";
    ShowMore: "Show more", "显示更多";
    ShowLess: "Show less", "收起";
    FullView: "Full view", "完整视图";
    StoryView: "Story view", "故事视图";
    Present: "For a lecture hall", "用于课堂投影";
    SpaceKey: "Space", "空格";
    ShowAnswer: "show the answer", "显示答案";
    GoOn: "next", "下一步";
    LeaveHall: "leave", "退出";
    OpenInZabLab: "Open in ZabLab", "在 ZabLab 中打开";
    CompareWithFix: "Compare with the fix", "与修正后并排";
    Home: "Back to the start", "回到最初的位置";
    KnowBasics: "You know the basics", "基础已经掌握";
    LoseOne: "Challenge: lose a write that had an OK", "挑战：弄丢一个已返回成功的写入";
    Messages: "messages", "消息";
    Disks: "disks", "磁盘";
    Timeline: "timeline", "时间线";
    AboutMessages: "New: messages. A server sends an {ACK} once it has the write on disk.", "新增：消息。服务器落盘之后发送 {ACK}。";
    AboutDisks: "New: disks. A power loss would erase the dashed piece.", "新增：磁盘。虚线部分断电就会丢。";
    AboutTimeline: "New: timeline. One line for each server. Time goes to the right.", "新增：时间线。每台服务器一条线，时间从左到右。";
    YouSaid: "You said: ", "你的回答：";
    HowSure: "How sure are you? Optional.", "有多大把握？可以不选。";
    Guess: "guess", "猜的";
    ThinkSo: "think so", "觉得是";
    Sure: "sure", "确定";
    Answer: "Answer", "作答";
    Skip: "Skip", "跳过";
    Continue: "Continue", "继续";
    Remember: "Remember", "记住";
    BreakIt: "Break it yourself", "自己动手弄坏它";
    YourTurn: "Your turn.", "轮到你了。";
    SendWrite: "Send the write", "发送写入";
    SendAny: "Write something", "写入一条数据";
    UndoLast: "Undo", "撤销";
    OwnRun: "Your own run. The lesson is kept.", "这是你自己的运行，不影响课程。";
    OwnRunAlone: "Your own run.", "这是你自己的运行。";
    BackToLesson: "Back to the lesson", "回到课程";
}

crate::words::phrases! {
    /// The name of a stop.
    chapter(n: usize): "Chapter {n}", "第 {n} 章";
    /// Behind the number of a chapter.
    out_of(all: usize): " of {all}", " / {all}";
    /// Clients that have no room of their own.
    more_clients(n: usize): "other clients: {n}", "另有 {n} 个客户端";
    /// The term of a leader.
    epoch(epoch: i64): "epoch {epoch}", "纪元 {epoch}";
    /// Where a value comes from.
    read_from(server: ServerId): "answer of {server}", "{server} 的响应";
    /// What is in a backup.
    with(what: &str): "with {what}", "有{what}";
    /// `This write differs after 18 ms`.
    first_difference(after: &str): "This write differs after {after}", "{after} 后，这个写入有了差别";
    /// `: messages`.
    part(name: &str): ": {name}", "：{name}";
    /// What follows, and how long it takes.
    next_lesson(minutes: u32): "Next lesson, {minutes} minutes", "下一课，{minutes} 分钟";
}

/// How many disks have the write.
pub(super) fn on_disks(lang: Lang, has: usize, all: usize, majority: usize) -> String {
    match majority {
        1 => {
            say!(lang, "On {has} of {all} disks. 1 is enough.", "{has}/{all} 台已落盘，1 台就够"; has, all)
        }
        _ if majority == all => {
            say!(lang, "On {has} of {all} disks. All are needed.", "{has}/{all} 台已落盘，必须全部落盘"; has, all)
        }
        _ => say!(
            lang, "On {has} of {all} disks. {majority} are enough.", "{has}/{all} 台已落盘，{majority} 台就够"; has, all, majority
        ),
    }
}

/// What the reader may try, and where that begins.
pub(super) fn to_try(lang: Lang, back_to: Option<&Text>, challenge: &Text) -> String {
    let challenge = challenge.get(lang);
    match back_to.map(|chapter| chapter.get(lang)) {
        Some(chapter) => say!(
            lang, "It starts at “{chapter}”. {challenge}", "从“{chapter}”开始。{challenge}"; chapter, challenge
        ),
        None => challenge.to_owned(),
    }
}

/// What a server is, for somebody who knows no phases. `led`: another one leads already.
pub(crate) const fn plain_role(lang: Lang, row: &ServerRow, led: bool) -> &'static str {
    match (&row.power, row.role) {
        (Power::PowerLost, _) => lang.pick("no power", "已断电"),
        (Power::Killed, _) => lang.pick("stopped", "已停止"),
        (Power::Halted(_), _) => lang.pick("does not start", "无法启动"),
        (Power::Paused, _) => lang.pick("frozen", "已冻结"),
        (Power::Up, Some(_)) if row.alone => lang.pick("works on its own", "独自工作"),
        (Power::Up, Some(Role::Leading)) if row.claims => {
            lang.pick("thinks it leads", "自以为是领导者")
        }
        // It leads once a majority has joined it.
        (Power::Up, Some(Role::Leading)) if !matches!(row.phase, Some(Phase::Broadcast)) => {
            lang.pick("elected", "已当选")
        }
        (Power::Up, Some(Role::Leading)) => lang.pick("leader", "领导者"),
        (Power::Up, Some(Role::Following | Role::Observing))
            if matches!(row.phase, Some(Phase::Discovery)) =>
        {
            lang.pick("tries to join", "尝试加入")
        }
        (Power::Up, Some(Role::Following)) => lang.pick("follower", "跟随者"),
        (Power::Up, Some(Role::Observing)) => lang.pick("observer", "观察者"),
        (Power::Up, _) if row.observer || led => lang.pick("seeks leader", "寻找领导者"),
        (Power::Up, Some(Role::Looking) | None) => lang.pick("electing a leader", "选举中"),
    }
}

/// What a server has of the writes that are told about, in words. Before one was sent there is nothing to say.
pub(crate) fn row_words(lang: Lang, row: &ServerRow, writes: &[&FollowedView]) -> String {
    let sent = writes.iter().copied();
    let sent: Vec<_> = sent.filter(|it| it.answer != Answer::NotSent).collect();
    let held = |write| cell(row, write) != CellState::Missing;
    if let Some(why) = &row.refusal {
        return why.get(lang).to_owned();
    }
    let says = |write| words(lang, row, write);
    let first = |write| say!(lang, "{it}", "前一个{it}"; it = said_of(says(write), "the first"));
    let second = |write| say!(lang, "{it}", "后一个{it}"; it = said_of(says(write), "the second"));
    match sent.as_slice() {
        [one, other] => match (held(one), held(other)) {
            (false, false) => lang.pick("has neither", "两个都没有").to_owned(),
            (true, false) => first(one),
            (false, true) => second(other),
            _ if says(one) == says(other) => said_of(says(one), "both").replace('它', "它们"),
            _ => [first(one), second(other)].join(lang.pick("; ", "，")),
        },
        all => {
            let each: Vec<&str> = all.iter().map(|write| says(write)).collect();
            each.join(lang.pick(", ", "，"))
        }
    }
}

/// `has it, final` of two writes: `has both, final`.
fn said_of(says: &str, which: &str) -> String {
    let (again, znode) = match which {
        "both" => ("them", "both znodes are".to_owned()),
        _ => ("it", format!("{which} znode is")),
    };
    let mut name = which;
    let word = |word: &str| match word {
        "it" | "it," => word.replace("it", std::mem::replace(&mut name, again)),
        _ => word.to_owned(),
    };
    let says = says.replace("the znode is", &znode);
    says.split(' ').map(word).collect::<Vec<_>>().join(" ")
}

fn cell(row: &ServerRow, write: &FollowedView) -> CellState {
    match write.cell(row).record {
        InLog::Damaged(_) => CellState::Proposed,
        _ => write.cell(row).state,
    }
}

fn words(lang: Lang, row: &ServerRow, write: &FollowedView) -> &'static str {
    let cell = write.cell(row);
    let up = row.power.has_memory();
    let refused = matches!(write.answer, Answer::Asked(OutcomeView::Failed(_)));
    if write.is_displaced(row.id) {
        return lang.pick("another write has replaced it", "已被另一个写入覆盖");
    }
    if write.undone.contains(&row.id) {
        return lang.pick("the znode is deleted", "znode 已删除");
    }
    match (cell.record, cell.state) {
        (InLog::Damaged(Damage::Torn), _) => lang.pick("has only a part of it", "只有一部分"),
        (InLog::Damaged(Damage::Corrupt), _) => lang.pick("its copy is damaged", "这一份已损坏"),
        (_, CellState::Missing) if write.travels => "",
        (_, CellState::Missing) => lang.pick("does not have it", "没有它"),
        (_, CellState::Truncated) => lang.pick("had to delete it", "已将它删除"),
        (_, CellState::Stray) => lang.pick("still has it in its data", "数据里还有它"),
        _ if !up && cell.durable => lang.pick("its disk has it", "磁盘上有"),
        // The end of a process loses nothing that it has written.
        (InLog::Whole, _) if !up => lang.pick("written, but not on disk", "已写入，但未落盘"),
        _ if !up => lang.pick("had it only in memory", "只存在内存里，已丢"),
        _ if cell.other => lang.pick("has other data there", "这里的数据却不同"),
        // It has joined a leader without it, and nobody cut it away.
        _ if write.is_gone && write.zxid.is_some_and(|zx| zx.epoch < row.current) => {
            lang.pick("has it, unlike the leader", "还有它，领导者却没有")
        }
        _ if write.is_gone && row.role != Some(Role::Leading) => {
            lang.pick("has it, but must drop it", "还有它，但必须丢弃")
        }
        // Without a leader nothing is ever final.
        (_, CellState::Applied) if row.alone => lang.pick("has it in its data", "数据里有它"),
        (_, CellState::Committed | CellState::Applied) if !cell.durable => {
            lang.pick("final, but not on disk", "已生效，但未落盘")
        }
        (_, CellState::Committed | CellState::Applied) if refused => {
            lang.pick("has it, changes nothing", "有记录，不改变数据")
        }
        (_, CellState::Committed | CellState::Applied) if !write.is_final => {
            lang.pick("has it, but too few do", "有它，但未过半")
        }
        (_, CellState::Committed | CellState::Applied) => lang.pick("has it, final", "已生效"),
        (_, CellState::Durable) => lang.pick("has it on disk", "已落盘"),
        (InLog::No, CellState::Proposed) => lang.pick("has received it", "已收到"),
        (_, CellState::Proposed) if row.disk.lying && !row.disk.syncing => {
            lang.pick("its disk claims to have it", "磁盘谎称已写入")
        }
        (_, CellState::Proposed) => lang.pick("still writing it", "正在写入"),
    }
}

/// What a client knows of its write; true when that is bad news.
pub(crate) fn answer(lang: Lang, answer: &Answer, is_gone: bool) -> (&'static str, bool) {
    match answer {
        Answer::Asked(OutcomeView::Confirmed(_)) if is_gone => (
            lang.pick("had an OK, and is gone", "曾返回成功，现已丢失"),
            true,
        ),
        Answer::NotSent => (lang.pick("not sent yet", "尚未发送"), false),
        Answer::ByLeader => (lang.pick("sent by the leader", "由领导者发起"), false),
        Answer::Asked(OutcomeView::Pending) => {
            (lang.pick("waiting for an answer", "等待响应"), false)
        }
        Answer::Asked(OutcomeView::Confirmed(_)) => (lang.pick("OK", "成功"), false),
        Answer::Asked(OutcomeView::Failed(_)) => (lang.pick("refused", "被拒绝"), true),
        Answer::Asked(OutcomeView::Unknown) => {
            (lang.pick("result unknown", "没有响应，结果未知"), true)
        }
        Answer::Asked(OutcomeView::NeverSent) => (lang.pick("never sent", "未能发出"), true),
        Answer::ReadBack if is_gone => (
            lang.pick("was there, and is gone", "曾能读到，现已丢失"),
            true,
        ),
        Answer::ReadBack => (
            lang.pick("no answer, yet it is there", "没有响应，但能读到"),
            false,
        ),
    }
}
