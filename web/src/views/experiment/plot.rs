//! The plot at the size of its box, with a native range input over the slider that it draws.

use std::sync::Arc;

use web_sys::{Element, HtmlElement, HtmlInputElement};
use yew::prelude::*;
use zablab_lab::Action;
use zablab_lab::map::{MapAction, ShownExperiment};
use zablab_lab::navigation::Ui;
use zablab_view::experiment::plot;

use super::words::Word;
use crate::browser::focus::{find_all, focus_in_place};
use crate::stage::placed;
use crate::widgets::context::PageContext;
use crate::widgets::motion::SizeObserver;

#[derive(Properties)]
pub(super) struct Props {
    pub(super) context: PageContext,
    pub(super) experiment: Arc<ShownExperiment>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.experiment, &other.experiment) && self.context == other.context
    }
}

pub(super) enum Input {
    Resized,
    PointerDown,
    Slid(InputEvent),
    Pressed(MouseEvent),
    Key(KeyboardEvent),
}

#[derive(Default)]
pub(super) struct PlotBox {
    frame: NodeRef,
    size: (i32, i32),
    watcher: Option<SizeObserver>,
    /// Whether the slider has moved since the pointer went down.
    has_slid: bool,
}

impl Component for PlotBox {
    type Message = Input;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self::default()
    }

    fn update(&mut self, ctx: &Context<Self>, input: Input) -> bool {
        let (props, Some(frame)) = (ctx.props(), self.frame.cast::<Element>()) else {
            return false;
        };
        let action = match input {
            Input::Resized => {
                let size = (frame.client_width(), frame.client_height());
                return std::mem::replace(&mut self.size, size) != size;
            }
            Input::PointerDown => {
                self.has_slid = false;
                None
            }
            Input::Slid(event) => {
                self.has_slid = true;
                let slider: HtmlInputElement = event.target_unchecked_into();
                let value = slider.value().parse().ok();
                value.map(|value| MapAction::Choose { value, run: None })
            }
            Input::Pressed(event) => {
                props.give_keys(find_all(&frame, "input").pop());
                match event.target_dyn_into::<HtmlInputElement>() {
                    Some(_) if self.has_slid || event.detail() == 0 => None,
                    Some(slider) => props.pressed_thumb(&event, &slider),
                    None => props.pressed(&event),
                }
            }
            Input::Key(event) => props.typed(&event),
        };
        if let Some(action) = action {
            props.context.act.emit(Action::Map(action));
        }
        false
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (width, height) = self.size;
        html! {
            <div
                class="experiment-plot"
                ref={self.frame.clone()}
                onpointerdown={ctx.link().callback(|_| Input::PointerDown)}
                onclick={ctx.link().callback(Input::Pressed)}
            >
                if width > 0 && height > 0 {
                    { picture(ctx, (width as f32, height as f32)) }
                }
            </div>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        if let Some(frame) = self.frame.cast::<Element>().filter(|_| first) {
            let resized = ctx.link().callback(|()| Input::Resized);
            resized.emit(());
            self.watcher = Some(SizeObserver::of(&frame, resized));
        }
    }
}

fn picture(ctx: &Context<PlotBox>, size: (f32, f32)) -> Html {
    let (shown, lang) = (&ctx.props().experiment, ctx.props().context.lang);
    let plot = plot(&shown.results, Some(shown.state), size, lang);
    let markup: String = plot.picture.groups.iter().map(|it| &*it.content).collect();
    let on_key = ctx.link().callback(Input::Key);
    // The page's own keys are read before a message would arrive, and skip a key that is taken.
    let onkeydown = move |event: KeyboardEvent| {
        let is_ours = matches!(&*event.key(), "ArrowUp" | "ArrowDown" | "Enter");
        if is_ours && !(event.alt_key() || event.ctrl_key() || event.meta_key()) {
            event.prevent_default();
            on_key.emit(event);
        }
    };
    let slider = html! {
        <input
            xmlns={crate::stage::XHTML}
            type="range"
            max={(plot.stops - 1).to_string()}
            value={shown.state.value.to_string()}
            aria-label={shown.results.label.get(lang).to_owned()}
            aria-valuetext={shown.spoken().get(lang).to_owned()}
            aria-description={Word::Keys.get(lang)}
            oninput={ctx.link().callback(Input::Slid)}
            {onkeydown}
            data-kind="experiment"
            data-id="value"
        />
    };
    // The slider comes first, so that a style can show its focus in the picture.
    html! {
        <>
            <svg class="experiment-slider">{ placed(plot.slider, slider) }</svg>
            <svg class="stage" viewBox={plot.picture.view_box} aria-hidden="true">
                { Html::from_html_unchecked(markup.into()) }
            </svg>
        </>
    }
}

impl Props {
    /// After a press, the arrow keys go on from there. In a lecture they belong to the clicker.
    fn give_keys(&self, slider: Option<HtmlElement>) {
        match slider {
            Some(slider) if self.context.ui == Ui::Present => drop(slider.blur()),
            slider => focus_in_place(slider),
        }
    }

    fn watch(&self) -> MapAction {
        MapAction::Watch {
            watch: !self.context.still,
        }
    }

    fn pressed(&self, event: &MouseEvent) -> Option<MapAction> {
        let target: Element = event.target_dyn_into()?;
        let mark = target.closest("[data-value]").ok()??;
        let index = |name| mark.get_attribute(name)?.parse::<usize>().ok();
        let (value, run, state) = (
            index("data-value")?,
            index("data-run"),
            self.experiment.state,
        );
        Some(match (value, run) == (state.value, Some(state.run)) {
            true => self.watch(),
            false => MapAction::Choose { value, run },
        })
    }

    /// The thumb is drawn with an arrow at each end.
    fn pressed_thumb(&self, event: &MouseEvent, slider: &Element) -> Option<MapAction> {
        let (stops, value) = (
            self.experiment.visible_values(),
            self.experiment.state.value,
        );
        let area = slider.get_bounding_client_rect();
        let share = (f64::from(event.client_x()) - area.left()) / area.width();
        let thirds = (share * 3.0 * stops as f64) as i32;
        let value = value.checked_add_signed((thirds - 3 * value as i32 - 1).signum() as isize)?;
        Some(MapAction::Choose { value, run: None })
    }

    fn typed(&self, event: &KeyboardEvent) -> Option<MapAction> {
        let state = self.experiment.state;
        let run = match &*event.key() {
            "ArrowUp" => state.run + 1,
            "ArrowDown" => state.run.checked_sub(1)?,
            _ => return Some(self.watch()),
        };
        Some(MapAction::Choose {
            value: state.value,
            run: Some(run),
        })
    }
}
