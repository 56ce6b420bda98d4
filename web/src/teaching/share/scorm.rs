//! Packages a lesson as a SCORM 1.2 zip for learning platforms such as Moodle.
//!
//! ```text
//!   imsmanifest.xml   what is in the zip
//!   index.html        relays between the platform's API and the lesson in its frame (see [`crate::browser::host`])
//!   lesson.html       the page as one file
//! ```
//! The files are deflated, because platforms limit the size of an upload.

use std::error::Error;
use std::io::Write;

use flate2::Compression;
use flate2::write::DeflateEncoder;
use rawzip::time::UtcDateTime;
use rawzip::{CompressionMethod, ZipArchiveWriter};
use zablab_lab::navigation::Key;

use crate::teaching::share::single::{Saved, escaped};

const MANIFEST: &str = include_str!("../../../../static/scorm/imsmanifest.xml");
const INDEX: &str = include_str!("../../../../static/scorm/index.html");

/// Builds the zip around a page that was saved as one file.
pub(crate) fn package(saved: &Saved, page: &str) -> Result<Vec<u8>, Box<dyn Error>> {
    let fill = |text: &str| {
        text.replace("{lang}", saved.lang.tag())
            .replace("{identifier}", &identifier(saved))
            .replace("{title}", &escaped(&saved.title))
    };
    let now = UtcDateTime::from_unix((js_sys::Date::now() / 1_000.0) as i64);
    let mut zip = ZipArchiveWriter::new(Vec::new());
    for (name, text) in [
        ("imsmanifest.xml", fill(MANIFEST).as_str()),
        ("index.html", &fill(INDEX)),
        ("lesson.html", page),
    ] {
        let file = zip.new_file(name).last_modified(now);
        let (mut entry, sums) = file
            .compression_method(CompressionMethod::DEFLATE)
            .start()?;
        let mut writer = sums.wrap(DeflateEncoder::new(&mut entry, Compression::default()));
        writer.write_all(text.as_bytes())?;
        let (encoder, descriptor) = writer.finish()?;
        encoder.finish()?;
        entry.finish(descriptor)?;
    }
    Ok(zip.finish()?)
}

/// The id of the bundled scenario that the saved URL names in `?s=`. It is empty for a script or for a lesson that a teacher
/// wrote.
fn scenario(saved: &Saved) -> String {
    saved.asked().get(Key::Scenario).unwrap_or_default()
}

/// The package's identifier. It depends only on the language and on the URL's query and fragment, not on the host. A
/// learning platform can therefore tell an update from a different package.
fn identifier(saved: &Saved) -> String {
    let id = scenario(saved);
    let name = match id.as_str() {
        "" => "script",
        id => id,
    };
    let sum = crc32fast::hash(saved.asked().to_string().as_bytes());
    format!("zablab-{name}-{}-{sum:08x}", saved.lang.tag())
}

#[cfg(test)]
mod tests {
    use zablab_view::Lang;

    use super::*;

    #[wasm_bindgen_test::wasm_bindgen_test(unsupported = test)]
    fn the_identifier_depends_on_the_run_and_not_on_the_host() {
        let of = |address: &str| {
            identifier(&Saved {
                title: String::new(),
                address: address.to_owned(),
                lang: Lang::En,
                still: false,
            })
        };
        let lesson = of("/a/?s=leader-dies&ui=embed");
        assert!(lesson.starts_with("zablab-leader-dies-en-"), "{lesson}");
        assert_eq!(lesson, of("/b/?s=leader-dies&ui=embed"));
        assert_ne!(lesson, of("/a/?s=leader-dies&ui=embed#run=a"));
        assert_ne!(of("?ui=embed#run=a"), of("?ui=embed#run=b"));
    }
}
