//! Packs a folder into an archive that unpacks to a folder of the same name.

use std::fs;
use std::io::Write;
use std::path::Path;
use std::time::UNIX_EPOCH;

use anyhow::{Context, Result};
use flate2::Compression;
use flate2::write::DeflateEncoder;
use rawzip::time::UtcDateTime;
use rawzip::{CompressionMethod, ZipArchiveWriter};
use xshell::{Shell, cmd};

use crate::files;

/// Writes a `.tar.gz`, which keeps the permission to execute.
pub(super) fn tar(parent: &Path, folder: &str, file: &Path) -> Result<()> {
    let sh = Shell::new()?;
    let tar = cmd!(sh, "tar -czf {file} -C {parent} {folder}");
    // Without this, the tar of macOS adds a `._` file for extended attributes.
    Ok(tar.env("COPYFILE_DISABLE", "1").run()?)
}

/// Writes a zip with a library, because no zip program is installed on all systems.
pub(super) fn zip(parent: &Path, folder: &str, file: &Path) -> Result<()> {
    let bytes =
        zipped(parent, folder).with_context(|| format!("cannot pack {}", file.display()))?;
    files::write(file, bytes)
}

fn zipped(parent: &Path, folder: &str) -> Result<Vec<u8>> {
    let mut zip = ZipArchiveWriter::new(Vec::new());
    for path in files::below(&parent.join(folder))? {
        let name = format!("{folder}/{path}");
        let source = parent.join(&name);
        let modified = source.metadata()?.modified()?.duration_since(UNIX_EPOCH)?;
        let (mut entry, sums) = zip
            .new_file(name.as_str())
            .last_modified(UtcDateTime::from_unix(modified.as_secs().try_into()?))
            .unix_permissions(0o644)
            .compression_method(CompressionMethod::DEFLATE)
            .start()?;
        let mut writer = sums.wrap(DeflateEncoder::new(&mut entry, Compression::default()));
        writer.write_all(&fs::read(source)?)?;
        let (encoder, descriptor) = writer.finish()?;
        encoder.finish()?;
        entry.finish(descriptor)?;
    }
    Ok(zip.finish()?)
}

/// The name and text of each file in a zip.
#[cfg(test)]
pub(super) fn unzipped(file: &Path) -> Vec<(String, String)> {
    let zip = rawzip::ZipArchive::from_slice(fs::read(file).expect("it was written"));
    let zip = zip.expect("it is a zip");
    let mut all = Vec::new();
    for entry in zip.entries() {
        let entry = entry.expect("an entry");
        let member = zip.get_entry(entry.wayfinder()).expect("a member");
        let inflated = flate2::bufread::DeflateDecoder::new(member.data());
        let text = std::io::read_to_string(member.verifying_reader(inflated));
        let name = String::from_utf8_lossy(entry.file_path().as_bytes()).into_owned();
        all.push((name, text.expect("its checksum is right")));
    }
    all
}
