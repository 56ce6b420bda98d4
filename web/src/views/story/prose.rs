//! A lesson's formatted text in the player: how long it is, and what its links and code blocks do.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;
use zablab_lab::lesson::{Element, Node};
use zablab_lab::navigation::{Address, AuthorLink, Key, UnitFile};

use super::story_words::Word;
use super::terms::with_issues;
use crate::sources::lesson_source::{beside_lesson, bundled};
use crate::sources::link;
use crate::views::book::in_player;
use crate::widgets::context::{set_to, use_page_context};
use crate::widgets::destination::{Destination, in_this_tab};
use crate::widgets::lesson_context::LessonTexts;

/// About this many bytes fill a line below the stage.
const LINE: usize = 90;
const LINES_BELOW_STAGE: usize = 4;

pub(crate) fn formatted(nodes: &[Node]) -> Html {
    in_player(&zablab_book::prose::formatted(nodes))
}

impl LessonTexts {
    /// Renders a heading or an answer, with its formulas.
    pub(crate) fn line(&self, text: &str) -> Html {
        self.formula_lines
            .get(text)
            .map_or_else(|| text.into(), formatted)
    }
}

/// Renders a text in a place that has room for only one paragraph. If `nodes` is not exactly one paragraph, the unformatted
/// text `plain` is shown instead.
pub(crate) fn paragraph(nodes: &[Node], plain: &str) -> Html {
    match nodes {
        [Node::Element(Element::Paragraph, inside)] => formatted(inside),
        _ => with_issues(plain),
    }
}

/// Whether the text has code, a table, an image, or more lines than fit well below the stage.
pub(super) fn is_long(nodes: &[Node]) -> bool {
    lines(nodes) > LINES_BELOW_STAGE
}

fn lines(blocks: &[Node]) -> usize {
    let of = |block: &Node| match block {
        Node::CodeBlock(_) | Node::Element(Element::Table, _) => LINES_BELOW_STAGE + 1,
        Node::Element(
            Element::List(_) | Element::Quote | Element::Language(_) | Element::Footnote(_),
            inside,
        ) => lines(inside),
        _ => length(std::slice::from_ref(block)).div_ceil(LINE),
    };
    blocks.iter().map(of).sum()
}

/// The length in bytes. A Chinese character has three bytes and takes about as much room as three English letters.
fn length(nodes: &[Node]) -> usize {
    let of = |node: &Node| match node {
        Node::Text(text) | Node::Code(text) | Node::CodeBlock(text) | Node::Server(text) => {
            text.len()
        }
        Node::Term { word, .. } => word.len(),
        Node::Break => LINE / 2,
        Node::Element(_, inside) => length(inside),
        Node::Image(_) => LINE * (LINES_BELOW_STAGE + 1),
        Node::Formula(formula) => {
            formula.plain().len() + usize::from(formula.is_block()) * 2 * LINE
        }
    };
    nodes.iter().map(of).sum()
}

#[derive(PartialEq, Properties)]
pub(crate) struct LinkProps {
    pub(crate) href: AttrValue,
    pub(crate) children: Html,
}

/// A link in a lesson. One that would leave a frame, a homework or the editor opens a new tab.
#[component]
pub(crate) fn Link(props: &LinkProps) -> Html {
    let context = use_page_context();
    let (lesson, inside) = (&context.lesson, props.children.clone());
    let in_new_tab = |href: String| {
        html! { <a {href} target="_blank" rel="noopener noreferrer">{ inside.clone() }</a> }
    };
    let file = lesson.unit.as_ref().map(|shown| UnitFile {
        part: (!lesson.is_units_text).then_some(shown.at),
        ..shown.file()
    });
    let destination = match AuthorLink::resolve(&props.href, file) {
        AuthorLink::Moment(place) => Destination::Within(place),
        AuthorLink::Part { index, chapter } => Destination::Within(
            Address::default()
                .with_part(Some(index))
                .with_chapter(chapter.as_deref()),
        ),
        AuthorLink::Bundled { id, chapter } if bundled::card(&id).is_some() => {
            Destination::bundled(id, chapter)
        }
        AuthorLink::Bundled { .. } | AuthorLink::Page(_) => {
            return in_new_tab(props.href.to_string());
        }
        AuthorLink::Elsewhere => {
            return in_new_tab(beside_lesson(&props.href, lesson.address.as_deref()));
        }
    };
    let href = Address::parse(&destination.href())
        .with_lang(context.lang)
        .to_string();
    let stays = matches!(&destination, Destination::Within(place) if place.overlay().is_none() && !place.has(Key::Run));
    if !stays && !lesson.opens_lessons {
        return in_new_tab(href);
    }
    html! { <a {href} onclick={in_this_tab(context.visit(destination))}>{ inside }</a> }
}

#[derive(PartialEq, Properties)]
pub(crate) struct CodeProps {
    pub(crate) code: AttrValue,
}

#[component]
pub(crate) fn CopyButton(props: &CodeProps) -> Html {
    let lang = use_page_context().lang;
    let label = use_state(|| Word::Copy);
    let onclick = callback!([label, props.code], move |_: MouseEvent| {
        let (label, code) = (label.clone(), code.clone());
        spawn_local(async move {
            let copied = link::copy(&code).await;
            label.set(copied.map_or(Word::CopyByHand, |()| Word::Copied));
        });
    });
    html! {
        <button
            type="button"
            class="btn"
            lang={lang.tag()}
            {onclick}
            onblur={set_to(&label, Word::Copy)}
            data-kind="story"
            data-id="copy"
        >
            { label.get(lang) }
        </button>
    }
}
