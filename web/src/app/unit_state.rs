//! The open unit: which of its lessons is shown, and the reader's progress.

use std::rc::Rc;
use std::sync::Arc;

use yew::prelude::*;
use zablab_lab::Lab;
use zablab_lab::answers::{ReaderEvent, ReaderRecord, UnitAnswers};
use zablab_lab::course::UnitRecord;
use zablab_lab::lesson::Lesson;
use zablab_lab::navigation::{Address, Key};
use zablab_lab::progress::{Progress, RouteStep};
use zablab_view::Lang;

use crate::browser::host;
use crate::sources::lesson_source::{InUnit, LoadedUnit, bundled};
use crate::views::story::UnitSheet;
use crate::widgets::requests::StoryRequest;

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
    answers: UnitAnswers,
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
            self.last = Some(UnitProgress {
                answers: unit.answers(),
                unit,
            });
        }
    }

    pub(super) fn close(&mut self) {
        *self = Self::default();
    }

    /// A lecture plan skips lessons and crosses courses, so a lesson that the reader opens by
    /// itself must not lead on through that plan.
    pub(super) fn close_lecture(&mut self) {
        if self.last.as_ref().is_some_and(|it| it.unit.is_lecture()) {
            self.close();
        }
    }

    pub(super) fn shown(&self, lab: &Lab) -> Option<InUnit> {
        let unit = Rc::clone(&self.last.as_ref()?.unit);
        let at = unit.course.position(lab.lesson()?)?;
        Some(InUnit { unit, at })
    }

    /// The unit's own record, if it has one and the lab shows one of its lessons.
    pub(super) fn record(&self, lab: &Lab) -> Option<UnitRecord> {
        self.shown(lab).filter(|shown| !shown.unit.is_recorded())?;
        Some(self.last.as_ref()?.answers.record().clone())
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

    /// A built-in course has no answers of its own, except in a frame.
    fn scored(&mut self) -> Option<&mut UnitProgress> {
        self.last.as_mut().filter(|it| !it.unit.is_recorded())
    }

    pub(super) fn note(&mut self, lab: &Lab, event: ReaderEvent) {
        if let Some(UnitProgress { unit, answers }) = self.scored() {
            answers.note(&unit.course, lab, event);
        }
    }

    pub(super) fn ask_open_questions(&mut self, lab: &mut Lab) -> bool {
        (self.scored()).is_some_and(|it| it.answers.ask_open_questions(&it.unit.course, lab))
    }

    pub(super) fn refresh(&mut self) {
        if let Some(last) = self.scored() {
            last.answers.refresh();
        }
    }

    /// The name and the text of a file with the score, if the browser has not stored that.
    pub(super) fn unsaved_file(&self, lang: Lang) -> Option<(String, String)> {
        let last = self.last.as_ref().filter(|it| it.answers.is_unsaved())?;
        let (course, record) = (&last.unit.course, last.answers.record());
        let mut text = format!("{}\n\n", course.title.get(lang));
        for (part, score) in course.parts.iter().zip(record.scores()) {
            let title = part.title.get(lang);
            text += &format!("{}/{} {title}\n", score.right, score.questions);
        }
        Some(("score.txt".to_owned(), text))
    }

    /// Handles a request that concerns the unit. Returns `None` for other requests, or if no unit is open.
    pub(super) fn handle(
        &mut self,
        request: StoryRequest,
        lab: &mut Lab,
        reader: &mut ReaderRecord,
        is_progress: bool,
    ) -> Option<UnitEffect> {
        let shown = self.shown(lab)?;
        let next = match request {
            StoryRequest::NextLesson => shown.next(reader.progress()),
            StoryRequest::Part(at) => Some(at),
            _ => None,
        };
        // Choosing a later lesson is how a reader skips one.
        if let Some(at) = next.filter(|_| is_progress && shown.unit.is_route()) {
            reader.take_up(RouteStep::Lesson(at));
        }
        Some(match request {
            StoryRequest::NextLesson if let Some(at) = next => UnitEffect::Visit(at),
            StoryRequest::NextLesson | StoryRequest::UnitList => {
                self.show_list();
                UnitEffect::Render
            }
            StoryRequest::Part(at) if at == shown.at => UnitEffect::Reopen(at),
            StoryRequest::Part(at) => UnitEffect::Visit(at),
            StoryRequest::ClearAnswers => {
                let UnitProgress { unit, answers } = self.last.as_mut()?;
                match unit.built_in.filter(|_| unit.is_recorded()) {
                    Some(built_in) => {
                        let cards = bundled::library().cards();
                        let lessons = built_in.lessons(&cards);
                        reader.start_again(lessons.iter().map(|card| card.id.clone()).collect());
                    }
                    None => answers.start_again(),
                }
                if shown.unit.is_route() {
                    reader.forget_route();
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
        last.answers = UnitAnswers::hosted(&last.unit.course, record);
        lab.forget_answers();
        at.or(last.answers.record().next()).or(Some(0))
    }

    pub(super) fn for_host(&self, lab: &Lab) -> Option<host::UnitStatus> {
        let last = self.last.as_ref()?;
        Some(host::UnitStatus {
            part: self.shown(lab)?.at + 1,
            score: last.answers.record().score(),
            record: last.answers.record().text(),
            is_hosted: last.answers.is_hosted(),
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
                last.answers.record().clone()
            }
        };
        html! {
            if let Some(last) = &self.last {
                <UnitSheet
                    unit={Rc::clone(&last.unit)}
                    shown={self.shown(lab).map(|it| it.at)}
                    record={record(last)}
                    can_clear={!last.answers.is_hosted()}
                    calls={self.list_requests}
                    {on_story}
                />
            }
        }
    }
}
