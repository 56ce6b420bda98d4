//! What a front end shows of the consoles.

use zablab_script::console::complete;
use zablab_store::base::ClientId;
use zablab_view::tree;

use super::input::{Completed, completed};
use super::transcript::{Transcript, brief_prompt};
use super::{Consoles, line};
use crate::base::client_log::ConsoleLine;
use crate::playing::player::Player;

/// What a console shows.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ConsoleView {
    /// The client whose console this is, or `None` while there are no clients.
    pub client: Option<ClientId>,
    /// The prompt, such as `[zk: s1(CONNECTED) 3] `.
    pub prompt: String,
    /// The printed lines, oldest first.
    pub lines: Vec<ConsoleLine>,
    /// The lines that the user has entered, oldest first.
    pub history: Vec<String>,
    /// A command is running.
    pub busy: bool,
}

/// One client's console with its place among the others.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientConsole {
    pub id: ClientId,
    pub name: String,
    /// False until the first request has created the client.
    pub has_client: bool,
    pub view: ConsoleView,
    /// The lines that have been entered but have not begun.
    pub waiting: Vec<String>,
    /// The number of the first line since the newest command of any client.
    pub fresh_from: u64,
    /// The numbers of the lines that lead to a lesson, each with its id.
    pub lessons: Vec<(u64, &'static str)>,
    /// Whether it is one of the two that stand side by side.
    pub is_open: bool,
    /// Whether it is the one that is shown where only one fits.
    pub is_current: bool,
}

impl Consoles {
    /// The consoles below the stage. The list is empty where there are none.
    pub(crate) fn row(&self, player: &Player) -> Vec<ClientConsole> {
        if !player.shows_consoles() {
            return Vec::new();
        }
        let names = (0..).map(ClientId).zip(player.console_names());
        names
            .map(|(id, name)| self.console(player, id, name, true))
            .collect()
    }

    /// The console of the selected client, or of the first client if none is selected.
    pub(crate) fn selected(&self, player: &Player) -> Option<ClientConsole> {
        let chosen = player.consoles.chosen.and_then(|it| player.run.client(it));
        let client = chosen.or(player.run.client(ClientId(0)))?;
        Some(self.console(player, client.id, client.name.clone(), false))
    }

    fn console(
        &self,
        player: &Player,
        id: ClientId,
        name: String,
        is_brief: bool,
    ) -> ClientConsole {
        let transcript = Transcript::of(&player.run, id, &name, is_brief);
        let shell = self.shells.get(&id).cloned().unwrap_or_default();
        let running = self.running.as_ref().filter(|it| it.client == id);
        let queued = self
            .waiting
            .iter()
            .filter(|(it, _)| *it == id)
            .map(|(_, line)| line);
        let client = player.run.client(id).filter(|_| !is_brief);
        ClientConsole {
            view: ConsoleView {
                client: Some(id),
                prompt: client.map_or_else(|| brief_prompt(&name), |it| line::prompt(&shell, it)),
                lines: transcript.lines,
                history: shell
                    .history()
                    .iter()
                    .chain(queued.clone())
                    .cloned()
                    .collect(),
                busy: running.is_some(),
            },
            waiting: running
                .and_then(|it| it.unprinted(player))
                .into_iter()
                .chain(queued)
                .cloned()
                .collect(),
            has_client: player.run.client(id).is_some(),
            fresh_from: transcript.fresh_from,
            lessons: transcript.lessons,
            is_open: player.open_consoles().contains(&id),
            is_current: player.current_console() == id,
            id,
            name,
        }
    }
}

/// Completes `before`, the text before the cursor. Paths are looked up in the tree of the client's server.
pub(crate) fn complete_at(player: &Player, id: ClientId, before: &str) -> Completed {
    let children = |path: &str| {
        let world = player.run.world()?;
        let server = match player.run.client(id) {
            Some(client) => client.server?,
            None => line::nth_server(world, id.0.into()),
        };
        Some(tree::children(world, server, path))
    };
    completed(
        before,
        complete(before, before.len(), &|path| {
            children(path).unwrap_or_default()
        }),
    )
}
