//! Translates key presses into messages. The key bindings are in [`crate::views::help::shortcuts`].

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement, KeyboardEvent};
use yew::prelude::*;
use zablab_lab::navigation::Ui;
use zablab_lab::{
    Action, Command, CrashKind, Direction, Lab, MarkKind, ServerId, Tool, Transport, Unit,
};
use zablab_view::frame::Power;
use zablab_view::inspect::Operation;

use super::Msg;
use super::session::PageSession;
use super::story_state::open_answers;
use crate::browser::document::toggle_full_screen;
use crate::browser::focus::focus_on;
use crate::browser::listen::is_composing;
use crate::views::help::shortcuts::{self, Shortcut};
use crate::widgets::motion::is_still;
use crate::widgets::requests::StoryRequest;

/// Counts how often each dialog was requested by its keyboard shortcut. A dialog's component opens when it sees its count
/// grow.
#[derive(Default)]
pub(super) struct Keyboard {
    help_requests: u32,
    go_requests: u32,
}

impl Keyboard {
    pub(super) const fn help_requests(&self) -> u32 {
        self.help_requests
    }

    pub(super) const fn open_help(&mut self) {
        self.help_requests += 1;
    }

    /// Resets the count of help requests. Each view has its own Help component, which would open at once if it saw the
    /// count from the previous view.
    pub(super) const fn reset_help(&mut self) {
        self.help_requests = 0;
    }

    pub(super) const fn go_requests(&self) -> u32 {
        self.go_requests
    }

    pub(super) const fn open_go(&mut self) {
        self.go_requests += 1;
    }
}

pub(super) fn has_modifier(event: &KeyboardEvent) -> bool {
    event.ctrl_key() || event.meta_key() || event.alt_key()
}

/// Returns the shortcut for a key press, and prevents the key's default action unless it is Escape. Returns `None` if the key
/// is left to the browser, a form field or the embedding page.
pub(super) fn take_shortcut(event: &KeyboardEvent, session: &PageSession) -> Option<Shortcut> {
    let (ui, lab) = (session.place.ui, session.lab.borrow());
    let taken = event.default_prevented() || event.alt_key() || !session.place.keys;
    if taken || typing(event) && !drives_lecture(event) || !is_meant(event, &session.root) {
        return None;
    }
    let ctrl = event.ctrl_key() || event.meta_key();
    let shortcut = match shortcuts::shortcut(ui, &event.key(), event.shift_key(), ctrl)? {
        // Return without `prevent_default`, because the browser also needs Escape to close a dialog or to leave full screen.
        Shortcut::Leave => return Some(Shortcut::Leave),
        // F usually toggles the full screen, but it selects answer F if the open question has six or more answers.
        Shortcut::FullScreen if ui.view() == "story" && open_answers(&lab).len() > 5 => {
            Shortcut::Story(StoryRequest::Choose(5))
        }
        Shortcut::Story(StoryRequest::Choose(1))
            if ui == Ui::Present && open_answers(&lab).is_empty() =>
        {
            Shortcut::Story(StoryRequest::Blank)
        }
        other => other,
    };
    if (ui == Ui::Read || session.shows_figure()) && !shortcut.is_general() {
        return None;
    }
    if ui == Ui::Embed && is_past_an_end(shortcut, &lab) {
        give_keys_back();
        return None;
    }
    event.prevent_default();
    Some(shortcut)
}

