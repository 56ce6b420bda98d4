//! Draws the clients in the server table, each in the row of the server that it is connected to.
//!
//! The box of a client shows its name and up to three lines: the state of its recipe (such as a lock) or its newest
//! request, the outcome of that request, and any trouble, such as a lost connection. A bell shows its watches, and a bar
//! shows how much of its session timeout is left by the leader's clock.
//!
//! A frozen client is hatched. The tooltip has all details.

pub(super) mod store;
mod words;

use yew::prelude::*;
use zablab_lab::Order;
use zablab_view::frame::{ClientState, ClientView, ClockView, OutcomeView, RequestView};
use zablab_view::{Lang, Target};

use self::words as say;
use crate::base::words as page_words;
use crate::base::words::Word;
use crate::widgets::context::PageContext;
use crate::widgets::node_name::node_name;

/// Renders the clients in one server's row. A single client is shown in full, two in a short form, and more as one line
/// each. `tight` selects the next more compact form.
pub(in crate::stage::server_table) fn clients(
    clients: &[&ClientView],
    now_us: u64,
    context: &PageContext,
    tight: bool,
) -> Html {
    let lang = context.lang;
    match (clients, tight) {
        ([one], false) => {
            let inside = html! {
                <>
                    <div class="cm">{ mark(one, 26) }{ bell(one, lang) }</div>
                    <div class="ct">
                        <b>{ node_name(&headline(one, lang)) }</b>
                        { for details(one, now_us, context).into_iter().take(2) }
                        { bar(one, now_us, lang) }
                    </div>
                </>
            };
            chip("client", one, now_us, context, inside)
        }
        ([_], true) | ([_, _], false) => {
            clients.iter().map(|c| short(c, now_us, context)).collect()
        }
        _ => lines(clients, if tight { 2 } else { 4 }, now_us, context),
    }
}

/// Renders one line per client. If they need more than `room` lines, the last line counts the clients that are left out.
fn lines(clients: &[&ClientView], room: usize, now_us: u64, context: &PageContext) -> Html {
    let lang = context.lang;
    let fits = clients.len() <= room;
    let (shown, others) = most_telling(clients, if fits { room } else { room - 1 });
    let others: Vec<String> = others
        .iter()
        .map(|client| format!("{}: {}", client.name, headline(client, lang)))
        .collect();
    html! {
        <>
            { for shown.into_iter().map(|client| line(client, now_us, context)) }
            if !fits {
                <span class="cmore" title={others.join("\n")}>
                    { format!("+{}", others.len()) }
                </span>
            }
        </>
    }
}

/// Splits the clients into at most `room` that are shown, in order of creation, and the rest. Priority goes to clients that
/// hold a fencing token, are frozen or just got a watch event, and then to those with the most recent request.
fn most_telling<'a>(
    clients: &[&'a ClientView],
    room: usize,
) -> (Vec<&'a ClientView>, Vec<&'a ClientView>) {
    let mut sorted = clients.to_vec();
    sorted.order_by_key(|client| {
        let holds = client.recipe.as_ref().is_some_and(|r| r.token.is_some());
        let rings = client.bell.as_ref().is_some_and(|bell| bell.rings);
        let asked = client.request.as_ref().map(|r| r.since_us);
        std::cmp::Reverse((holds || client.paused || rings, asked))
    });
    let others = sorted.split_off(room.min(sorted.len()));
    sorted.order_by_key(|client| client.id);
    (sorted, others)
}

fn line(client: &ClientView, now_us: u64, context: &PageContext) -> Html {
    let lang = context.lang;
    let inside = html! {
        <>
            { mark(client, 15) }
            <b>{ node_name(&headline(client, lang)) }</b>
            { bell(client, lang) }
            <div class="cm">{ bar(client, now_us, lang) }</div>
        </>
    };
    let (looked, onclick) = context.closely(Target::Client(client.id));
    // This line is too small to be a button, so it is a clickable `<div>`. Keyboard users reach the client through its
    // server.
    html! {
        <div
            class={classes!("client", "mini", looked.then_some("on"), client.paused.then_some("paused"))}
            {onclick}
            title={say::about(context, client, now_us)}
            data-kind="client"
            data-id={client.name.clone()}
        >
            { inside }
        </div>
    }
}

