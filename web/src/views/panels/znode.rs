//! The details of one znode: its stat with the field names of `zkCli`, its ACL and its data.

use yew::prelude::*;
use zablab_lab::ServerId;
use zablab_view::znode::{StatLine, ZnodeView};

use super::markup::{element, line};
use super::service_words as words;
use super::service_words::Word;
use crate::base::lab_handle::LabHandle;
use crate::widgets::context::PageContext;

pub(super) fn znode_card(
    context: &PageContext,
    lab: &LabHandle,
    server: ServerId,
    path: String,
) -> Html {
    let inside = match lab.ask(|lab| lab.znode(server, &path)) {
        Some(view) => body(context, &view),
        None => line("zabsent", words::absent(context.lang, &path, server)),
    };
    html! {
        <div
            class="zcard"
            role="region"
            tabindex="0"
            aria-label={path.clone()}
            data-kind="znode-card"
            data-id={path}
        >
            { inside }
        </div>
    }
}

fn body(context: &PageContext, view: &ZnodeView) -> Html {
    let mut note = words::kind_long(context.lang, &view.kind);
    if view.looks_sequential {
        note.push(' ');
        note.push_str(Word::LooksSequential.get(context.lang));
    }
    let lost = || Word::AclLost.get(context.lang).to_owned();
    let acl = StatLine {
        name: "ACL",
        value: view.acl.as_ref().map_or_else(lost, |list| list.join(", ")),
        also: None,
    };
    let stats = view.stat.iter().map(|line| stat(line, false));
    let data = view.data.as_ref().filter(|data| data.length > 0);
    html! {
        <>
            { line("zpath", view.path.clone()) }
            { line("znote", note) }
            { element("dl", "zstat", html! {<>{ for stats }{ stat(&acl, true) }</>}) }
            { line("zdhead", words::data_head(context.lang, view.data.as_ref())) }
            if let Some(data) = data {
                { element("pre", if data.hex { "zfull hex" } else { "zfull" }, data.text.clone().into()) }
                if data.rest > 0 {
                    { line("svmore", words::rest(context.lang, data.rest)) }
                }
            }
        </>
    }
}

/// One stat field. Short numbers share a line, while zxids, dates and lists get their own.
fn stat(line: &StatLine, list: bool) -> Html {
    let wide = list || line.value.len() > 12 || line.value.starts_with("0x");
    let also = line.also.clone().map(|also| element("b", "", also.into()));
    let value = html! { <>{ &line.value }{ also.unwrap_or_default() }</> };
    html! {
        <div class={if wide { "wide" } else { "" }} data-kind="stat" data-id={line.name}>
            { element("dt", "", line.name.into()) }
            { element("dd", "", value) }
        </div>
    }
}
