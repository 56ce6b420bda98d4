//! The data that every view is rendered from, and the parts that several views share.

mod book;
mod full;
mod story;

use std::sync::Arc;

use yew::prelude::*;
use zablab_lab::navigation::{ADDRESS_MAX, Ui};
use zablab_lab::{Lab, StoryView};
use zablab_view::Text;
use zablab_view::frame::Frame;

use super::messages::Callbacks;
use super::session::PageSession;
use crate::base::lab_handle::LabHandle;
use crate::menus::header::{Header, ShownRun};
use crate::sources::link::{self, LinkOptions};
use crate::views::story::{Controls, SizeClass};
use crate::widgets::context::PageContext;

pub(super) use self::full::FullView;
pub(super) use self::story::story_view;

/// The state of the page that the views read during one render.
pub(super) struct RenderState<'a> {
    pub(super) session: &'a PageSession,
    pub(super) lab: &'a Lab,
    pub(super) frame: &'a Arc<Frame>,
    pub(super) context: &'a PageContext,
    pub(super) controls: &'a Controls,
    pub(super) has_article: bool,
    pub(super) callbacks: &'a Callbacks,
    /// How often the keyboard shortcut for Help was pressed. The dialog opens when this count grows.
    pub(super) help_requests: u32,
    /// Whether the script panel or a code block shows a script's errors, so that they need no notice.
    pub(super) shows_script: bool,
}

impl RenderState<'_> {
    pub(super) fn notice(&self) -> Html {
        let Callbacks {
            act, understood, ..
        } = self.callbacks;
        let notices = &self.session.notices;
        notices.view(
            self.lab,
            self.context.lang,
            self.shows_script,
            act,
            understood,
        )
    }

    /// The header of the story view and the practice view.
    pub(super) fn story_top(&self, size: SizeClass, story: &StoryView) -> Html {
        let is_compact = matches!(size, SizeClass::Frame | SizeClass::Phone);
        self.header(story.title.clone(), is_compact, Html::default())
    }

    fn header(&self, title: Text, is_compact: bool, middle: Html) -> Html {
        let run = ShownRun {
            title,
            lab: self.session.handle(|_| ()),
            is_run_file: self.lab.has_run_file(),
            has_article: self.has_article,
            has_record: self.controls.has_record,
            help: self.help_requests,
            on_help: self.callbacks.help.clone(),
            on_files: self.callbacks.files.clone(),
            on_story: self.callbacks.story.clone(),
        };
        html! {
            <Header
                {is_compact}
                {run}
                on_lang={&self.callbacks.lang}
                on_theme={&self.callbacks.theme}
            >
                { middle }
            </Header>
        }
    }

    pub(super) const fn size_class(&self) -> SizeClass {
        let room = &self.session.room;
        match self.context.ui {
            Ui::Embed => SizeClass::framed(room.width, room.height),
            _ => SizeClass::of(room.width, room.height),
        }
    }

    /// In an embedded page, the URL that shows the same moment in the whole page.
    pub(super) fn whole_page(&self) -> Option<String> {
        let wanted = LinkOptions {
            lang: Some(self.context.lang),
            ui: Some(Ui::Story),
            ..LinkOptions::default()
        };
        let unit = self.context.lesson.unit.as_ref();
        let address = (self.context.ui == Ui::Embed).then(|| link::address(self.lab, unit, wanted));
        address.filter(|it| it.len() <= ADDRESS_MAX)
    }

    /// The handle to the simulator that makes the objects on the stage clickable, or `None` if they should not be.
    pub(super) fn hands(&self) -> Option<LabHandle<u64>> {
        (self.lab.has_hands() && !self.context.lesson.is_locked)
            .then(|| self.session.handle(Lab::version))
    }

    fn names_note(&self) -> Html {
        html! {
            if let Some(note) = self.lab.names_note() {
                <p class="names-note">{ note.get(self.context.lang) }</p>
            }
        }
    }
}
