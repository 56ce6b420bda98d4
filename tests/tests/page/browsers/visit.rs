//! Opens the page in Firefox or WebKit, and holds the assertions that several checks share. The served copy of the page
//! includes `probe.js`, which records errors.

use std::fs;
use std::ops::Deref;

use serde_json::json;
use tempfile::TempDir;
use zablab_tests::browser::{OtherBrowser, Site, temp_folder};

use crate::teaching::share::copy_page;

pub(super) const PROBE: &str = include_str!("probe.js");

/// For each scenario, the number of steps and the digest (a hash of the run) that the native build computes.
const DIGESTS: &str = include_str!("../../../digests.txt");

/// JavaScript for the `data-` attributes of `<html>`.
pub(super) const ROOT: &str = "document.documentElement.dataset";

pub(super) struct Visit {
    browser: OtherBrowser,
    pub(super) site: Site,
    /// A second web server, on another origin. It serves the test pages that embed ZabLab in a frame.
    host: Site,
    pub(super) folder: TempDir,
}

impl Deref for Visit {
    type Target = OtherBrowser;

    fn deref(&self) -> &OtherBrowser {
        &self.browser
    }
}

impl Visit {
    pub(super) fn new(browser: OtherBrowser) -> Self {
        let folder = temp_folder();
        let path = folder.path();
        copy_page(path);
        let index = fs::read_to_string(path.join("index.html")).expect("it was copied");
        let index = index.replacen("<title>", "<script src='probe.js'></script><title>", 1);
        fs::write(path.join("index.html"), index).expect("it can be written");
        fs::write(path.join("probe.js"), PROBE).expect("it can be written");
        Self {
            browser,
            site: Site::new(path),
            host: Site::lenient(path),
            folder,
        }
    }

    /// Opens the page with this query and hash.
    pub(super) fn open(&self, asked: &str) {
        self.go(&(self.site.page() + asked));
        self.wait_ready();
    }

    /// Opens the page in a frame on another origin. This is also the only way to test a phone's size, because a browser
    /// window cannot be made that narrow.
    pub(super) fn open_in_frame(&self, asked: &str, (width, height): (u32, u32)) {
        let (name, page) = (format!("article-{width}.html"), self.site.page());
        let article = format!(
            "<!DOCTYPE html><link rel='icon' href='data:,'>\
             <iframe src='{page}{asked}' width='{width}' height='{height}'></iframe>"
        );
        self.open_article(&name, &article);
        self.enter_frame();
        self.wait_ready();
    }

    /// Opens an HTML text under this name, on another origin than the page's.
    pub(super) fn open_article(&self, name: &str, html: &str) {
        fs::write(self.folder.path().join(name), html).expect("it can be written");
        self.go(&(self.host.page() + name));
    }

    pub(super) fn wait_ready(&self) {
        self.wait_until(&format!("{ROOT}.ready || window.probe?.errors.length"));
        assert_eq!(self.errors(), [""; 0], "the page does not start");
    }

    /// The errors and warnings since the page was loaded.
    pub(super) fn errors(&self) -> Vec<String> {
        let errors = self.value("window.probe?.errors ?? ['the page has no probe']");
        serde_json::from_value(errors).expect("a list of texts")
    }

    fn has(&self, css: &str) -> bool {
        self.value(&format!("!!document.querySelector({})", json!(css))) == true
    }

    /// Waits until the first element that matches has at least this size and lies inside the window.
    pub(super) fn assert_shown(&self, css: &str, (width, height): (u32, u32)) {
        let css = json!(css);
        self.wait_until(&format!(
            "document.querySelector({css}) && (box => box.width >= {width} && box.height >= {height}
                && box.left > -1 && box.top > -1 && box.right < innerWidth + 1 && box.bottom < innerHeight + 1
            )(probe.box({css}))"
        ));
    }

    /// Presses the lesson's main button, and waits until the lesson has advanced.
    pub(super) fn go_on(&self) {
        let place = format!(
            "[{ROOT}.chapter, {ROOT}.move, document.querySelector('.app').className].join()"
        );
        let before = self.value(&place);
        self.assert_shown(".onward", (100, 36));
        self.click(".onward");
        self.wait_until(&format!("{place} !== {before}"));
    }

    /// Answers each question and presses the main button until the lesson ends. Asserts that the drawing of the servers has
    /// at least the width and height in `stage`. The last screen is exempt, because its controls may take that space.
    pub(super) fn read_to_the_end(&self, stage: (u32, u32)) {
        while !self.has("[data-kind=end]") {
            self.assert_shown("[data-kind=stage]", stage);
            if self.has("[data-kind=answer]") {
                self.press("answer", "a");
                self.wait_until("document.querySelector('.opt.sel')");
            }
            self.go_on();
        }
        // No label may stick out of the picture. Skip rotated labels, because their bounding boxes include the line spacing,
        // and so are wider than the visible text.
        let outside = "(stage => [...stage?.querySelectorAll('text') ?? []].filter(text => {
            const [all, own] = [stage, text].map(it => it.getBoundingClientRect());
            return own.width > own.height && (own.left < all.left - 1 || own.right > all.right + 1);
        }).map(text => text.textContent))(document.querySelector('[data-kind=stage]'))";
        assert_eq!(self.value(outside), json!([]), "labels leave the stage");
    }

    /// Asserts that the page is at the end of this scenario, with the same digest as the native engine computes.
    pub(super) fn assert_native_digest(&self, scenario: &str) {
        let start = format!("script static/scenarios/{scenario}: ");
        let line = DIGESTS.lines().find_map(|line| line.strip_prefix(&start));
        let (native, _) = line
            .and_then(|line| line.split_once(", broken"))
            .expect("the scenario has a digest");
        let (steps, digest) = native.split_once(" steps, ").expect("it has both");
        self.wait_until(&format!("{ROOT}.step === '{steps}'"));
        assert_eq!(self.value(&format!("{ROOT}.digest")), digest, "{scenario}");
    }
}
