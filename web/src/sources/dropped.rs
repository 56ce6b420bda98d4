//! Reads as much of dropped or picked files as [`DropKind`] needs to tell what they are.

use js_sys::Uint8Array;
use wasm_bindgen_futures::JsFuture;
use web_sys::File;
use zablab_lab::navigation::{DropKind, DroppedFile, FileFormat};
use zablab_lab::progress::{Progress, ProgressFileError};
use zablab_script::live::RUN_BYTES_MAX;
use zablab_script::scenario::decode_lossy;
use zablab_view::Text;

use super::hand_ins::first_hand_in;
use super::lesson_source::is_image;
use super::upload::{HEAD, Picked, Skips, is_archive, is_named_like_archive};

/// Of later files only the names are looked at.
const STARTS_MAX: usize = 100;

/// The files of one drop, with their paths.
pub struct Dropped {
    pub(crate) kind: DropKind,
    pub(crate) files: Vec<(String, File)>,
    pub(super) skips: Skips,
}

impl Dropped {
    pub(crate) async fn read(picked: Picked) -> Self {
        let mut skips = Skips::default();
        let files = picked.files(&mut skips).await;
        let hand_in = first_hand_in(&files).await;
        let mut seen = Vec::new();
        for (at, (path, file)) in files.iter().enumerate() {
            let start = match at < STARTS_MAX {
                true => start_of(file, HEAD).await,
                false => Vec::new(),
            };
            let format = match path {
                _ if hand_in == Some(path) => FileFormat::HandIns,
                _ if is_image(path) => FileFormat::Image,
                _ if is_named_like_archive(path) => FileFormat::Archive,
                _ if is_archive(path, &start) => FileFormat::RenamedArchive,
                _ => FileFormat::Other,
            };
            let path = path.clone();
            seen.push(DroppedFile {
                path,
                start,
                format,
            });
        }
        let kind = DropKind::of(&seen);
        Self { kind, files, skips }
    }

    /// The name of the first file or folder.
    pub(crate) fn name(&self) -> &str {
        let first = self.files.first();
        (first.and_then(|(path, _)| path.split('/').next())).unwrap_or_default()
    }

    /// What was left out before the files were looked at, and why.
    pub(crate) fn notes(&self) -> Vec<Text> {
        self.skips.notes()
    }

    /// Of a file that is too long, enough is read for the replay to say so.
    pub(crate) async fn run_file(&self) -> (String, String) {
        let (_, file) = &self.files[0];
        let bytes = start_of(file, 2 * RUN_BYTES_MAX + HEAD).await;
        (file.name(), decode_lossy(&bytes).into_owned())
    }

    /// All records as one, or the path of the first that cannot be used.
    pub(crate) async fn progress(&self) -> Result<Progress, (String, ProgressFileError)> {
        let mut all = Progress::default();
        for (path, file) in &self.files {
            let bytes = start_of(file, Progress::FILE_BYTES_MAX as u64 + 1).await;
            all.merge(&Progress::from_file(&bytes).map_err(|why| (path.clone(), why))?);
        }
        Ok(all)
    }
}

/// A file that cannot be read counts as empty. If its name has a meaning, its taker reports that.
async fn start_of(file: &File, length: u64) -> Vec<u8> {
    let Ok(start) = file.slice_with_f64_and_f64(0.0, length as f64) else {
        return Vec::new();
    };
    let buffer = JsFuture::from(start.array_buffer()).await;
    buffer.map_or_default(|buffer| Uint8Array::new(&buffer).to_vec())
}
