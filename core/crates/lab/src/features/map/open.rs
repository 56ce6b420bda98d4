//! One open map: its explorer, the reader's choices, and what the page shows of both.

#![expect(
    clippy::disallowed_types,
    reason = "each map owns its cache, and a `OnceCell` would take `Sync` from `Lab`"
)]

use std::sync::{Arc, OnceLock};

use zablab_script::scenario::{Images, Program};
use zablab_store::base::Text;
use zablab_store::phrase::{Notation, Wording};

use super::address::MapAddress;
use super::opening;
use super::selection::{Selection, cell_keys};
use crate::explore::{
    Alternative, Explorer, MapRequest, MapRun, MapView, OutcomeNames, SEARCH_BUDGET, SearchResult,
    Subject,
};
use crate::features::disks::import::Imports;

use crate::content::lesson::{Lesson, MapBlock};
use crate::features::map_action::MapAction;
use crate::playing::player::Player;
use crate::playing::staging::Staging;
use crate::run::{Shown, with_aliases};

/// Everything that the page shows of a map.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ShownMap {
    /// Whether it stands in place of a chapter's stage. Otherwise it has the whole page.
    pub is_chapters: bool,
    pub request: MapRequest,
    /// It is missing while the script is being played, and after an error.
    pub view: Option<MapView>,
    pub outcome_names: OutcomeNames,
    pub error: Option<Text>,
    /// The sentences above the map: why it has only one outcome, and which run it covers.
    pub lead: Text,
    /// The indices of the selected row and column.
    pub selected: Option<(usize, usize)>,
    /// The run of the selected cell, or after a search the failure that it found.
    pub run: Option<MapRun>,
    /// What the search tried, until the reader goes on.
    pub searched: Option<Text>,
    pub alternatives: Vec<Alternative>,
    /// The index of the alternative that the switch stands for.
    pub alternative: usize,
    pub compares: bool,
    pub repeats: bool,
    pub activity: MapActivity,
    /// The numbers of runs done and planned.
    pub progress: (usize, usize),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MapActivity {
    Filling,
    Searching,
    Stopped,
    Complete,
}

impl MapActivity {
    /// The name in `data-state`.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Filling => "filling",
            Self::Searching => "searching",
            Self::Stopped => "stopped",
            Self::Complete => "complete",
        }
    }
}

#[derive(Clone, Debug)]
pub(super) struct OpenMap {
    /// The map closes when the run leaves this moment.
    pub(super) opened_at: Shown,
    pub(super) block: Option<MapBlock>,
    pub(super) images: Images,
    pub(super) selection: Selection,
    /// Whether the reader has changed anything. Until then, a chapter's address is enough for its map.
    pub(super) is_changed: bool,
    program: Program,
    lesson_end: u32,
    is_own_run: bool,
    lesson: Option<Arc<Lesson>>,
    /// The notation of the stage from which the map was opened.
    zxids: Notation,
    explorer: Explorer,
    /// The rules of the switch, unless they are those of the first alternative.
    rules: Option<String>,
    compares: bool,
    repeats: bool,
    is_stopped: bool,
    is_searching: bool,
    found: Option<SearchResult>,
    /// It is built on demand, because many runs end between two renders.
    shown: OnceLock<Arc<ShownMap>>,
}

impl OpenMap {
    pub(super) fn new(
        player: &Player,
        imports: &Imports,
        program: Program,
        request: MapRequest,
    ) -> Self {
        let images = with_aliases(imports.images(&player.run), &program);
        let lesson_end = opening::lesson_end(player, &program);
        let shot = player.staging().and_then(Staging::shot);
        Self {
            zxids: shot.map(|shot| shot.notation()).unwrap_or_default(),
            lesson_end,
            is_own_run: opening::is_own_run(player),
            opened_at: player.run.shown_moment(),
            block: None,
            selection: Selection::default(),
            is_changed: false,
            lesson: player.run.lesson().cloned(),
            explorer: Explorer::after_lesson(&program, images.clone(), request, lesson_end),
            program,
            images,
            rules: None,
            compares: false,
            repeats: false,
            is_stopped: false,
            is_searching: false,
            found: None,
            shown: OnceLock::new(),
        }
    }

    pub(super) fn of_block(player: &Player, imports: &Imports, block: &MapBlock) -> Self {
        let mut map = Self {
            compares: block.compare.is_some(),
            rules: block.compare.clone(),
            block: Some(block.clone()),
            ..Self::new(
                player,
                imports,
                block.program.clone(),
                block.request.clone(),
            )
        };
        map.explore(block.request.clone());
        map
    }

    pub(super) fn follow(&mut self, address: MapAddress) {
        self.is_changed = true;
        self.selection.keys = address.cell;
        (self.compares, self.repeats) = (address.compare.is_some(), address.repeats);
        self.rules = address.compare.or(self.rules.take());
        self.explore(MapRequest {
            fault: address.request.fault,
            ..self.explorer.request().clone()
        });
    }

    pub(super) fn address(&self, watches: bool) -> MapAddress {
        MapAddress {
            is_chapters: self.block.is_some(),
            request: self.explorer.request().clone(),
            cell: self.selected_keys(),
            compare: self.rules.clone().filter(|_| self.compares),
            repeats: self.repeats,
            watches,
        }
    }

