//! The keys of a console's field.
//!
//! The `<input>` is uncontrolled: its text lives in the DOM, not in Yew state. Tab completes the command. On an empty line, or
//! right after Escape, Tab moves the focus as usual.

use web_sys::HtmlInputElement;
use yew::prelude::*;
use zablab_lab::{ClientConsole, ClientId, ConsoleView};

use crate::base::lab_handle::LabHandle;
use crate::browser::focus::focus;
use crate::browser::listen::{is_composing, pasted_text};

/// The keyboard state of the input field.
#[derive(Default)]
pub(super) struct Keys {
    /// Which command of the history the field shows: 1 is the newest, 2 the one before it, and 0 none.
    back: usize,
    /// Escape was pressed last, so the next Tab moves the focus.
    leaves: bool,
}

/// The result of a key press.
pub(super) enum Pressed {
    /// The key is left to the browser.
    Nothing,
    Done,
    Offered(Vec<String>),
    Entered(String),
}

impl Keys {
    pub(super) fn press(
        &mut self,
        event: &KeyboardEvent,
        console: &ClientConsole,
        lab: &LabHandle<u64>,
    ) -> Pressed {
        let (key, input) = (event.key(), &event.target_unchecked_into());
        let leaves = std::mem::replace(&mut self.leaves, key == "Escape");
        // During composition, the keys belong to the input method.
        if is_composing(event) {
            return Pressed::Nothing;
        }
        match key.as_str() {
            "Enter" => {
                self.back = 0;
                Pressed::Entered(take_line(input))
            }
            "ArrowUp" => self.recall(self.back + 1, input, &console.view),
            "ArrowDown" => self.recall(self.back.saturating_sub(1), input, &console.view),
            "Tab" if !leaves && !event.shift_key() => complete(input, console.id, lab),
            "Escape" => Pressed::Done,
            _ => Pressed::Nothing,
        }
    }

    fn recall(&mut self, back: usize, input: &HtmlInputElement, view: &ConsoleView) -> Pressed {
        self.back = back.min(view.history.len());
        let found = view.history.iter().rev().nth(self.back.wrapping_sub(1));
        put(input, found.map_or("", String::as_str));
        Pressed::Done
    }
}

/// Completes the text before the cursor. If that text is blank, the Tab key is left to the browser, which moves the focus.
pub(super) fn complete(
    input: &HtmlInputElement,
    client: ClientId,
    lab: &LabHandle<u64>,
) -> Pressed {
    let (before, after) = around_cursor(input);
    if before.trim().is_empty() {
        return Pressed::Nothing;
    }
    let found = lab.ask(|lab| lab.complete_at(client, &before));
    input.set_value(&format!("{}{after}", found.before));
    let end = u32::try_from(found.before.encode_utf16().count()).unwrap_or(0);
    // This cannot fail for a text field.
    let _ = input.set_selection_range(end, end);
    Pressed::Offered(found.offered)
}

/// Clears the field and returns its text.
pub(super) fn take_line(input: &HtmlInputElement) -> String {
    let line = input.value();
    put(input, "");
    line
}

/// Replaces the field's text and focuses it.
pub(super) fn put(input: &HtmlInputElement, line: &str) {
    input.set_value(line);
    focus(Some(input.clone().into()));
}

/// The field's text before and after its selection.
fn around_cursor(input: &HtmlInputElement) -> (String, String) {
    let line: Vec<u16> = input.value().encode_utf16().collect();
    let [start, end] = [input.selection_start(), input.selection_end()].map(|at| {
        at.ok()
            .flatten()
            .map_or(line.len(), |at| line.len().min(at as usize))
    });
    (
        String::from_utf16_lossy(&line[..start]),
        String::from_utf16_lossy(&line[end..]),
    )
}

/// Takes pasted text of several lines, which the field would join into one. A single line is left to the browser.
pub(super) fn take_pasted(event: &Event) -> Option<String> {
    let text = pasted_text(event)?;
    text.trim().find(['\n', '\r'])?;
    event.prevent_default();
    let input = event.target_unchecked_into();
    let (before, after) = around_cursor(&input);
    put(&input, "");
    Some(before + &text + &after)
}
