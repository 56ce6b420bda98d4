//! The console of a client: zkCli.sh for the simulated ensemble. A line is first parsed into a command. Parsing reports every
//! error that can be found without a server. The command then becomes a task, which sends requests and prints their results.
//!
//! ```text
//!   line ──▶ words ──▶ options ──▶ ConsoleCommand ──▶ Task ──Ask──▶ Request ─ ─ ▶ the client
//!             parse: all that is wrong without a server │  ◀─────── Reply ◀─ ─ ─
//!                                                       └──Print──▶ lines
//! ```
//! It accepts and prints the same as the `zkCli.sh` of ZooKeeper 3.8.0, including its oddities. A test replays
//! `tests/console/zkcli-3.8.0.txt`, which was recorded from the real tool. The console adds `help`, the four-letter
//! words, suggestions for unknown commands, and a limit on the length of a line. [`shell`] lists the deliberate
//! differences. Also, `deleteall` waits for each multi, while the real tool has up to ten in flight.
//!
//! The console has no access to the simulated world. A [`ConsoleTask`] returns requests, and the front end sends them through a client.
//! Four-letter commands are parsed here and answered elsewhere.
//!
//! # Guarantees
//!
//! - No line and no reply can make it panic.
//! - Messages that `zkCli.sh` also has are printed in its English wording. Messages that only this console has are a
//!   [`Text`](zablab_view::Text) in English and Chinese.
//!
//! In ZooKeeper: `ZooKeeperMain` and the package `cli`.

mod acl;
pub mod answer;
pub mod command;
pub mod complete;
mod config;
pub mod error;
mod hint;
mod limits;
pub mod options;
pub mod parse;
mod path;
mod quota;
pub mod request;
pub mod shell;
pub mod stat;
pub mod task;
pub mod verbs;
mod walk;
pub mod wording;
mod words;

#[cfg(test)]
mod tests;

pub use answer::answer;
pub use command::{ConsoleCommand, ParsedLine};
pub use complete::{Completion, complete};
pub use error::{ConsoleError, LINE_MAX};
pub use hint::typing_hint;
pub use parse::parse;
pub use shell::{Entered, Shell, ShellAction};
pub use task::{ConsoleTask, Next};
