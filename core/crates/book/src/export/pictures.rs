//! The picture files of an article in Markdown.

use data_encoding::BASE64;
use zablab_view::figure::{Figure, Style};
use zablab_view::{Lang, Text};

use crate::site::OutputFile;
use crate::site::document::STYLES;
use crate::tree::Stage;

/// An article shows these marks only while a reply is unfolded.
const UNANSWERED: &str = ".ink-answered { opacity: 0 }";

pub(super) struct Pictures {
    folder: String,
    figure: Figure,
    pub(super) files: Vec<OutputFile>,
}

impl Pictures {
    pub(super) fn new(name: &str, title: &str, lang: Lang) -> Self {
        let [tokens, stage, ..] = STYLES;
        let style = Style::of(&[tokens, stage, UNANSWERED].concat());
        Self {
            folder: format!("{name}-pictures"),
            figure: Figure::new(Text::same(title), lang, style),
            files: Vec::new(),
        }
    }

    /// Saves a stage as a file that needs no style sheet, and returns its path.
    pub(super) fn stage(&mut self, stage: &Stage) -> String {
        let size = (stage.width as f32, stage.height as f32);
        let file = self.figure.file(size, &stage.description, &stage.body);
        self.add("svg", file.text.into_bytes())
    }

    /// Saves an image of the author's, and returns its path.
    pub(super) fn image(&mut self, data_url: &str) -> Option<String> {
        let (kind, letters) = data_url
            .strip_prefix("data:image/")?
            .split_once(";base64,")?;
        let ending = kind
            .split(|sign: char| !sign.is_ascii_alphabetic())
            .next()?;
        Some(self.add(ending, BASE64.decode(letters.as_bytes()).ok()?))
    }

    fn add(&mut self, ending: &str, content: Vec<u8>) -> String {
        let path = format!("{}/{}.{ending}", self.folder, self.files.len() + 1);
        self.files.push(OutputFile::new(&path, content));
        path
    }
}
