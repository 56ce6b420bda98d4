//! Determines which parts of the picture a run needs space for. This is computed once for the whole run, so that the layout does
//! not jump during the animation.

use std::ops::Range;
use std::sync::Arc;

use super::columns::opened;
use super::needs::Needs;
use super::rows::{ROWS_MAX, Rows};
use super::seats::edges_suit;
use crate::Lang;
use crate::stage::facts::cause::BreachCause;

use crate::stage::facts::scene::{Count, Counted, DiskActivity, Scene};
use crate::stage::facts::sends::DeliveryState;
use crate::stage::facts::state::{RecordLook, ShownRole};
use crate::stage::story::Story;
use zablab_sim::history::Timeline;
use zablab_sim::protocol::Site;
use zablab_sim::protocol::zab::election::Criterion;
use zablab_sim::world::{Command, End};
use zablab_store::base::{ClientId, Duration, Order, ServerId};
use zablab_store::model::{Ensemble, Epoch, Zxid};
use zablab_store::phrase::{Notation, Phrase, Wording};

/// The number of log rows while a client keeps writing.
const LIVE_ROWS: usize = 4;

/// The facts about a whole run that its layout depends on.
#[derive(Clone, Debug)]
pub(crate) struct Outline {
    pub(crate) story: Story,
    /// The servers from left to right. They are grouped by site (data centre), then by their side in the run's first network
    /// partition, and otherwise sorted by id. A spare machine is only included if the run adds it.
    pub(crate) order: Vec<ServerId>,
    /// The clients to draw, each with `true` if it goes on the right side of the picture.
    pub(crate) clients: Vec<(ClientId, bool)>,
    /// The number of voters in the longest member list.
    pub(crate) voters: usize,
    /// The different member lists, in the order in which they appear.
    pub(crate) lists: Vec<Ensemble>,
    /// Whether the member lists are drawn, because they differ, change, or leave a server out.
    pub(crate) has_lists: bool,
    /// Whether any scene needs quorums of both an old and a new member list.
    pub(crate) has_joint_counts: bool,
    pub(crate) sites: Vec<Site>,
    pub(crate) criteria: [Criterion; 3],
    /// How long a server waits for its leader: `syncLimit` ticks.
    pub(crate) patience: Duration,
    /// The records up to this zxid were already committed in the first scene.
    pub(crate) settled: Zxid,
    pub(crate) rows: usize,
    /// The minimum number of log rows, even if the picture has little height. Showing that a record is missing from the
    /// middle of a log takes three rows.
    pub(crate) least_rows: usize,
    pub(crate) lanes: usize,
    /// The step at which each chapter ends, with what it needs in a low box.
    chapters: Vec<(u64, Needs)>,
    /// The scenes at which playback stops.
    stops: Vec<Arc<Scene>>,
    /// The outline of the run that is shown beside this one.
    pub(crate) beside: Option<Arc<Self>>,
    /// Whether a chapter stops with several messages on one link, which needs two lanes.
    pub(crate) has_exchanges: bool,
    pub(crate) has_snapshots: bool,
    pub(crate) has_epochs: bool,
    /// Whether the newest epoch stands out.
    pub(crate) has_hints: bool,
    /// The number of steps before the first move.
    pub(crate) start: u64,
    pub(crate) has_counts: bool,
    pub(crate) has_comparisons: bool,
    pub(crate) has_disk_faults: bool,
    /// Whether any scene widens a server to show its files by name.
    pub(crate) has_files: bool,
    pub(crate) has_vault: bool,
    pub(crate) has_backups: bool,
    pub(crate) has_store: bool,
    /// Whether a leader expires a session.
    pub(crate) has_expiry: bool,
    pub(crate) causes: Vec<BreachCause>,
    /// Whether room is needed below the disks, for file transfers or for the label that says why a guarantee broke.
    pub(crate) has_footer: bool,
    /// Whether some client connects to a server that is not drawn next to that client.
    pub(crate) has_far_clients: bool,
    /// Whether a partition would part a client from its side if it stood beside the servers.
    pub(crate) needs_clients_above: bool,
    /// If all records have the same epoch and the lesson hides epochs, that epoch. Zxids are then shown without it.
    only_epoch: Option<Epoch>,
}

