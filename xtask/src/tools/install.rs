//! Finds a tool, or installs it.
//!
//! The makers' release archive comes first. A machine that cannot reach it gets the tool from
//! conda-forge if the user has conda, and otherwise compiles it, which takes minutes.

use std::env;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use xshell::{Shell, cmd};

use super::catalogue::{Source, Tool};
use super::{Step, program, run_silently};
use crate::{files, places};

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
            None => self.install(tool, &say)?,
        };
        say(&format!("using {}", program.display()));
        Ok(program)
    }

    fn install(&self, tool: &Tool, say: &dyn Fn(&str)) -> Result<PathBuf> {
        let found = |()| {
            self.find(tool)
                .context("its program does not run on this machine")
        };
        let complain = |why: &anyhow::Error| say(&format!("not available that way ({why:#})"));
        say(&format!("downloading from {}", self.host));
        let downloaded = tool
            .archive
            .install(self.sh, &self.host, tool, &self.home(tool));
        if let Ok(program) = downloaded.and_then(found).inspect_err(complain) {
            return Ok(program);
        }
        let conda = ["micromamba", "mamba", "conda"]
            .iter()
            .find_map(|name| self.on_path(name));
        if let Some((conda, package)) = conda.zip(tool.conda) {
            say("installing from conda-forge");
            let installed = self.install_with_conda(tool, &conda, package);
            if let Ok(program) = installed.and_then(found).inspect_err(complain) {
                return Ok(program);
            }
        }
        say(match tool.source {
            Source::Registry(_) => "compiling it once, which can take ten minutes",
            Source::Wrapper(_) => "compiling it once, in about a minute",
        });
        self.compile(tool).and_then(found)
    }

    fn find(&self, tool: &Tool) -> Option<PathBuf> {
        let ours = INSTALLED.map(|folder| self.home(tool).join(folder));
        let mut folders = self.path.iter().chain(&ours);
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

    fn install_with_conda(&self, tool: &Tool, conda: &Path, package: &str) -> Result<()> {
        let prefix = self.home(tool).join("conda");
        // Conda refuses the folder that an interrupted installation left.
        files::remove(&prefix)?;
        let create = cmd!(
            self.sh,
            "{conda} create --yes --quiet --prefix {prefix} {package}"
        );
        run_silently(create.args(["--override-channels", "--channel", "conda-forge"]))
    }

    fn compile(&self, tool: &Tool) -> Result<()> {
        let cargo = self.on_path("cargo").unwrap_or_else(|| "cargo".into());
        let (name, home) = (tool.name(), self.home(tool));
        // Optimising would take longer than it saves, because these tools compute little.
        let profile = ["debug=0", "opt-level=0", "package.'*'.opt-level=0"];
        let install = cmd!(
            self.sh,
            "{cargo} install --root {home} --force --locked --quiet"
        )
        .arg("--profile=dev")
        .args(profile.map(|setting| format!("--config=profile.dev.{setting}")))
        // The tool must run on this machine, whatever target the user has configured.
        .env_remove("CARGO_BUILD_TARGET")
        .env_remove("CARGO_TARGET_DIR")
        .env("CARGO_FUTURE_INCOMPAT_REPORT_FREQUENCY", "never");
        let install = match tool.source {
            Source::Registry(args) => install.args([name, "--version", tool.version]).args(args),
            // The build is kept, because adding a program later reuses most of it.
            Source::Wrapper(args) => install
                .args(["--path", &format!("xtask/{name}"), "--target-dir"])
                .arg(self.cache.join("build").join(name))
                .args(args),
        };
        Ok(install.quiet().run()?)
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
}
