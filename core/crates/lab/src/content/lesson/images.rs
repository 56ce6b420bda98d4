//! The images of a lesson.
//!
//! A lesson carries its images in its own Markdown, as link reference definitions whose label is the address that the author wrote:
//!
//! ```text
//! ![Three servers](img/quorum.png)
//!
//! [img/quorum.png]: <data:image/png;base64,iVBORw0K…>
//! ```
//! So links, saved files, drafts and homework keep the images without knowing about them, and other Markdown programs show nothing
//! for these lines. The page shows an image only in an `<img>` element, where an SVG can neither run scripts nor load anything.

use std::sync::Arc;

use data_encoding::BASE64;
use litemap::LiteMap;
use zablab_script::scenario::decode_lossy;
use zablab_store::base::Text;

use super::{LESSON_BYTES_MAX, LessonFiles, LessonProblem, markdown};
use crate::base::percent::decoded_path;

/// The size limit of all images of a lesson together. In base64 they still fit into the 5 MiB that a browser stores for a page.
pub const IMAGES_BYTES_MAX: usize = 3 << 20;
/// The size limit of a lesson file that carries its images.
pub const FILE_BYTES_MAX: usize = 2 * LESSON_BYTES_MAX + IMAGES_BYTES_MAX / 3 * 4;
const IMAGES_MAX: usize = 100;
const FORMATS: [&str; 6] = ["png", "jpeg", "gif", "webp", "avif", "svg+xml"];

/// An image in a lesson's text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Image {
    pub(super) data_url: Arc<str>,
    pub(super) description: String,
}

impl Image {
    /// The image as a `data:` URL. An SVG is as its author saved it, so show it only in an `<img>` element.
    pub fn data_url(&self) -> &str {
        &self.data_url
    }

    /// The alternative text.
    pub fn description(&self) -> &str {
        &self.description
    }
}

/// The images that one file carries, as `data:` URLs by their labels.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct FileImages(LiteMap<String, Arc<str>>);

impl FileImages {
    /// Takes the images out of a file. The remaining lines keep their numbers.
    pub(crate) fn split(file: &str) -> (String, Self) {
        let (mut text, mut images) = (String::new(), Self::default());
        for line in file.split_inclusive(['\n', '\r']) {
            match definition(line) {
                Some((label, url)) => {
                    images.0.insert(label.to_owned(), url.into());
                    text += &line[line.trim_end().len()..];
                }
                None => text += line,
            }
        }
        if !images.0.is_empty() {
            text.truncate(text.trim_end().len());
            text.push('\n');
        }
        (text, images)
    }

    pub(crate) fn appended_to(&self, text: &str) -> String {
        if self.0.is_empty() {
            return text.to_owned();
        }
        let mut file = format!("{}\n\n", text.trim_end());
        for (label, url) in &self.0 {
            file.extend(["[", label, "]: <", url, ">\n"]);
        }
        file
    }

    /// Returns the `data:` URL for an address in the text, which may be such a URL itself.
    pub(super) fn get(&self, address: &str) -> Option<Arc<str>> {
        let carried = self.0.get(&label(address)).cloned();
        carried.or_else(|| is_data_url(address).then(|| address.into()))
    }

    /// Adds the images of `other` for which this file has none of its own.
    pub(super) fn inherit(&mut self, other: &Self) {
        for (label, url) in &other.0 {
            self.0
                .entry(label.clone())
                .or_insert_with(|| Arc::clone(url));
        }
    }

    /// The size of the images as files.
    pub(crate) fn bytes(&self) -> usize {
        let size = |url: &Arc<str>| {
            let letters = url.split_once(',').unwrap_or_default().1;
            letters.trim_end_matches('=').len() * 3 / 4
        };
        self.0.values().map(size).sum()
    }
}

fn definition(line: &str) -> Option<(&str, &str)> {
    let (label, url) = line.strip_prefix('[')?.split_once("]:")?;
    let url = url.trim().trim_start_matches('<').trim_end_matches('>');
    is_data_url(url).then_some((label, url))
}

fn is_data_url(url: &str) -> bool {
    let parts = url
        .strip_prefix("data:image/")
        .and_then(|it| it.split_once(";base64,"));
    parts.is_some_and(|(format, letters)| {
        FORMATS.contains(&format)
            && letters
                .bytes()
                .all(|it| it.is_ascii_alphanumeric() || matches!(it, b'+' | b'/' | b'='))
    })
}

