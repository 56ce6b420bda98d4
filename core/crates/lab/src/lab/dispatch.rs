//! Routes each action by what the reader is doing.

use std::sync::Arc;

use zablab_sim::world::Command;
use zablab_view::inspect::{Operation, PastChange};
use zablab_view::moves::MovePosition;

use super::Lab;
use super::replay::REPLAYED_AT_ONCE;
use crate::base::notice::NoticeKind;
use crate::base::unit::Direction;
use crate::content::task::TaskAction;
use crate::features::action::Action;
use crate::features::action::ReplayAction;
use crate::features::causes;
use crate::features::map::{MapAction, Maps};
use crate::features::what_if::Fork;
use crate::features::write_form::WriteForm;
use crate::playing::controls::{
    self, acting, history, moves, next, phases, places, questions, recording, returning, steps,
    task,
};
use crate::playing::player::{ConsolesWanted, Pace};
use crate::playing::reader::{Activity, LayoutChoice};
use crate::run::step_told;
use crate::share::share_link::LinkDestination;

impl Lab {
    pub fn activity(&self) -> Activity {
        let player = &self.player;
        match &self.run_file {
            Some(file) => Activity::Recording(file.behind().unwrap_or(player).here()),
            None => self
                .maps
                .activity(player)
                .unwrap_or_else(|| player.activity()),
        }
    }

    /// The action that leads to [`Activity::way_back`].
    pub(crate) fn leaving(&self) -> Option<Action> {
        match self.activity() {
            Activity::Lesson | Activity::Sandbox => None,
            Activity::OwnRun(_) | Activity::Task(_) | Activity::Recording(_) => {
                Some(Action::BackToLesson)
            }
            Activity::Map(_) => Some(Action::Map(MapAction::Close)),
            Activity::MapRun(_) => Some(Action::Map(MapAction::Back)),
        }
    }

    /// Performs a user's action. Long operations are only started; see [`Lab::work`].
    pub fn dispatch(&mut self, action: Action) {
        if let Action::OpenRule(_) | Action::OpenDisk(_) = action {
            return self.as_usual(action);
        }
        self.player.status.mark_changed();
        self.player.status.set_notice(None);
        if !action.keeps_search() {
            self.jobs.cancel_growth();
        }
        match action {
            Action::Why(action) => return self.ask_why(action),
            Action::Undo if self.shows_other_run() => {
                causes::leave_other_run(&mut self.player, &mut self.maps);
                return self.settle();
            }
            Action::Act {
                operation: ref operation @ Operation::RestoreTo(..),
                ..
            } if let Some(why) = self.refusal_of(operation) => {
                return self.player.status.say(NoticeKind::Refused, why);
            }
            Action::Pause | Action::Hold | Action::Dismiss => {}
            _ => self.player.why = None,
        }
        self.consoles.note_action(&mut self.player, &action);
        match self.activity() {
            Activity::Lesson | Activity::Sandbox | Activity::OwnRun(_) => self.as_usual(action),
            Activity::Task(_) => self.in_task(action),
            Activity::Map(_) | Activity::MapRun(_) => self.on_map(action),
            Activity::Recording(_) => self.in_recording(action),
        }
        self.consoles.go_on(&mut self.player);
        self.player.breakpoints.update(self.player.run.branch());
        self.settle();
    }

    pub(super) fn settle(&mut self) {
        controls::settle(&mut self.player);
        self.maps.settle(&mut self.player, &self.imports);
        self.ask_postponed();
    }

