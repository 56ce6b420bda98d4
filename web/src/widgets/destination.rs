//! The places that a link in the page can lead to, and their addresses.

use yew::prelude::*;
use zablab_lab::course::BuiltInUnit;
use zablab_lab::navigation::{Address, Key, Overlay, Role};
use zablab_lab::practice::PracticeKind;
use zablab_lab::progress::{LastPlace, LessonPart, Progress, RouteStep};
use zablab_lab::search::PageTool;

use crate::browser::{address, book};
use crate::widgets::context::{Layout, use_page_context};

/// Where the reader wants to go.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Destination {
    /// The lesson list.
    List,
    /// The page that the lesson list covers. Going there closes the list.
    BehindList,
    /// The bundled lesson with this id.
    Lesson(String),
    /// All lessons of a bundled course or of the short route, opened as one sequence. A lecture
    /// plan opens in lecture mode.
    Course(BuiltInUnit),
    /// A step of the short route, at the place where the reader stopped in it.
    Route(RouteStep, Option<LastPlace>),
    /// Practice questions of this kind, or of the kind that was practised last.
    Practice(Option<PracticeKind>),
    /// The simulation that this scenario script describes.
    Script(String),
    Tool(PageTool),
    Search,
    /// The glossary, at the term with this id or else at its top.
    Glossary(String),
    /// "ZAB on one page", at this place or else at its top.
    Rules(String),
    /// A link on that sheet. Back returns to `place`.
    FromRules {
        place: String,
        to: Box<Self>,
    },
    Chapter {
        lesson: String,
        chapter: String,
    },
    /// A chapter in the Read view, for a text that the player omits.
    Passage {
        lesson: String,
        chapter: String,
    },
    /// The task of the lesson with this id.
    Task(String),
    /// The next question that the reader has missed.
    Review,
    /// The place in the open lesson or unit that this fragment names.
    Within(Address),
}

impl Destination {
    pub(crate) fn resuming(step: RouteStep, progress: &Progress) -> Self {
        let place = progress.place.clone();
        Self::Route(step, place.filter(|place| place.lesson == step.id()))
    }

    /// The file to which this leads a reader who has come from the book.
    pub(crate) fn in_book(&self) -> Option<String> {
        match self {
            Self::BehindList => book::way_back(),
            Self::Lesson(id) => book::article(id, ""),
            Self::Passage { lesson, chapter } | Self::Chapter { lesson, chapter } => {
                book::article(lesson, chapter)
            }
            _ => None,
        }
    }

    pub(crate) fn href(&self) -> String {
        if let Some(file) = self.in_book() {
            return file;
        }
        let kept = || Address::default().with_all(Role::Preference, &address::query());
        let named = |key, value: &str| {
            Address::default()
                .with(key, value)
                .with_all(Role::Preference, &address::query())
        };
        let in_story = |id: &str| named(Key::Scenario, id).with(Key::Ui, "story");
        let covered = |overlay| Address::default().with_overlay(Some(&overlay));
        let address = match self {
            Self::BehindList => Address::default(),
            Self::List => covered(Overlay::List),
            Self::Search => covered(Overlay::Search(String::new())),
            Self::Glossary(term) => covered(Overlay::Glossary(term.clone())),
            // A bare fragment would pass for a link to an element, and there is none of that id.
            Self::Rules(place) => named(Key::Ui, "story").with(Key::Rules, place.as_str()),
            Self::FromRules { to, .. } => return to.href(),
            Self::Review => kept().with(Key::Ui, "story").with(Key::Review, "on"),
            Self::Lesson(id) => named(Key::Scenario, id),
            Self::Chapter { lesson, chapter } => in_story(lesson).with_chapter(chapter.as_str()),
            Self::Passage { lesson, chapter } => named(Key::Scenario, lesson)
                .with(Key::Ui, "read")
                .with_chapter(chapter.as_str()),
            Self::Task(lesson) => in_story(lesson).with(Key::Task, "on"),
            Self::Course(unit @ BuiltInUnit::Lecture(_)) => {
                named(Key::Course, unit.id()).with(Key::Ui, "present")
            }
            Self::Course(unit) => named(Key::Course, unit.id()),
            Self::Route(RouteStep::Drill(kind), _) => named(Key::Practice, kind.name()),
            Self::Route(RouteStep::Lesson(index), place) => {
                named(Key::Course, BuiltInUnit::Route.id())
                    .with_fragment_of(&in_unit(*index, place.as_ref()))
            }
            Self::Practice(kind) => {
                named(Key::Practice, kind.unwrap_or(PracticeKind::Survival).name())
            }
            Self::Script(script) => kept()
                .with(Key::Ui, "story")
                .with_chapter("ready")
                .with(Key::Run, script.as_str()),
            Self::Tool(tool @ PageTool::Console) => {
                named(Key::Scenario, tool.opening().0).with(Key::Consoles, "on")
            }
            Self::Tool(tool) => in_story(tool.opening().0).with(Key::Map, "write"),
            Self::Within(place) => address::current().with_fragment_of(place),
        };
        address.to_string()
    }

    pub(crate) fn bundled(lesson: String, chapter: Option<String>) -> Self {
        match chapter {
            Some(chapter) => Self::Chapter { lesson, chapter },
            None => Self::Lesson(lesson),
        }
    }
}

/// The fragment that names a unit's lesson, and a place in it.
pub(crate) fn in_unit(index: usize, place: Option<&LastPlace>) -> Address {
    let lesson = Address::default().with_part(Some(index));
    match place {
        Some(place) if place.part == LessonPart::Task => lesson.with(Key::Task, "on"),
        Some(place) => lesson.with_chapter(place.chapter.as_str()),
        None => lesson,
    }
}

/// Follows a link without loading the page again, unless the click asks for another tab or window.
pub(crate) fn in_this_tab(follow: Callback<MouseEvent>) -> Callback<MouseEvent> {
    Callback::from(move |event: MouseEvent| {
        if !(event.ctrl_key() || event.meta_key() || event.shift_key() || event.alt_key()) {
            event.prevent_default();
            follow.emit(event);
        }
    })
}

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) to: Destination,
    #[prop_or_default]
    pub(crate) class: Classes,
    #[prop_or_default]
    pub(crate) kind: Option<AttrValue>,
    #[prop_or_default]
    pub(crate) id: Option<AttrValue>,
    pub(crate) children: Html,
}

#[component]
pub(crate) fn LinkTo(props: &Props) -> Html {
    let context = use_page_context();
    // Except on a phone, the list opens with the focus in the search, so one Tab stop serves both.
    let tabindex =
        (props.to == Destination::Search && context.layout != Layout::Phone).then_some("-1");
    let onclick = in_this_tab(context.visit(props.to.clone()));
    html! {
        <a
            href={props.to.href()}
            class={props.class.clone()}
            {tabindex}
            {onclick}
            data-kind={props.kind.clone()}
            data-id={props.id.clone()}
        >
            { props.children.clone() }
        </a>
    }
}
