//! The files that no output replaces: inputs, hand-ins and lessons.

use std::path::{Path, PathBuf};

use same_file::is_same_file;
use zablab_book::export::mark::is_generated;
use zablab_core::lab::homework::{HAND_IN_BYTES_MAX, HandIn};
use zablab_core::lab::lesson::LESSON_BYTES_MAX;
use zablab_core::scenario::decode_lossy;

use super::lang;
use crate::lesson::file::{is_markdown, start_of};
use crate::lesson::folder;

/// Why the regular file `file` must stay, if it must.
pub(super) fn reason(file: &Path, inputs: &[PathBuf]) -> Option<&'static str> {
    // The comparison opens the input, which would wait for ever if that is a pipe.
    let is_it = |input: &PathBuf| input.is_file() && is_same_file(input, file).unwrap_or(false);
    if inputs.iter().any(is_it) {
        Some(lang().pick(
            "this is the script or another input of this command",
            "这是本命令的输入文件",
        ))
    } else if start_of(file, HAND_IN_BYTES_MAX).is_ok_and(|start| HandIn::read(&start).is_ok()) {
        Some(lang().pick("this is a hand-in", "这是学生交的作业"))
    } else {
        may_be_lesson(file).then_some(lang().pick("this may be a lesson", "这可能是课程文件"))
    }
}

/// A translation or an unfinished lesson cannot be told from other Markdown that somebody wrote.
fn may_be_lesson(file: &Path) -> bool {
    if is_markdown(file) {
        return !std::fs::read_to_string(file)
            .is_ok_and(|text| text.is_empty() || is_generated(&text));
    }
    // A lesson may end in `.txt`, which site generators leave alone.
    let has_commands = || {
        start_of(file, LESSON_BYTES_MAX).is_ok_and(|start| decode_lossy(&start).contains("```zab"))
    };
    folder::FILES.iter().any(|name| file.ends_with(name))
        || file.extension().is_some_and(|ending| ending == "txt") && has_commands()
}
