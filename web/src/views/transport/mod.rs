//! The playback bar: play, step, the slider, speed, branches (forks of the run), breakpoints, bookmarks and "go to".
//! It has three forms, for a wide screen, for an embedded page and for a phone:
//!
//! ```text
//!   branch ⌄ | first  ◂◂  ◂  ▶  ▸  ▸▸ | slider | 44/68 | step ⌄ speed ⌄ undo ⚑ ★ link      widescreen
//!              first  ◂  ▶  ▸  ▸▸     | slider | 44/68 | speed ⌄ link ⋮                    embed
//!   slider 44/68  /  first ◂ ▶ ▸ ▸▸ speed ⋮                                                phone
//! ```
//! The `⋮` menu holds whatever does not fit in a narrow bar. A popover queries the simulator only while it is open.

mod bookmarks;
mod branches;
mod breakpoints;
mod compare;
mod cover;
mod go;
mod more;
mod slider;
mod words;

use yew::prelude::*;
use zablab_lab::{Action, Direction, Speed, Transport, Unit};
use zablab_view::Text;

use self::bookmarks::BookmarkList;
use self::branches::BranchTree;
use self::breakpoints::BreakpointList;
use self::go::GoField;
use self::more::More;
use self::slider::slider;
use crate::base::lab_handle::LabHandle;
use crate::base::words as page;
use crate::widgets::context::{Layout, PageContext, use_page_context};
use crate::widgets::icon::{Icon, icon_button};
use crate::widgets::popover::{Item, Popover};

pub(crate) use self::compare::ComparePanel;
pub(crate) use self::words::Word;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) transport: Transport,
    pub(crate) lab: LabHandle<u64>,
    /// The caption of the current step, for screen readers.
    pub(crate) sentence: String,
    /// Number of servers.
    pub(crate) servers: u8,
    /// The "go to" field opens whenever this changes to a non-zero value.
    pub(crate) summons: u32,
    pub(crate) on_link: Callback<MouseEvent>,
}

#[component]
pub(crate) fn TransportBar(props: &Props) -> Html {
    let context = use_page_context();
    let t = &props.transport;
    let slider = slider(&context, t, &props.sentence);
    let (icon, name) = (Icon::Link.html(), context.word(page::Word::CopyLink));
    let copy = props.on_link.clone();
    let link = icon_button("btn i quiet", icon, name, "transport", "link", copy);
    let more = || {
        html! {
            <Popover
                id="more"
                label={Word::More.get(context.lang)}
                face={Icon::More.html()}
                class="i quiet"
            >
                <More
                    transport={t.clone()}
                    lab={props.lab.clone()}
                    servers={props.servers}
                    on_link={props.on_link.clone()}
                />
            </Popover>
        }
    };
    let label = context.word(page::Word::Transport);
    match context.layout {
        Layout::Phone => html! {
            <footer class="transport mtrans" aria-label={label}>
                <div class="mt1">{ slider }{ count(&context, props) }</div>
                <div class="mt2">
                    { keys(&context, t) }
                    <span class="pair">{ speed(&context, t.speed) }{ more() }</span>
                </div>
            </footer>
        },
        Layout::Embed => html! {
            <footer class="transport" aria-label={label}>
                { keys(&context, t) }
                { slider }
                { count(&context, props) }
                <div class="opts">{ speed(&context, t.speed) }{ link }{ more() }</div>
            </footer>
        },
        Layout::Widescreen => html! {
            <footer class="transport" aria-label={label}>
                { branch(&context, props) }
                { keys(&context, t) }
                { slider }
                { count(&context, props) }
                <div class="opts">
                    { unit(&context, t) }
                    { speed(&context, t.speed) }
                    { edits(&context, t) }
                    { marks(&context, props) }
                    { link }
                </div>
            </footer>
        },
    }
}

fn keys(context: &PageContext, t: &Transport) -> Html {
    let behind = t.step > 0;
    let (icon, word, action) = if t.playing {
        (Icon::Stop, page::Word::Stop, Action::Pause)
    } else {
        (Icon::Play, page::Word::Play, Action::Play)
    };
    let (back, forward) = (Direction::Back, Direction::Forward);
    let notable = |direction| Action::StepBy(Unit::Notable, direction);
    let button = |icon: Icon, word: page::Word, id: &'static str, on: bool, action: Action| {
        let class = if id == "play" { "btn i play" } else { "btn i" };
        let (name, onclick) = (context.word(word), on.then(|| context.ask(action)));
        icon_button(class, icon.html(), name, "transport", id, onclick)
    };
    html! {
        <div class="keys">
            { button(Icon::First, page::Word::FirstStep, "first", behind, Action::Seek(0)) }
            if context.layout == Layout::Widescreen {
                { button(Icon::PreviousNotable, page::Word::PreviousNotable, "previous-notable", behind, notable(back)) }
            }
            { button(Icon::Back, page::Word::StepBack, "back", behind, Action::StepUnit(back)) }
            { button(icon, word, "play", true, action) }
            { button(Icon::Forward, page::Word::StepForward, "forward", true, Action::StepUnit(forward)) }
            { button(Icon::NextNotable, page::Word::NextNotable, "next-notable", true, notable(forward)) }
        </div>
    }
}

