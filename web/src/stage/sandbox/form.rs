//! The form in which the reader writes a value to a path.
//!
//! The fields keep their own text, so no render can change what is being typed. An empty field stands for its placeholder.

use web_sys::HtmlInputElement;
use yew::prelude::*;
use zablab_lab::Action;
use zablab_view::{Lang, Text};

use crate::base::lab_handle::LabHandle;
use crate::widgets::context::use_page_context;

crate::base::words::words! {
    Client: "client", "客户端";
    Path: "path", "路径";
    Value: "value", "值";
    Write: "Write", "写入";
    KeepWriting: "Keep writing", "持续写入";
}

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    /// Its key is the lab's version.
    pub(crate) lab: LabHandle<u64>,
    /// In the sandbox, Write is the page's main button, and the form also starts and stops the steady writer.
    #[prop_or_default]
    pub(crate) is_sandbox: bool,
}

#[component]
pub(crate) fn WriteForm(props: &Props) -> Html {
    super::load_styles();
    let (context, path, value) = (use_page_context(), use_node_ref(), use_node_ref());
    let mistake = use_state_eq(|| None::<Text>);
    let (lang, watch) = (context.lang, !context.still);
    let view = props
        .lab
        .ask(|lab| Some(lab.write_form()?.view()))
        .unwrap_or_default();
    let send = callback!(
        [props.lab, path, value, mistake, context.act],
        move |is_steady: bool| {
            let (path, value) = (text_of(&path), text_of(&value));
            let action = lab.ask(|lab| {
                lab.write_form().map(|form| match is_steady {
                    true => form.toggle_steady_writer(&path, &value),
                    false => form.write(&path, &value, watch),
                })
            });
            mistake.set(action.and_then(|it| it.map(|action| act.emit(action)).err()));
        }
    );
    let oninput = callback!([props.lab, path, value, mistake], move |_: InputEvent| {
        lab.ask_mut(|lab| lab.set_write_fields(text_of(&path), text_of(&value)));
        mistake.set(None);
    });
    // The menus must not write what the reader can no longer see.
    let lab = props.lab.clone();
    use_effect_with((), |()| {
        move || lab.ask_mut(|lab| lab.set_write_fields(String::new(), String::new()))
    });
    // A `<form>` is not used, because a sandboxed frame may forbid submitting one.
    let onkeydown = callback!([send], move |event: KeyboardEvent| {
        if event.key() == "Enter" && !event.is_composing() && !event.repeat() {
            // The form may close and pass the focus to a button, which the same key would then press.
            event.prevent_default();
            send.emit(false);
        }
    });
    let field = |id: &'static str, word: Word, node: &NodeRef, placeholder: String| {
        html! {
            <label>
                <span>{ word.get(lang) }</span>
                <input
                    type="text"
                    ref={node}
                    {placeholder}
                    onkeydown={&onkeydown}
                    oninput={&oninput}
                    aria-describedby="write-error"
                    autocomplete="off"
                    autocapitalize="off"
                    spellcheck="false"
                    enterkeyhint="send"
                    data-kind="write-form"
                    data-id={id}
                />
            </label>
        }
    };
    let error = mistake
        .as_ref()
        .or(view.error.as_ref())
        .map(|it| it.get(lang).to_owned());
    let choice = |(name, is_chosen): &(String, bool)| {
        html! {
            <button
                type="button"
                aria-pressed={is_chosen.to_string()}
                onclick={context.ask(Action::ChooseWriter(name.clone()))}
                data-kind="writer"
                data-id={name.clone()}
            >
                <small>{ Word::Client.get(lang) }{ " " }</small>
                { name }
            </button>
        }
    };
    let (kind, id) = if props.is_sandbox {
        ("next", "write")
    } else {
        ("write-form", "send")
    };
    html! {
        <>
            <div class="write-form">
                if props.is_sandbox {
                    <div class="conf writers" role="group" aria-label={Word::Client.get(lang)}>
                        { for view.choices.iter().map(choice) }
                    </div>
                }
                { field("path", Word::Path, &path, view.path) }
                { field("value", Word::Value, &value, view.value) }
                <button
                    type="button"
                    class="btn primary"
                    onclick={send.reform(|_| false)}
                    data-kind={kind}
                    data-id={id}
                >
                    { Word::Write.get(lang) }
                </button>
                <p id="write-error" aria-live="polite" data-kind="write-form" data-id="error">
                    { for error }
                </p>
            </div>
            if props.is_sandbox {
                <button
                    type="button"
                    class="keep-writing"
                    role="switch"
                    aria-checked={view.steady_writer.is_some().to_string()}
                    onclick={send.reform(|_| true)}
                    data-kind="write-form"
                    data-id="keep"
                >
                    <i />
                    { Word::KeepWriting.get(lang) }
                </button>
            }
        </>
    }
}

fn text_of(field: &NodeRef) -> String {
    field
        .cast::<HtmlInputElement>()
        .map(|input| input.value())
        .unwrap_or_default()
}
