//! Which consoles stand below the stage. The stage needs to know, because it draws each client above its console.

use zablab_script::scenario::ast::Fact;
use zablab_store::base::{ClientId, Order};

use super::Player;
use crate::base::client_log::ClientEvent;
use crate::base::commands::free_names;

/// How many consoles stand side by side.
const OPEN: usize = 2;

/// Where the consoles are shown, unless the lesson has decided that.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum ConsolesWanted {
    #[default]
    Nowhere,
    InSandboxes,
    Everywhere,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct ConsoleChoice {
    pub(crate) wanted: ConsolesWanted,
    pub(crate) chosen: Option<ClientId>,
    /// The consoles that the reader has used, the most recent first.
    recent: Vec<ClientId>,
}

impl ConsoleChoice {
    pub(crate) fn replace(&mut self, old: ClientId, new: ClientId) {
        self.recent.retain(|it| *it != old && *it != new);
        self.recent.insert(0, new);
        self.chosen = Some(new);
    }

    pub(crate) fn forget_clients(&mut self) {
        self.recent.clear();
        self.chosen = None;
    }
}

impl Player {
    pub(crate) fn shows_consoles(&self) -> bool {
        let is_wanted = || match self.consoles.wanted {
            ConsolesWanted::Nowhere => false,
            ConsolesWanted::InSandboxes => self.mode().is_sandbox(),
            // Only its author decides whether a task may be solved by typing.
            ConsolesWanted::Everywhere => !self.mode().is_task(),
        };
        self.mode().is_story() && self.lessons_consoles().unwrap_or_else(is_wanted)
    }

    pub(crate) fn lessons_consoles(&self) -> Option<bool> {
        self.run.lesson()?.consoles
    }

    /// The names of the consoles, by client id. A run with too few clients gets further consoles, whose clients are created by
    /// their first request.
    pub(crate) fn console_names(&self) -> Vec<String> {
        let Some(world) = self.run.world() else {
            return Vec::new();
        };
        let least = self.lessons_consoles().map_or(OPEN, |_| 1);
        let names = world.clients().iter().map(|it| it.name.clone());
        names
            .chain(free_names(world))
            .take(world.clients().len().max(least))
            .collect()
    }

    /// The most recently used consoles, in the order of their clients.
    pub(crate) fn open_consoles(&self) -> Vec<ClientId> {
        let (recent, count) = (&self.consoles.recent, self.console_names().len());
        let unused = (0..)
            .map(ClientId)
            .take(count)
            .filter(|it| !recent.contains(it));
        let used = recent
            .iter()
            .copied()
            .filter(|it| usize::from(it.0) < count);
        let mut open: Vec<_> = used.chain(unused).take(OPEN).collect();
        open.order();
        open
    }

    pub(crate) fn current_console(&self) -> ClientId {
        let active = || self.run.branch().index.clients.last_active(self.run.at());
        let exists = |it: &ClientId| usize::from(it.0) < self.console_names().len();
        self.consoles
            .chosen
            .filter(exists)
            .or_else(|| self.opening_console())
            .or_else(active)
            .filter(exists)
            .unwrap_or(ClientId(0))
    }

    /// The console in which a task begins, until a client has acted in the attempt.
    fn opening_console(&self) -> Option<ClientId> {
        let start = self.reader.task_start(&self.run)?;
        let log = &self.run.branch().index.clients;
        if log.last_input(self.run.at()) != log.last_input(start) {
            return None;
        }
        let names = self.console_names();
        let console = |name: &str| (0..).map(ClientId).zip(&names).find(|(_, it)| *it == name);
        let task = self.run.lesson()?.task()?;
        let in_solution = (task.solution.lines()).filter_map(|line| line.split_whitespace().next());
        // Homework has no solution, so its goals must tell.
        let claims = task.goals.iter().flat_map(|goal| &goal.claims);
        let in_goals = claims.filter_map(|claim| match &claim.fact {
            Fact::Request(request) if !claim.not => Some(&*request.client),
            _ => None,
        });
        let (id, _) = in_solution.chain(in_goals).find_map(console)?;
        Some(id)
    }

    pub(crate) fn choose_console(&mut self, id: ClientId) {
        if self.consoles.recent.is_empty() {
            self.consoles.recent = self.open_consoles();
        }
        self.consoles.replace(id, id);
    }

    /// Adds something that the reader has done in a console at the position that is shown.
    pub(crate) fn log(&mut self, client: ClientId, event: ClientEvent) {
        let at = self.run.at();
        self.run
            .branch_mut()
            .index
            .clients
            .insert(at, client, event);
    }
}
