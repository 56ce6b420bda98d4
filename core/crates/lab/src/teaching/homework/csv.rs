//! The grades as a file for a spreadsheet.

use zablab_store::base::{Lang, Text};

use super::student::half_width;
use super::{GradeRow, Gradebook};

impl Gradebook {
    /// Returns one CSV line per file, following RFC 4180. Excel needs the byte order mark to read it as UTF-8.
    pub fn csv(&self, lang: Lang) -> String {
        let homework = self.homework();
        let (questions, practice) = (homework.questions().len(), homework.practice_count());
        let mut head = vec![
            text!("Name", "姓名"),
            text!("Variant", "变体"),
            text!("Points", "得分"),
            text!("Out of", "满分"),
            text!("Task", "任务"),
            text!("Faults", "故障数"),
        ];
        head.extend((1..=questions).map(|n| text!("Q{n}", "问题{n}"; n)));
        head.extend((1..=practice).map(|n| text!("P{n}", "练习{n}"; n)));
        head.extend([
            text!("Answers", "所选答案"),
            text!("Note", "备注"),
            text!("File", "文件"),
        ]);
        let rows = self.rows();
        // This column is the last, so that the others are in the same place with and without it.
        let has_participants = rows.iter().any(|it| it.participant().is_some());
        head.extend(has_participants.then(|| text!("Participant", "平台编号")));
        let cells = |row: &GradeRow| {
            let graded = |number: usize| shown(row.is_graded.then_some(number));
            let marks: Vec<_> = row.answers.iter().chain(&row.practice).collect();
            let mut cells = vec![
                row.name.clone(),
                shown(row.variant),
                graded(row.points()),
                graded(homework.points_max()),
                row.verdict().get(lang).to_owned(),
                shown(row.faults()),
            ];
            let point = |at: usize| shown(marks.get(at).map(|it| u8::from(it.is_right)));
            cells.extend((0..questions + practice).map(point));
            let signs: Vec<String> = marks.iter().map(|it| it.sign().to_string()).collect();
            cells.extend([
                signs.join(" "),
                row.note().get(lang).to_owned(),
                row.file.clone(),
            ]);
            cells.extend(has_participants.then(|| shown(row.participant())));
            line(cells.iter().map(String::as_str))
        };
        let rows: String = rows.iter().map(cells).collect();
        format!(
            "\u{feff}{}{rows}",
            line(head.iter().map(|it: &Text| it.get(lang)))
        )
    }
}

fn shown(number: Option<impl ToString>) -> String {
    number.map(|it| it.to_string()).unwrap_or_default()
}

/// One line of a CSV file.
pub fn line<'a>(cells: impl Iterator<Item = &'a str>) -> String {
    cells.map(cell).collect::<Vec<_>>().join(",") + "\r\n"
}

/// Escapes a cell. A leading apostrophe keeps a spreadsheet from reading text as a formula. In locales where Excel splits cells
/// at semicolons it ignores our quotes, so text after a semicolon is escaped too.
fn cell(text: &str) -> String {
    let as_text = |part: &str| match part
        .trim_start_matches([' ', '"'])
        .chars()
        .next()
        .map(half_width)
    {
        Some('=' | '+' | '-' | '@') => format!("'{part}"),
        _ => part.to_owned(),
    };
    let text: String = text.split_inclusive(';').map(as_text).collect();
    match text.contains([',', ';', '"', '\n', '\r']) {
        true => format!("\"{}\"", text.replace('"', "\"\"")),
        false => text,
    }
}
