//! The spotlight in the server table. It highlights the item that is open in the inspector, or else the one to three items
//! that the lesson's current chapter points at.
//!
//! The style sheet turns it off during playback.

use zablab_lab::ServerId;
use zablab_view::Target;
use zablab_view::frame::{Frame, Zx};

use crate::widgets::context::PageContext;

/// The highlighted targets.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct HighlightedTargets(Vec<Target>);

impl HighlightedTargets {
    /// The inspected or highlighted targets, limited to those that the server table draws.
    pub(super) fn of(context: &PageContext, frame: &Frame, pointed: &[Target]) -> Self {
        let drawn = |target: &Target| match target {
            Target::Server(_) | Target::Entry(..) | Target::File(..) | Target::Link(..) => true,
            Target::Message(id) => {
                let mut all = frame.messages.iter().chain(&frame.lost);
                all.any(|m| m.id == *id)
            }
            Target::Transaction(zx) => frame.columns.shown.contains(zx),
            _ => false,
        };
        let looked_at = context.inspected.as_ref().filter(|target| drawn(target));
        let chosen = looked_at.map_or(pointed, std::slice::from_ref).iter();
        Self(chosen.filter(|target| drawn(target)).cloned().collect())
    }

    /// The CSS class that marks the server table as having a spotlight, if any target is highlighted.
    pub(super) fn class(&self) -> Option<&'static str> {
        (!self.0.is_empty()).then_some("spot")
    }

    fn lit(&self, is: impl Fn(&Target) -> bool) -> Option<&'static str> {
        self.0.iter().any(is).then_some("lit")
    }

    /// The CSS class that highlights a server's name plate, if the spotlight is on it.
    pub(super) fn server(&self, id: ServerId) -> Option<&'static str> {
        self.lit(|target| match target {
            Target::Link(a, b) => *a == id || *b == id,
            target => target.server() == Some(id),
        })
    }

    /// The CSS class that highlights a log cell, if the spotlight is on it.
    pub(super) fn cell(&self, id: ServerId, zx: Zx) -> Option<&'static str> {
        self.lit(|target| match target {
            Target::Entry(server, at) => (*server, *at) == (id, zx),
            Target::Server(server) => *server == id,
            Target::Transaction(at) => *at == zx,
            _ => false,
        })
    }
}
