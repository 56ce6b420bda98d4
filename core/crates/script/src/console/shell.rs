//! The state that a client's console keeps between lines: the history, and whether watch events are printed.
//!
//! The shell itself handles the commands that need no server. It returns every other command as a [`ShellAction`], which the front end
//! executes with the console's client.
//!
//! It differs from the real tool in four ways. A blank line does nothing. An uncaught exception does not end the
//! console. `addWatch` without `-m` does not reuse the previous mode. `help` and the four-letter words are commands.
//!
//! In ZooKeeper: `ZooKeeperMain.executeLine`, `processZKCmd`.

use super::command::{ConsoleCommand, ParsedLine};
use super::error::{ConsoleError, ConsoleProblem, help_advice};
use super::parse::parse;
use super::task::ConsoleTask;
use super::verbs;
use zablab_store::base::{ServerId, Text};

/// The release that the console imitates.
pub const RELEASE: &str = "3.8.0";
/// How many earlier lines the `history` command prints in addition to the newest one.
const HISTORY_SHOWN: usize = 10;
const NOT_CONNECTED: &str = "Not connected";

/// The state of a console.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Shell {
    lines: Vec<String>,
    print_watches: bool,
}

/// The result of entering a line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Entered {
    /// The lines to print immediately, worded as in `zkCli.sh`.
    pub print: Vec<String>,
    /// An explanation that only this console prints.
    pub advice: Option<Text>,
    /// Whether the line was rejected. The printed lines give the reason.
    pub refused: bool,
    /// For an unknown command, the most similar known one.
    pub nearest: Option<&'static str>,
    /// What to run after the lines are printed.
    pub run: Option<ShellAction>,
}

/// What the front end does for a line.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum ShellAction {
    /// The client sends the task's requests.
    Task(Box<ConsoleTask>),
    /// The client closes its session.
    Close,
    /// The client closes its session, if it has one, and opens another.
    Connect {
        /// The server to connect to. The default is the previous one.
        host: Option<String>,
    },
    /// The client closes its session, and the console with it.
    Quit,
    /// A server is asked for its state.
    FourLetter {
        /// One of `verbs::FOUR_LETTER_WORDS`.
        word: &'static str,
        /// The server to ask. The default is the client's server.
        server: Option<ServerId>,
    },
}

impl Default for Shell {
    fn default() -> Self {
        Self {
            lines: Vec::new(),
            print_watches: true,
        }
    }
}

impl Shell {
    pub fn new() -> Self {
        Self::default()
    }

    /// The prompt, such as `[zk: s1(CONNECTED) 3] `.
    pub fn prompt(&self, host: &str, state: &str) -> String {
        format!("[zk: {host}({state}) {}] ", self.lines.len())
    }

    /// The lines entered so far. A `redo` is recorded as the line that it repeated.
    pub fn history(&self) -> &[String] {
        &self.lines
    }

    /// Whether watch events are printed.
    pub const fn prints_watches(&self) -> bool {
        self.print_watches
    }

    /// Handles a line. `alive` is false if the session is closed or expired, or its authentication failed. A client
    /// that is only reconnecting is alive.
    pub fn enter(&mut self, line: &str, alive: bool) -> Entered {
        let parsed = parse(line);
        let skipped = match &parsed {
            Ok(entry) => entry.command == ConsoleCommand::Nothing,
            Err(error) => matches!(error.problem, ConsoleProblem::TooLong { .. }),
        };
        if !skipped {
            self.lines.push(line.to_owned());
        }
        self.take(parsed, alive)
    }

    fn take(&mut self, parsed: Result<ParsedLine, ConsoleError>, alive: bool) -> Entered {
        let ParsedLine { notices, command } = match parsed {
            Ok(entry) => entry,
            Err(error) => return refused(&error, alive),
        };
        let run = |run| Entered {
            run: Some(run),
            ..Entered::default()
        };
        match command {
            ConsoleCommand::Nothing => Entered::default(),
            ConsoleCommand::Help => Entered {
                print: verbs::usage(),
                advice: Some(help_advice()),
                ..Entered::default()
            },
            ConsoleCommand::FourLetter { word, server } => {
                run(ShellAction::FourLetter { word, server })
            }
            ConsoleCommand::Quit => run(ShellAction::Quit),
            ConsoleCommand::Connect { host } => run(ShellAction::Connect { host }),
            ConsoleCommand::History => checked(self.last_lines(), alive),
            ConsoleCommand::PrintWatches { on } => checked(self.choose(on), alive),
            ConsoleCommand::Redo { index } => self.redo(index, alive),
            _ if !alive => checked(Vec::new(), alive),
            ConsoleCommand::Close => run(ShellAction::Close),
            ConsoleCommand::Version => {
                checked(vec![format!("ZooKeeper CLI version: {RELEASE}")], alive)
            }
            command => Entered {
                print: notices,
                run: ConsoleTask::new(command).map(|task| ShellAction::Task(Box::new(task))),
                ..Entered::default()
            },
        }
    }

    fn last_lines(&self) -> Vec<String> {
        let lines = self.lines.iter().enumerate();
        let lines = lines.skip(self.lines.len().saturating_sub(HISTORY_SHOWN + 1));
        lines
            .map(|(index, line)| format!("{index} - {line}"))
            .collect()
    }

    fn choose(&mut self, on: Option<bool>) -> Vec<String> {
        match on {
            Some(on) => {
                self.print_watches = on;
                Vec::new()
            }
            None => {
                let word = if self.print_watches { "on" } else { "off" };
                vec![format!("printwatches is {word}")]
            }
        }
    }

    /// Repeats the history entry at `index`. The `redo` line has already been added to the history, and is replaced there by the
    /// repeated line.
    fn redo(&mut self, index: Option<i32>, alive: bool) -> Entered {
        let Some(index) = index else {
            return checked(Vec::new(), alive);
        };
        let own = self.lines.len() - 1;
        let index = usize::try_from(index).ok().filter(|index| *index < own);
        let Some(line) = index.map(|index| self.lines[index].clone()) else {
            return refused(&ConsoleError::said("Command index out of range"), true);
        };
        let parsed = parse(&line);
        if super::words::words(&line)
            .first()
            .is_some_and(|word| word == "redo")
        {
            return refused(&ConsoleError::said("No redoing redos"), true);
        }
        self.lines[own] = line;
        let mut entered = self.take(parsed, alive);
        if !alive {
            entered.print.push(NOT_CONNECTED.to_owned());
        }
        entered
    }
}

/// The output of a command that needs no server. Without a session, "Not connected" is appended.
fn checked(mut print: Vec<String>, alive: bool) -> Entered {
    if !alive {
        print.push(NOT_CONNECTED.to_owned());
    }
    Entered {
        print,
        refused: !alive,
        ..Entered::default()
    }
}

/// Builds the output for a rejected line. If there is no session, `zkCli.sh` prints "Not connected" instead of the error,
/// unless the error is found before the arguments are parsed, as for an unknown command.
fn refused(error: &ConsoleError, alive: bool) -> Entered {
    let at_the_first_word = matches!(
        error.problem,
        ConsoleProblem::TooLong { .. }
            | ConsoleProblem::NotFound { .. }
            | ConsoleProblem::NoServer(_)
    );
    if !alive && !at_the_first_word {
        return checked(Vec::new(), alive);
    }
    Entered {
        print: error.lines(),
        advice: error.advice(),
        refused: true,
        nearest: match error.problem {
            ConsoleProblem::NotFound { nearest, .. } => nearest,
            _ => None,
        },
        run: None,
    }
}
