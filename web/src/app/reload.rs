//! Preserves the page's state across a reload, through the URL and a copy of the run in the browser's storage. Also prepares
//! the recovery link that is offered if the wasm crashes.

use std::cell::Cell;

use zablab_lab::WhyView;
use zablab_lab::navigation::{ADDRESS_MAX, Address, Content, Key, UrlSettings};
use zablab_lab::{Lab, StoryView};
use zablab_view::{Lang, Text};

use super::teachers_lesson::TeachersLesson;
use crate::browser::{address, host, saved_run};
use crate::sources::lesson_source::{self, InUnit, LoadResult, bundled};
use crate::sources::link::{self, LinkOptions};
use crate::teaching::homework::Assigned;
use crate::teaching::practice::PracticeState;
use crate::widgets::lesson_context::{LessonContext, LessonTexts};

/// What the run on screen belongs to, such as a lesson or a homework. This decides what is saved for a reload.
pub(super) struct RunOwner<'a> {
    pub(super) lab: &'a Lab,
    pub(super) lesson: &'a TeachersLesson,
    pub(super) unit: Option<InUnit>,
    pub(super) homework: Option<&'a Assigned>,
}

impl RunOwner<'_> {
    /// Whether the lesson on screen is a teacher's own, or belongs to a teacher's unit.
    pub(super) fn is_teachers(&self) -> bool {
        link::is_teachers(self.lab, self.unit.as_ref())
    }

    /// The state to restore after a reload, or `None` if there is nothing to save, as for an unchanged bundled lesson. For a
    /// teacher's lesson it includes the reader's answers and position. For homework it is only the student's name and
    /// position.
    pub(super) fn saved(&self) -> Option<String> {
        if let Some(assigned) = self.homework {
            return assigned.place(self.lab);
        }
        // A teacher's lesson is normally saved even if the reader has not changed its run, but not in an `<iframe>`. All
        // frames of a host page share their storage, and each must reload at the position that the host page's author chose.
        match self.is_teachers() && host::window().is_none() {
            true => Some(self.lab.saved_in_any_case()),
            false => self.lab.saved(),
        }
    }

    /// The content that the URL must name, so that a reload shows it again. `practice` is the practice question on screen,
    /// if any.
    pub(super) fn shown(&self, practice: Option<&PracticeState>) -> Content {
        if self.lab.has_run_file() {
            return Content::RunFile;
        }
        if let Some(practice) = practice {
            return Content::Practice(practice.name());
        }
        if let Some(assigned) = self.homework {
            return Content::Carried(assigned.fragment().to_owned());
        }
        if let Some(InUnit { unit, .. }) = &self.unit {
            if let Some(built_in) = unit.built_in {
                return Content::Course(built_in);
            }
            return match self.lesson.served().and_then(|home| home.unit.as_ref()) == Some(unit) {
                true => Content::Served,
                false => Content::Carried(unit.fragment.clone()),
            };
        }
        if self.lesson.shows_served_script(self.lab) {
            return Content::Served;
        }
        let Some(lesson) = self.lab.lesson().filter(|it| !it.is_bundled()) else {
            return self.lab.scenario().map_or(Content::Script, |id| {
                Content::scenario(id, &bundled::library().cards())
            });
        };
        match self.lesson.shows_served_lesson(self.lab) {
            true => Content::Served,
            false => Content::Carried(link::lesson_fragment(lesson)),
        }
    }

    pub(super) fn into_context(
        self,
        is_editing: bool,
        is_slide: bool,
        is_scored: bool,
        offers_map: bool,
    ) -> LessonContext {
        let address = match &self.unit {
            Some(it) => it.unit.address_of(Some(it.at)),
            None if self.lesson.shows_served_lesson(self.lab) => address::query()
                .get(Key::LessonFile)
                .and_then(|file| lesson_source::resolved(&file, None)),
            None => None,
        };
        LessonContext {
            texts: self
                .lab
                .lesson()
                .map(|it| LessonTexts::of(it))
                .unwrap_or_default(),
            address,
            unit: self.unit,
            is_units_text: false,
            rules: None,
            has_rules_column: false,
            is_opened_from_rules: false,
            bundled_id: self.lab.scenario(),
            opens_lessons: !is_editing && host::window().is_none() && self.homework.is_none(),
            is_slide,
            is_locked: is_scored && self.lab.is_asking(),
            own_run: self.lab.own_run(),
            why: match self.homework {
                Some(_) => WhyView::default(),
                None if is_scored && self.lab.has_unanswered_question() => WhyView::default(),
                None => self.lab.why(),
            },
            offers_map,
            is_homework: self.homework.is_some(),
            onward: self
                .homework
                .and_then(|it| it.onward(self.lab))
                .map(|word| Text::new(word.get(Lang::En), word.get(Lang::Zh))),
        }
    }
}

