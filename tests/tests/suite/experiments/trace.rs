//! Counts what a run costs from the text that `zablab run --verbose` prints. It shares no code with
//! the tally.

use std::collections::{BTreeMap, BTreeSet};

/// The counts from the `reseed` line on. Times are in milliseconds.
#[derive(Debug, Default)]
pub struct Counts {
    pub writes: u64,
    pub writes_on_servers: u64,
    pub fsyncs: u64,
    /// How many of the fsyncs may not have finished, because of a power loss or the end of the run.
    pub unfinished_fsyncs: u64,
    pub messages: u64,
    pub snapshots: u64,
    pub replayed: Option<u64>,
    pub longest_gap: Option<u64>,
    pub false_alarms: u64,
    /// The writes that got an OK, and lie beyond the end of a restored backup.
    pub given_up: Option<u64>,
}

#[derive(Default)]
struct Reader<'a> {
    counts: Counts,
    running: BTreeSet<&'a str>,
    syncing: BTreeMap<&'a str, u64>,
    leader: Option<&'a str>,
    /// While the client keeps writing, the time at which it began or got its last OK.
    waiting_since: Option<u64>,
    confirmed: Vec<(u64, u64)>,
    previous: &'a str,
}

impl Counts {
    pub fn of(trace: &str) -> Self {
        let (mut reader, mut now) = (Reader::default(), 0);
        for (time, text) in trace.lines().filter_map(|it| it.trim().split_once("  ")) {
            now = time
                .replace('.', "")
                .parse()
                .expect("a line begins with its time");
            reader.read(now, text);
            reader.previous = text;
        }
        reader.end_gap(now);
        reader.counts.unfinished_fsyncs += reader.syncing.values().sum::<u64>();
        reader.counts
    }
}

impl<'a> Reader<'a> {
    fn read(&mut self, now: u64, text: &'a str) {
        let counts = &mut self.counts;
        let words = Vec::from_iter(text.split(' '));
        match words[..] {
            [">", "reseed", _] => (*counts, self.syncing) = Default::default(),
            [">", "a", "recipe", "write", ..] => self.waiting_since = Some(now),
            [">", "a", "stop"] => {
                self.end_gap(now);
                self.waiting_since = None;
            }
            [server, "is", "up,", ..] => drop(self.running.insert(server)),
            [
                "Client",
                _,
                "gets",
                "OK",
                "from",
                _,
                "for",
                "create" | "setData",
                _,
                last,
            ] => {
                counts.writes += 1;
                counts.writes_on_servers += self.running.len() as u64;
                self.confirmed.push(zxid(last));
                self.end_gap(now);
            }
            [server, "fsync", file, ..] if file.starts_with("log.") => {
                counts.fsyncs += 1;
                *self.syncing.entry(server).or_default() += 1;
            }
            ["The", "disk", "of", server, "reports", ..] => {
                let syncing = self.syncing.entry(server).or_default();
                *syncing = syncing.saturating_sub(1);
            }
            [
                from,
                "→",
                to,
                "REQUEST" | "PROPOSAL" | "ACK" | "COMMIT" | "INFORM",
                ..,
            ] if from.starts_with('S')
                && !text.contains(" arrives")
                && !text.ends_with("is lost") =>
            {
                counts.messages += to.split(',').count() as u64;
            }
            [_, "starts", _, "while", "writes", "continue."] => {
                counts.snapshots += u64::from(!self.previous.starts_with("> snapshot"));
            }
            // A server that runs also loads its files, after a TRUNC.
            [server, "loads", _, "and", "replays", records, ..]
                if !self.running.contains(server) =>
            {
                counts.replayed = records.parse().ok();
            }
            [server, "loses", "power." | "power", ..] => {
                counts.unfinished_fsyncs += self.syncing.remove(server).unwrap_or(0);
                self.stop(server);
            }
            ["The", "process", "of", server, "dies.", ..] => self.stop(server),
            [server, "leading", .., "⇨", "broadcast"]
            | [server, .., "⇨", "leading", "broadcast"] => {
                counts.false_alarms += u64::from(self.leader.is_some());
                self.leader = Some(server);
            }
            _ if text.starts_with("The data of") && text.contains(" now ends at ") => {
                let end = words.iter().skip_while(|it| **it != "at").nth(1);
                let end = zxid(end.expect("a zxid follows"));
                let beyond = self.confirmed.iter().filter(|it| **it > end);
                counts.given_up = Some(beyond.count() as u64);
            }
            _ => {}
        }
    }

    fn stop(&mut self, server: &str) {
        self.running.remove(server);
        self.leader.take_if(|it| *it == server);
    }

    fn end_gap(&mut self, now: u64) {
        if let Some(since) = &mut self.waiting_since {
            self.counts.longest_gap = self.counts.longest_gap.max(Some(now - *since));
            *since = now;
        }
    }
}

/// Reads `(1.12).` or `1.12,`.
fn zxid(word: &str) -> (u64, u64) {
    let digits = word.trim_matches(|it: char| !it.is_ascii_digit());
    let (epoch, counter) = digits.split_once('.').expect("it is a zxid");
    let number = |it: &str| it.parse().expect("it is a number");
    (number(epoch), number(counter))
}
