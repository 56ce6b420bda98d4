//! Makes one typed line part of the run, and plays the run to the line's end.
//!
//! All requests of the line are simulated at once, as one edit, and playback only shows them. So the run does not depend on how fast
//! the reader types, nor on whether it is animated.

use std::sync::Arc;

use zablab_sim::world::{Client, ClientState, Command, World};
use zablab_store::base::{ClientId, Text};
use zablab_store::model::Request;
use zablab_view::moves::MovePosition;

use super::transcript::{next_request, reply_to};
use crate::base::client_log::{ClientEvent, TypedLine};
use crate::playing::controls::{acting, moves, playing, task};
use crate::playing::player::{Pace, Player};

/// How many steps are searched for a reply. This is longer than any session timeout.
const REPLY_STEPS: u64 = 4_000;

/// A line whose end has not been shown yet.
#[derive(Clone, Debug)]
pub(super) struct RunningLine {
    pub(super) client: ClientId,
    line: Arc<TypedLine>,
    /// The number of steps before the line's first command.
    begin: u64,
    /// The index of its last request in the client's history. `None` if it only waits for a new session.
    request: Option<usize>,
    /// The edition of the run for which the end was found, and the position of that end.
    end: Option<(u64, u64)>,
    /// False if no reply will come by itself, as for a frozen client. Later lines need not wait for it then.
    expects_reply: bool,
}

/// What a line does first.
pub(super) struct Opening {
    /// The commands that create clients.
    pub(super) setup: Vec<Command>,
    pub(super) command: Option<Command>,
    /// The new client of `connect`.
    pub(super) successor: Option<ClientId>,
}

impl RunningLine {
    /// Performs the whole line, or nothing of it if any part is refused.
    pub(super) fn start(
        player: &mut Player,
        client: ClientId,
        line: &Arc<TypedLine>,
        opening: Opening,
        watch: bool,
    ) -> Result<Self, Text> {
        let earlier = player.clone();
        if player.mode().is_task() {
            task::finish_step(player);
        }
        let from = player.position();
        let mut it = Self::perform(player, client, line, opening)
            .inspect_err(|_| player.return_to(earlier))?;
        player.reader.set_shows_solution(false);
        it.play(player, from, watch);
        Ok(it)
    }

    fn perform(
        player: &mut Player,
        client: ClientId,
        line: &Arc<TypedLine>,
        opening: Opening,
    ) -> Result<Self, Text> {
        let mut commands = player.with_client_sides(opening.setup);
        commands.extend(opening.command);
        if player.reader.is_task_solved(&player.run) {
            return Err(text!(
                "The task is solved, and the run has stopped.",
                "任务已完成，运行到此为止。"
            ));
        }
        send(player, commands, line, true)?;
        player.log(client, ClientEvent::Typed(Arc::clone(line)));
        let last_request =
            |player: &Player| player.run.client(client)?.history.len().checked_sub(1);
        let mut it = Self {
            client: opening.successor.unwrap_or(client),
            line: Arc::clone(line),
            begin: player.run.at() - 1,
            request: last_request(player).filter(|_| opening.successor.is_none()),
            end: None,
            expects_reply: true,
        };
        let Some(mut task) = line.task.clone() else {
            return Ok(it);
        };
        next_request(&mut task, None, &mut Vec::new());
        while let Some((at, sender)) = it.find_reply(player)
            && let Some(reply) = it
                .request
                .and_then(|entry| reply_to(sender.history.get(entry)?))
            && let Some(request) = next_request(&mut task, Some(&reply), &mut Vec::new())
            && player.grow_to(at)
        {
            player.jump(at);
            send(player, vec![invoke(sender.name, request)], line, false)?;
            player.log(client, ClientEvent::Continued(Arc::clone(line)));
            it.request = last_request(player);
        }
        Ok(it)
    }

    /// Simulates a copy of the branch's last state until the client has its reply. Returns that position and the client.
    fn find_reply(&self, player: &Player) -> Option<(u64, Client)> {
        let mut world = player.run.branch().timeline.world().clone();
        for _ in 0..REPLY_STEPS {
            if self.is_answered(&world) {
                return Some((
                    world.steps(),
                    world.clients().get(usize::from(self.client.0))?.clone(),
                ));
            }
            world.step()?;
        }
        None
    }

    fn is_answered(&self, world: &World) -> bool {
        let client = world.clients().get(usize::from(self.client.0));
        client.is_none_or(|client| match self.request {
            Some(entry) => client
                .history
                .get(entry)
                .is_none_or(|it| reply_to(it).is_some()),
            None => client.state != ClientState::Connecting,
        })
    }

