//! `zablab live`: puts real sockets and the real clock in front of a simulated ensemble.

mod clock;
mod connection;
mod event_loop;
mod line;
mod page;
mod port;
mod probe;
mod save;
mod sockets;
mod terminal;
mod unattended;

use std::collections::BTreeMap;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use serde::Serialize;
use tokio::runtime::{Builder, Runtime};
use tokio::sync::mpsc;
use zablab_core::live::{Limits, Live, default_set_up};
use zablab_core::protocol::Profile;
use zablab_core::scenario::runner::under_profile;
use zablab_core::scenario::{Action, Images, Program};
use zablab_core::world::vault::VaultOrder;
use zablab_core::world::{Command, Config};

use self::event_loop::EventLoop;
use self::page::PageServer;
use self::save::SaveFile;
use self::sockets::Sockets;
use self::terminal::Terminal;
pub use self::unattended::serve_while;
use crate::args::LiveOptions;
use crate::boot;
use crate::output::{self, CliError, LoadedScript};

const NO_PAGE: &str =
    "none; use a release archive, `cargo xtask live` in a checkout, or --page DIR";

/// The first line of `--json`.
#[derive(Serialize)]
struct Addresses {
    connect: String,
    page: Option<String>,
    servers: BTreeMap<u8, String>,
}

/// Serves until Ctrl-C. Breaking the ensemble is the purpose, so a broken guarantee is no failure.
pub fn run(options: &LiveOptions) -> Result<bool, CliError> {
    let page_dir = page::find(options.page.as_deref())?;
    let live = SetUp::read(options.script.as_deref())?.start()?;
    let runtime = runtime()?;
    let served = runtime.block_on(serve(live, page_dir.as_deref(), options));
    runtime.shutdown_background();
    served.map(|()| true)
}

pub fn runtime() -> Result<Runtime, CliError> {
    let runtime = Builder::new_current_thread().enable_all().build();
    runtime.map_err(cannot_start)
}

/// A set-up that has been read once, and can start any number of ensembles.
pub struct SetUp {
    path: PathBuf,
    program: Program,
    images: Images,
    names_delays: bool,
}

impl SetUp {
    pub fn read(script: Option<&Path>) -> Result<Self, CliError> {
        let Some(path) = script else {
            return Ok(Self {
                path: PathBuf::new(),
                program: default_set_up(Config::default().clock_ms),
                images: Images::new(),
                names_delays: true,
            });
        };
        let LoadedScript {
            program,
            names_delays,
            ..
        } = output::read_script(path)?;
        Ok(Self {
            path: path.to_owned(),
            names_delays,
            images: boot::images_of(path, &program)?,
            program,
        })
    }

    pub fn under(mut self, profile: Option<Profile>) -> Self {
        if let Some(profile) = profile {
            let config = under_profile(&self.program.config(), profile);
            self.program = self.program.with_config(Arc::new(config));
        }
        self
    }

    pub fn start(&self) -> Result<Live, CliError> {
        let now_ms = jiff::Timestamp::now().as_millisecond();
        let program = with_real_clock(self.program.clone(), now_ms);
        let mut live = Live::start(program, self.images.clone(), Limits::default())
            .map_err(|error| output::bad_script(&self.path, &error))?;
        if !self.names_delays {
            live.shorten_delays();
        }
        Ok(live)
    }
}

/// Session ids come from the clock. With the fixed one of scripts, a client left over from an earlier run on the same port would
/// take over a new client's session. A `restore` may name an instant of the script's clock, which then has to stay.
fn with_real_clock(program: Program, clock_ms: i64) -> Program {
    let is_restore = |command: &Command| matches!(command, Command::Vault(VaultOrder::Restore(_)));
    let restores = program
        .actions()
        .any(|it| matches!(it, Action::Perform(command) if is_restore(command)));
    let mut config = program.config();
    if restores || config.clock_ms != Config::default().clock_ms {
        return program;
    }
    Arc::make_mut(&mut config).clock_ms = clock_ms;
    program.with_config(config)
}

