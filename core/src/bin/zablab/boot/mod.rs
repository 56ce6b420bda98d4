//! `zablab boot`: starts a simulated ensemble from real data directories, and reports how the servers synchronize, whether they
//! end up with the same tree, and which data is lost.
//!
//! Without `--order` all servers start at once. With it, the first servers start one right after the other until they form a
//! quorum. Each later one starts when those before it are serving.

mod alarms;
mod differences;
mod disks;
mod history;
mod lost;
mod members;
mod missing;
mod numbers;
mod stays_out;

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;

use serde::Serialize;
use zablab_core::base::{Duration, Instant, ServerId};
use zablab_core::history::{Keep, Timeline};
use zablab_core::protocol::zab::state::{Phase, Role};
use zablab_core::protocol::zab::sync_plan::{SyncMode, SyncPlan};
use zablab_core::protocol::{Config, Decision, Effect, Switch};
use zablab_core::scenario::ast::Action;
use zablab_core::scenario::{Images, Program};
use zablab_core::storage::epochs::EpochFile;
use zablab_core::storage::judge::{Judgement, RestoreNote};
use zablab_core::storage::{Image, ReadFiles, RecoverOptions};
use zablab_core::view::caption::Caption;
use zablab_core::view::text;
use zablab_core::world::host::DownReason;
use zablab_core::world::step::{Actor, Outcome, Step};
use zablab_core::world::{Command, Host};

use self::alarms::DigestAlarms;
use self::differences::Difference;
use self::disks::BootDisk;
use self::history::History;
use self::lost::{LostZnodes, StateBeforeBoot};
use self::members::MemberLists;
use self::missing::Replica;
use self::stays_out::Obstacles;
use crate::args::BootOptions;
use crate::output::{self, CliError};
use crate::recover;
use crate::server_files::layout::{self, ServerDirs};
use zablab_core::view::text::ToPhrase;

/// The longest wait, in simulated time, for the servers to start serving clients.
const PATIENCE: Duration = Duration::from_s(60);

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Booted {
    servers: BTreeMap<i64, BootedServer>,
    trees_equal: bool,
    nodes: Vec<Option<usize>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    differing_paths: Vec<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    differences: Vec<Difference>,
    /// What to do about the differences.
    #[serde(skip_serializing_if = "Option::is_none")]
    next: Option<String>,
    /// What a directory had and the ensemble has lost.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    lost: Vec<LostZnodes>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    warnings: Vec<String>,
    ok: bool,
}

#[derive(Default, Serialize)]
#[serde(rename_all = "camelCase")]
struct BootedServer {
    mode: Option<&'static str>,
    zxid: Option<String>,
    epoch_before: [String; 2],
    epoch_after: [String; 2],
    sync: Vec<&'static str>,
    sent: Vec<String>,
    digest_mismatches: Option<String>,
    errors: Vec<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    notes: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    next: Option<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    must_not_start: Vec<String>,
    #[serde(skip)]
    alarms: DigestAlarms,
    #[serde(skip)]
    restore: Option<RestoreNote>,
}

/// The simulated ensemble, and what has been observed of its start.
struct BootRun {
    timeline: Timeline,
    servers: BTreeMap<ServerId, BootedServer>,
    members: MemberLists,
    before: Vec<StateBeforeBoot>,
    obstacles: Obstacles,
}

/// Returns true if every server may start and would serve the same tree, with no digest mismatch and without losing a
/// confirmed write.
pub fn run(options: &BootOptions) -> Result<bool, CliError> {
    let places = layout::places(&options.servers(), options.setup.release())?;
    let (numbers, disks) = disks::read(&places)?;
    let order = options.order.as_ref().map(|order| numbers.order(order));
    let order = order.transpose()?;
    let is_refused = disks.iter().any(|disk| disk.joins && disk.is_refused);
    let mut room = BootRun::with(options, &places, disks)?;
    match order {
        None => room.start_all(),
        Some(order) => room.start_in(&order),
    }
    let mut booted = room.report();
    if is_refused {
        let why =
            "a real server does not start as it is set up: this is the start once that is mended";
        booted.warnings.push(why.to_owned());
        booted.ok = false;
    }
    if options.json {
        output::print_json(&booted)?;
    } else {
        output::print(&in_words(&booted))?;
    }
    Ok(booted.ok)
}

