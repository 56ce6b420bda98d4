//! Checks that the links, anchors and source paths in the manual exist.
//!
//! The manual is every Markdown file in the root and in `docs/`, and every `README.md`. Lessons are left out, because
//! their links are relative to the served page. Links to other hosts are not followed.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};
use zablab_tests::source::{File, files};

/// Inline code that begins with one of these is a path from the root.
const SOURCE_FOLDERS: [&str; 6] = ["core/", "web/", "tests/", "xtask/", "static/", ".github/"];

#[test]
fn every_link_anchor_and_source_path_of_the_manual_exists() {
    let all = files();
    let manual: Vec<&File> = all.iter().filter(|it| is_manual(&it.path)).collect();
    assert!(manual.len() > 20, "only {} pages were read", manual.len());
    let wrong: Vec<String> = manual.iter().flat_map(|it| broken(it, &all)).collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn broken_references_are_reported_with_their_lines() {
    let page = File {
        path: "docs/example.md".to_owned(),
        text: "# The `TLA+` check\n\
               ## 自己的课程\n\
               ## Twice\n\
               ## Twice\n\
               [a](#the-tla-check) [b](#自己的课程) [c](#twice-1) [d](../README.md#zablab) `core/src/` `static/ID.md`\n\
               `[e](gone.md)` [f](https://github.com/gone.md) `core/src/lib.rs`\n\
               [g](gone.md)\n\
               ![h](gone.svg)\n\
               [i](#twice-2)\n\
               [j](../README.md#gone)\n\
               `core/src/gone.rs`\n"
            .to_owned(),
    };
    let expected = [
        "docs/example.md:7: there is no file for gone.md",
        "docs/example.md:8: there is no file for gone.svg",
        "docs/example.md:9: there is no heading for #twice-2",
        "docs/example.md:10: there is no heading for ../README.md#gone",
        "docs/example.md:11: there is no path core/src/gone.rs",
    ];
    assert_eq!(broken(&page, &files()), expected);
}

fn is_manual(path: &str) -> bool {
    let is_page = !path.contains('/') || path.starts_with("docs/") || path.ends_with("/README.md");
    is_page && path.ends_with(".md")
}

fn broken(page: &File, all: &[File]) -> Vec<String> {
    let mut wrong = Vec::new();
    for (event, range) in parser(&page.text).into_offset_iter() {
        let problem = match event {
            Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => {
                link_problem(page, &dest_url, all)
            }
            Event::Code(code) => path_problem(page, &code),
            _ => None,
        };
        wrong.extend(problem.map(|it| format!("{}: {it}", page.at(range.start))));
    }
    wrong
}

fn link_problem(page: &File, link: &str, all: &[File]) -> Option<String> {
    if link.contains("://") {
        return None;
    }
    let (path, anchor) = link.split_once('#').unwrap_or((link, ""));
    // The built manual opens a link to a lesson's or a unit's file with a query in the page.
    if let Some((file, _)) = path.split_once('?')
        && (file.contains("static/scenarios/") || file.contains("static/courses/"))
    {
        let Ok(lesson) = std::fs::read_to_string(root().join(resolve(&page.path, file))) else {
            return Some(format!("there is no file for {link}"));
        };
        let has_chapter = |id: &str| lesson.contains(&format!("{{#{id}}}"));
        let found = anchor.is_empty() || anchor.strip_prefix("at=beat:").is_some_and(has_chapter);
        return (!found).then(|| format!("there is no chapter for {link}"));
    }
    let target = if path.is_empty() {
        Some(page)
    } else {
        let path = resolve(&page.path, path);
        if !root().join(&path).exists() {
            return Some(format!("there is no file for {link}"));
        }
        all.iter().find(|it| it.path == path)
    };
    let found = anchor.is_empty() || target.is_some_and(|it| anchors(&it.text).contains(anchor));
    (!found).then(|| format!("there is no heading for {link}"))
}

fn path_problem(page: &File, code: &str) -> Option<String> {
    let is_path = SOURCE_FOLDERS.iter().any(|it| code.starts_with(it));
    // `tests/released/README.md` is exempt, because its paths are inside archives of earlier releases.
    if !is_path || page.path == "tests/released/README.md" {
        return None;
    }
    let path = code.split(' ').next().unwrap_or(code);
    // Check the path only up to the first component with a placeholder, such as `ID.md`.
    let fixed: PathBuf = path
        .split('/')
        .take_while(|it| !is_placeholder(it))
        .collect();
    (!root().join(fixed).exists()).then(|| format!("there is no path {path}"))
}

fn is_placeholder(name: &str) -> bool {
    let stem = name.split('.').next().unwrap_or(name);
    let is_capitals = !stem.is_empty() && stem.chars().all(|c| c.is_ascii_uppercase());
    name.contains(['*', '…']) || (is_capitals && stem != "README")
}

/// The path from the root that a relative link on this page leads to.
fn resolve(page: &str, link: &str) -> String {
    let mut parts: Vec<&str> = page.split('/').collect();
    parts.pop();
    for part in link.split('/') {
        match part {
            "." => {}
            ".." if parts.last().is_some_and(|it| *it != "..") => {
                parts.pop();
            }
            _ => parts.push(part),
        }
    }
    parts.join("/")
}

/// The anchors that GitHub gives the headings of a page. A repeated heading gets the suffix `-1`, `-2` and so on.
fn anchors(text: &str) -> BTreeSet<String> {
    let mut counts: BTreeMap<String, usize> = BTreeMap::new();
    let mut found = BTreeSet::new();
    let mut heading = String::new();
    for event in parser(text) {
        match event {
            Event::Start(Tag::Heading { .. }) => heading.clear(),
            Event::Text(words) | Event::Code(words) => heading.push_str(&words),
            Event::End(TagEnd::Heading(_)) => {
                let mut slug = heading.to_lowercase().replace(' ', "-");
                slug.retain(|c| c.is_alphanumeric() || "-_".contains(c));
                let count = counts.entry(slug.clone()).or_default();
                found.insert(match *count {
                    0 => slug,
                    earlier => format!("{slug}-{earlier}"),
                });
                *count += 1;
            }
            _ => {}
        }
    }
    found
}

fn parser(text: &str) -> Parser<'_> {
    Parser::new_ext(text, Options::ENABLE_TABLES)
}

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..")
}
