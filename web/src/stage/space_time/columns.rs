//! The row of buttons along the space-time diagram. Each event takes one slot (a column) of the time axis, and its button
//! goes to that event.
//!
//! The buttons form one tab stop, normally on the current event, and the arrow keys move between them. Pressing the button
//! of the current event highlights that event's causes and effects.

use std::sync::Arc;

use yew::prelude::*;
use zablab_view::Lang;
use zablab_view::space_time::{Column, TILE, Tile};

use super::axis::Axis;
use super::space_time_words as words;
use crate::base::words::instant;

#[derive(Clone, Properties)]
pub(super) struct Props {
    pub(super) tile: Arc<Tile>,
    pub(super) axis: Axis,
    pub(super) lang: Lang,
    /// The current step, if it is in this tile (section of the diagram).
    pub(super) now: Option<u64>,
    /// The step whose button is the tab stop, if it is in this tile.
    pub(super) stop: Option<u64>,
    /// The step whose causes and effects are highlighted, if it is in this tile.
    pub(super) picked: Option<u64>,
    pub(super) on_press: Callback<u64>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        let key = |props: &Self| {
            let (pitch, down) = (props.axis.pitch, props.axis.down);
            (pitch, down, props.lang, props.now, props.stop, props.picked)
        };
        Arc::ptr_eq(&self.tile, &other.tile) && key(self) == key(other)
    }
}

/// The column buttons of one tile (a section of the diagram).
#[component]
pub(super) fn TileColumns(props: &Props) -> Html {
    let first = props.tile.index * TILE;
    let cell = |cell: u64| {
        let at = cell * 2 + 1;
        if let Some(column) = props.tile.columns.iter().find(|c| c.at == at) {
            return button(props, column);
        }
        let fold = props.tile.folds.iter().find(|f| f.at == at);
        html! {
            <span
                key={cell}
                class={classes!("stc", fold.is_some().then_some("gap"))}
                title={fold.map(|fold| words::fold(props.lang, &fold.lasts, fold.quiet))}
            >
                { fold.map(|fold| fold.lasts.clone()).unwrap_or_default() }
            </span>
        }
    };
    html! { <div class="sttile">{ for (first..first + TILE).map(cell) }</div> }
}

fn button(props: &Props, column: &Column) -> Html {
    let number = column.step + 1;
    let text = column.text.get(props.lang);
    let name = format!("{number} · {} s: {text}", instant(column.at_us));
    let is = |step: Option<u64>| step == Some(column.step);
    let tight = number >= 10_000 && props.axis.pitch < 48 && column.at & 2 != 0;
    let step = column.step;
    html! {
        <button
            key={column.at / 2}
            type="button"
            class={classes!("stc", tight.then_some("tight"), is(props.now).then_some("now"))}
            tabindex={if is(props.stop) { "0" } else { "-1" }}
            aria-label={name.clone()}
            title={name}
            aria-current={is(props.now).then_some("step")}
            aria-pressed={is(props.picked).then_some("true")}
            data-kind="column"
            data-id={step.to_string()}
            onclick={props.on_press.reform(move |_| step)}
        >
            { number }
        </button>
    }
}
