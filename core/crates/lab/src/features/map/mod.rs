//! The failure map as a feature of the lab: when it opens and closes, and the way from a cell to the stage and back.
//!
//! The runs come from [`crate::explore`]. A map is opened by the reader, or by a chapter that has a `map` block.
//!
//! An experiment is a map over the values of one number, with runs from [`crate::experiment`]. A
//! chapter opens it with an `experiment` block, and a plain script with its comments.

mod address;
mod experiment;
mod open;
mod opening;
mod selection;
mod watching;

use std::sync::Arc;

use zablab_script::scenario::parse;

use self::address::MapAddress;
use self::experiment::OpenExperiment;
use self::open::OpenMap;
use self::watching::{RunToWatch, WatchedRun};
use crate::base::notice::NoticeKind;
use crate::explore::MapRequest;
use crate::features::disks::import::Imports;
use crate::playing::controls::questions;
use crate::playing::player::Player;
use crate::playing::reader::{Activity, Given};
use crate::run::{BranchState, ScriptRun, Slice};

pub use self::address::CHAPTERS_MAP;
pub use self::experiment::ShownExperiment;
pub use self::open::{MapActivity, ShownMap};
pub use self::selection::cell_keys;
pub use crate::features::map_action::MapAction;

#[derive(Clone, Debug, Default)]
pub(crate) struct Maps {
    map: Option<Box<OpenMap>>,
    experiment: Option<Box<OpenExperiment>>,
    /// An experiment that the reader has left, so that it need not be run again when they return.
    left_experiment: Option<Box<OpenExperiment>>,
    /// The last script that turned out to be no experiment, so that it is not read for each frame.
    plain_script: Option<Arc<str>>,
    awaited: Option<AwaitedRun>,
    watched: Option<WatchedRun>,
}

/// A run that the reader wants to see. It may still have to be found, and then its script has to be played.
#[derive(Clone, Debug)]
struct AwaitedRun {
    watch: bool,
    script: Option<Box<ScriptRun>>,
}

impl AwaitedRun {
    const fn new(watch: bool) -> Self {
        Self {
            watch,
            script: None,
        }
    }

    /// Plays a slice of the script. Until that has ended, the error holds what is still awaited.
    fn advance(
        self,
        player: &mut Player,
        steps: u64,
        start: impl FnOnce() -> Slice,
    ) -> Result<BranchState, Option<Self>> {
        player.status.mark_changed();
        match self.script.map_or_else(start, |it| it.advance(steps)) {
            Slice::More(script) => Err(Some(Self {
                watch: self.watch,
                script: Some(Box::new(script)),
            })),
            Slice::Failed(error) => {
                player.status.say(NoticeKind::Refused, error.problem.text());
                Err(None)
            }
            Slice::Done(played, _) => Ok(played),
        }
    }
}

impl Maps {
    pub(crate) fn shown(&self) -> Option<&Arc<ShownMap>> {
        Some(
            self.map
                .as_ref()
                .filter(|_| self.watched.is_none())?
                .shown(),
        )
    }

    /// The map to which the run on the stage leads back.
    pub(crate) fn behind(&self) -> Option<&Arc<ShownMap>> {
        Some(
            self.map
                .as_ref()
                .filter(|_| self.watched.is_some())?
                .shown(),
        )
    }

    /// The open experiment, also while one of its runs is on the stage.
    pub(crate) fn experiment(&self) -> Option<&Arc<ShownExperiment>> {
        Some(&self.experiment.as_ref()?.shown)
    }

    pub(crate) const fn has_run_on_stage(&self) -> bool {
        self.watched.is_some()
    }

    pub(crate) fn player_below<'a>(&'a self, shown: &'a Player) -> &'a Player {
        self.watched.as_ref().map_or(shown, |run| &run.before)
    }

    pub(crate) fn is_watching(&self, player: &Player) -> bool {
        self.watched
            .as_ref()
            .is_some_and(|it| it.is_unchanged(player))
    }

    pub(crate) fn is_busy(&self) -> bool {
        self.watched.is_none()
            && (self.awaited.is_some()
                || self.map.as_ref().is_some_and(|it| it.is_busy())
                || self.experiment().is_some_and(|it| it.is_busy))
    }

    /// While a cell's run is only watched, links and reloads name the run under the map and the cell, and so keep the way back.
    pub(crate) fn linked_player(&self, player: &Player) -> Option<&Player> {
        let is_cell = self.behind().is_none_or(|it| it.searched.is_none())
            && self.is_watching(player)
            && player.mode().is_story();
        Some(&self.watched.as_ref().filter(|_| is_cell)?.before)
    }

