//! Loads the bundled lessons: fetched from the page's folder, or unpacked from the page itself if it was saved as one
//! file.

use std::cell::RefCell;
use std::io::Read;

use flate2::read::GzDecoder;
use js_sys::{Array, Function, Object, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, future_to_promise};
use web_sys::Response;
use zablab_lab::{Card, Library, USUAL_SCENARIO};

use crate::browser::{address, saved_run};

/// The id of the HTML element that holds all lessons when the page has been saved as a single file.
pub(crate) const SAVED_LESSONS: &str = "zablab-lessons";

thread_local! {
    pub(crate) static LIBRARY: RefCell<Library> = RefCell::default();
}

/// The list of lessons, and those that have been loaded.
pub(crate) fn library() -> Library {
    LIBRARY.with_borrow(Library::clone)
}

pub(crate) fn card(id: &str) -> Option<Card> {
    library().cards().iter().find(|it| it.id == id).cloned()
}

/// Loads the lesson index, the lesson of the autosaved run if there is one, and the lesson that the URL names (or else the
/// default lesson). Returns false if the index or that last lesson cannot be loaded.
pub(crate) async fn load_for_address() -> bool {
    if library().cards().is_empty() {
        let Some(library) = text("index").await.and_then(|it| Library::from_index(&it)) else {
            return false;
        };
        LIBRARY.set(library);
    }
    let kept = saved_run::read().unwrap_or_default();
    if let Some(id) = kept
        .lines()
        .nth(1)
        .and_then(|it| it.strip_prefix("scenario "))
    {
        load(id).await;
    }
    let asked = address::settings(&address::current(), &library())
        .0
        .scenario
        .filter(|it| card(it).is_some());
    load(asked.as_deref().unwrap_or(USUAL_SCENARIO)).await
}

/// Whether this id names a bundled lesson that has not been loaded yet.
pub(crate) fn is_missing(id: &str) -> bool {
    card(id).is_some() && library().lesson(id).is_none()
}

/// Loads a lesson if it is missing. Returns false if that fails.
pub(crate) async fn load(id: &str) -> bool {
    let add = |text: String| LIBRARY.with_borrow_mut(|it| it.add_lesson(id, &text));
    !is_missing(id) || text(id).await.is_some_and(add)
}

/// Loads several lessons concurrently.
pub(crate) async fn load_side_by_side(ids: impl Iterator<Item = &str>) {
    let loading = ids
        .map(str::to_owned)
        .map(|id| JsValue::from(future_to_promise(async move { Ok(load(&id).await.into()) })));
    // Failures are ignored here. A caller that needs the lesson loads it again and reports the error.
    let _ = JsFuture::from(Promise::all(&loading.collect::<Array>())).await;
}

/// All bundled lessons as one text, for the search and for saving the page as a single file. Returns `None` if the text
/// cannot be fetched or parsed.
pub(crate) async fn all() -> Option<String> {
    text("all")
        .await
        .filter(|it| Library::from_index(it).is_some())
}

/// Fetches one file of the bundled lessons. A page that was saved as a single file holds all lessons in one text instead,
/// and that text is returned whatever `name` is.
async fn text(name: &str) -> Option<String> {
    if let Some(saved) = gloo_utils::document().get_element_by_id(SAVED_LESSONS) {
        return unpacked(&saved.text_content()?);
    }
    let response = fetch_fresh(&format!("./scenarios/{name}.txt"), "cors")
        .ok()?
        .await;
    let response = Some(response.ok()?.unchecked_into()).filter(Response::ok)?;
    JsFuture::from(response.text().ok()?)
        .await
        .ok()?
        .as_string()
}

fn unpacked(letters: &str) -> Option<String> {
    let signs = gloo_utils::window().atob(letters).ok()?;
    let packed: Vec<u8> = signs.chars().map(|it| it as u8).collect();
    let mut text = String::new();
    GzDecoder::new(&*packed).read_to_string(&mut text).ok()?;
    Some(text)
}

/// Fetches with revalidation, because a lesson's file keeps its name when it is edited.
pub(crate) fn fetch_fresh(address: &str, mode: &str) -> Result<JsFuture, JsValue> {
    fetch_with(
        address,
        &[("mode", mode.into()), ("cache", "no-cache".into())],
    )
}

pub(crate) fn fetch_with(address: &str, settings: &[(&str, JsValue)]) -> Result<JsFuture, JsValue> {
    let (window, options) = (gloo_utils::window(), Object::new());
    for (name, value) in settings {
        Reflect::set(&options, &(*name).into(), value)?;
    }
    let fetch: Function = Reflect::get(&window, &"fetch".into())?.unchecked_into();
    let answer: Promise = fetch
        .call2(&window, &address.into(), &options)?
        .unchecked_into();
    Ok(JsFuture::from(answer))
}
