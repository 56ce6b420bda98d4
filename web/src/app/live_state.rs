//! Connects the open run file with the page: its channel to a running ensemble and its view.

use yew::prelude::*;
use zablab_lab::run_file::RunFileInput;
use zablab_lab::{Lab, ScreenKind};

use super::screen::RenderState;
use crate::views::live::{Channel, LiveScreen};
use crate::views::story;
use crate::widgets::live_region::LiveRegion;

#[derive(Default)]
pub(super) struct LiveState {
    channel: Option<Channel>,
    /// Whether the reader has copied the connect string since their last action.
    pub(super) is_copied: bool,
}

impl LiveState {
    pub(super) fn follows(&self, token: &str) -> bool {
        self.channel.as_ref().is_some_and(|it| it.token() == token)
    }

    pub(super) fn connect(
        &mut self,
        lab: &mut Lab,
        token: String,
        on_input: Callback<RunFileInput>,
    ) {
        lab.open_run_file(None);
        self.channel = Some(Channel::open(token, on_input));
    }

    pub(super) fn open_file(&mut self, lab: &mut Lab, name: String, text: String) {
        self.channel = None;
        lab.open_run_file(Some(name));
        lab.tell_run_file(RunFileInput::Text(text));
        lab.tell_run_file(RunFileInput::End);
    }

    /// Sends the reader's faults, and hangs up once another run is open.
    pub(super) fn follow(&mut self, lab: &mut Lab) {
        self.channel.take_if(|_| !lab.has_run_file());
        let lines = lab.take_live_lines();
        if let Some(channel) = self.channel.as_ref().filter(|_| !lines.is_empty()) {
            channel.send(lines);
        }
    }

    pub(super) fn view(&self, screen: &RenderState, is_blank: bool) -> Option<Html> {
        let RenderState {
            session,
            lab,
            context,
            callbacks,
            controls,
            ..
        } = *screen;
        let view = lab.run_file()?;
        let (story, size, lang) = (&controls.story, screen.size_class(), context.lang);
        let stage = story::pictures(
            lab,
            story,
            None,
            lang,
            (session.time.stages(), screen.hands(), true),
        );
        let live = LiveScreen {
            context,
            controls,
            view: &view,
            on_input: &callbacks.run_file,
            on_copy: &callbacks.copy_connect,
            is_copied: self.is_copied,
        };
        let class = classes!(
            "app",
            "storied",
            "plays",
            size.class(),
            story::rules::class(&context.lesson)
        );
        let presents = controls.kind == ScreenKind::Lecture;
        Some(html! {
            <div
                class={classes!(class, presents.then_some("presents"))}
                ref={session.root.clone()}
            >
                if !presents {
                    { screen.story_top(size, story) }
                }
                { live.html(lab, stage) }
                if presents {
                    { story::lecture_keys(context, controls, screen.help_requests, is_blank) }
                }
                { screen.notice() }
                <LiveRegion
                    text={view.sentence.get(lang).to_owned()}
                    {lang}
                    playing={view.is_playing && view.has_next}
                    turning=true
                />
            </div>
        })
    }
}
