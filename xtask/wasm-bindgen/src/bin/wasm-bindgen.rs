//! The `wasm-bindgen` command, reduced to the arguments that trunk passes for our page.
//!
//! The official command shares a library with its test runner, which takes longer to build than all the rest.

use std::env;
use std::error::Error;
use std::process::ExitCode;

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
    bindgen.typescript(true).omit_default_module_path(false);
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
    let out_dir = out_dir.ok_or("--out-dir=FOLDER is missing")?;
    Ok(bindgen.input_path(input).generate(out_dir)?)
}
