//! The `wasm-bindgen` command, reduced to the arguments that trunk passes for our page.
//!
//! The official command shares a library with its test runner, which takes longer to build than all the rest.
//!
//! Two environment variables control what trunk has no option for. `ZABLAB_REMOVE_NAMES` removes the wasm's name section,
//! which is a third of its size in a release. `ZABLAB_LINKED` names a file that receives a copy of the wasm as the linker
//! wrote it, which `wasm-split` reads.

use std::error::Error;
use std::process::ExitCode;
use std::{env, fs};

use wasm_bindgen_cli_support::Bindgen;

fn main() -> ExitCode {
    match run() {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn run() -> Result<(), Box<dyn Error>> {
    let mut bindgen = Bindgen::new();
    bindgen
        .typescript(true)
        .omit_default_module_path(false)
        .remove_name_section(env::var_os("ZABLAB_REMOVE_NAMES").is_some());
    let (mut input, mut out_dir) = (None, None);
    for arg in env::args().skip(1) {
        match arg.split_once('=').unwrap_or((&arg, "")) {
            ("--version", _) => {
                println!("wasm-bindgen {}", env!("CARGO_PKG_VERSION"));
                return Ok(());
            }
            ("--target", "web") => _ = bindgen.web(true)?,
            ("--out-name", name) => _ = bindgen.out_name(name),
            ("--out-dir", folder) => out_dir = Some(folder.to_owned()),
            ("--no-typescript", _) => _ = bindgen.typescript(false),
            _ if !arg.starts_with("--") => input = Some(arg),
            _ => return Err(format!("{arg} is not known here; add it in {}", file!()).into()),
        }
    }
    let input = input.ok_or("name a wasm file")?;
    if let Some(copy) = env::var_os("ZABLAB_LINKED") {
        fs::copy(&input, &copy).map_err(|error| format!("{}: {error}", copy.display()))?;
    }
    let out_dir = out_dir.ok_or("--out-dir=FOLDER is missing")?;
    Ok(bindgen.input_path(input).generate(out_dir)?)
}
