//! The `wasm-bindgen` command, as trunk calls it.
//!
//! `ZABLAB_BINDGEN_ARGS` holds more arguments, split at spaces: trunk cannot pass
//! `--remove-name-section`, and a release page without names is a third smaller.
//! `ZABLAB_LINKED` names a place for a copy of the wasm as the linker wrote it: `wasm-split` reads that.

use std::ffi::OsString;
use std::process::ExitCode;

fn main() -> ExitCode {
    let linked = std::env::args().find(|arg| arg.ends_with(".wasm"));
    if let (Some(from), Some(to)) = (linked, std::env::var_os("ZABLAB_LINKED"))
        && let Err(error) = std::fs::copy(from, &to)
    {
        eprintln!("error: {}: {error}", to.display());
        return ExitCode::FAILURE;
    }
    let more = std::env::var("ZABLAB_BINDGEN_ARGS").unwrap_or_default();
    let more = more.split_whitespace().map(OsString::from);
    match wasm_bindgen_cli::wasm_bindgen::run_cli_with_args(std::env::args_os().chain(more)) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error:?}");
            ExitCode::FAILURE
        }
    }
}
