//! Adds the book, which has every lesson as an article, to a built page.

use std::path::Path;

use anyhow::{Context, Result};
use xshell::Shell;

use crate::shell::cargo;
use crate::{files, loading, page, places, styles};

/// The picture that a chat shows beside a link to the page or to any article.
const PREVIEW: &str = "docs/images/story.png";

/// `cargo xtask book FOLDER [ID… | --sample]`.
pub(crate) fn run(sh: &Shell, folder: &Path, ids: &[String], sample: bool) -> Result<()> {
    page::expect_in(folder)?;
    if sample {
        add_sample(sh, folder)?;
    } else {
        add(sh, folder, ids)?;
    }
    page::print_way_to(folder, "read/en/index.html")
}

/// Writes only the lessons of the tests' samples, which is enough for the development page.
pub(crate) fn add_sample(sh: &Shell, page: &Path) -> Result<()> {
    // Depending on the tests' crate would make every task wait for the engine.
    let source = files::read(&places::root().join("tests/src/sweep.rs"))?;
    let list = source.split_once("const SAMPLE_LESSONS");
    let (list, _) = list
        .and_then(|(_, rest)| rest.split_once("];"))
        .context("tests/src/sweep.rs has no SAMPLE_LESSONS")?;
    let ids = list.split('"').skip(1).step_by(2);
    // The loading screen is tested with one more lesson.
    let ids = ids.chain(["catching-up"]).map(str::to_owned);
    add(sh, page, &ids.collect::<Vec<_>>())
}

/// Writes the articles of these lessons, or of all if none is named.
pub(crate) fn add(sh: &Shell, page: &Path, ids: &[String]) -> Result<()> {
    if ids.is_empty() {
        println!("-- playing every lesson for the book, which takes a few minutes");
    }
    let program = cargo(sh, "run --profile=test --example=write_book");
    program.arg("--").arg(page).args(ids).run()?;
    let sheet = page.join("read/book.css");
    files::write(&sheet, styles::squeezed(&files::read(&sheet)?))?;
    let redirect = places::root().join("static/book_folder.js");
    files::copy(&redirect, &page.join("book.js"))?;
    // Like the sitemap, the preview is of use only where the site's address is known.
    if page.join("read/sitemap.xml").exists() {
        files::copy(
            &places::root().join(PREVIEW),
            &page.join("read/preview.png"),
        )?;
    }
    copy_preview_tags(page)?;
    loading::describe_lessons(page)?;
    page::announce(page, "book", "./read/")
}

/// Gives the page, which Share links to, the picture of the book's front page, or none.
fn copy_preview_tags(page: &Path) -> Result<()> {
    let index = page.join("index.html");
    let mut html = files::read(&index)?;
    let front = files::read(&page.join("read/en/index.html"))?;
    for start in ["<meta property=\"og:image\"", "<meta name=\"twitter:card\""] {
        // An earlier book may have been written for another address.
        if let Some(old) = find_tag(&html, start) {
            html = html.replace(old, "");
        }
        if let Some(new) = find_tag(&front, start) {
            html = html.replacen("</head>", &format!("{new}</head>"), 1);
        }
    }
    files::write(&index, html)
}

pub(crate) fn find_tag<'a>(html: &'a str, start: &str) -> Option<&'a str> {
    html[html.find(start)?..].split_inclusive('>').next()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::files::folder_with;

    #[test]
    fn the_page_has_a_preview_with_the_picture_of_its_latest_book() -> Result<()> {
        let plain = include_str!("../../web/index.html");
        assert!(plain.contains("\"og:title\"") && plain.contains("\"og:description\""));
        let page = folder_with(&[("index.html", plain)]);
        let file = |name| page.path().join(name);
        for tags in [
            r#"<meta property="og:image" content="a"><meta name="twitter:card" content="c">"#,
            r#"<meta property="og:image" content="b">"#,
            "",
        ] {
            let end = format!("{tags}</head>");
            files::write(&file("read/en/index.html"), format!("<head><link>{end}"))?;
            copy_preview_tags(page.path())?;
            assert_eq!(
                files::read(&file("index.html"))?,
                plain.replace("</head>", &end)
            );
        }
        Ok(())
    }
}
