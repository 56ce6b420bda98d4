//! Homework on the command line: `lesson grade`, and what `lesson check` says about variants (copies of a lesson with
//! renumbered servers).

use std::fmt;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use serde::Serialize;
use unicode_width::UnicodeWidthStr;
use zablab_core::base::Text;
use zablab_core::lab::homework::platform::{
    Submission, ZIP_BYTES_MAX, is_from_platform, is_hidden, is_zip, unzip, zip_too_large,
};
use zablab_core::lab::homework::{
    GradeRow, Gradebook, HAND_IN_BYTES_MAX, Homework, QuestionResult, Variants,
};
use zablab_core::lab::lesson::{Lesson, LessonFiles};
use zablab_core::{say, text};

use super::file::{LessonPaths, is_markdown, start_of};
use crate::args::GradeOptions;
use crate::output::destination::Destination;
use crate::output::file::Target;
use crate::output::{self, CliError, io_reason, lang};

/// How many folders deep hand-ins are searched for, since learning platforms make a folder for each student. The limit also ends a
/// cycle of symbolic links.
const DEPTH_MAX: usize = 4;

#[derive(Serialize)]
pub struct VariantReport {
    given: Vec<String>,
    left_out: Vec<LeftOut>,
}

#[derive(Serialize)]
struct LeftOut {
    numbering: String,
    reason: String,
}

impl fmt::Display for VariantReport {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let given = say!(
            lang(), "variants that hold and can be solved ({count}): {all}", "成立且有解的变体（{count} 个）：{all}";
            count = self.given.len(), all = self.given.join(" ")
        );
        writeln!(f, "  {given}")?;
        for LeftOut { numbering, reason } in &self.left_out {
            let line = say!(lang(), "not given out: {numbering}. {reason}", "不发给学生：{numbering}。{reason}"; numbering, reason);
            writeln!(f, "  {line}")?;
        }
        Ok(())
    }
}

/// Reports the lesson's variants, if it has any. A check may have found them already.
pub fn variants(lesson: &Lesson, known: Option<&Variants>) -> Option<VariantReport> {
    lesson.task().filter(|it| it.varies())?;
    let variants = known.cloned().unwrap_or_else(|| Variants::of(lesson));
    let left_out = variants.left_out().map(|(numbering, why)| LeftOut {
        numbering,
        reason: why.get(lang()).to_owned(),
    });
    Some(VariantReport {
        given: variants.given(),
        left_out: left_out.collect(),
    })
}

#[derive(Serialize)]
struct Graded<'a> {
    file: &'a str,
    name: &'a str,
    /// The student's number on Moodle or Canvas.
    participant: Option<&'a str>,
    variant: Option<usize>,
    /// `None` if the file could not be graded.
    points: Option<usize>,
    out_of: usize,
    solved: Option<bool>,
    faults: Option<u32>,
    answers: Vec<AnswerJson>,
    practice: Vec<AnswerJson>,
    notes: Vec<&'a str>,
}

#[derive(Serialize)]
struct AnswerJson {
    given: char,
    right: bool,
}

impl<'a> Graded<'a> {
    fn of(row: &'a GradeRow, out_of: usize) -> Self {
        let answer = |it: &QuestionResult| AnswerJson {
            given: it.sign(),
            right: it.is_right,
        };
        Self {
            file: &row.file,
            name: &row.name,
            participant: row.participant(),
            variant: row.variant,
            points: row.is_graded.then(|| row.points()),
            out_of,
            solved: row.task.map(|_| row.faults().is_some()),
            faults: row.faults(),
            answers: row.answers.iter().map(answer).collect(),
            practice: row.practice.iter().map(answer).collect(),
            notes: row.notes.iter().map(|it| it.get(lang())).collect(),
        }
    }
}

