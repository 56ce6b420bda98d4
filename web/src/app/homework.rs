//! The page's homework state. A homework link restricts the page to one student's work, and dropping hand-ins (the
//! files that students submit) opens the teacher's grading table.

use std::rc::Rc;

use web_sys::File;
use yew::prelude::*;
use zablab_lab::Lab;
use zablab_lab::answers::ReaderEvent;
use zablab_view::Lang;

use super::screen::RenderState;
use super::session::PageSession;
use crate::browser::focus::focus_on;
use crate::teaching::homework::{Assigned, Bar, Grading, HomeworkRequest, NameForm};
use crate::widgets::progress::in_next_frame;
use crate::widgets::requests::StoryRequest;

#[derive(Default)]
pub(super) struct HomeworkState {
    assigned: Option<Assigned>,
    /// The student submissions that the teacher dropped last, or `None` while the grading table is closed.
    hand_ins: Option<Rc<Vec<(String, File)>>>,
}

/// What the root component has to do after a request from the homework's UI.
pub(super) enum HomeworkEffect {
    /// Opens a part of the homework by index. Part 0 is the lesson, and the later parts are practice questions.
    OpenPart(usize),
    Pause,
}

impl HomeworkState {
    pub(super) const fn assigned(&self) -> Option<&Assigned> {
        self.assigned.as_ref()
    }

    pub(super) const fn is_open(&self) -> bool {
        self.assigned.is_some()
    }

    /// Whether the table of hand-ins is open. Every dropped file then counts as a hand-in.
    pub(super) const fn is_grading(&self) -> bool {
        self.hand_ins.is_some()
    }

    pub(super) fn open(&mut self, assigned: Assigned) {
        self.assigned = Some(assigned);
    }

    pub(super) fn close(&mut self) {
        self.assigned = None;
    }

    pub(super) fn note(&mut self, lab: &Lab, event: ReaderEvent) {
        if let Some(assigned) = &mut self.assigned {
            assigned.note(lab, event);
        }
    }

    pub(super) fn note_stored(&mut self, is_stored: bool) {
        if let Some(assigned) = &mut self.assigned {
            assigned.note_stored(is_stored);
        }
    }

    pub(super) fn handle(
        &mut self,
        request: HomeworkRequest,
        lang: Lang,
    ) -> Option<HomeworkEffect> {
        // A hand-in must also hold what the student has done in another tab.
        self.assigned.iter_mut().for_each(Assigned::refresh);
        match (request, &mut self.assigned) {
            (HomeworkRequest::Grade(files), _) => self.hand_ins = Some(Rc::new(files)),
            (HomeworkRequest::EndGrading, _) => self.hand_ins = None,
            (HomeworkRequest::Begin(name), Some(assigned)) => {
                assigned.begin(&name, None);
                in_next_frame(|| focus_on("[data-kind=next]"));
                return Some(HomeworkEffect::OpenPart(0));
            }
            (HomeworkRequest::OtherName, Some(assigned)) => {
                assigned.ask_for_name();
                return Some(HomeworkEffect::Pause);
            }
            (HomeworkRequest::Part(part), Some(_)) => return Some(HomeworkEffect::OpenPart(part)),
            (HomeworkRequest::HandIn, Some(assigned)) => assigned.ask_to_hand_in(lang),
            (HomeworkRequest::HandInAnyway, Some(assigned)) => {
                assigned.hand_in(lang);
                // The pressed button disappears, and the focus must stay in the dialog.
                focus_on("[data-kind=sheet-close][data-id=receipt]");
            }
            (HomeworkRequest::SaveFile, Some(assigned)) => assigned.save_file(lang),
            (_, None) => {}
        }
        None
    }

    /// Starts the homework with the student's name and saved work that the host page has sent. Returns false if there is no
    /// open homework or no name.
    pub(super) fn begin_hosted(&mut self, student: Option<&str>, record: Option<&str>) -> bool {
        let Some((assigned, student)) = self.assigned.as_mut().zip(student) else {
            return false;
        };
        assigned.begin(student, Some(record.unwrap_or_default()));
        true
    }

    /// Lets an open homework handle or block a request from the story view. Returns true if the caller must not process the
    /// request any further.
    pub(super) fn intercepts(
        &self,
        request: StoryRequest,
        lab: &Lab,
        ask: &Callback<HomeworkRequest>,
    ) -> bool {
        let Some(assigned) = self.assigned() else {
            return false;
        };
        match (request, assigned.work()) {
            (StoryRequest::NextLesson, Some(work)) => {
                ask.emit(
                    work.next_part(lab)
                        .map_or(HomeworkRequest::HandIn, HomeworkRequest::Part),
                );
            }
            (StoryRequest::View(_) | StoryRequest::AllLessons, _) | (_, None) => {}
            _ => return false,
        }
        true
    }

    /// Opens one part of the homework: the lesson or a practice question. Returns false until the student has entered a name.
    pub(super) fn open_part(
        &self,
        part: usize,
        chapter: Option<&str>,
        session: &mut PageSession,
    ) -> bool {
        let Some(work) = self.assigned().and_then(Assigned::work) else {
            return false;
        };
        session.change(|lab| work.open(part, chapter, lab));
        true
    }

    pub(super) fn bar(&self, screen: &RenderState) -> Option<Html> {
        let (assigned, callbacks) = (self.assigned()?, screen.callbacks);
        let work = assigned.work().cloned();
        let part = work
            .as_ref()
            .and_then(|it| it.part_in(screen.lab))
            .unwrap_or(0);
        Some(html! {
            <Bar
                {work}
                {part}
                storage={assigned.storage()}
                receipt={assigned.receipt()}
                ask={&callbacks.homework}
                on_lang={&callbacks.lang}
                on_theme={&callbacks.theme}
            />
        })
    }

    /// The form that replaces the whole page until the student has entered a name.
    pub(super) fn name_form(&self, screen: &RenderState) -> Option<Html> {
        let assigned = self.assigned().filter(|it| it.work().is_none())?;
        Some(html! {
            <div class="app storied" ref={screen.session.root.clone()}>
                { self.bar(screen) }
                <NameForm
                    homework={Rc::clone(assigned.homework())}
                    typed={assigned.typed().clone()}
                    ask={&screen.callbacks.homework}
                />
            </div>
        })
    }

    pub(super) fn grading(&self, screen: &RenderState) -> Html {
        let assigned = self.assigned().map(|it| Rc::clone(it.homework()));
        html! {
            if let Some(files) = self.hand_ins.clone() {
                <Grading
                    {files}
                    {assigned}
                    lesson={screen.lab.lesson().cloned()}
                    lang={screen.context.lang}
                    take={&screen.callbacks.take}
                    ask={&screen.callbacks.homework}
                />
            }
        }
    }
}
