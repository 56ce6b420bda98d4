//! `zablab experiment`: plays a script with several values of one number, and prints what it
//! counts.

mod rows;
mod table;

use std::path::{Path, PathBuf};

use zablab_core::base::Text;
use zablab_core::lab::experiment::{Experiment, Sweep};
use zablab_core::lab::lesson::Lesson;
use zablab_core::scenario::{ScriptError, decode_lossy};
use zablab_core::view::experiment::svg;
use zablab_core::view::figure::Style;

use crate::args::ExperimentOptions;
use crate::boot;
use crate::figure::STYLE;
use crate::lesson::bundled;
use crate::lesson::file::{LessonPaths, is_markdown};
use crate::output::file::Target;
use crate::output::{self, CliError};

/// Returns true if no run failed.
pub fn run(options: &ExperimentOptions) -> Result<bool, CliError> {
    let inputs = std::slice::from_ref(&options.path);
    let target = |out| Target::named(out, inputs, "name another file after --out");
    let out = options.out.as_deref().map(target).transpose()?;
    let mut sweep = Source::read(options)?.sweep(options)?;
    if let Some((value, run)) = &options.run {
        let value = value_named(&sweep.results().values, value)?;
        return output::print(&sweep.script(value, *run).text).map(|()| true);
    }
    sweep.advance(u64::MAX);
    let (results, lang) = (sweep.results(), options.lang);
    if let Some(out) = out {
        out.write(svg(results, lang, Style::of(STYLE)).text)?;
    }
    if options.json {
        output::print_json(&rows::ExperimentJson::of(results, lang))?;
    } else if options.csv {
        output::print(&rows::csv(results, lang))?;
        for remark in results.remarks() {
            eprintln!("{}", remark.get(lang));
        }
    } else {
        output::print(&table::text(results, lang))?;
    }
    Ok(results.runs.iter().flatten().all(|it| it.failure.is_none()))
}

/// The script of an experiment, and where it was found.
struct Source {
    path: PathBuf,
    script: String,
    /// For a lesson's block, its title in both languages and the line of its fence.
    block: Option<(Text, u32)>,
}

impl Source {
    fn read(options: &ExperimentOptions) -> Result<Self, CliError> {
        let (path, chapter) = (&options.path, options.chapter.as_deref());
        if let Some(bundled) = bundled::find(path)? {
            return Self::in_lesson(path, &bundled.lesson(), chapter);
        }
        if is_markdown(path) {
            let paths = LessonPaths::of(path);
            return Self::in_lesson(paths.lesson(), &paths.read()?, chapter);
        }
        if chapter.is_some() {
            return Err(wrong(
                "--chapter",
                "only a lesson has chapters; leave it out",
            ));
        }
        let bytes = output::script_bytes(path)?;
        output::parse_script(path, &bytes)?;
        Ok(Self {
            path: path.clone(),
            script: decode_lossy(&bytes).to_string(),
            block: None,
        })
    }

    fn in_lesson(path: &Path, lesson: &Lesson, chapter: Option<&str>) -> Result<Self, CliError> {
        let Some(first) = lesson.experiments().next() else {
            return Err(CliError::Input(format!(
                "{}: this lesson has no experiment block; add one, or name a script's own file",
                path.display()
            )));
        };
        let block = chapter.map_or(Some(first), |id| lesson.experiment_at(id));
        let block = block.ok_or_else(|| {
            let all = Text::list(lesson.experiments().map(|it| &it.chapter)).en;
            wrong(
                "--chapter",
                &format!("only these have an experiment: {all}"),
            )
        })?;
        Ok(Self {
            path: path.to_owned(),
            script: block.script.to_string(),
            block: Some((block.title.clone(), block.line)),
        })
    }

    fn sweep(self, options: &ExperimentOptions) -> Result<Sweep, CliError> {
        let (vary, measure) = (options.vary.as_deref(), options.measure.as_deref());
        let explained = |mut error: ScriptError| {
            if error.at.line == 0 {
                return CliError::Input(format!("zablab experiment: {}", error.problem));
            }
            error.at.line += self.block.as_ref().map_or(0, |(_, fence)| *fence);
            output::bad_script(&self.path, &error)
        };
        let mut experiment =
            Experiment::required(&self.script, vary, measure).map_err(explained)?;
        // The title may no longer be true of another key.
        if vary.is_some() {
            experiment.title = experiment.title_by_key();
        } else if let Some((title, _)) = self.block.filter(|(title, _)| !title.is_empty()) {
            experiment.title = title;
        }
        let images = boot::images_of(&self.path, experiment.program())?;
        Ok(Sweep::new(experiment).with_images(images))
    }
}

fn wrong(option: &str, why: &str) -> CliError {
    CliError::Input(format!("zablab experiment: {option}: {why}"))
}

fn value_named(values: &[String], name: &str) -> Result<usize, CliError> {
    let index = values.iter().position(|it| it.eq_ignore_ascii_case(name));
    index.ok_or_else(|| {
        let all = values.join(", ");
        wrong(
            "--run",
            &format!("{name:?} is not a value of this experiment; choose one of {all}"),
        )
    })
}
