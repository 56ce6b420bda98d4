//! Keeps the URL and the keyboard in step with the failure map.

use zablab_lab::map::{CHAPTERS_MAP, MapAction};
use zablab_lab::navigation::{Address, Key};
use zablab_lab::{Activity, Lab};

use crate::browser::focus::focus_on;
use crate::widgets::motion::is_still;
use crate::widgets::progress::in_next_frame;

#[derive(Default)]
pub(super) struct MapState {
    /// A URL fragment that names a map, until the run that it also names has been loaded. The flag is set for a chapter's map.
    awaited: Option<(String, bool)>,
    was_shown: bool,
    watched_experiment: bool,
}

impl MapState {
    pub(super) fn read_address(&mut self, address: &Address) {
        self.awaited = address
            .get(Key::Map)
            .map(|map| (address.fragment(), map == CHAPTERS_MAP));
    }

    /// The action that shows the URL's map, once the lab is ready for it. A link opens no map that the menu would not offer.
    pub(super) fn take_awaited(&mut self, lab: &Lab, is_offered: bool) -> Option<MapAction> {
        let (fragment, is_chapters) = self.awaited.take_if(|_| lab.working().is_none())?;
        (is_offered || is_chapters).then(|| MapAction::Follow {
            fragment,
            watch: !is_still(),
        })
    }

    /// Called after a render. If the focus has disappeared with a control of the map, it goes to the grid or the main button.
    pub(super) fn drawn(&mut self, lab: &Lab) {
        let is_shown = matches!(lab.activity(), Activity::Map(_));
        let was_shown = std::mem::replace(&mut self.was_shown, is_shown);
        let watches = lab.experiment_behind().is_some();
        let has_switched = std::mem::replace(&mut self.watched_experiment, watches) != watches;
        let document = gloo_utils::document();
        if has_switched && !watches && document.has_focus() == Ok(true) {
            // The plot has to measure its box first. In a lecture, the keys are the clicker's.
            in_next_frame(|| focus_on(".app:not(.presents) [data-kind=experiment][data-id=value]"));
        }
        if (was_shown || self.was_shown || has_switched)
            && document.has_focus() == Ok(true)
            && document
                .active_element()
                .is_none_or(|it| it.tag_name() == "BODY")
        {
            focus_on("[role=grid], [data-kind=next]");
        }
    }
}
