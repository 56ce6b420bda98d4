//! Lays out a run file like a lesson: the stage, one sentence and one main button, above a slider for the past.

use web_sys::HtmlInputElement;
use yew::prelude::*;
use zablab_lab::run_file::{RunFileInput, RunFileState, RunFileView};
use zablab_lab::{Action, Direction, Lab};
use zablab_view::Lang;

use crate::browser::styles;
use crate::context::PageContext;
use crate::story::{ScrollingText, Word as StoryWord};
use crate::widgets::icon::{Icon, icon_button};
use crate::widgets::percent::percent;
use crate::words;

crate::words::words! {
    Connect: "Connect string", "连接字符串";
    CopyConnect: "Copy the connect string", "复制连接字符串";
    BackToNow: "Back to now", "回到现在";
    SkipToNow: "Skip to now", "跳到现在";
    PlayFromHere: "Play from here", "从这里播放";
    PlayFromStart: "Play from the start", "从头播放";
    Live: "Live", "实时";
    Past: "Past", "回看";
    Ended: "Ended", "已结束";
    Saved: "Saved run", "运行记录";
}

pub(crate) struct LiveScreen<'a> {
    pub(crate) context: &'a PageContext,
    pub(crate) view: &'a RunFileView,
    pub(crate) on_input: &'a Callback<RunFileInput>,
    pub(crate) on_copy: &'a Callback<MouseEvent>,
    pub(crate) is_copied: bool,
}

