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
    let lang = use_desk().lang;
    let mut parts: Vec<Html> = Vec::new();
    let mut rest: &str = &props.text;
    while let Some(mark) = glossary::first_mark(rest) {
        let (at, word) = (mark.start, &rest[mark.start + 1..mark.end - 1]);
        let is_server = rest[at..].starts_with('[');
        let (plain, before) = match is_server {
            true => (&rest[..at], ""),
            false => opening_signs(&rest[..at]),
        };
        let before = before.to_owned();
        parts.push(with_issues(plain));
        rest = &rest[mark.end..];
        if is_server {
            parts.push(html! { <span class="sref">{ word }</span> });
            continue;
        }
        // A lesson may be in another language than the page.
        let line =
            glossary::explained(word, lang).or_else(|| glossary::explained(word, lang.other()));
        let (behind, after) = closing_signs(rest);
        let behind = behind.to_owned();
        rest = after;
        parts.push(html! { <Explained word={word.to_owned()} line={line.unwrap_or_default()} {before} {behind} /> });
    }
    parts.push(with_issues(rest));
    parts.into_iter().collect()
}

/// Cuts off the brackets at the end of a text. They go with the word that follows, so that they never end a line.
pub(super) fn opening_signs(text: &str) -> (&str, &str) {
    text.split_at(text.trim_end_matches(['(', '（']).len())
}

/// Cuts off the punctuation at its start, which goes with the word before, so that it never begins a line.
pub(super) fn closing_signs(text: &str) -> (&str, &str) {
    let rest = text.trim_start_matches(|it| "，。：；、）,.:;)".contains(it));
    text.split_at(text.len() - rest.len())
}

/// `ZOOKEEPER-4646` is a link.
pub(super) fn with_issues(text: &str) -> Html {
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
pub(super) struct ExplainedProps {
    pub(super) word: AttrValue,
    /// What it means.
    pub(super) line: &'static str,
    #[prop_or_default]
    pub(super) before: AttrValue,
    #[prop_or_default]
    pub(super) behind: AttrValue,
}

/// A word with a dotted line: pressed, it says what it means. Esc, or leaving it, closes that again.
#[component]
pub(super) fn Explained(props: &ExplainedProps) -> Html {
    let open = use_state(|| false);
    let onkeydown = close_on_escape(&open);
    html! {
        <span class="tw">{ &props.before }
            <button type="button" class="term" aria-expanded={open.to_string()} onclick={toggle(&open)} onblur={set_to(&open, false)} {onkeydown}
                data-kind="term" data-id={props.word.clone()}>{ &props.word }</button>
            <span class="tip" role="status">if *open { <span>{ props.line }</span> }</span>{ &props.behind }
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
