//! Runs the same membership-change scripts in the simulator and on real servers, and compares the states at each checkpoint
//! (a `beat` line in the script).
//!
//! The scripts, and the program that runs them on real servers, are in `tests/oracle/membership`. The scripts contain no
//! expected results, because the real servers supply those.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::Arc;

use serde_json::{Map, Value, json};
use zablab_core::base::{ClientId, Instant, ServerId};
use zablab_core::history::Timeline;
use zablab_core::model::{ReplyBody, Request};
use zablab_core::protocol::zab::state::Role;
use zablab_core::protocol::{Decision, Effect, HaltReason, ServerPacket};
use zablab_core::scenario::ast::Line;
use zablab_core::scenario::{Action, Options, Progress, Runner, Witness};
use zablab_core::world::{
    Actor, Client, ClientState, DownReason, End, Host, Message, Outcome, Payload, RequestOutcome,
    Step, World,
};

use super::{STARTS_MORE, none, run_oracle};
use crate::datadirs::test_data;

#[test]
#[ignore = "starts real servers: cargo xtask test oracle"]
fn reconfig_refuses_replaces_and_hands_over() {
    plays_alike("reconfig");
}

#[test]
#[ignore = "starts real servers: cargo xtask test oracle"]
fn a_survivor_that_counts_alone_makes_a_second_ensemble() {
    plays_alike("survivor");
}

#[test]
#[ignore = "starts real servers: cargo xtask test oracle"]
fn growing_by_two_at_once_makes_two_leaders() {
    plays_alike("two-leaders");
}

#[test]
#[ignore = "starts real servers: cargo xtask test oracle"]
fn a_lone_server_that_grows_to_three_loses_everything() {
    plays_alike("lone-server-grows");
}

#[test]
#[ignore = "starts real servers: cargo xtask test oracle"]
fn a_minority_serves_reads_to_clients_that_ask() {
    plays_alike("read-only");
}

#[test]
#[ignore = "starts real servers: cargo xtask test oracle"]
fn without_local_sessions_nobody_can_read_from_a_minority() {
    plays_alike("no-local-sessions");
}

#[test]
#[ignore = "starts real servers: cargo xtask test oracle"]
fn a_local_session_ends_with_its_server_unless_it_was_upgraded() {
    plays_alike("local-sessions");
}

#[test]
#[ignore = "starts real servers: cargo xtask test oracle"]
fn an_ensemble_shrinks_to_standalone_and_grows_again() {
    plays_alike("shrink-to-standalone");
}

/// For each `beat` (named moment) of a script: its name, and the observed state of each server and client.
type Beats = Vec<(String, Map<String, Value>)>;

fn plays_alike(name: &str) {
    let script = test_data().join(format!("oracle/membership/{name}.zab"));
    let ours = simulated(&script);
    assert!(!ours.is_empty(), "the script has no beat");
    let mut found = differences(&real(&script), &ours);
    for _ in 0..STARTS_MORE {
        let Some(unlucky) = found.iter().find(|it| it.may_be_bad_luck()) else {
            break;
        };
        println!("{name} is played again: {}", unlucky.told());
        found = differences(&real(&script), &ours);
    }
    none(&found.iter().map(Difference::told).collect::<Vec<_>>());
}

struct Difference {
    place: String,
    key: String,
    theirs: Value,
    ours: Value,
}

impl Difference {
    /// Whether this difference may be due to timing alone, and so counts only if it occurs in every attempt. On a busy machine
    /// real servers may need an extra election, and a leader that hands over may shut down before it has sent its reply.
    fn may_be_bad_luck(&self) -> bool {
        let is_lost = |replies: &Value| {
            let mut replies = replies.as_array().into_iter().flatten();
            replies.any(|reply| reply == "unknown")
        };
        match self.key.as_str() {
            "election" => self.theirs == true,
            "epoch" => self.theirs.as_u64() > self.ours.as_u64(),
            "replies" => is_lost(&self.theirs) && !is_lost(&self.ours),
            _ => false,
        }
    }

    fn told(&self) -> String {
        let (place, key) = (&self.place, &self.key);
        format!("{place} {key}: really {}, here {}", self.theirs, self.ours)
    }
}

/// The differences at the first checkpoint (`beat` line) that has any, since later ones mostly follow from them.
fn differences(theirs: &Beats, ours: &Beats) -> Vec<Difference> {
    assert_eq!(theirs.len(), ours.len(), "both see every beat");
    let mut found = Vec::new();
    for ((beat, theirs), (_, ours)) in theirs.iter().zip(ours) {
        assert!(theirs.keys().eq(ours.keys()), "{theirs:?} and {ours:?}");
        for (who, theirs) in theirs {
            let ours = &ours[who];
            let both = [theirs, ours].into_iter().filter_map(Value::as_object);
            let keys: BTreeSet<&String> = both.flat_map(Map::keys).collect();
            let differing = keys.into_iter().filter(|key| theirs[key] != ours[key]);
            found.extend(differing.map(|key| Difference {
                place: format!("{beat}: {who}"),
                key: key.clone(),
                theirs: theirs[key].clone(),
                ours: ours[key].clone(),
            }));
        }
        if !found.is_empty() {
            break;
        }
    }
    found
}

fn real(script: &Path) -> Beats {
    let beats = run_oracle("membership/play.py", [script]).unwrap_or_else(|why| panic!("{why}"));
    serde_json::from_value(beats).expect("it prints a list of beats")
}

