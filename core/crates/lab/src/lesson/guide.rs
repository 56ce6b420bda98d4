//! What guides the reader through a lesson: its questions, the names in its picture, and what he may try at the end.
//!
//! A bundled scenario has these in its TOML file:
//!
//! ```text
//!   [write]       whose write to which node it is about, and what it is called; [write.2] another one
//!   [people]      names of clients; without them the one that writes is "you"
//!   [backups]     names of backups in the picture; the stage folds the writes and elections of such a lesson
//!   [values]      what data that is read is called
//!   [next.BEAT]   what the main button says there
//!   [question.N]  at which beat, the answers; the truth that makes one of them right is for the check
//!   [end]         a challenge, where it begins, and what the reader can do there
//!   [free.N]      what a fault of the reader's own did to the write
//! ```
//! Without `[write]` it is no lesson, but a scenario that has questions: they are asked in the story view, see
//! [`crate::Lab::ask_questions`], and people keep the names that they have in the script.
//!
//! Whether it is right: [`crate::lesson_check`]. How far a reader is in it: [`crate::open_question`]. What the page says at a moment: [`crate::telling`].

use std::collections::BTreeSet;

use super::Prose;
use crate::consequence::Consequence;
use crate::toml::Entries;
use crate::tools::Tool;
use zablab_script::scenario::ast::Claim;
use zablab_script::scenario::{Action, parse};
use zablab_store::base::Text;
use zablab_view::followed::Follow;

/// As many servers as a script can have: what a claim may speak of.
const SERVERS: usize = 9;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Guide {
    /// The write that it is about, and later ones. Their client is "you". Empty: it only asks.
    pub(crate) writes: Vec<Write>,
    /// In the order of their beats.
    pub(crate) questions: Vec<Question>,
    /// Clients by their names in the script, with those in the picture; an empty one is "you".
    pub(crate) people: Vec<(String, Text)>,
    /// Backups, likewise.
    pub(crate) backups: Vec<(String, Text)>,
    /// Znodes, likewise.
    pub(crate) znodes: Vec<(String, Text)>,
    /// Data that clients read, likewise.
    pub(crate) values: Vec<(String, Text)>,
    /// What clients read there; the name of the node when nothing is said.
    pub(crate) read: Option<Text>,
    /// What the reader may try at the end.
    pub(crate) challenge: Option<Text>,
    /// The beat from which he tries it; the first one when nothing is said.
    pub(crate) from: Option<String>,
    /// What he can do to a server then; its power when nothing is said.
    pub(crate) tools: Vec<Tool>,
    /// What a fault of the reader's own did.
    pub(crate) free: Vec<Free>,
}

/// A write that a lesson is about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Write {
    pub(crate) follow: Follow,
    /// What it is, in plain words.
    pub(crate) name: Text,
    /// What stands beside its row; empty for "your write".
    pub(crate) head: Text,
    /// What stands in its records beside their state.
    pub(crate) label: Text,
    /// The lesson turns to it when the run goes on from this beat. Empty: it only stands beside.
    pub(crate) after: String,
    /// It is told about together with the one before.
    pub(crate) with: bool,
}

/// A question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    /// The beat at which it is asked.
    pub at: String,
    /// What is asked.
    pub stem: Text,
    /// Where to look.
    pub hint: Text,
    /// The beat at which the run gives the answer: there it is explained. Empty: at once.
    pub then: String,
    /// What servers have of the write would give the answer away: it is not said before.
    pub quiet: bool,
    /// Two to four answers; exactly one is right.
    pub answers: Vec<Choice>,
    /// The truth in one line, for whatever was answered.
    pub head: Text,
    /// Servers that decide it, as `S1`.
    pub joins: Vec<String>,
    /// What they are together.
    pub joined: Text,
}

/// An answer that can be given.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    /// What it says.
    pub text: Text,
    /// Why it is right, or what is wrong with it.
    pub why: Text,
    /// The same with its formatting, in a Markdown lesson.
    pub reply: Prose,
    /// It is the right one.
    pub right: bool,
}

/// What a fault of the reader's own did to the write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Free {
    /// What the engine says of the write: one of [`crate::consequence::FATES`]. Empty: anything.
    pub(crate) fate: String,
    /// What must be so besides.
    pub(crate) when: Vec<Claim>,
    pub(crate) said: Consequence,
}

impl Guide {
    /// It is about a write of the reader's, not only a scenario with questions.
    pub(crate) const fn has_write(&self) -> bool {
        !self.writes.is_empty()
    }

