//! Finds a tool, or installs it in the quickest way that works on this machine.
//!
//! Compiling takes minutes, so it comes last: after the user's own program, a package manager that
//! the user has installed, and the makers' release archive.

use std::env;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use xshell::{Cmd, Shell, cmd};

use super::catalogue::{Source, Tool};
use super::download::Archive;
use super::{Step, program, run_silently};
use crate::{files, places};

/// Where trunk keeps the tools that it downloaded, below the user's cache: on Linux, macOS and
/// Windows.
const TRUNK_CACHES: [&str; 3] = ["trunk", "dev.trunkrs.trunk", "trunkrs/trunk/cache"];
/// Where programs end up below a tool's folder. The last is conda's place on Windows.
const INSTALLED: [&str; 3] = ["bin", "conda/bin", "conda/Library/bin"];

pub(super) struct Installer<'a> {
    pub(super) sh: &'a Shell,
    /// The folders with the user's own tools and package managers.
    pub(super) path: Vec<PathBuf>,
    /// The project's folder in the user's cache.
    pub(super) cache: PathBuf,
    /// The address below which the release archives are.
    pub(super) host: String,
}

/// A way to get a tool without compiling it.
enum Prebuilt<'a> {
    Binstall(PathBuf),
    Conda(PathBuf),
    Download(&'a Archive),
}

impl<'a> Installer<'a> {
    pub(super) fn new(sh: &'a Shell) -> Self {
        let mirror = env::var("ZABLAB_TOOLS_MIRROR")
            .ok()
            .filter(|url| !url.is_empty());
        Self {
            sh,
            path: env::split_paths(&env::var_os("PATH").unwrap_or_default()).collect(),
            cache: places::cache(),
            host: mirror.unwrap_or_else(|| "https://github.com".to_owned()),
        }
    }

    /// Returns the path of the tool's first program.
    pub(super) fn provide(&self, tool: &Tool, step: Step) -> Result<PathBuf> {
        let say = |what: &str| step.say(&format!("{}: {what}", tool.name()));
        let program = match self.find(tool) {
            Some(program) => program,
            // The other ways have failed before, so Cargo only has to bring this build up to date.
            None if self.works(tool, &self.wrapper_target(tool).join("debug")) => {
                self.compile(tool)?
            }
            None => self.install(tool, &say)?,
        };
        say(&format!("using {}", program.display()));
        Ok(program)
    }

    fn install(&self, tool: &Tool, say: &dyn Fn(&str)) -> Result<PathBuf> {
        for way in self.prebuilt_ways(tool) {
            say(&match way {
                Prebuilt::Binstall(_) => "installing with cargo binstall".to_owned(),
                Prebuilt::Conda(_) => "installing from conda-forge".to_owned(),
                Prebuilt::Download(_) => format!("downloading from {}", self.host),
            });
            match self.install_prebuilt(tool, &way) {
                Ok(program) => return Ok(program),
                Err(why) => say(&format!("not available that way ({why:#})")),
            }
        }
        say(match tool.source {
            Source::Registry(_) => "compiling it once, which can take ten minutes",
            Source::Wrapper(_) => "compiling it once, in about a minute",
        });
        self.compile(tool)
    }

    fn find(&self, tool: &Tool) -> Option<PathBuf> {
        let versioned = format!("{}-{}", tool.name(), tool.version);
        let of_trunk = TRUNK_CACHES.map(|name| self.cache.with_file_name(name).join(&versioned));
        let ours = INSTALLED.map(|folder| self.home(tool).join(folder));
        let mut folders = self.path.iter().chain(&of_trunk).chain(&ours);
        let folder = folders.find(|folder| self.works(tool, folder))?;
        Some(program(folder, tool.name()))
    }

    /// Whether the folder has all programs of the tool, in a version that runs here and suits us.
    fn works(&self, tool: &Tool, folder: &Path) -> bool {
        let reports_compatible_version = || {
            let main = program(folder, tool.name());
            let line = cmd!(self.sh, "{main} --version").ignore_stderr().read();
            line.is_ok_and(|line| {
                line.split_whitespace()
                    .nth(1)
                    .is_some_and(tool.is_compatible)
            })
        };
        tool.programs
            .iter()
            .all(|name| program(folder, name).is_file())
            && reports_compatible_version()
    }

