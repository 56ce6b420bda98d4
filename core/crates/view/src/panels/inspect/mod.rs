//! Builds the content of the inspector panel for an item that the user has selected, such as a server or a message.
//!
//! A [`Target`] names the item, and a [`InspectContext`] holds the moment shown and the item's history. From these, one file per kind of
//! target builds an [`Inspection`]. Its `rows` list the item's state, `why` explains that state with references ([`source`],
//! `meaning`), and `offers` lists what the user can do to the item ([`offers`], [`operation`]).
//!
//! Everything is read from the simulation state on display, so the inspector cannot contradict the rest of the page. A target's
//! history needs a replay, which the `zablab-lab` crate does with the help of [`concern`]. That crate also fills in, for each
//! offered action, the equivalent script line or the reason why it cannot be done.

mod client;
pub mod concern;
mod deletions;
pub(crate) mod entry;
mod file;
mod icon;
mod invariant;
mod link;
mod meaning;
mod members;
mod menu;
mod message;
pub mod offers;
pub mod operation;
mod rule;
mod server;
mod sides;
mod snapshot;
mod step;
pub mod target;
mod vault;
mod words;
mod znode;

pub use crate::words::caption::source;
pub use icon::MenuIcon;
pub use menu::{MenuItem, MenuPage, RefusalCheck};
pub use operation::{Offer, Offers, Operation, PastChange, RestoreSource};
pub use source::Citation;
pub use vault::{free_backup_name, undone, vault_is_ours};
pub use znode::next_write;

use self::rule::Explanation;
use crate::facts::why::{Answer, Question};
use crate::facts::writes::WriteState;
use crate::panels::full_view::frame::Frame;
use crate::panels::inspect::target::Target;
use crate::words::caption::Caption;
use crate::words::rules::Sentence;
use zablab_sim::history::MessageTrace;
use zablab_sim::protocol::{Config, Decision};
use zablab_sim::world::End;
use zablab_sim::world::{Step, World};
use zablab_store::base::{ServerId, Text};

/// Everything that the inspector shows of one target.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Inspection {
    /// The target's name, such as `S2` or `PROPOSAL e1·7`.
    pub title: Text,
    /// The target's state in a few words.
    pub about: Text,
    pub rows: Vec<Row>,
    /// The reasons for the target's state, newest first.
    pub why: Vec<Reason>,
    /// The last steps that concerned the target, newest first.
    pub history: Vec<PastStep>,
    /// The next step that concerns the target, if that step comes soon after the moment shown.
    pub next: Option<u64>,
    /// The first step that was searched for `history`.
    pub searched_from: u64,
    /// The operations that the user can perform on the target.
    pub offers: Vec<Offers>,
    /// Related targets that the reader can go to.
    pub near: Vec<Near>,
}

/// A name and a value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    pub name: Text,
    pub value: Text,
    /// The value as ZooKeeper's logs write it, such as a zxid in hexadecimal.
    pub hex: Option<String>,
    /// Whether the value indicates a problem.
    pub bad: bool,
}

/// One reason for the state of a target.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reason {
    pub text: Text,
    /// The sentences of a rule that `text` quotes.
    pub quoted: &'static [Sentence],
    /// Where the rule is documented.
    pub source: Citation,
    /// The step in which a server made this decision, if the reason is a decision.
    pub step: Option<u64>,
}

impl Reason {
    const fn general(text: Text, source: Citation) -> Self {
        Self {
            text,
            quoted: &[],
            source,
            step: None,
        }
    }
}

/// A step that concerned the target.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PastStep {
    /// The step's zero-based index, so its result is visible once `step + 1` steps have run.
    pub step: u64,
    pub at_us: u64,
    pub text: Text,
}

/// A related target.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Near {
    /// A label that says how this target relates to the inspected one.
    pub name: Text,
    pub target: Target,
}

/// The input from which the inspector panel's content is built.
pub struct InspectContext<'a> {
    /// The world that is shown.
    pub world: &'a World,
    /// The display data of `world`, from which the page draws the servers, logs and messages.
    pub frame: &'a Frame,
    /// The number of steps up to the moment shown.
    pub at: u64,
    /// The history of the inspected message, or `None` if the target is not a message.
    pub trace: Option<&'a MessageTrace>,
    /// Set if the target is a step.
    pub step: Option<Seen<'a>>,
    /// Set if the target is a transaction.
    pub write: Option<&'a WriteState>,
    /// Decisions that concern the target, oldest first, each with its step.
    pub decisions: &'a [(u64, ServerId, Decision)],
}

