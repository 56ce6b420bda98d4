//! An ensemble that nobody watches or types to. It keeps its run file in memory.

use tokio::sync::mpsc;
use zablab_core::live::Live;

use super::event_loop::EventLoop;
use super::sockets::Sockets;
use super::terminal::Terminal;
use super::{Addresses, runtime};
use crate::output::CliError;

/// Serves until `user`, which gets the connect string, is done. [`Live::take_recorded`] then has
/// the whole run file.
pub fn serve_while<T>(
    mut live: Live,
    first_port: u16,
    user: impl AsyncFnOnce(&str) -> Result<T, CliError>,
) -> Result<(Live, T), CliError> {
    runtime()?.block_on(async {
        let terminal = Terminal::silent();
        let sockets = Sockets::bind(first_port, &live, terminal.clone())?;
        let connect = Addresses::of(&live, &sockets, None).connect;
        live.announce(&connect);
        let mut event_loop = EventLoop {
            live,
            sockets,
            terminal,
            page: None,
            save: None,
            keeps_recording: true,
        };
        let (_, no_lines) = mpsc::channel(1);
        let result = event_loop.run(no_lines, user(&connect)).await?;
        Ok((event_loop.live, result))
    })
}
