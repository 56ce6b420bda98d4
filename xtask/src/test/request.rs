//! What the arguments of `cargo xtask test` ask for.

use anyhow::{Context, Result};

/// A part of the test run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Part {
    Quick,
    Formatting,
    Lints,
    Native,
    Oracle,
    Wasm,
    Page,
    Browsers,
    Rustdoc,
    Platforms,
    Install,
}

const PARTS: [(&str, Part); 11] = [
    ("quick", Part::Quick),
    ("formatting", Part::Formatting),
    ("lints", Part::Lints),
    ("native", Part::Native),
    ("oracle", Part::Oracle),
    ("wasm", Part::Wasm),
    ("page", Part::Page),
    ("browsers", Part::Browsers),
    ("rustdoc", Part::Rustdoc),
    ("platforms", Part::Platforms),
    ("install", Part::Install),
];

/// The parts that run only with `all` or by name, because each compiles the engine once more.
const LONG_PARTS: [Part; 3] = [Part::Rustdoc, Part::Platforms, Part::Install];

pub(crate) const HELP: &str = "\
Examples:
  cargo xtask test                     the part `quick`
  CI=true cargo xtask test             then also: lints native oracle wasm page browsers
  cargo xtask test all                 with the whole sweeps, and: rustdoc platforms install
  cargo xtask test [all] PART...       only these parts, or `formatting`
  cargo xtask test native|page FILTER  the tests with FILTER in their name
  cargo xtask test browsers NAME       the suite in `firefox` or `webkit` alone";

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Request {
    parts: Vec<Part>,
    /// Whether the whole sweeps and the long page tests run too.
    pub(super) all: bool,
    /// If set, only tests whose name contains this text run.
    pub(super) filter: Option<String>,
    /// Whether the browsers get the release page instead of the one that `serve` builds.
    pub(super) release: bool,
}

impl Request {
    pub(super) fn new(words: &[String], release: bool, in_ci: bool) -> Result<Self> {
        let part = |word: &str| PARTS.iter().find(|(name, _)| *name == word).map(|it| it.1);
        let is_filter = |word: &str| part(word).is_none();
        let words: Vec<&str> = words.iter().map(String::as_str).collect();
        let all = words.first() == Some(&"all");
        let words = &words[usize::from(all)..];
        let as_shipped = all || in_ci;
        let (parts, filter) = match *words {
            [] if as_shipped => {
                let parts = (PARTS.iter().map(|(_, part)| *part))
                    .filter(|part| all || !LONG_PARTS.contains(part));
                (parts.collect(), None)
            }
            [] if !release => (vec![Part::Quick], None),
            [] => (vec![Part::Quick, Part::Page], None),
            ["native", filter] if is_filter(filter) => (vec![Part::Native], Some(filter)),
            ["page", filter] if is_filter(filter) => (vec![Part::Page], Some(filter)),
            ["browsers", name @ ("firefox" | "webkit")] => (vec![Part::Browsers], Some(name)),
            _ => {
                let known = |word| {
                    part(word).with_context(|| format!("`{word}` is not expected here\n\n{HELP}"))
                };
                (
                    words.iter().copied().map(known).collect::<Result<_>>()?,
                    None,
                )
            }
        };
        Ok(Self {
            parts,
            all,
            filter: filter.map(str::to_owned),
            // A filter is for trying a change, which should not wait for a release build.
            release: release || as_shipped && filter.is_none(),
        })
    }

    /// The arguments for the page tests and the wasm tests, whose ignored tests wait for `all`.
    pub(super) fn test_args(&self) -> Vec<&str> {
        let sweeps = self.all.then_some("--include-ignored");
        sweeps.into_iter().chain(self.filter.as_deref()).collect()
    }