impl Outline {
    pub(crate) fn of(
        scenes: &[Arc<Scene>],
        story: Story,
        timeline: &Timeline,
        span: &Range<u64>,
    ) -> Self {
        let (world, config) = (timeline.world(), timeline.world().config());
        let states = || scenes.iter().map(|it| &it.state);
        let sends = || scenes.iter().flat_map(|it| &it.sends);
        let servers = || {
            states()
                .flat_map(|it| &it.servers)
                .filter(|it| !it.is_spare)
        };
        // Each action builds a sandbox anew, so it reserves from the start what most runs need.
        let is_sandbox = story.is_sandbox;
        let parted = states().find(|it| it.sides.len() > 1 && !is_sandbox);
        let mut order: Vec<ServerId> = parted.map_or_else(
            || world.hosts().iter().map(|it| it.id).collect(),
            |it| it.sides.concat(),
        );
        // A machine that is added after the first partition is in none of that partition's groups, so append it.
        let others = world.hosts().iter().map(|it| it.id);
        order.extend(others.filter(|id| !order.contains(id)).collect::<Vec<_>>());
        order.retain(|id| servers().any(|it| it.id == *id));
        order.order_by_key(|id| site_of(&config.sites, *id).unwrap_or(usize::MAX));
        let mut lists: Vec<Ensemble> = Vec::new();
        for list in servers().flat_map(|it| it.lists.all()) {
            if !lists.contains(list.ensemble()) {
                lists.push(list.ensemble().clone());
            }
        }
        let mut epochs = servers()
            .flat_map(|it| &it.records)
            .map(|it| it.zxid)
            .chain(
                servers()
                    .flat_map(|it| [it.older_zxids.first(), it.in_snapshot.first()])
                    .flatten(),
            )
            .map(Zxid::epoch);
        let first_epoch = epochs.next().filter(|_| story.hides_epoch);
        let commands = timeline.recording().commands.iter();
        let mut commands = commands
            .filter(|it| it.at_step < span.end)
            .map(|it| &*it.command);
        let is_of_snapshots = |it: &Command| {
            matches!(
                it,
                Command::Snapshot(..) | Command::Purge { .. } | Command::AdminRestore { .. }
            )
        };
        let activities = || scenes.iter().flat_map(|it| &it.activities);
        let counts = || activities().flat_map(|it| &it.counts);
        let recovers = activities().any(|it| it.disk_work == Some(DiskActivity::EndsRecovery));
        let has_backups = states().any(|it| !it.vault.backups.is_empty());
        let has_vault = is_sandbox || has_backups;
        let has_store = states().any(|it| it.store.is_some());
        let mut causes = BreachCause::all(timeline);
        causes.retain(|it| !story.is_bare && it.steps <= span.end);
        let mut outline = Self {
            clients: clients(
                scenes,
                &story,
                &order,
                parted.map_or(order.len(), |it| it.sides[0].len()),
            ),
            voters: lists.iter().map(|it| it.voters.len()).fold(1, usize::max),
            has_lists: lists.len() > 1
                || lists
                    .iter()
                    .any(|it| !order.iter().all(|id| it.contains(*id))),
            has_joint_counts: !story.is_bare && counts().any(Count::is_joint),
            lists,
            sites: config.sites.clone(),
            criteria: Criterion::order(config.switches),
            patience: config.tick.times(u64::from(config.sync_limit)),
            settled: settled(&scenes[0]),
            rows: if is_sandbox { ROWS_MAX } else { 2 },
            least_rows: 2,
            chapters: Vec::new(),
            beside: None,
            stops: Vec::from_iter(
                scenes
                    .iter()
                    .filter(|it| it.is_stop || it.is_first)
                    .cloned(),
            ),
            lanes: order.len().div_ceil(2).clamp(1, 3),
            has_snapshots: is_sandbox
                || story.shows_snapshots
                || has_backups && !story.is_bare
                || recovers
                || commands.any(is_of_snapshots)
                || servers().any(|it| it.rests_on_snapshot()),
            has_epochs: is_sandbox
                || story.shows_epochs
                || (story.chapters.iter().flat_map(|it| &it.pointed))
                    .any(|it| it.to_ascii_lowercase().ends_with("epoch") && it.contains('/'))
                || !story.is_bare
                    && story.focus.catch_ups
                    && sends()
                        .any(|it| it.word == "leaderinfo" && it.course == DeliveryState::Arrives),
            has_exchanges: scenes.iter().filter(|it| it.is_stop).any(|it| {
                let all = it
                    .sends
                    .iter()
                    .filter(|it| it.is_between_servers() && it.round.is_none());
                all.clone()
                    .any(|a| all.clone().any(|b| a.id < b.id && a.shares_link(b)))
            }),
            has_hints: true,
            start: span.start,
            has_counts: !story.is_bare && counts().any(|it| !matches!(it.of, Counted::Votes(_))),
            has_comparisons: activities().any(|it| it.comparison.is_some()),
            has_disk_faults: servers().any(|it| it.disk_fault.is_some()),
            has_files: false,
            has_vault,
            has_store,
            has_expiry: activities().any(|it| !it.expires.is_empty()),
            has_backups,
            needs_clients_above: false,
            has_footer: has_backups || !causes.is_empty(),
            causes,
            has_far_clients: false,
            only_epoch: first_epoch.filter(|first| epochs.all(|it| it == *first)),
            order,
            story,
        };
        outline
            .only_epoch
            .take_if(|_| outline.has_epochs || activities().any(|it| it.raised_from.is_some()));
        outline.has_files = scenes.iter().any(|it| opened(it, &outline).is_some());
        let suit = |are_swapped| {
            scenes
                .iter()
                .all(|it| edges_suit(it, &outline, are_swapped))
        };
        match (suit(false), suit(true)) {
            (true, _) => {}
            (_, true) if !is_sandbox && !outline.story.may_go_on => outline
                .clients
                .iter_mut()
                .for_each(|(_, is_right)| *is_right ^= true),
            _ => outline.needs_clients_above = true,
        }
        let is_far = |(id, is_right): &(ClientId, bool)| {
            let nearest = if *is_right {
                outline.order.last()
            } else {
                outline.order.first()
            };
            let mut own = scenes
                .iter()
                .flat_map(|it| &it.people)
                .filter(|it| it.id == *id);
            own.any(|it| it.server.is_some_and(|server| Some(&server) != nearest))
        };
        outline.has_far_clients = is_sandbox || outline.clients.iter().any(is_far);
        for scene in scenes {
            let rows = Rows::of(scene, &outline, ROWS_MAX);
            outline.rows = outline.rows.max(rows.len());
            if rows.has_gap {
                outline.least_rows = 3;
            }
        }
        outline.chapters = Needs::of_chapters(scenes, &outline);
        outline
    }

