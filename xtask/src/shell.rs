//! Runs commands: prints each one, passes its output on, and reports failures.

use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::ffi::{OsStr, OsString};
use std::io::{self, BufRead, BufReader};
use std::process::{Command, Stdio};

use crate::places;

/// How many lines of a failed command's output are repeated in its error, because CI may keep only the end of a log.
const LAST_LINES: usize = 16;

thread_local! {
    /// The output that is buffered while this thread is inside [`held_back`].
    static HELD: RefCell<Option<String>> = const { RefCell::new(None) };
    static HAS_LOW_PRIORITY: Cell<bool> = const { Cell::new(false) };
}

/// A command that runs in the root of the repository.
pub(crate) fn command(program: impl AsRef<OsStr>) -> Command {
    let mut command = Command::new(program);
    command.current_dir(places::root());
    command
}

/// The Cargo that started this program.
pub(crate) fn cargo_program() -> OsString {
    std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into())
}

/// `cargo <args>`; on a build server with `--locked` and a target folder that outlives the clone.
pub(crate) fn cargo(args: &[&str]) -> Command {
    let mut command = match HAS_LOW_PRIORITY.get() && places::on_path("nice").is_some() {
        true => {
            let mut nice = command("nice");
            nice.args(["-n", "19"]).arg(cargo_program());
            nice
        }
        false => command(cargo_program()),
    };
    if places::ci() {
        // CI builds nothing twice, so incremental compilation would only cost time.
        command.env("CARGO_INCREMENTAL", "0");
        command.env("CARGO_TARGET_DIR", places::target());
        command.args(locked(args));
    } else {
        command.args(args);
    }
    command
}

/// Runs `work`. Any [`cargo`] command that it starts gets the lowest CPU priority, if the system has `nice`.
pub(crate) fn at_low_priority<T>(work: impl FnOnce() -> T) -> T {
    HAS_LOW_PRIORITY.set(true);
    let result = work();
    HAS_LOW_PRIORITY.set(false);
    result
}

/// Puts `--locked` right after the subcommand, where it cannot be taken for an argument of a test program.
fn locked<'a>(args: &[&'a str]) -> Vec<&'a str> {
    match args {
        [] | ["fmt", ..] => args.to_vec(),
        [subcommand, rest @ ..] => [&[*subcommand, "--locked"], rest].concat(),
    }
}

/// Prints a line, or buffers it if this thread is inside [`held_back`].
pub(crate) fn say(line: &str) {
    HELD.with_borrow_mut(|held| match held {
        Some(text) => text.extend([line, "\n"]),
        None => println!("{line}"),
    });
}

/// Runs `work` and prints its output in one piece at the end, so that it does not mix with another thread's.
pub(crate) fn held_back<T>(work: impl FnOnce() -> T) -> T {
    HELD.set(Some(String::new()));
    let result = work();
    print!("{}", HELD.take().unwrap_or_default());
    result
}

/// Shows the command and runs it.
pub(crate) fn run(command: &mut Command) -> Result<(), String> {
    if HELD.with_borrow(Option::is_some) {
        return run_reading(command, say);
    }
    let words = words(command);
    say(&format!("$ {words}"));
    outcome(&words, command.status())
}

/// Shows the command and runs it, giving `read` each line of its standard output and standard error.
pub(crate) fn run_reading(command: &mut Command, mut read: impl FnMut(&str)) -> Result<(), String> {
    let words = words(command);
    say(&format!("$ {words}"));
    let mut last_lines = VecDeque::new();
    let mut run = || {
        let (reader, writer) = io::pipe()?;
        let child = command.stdout(writer.try_clone()?).stderr(writer).spawn();
        // Drop the command's write ends of the pipe. Reading would never finish while they are open.
        command.stdout(Stdio::null()).stderr(Stdio::null());
        let mut child = child?;
        for line in BufReader::new(reader).split(b'\n').map_while(Result::ok) {
            let line = String::from_utf8_lossy(&line).trim_end().to_owned();
            read(&line);
            // A backtrace would push the message of a failed test out of the last lines.
            last_lines.extend((!is_stack_frame(&line)).then_some(line));
            last_lines.drain(..last_lines.len().saturating_sub(LAST_LINES));
        }
        child.wait()
    };
    outcome(&words, run()).map_err(|why| [vec![why], last_lines.into()].concat().join("\n"))
}

/// Whether a line has the form `  12: function` or `  at file:line` of Rust's backtraces.
fn is_stack_frame(line: &str) -> bool {
    let text = line.trim_start();
    let is_numbered = (text.split_once(": ")).is_some_and(|(it, _)| it.parse::<u32>().is_ok());
    line.starts_with(' ') && (is_numbered || text.starts_with("at "))
}

/// Runs a command quietly and returns its standard output, or `None` if it failed.
pub(crate) fn output(command: &mut Command) -> Option<String> {
    let output = command.stderr(Stdio::null()).output().ok()?;
    let text = String::from_utf8_lossy(&output.stdout).trim().to_owned();
    output.status.success().then_some(text)
}

fn outcome(words: &str, status: io::Result<std::process::ExitStatus>) -> Result<(), String> {
    match status {
        Ok(status) if status.success() => Ok(()),
        Ok(status) => Err(format!("`{words}` failed ({status})")),
        Err(error) => Err(format!("cannot run `{words}`: {error}")),
    }
}

fn words(command: &Command) -> String {
    let program = std::path::Path::new(command.get_program());
    let name = program.file_stem().unwrap_or(program.as_os_str());
    let mut line = name.to_string_lossy().into_owned();
    for arg in command.get_args() {
        line.push(' ');
        line.push_str(&arg.to_string_lossy());
    }
    line
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn locked_goes_before_the_arguments_of_the_test_program() {
        let args = locked(&["test", "-p", "x", "--", "--nocapture"]);
        assert_eq!(args.join(" "), "test --locked -p x -- --nocapture");
        assert_eq!(locked(&["fmt", "--check"]), ["fmt", "--check"]);
    }

    #[test]
    fn a_panic_message_is_no_stack_frame() {
        assert!(is_stack_frame("  24: zablab_tests::browser::in_browser"));
        assert!(is_stack_frame("             at ./src/browser/mod.rs:31:5"));
        assert!(!is_stack_frame("thread 'a' panicked at src/a.rs:1:2:"));
        assert!(!is_stack_frame("  left: 3"));
    }

    #[test]
    fn both_streams_of_a_command_are_read_and_its_failure_is_told() {
        let mut lines = Vec::new();
        let mut read = |arg| {
            run_reading(command(cargo_program()).arg(arg), |it| {
                lines.push(it.to_owned())
            })
        };
        assert_eq!(read("--version"), Ok(()));
        assert!(
            read("--no-such-option")
                .is_err_and(|why| why.contains("failed") && why.contains("Usage"))
        );
        assert!(lines[0].starts_with("cargo 1.") && lines[1].contains("--no-such-option"));
    }
}
