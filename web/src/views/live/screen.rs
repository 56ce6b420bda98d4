//! Lays out a run file like a lesson: the stage, one sentence and one main button, above a slider for the past.

use web_sys::HtmlInputElement;
use yew::prelude::*;
use zablab_lab::run_file::{RunFileInput, RunFileState, RunFileView};
use zablab_lab::{Action, Direction, Lab, ScreenKind};
use zablab_view::Lang;

use crate::base::words;
use crate::browser::styles;
use crate::views::story::WhyFold;
use crate::views::story::rules::{RuleCaption, RulesColumn};
use crate::views::story::{Controls, ScrollingText};
use crate::widgets::context::PageContext;
use crate::widgets::icon::{Icon, icon_button};
use crate::widgets::percent::percent;

crate::base::words::words! {
    Connect: "Connect string", "连接字符串";
    CopyConnect: "Copy the connect string", "复制连接字符串";
    Live: "Live", "实时";
    Past: "Past", "回看";
    Ended: "Ended", "已结束";
    Saved: "Saved run", "运行记录";
    ToFault: "Go to the fault", "跳到故障处";
}

pub(crate) struct LiveScreen<'a> {
    pub(crate) context: &'a PageContext,
    pub(crate) controls: &'a Controls,
    pub(crate) view: &'a RunFileView,
    pub(crate) on_input: &'a Callback<RunFileInput>,
    pub(crate) on_copy: &'a Callback<MouseEvent>,
    pub(crate) is_copied: bool,
}

impl LiveScreen<'_> {
    pub(crate) fn html(&self, lab: &Lab, stage: Html) -> Html {
        styles::load_once(
            "live",
            include_str!("../../../../static/styles/features/live.css"),
        );
        let (view, lang) = (self.view, self.context.lang);
        let title = html! { <h1 class="story-title">{ lab.title().get(lang) }</h1> };
        let sentence =
            html! { <p data-kind="live" data-id="sentence">{ view.sentence.get(lang) }</p> };
        if matches!(view.state, RunFileState::Loading | RunFileState::Failed) {
            return html! {
                <main
                    class="read live-empty"
                    data-kind="live"
                    data-id="page"
                    data-state={view.state.word()}
                >
                    { title }
                    { sentence }
                </main>
            };
        }
        let warnings: Vec<&str> = view.warnings.iter().map(|it| it.get(lang)).collect();
        let warning = html! {
            <p class="live-warning" role="alert" data-kind="live" data-id="warning">
                if !warnings.is_empty() {
                    { warnings.join(" ") }
                }
            </p>
        };
        let text = html! {
            <div class="read">
                <ScrollingText moment={(0, view.offset as usize, false)}>
                    if self.context.lesson.why.open.is_none() {
                        <RuleCaption is_of_move={!view.is_playing}>{ sentence }</RuleCaption>
                    }
                    <WhyFold />
                    <div class="live-hint" data-kind="live" data-id="hint">
                        { view.hint.get(lang) }
                        if let Some(command) = &view.command {
                            { " " }
                            <code>{ command }</code>
                        }
                    </div>
                </ScrollingText>
            </div>
        };
        let verdict = self.verdict();
        let is_lecture = self.controls.kind == ScreenKind::Lecture;
        html! {
            <main
                class={classes!("page", "live-page", is_lecture.then_some("lecture"))}
                data-kind="live"
                data-id="page"
                data-state={view.state.word()}
            >
                <div class="title-row">
                    { title }
                    { self.connect_string() }
                    { self.controls.switch_in_frame(self.context, None) }
                </div>
                if is_lecture {
                    { text }
                    { verdict }
                    { warning }
                    { stage }
                } else {
                    <div class="views">{ verdict }{ warning }{ stage }</div>
                    <section class="tell">{ text }{ self.controls.act(self.context) }</section>
                }
                { self.footer(lab.frame().now_us) }
                <RulesColumn />
            </main>
        }
    }

    fn verdict(&self) -> Html {
        let (Some(verdict), lang) = (&self.view.verdict, self.context.lang) else {
            return Html::default();
        };
        let state = if verdict.holds { "holds" } else { "fails" };
        html! {
            <div class="live-verdict" data-kind="live" data-id="verdict" data-state={state}>
                <p>{ verdict.sentence.get(lang) }</p>
                if self.view.fault.is_some() {
                    <button
                        class="btn"
                        onclick={self.on_input.reform(|_| RunFileInput::Fault)}
                        data-kind="live"
                        data-id="fault"
                    >
                        { Word::ToFault.get(lang) }
                    </button>
                }
            </div>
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

    fn footer(&self, now_us: u64) -> Html {
        let (view, context, lang) = (self.view, self.context, self.context.lang);
        let watch = !context.still;
        let step = move |direction| Action::Move { direction, watch };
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
        let place = |offset: u64| percent(offset * 100_000 / view.length.max(1));
        let thumb = place(view.offset);
        html! {
            <footer class="stopbar">
                <b class="live-badge" role="status">{ badge.get(lang) }</b>
                <div class="slider">
                    <svg class="track" width="100%" height="100%" aria-hidden="true">
                        <line class="trk" x2="100%" y1="50%" y2="50%" />
                        <line class="trk on" x2={thumb.clone()} y1="50%" y2="50%" />
                        if let Some(offset) = view.fault {
                            <svg class="ov live-fault" x={place(offset)} y="50%">
                                <path d="M0-7 6-16H-6ZM-1-9H1V7H-1Z" />
                            </svg>
                        }
                        <circle class="thumb" cx={thumb} cy="50%" r="7" />
                    </svg>
                    <input
                        class="range"
                        type="range"
                        max={view.length.to_string()}
                        value={view.offset.to_string()}
                        {oninput}
                        onkeydown={move |it| { onkeydown.emit(it); }}
                        aria-label={context.word(words::Word::Timeline)}
                        aria-valuetext={time.clone()}
                        data-kind="live"
                        data-id="slider"
                    />
                </div>
                <span class="live-time">
                    <span>{ time }</span>
                    <small data-kind="live" data-id="behind">{ view.behind.get(lang) }</small>
                </span>
                if self.controls.kind != ScreenKind::Lecture {
                    { self.controls.steps(context) }
                    { self.controls.switch_in_bar(context, None) }
                }
            </footer>
        }
    }
}
