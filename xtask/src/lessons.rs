//! Writes the bundled lessons as the files that the page fetches. `library.rs` in the crate `zablab-lab` describes the
//! format and reads it.
//!
//! The files contain Markdown but end in `.txt`, because site generators turn every `.md` file of a copied folder into a
//! web page.

use std::collections::BTreeMap;
use std::path::Path;

use anyhow::Result;

use crate::{files, places};

/// Writes the lessons into the folder of a built page.
pub(crate) fn write(page: &Path) -> Result<()> {
    let lessons = read()?;
    let folder = page.join("scenarios");
    let [english, chinese] = ["md", "zh.md"].map(|ending| {
        files::read(&places::root().join(format!("static/courses/questions.{ending}")))
    });
    for (name, text) in files(&lessons, &[english?, chinese?]) {
        files::write(&folder.join(format!("{name}.txt")), text)?;
    }
    Ok(())
}

/// Each lesson and its translation, by their id.
type Lessons = BTreeMap<String, [String; 2]>;

pub(crate) fn read() -> Result<Lessons> {
    let folder = places::root().join("static/scenarios");
    let mut lessons = Lessons::new();
    for name in files::names(&folder)? {
        if let Some(id) = name.strip_suffix(".md").filter(|it| !it.contains('.')) {
            let read = |ending| files::read(&folder.join(format!("{id}.{ending}")));
            let [lesson, translation] = ["md", "zh.md"].map(read);
            lessons.insert(id.to_owned(), [lesson?, translation?]);
        }
    }
    Ok(lessons)
}

fn files<'a>(lessons: &'a Lessons, questions: &[String; 2]) -> Vec<(&'a str, String)> {
    let entry = |id: &str, [lesson, translation]: &[String; 2]| {
        format!("\u{c}{id}\n\u{c}{lesson}\u{c}{translation}")
    };
    let whole = |id: &str| lessons.get(id).map(|it| entry(id, it)).unwrap_or_default();
    let heads = lessons
        .iter()
        .map(|(id, texts)| entry(id, &index_entry(texts)));
    let all: String = lessons.keys().map(|id| whole(id)).collect();
    let mut files = vec![
        ("index", heads.collect()),
        ("all", all + &entry("/questions", questions)),
    ];
    for (id, [lesson, _]) in lessons {
        let corrected = lesson.lines().find_map(|it| it.strip_prefix("corrected:"));
        files.push((id, whole(id) + &whole(corrected.unwrap_or_default().trim())));
    }
    files
}

/// What the index has of a lesson: its head, and for the sandbox's menu the heading and the block
/// of its experiment.
fn index_entry(texts: &[String; 2]) -> [String; 2] {
    let mut entry = texts.each_ref().map(|text| head(text));
    let [chapters, translated] = texts.each_ref().map(|text| text.split("\n## "));
    for (chapter, translated) in chapters.zip(translated) {
        if let Some((_, rest)) = chapter.split_once("\n```experiment\n")
            && let Some((script, _)) = rest.split_once("```")
        {
            let heading = |chapter: &str| chapter.lines().take(1).collect::<String>();
            entry[0] += &format!("## {}\n```experiment\n{script}```\n", heading(chapter));
            entry[1] += &format!("## {}\n", heading(translated));
        }
    }
    entry
}

/// The part of a lesson before its first chapter, with its code blocks cut down to the lines that the lesson list needs.
fn head(text: &str) -> String {
    const NEEDED: [&str; 8] = [
        "group:",
        "order:",
        "listed:",
        "deepens:",
        "term:",
        "minutes:",
        "words:",
        "ensemble ",
    ];
    let mut is_in_block = false;
    let lines = text.lines().take_while(|it| !it.starts_with("## "));
    let kept = lines.filter(|line| {
        let is_fence = line.starts_with("```");
        is_in_block ^= is_fence;
        // The passages of the article are quotations, and would double the index.
        is_fence
            || !is_in_block && !line.starts_with('>')
            || NEEDED.iter().any(|it| line.starts_with(it))
    });
    kept.flat_map(|line| [line, "\n"]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_index_has_only_heads_and_a_lesson_brings_its_corrected_one() {
        let a = "# A\n```lesson\norder: 1\ncorrected: b\n```\n> [!ARTICLE]\n> Why\n## One\n";
        let lessons = [("a", [a, "# 甲\n"]), ("b", ["# B\n", "# 乙\n"])];
        let lessons = lessons
            .map(|(id, it)| (id.to_owned(), it.map(str::to_owned)))
            .into();
        let files: BTreeMap<&str, String> = files(&lessons, &["Q".into(), "问".into()])
            .into_iter()
            .collect();
        let b = "\u{c}b\n\u{c}# B\n\u{c}# 乙\n";
        assert_eq!(files["b"], b);
        assert_eq!(files["a"], format!("\u{c}a\n\u{c}{a}\u{c}# 甲\n{b}"));
        assert_eq!(
            files["index"],
            files["all"]
                .strip_suffix("\u{c}/questions\n\u{c}Q\u{c}问")
                .expect("the questions come last")
                .replace("corrected: b\n", "")
                .replace("> [!ARTICLE]\n> Why\n## One\n", "")
        );
    }

    #[test]
    fn the_index_has_the_heading_and_the_block_of_an_experiment() {
        let block = "```experiment\n# vary: servers=3,5\n```\n";
        let lesson = format!("# A\n## One\n## Two {{#two}}\nText\n\n{block}### Q\n## Three\n");
        let translation = "# 甲\n## 一\n## 二 {#two}\n正文\n## 三\n";
        assert_eq!(
            index_entry(&[lesson, translation.to_owned()]),
            [
                &format!("# A\n## Two {{#two}}\n{block}"),
                "# 甲\n## 二 {#two}\n"
            ]
        );
    }
}
