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

/// The parts that a person's run leaves to CI, unless they are named.
const CI_PARTS: [Part; 2] = [Part::Wasm, Part::Browsers];

const USAGE: &str = "
  cargo xtask test [PART...]           parts: formatting lints native oracle page
  CI=true cargo xtask test [PART...]   on the release page, and more parts: wasm browsers
  cargo xtask test all [PART...]       also the long tests, and more parts: rustdoc install semver
  cargo xtask test quick               formatting, lints and native tests
  cargo xtask test native|page FILTER  the tests with FILTER in their name
  cargo xtask test browsers NAME       the suite in `firefox` or `webkit` alone

--release takes the release page in place of the one that `serve` builds.";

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
    pub(super) fn parse(args: &[String], in_ci: bool) -> Result<Self> {
        let part = |word: &str| PARTS.iter().find(|(name, _)| *name == word).map(|it| it.1);
        let is_filter = |word: &str| part(word).is_none() && !word.starts_with('-');
        let (flags, words): (Vec<&str>, Vec<&str>) = args
            .iter()
            .map(String::as_str)
            .partition(|word| *word == "--release");
        let all = words.first() == Some(&"all");
        let words = &words[usize::from(all)..];
        let as_shipped = all || in_ci;
        let (parts, filter) = match *words {
            [] => {
                let parts = (PARTS.iter().map(|(_, part)| *part))
                    .filter(|part| all || !LONG_PARTS.contains(part))
                    .filter(|part| as_shipped || !CI_PARTS.contains(part));
                (parts.collect(), None)
            }
            ["quick"] => (vec![Part::Formatting, Part::Lints, Part::Native], None),
            ["native", filter] if is_filter(filter) => (vec![Part::Native], Some(filter)),
            ["page", filter] if is_filter(filter) => (vec![Part::Page], Some(filter)),
            ["browsers", name @ ("firefox" | "webkit")] => (vec![Part::Browsers], Some(name)),
            _ => {
                let known = |word| {
                    part(word).with_context(|| format!("`{word}` is not expected here\n{USAGE}"))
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
            release: !flags.is_empty() || as_shipped && filter.is_none(),
        })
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

    /// The page's sweeps take minutes even as samples, so a person's run has them only by name.
    /// So does `all`, because each whole sweep contains its sample.
    pub(super) const fn wants_page_samples(&self) -> bool {
        (self.release && !self.all) || self.filter.is_some()
    }

    /// The lines of the summary that say which checks this run leaves to a longer one.
    pub(super) fn left_out(&self) -> Vec<String> {
        let on_release_page = self.release && self.wants(Part::Page);
        let of_ci = [
            (
                on_release_page,
                "the installed release page with its manual and its size",
            ),
            (on_release_page, "the samples of the page's sweeps"),
            (self.wants(Part::Browsers), "Firefox and WebKit"),
            (self.wants(Part::Wasm), "the wasm tests"),
        ];
        let of_all = [
            (self.all, "the whole sweeps and the long page tests"),
            (self.wants(Part::Rustdoc), "rustdoc"),
            (self.wants(Part::Install), "install"),
            (self.wants(Part::Semver), "semver"),
        ];
        let line = |command: &str, checks: &[(bool, &str)]| {
            let left = checks.iter().filter(|(has_run, _)| !has_run);
            let left: Vec<&str> = left.map(|(_, name)| *name).collect();
            (!left.is_empty()).then(|| format!("Left to `{command}`: {}.", left.join(", ")))
        };
        let lines = [
            line("CI=true cargo xtask test", &of_ci),
            line("cargo xtask test all", &of_all),
        ];
        lines.into_iter().flatten().collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(line: &str) -> Result<Request> {
        let words = line.trim_start_matches("CI=true").split_whitespace();
        Request::parse(
            &words.map(str::to_owned).collect::<Vec<_>>(),
            line.starts_with("CI=true"),
        )
    }

    #[test]
    fn all_leaves_nothing_out() {
        let all = parse("all").expect("it is valid");
        assert!(PARTS.iter().all(|(_, part)| all.wants(*part)));
        assert!(all.test_args() == ["--include-ignored"] && all.release);
        assert!(all.left_out().is_empty());
        let one = parse("all native swarm").expect("it is valid");
        assert_eq!(one.test_args(), ["--include-ignored", "swarm"]);
    }

    #[test]
    fn all_repeats_the_sample_of_a_page_sweep_only_by_name() {
        assert!(parse("CI=true all").is_ok_and(|it| !it.wants_page_samples()));
        assert!(parse("all page ::sample").is_ok_and(|it| it.wants_page_samples()));
    }

    #[test]
    fn in_ci_every_kind_of_check_runs_on_its_sample() {
        let usual = parse("CI=true").expect("it is valid");
        let kinds = parse("formatting lints native oracle wasm page browsers --release");
        assert_eq!(usual, kinds.expect("it is valid"));
        assert!(usual.test_args().is_empty() && usual.release);
        assert_eq!(usual.left_out().len(), 1);
        assert!(usual.wants_page_samples());
    }

    #[test]
    fn a_persons_run_takes_the_served_page_and_says_what_it_leaves_to_ci() {
        let usual = parse("").expect("it is valid");
        let kinds = parse("formatting lints native oracle page");
        assert_eq!(usual, kinds.expect("it is valid"));
        assert!(!usual.release && !usual.wants_page_samples());
        for check in ["CI=true", "release page", "Firefox", "wasm"] {
            assert!(usual.left_out()[0].contains(check), "{check}");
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