impl LiveScreen<'_> {
    pub(crate) fn html(&self, lab: &Lab, stage: Html) -> Html {
        styles::load_once(
            "live",
            include_str!("../../../static/styles/features/live.css"),
        );
        let (view, lang) = (self.view, self.context.lang);
        let title = html! { <h1 class="story-title">{ lab.title().get(lang) }</h1> };
        let sentence =
            html! { <p data-kind="live" data-id="sentence">{ view.sentence.get(lang) }</p> };
        if matches!(view.state, RunFileState::Loading | RunFileState::Failed) {
            return html! { <main class="read live-empty" data-kind="live" data-id="page" data-state={view.state.word()}>{ title }{ sentence }</main> };
        }
        let warnings: Vec<&str> = view.warnings.iter().map(|it| it.get(lang)).collect();
        html! {
            <main class="page live-page" data-kind="live" data-id="page" data-state={view.state.word()}>
                <div class="title-row">{ title }{ self.connect_string() }</div>
                <div class="views">
                    <p class="live-warning" role="alert" data-kind="live" data-id="warning">if !warnings.is_empty() { { warnings.join(" ") } }</p>
                    { stage }
                </div>
                <section class="tell">
                    <div class="read">
                        <ScrollingText moment={(0, view.offset as usize, false)}>
                            { sentence }
                            <div class="live-hint" data-kind="live" data-id="hint">{ view.hint.get(lang) }
                                if let Some(command) = &view.command { { " " }<code>{ command }</code> }
                            </div>
                        </ScrollingText>
                    </div>
                    { self.buttons() }
                </section>
                { self.footer(lab.frame().now_us) }
            </main>
        }
    }

    fn connect_string(&self) -> Html {
        let (Some(connect), lang) = (&self.view.connect, self.context.lang) else {
            return Html::default();
        };
        let icon = if self.is_copied {
            Icon::Tick
        } else {
            Icon::Copy
        };
        html! {
            <div class="live-connect">
                <span>{ Word::Connect.get(lang) }</span>
                <code data-kind="live" data-id="connect">{ connect }</code>
                { icon_button("btn i", icon.html(), Word::CopyConnect.get(lang), "live", "copy", self.on_copy.clone()) }
            </div>
        }
    }

    /// The main button stays the same element in every state, so that it keeps the focus.
    fn buttons(&self) -> Html {
        let (view, context, lang) = (self.view, self.context, self.context.lang);
        let now = |word: Word| {
            (
                "now",
                word.get(lang),
                Icon::NextNotable,
                self.on_input.reform(|_| RunFileInput::Now),
            )
        };
        let play = |label| ("play", label, Icon::Play, context.ask(Action::Play));
        let pause = (
            "pause",
            StoryWord::Pause.get(lang),
            Icon::Stop,
            context.ask(Action::Pause),
        );
        let ((id, label, icon, onclick), link) = match view.state {
            RunFileState::Following => (pause, view.has_next.then(|| now(Word::SkipToNow))),
            RunFileState::Past if view.is_playing => (now(Word::BackToNow), Some(pause)),
            RunFileState::Past => (
                now(Word::BackToNow),
                view.has_next.then(|| play(Word::PlayFromHere.get(lang))),
            ),
            _ if view.is_playing => (pause, None),
            _ if view.has_next => (play(StoryWord::Play.get(lang)), None),
            _ => (play(Word::PlayFromStart.get(lang)), None),
        };
        html! {
            <div class="act">
                <button type="button" class={classes!("btn", "onward", (id != "pause").then_some("primary"))} {onclick} data-kind="live" data-id={id}>{ label }{ icon.html() }</button>
                <div class="links">
                    if let Some((id, label, icon, onclick)) = link {
                        <button type="button" class="link" {onclick} data-kind="live" data-id={id}>{ icon.html() }{ label }</button>
                    }
                </div>
            </div>
        }
    }

    fn footer(&self, now_us: u64) -> Html {
        let (view, context, lang) = (self.view, self.context, self.context.lang);
        let watch = !context.still;
        let step = move |direction| Action::Move { direction, watch };
        let key = |icon: Icon, word: StoryWord, id, direction, is_possible: bool| {
            icon_button(
                "btn i",
                icon.html(),
                word.get(lang),
                "live",
                id,
                is_possible.then(|| context.ask(step(direction))),
            )
        };
        let oninput = self.on_input.reform(|event: InputEvent| {
            let slider: HtmlInputElement = event.target_unchecked_into();
            RunFileInput::Seek(slider.value().parse().unwrap_or(0))
        });
        // The slider's own step is smaller than a move, so it would spring back.
        let onkeydown = context.act.filter_reform(move |event: KeyboardEvent| {
            let direction = match &*event.key() {
                "ArrowLeft" | "ArrowDown" => Direction::Back,
                "ArrowRight" | "ArrowUp" => Direction::Forward,
                _ => return None,
            };
            event.prevent_default();
            Some(step(direction))
        });
        let badge = match view.state {
            RunFileState::Following => Word::Live,
            RunFileState::Past => Word::Past,
            RunFileState::Ended => Word::Ended,
            _ => Word::Saved,
        };
        let time = words::seconds(now_us);
        let thumb = percent(view.offset * 100_000 / view.length.max(1));
        html! {
            <footer class="stopbar">
                <b class="live-badge" role="status">{ badge.get(lang) }</b>
                <div class="slider">
                    <svg class="track" width="100%" height="100%" aria-hidden="true">
                        <line class="trk" x2="100%" y1="50%" y2="50%" />
                        <line class="trk on" x2={thumb.clone()} y1="50%" y2="50%" />
                        <circle class="thumb" cx={thumb} cy="50%" r="7" />
                    </svg>
                    <input class="range" type="range" max={view.length.to_string()} value={view.offset.to_string()} {oninput} onkeydown={move |it| { onkeydown.emit(it); }}
                        aria-label={context.word(words::Word::Timeline)} aria-valuetext={time.clone()} data-kind="live" data-id="slider" />
                </div>
                <span class="live-time">{ time }</span>
                <div class="keys">
                    { key(Icon::StepBack, StoryWord::StepBack, "back", Direction::Back, view.has_previous) }
                    { key(Icon::StepForward, StoryWord::StepForward, "forward", Direction::Forward, view.has_next) }
                </div>
            </footer>
        }
    }
}