/// A label cannot contain brackets or a line break, and a backslash in it would be an escape.
fn label(address: &str) -> String {
    address
        .replace('[', "%5B")
        .replace(']', "%5D")
        .replace('\\', "/")
        .replace(char::is_control, " ")
}

/// The images of a lesson and of its translation, apart from their texts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LessonImages {
    lesson: FileImages,
    translation: FileImages,
}

impl LessonImages {
    /// Separates the texts from the images that they carry.
    pub fn split(files: &LessonFiles) -> (LessonFiles, Self) {
        let (lesson, of_lesson) = FileImages::split(&files.lesson);
        let (translation, of_translation) =
            files.translation.as_deref().map(FileImages::split).unzip();
        let images = Self {
            lesson: of_lesson,
            translation: of_translation.unwrap_or_default(),
        };
        (
            LessonFiles {
                lesson,
                translation,
            },
            images,
        )
    }

    /// Returns the files with the images that they show.
    pub fn carried_by(&self, texts: &LessonFiles) -> LessonFiles {
        let used = self.used_by(texts);
        LessonFiles {
            lesson: used.lesson.appended_to(&texts.lesson),
            translation: (texts.translation.as_deref()).map(|it| used.translation.appended_to(it)),
        }
    }

    fn used_by(&self, texts: &LessonFiles) -> Self {
        let mut used = self.clone();
        if used != Self::default() {
            let labels: Vec<String> = self.addresses(texts).iter().map(|it| label(it)).collect();
            for file in [&mut used.lesson, &mut used.translation] {
                file.0.retain(|it, _| labels.contains(it));
            }
        }
        used
    }

    fn addresses(&self, texts: &LessonFiles) -> Vec<String> {
        let mut all = markdown::image_addresses(&texts.lesson, &self.lesson);
        all.extend(markdown::image_addresses(
            texts.translation.as_deref().unwrap_or_default(),
            &self.translation,
        ));
        all
    }

    /// The addresses of the images that the texts show and that are not here.
    pub fn missing_in(&self, texts: &LessonFiles) -> Vec<String> {
        let mut missing = Vec::new();
        for address in self.addresses(texts) {
            if self.lacks(&address) && missing.len() < IMAGES_MAX && !missing.contains(&address) {
                missing.push(address);
            }
        }
        missing
    }

    fn lacks(&self, address: &str) -> bool {
        let here = self
            .lesson
            .get(address)
            .or_else(|| self.translation.get(address));
        here.is_none() && !address.starts_with("data:")
    }

    /// The files that the limit has kept out of `missing`, each with that reason.
    fn beyond_limit(&self, texts: &LessonFiles, missing: &[String]) -> Vec<(String, Text)> {
        if missing.len() < IMAGES_MAX {
            return Vec::new();
        }
        let why = text!(
            "A lesson can have {most} images at most. Use fewer.",
            "一节课最多有 {most} 张图片，请少用几张。"; most = IMAGES_MAX
        );
        let mut rest = self.addresses(texts);
        rest.retain(|it| self.lacks(it) && !missing.contains(it) && image_path(it).is_some());
        rest.into_iter().map(|it| (it, why.clone())).collect()
    }

    /// The addresses of all images that the texts show from a file of this name, in any folder.
    pub fn addresses_of_file(&self, texts: &LessonFiles, name: &str) -> Vec<String> {
        let mut all = self.addresses(texts);
        all.retain(|it| image_path(it).is_some_and(|path| is_same_file_name(&path, name)));
        all
    }

    /// Adds or replaces the image that the texts show as `address`.
    ///
    /// # Errors
    /// If the bytes are no image, or the images that `texts` show would be too large with it.
    pub fn add(&mut self, address: &str, bytes: &[u8], texts: &LessonFiles) -> Result<(), Text> {
        let mut others = self.used_by(texts).lesson;
        others.0.remove(&label(address));
        if others.bytes() + bytes.len() > IMAGES_BYTES_MAX {
            return Err(images_too_large());
        }
        let format = format_of(bytes).ok_or_else(|| {
            text!(
                "It is not a PNG, JPEG, GIF, WebP, AVIF or SVG image. Save it in one of these formats.",
                "它不是 PNG、JPEG、GIF、WebP、AVIF 或 SVG 图片，请另存为其中一种格式。"
            )
        })?;
        let url = format!("data:image/{format};base64,{}", BASE64.encode(bytes));
        self.lesson.0.insert(label(address), url.into());
        Ok(())
    }
}

