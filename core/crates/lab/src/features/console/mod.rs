//! Client consoles. A command that is entered at a client's prompt becomes part of the run.
//!
//! ```text
//!   text ─► input ─► one queue for all consoles ─► line ─► running ─► the branch's ClientLog ─► transcript ─► view
//! ```
//! A line begins when the end of the one before it has been shown, so lines run in the order in
//! which they were typed. During a pause, the next line need not wait for another client.
//!
//! The commands and output of zkCli.sh are in [`zablab_script::console`].

mod input;
mod line;
mod running;
mod transcript;
mod view;

use std::collections::VecDeque;
use std::sync::Arc;

use litemap::LiteMap;
use zablab_script::console::Shell;
use zablab_store::base::{ClientId, ServerId, Text};

use self::running::{RunningLine, is_paused};
use crate::base::client_log::ClientEvent;
use crate::base::notice::NoticeKind;
use crate::features::action::Action;
use crate::playing::controls::{self, moves};
use crate::playing::player::Player;
use crate::share::saved_consoles::{self, SavedConsoles};

pub use self::input::Completed;
pub(crate) use self::view::complete_at;
pub use self::view::{ClientConsole, ConsoleView};

const WAITING_MAX: usize = 64;

/// The state of the consoles that is not part of the run.
#[derive(Clone, Debug, Default)]
pub(crate) struct Consoles {
    shells: LiteMap<ClientId, Shell>,
    running: Option<RunningLine>,
    /// The unanswered lines that another client's line has passed during a pause.
    overtaken: Vec<RunningLine>,
    waiting: VecDeque<(ClientId, String)>,
    /// Whether the lines are animated.
    watch: bool,
    /// Whether the reader has paused, for example by opening a menu. No line begins then.
    is_held: bool,
}

impl Consoles {
    /// The text to append to the saved run of `player`.
    pub(crate) fn saved(&self, player: &Player) -> String {
        saved_consoles::written(player, &self.shells)
    }

    pub(crate) fn restored(saved: &SavedConsoles, player: &mut Player) -> Self {
        player.consoles.forget_clients();
        for id in &saved.open {
            player.choose_console(*id);
        }
        Self {
            shells: saved.shells.clone(),
            ..Self::default()
        }
    }

    /// Called before each action.
    pub(crate) fn note_action(&mut self, player: &mut Player, action: &Action) {
        match action {
            Action::Pause | Action::Hold => self.is_held = true,
            Action::Console(_)
            | Action::Layout(_)
            | Action::KeepLayout(_)
            | Action::StayPaused
            | Action::ChooseWriter(_)
            | Action::Dismiss
            | Action::SetSpeed(_) => {}
            _ => {
                self.is_held = false;
                // As a lesson goes on, the only console of a phone follows the client that acts.
                if player.mode().follows_author() {
                    player.consoles.chosen = None;
                }
            }
        }
    }

    /// Queues the commands in typed or pasted text.
    pub(crate) fn enter(&mut self, player: &mut Player, id: ClientId, text: &str, watch: bool) {
        player.choose_console(id);
        let lines = input::commands_in(text);
        if self.waiting.len() + lines.len() > WAITING_MAX {
            let why = text!("Nothing was entered, because at most {most} lines can wait.", "最多只能有 {most} 行等待执行，这次输入未被接受。"; most = WAITING_MAX);
            return player.status.say(NoticeKind::Limit, why);
        }
        self.waiting
            .extend(lines.into_iter().map(|it| (id, it.to_owned())));
        self.watch = watch;
        // A menu may have stopped the line before, which would then hold up the new one for ever.
        let is_stopped = !player.clock.is_playing() && !is_paused(player);
        if let Some(running) = self.running.as_mut().filter(|_| is_stopped) {
            running.play(player, player.position(), watch);
        }
    }

    pub(crate) fn enter_named(&mut self, player: &mut Player, name: &str, text: &str, watch: bool) {
        let mut all = (0..).map(ClientId).zip(player.console_names());
        match all.find(|(_, it)| it == name) {
            Some((id, _)) => self.enter(player, id, text, watch),
            None => player.status.say(
                NoticeKind::Refused,
                text!("There is no client {name}.", "没有客户端 {name}。"; name),
            ),
        }
    }

