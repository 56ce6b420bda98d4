//! A console command in progress. It sends one request at a time and prints the results. The caller keeps calling `next`, passing
//! in the reply after each `Ask`, until the result is `Done`.
//!
//! ```text
//!   Task::new(command) ──▶ next(None) ──▶ Print(lines)   next(None) again
//!                                    ├──▶ Ask(request)   next(Some(reply))
//!                                    └──▶ Done
//! ```
//! A task is plain data: it can be cloned with the run that it belongs to. It knows nothing of
//! connections: a request whose reply never comes ends as a reply with the error `ConnectionLoss`.
//!
//! | command | requests |
//! | --- | --- |
//! | most commands | one request, see [`super::request`] |
//! | `ls -R`, `setAcl -R` | a traversal of the subtree, see `walk` |
//! | `deleteall` | a listing of the subtree, then multis, see `walk` |
//! | `setquota`, `delquota`, `listquota` | a sequence of reads and writes, see `limits` |

use super::answer::answer;
use super::command::ConsoleCommand;
use super::limits::Limits;
use super::request::request;
use super::walk::{DeleteAll, RecursiveCommand, Visit};
use zablab_store::model::{Reply, Request};

/// The next action of a task.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Next {
    /// The caller must send this request and pass its reply to [`ConsoleTask::next`].
    Ask(Request),
    Print(Vec<String>),
    Done,
}

/// A command under way.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ConsoleTask {
    program: TaskState,
    started: bool,
    turn: TaskStep,
}

/// What a command does next after a reply: lines to print, and possibly another request. Without a request, the command is done.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct TaskStep {
    /// The lines to print first.
    pub print: Vec<String>,
    /// The request to send after printing.
    pub ask: Option<Request>,
}

impl TaskStep {
    pub fn ask(request: Request) -> Self {
        Self {
            print: Vec::new(),
            ask: Some(request),
        }
    }

    /// Prints one line and sends no further request, which ends the command.
    pub fn last(line: String) -> Self {
        Self {
            print: vec![line],
            ask: None,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum TaskState {
    One(ConsoleCommand),
    Walk(RecursiveCommand),
    DeleteAll(DeleteAll),
    Limits(Limits),
}

impl ConsoleTask {
    /// The task for a command, or `None` if the command sends no request.
    pub fn new(command: ConsoleCommand) -> Option<Self> {
        let program = match command {
            ConsoleCommand::Ls {
                path,
                watch,
                recursive: true,
                ..
            } => TaskState::Walk(RecursiveCommand::new(path, watch, Visit::Print)),
            ConsoleCommand::SetAcl {
                path,
                acl,
                version,
                recursive: true,
                ..
            } => TaskState::Walk(RecursiveCommand::new(
                path,
                false,
                Visit::SetAcl { acl, version },
            )),
            ConsoleCommand::DeleteAll { path, batch } => {
                TaskState::DeleteAll(DeleteAll::new(path, batch))
            }
            ConsoleCommand::ListQuota { .. }
            | ConsoleCommand::DelQuota { .. }
            | ConsoleCommand::SetQuota { .. } => TaskState::Limits(Limits::new(command)),
            command => {
                request(&command)?;
                TaskState::One(command)
            }
        };
        Some(Self {
            program,
            started: false,
            turn: TaskStep::default(),
        })
    }

    /// Returns the next action. A reply is ignored unless a request is outstanding. Without a reply, the outstanding
    /// request is returned again.
    pub fn next(&mut self, reply: Option<&Reply>) -> Next {
        let answered = self.turn.print.is_empty() && self.turn.ask.is_some() && reply.is_some();
        if !self.started {
            self.started = true;
            self.turn = self.program.turn(None);
        } else if answered {
            self.turn = self.program.turn(reply);
        }
        if !self.turn.print.is_empty() {
            return Next::Print(std::mem::take(&mut self.turn.print));
        }
        match &self.turn.ask {
            Some(request) => Next::Ask(request.clone()),
            None => Next::Done,
        }
    }
}

impl TaskState {
    fn turn(&mut self, reply: Option<&Reply>) -> TaskStep {
        match self {
            Self::One(command) => match reply {
                Some(reply) => TaskStep {
                    print: answer(command, reply),
                    ask: None,
                },
                None => TaskStep {
                    print: Vec::new(),
                    ask: request(command),
                },
            },
            Self::Walk(walk) => walk.turn(reply),
            Self::DeleteAll(delete) => delete.turn(reply),
            Self::Limits(limits) => limits.turn(reply),
        }
    }
}