/// Tracks what has been saved in the browser's storage.
pub(super) struct Autosave {
    /// The lab's edit counter ([`Lab::edition`]) at the last save.
    edition: u64,
    /// The key under which the run's imported disks were saved in the browser's cache.
    disks: Option<String>,
}

impl Autosave {
    /// `disks` is the cache key of the disks that are being restored, if there are any.
    pub(super) fn new(lab: &Lab, disks: Option<String>) -> Self {
        Self {
            edition: lab.edition(),
            disks,
        }
    }

    /// Returns the saved run to restore at startup, unless the URL asks for something else. `lesson` is the teacher's lesson
    /// that the URL names, and `has_run_in_address` says whether the URL contains a run of its own.
    pub(super) fn read(
        address: &Address,
        lesson: Option<&LoadResult>,
        has_run_in_address: bool,
    ) -> Option<String> {
        // Ignore a run that was saved from an older version of the lesson, because restoring it would hide the author's
        // later changes.
        let is_current = |saved: &String| match lesson {
            Some(Ok(found)) => found.has_saved_run(saved),
            Some(Err(_)) => false,
            // The page itself has written the run beside a map. The saved one also has its branches and answers.
            None => !has_run_in_address || address.has(Key::Map),
        };
        let saved = saved_run::read().filter(is_current);
        // A practice question is rebuilt from its name alone, so it is unanswered after a reload.
        saved.filter(|_| !address.has(Key::Practice))
    }

    pub(super) fn is_outdated(&self, lab: &Lab) -> bool {
        lab.edition() != self.edition
    }

    pub(super) fn save(&mut self, lab: &Lab, saved: Option<&str>) {
        self.edition = lab.edition();
        saved_run::write(saved);
        let disks = saved.and_then(saved_run::place_of_disks);
        if disks.is_some() && disks != self.disks {
            self.disks = disks.clone();
            saved_run::write_disks(disks.unwrap_or_default(), lab.download_disks());
        }
    }
}

/// Tracks the link that `static/recovery.js` offers after a failure. It is built in advance, because a wasm that has
/// panicked can no longer be asked.
#[derive(Default)]
pub(super) struct RecoveryLink {
    /// The values of [`Lab::edition`] (the edit counter), [`Lab::version`] (the render counter) and the language when the
    /// link was built.
    built_from: Cell<Option<(u64, u64, Lang)>>,
}

impl RecoveryLink {
    /// Returns a new recovery link after an edit, or if playback has paused at a new position. Returns `None` if the old link
    /// is to be kept. The link is empty for homework, a live ensemble and the editor, because a plain reload restores those.
    pub(super) fn update(
        &self,
        origin: &RunOwner,
        story: &StoryView,
        place: &UrlSettings,
        is_editing: bool,
    ) -> Option<String> {
        let lab = origin.lab;
        if is_editing || origin.homework.is_some() || lab.has_run_file() {
            self.built_from.set(None);
            return Some(String::new());
        }
        let now = (lab.edition(), lab.version(), place.lang);
        let is_edited = self
            .built_from
            .get()
            .is_none_or(|(edition, ..)| edition != now.0);
        // Keep the old link while playback is paused between two chapters, because a lesson resumes at a chapter anyway.
        let is_between_chapters = place.ui.view() == "story" && !story.own && !story.here;
        let has_paused =
            self.built_from.get() != Some(now) && !lab.is_playing() && !is_between_chapters;
        if lab.working().is_some() || !(is_edited || has_paused) {
            return None;
        }
        self.built_from.set(Some(now));
        let wanted = LinkOptions {
            lang: Some(place.lang),
            ..LinkOptions::default()
        };
        let link = Some(link::address(lab, origin.unit.as_ref(), wanted));
        Some(
            link.filter(|it| it.len() <= ADDRESS_MAX)
                .unwrap_or_default(),
        )
    }
}
