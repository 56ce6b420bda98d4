//! The stricter rules for bundled lessons: two languages, short texts, and answers that the run proves.

use super::guide::Question;
use super::markdown::is_chinese;
use super::prose::plain;
use super::{Flaw, Lesson, Prose};
use crate::base::anchor::Anchor;
use zablab_store::base::{Lang, Text};

/// The maximum number of words of an English text.
pub(crate) const WORDS_MAX: usize = 45;
/// The maximum number of characters in a Chinese text, as counted by [`characters`].
pub(crate) const CHARACTERS_MAX: usize = 80;
/// The limits of a folded reason, which is read only by those who ask for it.
const WHY_WORDS_MAX: usize = 70;
const WHY_CHARACTERS_MAX: usize = 130;
/// The limits of a passage that only the article shows.
const PASSAGE_WORDS_MAX: usize = 160;
const PASSAGE_CHARACTERS_MAX: usize = 300;

/// The length of a Chinese text. A Latin word counts as at most two characters, because it is read at a glance. Spaces do not
/// count.
pub(crate) fn characters(text: &str) -> usize {
    let is_latin = |c: char| c.is_ascii_graphic() || c == '·';
    let words = text.split(|c| !is_latin(c)).map(|it| it.len().min(2));
    words.sum::<usize>() + text.chars().filter(|c| !is_latin(*c) && *c != ' ').count()
}

impl super::LessonChapter {
    /// The texts of this chapter to which the length limits apply.
    pub(crate) fn passages(&self) -> Vec<Text> {
        match self.prose.is_empty() {
            true => vec![self.caption.clone()],
            false => self.prose.passages(),
        }
    }
}

/// Returns the problems of running the lesson with its own seed, and all violations of the rules for bundled lessons.
pub(crate) fn flaws(lesson: &Lesson, id: &str) -> Vec<Flaw> {
    let problems = lesson.check_with(0, u64::MAX).problems;
    let mut flaws: Vec<Flaw> = problems.iter().map(|it| it.in_lesson(id)).collect();
    let mut add = |part: &str, all: Vec<String>| {
        let place = format!("{id}.md, {part}");
        flaws.extend(all.into_iter().map(|what| Flaw {
            place: place.clone(),
            what,
        }));
    };
    let questions = lesson.guide.iter().flat_map(|it| &it.questions);
    let last = lesson.script.lines().rev().find_map(super::script::beat_of);
    for (name, chapter) in &lesson.chapters {
        let mut wrong = text_flaws([&chapter.name, &chapter.next]);
        wrong.extend(text_flaws(&chapter.passages()));
        wrong.extend(why_flaw(&chapter.prose));
        let is_last = last == Some(name);
        if !is_last
            && lesson.guide.is_some()
            && matches!(&*chapter.next.en, "" | "Next" | "Continue")
        {
            wrong.push("the button that leads on must say what will happen".to_owned());
        }
        for question in questions.clone() {
            if question.at == *name {
                wrong.extend(question_flaws(lesson, question));
            }
            if is_last && question.then == *name {
                wrong.push(
                    "an explanation would take the place of the last text: add a chapter"
                        .to_owned(),
                );
            }
        }
        add(&Anchor::Beat(name.clone()).to_string(), wrong);
    }
    add("article", article_flaws(lesson));
    if let Some(guide) = &lesson.guide {
        add(
            "task",
            text_flaws(guide.challenge.iter().chain(&guide.hints)),
        );
        let writes = guide.writes.iter();
        add(
            "write",
            text_flaws(writes.flat_map(|it| [&it.name, &it.head, &it.label])),
        );
    }
    if let Some(task) = lesson.task() {
        let labels = task.goals.iter().map(|it| &it.label);
        let mut wrong = text_flaws(labels.chain([&task.title, &task.explanation]));
        if task.hints.is_empty() || task.explanation.is_empty() {
            wrong.push("a task needs a hint and an explanation".to_owned());
        }
        add("task", wrong);
    }
    flaws
}

fn article_flaws(lesson: &Lesson) -> Vec<String> {
    let (article, mut wrong) = (lesson.article_text(), Vec::new());
    let passages = article.passages.iter().map(|(_, passage)| passage);
    for text in passages
        .chain([&article.problem, &article.sources])
        .flat_map(Prose::passages)
    {
        let (words, characters) = (text.en.split_whitespace().count(), characters(&text.zh));
        if text.en.is_empty() || !text.zh.contains(is_chinese) {
            wrong.push(format!("“{}” needs both languages", text.zh));
        } else if words > PASSAGE_WORDS_MAX || characters > PASSAGE_CHARACTERS_MAX {
            wrong.push(format!(
                "“{}”: {words} words and {characters} characters in Chinese; \
                 at most {PASSAGE_WORDS_MAX} and {PASSAGE_CHARACTERS_MAX} are read",
                text.en
            ));
        }
    }
    wrong
}

pub(super) fn why_flaw(prose: &Prose) -> Option<String> {
    let [en, zh] = [Lang::En, Lang::Zh].map(|lang| plain(prose.why(lang)));
    let (words, characters) = (en.split_whitespace().count(), characters(&zh));
    if prose.plain().en.contains("Why:") {
        Some("a Why needs a paragraph of its own, and `fold: why` at the top".to_owned())
    } else if words > WHY_WORDS_MAX || characters > WHY_CHARACTERS_MAX {
        Some(format!(
            "the Why has {words} words and {characters} characters in Chinese; \
             at most {WHY_WORDS_MAX} and {WHY_CHARACTERS_MAX} are read"
        ))
    } else {
        (en.is_empty() != zh.is_empty()).then(|| "the Why needs both languages".to_owned())
    }
}

fn question_flaws(lesson: &Lesson, question: &Question) -> Vec<String> {
    let own = [
        &question.stem,
        &question.hint,
        &question.head,
        &question.joined,
    ];
    let answers = question.answers.iter().flat_map(|it| [&it.text, &it.why]);
    let mut wrong = text_flaws(own.into_iter().chain(answers));
    if question.answers.iter().any(|it| it.why.is_empty()) {
        wrong.push("every answer needs a reply".to_owned());
    }
    let mut claims = lesson.source.claims.iter();
    // An `expect` line cannot speak of many runs, so a test compares a prediction with its sweep.
    if question.is_graded && !claims.any(|it| it.is_right && it.asked_at == question.at) {
        wrong.push("the right answer needs an `expect` span that proves it".to_owned());
    }
    wrong
}

fn text_flaws<'a>(texts: impl IntoIterator<Item = &'a Text>) -> Vec<String> {
    /// The maximum number of words in a text whose Chinese version has no Chinese characters. That is fine for a name, but a
    /// longer text is a sentence whose translation is missing.
    const SHARED_WORDS_MAX: usize = 3;
    let flaw = |text: &Text| {
        let (words, characters) = (text.en.split_whitespace().count(), characters(&text.zh));
        let what = if words > WORDS_MAX {
            format!("{words} words; at most {WORDS_MAX} are read")
        } else if characters > CHARACTERS_MAX {
            format!("{characters} characters in Chinese; at most {CHARACTERS_MAX} are read")
        } else if words > SHARED_WORDS_MAX && !text.zh.contains(is_chinese) {
            "it has no translation".to_owned()
        } else {
            return None;
        };
        Some(format!("“{}”: {what}", text.en))
    };
    texts.into_iter().filter_map(flaw).collect()
}
