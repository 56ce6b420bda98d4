//! Reads the comments `# vary: KEY=A,B` and `# measure: A, B`.

use zablab_script::scenario::error::nearest;
use zablab_script::scenario::parser::is_name;
use zablab_script::scenario::{Position, Problem, ScriptError};
use zablab_store::base::Text;
use zablab_view::experiment::Measure;

use crate::base::script_head;

const VALUES_MAX: usize = 9;
const MEASURES_MAX: usize = 2;
const COMMAS: [char; 3] = [',', '，', '、'];

/// The text after the colon.
#[derive(Clone, Copy, Debug)]
pub(super) struct Comment<'a> {
    line: u32,
    text: &'a str,
}

impl<'a> Comment<'a> {
    fn all(script: &'a str, name: &'static str) -> impl Iterator<Item = Self> {
        script_head::values(script, name).map(|(index, text)| Self {
            line: index as u32 + 1,
            text: text.split('#').next().unwrap_or_default(),
        })
    }

    /// The first `# vary:` that begins with `KEY=`.
    pub(super) fn vary(script: &'a str) -> Option<Self> {
        Self::all(script, "vary").find(|it| it.pair().is_some())
    }

    /// The first `# measure:` that names a measure, if only nearly, or is a list of single words.
    pub(super) fn measure(script: &'a str) -> Option<Self> {
        let mut all = Self::all(script, "measure").chain(Self::all(script, "measures"));
        all.find(|it| {
            let mut parts = it.text.split(COMMAS).map(str::trim);
            words(it.text).next().and_then(measure_named).is_some()
                || parts
                    .clone()
                    .any(|it| nearest(it, Measure::ALL.map(Measure::word)).is_some())
                || parts.all(|it| it.is_ascii() && is_name(it))
        })
    }

    /// Where a script must be an experiment, even a comment that looks like prose is meant.
    pub(super) fn required(
        script: &'a str,
        name: &'static str,
        given: Option<&'a str>,
        found: Option<Self>,
    ) -> Result<Self, ScriptError> {
        let given = given.map(|text| Self { line: 0, text });
        let comment = given.or(found).or_else(|| Self::all(script, name).next());
        comment.ok_or_else(|| {
            let example = match name {
                "vary" => "# vary: servers=3,5,7",
                _ => "# measure: messages, latency",
            };
            Self { line: 1, text: "" }.error(Problem::Misplaced(text!(
                "an experiment needs a comment like “{example}” above its commands",
                "实验需要在命令上方写一行注释，例如“{example}”";
                example
            )))
        })
    }

    pub(super) const fn error(self, problem: Problem) -> ScriptError {
        let line = self.line;
        ScriptError::new(Position { line, column: 1 }, problem)
    }

    fn pair(self) -> Option<(&'a str, &'a str)> {
        let (key, values) = self.text.split_once(['=', '＝'])?;
        is_name(key.trim()).then_some((key.trim(), values))
    }

    /// The key must be among `keys`.
    pub(super) fn key_and_values(
        self,
        keys: &[String],
    ) -> Result<(String, Vec<&'a str>), ScriptError> {
        let Some((key, values)) = self.pair() else {
            let what = text!(
                "a key and its values, like servers=3,5,7",
                "键和取值，如 servers=3,5,7"
            );
            return Err(self.expected(what, Some(self.text.trim()), &[]));
        };
        let small = key.to_ascii_lowercase();
        if !keys.contains(&small) {
            let what = text!(
                "a setting of ensemble, or an option that a line of the script has",
                " ensemble 的设置项，或脚本中某一行已有的选项"
            );
            let keys = Vec::from_iter(keys.iter().map(String::as_str));
            return Err(self.expected(what, Some(key), &keys));
        }
        let values = Vec::from_iter(words(values));
        let what = text!("the number of values", "取值的个数");
        self.check_count(what, values.len(), 2, VALUES_MAX)?;
        Ok((small, values))
    }

    pub(super) fn measures(self) -> Result<Vec<Measure>, ScriptError> {
        let mut measures = Vec::new();
        for word in words(self.text) {
            let measure = measure_named(word).ok_or_else(|| {
                let all = Measure::ALL.map(Measure::word);
                let what = text!("a measure ({all})", "指标（{all}）"; all = all.join(", "));
                // A blank may stand for a hyphen.
                let mut parts = self.text.split(COMMAS).map(str::trim);
                let whole = parts.find(|it| it.starts_with(word));
                self.expected(what, whole.or(Some(word)), &all)
            })?;
            if !measures.contains(&measure) {
                measures.push(measure);
            }
        }
        let what = text!("the number of measures", "指标的个数");
        self.check_count(what, measures.len(), 1, MEASURES_MAX)?;
        Ok(measures)
    }

    fn expected(self, what: Text, found: Option<&str>, known: &[&str]) -> ScriptError {
        let found = found.filter(|it| !it.is_empty());
        // ZooKeeper's own names are often longer than ours, as `tickTime` is.
        let meant = found.map(str::to_ascii_lowercase).and_then(|found| {
            let mut known = known.iter().copied();
            nearest(&found, known.clone()).or_else(|| known.find(|it| found.starts_with(it)))
        });
        self.error(Problem::Expected {
            what,
            found: found.map(|it| it.chars().take(40).collect()),
            nearest: meant.map(str::to_owned),
        })
    }

    fn check_count(
        self,
        what: Text,
        n: usize,
        least: usize,
        most: usize,
    ) -> Result<(), ScriptError> {
        if (least..=most).contains(&n) {
            return Ok(());
        }
        Err(self.error(Problem::OutOfBounds {
            what,
            bounds: Box::new([least.to_string(), most.to_string()]),
            found: n.to_string(),
        }))
    }
}

fn words(list: &str) -> impl Iterator<Item = &str> {
    list.split(COMMAS).flat_map(str::split_whitespace)
}

fn measure_named(word: &str) -> Option<Measure> {
    let mut all = Measure::ALL.into_iter();
    all.find(|it| it.word().eq_ignore_ascii_case(word))
}
