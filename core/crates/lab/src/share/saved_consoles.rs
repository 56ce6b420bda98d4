//! The part of a [saved run](super::saved_run) that says what was typed. The scripts only have the
//! requests, and a line such as `deleteall /app` sends several.
//!
//! It follows the branches after an empty line. Tabs separate the fields, which are
//! percent-encoded.
//!
//! ```text
//! history    client, text                       for the up arrow, oldest first
//! open       client                             a console in sight, the current one last
//! branch     name                               the rows below belong to this branch
//! typed      step, client, line
//! continued  step, client                       a further request of the client's last line
//! local      step, client, line                 it has not changed the run
//! advised    step, client, English, Chinese
//! ```
//! A line is its prompt, its text, its command if it has sent a request, whether watch events are
//! printed, and four fields for each line that it has printed at once.

use std::sync::Arc;

use litemap::LiteMap;
use percent_encoding::{AsciiSet, CONTROLS, utf8_percent_encode};
use zablab_script::console::Shell;
use zablab_store::base::{ClientId, Text};

use crate::base::client_log::{ClientEvent, ConsoleLine, LineKind, TypedLine};
use crate::base::percent::percent_decoded;
use crate::base::zkcli;
use crate::playing::player::Player;
use crate::run::BranchState;

/// With `=` encoded, no typed text is taken for the hash of an imported disk.
const ENCODED: &AsciiSet = &CONTROLS.add(b'%').add(b'=');
/// Above this size, only the shown branch keeps its lines, and failing that none.
const BYTES_MAX: usize = 512 * 1024;
const KINDS: [(LineKind, &str); 4] = [
    (LineKind::Printed, "printed"),
    (LineKind::Refused, "refused"),
    (LineKind::Heard, "heard"),
    (LineKind::Advice, "advice"),
];

/// An event with its step and its client.
type PlacedEvent = (u64, ClientId, ClientEvent);

#[derive(Clone, Debug, Default)]
pub(crate) struct SavedConsoles {
    pub(crate) shells: LiteMap<ClientId, Shell>,
    pub(crate) open: Vec<ClientId>,
    /// What the reader has done in each named branch, in order.
    branches: Vec<(String, Vec<PlacedEvent>)>,
}

/// The text to append to a saved run. It is empty if nothing was typed.
pub(crate) fn written(player: &Player, shells: &LiteMap<ClientId, Shell>) -> String {
    let mut history = String::new();
    for (client, shell) in shells.iter() {
        for line in shell.history() {
            history += &row(&["history", &client.0.to_string(), line]);
        }
    }
    let with = |branches: &[Arc<BranchState>]| {
        let text = history.clone() + &String::from_iter(branches.iter().map(|it| of_branch(it)));
        Some(text).filter(|it| !it.is_empty() && it.len() <= BYTES_MAX)
    };
    let Some(rows) = with(player.run.branches())
        .or_else(|| with(&[player.run.keep_branch()]))
        .or_else(|| with(&[]))
    else {
        return String::new();
    };
    let (current, mut open) = (player.current_console(), player.open_consoles());
    open.retain(|it| *it != current);
    open.push(current);
    let open = open.iter().map(|it| row(&["open", &it.0.to_string()]));
    format!("\n{}{rows}", String::from_iter(open))
}

fn row(fields: &[&str]) -> String {
    let encoded = |it: &&str| utf8_percent_encode(it, ENCODED).to_string();
    Vec::from_iter(fields.iter().map(encoded)).join("\t") + "\n"
}

fn of_branch(branch: &BranchState) -> String {
    let mut rows = String::new();
    for (at, (client, event)) in branch.index.clients.up_to(branch.timeline.len()) {
        let (key, rest) = match event {
            ClientEvent::Typed(line) => ("typed", fields_of(line)),
            ClientEvent::Continued(_) => ("continued", Vec::new()),
            ClientEvent::Local(line) => ("local", fields_of(line)),
            ClientEvent::Advised(text) => ("advised", vec![&*text.en, &*text.zh]),
            _ => continue,
        };
        let (at, client) = (at.to_string(), client.0.to_string());
        rows += &row(&[vec![key, &at, &client], rest].concat());
    }
    match rows.is_empty() {
        true => rows,
        false => row(&["branch", &branch.name]) + &rows,
    }
}

