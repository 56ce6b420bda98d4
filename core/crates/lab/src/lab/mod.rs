//! [`Lab`] is the simulator's interface for a front end. It owns and connects the *features*,
//! which are parts such as the console or the import of disks. It also decides what spans several
//! of them, as `buttons` does for the buttons of each screen.
//!
//! This file has the constructors. `dispatch` routes actions to the features, `input` passes on
//! time and files, and `queries` forwards what a front end reads.

mod buttons;
mod consoles;
mod dispatch;
mod figure;
mod handout;
mod input;
mod map;
mod outline;
mod place;
mod queries;
mod refusal;
pub(crate) mod replay;
mod rules;
mod run_file;
mod sandbox;
mod sharing;
mod still;
mod why;

use std::sync::Arc;

#[cfg(feature = "embedded")]
#[cfg(feature = "embedded")]
use crate::content::gallery::Card;
use crate::content::gallery::{Library, USUAL_SCENARIO, sandbox};
use crate::content::lesson::Lesson;
use crate::features::backup::drill::Drills;
use crate::features::console::Consoles;
use crate::features::disks::DiskCache;
use crate::features::disks::import::Imports;
use crate::features::inspect::Inspector;
use crate::features::jobs::LabJobs;
use crate::features::map::Maps;
use crate::features::run_file::RunFile;
use crate::playing::controls::places;
use crate::playing::player::Player;
use crate::playing::rules::OpenRule;
use crate::run::ScriptRun;
use crate::run::compare::ComparedBranches;
use zablab_script::scenario::ScriptError;

pub use self::buttons::{Button, Buttons, ScreenKind, Series, Surroundings};
pub use self::figure::RecentMoves;
pub use self::handout::{Handout, HandoutChapter, HandoutMap};

/// A run and everything that a user can do with it.
#[derive(Clone, Debug)]
pub struct Lab {
    player: Player,
    library: Library,
    jobs: LabJobs,
    consoles: Consoles,
    inspector: Inspector,
    compared: ComparedBranches,
    disks: DiskCache,
    imports: Imports,
    drills: Drills,
    maps: Maps,
    /// Set until [`Lab::take_new_experiment`] has looked at a run that was loaded.
    has_new_run: bool,
    open_rule: OpenRule,
    run_file: Option<Box<RunFile>>,
}

impl Lab {
    /// Runs a script to its end and shows its start. This blocks, so a script of unknown length is better passed to
    /// [`crate::Action::Load`].
    pub fn new(script: &str) -> Result<Self, ScriptError> {
        let (main, notice) = ScriptRun::to_end(script)?;
        let mut player = Player::new(main);
        player.status.set_notice(notice);
        Ok(Self {
            player,
            library: Library::default(),
            jobs: LabJobs::default(),
            consoles: Consoles::default(),
            inspector: Inspector::default(),
            compared: ComparedBranches::default(),
            disks: DiskCache::default(),
            imports: Imports::default(),
            drills: Drills::default(),
            maps: Maps::default(),
            has_new_run: false,
            open_rule: OpenRule::default(),
            run_file: None,
        })
    }

    /// Opens a built-in scenario at its opening position. An unknown id opens the default scenario.
    pub fn open(id: Option<&str>) -> Self {
        Self::open_in(Library::default(), id, false)
    }

    /// Like [`Self::open`], for the story view. It starts at the first chapter and asks the lesson's questions; see
    /// [`Self::ask_questions`].
    pub fn open_story(id: Option<&str>) -> Self {
        Self::open_in(Library::default(), id, true)
    }

    /// Opens a lesson of a library, which the lab keeps. `asks` turns on the story view. If the library lacks this lesson, the
    /// default one is opened, and if it lacks that too, an empty ensemble.
    pub fn open_in(library: Library, id: Option<&str>, asks: bool) -> Self {
        let lesson = id.and_then(|id| library.lesson(id));
        let lesson = lesson.or_else(|| library.lesson(USUAL_SCENARIO));
        let opened = lesson.and_then(|it| Self::with_lesson(it, library.clone(), asks).ok());
        opened.unwrap_or_else(|| Self {
            library,
            ..Self::new(&sandbox(3, 0, "")).expect("the sandbox is tested")
        })
    }

    /// Replaces the lab's library, for example after more lessons have been fetched.
    pub fn set_library(&mut self, library: Library) {
        self.library = library;
    }

    /// Opens a lesson at its opening chapter, for the story view. This blocks like [`Self::new`], so a page should use
    /// [`crate::Action::OpenLesson`].
    pub fn open_lesson(lesson: Arc<Lesson>) -> Result<Self, ScriptError> {
        Self::with_lesson(lesson, Library::default(), true)
    }

    fn with_lesson(
        lesson: Arc<Lesson>,
        library: Library,
        is_story: bool,
    ) -> Result<Self, ScriptError> {
        let mut lab = Self {
            library,
            ..Self::new(&lesson.script)?
        };
        let player = &mut lab.player;
        player.reader.set_story(is_story);
        player.set_lesson(Some(lesson), &lab.library);
        player.cut_at_question();
        places::go_to_opening(player);
        player.update_stage();
        lab.maps.settle(player, &lab.imports);
        Ok(lab)
    }
}

#[cfg(feature = "embedded")]
impl Lab {
    /// The ids of the lessons, beginning with the course "Start here".
    pub fn lessons() -> Vec<String> {
        let lessons = Self::gallery().into_iter().filter(Card::is_lesson);
        lessons.map(|card| card.id).collect()
    }

    /// Returns the cards of all built-in scenarios, sorted by group.
    pub fn gallery() -> Vec<Card> {
        Library::default().cards().to_vec()
    }
}

/// Gives tests access to the engine's state, so that they can compare it with what the lab shows.
#[cfg(test)]
impl Lab {
    pub(crate) const fn player_mut(&mut self) -> &mut Player {
        &mut self.player
    }

    pub(crate) const fn player(&self) -> &Player {
        &self.player
    }

    pub(crate) const fn run(&self) -> &crate::run::Run {
        &self.player.run
    }
}
