//! The page's general texts in English and Chinese.
//!
//! These are the names of buttons, panels and states. Texts that describe a run (captions, verdicts and messages) come
//! from `zablab_view`. A text that lacks one of the languages does not compile.

use zablab_lab::navigation::Complaint;
use zablab_lab::{LINK_MAX, ServerId, Work, WorkKind};
use zablab_view::Lang;
use zablab_view::frame::{Cell, CellState, EnsembleView, Phase, Power, Role, ServerRow, Zx};
use zablab_view::rules::Rule;
use zablab_view::stage::StageLayout;
use zablab_view::strip::CellSplit;

macro_rules! words {
    ($($variant:ident: $en:literal, $zh:literal;)*) => {
        /// A fixed text of the page.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub(crate) enum Word { $($variant,)* }

        impl Word {
            /// The text in `lang`.
            pub(crate) fn get(self, lang: Lang) -> &'static str {
                let both = match self {
                    $(Self::$variant => sentence!($en, $zh),)*
                };
                both.template(lang)
            }
        }
    };
}
pub(crate) use words;

/// Defines a function for each text with arguments.
macro_rules! phrases {
    ($($(#[$about:meta])* $name:ident($($arg:ident: $kind:ty),*): $en:literal, $zh:literal;)*) => {
        $($(#[$about])* pub(crate) fn $name(lang: Lang, $($arg: $kind),*) -> String {
            say!(lang, $en, $zh; $($arg),*)
        })*
    };
}
pub(crate) use phrases;

/// Like `phrases!`, with a count as the first argument and a separate English text for the singular.
macro_rules! plurals {
    ($($(#[$about:meta])* $name:ident($n:ident: $number:ty $(, $arg:ident: $kind:ty)*): $one:literal | $many:literal, $zh:literal;)*) => {
        $($(#[$about])* pub(crate) fn $name(lang: Lang, $n: $number $(, $arg: $kind)*) -> String {
            match $n {
                1 => say!(lang, $one, $zh; $n $(, $arg)*),
                _ => say!(lang, $many, $zh; $n $(, $arg)*),
            }
        })*
    };
}
pub(crate) use plurals;

words! {
    Ensemble: "Ensemble", "集群";
    Clients: "Clients", "客户端";
    Servers: "Servers", "服务器";
    OnTheWire: "On the wire", "传输中";
    LinksBroken: "links broken", "连接已断开";
    CutOff: "cut off", "网络隔离";
    Pending: "not yet", "未落盘";
    NoLog: "no log on disk", "磁盘上没有事务日志";
    // The legend.
    Proposed: "proposed", "提案";
    OnDisk: "on disk", "已落盘";
    Committed: "committed", "已提交";
    Applied: "applied", "已应用";
    ClientTold: "client got OK", "已返回成功";
    IsNotOn: "not on", "不在";
    IsOn: "is on", "在";
    // The state of a server.
    PowerLost: "power lost", "断电";
    NotStarted: "not started", "未启动";
    ProcessDead: "process died", "进程已退出";
    Halted: "halted", "自行停止";
    Paused: "frozen", "已冻结";
    ClaimsToLead: "claims to lead", "自认 Leader";
    OnItsOwn: "on its own", "独自工作";
    Leading: "leading", "Leader";
    Following: "following", "跟随";
    Observing: "observing", "Observer";
    Looking: "looking", "选举中";
    Elected: "elected", "当选";
    Observer: "observer", "Observer";
    NoVote: "no vote", "无投票权";
    ReadOnly: "read-only", "只读模式";
    OwnList: "list", "列表";
    DiskIntact: "log is readable", "日志可读";
    DiskTorn: "half a record", "一条记录残缺";
    DiskCorrupt: "a damaged record", "一条记录损坏";
    RestInSnapshot: "more in a snapshot", "其余在快照里";
    LogReplaced: "replaced by a snapshot", "已被快照取代";
    DiskFull: "disk full", "磁盘已满";
    DiskLying: "disk lies about fsync", "磁盘谎报 fsync";
    Discovery: "discovery", "发现阶段";
    Synchronization: "synchronisation", "同步阶段";
    Broadcast: "broadcast", "广播阶段";
    // The state of a client.
    Connecting: "connecting", "连接中";
    SessionClosed: "session closed", "会话已关闭";
    SessionExpired: "session expired", "会话已过期";
    Idle: "idle", "空闲";
    SideEffect: "Side effect", "附带影响";
    OutcomeUnknown: "result unknown", "结果未知";
    // Actions.
    PowerLoss: "Cut power", "断电";
    Kill: "Kill", "杀进程";
    Restart: "Restart", "重启";
    Pause: "Freeze", "冻结";
    Resume: "Thaw", "解冻";
    Isolate: "Isolate", "隔离";
    Heal: "Heal network", "恢复网络";
    Write: "Write", "写入";
    Dismiss: "Dismiss", "关闭";
    // The playback bar.
    Transport: "Transport", "播放控制";
    Play: "Play", "播放";
    Stop: "Pause", "暂停";
    StepForward: "Step forward", "前进一步";
    StepBack: "Step back", "后退一步";
    NextNotable: "Next notable step", "下一个要点";
    PreviousNotable: "Previous notable step", "上一个要点";
    FirstStep: "First step", "第一步";
    Highlight: "Highlight", "突出显示";
    Timeline: "Timeline", "时间线";
    Speed: "Speed", "速度";
    Branch: "Branch", "分支";
    CopyLink: "Copy link to this moment", "复制此刻的链接";
    // The top bar.
    Theme: "Light or dark", "明暗主题";
    OtherLanguage: "中文", "English";
    FullScreen: "Full screen", "全屏";
    Invariants: "Guarantees I1 to I6", "保证 I1 至 I6";
    Holds: "holds", "成立";
    NotApplicable: "not applicable", "不适用";
    // Panels.
    Panel: "Panel", "面板";
    Caption: "Caption", "说明";
    Events: "Events", "事件";
    Event: "event", "事件";
    Who: "who", "对象";
    WhatChanged: "what changed", "变化";
    Script: "Script", "脚本";
    Disk: "Disk", "磁盘";
    NewestLog: "Newest log", "最新日志";
    Tree: "Tree", "数据树";
    Vault: "Backups", "备份";
    Ledger: "Writes", "写入";
    MorePanels: "More panels", "更多面板";
    Files: "Files", "文件";
    Inspect: "Details", "详情";
    OpenDisks: "Import disks of real servers", "导入真实服务器的磁盘";
    TryEveryMoment: "Try every moment", "试遍每个时刻";
    OpenLesson: "Open the lesson", "打开原课程";
    LinkCopied: "The link is copied.", "链接已复制。";
    LinkNotCopied: "The browser does not allow copying here. Copy the link yourself:", "浏览器不允许在这里复制，请手动复制链接：";
    LinkWithoutDisks: "A link has no room for the disks of this run. Download the run file in the Files panel instead.",
        "链接放不下这次运行的磁盘。请在“文件”面板下载运行文件。";
    Console: "Console", "控制台";
    Run: "Run", "运行";
    Revert: "Revert", "放弃修改";
    ScriptLabel: "The run as a script", "以脚本表示的运行";
    ScriptHint: "Each of your actions is one line here. You can edit, paste or open a script, then run it. At most 64 KiB and 2,000 commands.",
        "你的每次操作都是这里的一行。可以编辑、粘贴或打开脚本，然后运行。最多 64 KiB、2,000 条命令。";
    OpenFile: "Open file…", "打开文件…";
    // Progress, and violated invariants.
    Working: "Progress", "进度";
    GiveUp: "Stop", "停止";
    BrokenHead: "Broken", "不成立";
    BrokenLater: "Broken later", "随后也不成立";
    BrokenEarlier: "Broken for a while", "曾一度不成立";
    SafeAgain: "Now every write with an OK is on a majority of disks again.", "现在，返回成功的写入又都在过半的磁盘上了。";
    Cause: "Cause", "原因";
    GoToCause: "Go to the cause", "跳到起因";
    ShouldHold: "Should be true", "应当成立";
    Witnesses: "Details and steps", "详情与相关步骤";
    Undo: "Undo", "撤销";
    Redo: "Redo", "重做";
}

phrases! {
    votes(leader: ServerId, zxid: Zx): "votes {leader} · {zxid}", "投给 {leader} · {zxid}";
    round(round: u64): "round {round}", "第 {round} 轮";
    leads(epoch: i64): "leads e{epoch}", "Leader，e{epoch}";
    no_quorum(epoch: i64): "e{epoch}, no majority", "e{epoch}，未过半";
    follows(leader: ServerId): "follows {leader}", "跟随 {leader}";
    /// `contacts S1`: the server has found its leader, but they have not agreed on an epoch yet.
    contacts(leader: ServerId): "contacts {leader}", "联系 {leader}";
    observes(leader: ServerId): "observes {leader}", "观察 {leader}";
    at_epoch(epoch: i64): "epoch e{epoch}", "epoch e{epoch}";
    slow_disk(times: u32): "disk {times} times slower", "磁盘慢 {times} 倍";
    lost_bytes(bytes: u64): "lost {bytes} B", "丢失 {bytes} B";
    /// `snapshot 4/9, e1·30`. The zxid comes last, because the end of the text is cut off where there is little room.
    snapshot(done: u64, total: u64, zxid: Zx): "snapshot {done}/{total}, {zxid}", "快照 {done}/{total}，{zxid}";
    byte_range(from: u64, to: u64): ", {from} to {to} B", "，{from} 至 {to} B";
    step_of(step: u64, total: u64): "Step {step} of {total}", "第 {step} 步，共 {total} 步";
    cut_from(others: &str): "cut: {others}", "断开：{others}";
    position(line: u32, column: u32): "line {line}, column {column}:", "第 {line} 行第 {column} 列：";
    /// `after #235`: the position in the run. It says "after" because the moment shown may lie between that step and the
    /// next.
    after_step(step: u64): "after #{step}", "#{step} 之后";
    /// `Back at #235, 1.256 s: `, the prefix for a violation that happened in an earlier step.
    back_then(step: u64, time: &str): "Back at #{step}, {time} s: ", "当时（#{step}，{time} s）：";
    back_to_break(step: u64): "Back to step {step}, where it broke", "回到出问题的第 {step} 步";
    more(n: u32): "+{n} more", "另有 {n} 句";
    /// The tooltip of the `+2 more` button, which shows the remaining sentences of a step's caption.
    more_long(n: u32): "{n} more: press to see all of this step", "另有 {n} 句：点击查看整个步骤";
}

plurals! {
    voters(n: u8): "{n} voter" | "{n} voters", "{n} 台投票";
    and_observers(n: u8): ", {n} observer" | ", {n} observers", "，{n} 台 Observer";
    /// `3 voters in sync`: the number of voters that are synchronized with the leader and reachable, including the leader
    /// itself.
    in_step(n: u8): "{n} voter in sync" | "{n} voters in sync", "{n} 台已同步";
}

/// The word for a server's role, such as leading or following.
pub(crate) const fn role(role: Role) -> Word {
    match role {
        Role::Looking => Word::Looking,
        Role::Following => Word::Following,
        Role::Leading => Word::Leading,
        Role::Observing => Word::Observing,
    }
}

/// The name of a phase, or `None` for the election, which the role already shows.
pub(crate) const fn phase(phase: Phase) -> Option<Word> {
    match phase {
        Phase::Election => None,
        Phase::Discovery => Some(Word::Discovery),
        Phase::Synchronization => Some(Word::Synchronization),
        Phase::Broadcast => Some(Word::Broadcast),
    }
}

/// The size of an ensemble: `3 voters, 1 observer`.
pub(crate) fn ensemble(lang: Lang, voters: u8, observers: u8) -> String {
    let mut said = self::voters(lang, voters);
    if observers > 0 {
        said += &and_observers(lang, observers);
    }
    said
}

/// The label of an epoch's bracket over the log columns.
pub(crate) fn epoch(lang: Lang, epoch: i64, leader: Option<ServerId>) -> String {
    match leader {
        None => say!(lang, "e{epoch}", "epoch e{epoch}"; epoch),
        Some(leader) => {
            say!(lang, "epoch e{epoch}, led by {leader}", "epoch e{epoch}，Leader {leader}"; epoch, leader)
        }
    }
}

/// Joins the names of servers: `S1 S2`.
pub(crate) fn server_names(servers: &[ServerId]) -> String {
    let names: Vec<String> = servers.iter().map(ServerId::to_string).collect();
    names.join(" ")
}

/// Formats a duration: `6 ms`, or seconds with two decimals: `2.01 s`.
pub(crate) fn seconds(us: u64) -> String {
    if us < 1_000_000 {
        return format!("{} ms", us / 1_000);
    }
    let hundredths = us / 10_000;
    format!("{}.{:02} s", hundredths / 100, hundredths % 100)
}

/// Estimates the width of a label in pixels. A Chinese character is about twice as wide as a Latin
/// one.
pub(crate) fn label_width(text: &str) -> u64 {
    text.chars()
        .map(|c| if c.is_ascii() { 7 } else { 13 })
        .sum()
}

/// Seconds with three decimals, as in the event list: `1.256`.
pub(crate) fn instant(us: u64) -> String {
    format!("{}.{:03}", us / 1_000_000, us / 1_000 % 1_000)
}

/// The two labels of `epoch accepted 1, current 1`, without the numbers.
pub(crate) const fn epochs(lang: Lang) -> (&'static str, &'static str) {
    (
        lang.pick("epoch accepted ", "accepted "),
        lang.pick(", current ", "，current "),
    )
}

/// The label of a session timeout: `session 10 s`.
pub(crate) fn session(lang: Lang, timeout_ms: u64) -> String {
    say!(lang, "session {s} s", "会话 {s} s"; s = timeout_ms / 1_000)
}

/// Summarizes the servers' roles, for layouts that cannot show all servers at once: `1 leads, 6 follow, 2 stopped`. A paused
/// server counts as stopped.
pub(crate) fn counts(lang: Lang, rows: &[ServerRow]) -> String {
    let count = |role: Role| {
        let up = rows.iter().filter(|row| row.power == Power::Up);
        up.filter(|row| row.role == Some(role)).count()
    };
    let down = rows.iter().filter(|row| row.power != Power::Up).count();
    let parts = [
        (count(Role::Leading), ["leads", "lead"], "个 Leader"),
        (count(Role::Following), ["follows", "follow"], "个 Follower"),
        (
            count(Role::Observing),
            ["observes", "observe"],
            "个 Observer",
        ),
        (count(Role::Looking), ["looking", "looking"], "台在选举"),
        (down, ["stopped", "stopped"], "台停止"),
    ];
    let some = parts.into_iter().filter(|(n, ..)| *n > 0);
    let said: Vec<String> = some
        .map(|(n, [one, many], zh)| {
            let what = lang.pick(if n == 1 { one } else { many }, zh);
            format!("{n} {what}")
        })
        .collect();
    said.join(lang.pick(", ", "，"))
}

/// The progress message of a long job.
pub(crate) fn work(lang: Lang, work: Work) -> String {
    let Work {
        line,
        lines,
        steps,
        now_us,
        ..
    } = work;
    let (steps, at) = (grouped(steps), seconds(now_us));
    match work.kind {
        WorkKind::Script => say!(
            lang,
            "Running the script: line {line} of {lines}, step {steps}, {at}",
            "正在运行脚本：第 {line} 行，共 {lines} 行；第 {steps} 步，{at}";
            line, lines, steps, at
        ),
        WorkKind::Restore => {
            say!(lang, "Loading your last run: step {steps}, {at}", "正在载入上次的运行：第 {steps} 步，{at}"; steps, at)
        }
        WorkKind::Branch => say!(
            lang,
            "Creating the branch: {line} of {lines} later commands, step {steps}, {at}",
            "正在生成分支：后续命令 {line}/{lines}，第 {steps} 步，{at}";
            line, lines, steps, at
        ),
        WorkKind::Search => {
            say!(lang, "Running until something happens: step {steps}, {at}", "继续运行，直到有事发生：第 {steps} 步，{at}"; steps, at)
        }
        WorkKind::Read => say!(
            lang,
            "Reading files in your browser, no upload: {part}",
            "正在浏览器内读取文件，不会上传：{part}";
            part = part(line, lines)
        ),
        WorkKind::Recover => {
            say!(lang, "Recovering the disks: {part}", "正在恢复磁盘：{part}"; part = part(line, lines))
        }
    }
}

/// Formats progress as `12.4 / 64.0 MB`. The arguments are in KiB.
fn part(done: u32, all: u32) -> String {
    let mib = |kib: u32| format!("{}.{}", kib >> 10, ((kib & 1_023) * 10) >> 10);
    format!("{} / {} MB", mib(done), mib(all))
}

/// Formats a number with thousands separators: `12,345`.
pub(crate) fn grouped(number: u64) -> String {
    let digits = number.to_string();
    let mut text = String::new();
    for (at, digit) in digits.chars().enumerate() {
        if at > 0 && (digits.len() - at).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

/// A command's label with the name of its object: `Undo: S3 loses power`.
pub(crate) fn named(lang: Lang, word: Word, name: &str) -> String {
    let word = word.get(lang);
    if name.is_empty() {
        return word.to_owned();
    }
    say!(lang, "{word}: {name}", "{word}：{name}"; word, name)
}

/// Says what was wrong with the page's URL, and what is shown instead.
pub(crate) fn complaint(lang: Lang, complaint: &Complaint) -> String {
    match complaint {
        Complaint::Scenario(id, Some(title)) => say!(
            lang,
            "There is no lesson “{id}”. This is the one with the nearest name: “{title}”.",
            "没有名为“{id}”的课程，现在显示的是名称最接近的《{title}》。";
            id, title = title.get(lang)
        ),
        Complaint::Scenario(id, None) => {
            say!(lang, "There is no lesson “{id}”. This is the first lesson.", "没有名为“{id}”的课程，现在显示的是第一课。"; id)
        }
        Complaint::Course(id) => say!(lang, "There is no course “{id}”. Choose one under “Lessons”.", "没有名为“{id}”的课程，请在“课程”里选择。"; id),
        Complaint::NotFetched => lang
            .pick(
                "The lesson did not load. Check your connection and choose it again.",
                "课程没有载入。请检查网络，然后重新选择。",
            )
            .to_owned(),
        Complaint::Lang(tag) => {
            say!(lang, "This page has no language “{tag}”. It has en and zh-CN.", "页面没有语言“{tag}”，可用 en 和 zh-CN。"; tag)
        }
        Complaint::Theme(word) => say!(
            lang,
            "There is no theme “{word}”. Themes are auto, light and dark.",
            "没有主题“{word}”，可用 auto、light 和 dark。";
            word
        ),
        Complaint::Ui(word) => say!(
            lang,
            "“ui={word}” is unknown. It can be story, present, full, embed or min.",
            "“ui={word}”无法识别，可用 story、present、full、embed 和 min。";
            word
        ),
        Complaint::Rule(id) => Rule::unknown(id).get(lang).to_owned(),
        Complaint::Layout(word) => say!(
            lang,
            "“layout={word}” is unknown. It can be one of {words}.",
            "“layout={word}”无法识别，可用 {words}。";
            word, words = StageLayout::words().get(lang).to_owned()
        ),
        Complaint::Server(word) => say!(
            lang,
            "“server={word}” is unknown. Write the number of a server, such as 2.",
            "“server={word}”无法识别，请写服务器的编号，例如 2。";
            word
        ),
        Complaint::Picture(word) => say!(
            lang,
            "“picture={word}” is unknown. It can be stage or table.",
            "“picture={word}”无法识别，可用 stage 和 table。";
            word
        ),
        Complaint::Practice(sentence) => sentence.get(lang).to_owned(),
        Complaint::Carried => lang
            .pick(
                "The run in this link cannot be read. Perhaps the link was cut off. This is the original scenario.",
                "无法读取链接中的运行，链接可能被截断。现在显示的是原始场景。",
            )
            .to_owned(),
        Complaint::TooLong(length) => say!(
            lang,
            "This run is too long for a link. It needs {length} characters, and a link has at most {most}. Download the run file in the script panel instead.",
            "这次运行太长，放不进链接。它需要 {length} 个字符，链接最多 {most} 个。请在脚本面板下载运行文件。";
            length, most = LINK_MAX
        ),
    }
}

/// The label of a collapsed range of log entries that are not all in the same state: `on disk up to e1·2`.
pub(crate) fn held_part(lang: Lang, part: &CellSplit) -> String {
    let zxid = part.last;
    if !part.rest.state.is_held() {
        return say!(lang, "on disk up to {zxid}", "已落盘至 {zxid}"; zxid);
    }
    let rest = cell(lang, part.rest);
    say!(lang, "committed up to {zxid}, the rest {rest}", "已提交至 {zxid}，其余{rest}"; zxid, rest)
}

/// The accessible name of a log cell's state, such as `proposed` or `committed, not on this disk`.
pub(crate) fn cell(lang: Lang, cell: Cell) -> String {
    let state = cell_state(lang, cell.state);
    if cell.durable || cell.state < CellState::Committed {
        return state.to_owned();
    }
    say!(lang, "{state}, not on this disk", "{state}，本机未落盘"; state)
}

fn cell_state(lang: Lang, state: CellState) -> &'static str {
    match state {
        CellState::Missing => lang.pick("not here", "此处没有"),
        CellState::Truncated => lang.pick("truncated", "已截断"),
        CellState::Stray => lang.pick("in the data, but not in the log", "数据里有，日志里没有"),
        CellState::Proposed => Word::Proposed.get(lang),
        CellState::Durable => Word::OnDisk.get(lang),
        CellState::Committed => Word::Committed.get(lang),
        CellState::Applied => Word::Applied.get(lang),
    }
}

/// The labels of an ensemble's settings: `3 voters, 1 observer`, `3.9.4`, `tick 500 ms`, `syncLimit 4`.
pub(crate) fn about(lang: Lang, e: &EnsembleView) -> Vec<String> {
    let servers = ensemble(lang, e.voters, e.observers);
    let profile = match &*e.profile {
        "zablab" => lang.pick("corrected by ZabLab", "ZabLab 修正版"),
        release => release,
    };
    let mut parts = vec![
        servers,
        profile.to_owned(),
        format!("tick {} ms", e.tick_ms),
        format!("syncLimit {}", e.sync_limit),
    ];
    if e.protocol != "zab" {
        parts.push(format!("protocol={}", e.protocol));
    }
    if !e.force_sync {
        parts.push("forceSync=no".to_owned());
    }
    if !e.off.is_empty() {
        parts.push(format!("off: {}", e.off.join(" ")));
    }
    parts
}
