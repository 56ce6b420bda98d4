//! Reads the files that a teacher drops for grading, also out of the zip that a learning platform delivers.

use js_sys::Uint8Array;
use wasm_bindgen_futures::JsFuture;
use web_sys::File;
use zablab_lab::Lab;
use zablab_lab::homework::platform::{
    self, Submission, ZIP_BYTES_MAX, is_submission, is_zip, unzip, zip_too_large,
};
use zablab_lab::homework::{HAND_IN_BYTES_MAX, HandIn};
use zablab_lab::lesson::is_markdown;
use zablab_view::Text;

use crate::sources::upload::paths_in_zip;

/// How many of the dropped files are inspected to decide whether the drop contains hand-ins.
const LOOKED_AT_MAX: usize = 30;

/// The path of a file that is a hand-in, or a zip of them.
pub(super) async fn first_hand_in(files: &[(String, File)]) -> Option<&String> {
    let others = files
        .iter()
        .filter(|(path, _)| !is_lesson(path) && !is_hidden(path));
    let others = others.filter(|(path, _)| is_zip(path, &[]) || !Lab::wants_file(path));
    for (path, file) in others.take(LOOKED_AT_MAX) {
        let Ok(start) = start_of(file, HAND_IN_BYTES_MAX).await else {
            continue;
        };
        let is_meant = match is_zip(path, &start) {
            true => is_zip_of_hand_ins(file, &start).await,
            false => HandIn::is_in(&start),
        };
        if is_meant {
            return Some(path);
        }
    }
    None
}

/// A zip may also hold the disks of servers, with gigabytes of logs. So only its names are read, unless `start` is all of it.
async fn is_zip_of_hand_ins(file: &File, start: &[u8]) -> bool {
    let paths = paths_in_zip(file).await;
    if paths
        .iter()
        .any(|it| Lab::wants_file(it) && !is_submission(it))
    {
        return false;
    }
    let has_hand_in = |all: Vec<Submission>| {
        all.iter()
            .any(|it| it.1.as_deref().is_ok_and(HandIn::is_in))
    };
    paths.iter().any(|it| is_submission(it)) || unzip("", start).is_ok_and(has_hand_in)
}

/// Whether this is a hidden file. The name of a folder that was dropped itself does not count.
pub(crate) fn is_hidden(path: &str) -> bool {
    let (folder, inside) = path.split_once('/').unwrap_or(("", path));
    platform::is_hidden(folder, inside)
}

/// The class must not be graded by a Markdown file that a student has uploaded.
pub(crate) fn is_lesson(path: &str) -> bool {
    is_markdown(path) && !platform::is_from_platform(path)
}

/// Reads a hand-in, or the hand-ins in a zip. Only a zip can fail as a whole.
pub(crate) async fn submissions_in(path: String, file: &File) -> Result<Vec<Submission>, Text> {
    match start_of(file, HAND_IN_BYTES_MAX).await {
        Ok(start) if is_zip(&path, &start) => match file.size() > ZIP_BYTES_MAX as f64 {
            true => Err(zip_too_large()),
            false => unzip(&path, &start_of(file, ZIP_BYTES_MAX).await?),
        },
        bytes => Ok(vec![(path, bytes)]),
    }
}

/// Reads at most one byte more than `limit`, which is enough to reject a larger file.
async fn start_of(file: &File, limit: usize) -> Result<Vec<u8>, Text> {
    let unreadable = |_| {
        text!(
            "The browser cannot read this file",
            "浏览器无法读取这个文件"
        )
    };
    let start = file.slice_with_i32_and_i32(0, limit as i32 + 1);
    let buffer = JsFuture::from(start.map_err(unreadable)?.array_buffer()).await;
    Ok(Uint8Array::new(&buffer.map_err(unreadable)?).to_vec())
}
