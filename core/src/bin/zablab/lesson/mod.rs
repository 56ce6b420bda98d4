//! `zablab lesson`: lists and checks lessons, begins a new one, grades students' homework files,
//! renders articles, and converts a lesson folder to Markdown.

mod article_files;
pub mod bundled;
pub mod file;
pub mod folder;
mod homework;
mod image;
pub mod name;
mod origin;
mod render;
mod unit;

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use serde::Serialize;
use zablab_core::lab::course::FileReport;
use zablab_core::lab::editor::example;
use zablab_core::lab::homework::Variants;
use zablab_core::lab::lesson::{Lesson, LessonFiles, LessonProblem};
use zablab_core::lab::scenarios::{SCENARIOS, Scenario};
use zablab_core::lab::{Flaw, Handout};
use zablab_core::{say, text};

use self::file::{LessonPaths, is_markdown, labelled};
use self::homework::VariantReport;
use crate::args::{LessonOptions, LessonVerb};
use crate::output::file::Target;
use crate::output::{self, CliError, lang};

#[derive(Serialize)]
struct LessonCheckJson {
    lesson: String,
    flaws: Vec<String>,
    /// Problems that do not fail the check.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    warnings: Vec<String>,
    /// A report on the variants that students can get. Only a lesson with `vary: servers` has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    variants: Option<VariantReport>,
}

impl LessonCheckJson {
    fn of(lesson: String, flaws: &[Flaw]) -> Self {
        Self {
            lesson,
            flaws: flaws.iter().map(Flaw::to_string).collect(),
            warnings: Vec::new(),
            variants: None,
        }
    }

    fn with_variants(mut self, lesson: Option<Lesson>, known: Option<&Variants>) -> Self {
        if let Some(lesson) = lesson.filter(|_| self.flaws.is_empty()) {
            self.variants = homework::variants(&lesson, known);
        }
        self
    }

    fn of_bundled(own: &Scenario) -> Self {
        let (lesson, mut flaws) = (own.lesson(), own.check());
        flaws.extend(
            Handout::picture_problems(&lesson)
                .into_iter()
                .map(|it| Flaw {
                    place: format!("{}.md:{}", own.id, it.line),
                    what: it.what.get(lang()).to_owned(),
                }),
        );
        Self::of(own.id.to_owned(), &flaws).with_variants(Some(lesson), None)
    }

    fn of_markdown(paths: &LessonPaths, report: &FileReport) -> Self {
        Self::of(paths.lesson().display().to_string(), &[])
            .with_report(report, |it| paths.describe(it))
            .with_variants(paths.read().ok(), report.variants.as_ref())
    }

    /// Checks the Markdown of a lesson folder, and names each problem by its place in the folder.
    fn of_folder(path: &Path) -> Result<Self, CliError> {
        let name = path.display().to_string();
        let folder = match folder::converted(path)? {
            Ok(folder) => folder,
            Err(flaw) => return Ok(Self::of(name, &[flaw])),
        };
        let report = unit::check_lesson(folder.files.clone());
        Ok(Self::of(name, &folder.flaws).with_report(&report, |it| {
            let what = labelled(&it.what, it.is_error);
            format!("{}: {what}", folder.place_of(it))
        }))
    }

    /// If the lesson cannot be shown, or claims something that does not happen in its run, all of
    /// its problems fail the check. Otherwise they are only warnings.
    fn with_report(
        mut self,
        report: &FileReport,
        describe: impl Fn(&LessonProblem) -> String,
    ) -> Self {
        let list = match report.holds {
            true => &mut self.warnings,
            false => &mut self.flaws,
        };
        list.extend(report.problems.iter().map(describe));
        self
    }
}

