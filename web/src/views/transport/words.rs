//! The playback bar's texts in English and Chinese.

use zablab_lab::{Branch, Unit};
use zablab_view::Lang;

crate::base::words::words! {
    GoTo: "Go to", "跳转到";
    Go: "Go", "跳转";
    GoHint: "A step (14), a time (3.2s), a commit (e1·3), crash:S1#1, or a chapter.",
        "步数（14）、时间（3.2s）、提交（e1·3）、crash:S1#1，或章节名。";
    Moments: "Moments of this run", "这次运行的时刻";
    SameInstant: "At the same instant", "同一瞬间";
    Breakpoints: "Breakpoints", "断点";
    BreakHint: "Playing and stepping stop at a breakpoint.", "播放和步进遇到断点就停下。";
    PreviousHit: "previous", "上一处";
    NextHit: "next", "下一处";
    CommitOf: "commit of", "提交";
    FsyncOn: "fsync done on", "完成 fsync";
    MessageArrives: "arrival of", "消息到达";
    Add: "Add", "添加";
    ZxidWrong: "A zxid is an epoch and a counter: e1·3, 1.3 or 0x100000003.", "zxid 由 epoch 和计数器组成：e1·3、1.3 或 0x100000003。";
    Bookmarks: "Bookmarks", "书签";
    MarkHere: "Bookmark this moment", "为此刻加书签";
    Unmark: "Remove the bookmark here", "移除此处书签";
    NoBookmarks: "No bookmarks yet.", "还没有书签。";
    Name: "name", "名称";
    Remove: "Remove", "移除";
    Rename: "Rename", "改名";
    OneBranch: "To start another branch, go back and change something. This one is kept.", "回到较早的时刻做出改动，就会新建分支。当前分支保留。";
    More: "More", "更多";
    Back: "Back", "返回";
    Unit: "Step", "步长";
    Comparison: "Branches compared", "分支对比";
    TheSame: "Both branches are the same, step by step.", "两个分支的每一步都相同。";
    From: "What happens next", "此后发生的事";
    InTheEnd: "In the end", "最终状态";
    Nothing: "nothing", "无";
    ShowThere: "Show the first difference", "查看首个差异";
    SameHere: "same", "相同";
    Differs: "differs", "不同";
    FirstDifference: "first difference", "首个差异";
    Micro: "micro", "微步";
    AboutMicro: "every instant: send, deliver, fsync, timer", "每个瞬间：发送、送达、刷盘、定时器";
    Message: "message", "消息";
    AboutMessage: "a message arrives, a disk or a client acts; no heartbeats", "消息到达、磁盘或客户端动作；略过心跳";
    Phase: "phase", "阶段";
    AboutPhase: "proposal, majority, commit, apply; round, epoch, sync", "提案、过半、提交、应用；轮次、epoch、同步";
    Notable: "notable", "要点";
    AboutNotable: "leader, commit, truncation, crash, snapshot, guarantee", "Leader、提交、截断、宕机、快照、保证不成立";
    Chapter: "chapter", "章节";
    AboutChapter: "a moment that the script names", "脚本中命名的时刻";
}

crate::base::words::phrases! {
    step_unit(name: &str): "step: {name}", "步长：{name}";
    met(hits: u32): "reached {hits} times on this branch", "在此分支上命中 {hits} 次";
    go_to_step(step: u64): "Go to step {step}", "跳转到第 {step} 步";
    name_of(what: &str): "Name of {what}", "{what} 的名称";
    remove_of(what: &str): "Remove {what}", "移除{what}";
    compare_with(name: &str): "Compare with {name}", "与 {name} 对比";
    delete_of(name: &str): "Delete {name}", "删除 {name}";
    concurrent(n: u32): "+{n} concurrent", "另有 {n} 个同时发生";
}

/// The name of a step size, such as message or phase, and a description of where it stops.
pub(super) fn unit(lang: Lang, unit: Unit) -> (&'static str, &'static str) {
    let (name, about) = match unit {
        Unit::Micro => (Word::Micro, Word::AboutMicro),
        Unit::Message => (Word::Message, Word::AboutMessage),
        Unit::Phase => (Word::Phase, Word::AboutPhase),
        Unit::Notable => (Word::Notable, Word::AboutNotable),
        Unit::Beat => (Word::Chapter, Word::AboutChapter),
    };
    (name.get(lang), about.get(lang))
}

/// The step at which a branch forks from its parent, and its total length from the start of the run: `from step 35, 120
/// steps`. A branch without a parent gets only its length.
pub(super) fn extent(lang: Lang, branch: &Branch) -> String {
    let (from, total) = (branch.from, branch.total);
    match branch.parent {
        None => say!(lang, "{total} steps", "共 {total} 步"; total),
        Some(_) => {
            say!(lang, "from step {from}, {total} steps", "自第 {from} 步起，共 {total} 步"; from, total)
        }
    }
}

/// Says at which step two branches first differ. `step` is the number of steps that they have in common.
pub(super) fn part(lang: Lang, [left, right]: &[String; 2], step: u64) -> String {
    say!(
        lang,
        "{left} and {right} are the same up to step {step}. Step {step2} is the first difference.",
        "{left} 与 {right} 到第 {step} 步为止完全相同，第 {step2} 步开始不同。";
        left, right, step, step2 = step + 1
    )
}
