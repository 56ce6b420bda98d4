//! The controls of the sandbox: its size, the form for writes, and the strip of confirmed writes.

pub(crate) mod experiments;
mod form;
mod link;
mod strip;

use yew::prelude::*;
use zablab_lab::Lab;
use zablab_view::Lang;

use crate::browser::styles;
use crate::widgets::context::PageContext;

pub(crate) use form::WriteForm;
pub(crate) use link::WriteLink;
pub(crate) use strip::{Strip, counts};

crate::base::words::words! {
    Servers: "Servers", "服务器";
}

fn load_styles() {
    styles::load_once(
        "sandbox",
        include_str!("../../../../static/styles/features/sandbox.css"),
    );
}

/// The buttons that start afresh with another number of servers.
pub(crate) fn sizes(context: &PageContext, lab: &Lab) -> Html {
    let label = Word::Servers.get(context.lang);
    let button = |voters: u8| {
        let is_current = lab.first_voters() == usize::from(voters);
        html! {
            <button
                type="button"
                aria-pressed={is_current.to_string()}
                onclick={context.ask(lab.resized_sandbox(voters))}
                data-kind="servers"
                data-id={voters.to_string()}
            >
                { voters }
            </button>
        }
    };
    html! {
        <div class="sandbox-sizes">
            <span aria-hidden="true">{ label }</span>
            <div class="conf" role="group" aria-label={label}>{ for [3, 5, 7].map(button) }</div>
        </div>
    }
}
