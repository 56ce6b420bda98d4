//! Where a teacher's lesson comes from: files that are dropped or chosen, an address on the page's own site, or a link.
//!
//! ```text
//!   NAME.md, NAME.zh.md        ─┐
//!   ?lesson=…&translation=…    ─┼─► Lesson::read ─┬─► Found, for the lab
//!   #lesson=…                  ─┘                 └─► Problems, for a sheet
//! ```

mod problems;
mod served;

use std::sync::Arc;

use js_sys::Uint8Array;
use wasm_bindgen_futures::JsFuture;
use web_sys::File;
use zablab_lab::lesson::{LESSON_BYTES_MAX, Lesson, LessonFiles};
use zablab_script::scenario::decode;
use zablab_view::Text;

pub(crate) use self::problems::ProblemSheet;
pub use self::problems::Problems;
use crate::place;

/// The page stands still while it checks a file. This is enough for all seeds of a lesson of 2,000 steps.
const CHECKED_STEPS: u64 = 42_000;

/// A lesson that was read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Found {
    pub(crate) lesson: Arc<Lesson>,
    /// The fragment of its address, which may name a moment and a run.
    pub(crate) fragment: String,
    /// It was fetched from the address in `?lesson=`.
    pub(crate) is_served: bool,
    /// For its author, who is the likely one to open it from a file. Those who follow a link are not troubled with them.
    pub(crate) warnings: Problems,
}

/// A lesson, or all that is wrong with it.
pub type Outcome = Result<Found, Problems>;

/// Does the address name a lesson or carry one?
pub(crate) fn is_in_address() -> bool {
    place::carries_lesson() || place::lesson_files().is_some()
}

/// The lesson of the address, if it has one.
pub(crate) async fn from_address() -> Option<Outcome> {
    if let Some(carried) = from_fragment() {
        return Some(carried);
    }
    let (lesson, translation) = place::lesson_files()?;
    let mut files = vec![(lesson.clone(), served::bytes(&lesson).await)];
    if let Some(translation) = translation {
        files.push((translation.clone(), served::bytes(&translation).await));
    }
    Some(from_bytes(&files).map(|lesson| Found {
        lesson,
        fragment: place::hash(),
        is_served: true,
        warnings: Problems::default(),
    }))
}

/// The lesson that the address carries behind `#`, if it carries one.
pub(crate) fn from_fragment() -> Option<Outcome> {
    let fragment = place::hash();
    let names = ["#lesson", "#translation"];
    let files = LessonFiles::from_fragment(&fragment)?.map_err(Problems::one);
    let lesson = files.and_then(|files| read(files, &names));
    Some(lesson.map(|lesson| Found {
        lesson,
        fragment,
        is_served: false,
        warnings: Problems::default(),
    }))
}

/// The lesson in a file, or in a file and its translation. It is also played, so that an author without the command line
/// learns of an answer that is not what happens.
pub(crate) async fn from_files(mut picked: Vec<(String, File)>) -> Outcome {
    picked.sort_by_key(|(name, _)| name.len());
    let names: Vec<&str> = picked.iter().map(|(name, _)| &**name).collect();
    if !is_one_lesson(&names) {
        return Err(Problems::one(text!(
            "Open one lesson at a time: NAME.md alone, or together with its translation NAME.zh.md.",
            "一次只能打开一课：单独的 NAME.md，或者连同它的译文 NAME.zh.md。"
        )));
    }
    let mut files = Vec::new();
    for (name, file) in &picked {
        files.push((name.clone(), bytes(file).await));
    }
    let lesson = from_bytes(&files)?;
    let checked = lesson.check_within(CHECKED_STEPS);
    let problems = Problems::in_files(&checked.problems, &names);
    if checked.problems.iter().any(|it| it.is_error) {
        return Err(problems);
    }
    Ok(Found {
        warnings: problems,
        lesson,
        fragment: String::new(),
        is_served: false,
    })
}

pub(crate) fn is_markdown(name: &str) -> bool {
    let ending = name.rsplit_once('.').map(|(_, it)| it.to_lowercase());
    matches!(ending.as_deref(), Some("md" | "markdown"))
}

/// The shorter name comes first.
fn is_one_lesson(names: &[&str]) -> bool {
    match names {
        [_] => true,
        [lesson, translation] => {
            let stem = lesson.rsplit_once('.').map_or(*lesson, |(stem, _)| stem);
            let rest = translation.strip_prefix(stem).unwrap_or_default();
            rest.starts_with(".zh") || rest.starts_with(".en")
        }
        _ => false,
    }
}

/// One byte more than the limit is enough to tell that a file is too large.
async fn bytes(file: &File) -> Result<Vec<u8>, Text> {
    let unreadable = |_| {
        text!(
            "The browser cannot read this file. Choose it again.",
            "浏览器无法读取这个文件，请重新选择。"
        )
    };
    let head = file.slice_with_f64_and_f64(0.0, (LESSON_BYTES_MAX + 1) as f64);
    let buffer = JsFuture::from(head.map_err(unreadable)?.array_buffer()).await;
    Ok(Uint8Array::new(&buffer.map_err(unreadable)?).to_vec())
}

/// The lesson comes first, then its translation if there is one.
fn from_bytes(files: &[(String, Result<Vec<u8>, Text>)]) -> Result<Arc<Lesson>, Problems> {
    let names: Vec<&str> = files.iter().map(|(name, _)| &**name).collect();
    let (mut texts, mut problems) = (Vec::new(), Problems::default());
    for (name, bytes) in files {
        match bytes.as_deref().map_err(Text::clone).and_then(text_of) {
            Ok(text) => texts.push(text),
            Err(why) => problems.add(name.clone(), why, true),
        }
    }
    let mut texts = texts.into_iter();
    let Some(lesson) = texts.next().filter(|_| problems.is_empty()) else {
        return Err(problems);
    };
    let translation = texts.next();
    let files = LessonFiles {
        lesson,
        translation,
    };
    read(files, &names)
}

fn text_of(bytes: &[u8]) -> Result<String, Text> {
    if bytes.len() > LESSON_BYTES_MAX {
        return Err(text!(
            "This file is larger than {most} KiB. Split it into shorter lessons.",
            "这个文件超过了 {most} KiB，请把它拆成几课。";
            most = LESSON_BYTES_MAX >> 10
        ));
    }
    decode(bytes).map(String::from).ok_or_else(|| {
        text!(
            "This file is not UTF-8 text. Save it as UTF-8 and open it again.",
            "这个文件不是 UTF-8 文本，请另存为 UTF-8 编码后再打开。"
        )
    })
}

fn read(files: LessonFiles, names: &[&str]) -> Result<Arc<Lesson>, Problems> {
    let lesson = Lesson::read(files).map(Arc::new);
    lesson.map_err(|all| Problems::in_files(&all, names))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[wasm_bindgen_test::wasm_bindgen_test(unsupported = test)]
    fn two_files_are_one_lesson_only_if_one_translates_the_other() {
        assert!(is_one_lesson(&["week 7.zh.md"]));
        assert!(is_one_lesson(&["week.7.md", "week.7.zh.md"]));
        assert!(!is_one_lesson(&["week1.md", "week10.md"]));
        assert!(!is_one_lesson(&["a.md", "b.zh.md"]));
        assert!(!is_one_lesson(&["a.md", "b.md", "a.zh.md"]));
    }
}
