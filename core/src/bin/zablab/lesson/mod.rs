//! `zablab lesson`: lists and checks lessons, begins a new one, grades students' homework files,
//! renders articles, and converts a lesson folder to Markdown.

mod article_files;
pub mod bundled;
pub mod file;
mod homework;
mod image;
mod origin;
mod render;
mod unit;

use std::collections::BTreeSet;
use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use serde::Serialize;
use zablab_core::base::{Lang, Text};
use zablab_core::lab::course::FileReport;
use zablab_core::lab::editor::example;
use zablab_core::lab::lesson::{Lesson, LessonFiles, convert_lesson};
use zablab_core::lab::scenarios::{SCENARIOS, Scenario};
use zablab_core::lab::{Flaw, Handout, check_lesson};
use zablab_core::scenario::decode;
use zablab_core::{say, text};

use self::file::{LessonPaths, is_markdown};
use self::homework::VariantReport;
use crate::args::{LessonOptions, LessonVerb};
use crate::output::file::{Target, write_together};
use crate::output::{self, CliError, io_reason, lang};

pub const SCRIPT: &str = "scenario.zab";
pub const TEXTS: &str = "scenario.toml";
/// The template of a new lesson folder: a small working lesson with a comment on each part.
const NEW: [(&str, &str); 2] = [
    (
        SCRIPT,
        include_str!("../../../../../static/lesson-template/scenario.zab"),
    ),
    (
        TEXTS,
        include_str!("../../../../../static/lesson-template/scenario.toml"),
    ),
];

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

    fn with_variants(mut self, lesson: Option<Lesson>) -> Self {
        if let Some(lesson) = lesson.filter(|_| self.flaws.is_empty()) {
            self.variants = homework::variants(&lesson);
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
        Self::of(own.id.to_owned(), &flaws).with_variants(Some(lesson))
    }

    /// The result of checking a Markdown lesson. `holds` is false if the lesson cannot be shown or claims something that does not
    /// happen in its run. Then all of its `problems` fail the check. Otherwise they are only warnings.
    fn of_markdown(
        paths: &LessonPaths,
        FileReport {
            problems, holds, ..
        }: FileReport,
    ) -> Self {
        let mut checked = Self::of(paths.lesson().display().to_string(), &[]);
        let list = if holds {
            &mut checked.warnings
        } else {
            &mut checked.flaws
        };
        list.extend(problems.iter().map(|it| paths.describe(it)));
        checked.with_variants(paths.read().ok())
    }
}

/// Returns false if `check` finds a flaw.
pub fn run(options: &LessonOptions) -> Result<bool, CliError> {
    let (csv, json) = (options.csv.as_deref(), options.json);
    match &options.verb {
        LessonVerb::List { lang } => bundled::list(*lang, json).map(|()| true),
        LessonVerb::New { path, .. } if is_markdown(path) => begin_markdown(path).map(|()| true),
        LessonVerb::New { path, .. } => begin(path).map(|()| true),
        LessonVerb::Convert { dir, file } => convert(dir, file.as_deref()).map(|()| true),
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
                    checked.extend(is_new.then(|| LessonCheckJson::of_markdown(&paths, report)));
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

fn begin_markdown(path: &Path) -> Result<(), CliError> {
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
    let [script, texts] = read_folder(folder_of(lesson))?;
    Ok(LessonCheckJson::of(
        lesson.display().to_string(),
        &check_lesson(&script, &texts),
    ))
}

fn folder_of(lesson: &Path) -> &Path {
    match lesson.is_file() {
        true => lesson.parent().unwrap_or(lesson),
        false => lesson,
    }
}

/// The script and the texts of a lesson folder.
fn read_folder(dir: &Path) -> Result<[String; 2], CliError> {
    let read = |name: &str| {
        let path = dir.join(name);
        let bytes = fs::read(&path);
        let failed = |what: Text| CliError::at(&path, &what);
        let bytes = bytes.map_err(|error| match error.kind() {
            ErrorKind::NotFound => failed(Text::new(
                format!(
                    "there is no such file; `zablab lesson new {}` begins a lesson",
                    dir.display()
                ),
                "没有这个文件；请指定以 .md 结尾的课程文件",
            )),
            _ => failed(io_reason(&error)),
        })?;
        let text = decode(&bytes).map(|text| text.replace("\r\n", "\n").replace('\r', "\n"));
        text.ok_or_else(|| {
            failed(text!(
                "this is no UTF-8 text; save it as UTF-8",
                "这不是 UTF-8 文本，请另存为 UTF-8 编码"
            ))
        })
    };
    Ok([read(SCRIPT)?, read(TEXTS)?])
}

/// Converts a lesson folder to Markdown. The folder is left unchanged, and no file is overwritten.
fn convert(dir: &Path, file: Option<&Path>) -> Result<(), CliError> {
    let dir = folder_of(dir);
    let [script, texts] = read_folder(dir)?;
    let files = convert_lesson(&script, &texts)
        .map_err(|flaw| CliError::Input(format!("{}", dir.join(flaw.to_string()).display())))?;
    let lesson = match file {
        Some(file) if is_markdown(file) => file.to_owned(),
        Some(file) => {
            return Err(CliError::Input(format!(
                "{}: let the name end in .md",
                file.display()
            )));
        }
        None => beside(dir)?,
    };
    let ending = lesson.extension().unwrap_or_default().display();
    let translation = lesson.with_extension(format!("zh.{ending}"));
    write_together(&[
        (unused(&lesson)?, files.lesson),
        (unused(&translation)?, files.translation.unwrap_or_default()),
    ])?;
    let (lesson, translation) = (lesson.display(), translation.display());
    output::print(&format!(
        "Wrote {lesson} and {translation}. Check them with\n  zablab lesson check {lesson}\n"
    ))
}

/// The default output path: `week7.md` for the folder `week7`, even if that folder was given as `.`.
fn beside(dir: &Path) -> Result<PathBuf, CliError> {
    let whole = match dir.file_name() {
        Some(_) => Ok(dir.components().collect()),
        None => dir.join(".").canonicalize(),
    };
    let whole = whole.map_err(|error| CliError::Input(format!("{}: {error}", dir.display())))?;
    Ok(whole.with_added_extension("md"))
}

fn begin(dir: &Path) -> Result<(), CliError> {
    // The older form has only an English template, so the ending has most likely been forgotten.
    if lang() == Lang::Zh {
        let name = dir.display();
        return Err(CliError::Input(format!(
            "{name}: 课程的文件名应以 .md 结尾"
        )));
    }
    let [script, texts] = NEW.map(|(name, text)| unused(&dir.join(name)).map(|file| (file, text)));
    write_together(&[script?, texts?])?;
    let dir = dir.display();
    output::print(&format!(
        "{dir} is a small lesson that works. Change its two files, and look with\n  zablab lesson check {dir}\n"
    ))
}
