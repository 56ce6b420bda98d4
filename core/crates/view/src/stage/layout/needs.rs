//! Finds the parts of the picture that a chapter is about. A low box keeps these and drops the others.
//!
//! The parts go in this order:
//!
//! | Part | It stays if the chapter |
//! | --- | --- |
//! | legend of the band | – |
//! | area below the disks | shows a restore, a bracket or a broken guarantee; it then goes last |
//! | links and messages | names a message in `show`, stops while a PROPOSAL, ACK or COMMIT travels or is lost, or has a cut link without a zigzag |
//! | clients above the servers | names a client in `show`, or belongs to a lesson about a read or an expiring session |
//! | content of the memory | mentions a znode, or shows votes, a count or a silent session |
//!
//! Disks, member lists, sites and the box on the right always stay. So do links, clients and trees where the reader can act on the
//! stage. The lowest box has one line of znodes and up to three log rows, so a highlighted write may share its row with others.

use std::sync::Arc;

use super::columns::opened;
use super::cuts::single_cuts;
use super::outline::Outline;
use super::rows::Rows;
use crate::stage::facts::cause::BreachCause;
use crate::stage::facts::scene::Scene;
use crate::stage::facts::sends::DeliveryState;
use zablab_sim::world::End;

/// The parts of the picture that must have room.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Needs {
    pub(crate) wires: bool,
    pub(crate) clients: bool,
    /// The area below the disks. The chapter's text says the same, so even a chapter that uses it gives it up in the end.
    pub(crate) footer: bool,
    /// The legend that names the highlighted write in a picture without a left margin.
    pub(crate) legend: bool,
    pub(crate) memory: InMemory,
    pub(crate) rows: usize,
}

/// What a memory box must have room for, from the lowest to the highest.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum InMemory {
    #[default]
    Role,
    /// A znode, a gauge or a session.
    Line,
    Ballots,
}

impl Needs {
    /// The step at which each chapter ends, with the needs that all of its moves share.
    pub(crate) fn of_chapters(scenes: &[Arc<Scene>], outline: &Outline) -> Vec<(u64, Self)> {
        let mut chapters = Vec::new();
        for way in scenes.split_inclusive(|it| it.is_stop || it.is_first) {
            let end = &way[way.len() - 1];
            let mut needs = Self::at(end, outline);
            let votes = |it: &Scene| it.state.servers.iter().any(|it| it.ballot.is_some());
            if votes(end) || outline.story.focus.elections && way.iter().any(|it| votes(it)) {
                // Up to three servers have room for the fields of a vote in one line.
                let is_narrow = outline.order.len() > 3 || outline.has_panel();
                needs.memory = match !outline.story.is_bare && (is_narrow || votes(end)) {
                    true => InMemory::Ballots,
                    false => InMemory::Line,
                };
            }
            chapters.push((end.steps, needs));
        }
        chapters
    }

    /// The needs of the scene beside which a chapter's text stands.
    fn at(scene: &Scene, outline: &Outline) -> Self {
        let story = &outline.story;
        let is_shown = |name: &str| story.points_at(scene.steps, name);
        let mut messages = scene.sends.iter().filter(|it| {
            is_shown(it.word)
                || it.course != DeliveryState::Arrives
                    && matches!(it.word, "proposal" | "ack" | "commit")
        });
        let cuts = single_cuts(scene, outline);
        let mut people = scene.people.iter();
        let has_line = story.shows_trees
            || opened(scene, outline).is_some()
            || !story.mentioned_at(scene.steps).is_empty()
            || scene.servers().any(|(server, it)| {
                !it.counts.is_empty()
                    || server.refusal.is_some()
                    || outline.has_expiry && server.sessions.iter().any(|it| it.is_silent)
            });
        // The panel at the right edge is as high as the servers.
        let has_long_panel = scene.state.vault.backups.len() > 2;
        let needs_third_row = has_long_panel || Rows::of(scene, outline, 2).hides_difference;
        Self {
            wires: !cuts.is_empty() || messages.clone().next().is_some(),
            clients: people.any(|it| is_shown(&it.name_in_script))
                || story.read.is_some()
                || outline.has_expiry && outline.clients.len() > 1
                || cuts
                    .iter()
                    .any(|it| matches!(it, (End::Client(_), _) | (_, End::Client(_))))
                || messages.any(|it| !it.is_between_servers()),
            footer: scene.restore.is_some()
                || story.has_brackets
                || BreachCause::shown(&outline.causes, scene.steps).is_some(),
            legend: false,
            memory: match outline.has_panel() || has_line && !story.is_bare {
                true => InMemory::Line,
                false => InMemory::Role,
            },
            rows: outline.least_rows.max(2 + usize::from(needs_third_row)),
        }
    }

    pub(crate) fn and(self, other: Self) -> Self {
        Self {
            wires: self.wires || other.wires,
            clients: self.clients || other.clients,
            footer: self.footer || other.footer,
            legend: self.legend || other.legend,
            memory: self.memory.max(other.memory),
            rows: self.rows.max(other.rows),
        }
    }

    /// These needs, and the optional parts that are left after `dropped` of them have been given up.
    pub(crate) fn with_optional(self, dropped: usize) -> Self {
        let footer = self.footer && dropped < OPTIONAL;
        Self { footer, ..self }.and(Self {
            legend: dropped < 1,
            footer: dropped < 2,
            wires: dropped < 3,
            clients: dropped < 4,
            memory: if dropped < OPTIONAL {
                InMemory::Line
            } else {
                InMemory::Role
            },
            ..Self::default()
        })
    }

    /// These needs, and the links, messages, clients and znodes that a reader may want to press.
    pub(crate) fn with_targets(self) -> Self {
        Self {
            wires: true,
            clients: true,
            memory: self.memory.max(InMemory::Line),
            ..self
        }
    }
}

/// The number of optional parts.
pub(crate) const OPTIONAL: usize = 5;
