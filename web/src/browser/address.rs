//! Reads the address bar. Only [`super::history`] writes it.

use zablab_lab::Library;
use zablab_lab::navigation::{Address, Complaint, Embedding, UrlSettings};
use zablab_view::Lang;

use super::{document, host, storage};

thread_local! {
    static SAVED: Address = Address::parse(&document::meta("zablab").unwrap_or_default());
}

pub(crate) fn embedding() -> Embedding {
    Embedding {
        is_framed: host::window().is_some(),
        saved: SAVED.with(Address::clone),
    }
}

pub(crate) fn in_bar() -> Address {
    Address::parse(&gloo_utils::window().location().href().unwrap_or_default())
}

/// In a page that was saved as one file, this includes what the file was saved with.
pub(crate) fn current() -> Address {
    SAVED.with(|saved| in_bar().or_saved(saved))
}

/// Each link in the page asks for this, so it avoids the fragment, which can have a megabyte.
pub(crate) fn query() -> Address {
    let search = gloo_utils::window().location().search().unwrap_or_default();
    match search.is_empty() {
        true => SAVED.with(Address::query),
        false => Address::parse(&search),
    }
}

/// Makes a link that can be copied elsewhere.
pub(crate) fn absolute(keys: Address) -> String {
    keys.on_page(in_bar().page()).to_string()
}

pub(crate) fn settings(address: &Address, library: &Library) -> (UrlSettings, Vec<Complaint>) {
    let system = gloo_utils::window().navigator().language();
    let system = system
        .and_then(|tag| Lang::from_tag(&tag))
        .unwrap_or_default();
    UrlSettings::read(address, library, &storage::remembered, system)
}