/// An inspected step, with its related steps.
#[derive(Clone, Copy)]
pub struct Seen<'a> {
    pub step: &'a Step,
    /// If a message arrives in the inspected step, the step that sent it.
    pub sender: Option<u64>,
    /// The previous step of the same server or client.
    pub before: Option<u64>,
}

impl Inspection {
    /// Inspects a target, or returns `None` if it does not exist at that moment.
    pub fn of(target: &Target, look: &InspectContext<'_>) -> Option<Self> {
        let mut it = match target {
            Target::Server(id) => server::inspect(*id, look)?,
            Target::Client(id) => client::inspect(*id, look)?,
            Target::Message(_) => message::inspect(look)?,
            Target::Entry(server, zx) => entry::on_server(*server, *zx, look)?,
            Target::Transaction(zx) => entry::everywhere(*zx, look)?,
            Target::File(server, name) => file::inspect(*server, name, look)?,
            Target::Backup(name) => file::backup(name, look)?,
            Target::Vault => vault::vault(look),
            Target::Znode(server, path) => znode::inspect(*server, path, look)?,
            Target::Lamp(id) => invariant::inspect(id, look)?,
            Target::Step(_) => step::inspect(look)?,
            Target::Link(a, b) => link::inspect(*a, *b, look)?,
        };
        it.offers = offers::for_target(target, look);
        it.add_decisions(look);
        Some(it)
    }

    fn add_decisions(&mut self, look: &InspectContext<'_>) {
        for (at, (step, server, decision)) in look.decisions.iter().rev().enumerate() {
            let mut text = Caption::decided(look.world, *server, decision).text();
            // A rule for each earlier decision would bury the present state.
            let quoted = rule::of_decision(decision, *server, look.world)
                .filter(|_| at == 0 || look.step.is_some())
                .filter(|rule| self.why.iter().all(|it| it.quoted != *rule));
            if let Some(rule) = quoted {
                text = Text::joined([text, rule::quote(rule, look.world.config())], " ", "");
            }
            let reason = Reason {
                text,
                quoted: quoted.unwrap_or_default(),
                source: source::of_decision(decision),
                step: Some(*step),
            };
            self.why.insert(at, reason);
        }
    }

    fn new(title: Text, about: Text) -> Self {
        Self {
            title,
            about,
            ..Self::default()
        }
    }

    fn row(&mut self, name: Text, value: Text) -> &mut Row {
        self.rows.push(Row {
            name,
            value,
            hex: None,
            bad: false,
        });
        self.rows.last_mut().expect("it was pushed just now")
    }

    /// Adds a row whose value needs no translation, such as a name or a number.
    fn plain(&mut self, name: Text, value: impl ToString) -> &mut Row {
        self.row(name, Text::same(value.to_string()))
    }

    fn zxid(&mut self, name: Text, zxid: crate::panels::full_view::frame::Zx) {
        self.plain(name, zxid).hex = Some(zxid.hex());
    }

    /// Replaces the general reason of a server or client that waits by what it waits for.
    pub fn begin_with_wait(&mut self, target: &Target, waits: &[Answer], world: &World) {
        let own = match *target {
            Target::Server(id) => End::Server(id),
            Target::Client(id) => End::Client(id),
            _ => return,
        };
        let is_own = |it: &Question| {
            it.subject()
                .map_or(matches!(own, End::Server(_)), |it| it == own)
        };
        let answer = waits.iter().find(|it| is_own(&it.wait.question));
        let general = self.why.iter().position(|it| it.step.is_none());
        if let Some((answer, general)) = answer.zip(general) {
            let sentences = answer.sentences(world).into_iter().map(|it| it.phrase);
            let texts = [answer.question(world)]
                .into_iter()
                .chain(sentences)
                .map(|it| it.text());
            let reason = Reason {
                text: Text::joined(texts, " ", ""),
                quoted: &[],
                ..self.why.remove(general)
            };
            self.why.insert(0, reason);
        }
    }

    fn because(&mut self, text: Text, source: Citation) {
        self.why.push(Reason::general(text, source));
    }

    fn explain(&mut self, explanation: Explanation, source: Citation, config: &Config) {
        match explanation {
            Explanation::Plain(text) => self.because(text, source),
            Explanation::Quoted(quoted) => self.why.push(Reason {
                quoted,
                ..Reason::general(rule::quote(quoted, config), source)
            }),
        }
    }

    /// Adds the link between two servers to the related targets.
    fn near_link(&mut self, a: ServerId, b: ServerId) {
        let (a, b) = (a.min(b), a.max(b));
        let name = text!("link {a}–{b}", "链路 {a}–{b}"; a, b);
        self.near(name, Target::Link(a, b));
    }

    fn near(&mut self, name: Text, target: Target) {
        self.near.push(Near { name, target });
    }
}
