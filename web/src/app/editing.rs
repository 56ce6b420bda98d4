//! The state of the page while the lesson editor is open. The view that plays lessons then serves as the editor's
//! preview.

use std::rc::Rc;

use web_sys::File;
use yew::prelude::*;
use zablab_lab::Lab;
use zablab_lab::editor::PreviewBlock;
use zablab_lab::navigation::Ui;
use zablab_view::Lang;

use super::screen::RenderState;
use super::session::{PageSession, WindowSize};
use crate::browser::focus::focus_on;
use crate::browser::host;
use crate::teaching::editor::storage::{self, Stored};
use crate::teaching::editor::{self, Editor};
use crate::views::story::SizeClass;
use crate::widgets::context::PageContext;
use crate::widgets::progress::in_next_frame;
use crate::widgets::requests::{EditorOpener, EditorRequest, Start};

#[derive(Default)]
pub(super) struct Editing {
    /// The draft that the editor was opened with, or `None` while it is closed.
    first: Option<Rc<Stored>>,
    /// The language of the preview, if the author has chosen one.
    lang: Option<Lang>,
    /// What the preview opens as soon as the draft's script has run.
    awaited: Option<PreviewBlock>,
    dropped: Rc<Vec<(String, File)>>,
}

/// What the page has to do after a request to or from the editor.
pub(super) enum EditorEffect {
    Open(Stored),
    /// The edited draft was passed to the simulator for the preview. If `at_once` is true, its script is run before the next
    /// render.
    Previewed {
        at_once: bool,
    },
}

impl Editing {
    /// The properties for the buttons that open the editor, or `None` if there are no such buttons. An embedded page has
    /// none, because the embedding site chooses the lesson and may be scoring the answers.
    pub(super) fn entry(lab: &Lab, ui: Ui, ask: &Callback<EditorRequest>) -> Option<EditorOpener> {
        let is_own_page = matches!(ui, Ui::Story | Ui::Read | Ui::Full) && host::window().is_none();
        is_own_page.then(|| EditorOpener {
            ask: ask.clone(),
            is_copy: lab.files_to_copy().is_some(),
        })
    }

    pub(super) fn draft_before_reload() -> Option<Stored> {
        storage::open_before_reload().filter(|_| host::window().is_none())
    }

    pub(super) const fn is_open(&self) -> bool {
        self.first.is_some()
    }

    pub(super) fn open(&mut self, draft: Stored) {
        (self.first, self.lang) = (Some(Rc::new(draft)), None);
    }

    pub(super) fn take(&mut self, dropped: Vec<(String, File)>) {
        self.dropped = Rc::new(dropped);
    }

    /// Closes the editor. The draft stays in the browser's storage, and the page keeps showing the drafted lesson.
    pub(super) fn close(&mut self) {
        if self.first.take().is_some() {
            storage::note_open(None);
        }
    }

    pub(super) fn handle(
        &mut self,
        request: EditorRequest,
        session: &mut PageSession,
    ) -> Option<EditorEffect> {
        match request {
            EditorRequest::Open(start) => {
                let (lab, lang) = (session.lab.borrow(), session.place.lang);
                let draft = match start {
                    Start::Shown => Some(match lab.files_to_copy().and(lab.lesson()) {
                        Some(lesson) => Stored::copy_of(lesson),
                        None => Stored::new_lesson(&lab.as_lesson(lang)),
                    }),
                    Start::LastDraft => storage::all().into_iter().next(),
                    Start::Example => None,
                };
                let example = || Stored::new_lesson(&editor::example(lang));
                Some(EditorEffect::Open(draft.unwrap_or_else(example)))
            }
            EditorRequest::OpenFiles(files) => Some(EditorEffect::Open(Stored::new_lesson(&files))),
            EditorRequest::Preview { .. } if !self.is_open() => None,
            EditorRequest::Preview {
                lesson,
                moment,
                block,
                lang,
                at_once,
            } => {
                (self.lang, self.awaited) = (lang, block);
                session.change(|lab| lab.preview(&lesson, &moment));
                Some(EditorEffect::Previewed { at_once })
            }
            EditorRequest::Close => {
                self.close();
                in_next_frame(|| {
                    focus_on("[data-kind=tool]:is([data-id=edit], [data-id=gallery])")
                });
                None
            }
        }
    }

    /// Called before a render.
    pub(super) fn show_block(&mut self, session: &mut PageSession) {
        let is_ready = session.lab.borrow().working().is_none();
        if let Some(block) = self
            .awaited
            .take_if(|_| is_ready)
            .filter(|_| self.is_open())
        {
            session.change(|lab| lab.preview_block(block));
        }
    }

    /// The size class and the language of the lesson preview, or `None` while the editor is closed.
    pub(super) fn preview_looks(&self, room: &WindowSize, lang: Lang) -> Option<(SizeClass, Lang)> {
        let size = match SizeClass::of(room.width, room.height) {
            SizeClass::Phone => SizeClass::Phone,
            _ => SizeClass::Frame,
        };
        self.is_open().then(|| (size, self.lang.unwrap_or(lang)))
    }

    /// Places the rendered lesson inside the editor as its preview. Returns it unchanged while the editor is closed.
    pub(super) fn around(&self, screen: &RenderState, story: Html) -> Html {
        let Some(first) = &self.first else {
            return story;
        };
        let RenderState {
            session,
            context,
            callbacks,
            ..
        } = *screen;
        let lang = self.lang.unwrap_or(context.lang);
        let story = html! {
            <ContextProvider<PageContext> context={PageContext { lang, ..context.clone() }}>
                { story }
            </ContextProvider<PageContext>>
        };
        html! {
            <Editor
                first={Rc::clone(first)}
                dropped={Rc::clone(&self.dropped)}
                lab={session.handle(Lab::version)}
                shared={session.handle(|_| ())}
                {story}
                lang={context.lang}
                ask={&callbacks.editor}
                on_lang={&callbacks.lang}
                on_theme={&callbacks.theme}
            />
        }
    }
}