    pub(crate) fn fragment(&self, player: &Player) -> Option<String> {
        let watches = self.linked_player(player).is_some();
        if let Some(experiment) = self.experiment() {
            return watches.then(|| MapAddress::of_run(experiment.state).fragment());
        }
        let map = self.map.as_ref()?;
        let has_address =
            watches || self.watched.is_none() && (map.block.is_none() || map.is_changed);
        has_address.then(|| map.address(watches).fragment())
    }

    /// `None` unless a map or one of its runs has the page. The full view has no maps.
    pub(crate) fn activity(&self, player: &Player) -> Option<Activity> {
        let is_chapters = match &self.map {
            Some(map) => map.block.is_some(),
            None => self.experiment()?.is_chapters,
        };
        match &self.watched {
            _ if !player.mode().is_story() => None,
            Some(watched) => Some(Activity::MapRun(watched.before.here())),
            None => (!is_chapters).then(|| Activity::Map(player.here())),
        }
    }

    /// The end of the watched run, if that has paused on the way. The usual controls would stop in the
    /// quiet time before the repair.
    pub(crate) fn end_ahead(&self, player: &Player) -> Option<u64> {
        self.watched.as_ref()?.end_ahead(player)
    }

    pub(crate) fn rests_at_end(&self, player: &Player) -> bool {
        (self.watched.as_ref()).is_some_and(|it| it.rests_at_end(player))
    }

    pub(crate) fn act(&mut self, player: &mut Player, imports: &Imports, action: MapAction) {
        let is_searching = self.map.as_ref().is_some_and(|it| it.is_searching());
        if !(is_searching && matches!(action, MapAction::Select(..))) {
            self.awaited = None;
        }
        match action {
            MapAction::Open(_) if self.is_watching(player) => self.back(player),
            MapAction::Open(server) => {
                let usual = opening::usual_request(player);
                let (selection, fault) = opening::first_cell(player, server, &usual.subject);
                let request = MapRequest { fault, ..usual };
                if let Some(map) = self.open(player, imports, request) {
                    map.selection = selection;
                }
            }
            MapAction::Follow { fragment, watch } => self.follow(player, imports, &fragment, watch),
            MapAction::Close => self.close(player),
            MapAction::Back => self.back(player),
            _ if self.watched.is_some() => {}
            MapAction::Choose { value, run } => {
                if let Some(experiment) = &mut self.experiment {
                    experiment.choose(value, run);
                }
            }
            MapAction::Watch { watch } if self.experiment.is_some() => {
                self.awaited = Some(AwaitedRun::new(watch));
            }
            action => {
                let Some(map) = &mut self.map else {
                    return;
                };
                if let MapAction::Watch { watch } | MapAction::Search { watch } = action {
                    self.awaited = Some(AwaitedRun::new(watch));
                }
                if is_searching || !matches!(action, MapAction::Watch { .. }) {
                    map.change(player, action);
                }
            }
        }
    }

    fn open(
        &mut self,
        player: &mut Player,
        imports: &Imports,
        request: MapRequest,
    ) -> Option<&mut OpenMap> {
        *self = Self::default();
        player.clock.pause();
        match parse(&player.run.branch().whole().script()) {
            Ok(program) => {
                self.map = Some(Box::new(OpenMap::new(player, imports, program, request)))
            }
            Err(error) => player.status.say(NoticeKind::Refused, error.problem.text()),
        }
        self.map.as_deref_mut()
    }

    fn follow(&mut self, player: &mut Player, imports: &Imports, fragment: &str, watch: bool) {
        let Some(address) = MapAddress::read(fragment) else {
            let text = text!(
                "The map in this link cannot be read. Copy the link again, or press a server and choose “Try every moment…”.",
                "无法读取链接中的故障图。请重新复制链接，或点一台服务器，选择“试遍每个时刻…”。"
            );
            return player.status.say(NoticeKind::Refused, text);
        };
        self.close(player);
        let awaited = address.watches.then_some(AwaitedRun::new(watch));
        if let Some(shown) = self.experiment().filter(|_| address.is_chapters) {
            // Like any link to a later moment, this one skips the question that hides its run.
            let hidden = shown.visible_values()..shown.results.values.len();
            if address
                .run()
                .is_some_and(|(value, _)| hidden.contains(&value))
            {
                questions::give(player, Given::Skipped);
                self.settle_experiment(player, imports);
            }
            if let Some((experiment, (value, run))) = self.experiment.as_mut().zip(address.run()) {
                experiment.choose(value, Some(run));
                self.awaited = awaited.filter(|_| experiment.shown.state.value == value);
            }
            return;
        }
        let map = match address.is_chapters {
            true => self.map.as_deref_mut(),
            false => self.open(player, imports, address.request.clone()),
        };
        if let Some(map) = map {
            map.follow(address);
            self.awaited = awaited;
        }
    }