/// Grades the hand-ins. A file that cannot be graded does not fail the command, but gets a row that says why.
pub fn grade(options: &GradeOptions, csv: Option<&Path>, json: bool) -> Result<(), CliError> {
    let mut book = Gradebook::new(homework(&options.lesson)?);
    book.set_individual(options.individual);
    let mut files = Vec::new();
    for path in &options.hand_ins {
        collect(path, 0, &mut files)?;
    }
    // Skip Markdown and CSV files, because the lesson and earlier grades are often in the same folder as the hand-ins.
    files.retain(|file| {
        is_from_platform(&file.to_string_lossy())
            || !is_markdown(file) && file.extension().is_none_or(|ending| ending != "csv")
    });
    let csv = csv.map(|path| csv_target(path, &files)).transpose()?;
    if files.is_empty() {
        let why = text!(
            "there is no hand-in; put the students' files there",
            "这里没有作业，请把学生交的文件放进去"
        );
        return Err(CliError::at(&options.hand_ins[0], &why));
    }
    for file in &files {
        let name = file.display().to_string();
        let submissions = match submissions_in(file, &name) {
            Ok(submissions) => submissions,
            Err(why) if options.hand_ins.contains(file) => {
                return Err(CliError::at(file, &why));
            }
            // A zip in a folder comes from one student, and must not keep the others from being graded.
            Err(why) => vec![(name, Err(why))],
        };
        for (path, bytes) in submissions {
            book.add(&path, bytes.as_deref().map_err(Text::clone));
        }
    }
    if let Some(csv) = csv {
        csv.write(book.csv(lang()))?;
    }
    let (rows, out_of) = (book.rows(), book.homework().points_max());
    let advice = match !options.individual && rows.iter().any(|it| it.may_be_from_group()) {
        true => lang().pick(
            "Moodle's numbers are left out, because they may be those of groups. If this was not group work, add --individual.\n",
            "Moodle 的平台编号可能属于小组，所以没有列出。如果这不是小组作业，请加上 --individual。\n",
        ),
        false => "",
    };
    match json {
        true => output::print_json(
            &rows
                .iter()
                .map(|it| Graded::of(it, out_of))
                .collect::<Vec<_>>(),
        ),
        false => output::print(&(table(&rows, out_of) + &totals(&rows, book.homework()) + advice)),
    }
}

/// If `--csv` is mistaken for a switch, as in `--csv hand-ins/*.txt`, then `path` is a student's
/// file. That may be damaged or even empty, so its content alone does not protect it.
fn csv_target(path: &Path, hand_ins: &[PathBuf]) -> Result<Target, CliError> {
    const HEADS: [&str; 2] = ["\u{feff}Name,Variant,Points,", "\u{feff}姓名,变体,得分,"];
    let advice = lang().pick(
        "name the table after --csv, as in --csv grades.csv",
        "请在 --csv 后面写成绩表的文件名，如 --csv grades.csv",
    );
    let start = match Destination::of(path) {
        Ok(Destination::Existing(file)) => start_of(&file, HEADS[0].len().max(HEADS[1].len())),
        _ => return Target::named(path, &[], advice),
    };
    let is_table = |start: &Vec<u8>| HEADS.iter().any(|it| start.starts_with(it.as_bytes()));
    if start.as_ref().is_ok_and(is_table) {
        // An earlier table is no input, even if it lies among the hand-ins.
        return Target::named(path, &[], advice);
    }
    let has_ending = |wanted| {
        path.extension()
            .is_some_and(|ending| ending.eq_ignore_ascii_case(wanted))
    };
    let is_placeholder = start.is_ok_and(|start| start.is_empty()) && !has_ending("txt");
    if is_from_platform(&path.to_string_lossy()) || !(has_ending("csv") || is_placeholder) {
        let why = text!(
            "--csv would replace this file, which is no table of grades; {advice}",
            "--csv 会覆盖这个文件，而它不是成绩表；{advice}"; advice
        );
        return Err(CliError::at(path, &why));
    }
    Target::named(path, hand_ins, advice)
}

fn homework(named: &Path) -> Result<Homework, CliError> {
    let text = named.to_string_lossy();
    if let Some((_, fragment)) = text.split_once('#').filter(|it| it.1.contains("homework=")) {
        return of_link(fragment).map_err(|why| CliError::Input(why.get(lang()).to_owned()));
    }
    let lesson = match super::bundled::find(named)? {
        Some(own) => own.lesson(),
        None if is_markdown(named) => LessonPaths::of(named).read()?,
        None => {
            let why = text!(
                "name the lesson first: its FILE.md, the id of a bundled lesson, or the homework link in quotes",
                "第一个参数应是课程：它的 .md 文件、内置课程的 id，或加了引号的作业链接"
            );
            return Err(CliError::at(named, &why));
        }
    };
    Homework::of(&lesson).map_err(|why| CliError::at(named, &why))
}

