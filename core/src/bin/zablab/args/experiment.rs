//! The options of `experiment`.

use std::path::PathBuf;

use clap::Args;
use zablab_core::base::Lang;
use zablab_core::view::experiment::RUNS;

use super::figure::check_svg_name;
use super::values;

const EPILOGUE: &str = "\
Two comments above its commands make a script an experiment:
  # vary: snap-count=10,20,50,100,200
  # measure: replayed, snapshots

Each value gets 11 runs. The exit code is 1 if one of them fails.
For example:
  zablab experiment pipeline --vary fsync=1ms,5ms,25ms";

#[derive(Debug, Args)]
#[command(after_help = EPILOGUE)]
pub struct ExperimentOptions {
    /// A script, or a lesson with an experiment, or the id of a bundled one
    #[arg(value_name = "FILE|ID")]
    pub path: PathBuf,
    /// The chapter of a lesson that has several experiments (default: the first)
    #[arg(long, value_name = "ID")]
    pub chapter: Option<String>,
    /// A setting of `ensemble` or an option of the script, with 2 to 9 values
    #[arg(long, value_name = "KEY=A,B")]
    pub vary: Option<String>,
    /// One or two of fsyncs, latency, messages, replayed, snapshots, outage, false-alarms and lost
    #[arg(long, value_name = "A,B")]
    pub measure: Option<String>,
    /// Print the script of one run, such as 100:6, instead of the table
    #[arg(long, value_name = "VALUE:RUN", value_parser = run)]
    #[arg(conflicts_with_all = ["csv", "json", "out"])]
    pub run: Option<(String, usize)>,
    /// Also draw the plot into this file
    #[arg(long, value_name = "FILE.svg")]
    pub out: Option<PathBuf>,
    /// The language: en or zh-CN
    #[arg(long, default_value = "en", value_parser = values::lang)]
    pub lang: Lang,
    /// Print one row of CSV for each run
    #[arg(long, conflicts_with = "json")]
    pub csv: bool,
    /// Print nothing but JSON on standard output
    #[arg(long)]
    pub json: bool,
}

impl ExperimentOptions {
    pub(super) fn check(&self) -> Result<(), &'static str> {
        self.out.as_deref().map_or(Ok(()), check_svg_name)
    }
}

/// Returns the value, and the index of the run.
fn run(word: &str) -> Result<(String, usize), String> {
    let parts = word.rsplit_once(':').and_then(|(value, run)| {
        let run = run.trim().parse::<usize>().ok()?;
        (1..=RUNS)
            .contains(&run)
            .then(|| (value.trim().to_owned(), run - 1))
    });
    parts.ok_or_else(|| format!("expected a value and a run from 1 to {RUNS}, like 100:6"))
}
