//! Builds the native test programs with one call of Cargo, and then runs them directly.
//!
//! Running them without Cargo leaves its build lock free for other steps, and lets us ask each program for the time of
//! each test.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::shell;

/// The packages and features of every native test build. They are always the same, because Cargo rebuilds everything for a
/// different set. The page is left out: its unit tests run in the browser, which avoids a native build of Yew.
pub(super) const NATIVE: &[&str] = &[
    "--workspace",
    "--exclude=zablab-web",
    "--features=zablab-tests/page",
];

/// A built test program.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Program {
    /// The name of its Cargo target, such as `suite` or `zablab_lab`.
    pub(super) name: String,
    executable: PathBuf,
    package: PathBuf,
}

/// A test that ran.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Timed {
    pub(super) name: String,
    pub(super) seconds: f64,
}

/// Builds the test programs that the Cargo arguments in `selection` choose.
pub(super) fn build(selection: &[&str]) -> Result<Vec<Program>, String> {
    let build = [
        "test",
        "--no-run",
        "--message-format=json-render-diagnostics",
    ];
    let mut programs = Vec::new();
    shell::run_reading(
        &mut shell::cargo(&[&build, NATIVE, selection].concat()),
        |line| {
            if line.starts_with("{\"reason\":") {
                programs.extend(Program::from_message(line));
            } else {
                shell::say(line);
            }
        },
    )?;
    programs.sort_by(|a, b| a.name.cmp(&b.name));
    Ok(programs)
}

impl Program {
    /// Parses one of Cargo's JSON messages, and returns the built program if the message reports a test binary.
    fn from_message(message: &str) -> Option<Self> {
        let (_, profile) = message.split_once("\"profile\":{")?;
        if !profile.split('}').next()?.contains("\"test\":true") {
            return None;
        }
        let manifest = json_string(message, "manifest_path")?;
        Some(Self {
            name: json_string(message, "name")?,
            executable: json_string(message, "executable")?.into(),
            package: Path::new(&manifest).parent()?.to_owned(),
        })
    }

    /// The command that runs this program as Cargo would, with an option to report each test's duration.
    pub(super) fn command(&self) -> Command {
        let mut command = Command::new(&self.executable);
        command
            .current_dir(&self.package)
            .env("CARGO_MANIFEST_DIR", &self.package)
            // Rust's test harness reports durations only with an unstable option, which this variable allows. It is set for
            // the test program only, so it does not affect any build.
            .env("RUSTC_BOOTSTRAP", "1")
            .args(["-Zunstable-options", "--report-time"]);
        command
    }

    /// Parses a line of this program's output. Returns the test's name and duration if the line reports a test result.
    pub(super) fn timed(&self, line: &str) -> Option<Timed> {
        let (name, result) = line.strip_prefix("test ")?.split_once(" ... ")?;
        let (_, seconds) = result.strip_suffix("s>")?.rsplit_once('<')?;
        Some(Timed {
            name: format!("{} {name}", self.name),
            seconds: seconds.parse().ok()?,
        })
    }
}

/// The first string value for `key` in a JSON text. In paths, Cargo escapes only backslashes and quotation marks.
fn json_string(json: &str, key: &str) -> Option<String> {
    let (_, rest) = json.split_once(&format!("\"{key}\":\""))?;
    let (mut chars, mut text) = (rest.chars(), String::new());
    loop {
        match chars.next()? {
            '"' => return Some(text),
            '\\' => text.push(chars.next()?),
            other => text.push(other),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MESSAGE: &str = r#"{"reason":"compiler-artifact","manifest_path":"a \"b\"/Cargo.toml","target":{"name":"suite","test":true},"profile":{"opt_level":"0","test":true},"executable":"t\\suite.exe"}"#;

    #[test]
    fn only_test_programs_are_taken_from_cargos_messages() {
        let program = Program::from_message(MESSAGE).expect("it is a test");
        assert_eq!(program.name, "suite");
        assert_eq!(program.executable, Path::new("t\\suite.exe"));
        assert_eq!(program.package, Path::new("a \"b\""));
        let plain = MESSAGE.replace(r#""0","test":true"#, r#""0","test":false"#);
        assert_eq!(Program::from_message(&plain), None);
    }

    #[test]
    fn passed_and_failed_tests_have_a_time() {
        let program = Program::from_message(MESSAGE).expect("it is a test");
        let timed = |line| program.timed(line).map(|it| (it.name, it.seconds));
        assert_eq!(
            timed("test a::b ... ok <1.250s>"),
            Some(("suite a::b".into(), 1.25))
        );
        assert_eq!(
            timed("test c ... FAILED <0.5s>"),
            Some(("suite c".into(), 0.5))
        );
        assert_eq!(timed("test d ... ignored, slow"), None);
    }
}
