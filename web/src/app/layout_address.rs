//! Keeps the reader's choice of the stage's layout in the URL.

use zablab_lab::{Action, Lab};
use zablab_view::stage::StageLayout;

use crate::browser::place;

pub(super) struct LayoutAddress {
    in_address: Option<StageLayout>,
    /// Opening a lesson resets the choice, so the one in the URL waits until the lesson is loaded.
    is_awaited: bool,
}

impl LayoutAddress {
    pub(super) fn read() -> Self {
        Self {
            in_address: place::named_layout(),
            is_awaited: true,
        }
    }

    pub(super) fn follow(&mut self, lab: &mut Lab) {
        if self.is_awaited && lab.working().is_some() {
            return;
        }
        let is_awaited = std::mem::take(&mut self.is_awaited);
        if let Some(layout) = self.in_address.filter(|_| is_awaited) {
            lab.dispatch(Action::Layout(layout));
        }
        if self.in_address != lab.chosen_layout() {
            self.in_address = lab.chosen_layout();
            place::set_value("layout", self.in_address.map(StageLayout::word));
        }
    }
}
