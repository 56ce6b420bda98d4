//! The options of `explore`.

use std::ffi::OsString;
use std::path::PathBuf;

use clap::builder::{
    NonEmptyStringValueParser, PossibleValue, PossibleValuesParser, TypedValueParser,
};
use clap::{ArgGroup, Args};
use zablab_core::base::{Duration, Lang};
use zablab_core::lab::explore::{FaultKind, MapRequest, Subject};
use zablab_core::protocol::Profile;
use zablab_core::scenario::parser::value::parse_duration;

use super::figure::check_svg_name;
use super::values;

const EPILOGUE: &str = "\
The exit code is 1 if a run loses a confirmed write or breaks another guarantee. A fact that fails does not count.

With --program, FILE is an optional script that sets up the ensemble. The connect string is in
ZABLAB_CONNECT and replaces {connect} in the arguments. For each request, one run loses it, one
loses its reply, and one kills the leader. For a write, one more commits it after its client has
reconnected. The exit code is 0 only if every cell holds. The map says what it did not try.
For example:
  zablab explore --out map.svg --program python3 test.py \"{connect}\"";
const PROGRAM: &str = "Your own program";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    OfScript(FaultKind),
    Expire,
}

#[derive(Debug, Args)]
#[command(after_help = EPILOGUE, group = ArgGroup::new("budgeted").args(["find", "program"]))]
pub struct ExploreOptions {
    /// A script, a lesson, the id of a bundled one, or a folder with a run.zab
    #[arg(value_name = "FILE", required_unless_present = "program")]
    pub path: Option<PathBuf>,
    /// Inject faults from this beat or chapter on
    #[arg(long, value_name = "BEAT")]
    from: Option<String>,
    /// Inject faults up to this beat or chapter
    #[arg(long, value_name = "BEAT")]
    to: Option<String>,
    /// Judge a write to this znode (default: the first after --from, or the last)
    #[arg(long, value_name = "PATH", value_parser = values::znode)]
    write: Option<String>,
    /// Judge a fact of the script language instead, such as 'leader 3'
    #[arg(long, conflicts_with = "write")]
    fact: Option<String>,
    /// What fails (default: power, and with --find every kind); with --program, `expire` also expires sessions
    #[arg(long, value_parser = fault())]
    pub fault: Option<Fault>,
    /// How long each fault lasts (default: 5s)
    #[arg(long, value_name = "TIME", value_parser = time)]
    repair_after: Option<Duration>,
    /// Begin with the settings of this chapter's map block
    #[arg(long, value_name = "ID")]
    pub chapter: Option<String>,
    /// Use this release in place of the script's own
    #[arg(long = "as", value_name = "RELEASE", value_parser = values::profile())]
    pub profile: Option<Profile>,
    /// Use other settings, such as force-sync=no, and mark what changes
    #[arg(long, value_name = "RULES")]
    pub compare: Option<String>,
    /// Repeat each run with other seeds and orders of restarts
    #[arg(long)]
    pub repeat: bool,
    /// Search one fault, then two, and print the script of a failure
    #[arg(long, conflicts_with_all = ["cell", "out", "repeat"])]
    pub find: bool,
    /// The most runs that --find tries (default: 2000) or --program may need (default: 500)
    #[arg(long, value_name = "N", requires = "budgeted", value_parser = budget)]
    pub budget: Option<usize>,
    /// Print the script of one run, such as s1-s3:proposal-s2, or repeat a program's, such as reply-lost:3
    #[arg(long, value_name = "WHO:EVENT", value_parser = cell)]
    pub cell: Option<(String, String)>,
    /// Also draw the map into this file
    #[arg(long, value_name = "FILE.svg")]
    pub out: Option<PathBuf>,
    /// The language: en or zh-CN
    #[arg(long, default_value = "en", value_parser = values::lang)]
    pub lang: Lang,
    /// Print nothing but JSON on standard output
    #[arg(long)]
    pub json: bool,
    /// Run this command, without a shell; all that follows is its arguments
    #[arg(long, value_name = "COMMAND", num_args = 1.., help_heading = PROGRAM)]
    #[arg(conflicts_with_all = ["from", "to", "write", "fact", "chapter", "compare", "repeat"])]
    pub program: Vec<OsString>,
    /// A run hangs after this time (default: 10s + repair time + session timeout + 3 times the first run)
    #[arg(long, value_name = "TIME", value_parser = timeout, help_heading = PROGRAM)]
    pub timeout: Option<std::time::Duration>,
    /// Make this many runs at once, if they share no file or port (default: 1)
    #[arg(long, value_name = "N", value_parser = values::runs, help_heading = PROGRAM)]
    pub jobs: Option<usize>,
    /// The port of server 1, for a program with a fixed address (default: free ports)
    #[arg(long, help_heading = PROGRAM)]
    pub port: Option<u16>,
    /// A run fails unless its output contains this text; can be repeated
    #[arg(long, value_name = "TEXT", value_parser = NonEmptyStringValueParser::new())]
    #[arg(help_heading = PROGRAM)]
    pub must_print: Vec<String>,
    /// A run fails if its output contains this text, such as Exception; can be repeated
    #[arg(long, value_name = "TEXT", value_parser = NonEmptyStringValueParser::new())]
    #[arg(help_heading = PROGRAM)]
    pub must_not_print: Vec<String>,
    /// Keep outputs and run files in a new folder below this one (default: zablab-runs)
    #[arg(long, value_name = "DIR", help_heading = PROGRAM)]
    pub keep: Option<PathBuf>,
}

