//! `cargo xtask serve`: the page on this machine, rebuilt when a file changes.

use std::env;
use std::process::Command;

use anyhow::Result;
use xshell::Shell;

use crate::tools::Toolbox;
use crate::{places, shell};

/// Installs missing tools, then hands over to `trunk serve`.
///
/// The page opens in a browser, unless `--no-open` is given or the machine has no display. All other arguments go to trunk.
pub(crate) fn run(sh: &Shell, args: &[String]) -> Result<()> {
    let tools = Toolbox::for_page(sh)?;
    let mut trunk = Command::from(tools.trunk(sh, &["serve"])?);
    let wants_open = !args.iter().any(|arg| arg == "--no-open" || arg == "--open");
    trunk.args(args.iter().filter(|arg| *arg != "--no-open"));
    if wants_open && has_a_screen() {
        trunk.arg("--open");
    } else {
        let port = port(args).unwrap_or("8080");
        println!("-- open http://127.0.0.1:{port}/ when the build below is done");
    }
    shell::hand_over(&mut trunk)
}

fn port(args: &[String]) -> Option<&str> {
    let at = args.iter().position(|arg| arg == "--port" || arg == "-p");
    match at {
        Some(at) => args.get(at + 1).map(String::as_str),
        None => args.iter().find_map(|arg| arg.strip_prefix("--port=")),
    }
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
    use super::port;

    #[test]
    fn the_port_is_read_in_both_spellings() {
        let args = |text: &str| text.split(' ').map(str::to_owned).collect::<Vec<_>>();
        assert_eq!(port(&args("--release --port 9000")), Some("9000"));
        assert_eq!(port(&args("--port=9001")), Some("9001"));
        assert_eq!(port(&args("--release")), None);
    }
}