    /// Returning to a run gives it a new edition, although nobody has edited it.
    pub(crate) fn renumber(&mut self, old: u64, new: u64) {
        let opened = self.map.as_mut().map(|map| &mut map.opened_at.edition);
        let watched = self.watched.as_mut().map(|run| &mut run.edition);
        for edition in opened
            .into_iter()
            .chain(watched)
            .filter(|edition| **edition == old)
        {
            *edition = new;
        }
    }

    fn back(&mut self, player: &mut Player) {
        if let Some(watched) = self.watched.take() {
            player.return_to(*watched.before);
            if let Some(map) = &mut self.map {
                map.opened_at = player.run.shown_moment();
            }
        }
    }

    pub(crate) fn close(&mut self, player: &mut Player) {
        self.back(player);
        self.map.take_if(|it| it.block.is_none());
        self.awaited = None;
    }

    /// Closes a map that the reader has left, and opens that of a chapter.
    pub(crate) fn settle(&mut self, player: &mut Player, imports: &Imports) {
        if let Some(watched) = &mut self.watched {
            if player.run.branch().departure().is_some() {
                return watched.tell_result(player);
            }
            if self.experiment.is_some() {
                player.reader.layout_choice = watched.before.reader.layout_choice.clone();
            }
            player
                .beside
                .read_lesson(player.run.lesson().map(Arc::as_ref));
            player.show(player.run.at());
            player.update_stage();
            *self = Self::default();
        }
        let block = opening::chapters_block(player);
        let stays = self.map.as_ref().is_some_and(|it| {
            let is_here = it.opened_at == player.run.shown_moment() && player.mode().is_story();
            is_here && (it.block.is_none() || it.block.as_ref() == block)
        });
        if !stays && (self.map.is_some() || block.is_some()) {
            self.awaited = None;
            self.map = block.map(|it| Box::new(OpenMap::of_block(player, imports, it)));
        }
        self.settle_experiment(player, imports);
    }

    fn settle_experiment(&mut self, player: &Player, imports: &Imports) {
        let wanted = experiment::wanted(player).filter(|_| self.map.is_none());
        let is_wanted =
            |it: &OpenExperiment| wanted.is_some_and(|(script, _)| *script == it.shown.script);
        if let Some(left) = self.experiment.take_if(|it| !is_wanted(it)) {
            (self.left_experiment, self.awaited) = (Some(left), None);
        }
        let Some((script, block)) = wanted else {
            return;
        };
        if self.experiment.is_none() && self.plain_script.as_ref() != Some(script) {
            self.experiment = (self.left_experiment.take_if(|it| is_wanted(it))).or_else(|| {
                OpenExperiment::new(script, block, || imports.images(&player.run)).map(Box::new)
            });
            self.plain_script = self.experiment.is_none().then(|| Arc::clone(script));
        }
        if let Some((experiment, block)) = self.experiment.as_mut().zip(block) {
            experiment.follow(block, player.reader.open_question(&block.chapter).is_some());
        }
    }

    /// Simulates about `steps` steps. Returns true if that has brought a run to the stage.
    pub(crate) fn advance(&mut self, player: &mut Player, steps: u64) -> bool {
        if let Some(experiment) = &mut self.experiment {
            let Some(awaited) = self.awaited.take_if(|_| experiment.has_run()) else {
                if experiment.advance(steps) {
                    player.status.mark_changed();
                }
                return false;
            };
            let (watch, start) = (awaited.watch, || experiment.start_run());
            match awaited.advance(player, steps, start) {
                Ok(played) => {
                    let run = experiment.run_to_watch(played);
                    self.watched = Some(WatchedRun::begin(player, run, watch));
                }
                Err(awaited) => self.awaited = awaited,
            }
            return self.watched.is_some();
        }
        let Some(map) = &mut self.map else {
            return false;
        };
        player.status.mark_changed();
        // Once a cell has been tried, all rows and columns are known.
        let is_known = |_: &mut AwaitedRun| {
            !map.is_searching() && (map.shown().progress.0 > 0 || !map.is_busy())
        };
        let Some(awaited) = self.awaited.take_if(is_known) else {
            map.advance(steps);
            return false;
        };
        let ShownMap {
            run: Some(run),
            searched,
            ..
        } = &**map.shown()
        else {
            return false;
        };
        let start = || watching::start(&run.script, run.fault_line, &map.images);
        let watch = awaited.watch;
        match awaited.advance(player, steps, start) {
            Ok(played) => {
                let run = RunToWatch::of_map(run, played);
                self.watched = Some(WatchedRun::begin(player, run, watch));
                if let Some(summary) = searched {
                    player.status.say(NoticeKind::Done, summary.clone());
                }
            }
            Err(awaited) => self.awaited = awaited,
        }
        self.watched.is_some()
    }
}