/// Translates a shortcut into a message, or `None` if it needs none or does not apply now.
pub(super) fn message(shortcut: Shortcut, event: &KeyboardEvent, lab: &Lab, ui: Ui) -> Option<Msg> {
    let in_story = ui.view() == "story";
    Some(match shortcut {
        Shortcut::FullScreen => {
            toggle_full_screen();
            return None;
        }
        Shortcut::Filter => {
            focus_on("[data-kind='filter'][data-id='events']");
            return None;
        }
        Shortcut::Help => Msg::Help,
        Shortcut::Link => Msg::Link,
        Shortcut::Go => Msg::Go,
        Shortcut::Layout => Msg::NextLayout,
        Shortcut::Lang => Msg::Lang,
        Shortcut::Theme => Msg::Theme,
        Shortcut::Story(request) => Msg::Story(request),
        Shortcut::Chapter(number) if in_story => Msg::Story(StoryRequest::Chapter(number)),
        Shortcut::Crash if in_story && lab.limits_actions() && !has_power_buttons(lab) => {
            return None;
        }
        Shortcut::Crash | Shortcut::Restart | Shortcut::Freeze if lab.has_hands() => {
            Msg::Act(Action::Act {
                operation: Operation::Do(fault(shortcut, event, lab)?),
                watch: !is_still(),
            })
        }
        shortcut => {
            let transport = lab.transport();
            Msg::Act(
                action(shortcut, &transport)
                    .or_else(|| fault(shortcut, event, lab).map(Action::Perform))?,
            )
        }
    })
}

/// Whether the shortcut would go before the first chapter or past the last one.
fn is_past_an_end(shortcut: Shortcut, lab: &Lab) -> bool {
    let story = lab.story_view();
    match shortcut {
        Shortcut::Story(StoryRequest::Next | StoryRequest::Back | StoryRequest::Previous)
            if lab.experiment().is_some_and(|it| !it.is_chapters) =>
        {
            true
        }
        Shortcut::Story(StoryRequest::Next) => {
            !story.own
                && !story.has_open_question()
                && story.here
                && story.number == story.chapters.len()
        }
        Shortcut::Story(StoryRequest::Back | StoryRequest::Previous) => {
            !story.own && story.number <= 1 && !story.is_between_chapters()
        }
        _ => false,
    }
}

/// Translates a shortcut into the command that crashes, restarts, pauses or resumes the focused server. Returns `None` if it
/// does not apply in the server's state.
fn fault(shortcut: Shortcut, event: &KeyboardEvent, lab: &Lab) -> Option<Command> {
    let server = server_at(event)?;
    let frame = lab.frame();
    let row = frame.servers.iter().find(|row| row.id == server)?;
    Some(match shortcut {
        Shortcut::Crash if row.power.has_memory() => Command::Crash {
            server,
            kind: CrashKind::Power,
        },
        Shortcut::Restart if !row.power.has_memory() => Command::Restart(server),
        Shortcut::Freeze if row.power == Power::Paused => Command::Resume(server),
        Shortcut::Freeze if row.power == Power::Up => Command::Pause(server),
        _ => return None,
    })
}

/// Whether the key is meant for the app: the focus is inside its root element, or nowhere.
fn is_meant(event: &KeyboardEvent, root: &NodeRef) -> bool {
    let target: Option<Element> = event.target_dyn_into();
    let target = target.filter(|it| !matches!(&*it.tag_name(), "BODY" | "HTML"));
    target.is_none_or(|it| root.get().is_some_and(|root| root.contains(Some(&it))))
}

/// Removes the focus from the page's controls.
pub(super) fn release_focus() {
    let active = gloo_utils::document().active_element();
    if let Some(active) = active.and_then(|a| a.dyn_into::<HtmlElement>().ok()) {
        // It does not matter if this fails because the element is gone.
        let _ = active.blur();
    }
    give_keys_back();
}

/// Returns the keyboard focus to the host page, so that a slide deck around the frame gets the next key.
fn give_keys_back() {
    let window = gloo_utils::window();
    if let Ok(Some(host)) = window.parent() {
        // `focus` is also allowed on a cross-origin window.
        let _ = host.focus();
    }
}

fn has_power_buttons(lab: &Lab) -> bool {
    let buttons = lab.story_view().tool_buttons;
    buttons.iter().any(|it| it.tool == Tool::Power)
}

