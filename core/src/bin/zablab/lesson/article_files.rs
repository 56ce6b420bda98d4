//! Writes rendered articles into a folder, in which they replace only their own earlier files.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use zablab_book::export::origin::{Origin, checksum};
use zablab_book::export::{Exported, mark};

use crate::output::CliError;
use crate::output::file::{Target, write_together};

pub fn write(
    out: &Path,
    articles: Vec<Exported>,
    origin: &Origin,
    inputs: &[PathBuf],
) -> Result<(), CliError> {
    let target = |path: &Path| Target::chosen(path, inputs, "choose another folder with --out");
    let (mut files, mut other_lang) = (Vec::new(), None);
    for Exported { document, pictures } in articles {
        let path = out.join(&document.path);
        let text = earlier_article(&path)?;
        let earlier = mark::origin(&text).and_then(Origin::parse);
        let fresh = String::from_utf8_lossy(&document.content);
        match &earlier {
            Some(earlier) if !earlier.is_same_lesson(origin) => {
                return Err(refusal(&path, "is the article of another lesson or unit"));
            }
            Some(earlier) if earlier.lang != origin.lang => other_lang = Some(earlier.lang.clone()),
            None if !text.is_empty() && !mark::has_outline_of(&fresh, &text) => {
                return Err(refusal(&path, "has another title or other chapters"));
            }
            _ => {}
        }
        // Pictures that are no longer shown stay on record, since the lesson may grow again.
        let mut own = own_pictures(&path, &text, earlier.as_ref());
        for picture in pictures {
            let path = out.join(&picture.path);
            let is_own = own
                .insert(path.clone(), checksum(&picture.content))
                .is_some();
            if !is_own && path.is_file() && !fs::read(&path).is_ok_and(|old| old == picture.content)
            {
                return Err(refusal(
                    &path,
                    "is no picture that was rendered for this article",
                ));
            }
            files.push((target(&path)?, picture.content));
        }
        let mut origin = origin.clone();
        origin.pictures.extend(own.into_values());
        files.push((
            target(&path)?,
            mark::with_origin(&fresh, &origin.to_string()).into_bytes(),
        ));
    }
    write_together(&files)?;
    if let Some(lang) = other_lang {
        eprintln!(
            "{}: the article in {lang} was replaced; give each language its own --out",
            out.display()
        );
    }
    Ok(())
}

/// The text is empty if there is no file.
fn earlier_article(path: &Path) -> Result<String, CliError> {
    if !path.is_file() {
        return Ok(String::new());
    }
    let text = fs::read_to_string(path)
        .ok()
        .filter(|text| mark::is_generated(text));
    text.ok_or_else(|| refusal(path, "is no rendered article"))
}

/// The pictures that earlier renders of `document` left, with their checksums. An article without
/// an origin owns those that it links.
fn own_pictures(document: &Path, text: &str, origin: Option<&Origin>) -> BTreeMap<PathBuf, String> {
    let folder = format!(
        "{}-pictures",
        document.file_stem().unwrap_or_default().display()
    );
    let entries = document
        .with_file_name(&folder)
        .read_dir()
        .into_iter()
        .flatten()
        .flatten();
    let own = |path: PathBuf| {
        let sum = checksum(&fs::read(&path).ok()?);
        let is_own = match origin {
            Some(origin) => origin.pictures.contains(&sum),
            None => text.contains(&format!("]({folder}/{})", path.file_name()?.display())),
        };
        is_own.then_some((path, sum))
    };
    entries
        .map(|entry| entry.path())
        .filter(|path| path.is_file())
        .filter_map(own)
        .collect()
}

fn refusal(path: &Path, reason: &str) -> CliError {
    CliError::Input(format!(
        "{}: is there already, and {reason}; nothing was written. \
         Choose another folder with --out, or move this file away",
        path.display()
    ))
}
