//! What a front end reads to show the consoles.

use zablab_store::base::ClientId;

use super::Lab;
use crate::features::console::{ClientConsole, Completed, ConsoleView, complete_at};
use crate::playing::player::ConsolesWanted;

impl Lab {
    /// The console of the selected client, or of the first client if none is selected.
    pub fn console(&self) -> ConsoleView {
        self.selected_console()
            .map(|it| it.view)
            .unwrap_or_default()
    }

    /// A counter that changes whenever the content of a console changes.
    pub fn console_version(&self) -> u64 {
        self.version()
    }

    /// Completes a line of the console, with the paths in the tree of the client's server.
    pub fn complete(&self, before: &str) -> Completed {
        self.complete_at(self.console().client.unwrap_or(ClientId(0)), before)
    }
}

impl Lab {
    pub fn selected_console(&self) -> Option<ClientConsole> {
        self.consoles.selected(&self.player)
    }

    /// The consoles below the stage, in the order of their clients.
    pub fn consoles(&self) -> Vec<ClientConsole> {
        self.consoles.row(&self.player)
    }

    pub fn complete_at(&self, client: ClientId, before: &str) -> Completed {
        complete_at(&self.player, client, before)
    }

    pub fn shows_consoles(&self) -> bool {
        self.player.shows_consoles()
    }

    /// Whether the reader or the address has turned the consoles on here. `None` if the lesson decides.
    pub fn wants_consoles(&self) -> Option<bool> {
        let is_wanted =
            self.player.consoles.wanted == ConsolesWanted::Everywhere || self.shows_consoles();
        self.player
            .lessons_consoles()
            .is_none()
            .then_some(is_wanted)
    }
}