/// The server whose element received the key press.
fn server_at(event: &KeyboardEvent) -> Option<ServerId> {
    let target: Element = event.target_dyn_into()?;
    let row = target
        .closest("[data-kind='server'], [data-kind='target']")
        .ok()??;
    let id = row.get_attribute("data-id")?;
    id.strip_prefix('S')?.parse().ok().map(ServerId)
}

/// The playback action for a shortcut, or `None` if it has none or names a chapter that does not exist.
fn action(shortcut: Shortcut, transport: &Transport) -> Option<Action> {
    Some(match shortcut {
        Shortcut::Play if transport.playing => Action::Pause,
        Shortcut::Play => Action::Play,
        Shortcut::Step(direction) => Action::StepUnit(direction),
        Shortcut::Micro(direction) => Action::StepBy(Unit::Micro, direction),
        Shortcut::Notable(direction) => Action::StepBy(Unit::Notable, direction),
        Shortcut::Beat(direction) => Action::StepBy(Unit::Beat, direction),
        Shortcut::Start => Action::Seek(0),
        Shortcut::End => Action::Seek(transport.total),
        Shortcut::Speed(direction) => Action::SetSpeed(transport.speed.toward(direction)),
        Shortcut::Chapter(number) => {
            let marks = transport.marks.iter();
            let mut chapters = marks.filter(|mark| mark.kind == MarkKind::Beat);
            Action::Seek(chapters.nth(number - 1)?.step)
        }
        Shortcut::Unit => Action::SetUnit(transport.unit.next()),
        Shortcut::Bookmark => Action::Bookmark,
        Shortcut::NextBookmark => Action::StepBookmark(Direction::Forward),
        Shortcut::Undo => Action::Undo,
        Shortcut::Redo => Action::Redo,
        _ => return None,
    })
}

/// Whether the key is one that a lecture's footer names, and the focused control can do without
/// it. The focus stays where the speaker has last acted, which must not change what those keys do.
fn drives_lecture(event: &KeyboardEvent) -> bool {
    let target = event.target_dyn_into::<Element>();
    let is_in_lecture = |it: &Element| it.matches(".presents :not(dialog *, [role=dialog] *)");
    let Some(target) = target.filter(|it| is_in_lecture(it) == Ok(true)) else {
        return false;
    };
    let key = event.key();
    match target.dyn_ref::<HtmlInputElement>() {
        // No command begins with one of these.
        Some(field) if target.matches("[data-kind=console-line]") == Ok(true) => {
            let is_named = matches!(
                &*key,
                " " | "." | "k" | "K" | "ArrowLeft" | "ArrowRight" | "End" | "PageUp" | "PageDown"
            );
            is_named && field.value().is_empty() && !is_composing(event)
        }
        // A clicker may send arrows. They pass through an experiment's values, and then go on.
        Some(slider) if target.matches("[data-kind=experiment]") == Ok(true) => {
            key == "ArrowRight" && slider.value() == slider.max()
                || key == "ArrowLeft" && slider.value() == "0"
        }
        // Enter still presses a button.
        _ => key == " " && matches!(&*target.tag_name(), "BUTTON" | "A" | "SUMMARY"),
    }
}

/// Whether the focused form field or button handles this key itself.
fn typing(event: &KeyboardEvent) -> bool {
    let Some(target) = event.target_dyn_into::<Element>() else {
        return false;
    };
    let key = event.key();
    match target.tag_name().as_str() {
        "TEXTAREA" | "SELECT" => true,
        "INPUT" => match target.get_attribute("type").as_deref() {
            // A slider handles these keys itself. All others are shortcuts of the page.
            Some("range") => key.starts_with("Arrow") || key == "Home" || key == "End",
            Some("checkbox" | "radio") => key == " " || key.starts_with("Arrow"),
            _ => true,
        },
        "BUTTON" | "A" | "SUMMARY" => matches!(key.as_str(), " " | "Enter"),
        _ => false,
    }
}
