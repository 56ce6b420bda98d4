//! The text file that a student hands in. Here is an example, with explanations on the right:
//!
//! ```text
//! ZabLab hand-in 1
//! name: Amara Okafor
//! lesson: I got an OK. Can it still be lost?
//! lesson-id: 7c1e90ab               if the lesson has one
//! version: 5d41402a                 a hash of the lesson's script and right answers
//! checksum: 0b9f3c21                a hash of its task; files up to release 0.8.0 have none
//! variant: 132-7
//! answers: B ? -                    a letter, skipped, not reached
//! practice: A C
//! task: solved                      as claimed by the student's page; grading replays the actions instead
//! actions:
//! …                                 see `task::Attempt`
//! end
//! ```
//! Format 1 must stay readable forever. The parser tolerates what mail programs and editors do to a file: other encodings and
//! line ends, surrounding text, quote markers at the margin, and changed spaces and case.
//! It also reads a hand-in out of HTML.

use std::fmt;

use zablab_script::scenario::decode_lossy;
use zablab_store::base::Text;

use super::html;
use super::student::{Student, half_width, one_line};
use super::variant::Variant;
use crate::Given;

/// The size limit of a file that a student hands in, including any e-mail text around it. The page writes about 300 bytes.
pub const HAND_IN_BYTES_MAX: usize = 128 * 1024;

const HEAD: &str = "ZabLab hand-in";

/// The content of a hand-in file. None of it has been checked against a lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HandIn {
    pub(super) student: Student,
    pub(super) title: String,
    pub(super) id: Option<String>,
    pub(super) version: u32,
    /// The checksum of the homework in which `actions` were performed.
    pub(super) checksum: Option<u32>,
    /// The version that seeds the practice questions. It is an earlier one than `version` if they
    /// were begun before a correction.
    pub(super) practice_version: u32,
    /// The kind and level of each practice question. Files up to release 0.8.0 have none.
    pub(super) practice_kinds: Vec<String>,
    pub(super) variant: Variant,
    pub(super) answers: Vec<Option<Given>>,
    pub(super) practice: Vec<Option<Given>>,
    pub(super) claims_solved: bool,
    /// The script lines of the student's attempt at the exercise. They are kept unparsed, so that the answers can still be
    /// graded if these lines are damaged.
    pub(super) actions: String,
}

impl HandIn {
    /// Whether these bytes contain the header line of a hand-in. The rest of the file may be damaged.
    pub fn is_in(bytes: &[u8]) -> bool {
        lines(&text_of(bytes)).any(|it| format_in(&it).is_some())
    }

    /// # Errors
    /// Says what is wrong with the file.
    pub fn read(bytes: &[u8]) -> Result<Self, Text> {
        if bytes.len() > HAND_IN_BYTES_MAX {
            return Err(too_large());
        }
        let text = text_of(bytes);
        let mut lines = lines(&text).peekable();
        if lines.peek().is_none() {
            return Err(text!("The file is empty", "文件是空的"));
        }
        match lines.find_map(|it| format_in(&it)) {
            Some(1) => {}
            Some(_) => {
                return Err(text!(
                    "Made by a newer ZabLab. Grade it with that version",
                    "由更新版本的 ZabLab 生成，请用那个版本批改"
                ));
            }
            None => {
                return Err(text!(
                    "Not a hand-in. Ask for the file that “Hand in” saves",
                    "不是作业文件，请让学生提交“交作业”保存的文件"
                ));
            }
        }
        let (mut fields, mut actions) = (Fields::default(), None::<String>);
        for line in lines {
            match &mut actions {
                _ if line.eq_ignore_ascii_case("end") => {
                    return fields.hand_in(actions.unwrap_or_default());
                }
                Some(actions) => actions.extend([&line, "\n"]),
                None => actions = fields.take(&line)?.then(String::new),
            }
        }
        Err(text!(
            "The file is cut off. Ask for it again",
            "文件不完整，请让学生重新提交"
        ))
    }

    /// The title of the lesson that the hand-in was made for.
    pub fn title(&self) -> &str {
        &self.title
    }
}

impl fmt::Display for HandIn {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{HEAD} 1\nname: {}", self.student.name())?;
        writeln!(f, "lesson: {}", self.title)?;
        if let Some(id) = &self.id {
            writeln!(f, "lesson-id: {id}")?;
        }
        writeln!(f, "version: {:08x}", self.version)?;
        if let Some(checksum) = self.checksum {
            writeln!(f, "checksum: {checksum:08x}")?;
        }
        if self.practice_version != self.version {
            writeln!(f, "practice-version: {:08x}", self.practice_version)?;
        }
        if !self.practice_kinds.is_empty() {
            writeln!(f, "practice-kinds: {}", self.practice_kinds.join(" "))?;
        }
        writeln!(f, "variant: {}", self.variant)?;
        for (key, all) in [("answers", &self.answers), ("practice", &self.practice)] {
            if !all.is_empty() {
                let signs: String = all.iter().flat_map(|it| [' ', sign(*it)]).collect();
                writeln!(f, "{key}:{signs}")?;
            }
        }
        if !self.actions.is_empty() {
            let not = if self.claims_solved { "" } else { "not " };
            writeln!(
                f,
                "task: {not}solved\nactions:\n{}",
                self.actions.trim_end()
            )?;
        }
        writeln!(f, "end")
    }
}

