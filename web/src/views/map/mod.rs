//! The failure map: as a page of its own, or in place of a chapter's stage.

mod fit;
mod grid;
mod marks;
mod options;
pub(crate) mod words;

use std::sync::Arc;

use yew::prelude::*;
use zablab_lab::explore::SEARCH_BUDGET;
use zablab_lab::lesson::Node;
use zablab_lab::map::{MapAction, MapActivity, ShownMap};
use zablab_lab::{Action, Lab, StoryView};
use zablab_view::{Lang, guarantee};

use self::grid::MapGrid;
use self::options::MapOptions;
use self::words::Word;
use crate::browser::styles;
use crate::views::story::{self, ScrollingText, formatted, open_whole};
use crate::widgets::context::PageContext;
use crate::widgets::icon::Icon;
use crate::widgets::popover::Popover;

pub(crate) struct MapScreen<'a> {
    pub(crate) context: &'a PageContext,
    pub(crate) map: &'a Arc<ShownMap>,
    pub(crate) story: &'a StoryView,
}

impl MapScreen<'_> {
    /// Everything below the top bar. In a frame, `whole` is the address of the whole page.
    pub(crate) fn page(&self, lab: &Lab, whole: Option<&str>) -> Html {
        let lang = self.context.lang;
        let back = match self.story.own || lab.lesson().is_none() {
            _ if lab.is_sandbox() => story::Word::BackToSandbox.get(lang),
            true => Word::BackToRun.get(lang),
            false => story::Word::BackToLesson.get(lang),
        };
        html! {
            <main
                class={classes!("map", "map-page", self.hall_class())}
                data-kind="map"
                data-id="page"
                data-state={self.map.activity.word()}
            >
                <div class="map-title">
                    <h1 class="story-title">{ self.title() }</h1>
                    { open_whole(lang, whole) }
                </div>
                { self.body() }
                { self.button("link map-close", "close", Some(Icon::Next), back, MapAction::Close) }
                <div class="map-tools">
                    if self.map.view.is_some() {
                        <span class="map-find" title={words::search_budget(lang, SEARCH_BUDGET)}>
                            { self.button("btn quiet", "find", Some(Icon::Find), Word::Search.get(lang), MapAction::Search { watch: !self.context.still }) }
                        </span>
                    }
                    { self.options() }
                </div>
            </main>
        }
    }

    pub(crate) fn in_chapter(&self) -> Html {
        html! {
            <div
                class={classes!("pictures", "map", "map-chapter", self.hall_class())}
                data-kind="map"
                data-id="chapter"
                data-state={self.map.activity.word()}
            >
                <h2 class="map-title">{ self.title() }</h2>
                { self.body() }
                if !self.context.lesson.is_locked {
                    <div class="map-tools">{ self.options() }</div>
                }
            </div>
        }
    }

    fn hall_class(&self) -> Option<&'static str> {
        fit::is_hall(self.context.ui).then_some("map-hall")
    }

    fn title(&self) -> Html {
        let lang = self.context.lang;
        match &self.map.view {
            Some(view) => {
                html! {
                    <>
                        { view.subject.get(lang) }
                        { "\u{a0}· " }
                        <span>{ view.title.get(lang) }</span>
                    </>
                }
            }
            None => crate::base::words::Word::TryEveryMoment.get(lang).into(),
        }
    }

    fn body(&self) -> Html {
        styles::load_once(
            "map",
            concat!(
                include_str!("../../../../static/styles/features/map.css"),
                include_str!("../../../../static/styles/features/map_hall.css"),
            ),
        );
        let (map, lang) = (self.map, self.context.lang);
        let is_busy = matches!(map.activity, MapActivity::Filling | MapActivity::Searching);
        // A scored question is about the map as its author has set it up.
        let is_locked = self.context.lesson.is_locked;
        let (row, column) = map.selected.unwrap_or_default();
        let watch = if map.is_chapters {
            "btn map-watch"
        } else {
            "btn primary onward map-watch"
        };
        html! {
            <>
                if let Some(other) = map.alternatives.get(map.alternative).filter(|_| map.compares || !is_locked) {
                    <button
                        type="button"
                        class="map-switch"
                        role="switch"
                        disabled={is_locked}
                        aria-checked={map.compares.to_string()}
                        onclick={self.context.ask(Action::Map(MapAction::Compare(!map.compares)))}
                        data-kind="map"
                        data-id="compare"
                    >
                        <span>{ other.name.get(lang) }</span>
                        <code>{ format!("({})", other.rules) }</code>
                        <i />
                    </button>
                }
                <div
                    class="map-body"
                >
                    if let Some(view) = &map.view {
                        if !map.lead.is_empty() {
                            <p class="map-lead" data-kind="map" data-id="lead">
                                { map.lead.get(lang) }
                            </p>
                        }
                        <MapGrid
                            map={Arc::clone(map)}
                        />
                        { marks::legend(lang, view, &map.outcome_names, map.activity == MapActivity::Complete) }
                    } else if let Some(error) = &map.error {
                        <p class="map-error" role="alert" data-kind="map" data-id="error">
                            { error.get(lang) }
                        </p>
                    }
                </div>
                <div
                    class="map-said"
                    aria-live="polite"
                    aria-busy={is_busy.to_string()}
                    data-kind="caption"
                    data-id="map"
                >
                    <ScrollingText class="map-text" moment={(row, column, map.compares)}>
                        { sentence(lang, map) }
                    </ScrollingText>
                </div>
                if map.run.is_some() && !is_locked {
                    { self.button(watch, "watch", Some(Icon::Next), Word::Watch.get(lang), MapAction::Watch { watch: !self.context.still }) }
                }
                { self.status() }
            </>
        }
    }

    fn button(
        &self,
        class: &'static str,
        id: &'static str,
        icon: Option<Icon>,
        label: &'static str,
        action: MapAction,
    ) -> Html {
        html! {
            <button
                type="button"
                {class}
                onclick={self.context.ask(Action::Map(action))}
                data-kind="map"
                data-id={id}
            >
                { icon.map(Icon::html).unwrap_or_default() }
                <span>{ label }</span>
            </button>
        }
    }

    fn options(&self) -> Html {
        let label = Word::Options.get(self.context.lang);
        let face = html! {
            <>
                { Icon::More.html() }
                <span aria-hidden="true">{ label }</span>
            </>
        };
        html! {
            <Popover id="map" class="quiet" {label} {face}>
                <MapOptions
                    map={Arc::clone(self.map)}
                    chapters={self.story.chapters.clone()}
                    scope={self.scope()}
                />
            </Popover>
        }
    }

    fn scope(&self) -> String {
        let lang = self.context.lang;
        self.map.view.as_ref().map_or_else(String::new, |view| {
            let broken = view.broken_anyway.iter().map(|it| guarantee::name(*it));
            marks::listed(lang, Word::BrokenAnyway, broken.collect()) + view.scope.get(lang)
        })
    }

    /// The progress, and in the end what was tried.
    fn status(&self) -> Html {
        let (lang, (done, all)) = (self.context.lang, self.map.progress);
        let text = match self.map.activity {
            MapActivity::Complete => {
                return html! {
                    <p class="map-scope" data-kind="map" data-id="scope">{ self.scope() }</p>
                };
            }
            MapActivity::Searching => words::searching(lang, done, all),
            _ if self.map.view.is_none() => Word::Preparing.get(lang).to_owned(),
            _ => words::tried(lang, done, all),
        };
        let (id, word, action) = match self.map.activity {
            MapActivity::Stopped => ("continue", Word::Continue, MapAction::Continue),
            _ => ("stop", Word::Stop, MapAction::Stop),
        };
        html! {
            <p class="map-progress">
                <progress aria-hidden="true" value={done.to_string()} max={all.max(1).to_string()} />
                { text }
                { self.button("link", id, None, word.get(lang), action) }
            </p>
        }
    }
}

/// The sentences of the selected cell and of its left border, or the result of the search.
fn sentence(lang: Lang, map: &ShownMap) -> Html {
    let cell = map
        .view
        .as_ref()
        .zip(map.selected)
        .and_then(|(view, (row, column))| view.rows[row].cells[column].as_ref());
    let (head, text) = match &map.run {
        Some(run) => (run.verdict.get(lang), run.detail.get(lang)),
        None => ("", map.searched.as_ref().map_or("", |it| it.get(lang))),
    };
    let note = match (&map.searched, cell) {
        (Some(summary), _) if map.run.is_some() => summary.get(lang).to_owned(),
        (None, Some(cell)) => {
            let border = cell.border.as_ref().map_or("", |it| it.get(lang));
            format!(
                "{border} {}",
                marks::other_outcomes(lang, cell, &map.outcome_names)
            )
        }
        _ => String::new(),
    };
    html! {
        <>
            <p>
                <b>{ head }</b>
                { " " }
                { formatted(&Node::with_servers(text)) }
            </p>
            <small>{ note }</small>
        </>
    }
}
