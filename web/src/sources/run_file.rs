//! Finds and reads a run file among dropped or picked files. Its first line decides, not its name.

use js_sys::Uint8Array;
use wasm_bindgen_futures::JsFuture;
use web_sys::File;
use zablab_script::live::{RUN_BYTES_MAX, is_run_file};
use zablab_script::scenario::decode_any;

/// Enough bytes for the first line in UTF-16.
const HEAD: u64 = 256;

/// A run file in a folder of lessons or disks is not what the reader means, so it must come alone.
pub(crate) async fn run_file_in(files: &[(String, File)]) -> Option<&File> {
    let [(_, file)] = files else { return None };
    is_run_file(&start_of(file, HEAD).await?).then_some(file)
}

/// The name and the text. Of a file that is too long, enough is read for the replay to say so.
pub(crate) async fn read_run_file(files: &[(String, File)]) -> Option<(String, String)> {
    let file = run_file_in(files).await?;
    let bytes = start_of(file, 2 * RUN_BYTES_MAX + HEAD).await?;
    Some((file.name(), decode_any(&bytes)))
}

async fn start_of(file: &File, length: u64) -> Option<Vec<u8>> {
    let start = file.slice_with_f64_and_f64(0.0, length as f64).ok()?;
    let buffer = JsFuture::from(start.array_buffer()).await.ok()?;
    Some(Uint8Array::new(&buffer).to_vec())
}
