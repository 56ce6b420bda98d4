//! Which language a lesson is written in, and whether its translation matches it.

use super::markdown::is_chinese;
use super::outline::{LessonOutline, Section};
use super::problem::Problems;
use super::prose::plain;
use zablab_view::Lang;

/// The language that a file is written in.
#[derive(Clone, Debug, Default)]
pub(super) struct Language {
    /// Whether the file's text takes the place of the English or of the Chinese one.
    pub(super) side: Lang,
    /// Its tag for the `lang` attribute.
    pub(super) tag: String,
}

pub(super) fn language(outline: &LessonOutline, problems: &mut Problems) -> Language {
    let said = outline.top.settings.get("lang");
    let tag = said.map(|it| it.value.trim_matches('\'').replace('_', "-"));
    if let Some(tag) = tag.filter(|it| is_language_tag(it)) {
        let side = Lang::from_tag(&tag).unwrap_or(Lang::En);
        let is_ours = tag.eq_ignore_ascii_case(side.pick("en", "zh"));
        let tag = if is_ours { side.tag().to_owned() } else { tag };
        return Language { side, tag };
    }
    if let Some(said) = said {
        problems.warn(
            said.line,
            text!(
                "Write a language tag, such as en, zh, es or pt-BR, or leave this line out.",
                "请写语言代码，例如 en、zh、es 或 pt-BR，或删掉这一行。"
            ),
        );
    }
    let side = guessed(outline);
    Language {
        side,
        tag: side.tag().to_owned(),
    }
}

/// Whether a text has the form of a tag of BCP 47. A name such as `Spanish` does not.
fn is_language_tag(tag: &str) -> bool {
    let mut parts = tag.split('-');
    let primary = parts.next().unwrap_or_default();
    (2..=3).contains(&primary.len())
        && primary.bytes().all(|it| it.is_ascii_alphabetic())
        && parts.all(|it| {
            (1..=8).contains(&it.len()) && it.bytes().all(|it| it.is_ascii_alphanumeric())
        })
}

/// The tags of the texts that are shown with English and with Chinese controls.
pub(super) fn tags(own: &Language, translation: Option<&LessonOutline>) -> [String; 2] {
    let other = match translation {
        None => own.tag.clone(),
        // A short translation cannot be told by its words, and beside English or Chinese it is normally the other one.
        Some(it) if it.top.settings.get("lang").is_none() && Lang::from_tag(&own.tag).is_some() => {
            own.side.other().tag().to_owned()
        }
        Some(it) => language(it, &mut Problems::default()).tag,
    };
    match own.side {
        Lang::En => [own.tag.clone(), other],
        Lang::Zh => [other, own.tag.clone()],
    }
}

fn guessed(outline: &LessonOutline) -> Lang {
    let sections = std::iter::once(&outline.top).chain(&outline.sections);
    let words: String = sections
        .map(|it| it.heading.clone() + &plain(&it.played_prose()))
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
    let translation = LessonOutline::read_with(text, &outline.images, &mut own).filter(|it| {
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
