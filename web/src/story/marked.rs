//! A text with marks: `{word}` is explained where it stands, `[S1]` is a server on the page, and the number of an issue
//! of ZooKeeper leads to it.

use yew::prelude::*;
use zablab_lab::glossary;

use crate::desk::{set_to, toggle, use_desk};

/// Properties of [`Marked`].
#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) text: AttrValue,
}

/// The text.
#[component]
pub(crate) fn Marked(props: &Props) -> Html {
    let mut parts: Vec<Html> = Vec::new();
    let mut rest: &str = &props.text;
    while let Some(at) = rest.find(['{', '[']) {
        let is_server = rest[at..].starts_with('[');
        // Signs stay with their word: a bracket must not end a line, nor a comma begin one.
        let plain = rest[..at].trim_end_matches(|c| !is_server && "(（".contains(c));
        let before = rest[plain.len()..at].to_owned();
        parts.push(with_issues(plain));
        let Some(end) = rest[at..].find(if is_server { ']' } else { '}' }) else {
            break;
        };
        let word = &rest[at + 1..at + end];
        rest = &rest[at + end + 1..];
        if is_server {
            parts.push(html! { <span class="sref">{ word }</span> });
            continue;
        }
        let after = rest.trim_start_matches(|c| "，。：；、）,.:;)".contains(c));
        let behind = rest[..rest.len() - after.len()].to_owned();
        rest = after;
        parts.push(html! { <Explained word={word.to_owned()} {before} {behind} /> });
    }
    parts.push(with_issues(rest));
    parts.into_iter().collect()
}

/// `ZOOKEEPER-4646` is a link.
fn with_issues(text: &str) -> Html {
    const PROJECT: &str = "ZOOKEEPER-";
    let (mut parts, mut plain) = (Vec::new(), 0);
    for (at, _) in text.match_indices(PROJECT) {
        let from = at + PROJECT.len();
        let end = from + text[from..].bytes().take_while(u8::is_ascii_digit).count();
        if end > from {
            let issue = &text[at..end];
            let href = format!("https://issues.apache.org/jira/browse/{issue}");
            parts.push(html! { { &text[plain..at] } });
            parts.push(html! { <a {href} target="_blank" rel="noopener noreferrer" data-kind="issue" data-id={issue.to_owned()}>{ issue }</a> });
            plain = end;
        }
    }
    parts.push(html! { { &text[plain..] } });
    parts.into_iter().collect()
}

/// Properties of [`Explained`].
#[derive(PartialEq, Properties)]
struct ExplainedProps {
    word: AttrValue,
    before: AttrValue,
    behind: AttrValue,
}

/// A word with a dotted line: pressed, it says what it means. Esc, or leaving it, closes that again.
#[component]
fn Explained(props: &ExplainedProps) -> Html {
    let desk = use_desk();
    let open = use_state(|| false);
    let Some(line) = glossary::explained(&props.word, desk.lang) else {
        return html! {<>{ &props.before }{ &props.word }{ &props.behind }</>};
    };
    let onkeydown = close_on_escape(&open);
    html! {
        <span class="tw">{ &props.before }
            <button type="button" class="term" aria-expanded={open.to_string()} onclick={toggle(&open)} onblur={set_to(&open, false)} {onkeydown}
                data-kind="term" data-id={props.word.clone()}>{ &props.word }</button>
            <span class="tip" role="status">if *open { <span>{ line }</span> }</span>{ &props.behind }
        </span>
    }
}

/// Esc closes what is open, and the page then leaves that key alone.
pub(super) fn close_on_escape(open: &UseStateHandle<bool>) -> Callback<KeyboardEvent> {
    callback!([open], move |event: KeyboardEvent| {
        if event.key() == "Escape" && *open {
            event.prevent_default();
            open.set(false);
        }
    })
}
