//! Tests the installation without a checkout, outside of this repository, as users do it.
//!
//! ```text
//!   cargo install --git URL zablab-core    the command line `zablab`
//!   npm install ./zablab-VERSION.tgz       the page, in node_modules/zablab/
//! ```

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::packages::{apt_get, root_on_debian};
use crate::publish::dist;
use crate::test::Stop;
use crate::{files, places, shell};

/// Folders of the repository that hold no source.
const BUILT: [&str; 4] = [".git", "dist", "node_modules", "target"];

/// An empty folder outside of the repository.
fn place(name: &str) -> Result<PathBuf, Stop> {
    let place = places::cache().join("outside").join(name);
    files::clear(&place)?;
    Ok(place)
}

/// The path of `git`. If it is missing and this runs as root on Debian, it is installed first.
pub(crate) fn git() -> Result<PathBuf, Stop> {
    if places::on_path("git").is_none() && root_on_debian() {
        apt_get(&["git"])?;
    }
    places::on_path("git").ok_or_else(|| Stop::Missing("git, to install from a repository".into()))
}

/// Copies the working tree into a new git repository, installs the command line from it, and runs a script with it.
pub(crate) fn command_line(git: &Path) -> Result<(), Stop> {
    let (source, home) = (place("repository")?, place("home")?);
    let all = fs::read_dir(places::root()).map_err(|error| error.to_string())?;
    for entry in all.flatten() {
        let name = entry.file_name();
        if !BUILT.iter().any(|built| name == *built) {
            files::copy(&entry.path(), &source.join(name))?;
        }
    }
    let git = |args: &[&str]| {
        let mut git = Command::new(git);
        git.current_dir(&source).args(args);
        shell::run(&mut git)
    };
    git(&["init", "--quiet"])?;
    git(&["add", "--all"])?;
    let who = ["-c", "user.name=test", "-c", "user.email=test@localhost"];
    git(&[&who[..], &["commit", "--quiet", "--message", "all"]].concat())?;

    let url = format!("file://{}", source.display());
    let root = home.display().to_string();
    let args = ["install", "--git", &url, "zablab-core", "--root", &root];
    let mut install = shell::cargo(&[&args[..], &["--debug"]].concat());
    // Build without optimization, which would take minutes longer and test nothing more.
    install.env("CARGO_PROFILE_DEV_OPT_LEVEL", "0");
    install.env("CARGO_PROFILE_DEV_DEBUG", "0");
    install.env("CARGO_INCREMENTAL", "0");
    install.env("CARGO_TARGET_DIR", dependencies_only()?);
    shell::run(install.current_dir(&home))?;
    let script = source.join("static/scenarios/happy-path.md");
    let mut zablab = Command::new(home.join("bin/zablab"));
    Ok(shell::run(
        zablab.current_dir(&home).arg("run").arg(script),
    )?)
}

/// Prepares a Cargo target folder that keeps the compiled dependencies between runs, but nothing of our own crates. Cargo
/// would take old builds of our crates to be up to date, and could run the build script of an older commit.
fn dependencies_only() -> Result<PathBuf, Stop> {
    let target = places::cache().join("build/install");
    for folder in [".fingerprint", "build", "deps"] {
        let entries = fs::read_dir(target.join("debug").join(folder));
        for entry in entries.into_iter().flatten().flatten() {
            if entry.file_name().to_string_lossy().contains("zablab") {
                let path = entry.path();
                let removed = fs::remove_dir_all(&path).or_else(|_| fs::remove_file(&path));
                removed.map_err(|error| format!("{}: {error}", path.display()))?;
            }
        }
    }
    Ok(target)
}

/// Installs the page as an npm package, and returns the folder that a web server would serve.
pub(crate) fn page(built: &Path) -> Result<PathBuf, Stop> {
    let npm = if cfg!(windows) { "npm.cmd" } else { "npm" };
    if places::on_path(npm).is_none() {
        return Err(Stop::Missing(
            "npm, to install the page as a package".into(),
        ));
    }
    let home = place("page")?;
    let package = home.join("zablab.tgz");
    dist::npm_package(built, &package)?;
    let mut npm = Command::new(npm);
    npm.current_dir(&home).args([
        "install",
        "--no-audit",
        "--no-fund",
        "--offline",
        "./zablab.tgz",
    ]);
    shell::run(&mut npm)?;
    Ok(home.join("node_modules/zablab"))
}
