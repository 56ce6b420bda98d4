//! The question that comes before any of a reader's progress is erased.

use yew::prelude::*;
use zablab_view::{Lang, Text};

use crate::widgets::context::{set_to, use_page_context};
use crate::widgets::requests::StoryRequest;
use crate::widgets::sheet::{self, Sheet, use_sheet};

crate::base::words::words! {
    Title: "Clear your progress?", "要清除进度吗？";
    Keep: "Keep it", "保留";
    Erase: "Clear and start again", "清除并重新开始";
}

crate::base::words::phrases! {
    loss_of_lesson(title: &str): "The lesson “{title}” will lose its tick, your answers and your solved task. You cannot undo this.", "将删除《{title}》的完成标记、作答和任务记录，无法撤销。";
}

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    /// The dialog opens whenever this changes to a non-zero value.
    pub(crate) calls: u32,
    /// Says what will be lost.
    pub(crate) loss: AttrValue,
    pub(crate) on_erase: Callback<()>,
}

#[component]
pub(crate) fn EraseSheet(props: &Props) -> Html {
    let (lang, node) = (use_page_context().lang, use_sheet(props.calls));
    let keep = callback!([node], move |_: MouseEvent| sheet::close(&node));
    let erase = callback!([node, props.on_erase], move |event: MouseEvent| {
        // The dialog may have opened under the pointer, between the two halves of a double click.
        if event.detail() < 2 {
            sheet::close(&node);
            on_erase.emit(());
        }
    });
    html! {
        if props.calls > 0 {
            <Sheet {node} id="erase" title={Word::Title.get(lang)}>
                <p>{ props.loss.clone() }</p>
                <div class="erase-buttons">
                    <button
                        type="button"
                        class="btn"
                        onclick={erase}
                        data-kind="erase"
                        data-id="confirm"
                    >
                        { Word::Erase.get(lang) }
                    </button>
                    <button
                        type="button"
                        class="btn primary"
                        onclick={keep}
                        autofocus=true
                        data-kind="erase"
                        data-id="keep"
                    >
                        { Word::Keep.get(lang) }
                    </button>
                </div>
            </Sheet>
        }
    }
}

/// The question for the lesson that is open.
pub(crate) fn erase_lesson_sheet(
    lang: Lang,
    title: &Text,
    calls: u32,
    on_story: &Callback<StoryRequest>,
) -> Html {
    let on_erase = on_story.reform(|()| StoryRequest::StartAgain);
    html! { <EraseSheet {calls} loss={loss_of_lesson(lang, title.get(lang))} {on_erase} /> }
}

#[derive(PartialEq, Properties)]
pub(super) struct LinkProps {
    pub(super) label: AttrValue,
    pub(super) title: Text,
    pub(super) on_story: Callback<StoryRequest>,
}

#[component]
pub(super) fn EraseLessonLink(props: &LinkProps) -> Html {
    let (lang, calls) = (use_page_context().lang, use_state(|| 0_u32));
    html! {
        <>
            <button
                type="button"
                class="link"
                onclick={set_to(&calls, *calls + 1)}
                aria-haspopup="dialog"
                data-kind="story"
                data-id="start-again"
            >
                <span>{ props.label.clone() }</span>
            </button>
            { erase_lesson_sheet(lang, &props.title, *calls, &props.on_story) }
        </>
    }
}