/// Reads the directories that a script loads. Their paths are relative to the script.
pub fn images_of(script: &Path, program: &Program) -> Result<Images, CliError> {
    let base = script.parent().unwrap_or(Path::new("."));
    let mut images = Images::new();
    for action in program.actions() {
        if let Action::Load { dir, .. } = action
            && !images.contains_key(dir)
        {
            let found = layout::member(&ServerDirs::find(&base.join(dir), None)?)?;
            for note in &found.notes {
                eprintln!("{dir}: {note}");
            }
            images.insert(dir.clone(), Arc::new(Image::new(dir, found.dir.files)));
        }
    }
    Ok(images)
}

impl BootRun {
    /// Gives each server its disk and its member list.
    fn with(
        options: &BootOptions,
        places: &[ServerDirs],
        disks: Vec<BootDisk<'_>>,
    ) -> Result<Self, CliError> {
        let asked = RecoverOptions {
            extended_types: options.extended_types,
            ..RecoverOptions::V3_8_0
        };
        let rules = places.iter().fold(asked, |rules, place| place.rules(rules));
        let members = MemberLists::of(&disks)?;
        let machines = || (1..).map(ServerId).take(members.numbers.all().len());
        let spare = machines()
            .filter(|id| !members.newest.contains(*id))
            .count();
        let config = Config {
            ensemble: members.newest.clone(),
            spare: u8::try_from(spare).expect("server ids have eight bits"),
            stopped: machines().collect(),
            reconfig: members.is_exchanged,
            profile: options.setup.profile(),
            switches: options.setup.profile().switches(),
            init_limit: 20,
            sync_limit: 10,
            db_autocreate: rules.autocreate,
            trust_empty: rules.trust_empty,
            extended_types: rules.extended_types,
            longest_record: options.servers().longest(),
            ..Config::default()
        };
        let recovers = RecoverOptions {
            window: 0,
            ..config.recover_options()
        };
        let resume = config.switches.on(Switch::ResumeSync);
        let mut room = Self {
            timeline: Timeline::new(Arc::new(config), Keep::NoHistory),
            servers: BTreeMap::new(),
            members,
            before: Vec::new(),
            obstacles: Obstacles::default(),
        };
        for BootDisk {
            number,
            image,
            restore,
            notes,
            ..
        } in disks
        {
            let id = room
                .members
                .numbers
                .simulated(number)
                .expect("every directory has a machine");
            let recovery = layout::recover(&*image, &recovers);
            let tree = recover::served(&recovery, recovers.extended_types).map(|db| db.tree);
            room.before
                .push(StateBeforeBoot::new(id, tree, Arc::clone(&image)));
            let judgement = Judgement::of(&*image, restore, &recovery, resume);
            // For other refusals, `recover` has better advice, because it tries repairs.
            let has_advice = judgement.hazard.is_some() || judgement.epochs.is_some();
            let server = BootedServer {
                must_not_start: Vec::from_iter(judgement.must_not_start().map(|it| it.text().en)),
                next: judgement.advice().filter(|_| has_advice).map(|it| it.en),
                epoch_before: epochs(&*image),
                notes,
                restore,
                ..BootedServer::default()
            };
            room.servers.insert(id, server);
            room.perform(Command::Load { server: id, image });
        }
        room.hand_out_lists()?;
        Ok(room)
    }

