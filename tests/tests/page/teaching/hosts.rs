//! Small pages that embed ZabLab, with the markup that site generators write for a code block.

use std::fs;

use tempfile::TempDir;
use zablab_tests::browser::{Browser, Page, Site, View, temp_folder};

use super::share::copy_page;

const MANUAL: &str = include_str!("../../../../docs/reference/code-blocks.md");

/// The content of the first fence after this text of the manual.
pub(super) fn in_manual(after: &str, fence: &str) -> &'static str {
    let (_, rest) = MANUAL.split_once(after).expect(after);
    let (_, rest) = rest.split_once(fence).expect(fence);
    let (_, rest) = rest.split_once('\n').expect("a fence has lines");
    rest.split_once(fence).expect("a fence ends").0
}

/// The manual's example, which is a run and its continuation.
pub(super) fn example() -> [&'static str; 2] {
    ["````markdown", "loses power."].map(|after| in_manual(after, "```"))
}

#[derive(Clone, Copy, Debug)]
pub(super) enum Generator {
    CommonMark,
    /// With highlighting and line numbers. It drops a language that Pygments does not know.
    MkDocs,
    Sphinx,
    Quarto,
    Docusaurus,
    VitePress,
}

impl Generator {
    pub(super) const ALL: [Self; 6] = [
        Self::CommonMark,
        Self::MkDocs,
        Self::Sphinx,
        Self::Quarto,
        Self::Docusaurus,
        Self::VitePress,
    ];

    pub(super) fn block(self, script: &str) -> String {
        let text = script.replace('&', "&amp;").replace('<', "&lt;");
        let each = |line: fn(usize, &str) -> String| -> String {
            let numbered = (1..).zip(text.lines());
            numbered.map(|(number, it)| line(number, it)).collect()
        };
        match self {
            Self::CommonMark => format!("<pre><code class=language-zab>{text}</code></pre>"),
            Self::MkDocs => format!(
                "<div class=highlight><table class=highlighttable><tr><td class=linenos>\
                 <div class=linenodiv><pre>{}</pre></div><td class=code><div><pre>\
                 <nav><button>Copy</button></nav><code>{text}</code></pre></div></table></div>",
                each(|number, _| format!("{number}\n"))
            ),
            Self::Sphinx => format!(
                "<div class='highlight-zab notranslate'><div class=highlight><pre>{}</pre></div></div>",
                each(|number, line| format!("<span class=linenos>{number}</span>{line}\n"))
            ),
            Self::Quarto => format!("<pre class=zab><code>{text}</code></pre>"),
            Self::Docusaurus => format!(
                "<div class='language-zab codeBlockContainer_a'><div class=codeBlockContent_b>\
                 <pre class='prism-code language-zab'><code>{}</code></pre></div></div>",
                each(|_, line| {
                    let token = if line.is_empty() { "\n" } else { line };
                    format!("<div class=token-line><span>{token}</span><br></div>")
                })
            ),
            Self::VitePress => format!(
                "<div class='language-zab vp-adaptive-theme'><button class=copy title=Copy></button>\
                 <span class=lang>zab</span><pre class='shiki vp-code'><code>{}</code></pre></div>",
                each(|_, line| format!("<span class=line><span>{line}</span></span>\n"))
            ),
        }
    }
}

/// A folder with the built page, into which a test writes pages of its own.
pub(super) struct Notes {
    pub(super) folder: TempDir,
    pub(super) site: Site,
}

impl Notes {
    pub(super) fn served_by(serve: fn(&std::path::Path) -> Site) -> Self {
        let folder = temp_folder();
        copy_page(folder.path());
        let site = serve(folder.path());
        Self { folder, site }
    }

    pub(super) fn write(&self, name: &str, text: &str) {
        fs::write(self.folder.path().join(name), text).expect("it is written");
    }

    /// Opens a page that loads this address of the site script.
    pub(super) async fn open(&self, browser: &Browser, script: &str, body: &str) -> Page {
        let html = format!(
            "<!DOCTYPE html><html lang=en><meta charset=utf-8><title>Notes</title>\
             <link rel=icon href=icon.svg><script async src='{script}'></script>\
             <main><h1>Week 7<a href=#top aria-label=Link>¶</a></h1>{body}</main>"
        );
        self.write("notes.html", &html);
        let page = self.tall_window(browser).await;
        page.go(&(self.site.page() + "notes.html")).await;
        page
    }

    pub(super) async fn tall_window(&self, browser: &Browser) -> Page {
        let mut view = View::sized(800, 1_400);
        view.reduced_motion = true;
        browser.open(&self.site.page(), "", "", &view).await
    }
}

/// JavaScript for the document in the frame with this index.
pub(super) fn inside(index: usize) -> String {
    format!("document.querySelectorAll('iframe')[{index}].contentDocument")
}

/// Waits until the frame with this index shows this value of one of its `data-` attributes.
pub(super) async fn shows(page: &Page, index: usize, name: &str, value: &str) {
    let root = format!("{}.documentElement", inside(index));
    page.wait_until(&format!("{root}.dataset.{name} === '{value}'"))
        .await;
}
