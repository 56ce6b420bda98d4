//! The controls of the storage view that are no plain buttons: the head as a slider, and the field
//! in which the reader looks for a path.

use std::sync::Arc;

use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;
use zablab_lab::Action;
use zablab_view::Lang;
use zablab_view::stage::{Area, HeadKey, ReplayHead, Shot, StorageFocus};

use super::placed;
use crate::widgets::context::use_page_context;

/// A pointer that moves by fewer pixels than this has pressed one of the head's arrows.
const DRAG_FROM: i32 = 5;

crate::base::words::words! {
    Head: "Replay head", "重放位置";
    Find: "Find a path in the log", "在日志中查找路径";
    Example: "Find /path", "查找 /路径";
    NotFound: "No record of this log writes to that path. Check its spelling, or try another \
     server.",
        "这份日志里没有写这个路径的记录。请检查拼写，或换一台服务器。";
}

/// What a key does while the head has the focus.
pub(super) fn head_key(key: &str) -> Option<HeadKey> {
    Some(match key {
        "ArrowLeft" => HeadKey::Back,
        "ArrowRight" => HeadKey::Forward,
        "PageUp" => HeadKey::EarlierFile,
        "PageDown" => HeadKey::LaterFile,
        "Home" => HeadKey::Start,
        "End" => HeadKey::End,
        _ => return None,
    })
}

#[derive(PartialEq, Properties)]
pub(super) struct HeadProps {
    pub(super) head: ReplayHead,
    /// The pixels per unit of the picture.
    pub(super) zoom: f32,
    pub(super) is_tab_stop: bool,
    pub(super) onfocus: Callback<FocusEvent>,
    pub(super) on_focus: Callback<StorageFocus>,
    /// The outline that takes the pointer.
    pub(super) children: Html,
}

#[component]
pub(super) fn HeadSlider(props: &HeadProps) -> Html {
    let (context, node, zoom) = (use_page_context(), use_node_ref(), props.zoom);
    // While a pointer holds the head: where it went down, and whether it has moved since.
    let grip = use_mut_ref(|| None::<(i32, bool)>);
    let x_of = {
        let node = node.clone();
        move |event: &PointerEvent| {
            let picture = node.cast::<Element>()?.parent_element()?;
            let left = picture.get_bounding_client_rect().left();
            Some((f64::from(event.client_x()) - left) as f32 / zoom)
        }
    };
    let onpointerdown = callback!([node, grip, context.act], move |event: PointerEvent| {
        if let Some(slider) = node.cast::<Element>().filter(|_| event.button() == 0) {
            // Without the capture, the head would still follow a pointer that stays on it.
            let _ = slider.set_pointer_capture(event.pointer_id());
            *grip.borrow_mut() = Some((event.client_x(), false));
            act.emit(Action::Hold);
        }
    });
    let onpointermove = callback!(
        [grip, x_of, props.head, props.on_focus],
        move |event: PointerEvent| {
            let held = *grip.borrow();
            if let Some(((start, is_dragged), x)) = held.zip(x_of(&event))
                && (is_dragged || (event.client_x() - start).abs() >= DRAG_FROM)
            {
                *grip.borrow_mut() = Some((start, true));
                on_focus.emit(head.dragged_to(x));
            }
        }
    );
    let onpointerup = callback!(
        [grip, props.head, props.on_focus],
        move |event: PointerEvent| {
            match grip.take().zip(x_of(&event)) {
                Some(((_, true), _)) => on_focus.emit(head.released()),
                Some(_) if event.type_() == "pointercancel" => {}
                Some((_, x)) if x < head.handle.center().x => {
                    on_focus.emit(head.after_key(HeadKey::Back))
                }
                Some(_) => on_focus.emit(head.after_key(HeadKey::Forward)),
                None => {}
            }
        }
    );
    let (now, most) = props.head.position;
    html! {
        <g
            ref={node}
            role="slider"
            tabindex={if props.is_tab_stop { "0" } else { "-1" }}
            aria-label={Word::Head.get(context.lang)}
            aria-valuemin="0"
            aria-valuemax={most.to_string()}
            aria-valuenow={now.to_string()}
            aria-valuetext={props.head.said.clone()}
            onfocus={&props.onfocus}
            // Unlike the stage's buttons, the head takes the focus, so that the arrow keys go on
            // from where the pointer has left it.
            onmousedown={|event: MouseEvent| event.stop_propagation()}
            {onpointerdown}
            {onpointermove}
            onpointercancel={&onpointerup}
            onpointerup={onpointerup.clone()}
            data-kind="replay-head"
        >
            { props.children.clone() }
        </g>
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct SearchProps {
    pub(super) shot: Arc<Shot>,
    pub(super) place: Area,
    pub(super) on_focus: Callback<StorageFocus>,
}

/// Enter puts the head just before a write to the path, and each further Enter before an earlier
/// one.
#[component]
pub(super) fn PathSearch(props: &SearchProps) -> Html {
    let lang = use_page_context().lang;
    let onkeydown = callback!([props.shot, props.on_focus], move |event: KeyboardEvent| {
        let field: HtmlInputElement = event.target_unchecked_into();
        field.set_custom_validity("");
        if event.key() == "Enter" && !event.is_composing() {
            match shot.before_write_to(&field.value()) {
                Some(focus) => on_focus.emit(focus),
                None => {
                    field.set_custom_validity(Word::NotFound.get(lang));
                    field.report_validity();
                }
            }
        }
    });
    let field = html! {
        <input
            xmlns={super::XHTML}
            class="path-search"
            type="search"
            autocapitalize="off"
            spellcheck="false"
            aria-label={Word::Find.get(lang)}
            placeholder={Word::Example.get(lang)}
            {onkeydown}
            data-kind="find-path"
        />
    };
    html! { <svg role="none">{ placed(props.place, field) }</svg> }
}
