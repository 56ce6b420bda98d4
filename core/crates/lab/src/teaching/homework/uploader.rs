//! Reads from a file's path who has uploaded it to a learning platform.
//!
//! ```text
//!   Moodle   Amara Okafor_4101_assignsubmission_file/a.txt   or with `_` in place of the `/`
//!            Group A_17_assignsubmission_file/a.txt          17 is the group's number
//!   Canvas   okaforamara_LATE_4101_880213_a.txt              880213 is the upload's number
//!            okaforamara_4101_text.html                      typed text
//!            anon_x7Kq2_880213_a.txt                         anonymous grading
//! ```
//! A wrong number gives the points to somebody else, so a path with two readings gives none.

use super::Student;

pub(super) const MOODLE_MARK: &str = "_assignsubmission_";
const GROUP_WORDS: [&str; 12] = [
    "group",
    "team",
    "pair",
    "gruppe",
    "groupe",
    "grupo",
    "gruppo",
    "grupa",
    "groep",
    "equipo",
    "équipe",
    "группа",
];
/// The same for languages that put no spaces between words.
const GROUP_SIGNS: [&str; 7] = ["组", "組", "队", "隊", "グループ", "チーム", "그룹"];

pub(super) struct Uploader<'a> {
    name: &'a str,
    /// The platform's number for the uploader, if the path has only one reading.
    pub(super) number: Option<&'a str>,
    /// Moodle's paths have the same form for a group and a student, and a group can have any name.
    pub(super) may_be_group: bool,
}

impl<'a> Uploader<'a> {
    /// Returns `None` if no platform has made this path.
    pub(super) fn of(path: &'a str) -> Option<Self> {
        let parts = || path.split(['/', '\\']);
        // Canvas names only files, and the first zip may have its name from the teacher.
        let mut zips = parts().filter(|part| part.to_ascii_lowercase().ends_with(".zip"));
        let upload = zips.nth(1).or_else(|| parts().next_back())?;
        parts()
            .find_map(Self::on_moodle)
            .or_else(|| Self::on_canvas(upload))
    }

    /// Whether the student typed the name that the platform has. Canvas reorders its words and
    /// joins them, so only the letters are compared.
    pub(super) fn is_called(&self, student_key: &str) -> bool {
        Student::named(self.name).is_ok_and(|own| {
            let is_as_frequent = |letter: char| {
                own.key().matches(letter).count() == student_key.matches(letter).count()
            };
            own.key().len() == student_key.len() && student_key.chars().all(is_as_frequent)
        })
    }

    fn on_moodle(part: &'a str) -> Option<Self> {
        let (before, _) = part.split_once(MOODLE_MARK)?;
        let (name, number) = before.rsplit_once('_').unwrap_or((before, ""));
        // Older versions have a folder for each member, `GROUP-NAME_NUMBER_assignsubmission_file_`.
        let is_member = part.ends_with('_') && name.contains('-');
        let is_student = is_number(number) && (is_member || !is_group(name));
        Some(Self {
            name,
            number: is_student.then_some(number),
            may_be_group: !is_member,
        })
    }

    fn on_canvas(file: &'a str) -> Option<Self> {
        let words: Vec<&str> = file.split('_').collect();
        if let ["anon", _, _, ..] | ["LATE", "anon", _, _, ..] = words[..] {
            return Some(Self {
                name: "",
                number: None,
                may_be_group: false,
            });
        }
        let name_end = words
            .iter()
            .position(|word| is_number(word) || *word == "LATE")?;
        let (name, rest) = words.split_at(name_end);
        let name = &file[..name.join("_").len()];
        let is_removed_by_canvas =
            |sign: char| sign.is_ascii() && !matches!(sign, 'a'..='z' | '0'..='9' | '_');
        if name.is_empty() || name.contains(is_removed_by_canvas) {
            return None;
        }
        let (is_late, rest) = match rest {
            ["LATE", rest @ ..] | [_, "LATE", rest @ ..] => (true, rest),
            _ => (false, rest),
        };
        let is_typed = |word: &str| matches!(word, "text.html" | "link.html");
        let number = match *rest {
            [student, file] if is_number(student) && is_typed(file) => Some(student),
            [student, upload, next, ..] if is_number(student) && is_upload(upload) => {
                // The first number may also be the end of the name, as in `team_3_5104_880218_`.
                (is_late || !(is_number(next) || is_typed(next))).then_some(student)
            }
            _ => return None,
        };
        Some(Self {
            name,
            number,
            may_be_group: false,
        })
    }
}

fn is_number(word: &str) -> bool {
    !word.is_empty() && word.bytes().all(|sign| sign.is_ascii_digit())
}

/// Tells the number of an upload from the parts of a date.
fn is_upload(word: &str) -> bool {
    let is_year = word.len() == 4 && word.starts_with("20");
    is_number(word) && word.len() > 2 && !word.starts_with('0') && !is_year
}

/// Guards against a teacher who has called group work individual by mistake.
fn is_group(name: &str) -> bool {
    let name = name.to_lowercase();
    let mut words = name.split(|sign: char| !sign.is_alphabetic());
    words.any(|word| GROUP_WORDS.contains(&word))
        || GROUP_SIGNS.iter().any(|sign| name.contains(sign))
}
