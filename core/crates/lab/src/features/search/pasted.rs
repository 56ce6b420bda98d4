//! Reads a pasted log once, and picks the lines of it that are worth a search.
//!
//! Only such a line goes into the search field and the address, so that neither has to hold the
//! log.

use std::ops::Range;

use zablab_store::base::Text;

use super::{Index, answers, words};

/// A text of more bytes is a log, and no query.
pub const QUERY_MAX: usize = 4_000;
/// Of a longer log, only the end is read.
const LOG_MAX: usize = 1 << 20;
/// How many known messages of one log are offered.
const MESSAGES_MAX: usize = 5;
/// How many bytes of its line are kept after a message, or of a line without one.
const LINE_MAX: usize = 200;

/// A log that has not been searched yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PastedLog {
    text: String,
    is_cut: bool,
}

/// What a log has to offer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogFindings {
    /// The messages that have an answer, the most important first.
    pub known: Vec<KnownLine>,
    /// The last error of a log without any such message.
    pub unknown: Option<String>,
    /// Whether the log was too long to be read whole.
    pub is_cut: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KnownLine {
    /// The heading of its answer.
    pub title: Text,
    /// The line, from the message on.
    pub line: String,
}

impl PastedLog {
    pub fn new(text: &str) -> Self {
        let start = text.ceil_char_boundary(text.len().saturating_sub(LOG_MAX));
        Self {
            text: text[start..].to_owned(),
            is_cut: start > 0,
        }
    }

    pub fn read(&self, index: &Index) -> LogFindings {
        // Each word's start in the normalized text, and its range in the log.
        let (mut plain, mut places) = (String::from(" "), Vec::new());
        words::each(&self.text, |word, place| {
            places.push((plain.len(), place));
            plain.extend([word, " "]);
        });
        let word_at = |at: usize| &places[places.partition_point(|(start, _)| *start <= at) - 1].1;
        let quoted = answers::quoted(&index.answers, &plain).into_iter();
        let known = quoted.take(MESSAGES_MAX).map(|(question, at)| KnownLine {
            title: question.question.clone(),
            line: to_end_of_line(&self.text, word_at(at.start).start..word_at(at.end).end),
        });
        let known: Vec<_> = known.collect();
        LogFindings {
            unknown: known.is_empty().then(|| last_error(&self.text)).flatten(),
            known,
            is_cut: self.is_cut,
        }
    }
}

impl LogFindings {
    /// The line to search for first. It is empty if the log has no error.
    pub fn query(&self) -> &str {
        let known = self.known.first().map(|it| &it.line);
        known.or(self.unknown.as_ref()).map_or("", String::as_str)
    }

    /// Whether the reader still searches for something from the log.
    pub fn offers(&self, query: &str) -> bool {
        query == self.query() || self.known.iter().any(|it| it.line == query)
    }
}

/// A piece of the text with the rest of its line, and with single spaces.
fn to_end_of_line(text: &str, piece: Range<usize>) -> String {
    let rest = &text[piece.end..text.floor_char_boundary(piece.end + LINE_MAX)];
    let end = piece.end + rest.find(['\n', '\r']).unwrap_or(rest.len());
    let words: Vec<_> = text[piece.start..end].split_whitespace().collect();
    words.join(" ")
}

/// An exception says more than the last line of a server, which only reports its exit. A warning
/// does not count, because a healthy server prints some as it starts.
fn last_error(text: &str) -> Option<String> {
    let line = ["Exception:", "Error:", "ERROR"].iter().find_map(|mark| {
        let at = text.rfind(mark)?;
        // The name of an exception begins after its package, and a time stands before a level.
        let is_in_name = |sign: char| sign.is_ascii_alphabetic();
        let before = &text[text.ceil_char_boundary(at.saturating_sub(LINE_MAX))..at];
        let start = at - (before.len() - before.trim_end_matches(is_in_name).len());
        Some(to_end_of_line(text, start..at))
    })?;
    // A thread and a class stand between the level and the message.
    let message = line
        .split_once(" - ")
        .map(|(_, message)| message.to_owned());
    Some(message.unwrap_or(line))
}

#[cfg(test)]
mod tests {
    use super::super::tests::{QUESTIONS, entry};
    use super::*;
    use crate::CommonQuestion;

