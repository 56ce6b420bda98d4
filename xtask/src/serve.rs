//! `cargo xtask serve`: the page on this machine, rebuilt when a file changes.

use std::env;
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use xshell::Shell;

use crate::tools::Toolbox;
use crate::{places, shell};

/// The port in `Trunk.toml`. It comes first, because what a browser stores belongs to one port.
const USUAL_PORT: u16 = 8080;

/// Installs missing tools, then hands over to `trunk serve`.
pub(crate) fn run(
    sh: &Shell,
    port: Option<&str>,
    open: bool,
    release: bool,
    trunk_args: &[String],
) -> Result<()> {
    let named = port
        .map(str::to_owned)
        .or(env::var("TRUNK_SERVE_PORT").ok());
    let chosen = choose_port(named.as_deref(), USUAL_PORT)?;
    let tools = Toolbox::for_page(sh)?;
    let mut trunk = Command::from(tools.trunk(sh, &["serve"])?);
    trunk.arg(format!("--port={chosen}"));
    trunk.args(release.then_some("--release")).args(trunk_args);
    if named.is_none() && chosen != USUAL_PORT {
        println!(
            "-- port {USUAL_PORT} is in use, perhaps by ZooKeeper's AdminServer, so this takes \
             {chosen}; a browser keeps drafts and progress for each port apart"
        );
    }
    if open && has_a_screen() {
        trunk.arg("--open");
    } else {
        println!("-- open http://127.0.0.1:{chosen}/ when the build below is done");
    }
    shell::hand_over(&mut trunk)
}

/// Trunk would find a port taken only after its build, which may have lasted minutes.
fn choose_port(named: Option<&str>, usual: u16) -> Result<u16> {
    let Some(named) = named else {
        let free = (usual..=usual.saturating_add(100)).find(|port| is_free(*port));
        return free
            .with_context(|| format!("no port from {usual} on is free; name one with --port"));
    };
    let port = (named.parse().ok()).with_context(|| format!("`{named}` is not a port"))?;
    ensure!(
        is_free(port),
        "port {port} is in use; name another, or none"
    );
    Ok(port)
}

/// Windows and macOS let a program listen on the loopback address while another one listens on all
/// addresses, so binding alone would miss that one.
fn is_free(port: u16) -> bool {
    let address = SocketAddr::from((Ipv4Addr::LOCALHOST, port));
    let can_listen = TcpListener::bind(address).is_ok();
    can_listen && TcpStream::connect_timeout(&address, Duration::from_millis(200)).is_err()
}

/// Whether a browser can be opened. On Linux that needs a display.
fn has_a_screen() -> bool {
    if places::ci() {
        return false;
    }
    let set = |name: &str| env::var_os(name).is_some_and(|value| !value.is_empty());
    cfg!(not(target_os = "linux"))
        || set("DISPLAY")
        || set("WAYLAND_DISPLAY")
        || set("WSL_DISTRO_NAME")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_taken_port_is_passed_over_unless_it_was_named() -> Result<()> {
        let other_program = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
        let taken = other_program.local_addr()?.port();
        assert!(choose_port(None, taken)? > taken);
        let refusal = choose_port(Some(&taken.to_string()), USUAL_PORT);
        assert!(refusal.is_err_and(|why| why.to_string().contains("in use")));
        let config = crate::files::read(&places::root().join("Trunk.toml"))?;
        assert!(config.contains(&format!("port = {USUAL_PORT}")));
        Ok(())
    }
}
