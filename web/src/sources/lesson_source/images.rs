//! Finds the images of a lesson among the files that were dropped or picked with it.

use web_sys::File;
use zablab_lab::course::normalized;
use zablab_lab::lesson::{
    IMAGES_BYTES_MAX, LessonFiles, LessonImages, image_path, images_too_large, is_same_file_name,
};
use zablab_view::Text;

use super::bytes_within;
use super::unit::Brought;

/// Whether a file's name is that of an image. Formats that a lesson cannot show count too, so that they get the right error.
pub(crate) fn is_image(path: &str) -> bool {
    const ENDINGS: [&str; 11] = [
        "png", "jpg", "jpeg", "gif", "webp", "avif", "svg", "bmp", "tif", "tiff", "heic",
    ];
    let ending = path.rsplit('.').next().unwrap_or_default();
    ENDINGS.iter().any(|it| ending.eq_ignore_ascii_case(it))
}

pub(crate) async fn image_bytes(file: &File) -> Result<Vec<u8>, Text> {
    bytes_within(file, IMAGES_BYTES_MAX, images_too_large).await
}

/// Reads the image that the file at `lesson` shows as `address`. Files that are picked one by one
/// have no folders, so a file of the same name will do, unless another image of `texts` could
/// mean it too. These are all Markdown files of the drop, by their paths.
pub(crate) async fn image_among(
    files: &[(String, File)],
    texts: &Brought,
    lesson: &str,
    address: String,
) -> Option<Result<Vec<u8>, Text>> {
    let mut path = beside(lesson, &address)?;
    let dropped: Vec<String> = files.iter().map(|(path, _)| path.clone()).collect();
    if !dropped.contains(&path) {
        let shown: Vec<String> = texts
            .iter()
            .flat_map(|(file, text)| shown_in(file, text.as_deref().unwrap_or_default()))
            .collect();
        path = match closest(&path, &dropped)[..] {
            [] => return None,
            [file] if closest(file, &shown).iter().all(|rival| *rival == path) => file.to_owned(),
            _ => {
                return Some(Err(text!(
                    "Several images have this file name. Drop the lesson's folder, with each image in its place.",
                    "有多张图片同名。请把图片放到各自的位置，再拖入课程所在的整个文件夹。"
                )));
            }
        };
    }
    let (_, file) = files.iter().find(|(own, _)| *own == path)?;
    Some(image_bytes(file).await)
}

fn beside(lesson: &str, address: &str) -> Option<String> {
    Some(normalized(&format!("{lesson}/../{}", image_path(address)?)))
}

fn shown_in(file: &str, text: &str) -> Vec<String> {
    let (texts, images) = LessonImages::split(&LessonFiles {
        lesson: text.to_owned(),
        translation: None,
    });
    let missing = images.missing_in(&texts);
    missing
        .iter()
        .filter_map(|address| beside(file, address))
        .collect()
}

/// The different paths among `others` that have the file name of `path` and the most of its
/// folders.
fn closest<'a>(path: &str, others: &'a [String]) -> Vec<&'a str> {
    let shared = |other: &str| {
        let pairs = path.rsplit('/').zip(other.rsplit('/'));
        pairs
            .take_while(|(own, other)| is_same_file_name(own, other))
            .count()
    };
    let most = others.iter().map(|other| shared(other)).fold(1, usize::max);
    let mut found = Vec::new();
    for other in others {
        if shared(other) == most && !found.contains(&other.as_str()) {
            found.push(other.as_str());
        }
    }
    found
}

/// The addresses that `file`, one of the `dropped` paths, is for: the spellings of one path, or
/// none for a new image. In doubt it asks `is_meant` about each path, and returns `None` if the
/// author means none of them.
pub(crate) fn addresses_for(
    file: &str,
    dropped: &[String],
    mut addresses: Vec<String>,
    mut is_meant: impl FnMut(&str) -> bool,
) -> Option<Vec<String>> {
    let path_of = |address: &String| normalized(&image_path(address).unwrap_or_default());
    let shown: Vec<String> = addresses.iter().map(path_of).collect();
    let mut paths = closest(file, &shown);
    paths.retain(|path| closest(path, dropped).contains(&file));
    let path = match paths[..] {
        [] => return Some(Vec::new()),
        [path] if closest(path, dropped).len() == 1 => path,
        _ => paths.into_iter().find(|path| is_meant(path))?,
    };
    addresses.retain(|address| path_of(address) == path);
    Some(addresses)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[wasm_bindgen_test::wasm_bindgen_test(unsupported = test)]
    fn a_dropped_file_replaces_one_image_and_the_author_decides_in_doubt() {
        let list = |paths: &str| paths.split(' ').map(str::to_owned).collect::<Vec<_>>();
        for (dropped, shown, replaced, questions) in [
            (
                "Q.png",
                "en/q.png ./en/q.png",
                Some("en/q.png ./en/q.png"),
                0,
            ),
            ("q.png", "en/q.png zh/q.png", Some("zh/q.png"), 2),
            ("q.png", "en/q.png q.png", None, 2),
            ("img/en/q.png", "en/q.png zh/q.png", Some("en/q.png"), 0),
            ("zh/q.png en/q.png", "en/q.png", Some(""), 0),
            ("a/q.png b/q.png", "zh/q.png", Some("zh/q.png"), 1),
        ] {
            let (dropped, mut asked) = (list(dropped), 0);
            let found = addresses_for(&dropped[0], &dropped, list(shown), |path| {
                asked += 1;
                path == "zh/q.png"
            });
            let found = found.map(|addresses| addresses.join(" "));
            assert_eq!((found.as_deref(), asked), (replaced, questions), "{shown}");
        }
    }
}