    /// Whether the vault or the external store stands at the right edge.
    pub(crate) const fn has_panel(&self) -> bool {
        self.has_vault || self.has_store
    }

    pub(crate) fn needs_of(&self, scene: &Scene) -> Needs {
        let chapter = self.chapters.iter().find(|(end, _)| scene.steps <= *end);
        chapter.map(|(_, needs)| *needs).unwrap_or_default()
    }

    /// The number of the stop to which a scene leads, and the step of that stop.
    pub(crate) fn stop_after(&self, scene: &Scene) -> Option<(usize, u64)> {
        let mut steps = self.stops.iter().map(|it| it.steps).enumerate();
        steps.find(|(_, end)| scene.steps <= *end)
    }

    /// The scene of a stop, if it is a chapter that may name a znode or a record.
    pub(crate) fn naming_chapter(&self, stop: usize) -> Option<&Scene> {
        let end = self.stops.get(stop)?;
        let (story, steps) = (&self.story, end.steps);
        let is_chapter = story.chapters_at(steps).next().is_some();
        let names =
            !story.mentioned_at(steps).is_empty() || story.pointed_at(steps).next().is_some();
        (is_chapter && names && !story.is_bare).then_some(end)
    }

    /// The index in `sites` of the site in which a machine stands.
    pub(crate) fn site_of(&self, id: ServerId) -> Option<usize> {
        site_of(&self.sites, id)
    }

    /// The servers that a scene draws, from left to right.
    pub(crate) fn drawn_in(&self, scene: &Scene) -> Vec<ServerId> {
        let is_drawn = |id: &ServerId| scene.state.in_service().any(|it| it.id == *id);
        let mut drawn: Vec<ServerId> = self.order.iter().copied().filter(is_drawn).collect();
        // No single order suits all the partitions that a reader may try.
        if self.story.is_sandbox && self.sites.is_empty() && scene.state.sides.len() <= 3 {
            let side = |id: &ServerId| scene.state.sides.iter().position(|it| it.contains(id));
            drawn.order_by_key(|id| self.order.iter().position(|it| side(it) == side(id)));
        }
        drawn
    }

    /// Extends this outline by the space that the run of `other` needs, so that the log rows of two runs line up side by side.
    pub(crate) fn make_room_for(&mut self, other: &Self) {
        (self.rows, self.lanes) = (self.rows.max(other.rows), self.lanes.max(other.lanes));
        self.least_rows = self.least_rows.max(other.least_rows);
        self.has_snapshots |= other.has_snapshots;
        self.has_exchanges |= other.has_exchanges;
        self.has_epochs |= other.has_epochs;
        self.has_lists |= other.has_lists;
        self.has_joint_counts |= other.has_joint_counts;
        self.has_comparisons |= other.has_comparisons;
        self.has_disk_faults |= other.has_disk_faults;
        self.has_files |= other.has_files;
        self.has_footer |= other.has_footer;
        self.has_store |= other.has_store;
        self.has_vault |= other.has_vault;
        self.has_backups |= other.has_backups;
        self.needs_clients_above |= other.needs_clients_above;
        self.has_far_clients |= other.has_far_clients;
        for ((_, own), (_, other)) in self.chapters.iter_mut().zip(&other.chapters) {
            *own = own.and(*other);
        }
    }