async fn serve(
    mut live: Live,
    page_dir: Option<&Path>,
    options: &LiveOptions,
) -> Result<(), CliError> {
    let stop = stop_signal().map_err(cannot_start)?;
    let terminal = Terminal::new(options.json);
    let (to_ensemble, lines) = mpsc::channel(1);
    let sockets = Sockets::bind(options.port, &live, terminal.clone())?;
    let page = page_dir.map(|dir| PageServer::start(dir, options.page_port, to_ensemble.clone()));
    let page = page.transpose()?;
    let addresses = Addresses::of(&live, &sockets, page.as_deref());
    live.announce(&addresses.connect);
    let beginning = live.take_recorded();
    if let Some(page) = &page {
        page.append(&beginning);
    }
    // This is the last step that can fail, so a failed start leaves an existing file alone.
    let create = |path| SaveFile::begin(path, options.script.as_slice(), &beginning);
    let save = options.save.as_deref().map(create).transpose()?;

    if options.json {
        // With fixed ports, clients need no standard output.
        let _ = output::print_json(&addresses);
    }
    terminal.notify(greeting(&addresses, options));
    terminal.read_lines(to_ensemble);
    let mut event_loop = EventLoop {
        live,
        sockets,
        terminal,
        page,
        save,
        keeps_recording: false,
    };
    event_loop.run(lines, stop).await;

    drop(event_loop.sockets);
    if let Some(warning) = event_loop.live.unstruck_warning() {
        event_loop.terminal.warn(warning);
    }
    let saved = event_loop.save.map_or(Ok(()), SaveFile::finish);
    if let (Ok(()), Some(path)) = (&saved, &options.save) {
        let path = path.display();
        event_loop.terminal.notify(format!(
            "\nSaved {path}. Replay it with `zablab run`, or drop it on the page."
        ));
    }
    event_loop.terminal.flush().await;
    if let Some(page) = event_loop.page {
        page.finish().await;
    }
    saved
}

impl Addresses {
    fn of(live: &Live, sockets: &Sockets, page: Option<&PageServer>) -> Self {
        let in_use = sockets
            .addresses()
            .filter(|(id, _)| !live.world().host(*id).is_spare);
        let connect: Vec<String> = in_use.map(|(_, it)| it.to_string()).collect();
        Self {
            connect: connect.join(","),
            page: page.map(PageServer::url),
            servers: sockets
                .addresses()
                .map(|(id, it)| (id.0, it.to_string()))
                .collect(),
        }
    }
}

fn greeting(addresses: &Addresses, options: &LiveOptions) -> String {
    let (connect, page) = (
        &addresses.connect,
        addresses.page.as_deref().unwrap_or(NO_PAGE),
    );
    let mut text = format!(
        "A simulated ZooKeeper ensemble, for learning and testing. Its servers keep nothing on disk.\n\n  \
         connect  {connect}\n  page     {page}\n"
    );
    for (id, address) in &addresses.servers {
        if !connect.split(',').any(|it| it == address) {
            text += &format!("  spare    {address} for S{id}\n");
        }
    }
    if let Some(path) = &options.save {
        let path = path.display();
        text += &format!(
            "  saving   {path}, which will contain the data and credentials that clients send\n"
        );
    }
    if !options.json {
        text += &format!("\n{}", terminal::USAGE);
    }
    text
}

fn cannot_start(error: io::Error) -> CliError {
    CliError::Input(format!("the ensemble cannot start: {error}"))
}

/// The handlers are installed at once, so a signal that follows the first line of output still ends the run file.
#[cfg(unix)]
fn stop_signal() -> io::Result<impl Future<Output = ()>> {
    use tokio::signal::unix::{SignalKind, signal};

    let mut interrupt = signal(SignalKind::interrupt())?;
    let mut terminate = signal(SignalKind::terminate())?;
    Ok(async move {
        tokio::select! {
            _ = interrupt.recv() => {}
            _ = terminate.recv() => {}
        }
    })
}

#[cfg(windows)]
pub fn stop_signal() -> io::Result<impl Future<Output = ()>> {
    use tokio::signal::windows::{ctrl_break, ctrl_c, ctrl_close};

    let (mut interrupt, mut break_key, mut close) = (ctrl_c()?, ctrl_break()?, ctrl_close()?);
    Ok(async move {
        tokio::select! {
            _ = interrupt.recv() => {}
            _ = break_key.recv() => {}
            _ = close.recv() => {}
        }
    })
}
