//! What the arguments of `cargo xtask test` ask for.

use anyhow::{Context, Result};

/// A part of the test run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Part {
    Formatting,
    Lints,
    Native,
    Oracle,
    Wasm,
    Page,
    Browsers,
    Rustdoc,
    Install,
    Semver,
}

const PARTS: [(&str, Part); 10] = [
    ("formatting", Part::Formatting),
    ("lints", Part::Lints),
    ("native", Part::Native),
    ("oracle", Part::Oracle),
    ("wasm", Part::Wasm),
    ("page", Part::Page),
    ("browsers", Part::Browsers),
    ("rustdoc", Part::Rustdoc),
    ("install", Part::Install),
    ("semver", Part::Semver),
];

/// The parts that run only with `all` or by name, because each compiles the engine once more.
const LONG_PARTS: [Part; 3] = [Part::Rustdoc, Part::Install, Part::Semver];

const USAGE: &str = "
  cargo xtask test [PART...]                parts: formatting lints native oracle wasm page browsers
  cargo xtask test all [PART...]            the same with the whole sweeps, and more parts: rustdoc install semver
  cargo xtask test quick                    formatting, lints and native tests
  cargo xtask test native FILTER            the native tests with FILTER in their name
  cargo xtask test page FILTER [--release]  the same for page tests, on a quickly built page or the release page
  cargo xtask test browsers NAME            the suite in `firefox` or `webkit` alone, on a quickly built page";

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Request {
    parts: Vec<Part>,
    /// Whether the whole sweeps run too, and not only their samples.
    pub(super) all: bool,
    /// If set, only tests whose name contains this text run.
    pub(super) filter: Option<String>,
    /// Whether filtered page tests run on the release page instead of the faster development build.
    pub(super) release: bool,
}

impl Request {
    pub(super) fn parse(args: &[String]) -> Result<Self> {
        let part = |word: &str| PARTS.iter().find(|(name, _)| *name == word).map(|it| it.1);
        let filtered = |part, filter: &str, release| Self {
            parts: vec![part],
            filter: Some(filter.to_owned()),
            release,
            ..Self::default()
        };
        let is_filter = |word: &str| part(word).is_none() && !word.starts_with('-');
        let args: Vec<&str> = args.iter().map(String::as_str).collect();
        let all = args.first() == Some(&"all");
        let args = &args[usize::from(all)..];
        let request = match *args {
            [] => Self {
                parts: (PARTS.iter().map(|(_, part)| *part))
                    .filter(|part| all || !LONG_PARTS.contains(part))
                    .collect(),
                ..Self::default()
            },
            ["quick"] => Self {
                parts: vec![Part::Formatting, Part::Lints, Part::Native],
                ..Self::default()
            },
            ["native", filter] if is_filter(filter) => filtered(Part::Native, filter, false),
            ["page", filter] if is_filter(filter) => filtered(Part::Page, filter, false),
            ["browsers", name @ ("firefox" | "webkit")] => filtered(Part::Browsers, name, false),
            ["page", filter, "--release"] | ["page", "--release", filter] => {
                filtered(Part::Page, filter, true)
            }
            _ => {
                let known = |word| {
                    part(word).with_context(|| format!("`{word}` is not expected here\n{USAGE}"))
                };
                Self {
                    parts: args.iter().copied().map(known).collect::<Result<_>>()?,
                    ..Self::default()
                }
            }
        };
        Ok(Self { all, ..request })
    }

    /// The arguments for a test program. The whole sweeps are the tests that it ignores by default.
    pub(super) fn test_args(&self) -> Vec<&str> {
        let sweeps = self.all.then_some("--include-ignored");
        sweeps.into_iter().chain(self.filter.as_deref()).collect()
    }

    pub(super) fn wants(&self, part: Part) -> bool {
        self.parts.contains(&part)
    }

    /// Whether a part needs the built page.
    pub(super) fn wants_built_page(&self) -> bool {
        self.wants(Part::Page) || self.wants(Part::Browsers)
    }

    /// Whether the page tests run on the development page instead of the release page.
    pub(super) const fn wants_quick_page(&self) -> bool {
        self.filter.is_some() && !self.release
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(line: &str) -> Result<Request> {
        Request::parse(
            &line
                .split_whitespace()
                .map(str::to_owned)
                .collect::<Vec<_>>(),
        )
    }

    #[test]
    fn all_leaves_nothing_out() {
        let all = parse("all").expect("it is valid");
        assert!(PARTS.iter().all(|(_, part)| all.wants(*part)));
        assert!(all.test_args() == ["--include-ignored"] && !all.wants_quick_page());
        let one = parse("all native swarm").expect("it is valid");
        assert_eq!(one.test_args(), ["--include-ignored", "swarm"]);
    }

    #[test]
    fn without_arguments_every_kind_of_check_runs_on_its_sample() {
        let usual = parse("").expect("it is valid");
        let kinds = parse("formatting lints native oracle wasm page browsers");
        assert_eq!(usual, kinds.expect("it is valid"));
        assert!(usual.test_args().is_empty() && !usual.wants_quick_page());
    }

    #[test]
    fn a_word_after_page_is_a_filter_unless_it_names_a_part() {
        let filtered = parse("page motion").expect("it is valid");
        assert_eq!(filtered.filter.as_deref(), Some("motion"));
        assert!(filtered.wants_quick_page() && !filtered.wants(Part::Native));
        assert!(parse("page first --release").is_ok_and(|it| !it.wants_quick_page()));
        let two = parse("page native").expect("it is valid");
        assert!(two.filter.is_none() && two.wants(Part::Native));
    }

    #[test]
    fn the_other_browsers_get_the_release_page_unless_one_is_named() {
        let both = parse("browsers").expect("it is valid");
        assert!(both.wants_built_page() && !both.wants_quick_page() && !both.wants(Part::Page));
        assert!(parse("browsers webkit").is_ok_and(|it| it.wants_quick_page()));
        assert!(parse("browsers opera").is_err());
    }

    #[test]
    fn a_mistyped_part_is_named() {
        for (line, word) in [("pgae", "`pgae`"), ("lints motion", "`motion`")] {
            assert!(
                parse(line).is_err_and(|why| why.to_string().starts_with(word)),
                "{line}"
            );
        }
    }
}
