//! The small folder for a course's site: the page with its lessons, and nothing else.

use std::path::Path;

use anyhow::Result;

use super::dist;
use crate::{book, files, loading, places};

/// Site generators would also publish the Markdown among the examples as pages of the course.
const LEFT_OUT: [&str; 5] = ["book.js", "examples", "manual", "read", "zablab.html"];

/// The tags that make the page link to what is left out.
const TAGS: [&str; 5] = [
    "<meta name=\"zablab-book\"",
    "<meta name=\"zablab-manual\"",
    "<meta name=\"zablab-download\"",
    "<meta property=\"og:image\"",
    "<meta name=\"twitter:card\"",
];

pub(crate) fn copy(page: &Path, to: &Path) -> Result<()> {
    files::clear(to)?;
    for name in files::names(page)? {
        if dist::is_part_of_page(&name) && !LEFT_OUT.contains(&name.as_str()) {
            files::copy(&page.join(&name), &to.join(name))?;
        }
    }
    files::copy(&places::root().join("LICENSE"), &to.join("LICENSE"))?;
    let index = to.join("index.html");
    let mut html = files::read(&index)?;
    for start in TAGS {
        if let Some(tag) = book::find_tag(&html, start) {
            html = html.replace(tag, "");
        }
    }
    files::write(&index, html)?;
    loading::describe_lessons(to)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::files::folder_with;
    use crate::page;

    #[test]
    fn the_player_is_the_page_as_it_was_before_the_book_and_the_manual_were_added() -> Result<()> {
        let index = include_str!("../../../web/index.html");
        let dist = folder_with(&[("index.html", index), ("scenarios/all.txt", "")]);
        let dist = dist.path();
        loading::describe_lessons(dist)?;
        let plain = files::read(&dist.join("index.html"))?;
        let added = [
            "read/en/index.html",
            "read/en/election.html",
            "manual/index.html",
        ];
        for name in added
            .into_iter()
            .chain(["zablab.html", "examples/a.md", "a.zip"])
        {
            files::write(&dist.join(name), "")?;
        }
        loading::describe_lessons(dist)?;
        for name in ["book", "manual", "download"] {
            page::announce(dist, name, "./there")?;
        }

        let player = folder_with(&[("stale.js", "")]);
        copy(dist, player.path())?;
        let names = files::below(player.path())?;
        assert_eq!(names, ["LICENSE", "index.html", "scenarios/all.txt"]);
        assert_eq!(files::read(&player.path().join("index.html"))?, plain);
        Ok(())
    }
}
