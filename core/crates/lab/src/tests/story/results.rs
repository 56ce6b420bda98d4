//! Tests that a result is short, begins with the outcome, and claims only what the world confirms.

use std::collections::BTreeSet;

use zablab_sim::world::{Client, ClientState, DownReason, End, RequestOutcome, World};
use zablab_store::base::rng::{Dice, Subject};
use zablab_store::model::ErrorCode;

use super::own_run::random_offer;
use super::*;
use crate::playing::controls::{self, acting};
use crate::seeds;

const LOSE_ALL: &str = "crash 1 power; crash 2 power; crash 3 power; wipe 1; wipe 2; wipe 3";

fn playground(servers: u8) -> Lab {
    Lab::open_story(Some(&format!("playground-{servers}")))
}

/// Performs script lines, separated by semicolons, at one moment, and returns the visible result.
fn act(lab: &mut Lab, lines: &str) -> String {
    try_lines(lab, lines).expect(lines);
    lab.story_view().plain().en
}

fn try_lines(lab: &mut Lab, lines: &str) -> Option<()> {
    let count = lab.run().branch().timeline.recording().commands.len();
    let script = format!("{}\n{}\n", lab.script(), lines.replace("; ", "\n"));
    let mut read = Lab::new(&script).ok()?;
    finish(&mut read);
    let added = read
        .run()
        .branch()
        .timeline
        .recording()
        .commands
        .get(count..)?;
    added.first()?;
    let commands = added.iter().map(|it| Command::clone(&it.command));
    acting::act_with(lab.player_mut(), commands.collect(), false);
    controls::settle(lab.player_mut());
    Some(())
}

fn world(lab: &Lab) -> &World {
    lab.run().world().expect("a moment")
}

/// Menus alone would seldom reach a refused start or the loss of all disks.
fn act_at_random(lab: &mut Lab, dice: &mut Dice, turn: usize) -> Option<String> {
    let id = dice.between(1, 3);
    let lines = match dice.below(14) {
        0 => LOSE_ALL.to_owned(),
        1 => format!("crash {id} power; disk {id} delete file=snapshot.0; restart {id}"),
        2 | 3 => format!("backup full from={id} as=copy{turn}"),
        4 => format!("a create /a{turn}; b create /b{turn}"),
        5 => format!("partition 1,2,a 3,b; a create /a{turn}; b create /b{turn}"),
        6 => format!("crash {id} power"),
        7 | 8 => match world(lab)
            .hosts()
            .iter()
            .find(|it| !it.is_up() && !it.is_spare)
        {
            Some(host) => format!("restart {}", host.id.0),
            None => "heal".to_owned(),
        },
        _ => {
            let offer = random_offer(lab, dice)?;
            lab.dispatch(Action::Act {
                operation: offer.operation,
                watch: false,
            });
            finish(lab);
            return Some(offer.line);
        }
    };
    try_lines(lab, &lines).map(|()| lines)
}

fn has_ok(client: &Client) -> bool {
    client.last().is_some_and(|it| {
        matches!(&it.outcome, RequestOutcome::Told { reply, .. } if reply.outcome() == ErrorCode::Ok)
    })
}

