//! Writes a lesson folder as Markdown. The script stays the same line for line, so the run and its digest (the hash of its steps)
//! do too.

use std::collections::BTreeSet;

use super::entries::Entries;
use super::{SCRIPT, place_of_key};
use crate::content::glossary;
use crate::content::lesson::escaped;
use crate::content::lesson::script::beat_of;
use crate::content::tools::Tool;
use zablab_store::base::Text;
use zablab_view::Lang;

/// A Markdown file, with the place in the folder from which each of its lines was made.
#[derive(Default)]
pub(super) struct Markdown {
    pub(super) text: String,
    pub(super) places: Vec<String>,
}

pub(super) fn markdown(parts: &ScriptParts, entries: &Entries, lang: Lang) -> Markdown {
    let mut writer = MarkdownWriter {
        entries,
        lang,
        out: Markdown::default(),
    };
    writer.lesson(parts);
    writer.out
}

/// A text, and the place in the folder that it comes from.
#[derive(Clone)]
struct Placed {
    place: String,
    text: String,
}

impl Placed {
    fn at_key(key: &str, text: impl Into<String>) -> Self {
        Self {
            place: place_of_key(key),
            text: text.into(),
        }
    }

    fn map(&self, change: impl FnOnce(&str) -> String) -> Self {
        Self {
            place: self.place.clone(),
            text: change(&self.text),
        }
    }

    /// Empties the text if the condition holds, which leaves a setting out.
    fn unless(&self, condition: impl FnOnce(&str) -> bool) -> Self {
        self.map(|text| if condition(text) { "" } else { text }.to_owned())
    }
}

/// A script, split at its `beat` lines, which mark where the chapters pause.
#[derive(Default)]
pub(super) struct ScriptParts<'a> {
    set_up: Vec<Placed>,
    chapters: Vec<ScriptChapter<'a>>,
}

struct ScriptChapter<'a> {
    id: &'a str,
    beat: Placed,
    /// The lines that lead to the `beat`.
    lines: Vec<Placed>,
}

impl<'a> ScriptParts<'a> {
    pub(super) fn of(script: &'a str) -> Self {
        let (mut parts, mut lines) = (Self::default(), Vec::new());
        for (number, text) in (1..).zip(script.lines()) {
            let line = Placed {
                place: format!("{SCRIPT}:{number}"),
                text: text.to_owned(),
            };
            let Some(id) = beat_of(text) else {
                lines.push(line);
                continue;
            };
            if parts.chapters.is_empty() {
                parts.set_up = std::mem::take(&mut lines);
            }
            parts.chapters.push(ScriptChapter {
                id,
                beat: line,
                lines: std::mem::take(&mut lines),
            });
        }
        match parts.chapters.last_mut() {
            None => parts.set_up = lines,
            // Lines after the last `beat` (pause marker) join the last chapter. That `beat` is written explicitly, so that the
            // chapter still pauses before those lines.
            Some(last) if !lines.is_empty() => {
                last.lines.push(last.beat.clone());
                last.lines.extend(lines);
            }
            Some(_) => {}
        }
        parts
    }

    pub(super) fn beats(&self) -> Vec<&'a str> {
        self.chapters.iter().map(|chapter| chapter.id).collect()
    }
}

/// Writes the Markdown file for one language.
struct MarkdownWriter<'a> {
    entries: &'a Entries,
    lang: Lang,
    out: Markdown,
}