    /// The machines begin with the newest list and without its version, so only a list that differs from that is replaced.
    fn hand_out_lists(&mut self) -> Result<(), CliError> {
        for (&server, own) in &self.members.lists {
            let mut commands = Vec::new();
            if !self.members.newest.contains(server) {
                let list = Some(own.ensemble.clone());
                commands.push(Command::AddMachine { server, list });
            }
            if self.members.is_exchanged || own.ensemble != self.members.newest {
                let members = Arc::new(own.clone());
                commands.push(Command::EditMembers { server, members });
            }
            for command in commands {
                self.timeline
                    .perform(command)
                    .map_err(|_| members::too_many())?;
            }
        }
        Ok(())
    }

    fn perform(&mut self, command: Command) {
        let done = self.timeline.perform(command);
        done.expect("a server that has not started can be loaded and started");
    }

    fn start_all(&mut self) {
        let all: Vec<ServerId> = self.members.lists.keys().copied().collect();
        for server in &all {
            self.perform(Command::Start(*server));
        }
        self.wait_for(&all);
    }

    fn start_in(&mut self, order: &[i64]) {
        let ids = order
            .iter()
            .filter_map(|it| self.members.numbers.simulated(*it));
        let order: Vec<ServerId> = ids
            .filter(|id| self.members.lists.contains_key(id))
            .collect();
        for (n, server) in order.iter().enumerate() {
            self.perform(Command::Start(*server));
            if n + 1 == order.len() || self.members.can_elect(&order[..=n]) {
                self.wait_for(&order[..=n]);
            }
        }
    }

    /// Runs until each of these servers is serving or has halted, but for `PATIENCE` at most.
    fn wait_for(&mut self, servers: &[ServerId]) {
        let deadline = self.timeline.now() + PATIENCE;
        while self.timeline.now() < deadline && !self.all_serve(servers) {
            let Some(step) = self.timeline.step_until(Instant(deadline.0)) else {
                break;
            };
            let step = step.clone();
            self.note(&step);
        }
    }

    fn all_serve(&self, servers: &[ServerId]) -> bool {
        let hosts = self.timeline.world();
        servers.iter().all(|id| {
            let host = hosts.host(*id);
            serves(host) || matches!(host.down, Some(DownReason::Halted(_)))
        })
    }

    /// Records synchronizations, digest mismatches, and why a server halts or stays out.
    fn note(&mut self, step: &Step) {
        let Actor::Server(leader) = step.actor else {
            return;
        };
        if let Some(server) = self.servers.get_mut(&leader) {
            server.alarms.note(self.timeline.world().host(leader), step);
        }
        for outcome in &step.outcomes {
            let Outcome::Effect(Effect::Decide(decision)) = outcome else {
                continue;
            };
            self.obstacles.note(leader, decision);
            if let Decision::PlannedSync {
                learner,
                peer,
                plan,
            } = decision
            {
                let (learner, sent) = (
                    *learner,
                    sent(self.members.numbers.real(*learner), *peer, plan),
                );
                self.server(leader).sent.push(sent);
                self.server(learner).sync.push(mode(plan.mode));
            }
        }
        let down = self.timeline.world().host(leader).down.clone();
        if let Some(DownReason::Halted(reason)) = down {
            let words = Caption::Halted(leader, reason)
                .phrase()
                .worded(&self.wording())
                .en;
            let errors = &mut self.server(leader).errors;
            if errors.last() != Some(&words) {
                errors.push(words);
            }
        }
    }

