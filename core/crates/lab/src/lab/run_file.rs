//! The part of [`Lab`]'s interface that concerns the run files of `zablab live`.

use super::Lab;
use crate::features::action::Action;
use crate::features::console::Consoles;
use crate::features::run_file::{RunFile, RunFileInput, RunFileView};
use std::mem;

impl Lab {
    /// Opens a saved run file of this name, or without a name that of a running ensemble. It stays open until another run is loaded.
    pub fn open_run_file(&mut self, name: Option<String>) {
        self.close_run_file();
        self.dispatch(Action::Pause);
        self.jobs.cancel();
        self.consoles = Consoles::default();
        self.run_file = Some(Box::new(RunFile::new(
            name,
            self.imports.images(&self.player.run),
            mem::take(&mut self.maps),
        )));
    }

    /// Returns to the run that was open before.
    pub fn close_run_file(&mut self) {
        if let Some(file) = self.run_file.take() {
            self.maps = file.close(&mut self.player);
        }
    }

    /// New text is only stored; [`Lab::work`] replays it.
    pub fn tell_run_file(&mut self, input: RunFileInput) {
        if let Some(file) = &mut self.run_file {
            file.take(&mut self.player, input);
        }
    }

    pub const fn has_run_file(&self) -> bool {
        self.run_file.is_some()
    }

    pub fn is_replaying_run_file(&self) -> bool {
        self.run_file.as_ref().is_some_and(|it| it.is_busy())
    }

    pub fn run_file(&self) -> Option<RunFileView> {
        Some(self.run_file.as_ref()?.view(&self.player))
    }

    /// The reader's faults since the last call, as script lines that the running ensemble must get in this order.
    pub fn take_live_lines(&mut self) -> Vec<String> {
        self.run_file
            .as_mut()
            .map(|it| it.take_unsent())
            .unwrap_or_default()
    }
}