pub(super) fn too_large() -> Text {
    text!("Too large for a hand-in", "文件太大，不是作业文件")
}

/// Returns the character that represents an answer in a hand-in file: its letter, `?` if skipped, or `-` if not reached.
pub(super) fn sign(given: Option<Given>) -> char {
    match given {
        Some(Given::Answer(at)) => char::from(b'A' + at.min(25) as u8),
        Some(Given::Skipped) => '?',
        None => '-',
    }
}

/// Tags after a plain header are left alone, because they may be data that the student has typed.
fn text_of(bytes: &[u8]) -> String {
    let text = decode_lossy(bytes);
    let is_html = lines(&text)
        .take_while(|line| format_in(line).is_none())
        .any(|line| html::has_markup(&line));
    if is_html {
        html::text_of(&text)
    } else {
        text.into_owned()
    }
}

/// Returns the non-empty lines, without the quote markers of mail programs.
fn lines(text: &str) -> impl Iterator<Item = String> {
    let is_margin = |it: char| it.is_whitespace() || matches!(it, '>' | '\u{feff}' | '\u{1a}');
    let lines = text.split(['\n', '\r']);
    let lines = lines.map(move |it| it.trim_start_matches(is_margin).trim_end());
    lines
        .filter(|it| !it.is_empty())
        .map(|it| it.replace('\u{a0}', " "))
}

fn format_in(line: &str) -> Option<u32> {
    let (head, number) = line.rsplit_once(char::is_whitespace)?;
    let is_head = head.len() < 2 * HEAD.len() && one_line(head).eq_ignore_ascii_case(HEAD);
    number.parse().ok().filter(|_| is_head)
}

#[derive(Default)]
struct Fields([Option<String>; KEYS.len()]);

const KEYS: [&str; 11] = [
    "name",
    "lesson",
    "lesson-id",
    "version",
    "checksum",
    "practice-version",
    "practice-kinds",
    "variant",
    "answers",
    "practice",
    "task",
];

impl Fields {
    /// Reads one line, and returns true if it is `actions:`. Unknown lines are ignored, because mail programs wrap long ones.
    fn take(&mut self, line: &str) -> Result<bool, Text> {
        let (key, value) = line.split_once([':', '：']).unwrap_or_default();
        let key = key.trim().to_lowercase();
        if let Some(at) = KEYS.iter().position(|it| *it == key)
            && self.0[at].replace(one_line(value)).is_some()
        {
            return Err(text!("The line “{key}:” is there twice", "“{key}:”这一行出现了两次"; key));
        }
        Ok(key == "actions")
    }

    fn hand_in(self, actions: String) -> Result<HandIn, Text> {
        let damaged = |key: &str| text!("The line “{key}:” is missing or damaged", "“{key}:”这一行缺失或已损坏"; key);
        let [
            name,
            title,
            id,
            version,
            checksum,
            practice_version,
            practice_kinds,
            variant,
            answers,
            practice,
            task,
        ] = self.0.map(Option::unwrap_or_default);
        if name.contains(char::REPLACEMENT_CHARACTER) {
            return Err(text!(
                "The name is not UTF-8 text. Save the file as UTF-8",
                "姓名不是 UTF-8 文本，请把文件另存为 UTF-8 编码"
            ));
        }
        let narrow = |text: &str| text.chars().map(half_width).collect::<String>();
        let hash = |text: &str| u32::from_str_radix(&narrow(text), 16).ok();
        let student = Student::named(&name).map_err(|_| damaged("name"))?;
        let version = hash(&version).ok_or_else(|| damaged("version"))?;
        Ok(HandIn {
            student,
            title,
            id: (!id.is_empty()).then_some(id),
            version,
            checksum: hash(&checksum),
            practice_version: match &*practice_version {
                "" => version,
                text => hash(text).ok_or_else(|| damaged("practice-version"))?,
            },
            practice_kinds: practice_kinds
                .split_whitespace()
                .map(str::to_owned)
                .collect(),
            variant: Variant::parse(&narrow(&variant)).ok_or_else(|| damaged("variant"))?,
            answers: givens(&narrow(&answers)).ok_or_else(|| damaged("answers"))?,
            practice: givens(&narrow(&practice)).ok_or_else(|| damaged("practice"))?,
            claims_solved: task.to_lowercase().starts_with("solved"),
            actions,
        })
    }
}

fn givens(signs: &str) -> Option<Vec<Option<Given>>> {
    /// An upper bound on the number of answers. No lesson within the size limit has this many questions.
    const MOST: usize = 10_000;
    let given = |sign: &str| match *sign.to_ascii_uppercase().as_bytes() {
        [letter @ b'A'..=b'Z'] => Some(Some(Given::Answer(usize::from(letter - b'A')))),
        [b'?'] => Some(Some(Given::Skipped)),
        _ => matches!(sign, "-" | "–" | "—").then_some(None),
    };
    signs.split_whitespace().take(MOST).map(given).collect()
}
