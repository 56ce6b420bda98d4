//! `cargo xtask binary`: builds the command line, plays a lesson with it, and packs it into `target/binaries/`.
//!
//! The archive also holds the page from `dist/`, in the folder `page/` beside the program, where `zablab live` looks for it.

use std::env::consts::{ARCH, EXE_SUFFIX, OS};
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context, Result, bail, ensure};
use serde_json::Value;
use xshell::{Shell, cmd};

use super::{VERSION, archive, dist};
use crate::{files, notices, page, places, shell};

const README: &str = "\
To begin, open page/manual/index.html in a browser, and choose one of the four guides.
请先用浏览器打开 page/manual/index.zh-CN.html，从四篇指南中选一篇开始。
";

/// `cargo xtask binary [PROGRAM | --arch ARCH]`. If PROGRAM names an existing binary, it is tested
/// and packed without being built. Another architecture needs a system that can run it, as a Mac
/// with Rosetta runs `x86_64`.
pub(crate) fn run(sh: &Shell, program: Option<PathBuf>, arch: Option<&str>) -> Result<()> {
    page::expect_in(&places::dist())?;
    let arch = arch.unwrap_or(ARCH);
    let program = program.map_or_else(|| build_for(sh, arch), Ok)?;
    let target = places::root().join("target");
    let (staging, name) = (
        target.join("binary"),
        format!("zablab-{VERSION}-{OS}-{arch}"),
    );
    let folder = staging.join(&name);
    files::clear(&staging)?;
    stage(&program, &places::dist(), &folder)?;
    try_out(&folder)?;
    let out = target.join("binaries");
    files::clear(&out)?;
    let file = pack(&staging, &name, &out, cfg!(windows))?;
    println!("{}", file.display());
    Ok(())
}

/// The target and its compiler flags. The C library is linked statically where the system allows it, so that the
/// program runs on old Linux servers, and on Windows without the Visual C++ runtime.
fn target_for(os: &str, arch: &str) -> Result<(String, &'static str)> {
    match os {
        "linux" => Ok((format!("{arch}-unknown-linux-musl"), "")),
        "macos" => Ok((format!("{arch}-apple-darwin"), "")),
        "windows" => Ok((
            format!("{arch}-pc-windows-msvc"),
            "-Ctarget-feature=+crt-static",
        )),
        _ => bail!("no archive is made for {os}; use `cargo install --path core`"),
    }
}

pub(crate) fn build(sh: &Shell) -> Result<PathBuf> {
    build_for(sh, ARCH)
}

fn build_for(sh: &Shell, arch: &str) -> Result<PathBuf> {
    let (target, flags) = target_for(OS, arch)?;
    cmd!(sh, "rustup target add {target}").run()?;
    let out = places::root().join("target");
    shell::cargo(sh, "build --release --package=zablab-core --bin=zablab")
        .env("CARGO_PROFILE_RELEASE_LTO", "true")
        .args(["--target", &target])
        .env("CARGO_TARGET_DIR", &out)
        .env("RUSTFLAGS", flags)
        .run()?;
    Ok(out.join(format!("{target}/release/zablab{EXE_SUFFIX}")))
}

fn stage(program: &Path, page: &Path, folder: &Path) -> Result<()> {
    files::copy(program, &folder.join(format!("zablab{EXE_SUFFIX}")))?;
    for (from, to) in [
        ("LICENSE", "LICENSE"),
        ("static/examples/two-disks.md", "two-disks.md"),
    ] {
        files::copy(&places::root().join(from), &folder.join(to))?;
    }
    files::copy(&page.join(notices::FILE), &folder.join(notices::FILE))?;
    files::write(&folder.join("README.txt"), README)?;
    dist::copy_page(page, &folder.join("page"))
}

/// Runs a smoke test of the built binary. The test suite runs only on Linux, so this is the only check of the binaries for
/// other systems before a release.
fn try_out(folder: &Path) -> Result<()> {
    let sh = Shell::new()?;
    sh.change_dir(folder);
    let zablab = folder.join(format!("zablab{EXE_SUFFIX}"));
    let version = cmd!(sh, "{zablab} --version").read().unwrap_or_default();
    if version != format!("zablab {VERSION}") {
        bail!("the program answers `{version}` to --version, not `zablab {VERSION}`");
    }
    cmd!(sh, "{zablab} run two-disks.md").run()?;
    // This plays the bundled lessons, which are compiled into the program.
    cmd!(sh, "{zablab} lesson check").run()?;
    try_live(&zablab)
}

/// Checks that `zablab live` starts, and finds the page beside it.
fn try_live(zablab: &Path) -> Result<()> {
    let mut live = Command::new(zablab)
        .args(["live", "--port", "0", "--json"])
        .stdin(Stdio::null())
        .stdout(Stdio::piped())
        .spawn()?;
    let line = live
        .stdout
        .take()
        .and_then(|it| BufReader::new(it).lines().next());
    live.kill()?;
    live.wait()?;
    let ready: Value = serde_json::from_str(&line.context("`zablab live` does not start")??)?;
    ensure!(
        ready["page"].is_string(),
        "`zablab live` does not find its page: {ready}"
    );
    Ok(())
}

fn pack(staging: &Path, name: &str, out: &Path, as_zip: bool) -> Result<PathBuf> {
    let file = out.join(format!("{name}.{}", if as_zip { "zip" } else { "tar.gz" }));
    match as_zip {
        true => archive::zip(staging, name, &file)?,
        false => archive::tar(staging, name, &file)?,
    }
    Ok(file)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::files::folder_with;

    #[test]
    fn both_kinds_of_archive_hold_the_program_its_manual_a_lesson_and_the_page() {
        let home = folder_with(&[
            ("built", "program"),
            ("dist/THIRD-PARTY.txt", ""),
            ("dist/index.html", ""),
            ("dist/site.zip", ""),
        ]);
        let home = home.path();
        stage(&home.join("built"), &home.join("dist"), &home.join("z"))
            .expect("the files are there");
        let program = format!("zablab{EXE_SUFFIX}");
        let expected = [
            "LICENSE",
            "README.txt",
            "THIRD-PARTY.txt",
            "page/LICENSE",
            "page/THIRD-PARTY.txt",
            "page/index.html",
            "two-disks.md",
            &program,
        ]
        .map(|it| format!("z/{it}"));

        let zip = archive::unzipped(&pack(home, "z", home, true).expect("it can be packed"));
        assert!(zip.iter().map(|(name, _)| name).eq(&expected));
        assert_eq!(zip[7].1, "program");

        let tar = pack(home, "z", home, false).expect("it can be packed");
        let sh = Shell::new().expect("a shell");
        let listed = cmd!(sh, "tar -tzf {tar}").read().expect("it is a tar");
        assert!(expected.iter().all(|it| listed.contains(it)), "{listed}");
    }

    #[test]
    fn a_file_that_is_not_this_version_of_the_program_is_refused() {
        let folder = folder_with(&[(&format!("zablab{EXE_SUFFIX}"), "")]);
        assert!(try_out(folder.path()).is_err_and(|why| why.to_string().contains(VERSION)));
    }
}
