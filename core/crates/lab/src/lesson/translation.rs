//! Which language a lesson is written in, and whether its translation matches it.

use super::markdown::is_chinese;
use super::outline::{LessonOutline, Section};
use super::problem::Problems;
use super::prose::plain;
use zablab_view::Lang;

pub(super) fn language(outline: &LessonOutline, problems: &mut Problems) -> Lang {
    let said = outline.top.settings.get("lang");
    if let Some(lang) = said.and_then(|it| Lang::from_tag(&it.value)) {
        return lang;
    }
    if let Some(said) = said {
        problems.warn(said.line, text!(
            "The page's own words are English or Chinese. Write en or zh, or leave this line out.",
            "页面自带的文字只有英文和中文。请写 en 或 zh，或删掉这一行。"
        ));
    }
    let sections = std::iter::once(&outline.top).chain(&outline.sections);
    let words: String = sections
        .map(|it| it.heading.clone() + &plain(&it.prose))
        .collect();
    // The text counts as Chinese if more than one character in six is. The bar is low because Chinese lessons contain many
    // English terms, and Chinese words are short.
    match words.chars().filter(|it| is_chinese(*it)).count() * 6 > words.chars().count() {
        true => Lang::Zh,
        false => Lang::En,
    }
}

/// Parses a translation. If its structure does not match the lesson's, it is not used at all, because its texts would be attached
/// to the wrong answers.
pub(super) fn read_translation(
    text: &str,
    outline: &LessonOutline,
    problems: &mut Problems,
) -> Option<LessonOutline> {
    let mut own = Problems {
        in_translation: true,
        all: Vec::new(),
    };
    let translation = LessonOutline::read(text, &mut own).filter(|it| {
        let shape = |section: &Section| -> Vec<usize> {
            section.questions.iter().map(|it| it.answers.len()).collect()
        };
        let (theirs, ours) = (it.sections.len(), outline.sections.len());
        let pairs = std::iter::once((&it.top, &outline.top));
        let mut pairs = pairs.chain(it.sections.iter().zip(&outline.sections));
        if theirs != ours {
            own.warn(1, text!(
                "The translation is not used: it has {theirs} ## headings, and the lesson has {ours}.",
                "译文未被采用：它有 {theirs} 个 ## 标题，而课程有 {ours} 个。"; theirs, ours
            ));
        } else if let Some((section, original)) = pairs.find(|(a, b)| shape(a) != shape(b)) {
            own.warn(section.line.max(1), text!(
                "The translation is not used: this chapter needs as many questions and answers as the one on line {line} of the lesson.",
                "译文未被采用：这一章的问题和选项数量，必须与课程第 {line} 行的那一章相同。"; line = original.line.max(1)
            ));
        } else {
            return true;
        }
        false
    });
    problems.all.extend(own.all);
    translation
}