/// The step counter, which opens the "go to" field when pressed.
fn count(context: &PageContext, props: &Props) -> Html {
    let t = &props.transport;
    let face = html! {
        <span class="count">
            <b>{ t.step }</b>
            <span>{ "/" }{ t.total }</span>
            if t.concurrent > 0 {
                <i class="conc" title={words::concurrent(context.lang, t.concurrent)}>
                    { "+" }
                    { t.concurrent }
                </i>
            }
        </span>
    };
    let label = format!(
        "{}: {}",
        Word::GoTo.get(context.lang),
        page::step_of(context.lang, t.step, t.total)
    );
    html! {
        <Popover id="go" {label} {face} class={classes!("quiet", "where")} summons={props.summons}>
            <GoField lab={props.lab.clone()} step={t.step} />
        </Popover>
    }
}

/// The undo and redo buttons. Each tooltip names the action concerned, as in `Undo: S3 loses power`.
pub(crate) fn edits(context: &PageContext, t: &Transport) -> Html {
    let edit =
        |icon: Icon, word: page::Word, id: &'static str, name: &Option<Text>, action: Action| {
            let said = name.as_ref().map(|name| name.get(context.lang));
            let title = page::named(context.lang, word, said.unwrap_or_default());
            let onclick = said.map(|_| context.ask(action));
            icon_button("btn i quiet", icon.html(), title, "transport", id, onclick)
        };
    html! {
        <>
            { edit(Icon::Undo, page::Word::Undo, "undo", &t.undo, Action::Undo) }
            { edit(Icon::Redo, page::Word::Redo, "redo", &t.redo, Action::Redo) }
        </>
    }
}

pub(crate) fn speed(context: &PageContext, current: Speed) -> Html {
    let label = format!("{}: {}", context.word(page::Word::Speed), current.label());
    let face = html! { <>{ current.label() }{ Icon::Down.at(12) }</> };
    let item = |speed: Speed| {
        html! {
            <Item
                kind="speed"
                id={speed.per_mille().to_string()}
                onclick={context.ask(Action::SetSpeed(speed))}
                on={speed == current}
            >
                { speed.label() }
            </Item>
        }
    };
    html! {
        <Popover id="speed" {label} {face} class={classes!("quiet")}>
            { for Speed::ALL.into_iter().map(item) }
        </Popover>
    }
}

fn unit(context: &PageContext, t: &Transport) -> Html {
    let (name, _) = words::unit(context.lang, t.unit);
    let label = words::step_unit(context.lang, name);
    let face = html! { <>{ label.clone() }{ Icon::Down.at(12) }</> };
    html! {
        <Popover id="unit" {label} {face} class={classes!("quiet", "unit")}>
            { unit_list(context, t.unit) }
        </Popover>
    }
}

/// The menu of the five step sizes, such as message or phase, each with a description of where it stops.
fn unit_list(context: &PageContext, chosen: Unit) -> Html {
    let item = |unit: Unit| {
        let (name, about) = words::unit(context.lang, unit);
        html! {
            <Item
                kind="unit"
                id={unit.word()}
                onclick={context.ask(Action::SetUnit(unit))}
                on={unit == chosen}
                {about}
            >
                { name }
            </Item>
        }
    };
    Unit::ALL.into_iter().map(item).collect()
}

fn branch(context: &PageContext, props: &Props) -> Html {
    let name = branches::shown(context.lang, &props.transport);
    let label = page::named(context.lang, page::Word::Branch, &name);
    let face = html! {
        <>
            { Icon::Branch.html() }
            <span class="name">{ name }</span>
            { Icon::Down.at(12) }
        </>
    };
    html! {
        <Popover id="branch" {label} {face} class={classes!("branch")}>
            <BranchTree lab={props.lab.clone()} />
        </Popover>
    }
}

/// Breakpoints and bookmarks.
fn marks(context: &PageContext, props: &Props) -> Html {
    let t = &props.transport;
    let flags = Word::Breakpoints.get(context.lang);
    let books = Word::Bookmarks.get(context.lang);
    let face = html! {
        <>
            { Icon::Flag.html() }
            if t.breakpoints > 0 {
                <i class="badge">{ t.breakpoints }</i>
            }
        </>
    };
    html! {
        <>
            <Popover id="breakpoints" label={flags} {face} class={classes!("i", "quiet")}>
                <BreakpointList lab={props.lab.clone()} servers={props.servers} />
            </Popover>
            <Popover
                id="bookmarks"
                label={books}
                face={Icon::Bookmark.html()}
                class={classes!("i", "quiet")}
            >
                <BookmarkList lab={props.lab.clone()} step={t.step} />
            </Popover>
        </>
    }
}
