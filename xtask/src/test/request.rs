//! What the arguments of `cargo xtask test` ask for.

/// A part of the test run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Part {
    Formatting,
    Lints,
    Native,
    Install,
    Oracle,
    Wasm,
    Page,
    Browsers,
}

const PARTS: [(&str, Part); 8] = [
    ("formatting", Part::Formatting),
    ("lints", Part::Lints),
    ("native", Part::Native),
    ("install", Part::Install),
    ("oracle", Part::Oracle),
    ("wasm", Part::Wasm),
    ("page", Part::Page),
    ("browsers", Part::Browsers),
];

const USAGE: &str = "
  cargo xtask test [PART...]                parts: formatting lints native install oracle wasm page browsers
  cargo xtask test quick                    formatting, lints, and native tests without the long random runs
  cargo xtask test native FILTER            the native tests with FILTER in their name
  cargo xtask test page FILTER [--release]  the same for page tests, on a quickly built page or the release page
  cargo xtask test browsers NAME            the suite in `firefox` or `webkit` alone, on a quickly built page";

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Request {
    parts: Vec<Part>,
    /// Whether to skip the long random tests.
    pub(super) quick: bool,
    /// If set, only tests whose name contains this text run.
    pub(super) filter: Option<String>,
    /// Whether filtered page tests run on the release page instead of the faster development build.
    pub(super) release: bool,
}

impl Request {
    pub(super) fn parse(args: &[String]) -> Result<Self, String> {
        let part = |word: &str| PARTS.iter().find(|(name, _)| *name == word).map(|it| it.1);
        let filtered = |part, filter: &str, release| Self {
            parts: vec![part],
            filter: Some(filter.to_owned()),
            release,
            ..Self::default()
        };
        let is_filter = |word: &str| part(word).is_none() && !word.starts_with('-');
        let args: Vec<&str> = args.iter().map(String::as_str).collect();
        Ok(match args[..] {
            [] => Self {
                parts: PARTS.map(|(_, part)| part).to_vec(),
                ..Self::default()
            },
            ["quick"] => Self {
                parts: vec![Part::Formatting, Part::Lints, Part::Native],
                quick: true,
                ..Self::default()
            },
            ["native", filter] if is_filter(filter) => filtered(Part::Native, filter, false),
            ["page", filter] if is_filter(filter) => filtered(Part::Page, filter, false),
            ["browsers", name @ ("firefox" | "webkit")] => filtered(Part::Browsers, name, false),
            ["page", filter, "--release"] | ["page", "--release", filter] => {
                filtered(Part::Page, filter, true)
            }
            _ => {
                let known =
                    |word| part(word).ok_or(format!("`{word}` is not expected here\n{USAGE}"));
                Self {
                    parts: args.into_iter().map(known).collect::<Result<_, _>>()?,
                    ..Self::default()
                }
            }
        })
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

    fn parse(line: &str) -> Result<Request, String> {
        Request::parse(
            &line
                .split_whitespace()
                .map(str::to_owned)
                .collect::<Vec<_>>(),
        )
    }

    #[test]
    fn without_arguments_nothing_is_left_out() {
        let all = parse("").expect("it is valid");
        assert!(PARTS.iter().all(|(_, part)| all.wants(*part)));
        assert!(!all.quick && all.filter.is_none() && !all.wants_quick_page());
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
                parse(line).is_err_and(|why| why.starts_with(word)),
                "{line}"
            );
        }
    }
}
