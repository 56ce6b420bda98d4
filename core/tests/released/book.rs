//! The book and rendered articles keep their files and anchors. Their text is not compared.

use std::fs;

use serde_json::Value;
use zablab_book::site::Book;
use zablab_book::site::catalogue::has_article;
use zablab_core::lab::Library;
use zablab_tests::released::Release;
use zablab_tests::{Extent, sweep};

use crate::{each_entry, follow, list, printed_json, same, text};

/// The first release that had the book.
const RELEASE: &str = "80d0e2ea";
/// The sample draws only these, and no shared file, because the revision pages run every course.
const DRAWN: [&str; 2] = ["leader-dies", "znodes"];

sweep!(the_book_keeps_its_files_and_anchors);
fn the_book_keeps_its_files_and_anchors(extent: Extent) {
    let library = Library::default();
    let cards = library.cards();
    let book = Book {
        library: &library,
        cards: &cards,
        articles: cards.iter().filter(|it| has_article(&it.id)).collect(),
        address: None,
        has_manual: false,
    };
    let is_drawn = |path: &str| {
        extent == Extent::Whole || path.split(['/', '.']).any(|it| DRAWN.contains(&it))
    };
    let lessons = book.articles.iter().filter(|card| is_drawn(&card.id));
    let mut files: Vec<_> = lessons
        .flat_map(|card| book.article_files(card).expect("it runs"))
        .collect();
    if extent == Extent::Whole {
        files.extend(book.shared_files());
    }
    for release in Release::since(RELEASE) {
        let mut lines = release.lines("book.txt");
        lines.retain(|line| is_drawn(line));
        release.assert_each(&lines, |line| {
            let mut words = line.split(' ');
            let path = words.next().and_then(|it| it.strip_prefix("read/"));
            let file = files.iter().find(|it| Some(&*it.path) == path);
            let file = file.ok_or("there is no such file")?;
            has_anchors(&String::from_utf8_lossy(&file.content), words)
        });
    }
}

#[test]
fn links_to_articles_name_chapters_that_exist() {
    each_entry(
        RELEASE,
        "read-links.json",
        |_| true,
        |_, link, _| follow(link),
    );
}

#[test]
#[ignore = "slow"]
fn rendered_articles_are_replaced_under_the_same_names_with_the_same_anchors() {
    each_entry(RELEASE, "rendered.json", |_| true, render_again);
}

fn render_again(release: &Release, line: &str, then: &Value) -> Result<(), String> {
    // Without this line, a file that was left alone could not be told from one that was replaced.
    const STALE: &str = "This line is from before.";
    let paths = list(&then["documents"])
        .iter()
        .chain(list(&then["pictures"]));
    let before: Vec<_> = paths.map(text).map(|it| (it, release.text(it))).collect();
    // An article with an origin protects edited pictures, so only their times can tell.
    let has_origin = before[0].1.contains("ZabLab origin: ");
    let (protected, before): (Vec<_>, Vec<_>) = before
        .into_iter()
        .partition(|(path, _)| has_origin && path.ends_with(".svg"));
    let time = |path| {
        let file = fs::metadata(release.root().join(path));
        file.and_then(|it| it.modified()).expect("it is there")
    };
    let times = Vec::from_iter(protected.iter().map(|&(path, _)| (path, time(path))));
    for (path, old) in &before {
        let marked = fs::write(release.root().join(path), format!("{old}\n{STALE}\n"));
        marked.expect("the copy can be written");
    }
    let printed = printed_json(release, line)?;
    let names = list(&printed).iter().map(|it| text(it).replace('\\', "/"));
    same(
        "the list of documents",
        &names.collect(),
        &then["documents"],
    )?;
    if let Some((path, _)) = times.iter().find(|&&(path, old)| time(path) == old) {
        return Err(format!("{path} was not replaced"));
    }
    for (path, old) in &before {
        let new = release.text(path);
        if new.contains(STALE) {
            return Err(format!("{path} was not replaced"));
        }
        let is_section = |id: &&str| id.starts_with("ch-") || ["remember", "task"].contains(id);
        has_anchors(&new, ids(old).filter(is_section))?;
    }
    Ok(())
}

fn ids(html: &str) -> impl Iterator<Item = &str> {
    html.split(" id=\"")
        .skip(1)
        .filter_map(|it| it.split('"').next())
}

fn has_anchors<'a>(html: &str, mut anchors: impl Iterator<Item = &'a str>) -> Result<(), String> {
    let ids: Vec<&str> = ids(html).collect();
    match anchors.find(|anchor| !ids.contains(anchor)) {
        Some(anchor) => Err(format!("#{anchor} is missing")),
        None => Ok(()),
    }
}
