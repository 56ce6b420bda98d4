//! Reads `docs/SUMMARY.md`, which lists the pages of the manual in the order of its sidebar.

use std::path::Path;

use anyhow::{Context, Result, ensure};

use super::links::joined;
use crate::files;

const SUMMARY: &str = "docs/SUMMARY.md";
/// These comments enclose the part of a README that is for someone with a checkout. The first also holds the text that the
/// manual shows instead, because its reader has the page already.
const REPLACEMENT: &str = "<!-- In the manual: ";
const REPLACED_END: &str = "<!-- End of what the manual replaces. -->";

pub(super) struct Page {
    /// Its path in the repository.
    pub(super) source: String,
}

impl From<&str> for Page {
    fn from(source: &str) -> Self {
        Self {
            source: source.to_owned(),
        }
    }
}

impl Page {
    /// Its path in the manual, without an ending.
    pub(super) fn name(&self) -> String {
        self.source.trim_suffix(".md").replace("README", "index")
    }

    pub(super) fn markdown(&self, root: &Path) -> Result<String> {
        let text = files::read(&root.join(&self.source))?;
        if self.source == "LICENSE" || self.source.starts_with("static/scenarios/") {
            // These are shown verbatim. The fence is longer than any fence inside a lesson.
            let (name, fence) = (
                self.source.rsplit('/').next().unwrap_or_default(),
                "~".repeat(12),
            );
            return Ok(format!(
                "# {name}\n\n{fence}\n{}\n{fence}\n",
                text.trim_end()
            ));
        }
        let Some((before, rest)) = text.split_once(REPLACEMENT) else {
            return Ok(text);
        };
        let parts = rest.split_once("-->").zip(rest.split_once(REPLACED_END));
        let ((replacement, _), (_, after)) =
            parts.with_context(|| format!("{} lacks {REPLACED_END}", self.source))?;
        Ok([before, replacement, after].concat())
    }
}

/// Returns the pages, and the summary for mdBook, which names them by their paths in the manual. Fails if a Markdown file of
/// the root or of `docs/` is not listed.
pub(super) fn read(root: &Path) -> Result<(Vec<Page>, String)> {
    let (mut pages, mut summary) = (Vec::new(), String::new());
    for line in files::read(&root.join(SUMMARY))?.lines() {
        if let Some((title, link)) = line.strip_suffix(')').and_then(|it| it.rsplit_once("](")) {
            let page = Page {
                source: joined(SUMMARY, link),
            };
            summary += &format!("{title}]({}.md)\n", page.name());
            pages.push(page);
        } else {
            summary += &format!("{line}\n");
        }
    }
    let mut unlisted = files::names(root)?;
    unlisted.extend(
        files::below(&root.join("docs"))?
            .iter()
            .map(|it| format!("docs/{it}")),
    );
    unlisted.retain(|it| {
        it.ends_with(".md") && it != SUMMARY && pages.iter().all(|page| page.source != *it)
    });
    ensure!(
        unlisted.is_empty(),
        "add {} to {SUMMARY}",
        unlisted.join(" and ")
    );
    Ok((pages, summary))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::files::folder_with;
    use crate::places;

    #[test]
    fn every_page_is_in_the_sidebar_and_can_be_read() -> Result<()> {
        let root = places::root();
        read(&root)?
            .0
            .iter()
            .try_for_each(|page| page.markdown(&root).map(drop))
    }

    #[test]
    fn a_page_that_is_not_listed_is_named() {
        let root = folder_with(&[
            (SUMMARY, "- [A](a.md)"),
            ("docs/a.md", ""),
            ("docs/b.md", ""),
        ]);
        let why = read(root.path()).err().map(|it| it.to_string());
        assert_eq!(why.as_deref(), Some("add docs/b.md to docs/SUMMARY.md"));
    }

    #[test]
    fn the_front_pages_do_not_ask_for_rust() -> Result<()> {
        for source in ["README.md", "README.zh-CN.md"] {
            let text = Page::from(source).markdown(&places::root())?;
            assert!(!text.contains("rustup") && !text.contains("<!--"), "{text}");
        }
        Ok(())
    }
}
