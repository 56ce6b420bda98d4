//! Shows the strip of confirmed writes, and what each of them has cost.

use web_sys::Element;
use yew::prelude::*;
use zablab_lab::Lab;
use zablab_view::experiment::{Measure, live_strip};
use zablab_view::live::WriteStrip;
use zablab_view::{Lang, text};

use super::experiments::destination;
use crate::widgets::context::PageContext;
use crate::widgets::destination::LinkTo;
use crate::widgets::motion::SizeObserver;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) strip: WriteStrip,
    pub(crate) lang: Lang,
}

#[component]
pub(crate) fn Strip(props: &Props) -> Html {
    super::load_styles();
    let (node, size) = (use_node_ref(), use_state_eq(|| (0, 0)));
    let set_size = size.setter();
    use_effect_with(node.clone(), move |node| {
        let observer = node.cast::<Element>().map(|frame| {
            let measure = callback!([frame], move |()| {
                set_size.set((frame.client_width() as u32, frame.client_height() as u32));
            });
            // The observer reports only in the next frame, and the strip would be empty until then.
            measure.emit(());
            SizeObserver::of(&frame, measure)
        });
        move || drop(observer)
    });
    let drawn = live_strip(&props.strip, *size, props.lang);
    html! {
        <div
            class="write-strip stage"
            ref={node}
            role="img"
            aria-label={drawn.name.get(props.lang).to_owned()}
            data-kind="write-strip"
        >
            { Html::from_html_unchecked(drawn.svg.into()) }
        </div>
    }
}

/// What a write has cost in the last 20 seconds. Each count links to its experiment.
pub(crate) fn counts(context: &PageContext, lab: &Lab) -> Html {
    let lang = context.lang;
    let counts = [
        (Measure::Messages, text!("messages", "条消息")),
        (Measure::Fsyncs, text!("fsyncs", "次 fsync")),
        (Measure::Latency, text!("to its OK", "后返回成功")),
    ];
    let counts = counts.into_iter().map(|(measure, name)| {
        let amount = lab.recent(measure).map(|it| measure.amount(it));
        let count = html! {
            <>
                <b>{ amount.as_ref().map_or("–", |it| it.get(lang)) }</b>
                { " " }
                <span>
                    { name.get(lang) }
                    if measure == Measure::Fsyncs {
                        <span>{ text!(" on each disk", "（每块磁盘）").get(lang) }</span>
                    }
                </span>
            </>
        };
        html! {
            if let Some(to) = destination(measure).filter(|_| context.lesson.opens_lessons) {
                <LinkTo {to} kind="write-count" id={measure.word()}>{ count }</LinkTo>
            } else {
                <span data-kind="write-count" data-id={measure.word()}>{ count }</span>
            }
        }
    });
    html! {
        <div class="write-counts">
            <span>{ text!("Each write:", "每次写入：").get(lang) }</span>
            { for counts }
        </div>
    }
}
