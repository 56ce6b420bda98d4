//! Builds the manual with mdBook, into the folder `manual/` of a built page.
//!
//! The Markdown is written for GitHub and lies all over the repository, while mdBook wants one folder. So the pages that
//! [`contents`] lists are copied beside the settings and the template of `xtask/book/`. Each keeps its path, and so its
//! address. The build fails if a link, an anchor or an image of the result leads nowhere.

mod adapt;
mod contents;
mod links;
mod redirects;

use std::env;
use std::path::{Path, PathBuf};

use anyhow::{Result, ensure};
use pulldown_cmark::html::push_html;
use pulldown_cmark::{Options, Parser};
use xshell::{Shell, cmd};

use self::links::Links;
use crate::{files, page, places, tools};

/// The scripts of mdBook that the template uses. Its fonts, themes and syntax colours would add 800 KB.
const SCRIPTS: [&str; 5] = [
    "toc.js",
    "searcher.js",
    "searchindex.js",
    "elasticlunr.min.js",
    "mark.min.js",
];

/// `cargo xtask manual [FOLDER]`.
pub(crate) fn run(sh: &Shell, folder: Option<PathBuf>) -> Result<()> {
    let folder = match folder {
        None => {
            // The manual links to the page and its examples. An empty file stands in for the page, which takes long to build.
            let folder = places::root().join("target/manual-preview");
            files::clear(&folder)?;
            files::write(&folder.join("index.html"), "")?;
            files::copy(
                &places::root().join("static/examples"),
                &folder.join("examples"),
            )?;
            folder
        }
        Some(folder) => folder,
    };
    page::expect_in(&folder)?;
    add(sh, &folder)?;
    page::print_way_to(&folder, "manual/index.html")
}

/// Adds the manual to a built page, whose Help then links to it.
pub(crate) fn add(sh: &Shell, page: &Path) -> Result<()> {
    let (root, manual) = (places::root(), page.join("manual"));
    let (pages, summary) = contents::read(&root)?;
    let book = root.join("target/book");
    files::clear(&book)?;
    files::copy(&root.join("xtask/book"), &book)?;
    files::write(&book.join("src/SUMMARY.md"), summary)?;
    for page in &pages {
        files::write(
            &book.join(format!("src/{}.md", page.name())),
            links::with_queries_kept(&page.markdown(&root)?),
        )?;
    }
    let mdbook = tools::provide(sh, &tools::MDBOOK)?;
    cmd!(sh, "{mdbook} build {book}").run()?;

    files::clear(&manual)?;
    let built = book.join("book");
    let links = Links {
        root: &root,
        pages: &pages,
        sources: sources_on_github(),
    };
    for page in &pages {
        let name = page.name() + ".html";
        let html = files::read(&built.join(&name))?;
        let html = adapt::page(&html, name.contains(".zh-CN."), |link| {
            links.resolve(page, link)
        })?;
        files::write(&manual.join(name), html)?;
    }
    copy_assets(&root, &built, &manual)?;
    redirects::write(&files::read(&book.join("redirects.txt"))?, &manual)?;

    let broken = links::broken(page)?;
    ensure!(
        broken.is_empty(),
        "these do not work in the manual:\n  {}",
        broken.join("\n  ")
    );
    page::announce(page, "manual", "./manual/")
}

fn copy_assets(root: &Path, built: &Path, manual: &Path) -> Result<()> {
    for name in SCRIPTS {
        // The search sets a style attribute when its field loses the focus. The content security policy forbids that, but
        // allows the same through the `style` property.
        let script = files::read(&built.join(name))?;
        let script = script.replace("tmp.setAttribute('style', ", "tmp.style.cssText = (");
        files::write(&manual.join(name), script)?;
    }
    for name in ["manual.js", "redirect.js"] {
        files::copy(&root.join("xtask/book").join(name), &manual.join(name))?;
    }
    files::copy(&root.join("static/icon.svg"), &manual.join("icon.svg"))?;
    let [tokens, style] =
        ["static/tokens.css", "xtask/book/manual.css"].map(|it| files::read(&root.join(it)));
    files::write(&manual.join("manual.css"), tokens? + &style?)?;
    for name in files::below(&root.join("docs"))? {
        if links::is_image(&name) {
            files::copy(
                &root.join("docs").join(&name),
                &manual.join("docs").join(name),
            )?;
        }
    }
    Ok(())
}

/// Renders a text in the manual's style, for a file beside the page's `index.html`. It needs no mdBook.
pub(crate) fn beside_page(title: &str, markdown: &str) -> String {
    let mut text = String::new();
    push_html(&mut text, Parser::new_ext(markdown, Options::ENABLE_TABLES));
    format!(
        "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
         <title>{title} · ZabLab</title>\n<link rel=\"icon\" href=\"manual/icon.svg\">\n\
         <link rel=\"stylesheet\" href=\"manual/manual.css\">\n</head>\n<body>\n\
         <header><a class=\"home\" href=\"manual/index.html\">ZabLab manual</a>\
         <a class=\"open\" href=\"index.html\">Open ZabLab</a></header>\n\
         <main>\n<h1>{title}</h1>\n{text}</main>\n</body>\n</html>\n"
    )
}

/// The GitHub URL of this commit's files, which is known only inside GitHub Actions.
fn sources_on_github() -> Option<String> {
    let [server, repository, commit] =
        ["SERVER_URL", "REPOSITORY", "SHA"].map(|it| env::var(format!("GITHUB_{it}")).ok());
    Some(format!("{}/{}/blob/{}", server?, repository?, commit?))
}
