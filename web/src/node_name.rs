//! A path where it may not have room: cut in its middle, for znodes that belong together differ at the end.

use yew::prelude::*;

/// Characters at the end that are always seen.
const SEEN: usize = 4;

/// A text that may end with a numbered znode, such as `delete /lock/a-1-0000000007` or `create /orders/book2`.
pub(crate) fn node_name(text: &str) -> Html {
    let numbered = text.contains('/') && text.ends_with(|it: char| it.is_ascii_digit());
    let end = text.len().saturating_sub(SEEN);
    match text.split_at_checked(end).filter(|_| numbered) {
        Some((head, tail)) if !head.is_empty() && !head.ends_with(' ') && !tail.contains(' ') => {
            html! {<><span class="seqh">{ head.to_owned() }</span><span class="seqt">{ tail.to_owned() }</span></>}
        }
        _ => text.into(),
    }
}
