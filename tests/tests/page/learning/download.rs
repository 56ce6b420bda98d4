//! Tests of how the wasm arrives: compressed, once for several frames, or not at all.

use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};

use flate2::Compression;
use flate2::write::GzEncoder;
use serde_json::json;
use zablab_tests::browser::{Page, Site, View, in_browser, temp_folder};
use zablab_tests::{Extent, sweep};

use crate::dist;
use crate::teaching::share::{address, copy_page, saved};

/// JavaScript that is true once the progress bar shows the half that a gated site sends.
pub(super) const IS_HALFWAY: &str =
    "Math.abs(document.querySelector('progress')?.position - 0.5) < 0.01";
/// JavaScript for the address of the file from which the running page got its wasm.
pub(crate) const WASM_ADDRESS: &str =
    "new URL(document.querySelector('meta[name=zablab-wasm]').content, location).href";

fn wasm_in(folder: &Path) -> PathBuf {
    let entries = fs::read_dir(folder).expect("it is a folder").flatten();
    let mut files = entries.map(|entry| entry.path());
    let wasm = files.find(|file| file.extension().is_some_and(|end| end == "wasm"));
    wasm.expect("a page has its wasm")
}

/// Gives a development page the compressed copy that a release has, and returns its path.
fn with_gzip(folder: &Path) -> PathBuf {
    let (wasm, index) = (wasm_in(folder), folder.join("index.html"));
    let file = wasm.with_extension("wasm.gz");
    if !file.exists() {
        let mut gzip = GzEncoder::new(Vec::new(), Compression::fast());
        gzip.write_all(&fs::read(wasm).expect("it was copied"))
            .expect("there is memory");
        let gzip = gzip.finish().expect("there is memory");
        let sizes = format!("data-gzip-bytes=\"{}\" data-bytes", gzip.len());
        let html = fs::read_to_string(&index).expect("it was copied");
        fs::write(index, html.replace("data-bytes", &sizes)).expect("it can be written");
        fs::write(&file, gzip).expect("it can be written");
    }
    file
}

async fn has_taken_gzip(page: &Page) -> bool {
    page.value(&format!("{WASM_ADDRESS}.endsWith('.gz')")).await == true
}

#[test]
fn from_a_host_that_does_not_compress_the_page_starts_and_saves_itself_with_the_gzip() {
    in_browser(async |_, browser| {
        let folder = temp_folder();
        copy_page(folder.path());
        with_gzip(folder.path());
        fs::write(wasm_in(folder.path()), "not used").expect("it can be written");
        let (slow, gate) = Site::gated(folder.path());
        let page = browser.blank(&View::default()).await;
        page.go(&slow.page()).await;
        page.wait_until(IS_HALFWAY).await;
        gate.open();
        page.wait_ready().await;
        assert_eq!(gate.downloads(), 1);
        let file = folder.path().join("saved.html");
        fs::write(&file, saved(&page, "file").await).expect("it can be written");
        page.go(&address(&file)).await;
        page.wait_ready().await;
        page.assert_console_clean().await;
    });
}

sweep!(the_plain_wasm_is_taken_if_the_host_compresses_it_or_spoils_the_gzip);
fn the_plain_wasm_is_taken_if_the_host_compresses_it_or_spoils_the_gzip(extent: Extent) {
    in_browser(async |_, browser| {
        let folder = temp_folder();
        copy_page(folder.path());
        let file = with_gzip(folder.path());
        let open = async |site: &Site| browser.open(&site.page(), "", "", &View::default()).await;
        assert!(!has_taken_gzip(&open(&Site::packed(folder.path())).await).await);

        let site = Site::new(folder.path());
        let [gzip, wasm] =
            [&file, &wasm_in(folder.path())].map(|file| fs::read(file).expect("it is there"));
        // The page sees the first of these if the host sends the file with a Content-Encoding.
        let contents = [
            (&wasm[..], true),
            (&gzip[..9_000], false),
            (&b"<!DOCTYPE html>"[..], false),
        ];
        for (content, is_usable) in extent.only(&[0, 1], contents) {
            fs::write(&file, content).expect("it can be written");
            let page = open(&site).await;
            assert_eq!(has_taken_gzip(&page).await, is_usable);
            page.assert_console_clean().await;
        }
        fs::remove_file(file).expect("it can be removed");
        assert!(!has_taken_gzip(&open(&site).await).await);
    });
}