fn chip(
    class: &'static str,
    client: &ClientView,
    now_us: u64,
    context: &PageContext,
    inside: Html,
) -> Html {
    let about = say::about(context, client, now_us);
    let (looked, onclick) = context.closely(Target::Client(client.id));
    html! {
        <button
            type="button"
            class={classes!(class, client.paused.then_some("paused"))}
            {onclick}
            aria-pressed={looked.to_string()}
            title={about}
            data-kind="client"
            data-id={client.name.clone()}
        >
            { inside }
        </button>
    }
}

fn short(client: &ClientView, now_us: u64, context: &PageContext) -> Html {
    let lang = context.lang;
    let inside = html! {
        <>
            <div class="cm">{ mark(client, 18) }{ bar(client, now_us, lang) }</div>
            <div class="ct">
                <b>{ node_name(&headline(client, lang)) }</b>
                { for details(client, now_us, context).into_iter().take(1) }
            </div>
            { bell(client, lang) }
        </>
    };
    chip("client short", client, now_us, context, inside)
}

fn mark(client: &ClientView, size: u32) -> Html {
    let size = size.to_string();
    let letter: String = client.name.chars().take(2).collect();
    html! {
        <svg
            class="ctok"
            width={size.clone()}
            height={size}
            viewBox="-13 -13 26 26"
            aria-hidden="true"
        >
            <path class="cb" d="M-11 -11H11V7H3L-3 12V7H-11Z" />
            if client.paused {
                <path class="qh" d="M-11 -11H11V7H3L-3 12V7H-11Z" />
            }
            <text
                class="cid"
                y="-1.5"
                textLength={(letter.chars().count() > 1).then_some("17")}
                lengthAdjust="spacingAndGlyphs"
            >
                { letter.clone() }
            </text>
        </svg>
    }
}

/// A bar for the time left until the session expires. While the ensemble has no leader, the timeout does not run, and the
/// bar shows only a pattern.
fn bar(client: &ClientView, now_us: u64, lang: Lang) -> Html {
    let Some(session) = &client.session else {
        return Html::default();
    };
    let left = client.left(now_us);
    let state = match session.clock {
        ClockView::Runs { .. } if left < Some(250) => "low",
        ClockView::Runs { .. } => "runs",
        ClockView::Still => "still",
        ClockView::Closing | ClockView::Over => "over",
    };
    html! {
        <svg
            class={classes!("sbar", state)}
            width="100%"
            height="5"
            role="img"
            aria-label={say::clock(lang, client, session, now_us)}
            data-kind="session"
            data-id={client.name.clone()}
            data-state={state}
            data-left={left.map(|n| n.to_string())}
        >
            <rect class="sb" width="100%" height="5" />
            if let Some(left) = left {
                <rect class="sl" width={format!("{}%", left / 10)} height="5" />
            }
        </svg>
    }
}

/// The number of watches, and a bell that is highlighted in the step in which a watch event arrives.
fn bell(client: &ClientView, lang: Lang) -> Html {
    let rings = client.bell.as_ref().is_some_and(|bell| bell.rings);
    if client.watches == 0 && !rings {
        return Html::default();
    }
    html! {
        <span
            class={classes!("bell", rings.then_some("on"))}
            role="img"
            aria-label={say::bell(lang, client)}
            data-kind="bell"
            data-id={client.name.clone()}
            data-state={if rings { "rings" } else { "quiet" }}
        >
            <svg width="12" height="13" viewBox="0 0 12 13" aria-hidden="true">
                <path d="M1 9.5C2.5 8 2 3 6 2 10 3 9.5 8 11 9.5ZM4.8 11.5H7.2" />
            </svg>
            { client.watches }
        </span>
    }
}

