//! Links that carry a run, and the clipboard.
//!
//! A scenario as it comes needs no more than its id and a step. A run that was edited goes into the
//! link whole, as long as the link stays short enough for every program that passes links on.

use wasm_bindgen_futures::JsFuture;
use zablab_lab::{Action, LINK_MAX, Lab, Shared};
use zablab_view::Lang;

use crate::place;

/// A link to the moment shown; the length it would have, when that is too long.
pub(crate) fn link(lab: &Lab, lang: Lang) -> Result<String, usize> {
    let wanted = Wanted {
        lang: Some(lang),
        ..Wanted::default()
    };
    let link = address(lab, wanted);
    if lab.saved().is_some() && link.len() > LINK_MAX {
        return Err(link.len());
    }
    Ok(link)
}

/// Which address is wanted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Wanted {
    /// From the beginning, not from the moment shown.
    pub(crate) begin: bool,
    /// In this language, or in the reader's.
    pub(crate) lang: Option<Lang>,
    /// For a frame in another page.
    pub(crate) embed: bool,
}

/// An address of what is shown. A run that was edited goes along whole, from wherever it is to start. None can carry the
/// disks with which a run began: then it is empty.
pub(crate) fn address(lab: &Lab, wanted: Wanted) -> String {
    if lab.has_disks() {
        return String::new();
    }
    let hash = match lab.saved() {
        _ if wanted.begin => lab.fragment_from_beginning(),
        Some(_) => lab.shared().fragment(),
        None => place::moment(&lab.anchor()),
    };
    // What stands beside the run belongs to it: an address names both.
    let beside = match lab.compares() {
        Some(true) => "&beside=on",
        _ => "",
    };
    let scenario = lab.scenario().map(|id| id + beside);
    place::link(scenario.as_deref(), wanted.lang, wanted.embed, &hash)
}

/// What shows the run that the address carries, if it carries one; an error when that cannot be read.
pub(crate) fn carried(scenario: Option<String>) -> Option<Result<Action, ()>> {
    let hash = place::hash();
    Some(Shared::action(&hash, scenario)?.map_err(|_| ()))
}

/// Puts a text onto the clipboard.
///
/// # Errors
/// Where there is none, as on a page without https, or where a frame may not use it.
pub(crate) async fn copy(text: &str) -> Result<(), ()> {
    let clipboard = gloo_utils::window().navigator().clipboard();
    if clipboard.is_undefined() {
        return Err(());
    }
    let written = JsFuture::from(clipboard.write_text(text)).await;
    written.map(|_| ()).map_err(|_| ())
}
