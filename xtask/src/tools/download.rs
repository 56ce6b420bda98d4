//! Downloads the release archive of a tool, verifies it and unpacks its programs.
//!
//! Linux, macOS and Windows all come with curl and tar. Libraries in their place would take longer
//! to compile than the download saves, and curl already knows the user's proxy and certificates.

use std::env::consts::{ARCH, OS};
use std::fs;
use std::path::Path;

use anyhow::{Context, Result, ensure};
use sha2::{Digest, Sha256};
use xshell::{Shell, cmd};

use super::catalogue::Tool;
use super::{program, run_silently};
use crate::files;

const TARGETS: [&str; 5] = [
    "x86_64-unknown-linux-musl",
    "aarch64-unknown-linux-musl",
    "x86_64-apple-darwin",
    "aarch64-apple-darwin",
    "x86_64-pc-windows-msvc",
];

/// A blocked or throttled host must cost seconds, because the source is still there to fall back
/// on.
const TIMEOUTS: &str = "--connect-timeout 5 --speed-limit 20000 --speed-time 5 --max-time 120";

pub(super) struct Archive {
    /// The path on the host, without an extension. `{version}` and `{target}` are filled in.
    pub(super) path: &'static str,
    /// The archives for other systems always end in `tar.gz`.
    pub(super) windows_extension: &'static str,
    pub(super) checksum: Checksum,
}

/// Where the expected SHA-256 of an archive comes from.
pub(super) enum Checksum {
    /// One for each of [`TARGETS`], in that order.
    Pinned([&'static str; TARGETS.len()]),
    /// A file beside the archive, whose name has this further extension.
    Published(&'static str),
}

impl Archive {
    /// Puts the programs of `tool` into `home/bin`. Nothing is unpacked unless the checksum
    /// matches.
    pub(super) fn install(&self, sh: &Shell, host: &str, tool: &Tool, home: &Path) -> Result<()> {
        let scratch = home.join("download");
        files::clear(&scratch)?;
        let installed = self.fetch_verified(sh, host, tool.version, &scratch.join("archive"));
        let installed = installed.and_then(|()| unpack(sh, &scratch, tool, &home.join("bin")));
        files::remove(&scratch)?;
        installed
    }

    fn fetch_verified(&self, sh: &Shell, host: &str, version: &str, file: &Path) -> Result<()> {
        let system = if OS == "macos" { "darwin" } else { OS };
        let is_ours = |name: &&str| name.starts_with(&format!("{ARCH}-")) && name.contains(system);
        let target = TARGETS.iter().position(is_ours);
        let target = target.with_context(|| format!("there is no archive for {OS} on {ARCH}"))?;
        let path = self.path.replace("{version}", version);
        let path = path.replace("{target}", TARGETS[target]);
        let extension = if cfg!(windows) {
            self.windows_extension
        } else {
            "tar.gz"
        };
        let url = format!("{}/{path}.{extension}", host.trim_suffix('/'));
        let expected = match self.checksum {
            Checksum::Pinned(sums) => sums[target].to_owned(),
            Checksum::Published(extension) => {
                let line = String::from_utf8(fetch(sh, &format!("{url}.{extension}"), file)?)?;
                line.split_whitespace()
                    .next()
                    .unwrap_or_default()
                    .to_owned()
            }
        };
        let actual = sha256(&fetch(sh, &url, file)?);
        ensure!(
            actual.eq_ignore_ascii_case(&expected),
            "{url} has the wrong checksum"
        );
        Ok(())
    }
}

fn fetch(sh: &Shell, url: &str, file: &Path) -> Result<Vec<u8>> {
    let curl = cmd!(
        sh,
        "curl --fail --silent --show-error --location --output {file} {url}"
    );
    run_silently(curl.args(TIMEOUTS.split(' ')))?;
    Ok(sh.read_binary_file(file)?)
}

pub(super) fn sha256(bytes: &[u8]) -> String {
    Sha256::digest(bytes)
        .iter()
        .map(|byte| format!("{byte:02x}"))
        .collect()
}

/// Unpacks `scratch/archive`, and moves the tool's programs to `bin` from wherever they are in it.
fn unpack(sh: &Shell, scratch: &Path, tool: &Tool, bin: &Path) -> Result<()> {
    let _inside = sh.push_dir(scratch);
    run_silently(cmd!(sh, "tar -xf archive"))?;
    let unpacked = files::below(scratch)?;
    sh.create_dir(bin)?;
    for name in tool.programs {
        let to = program(bin, name);
        let from = unpacked
            .iter()
            .find(|path| Path::new(path).file_name() == to.file_name());
        let from = from.with_context(|| format!("the archive has no {name}"))?;
        fs::rename(scratch.join(from), to)?;
    }
    Ok(())
}
