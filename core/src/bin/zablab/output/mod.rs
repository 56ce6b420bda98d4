//! Printing to standard output, reading scripts, and the error type of all commands.
//!
//! A reader may close its pipe early, as `head` does. The rest of the output is then dropped and
//! the command goes on, because its exit code must still tell its result.

pub mod destination;
pub mod file;
mod language;
pub mod progress;
mod protected;
pub mod tree_json;
pub mod values;

use std::fmt;
use std::fs::File;
use std::io::{self, BufWriter, ErrorKind, Read, StdoutLock, Write};
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};

use serde::Serialize;
use zablab_core::base::Text;
use zablab_core::live::{RUN_BYTES_MAX, is_run_file};
use zablab_core::scenario::parser::{SCRIPT_FILE_BYTES, parse_bytes};
use zablab_core::scenario::{Program, ScriptError, Show, decode_lossy};
use zablab_core::view::text::{Filter, Notation, ToPhrase, Wording};

pub use self::language::{io_reason, lang, set_lang};
use crate::lesson::bundled;
use crate::lesson::file::{LessonPaths, is_markdown};

/// Why a command ends early.
#[derive(Debug)]
pub enum CliError {
    /// The input is bad, or a file cannot be read or written. The text is the error message, and the exit code is 2.
    Input(String),
    /// The same for a full volume, on which a backup job can make room.
    NoSpace(String),
}

impl CliError {
    /// The failure that a file or a folder is not as it should be.
    pub fn at(path: &Path, why: &Text) -> Self {
        Self::Input(format!("{}: {}", path.display(), why.get(lang())))
    }
}

static HAS_LOST_READER: AtomicBool = AtomicBool::new(false);

/// Whether some output was dropped. A command that has no end of its own can stop then.
pub fn has_lost_reader() -> bool {
    HAS_LOST_READER.load(Ordering::Relaxed)
}

/// A stream that drops what its reader no longer takes.
struct Pipe<W>(W);

impl<W: Write> Write for Pipe<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0
            .write(bytes)
            .or_else(|error| forgive_closed(error).map(|()| bytes.len()))
    }

    fn flush(&mut self) -> io::Result<()> {
        self.0.flush().or_else(forgive_closed)
    }
}

/// Any other error stays one, because a full disk loses output that somebody wants.
fn forgive_closed(error: io::Error) -> io::Result<()> {
    if error.kind() != ErrorKind::BrokenPipe {
        return Err(error);
    }
    HAS_LOST_READER.store(true, Ordering::Relaxed);
    Ok(())
}

/// Buffered standard output, for results that are too large to be built in memory first.
pub struct Stdout(BufWriter<Pipe<StdoutLock<'static>>>);

impl Stdout {
    pub fn lock() -> Self {
        Self(BufWriter::with_capacity(1 << 16, Pipe(io::stdout().lock())))
    }

    pub fn text(&mut self, text: &str) -> Result<(), CliError> {
        self.0.write_all(text.as_bytes()).map_err(unwritable)
    }

    pub fn json(&mut self, value: &impl Serialize) -> Result<(), CliError> {
        serde_json::to_writer(&mut self.0, value).map_err(|e| match e.is_io() {
            true => unwritable(e.into()),
            false => CliError::Input(format!("this result has no JSON form: {e}")),
        })
    }

    pub fn flush(&mut self) -> Result<(), CliError> {
        self.0.flush().map_err(unwritable)
    }
}

fn unwritable(error: io::Error) -> CliError {
    CliError::Input(format!("standard output: {error}"))
}

/// Prints text to standard output.
pub fn print(text: &str) -> Result<(), CliError> {
    let mut out = Pipe(io::stdout().lock());
    let done = out.write_all(text.as_bytes()).and_then(|()| out.flush());
    done.map_err(unwritable)
}

/// Prints to standard error, for `eprint!` and `eprintln!`. An error is ignored, because there is
/// no place left to report it.
pub fn print_to_stderr(text: fmt::Arguments) {
    let _ = Pipe(io::stderr().lock()).write_fmt(text);
}

/// Prints one JSON value and a line end.
pub fn print_json(value: &impl Serialize) -> Result<(), CliError> {
    let mut out = Stdout::lock();
    out.json(value)?;
    out.text("\n")?;
    out.flush()
}

pub struct LoadedScript {
    pub program: Program,
    /// The kinds of lines that the script asks to print.
    pub show: Show,
    pub names_delays: bool,
}

/// Reads a script or a run file. If the file is too large, it reads only enough for the parser to reject it.
pub fn script_bytes(path: &Path) -> Result<Vec<u8>, CliError> {
    let unreadable = |e| CliError::at(path, &io_reason(&e));
    let file = File::open(path).map_err(unreadable)?;
    let mut bytes = Vec::new();
    let mut limited = file.take(SCRIPT_FILE_BYTES as u64);
    limited.read_to_end(&mut bytes).map_err(unreadable)?;
    if is_run_file(&bytes) {
        // CRLF can double the size of a text, and UTF-16 can double that.
        limited.set_limit(4 * RUN_BYTES_MAX);
        limited.read_to_end(&mut bytes).map_err(unreadable)?;
    }
    Ok(bytes)
}

/// Reads and parses a script file, or the script of a Markdown or bundled lesson. Errors look like
/// `file:line:column: message`.
pub fn read_script(path: &Path) -> Result<LoadedScript, CliError> {
    let lesson = match bundled::find(path)? {
        Some(bundled) => bundled.lesson(),
        None if is_markdown(path) => LessonPaths::of(path).read()?,
        None => return parse_script(path, &script_bytes(path)?),
    };
    loaded(path, lesson.program(), lesson.script())
}

pub fn parse_script(path: &Path, bytes: &[u8]) -> Result<LoadedScript, CliError> {
    loaded(path, parse_bytes(bytes), &decode_lossy(bytes))
}

fn loaded(
    path: &Path,
    program: Result<Program, ScriptError>,
    text: &str,
) -> Result<LoadedScript, CliError> {
    let program = program.map_err(|e| bad_script(path, &e))?;
    let show = Show::of_script(text, &program).map_err(|e| bad_script(path, &e))?;
    let show = show.unwrap_or_else(|| Show::new(Filter::notable()));
    Ok(LoadedScript {
        program,
        show,
        names_delays: zablab_core::live::names_delays(text),
    })
}

/// The failure for an error of a script.
pub fn bad_script(path: &Path, error: &ScriptError) -> CliError {
    CliError::Input(script_error(path, error))
}

/// An error as `file:line:column: message`.
pub fn script_error(path: &Path, ScriptError { at, problem }: &ScriptError) -> String {
    let what = problem
        .phrase()
        .get(lang(), &Wording::new(Notation::Script));
    format!("{}:{}:{}: {what}", path.display(), at.line, at.column)
}
