//! "Show more": one part of the full view after the other joins the story.

use yew::prelude::*;
use zablab_view::Frame;
use zablab_view::frame::{EndView, Glyph, MessageView};

use super::Marked;
use super::story_words::Word;
use crate::bench::{DiskCell, mark};
use crate::desk::Desk;

/// How much is shown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum More {
    /// Rows, one text, one thing to do.
    #[default]
    Nothing,
    /// What servers say to each other.
    Messages,
    /// What their disks hold.
    Disks,
    /// One line for each server.
    Timeline,
}

impl More {
    const ALL: [Self; 4] = [Self::Nothing, Self::Messages, Self::Disks, Self::Timeline];

    /// As it is remembered.
    pub(crate) const fn word(self) -> &'static str {
        match self {
            Self::Nothing => "nothing",
            Self::Messages => "messages",
            Self::Disks => "disks",
            Self::Timeline => "timeline",
        }
    }

    pub(crate) fn from_word(word: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|more| more.word() == word)
    }

    /// The class of the story.
    pub(crate) const fn class(self) -> &'static str {
        match self {
            Self::Nothing => "m0",
            Self::Messages => "m1",
            Self::Disks => "m2",
            Self::Timeline => "m2 m3",
        }
    }

    /// With one part more; after the last one comes the full view.
    pub(crate) fn next(self) -> Option<Self> {
        Self::ALL.into_iter().find(|more| *more > self)
    }

    /// With one part less.
    pub(crate) fn previous(self) -> Self {
        Self::ALL
            .into_iter()
            .rfind(|more| *more < self)
            .unwrap_or_default()
    }

    /// The name of the part that joined last.
    pub(crate) const fn part(self) -> Option<Word> {
        match self {
            Self::Nothing => None,
            Self::Messages => Some(Word::Messages),
            Self::Disks => Some(Word::Disks),
            Self::Timeline => Some(Word::Timeline),
        }
    }

    /// What is to be seen there.
    pub(crate) const fn about(self) -> Word {
        match self {
            Self::Nothing | Self::Messages => Word::AboutMessages,
            Self::Disks => Word::AboutDisks,
            Self::Timeline => Word::AboutTimeline,
        }
    }
}

/// A phone has no room for more columns: there the same parts stand below the story.
pub(super) fn below(desk: &Desk, frame: &std::sync::Arc<Frame>, more: More) -> Html {
    if more == More::Nothing {
        return Html::default();
    }
    let names = |end: EndView| match end {
        EndView::Server(id) => id.to_string(),
        EndView::Client(_) => Word::You.get(desk.lang).to_owned(),
    };
    let line = |message: &&MessageView| {
        html! {
            <li><svg width="30" height="30" viewBox="-15 -15 30 30" aria-hidden="true">{ mark(message.glyph) }</svg>
                <b>{ format!("{} → {}", names(message.from), names(message.to)) }</b><span>{ message.label.get(desk.lang) }</span></li>
        }
    };
    let told: Vec<&MessageView> = frame
        .messages
        .iter()
        .filter(|m| m.glyph != Glyph::Ping)
        .take(4)
        .collect();
    html! {
        <section class="below">
            <p><Marked text={more.about().get(desk.lang)} /></p>
            if !told.is_empty() { <ul class="bm">{ for told.iter().map(line) }</ul> }
            if more >= More::Disks {
                { for (0..frame.servers.len()).map(|at| html! {
                    <div class="bd"><b>{ frame.servers[at].id.to_string() }</b><DiskCell frame={std::sync::Arc::clone(frame)} {at} plain=true /></div>
                }) }
            }
        </section>
    }
}
