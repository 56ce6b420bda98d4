//! Short answers to common questions and error messages, from `static/courses/questions.md` and its
//! translation. `docs/contributing/bundled-lessons.md` describes the format.

use zablab_store::base::{Lang, Text};

use crate::content::lesson::{Introduction, Node};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CommonQuestion {
    pub id: String,
    /// The heading under which it is listed.
    pub topic: Text,
    pub question: Text,
    /// The ids of the lesson and of the chapter that show the answer, if any does.
    pub shown: Option<(String, String)>,
    /// The error messages that it explains, as a server prints them. `…` stands for a part that
    /// varies.
    pub messages: Vec<String>,
    pub(crate) kind: MessageKind,
    /// Other ways to ask it, in both languages.
    pub(crate) wordings: Vec<String>,
    pub(crate) markdown: Text,
}

/// How much the messages of an entry say about a failure.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum MessageKind {
    #[default]
    Cause,
    /// They only say that something failed, and another message says what.
    General,
    /// A healthy server prints them too.
    Harmless,
}

impl CommonQuestion {
    /// Reads the English and the Chinese file. A question that is not in both is left out.
    pub fn read_all(files: [&str; 2]) -> Vec<Self> {
        let [english, chinese] = files.map(entries);
        let joined = |en: &Entry| {
            let zh = chinese.iter().find(|zh| zh.id == en.id)?;
            let shown = en.shown.split_once(' ');
            let wordings = en.wordings.iter().chain(&zh.wordings);
            Some(Self {
                id: en.id.to_owned(),
                topic: Text::new(en.topic, zh.topic),
                question: Text::new(en.question, zh.question),
                shown: shown.map(|(lesson, chapter)| (lesson.to_owned(), chapter.to_owned())),
                messages: en.messages.iter().map(|&line| line.to_owned()).collect(),
                kind: en.kind,
                wordings: wordings.map(|words| words.trim().to_owned()).collect(),
                markdown: Text::new(en.answer.trim(), zh.answer.trim()),
            })
        };
        english.iter().filter_map(joined).collect()
    }

    pub const fn is_about_error(&self) -> bool {
        !self.messages.is_empty()
    }

    pub fn answer(&self, lang: Lang) -> Vec<Node> {
        Introduction::read(self.markdown.get(lang))
            .unwrap_or_default()
            .text
    }
}

/// A question in one language.
#[derive(Default)]
struct Entry<'a> {
    id: &'a str,
    topic: &'a str,
    question: &'a str,
    shown: &'a str,
    messages: Vec<&'a str>,
    kind: MessageKind,
    wordings: Vec<&'a str>,
    answer: String,
}

fn entries(file: &str) -> Vec<Entry<'_>> {
    let (mut entries, mut topic) = (Vec::<Entry>::new(), "");
    for line in file.lines().filter(|line| *line != "```") {
        match (line.split_once(' '), entries.last_mut()) {
            (Some(("#", heading)), _) => topic = heading,
            (Some(("##", heading)), _) => {
                let (question, id) = heading.split_once(" {#").unwrap_or_default();
                let id = id.trim_end_matches('}');
                entries.push(Entry {
                    id,
                    topic,
                    question,
                    ..Entry::default()
                });
            }
            (Some(("shown:", place)), Some(entry)) => entry.shown = place,
            (Some(("logged:", message)), Some(entry)) => entry.messages.push(message),
            (Some(("general:", "yes")), Some(entry)) => entry.kind = MessageKind::General,
            (Some(("harmless:", "yes")), Some(entry)) => entry.kind = MessageKind::Harmless,
            (Some(("words:", list)), Some(entry)) => entry.wordings.extend(list.split([';', '；'])),
            (_, Some(entry)) => entry.answer.extend([line, "\n"]),
            (_, None) => {}
        }
    }
    entries
}
