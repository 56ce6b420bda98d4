//! Checks that a browser that is too old for the page gets a notice. The tests imitate one by removing a feature from
//! Chromium.

use serde_json::json;
use zablab_tests::browser::{Page, View, in_browser, temp_folder};

use crate::teaching::share::{address, saved};

/// Scripts that make Chromium look like Lockdown Mode, Safari 16.3, Firefox 120 and Chrome 114.
const OLD: [&str; 4] = [
    "delete window.WebAssembly",
    "delete window.DecompressionStream",
    "CSS.supports = text => !text.includes(':has')",
    "WebAssembly.Module = new Proxy(WebAssembly.Module, { construct(Module, [bytes]) {
        if (bytes.length > 4096) throw new RangeError('larger than 4KB');
        return new Module(bytes);
    } })",
];

/// Runs the script `old` to remove a browser feature, opens an address, and asserts that the page shows only the notice, in
/// both languages.
async fn assert_notice(page: &Page, old: &str, address: &str) {
    let source = json!({ "source": old });
    let script = page
        .devtools("Page.addScriptToEvaluateOnNewDocument", &source)
        .await;
    page.go("about:blank").await;
    page.go(address).await;
    page.wait_until("document.querySelector('.too-old')?.offsetHeight > 50")
        .await;
    let text = page.text("html").await;
    let lines: Vec<&str> = text.lines().collect();
    assert!(
        matches!(lines[..], [en, zh] if en.contains("Safari 16.4 or a newer") && zh.contains("及以上版本")),
        "{old}: {text}"
    );
    page.devtools("Page.removeScriptToEvaluateOnNewDocument", &script)
        .await;
}

#[test]
#[ignore = "long page test"]
fn an_old_browser_is_told_which_versions_the_page_needs() {
    in_browser(async |site, browser| {
        let page = browser.open(&site.page(), "", "", &View::default()).await;
        assert_eq!(page.count(".too-old").await, 0);
        for old in OLD {
            assert_notice(&page, old, &site.page()).await;
        }

        // Check the page saved as one file too. That is also the file that a SCORM package (for learning platforms) shows.
        let page = browser.open(&site.page(), "", "", &View::default()).await;
        let folder = temp_folder();
        let file = folder.path().join("lesson.html");
        std::fs::write(&file, saved(&page, "file").await).expect("it can be written");
        assert_notice(&page, OLD[1], &address(&file)).await;
    });
}

#[test]
fn the_script_for_old_browsers_has_no_syntax_after_es5() {
    let script = include_str!("../../../../static/too_old.js");
    let newer = [
        "=>", "`", "let ", "const ", "class ", "?.", "??", "...", "catch {", " of ",
    ];
    for line in script.lines().filter(|it| !it.trim().starts_with("//")) {
        assert!(!newer.iter().any(|it| line.contains(it)), "{line}");
    }
}