pub fn images_too_large() -> Text {
    text!(
        "The images of a lesson can have {most} MiB together. Make them smaller, or use fewer.",
        "一节课的图片合计最多 {most} MiB，请压缩图片或少用几张。"; most = IMAGES_BYTES_MAX >> 20
    )
}

/// Recognises an image by its content, because people rename files.
fn format_of(bytes: &[u8]) -> Option<&'static str> {
    let is_svg = || {
        let text = decode_lossy(bytes);
        let before = text.split_once("<svg").map(|it| it.0.to_ascii_lowercase());
        text.trim_start().starts_with('<')
            && before.is_some_and(|it| !it.contains("<html") && !it.contains("<!doctype html"))
    };
    Some(match bytes {
        [0x89, b'P', b'N', b'G', ..] => "png",
        [0xff, 0xd8, 0xff, ..] => "jpeg",
        [b'G', b'I', b'F', b'8', ..] => "gif",
        _ if bytes.get(8..12) == Some(b"WEBP") => "webp",
        _ if bytes.get(4..11) == Some(b"ftypavi") => "avif",
        _ if is_svg() => "svg+xml",
        _ => return None,
    })
}

/// The path of the file that an image's address names, or `None` if the address leads to a web site.
pub fn image_path(address: &str) -> Option<String> {
    if address.starts_with("//") || address.contains("://") {
        return None;
    }
    let path = address.split(['?', '#']).next().unwrap_or_default();
    Some(decoded_path(path))
}

/// Whether two paths end in the same name. Case is ignored, as it is on the systems where most lessons are written.
pub fn is_same_file_name(a: &str, b: &str) -> bool {
    let name = |path: &str| path.rsplit('/').next().unwrap_or_default().to_lowercase();
    name(a) == name(b)
}

/// The warning for an image that a file shows but does not carry.
pub(super) fn not_carried(address: &str) -> Text {
    let name: String = address.chars().take(80).collect();
    match image_path(address) {
        _ if address.starts_with("data:") => text!(
            "This embedded image cannot be read. Save it as a file beside the lesson.",
            "这张内嵌图片无法读取，请把它另存为文件，放在课程旁边。"
        ),
        Some(_) => text!(
            "The image {name} did not come with the lesson, so only its description is shown. Drop it together with the lesson, or on the editor.",
            "图片 {name} 没有和课程一起打开，只显示说明文字。请把它和课程一起拖进来，或者拖到编辑器里。"; name
        ),
        None => text!(
            "The image {name} is on another site, so only its description is shown. Save it beside the lesson, and write its file name.",
            "图片 {name} 在别的网站上，只显示说明文字。请把它保存到课程旁边，并改写成文件名。"; name
        ),
    }
}

/// Why images could not be loaded, each with its address.
#[derive(Clone, Debug, Default)]
pub struct ImageFailures(Vec<(String, Text)>);

impl ImageFailures {
    /// Puts the reasons in place of the parser's warnings, which can only say that an image is not there.
    pub fn explain(&self, problems: &mut [LessonProblem]) {
        for (address, why) in &self.0 {
            let usual = not_carried(address);
            for problem in problems.iter_mut().filter(|it| it.what == usual) {
                problem.what = text!("The image {address} is not shown. {why}", "图片 {address} 无法显示。{why}"; address, why);
            }
        }
    }
}

impl LessonFiles {
    /// Loads the images that these files show and do not carry yet, and returns files that carry them.
    ///
    /// `load` gets an image's address, and returns `None` if it has no such file. It is called for all images before the first
    /// is awaited, so they can be fetched concurrently.
    pub async fn with_images<F>(self, load: impl Fn(String) -> F) -> (Self, ImageFailures)
    where
        F: Future<Output = Option<Result<Vec<u8>, Text>>>,
    {
        let (texts, mut images) = LessonImages::split(&self);
        let is_readable = |it: &String| it.len() <= LESSON_BYTES_MAX;
        let missing = match is_readable(&texts.lesson) && texts.translation.iter().all(is_readable)
        {
            true => images.missing_in(&texts),
            false => Vec::new(),
        };
        let mut failures = ImageFailures(images.beyond_limit(&texts, &missing));
        let asked: Vec<F> = missing.iter().cloned().map(load).collect();
        for (address, bytes) in missing.into_iter().zip(asked) {
            if let Some(Err(why)) = bytes.await.map(|it| images.add(&address, &it?, &texts)) {
                failures.0.push((address, why));
            }
        }
        match images == LessonImages::default() {
            true => (self, failures),
            false => (images.carried_by(&texts), failures),
        }
    }
}
