//! Decides what the page prints, and puts the handout into the document while the browser prints.

use std::cell::{Cell, RefCell};

use gloo_events::EventListener;
use yew::prelude::*;
use zablab_lab::Lab;
use zablab_lab::course::UnitRecord;
use zablab_lab::navigation::Ui;
use zablab_view::Lang;

use super::FigureHandle;
use crate::browser::scheduler;
use crate::sources::link::{self, LinkOptions};
use crate::views::book::Handout;
use crate::views::story::Word;
use crate::widgets::context::{PageContext, use_page_context};

thread_local! {
    /// The language chosen in the "Share" dialog, if the current print was started there and not with the browser's command.
    static FROM_SHARE: Cell<Option<Lang>> = const { Cell::new(None) };
    /// The pages that the current print shows in place of a handout.
    static OTHER_PAGES: RefCell<Option<Html>> = const { RefCell::new(None) };
    /// The printed form of a dialog that covers the lesson.
    static COVERING_PAGES: RefCell<Option<Html>> = const { RefCell::new(None) };
}

/// What the reader's answers count towards.
#[derive(Clone, PartialEq)]
pub(crate) enum Scoring {
    Unscored,
    /// Homework that still asks for the student's name. No lesson is on the screen yet.
    NotBegun,
    /// Homework or practice.
    Lesson,
    Unit(UnitRecord),
}

/// Opens the browser's print dialog with the handout for a class.
pub(crate) fn print_handout(lang: Lang) {
    FROM_SHARE.set(Some(lang));
    if gloo_utils::window().print().is_err() {
        FROM_SHARE.set(None);
    }
}

/// Opens the browser's print dialog with these pages.
pub(crate) fn print_pages(pages: Html) {
    OTHER_PAGES.set(Some(html! { <div class="paper">{ pages }</div> }));
    if gloo_utils::window().print().is_err() {
        OTHER_PAGES.set(None);
    }
}

/// Makes the browser's own command print these pages, until they are taken back with `None`.
pub(crate) fn set_covering_pages(pages: Option<Html>) {
    COVERING_PAGES.set(pages);
}

/// The pages that replace the screen in print, or `None` if the screen is printed as it is.
fn pages(context: &PageContext, lab: &Lab, scoring: &Scoring) -> Option<Html> {
    let (story, is_from_share) = (lab.story_view(), FROM_SHARE.get().is_some());
    let (lang, lesson) = (FROM_SHARE.get().unwrap_or(context.lang), &context.lesson);
    let has_handout = is_from_share || context.ui.view() == "story" || story.lesson;
    let is_plot = lab.experiment().is_some_and(|it| !it.is_chapters);
    if !has_handout || is_plot || *scoring == Scoring::NotBegun {
        return None;
    }
    let wanted = LinkOptions {
        begin: !story.own || lab.task().is_some(),
        lang: Some(lang),
        ..LinkOptions::default()
    };
    let address = &link::address(lab, lesson.unit.as_ref(), wanted);
    Some(
        Handout {
            lab,
            lesson,
            scoring,
            lang,
            address,
        }
        .printed(),
    )
}

/// The link below a printed frame. In a PDF it can be pressed, and on paper a short one typed.
fn link_to_moment(context: &PageContext, lab: &Lab) -> Html {
    const ONE_LINE: usize = 120;
    let wanted = LinkOptions {
        lang: Some(context.lang),
        ui: Some(Ui::Story),
        ..LinkOptions::default()
    };
    let address = link::address(lab, context.lesson.unit.as_ref(), wanted);
    let text = match address.len() < ONE_LINE {
        true => address.clone(),
        false => Word::OpenInZabLab.get(context.lang).to_owned(),
    };
    html! { <a class="printed-link" href={address}>{ text }</a> }
}

/// Returns the handout or a frame's link while the browser prints, and nothing at other times.
#[hook]
pub(super) fn use_handout(lab: FigureHandle, scoring: Scoring, prints_moment: bool) -> Html {
    let (context, shown) = (use_page_context(), use_state(|| None));
    let (show, hide) = (shown.setter(), shown.setter());
    use_effect_with((context, lab, scoring, prints_moment), move |printed| {
        let window = gloo_utils::window();
        let (context, lab, scoring, prints_moment) = printed.clone();
        let handout = |pages: Html| html! { <div id="handout" class="handout">{ pages }</div> };
        let before = move |_: &Event| {
            let other = OTHER_PAGES.with_borrow(Clone::clone);
            let other = other.or_else(|| COVERING_PAGES.with_borrow(Clone::clone));
            show.set(match other {
                Some(pages) => Some(handout(pages)),
                None if prints_moment => Some(lab.ask(|it| link_to_moment(&context, it))),
                None => lab.ask(|it| pages(&context, it, &scoring)).map(handout),
            });
            // The browser lays out the pages right after this event, before Yew would render.
            scheduler::flush();
        };
        let after = move |_: &Event| {
            FROM_SHARE.set(None);
            OTHER_PAGES.set(None);
            hide.set(None);
        };
        let listeners = [
            EventListener::new(&window, "beforeprint", before),
            EventListener::new(&window, "afterprint", after),
        ];
        move || drop(listeners)
    });
    Option::<Html>::clone(&shown).unwrap_or_default()
}
