//! Turns links between files of the repository into links between files of the site.

use std::path::Path;

/// How a file of the repository is published.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Markdown,
    /// A file that is shown verbatim instead of being rendered: the licence or a lesson.
    Text,
    Image,
    /// A file in `static/examples/`. It is not copied into the manual, because the built page already includes the
    /// examples, and they work only from there.
    Example,
    /// Source code and folders, which are not published.
    Code,
}

impl Kind {
    pub(super) fn of(path: &str) -> Self {
        match path.rsplit_once('.').map_or("", |(_, ending)| ending) {
            "" if path == "LICENSE" => Self::Text,
            "" => Self::Code,
            _ if path.starts_with("static/examples/") => Self::Example,
            "md" if path.starts_with("static/") && !path.ends_with("README.md") => Self::Text,
            "md" => Self::Markdown,
            "svg" | "png" => Self::Image,
            _ => Self::Code,
        }
    }

    /// The path at which the file is published, relative to the folder of the built ZabLab page, or `None` if it is not
    /// published.
    pub(super) fn published(self, path: &str) -> Option<String> {
        let stem = path.strip_suffix(".md").unwrap_or(path);
        match self {
            Self::Markdown | Self::Text => {
                Some(format!("manual/{}.html", stem.replace("README", "index")))
            }
            Self::Image => Some(format!("manual/{path}")),
            Self::Example => path.strip_prefix("static/").map(str::to_owned),
            Self::Code => None,
        }
    }
}

pub(super) struct Links<'a> {
    root: &'a Path,
    /// The base URL under which the repository's source files can be read on GitHub, if it is known.
    sources: Option<String>,
    /// The published files that links lead to, as paths in the repository. The caller takes them from this list to render or
    /// copy them.
    pub(super) reached: Vec<String>,
    /// The links whose target does not exist, each with the file that contains the link.
    pub(super) missing: Vec<String>,
}

impl<'a> Links<'a> {
    pub(super) const fn new(root: &'a Path, sources: Option<String>) -> Self {
        Self {
            root,
            sources,
            reached: Vec::new(),
            missing: Vec::new(),
        }
    }

    /// Rewrites `link`, which occurs in the repository file `from`, for the published copy of that file at `published`.
    /// Returns `None` if the link should become plain text.
    pub(super) fn resolve(&mut self, from: &str, published: &str, link: &str) -> Option<String> {
        if link.starts_with('#') || link.contains(':') {
            return Some(link.to_owned());
        }
        let (path, anchor) = link.split_at(link.find(['#', '?']).unwrap_or(link.len()));
        let path = joined(from, &decoded(path));
        // On GitHub, a link such as `../../releases` leads out of the source tree to another page of the repository.
        let is_outside = path.starts_with("..");
        if !is_outside && !self.root.join(&path).exists() {
            self.missing.push(format!("{from}: {link}"));
            return None;
        }
        match Kind::of(&path).published(&path).filter(|_| !is_outside) {
            Some(target) => {
                self.reached.push(path);
                Some(format!("{}{target}{anchor}", up(published)))
            }
            None => Some(format!("{}/{path}{anchor}", self.sources.as_ref()?)),
        }
    }
}

/// The relative path from a published file up to the folder of the built ZabLab page.
pub(super) fn up(published: &str) -> String {
    "../".repeat(published.matches('/').count())
}

/// The path from the repository's root for a path relative to the file `from`.
fn joined(from: &str, relative: &str) -> String {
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

/// Undoes percent-encoding.
pub(super) fn decoded(text: &str) -> String {
    let mut pieces = text.split('%');
    let mut bytes = Vec::from(pieces.next().unwrap_or_default());
    for piece in pieces {
        match piece
            .get(..2)
            .and_then(|it| u8::from_str_radix(it, 16).ok())
        {
            Some(byte) => bytes.extend([byte].into_iter().chain(piece[2..].bytes())),
            None => bytes.extend([b'%'].into_iter().chain(piece.bytes())),
        }
    }
    String::from_utf8_lossy(&bytes).into_owned()
}
