//! `cargo xtask fuzz [parser...] [--seconds N]`: fuzzes the parsers.
//!
//! With a nightly compiler, libFuzzer chooses the inputs by coverage. Without one, the command says so and mutates
//! inputs at random. The corpus is kept in `target/fuzz/corpus`, and the next run continues from it.

use std::path::{Path, PathBuf};

use anyhow::{Result, bail};
use xshell::{Shell, cmd};

use crate::{places, shell};

/// Longest input, in bytes.
const LENGTH_MAX: &str = "-max_len=16384";
/// The coverage instrumentation that libFuzzer needs.
const COVERAGE: &str = "--cfg fuzzing -Cpasses=sancov-module -Cllvm-args=-sanitizer-coverage-level=4 \
    -Cllvm-args=-sanitizer-coverage-inline-8bit-counters -Cllvm-args=-sanitizer-coverage-pc-table \
    -Cllvm-args=-sanitizer-coverage-trace-compares -Ccodegen-units=1";

/// Fuzzes the wanted parsers, or all of them if none is named.
pub(crate) fn run(sh: &Shell, wanted: Vec<String>, seconds: u64) -> Result<()> {
    let plain = build_plain(sh)?;
    let listed = cmd!(sh, "{plain}").read()?;
    let listed: Vec<String> = listed.lines().map(str::to_owned).collect();
    if let Some(unknown) = wanted.iter().find(|name| !listed.contains(name)) {
        let listed = listed.join(" ");
        bail!("there is no parser `{unknown}`; parsers: {listed}");
    }
    let chosen = if wanted.is_empty() { listed } else { wanted };
    let guided = nightly(sh).then(|| build_guided(sh)).transpose()?;
    if guided.is_none() {
        println!(
            "NOT guided by coverage: there is no nightly compiler. \
             `rustup toolchain install nightly --profile minimal` brings one."
        );
    }
    for parser in chosen {
        match &guided {
            Some(program) => run_guided(sh, program, &plain, &parser, seconds)?,
            None => cmd!(sh, "{plain} {parser}")
                .arg(seconds.to_string())
                .run()?,
        }
    }
    Ok(())
}

fn build_plain(sh: &Shell) -> Result<PathBuf> {
    let build =
        "build --release --package=zablab-tests --no-default-features --features=tools --bin=fuzz";
    shell::cargo(sh, build).arg("--target-dir=target").run()?;
    Ok(places::root().join("target/release/fuzz"))
}

fn nightly(sh: &Shell) -> bool {
    let toolchains = cmd!(sh, "rustup toolchain list").read();
    toolchains.is_ok_and(|list| list.contains("nightly"))
}

fn build_guided(sh: &Shell) -> Result<PathBuf> {
    let target = cmd!(sh, "rustc --print host-tuple").read()?;
    let folder = places::root().join("target/fuzz");
    cmd!(
        sh,
        "rustup run nightly cargo build --release --target {target} --target-dir {folder}"
    )
    .arg("--manifest-path=xtask/fuzz/Cargo.toml")
    .env("RUSTFLAGS", COVERAGE)
    .env_remove("CARGO")
    .env_remove("RUSTUP_TOOLCHAIN")
    .run()?;
    Ok(folder.join(target).join("release/zablab-fuzz"))
}

fn run_guided(sh: &Shell, program: &Path, plain: &Path, parser: &str, seconds: u64) -> Result<()> {
    let corpus = places::root().join("target/fuzz/corpus").join(parser);
    cmd!(sh, "{plain} {parser} --seeds {corpus}").run()?;
    let found = sh.create_dir(corpus.with_extension("found"))?;
    cmd!(
        sh,
        "{program} {corpus} {LENGTH_MAX} -timeout=5 -print_final_stats=1 -artifact_prefix={found}/"
    )
    .arg(format!("-max_total_time={seconds}"))
    .env("ZABLAB_PARSER", parser)
    .run()?;
    Ok(())
}
