//! Cuts a lesson's file into chapters and plain sentences.
//!
//! It scans line by line, because parsing the Markdown of all lessons would block the page, and the
//! bundled lessons are regular enough for that.

use super::words::{self, is_chinese};

/// Where a sentence comes from. The later kinds make the better quotations.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Source {
    /// Answers, buttons and tasks are searched but never quoted, because they state no fact.
    Unquoted,
    Heading,
    Code,
    Question,
    Feedback,
    /// A passage that only the article shows.
    Article,
    Prose,
    /// A paragraph that sums the lesson up, and so needs no context.
    Summary,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Sentence {
    pub(super) text: String,
    pub(super) source: Source,
    /// The position in [`LessonText::chapters`].
    pub(super) chapter: usize,
    /// Where the sentence begins in [`LessonText::plain`].
    pub(super) start: usize,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Heading {
    /// A translation may leave this empty, because its chapters are matched by position.
    pub(super) id: String,
    pub(super) title: String,
    pub(super) is_task: bool,
}

/// The visible text of a lesson's chapters in one language.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct LessonText {
    pub(super) chapters: Vec<Heading>,
    pub(super) sentences: Vec<Sentence>,
    /// All sentences, normalized and joined, so that one pass finds a word in all of them.
    pub(super) plain: String,
}

impl LessonText {
    pub(super) fn read(file: &str) -> Self {
        let mut text = Self::default();
        let lines = file.lines().skip_while(|line| !line.starts_with("## "));
        text.add_lines(&mut lines.map(str::trim));
        text
    }

    fn add_lines(&mut self, lines: &mut dyn Iterator<Item = &str>) {
        let mut fence = None;
        let mut lines = lines.peekable();
        while let Some(line) = lines.next() {
            if let Some(kind) = line.strip_prefix("```") {
                fence = fence.xor(kind.split(' ').next());
                if let Some(chapter) = self.chapters.last_mut() {
                    chapter.is_task |= fence == Some("task");
                }
            } else if let Some(kind) = fence {
                self.add_fenced(kind, line);
            } else if matches!(line, "> [!ARTICLE]" | "> [!SOURCES]") {
                let mut quoted = std::iter::from_fn(|| lines.next_if(|next| next.starts_with('>')))
                    // The titles of sources would match queries that the lesson does not answer.
                    .filter(|_| line == "> [!ARTICLE]")
                    .map(|next| next[1..].trim());
                let first = self.sentences.len();
                self.add_lines(&mut quoted);
                for sentence in &mut self.sentences[first..] {
                    sentence.source = sentence.source.min(Source::Article);
                }
            } else if let Some(heading) = line.strip_prefix("## ") {
                let (title, id) = heading.split_once("{#").unwrap_or((heading, ""));
                let title = without_markdown(title.trim());
                let id = id.trim_end_matches('}').to_owned();
                self.chapters.push(Heading {
                    id,
                    title: title.clone(),
                    is_task: false,
                });
                self.add(&title, Source::Heading);
            } else if let Some(question) = line.strip_prefix("### ") {
                self.add(&without_markdown(question), Source::Question);
            } else if line.starts_with('|') {
                let cells = line.split('|').map(str::trim);
                let cells: Vec<_> = cells
                    .filter(|cell| !cell.trim_matches(['-', ':']).is_empty())
                    .collect();
                self.add(&without_markdown(&cells.join(" · ")), Source::Prose);
            } else if !matches!(line, "" | ">") {
                let (source, first) = block_start(line).unwrap_or((Source::Prose, line));
                let mut paragraph = first.to_owned();
                while let Some(next) = lines.peek().and_then(|next| continuation(source, next)) {
                    if paragraph.ends_with(|sign| !is_wide(sign)) || !next.starts_with(is_wide) {
                        paragraph.push(' ');
                    }
                    paragraph.push_str(next);
                    lines.next();
                }
                let paragraph = without_markdown(&paragraph);
                let sums_up = source == Source::Prose
                    && (paragraph.starts_with("Remember:")
                        || paragraph.starts_with("记住：")
                        || first.starts_with("**")
                            && self
                                .chapters
                                .last()
                                .is_some_and(|chapter| chapter.id == "remember"));
                self.add_paragraph(&paragraph, if sums_up { Source::Summary } else { source });
            }
        }
    }

