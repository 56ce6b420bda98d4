//! The link that opens the form for writes while the reader has a run of their own in a lesson.

use yew::prelude::*;
use zablab_lab::Lab;
use zablab_view::Lang;

use super::WriteForm;
use crate::base::lab_handle::LabHandle;
use crate::browser::focus::{focus, focus_on};
use crate::widgets::context::{toggle, use_page_context};
use crate::widgets::icon::Icon;

crate::base::words::words! {
    Write: "Write…", "写入…";
    OtherPath: "Other path…", "自定路径…";
}

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lab: LabHandle<u64>,
    /// Whether another control sends a write with one press.
    pub(crate) is_second: bool,
}

#[component]
pub(crate) fn WriteLink(props: &Props) -> Html {
    let (lang, is_open, link) = (
        use_page_context().lang,
        use_state_eq(|| false),
        use_node_ref(),
    );
    // The form would cover the result of the write.
    let close = is_open.setter();
    use_effect_with(props.lab.ask(Lab::edition), move |_| close.set(false));
    use_effect_with(*is_open, |&is_open| {
        if is_open {
            focus_on("[data-kind=write-form][data-id=path]");
        }
        move || {
            if is_open
                && gloo_utils::document()
                    .active_element()
                    .is_none_or(|it| it.tag_name() != "BUTTON")
            {
                focus_on("[data-kind=next]");
            }
        }
    });
    let onkeydown = callback!([is_open, link], move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            event.prevent_default();
            focus(link.cast());
            is_open.set(false);
        }
    });
    let label = if props.is_second {
        Word::OtherPath
    } else {
        Word::Write
    }
    .get(lang);
    html! {
        <>
            <button
                type="button"
                ref={link}
                class={classes!("link", props.is_second.then_some("other-path"))}
                aria-expanded={is_open.to_string()}
                onclick={toggle(&is_open)}
                title={label}
                data-kind="write-form"
                data-id="open"
            >
                { Icon::Write.html() }
                <span>{ label }</span>
            </button>
            if *is_open {
                <div class="write-popup" {onkeydown}>
                    <WriteForm lab={props.lab.clone()} />
                </div>
            }
        </>
    }
}