    fn in_task(&mut self, action: Action) {
        let player = &mut self.player;
        match action {
            Action::Play => task::play(player),
            Action::Hold => {
                task::finish_step(player);
                moves::hold(player);
            }
            Action::Next { watch } => task::step(player, Direction::Forward, watch),
            Action::Move { direction, watch } => task::step(player, direction, watch),
            Action::SeekMove(position) => task::seek_move(player, position),
            Action::NextChapter => player.jump(u64::MAX),
            Action::Again { watch } => task::again(player, watch),

            Action::Act { operation, watch } => {
                task::act(player, player.commands_of(&operation), watch)
            }
            Action::TryOut { command, watch } => task::act(player, vec![command], watch),
            Action::SendWrite { watch }
                if let Some(commands) = player.reader.write_commands(&player.run) =>
            {
                task::act(player, commands, watch)
            }
            Action::Undo => task::go_back(player, None),
            Action::Task(TaskAction::GoBack(index)) => task::go_back(player, Some(index)),
            Action::Task(TaskAction::Restart) | Action::FreePlay => task::restart(player),
            Action::Task(TaskAction::ShowSolution { watch }) => task::show_solution(player, watch),
            // A map would show the solution, and an attempt with a steady writer would never end.
            Action::Map(_) | Action::KeepWriting { .. } => {}
            // A task decides for itself where an action stops.
            Action::StayPaused | Action::Phase(_) => {}
            action => self.as_usual(action),
        }
    }

    fn on_map(&mut self, action: Action) {
        let (player, maps) = (&mut self.player, &mut self.maps);
        match (action, maps.end_ahead(player)) {
            (Action::Next { watch }, Some(end)) => acting::play_to(player, end, watch),
            (Action::NextChapter, Some(end)) => acting::play_to(player, end, false),
            (Action::Undo, _) if maps.is_watching(player) => {
                maps.act(player, &self.imports, MapAction::Back)
            }
            (Action::BackToLesson, _) => {
                maps.close(player);
                if let Activity::OwnRun(_) = player.activity() {
                    returning::to_lesson(player);
                }
            }
            (action @ (Action::Go(_) | Action::SeekBeat(_)), _) => {
                maps.close(player);
                self.as_usual(action);
            }
            (action, _) => self.as_usual(action),
        }
    }

    fn in_recording(&mut self, action: Action) {
        let player = &mut self.player;
        let is_loaded = player.pace() == Pace::Recording;
        match action {
            Action::Play | Action::Pause | Action::Hold | Action::Move { .. } if is_loaded => {
                self.as_usual(action)
            }
            Action::SeekMove(position) if is_loaded => recording::seek_move(player, position.steps),
            Action::NextChapter if is_loaded => recording::go_to_now(player),
            Action::Act { operation, .. } if let Some(file) = &mut self.run_file => {
                file.send(player, &operation)
            }
            Action::Stop if self.imports.is_busy() => self.imports.stop(),
            Action::Stop | Action::BackToLesson => self.close_run_file(),
            Action::Layout(_)
            | Action::KeepLayout(_)
            | Action::Open(_)
            | Action::OpenLesson(_)
            | Action::Load(_)
            | Action::Follow(_)
            | Action::LoadAt { .. }
            | Action::Restore(_) => self.as_usual(action),
            // The other actions would edit the run, or simulate beyond the file.
            _ => {}
        }
    }