    fn add_fenced(&mut self, kind: &str, line: &str) {
        match kind {
            "lesson" | "task" => {
                if let Some(("button" | "hint" | "summary", text)) = line.split_once(':') {
                    self.add(&without_markdown(text), Source::Unquoted);
                }
            }
            "experiment" | "map" | "write" | "zab" => {}
            _ => self.add(line, Source::Code),
        }
    }

    fn add_paragraph(&mut self, paragraph: &str, source: Source) {
        let mut start = 0;
        let is_stop = |sign| matches!(sign, '.' | '?' | '!' | '。' | '？' | '！');
        for (at, stop) in paragraph.match_indices(is_stop) {
            let rest = paragraph[at + stop.len()..].trim_start_matches(['”', '"', ')', '）']);
            if !stop.is_ascii() || rest.starts_with(' ') {
                let end = paragraph.len() - rest.len();
                self.add(&paragraph[start..end], source);
                start = end;
            }
        }
        self.add(&paragraph[start..], source);
    }

    fn add(&mut self, text: &str, source: Source) {
        let text = text.trim();
        if !text.is_empty() {
            self.sentences.push(Sentence {
                text: text.to_owned(),
                source,
                chapter: self.chapters.len().saturating_sub(1),
                start: self.plain.len(),
            });
            self.plain.push_str(&words::plain(text));
        }
    }
}

/// Whether a character is Chinese, or Chinese punctuation.
pub(super) const fn is_wide(sign: char) -> bool {
    is_chinese(sign) || matches!(sign, '\u{3000}'..='\u{303f}' | '\u{ff01}'..='\u{ff5e}')
}

/// Recognises an answer, its feedback or an item of a list, and returns the text after the marker.
fn block_start(line: &str) -> Option<(Source, &str)> {
    let (marker, rest) = line.split_once(' ')?;
    let is_number = marker
        .strip_suffix('.')
        .is_some_and(|number| number.parse::<u8>().is_ok());
    match (marker, rest.split_at_checked(3)) {
        (">", _) => Some((Source::Feedback, rest)),
        (_, Some(("[ ]" | "[x]", answer))) => Some((Source::Unquoted, answer)),
        _ => (is_number || matches!(marker, "-" | "*")).then_some((Source::Prose, rest)),
    }
}

/// Returns the text of a line if it continues the paragraph above it.
fn continuation(source: Source, line: &str) -> Option<&str> {
    match block_start(line) {
        Some((Source::Feedback, rest)) if source == Source::Feedback => Some(rest),
        Some(_) => None,
        None => {
            (!line.is_empty() && !line.starts_with(['#', '|', '>']) && !line.starts_with("```"))
                .then_some(line)
        }
    }
}

/// Removes what readers do not see: emphasis, backticks, addresses and the claims of answers.
fn without_markdown(mut rest: &str) -> String {
    let mut plain = String::new();
    while let Some(at) = rest
        .bytes()
        .position(|sign| matches!(sign, b'`' | b'*' | b'[' | b']' | b'\\'))
    {
        plain.push_str(&rest[..at]);
        let (sign, after) = rest[at..].split_at(1);
        let (shown, left) = match sign {
            "`" => after.split_once('`').unwrap_or((after, "")),
            "\\" => after.split_at_checked(1).unwrap_or((sign, after)),
            "]" if after.starts_with('(') => ("", after.split_once(')').unwrap_or_default().1),
            "[" if after.contains("](") => ("", after),
            "*" => ("", after),
            _ => (sign, after),
        };
        if !shown.starts_with("expect ") {
            plain.push_str(shown);
        }
        rest = left;
    }
    plain + rest
}
