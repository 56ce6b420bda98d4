//! The options of `explore`.

use std::path::PathBuf;

use clap::Args;
use clap::builder::{PossibleValuesParser, TypedValueParser};
use zablab_core::base::{Duration, Lang};
use zablab_core::lab::explore::{FaultKind, MapRequest, SEARCH_BUDGET, Subject};
use zablab_core::protocol::Profile;
use zablab_core::scenario::parser::value::parse_duration;

use super::figure::check_svg_name;
use super::values;

#[derive(Debug, Args)]
#[command(
    after_help = "The exit code is 1 if a run loses a confirmed write or breaks another guarantee. A fact that fails does not count."
)]
pub struct ExploreOptions {
    /// A script, a lesson, the id of a bundled one, or a folder with a run.zab
    #[arg(value_name = "FILE")]
    pub path: PathBuf,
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
    /// What fails (default: power, and with --find every kind)
    #[arg(long, value_parser = fault())]
    pub fault: Option<FaultKind>,
    /// How long each fault lasts (default: 5s)
    #[arg(long, value_name = "TIME", value_parser = time)]
    repair_after: Option<Duration>,
    /// Begin with the settings of this chapter's map block
    #[arg(long, value_name = "ID")]
    pub chapter: Option<String>,
    /// Use this release in place of the script's own
    #[arg(long = "as", value_name = "RELEASE", value_parser = values::release())]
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
    /// The most runs that --find tries
    #[arg(long, value_name = "N", requires = "find", default_value_t = SEARCH_BUDGET, value_parser = budget)]
    pub budget: usize,
    /// Print the script of one run, such as s1-s3:proposal-s2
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
            fault: self.fault.unwrap_or(base.fault),
            repair_after: self.repair_after.unwrap_or(base.repair_after),
        }
    }

    pub(super) fn check(&self) -> Result<(), &'static str> {
        self.out.as_deref().map_or(Ok(()), check_svg_name)
    }
}

fn fault() -> impl TypedValueParser<Value = FaultKind> {
    let words = PossibleValuesParser::new(FaultKind::ALL.map(FaultKind::word));
    words.map(|word| FaultKind::from_word(&word).expect("clap has checked the word"))
}

fn time(word: &str) -> Result<Duration, &'static str> {
    parse_duration(word).ok_or("expected a time like 500ms or 5s")
}

fn budget(word: &str) -> Result<usize, &'static str> {
    let runs = word.parse().ok().filter(|runs| *runs > 0);
    runs.ok_or("expected a number of runs, at least 1")
}

fn cell(word: &str) -> Result<(String, String), &'static str> {
    let parts = word.split_once(':');
    let (row, event) = parts.ok_or("expected who fails and an event, like s1-s3:proposal-s2")?;
    Ok((row.to_owned(), event.to_owned()))
}
