//! The picture of a story: one run, or the same script by two rules side by side.
//!
//! ```text
//!   all must agree          ZooKeeper
//!   S1 [ 1 ]                S1 [ 1 ]
//!   S2 [   ]                S2 [   ]          on a phone the two stand below each other
//!  ┌S3─[ 1 ]─────────┐     ┌S3─[ 1 ]─────────┐
//!  └ first difference┘     └─────────────────┘
//! ```
//! Both halves are the same bench, as narrow as on a phone. Only in the first one something can be done: it
//! happens in both, or ends the comparison with a corrected run, which has a script of its own.

use std::sync::Arc;

use yew::prelude::*;
use zablab_lab::{Beside, Telling};
use zablab_view::Frame;

use super::{More, Size, asks, foot, story_words as say};
use crate::app::Tell;
use crate::bench::{Plan, story_bench};
use crate::desk::{Desk, use_desk};
use crate::words::seconds;

/// Properties of [`Pictures`].
#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) told: Telling,
    pub(crate) frame: Arc<Frame>,
    pub(crate) beside: Option<Beside>,
    pub(crate) size: Size,
    #[prop_or_default]
    pub(crate) more: More,
    #[prop_or_default]
    pub(crate) aside: bool,
    pub(crate) tell: Callback<Tell>,
}

/// One bench, or two, with the line below each.
#[component]
pub(crate) fn Pictures(props: &Props) -> Html {
    let desk = use_desk();
    let Props {
        told, frame, tell, ..
    } = props;
    let Some(beside) = &props.beside else {
        let plan = Plan::new((props.size, props.aside), props.more, frame, told, tell);
        return html! {<>
            { story_bench(&desk, frame, &plan) }
            { foot::foot(&desk, told, frame, props.more) }
        </>};
    };
    let there = Telling {
        picture: beside.picture.clone(),
        tool_buttons: Vec::new(),
        ..told.clone()
    };
    html! {
        <div class="twofold">
            { half(&desk, props, (beside.here.get(desk.lang), frame), told, true) }
            { half(&desk, props, (beside.there.get(desk.lang), &beside.frame), &there, false) }
        </div>
    }
}

/// A write that still waits has no place on any disk, and for one that is gone no number of disks is enough.
fn disks_count(frame: &Frame) -> bool {
    let write = frame.followed.as_ref();
    write.is_some_and(|write| write.column.is_some() && !write.is_gone)
}

fn half(
    desk: &Desk,
    props: &Props,
    (name, frame): (&str, &Arc<Frame>),
    told: &Telling,
    here: bool,
) -> Html {
    let size = props.size.halved();
    let parting = props.beside.as_ref().and_then(|beside| beside.parting);
    let plan = Plan {
        name: Some(name),
        parts: parting.map(|parting| {
            let words = say::first_difference(desk.lang, &seconds(parting.after_us));
            (parting.server, here.then_some(words))
        }),
        ..Plan::new((size, false), More::Nothing, frame, told, &props.tell)
    };
    let verdict = frame.verdict.as_ref();
    let verdict = verdict.filter(|_| !asks(told) && disks_count(frame));
    html! {
        <div class={classes!("half", "storied", size.class())} data-kind="half" data-id={if here { "here" } else { "there" }}>
            <h2>{ name }</h2>
            { story_bench(desk, frame, &plan) }
            <div class="pfoot">{ for verdict.map(|verdict| foot::on_disks(desk, verdict)) }</div>
        </div>
    }
}
