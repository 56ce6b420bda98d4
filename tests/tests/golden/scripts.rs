//! Each script under `scripts/` is run, and its output must equal the `.golden` file beside it.
//!
//! A `.zab` file never contains output. `NAME.golden` beside `NAME.zab` is what `zablab run` prints
//! for it, byte for byte.
//!
//! A bundled lesson is tested in the same way if `scripts/lessons/ID.golden` exists.
//!
//! Each script also checks its own result: it ends with expectations, which must hold whatever the golden
//! text says, and no property may be broken unless the script says that it must be.

use std::collections::BTreeSet;
use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use libtest_mimic::{Failed, Trial};
use zablab_core::lab::scenarios::{SCENARIOS as LESSONS, Scenario};
use zablab_core::scenario::ast::Action;
use zablab_core::scenario::runner::Options;
use zablab_core::scenario::show::heading;
use zablab_core::scenario::transcript::tell;
use zablab_core::scenario::{Program, Progress, Runner, Show, parse};
use zablab_core::view::text::Filter;
use zablab_tests::scripts::{self, lesson as scenario};

use crate::expected::{self, LINES_MAX};
use crate::files::{self, short, stem};

/// The folder with the golden texts of the bundled lessons, which are named after their ids.
const SCENARIOS: &str = "lessons";
/// The minimum number of words in a script's name, which should be a sentence.
const WORDS_MIN: usize = 4;
/// The minimum length of a script's opening comment, in bytes.
const HEADING_MIN: usize = 80;

pub fn trials() -> Vec<Trial> {
    let golden = scripts().into_iter().map(|path| {
        Trial::test(format!("golden::{}", short(&path)), move || {
            is_a_sentence_with_a_reason(&path)?;
            tells_its_golden_text(&path)
        })
    });
    let lessons = LESSONS.iter().map(|it| {
        let name = format!("golden::passes_on_the_command_line::{}", it.id);
        Trial::test(name, move || passes_on_the_command_line(it))
    });
    let orphans = Trial::test(
        "golden::every_text_has_its_script",
        every_text_has_its_script,
    );
    golden.chain(lessons).chain([orphans]).collect()
}

fn tells_its_golden_text(path: &Path) -> Result<(), Failed> {
    expected::compare(&golden_of(path), &told(path)?)
}

fn passes_on_the_command_line(lesson: &Scenario) -> Result<(), Failed> {
    let (_, _, show) = read(&scenario(lesson.id))?;
    // Like the command line, also run the lesson's `zab check` blocks, which may expect a violation.
    let program = lesson.lesson().program().expect(lesson.id);
    let (_, runner) = run(&Arc::new(program), &show)?;
    assert_eq!(complaints(&runner), "");
    Ok(())
}

fn is_a_sentence_with_a_reason(path: &Path) -> Result<(), Failed> {
    // A test script's file name must be a sentence. A bundled lesson is exempt, because it has a title.
    if !is_scenario(path) && stem(path).split('-').filter(|w| !w.is_empty()).count() < WORDS_MIN {
        return Err(format!("the name has fewer than {WORDS_MIN} words joined by -").into());
    }
    let (text, program, _) = read(path)?;
    let said = heading(&text).join(" ");
    if said.trim().len() < HEADING_MIN || !said.contains('.') {
        return Err("the first comments do not say what is shown and why".into());
    }
    match program.actions().last() {
        Some(Action::Expect(_) | Action::Until { .. }) => Ok(()),
        _ => Err("the last line is no expectation".into()),
    }
}

fn every_text_has_its_script() -> Result<(), Failed> {
    for golden in files::below("scripts", "golden") {
        let script = match golden.parent().is_some_and(|p| p.ends_with(SCENARIOS)) {
            true => scenario(&stem(&golden)),
            false => golden.with_extension("zab"),
        };
        assert!(script.is_file(), "{} has no script", golden.display());
    }
    Ok(())
}

/// Runs a script twice, checks it, and returns its transcript.
fn told(path: &Path) -> Result<String, String> {
    let (_, program, show) = read(path)?;
    let program = Arc::new(program);
    let (text, runner) = run(&program, &show)?;
    let wrong = complaints(&runner);
    if !wrong.is_empty() {
        return Err(wrong);
    }
    let (_, again) = run(&program, &show)?;
    if runner.world().digest() != again.world().digest() {
        return Err("a second run went another way".to_owned());
    }
    match text.lines().count() {
        0..=LINES_MAX => Ok(text),
        n => Err(format!(
            "{n} lines are too many to read, at most {LINES_MAX}; `# show:` chooses"
        )),
    }
}

/// Reads a script. Returns its text, the parsed program, and the settings for what its transcript shows.
fn read(path: &Path) -> Result<(String, Program, Show), String> {
    let text = scripts::text(path);
    let program = parse(&text).map_err(|e| e.to_string())?;
    let show = Show::of_script(&text, &program).map_err(|e| e.to_string())?;
    let show = show.unwrap_or_else(|| Show::new(Filter::notable()));
    Ok((text, program, show))
}

fn run(program: &Arc<Program>, show: &Show) -> Result<(String, Runner), String> {
    let mut text = String::new();
    let keep = |piece: &str| {
        text.push_str(piece);
        Ok::<(), !>(())
    };
    let Ok((runner, progress)) = tell(
        Runner::new(Arc::clone(program), Options::default()),
        show.clone(),
        keep,
    );
    match progress {
        Progress::Failed(error) => Err(error.to_string()),
        _ => Ok((text, runner)),
    }
}

/// Lists the script's failed expectations, and the broken properties that it does not expect.
fn complaints(runner: &Runner) -> String {
    let mut found = String::new();
    for check in runner.checks().iter().filter(|c| !c.ok) {
        let saw = check.saw.as_ref().map_or("it is not so", |it| &it.en);
        writeln!(found, "line {}: {}: {saw}", check.at.line, check.text)
            .expect("a string takes all");
    }
    for property in runner.unforeseen() {
        let (name, title) = (property.name(), property.title());
        writeln!(found, "{name} {title} is broken").expect("a string takes all");
    }
    found
}

/// The test scripts, and the bundled lessons that have a golden text.
fn scripts() -> BTreeSet<PathBuf> {
    let mut scripts = files::below("scripts", "zab");
    let told = files::below("scripts", "golden")
        .into_iter()
        .map(|golden| stem(&golden));
    scripts.extend(told.map(|id| scenario(&id)).filter(|path| path.is_file()));
    assert!(!scripts.is_empty(), "there are no scripts");
    scripts
}

fn is_scenario(path: &Path) -> bool {
    path.extension().is_some_and(|it| it == "md")
}

fn golden_of(path: &Path) -> PathBuf {
    if !is_scenario(path) {
        return path.with_extension("golden");
    }
    let id = stem(path);
    let package = Path::new(env!("CARGO_MANIFEST_DIR"));
    package
        .join("scripts")
        .join(SCENARIOS)
        .join(format!("{id}.golden"))
}
