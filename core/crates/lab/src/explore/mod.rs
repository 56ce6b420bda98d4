//! The failure map: what becomes of a write, or of a fact, if a fault strikes after each event of a stretch of a run.
//!
//! ```text
//!   script ─► Stretch ─► Plan ─► MapTrial ─► TrialEnding ─► MapView
//!             subject    events  one run     outcome        columns
//! ```
//!
//! Each run is a clone of the script's runner that goes on with other lines, so its program is a whole script that gives the same
//! run. Only the outcome of a run is kept. Its sentence and its script come from playing it again.

mod effect;
mod event;
mod explain;
mod fact_words;
pub mod figure;
mod fork;
mod grid;
mod only_outcome;
mod plan;
mod request;
mod rows;
mod search;
mod setting;
mod stretch;
mod table;
mod traits;
mod trial;
mod view;

use zablab_script::scenario::{Images, Program};
use zablab_store::base::{ServerId, Text};
pub use zablab_store::phrase::Wording;

pub use self::fact_words::OutcomeNames;
use self::grid::Grid;
pub use self::request::{FaultKind, MapError, MapRequest, Subject};
use self::search::{Search, SearchRequest};
use self::setting::MapPreparation;
use self::table::Table;
pub use self::trial::{MapJob, TrialEnding};
pub use self::view::{
    Alternative, MapCell, MapColumn, MapEvent, MapRow, MapRun, MapView, Outcome, RowServer,
    SearchResult,
};

/// The limit on rows times events.
pub(crate) const CELLS_MAX: usize = 20_000;
/// The number of runs after which a search gives up, by default.
pub const SEARCH_BUDGET: usize = 2_000;
/// How many other seeds and orders of repairs each cell gets on request.
pub const REPEATS: usize = 6;
/// The length of a typical run, by which slices of work are measured.
const STEPS_PER_RUN: usize = 500;

/// Computes a failure map in slices.
#[derive(Clone, Debug)]
pub struct Explorer {
    program: Program,
    images: Images,
    request: MapRequest,
    lesson_end: u32,
    /// Each setting with its rules. The first is the script's own.
    settings: Vec<(String, MapPreparation)>,
    shown: usize,
    repeats: bool,
    /// The search that was asked for. It begins once the script has been played.
    asked: Option<SearchRequest>,
    search: Option<Search>,
}

impl Explorer {
    pub fn new(program: &Program, images: Images, request: MapRequest) -> Self {
        Self::after_lesson(program, images, request, 0)
    }

    /// The map of a lesson's script. It cancels the faults that the lesson has armed.
    pub fn of_lesson(program: &Program, images: Images, request: MapRequest) -> Self {
        Self::after_lesson(program, images, request, u32::MAX)
    }

    /// The map of a script whose lines are a lesson's up to the line number `lesson_end`.
    pub(crate) fn after_lesson(
        program: &Program,
        images: Images,
        request: MapRequest,
        lesson_end: u32,
    ) -> Self {
        Self {
            settings: vec![(
                String::new(),
                MapPreparation::new(program, &images, &request, lesson_end),
            )],
            program: program.clone(),
            images,
            request,
            lesson_end,
            shown: 0,
            repeats: false,
            asked: None,
            search: None,
        }
    }

    pub const fn request(&self) -> &MapRequest {
        &self.request
    }

    pub fn error(&self) -> Option<&MapError> {
        match &self.settings[self.shown].1 {
            MapPreparation::Failed(error) => Some(error),
            _ => None,
        }
    }

    /// Simulates about this many steps, and at least one run.
    pub fn advance(&mut self, steps: u64) {
        let runs = usize::try_from(steps).unwrap_or(usize::MAX) / STEPS_PER_RUN;
        self.advance_with(runs.max(1), &|jobs| jobs.iter().map(MapJob::run).collect());
    }

