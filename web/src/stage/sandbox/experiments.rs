//! The ways from the sandbox to the experiments of the bundled lessons.

use yew::prelude::*;
use zablab_lab::Card;
use zablab_view::Lang;
use zablab_view::Text;
use zablab_view::experiment::Measure;

use crate::sources::lesson_source::bundled;
use crate::widgets::context::{Layout, PageContext, use_page_context};
use crate::widgets::destination::Destination;
use crate::widgets::icon::Icon;
use crate::widgets::popover::{Item, Popover};

crate::base::words::words! {
    Experiments: "Experiments", "实验";
}

struct Entry {
    lesson: String,
    title: Text,
    /// "Servers → messages"
    about: Text,
    measures: Vec<Measure>,
    destination: Destination,
}

thread_local! {
    /// The scripts are parsed only when an entry or a count is shown.
    static ENTRIES: Vec<Entry> =
        bundled::library().cards().iter().filter_map(Entry::of).collect();
}

impl Entry {
    fn of(card: &Card) -> Option<Self> {
        let listed = card.experiment.as_ref()?;
        let experiment = listed.read()?;
        let measures = experiment.measures().to_vec();
        let names = Text::joined(measures.iter().map(|it| it.short_name()), ", ", "、");
        Some(Self {
            lesson: card.id.clone(),
            title: listed.title.clone(),
            about: Text::joined([experiment.label().clone(), names], " → ", " → "),
            measures,
            destination: Destination::Chapter {
                lesson: card.id.clone(),
                chapter: listed.chapter.clone(),
            },
        })
    }
}

/// The first experiment that plots this measure.
pub(crate) fn destination(measure: Measure) -> Option<Destination> {
    ENTRIES.with(|all| {
        let entry = all.iter().find(|it| it.measures.contains(&measure))?;
        Some(entry.destination.clone())
    })
}

pub(crate) fn menu(context: &PageContext) -> Html {
    let label = Word::Experiments.get(context.lang);
    let face = html! {
        <>
            { Icon::Curve.html() }
            <span class="experiments-name" aria-hidden="true">{ label }</span>
        </>
    };
    html! {
        if context.lesson.opens_lessons && context.layout != Layout::Phone {
            <Popover id="experiments" {label} {face} class="experiments"><Entries /></Popover>
        }
    }
}

/// A phone's title has no room beside it, so there the entries unfold in the menu of the views.
pub(crate) fn submenu(context: &PageContext) -> Html {
    html! {
        if context.lesson.opens_lessons {
            <details class="experiments-submenu">
                <summary class="item" data-kind="popover" data-id="experiments">
                    <span>{ Icon::Curve.html() }{ Word::Experiments.get(context.lang) }</span>
                    { Icon::Down.at(14) }
                </summary>
                <Entries />
            </details>
        }
    }
}

#[component]
fn Entries() -> Html {
    let context = use_page_context();
    let item = |entry: &Entry| {
        html! {
            <Item
                kind="open-experiment"
                id={entry.lesson.clone()}
                onclick={context.visit(entry.destination.clone())}
                about={entry.about.get(context.lang).to_owned()}
            >
                { entry.title.get(context.lang) }
            </Item>
        }
    };
    ENTRIES.with(|all| all.iter().map(item).collect())
}
