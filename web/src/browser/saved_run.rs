//! Saves the simulation run across a reload, if the browser has storage.
//!
//! The run is saved per tab and URL. It is restored only after a reload, Back or Forward, so that following a link always
//! shows the link's own content.
//!
//! Imported disks are too large for session storage, so they go into the browser's cache. The cache key is built from the
//! disks' SHA-256 hashes, which appear in the run's script.

use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{Blob, Cache, Response, Storage};
use zablab_lab::Download;

use crate::browser::download;

/// The maximum number of runs whose imported disks are kept in the browser's cache.
const RUNS_MAX: u32 = 4;

/// Whether the page was reached by a reload, Back or Forward rather than by a link.
pub(crate) fn is_reload() -> bool {
    /// The `PerformanceNavigation` type for a followed link.
    const FOLLOWED: u16 = 0;
    let performance = gloo_utils::window().performance();
    performance.is_some_and(|it| it.navigation().type_() != FOLLOWED)
}

/// The saved run, if this is a reload.
pub(crate) fn read() -> Option<String> {
    storage().filter(|_| is_reload())?.get_item(&key()).ok()?
}

/// Saves a run, or removes the saved one. Errors of a full or forbidden storage are ignored.
pub(crate) fn write(run: Option<&str>) {
    if let Some(storage) = storage() {
        let _ = match run {
            Some(run) => storage.set_item(&key(), run),
            None => storage.remove_item(&key()),
        };
    }
}

fn storage() -> Option<Storage> {
    gloo_utils::window().session_storage().ok()?
}

fn key() -> String {
    let search = gloo_utils::window().location().search();
    format!("zablab.run{}", search.unwrap_or_default())
}

/// The cache key for the disks of a run, or `None` if it has no imported disks.
pub(crate) fn place_of_disks(run: &str) -> Option<String> {
    let mut digests: Vec<&str> = Vec::new();
    for (at, key) in run.match_indices("sha256=") {
        let from = at + key.len();
        let digest = run.get(from..from + 16)?;
        if !digests.contains(&digest) {
            digests.push(digest);
        }
    }
    (!digests.is_empty()).then(|| format!("/zablab-disks/{}", digests.join("-")))
}

/// Saves the disks of a run. Does nothing if the browser has no cache.
pub(crate) fn write_disks(place: String, disks: Download) {
    spawn_local(async move {
        let _ = put(&place, disks).await;
    });
}

async fn put(place: &str, disks: Download) -> Result<(), JsValue> {
    let cache = cache().await?;
    if !JsFuture::from(cache.match_with_str(place))
        .await?
        .is_undefined()
    {
        return Ok(());
    }
    let blob = download::packed(disks).await?;
    let response = Response::new_with_opt_blob(Some(&blob))?;
    JsFuture::from(cache.put_with_str(place, &response)).await?;
    let kept = JsFuture::from(cache.keys()).await?;
    let kept: js_sys::Array = kept.unchecked_into();
    for old in 0..kept.length().saturating_sub(RUNS_MAX) {
        let old = kept.get(old).unchecked_into();
        JsFuture::from(cache.delete_with_request(&old)).await?;
    }
    Ok(())
}

/// The compressed disks of a run, if they are still in the cache.
pub(crate) async fn disks(run: &str) -> Option<Blob> {
    let found = cache().await.ok()?.match_with_str(&place_of_disks(run)?);
    let response: Response = JsFuture::from(found).await.ok()?.dyn_into().ok()?;
    let blob = JsFuture::from(response.blob().ok()?).await.ok()?;
    Some(blob.unchecked_into())
}

async fn cache() -> Result<Cache, JsValue> {
    let caches = gloo_utils::window().caches()?;
    if caches.is_undefined() {
        return Err(JsValue::UNDEFINED);
    }
    Ok(JsFuture::from(caches.open("zablab"))
        .await?
        .unchecked_into())
}
