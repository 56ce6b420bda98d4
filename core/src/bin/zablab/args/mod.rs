//! The subcommands (called verbs here) and options of the command line. clap turns the doc comments in this folder into the help
//! texts.

mod backup;
mod disks;
mod embed;
mod experiment;
mod explore;
mod figure;
mod lesson;
mod live;
mod mistakes;
mod patterns;
mod runs;
mod values;

use std::any::TypeId;
use std::ffi::OsString;
use std::path::PathBuf;

use clap::builder::{OsStringValueParser, TypedValueParser};
use clap::error::ErrorKind;
use clap::{Arg, ArgMatches, Command, CommandFactory, FromArgMatches, Parser, ValueHint};
use clap_complete::Shell;
use zablab_core::base::Lang;

pub use self::backup::{
    AcceptOptions, BackupVerb, InitOptions, JobOptions, ListOptions, PruneOptions, RestoreOptions,
    TakeOptions, VerifyOptions,
};
pub use self::disks::{BootOptions, DiffOptions, ExportOptions, InspectOptions, RecoverArgs};
pub use self::embed::EmbedOptions;
pub use self::experiment::ExperimentOptions;
pub use self::explore::ExploreOptions;
pub use self::figure::{FigureKind, FigureOptions};
pub use self::lesson::{GradeOptions, LessonOptions, LessonVerb, RenderOptions};
pub use self::live::LiveOptions;
pub use self::mistakes::explain;
pub use self::runs::{BenchOptions, ReplayOptions, RunOptions, ShrinkOptions, SwarmOptions};

const EPILOGUE: &str = "\
Examples:
  zablab lesson list              name the bundled lessons
  zablab run leader-dies --moves  play one of them
  zablab explore every-moment     cut the power at every moment of a write

`zablab VERB --help` lists the options of a verb.

Exit codes:
  0  the command reached its result
  1  an expectation, a check or a comparison failed
  2  the input is wrong";

/// A simulated ZooKeeper ensemble that can be run, crashed and read
#[derive(Debug, Parser)]
#[command(name = "zablab", bin_name = "zablab", version)]
#[command(after_help = EPILOGUE, args_override_self = true)]
pub enum CliVerb {
    /// Run a script, or every script of a folder, and print what happens
    Run(RunOptions),
    /// Serve real ZooKeeper clients from a simulated ensemble, and inject faults
    Live(LiveOptions),
    /// Inject a fault at every moment of a script or your own program, and map the outcomes
    Explore(Box<ExploreOptions>),
    /// Play a script with several values of one number, and count what each costs
    Experiment(ExperimentOptions),
    /// Draw a moment, a sequence chart or an animation as SVG
    Figure(FigureOptions),
    /// Print a frame or a linked picture that shows a lesson or a script in your page
    Embed(EmbedOptions),
    /// Find the smallest script that still fails
    Shrink(ShrinkOptions),
    /// Run random scenarios on all cores and check them
    Swarm(SwarmOptions),
    /// Run a script and write a server's disk as a real data directory
    Export(ExportOptions),
    /// Tell whether a server starts from a data directory, and with what data
    Recover(RecoverArgs),
    /// Start a simulated ensemble from real data directories
    Boot(BootOptions),
    /// Print logs and snapshots as text, one record or znode a line
    Inspect(InspectOptions),
    /// Recover two data directories and compare their trees
    Diff(DiffOptions),
    /// Back up a data directory, test the backups, or restore one
    #[command(subcommand)]
    Backup(BackupVerb),
    /// Compare the engine with a recorded client trace of a real server
    Replay(ReplayOptions),
    /// List, begin, check, render or convert lessons, or grade hand-ins
    Lesson(LessonOptions),
    /// Measure the engine and print the results beside their budgets
    Bench(BenchOptions),
    /// Print a script that lets a shell complete verbs and options
    #[command(after_help = "For example, in ~/.bashrc: source <(zablab completions bash)")]
    Completions { shell: Shell },
}

