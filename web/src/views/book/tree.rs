//! Converts the book's tree of elements into Yew's, and gives its widgets their behaviour.

use yew::prelude::*;
use yew::virtual_dom::VTag;
use zablab_book::tree::{Element, Node, Widget};

use super::reading::FigureSlot;
use crate::views::story::{CopyButton, Explained, LessonImage, Link};

/// An article explains its terms itself, and has given its links their addresses.
#[derive(Clone, Copy, PartialEq)]
enum ShownIn {
    Player,
    Article,
}

pub(crate) fn in_player(nodes: &[Node]) -> Html {
    all(nodes, ShownIn::Player)
}

pub(crate) fn in_article(article: &Element) -> Html {
    converted(article, ShownIn::Article)
}

fn all(nodes: &[Node], place: ShownIn) -> Html {
    let one = |node: &Node| match node {
        Node::Text(text) => text.into(),
        Node::Element(element) => converted(element, place),
        Node::Svg(markup) => Html::from_html_unchecked(markup.clone().into()),
        Node::Stage(_) => Html::from_html_unchecked(node.to_string().into()),
    };
    nodes.iter().map(one).collect()
}

fn converted(element: &Element, place: ShownIn) -> Html {
    let inside = all(&element.children, place);
    let inside = match (&element.widget, place) {
        (Some(Widget::Term { word, line }), ShownIn::Player) => {
            return html! { <Explained word={word.clone()} line={*line} /> };
        }
        (Some(Widget::Link(href)), ShownIn::Player) => {
            return html! { <Link href={href.clone()}>{ inside }</Link> };
        }
        (Some(Widget::Image(image)), ShownIn::Player) => {
            return html! { <LessonImage image={image.clone()} /> };
        }
        (Some(Widget::Code(code)), _) => html! {
            <>
                <CopyButton code={code.clone()} />
                { inside }
            </>
        },
        (Some(Widget::Figure(chapter)), _) => {
            html! {
                <>
                    { inside }
                    <FigureSlot chapter={chapter.clone()} />
                </>
            }
        }
        (Some(Widget::KeyFigure(chapter)), _) => html! {
            <>
                { inside }
                <FigureSlot chapter={chapter.clone()} is_key=true />
            </>
        },
        _ => inside,
    };
    let mut tag = VTag::new(element.tag);
    for (name, value) in &element.attributes {
        tag.add_attribute(name, value.clone());
    }
    tag.add_child(inside);
    tag.into()
}
