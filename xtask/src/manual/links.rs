//! Turns links between files of the repository into links between files of the site, and checks them there.

use std::borrow::Cow;
use std::path::Path;

use anyhow::Result;
use percent_encoding::percent_decode_str;

use super::contents::Page;
use crate::files;

pub(super) struct Links<'a> {
    pub(super) root: &'a Path,
    pub(super) pages: &'a [Page],
    /// The base URL under which the repository's source files can be read on GitHub, if it is known.
    pub(super) sources: Option<String>,
}

impl Links<'_> {
    /// The published address for a link as mdBook wrote it on the page `from`. `None` means that only its text is kept,
    /// because it leads to source code, which is not published. A link to a missing file stays, so that [`broken`] finds it.
    pub(super) fn resolve(&self, from: &Page, link: &str) -> Option<String> {
        if link.starts_with('#') || has_scheme(link) {
            return Some(link.to_owned());
        }
        let (path, anchor) = link.split_at(link.find(['#', '?']).unwrap_or(link.len()));
        let mut path = joined(&from.source, &decoded(path));
        // mdBook has replaced every `.md` by `.html`.
        if let Some(stem) = path.strip_suffix(".html")
            && !self.root.join(&path).exists()
        {
            path = format!("{stem}.md");
        }
        let up = "../".repeat(from.source.matches('/').count());
        if let Some(id) = path.strip_circumfix("static/scenarios/", ".md")
            && let Some(query) = anchor.strip_prefix('?')
        {
            // A link to a lesson's file with a query opens the lesson in the page.
            Some(format!("{up}../index.html?s={id}&amp;{query}"))
        } else if path.starts_with("static/courses/") && anchor.starts_with('?') {
            // Several units can share one introduction, so the query names the unit.
            Some(format!("{up}../index.html{anchor}"))
        } else if let Some(page) = self.pages.iter().find(|it| it.source == path) {
            Some(format!("{up}{}.html{anchor}", page.name()))
        } else if let Some(example) = path.strip_prefix("static/examples/") {
            // The built page includes the examples, and they work only from there.
            Some(format!("{up}../examples/{example}{anchor}"))
        } else if is_image(&path) || !self.root.join(&path).exists() {
            Some(link.to_owned())
        } else {
            Some(format!("{}/{path}{anchor}", self.sources.as_ref()?))
        }
    }
}

/// mdBook drops the query and the anchor after `.md?`, but leaves a link to `.html` alone.
pub(super) fn with_queries_kept(markdown: &str) -> String {
    markdown.replace(".md?ui=", ".html?ui=")
}

/// A colon in the query or the anchor, as in `#at=beat:ready`, does not count.
fn has_scheme(link: &str) -> bool {
    link.matches([':', '?', '#']).next() == Some(":")
}

pub(super) fn is_image(path: &str) -> bool {
    path.ends_with(".svg") || path.ends_with(".png")
}

/// The links, anchors, images, scripts and style sheets in the manual of a built page that lead nowhere, and whatever the
/// content security policy would block. Links to other hosts are not followed.
pub(super) fn broken(page: &Path) -> Result<Vec<String>> {
    let mut wrong = Vec::new();
    for name in files::below(&page.join("manual"))? {
        if !name.ends_with(".html") {
            continue;
        }
        let name = format!("manual/{name}");
        let html = files::read(&page.join(&name))?;
        let is_inline = |tag: &str| {
            tag.starts_with("style") || tag.starts_with("script") && !tag.contains(" src=")
        };
        if tags(&html).any(is_inline) || attributes(&html, "style").next().is_some() {
            wrong.push(format!("{name}: an inline script or style"));
        }
        let links = attributes(&html, "href").filter(|it| !has_scheme(it));
        for link in links.chain(attributes(&html, "src")) {
            let (path, anchor) = link.split_once('#').unwrap_or((link, ""));
            let target = page.join(match path.split('?').next() {
                None | Some("") => name.clone(),
                Some(path) => joined(&name, &decoded(path)),
            });
            let has_anchor = || {
                let (html, anchor) = (files::read(&target).unwrap_or_default(), decoded(anchor));
                attributes(&html, "id").any(|id| id == anchor)
            };
            // A moment is no element. The suite's link test checks it against the lesson.
            let is_moment = path.contains("index.html?s=") && anchor.starts_with("at=beat:");
            if !target.is_file() || !anchor.is_empty() && !is_moment && !has_anchor() {
                wrong.push(format!("{name}: {link}"));
            }
        }
    }
    Ok(wrong)
}

