//! Renders the manual as HTML into the folder `manual/` of a built page.
//!
//! It has the files of `docs/`, the Markdown files in the root, and what they link to. The pages need no script and no
//! inline style, so they work under the page's content security policy.

mod html;
mod links;

use std::collections::BTreeSet;
use std::env;
use std::path::Path;

use anyhow::Result;

use self::html::Document;
use self::links::{Kind, Links};
use crate::{files, page, places};

const STYLE: &str = concat!(
    include_str!("../../../static/tokens.css"),
    include_str!("manual.css")
);

/// Adds the manual to a built page, whose Help then links to it.
pub(crate) fn add(page: &Path) -> Result<()> {
    for link in write(&places::root(), page, sources_on_github())? {
        println!("-- the manual links to a file that is not there: {link}");
    }
    page::announce(page, "manual", "./manual/")
}

/// Renders a text in the manual's layout, for a file beside the page's `index.html`. Its links stay as they are.
pub(crate) fn beside_page(markdown: &str) -> String {
    Document::new(markdown, |link| Some(link.to_owned())).html("./", false)
}

/// The GitHub URL of this commit's files, which is known only inside GitHub Actions.
fn sources_on_github() -> Option<String> {
    let [server, repository, commit] =
        ["SERVER_URL", "REPOSITORY", "SHA"].map(|it| env::var(format!("GITHUB_{it}")).ok());
    Some(format!("{}/{}/blob/{}", server?, repository?, commit?))
}

/// Writes the manual, and returns the links whose file is missing.
fn write(root: &Path, page: &Path, sources: Option<String>) -> Result<Vec<String>> {
    files::clear(&page.join("manual"))?;
    files::write(&page.join("manual/manual.css"), STYLE)?;
    let mut links = Links::new(root, sources);
    let docs = files::names(&root.join("docs"))?;
    links.reached = files::names(root)?;
    links
        .reached
        .extend(docs.iter().map(|it| format!("docs/{it}")));
    links.reached.retain(|it| it.ends_with(".md"));

    let mut done = BTreeSet::new();
    while let Some(path) = links.reached.pop() {
        if !done.insert(path.clone()) {
            continue;
        }
        let (source, kind) = (root.join(&path), Kind::of(&path));
        let Some(target) = kind.published(&path) else {
            continue;
        };
        let markdown = match kind {
            Kind::Markdown => files::read(&source)?,
            Kind::Text => as_code(&path, &files::read(&source)?),
            Kind::Image => {
                files::copy(&source, &page.join(target))?;
                continue;
            }
            Kind::Example | Kind::Code => continue,
        };
        let document = Document::new(&markdown, |link| links.resolve(&path, &target, link));
        let html = document.html(&links::up(&target), path.contains(".zh"));
        files::write(&page.join(target), html)?;
    }
    Ok(links.missing)
}

/// Wraps a file in a Markdown page that shows it verbatim. The code fence is longer than any fence inside a lesson.
fn as_code(path: &str, text: &str) -> String {
    let (name, fence) = (path.rsplit('/').next().unwrap_or(path), "~".repeat(12));
    format!("# {name}\n\n{fence}\n{}\n{fence}\n", text.trim_end())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::files::folder_with;

    fn attributes<'a>(html: &'a str, name: &str) -> Vec<&'a str> {
        let start = format!(" {name}=\"");
        let tags = html.split('<').filter_map(|it| it.split('>').next());
        let values = tags.filter_map(|tag| tag.split_once(&start)?.1.split('"').next());
        values.collect()
    }

    #[test]
    fn each_kind_of_file_is_linked_where_it_is_published() {
        let links = "[a](../README.md#top) [b](../tests/README.md) ![c](c.svg) [d](../LICENSE) \
                     [e](../static/examples/e.md) [f](../core/f.rs) [g](../core) [h](gone.md) [i](https://rustup.rs)";
        let root = folder_with(&[
            ("README.md", "# Top"),
            ("docs/a.md", links),
            ("docs/c.svg", "<svg/>"),
            ("tests/README.md", "# Tests"),
            ("LICENSE", "# <b>"),
            ("static/examples/e.md", ""),
            ("core/f.rs", ""),
        ]);
        let page = folder_with(&[("manual/stale.html", "")]);
        let read = |name: &str| files::read(&page.path().join("manual").join(name)).expect(name);
        let linked = |sources: Option<&str>| {
            let missing = write(root.path(), page.path(), sources.map(str::to_owned));
            assert_eq!(missing.expect("it is written"), ["docs/a.md: gone.md"]);
            let html = read("docs/a.html");
            let (_, main) = html.split_once("<main").expect("it has a main part");
            attributes(main, "href").join(" ")
        };
        let own = "../../manual/index.html#top ../../manual/tests/index.html ../../manual/LICENSE.html ../../examples/e.md";
        assert_eq!(linked(None), format!("{own} https://rustup.rs"));
        assert_eq!(
            linked(Some("S")),
            format!("{own} S/core/f.rs S/core https://rustup.rs")
        );
        assert_eq!(
            files::below(&page.path().join("manual"))
                .expect("it is a folder")
                .join(" "),
            "LICENSE.html docs/a.html docs/c.svg index.html manual.css tests/index.html"
        );
        assert!(read("LICENSE.html").contains("# &lt;b&gt;"));
    }

    #[test]
    fn every_link_and_anchor_of_the_real_manual_works() {
        let (root, page) = (places::root(), folder_with(&[("index.html", "")]));
        let page = page.path();
        files::copy(&root.join("static/examples"), &page.join("examples")).expect("it is copied");
        assert_eq!(write(&root, page, None).expect("it is written"), [""; 0]);
        let (mut anchors, mut wrong) = (0, Vec::new());
        for name in files::below(&page.join("manual")).expect("it is a folder") {
            let file = page.join("manual").join(&name);
            if !name.ends_with(".html") {
                continue;
            }
            let html = files::read(&file).expect("it is a text");
            assert!(
                attributes(&html, "style").is_empty() && !html.contains("<script"),
                "{name}"
            );
            let links = [attributes(&html, "href"), attributes(&html, "src")].concat();
            for link in links.into_iter().filter(|it| !it.contains(':')) {
                let (path, anchor) = link.split_once('#').unwrap_or((link, ""));
                let target = match path {
                    "" => file.clone(),
                    path => file.with_file_name(path),
                };
                let has_anchor = || {
                    let html = files::read(&target).unwrap_or_default();
                    attributes(&html, "id").contains(&links::decoded(anchor).as_str())
                };
                anchors += usize::from(!anchor.is_empty());
                if !target.is_file() || !anchor.is_empty() && !has_anchor() {
                    wrong.push(format!("{name}: {link}"));
                }
            }
        }
        assert!(anchors > 100 && wrong.is_empty(), "{wrong:#?}");
    }
}