    fn wording(&self) -> text::Wording<'_> {
        let mut wording = text::Wording::new(text::Notation::Hex);
        wording.myids = self.members.numbers.all();
        wording
    }

    fn server(&mut self, id: ServerId) -> &mut BootedServer {
        self.servers.entry(id).or_default()
    }

    /// Explains why the member lists do not give exactly one leader.
    fn election_failure(&self, leaders: &[ServerId]) -> Option<String> {
        let started: Vec<ServerId> = self.members.lists.keys().copied().collect();
        match leaders {
            [] if started.is_empty() => None,
            [] => self.members.no_quorum(&started),
            [_] => self.members.no_pending_quorum(&started),
            _ => Some(format!(
                "{} each lead an ensemble of their own: give all servers the same member list",
                numbers::servers(&self.members.numbers.all_real(leaders))
            )),
        }
    }

    fn warnings(&self) -> impl Iterator<Item = String> {
        let members = &self.members;
        let empty = lost::empty_majority(&self.before, &members.newest, &members.numbers);
        let mut trees = self.before.iter().filter_map(|it| it.tree.as_ref());
        let assumed = trees.find_map(|tree| members.other_voters_in(tree));
        let differ = members
            .lists
            .values()
            .any(|it| it.ensemble != members.newest);
        let differ = differ.then(|| "the servers start with different member lists".to_owned());
        [empty, assumed, differ].into_iter().flatten()
    }

    fn report(mut self) -> Booted {
        let world = self.timeline.world().clone();
        let mut trees = Vec::new();
        let hosts: Vec<&Host> = self.servers.keys().map(|id| world.host(*id)).collect();
        for host in &hosts {
            let serving = serves(host);
            let process = host.process.as_ref().filter(|_| serving);
            let restore = self.servers[&host.id].restore;
            let (absence, next) = match serving {
                true => (Vec::new(), None),
                false => self.obstacles.in_words(host, restore, &self.wording()),
            };
            let server = self.server(host.id);
            server.notes.extend(server.alarms.in_words());
            server.notes.extend(absence);
            server.next = server.next.take().or(next);
            server.epoch_after = epochs(&host.disk);
            server.digest_mismatches = process.map(|_| server.alarms.zxids.len().to_string());
            server.mode = process.map(|peer| match peer.role() {
                Role::Leading => "leader",
                Role::Observing => "observer",
                _ => "follower",
            });
            server.zxid = process.map(|peer| format!("{:#x}", peer.status().applied));
            trees.push(process.map(|peer| differences::nodes(&peer.db().tree)));
        }
        let trees_equal = trees.iter().all(|tree| tree.is_some() && *tree == trees[0]);
        let unharmed = |server: &BootedServer| server.digest_mismatches.as_deref() == Some("0");
        let leaders = hosts.iter().filter_map(|host| {
            let peer = host.process.as_ref().filter(|_| serves(host))?;
            (peer.role() == Role::Leading).then_some((*host, peer))
        });
        let leaders: Vec<_> = leaders.collect();
        let lost = match leaders[..] {
            [(host, peer)] => {
                let history = &History::of(&host.disk);
                let now = Replica {
                    tree: &peer.db().tree,
                    history,
                };
                lost::losses(
                    &self.before,
                    (host.id, now),
                    peer.ensemble(),
                    &self.members.numbers,
                )
            }
            _ => Vec::new(),
        };
        let uncounted = match leaders[..] {
            [(leader, peer)] => {
                self.members
                    .uncounted(leader.id, peer.ensemble(), &followers(&hosts))
            }
            _ => None,
        };
        let is_whole = !lost.iter().any(|loss| loss.majority);
        let leaders: Vec<ServerId> = leaders.iter().map(|(host, _)| host.id).collect();
        let failure = self.election_failure(&leaders);
        let may_start = self.servers.values().all(|it| it.must_not_start.is_empty());
        let numbers = hosts.iter().map(|host| self.members.numbers.real(host.id));
        let served = numbers
            .zip(&trees)
            .filter_map(|(id, tree)| Some((id, tree.as_ref()?)));
        let differences = Difference::among(served);
        Booted {
            // A directory that must not start explains a difference, and has its own advice.
            next: (may_start && !differences.is_empty()).then(differences::advice),
            differences,
            ok: may_start
                && trees_equal
                && is_whole
                && failure.is_none()
                && self.servers.values().all(unharmed),
            lost,
            warnings: failure
                .into_iter()
                .chain(self.warnings())
                .chain(uncounted)
                .collect(),
            trees_equal,
            nodes: trees
                .iter()
                .map(|t| t.as_ref().map(BTreeMap::len))
                .collect(),
            differing_paths: differences::paths(&Vec::from_iter(trees.iter().flatten())),
            servers: self
                .servers
                .into_iter()
                .map(|(id, server)| (self.members.numbers.real(id), server))
                .collect(),
        }
    }
}

