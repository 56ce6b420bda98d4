//! The caption for one instant of the full view: the state of the ensemble, and what just happened.

use super::frame::CaptionView;
use crate::facts::service;
use crate::words::caption::{self, Caption};
use zablab_sim::protocol::zab::Peer;
use zablab_sim::protocol::zab::state::{Phase, Role};
use zablab_sim::world::{Step, World};
use zablab_store::base::{ServerId, Text};

/// The caption for a step: a heading with the state of the ensemble, and the sentences that describe the step.
pub(crate) fn caption(world: &World, step: Option<&Step>) -> CaptionView {
    let said: Vec<Caption> = step
        .map(|s| caption::captions(s, world))
        .unwrap_or_default();
    CaptionView {
        heading: heading(world),
        sentences: if said.is_empty() {
            vec![text!(
                "All servers are about to start with empty disks.",
                "所有服务器即将从空磁盘启动。"
            )]
        } else {
            said.iter().map(Caption::text).collect()
        },
        main: caption::place_of_main(&said),
    }
}

/// The heading that describes the state of the ensemble. If there are several leaders, it describes the one in the most advanced
/// phase.
fn heading(world: &World) -> Text {
    if !world.config().protocol.has_leader() {
        return text!(
            "No leader: each server works on its own",
            "没有 Leader，各服务器独自工作"
        );
    }
    if let Some([a, b]) = service::two_ensembles(world) {
        return text!("Two ensembles, led by {a} and {b}", "两个集群，Leader 分别是 {a} 和 {b}"; a, b);
    }
    let running = world.hosts().iter();
    let running = running.filter_map(|h| Some((h.process.as_ref()?.status(), h.id)));
    let leader = running
        .filter(|(s, _)| s.role == Role::Leading)
        .max_by_key(|(s, _)| (s.phase, s.accepted));
    match leader {
        Some((s, id)) if s.phase == Phase::Broadcast && !service::stays_leader(world, id) => text!(
            "Epoch e{current}, {id} claims to lead", "epoch e{current}，{id} 自认 Leader"; current = s.current, id
        ),
        Some((s, id)) if s.phase == Phase::Broadcast => text!(
            "Broadcast, epoch e{current}, led by {id}",
            "广播阶段，epoch e{current}，Leader {id}";
            current = s.current, id
        ),
        Some((s, id)) if s.phase == Phase::Synchronization => text!(
            "Synchronisation, epoch e{accepted}, {id} elected",
            "同步阶段，epoch e{accepted}，{id} 当选";
            accepted = s.accepted, id
        ),
        Some((_, id)) => text!("Discovery, {id} elected", "发现阶段，{id} 当选"; id),
        None => leaderless(world),
    }
}

fn leaderless(world: &World) -> Text {
    let peers = || world.hosts().iter().filter_map(|h| h.process.as_ref());
    let following = || peers().filter_map(|peer| Some((peer, peer.status().leader?)));
    // Each server ends the election on its own, so a follower may finish before the winner does.
    let has_just_chosen = |(peer, leader): &(&Peer, ServerId)| {
        peer.status().phase == Phase::Discovery && world.host(*leader).is_up()
    };
    if let Some((peer, leader)) = following().find(has_just_chosen) {
        return text!("Election, {s} has chosen {leader}", "选举，{s} 已选定 {leader}"; s = peer.id(), leader);
    }
    if following().next().is_some() {
        return text!("The leader is gone", "Leader 已失联");
    }
    match peers().map(Peer::round).max() {
        None => text!("No server runs", "没有服务器在运行"),
        Some(0) => text!("Start", "启动"),
        Some(n) => text!("Election, round {n}", "选举，第 {n} 轮"; n),
    }
}
