//! Helpers that help Yew diff lists efficiently.
//!
//! Yew matches children without keys from their *end*, and `{ for … }` merges its items with their siblings. So appending
//! an item, or adding or removing a sibling, would render all earlier items again. Wrapping the items in a list node of
//! their own, with a key for each item, avoids that.

use yew::prelude::*;
use yew::virtual_dom::Key;

/// Wraps items in a list node of their own, and gives each item its key. The keys must be unique.
pub(crate) fn keyed<K: Into<Key>>(items: impl Iterator<Item = (K, Html)>) -> Html {
    items
        .map(|(key, item)| html! { <key={key}>{ item }</> })
        .collect()
}

/// Wraps items in a list node of their own. The items must already have keys, or their number must never change.
pub(crate) fn list(items: impl Iterator<Item = Html>) -> Html {
    items.collect()
}
