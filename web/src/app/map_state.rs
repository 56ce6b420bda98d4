//! Keeps the URL and the keyboard in step with the failure map.

use zablab_lab::Lab;
use zablab_lab::map::{CHAPTERS_MAP, MapAction};

use super::StoryRequest;
use crate::browser::focus::focus_on;
use crate::browser::place::{self, Ui};
use crate::motion::is_still;

#[derive(Default)]
pub(super) struct MapState {
    /// A URL fragment that names a map, until the run that it also names has been loaded. The flag is set for a chapter's map.
    awaited: Option<(String, bool)>,
    /// The map's part of the URL.
    written: Option<String>,
    was_shown: bool,
}

impl MapState {
    /// This must precede whatever opens the URL's run, because that rewrites the URL.
    pub(super) fn read_address(&mut self) {
        self.awaited = place::named_map().map(|it| (place::hash(), it == CHAPTERS_MAP));
    }

    /// The action that shows the URL's map, once the lab is ready for it. A link opens no map that the menu would not offer.
    pub(super) fn take_awaited(&mut self, lab: &Lab, is_offered: bool) -> Option<MapAction> {
        let (fragment, is_chapters) = self.awaited.take_if(|_| lab.working().is_none())?;
        (is_offered || is_chapters).then(|| MapAction::Follow {
            fragment,
            watch: !is_still(),
        })
    }

    /// Returns true if the URL has to be written again.
    pub(super) fn note_address(&mut self, lab: &Lab) -> bool {
        std::mem::replace(&mut self.written, lab.map_fragment()) != self.written
    }

    /// Called after a render. If the focus has disappeared with a control of the map, it goes to the grid or the main button.
    pub(super) fn drawn(&mut self, lab: &Lab) {
        let was_shown = std::mem::replace(&mut self.was_shown, has_page(lab));
        let document = gloo_utils::document();
        if (was_shown || self.was_shown)
            && document.has_focus() == Ok(true)
            && document
                .active_element()
                .is_none_or(|it| it.tag_name() == "BODY")
        {
            focus_on("[role=grid], [data-kind=next]");
        }
    }
}

/// Whether a map has the whole page.
pub(super) fn has_page(lab: &Lab) -> bool {
    lab.map().is_some_and(|it| !it.is_chapters)
}

/// What the keys and buttons of the story do on a map, or in one of its runs. A clicker thus gets to a run and back.
pub(super) fn action_for(request: StoryRequest, lab: &Lab, ui: Ui) -> Option<MapAction> {
    let is_watched = ui.view() == "story" && lab.map_behind().is_some();
    let is_presented = ui == Ui::Present && has_page(lab);
    match request {
        StoryRequest::Map if is_watched => Some(MapAction::Back),
        StoryRequest::Map => Some(MapAction::Open(None)),
        StoryRequest::Next if is_presented => Some(MapAction::Watch { watch: !is_still() }),
        StoryRequest::Back | StoryRequest::Previous if is_presented => Some(MapAction::Close),
        _ => None,
    }
}