/// Returns false if `check` finds a flaw.
pub fn run(options: &LessonOptions) -> Result<bool, CliError> {
    let (csv, json) = (options.csv.as_deref(), options.json);
    match &options.verb {
        LessonVerb::List { lang } => bundled::list(*lang, json).map(|()| true),
        LessonVerb::New { path, .. } => begin(path).map(|()| true),
        LessonVerb::Convert { dir, file } => folder::convert(dir, file.as_deref()).map(|()| true),
        LessonVerb::Check { lessons, .. } => check(lessons, json),
        LessonVerb::Render(options) => render::run(options, json).map(|()| true),
        LessonVerb::Grade(files) => homework::grade(files, csv, json).map(|()| true),
    }
}

fn check(lessons: &[PathBuf], json: bool) -> Result<bool, CliError> {
    let (mut checked, mut seen) = (Vec::new(), BTreeSet::<PathBuf>::new());
    if lessons.is_empty() {
        let own = SCENARIOS.iter().filter(|scenario| scenario.has_questions());
        checked.extend(own.map(LessonCheckJson::of_bundled));
    }
    for lesson in lessons {
        match is_markdown(lesson).then(|| LessonPaths::of(lesson)) {
            Some(paths) if seen.contains(paths.lesson()) => {}
            Some(paths) => {
                for (paths, report) in unit::check(paths)? {
                    let is_new = seen.insert(paths.lesson().to_owned());
                    checked.extend(is_new.then(|| LessonCheckJson::of_markdown(&paths, &report)));
                }
            }
            None => checked.push(one(lesson)?),
        }
    }
    let right = checked.iter().all(|it| it.flaws.is_empty());
    if json {
        output::print_json(&checked)?;
        return Ok(right);
    }
    for LessonCheckJson {
        lesson,
        flaws,
        warnings,
        variants,
    } in &checked
    {
        let verdict = match (flaws.len(), warnings.len()) {
            (0, 0) => text!("right", "没有发现问题"),
            (0, 1) => text!("right, with 1 warning", "检查通过，有 1 条警告"),
            (0, n) => text!("right, with {n} warnings", "检查通过，有 {n} 条警告"; n),
            (1, _) => text!("1 flaw", "有 1 处问题"),
            (n, _) => text!("{n} flaws", "有 {n} 处问题"; n),
        };
        output::print(&format!("{lesson}: {}\n", verdict.get(lang())))?;
        for problem in flaws.iter().chain(warnings) {
            output::print(&format!("  {problem}\n"))?;
        }
        if let Some(variants) = variants {
            output::print(&variants.to_string())?;
        }
    }
    Ok(right)
}

fn unused(path: &Path) -> Result<Target, CliError> {
    Target::unused(path, lang().pick("choose another name", "请换一个名字"))
}

fn begin(name: &Path) -> Result<(), CliError> {
    let path = &name::new_file(name)?;
    let random = getrandom::u32().map_err(|error| {
        let why = text!(
            "the system gave no random number for the lesson's id ({error}); try again",
            "系统没能为课程的 id 提供随机数（{error}），请重试"; error = error.to_string()
        );
        CliError::at(path, &why)
    })?;
    let files = LessonFiles {
        lesson: example(lang()).to_owned(),
        translation: None,
    };
    unused(path)?.write(files.with_new_id(random).lesson)?;
    let name = path.display();
    let advice = say!(
        lang(),
        "{name} is a small lesson that works. Change it, drop it on the page, and check it with",
        "{name} 是一节可以直接运行的小课。修改后可以拖到页面上查看，并用下面的命令检查：";
        name
    );
    let option = lang().pick("", " --lang zh-CN");
    output::print(&format!("{advice}\n  zablab lesson check {name}{option}\n"))
}

/// Checks a lesson folder, named by its path or by one of its two files, or a bundled lesson, named by its id.
fn one(lesson: &Path) -> Result<LessonCheckJson, CliError> {
    if !lesson.is_dir()
        && let Some(own) = bundled::find(lesson)?
    {
        return Ok(LessonCheckJson::of_bundled(own));
    }
    LessonCheckJson::of_folder(lesson)
}
