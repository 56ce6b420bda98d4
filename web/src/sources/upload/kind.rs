//! Detects whether a dropped file is an archive, and of which format. Its first bytes decide, because browsers and people
//! rename archives.

use std::io::Read;

use flate2::bufread::MultiGzDecoder;
use zablab_lab::Unpacking;

use super::inflate::GZIP;

/// How many bytes are examined: enough for a tar header after a gzip header with a long name.
pub(crate) const HEAD: u64 = 16 << 10;

/// The magic bytes of a zip: with a member, empty, or split.
const ZIP: [&[u8]; 3] = [b"PK\x03\x04", b"PK\x05\x06", b"PK\x07\x08"];
/// The magic bytes of bzip2, xz, Zstandard, LZ4, 7-Zip and RAR.
const UNSUPPORTED: [&[u8]; 6] = [
    b"BZh",
    b"\xfd7zXZ\0",
    b"\x28\xb5\x2f\xfd",
    b"\x04\x22\x4d\x18",
    b"7z\xbc\xaf\x27\x1c",
    b"Rar!\x1a\x07",
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum UploadKind {
    Tar,
    GzippedTar,
    Zip,
    /// A compression format that the page cannot read.
    Unsupported,
    /// Not an archive. This includes a snapshot that its server has gzipped.
    Plain,
}

impl UploadKind {
    pub(super) fn of(path: &str, head: &[u8]) -> Self {
        let begins = |head: &[u8], all: &[&[u8]]| all.iter().any(|magic| head.starts_with(magic));
        let is_gzip = head.starts_with(GZIP);
        let mut inner = Vec::new();
        if is_gzip {
            // `head` is only the start of the gzip stream, so decoding it is expected to fail. The bytes decoded before the
            // error are enough to detect the format inside.
            let _ = MultiGzDecoder::new(head).take(512).read_to_end(&mut inner);
        }
        if Unpacking::recognises(head) {
            Self::Tar
        } else if Unpacking::recognises(&inner) {
            Self::GzippedTar
        } else if begins(head, &ZIP) && !name(path).ends_with(".jar") {
            // A jar has the format of a zip, but it is part of ZooKeeper's installation and holds no data, so it is not
            // unpacked.
            Self::Zip
        } else if begins(head, &UNSUPPORTED) || begins(&inner, &ZIP) || inner.starts_with(GZIP) {
            Self::Unsupported
        } else {
            // Fall back to the name, so that a damaged archive is opened and gets a precise error.
            match Self::by_name(path) {
                Self::Tar | Self::Zip if is_gzip => Self::GzippedTar,
                kind => kind,
            }
        }
    }

    fn by_name(path: &str) -> Self {
        let name = name(path);
        match name.rsplit_once('.').unwrap_or_default() {
            // macOS keeps the attributes of `x.tar` in `._x.tar`.
            _ if name.starts_with("._") => Self::Plain,
            (_, "tar") => Self::Tar,
            (_, "tgz") => Self::GzippedTar,
            (stem, "gz") if stem.contains(".tar") => Self::GzippedTar,
            (_, "zip") => Self::Zip,
            (stem, "bz2" | "xz" | "zst" | "lz4") if stem.contains(".tar") => Self::Unsupported,
            (_, "7z" | "rar") => Self::Unsupported,
            _ => Self::Plain,
        }
    }
}

/// Whether a file's name looks like that of an archive. A file inside an archive can be judged only by its name, because its
/// bytes are not read unless it is a file that ZooKeeper would read.
pub(crate) fn is_named_like_archive(path: &str) -> bool {
    UploadKind::by_name(path) != UploadKind::Plain
}

/// Whether a file with these first bytes is an archive. An office document is a zip too, but no one
/// means it as such.
pub(crate) fn is_archive(path: &str, head: &[u8]) -> bool {
    const OFFICE: [&str; 6] = [".docx", ".pptx", ".xlsx", ".odt", ".odp", ".ods"];
    let name = name(path);
    UploadKind::of(path, head) != UploadKind::Plain && !OFFICE.iter().any(|it| name.ends_with(it))
}

fn name(path: &str) -> String {
    path.rsplit('/').next().unwrap_or(path).to_ascii_lowercase()
}

#[cfg(test)]
mod tests {
    use super::super::inflate::tests::gzipped;
    use super::*;

    #[wasm_bindgen_test::wasm_bindgen_test(unsupported = test)]
    fn the_first_bytes_decide_and_the_name_only_when_they_say_nothing() {
        let mut download = zablab_lab::Lab::new(&zablab_lab::sandbox(3, 0, ""))
            .expect("it runs")
            .download_run();
        let tar = download.next(512).expect("a header");
        let in_members = [gzipped(&tar[..9]), gzipped(&tar[9..])].concat();
        for name in ["x.tar", "X.TAR.GZ", "x.tar (1).gz", "x.zip", "x", "log.1"] {
            assert_eq!(UploadKind::of(name, &tar), UploadKind::Tar);
            assert_eq!(UploadKind::of(name, &gzipped(&tar)), UploadKind::GzippedTar);
            assert_eq!(UploadKind::of(name, &in_members), UploadKind::GzippedTar);
            assert_eq!(UploadKind::of(name, b"PK\x03\x04"), UploadKind::Zip);
            assert_eq!(UploadKind::of(name, b"\xfd7zXZ\0"), UploadKind::Unsupported);
            assert_eq!(
                UploadKind::of(name, &gzipped(&gzipped(&tar))),
                UploadKind::Unsupported
            );
        }
        let snapshot = gzipped(&b"ZKSN".repeat(200));
        assert_eq!(
            UploadKind::of("a.tar/snapshot.5.gz", &snapshot),
            UploadKind::Plain
        );
        assert_eq!(
            UploadKind::of("lib/netty.jar", b"PK\x03\x04"),
            UploadKind::Plain
        );
        assert_eq!(
            UploadKind::of("._x.tar.gz", b"\0\x05\x16\x07"),
            UploadKind::Plain
        );
        assert_eq!(UploadKind::of("x.TGZ", b"<html>"), UploadKind::GzippedTar);
    }
}
