//! Reads the images that a lesson or a unit shows from its folder.

use std::path::Path;

use zablab_core::base::Text;
use zablab_core::lab::lesson::{IMAGES_BYTES_MAX, image_path, is_same_file_name};

use super::file::start_of;

/// Windows and macOS usually open a file under a name in the wrong case. That will do for
/// rendering, but a check must warn that a web server will not find it.
#[derive(Clone, Copy, PartialEq)]
pub enum Capitals {
    AsOnThisDisk,
    AsOnTheWeb,
}

/// Returns `None` for the address of a web site.
pub fn image_beside(
    lesson: &Path,
    address: &str,
    capitals: Capitals,
) -> Option<Result<Vec<u8>, Text>> {
    let name = image_path(address)?;
    let path = lesson.with_file_name(&name);
    let is_strict = capitals == Capitals::AsOnTheWeb || !path.is_file();
    let bytes = if is_strict && let Some(other) = other_spelling(lesson, &name) {
        Err(format!(
            "Its file is called {other}, and a web server tells capitals from small letters."
        ))
    } else if path.is_file() {
        start_of(&path, IMAGES_BYTES_MAX).map_err(|error| format!("{error}."))
    } else {
        Err(format!("There is no file {}.", path.display()))
    };
    Some(bytes.map_err(Text::same))
}

/// The path as the folders list it, if that differs from `name` in case only.
fn other_spelling(lesson: &Path, name: &str) -> Option<String> {
    let (mut path, mut parts) = (lesson.with_file_name("."), Vec::new());
    for part in name.split('/') {
        let listed = (path.read_dir().into_iter().flatten().flatten())
            .map(|it| it.file_name().to_string_lossy().into_owned())
            .filter(|it| is_same_file_name(it, part))
            .max_by_key(|it| it == part)
            .unwrap_or_else(|| part.to_owned());
        path.push(&listed);
        parts.push(listed);
    }
    Some(parts.join("/")).filter(|it| it != name && path.is_file())
}
