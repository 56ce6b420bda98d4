//! The subcommands and options of `zablab lesson`.

use std::path::PathBuf;

use clap::{Args, Subcommand};
use zablab_book::site::SiteAddress;
use zablab_core::base::Lang;

use super::values::{self, LangOption};

// These options are global because they may also stand before the verb, as in `lesson --json check`.
#[derive(Debug, Args)]
pub struct LessonOptions {
    #[command(subcommand)]
    pub verb: LessonVerb,
    /// Also write the grades for a spreadsheet (grade only)
    #[arg(long, global = true, value_name = "FILE")]
    pub csv: Option<PathBuf>,
    /// Print nothing but JSON on standard output (not for new and convert)
    #[arg(long, global = true)]
    pub json: bool,
}

impl LessonOptions {
    pub(super) const fn lang(&self) -> Lang {
        match &self.verb {
            LessonVerb::New { language, .. }
            | LessonVerb::Check { language, .. }
            | LessonVerb::Grade(GradeOptions { language, .. }) => language.lang,
            _ => Lang::En,
        }
    }

    pub(super) fn check(&self) -> Result<(), &'static str> {
        if self.csv.is_some() && !matches!(self.verb, LessonVerb::Grade(_)) {
            return Err(self
                .lang()
                .pick("only `grade` takes --csv", "只有 `grade` 能用 --csv"));
        }
        Ok(())
    }
}

#[derive(Debug, Subcommand)]
pub enum LessonVerb {
    /// Name the bundled lessons, whose ids can stand in place of a script
    List {
        /// The language of the titles: en or zh-CN
        #[arg(long, default_value = "en", value_parser = values::lang)]
        lang: Lang,
    },
    /// Begin a lesson with a small one that works
    New {
        /// The file to write; .md is added if it is missing
        #[arg(value_name = "NAME")]
        path: PathBuf,
        #[command(flatten)]
        language: LangOption,
    },
    /// Play lessons and see whether they say what happens
    Check {
        /// Lessons, ids of bundled ones, units or lesson folders (default: the bundled lessons)
        #[arg(value_name = "FILE|DIR")]
        lessons: Vec<PathBuf>,
        #[command(flatten)]
        language: LangOption,
    },
    /// Write a lesson or a unit as articles for your own site
    Render(RenderOptions),
    /// Replay the hand-ins of a homework and grade them
    Grade(GradeOptions),
    /// Write a lesson folder as Markdown
    Convert {
        /// The lesson folder
        dir: PathBuf,
        /// The file to write (default: DIR.md, and DIR.zh.md for the translation)
        #[arg(value_name = "FILE.md")]
        file: Option<PathBuf>,
    },
}

#[derive(Debug, Args)]
pub struct RenderOptions {
    /// A lesson, a unit, or the id of a bundled lesson
    #[arg(value_name = "FILE|ID")]
    pub lesson: PathBuf,
    /// The folder to write into
    #[arg(long, value_name = "DIR")]
    pub out: PathBuf,
    /// en or zh-CN (default: the language of the named file)
    #[arg(long, value_parser = values::lang)]
    pub lang: Option<Lang>,
    /// Where ZabLab is served; without it, the pictures are stills
    #[arg(long, value_name = "URL")]
    pub site: Option<SiteAddress>,
    /// Write plain Markdown and picture files instead of HTML
    #[arg(long)]
    pub markdown: bool,
}

#[derive(Debug, Args)]
pub struct GradeOptions {
    /// A Markdown file, the id of a bundled lesson, or a homework link
    pub lesson: PathBuf,
    /// Hand-ins, folders of them, or the zip that Moodle or Canvas delivers
    #[arg(value_name = "FILE|DIR", required = true)]
    pub hand_ins: Vec<PathBuf>,
    /// No groups handed in, so the numbers in Moodle's paths are those of students
    #[arg(long)]
    pub individual: bool,
    #[command(flatten)]
    language: LangOption,
}
