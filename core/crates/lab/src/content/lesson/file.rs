//! The rules for every Markdown file that ZabLab opens, a lesson or a unit: its name, its size and its encoding.

use super::LESSON_BYTES_MAX;
use zablab_script::scenario::decode;
use zablab_store::base::Text;

/// Does this name end in `.md` or `.markdown`?
pub fn is_markdown(name: &str) -> bool {
    let ending = name.rsplit_once('.').map(|(_, it)| it.to_ascii_lowercase());
    matches!(ending.as_deref(), Some("md" | "markdown"))
}

/// The error for a file of more than [`LESSON_BYTES_MAX`] bytes.
pub fn too_large() -> Text {
    text!(
        "This file is larger than {most} KiB. Split it into several lessons.",
        "文件超过了 {most} KiB，请拆成几节课。"; most = LESSON_BYTES_MAX >> 10
    )
}

/// Decodes the bytes of a file as UTF-8 or UTF-16.
///
/// # Errors
///
/// If the file has any other encoding.
pub fn text_of(bytes: &[u8]) -> Result<String, Text> {
    if bytes.starts_with(b"PK\x03\x04") {
        return Err(text!(
            "This file is a zip or an office document. Open the lesson's Markdown file instead.",
            "这个文件是 zip 压缩包或 Office 文档，请改为打开课程的 Markdown 文件。"
        ));
    }
    decode(bytes).map(String::from).map_err(|error| {
        text!(
            "Character {column} of line {line} cannot be decoded. Save the file as UTF-8 and open it again.",
            "第 {line} 行的第 {column} 个字符无法解码，请把文件另存为 UTF-8 编码后再打开。";
            line = error.at.line, column = error.at.column
        )
    })
}

/// The names that a translation of this file can have: `NAME.zh.md` and `NAME.en.md` for `NAME.md`.
pub fn translation_names(name: &str) -> [String; 2] {
    let (stem, ending) = name.rsplit_once('.').unwrap_or((name, ""));
    ["zh", "en"].map(|lang| format!("{stem}.{lang}.{ending}"))
}

/// Returns `NAME.md` for the name of a translation, `NAME.zh.md` or `NAME.en.md`, and `None` for any other name.
pub fn original_name(name: &str) -> Option<String> {
    let (rest, ending) = name.rsplit_once('.')?;
    let (stem, lang) = rest.rsplit_once('.')?;
    matches!(lang, "zh" | "en").then(|| format!("{stem}.{ending}"))
}