fn fields_of(line: &TypedLine) -> Vec<&str> {
    let command = line.task.as_ref().map_or("", |_| &*line.command);
    let watches = if line.prints_watches { "on" } else { "off" };
    let mut fields = vec![&*line.prompt, &*line.text, command, watches];
    for it in &line.output {
        let kind = KINDS.iter().find(|(kind, _)| *kind == it.kind);
        fields.extend([
            kind.map_or("printed", |(_, word)| *word),
            &*it.text.en,
            if it.text.zh == it.text.en {
                ""
            } else {
                &*it.text.zh
            },
            it.instead.as_deref().unwrap_or_default(),
        ]);
    }
    fields
}

fn line_of(fields: &[String]) -> Option<Arc<TypedLine>> {
    let [prompt, text, command, watches, output @ ..] = fields else {
        return None;
    };
    let printed = |[kind, en, zh, instead]: &[String; 4]| {
        let (kind, _) = KINDS.iter().find(|(_, word)| word == kind)?;
        let text = Text::new(en, if zh.is_empty() { en } else { zh });
        Some(ConsoleLine {
            instead: Some(instead.clone()).filter(|it| !it.is_empty()),
            ..ConsoleLine::new(*kind, text)
        })
    };
    let (output, _) = output.as_chunks();
    Some(Arc::new(TypedLine {
        prompt: prompt.clone(),
        text: text.clone(),
        command: command.clone(),
        output: output.iter().map(printed).collect::<Option<_>>()?,
        task: zkcli::task_of(command),
        prints_watches: watches == "on",
    }))
}

impl SavedConsoles {
    /// A row that cannot be read is left out, because the run is whole without it.
    pub(crate) fn read<'a>(rows: impl Iterator<Item = &'a str>) -> Self {
        let mut saved = Self::default();
        for row in rows {
            saved.read_row(row);
        }
        saved
    }

    fn read_row(&mut self, row: &str) -> Option<()> {
        let fields: Vec<String> = row
            .split('\t')
            .map(percent_decoded)
            .collect::<Option<_>>()?;
        let client = |text: &String| text.parse().ok().map(ClientId);
        let (key, fields) = fields.split_first()?;
        match (key.as_str(), fields) {
            // Entering the line again also restores what `printwatches` has chosen.
            ("history", [id, line]) => {
                self.shells
                    .entry(client(id)?)
                    .or_default()
                    .enter(line, true);
            }
            ("open", [id]) => self.open.push(client(id)?),
            ("branch", [name]) => self.branches.push((name.clone(), Vec::new())),
            (key, [at, id, rest @ ..]) => {
                let ((_, events), id) = (self.branches.last_mut()?, client(id)?);
                let event = match (key, rest) {
                    ("typed", _) => ClientEvent::Typed(line_of(rest)?),
                    ("local", _) => ClientEvent::Local(line_of(rest)?),
                    ("advised", [en, zh]) => ClientEvent::Advised(Arc::new(Text::new(en, zh))),
                    ("continued", []) => events.iter().rev().find_map(|it| match it {
                        (_, own, ClientEvent::Typed(line)) if *own == id => {
                            Some(ClientEvent::Continued(Arc::clone(line)))
                        }
                        _ => None,
                    })?,
                    _ => return None,
                };
                events.push((at.parse().ok()?, id, event));
            }
            _ => {}
        }
        Some(())
    }

    /// Puts the lines back among the requests and replies of a branch whose script has run again.
    pub(crate) fn add_to(&self, branch: &mut BranchState) {
        let own = self.branches.iter().filter(|(it, _)| *it == branch.name);
        for (at, client, event) in own.flat_map(|(_, events)| events) {
            let is_cause = matches!(event, ClientEvent::Typed(_) | ClientEvent::Continued(_));
            if (u64::from(is_cause)..=branch.timeline.len()).contains(at) {
                branch.index.clients.insert(*at, *client, event.clone());
            }
        }
    }
}