    const QUIET: &str = "2026-03-01 04:00:00,123 [myid:1] - INFO  [main:o.a.z.Environment@98] - \
                         Server environment:user.dir=/srv/数据\r\n";
    const TAKEN: &str = "ERROR Unexpected exception, exiting abnormally\n\
                         java.net.BindException: Address already in use\n\tat sun.nio.ch.Net.bind\n";
    const CLOSED: &str = "EndOfStreamException: Unable to read additional data from client, it \
                          probably closed the socket: address = /127.0.0.1:41006, session = 0x0\n";
    const NO_CHANNEL: &str = "WARN Cannot open channel to 2 at election address zk2:3888\n";

    fn index() -> Index {
        Index::new(&entry("/questions", QUESTIONS))
    }

    fn quiet(bytes: usize) -> String {
        QUIET.repeat(bytes / QUIET.len())
    }

    /// The answer that a search shows first for each of the lines that the log offers.
    fn answered(index: &Index, log: &[&str]) -> Vec<String> {
        let findings = PastedLog::new(&log.concat()).read(index);
        let first = |known: &KnownLine| {
            assert!(known.line.len() <= QUERY_MAX && findings.offers(&known.line));
            index.find(&known.line).answers()[0].id.clone()
        };
        findings.known.iter().map(first).collect()
    }

    #[test]
    fn an_error_is_found_at_either_end_of_a_megabyte() {
        let (index, quiet) = (index(), quiet(LOG_MAX - TAKEN.len()));
        for log in [[TAKEN, &quiet], [&quiet, TAKEN]] {
            let findings = PastedLog::new(&log.concat()).read(&index);
            assert_eq!(findings.query(), "Address already in use");
            assert!(!findings.is_cut);
        }
    }

    #[test]
    fn a_longer_log_is_cut_at_its_beginning_and_says_so() {
        let log = [NO_CHANNEL, &"数".repeat(LOG_MAX / 3), TAKEN].concat();
        let findings = PastedLog::new(&log).read(&index());
        assert_eq!((findings.known.len(), findings.is_cut), (2, true));
        assert_eq!(findings.query(), "Address already in use");
    }

    #[test]
    fn the_line_of_every_message_leads_to_its_answer() {
        let index = index();
        for asked in CommonQuestion::read_all(QUESTIONS) {
            for message in &asked.messages {
                let line = message.replace('…', " /var/zk 0x17 ");
                let found = answered(&index, &[QUIET, &line, "\n", QUIET]);
                assert_eq!(found.first(), Some(&asked.id), "{line}");
            }
        }
    }

    #[test]
    fn the_last_failure_comes_first_and_a_harmless_message_last() {
        let (index, start) = (index(), quiet(12_000));
        assert_eq!(
            answered(&index, &[TAKEN, &start, NO_CHANNEL, &start, TAKEN, CLOSED]),
            [
                "port-taken",
                "failed-to-start",
                "no-channel",
                "client-closed"
            ]
        );
        let unexplained = "Unable to load database on disk\n";
        assert_eq!(
            answered(&index, &[NO_CHANNEL, &start, unexplained]),
            ["load-database", "no-channel"]
        );
        let listener = "Exception while listening\nAddress already in use\n\
                        As I'm leaving the listener thread\n";
        assert_eq!(answered(&index, &[&start, listener])[0], "port-taken");
    }

    #[test]
    fn distant_lines_do_not_add_up_to_a_message() {
        let log = ["Cannot write to it\n", &quiet(5_000), "in this directory\n"];
        assert_eq!(answered(&index(), &log), [""; 0]);
    }

    #[test]
    fn a_log_without_a_known_message_offers_its_last_error() {
        let index = index();
        for (end, query) in [
            (
                "java.lang.OutOfMemoryError: Java heap space\nERROR [main] - Exiting JVM\n",
                "OutOfMemoryError: Java heap space",
            ),
            ("04:00 ERROR [main:Main@1] - Too slow\n", "Too slow"),
            ("04:00 WARN  [main] - maxCnxns is not configured\n", ""),
            ("", ""),
        ] {
            let findings = PastedLog::new(&[QUIET, end, QUIET].concat()).read(&index);
            assert_eq!((findings.known.len(), findings.query()), (0, query));
        }
    }

    /// Each unfinished message would cost a pass over the rest if its gap had no limit, which takes
    /// minutes.
    #[test]
    #[ignore = "slow"]
    fn a_megabyte_of_unfinished_messages_is_read_like_any_other() {
        let index = index();
        for piece in [
            "Cannot write to x ",
            "a",
            "1.",
            "数",
            "\n",
            "ERROR",
            "Error:",
        ] {
            let log = piece.repeat(LOG_MAX / piece.len());
            let findings = PastedLog::new(&log).read(&index);
            assert!(findings.known.is_empty() && findings.query().len() <= QUERY_MAX);
        }
    }
}
