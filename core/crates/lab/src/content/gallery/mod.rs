//! The gallery: the list of bundled lessons, with a card for each, from which a reader chooses one. Building it simulates nothing.
//!
//! Titles and summaries come from the lessons' Markdown. [`crate::search`] searches them.

mod experiment;
pub(crate) mod library;
#[cfg(feature = "embedded")]
pub mod scenarios;

use zablab_store::base::{Order, Text};

use crate::content::lesson::FrontMatter;

pub use self::experiment::ExperimentCard;
pub use self::library::{Library, USUAL_SCENARIO};
pub use crate::content::group::Group;

/// The lesson on the write-ahead rule. It belongs to the defects, but persistence rests on that
/// rule, so the list and the search treat it like a lesson of that course.
pub const WRITE_AHEAD: &str = "ok-before-disk";

/// A scenario in the gallery.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Card {
    /// The id by which links name the scenario.
    pub id: String,
    pub title: Text,
    /// The textbook terms for the lesson's topic, shown below the title.
    pub term: Text,
    /// The lesson's summary, which is its first paragraph.
    pub about: Text,
    pub group: Group,
    /// The estimated reading time.
    pub minutes: u32,
    /// Says whether the scenario shows a bug of a ZooKeeper release, or the fix for one.
    pub badge: Badge,
    pub experiment: Option<ExperimentCard>,
    has_write: bool,
    is_listed: bool,
    order: u32,
    deepens: Option<String>,
    /// Extra keywords for the search. They are kept out of the title and summary, where they would give the lesson's answer away.
    pub(crate) words: String,
}

/// Which version of ZooKeeper's behaviour a scenario simulates.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Badge {
    /// The default rules, which have the known defects corrected.
    #[default]
    None,
    /// The rules of this release, with its defects.
    Shipped(String),
    /// The corrected counterpart of a scenario that shows a release's defect.
    Corrected,
}

impl Card {
    /// Reads only the text before the first chapter and the block of an experiment, so that the
    /// page can list lessons which it has not fetched.
    pub(crate) fn read(id: &str, texts: [&str; 2]) -> Self {
        let [head, translation] = texts.map(FrontMatter::read);
        let number = |key| head.setting(key).parse().ok();
        let badge = match head.profile() {
            Some(release) => Badge::Shipped(release.to_owned()),
            None if id.ends_with("-corrected") => Badge::Corrected,
            None => Badge::None,
        };
        Self {
            id: id.to_owned(),
            title: Text::new(head.title(), translation.title()),
            term: Text::new(head.setting("term"), translation.setting("term")),
            about: Text::new(head.about(), translation.about()),
            group: Group::named(&head.setting("group")).unwrap_or(Group::Sandbox),
            minutes: number("minutes").unwrap_or(1),
            badge,
            experiment: ExperimentCard::find(texts),
            has_write: head.has_write(),
            is_listed: !matches!(
                &*head.setting("listed").to_ascii_lowercase(),
                "no" | "false"
            ),
            order: number("order").unwrap_or(0),
            deepens: Some(head.setting("deepens")).filter(|it| !it.is_empty()),
            words: format!("{} {}", head.setting("words"), translation.setting("words")),
        }
    }

    /// Whether the scenario is part of a course, or has a `write` block (a write that the reader sends and tracks). If so, a link
    /// to a position in it opens the story view, the page's mode for lessons.
    pub(crate) const fn is_lesson(&self) -> bool {
        self.has_write || self.group.is_course()
    }

    /// Whether the gallery lists the scenario. A scenario that has been superseded is not listed, but can still be opened by its
    /// URL.
    pub const fn is_listed(&self) -> bool {
        self.is_listed
    }

    /// The id of the course lesson under which this one is listed, as a variation.
    pub fn deepens(&self) -> Option<&str> {
        self.deepens.as_deref()
    }

    /// The card's position in its group.
    pub const fn order(&self) -> u32 {
        self.order
    }
}

pub(crate) fn in_order(cards: impl Iterator<Item = Card>) -> Vec<Card> {
    let mut cards: Vec<Card> = cards.collect();
    cards.order_by_key(|card| (card.group, card.order));
    cards
}

