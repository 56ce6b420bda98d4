//! Rewrites a lesson's Markdown for a student: the solution is removed, and the servers are renumbered.
//!
//! The result is parsed again, so it behaves like any other lesson. [`super::search`] checks that it is still correct.

use std::ops::Range;

use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag, TagEnd};
use zablab_script::scenario::parse;
use zablab_sim::world::config::Config;
use zablab_view::stage::StageLayout;

use super::variant::Variant;
use crate::content::lesson::claim_span::is_claim;
use crate::content::lesson::events::OPTIONS;
use crate::content::lesson::{FileImages, LessonFiles, with_plain_spelling};

/// The options of the script language whose values are servers.
const SERVER_OPTIONS: [&str; 10] = [
    "server", "servers", "on", "for", "seen-by", "by", "from", "to", "stopped", "groups",
];
/// In a script, a bare number after one of these words is a count. Any other bare number is a server id.
const COUNTING_WORDS: [&str; 4] = ["zablab", "step", "repeat", "rpo"];

pub(super) fn without_solution(files: &LessonFiles) -> LessonFiles {
    each_file(files, |text| {
        let solutions = events(text).filter_map(|(event, range)| match event {
            Event::Start(tag) if fence(&tag)? == "zab solution" => Some((range, String::new())),
            _ => None,
        });
        replaced(text, solutions)
    })
}

/// Renumbers the servers in a lesson's files. `config` is the configuration of the original lesson.
pub(super) fn renumbered(files: &LessonFiles, config: &Config, variant: &Variant) -> LessonFiles {
    let mut rewriter = Rewriter {
        variant,
        config,
        has_ensemble: false,
    };
    each_file(files, |text| rewriter.markdown(text))
}

fn each_file(files: &LessonFiles, mut change: impl FnMut(&str) -> String) -> LessonFiles {
    let mut changed = |file: &str| {
        let (text, images) = FileImages::split(file);
        images.appended_to(&change(&with_plain_spelling(&text)))
    };
    LessonFiles {
        lesson: changed(&files.lesson),
        translation: files.translation.as_deref().map(changed),
    }
}

fn events(text: &str) -> impl Iterator<Item = (Event<'_>, Range<usize>)> {
    Parser::new_ext(text, OPTIONS).into_offset_iter()
}

/// Returns the info string of a code fence, normalized as the lesson parser does.
fn fence(tag: &Tag) -> Option<String> {
    let Tag::CodeBlock(CodeBlockKind::Fenced(info)) = tag else {
        return None;
    };
    let words: Vec<&str> = info.split_whitespace().collect();
    Some(words.join(" ").to_lowercase())
}

/// Replaces ranges of `text` with new strings. The ranges must be in ascending order.
fn replaced(text: &str, changes: impl Iterator<Item = (Range<usize>, String)>) -> String {
    let (mut out, mut done) = (String::new(), 0);
    for (range, new) in changes {
        if let Some(between) = text.get(done..range.start) {
            out.extend([between, &new]);
            done = range.end;
        }
    }
    out + &text[done..]
}

struct Rewriter<'a> {
    variant: &'a Variant,
    config: &'a Config,
    has_ensemble: bool,
}