    /// Shows the run from `from` to the line's end.
    pub(super) fn play(&mut self, player: &mut Player, from: MovePosition, watch: bool) {
        let end = self
            .known_end(player)
            .unwrap_or_else(|| self.simulate(player));
        self.end = Some((player.run.edition(), end));
        if !player.mode().has_stage() {
            player.pause_at(from.steps.max(self.begin + 1));
            playing::go_on_to(player, end, watch && player.run.at() < end);
            return;
        }
        if !is_paused(player) {
            player.pause_at(end);
            return acting::show_way(player, from, end, watch);
        }
        player.pause_at(from.steps.max(self.begin + 1));
        match player.pace() {
            Pace::Writing => acting::go_on_writing(player),
            _ => moves::show_edit(player, from, end, watch),
        }
    }

    /// Extends the run to the reply. The stage goes on after a write until the ensemble is idle, to show the notifications too.
    fn simulate(&mut self, player: &mut Player) -> u64 {
        let (sent, reply) = (player.run.at(), self.find_reply(player));
        let is_read = matches!(player.run.last_command(), Some((_, Command::Invoke { request, .. })) if !request.is_write());
        let foreseen = player
            .run
            .branch()
            .foreseen
            .unwrap_or(player.run.branch().timeline.len());
        self.expects_reply = reply.is_some();
        let end = reply.map_or(sent, |(at, _)| at);
        player.grow_to(end);
        player.pause_at(end);
        if player.mode().is_task() {
            task::update(player);
        } else {
            if player.pace() == Pace::Moves && !is_read {
                acting::grow_until_quiet(player);
            }
            player.run.branch_mut().foreseen = Some(foreseen);
        }
        player.run.branch().timeline.len()
    }

    /// Another edit, such as a crash in the middle of the line, changes where the line ends.
    fn known_end(&self, player: &Player) -> Option<u64> {
        let (edition, end) = self.end?;
        (edition == player.run.edition()).then_some(end)
    }

    /// Whether the reader has undone the line, or has gone back to before it.
    pub(super) fn is_gone(&self, player: &Player) -> bool {
        let typed = player.run.branch().index.clients.typed_after(self.begin);
        typed.is_none_or(|(it, _)| !Arc::ptr_eq(it, &self.line))
            || player.run.at() <= self.begin && player.clock.range().is_none()
    }

    /// The line's text while the stage still shows the moves that lead to it.
    pub(super) fn unprinted(&self, player: &Player) -> Option<&String> {
        (player.run.at() <= self.begin).then_some(&self.line.text)
    }

    /// Whether the run is paused after the line's last request, so that an edit cuts off nothing.
    pub(super) fn is_left_to_reader(&self, player: &Player) -> bool {
        is_paused(player) && !acting::has_later_action(&player.run)
    }

    /// Whether an action in the middle of the line has replaced its later requests.
    pub(super) fn is_cut_short(&self, player: &Player) -> bool {
        let clients = player.run.branch().timeline.world().clients();
        let sent = clients
            .get(usize::from(self.client.0))
            .map(|it| it.history.len());
        self.request
            .zip(sent)
            .is_some_and(|(last, sent)| sent <= last)
    }

    pub(super) fn has_ended(&self, player: &Player) -> bool {
        let is_moving = player.clock.is_playing() && player.pace() == Pace::Moves;
        let is_answered = player.run.world().is_some_and(|it| self.is_answered(it));
        let is_at_end = self
            .known_end(player)
            .is_none_or(|it| it <= player.run.at());
        // A reader who steps may want the next line right after the reply.
        !is_moving
            && (is_at_end || is_answered && self.is_left_to_reader(player))
            && (is_answered || !self.expects_reply || player.reader.is_task_solved(&player.run))
    }
}

/// A task decides for itself where a line stops.
pub(super) fn is_paused(player: &Player) -> bool {
    acting::waits(player) && !player.mode().is_task()
}

pub(super) fn invoke(client: String, request: Request) -> Command {
    Command::Invoke {
        client,
        request: Arc::new(request),
    }
}

fn send(
    player: &mut Player,
    commands: Vec<Command>,
    line: &TypedLine,
    is_first: bool,
) -> Result<(), Text> {
    if let Some(session) = player.reader.session(&player.run)
        && commands
            .iter()
            .any(|it| player.reader.task_forbids(&player.run, it))
    {
        return Err(session.judge().task().refusal_of_line(&line.text));
    }
    player
        .try_perform(commands, is_first)
        .map_err(|(_, why)| why)
}
