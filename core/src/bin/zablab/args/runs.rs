//! The options of the verbs that run the simulation: `run`, `shrink`, `swarm`, `replay` and `bench`.

use std::ops::Range;
use std::path::PathBuf;
use std::time::Duration;

use clap::{ArgAction, Args};
use zablab_core::history::Keep;
use zablab_core::protocol::Profile;
use zablab_core::scenario::Show;
use zablab_core::scenario::generate::Class;
use zablab_core::view::text::{Filter, Kind};

use super::values::{self, LangOption};

#[derive(Debug, Args)]
#[command(
    after_help = "A first comment `# show: KIND, ...` in the script also chooses the kinds of lines."
)]
pub struct RunOptions {
    /// A script, a lesson, the id of a bundled one, a run file, or a folder of scripts
    #[arg(value_name = "FILE|DIR")]
    pub path: PathBuf,
    /// Use this release in place of the script's own
    #[arg(long = "as", value_name = "RELEASE", value_parser = values::profile())]
    pub profile: Option<Profile>,
    /// Print moves: like events together, with one line that says why
    #[arg(long, group = "sentences")]
    pub moves: bool,
    /// Say why something waits, is lost or has failed at the end of the run
    #[arg(long, group = "sentences")]
    pub why: bool,
    /// Ask at this moment instead: a beat, or 3.2s, t=14, commit:1.3, crash:S1
    #[arg(
        long,
        value_name = "MOMENT",
        requires = "why",
        conflicts_with = "moves"
    )]
    pub at: Option<String>,
    #[command(flatten)]
    pub(super) language: LangOption,
    /// Print every message, disk write and small choice
    #[arg(long, overrides_with = "kinds")]
    verbose: bool,
    /// Print these kinds of lines besides the notable ones
    #[arg(long = "show", value_name = "KIND,...", value_parser = values::line_kind())]
    #[arg(value_delimiter = ',', action = ArgAction::Set)]
    kinds: Vec<Kind>,
    /// Print nothing but JSON on standard output
    #[arg(long)]
    pub json: bool,
}

impl RunOptions {
    /// An answer looks at earlier moments, and so does a move, as for a late notification.
    pub const fn keep(&self) -> Keep {
        if self.why || self.moves {
            Keep::Everything
        } else {
            Keep::NoHistory
        }
    }

    pub const fn has_transcript(&self) -> bool {
        !self.json && !self.moves && !self.why
    }

    /// The kinds of trace lines that the options ask for, or `None` if they ask for none, so that the script's own setting
    /// applies.
    pub fn show(&self) -> Option<Show> {
        if self.verbose {
            return Some(Show::new(Filter::everything()));
        }
        let filter = self
            .kinds
            .iter()
            .copied()
            .fold(Filter::notable(), Filter::with);
        (!self.kinds.is_empty()).then(|| Show::new(filter))
    }
}

#[derive(Debug, Args)]
pub struct ShrinkOptions {
    /// A script that fails, a lesson, or the id of a bundled one
    #[arg(value_name = "FILE.zab")]
    pub path: PathBuf,
    /// Print nothing but JSON on standard output
    #[arg(long)]
    pub json: bool,
}

#[derive(Debug, Args)]
pub struct SwarmOptions {
    /// The seeds from A up to B, without B; A.. goes on until it is stopped
    #[arg(long, value_name = "A..B", value_parser = values::seeds)]
    pub seeds: Range<u64>,
    /// Stop after this time, such as 30m or 8h
    #[arg(long = "for", value_parser = values::duration)]
    pub time: Option<Duration>,
    /// A: only faults that ZooKeeper must survive; B: any fault
    #[arg(long, default_value = "A", value_parser = values::class(), hide_possible_values = true)]
    pub class: Class,
    /// Write each failing scenario there as a script
    #[arg(long, value_name = "DIR")]
    pub save: Option<PathBuf>,
    /// Print nothing but JSON on standard output
    #[arg(long)]
    pub json: bool,
}

#[derive(Debug, Args)]
pub struct ReplayOptions {
    /// The requests to a real server, with its replies
    #[arg(value_name = "TRACE.json")]
    pub path: PathBuf,
    /// The release that was recorded
    #[arg(long = "as", value_name = "RELEASE", default_value = "3.8.0", value_parser = values::profile())]
    pub profile: Profile,
    /// Print nothing but JSON on standard output
    #[arg(long)]
    pub json: bool,
}

#[derive(Debug, Args)]
pub struct BenchOptions {
    /// Report each speed as the median of this many runs
    #[arg(long, value_name = "N", default_value = "5", value_parser = values::runs)]
    pub runs: usize,
    /// Measure backups instead, of a gigabyte that is made in DIR, beside cp and sync
    #[arg(long, value_name = "DIR")]
    pub backup: Option<PathBuf>,
    /// Print nothing but JSON on standard output
    #[arg(long)]
    pub json: bool,
}
