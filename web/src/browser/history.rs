//! Carries out the effects of [`zablab_lab::navigation::History`] on the browser's history.

use zablab_lab::navigation::{BrowserEffect, Entry};

/// The result is `None` for an entry that the browser has just made, as it does for a link.
pub(crate) fn entry() -> Option<Entry> {
    let state = gloo_utils::window().history().ok()?.state().ok()?;
    Some(Entry::parse(&state.as_string()?))
}

/// Returns false if the browser refuses, which it may in a sandbox.
pub(crate) fn perform(effect: &BrowserEffect) -> bool {
    let window = gloo_utils::window();
    let done = window.history().and_then(|history| match effect {
        BrowserEffect::Push(entry) => history.push_state(&entry.to_string().into(), ""),
        BrowserEffect::Replace(new, address) => {
            let (state, address) = (new.to_string().into(), address.to_string());
            // Replacing takes milliseconds even if nothing changes, and Safari limits how often.
            if entry().as_ref() == Some(new) && window.location().href()? == address {
                return Ok(());
            }
            history
                .replace_state_with_url(&state, "", Some(&address))
                .or_else(|_| history.replace_state(&state, ""))
        }
        BrowserEffect::Back(entries) => history.go_with_delta(-(*entries as i32)),
        BrowserEffect::Reload => window.location().reload(),
    });
    done.is_ok()
}
