//! The texts and the state of the controls while a run file is open.

use zablab_script::live::{CellVerdict, ReplayProgress, RunFileEnding};
use zablab_script::scenario::ScriptError;
use zablab_store::base::Text;

use super::RunFile;
use crate::base::unit::Direction;
use crate::playing::playback::PlayRange;
use crate::playing::player::{Player, Recording};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum RunFileState {
    #[default]
    Loading,
    /// There is no run to show.
    Failed,
    /// The stage follows a running ensemble.
    Following,
    /// The reader is in the past of a running ensemble.
    Past,
    /// The recording of the ensemble has ended while the page was following it.
    Ended,
    Saved,
}

impl RunFileState {
    pub const fn word(self) -> &'static str {
        match self {
            Self::Loading => "loading",
            Self::Failed => "failed",
            Self::Following => "following",
            Self::Past => "past",
            Self::Ended => "ended",
            Self::Saved => "saved",
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RunFileView {
    pub state: RunFileState,
    /// The connect string, while the page knows that the ensemble runs.
    pub connect: Option<String>,
    pub sentence: Text,
    /// What the reader can do, or why the stage is where it is.
    pub hint: Text,
    /// A shell command that ends the hint.
    pub command: Option<String>,
    /// Why this is not the whole recorded run, and which guarantee it has broken.
    pub warnings: Vec<Text>,
    pub is_playing: bool,
    pub has_previous: bool,
    pub has_next: bool,
    /// The position on a scale from 0 to `length` that leaves out idle time.
    pub offset: u64,
    pub length: u64,
    /// How far the picture is behind the ensemble or the end of the file. Empty below a second.
    pub behind: Text,
    pub verdict: Option<CellVerdict>,
    /// The `offset` at which the fault of a map's cell strikes.
    pub fault: Option<u64>,
}

impl RunFile {
    pub(crate) fn title(&self) -> Text {
        match &self.name {
            Some(name) => Text::new(name.as_str(), name.as_str()),
            None => text!("Live ensemble", "实时集群"),
        }
    }

    pub(crate) fn view(&self, player: &Player) -> RunFileView {
        let mut view = RunFileView {
            state: self.state(player),
            ..RunFileView::default()
        };
        let Some(file) = &player.recording else {
            view.sentence = self
                .problem()
                .unwrap_or_else(|| text!("Reading the run…", "正在读取运行记录……"));
            return view;
        };
        view.warnings.extend(self.replay.difference().map(located));
        view.warnings.extend(self.problem());
        if let Some(breach) = player.screen.breaches(&player.run).first() {
            view.warnings.push(text!("A guarantee is broken: {what}", "有一项保证被破坏：{what}"; what = breach.what));
        }
        let connect = self.replay.connect().filter(|_| self.is_running());
        view.connect = connect.map(str::to_owned);
        view.sentence = file.sentence.clone();
        view.is_playing =
            player.clock.is_playing() && player.clock.range() != Some(PlayRange::ThisMove);
        view.has_previous = player.has_recorded_move(Direction::Back);
        view.has_next = player.has_recorded_move(Direction::Forward);
        view.offset = file.passages.offset_of(file.shown, player.run.at());
        view.length = file.passages.length();
        view.verdict = self.replay.verdict().cloned();
        if let Some((steps, _)) = self.replay.fault() {
            let passage = file.passages.reaching(steps);
            view.fault = Some(file.passages.offset_of(passage, steps));
        }
        view.behind = match seconds_behind(player) {
            0 => Text::default(),
            seconds if file.is_live => text!("{seconds} s behind", "落后 {seconds} 秒"; seconds),
            seconds => text!("{seconds} s to the end", "距结束 {seconds} 秒"; seconds),
        };
        self.add_hint(&mut view, player, file);
        view
    }

    fn state(&self, player: &Player) -> RunFileState {
        match self.progress {
            ReplayProgress::Failed(_) if !self.is_shown() => RunFileState::Failed,
            _ if !self.is_shown() => RunFileState::Loading,
            _ if self.name.is_some() => RunFileState::Saved,
            _ if !self.is_running() => RunFileState::Ended,
            _ if player.takes_live_faults() => RunFileState::Following,
            _ => RunFileState::Past,
        }
    }

    fn problem(&self) -> Option<Text> {
        match (&self.progress, &self.name) {
            (ReplayProgress::More | ReplayProgress::NeedsInput, _) => None,
            _ if self.is_token_wrong => Some(text!(
                "The token in this address is wrong. Each start of zablab live prints a new address; open that one.",
                "地址中的令牌不正确。zablab live 每次启动都会输出新的地址，请打开那个地址。"
            )),
            (ReplayProgress::Failed(_), None) if self.lines == 0 => Some(text!(
                "No ensemble answers here. Start zablab live, and open the address that it prints.",
                "这里没有正在运行的集群。请启动 zablab live，再打开它输出的地址。"
            )),
            (ReplayProgress::Failed(error), _) => Some(located(error)),
            (ReplayProgress::Ended(RunFileEnding::Cut), None) => Some(text!(
                "zablab live no longer answers, so its last moments may be missing.",
                "zablab live 已无响应，最后一段运行可能没有传到页面。"
            )),
            (ReplayProgress::Ended(ending), _) => ending.notice(),
        }
    }

    fn add_hint(&self, view: &mut RunFileView, player: &Player, file: &Recording) {
        let clients = player.run.branch().timeline.world().clients();
        let has_client = clients.iter().any(|it| it.is_outside() && !it.has_left());
        view.hint = match (view.state, &self.progress) {
            (RunFileState::Past, _) => text!(
                "The ensemble runs on. Go back to now to cause a fault.",
                "集群仍在运行。回到现在才能制造故障。"
            ),
            (RunFileState::Ended, ReplayProgress::Ended(RunFileEnding::Limit)) => text!(
                "The ensemble keeps serving, but this page cannot follow it any further.",
                "集群会继续提供服务，但页面无法再跟随。"
            ),
            (RunFileState::Ended, ReplayProgress::Ended(RunFileEnding::Complete)) => text!(
                "zablab live has ended. You can step through its run until you leave this page.",
                "zablab live 已结束。离开页面之前，仍可逐步回看这次运行。"
            ),
            (RunFileState::Ended | RunFileState::Saved, _) => Text::default(),
            _ if self.is_busy() => text!(
                "The page is catching up with the ensemble, so this picture is not the newest.",
                "页面正在追赶集群的进度，当前画面还不是最新状态。"
            ),
            _ if file.has_skipped => text!(
                "The stage has skipped ahead to keep up. Step back to see what it left out.",
                "为了跟上集群，画面跳过了一些步骤，后退即可查看。"
            ),
            _ if view.has_next => text!(
                "This is slow motion: the ensemble is already further on.",
                "这是慢动作，集群实际上已经走到后面了。"
            ),
            _ if has_client => text!(
                "Press a server, a link or a client to cause a fault that your program will notice.",
                "点击服务器、链路或客户端制造故障，看看你的程序如何应对。"
            ),
            _ => {
                let first = view.connect.as_ref().and_then(|it| it.split(',').next());
                view.command = first.map(|it| format!("zkCli.sh -server {it}"));
                text!(
                    "No client is connected. Give your program the connect string, or run",
                    "当前没有客户端。把连接字符串填入你的程序，或者运行"
                )
            }
        };
    }
}

fn located(error: &ScriptError) -> Text {
    text!("Line {line} of the run file: {what}.", "运行文件第 {line} 行：{what}。"; line = error.at.line, what = error.problem.text())
}

/// A picture after which only heartbeats have come is up to date, however old it is.
pub(super) fn seconds_behind(player: &Player) -> u64 {
    if !player.has_recorded_move(Direction::Forward) {
        return 0;
    }
    let now_us = player.run.branch().timeline.now().0;
    now_us.saturating_sub(player.screen.frame().now_us) / 1_000_000
}