fn serves(host: &Host) -> bool {
    let status = host.process.as_ref().map(|peer| peer.status());
    status.is_some_and(|status| status.phase == Phase::Broadcast)
}

fn followers(hosts: &[&Host]) -> Vec<ServerId> {
    let follows = |host: &Host| {
        host.process
            .as_ref()
            .is_some_and(|it| it.role() == Role::Following)
    };
    let followers = hosts.iter().filter(|host| serves(host) && follows(host));
    followers.map(|host| host.id).collect()
}

/// currentEpoch and acceptedEpoch as they are on disk; `-` for a file that is not there.
fn epochs(files: &impl ReadFiles) -> [String; 2] {
    [EpochFile::Current, EpochFile::Accepted].map(|file| {
        let content = files.content(file.name());
        content.map_or_else(
            || "-".to_owned(),
            |content| {
                String::from_utf8_lossy(&content.read(0..64))
                    .trim()
                    .to_owned()
            },
        )
    })
}

fn mode(mode: SyncMode) -> &'static str {
    match mode {
        SyncMode::Diff => "diff",
        SyncMode::Trunc => "trunc",
        SyncMode::Snap => "snap",
    }
}

/// Describes how a learner is synchronized (DIFF, TRUNC or SNAP), with the wording that a real ZooKeeper leader logs.
fn sent(learner: i64, peer: zablab_core::model::Zxid, plan: &SyncPlan) -> String {
    match plan.mode {
        SyncMode::Diff => format!("DIFF zxid={:#x} for peer sid: {learner}", plan.zxid.0),
        SyncMode::Trunc => format!("TRUNC zxid={:#x} for peer sid: {learner}", plan.zxid.0),
        SyncMode::Snap => format!(
            "snapshot last zxid of peer is {:#x}, zxid of leader is {:#x}, send zxid of db as {:#x}",
            peer.0, plan.zxid.0, plan.zxid.0
        ),
    }
}

fn in_words(booted: &Booted) -> String {
    let mut words = String::new();
    for (id, server) in &booted.servers {
        let mode = server.mode.unwrap_or("does not serve");
        let zxid = server.zxid.as_deref().unwrap_or("-");
        let [current, accepted] = &server.epoch_after;
        words.push_str(&format!(
            "server {id}: {mode} at {zxid}, epochs {current}/{accepted}\n"
        ));
        for line in server
            .notes
            .iter()
            .chain(&server.sent)
            .chain(&server.errors)
        {
            words.push_str(&format!("  {line}\n"));
        }
        for why in &server.must_not_start {
            words.push_str(&format!("  must not start: {why}\n"));
        }
        words.extend(server.next.iter().map(|it| format!("  what to do: {it}\n")));
    }
    words.push_str(if booted.trees_equal {
        "the trees are equal\n"
    } else if booted.nodes.iter().all(Option::is_none) {
        "no server serves a tree\n"
    } else {
        "the trees are not equal\n"
    });
    words.extend(
        booted
            .differences
            .iter()
            .map(|it| format!("  {}\n", it.in_words())),
    );
    words.extend(booted.next.iter().map(|it| format!("  what to do: {it}\n")));
    let wrong = booted
        .servers
        .iter()
        .filter(|(_, it)| !it.must_not_start.is_empty());
    let wrong: Vec<i64> = wrong.map(|(id, _)| *id).collect();
    if !wrong.is_empty() {
        words.push_str(&format!("{} must not start\n", numbers::servers(&wrong)));
    }
    words.extend(booted.lost.iter().map(|loss| loss.in_words() + "\n"));
    words.extend(booted.warnings.iter().map(|it| format!("warning: {it}\n")));
    words
}