#[test]
fn the_gzip_is_taken_if_the_host_refuses_the_plain_wasm() {
    in_browser(async |_, browser| {
        let folder = temp_folder();
        copy_page(folder.path());
        with_gzip(folder.path());
        fs::remove_file(wasm_in(folder.path())).expect("it can be removed");
        let site = Site::new(folder.path());
        let page = browser.open(&site.page(), "", "", &View::default()).await;
        assert!(has_taken_gzip(&page).await);
        // The browser logs the refusal, which the next test must not find.
        page.console().await;
    });
}

sweep!(a_failed_download_is_told_with_a_link_to_try_again);
fn a_failed_download_is_told_with_a_link_to_try_again(extent: Extent) {
    in_browser(async |_, browser| {
        let folder = temp_folder();
        let site = Site::new(folder.path());
        for query in extent.only(&[1], ["", "?s=leader-power-loss&ui=embed#at=beat:writes"]) {
            copy_page(folder.path());
            let wasm = wasm_in(folder.path());
            // Only a release has the compressed copy.
            let files = [wasm.with_extension("wasm.gz"), wasm];
            for file in files.iter().filter(|file| file.exists()) {
                fs::remove_file(file).expect("it can be removed");
            }
            let page = browser.blank(&View::sized(720, 450)).await;
            page.go(&(site.page() + query)).await;
            page.wait_until("!!document.querySelector('.loads a')")
                .await;
            assert_eq!(
                page.text(".loads").await,
                "The page did not load. Try again"
            );
            assert_eq!(page.count("progress, .onward").await, 0);
            copy_page(folder.path());
            page.click(".loads a").await;
            page.wait_ready().await;
            page.console().await;
        }
    });
}

/// An article with three lessons in frames. Its `ready` collects the frames that have started.
pub(crate) fn article_with_frames(site: &Site) -> String {
    let frames = ["leader-dies", "election", "purge"].map(|id| {
        format!(
            "<iframe src='{}?s={id}&ui=embed' width='400' height='450'></iframe>",
            site.page()
        )
    });
    let script =
        "ready = new Set(); onmessage = it => it.data.zablab?.ready && ready.add(it.source)";
    format!(
        "<!DOCTYPE html><link rel='icon' href='data:,'><script>{script}</script>{}",
        frames.concat()
    )
}

/// Waits until each of the three frames shows half of the download, and returns the index of the one that fetches it.
async fn downloading_frame(page: &Page) -> u16 {
    let mut found = Vec::new();
    for at in 0..3 {
        let client = page.client();
        client.enter_frame(at).await.expect("it is a frame");
        let wait = format!(
            "const look = () => {IS_HALFWAY} ? arguments[0]('zablabOffer' in window) : setTimeout(look, 20); look()"
        );
        let fetches = client.execute_async(&wait, Vec::new()).await;
        found.extend((fetches.expect("it shows the progress") == json!(true)).then_some(at));
        client.enter_parent_frame().await.expect("it has a host");
    }
    assert_eq!(found.len(), 1);
    found[0]
}

/// The site forbids caching, and the article has another origin.
#[test]
fn frames_share_one_download_and_survive_the_frame_that_began_it() {
    in_browser(async |_, browser| {
        let folder = temp_folder();
        let host = Site::lenient(folder.path());
        for (is_removed, frames, downloads) in [(false, 3, 1), (true, 2, 2)] {
            let (slow, gate) = Site::gated(&dist());
            fs::write(folder.path().join("index.html"), article_with_frames(&slow))
                .expect("it can be written");
            let page = browser.blank(&View::default()).await;
            page.go(&host.page()).await;
            let at = downloading_frame(&page).await;
            if is_removed {
                page.value(&format!(
                    "document.querySelectorAll('iframe')[{at}].remove()"
                ))
                .await;
            }
            gate.open();
            page.wait_until(&format!("ready.size === {frames}")).await;
            assert_eq!(gate.downloads(), downloads);
            page.assert_console_clean().await;
        }
    });
}
