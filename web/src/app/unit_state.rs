//! The open unit: which of its lessons is shown, and the reader's progress.

use std::rc::Rc;
use std::sync::Arc;

use yew::prelude::*;
use zablab_lab::Lab;
use zablab_lab::course::{UnitRecord, lessons_of};
use zablab_lab::lesson::Lesson;
use zablab_lab::navigation::{Address, Key};
use zablab_lab::progress::Progress;

use super::StoryRequest;
use crate::browser::{host, progress};
use crate::lesson_source::{LoadedUnit, bundled};
use crate::story::{InUnit, UnitSheet};

#[derive(Default)]
pub(super) struct UnitState {
    /// The unit that was opened last. It counts as open while the lab shows one of its lessons.
    last: Option<UnitProgress>,
    /// How often the unit's lesson list was requested. The list dialog opens whenever this count changes, so the count is
    /// not reset when another unit is opened.
    list_requests: u32,
}

struct UnitProgress {
    unit: Rc<LoadedUnit>,
    record: UnitRecord,
    /// Whether the embedding page stores the student's progress. If so, the progress is kept out of local storage, because
    /// several students may share one browser.
    is_hosted: bool,
}

/// What the page has to do after a request that concerns the unit. Lessons are numbered from 0.
pub(super) enum UnitEffect {
    Render,
    /// Opens this lesson with a new entry in the browser's history.
    Visit(usize),
    /// Opens this lesson in place of the one that is shown.
    Reopen(usize),
}

impl UnitState {
    /// Opens `unit`, or closes the open unit for `None`. Opening the same unit again keeps its progress.
    pub(super) fn open(&mut self, unit: Option<Rc<LoadedUnit>>) {
        let Some(unit) = unit else {
            return self.close();
        };
        if !self
            .last
            .as_ref()
            .is_some_and(|it| Rc::ptr_eq(&it.unit, &unit))
        {
            let fresh = || UnitRecord::read(&unit.course, "");
            self.last = Some(UnitProgress {
                record: unit.remembered().unwrap_or_else(fresh),
                unit,
                is_hosted: false,
            });
        }
    }

    pub(super) fn close(&mut self) {
        *self = Self::default();
    }

    pub(super) fn shown(&self, lab: &Lab) -> Option<InUnit> {
        let unit = Rc::clone(&self.last.as_ref()?.unit);
        let at = unit.course.position(lab.lesson()?)?;
        Some(InUnit { unit, at })
    }

    /// The unit's own record, if it has one and the lab shows one of its lessons.
    pub(super) fn record(&self, lab: &Lab) -> Option<UnitRecord> {
        self.shown(lab).filter(|shown| !shown.unit.is_recorded())?;
        Some(self.last.as_ref()?.record.clone())
    }

    /// A lesson of the unit, numbered from 0.
    pub(super) fn lesson(&self, at: usize) -> Option<Arc<Lesson>> {
        let part = self.last.as_ref()?.unit.course.parts.get(at)?;
        Some(Arc::clone(&part.lesson))
    }

    /// Whether a URL fragment refers to the open unit: the fragment either contains this unit or contains no lesson at all.
    pub(super) fn is_meant_by(&self, address: &Address) -> bool {
        let is_meant = |it: &UnitProgress| {
            !address.has(Key::Lesson) || address.fragment().ends_with(&it.unit.fragment)
        };
        self.last.as_ref().is_some_and(is_meant)
    }

    /// The index of the unit's lesson that `part=` in a URL fragment names, if it has that key.
    pub(super) fn part_named_by(&self, address: &Address) -> Option<usize> {
        let part = self.last.as_ref()?.unit.course.part_in(&address.fragment());
        part.filter(|_| address.has(Key::Part))
    }

    pub(super) const fn show_list(&mut self) {
        self.list_requests += 1;
    }

    /// Adds the student's latest progress to the unit's progress record, and saves the record.
    pub(super) fn note(&mut self, lab: &Lab) {
        let Some(UnitProgress {
            unit,
            record,
            is_hosted,
        }) = &mut self.last
        else {
            return;
        };
        if unit.is_recorded() || !record.note(&unit.course, lab) || *is_hosted {
            return;
        }
        // Another tab may have added to the record since it was read.
        if let Some(mut newest) = unit.remembered() {
            newest.note(&unit.course, lab);
            *record = newest;
        }
        unit.remember(record);
    }

    /// Handles a request that concerns the unit. Returns `None` for other requests, or if no unit is open.
    pub(super) fn handle(&mut self, request: StoryRequest, lab: &mut Lab) -> Option<UnitEffect> {
        let shown = self.shown(lab)?;
        Some(match request {
            StoryRequest::NextLesson if shown.next().is_some() => UnitEffect::Visit(shown.at + 1),
            StoryRequest::NextLesson | StoryRequest::UnitList => {
                self.show_list();
                UnitEffect::Render
            }
            StoryRequest::Part(at) if at == shown.at => UnitEffect::Reopen(at),
            StoryRequest::Part(at) => UnitEffect::Visit(at),
            StoryRequest::ClearAnswers => {
                let UnitProgress { unit, record, .. } = self.last.as_mut()?;
                *record = UnitRecord::read(&unit.course, "");
                match unit.built_in.filter(|_| unit.is_recorded()) {
                    Some(group) => progress::change(|progress| {
                        lessons_of(&bundled::library().cards(), group)
                            .for_each(|card| progress.start_again(&card.id));
                    }),
                    None => unit.remember(record),
                }
                lab.forget_answers();
                UnitEffect::Reopen(0)
            }
            _ => return None,
        })
    }

    /// Applies a request from the embedding page, which may carry the student's stored progress (`record`) and a lesson to
    /// show (`part`, numbered from 1). Returns the lesson to open, numbered from 0, or `None` if there is no unit or the
    /// request has neither.
    pub(super) fn follow_host(
        &mut self,
        record: Option<&str>,
        part: Option<usize>,
        lab: &mut Lab,
    ) -> Option<usize> {
        let last = self.last.as_mut()?;
        let at = part.map(|it| it.clamp(1, last.unit.course.parts.len()) - 1);
        let Some(record) = record else {
            return at;
        };
        (last.record, last.is_hosted) = (UnitRecord::read(&last.unit.course, record), true);
        lab.forget_answers();
        at.or(last.record.next()).or(Some(0))
    }

    pub(super) fn for_host(&self, lab: &Lab) -> Option<host::UnitStatus> {
        let last = self.last.as_ref()?;
        Some(host::UnitStatus {
            part: self.shown(lab)?.at + 1,
            score: last.record.score(),
            record: last.record.text(),
            is_hosted: last.is_hosted,
        })
    }

    pub(super) fn sheet(
        &self,
        lab: &Lab,
        progress: &Progress,
        on_story: &Callback<StoryRequest>,
    ) -> Html {
        let record = |last: &UnitProgress| {
            if last.unit.is_recorded() {
                progress.of_course(&last.unit.course)
            } else {
                last.record.clone()
            }
        };
        html! {
            if let Some(last) = &self.last {
                <UnitSheet
                    unit={Rc::clone(&last.unit)}
                    shown={self.shown(lab).map(|it| it.at)}
                    record={record(last)}
                    can_clear={!last.is_hosted}
                    calls={self.list_requests}
                    {on_story}
                />
            }
        }
    }
}