    /// Creates a client and shows its console.
    pub(crate) fn connect(&mut self, player: &mut Player, server: ServerId) {
        if let Some(running) = &mut self.running {
            running.play(player, player.position(), false);
        }
        match line::connect(player, server) {
            Some(Ok(running)) => {
                player.choose_console(running.client);
                self.running = Some(running);
            }
            Some(Err(why)) => player.status.say(NoticeKind::Refused, why),
            None => {}
        }
    }

    /// Drops the client's waiting lines, and stops waiting for its running one.
    pub(crate) fn interrupt(&mut self, player: &mut Player, id: ClientId) {
        self.waiting.retain(|(it, _)| *it != id);
        self.overtaken.retain(|it| it.client != id);
        if self.running.take_if(|it| it.client == id).is_some() {
            moves::hold(player);
            let advice: Text = text!(
                "Not waiting any more. The request may still be carried out.",
                "已不再等待，但请求仍可能被执行。"
            );
            player.log(id, ClientEvent::Advised(Arc::new(advice)));
        }
    }

    /// While lines wait, the stage does not stop for its captions to be read. Returns true if it has gone on.
    pub(crate) fn hurry(&self, player: &mut Player) -> bool {
        let hurries = !self.waiting.is_empty()
            && player.clock.last_move().is_some()
            && !player.clock.timer().is_moving();
        if hurries {
            moves::end_move(player);
            player.status.mark_changed();
        }
        hurries
    }

    /// Begins each waiting line whose turn has come.
    pub(crate) fn go_on(&mut self, player: &mut Player) {
        if self.running.take_if(|it| it.is_gone(player)).is_some() && !self.waiting.is_empty() {
            self.waiting.clear();
            let why = text!(
                "The run has gone back, so the waiting commands were dropped.",
                "运行已回退，等待中的命令已取消。"
            );
            player.status.say(NoticeKind::Done, why);
        }
        loop {
            if let Some(ended) = self.running.take_if(|it| it.has_ended(player))
                && ended.is_cut_short(player)
            {
                let advice: Text = text!(
                    "The rest of this command was not sent, because an action came between. Enter it again.",
                    "中途插入了别的操作，这条命令余下的请求没有发出，请重新输入。"
                );
                player.log(ended.client, ClientEvent::Advised(Arc::new(advice)));
            }
            // A reader pauses to make the requests of two clients overlap.
            let next = self.waiting.front().map(|(id, _)| *id);
            let is_overtaken = |it: &mut RunningLine| {
                next.is_some_and(|id| id != it.client) && it.is_left_to_reader(player)
            };
            self.overtaken.extend(self.running.take_if(is_overtaken));
            self.overtaken
                .retain(|it| !it.is_gone(player) && !it.has_ended(player));
            if self.running.is_none()
                && let Some(at) = self.overtaken.iter().position(|it| Some(it.client) == next)
            {
                self.running = Some(self.overtaken.remove(at));
            }
            if self.running.is_some() || self.is_held {
                return;
            }
            let Some((id, text)) = self.waiting.pop_front() else {
                return;
            };
            self.running = line::enter(
                player,
                self.shells.entry(id).or_default(),
                id,
                &text,
                self.watch,
            );
            if let Some(successor) = self
                .running
                .as_ref()
                .map(|it| it.client)
                .filter(|it| *it != id)
            {
                self.hand_over(player, id, successor);
            }
            controls::task::update(player);
        }
    }

    /// After `connect`, the new client takes the history, the waiting lines and the place of the old one.
    fn hand_over(&mut self, player: &mut Player, old: ClientId, new: ClientId) {
        if let Some(shell) = self.shells.get(&old) {
            self.shells.insert(new, shell.clone());
        }
        for (id, _) in self.waiting.iter_mut().filter(|(it, _)| *it == old) {
            *id = new;
        }
        player.consoles.replace(old, new);
    }
}
