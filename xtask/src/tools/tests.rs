//! Installs a made-up tool, with shell scripts as package managers and a loopback server as host.
//!
//! Each way installs a program that prints where it came from after its version.

use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;
use std::path::Path;
use std::thread;

use anyhow::Result;
use tempfile::TempDir;
use xshell::{Shell, cmd};

use super::Step;
use super::catalogue::{Source, Tool};
use super::download::{Archive, Checksum, sha256};
use super::install::Installer;

const PUBLISHED: Checksum = Checksum::Published("sha256sum");

/// How the host answers a request for the archive.
#[derive(Clone, Copy, Debug)]
enum Host {
    Serves,
    Alters,
    HasNothing,
    Stalls,
}

struct Machine {
    sh: Shell,
    folder: TempDir,
    archive: Vec<u8>,
}

impl Machine {
    fn new() -> Result<Self> {
        let (sh, folder) = (Shell::new()?, tempfile::tempdir()?);
        sh.change_dir(folder.path());
        sh.set_var("no_proxy", "*");
        script(&sh, "demo-1.0/demo", "echo demo 1.0 archive")?;
        let archive = cmd!(sh, "tar -czf - demo-1.0").output()?.stdout;
        let machine = Self {
            sh,
            folder,
            archive,
        };
        machine.add_manager("cargo")?;
        Ok(machine)
    }

    fn add_manager(&self, name: &str) -> Result<()> {
        script(
            &self.sh,
            &format!("{name}/bin/demo"),
            &format!("echo demo 1.0 {name}"),
        )?;
        let install = format!(
            r#"while [ "$1" != --root ] && [ "$1" != --prefix ]; do shift || exit; done
               mkdir -p "$2" && cp -R {name}/bin "$2""#
        );
        script(&self.sh, &format!("path/{name}"), &install)
    }

    /// Provides the tool, and returns where it came from.
    fn origin(&self, host: Host, checksum: Checksum) -> Result<String> {
        let tool = Tool {
            programs: &["demo"],
            version: "1.0",
            is_compatible: |version| version == "1.0",
            archive: Archive {
                path: "v{version}/{target}",
                windows_extension: "zip",
                checksum,
            },
            conda: Some("demo"),
            source: Source::Registry(&[]),
        };
        let installer = Installer {
            sh: &self.sh,
            path: vec![self.folder.path().join("path")],
            cache: self.folder.path().join("cache/zablab"),
            host: serve(host, self.archive.clone())?,
        };
        let program = installer.provide(&tool, Step::ONLY)?;
        Ok(self.sh.cmd(program).read()?.replace("demo 1.0 ", ""))
    }
}

/// A child process writes the file. If this one did, a process that another test starts meanwhile
/// would inherit the open file, and Linux would refuse to run it.
fn script(sh: &Shell, path: &str, body: &str) -> Result<()> {
    sh.create_dir(Path::new(path).with_file_name(""))?;
    cmd!(sh, "tee {path}")
        .stdin(format!("#!/bin/sh\n{body}\n"))
        .read()?;
    Ok(cmd!(sh, "chmod +x {path}").quiet().run()?)
}

fn serve(host: Host, archive: Vec<u8>) -> Result<String> {
    let listener = TcpListener::bind("127.0.0.1:0")?;
    let address = format!("http://{}", listener.local_addr()?);
    thread::spawn(move || {
        let mut stalled = Vec::new();
        for mut stream in listener.incoming().flatten() {
            let lines = BufReader::new(&stream).lines().map_while(Result::ok);
            let head: String = lines.take_while(|line| !line.is_empty()).collect();
            let (status, body) = match host {
                _ if !head.starts_with("GET /v1.0/") => (404, Vec::new()),
                _ if head.contains(".tar.gz.sha256sum ") => (
                    200,
                    format!("{}  demo.tar.gz\n", sha256(&archive)).into_bytes(),
                ),
                Host::Serves => (200, archive.clone()),
                // tar accepts trailing zeros, so only the checksum can tell.
                Host::Alters => (200, [&archive[..], &[0]].concat()),
                Host::HasNothing => (404, Vec::new()),
                Host::Stalls => {
                    stalled.push(stream);
                    continue;
                }
            };
            let response = [format!("HTTP/1.0 {status} \r\n\r\n").into_bytes(), body].concat();
            stream.write_all(&response).expect("curl is waiting");
        }
    });
    Ok(address)
}

#[test]
fn the_own_program_is_preferred_to_the_archive_and_that_to_conda() -> Result<()> {
    let machine = Machine::new()?;
    for manager in ["conda", "mamba", "micromamba"] {
        machine.add_manager(manager)?;
        assert_eq!(machine.origin(Host::HasNothing, PUBLISHED)?, manager);
        machine.sh.remove_path("cache")?;
    }
    assert_eq!(machine.origin(Host::Serves, PUBLISHED)?, "archive");
    script(&machine.sh, "path/demo", "echo demo 1.0 own")?;
    assert_eq!(machine.origin(Host::Serves, PUBLISHED)?, "own");
    Ok(())
}

#[test]
fn an_old_program_and_a_failing_conda_are_passed_over_and_the_result_is_kept() -> Result<()> {
    for conda in ["exit 0", "exit 1"] {
        let machine = Machine::new()?;
        script(&machine.sh, "path/demo", "echo demo 0.9 own")?;
        script(&machine.sh, "path/conda", conda)?;
        assert_eq!(machine.origin(Host::HasNothing, PUBLISHED)?, "cargo");
        assert_eq!(machine.origin(Host::Serves, PUBLISHED)?, "cargo");
    }
    Ok(())
}

#[test]
#[ignore = "slow"]
fn the_source_is_compiled_if_the_download_fails() -> Result<()> {
    for host in [Host::Alters, Host::HasNothing, Host::Stalls] {
        assert_eq!(
            Machine::new()?.origin(host, PUBLISHED)?,
            "cargo",
            "{host:?}"
        );
    }
    Ok(())
}

#[test]
fn a_pinned_checksum_admits_only_its_own_archive() -> Result<()> {
    assert!(sha256(b"abc").starts_with("ba7816bf8f01cfea"));
    for (host, origin) in [(Host::Serves, "archive"), (Host::Alters, "cargo")] {
        let machine = Machine::new()?;
        let pinned = Checksum::Pinned([&*sha256(&machine.archive).leak(); 5]);
        assert_eq!(machine.origin(host, pinned)?, origin);
    }
    Ok(())
}
