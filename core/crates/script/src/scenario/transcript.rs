//! A run as text: the lines of the script, their results, and how the run ended.
//!
//! ```text
//!     0.000  > client a server=1 timeout=10s
//!     0.412  S3 looking ⇨ leading discovery
//!     2.000  ✗ expect leader 2: S3 leads
//! ```
//! Golden files, which hold the expected output of test scripts, have this format. It contains no hash of the run and no step
//! numbers, so that adding a new kind of event does not change every file.

use std::fmt::Write;

use super::ast::{Action, Line};
use super::print;
use super::runner::{Check, Progress, Runner, Witness};
use super::show::Show;
use zablab_sim::check::{Property, Verdicts};
use zablab_sim::history::Timeline;
use zablab_sim::world::Command;
use zablab_sim::world::step::Step;
use zablab_store::base::{Instant, Lang};
use zablab_view::breach;
use zablab_view::text::{Filter, Kind, TextLine, step_lines_in, violation_in};

/// The text of a run so far.
#[derive(Clone, Debug)]
pub struct Transcript {
    show: Show,
    filter: Filter,
    lang: Lang,
    text: String,
    seen: Verdicts,
    alike: Option<SimilarLines>,
}

/// Consecutive script lines at the same instant that differ only in their data.
#[derive(Clone, Debug)]
struct SimilarLines {
    at: Instant,
    /// Their common prefix, up to the data.
    start: String,
    count: usize,
}

/// The maximum number of similar consecutive script lines that are printed. Beyond that, only their count is printed.
const ALIKE_MAX: usize = 20;

impl Transcript {
    /// A transcript with this selection of lines.
    pub fn new(show: Show) -> Self {
        let filter = match show.from {
            None => show.kinds,
            Some(_) => Filter::always(),
        };
        Self {
            show,
            filter,
            lang: Lang::En,
            text: String::new(),
            seen: Verdicts::default(),
            alike: None,
        }
    }

    /// Writes the sentences in this language. The lines of the script stay as they are.
    #[must_use]
    pub const fn in_lang(mut self, lang: Lang) -> Self {
        self.lang = lang;
        self
    }

    /// Returns and clears the text so far.
    pub fn take(&mut self) -> String {
        std::mem::take(&mut self.text)
    }

    /// Writes the end of the transcript: the state of each invariant, and every broken property.
    pub fn ending(&mut self, timeline: &Timeline) {
        self.violations(timeline);
        if let Some(why) = timeline.monitor().unjudged() {
            let [watches, writes] = [Property::S18, Property::S19].map(Property::title);
            let text = say!(
                self.lang, "= {watches} and {writes} are not judged: {why}", "= {watches} 和 {writes} 未作判定：{why}";
                watches, writes, why = breach::unjudged(why)
            );
            self.say(timeline.now(), Kind::Script, text);
        }
        let invariants = timeline.monitor().invariants();
        let colour = |holds: Option<bool>| match holds {
            Some(true) => self.lang.pick("green", "成立"),
            Some(false) => self.lang.pick("red", "被破坏"),
            None => self.lang.pick("off", "不适用"),
        };
        let invariants = invariants.map(|l| format!("{} {}", l.name, colour(l.verdict.as_bool())));
        self.say(
            timeline.now(),
            Kind::Script,
            format!("= {}", invariants.join(self.lang.pick(", ", "，"))),
        );
    }

    fn say(&mut self, at: Instant, kind: Kind, text: String) {
        self.end_alike();
        self.write(at, kind, text);
    }

    /// Counts consecutive script lines that differ only in their data. Returns true if `shown` is past the limit and should not
    /// be printed.
    fn is_one_more(&mut self, at: Instant, shown: &str) -> bool {
        let start = shown.split('"').next().unwrap_or_default();
        if let Some(alike) = &mut self.alike
            && (alike.at, alike.start.as_str()) == (at, start)
        {
            alike.count += 1;
            return alike.count > ALIKE_MAX;
        }
        self.end_alike();
        self.alike = Some(SimilarLines {
            at,
            start: start.to_owned(),
            count: 1,
        });
        false
    }

