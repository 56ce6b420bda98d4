//! How a lab begins: with a scenario at its opening moment, or with a script.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use super::beside::OtherRun;
use super::breakpoints::Breakpoints;
use super::console::Consoles;
use super::disks::Shelves;
use super::explain::InspectCache;
use super::gallery::Group;
use super::import::Imports;
use super::lesson::Lesson;
use super::run::{BranchState, Run};
use super::scenarios::{SCENARIOS, Scenario};
use super::space_time::SpaceTimes;
use super::work::{ScriptRun, Slice};
use super::{Lab, beside, breaches};
use zablab_script::scenario::{Images, ScriptError};
use zablab_view::{LogIndex, Text};

impl Lab {
    /// The built-in scenarios: ids and titles.
    pub fn scenarios() -> Vec<(String, Text)> {
        let all = SCENARIOS.iter();
        all.map(|s| (s.id.to_owned(), s.title())).collect()
    }

    /// A built-in scenario at its opening moment; the first one when there is none of that id.
    pub fn open(id: Option<&str>) -> Self {
        Self::opened(id, false)
    }

    /// The same for a view that tells a story: it begins at the first chapter where there are questions, see
    /// [`Self::ask_questions`].
    pub fn open_story(id: Option<&str>) -> Self {
        Self::opened(id, true)
    }

    fn opened(id: Option<&str>, asks: bool) -> Self {
        let found = id.and_then(Scenario::find);
        let scenario = found.unwrap_or_else(Scenario::first);
        let mut lab = Self::new(scenario.script()).expect("built-in scenarios are tested");
        lab.asks = asks;
        lab.set_scenario(Some(scenario));
        lab.hold_back();
        lab.go_to_opening();
        lab.follow_with_stage();
        lab
    }

    /// A script, run to its end and shown from its start. It runs at once: meant for scripts that are
    /// known to be short; any other is for [`super::Action::Load`].
    pub fn new(script: &str) -> Result<Self, ScriptError> {
        let mut run = ScriptRun::start(script, Images::new())?;
        let (main, notice) = loop {
            match run.advance(u64::MAX) {
                Slice::More(more) => run = more,
                Slice::Done(branch, notice) => break (branch, notice),
                Slice::Failed(error) => return Err(error),
            }
        };
        let mut lab = Self::around(main);
        (lab.notice, lab.script) = (notice, script.into());
        lab.show(0);
        lab.note_script();
        Ok(lab)
    }

    /// A run that is not shown yet.
    pub(super) fn around(main: BranchState) -> Self {
        Self {
            beats: BTreeMap::new(),
            group: None,
            lesson: None,
            asks: false,
            shows_stage: false,
            given: BTreeMap::new(),
            tour: None,
            staging: None,
            beside: None,
            corrected: None,
            consequence: None,
            run: Run::new(main),
            speed: super::Speed::default(),
            playback: None,
            playing: false,
            logs: LogIndex::default(),
            until: None,
            frame: Arc::default(),
            events: VecDeque::new(),
            search: None,
            breaches: breaches::Cache::default(),
            script: Arc::default(),
            lines: Vec::new(),
            notice: None,
            job: None,
            drill: None,
            consoles: Consoles::default(),
            unit: None,
            breakpoints: Breakpoints::default(),
            compared: None,
            imports: Imports::default(),
            space_times: SpaceTimes::default(),
            cache: InspectCache::default(),
            shelves: Shelves::default(),
            version: 0,
        }
    }

    pub(super) fn set_scenario(&mut self, scenario: Option<&'static Scenario>) {
        let before = self.run.scenario();
        self.run.set_scenario(scenario);
        self.read_scenario(before);
    }

    /// Reads the texts and the lesson of the run's scenario. Answers are kept if that is still the one from `before`.
    pub(super) fn read_scenario(&mut self, before: Option<&'static Scenario>) {
        let scenario = self.run.scenario();
        if before.map(|s| s.id) != scenario.map(|s| s.id) {
            self.given.clear();
            self.corrected = scenario.and_then(beside::corrected);
        }
        let lesson = scenario.and_then(Lesson::of);
        self.lesson = lesson.filter(|it| self.asks || it.has_write());
        self.beats = scenario.map(Scenario::beats).unwrap_or_default();
        self.group = scenario.and_then(Group::of);
        self.beside = scenario.and_then(OtherRun::of);
    }

    /// Shows the moment at which the scenario opens.
    pub(super) fn go_to_opening(&mut self) {
        let only_asks = self.lesson.as_ref().is_some_and(|it| !it.has_write());
        if let Some(first) = self.beats().into_iter().next().filter(|_| only_asks) {
            // A question is about what was seen before it.
            self.seek_beat(&first);
        } else if let Some(start) = self.run.scenario().and_then(Scenario::start) {
            self.seek_beat(start.trim_start_matches("beat:"));
        }
    }
}