    /// Hands up to `runs` runs to `run_all`, which returns their endings in the same order. A search comes before the map.
    pub fn advance_with(
        &mut self,
        runs: usize,
        run_all: &dyn Fn(&[MapJob<'_>]) -> Vec<TrialEnding>,
    ) {
        if let Some(search) = self.search.as_mut().filter(|it| it.runs < it.planned()) {
            return run_all(&search.jobs(runs))
                .iter()
                .for_each(|it| search.record(it));
        }
        let Some((index, rounds)) = self.unfinished() else {
            return;
        };
        match &mut self.settings[index].1 {
            MapPreparation::Ready(grid) => {
                let job = |index| MapJob {
                    plan: &grid.plan,
                    trial: grid.trial(index),
                    lists_events: false,
                };
                let jobs: Vec<MapJob<'_>> = (grid.endings.len()..grid.cells() * rounds)
                    .take(runs)
                    .map(job)
                    .collect();
                let endings = run_all(&jobs);
                grid.endings.extend(endings);
            }
            setting => {
                let mut steps = 0..runs.saturating_mul(STEPS_PER_RUN);
                while setting.is_preparing() && steps.next().is_some() {
                    setting.prepare(&self.images, &self.request);
                }
                self.begin_search();
            }
        }
    }

    pub fn finish(&mut self) {
        while self.is_busy() {
            self.advance(1 << 16);
        }
    }

    pub fn is_busy(&self) -> bool {
        self.running_search().is_some() || self.unfinished().is_some()
    }

    /// The runs that are done and planned: those of the search while it runs, and otherwise those of the map.
    pub fn progress(&self) -> (usize, usize) {
        if let Some(search) = self.running_search() {
            return (search.runs, search.planned());
        }
        let grids = self
            .needed()
            .filter_map(|(index, rounds)| Some((self.settings[index].1.grid()?, rounds)));
        grids.fold((0, 0), |(done, all), (grid, rounds)| {
            let planned = grid.cells() * rounds;
            (done + grid.endings.len().min(planned), all + planned)
        })
    }

    pub(crate) fn alternatives(&self) -> Vec<Alternative> {
        setting::alternatives(&self.program.config())
    }

    /// Shows the map under other options of the `ensemble` line, or again under the script's own. A change ends a search.
    pub fn compare(&mut self, rules: Option<&str>) {
        let rules = rules.unwrap_or_default();
        let known = self.settings.iter().position(|it| it.0 == rules);
        if known != Some(self.shown) {
            self.end_search();
        }
        self.shown = known.unwrap_or_else(|| {
            let program = setting::under_rules(&self.program, rules);
            let setting = program.map_or_else(MapPreparation::Failed, |it| {
                MapPreparation::new(&it, &self.images, &self.request, self.lesson_end)
            });
            self.settings.push((rules.to_owned(), setting));
            self.settings.len() - 1
        });
    }

    pub fn compared(&self) -> Option<&str> {
        (self.shown > 0).then(|| &*self.settings[self.shown].0)
    }

    pub const fn repeat(&mut self, on: bool) {
        self.repeats = on;
    }

    pub fn search(&mut self, budget: usize) {
        self.ask_for(SearchRequest {
            budget,
            any_fault: true,
        });
    }

    /// Like [`Self::search`], but only with the kind of fault that the request names.
    pub fn search_with_own_fault(&mut self, budget: usize) {
        self.ask_for(SearchRequest {
            budget,
            any_fault: false,
        });
    }

    fn ask_for(&mut self, search: SearchRequest) {
        (self.asked, self.search) = (Some(search), None);
        self.begin_search();
    }

    pub(crate) fn end_search(&mut self) {
        (self.asked, self.search) = (None, None);
    }

    /// The result of the search, once it has ended.
    pub fn found(&self, wording: &Wording<'_>) -> Option<SearchResult> {
        let ended = self
            .search
            .as_ref()
            .filter(|_| self.running_search().is_none());
        ended.map(|it| it.result(wording))
    }

    /// `None` until the script has been played.
    pub fn view(&self, wording: &Wording<'_>) -> Option<MapView> {
        let original = self.settings[0].1.grid().filter(|_| self.shown > 0);
        Some(
            Table {
                grid: self.grid()?,
                original,
                rounds: self.rounds(),
                wording,
            }
            .view(),
        )
    }

    pub fn only_outcome_as(&self, names: &OutcomeNames) -> Option<Text> {
        let grid = self.grid()?;
        only_outcome::reason(grid, grid.cells() * self.rounds(), names)
    }

    /// What the outcomes are called in this map. Those of a fact say what is then true.
    pub fn outcome_names(&self, wording: &Wording<'_>) -> OutcomeNames {
        let names = self.grid().map(|it| OutcomeNames::new(&it.plan, wording));
        names.unwrap_or_default()
    }

    /// The key of the row that stands for these servers.
    pub(crate) fn row_for(&self, servers: &[ServerId]) -> Option<String> {
        Some(self.grid()?.plan.roles.row_for(servers).key())
    }

    /// The run of one cell, by the keys of its row and its event.
    pub fn run(&self, row: &str, event: &str, wording: &Wording<'_>) -> Option<MapRun> {
        let (grid, (row, event)) = (self.grid()?, self.cell(row, event)?);
        Some(explain::explain(
            &grid.plan,
            &grid.trial(grid.index(row, event)),
            wording,
        ))
    }

    /// The first repeat of a cell that has this outcome.
    #[cfg(test)]
    pub(crate) fn repeated_run(
        &self,
        row: &str,
        event: &str,
        outcome: Outcome,
        wording: &Wording<'_>,
    ) -> Option<MapRun> {
        let (grid, (row, event)) = (self.grid()?, self.cell(row, event)?);
        let repeat = grid
            .endings_of(row, event)
            .position(|it| it.outcome == outcome)?;
        Some(explain::explain(
            &grid.plan,
            &grid.trial(repeat * grid.cells() + grid.index(row, event)),
            wording,
        ))
    }

    /// Whether any run so far has lost a confirmed write or broken a guarantee, with an injected fault or without one.
    pub fn broke_a_guarantee(&self) -> bool {
        let mut grids = self
            .needed()
            .filter_map(|(index, _)| self.settings[index].1.grid());
        self.search
            .as_ref()
            .is_some_and(|search| search.broke_a_guarantee)
            || grids.any(|it| {
                !it.plan.broken_anyway.is_empty()
                    || it.endings.iter().any(TrialEnding::breaks_a_guarantee)
            })
    }

    fn grid(&self) -> Option<&Grid> {
        self.settings[self.shown].1.grid()
    }

    fn cell(&self, row: &str, event: &str) -> Option<(usize, usize)> {
        let grid = self.grid()?;
        let row = grid.rows.iter().position(|it| it.key() == row)?;
        Some((row, grid.plan.events.iter().position(|it| it.key == event)?))
    }

    const fn rounds(&self) -> usize {
        if self.repeats { 1 + REPEATS } else { 1 }
    }

    /// The settings that the view shows, each with the number of runs per cell.
    fn needed(&self) -> impl Iterator<Item = (usize, usize)> {
        let original = (self.shown > 0 && self.error().is_none()).then_some((0, 1));
        [(self.shown, self.rounds())].into_iter().chain(original)
    }

    /// The setting to work on. Both scripts are played before any cell, so that absent columns do not appear late.
    fn unfinished(&self) -> Option<(usize, usize)> {
        let setting = |index: usize| &self.settings[index].1;
        let has_runs_left = |(index, rounds): &(usize, usize)| {
            setting(*index)
                .grid()
                .is_some_and(|it| it.endings.len() < it.cells() * rounds)
        };
        let preparing = self.needed().find(|it| setting(it.0).is_preparing());
        preparing.or_else(|| self.needed().find(has_runs_left))
    }

    fn running_search(&self) -> Option<&Search> {
        self.search.as_ref().filter(|it| it.runs < it.planned())
    }

    fn begin_search(&mut self) {
        if let (Some(asked), Some(grid), None) = (self.asked, self.grid(), &self.search) {
            self.search = Some(Search::new(grid, asked));
        }
    }
}