    /// The lesson that these texts make of a scenario.
    pub(crate) fn read(entries: &Entries) -> Option<Self> {
        let client = entries.get("write.client").unwrap_or_default();
        let write = |key: String| {
            let of = |part: &str| format!("{key}.{part}");
            let text = |part: &str| entries.text(&of(part)).unwrap_or_default();
            Some(Write {
                follow: Follow {
                    client: entries.get(&of("client")).unwrap_or(client).to_owned(),
                    path: entries.get(&of("path"))?.to_owned(),
                    data: entries.get(&of("data")).map(str::to_owned),
                },
                name: text("name"),
                head: text("head"),
                label: text("label"),
                after: entries.get(&of("after")).unwrap_or_default().to_owned(),
                with: entries.get(&of("with")) == Some("true"),
            })
        };
        let named = |table: &str| -> Vec<(String, Text)> {
            let ids = entries.keys().filter_map(|key| {
                let id = key.strip_prefix(table)?.strip_prefix('.')?;
                id.strip_suffix(".en")
            });
            ids.filter_map(|id| Some((id.to_owned(), entries.text(&format!("{table}.{id}"))?)))
                .collect()
        };
        let mut people = named("people");
        if people.is_empty() && !client.is_empty() {
            people.push((client.to_owned(), Text::default()));
        }
        let tools = entries.get("end.tools").unwrap_or_default();
        let first = write("write".to_owned()).filter(|_| !client.is_empty());
        let later = (2..).map_while(|n| write(format!("write.{n}")));
        let writes: Vec<Write> = first.into_iter().chain(later).collect();
        if writes.is_empty() && entries.get("question.1.at").is_none() {
            return None;
        }
        let numbered = |of: &'static str| (1..).map(move |n| format!("{of}.{n}"));
        Some(Self {
            writes,
            questions: numbered("question")
                .map_while(|key| question(entries, &key))
                .collect(),
            people,
            backups: named("backups"),
            znodes: Vec::new(),
            values: named("values"),
            read: entries.text("read"),
            challenge: entries.text("end.challenge"),
            from: entries.get("end.from").map(str::to_owned),
            tools: tools.lines().filter_map(Tool::named).collect(),
            free: numbered("free")
                .map_while(|key| free(entries, &key))
                .collect(),
        })
    }
}

fn question(entries: &Entries, key: &str) -> Option<Question> {
    let of = |part: &str| format!("{key}.{part}");
    let text = |part: &str| entries.text(&of(part)).unwrap_or_default();
    let choice = |letter: char| {
        Some(Choice {
            text: entries.text(&of(&letter.to_string()))?,
            why: text(&format!("{letter}.why")),
            reply: Prose::default(),
            right: entries.get(&of(&format!("{letter}.right"))) == Some("true"),
        })
    };
    let joins = entries.get(&of("joins")).unwrap_or_default();
    Some(Question {
        at: entries.get(&of("at"))?.to_owned(),
        stem: entries.text(key)?,
        hint: text("hint"),
        then: entries.get(&of("then")).unwrap_or_default().to_owned(),
        quiet: entries.get(&of("quiet")) == Some("true"),
        answers: ('a'..='d').map_while(choice).collect(),
        head: text("head"),
        joins: joins.split_whitespace().map(str::to_owned).collect(),
        joined: text("joined"),
    })
}

fn free(entries: &Entries, key: &str) -> Option<Free> {
    let when = entries.get(&format!("{key}.when")).unwrap_or_default();
    Some(Free {
        fate: entries
            .get(&format!("{key}.fate"))
            .unwrap_or_default()
            .to_owned(),
        when: claims(when, SERVERS).ok()?,
        said: Consequence {
            is_success: false,
            head: entries.text(&format!("{key}.head"))?,
            text: entries.text(key)?,
        },
    })
}

/// Claims as an author writes them, a line each: `expect role 3 down`. An error says what is wrong.
pub(crate) fn claims(lines: &str, servers: usize) -> Result<Vec<Claim>, String> {
    // A script must make a client before it speaks of it.
    let words: Vec<&str> = lines.split_whitespace().collect();
    let named = words
        .windows(2)
        .filter(|w| matches!(w[0], "reply" | "session"));
    let clients: BTreeSet<&str> = named.map(|w| w[1]).collect();
    let clients: String = clients
        .iter()
        .map(|name| format!("client {name}\n"))
        .collect();
    let program = parse(&format!(
        "zablab 1\nensemble servers={servers}\n{clients}{lines}\n"
    ));
    let program = program.map_err(|error| error.problem.to_string())?;
    let claim = |action: &Action| match action {
        Action::Expect(claim) => Some(claim.clone()),
        _ => None,
    };
    Ok(program.actions().filter_map(claim).collect())
}