impl ExploreOptions {
    /// Overrides the parts of `base` that the options name.
    pub fn request(&self, base: MapRequest) -> MapRequest {
        MapRequest {
            subject: match (&self.fact, &self.write) {
                (Some(fact), _) => Subject::Fact(fact.clone()),
                (_, Some(path)) => Subject::WriteTo(Some(path.clone())),
                _ => base.subject,
            },
            from: self.from.clone().or(base.from),
            to: self.to.clone().or(base.to),
            fault: match self.fault {
                Some(Fault::OfScript(kind)) => kind,
                _ => base.fault,
            },
            repair_after: self.repair_after.unwrap_or(base.repair_after),
        }
    }

    pub fn repair_time(&self) -> Duration {
        self.request(MapRequest::default()).repair_after
    }

    pub fn expires(&self) -> bool {
        self.fault == Some(Fault::Expire)
    }

    pub fn checks_output(&self) -> bool {
        !self.must_print.is_empty() || !self.must_not_print.is_empty()
    }

    pub(super) fn check(&self) -> Result<(), &'static str> {
        let needs_program = self.timeout.is_some()
            || self.jobs.is_some()
            || self.keep.is_some()
            || self.expires()
            || self.port.is_some()
            || self.checks_output();
        if self.program.is_empty() && needs_program {
            return Err(
                "--timeout, --jobs, --keep, --port, --must-print, --must-not-print and --fault expire are for a real program; add --program COMMAND at the end",
            );
        }
        if !self.program.is_empty() && matches!(self.fault, Some(Fault::OfScript(_))) {
            return Err(
                "--program always loses requests and replies, delays commits and kills the leader; --fault can only add `expire`",
            );
        }
        if self.port > Some(0) && self.jobs > Some(1) {
            return Err("runs on a fixed --port cannot be made at once; leave out --jobs");
        }
        self.out.as_deref().map_or(Ok(()), check_svg_name)
    }
}

fn fault() -> impl TypedValueParser<Value = Fault> {
    let words = FaultKind::ALL.map(|kind| PossibleValue::new(kind.word()));
    let expire = PossibleValue::new("expire");
    PossibleValuesParser::new(words.into_iter().chain([expire]))
        .map(|word| FaultKind::from_word(&word).map_or(Fault::Expire, Fault::OfScript))
}

fn time(word: &str) -> Result<Duration, &'static str> {
    parse_duration(word).ok_or("expected a time like 500ms or 5s")
}

fn timeout(word: &str) -> Result<std::time::Duration, &'static str> {
    let time = values::duration(word).ok().filter(|time| !time.is_zero());
    time.ok_or("expected a time above zero, like 500ms or 5s")
}

fn budget(word: &str) -> Result<usize, &'static str> {
    let runs = word.parse().ok().filter(|runs| *runs > 0);
    runs.ok_or("expected a number of runs, at least 1")
}

fn cell(word: &str) -> Result<(String, String), &'static str> {
    let parts = word.split_once(':');
    let (row, event) = parts.ok_or(
        "expected who fails and an event, like s1-s3:proposal-s2, or reply-lost:3 for a program",
    )?;
    Ok((row.to_owned(), event.to_owned()))
}