fn tags(html: &str) -> impl Iterator<Item = &str> {
    html.split('<')
        .skip(1)
        .filter_map(|it| it.split('>').next())
}

fn attributes<'a>(html: &'a str, name: &str) -> impl Iterator<Item = &'a str> {
    let start = format!(" {name}=\"");
    tags(html).filter_map(move |tag| tag.split_once(&start)?.1.split('"').next())
}

/// The path from the repository's root for a path relative to the file `from`.
pub(super) fn joined(from: &str, relative: &str) -> String {
    let mut names: Vec<&str> = from.split('/').collect();
    names.pop();
    for name in relative.split('/') {
        match name {
            "" | "." => {}
            ".." if names.last().is_some_and(|it| *it != "..") => _ = names.pop(),
            name => names.push(name),
        }
    }
    names.join("/")
}

fn decoded(text: &str) -> Cow<'_, str> {
    percent_decode_str(text).decode_utf8_lossy()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::files::folder_with;

    #[test]
    fn each_kind_of_file_is_linked_where_it_is_published() {
        let pages = ["docs/a.md", "README.md", "tests/README.md", "LICENSE"].map(Page::from);
        let root = folder_with(&[("static/examples/e.html", ""), ("core/f.rs", "")]);
        let mut links = Links {
            root: root.path(),
            pages: &pages,
            sources: None,
        };
        for (link, published) in [
            ("../README.html#top", "../index.html#top"),
            ("../tests/README.html", "../tests/index.html"),
            ("../LICENSE", "../LICENSE.html"),
            ("../static/examples/d.html", "../../examples/d.md"),
            ("../static/examples/e.html", "../../examples/e.html"),
            (
                "../static/scenarios/g.html?ui=present#at=beat:h",
                "../../index.html?s=g&amp;ui=present#at=beat:h",
            ),
            (
                "../static/courses/i.html?ui=present&amp;course=j",
                "../../index.html?ui=present&amp;course=j",
            ),
            ("gone.html", "gone.html"),
            ("https://rustup.rs", "https://rustup.rs"),
        ] {
            assert_eq!(links.resolve(&pages[0], link).as_deref(), Some(published));
        }
        assert_eq!(links.resolve(&pages[0], "../core/f.rs"), None);
        links.sources = Some("S".to_owned());
        assert_eq!(
            links.resolve(&pages[0], "../core").as_deref(),
            Some("S/core")
        );
    }

    #[test]
    fn missing_files_and_anchors_and_inline_code_are_found() -> Result<()> {
        let links = r##"<a href="../b.html#%E7%94%B2"><a href="../../index.html"><a href="https://rustup.rs">
            <a href="gone.html"><a href="../b.html#gone"><a href="#gone"><img src="https://rustup.rs/a.png">"##;
        let page = folder_with(&[
            ("index.html", ""),
            ("manual/b.html", r#"<h2 id="甲" style="">"#),
            ("manual/c.html", "<script>"),
            ("manual/docs/a.html", links),
        ]);
        let expected = [
            "manual/b.html: an inline script or style",
            "manual/c.html: an inline script or style",
            "manual/docs/a.html: gone.html",
            "manual/docs/a.html: ../b.html#gone",
            "manual/docs/a.html: #gone",
            "manual/docs/a.html: https://rustup.rs/a.png",
        ];
        assert_eq!(broken(page.path())?, expected);
        Ok(())
    }
}