/// The icon for a request's outcome, such as a tick or a cross. Each has its own shape, so it can be recognized without its
/// colour.
pub(in crate::stage::server_table) fn shape(class: &'static str) -> Html {
    let path = match class {
        "done" => "M1.5 5.5 4 8 8.5 2",
        "fail" => "M2 2 8 8M8 2 2 8",
        "open" => "M5 1.5A3.5 3.5 0 1 1 4.9 1.5Z",
        "never" => "M1.5 5H8.5",
        _ => "M2.8 3.2A2.2 2.2 0 1 1 5 5.2V6.4M5 8.3V9.3",
    };
    html! {
        <svg
            class={classes!("oc", class)}
            width="10"
            height="10"
            viewBox="0 0 10 10"
            aria-hidden="true"
        >
            <path d={path} />
        </svg>
    }
}

pub(in crate::stage::server_table) fn headline(client: &ClientView, lang: Lang) -> String {
    let asked = client.request.as_ref();
    let recipe = client.recipe.as_ref();
    if let Some(recipe) = recipe
        && !(recipe.over && asked.is_some_and(|asked| asked.since_us > recipe.since_us))
    {
        return recipe.standing.get(lang).to_owned();
    }
    match asked {
        Some(request) => request.text.clone(),
        None => match client.state {
            ClientState::Connecting => Word::Connecting.get(lang).to_owned(),
            ClientState::Connected => Word::Idle.get(lang).to_owned(),
            ClientState::Closed => Word::SessionClosed.get(lang).to_owned(),
            ClientState::Expired => Word::SessionExpired.get(lang).to_owned(),
        },
    }
}

/// The lines below a client's headline, the most important first.
fn details(client: &ClientView, now_us: u64, context: &PageContext) -> Vec<Html> {
    let lang = context.lang;
    let line = |said: String| html! { <span>{ said }</span> };
    let Some(request) = &client.request else {
        let session = page_words::session(lang, client.timeout_ms);
        return vec![line(session)];
    };
    let trouble = say::trouble(lang, client).map(line);
    let held = say::held(lang, client, now_us).map(line);
    let outcome = outcome(client, request, context);
    match request.outcome {
        OutcomeView::Unknown => {
            let waited = line(say::waited(lang, request, now_us));
            [Some(outcome), trouble, Some(waited)]
        }
        _ if client.recipe.is_some() => [trouble, held, Some(outcome)],
        _ => [Some(outcome), trouble, None],
    }
    .into_iter()
    .flatten()
    .collect()
}

/// What the client knows about its newest request, as icon, colour and text.
fn outcome(client: &ClientView, request: &RequestView, context: &PageContext) -> Html {
    let mark = match request.outcome {
        OutcomeView::Pending => "open",
        OutcomeView::Confirmed(_) => "done",
        OutcomeView::Failed(_) => "fail",
        OutcomeView::Unknown => "unknown",
        OutcomeView::NeverSent => "never",
    };
    let said = say::outcome(context, request);
    // If a confirmed write was lost later, do not show the tick for the client's OK, because it would contradict the word
    // "lost".
    let (sign, bad) = match (say::is_lost(context, request), request.given_up) {
        (true, true) => ("never", false),
        (true, false) => ("fail", true),
        (false, _) => (mark, request.outcome == OutcomeView::Unknown),
    };
    html! {
        <span data-kind="outcome" data-id={client.name.clone()} data-state={mark}>
            { shape(sign) }
            if bad {
                <em class="bad">{ said }</em>
            } else {
                { said }
            }
        </span>
    }
}

/// Renders a client as a single line, for layouts in which the server table has no client column.
pub(in crate::stage::server_table) fn client_line(
    client: &ClientView,
    now_us: u64,
    context: &PageContext,
) -> Html {
    let lang = context.lang;
    let first = details(client, now_us, context).into_iter().next();
    let inside = html! {
        <>
            <div class="cm">{ mark(client, 22) }{ bar(client, now_us, lang) }</div>
            <span class="cl">
                <b>{ node_name(&headline(client, lang)) }</b>
                { " " }
                { first }
            </span>
            { bell(client, lang) }
        </>
    };
    chip("cline", client, now_us, context, inside)
}