    /// Slow native tests are ignored too, so only its name tells a whole sweep from them.
    pub(super) fn skip_whole_sweeps(&self) -> Option<&'static str> {
        (!self.all).then_some("--skip=::whole")
    }

    pub(super) fn wants(&self, part: Part) -> bool {
        self.parts.contains(&part)
    }

    /// Whether a part needs the built page.
    pub(super) fn wants_built_page(&self) -> bool {
        self.wants(Part::Page) || self.wants(Part::Browsers)
    }

    /// `all` has the samples of the page's sweeps only by name, because a whole sweep contains its
    /// sample.
    pub(super) const fn wants_page_samples(&self) -> bool {
        !self.all || self.filter.is_some()
    }

    fn has_parts_of_ci(&self) -> bool {
        PARTS
            .iter()
            .all(|(_, part)| self.wants(*part) || LONG_PARTS.contains(part))
    }

    /// How long the run takes on two cores, unless it is an unusual choice of parts.
    pub(super) fn duration(&self) -> Option<&'static str> {
        match self.parts[..] {
            [Part::Quick] => Some("about 13 minutes the first time after `serve`, and then 4"),
            _ if !self.has_parts_of_ci() => None,
            _ if self.all => Some("over two hours"),
            _ => Some("about 53 minutes in a fresh clone"),
        }
    }

    /// The end of the summary, which says what this run leaves to a longer one.
    pub(super) fn left_out(&self) -> String {
        let is_whole = |part| self.wants(part) && self.filter.is_none();
        let of_ci = [
            (is_whole(Part::Lints), "clippy"),
            (is_whole(Part::Native), "slow tests"),
            (is_whole(Part::Oracle), "more real servers and clients"),
            (
                is_whole(Part::Page) && self.release,
                "all page tests on the release page",
            ),
            (is_whole(Part::Wasm), "wasm tests"),
            (is_whole(Part::Browsers), "Firefox and WebKit"),
        ];
        let of_all = [
            (self.all, "whole sweeps and long page tests"),
            (is_whole(Part::Rustdoc), "rustdoc"),
            (is_whole(Part::Platforms), "clippy for Windows and macOS"),
            (is_whole(Part::Install), "install"),
        ];
        let line = |command: &str, checks: &[(bool, &str)]| {
            let left = checks.iter().filter(|(has_run, _)| !has_run);
            let left: Vec<&str> = left.map(|(_, name)| *name).collect();
            (!left.is_empty()).then(|| format!("Left to `{command}`: {}.", left.join(", ")))
        };
        line("CI=true cargo xtask test", &of_ci)
            .or_else(|| line("cargo xtask test all", &of_all))
            .unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{files, places};

    fn parse(line: &str) -> Result<Request> {
        let words = line.trim_prefix("CI=true").split_whitespace();
        let words = words.filter(|it| *it != "--release").map(str::to_owned);
        let (release, in_ci) = (line.contains("--release"), line.starts_with("CI=true"));
        Request::new(&words.collect::<Vec<_>>(), release, in_ci)
    }

    #[test]
    fn the_help_and_the_workflow_name_every_part() -> Result<()> {
        let workflow = files::read(&places::root().join(".github/workflows/test.yml"))?;
        let jobs = workflow.lines().find(|it| it.contains("parts: ["));
        let jobs: Vec<&str> = jobs
            .unwrap_or_default()
            .split([' ', ',', '[', ']'])
            .collect();
        for (name, part) in PARTS {
            assert!(HELP.contains(name), "{name}");
            // `quick` checks the formatting too.
            assert!(jobs.contains(&name) || part == Part::Formatting, "{name}");
        }
        Ok(())
    }

    #[test]
    fn all_leaves_nothing_out() {
        let all = parse("all").expect("it is valid");
        assert!(PARTS.iter().all(|(_, part)| all.wants(*part)));
        assert!(all.test_args() == ["--include-ignored"] && all.release);
        assert!(all.left_out().is_empty() && all.skip_whole_sweeps().is_none());
        let one = parse("all native swarm").expect("it is valid");
        assert_eq!(one.test_args(), ["--include-ignored", "swarm"]);
    }

    #[test]
    fn all_repeats_the_sample_of_a_page_sweep_only_by_name() {
        assert!(parse("CI=true all").is_ok_and(|it| !it.wants_page_samples()));
        assert!(parse("page").is_ok_and(|it| it.wants_page_samples()));
        assert!(parse("all page ::sample").is_ok_and(|it| it.wants_page_samples()));
    }

    #[test]
    fn in_ci_every_kind_of_check_runs_on_its_sample() {
        let usual = parse("CI=true").expect("it is valid");
        let kinds = parse("quick formatting lints native oracle wasm page browsers --release");
        assert_eq!(usual, kinds.expect("it is valid"));
        assert!(usual.test_args().is_empty() && usual.release);
        assert!(
            usual
                .left_out()
                .starts_with("Left to `cargo xtask test all`")
        );
        assert!(usual.skip_whole_sweeps().is_some() && usual.duration().is_some());
        assert!(usual.wants_page_samples());
    }

    #[test]
    fn a_persons_run_is_the_quick_part_and_says_what_it_leaves_to_ci() {
        let usual = parse("").expect("it is valid");
        let kinds = parse("quick");
        assert_eq!(usual, kinds.expect("it is valid"));
        assert!(!usual.release);
        for check in [
            "CI=true",
            "clippy",
            "slow",
            "release page",
            "Firefox",
            "wasm",
        ] {
            assert!(usual.left_out().contains(check), "{check}");
        }
    }

    #[test]
    fn a_word_after_page_is_a_filter_unless_it_names_a_part() {
        let filtered = parse("page motion").expect("it is valid");
        assert_eq!(filtered.filter.as_deref(), Some("motion"));
        assert!(!filtered.release && !filtered.wants(Part::Native));
        assert!(parse("page first --release").is_ok_and(|it| it.release));
        let two = parse("page native").expect("it is valid");
        assert!(two.filter.is_none() && two.wants(Part::Native));
    }

    #[test]
    fn in_ci_the_other_browsers_get_the_release_page_unless_one_is_named() {
        let both = parse("CI=true browsers").expect("it is valid");
        assert!(both.wants_built_page() && both.release && !both.wants(Part::Page));
        assert!(parse("CI=true browsers webkit").is_ok_and(|it| !it.release));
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