fn simulated(script: &Path) -> Beats {
    let program = Arc::new(zablab_tests::scripts::read(script));
    let mut runner = Runner::new(program, Options::default()).without_causes();
    let mut notes = Notes::default();
    assert_eq!(runner.finish_with(&mut notes), Progress::Finished);
    assert!(runner.all_held(), "{:?}", runner.checks());
    notes.beats
}

/// Records the same facts about a simulated run as `play.py` records about real servers.
#[derive(Default)]
struct Notes {
    world: Option<World>,
    /// The servers that have begun an election since the script's last `beat` line.
    looked: BTreeSet<ServerId>,
    /// How each learner was last synchronized since the script's last `beat` line.
    synced: BTreeMap<ServerId, &'static str>,
    /// The error codes that clients got instead of a connect response since the script's last `beat` line.
    refused: BTreeMap<ClientId, i32>,
    beats: Beats,
}

impl Witness for Notes {
    fn step(&mut self, step: &Step, timeline: &Timeline) {
        self.world = Some(timeline.world().clone());
        for outcome in &step.outcomes {
            match (outcome, step.actor) {
                (Outcome::Effect(Effect::Decide(decision)), Actor::Server(id)) => {
                    self.note_decision(id, decision)
                }
                (Outcome::Sent(message), _) => self.note_message(message),
                _ => {}
            }
        }
    }

    fn line(&mut self, _: Instant, line: &Line) {
        let (Action::Beat(name), Some(world)) = (&line.action, &self.world) else {
            return;
        };
        let hosts = world.hosts().iter().filter(|host| !host.is_spare);
        let hosts = hosts.map(|host| (format!("S{}", host.id.0), self.server(host)));
        let clients = world.clients().iter();
        let clients = clients.map(|client| (client.name.clone(), self.client(client)));
        let seen = hosts.chain(clients).collect();
        self.beats.push((name.clone(), seen));
        self.looked.clear();
        self.synced.clear();
        self.refused.clear();
    }
}

impl Notes {
    fn note_decision(&mut self, id: ServerId, decision: &Decision) {
        match decision {
            Decision::StartedRound { .. } => {
                self.looked.insert(id);
            }
            Decision::PlannedSync { learner, plan, .. } => {
                self.synced.insert(*learner, plan.mode.word());
            }
            _ => {}
        }
    }

    fn note_message(&mut self, message: &Message) {
        if let End::Client(id) = message.to
            && let Payload::ToClient(ServerPacket::Reply { cxid: 0, reply, .. }) = &message.payload
        {
            self.refused.insert(id, reply.error.code());
        }
    }

    fn server(&self, host: &Host) -> Value {
        let mut files = host.member_files.names();
        files.sort();
        let mut seen = json!({ "state": state(host), "files": files });
        let member = host.process.as_ref();
        if let Some(peer) = member.filter(|peer| peer.serves() && !peer.is_standalone()) {
            seen["epoch"] = peer.status().current.0.into();
            seen["list"] = without_addresses(&peer.membership().active.text()).into();
            seen["election"] = self.looked.contains(&host.id).into();
            seen["sync"] = self.synced.get(&host.id).copied().unwrap_or("").into();
        }
        seen
    }

    fn client(&self, client: &Client) -> Value {
        let state = match (client.state, self.refused.get(&client.id)) {
            (ClientState::Connecting, Some(error)) => format!("refused with {error}"),
            (ClientState::Connected, _) if client.is_read_only => "read-only".to_owned(),
            (state, _) => state.word().to_owned(),
        };
        // The real client sends its password with every connection, and not as a request.
        let requests = client.history.iter();
        let requests = requests.filter(|it| !matches!(*it.request, Request::Auth { .. }));
        let replies: Vec<Value> = requests.map(|it| reply(&it.outcome)).collect();
        json!({ "state": state, "replies": replies })
    }
}

fn state(host: &Host) -> &'static str {
    let Some(peer) = &host.process else {
        return match host.down {
            Some(DownReason::Halted(HaltReason::NotAMember)) => "exited: not in its list",
            Some(DownReason::Halted(_)) => "exited",
            _ => "down",
        };
    };
    match peer.role() {
        _ if peer.is_read_only() => "read-only",
        _ if peer.is_standalone() => "standalone",
        Role::Leading if peer.serves() => "leader",
        Role::Following if peer.serves() => "follower",
        Role::Observing if peer.serves() => "observer",
        _ => "looking",
    }
}

fn reply(outcome: &RequestOutcome) -> Value {
    match outcome {
        RequestOutcome::Pending => "pending".into(),
        RequestOutcome::Unknown { .. } => "unknown".into(),
        RequestOutcome::Expired { .. } => "expired".into(),
        RequestOutcome::Told { reply, .. } => {
            let data = match &reply.body {
                ReplyBody::Data { data, .. } => data.as_ref(),
                _ => None,
            };
            let data = data.map(|data| without_addresses(&String::from_utf8_lossy(data)));
            json!({ "error": reply.error.code(), "data": data })
        }
    }
}

/// Replaces host names and ports with the placeholders `PEER` and `CLIENT`, as `machine.py` does for real servers.
fn without_addresses(text: &str) -> String {
    let text = text.replace(";0.0.0.0:2181", ";CLIENT");
    (1..=9).fold(text, |text, id| {
        text.replace(&format!("=zk{id}:2888:3888:"), "=PEER:")
    })
}