    fn as_usual(&mut self, action: Action) {
        let is_at_end = self.player.run.is_at_head() && !self.player.place().is_on_the_way;
        if action == Action::Play
            && is_at_end
            && self.player.mode().is_story()
            && self.is_shared_run()
            && !self.keeps_writing()
        {
            return self.replay(ReplayAction::PlayFromStart);
        }
        let player = &mut self.player;
        match action {
            Action::Play => next::play(player),
            Action::Pause => player.pause(),
            Action::Hold => moves::hold(player),
            Action::StayPaused => player.clock.stays_paused = true,
            Action::ChooseWriter(name) => player.draft.client = Some(name),
            Action::SetSpeed(speed) => player.clock.set_speed(speed),
            Action::SetUnit(unit) => player.clock.set_unit(Some(unit)),

            Action::Step(count) => self.jobs.grow(steps::by_count(player, count)),
            Action::StepUnit(direction) => {
                let unit = player.clock.unit(&player.run);
                self.jobs.grow(steps::by_unit(player, unit, direction));
            }
            Action::StepBy(unit, direction) => {
                self.jobs.grow(steps::by_unit(player, unit, direction))
            }
            Action::StepHit(direction) => self.jobs.grow(steps::to_breakpoint(player, direction)),
            Action::StepBookmark(direction) => places::seek_bookmark(player, direction),
            Action::Go(anchor) => places::go(player, &anchor),
            Action::Seek(step) => places::seek(player, step),
            Action::SeekMove(position) => moves::seek(player, position),
            Action::SeekBeat(name) => places::seek_chapter(player, &name),
            Action::SeekTold(client, entry) => {
                if let Some(step) = step_told(&player.run, client, entry) {
                    player.jump(step + 1);
                }
            }

            Action::Next { watch } => next::next(player, watch),
            Action::NextChapter => next::next_chapter(player),
            Action::Move { direction, watch } => next::step(player, direction, watch),
            Action::Again { watch } => next::again(player, watch),
            Action::Phase(action) => phases::act(player, action),
            Action::Give(given) => questions::give(player, given),
            Action::FreePlay => task::begin_or_resume(player),
            Action::ReplayAttempt(attempt) => task::replay_attempt(player, &attempt),
            Action::BackToLesson => returning::to_lesson(player),
            Action::Layout(layout) => {
                let chosen = player.choice_for(layout);
                controls::switch_layout(player, chosen)
            }
            Action::KeepLayout(layout) => {
                controls::switch_layout(player, LayoutChoice::everywhere(layout))
            }
            Action::Beside(wanted) => {
                player.beside.want_corrected(wanted);
                player.show(player.run.at());
            }

            Action::SendWrite { watch } => match player.reader.write_commands(&player.run) {
                Some(commands) if player.mode().is_what_if() => {
                    acting::act_with(player, commands, watch)
                }
                Some(commands) => acting::try_out(player, commands, watch),
                None => acting::write_anywhere(player, watch),
            },
            Action::TryOut { command, watch } => acting::try_out(player, vec![command], watch),
            Action::Act { operation, watch } => match operation {
                Operation::WhatIf(change) => self.change_past(change, watch),
                // The end of a backup or restore is no result at which guided play stops, so those are played out.
                Operation::Do(command)
                    if player.mode().uses_lessons_tools()
                        && !matches!(command, Command::Vault(_)) =>
                {
                    acting::try_out(player, vec![command], watch)
                }
                operation => acting::act(player, &operation, watch),
            },

            Action::KeepWriting { path, from } => {
                player.clock.stays_paused = false;
                if let Some(form) = WriteForm::of(player) {
                    acting::act_with(player, form.steady_commands(path, from), false);
                }
            }
            Action::Perform(command) => player.perform(vec![command]),
            Action::Write(server) => player.perform_operation(&Operation::Write(server)),
            Action::Isolate(server) => player.perform_operation(&Operation::Isolate(server)),
            Action::WhatIf(change) => self.jobs.what_if(player, change, None),
            Action::Map(action) => {
                // Whoever explores a run no longer only watches it.
                player.shared_edition = None;
                self.maps.act(player, &self.imports, action);
            }
            Action::Drill(plan) => self.drills.begin(player, plan),
            Action::KeepTrial(at) => self.drills.keep_trial(player, at),

            Action::Break(condition, on) => {
                player.breakpoints.switch(&mut player.run, &condition, on)
            }
            Action::Bookmark => player.run.toggle_bookmark(),
            Action::NameBookmark(id, name) => player.run.name_bookmark(id, &name),
            Action::RemoveBookmark(id) => player.run.remove_bookmark(id),
            Action::FilterEvents(filter) => player.screen.filter_events(&player.run, filter),
            Action::Columns(by) => {
                player.screen.scroll_columns(&player.run, by);
                player.show(player.run.at());
            }

            Action::Connect(server) => self.consoles.connect(player, server),
            Action::Console(client) => player.choose_console(client),
            Action::Enter(client, line) => self.consoles.enter(player, client, &line, true),
            Action::Type {
                client,
                text,
                watch,
            } => self.consoles.enter_named(player, &client, &text, watch),
            Action::Interrupt(client) => self.consoles.interrupt(player, client),
            Action::ShowConsoles(true) => player.consoles.wanted = ConsolesWanted::InSandboxes,
            Action::ShowConsoles(false) => player.consoles.wanted = ConsolesWanted::Nowhere,
            Action::OpenRule(rule) => self.open_rule.choose(rule, player),
            Action::ShowConsolesEverywhere => player.consoles.wanted = ConsolesWanted::Everywhere,

            Action::Open(id) => {
                if let Some(lesson) = self.library.lesson(&id) {
                    self.dispatch(Action::OpenLesson(lesson));
                }
            }
            Action::OpenLesson(lesson) => {
                self.load(&Arc::clone(&lesson.script), Some(lesson), None)
            }
            Action::Load(script) => self.load(&script, None, None),
            Action::Follow(shared) => {
                let arrival = LinkDestination::Step(shared.at, shared.digest);
                self.follow_link(shared.scenario, &shared.script, arrival);
            }
            Action::LoadAt {
                scenario,
                script,
                at,
            } => self.follow_link(scenario, &script, LinkDestination::Named(at)),
            Action::Restore(saved) => {
                self.maps = Maps::default();
                self.restore(&saved);
            }
            Action::Stop if self.jobs.is_busy() => self.jobs.cancel(),
            Action::Stop => self.imports.stop(),

            Action::Judge(profile) => self.imports.judge(profile),
            Action::UseDisks(plan) => {
                if let Some((script, images)) =
                    self.imports
                        .script_for(&player.run, &mut player.status, &plan)
                {
                    self.with_jobs(|jobs, context| jobs.load(context, &script, images, None, None));
                }
            }
            Action::OpenDisk(index) => self.imports.open(index),
            Action::CloseImport => self.imports.close(),

            Action::Replay(action) => self.replay(action),
            Action::Undo => self.travel(Direction::Back),
            Action::Redo => self.travel(Direction::Forward),
            Action::SwitchBranch(index) => history::switch_branch(player, index),
            Action::NameBranch(index, name) => history::name_branch(&mut player.run, index, &name),
            Action::DeleteBranch(index) => history::delete_branch(player, index),
            Action::Compare(pair) => self.compared.choose(&player.run, pair),

            Action::Task(_) | Action::Why(_) | Action::Dismiss => {}
        }
    }