impl Rewriter<'_> {
    fn markdown(&mut self, text: &str) -> String {
        let mut block = None;
        let changes = events(text).filter_map(|(event, range)| {
            let old = &text[range.clone()];
            let new = match (event, &block) {
                (Event::Start(Tag::HtmlBlock), _) => self.html(old),
                (Event::Start(tag), _) => {
                    block = fence(&tag);
                    return None;
                }
                (Event::End(TagEnd::CodeBlock), _) => {
                    block = None;
                    return None;
                }
                (Event::Text(_), Some(kind)) => {
                    let lines = old.split('\n').map(|line| self.line_of_block(kind, line));
                    lines.collect::<Vec<_>>().join("\n")
                }
                (event, _) => self.inline(&event, old)?,
            };
            Some((range, new))
        });
        replaced(text, changes)
    }

    fn inline(&self, event: &Event, old: &str) -> Option<String> {
        match event {
            Event::Code(code) if self.is_script(code) => {
                let inner = old.trim_matches('`');
                Some(old.replacen(inner, &self.command(inner), 1))
            }
            Event::Text(_) | Event::Code(_) => Some(self.prose(old)),
            _ => None,
        }
    }

    /// Behind a letter and on one line, the block is a paragraph, whose text the parser tells from
    /// its tags and addresses.
    fn html(&self, block: &str) -> String {
        let paragraph = format!("x{}", block.replace('\n', " "));
        let changes = events(&paragraph).filter_map(|(event, range)| {
            let range = range.start.saturating_sub(1)..range.end - 1;
            Some((range.clone(), self.inline(&event, &block[range])?))
        });
        replaced(block, changes)
    }

    fn is_script(&self, code: &str) -> bool {
        is_claim(code)
            || parse(&format!(
                "ensemble servers={}\n{code}",
                self.variant.voters()
            ))
            .is_ok()
    }

    fn line_of_block(&mut self, kind: &str, line: &str) -> String {
        let key = line.split([':', '：']).next().unwrap_or_default();
        match (kind, &*key.trim().to_lowercase()) {
            ("zab", _) => self.line_of_script(line),
            ("zab check" | "zab solution", _) => self.command(line),
            ("task", "goal" | "offer") | ("map", "fact") => {
                let fact = line[key.len()..].trim_start_matches([':', '：']).trim();
                let unquoted = fact.strip_circumfix('"', '"');
                format!("{key}: {}", self.command(unquoted.unwrap_or(fact)))
            }
            ("lesson", "layout") => {
                let value = line[key.len()..].trim_matches([':', '：', '"', ' ', '\r']);
                match StageLayout::named(value).and_then(StageLayout::server) {
                    Some(it) => format!("{key}: storage S{}", self.variant.number_of(it.0)),
                    None => line.to_owned(),
                }
            }
            // An experiment has servers of its own.
            ("experiment", _) => line.to_owned(),
            ("write", "client" | "path" | "data") | ("map", "write" | "compare") => line.to_owned(),
            _ => self.prose(line),
        }
    }

    fn line_of_script(&mut self, line: &str) -> String {
        let verb = words(line).next().map(|at| line[at].to_lowercase());
        match verb.as_deref() {
            None | Some("zablab") => self.command(line),
            Some("ensemble") => self.ensemble(line),
            Some(_) if self.has_ensemble => self.command(line),
            Some(_) => self.ensemble("ensemble") + "\n" + &self.command(line),
        }
    }

    /// Rewrites the `ensemble` line, and sets the variant's seed in it. The running server with the highest id wins the
    /// first election. So if the lesson's original leader gets a lower id, lines are added that start the servers with
    /// higher ids only after it has been elected.
    fn ensemble(&mut self, line: &str) -> String {
        self.has_ensemble = true;
        let (variant, voters) = (self.variant, self.variant.voters());
        let leader = variant.number_of(voters);
        let late: Vec<u8> = (leader + 1..=voters).collect();
        let mut kept = Vec::new();
        for word in words(line).map(|at| &line[at]) {
            match option(word) {
                Some((key, _)) if key == "seed" => {}
                Some((key, _)) if key == "servers" => kept.push(word.to_owned()),
                _ => kept.push(self.word(word)),
            }
        }
        let line = format!("{} seed={}", kept.join(" "), variant.seed);
        if late.is_empty() || !self.config.stopped.is_empty() {
            return line;
        }
        let starts: String = late.iter().map(|it| format!("start {it}\n")).collect();
        let late = listed(late.into_iter());
        format!("{line} stopped={late}\nuntil leader {leader}\n{starts}until quiet")
    }

    /// Renumbers the servers in a script line or in an answer's `expect` assertion.
    fn command(&self, line: &str) -> String {
        let all: Vec<Range<usize>> = words(line).collect();
        let is = |at: usize, word: &str| line[all[at].clone()].eq_ignore_ascii_case(word);
        let end = all.last().map_or(0, |it| it.end);
        if all.is_empty() || is(0, "note") || is(0, "beat") {
            return self.prose(line);
        }
        let is_count = |at: usize| at > 0 && COUNTING_WORDS.iter().any(|it| is(at - 1, it));
        let changes = (0..all.len())
            .filter(|at| !is_count(*at))
            .map(|at| (all[at].clone(), self.word(&line[all[at].clone()])));
        let mut out = replaced(&line[..end], changes);
        let has = |key: &str| {
            let mut options = all.iter().filter_map(|at| option(&line[at.clone()]));
            options.any(|it| it.0 == key)
        };
        // A client without a `servers` option tries the servers in the order of their ids. Renumbering would change that order,
        // so the option is added.
        if is(0, "client") && !has("servers") {
            let servers = self.config.ensemble.servers();
            out += " servers=";
            out += &listed(servers.map(|it| self.variant.number_of(it.0)));
        }
        out + &self.prose(&line[end..])
    }

    fn word(&self, word: &str) -> String {
        let list = |text: &str| -> String {
            let items = text.split_inclusive([',', '/']);
            items.map(|it| self.item(it, &[',', '/'])).collect()
        };
        match option(word) {
            Some((key, value)) if SERVER_OPTIONS.contains(&&*key) => {
                format!("{key}={}", list(value))
            }
            Some((key, value)) if key == "weights" => {
                let items = value.split_inclusive(',').map(|it| self.item(it, &[':']));
                format!("{key}={}", items.collect::<String>())
            }
            None if word.starts_with(char::is_alphanumeric) => list(word),
            _ => word.to_owned(),
        }
    }

    /// Renumbers the server id at the start of `item`, which extends to the first character that is in `ends`. If that part
    /// is not a server id, `item` is returned unchanged.
    fn item(&self, item: &str, ends: &[char]) -> String {
        let (first, rest) = item.split_at(item.find(ends).unwrap_or(item.len()));
        match *first.as_bytes() {
            [digit @ b'1'..=b'9'] => format!("{}{rest}", self.variant.number_of(digit - b'0')),
            _ => item.to_owned(),
        }
    }

    /// Renumbers the server names (such as `S1`) in prose. `s1` is renumbered too, so that chapter ids, which are derived from
    /// the headings, still match.
    fn prose(&self, text: &str) -> String {
        let bytes = text.as_bytes();
        let changes = text.match_indices(['S', 's']).filter_map(|(at, _)| {
            let digit = bytes.get(at + 1).filter(|it| it.is_ascii_digit())?;
            let is_in_word = text[..at].ends_with(|it: char| it.is_ascii_alphanumeric())
                || bytes.get(at + 2).is_some_and(u8::is_ascii_alphanumeric);
            let word = text[..at].rsplit(|it: char| !it.is_ascii_graphic()).next();
            let is_in_path = word.is_some_and(|it| it.trim_start_matches('`').starts_with('/'));
            let number = self.variant.number_of(digit - b'0');
            (!is_in_word && !is_in_path).then(|| (at + 1..at + 2, number.to_string()))
        });
        replaced(text, changes)
    }
}

fn listed(servers: impl Iterator<Item = u8>) -> String {
    let servers: Vec<String> = servers.map(|it| it.to_string()).collect();
    servers.join(",")
}

/// The key of `key=value` in lower case, and the value.
fn option(word: &str) -> Option<(String, &str)> {
    let (key, value) = word.split_once('=')?;
    let is_key = key.chars().all(|it| it.is_ascii_alphabetic() || it == '-');
    is_key.then(|| (key.to_ascii_lowercase(), value))
}

/// Returns the ranges of the words in a script line, up to its comment. A quoted string is part of one word.
fn words(line: &str) -> impl Iterator<Item = Range<usize>> {
    let mut at = 0;
    std::iter::from_fn(move || {
        let start = at + line[at..].find(|it: char| !it.is_whitespace())?;
        let rest = Some(&line[start..]).filter(|it| !it.starts_with('#'))?;
        let (mut is_quoted, mut is_escaped) = (false, false);
        let length = rest.find(|sign: char| {
            is_quoted ^= matches!(sign, '"' | '“' | '”') && !is_escaped;
            is_escaped = sign == '\\' && !is_escaped;
            sign.is_whitespace() && !is_quoted
        });
        at = start + length.unwrap_or(rest.len());
        Some(start..at)
    })
}