/// Parses the arguments, of which the first is the program's name. As usual in clap, a request for the help or the
/// version is returned as an error, too.
pub fn parse(mut args: Vec<OsString>) -> Result<CliVerb, clap::Error> {
    let mut command = command();
    if args.iter().skip(1).all(|arg| arg == "--") {
        args = vec!["zablab".into(), "--help".into()];
    }
    move_dashes_behind_verbs(&command, &mut args[1..]);
    let matches = match command.try_get_matches_from_mut(&args) {
        // If the arguments after `zablab help` are invalid, show the general help instead of an error.
        Err(error) if error.use_stderr() && args[1] == "help" => {
            command.try_get_matches_from_mut([&args[0], &args[1]])
        }
        other => other.map_err(values::with_release_tips),
    }?;
    let mut verb = CliVerb::from_arg_matches(&matches)?;
    let (used, matches) = innermost(&mut command, &matches);
    if cfg!(windows) {
        patterns::expand(&mut verb).map_err(|why| used.error(ErrorKind::InvalidValue, why))?;
    }
    match verb.check(matches) {
        Ok(()) => Ok(verb),
        Err(why) => Err(used.error(ErrorKind::ArgumentConflict, why)),
    }
}

/// Turns `-- run FILE` into `run -- FILE`, because clap does not recognize a subcommand after `--`.
fn move_dashes_behind_verbs(command: &Command, args: &mut [OsString]) {
    let at = usize::from(args.first().is_some_and(|arg| arg == "--"));
    if let Some(verb) = args.get(at).and_then(|name| command.find_subcommand(name)) {
        args.swap(0, at);
        move_dashes_behind_verbs(verb, &mut args[1..]);
    }
}

/// The completion script for a shell.
pub fn completions(shell: Shell) -> String {
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut command(), "zablab", &mut script);
    String::from_utf8_lossy(&script).into_owned()
}

impl CliVerb {
    /// The language of all messages. For the other verbs, `--lang` concerns only their result.
    pub fn lang(&self) -> Lang {
        match self {
            Self::Run(options) => options.language.lang,
            Self::Lesson(options) => options.lang(),
            _ => Lang::En,
        }
    }

    /// Checks the rules between options that clap cannot express, or cannot explain.
    fn check(&self, matches: &ArgMatches) -> Result<(), &'static str> {
        match self {
            Self::Explore(options) => options.check(),
            Self::Experiment(options) => options.check(),
            Self::Figure(options) => options.check(),
            Self::Embed(options) => options.check(),
            Self::Recover(options) => options.check(),
            Self::Boot(options) => options.check(),
            Self::Diff(options) => options.check(),
            Self::Backup(verb) => verb.check(matches),
            Self::Lesson(options) => options.check(),
            _ => Ok(()),
        }
    }
}

fn command() -> Command {
    with_common_settings(CliVerb::command())
}

/// Applies the settings that hold for all verbs, at any depth.
fn with_common_settings(command: Command) -> Command {
    command
        .subcommand_value_name("VERB")
        .subcommand_help_heading("Verbs")
        .mut_args(with_any_value)
        .mut_subcommands(with_common_settings)
}

/// Lifts two restrictions of clap. An option's value may begin with `-`, because session ids and server ids can be negative. A
/// path may be empty; as an output directory, that means the current directory.
fn with_any_value(arg: Arg) -> Arg {
    let is_option = !arg.is_positional() && arg.get_action().takes_values();
    let arg = arg.allow_hyphen_values(is_option);
    if arg.get_value_parser().type_id() != TypeId::of::<PathBuf>() {
        return arg;
    }
    let path = OsStringValueParser::new().map(PathBuf::from);
    arg.value_parser(path).value_hint(ValueHint::AnyPath)
}

/// The innermost subcommand that was given, such as `backup restore`, with its matches. An error shows that subcommand's usage.
fn innermost<'a>(
    command: &'a mut Command,
    matches: &'a ArgMatches,
) -> (&'a mut Command, &'a ArgMatches) {
    let Some((name, below)) = matches.subcommand() else {
        return (command, matches);
    };
    let verb = command.find_subcommand_mut(name);
    innermost(verb.expect("clap has matched this verb"), below)
}
