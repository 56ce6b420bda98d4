//! The context shared by all components: the language, the layout and the callbacks for actions.

use std::rc::Rc;

use yew::prelude::*;
use zablab_lab::navigation::Ui;
use zablab_lab::progress::Progress;
use zablab_lab::{Action, ServerId};
use zablab_view::{Lang, Target};

use crate::base::words::Word;
use crate::sources::upload::Picked;
use crate::widgets::destination::Destination;
use crate::widgets::lesson_context::LessonContext;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Layout {
    /// For windows of at least 1280 by 640 pixels, except with `ui=embed` or `ui=min`: all parts of the full view are
    /// visible at once.
    Widescreen,
    /// For all other cases in which the window is at least 640 pixels wide, whether or not the page is embedded: the server
    /// table, and one panel at a time.
    Embed,
    /// For windows narrower than 640 pixels: a single column.
    Phone,
}

impl Layout {
    /// The layout for a window of this size.
    pub(crate) fn of(width: u32, height: u32, ui: Ui) -> Self {
        match (width, height) {
            (1280.., 640..) if matches!(ui, Ui::Full | Ui::Story | Ui::Read | Ui::Present) => {
                Self::Widescreen
            }
            (640.., _) => Self::Embed,
            _ => Self::Phone,
        }
    }

    /// The CSS class that the page's root element gets in this layout.
    pub(crate) const fn class(self) -> &'static str {
        match self {
            Self::Widescreen => "widescreen",
            Self::Embed => "embed",
            Self::Phone => "phone",
        }
    }
}

#[derive(Clone, PartialEq)]
pub(crate) struct PageContext {
    pub(crate) lang: Lang,
    pub(crate) layout: Layout,
    /// The view that is shown.
    pub(crate) ui: Ui,
    /// Width of the window, in pixels.
    pub(crate) width: u32,
    /// Whether the reader prefers reduced motion.
    pub(crate) still: bool,
    /// Whether the lesson is waiting for the answer to a question. Until then, no component may reveal how the run ends.
    pub(crate) asks: bool,
    pub(crate) progress: Rc<Progress>,
    /// The entry point to the editor, if the page offers one.
    pub(crate) editor: Option<crate::widgets::requests::EditorOpener>,
    /// Sends an action to the simulator.
    pub(crate) act: Callback<Action>,
    /// Navigates to the lesson list or to one of its entries.
    pub(crate) go: Callback<Destination>,
    /// The server that actions apply to.
    pub(crate) selected: ServerId,
    /// Selects another server.
    pub(crate) select: Callback<ServerId>,
    /// The object shown in the inspector.
    pub(crate) inspected: Option<Target>,
    /// Opens the inspector on an item such as a server or a message, or closes it for `None`.
    pub(crate) inspect: Callback<Option<Target>>,
    /// Opens these files as a lesson.
    pub(crate) take_lesson: Callback<Picked>,
    /// Grades these files as hand-ins.
    pub(crate) grade: Callback<Picked>,
    /// Facts about the lesson that is shown: its language, its file's URL, and the unit that it belongs to.
    pub(crate) lesson: LessonContext,
}

impl PageContext {
    pub(crate) fn word(&self, word: Word) -> &'static str {
        word.get(self.lang)
    }

    /// A callback for a drop-down list. It maps the selected value to an action with `action_for`, and dispatches that
    /// action.
    pub(crate) fn pick(
        &self,
        action_for: impl Fn(&str) -> Option<Action> + 'static,
    ) -> Callback<String> {
        callback!([self.act], move |value: String| {
            if let Some(action) = action_for(&value) {
                act.emit(action);
            }
        })
    }

    /// A callback that dispatches `action` to the lab.
    pub(crate) fn ask<E: 'static>(&self, action: Action) -> Callback<E> {
        self.act.reform(move |_: E| action.clone())
    }

    /// A callback that navigates to the lesson list or to one of its entries.
    pub(crate) fn visit<E: 'static>(&self, destination: Destination) -> Callback<E> {
        self.go.reform(move |_: E| destination.clone())
    }

    /// A callback that seeks to just after `step`, and opens the inspector on `target`.
    pub(crate) fn go_and_look(&self, step: u64, target: Target) -> Callback<MouseEvent> {
        callback!([self.act, self.inspect], move |_| {
            act.emit(Action::Seek(step + 1));
            inspect.emit(Some(target.clone()));
        })
    }

    /// Returns whether `target` is being inspected, and a callback that inspects it.
    pub(crate) fn closely(&self, target: Target) -> (bool, Callback<MouseEvent>) {
        let looked = self.inspected.as_ref() == Some(&target);
        (looked, self.look_at(target))
    }

    /// A callback that inspects `target`.
    pub(crate) fn look_at(&self, target: Target) -> Callback<MouseEvent> {
        self.inspect.reform(move |_| Some(target.clone()))
    }
}

/// Returns the context, which every component below the root has.
#[hook]
pub(crate) fn use_page_context() -> PageContext {
    use_context::<PageContext>().expect("App provides the context to every component")
}

/// A callback that toggles a boolean state.
pub(crate) fn toggle<E: 'static>(state: &UseStateHandle<bool>) -> Callback<E> {
    callback!([state], move |_| state.set(!*state))
}

/// A callback that sets a state to `value`.
pub(crate) fn set_to<T: Clone + 'static, E: 'static>(
    state: &UseStateHandle<T>,
    value: T,
) -> Callback<E> {
    callback!([state], move |_| state.set(value.clone()))
}

/// Width and height of the window, in pixels of the layout.
pub(crate) fn window_size() -> (u32, u32) {
    let window = gloo_utils::window();
    let pixels = |value: Result<wasm_bindgen::JsValue, _>| {
        let number = value.ok().and_then(|v| v.as_f64()).unwrap_or(1_000.0);
        crate::browser::projector::own(number) as u32
    };
    (pixels(window.inner_width()), pixels(window.inner_height()))
}