    /// Keeps the layout from jumping in a run whose future is unknown: reserves what a failover needs, and gives up no room
    /// that the previous picture had. The newest committed records keep their own rows, so that the logs visibly grow.
    pub(crate) fn keep_steady(&mut self, before: Option<&Self>) {
        if let Some(before) = before {
            self.make_room_for(before);
        }
        self.stops.clear();
        (self.rows, self.has_counts, self.has_far_clients) = (LIVE_ROWS, true, true);
        (self.has_comparisons, self.has_epochs) = (false, self.story.is_sandbox);
        self.settled = Zxid::new(
            self.settled.epoch(),
            self.settled.counter().saturating_sub(LIVE_ROWS as u32),
        );
    }

    /// How the line of a move agrees with the names and zxids on the stage.
    pub(crate) fn wording(&self) -> Wording<'_> {
        let mut wording = Wording::new(self.only_epoch.map_or(Notation::Page, Notation::Write));
        // A sentence would otherwise call client a "a’s client".
        if self.story.people.iter().any(|(id, name)| *id != name.en) {
            wording.people = &self.story.people;
        }
        wording.backups = &self.story.backups;
        wording
    }

    /// How labels write zxids.
    pub(crate) fn zxids(&self) -> Notation {
        self.only_epoch.map_or(Notation::Page, Notation::Counter)
    }

    pub(crate) fn label(&self, phrase: &Phrase, lang: Lang) -> String {
        phrase.get(lang, &Wording::new(self.zxids()))
    }
}

fn site_of(sites: &[Site], id: ServerId) -> Option<usize> {
    sites.iter().position(|it| it.servers.contains(&id))
}

/// The newest zxid that all servers know to be committed. Servers that are starting or have no committed record are ignored.
fn settled(scene: &Scene) -> Zxid {
    let newest = scene
        .state
        .servers
        .iter()
        .filter(|it| it.role != ShownRole::Starting)
        .filter_map(|server| {
            let mut records = server.records.iter();
            Some(
                records
                    .rfind(|it| matches!(it.look, RecordLook::Committed | RecordLook::Applied))?
                    .zxid,
            )
        });
    newest.min().unwrap_or(Zxid::ZERO)
}

/// The clients to draw, each with `true` if it goes on the right. If the lesson gives display names to some clients, an unnamed
/// client is only drawn if it does more than connect. `first_side` is the number of servers on the left side of the run's first
/// network partition.
fn clients(
    scenes: &[Arc<Scene>],
    story: &Story,
    order: &[ServerId],
    first_side: usize,
) -> Vec<(ClientId, bool)> {
    let mut acting: Vec<End> = Vec::new();
    for send in scenes
        .iter()
        .flat_map(|it| &it.sends)
        .filter(|it| it.word != "connect" && it.word != "connected")
    {
        for end in [send.from, send.to] {
            if !acting.contains(&end) {
                acting.push(end);
            }
        }
    }
    let mut found: Vec<(ClientId, usize)> = Vec::new();
    for person in scenes.iter().flat_map(|it| &it.people) {
        let is_named = story
            .people
            .iter()
            .any(|(name, _)| *name == person.name_in_script);
        let takes_part =
            is_named || story.people.is_empty() || acting.contains(&End::Client(person.id));
        if takes_part && !found.iter().any(|(id, _)| *id == person.id) {
            let place = order.iter().position(|it| Some(*it) == person.server);
            found.push((person.id, place.unwrap_or(0)));
        }
    }
    if story.may_go_on {
        // The first client stands at the nearer edge, and the second one at the other.
        let starts_right = found
            .first()
            .is_some_and(|(_, place)| 2 * place >= order.len());
        let mut sides = Vec::from_iter(found.iter().map(|(id, _)| (*id, false)));
        if starts_right && sides.len() > 1 {
            sides.swap(0, 1);
        }
        let is_pair = sides.len() > 1;
        if let Some((_, is_right)) = sides.get_mut(usize::from(is_pair)) {
            *is_right = is_pair || starts_right;
        }
        return sides;
    }
    if story.is_sandbox {
        found.order_by_key(|(_, place)| *place);
    }
    let side = |(id, place): &(ClientId, usize)| {
        let is_last = found.iter().all(|(other, at)| (at, other) <= (place, id));
        (*id, is_last && (found.len() > 1 || *place >= first_side))
    };
    found.iter().map(side).collect()
}