/// Returns the kinds of claims that the result has made.
fn check(before: &World, lab: &Lab, place: &str) -> Vec<&'static str> {
    let (shown, all, now) = (lab.story_view().plain(), unfolded(lab), world(lab));
    let place = format!("{place}: {all}");
    assert!(sentence_count(&shown.en) <= 3, "{place}");
    assert!(shown.zh.matches('。').count() <= 3, "{place}");
    let mut made = Vec::new();
    let mut claim = |kind, words: &str, is_true: bool| {
        if all.contains(words) {
            assert!(is_true, "{words}: {place}");
            made.push(kind);
        }
    };
    let hosts = || now.hosts().iter().filter(|it| !it.is_spare);
    let commands = &lab.run().branch().timeline.recording().commands;
    let is_wiped = |id| commands.iter().any(|it| *it.command == Command::Wipe(id));
    let all_wiped = hosts().all(|it| is_wiped(it.id));
    claim("wipes", "The wipe of S1, S2 and S3", all_wiped);
    for host in hosts() {
        let (id, has_halted) = (host.id, matches!(host.down, Some(DownReason::Halted(_))));
        let leader = host.process.as_ref().and_then(|it| it.status().leader);
        claim("start", &format!("{id} is started"), host.is_up());
        claim("start", &format!("{id} runs, but"), host.is_up());
        claim("refusal", &format!("{id} refuses to start"), has_halted);
        claim("leader", &format!("{id} took over"), leader == Some(id));
        claim(
            "power",
            &format!("{id} has no power"),
            host.down == Some(DownReason::Power),
        );
        claim(
            "one wipe",
            &format!("{id}'s disk was wiped"),
            is_wiped(id) && !all_wiped,
        );
        if has_halted && before.host(id).down != host.down {
            let head = consequence(lab);
            assert!(
                head.ends_with("refuses to start.") || head.ends_with("stops itself."),
                "{place}"
            );
        }
    }
    for (record, _) in lab.run().branch().timeline.monitor().seen() {
        let is_held = now.vault().iter().any(|(_, backup)| {
            let logged = zablab_store::storage::scan::records(
                &backup.files,
                record.zxid(),
                zablab_store::storage::LastLog::MayBeTorn,
            );
            backup.counts()
                && logged
                    .map_while(Result::ok)
                    .any(|it| it.record.txn == record.txn)
        });
        let zxid = record.zxid().on_page();
        claim("gone", &format!("{zxid} is gone"), !is_held);
        claim("gone", &format!("but none from {zxid} on."), !is_held);
        claim("held", &format!("holds the writes up to {zxid}."), is_held);
        claim("held", &format!("holds the writes up to {zxid},"), is_held);
    }
    for (old, new) in before.clients().iter().zip(now.clients()) {
        let name = &new.name;
        claim(
            "two clients",
            &format!("Client {name} gets its OK"),
            has_ok(new),
        );
        for words in ["but client", "Neither client", "nor client"] {
            claim("two clients", &format!("{words} {name} "), !has_ok(new));
        }
        if new.state == ClientState::Expired && old.state != new.state {
            assert!(all.contains("expired, because"), "{place}");
        }
        // A client may learn of the expiry only when the fault is over.
        let reached = [before, now].map(|world| {
            let near = world.hosts().iter().filter(|it| {
                it.is_up() && !it.paused && !world.is_cut(End::Client(new.id), End::Server(it.id))
            });
            near.map(|it| it.id.0).collect::<Vec<_>>()
        });
        let because = |why| format!("client {name} expired, because {why}");
        claim(
            "minority",
            &because("it could reach only S3,"),
            reached.contains(&vec![3]),
        );
        claim(
            "no server",
            &because("it could reach no"),
            reached.contains(&vec![]),
        );
        claim(
            "no server",
            &because("no server ran"),
            hosts().all(|it| !it.is_up() || it.paused),
        );
        claim("frozen", &because("a frozen"), old.paused || new.paused);
        claim(
            "short list",
            &because("it knew only"),
            new.servers().len() < 3,
        );
    }
    made
}

#[test]
fn the_world_confirms_the_results_of_random_actions() {
    let (mut start, mut made) = (playground(3), BTreeSet::new());
    act(&mut start, "a create /x");
    for seed in seeds::or_fresh(0..30) {
        let (mut lab, mut dice) = (start.clone(), Dice::new(seed, Subject::Generator));
        let mut place = format!("seed {seed}");
        for turn in 0..5 {
            let before = world(&lab).clone();
            if let Some(lines) = act_at_random(&mut lab, &mut dice, turn) {
                place = format!("{place} | {lines}");
                made.extend(check(&before, &lab, &place));
            }
        }
    }
    let kinds =
        "start, refusal, leader, power, wipes, gone, held, two clients, minority, no server";
    assert!(kinds.split(", ").all(|it| made.contains(it)), "{made:?}");
}

#[test]
fn three_wipes_share_the_blame_in_the_picture() {
    for actions in [vec![LOSE_ALL], LOSE_ALL.split("; ").collect()] {
        let mut lab = playground(3);
        for lines in ["a create /x", "backup full from=2 as=b1"]
            .iter()
            .chain(&actions)
        {
            act(&mut lab, lines);
        }
        let picture = lab
            .shot()
            .expect("a stage")
            .animation(1_220, 600, zablab_view::Lang::En);
        let groups = picture.at(u32::MAX).groups;
        assert!(
            groups
                .iter()
                .any(|it| it.content.contains("several disks were wiped"))
        );
    }
}

#[test]
fn a_split_and_a_write_on_each_side_share_a_result() {
    assert_eq!(
        act(
            &mut playground(5),
            "partition 1,2,a 3,4,5,b; a create /x; b create /y"
        ),
        "Client b gets its OK, but client a does not. \
         S1 was not serving at 2.444 s; S3, S4 and S5 were cut off from S1."
    );
}