    fn prebuilt_ways<'t>(&self, tool: &'t Tool) -> impl Iterator<Item = Prebuilt<'t>> {
        let conda = ["micromamba", "mamba", "conda"]
            .into_iter()
            .find_map(|name| self.on_path(name));
        let ways = [
            self.on_path("cargo-binstall").map(Prebuilt::Binstall),
            conda.map(Prebuilt::Conda),
            tool.archive.as_ref().map(Prebuilt::Download),
        ];
        ways.into_iter().flatten()
    }

    fn install_prebuilt(&self, tool: &Tool, way: &Prebuilt) -> Result<PathBuf> {
        let Tool {
            package, version, ..
        } = *tool;
        let (sh, home) = (self.sh, self.home(tool));
        match way {
            // Of binstall's other strategies, one compiles more slowly than our own build, and the
            // other takes binaries from a third party.
            Prebuilt::Binstall(binstall) => run_silently(
                cmd!(sh, "{binstall} --root {home} {package}@{version}")
                    .args(["--no-confirm", "--force", "--strategies", "crate-meta-data"])
                    .env_remove("CARGO_BUILD_TARGET"),
            ),
            Prebuilt::Conda(conda) => {
                let prefix = home.join("conda");
                // Conda refuses the folder that an interrupted installation left.
                files::remove(&prefix)?;
                let create = cmd!(sh, "{conda} create --prefix {prefix} {package}=={version}");
                let channel = ["--override-channels", "--channel", "conda-forge"];
                run_silently(create.args(["--yes", "--quiet"]).args(channel))
            }
            Prebuilt::Download(archive) => archive.install(sh, &self.host, tool, &home),
        }?;
        self.find(tool)
            .context("its program does not run on this machine")
    }

    fn compile(&self, tool: &Tool) -> Result<PathBuf> {
        let (build, folder) = match tool.source {
            Source::Registry(args) => {
                // Optimising would take longer than it saves, because these tools compute little.
                let profile = ["debug=0", "opt-level=0", "package.'*'.opt-level=0"];
                let install = (self
                    .cargo()
                    .args(["install", "--root"])
                    .arg(self.home(tool)))
                .args([
                    tool.package,
                    "--version",
                    tool.version,
                    "--force",
                    "--profile=dev",
                ])
                .args(profile.map(|setting| format!("--config=profile.dev.{setting}")));
                (install.args(args), self.home(tool).join("bin"))
            }
            Source::Wrapper(args) => {
                let target = self.wrapper_target(tool);
                let build = (self.cargo().args(["build", "--target-dir"]).arg(&target))
                    .arg(format!("--manifest-path=xtask/{}/Cargo.toml", tool.name()));
                (build.args(args), target.join("debug"))
            }
        };
        build.args(["--locked", "--quiet"]).quiet().run()?;
        Ok(program(&folder, tool.name()))
    }

    /// A Cargo command that builds for this machine, whatever target the user has configured.
    fn cargo(&self) -> Cmd<'a> {
        self.sh
            .cmd(self.on_path("cargo").unwrap_or_else(|| "cargo".into()))
            .env_remove("CARGO_BUILD_TARGET")
            .env_remove("CARGO_TARGET_DIR")
            .env("CARGO_FUTURE_INCOMPAT_REPORT_FREQUENCY", "never")
    }

    fn on_path(&self, name: &str) -> Option<PathBuf> {
        self.path
            .iter()
            .map(|folder| program(folder, name))
            .find(|file| file.is_file())
    }

    fn home(&self, tool: &Tool) -> PathBuf {
        self.cache
            .join(format!("tools/{}-{}", tool.name(), tool.version))
    }

    fn wrapper_target(&self, tool: &Tool) -> PathBuf {
        self.cache.join("build").join(tool.name())
    }
}