    fn end_alike(&mut self) {
        if let Some(SimilarLines { at, start, count }) = self.alike.take()
            && count > ALIKE_MAX
        {
            let more = count - ALIKE_MAX;
            let text = say!(self.lang, "> {start}… {more} times more", "> {start}… 另有 {more} 次"; start, more);
            self.write(at, Kind::Script, text);
        }
    }

    fn write(&mut self, at: Instant, kind: Kind, text: String) {
        if self.filter.wants(kind) {
            let line = TextLine { at, text };
            writeln!(self.text, "{line}").expect("writing to a string cannot fail");
        }
    }

    fn violations(&mut self, timeline: &Timeline) {
        let verdicts = timeline.monitor().verdicts();
        if *verdicts == self.seen {
            return;
        }
        let fresh: Vec<String> = verdicts
            .violations()
            .filter(|v| self.seen.of(v.property).violation().is_none())
            .map(|v| violation_in(self.lang, v, timeline.world()))
            .collect();
        self.seen = verdicts.clone();
        for text in fresh {
            self.say(timeline.now(), Kind::Violation, text);
        }
    }
}

/// How many steps are simulated before the transcript so far is passed on.
const SLICE: u64 = 10_000;

/// The maximum number of characters shown of a script line.
const COLUMNS: usize = 100;

/// Runs a script to its end and passes the transcript to `teller` in pieces. This is the text of `zablab run` and of
/// golden files. It stops early if a line fails or `teller` returns an error.
pub fn tell<E>(
    runner: Runner,
    show: Show,
    teller: impl FnMut(&str) -> Result<(), E>,
) -> Result<(Runner, Progress), E> {
    tell_in(Lang::En, runner, show, teller)
}

/// Like [`tell`], in either language.
pub fn tell_in<E>(
    lang: Lang,
    mut runner: Runner,
    show: Show,
    mut teller: impl FnMut(&str) -> Result<(), E>,
) -> Result<(Runner, Progress), E> {
    let mut transcript = Transcript::new(show).in_lang(lang);
    loop {
        let progress = runner.advance_with(SLICE, &mut transcript);
        if progress == Progress::Finished {
            transcript.ending(runner.timeline());
        }
        teller(&transcript.take())?;
        if progress != Progress::More {
            return Ok((runner, progress));
        }
    }
}

/// Truncates a long script line. One with binary data keeps its end, where numbers differ.
fn cut(line: &str) -> String {
    let mut signs: Vec<char> = line.chars().collect();
    if signs.len() > COLUMNS {
        let kept = if line.contains(" hex:") {
            COLUMNS / 2
        } else {
            0
        };
        signs.splice(COLUMNS - kept..signs.len() - kept, ['…']);
    }
    signs.into_iter().collect()
}

impl Witness for Transcript {
    fn line(&mut self, at: Instant, line: &Line) {
        if matches!(&line.action, Action::Beat(name) if Some(name) == self.show.from.as_ref()) {
            self.filter = self.show.kinds;
        }
        let shown = match &line.action {
            Action::Ensemble(_) | Action::Expect(_) | Action::Until { .. } => return,
            Action::Run(_) | Action::RunBetween(_) | Action::Step(_) | Action::At { .. } => return,
            Action::Perform(command)
                if matches!(&**command, Command::Outside { action, .. } if action.is_ping())
                    && !self.filter.wants(Kind::Detail) =>
            {
                return;
            }
            action => print::action(action),
        };
        let lines: Vec<String> = shown.lines().map(cut).collect();
        let shown = lines.join("\n             ");
        if !self.is_one_more(at, &shown) {
            self.write(at, Kind::Script, format!("> {shown}"));
        }
    }

    fn step(&mut self, step: &Step, timeline: &Timeline) {
        let lines = step_lines_in(self.lang, step, timeline.world(), self.filter);
        if !lines.is_empty() {
            self.end_alike();
        }
        for line in lines {
            writeln!(self.text, "{line}").expect("writing to a string cannot fail");
        }
        self.violations(timeline);
    }

    fn check(&mut self, at: Instant, check: &Check) {
        let claim = &check.text;
        let text = match &check.saw {
            None => format!("✓ {claim}"),
            Some(saw) => say!(self.lang, "✗ {claim}: {saw}", "✗ {claim}：{saw}"; claim, saw),
        };
        self.say(at, Kind::Script, text);
    }
}