/// Returns a script that only starts an ensemble, for free play. `profile` is the ZooKeeper release whose rules apply, or
/// empty for the default rules.
pub fn sandbox(voters: u8, observers: u8, profile: &str) -> String {
    format!(
        "zablab 1\n# An empty ensemble of {voters} servers, to break as you like. Every click adds \
         a line: what happened is a script, and\n# the same script gives the same run.\n\
         {}beat ready\nexpect lost none\n",
        started_ensemble(voters, observers, profile)
    )
}

/// Like [`sandbox`], with client a at S1 and client b at the last voter, which becomes the leader.
pub fn sandbox_with_clients(voters: u8, observers: u8, profile: &str) -> String {
    format!(
        "zablab 1\n\
         # Every action adds a line to this script, and the same script gives the same run.\n{}\
         client a server=1 timeout=10s\nuntil quiet within=10s\n\
         client b server={voters} timeout=10s\nuntil quiet within=10s\n\
         beat ready\nexpect lost none\n",
        started_ensemble(voters, observers, profile)
    )
}

/// Whether a script begins like one of [`sandbox`] or [`sandbox_with_clients`]. Its comments and
/// its `ensemble` line do not count, because a reader may change the settings.
///
/// Links and saved runs of every release depend on this. If a generated opening changes, its old
/// lines must still be recognised.
pub(crate) fn opens_as_sandbox(script: &str) -> bool {
    let Some(opening) = opening_lines(script) else {
        return false;
    };
    // Client b is at the last voter, so its line depends on the size of the ensemble.
    let leader = opening.iter().find_map(|line| {
        let (server, _) = line.strip_prefix("client b server=")?.split_once(' ')?;
        server.parse::<u8>().ok()
    });
    let generated = match leader {
        Some(voters) => sandbox_with_clients(voters, 0, ""),
        None => sandbox(3, 0, ""),
    };
    let generated = opening_lines(&generated).unwrap_or_default();
    // After the first action, the script is printed from its run, with exact times for the waits.
    let is_time = |line: &&&str| line.starts_with("at ") && line.contains('+');
    let commands = generated.iter().filter(|line| !line.starts_with("until "));
    opening == generated
        || opening.last().as_ref().is_some_and(is_time)
            && opening.iter().filter(|line| !is_time(line)).eq(commands)
}

/// The lines between the header and `beat ready`, or `None` if the script has no such beat.
fn opening_lines(script: &str) -> Option<Vec<&str>> {
    let mut opening = Vec::new();
    for line in script.lines().map(str::trim) {
        match line.split(' ').next() {
            _ if line == "beat ready" => return Some(opening),
            Some("" | "zablab" | "ensemble") => {}
            _ if line.starts_with('#') => {}
            _ => opening.push(line),
        }
    }
    None
}

fn started_ensemble(voters: u8, observers: u8, profile: &str) -> String {
    let observed = match observers {
        0 => String::new(),
        n => format!(" observers={n}"),
    };
    let ruled = match profile {
        "" => String::new(),
        release => format!(" profile={release}"),
    };
    format!(
        "ensemble servers={voters}{observed}{ruled}\n\
         until leader within=10s\nuntil quiet within=10s\n"
    )
}

/// Returns the listed lesson that follows this one in its group. After the last lesson of a course, that is the first lesson
/// of the next course. A lesson that deepens another leads only to the next one that deepens the same.
pub fn lesson_after<'a>(cards: &'a [Card], id: &str) -> Option<&'a Card> {
    let mut rest = cards.iter().skip_while(|it| it.id != id);
    let Card { group, deepens, .. } = rest.next()?;
    if deepens.is_some() {
        return rest.find(|it| it.is_listed() && it.deepens == *deepens);
    }
    // A shelf leaves out the variations, and so does the way along it.
    let next =
        rest.find(|it| it.is_listed() && (it.deepens.is_none() || *group != Group::Myths))?;
    (next.group == *group || group.is_course() && next.group.is_course()).then_some(next)
}