    fn selected_keys(&self) -> Option<(String, String)> {
        self.selection.keys.clone().or_else(|| {
            let shown = self.shown();
            cell_keys(shown.view.as_ref()?, shown.selected?)
        })
    }

    pub(super) fn change(&mut self, player: &Player, action: MapAction) {
        self.selection.keys = self.selected_keys();
        self.is_changed = true;
        self.shown.take();
        let mut request = self.explorer.request().clone();
        let (fault, searches) = (request.fault, matches!(action, MapAction::Search { .. }));
        match action {
            MapAction::Select(row, event) => {
                (self.selection.keys, self.found) = (Some((row, event)), None);
                return;
            }
            MapAction::Stop if !self.is_searching => {
                self.is_stopped = true;
                return;
            }
            MapAction::Compare(is_on) => self.compares = is_on,
            MapAction::CompareWith(rules) => (self.rules, self.compares) = (Some(rules), true),
            MapAction::Repeat(is_on) => self.repeats = is_on,
            MapAction::Fault(fault) => request.fault = fault,
            MapAction::From(beat) => request.from = beat,
            MapAction::To(beat) => request.to = beat,
            MapAction::Fact(None) => {
                request = MapRequest {
                    fault,
                    ..opening::usual_request(player)
                }
            }
            MapAction::Fact(Some(fact)) if request.from.is_none() && request.to.is_none() => {
                request = MapRequest {
                    fault,
                    ..opening::about_fact(player, Subject::Fact(fact))
                };
            }
            MapAction::Fact(Some(fact)) => request.subject = Subject::Fact(fact),
            _ => {}
        }
        self.explore(request);
        if searches {
            self.is_searching = true;
            self.explorer.search(SEARCH_BUDGET);
        }
    }

    /// Passes the reader's choices to the explorer, which keeps its results while the request is the same.
    fn explore(&mut self, request: MapRequest) {
        if request != *self.explorer.request() || self.explorer.error().is_some() {
            self.explorer = Explorer::after_lesson(
                &self.program,
                self.images.clone(),
                request,
                self.lesson_end,
            );
        }
        if self.rules.is_none() {
            self.rules = self
                .explorer
                .alternatives()
                .into_iter()
                .next()
                .map(|it| it.rules);
        }
        self.explorer.end_search();
        self.explorer
            .compare(self.rules.as_deref().filter(|_| self.compares));
        self.explorer.repeat(self.repeats);
        (self.is_stopped, self.is_searching, self.found) = (false, false, None);
        self.shown.take();
    }

    pub(super) fn is_busy(&self) -> bool {
        self.is_searching || !self.is_stopped && self.explorer.is_busy()
    }

    pub(super) const fn is_searching(&self) -> bool {
        self.is_searching
    }

    pub(super) fn advance(&mut self, steps: u64) {
        self.explorer.advance(steps);
        if self.is_searching {
            self.found = self.worded(|wording| self.explorer.found(wording));
            self.is_searching = self.found.is_none() && self.explorer.is_busy();
        }
        self.shown.take();
    }

    fn worded<T>(&self, word: impl FnOnce(&Wording<'_>) -> T) -> T {
        match &self.lesson {
            Some(lesson) => lesson.with_notation(self.zxids, word),
            None => word(&Wording::default()),
        }
    }

    pub(super) fn shown(&self) -> &Arc<ShownMap> {
        self.shown
            .get_or_init(|| Arc::new(self.worded(|wording| self.describe(wording))))
    }

    fn describe(&self, wording: &Wording<'_>) -> ShownMap {
        let explorer = &self.explorer;
        let view = explorer.view(wording);
        let selected = view
            .as_ref()
            .and_then(|it| self.selection.find(it, explorer));
        let run = match &self.found {
            Some(found) => found.failure.clone(),
            None => view.as_ref().zip(selected).and_then(|(view, cell)| {
                let (row, event) = self.selection.run_in(view, cell)?;
                explorer.run(&row, &event, wording)
            }),
        };
        let mut alternatives = explorer.alternatives();
        // A lesson or a link may name any rules.
        let alternative = self.rules.as_ref().map_or(0, |rules| {
            alternatives
                .iter()
                .position(|it| it.rules == *rules)
                .unwrap_or_else(|| {
                    alternatives.insert(
                        0,
                        Alternative {
                            name: text!("Other settings", "其他设置"),
                            rules: rules.clone(),
                        },
                    );
                    0
                })
        });
        let coverage = self
            .is_own_run
            .then(|| opening::coverage(explorer.request()));
        let outcome_names = explorer.outcome_names(wording);
        let only_outcome = explorer.only_outcome_as(&outcome_names);
        ShownMap {
            lead: Text::joined(only_outcome.into_iter().chain(coverage), " ", ""),
            outcome_names,
            is_chapters: self.block.is_some(),
            request: explorer.request().clone(),
            view,
            error: explorer.error().map(|it| it.text()),
            selected,
            run,
            searched: self.found.as_ref().map(|it| it.summary.clone()),
            alternatives,
            alternative,
            compares: self.compares,
            repeats: self.repeats,
            activity: match explorer.is_busy() {
                _ if self.is_searching => MapActivity::Searching,
                true if self.is_stopped => MapActivity::Stopped,
                true => MapActivity::Filling,
                false => MapActivity::Complete,
            },
            progress: explorer.progress(),
        }
    }
}
