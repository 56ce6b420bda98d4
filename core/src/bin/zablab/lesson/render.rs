//! `zablab lesson render`: writes a lesson or a unit as articles.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use zablab_book::export::origin::Origin;
use zablab_book::export::{Export, ExportError, Exported};
use zablab_core::base::Lang;
use zablab_core::lab::course::{LinkTarget, is_unit};

use super::file::{LessonPaths, is_markdown};
use super::{article_files, bundled, origin, unit};
use crate::args::RenderOptions;
use crate::output::{self, CliError};

pub fn run(options: &RenderOptions, json: bool) -> Result<(), CliError> {
    let (articles, origin, inputs) = render(options)?;
    let names: Vec<_> = articles
        .iter()
        .map(|one| options.out.join(&one.document.path).display().to_string())
        .collect();
    article_files::write(&options.out, articles, &origin, &inputs)?;
    if json {
        return output::print_json(&names);
    }
    output::print(&(names.join("\n") + "\n"))
}

/// Returns the articles, their origin, and the files that were read.
fn render(options: &RenderOptions) -> Result<(Vec<Exported>, Origin, Vec<PathBuf>), CliError> {
    let export = |own: Option<Lang>| Export {
        lang: options.lang.or(own).unwrap_or_default(),
        site: options.site.clone(),
        is_markdown: options.markdown,
    };
    if let Some(scenario) = bundled::find(&options.lesson)? {
        let lesson = Arc::new(scenario.lesson());
        let export = export(lesson.lang());
        let article = export.lesson(scenario.id, &lesson).map_err(explained)?;
        let origin = Origin::of_bundled(scenario.id, export.lang);
        return Ok((vec![article], origin, Vec::new()));
    }
    if !is_markdown(&options.lesson) {
        return Err(CliError::Input(format!(
            "{}: name a lesson or a unit that ends in .md; \
             `zablab lesson convert` makes one from a lesson folder",
            options.lesson.display()
        )));
    }
    let paths = LessonPaths::of(&options.lesson);
    let inputs = expect_right(&options.lesson)?;
    let named_lang = paths.translation_lang(&options.lesson);
    let (file, out, files) = (paths.lesson(), &options.out, paths.files()?);
    if is_unit(&files.lesson)
        && let Some(unit) = unit::read(&paths, files, None).course
    {
        let export = export(unit.lang.or(named_lang));
        let parts = unit.parts.iter().map(|part| match &part.target {
            LinkTarget::File(name) | LinkTarget::BuiltIn(name) => name.as_str(),
        });
        let parts: String = parts.collect();
        let origin = origin::of_file(file, out, &unit.title.en, &parts, export.lang);
        return Ok((export.unit(&unit).map_err(explained)?, origin, inputs));
    }
    let lesson = Arc::new(paths.read()?);
    let export = export(lesson.lang().or(named_lang));
    let article = export.lesson(&file.to_string_lossy(), &lesson);
    let origin = origin::of_file(file, out, &lesson.title().en, lesson.script(), export.lang);
    Ok((vec![article.map_err(explained)?], origin, inputs))
}

/// An article must not tell what does not happen, so whatever fails `lesson check` stops it.
/// Returns the files that were checked.
fn expect_right(file: &Path) -> Result<Vec<PathBuf>, CliError> {
    let (mut flaws, mut files) = (Vec::new(), Vec::new());
    for (paths, report) in unit::check(LessonPaths::of(file))? {
        let problems = report
            .problems
            .iter()
            .map(|problem| paths.describe(problem));
        if report.holds {
            problems.for_each(|warning| eprintln!("{warning}"));
        } else {
            flaws.extend(problems);
        }
        files.extend(paths.into_paths());
    }
    if flaws.is_empty() {
        return Ok(files);
    }
    Err(CliError::Input(flaws.join("\n") + "\nNothing was written."))
}

fn explained(error: ExportError) -> CliError {
    CliError::Input(match error {
        ExportError::DoesNotRun(lesson) => {
            format!("{lesson}: its script does not run; `zablab lesson check` says why")
        }
        ExportError::TooLongForLink(lesson) => {
            format!("{lesson}: is too long for a link; split it, or leave out --site")
        }
    })
}