fn of_link(fragment: &str) -> Result<Homework, Text> {
    let damaged = || {
        text!(
            "This link has no homework that can be read. Copy the whole link again.",
            "无法从这个链接读出作业，请重新复制完整的链接。"
        )
    };
    let files = LessonFiles::from_fragment(fragment).ok_or_else(damaged)??;
    let lesson = Arc::new(Lesson::read(files).map_err(|_| damaged())?);
    Homework::from_fragment(fragment, &lesson).ok_or_else(damaged)?
}

fn collect(path: &Path, depth: usize, files: &mut Vec<PathBuf>) -> Result<(), CliError> {
    let failed = |error: std::io::Error| CliError::at(path, &io_reason(&error));
    if depth == 0 {
        path.metadata().map_err(failed)?;
    }
    if path.is_file() {
        files.push(path.to_owned());
    } else if path.is_dir() && depth < DEPTH_MAX {
        for entry in fs::read_dir(path).map_err(failed)? {
            let entry = entry.map_err(failed)?;
            if !is_hidden(
                &path.to_string_lossy(),
                &entry.file_name().to_string_lossy(),
            ) {
                collect(&entry.path(), depth + 1, files)?;
            }
        }
    }
    Ok(())
}

/// Reads a hand-in, or the hand-ins in a zip. Only a zip can fail as a whole.
fn submissions_in(path: &Path, name: &str) -> Result<Vec<Submission>, Text> {
    let read = |limit| start_of(path, limit).map_err(|error| io_reason(&error));
    match read(HAND_IN_BYTES_MAX) {
        Ok(start) if is_zip(name, &start) => match path
            .metadata()
            .is_ok_and(|it| it.len() > ZIP_BYTES_MAX as u64)
        {
            true => Err(zip_too_large()),
            false => unzip(name, &read(ZIP_BYTES_MAX)?),
        },
        bytes => Ok(vec![(name.to_owned(), bytes)]),
    }
}

fn table(rows: &[GradeRow], out_of: usize) -> String {
    let marks = |marks: &[QuestionResult]| {
        let shown = marks
            .iter()
            .map(|it| if it.is_right { '✓' } else { it.sign() });
        shown.map(String::from).collect::<Vec<_>>().join(" ")
    };
    let cells = |row: &GradeRow| {
        [
            row.name.clone(),
            row.participant().unwrap_or_default().to_owned(),
            row.variant.map(|it| it.to_string()).unwrap_or_default(),
            row.verdict().get(lang()).to_owned(),
            row.faults().map(|it| it.to_string()).unwrap_or_default(),
            marks(&row.answers),
            marks(&row.practice),
            if row.is_graded {
                format!("{}/{out_of}", row.points())
            } else {
                String::new()
            },
            row.note().get(lang()).to_owned(),
        ]
    };
    let head = [
        ("name", "姓名"),
        ("participant", "平台编号"),
        ("variant", "变体"),
        ("task", "任务"),
        ("faults", "故障数"),
        ("answers", "问题"),
        ("practice", "练习"),
        ("points", "得分"),
        ("note", "备注"),
    ];
    let mut lines = vec![head.map(|(en, zh)| lang().pick(en, zh).to_owned())];
    lines.extend(rows.iter().map(cells));
    let is_used = |column: &usize| lines[1..].iter().any(|it| !it[*column].is_empty());
    let widest = |column: usize| {
        (
            column,
            lines.iter().map(|it| it[column].width()).max().unwrap_or(0),
        )
    };
    let columns: Vec<(usize, usize)> = (0..head.len()).filter(is_used).map(widest).collect();
    let line = |cells: &[String; 9]| {
        let padded = columns
            .iter()
            .map(|(at, widest)| cells[*at].clone() + &" ".repeat(widest + 2 - cells[*at].width()));
        padded.collect::<String>().trim_end().to_owned() + "\n"
    };
    lines.iter().map(line).collect()
}

fn totals(rows: &[GradeRow], homework: &Homework) -> String {
    let count = |is: fn(&GradeRow) -> bool| rows.iter().filter(|it| is(it)).count();
    let solved = homework.lesson().task().map(
        |_| text!(", {n} solved", "，{n} 份完成了任务"; n = count(|it| it.faults().is_some())),
    );
    let totals = say!(
        lang(),
        "{graded} of {all} graded{solved}, {noted} with a note",
        "共 {all} 份，{graded} 份已评分{solved}，{noted} 份有备注";
        graded = count(|it| it.is_graded), all = rows.len(),
        solved = solved.unwrap_or_default(), noted = count(|it| !it.notes.is_empty())
    );
    format!("\n{totals}\n")
}
