//! The search's index, which is fetched when the reader first needs it.

use std::cell::{Cell, RefCell};

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;
use zablab_lab::search::Index;
use zablab_view::Lang;

use crate::sources::lesson_source::bundled;

crate::base::words::words! {
    Loading: "Loading the search index…", "正在加载搜索索引……";
    Failed: "The search index failed to load, so only titles and summaries are searched. Check your connection.", "搜索索引加载失败，目前只能搜索标题和简介。请检查网络。";
    Retry: "Try again", "重试";
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum IndexState {
    Missing,
    Loading,
    Failed,
    Whole,
}

thread_local! {
    static WHOLE: RefCell<Option<Index>> = const { RefCell::new(None) };
    static STATE: Cell<IndexState> = const { Cell::new(IndexState::Missing) };
    /// The list that is open when the index arrives may be another than the one that asked for it.
    static REDRAW: RefCell<Option<UseForceUpdateHandle>> = const { RefCell::new(None) };
}

/// Fetches the index whenever it becomes wanted and is not there.
#[hook]
pub(super) fn use_index(is_wanted: bool) -> IndexState {
    let redraw = use_force_update();
    use_effect_with(is_wanted, move |is_wanted| {
        REDRAW.set(Some(redraw));
        if *is_wanted {
            fetch();
        }
    });
    STATE.get()
}

fn fetch() {
    if matches!(STATE.get(), IndexState::Loading | IndexState::Whole) {
        return;
    }
    enter(IndexState::Loading);
    spawn_local(async {
        let index = bundled::all().await.map(|all| Index::new(&all));
        let state = index
            .as_ref()
            .map_or(IndexState::Failed, |_| IndexState::Whole);
        WHOLE.set(index);
        enter(state);
    });
}

fn enter(state: IndexState) {
    STATE.set(state);
    if let Some(redraw) = REDRAW.with_borrow(Clone::clone) {
        redraw.force_update();
    }
}

/// Until the lessons' full texts are there, the index has only what the list shows of them.
pub(super) fn with_index<T>(read: impl FnOnce(&Index) -> T) -> T {
    WHOLE.with_borrow(|index| match index {
        Some(index) => read(index),
        None => read(&Index::from_cards(&bundled::library().cards())),
    })
}

impl IndexState {
    /// What stands instead of a verdict on the results, which a partial index cannot give.
    pub(super) fn status(self, lang: Lang) -> Option<&'static str> {
        match self {
            Self::Missing | Self::Loading => Some(Word::Loading.get(lang)),
            Self::Failed => Some(Word::Failed.get(lang)),
            Self::Whole => None,
        }
    }
}

pub(super) fn retry_button(lang: Lang) -> Html {
    let onclick = |_| {
        // The button vanishes, and would take the focus with it.
        super::focus_field();
        fetch();
    };
    html! {
        <p class="list-more">
            <button type="button" class="btn" {onclick} data-kind="gallery" data-id="retry">
                { Word::Retry.get(lang) }
            </button>
        </p>
    }
}
