//! What a front end reads to hand over the reader's own run.

use super::Lab;
use crate::StoryView;
use crate::features::code_block;
use crate::features::demonstration::{Demonstration, first_own_step};
use crate::share::links;
use crate::share::senders_view::SendersView;
use crate::share::share_link::Shared;

impl Lab {
    /// Like [`Lab::shared`], but an own run arrives as one, with its picture and its caption.
    pub(crate) fn shared_as_seen(&self) -> Shared {
        let mut shared = self.shared();
        shared
            .script
            .extend(SendersView::of(self.linked_player()).map(|view| view.line()));
        shared
    }

    /// This is quick, while [`Lab::demonstration`] goes through the whole run.
    pub fn has_demonstration(&self) -> bool {
        first_own_step(self.linked_player()).is_some()
    }

    /// Like [`Lab::fragment_from_beginning`], but without the reader's changes. It is `None` if
    /// that fragment has none, or if nothing is left without them.
    pub fn fragment_of_original(&self) -> Option<String> {
        links::fragment_of_original(self.linked_player())
    }

    /// Whether the reader stands at the last chapter. A plain script may have no chapter at its
    /// end, or none at all, so its last step counts too.
    pub fn is_at_end(&self, story: &StoryView) -> bool {
        let run = &self.player.run;
        story.here && story.number == story.chapters.len()
            || run.lesson().is_none() && run.at() == run.branch().timeline.len()
    }

    /// The script for a code block that shows this run, unless the run is an unchanged lesson.
    pub fn code_block(&self) -> Option<String> {
        code_block::script(self.linked_player())
    }

    /// The title that a plain script gives itself in a comment.
    pub fn script_title(&self) -> Option<&str> {
        self.player.run.script_title()
    }

    pub fn demonstration(&self) -> Option<Demonstration> {
        Demonstration::of(self.linked_player(), &self.library)
    }
}