impl MarkdownWriter<'_> {
    /// Returns the text of a key on one line, without the brackets around glossary terms (`{term}`) and server names (`[S1]`).
    /// Markdown lessons do not need them.
    fn text(&self, key: &str) -> Placed {
        let order = self.lang.pick("en zh", "zh en").split(' ');
        let mut versions = order.filter_map(|lang| self.entries.get(&format!("{key}.{lang}")));
        let words: Vec<&str> = versions
            .next()
            .unwrap_or_default()
            .split_whitespace()
            .collect();
        Placed::at_key(key, glossary::plain(&Text::same(words.join(" "))).en)
    }

    /// Returns the value of a key that needs no translation. It is empty for the Chinese file, because such values belong
    /// only in the English file, with the script.
    fn value(&self, key: &str) -> Placed {
        let value = self.entries.get(key).filter(|_| self.lang == Lang::En);
        Placed::at_key(key, value.unwrap_or_default())
    }

    fn flag(&self, key: &str) -> Placed {
        (self.value(key)).map(|it| if it == "true" { "yes" } else { "" }.to_owned())
    }

    fn list(&self, key: &str) -> Placed {
        self.value(key).map(|it| it.replace(' ', ", "))
    }

    /// Returns the names of the subtables of `table`. For example, the key `people.b.en` yields `b` for the table `people`.
    fn names_in(&self, table: &str) -> BTreeSet<&str> {
        let keys = self.entries.keys();
        keys.filter_map(|key| key.strip_prefix(table)?.strip_prefix('.')?.rsplit_once('.'))
            .map(|(name, _)| name)
            .collect()
    }

    /// Returns the keys of the numbered tables with this name, such as `question.1` and `question.2`, in order.
    fn numbered(&self, table: &str) -> Vec<String> {
        let names = self.names_in(table).into_iter();
        let numbers: BTreeSet<u32> = names.filter_map(|it| it.parse().ok()).collect();
        numbers.iter().map(|it| format!("{table}.{it}")).collect()
    }

    /// Writes these lines, with a blank one between them and the block before.
    fn block(&mut self, lines: impl IntoIterator<Item = Placed>) {
        let place = self.out.places.last().cloned();
        let blank = place.map(|place| Placed {
            place,
            text: String::new(),
        });
        for Placed { place, text } in blank.into_iter().chain(lines) {
            // A value may have several lines.
            for line in text.split('\n') {
                self.out.text.extend([line, "\n"]);
                self.out.places.push(place.clone());
            }
        }
    }

    fn code_block(&mut self, kind: Placed, lines: Vec<Placed>) {
        let open = kind.map(|kind| format!("```{kind}"));
        let close = kind.map(|_| "```".to_owned());
        self.block([open].into_iter().chain(lines).chain([close]));
    }

    fn paragraph(&mut self, key: &str) {
        let paragraph = self.text(key);
        if !paragraph.text.is_empty() {
            self.block([paragraph.map(escaped)]);
        }
    }

    /// Writes a settings block for a table, leaving out keys without a value. An empty block is
    /// omitted, except for a `task` block, which is what marks its section as a task.
    fn settings<K: AsRef<str>>(
        &mut self,
        kind: &str,
        table: &str,
        all: impl IntoIterator<Item = (K, Placed)>,
    ) {
        let set = all.into_iter().filter(|(_, value)| !value.text.is_empty());
        let lines: Vec<Placed> = set
            .map(|(key, value)| value.map(|value| format!("{}: {value}", key.as_ref())))
            .collect();
        if !lines.is_empty() || kind == "task" && self.lang == Lang::En {
            self.code_block(Placed::at_key(table, kind), lines);
        }
    }

    fn script(&mut self, lines: &[Placed]) {
        if let Some(first) = lines.first().filter(|_| self.lang == Lang::En) {
            self.code_block(first.map(|_| "zab".to_owned()), lines.to_vec());
        }
    }

    fn lesson(&mut self, parts: &ScriptParts) {
        self.block([self.text("title").map(|it| format!("# {}", escaped(it)))]);
        self.paragraph("about");
        self.top_settings(parts.chapters.first().map(|chapter| chapter.id));
        self.writes();
        self.script(&parts.set_up);
        let mut previous = "";
        for chapter in &parts.chapters {
            self.chapter(chapter, previous);
            previous = chapter.id;
        }
        self.task();
    }

    fn top_settings(&mut self, first_chapter: Option<&str>) {
        let start = (self.value("start")).map(|it| it.trim_start_matches("beat:").to_owned());
        let has_people = !self.names_in("people").is_empty();
        let mut all: Vec<(String, Placed)> = [
            ("group", self.value("group")),
            ("order", self.value("order")),
            ("minutes", self.value("minutes")),
            ("words", self.value("words")),
            ("start", start.unless(|it| Some(it) == first_chapter)),
            ("bare", self.flag("bare")),
            ("you", self.value("write.client").unless(|_| has_people)),
            ("read", self.text("read")),
            ("beside", self.value("beside.rules")),
            ("here", self.text("beside.here")),
            ("there", self.text("beside.there")),
            ("corrected", self.value("beside.corrected")),
        ]
        .map(|(key, value)| (key.to_owned(), value))
        .into();
        for (table, key) in [("people", "name"), ("backups", "name"), ("values", "value")] {
            for id in self.names_in(table) {
                all.push(match self.text(&format!("{table}.{id}")) {
                    // In the folder format, a client with an empty name stands for the reader.
                    name if name.text.is_empty() && table == "people" && self.lang == Lang::En => {
                        ("you".to_owned(), name.map(|_| id.to_owned()))
                    }
                    name => (format!("{key} {id}"), name),
                });
            }
        }
        self.settings("lesson", "title", all);
    }

    fn writes(&mut self) {
        if self.entries.get("write.path").is_none() {
            return;
        }
        for key in std::iter::once("write".to_owned()).chain(self.numbered("write")) {
            let of = |part: &str| format!("{key}.{part}");
            let client = Some(self.value(&of("client"))).filter(|it| !it.text.is_empty());
            let settings = [
                (
                    "client",
                    client.unwrap_or_else(|| self.value("write.client")),
                ),
                ("path", self.value(&of("path"))),
                ("data", self.value(&of("data"))),
                ("name", self.text(&of("name"))),
                ("row", self.text(&of("head"))),
                ("label", self.text(&of("label"))),
                ("after", self.value(&of("after"))),
                ("together", self.flag(&of("with"))),
            ];
            self.settings("write", &key, settings);
        }
    }

    fn chapter(&mut self, ScriptChapter { id, beat, lines }: &ScriptChapter, previous: &str) {
        let table = format!("beats.{id}");
        let name = Some(self.text(&table).text).filter(|it| !it.is_empty());
        let name = escaped(name.as_deref().unwrap_or(id));
        self.block([beat.map(|_| match self.lang {
            Lang::En => format!("## {name} {{#{id}}}"),
            Lang::Zh => format!("## {name}"),
        })]);
        let show = self.list(&format!("spotlight.{id}.show"));
        let button = self.text(&format!("next.{previous}"));
        self.settings("lesson", &table, [("button", button), ("show", show)]);
        self.script(lines);
        self.paragraph(&format!("captions.{id}"));
        for key in self.numbered("question") {
            if self.entries.get(&format!("{key}.at")) == Some(id) {
                self.question(&key, id);
            }
        }
    }

    fn question(&mut self, key: &str, chapter: &str) {
        let of = |part: &str| format!("{key}.{part}");
        self.block([self.text(key).map(|it| format!("### {}", escaped(it)))]);
        let checked_at = self.value(&of("truth-at")).unless(|it| it == chapter);
        let settings = [
            ("hint", self.text(&of("hint"))),
            ("summary", self.text(&of("head"))),
            ("checked-at", checked_at),
            ("explained-at", self.value(&of("then"))),
            ("hide-data", self.flag(&of("quiet"))),
            ("bracket", self.list(&of("joins"))),
            ("bracket-text", self.text(&of("joined"))),
        ];
        self.settings("lesson", key, settings);
        let mut lines = Vec::new();
        for answer in ('a'..='d').map(|letter| of(&letter.to_string())) {
            let (text, why) = (self.text(&answer), self.text(&format!("{answer}.why")));
            if text.text.is_empty() {
                continue;
            }
            let (tick, claims) = match self.entries.get(&format!("{answer}.right")) {
                Some("true") => ('x', self.value(&of("truth"))),
                _ => (' ', self.value(&format!("{answer}.refuted"))),
            };
            let spans: String = claims.text.lines().map(code_span).collect();
            let line = format!("- [{tick}] {}{spans}", escaped(&text.text));
            // What the check finds on the line of an answer is about its claims, if it has any.
            lines.push(if spans.is_empty() { text } else { claims }.map(|_| line));
            if !why.text.is_empty() {
                lines.push(why.map(|it| format!("  > {}", escaped(it))));
            }
        }
        self.block(lines);
    }

    fn task(&mut self) {
        if self.text("end.challenge").text.is_empty() {
            return;
        }
        let heading = self
            .lang
            .pick("## Task: try it yourself", "## 任务：动手试试");
        self.block([Placed::at_key("end", heading)]);
        self.paragraph("end.challenge");
        let verbs = self.value("end.tools").map(|tools| {
            let tools = tools.lines().filter_map(Tool::named);
            tools.map(Tool::verb).collect::<Vec<_>>().join(", ")
        });
        let mut settings = vec![("from", self.value("end.from")), ("allow", verbs)];
        settings.extend(
            self.numbered("free")
                .iter()
                .map(|key| ("hint", self.text(key))),
        );
        self.settings("task", "end", settings);
    }
}

fn code_span(code: &str) -> String {
    match code.contains('`') {
        true => format!(" `` {code} ``"),
        false => format!(" `{code}`"),
    }
}
