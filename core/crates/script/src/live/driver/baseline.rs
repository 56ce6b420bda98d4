//! Recognises a request of a program's first run in a later one. Its number would not do, because
//! polls and threads shift the numbers.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;

use super::ListedRequest;

/// The shortest group of a UUID has this many digits, all of which may be letters.
const HEX_DIGITS_MIN: usize = 4;

/// The requests of two runs without a fault. The first gives the map its cells, and the second
/// shows which words of the paths are generated.
#[derive(Debug)]
pub struct Baseline {
    pub first: Vec<ListedRequest>,
    pub second: Vec<ListedRequest>,
    fixed_words: BTreeSet<String>,
}

impl Baseline {
    pub fn new(first: Vec<ListedRequest>, second: Vec<ListedRequest>) -> Arc<Self> {
        let again: BTreeSet<&str> = second.iter().flat_map(words).chain(["/"]).collect();
        let fixed = first
            .iter()
            .flat_map(words)
            .filter(|word| again.contains(word));
        let fixed_words = fixed.map(str::to_owned).collect();
        Arc::new(Self {
            first,
            second,
            fixed_words,
        })
    }

    fn ask_the_same(&self, one: &ListedRequest, other: &ListedRequest) -> bool {
        let fixed = |request| words(request).filter(|word| self.fixed_words.contains(*word));
        one.operation == other.operation && fixed(one).eq(fixed(other))
    }

    /// The first of `later` for which the first run has no counterpart, in any order.
    pub fn surplus<'a>(&self, later: &'a [ListedRequest]) -> Option<&'a ListedRequest> {
        let mut unmatched: VecDeque<&ListedRequest> = self.first.iter().collect();
        later.iter().find(|request| {
            let index = unmatched
                .iter()
                .position(|other| self.ask_the_same(other, request));
            index.and_then(|index| unmatched.remove(index)).is_none()
        })
    }

    pub fn finder(self: &Arc<Self>, index: usize) -> RequestFinder {
        let wanted = &self.first[index];
        let is_alike = |request: &&ListedRequest| self.ask_the_same(request, wanted);
        let is_own =
            |request: &&ListedRequest| request.client == wanted.client && is_alike(request);
        let mut earlier = Positions::default();
        for request in self.first[..index].iter().filter(is_own) {
            earlier.count(request);
        }
        // A number of the second run may well come again, as the present second does.
        let other_words = self
            .second
            .iter()
            .filter(|request| words(request).ne(words(wanted)));
        let known = self.first.iter().chain(other_words).filter(is_own);
        let senders = self.first.iter().filter(is_alike);
        RequestFinder {
            baseline: Arc::clone(self),
            index,
            position: earlier.count(wanted),
            known_paths: known.map(|request| request.path.clone()).collect(),
            senders: senders.map(|request| request.client.clone()).collect(),
            allows_new_sender: false,
            seen: BTreeMap::new(),
        }
    }
}

/// The slashes and words of a path, without numbers. Times and sequence numbers are generated,
/// although two runs may agree on them.
fn words(request: &ListedRequest) -> impl Iterator<Item = &str> {
    let names = request.path.iter().flat_map(|path| path.split('/'));
    names.flat_map(|name| {
        let words = name.split(|sign: char| !sign.is_alphanumeric());
        words
            .filter(|word| !word.is_empty() && !has_number(word))
            .chain(["/"])
    })
}

fn has_number(word: &str) -> bool {
    word.bytes().any(|byte| byte.is_ascii_digit())
        || word.len() >= HEX_DIGITS_MIN && word.bytes().all(|byte| byte.is_ascii_hexdigit())
}

#[derive(Clone, Debug)]
pub struct RequestFinder {
    baseline: Arc<Baseline>,
    index: usize,
    position: Position,
    /// If one of these comes again, it was not generated, and cannot stand for the wanted path.
    known_paths: BTreeSet<Option<String>>,
    /// The clients that sent such a request in the first run.
    senders: BTreeSet<String>,
    /// Whether a client other than those may send it, because it has won a race for that role.
    pub allows_new_sender: bool,
    seen: BTreeMap<String, Positions>,
}

impl RequestFinder {
    /// Takes the requests of a later run in their order.
    pub fn finds(&mut self, request: &ListedRequest) -> bool {
        let wanted = &self.baseline.first[self.index];
        let is_sender = request.client == wanted.client
            || self.allows_new_sender && !self.senders.contains(&request.client);
        if !is_sender || !self.baseline.ask_the_same(request, wanted) {
            return false;
        }
        let position = self
            .seen
            .entry(request.client.clone())
            .or_default()
            .count(request);
        if request.path == wanted.path {
            position.occurrence == self.position.occurrence
        } else {
            position == self.position && !self.known_paths.contains(&request.path)
        }
    }
}

/// Where a request stands among those of its client that ask the same.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Position {
    /// How many other paths had come when its path came first.
    path: usize,
    /// How often its path has come, this time included.
    occurrence: usize,
}

#[derive(Clone, Debug, Default)]
struct Positions(BTreeMap<Option<String>, Position>);

impl Positions {
    fn count(&mut self, request: &ListedRequest) -> Position {
        let new = Position {
            path: self.0.len(),
            occurrence: 0,
        };
        let position = self.0.entry(request.path.clone()).or_insert(new);
        position.occurrence += 1;
        *position
    }
}