    /// Changes a past event and replays the run from there in a new branch. If the replay finishes at once, the branch is shown
    /// from its fork point until nothing more happens. Of a lesson, only what the reader has seen is replayed.
    fn change_past(&mut self, change: PastChange, watch: bool) {
        let edition = self.edition();
        let after = Fork::of(self.player.run.branch(), change.clone()).map_or(0, |fork| fork.after);
        let leaves = self.player.leaves_lesson_at(after);
        if leaves {
            self.player
                .reader
                .note_departure(Some(after), self.player.here());
        }
        let seen = self.player.seen();
        let seen = leaves.then(|| seen.steps - u64::from(seen.is_before_fault));
        self.jobs.what_if(&mut self.player, change.clone(), seen);
        self.work(REPLAYED_AT_ONCE);
        if self.edition() != edition {
            let from = MovePosition::after(after.min(self.player.run.at()));
            // The run may be quiet long before the reader's moment in a lesson, or before their
            // last action in an own run. The result belongs after those.
            let timeline = &self.player.run.branch().timeline;
            let last = timeline.recording().commands.last();
            let min_steps = match leaves {
                true => timeline.len(),
                false => last.map_or(0, |last| last.at_step + 1),
            };
            acting::hide_fork(&mut self.player);
            acting::play_out(&mut self.player, from, min_steps, watch);
            if let PastChange::Lost(message) | PastChange::Late(message, _) = change {
                acting::show_message_fault(&mut self.player, message, watch);
            }
        }
    }

    fn travel(&mut self, direction: Direction) {
        if history::travel(&mut self.player, direction, &self.library) {
            self.jobs.cancel();
        }
    }
}
