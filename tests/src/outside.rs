//! Random programs that speak ZooKeeper's wire protocol to a live run under random faults.
//!
//! They mix the habits of real libraries: xids restart on each connection, watches are renewed or dropped, and a session may be
//! taken over without its last zxid.

use std::collections::VecDeque;

use zablab_core::base::Dice;
use zablab_core::base::rng::Subject;
use zablab_core::history::{Keep, Timeline};

use crate::frames::{self, ints, request, sized};
use crate::rig::{Rig, replayed};

/// The number at this offset of a frame.
pub fn int_at(frame: &[u8], offset: usize) -> i32 {
    i32::from_be_bytes(
        *frame[offset..]
            .first_chunk()
            .expect("the frame is long enough"),
    )
}

/// Ends the run, and returns its replay with the whole history.
pub fn timeline_of(rig: &mut Rig) -> Timeline {
    let replay = replayed(&rig.saved(), u64::MAX).0;
    let timeline = replay.timeline().expect("the file is whole");
    Timeline::replay(timeline.recording(), timeline.len(), Keep::Everything)
}

#[derive(Default)]
struct RandomProgram {
    socket: Option<u64>,
    frames_read: usize,
    /// The frame that granted its session.
    granted: Option<Vec<u8>>,
    seen: i64,
    xid: i32,
    awaited: VecDeque<i32>,
}

impl RandomProgram {
    /// Asserts that the replies come in order, and are never older than what the program has seen.
    fn read(&mut self, rig: &Rig) {
        let Some(socket) = self.socket else { return };
        for frame in &rig.sent[&socket][self.frames_read..] {
            self.frames_read += 1;
            let xid = int_at(frame, 4);
            if self.frames_read == 1 {
                self.granted = (int_at(frame, 8) > 0).then(|| frame.clone());
            } else if xid != -1 && xid != -4 {
                assert_eq!(self.awaited.pop_front(), Some(xid));
                let zxid =
                    i64::from_be_bytes(*frame[8..].first_chunk().expect("a reply has a header"));
                assert!(zxid >= self.seen);
                self.seen = zxid;
            }
        }
        self.socket.take_if(|it| rig.closed.contains(it));
    }

    fn connect(&mut self, rig: &mut Rig, dice: &mut Dice) {
        let mut frame = self
            .granted
            .as_deref()
            .map_or_else(frames::handshake, frames::resume);
        if dice.chance(1, 3) {
            self.seen = 0;
        }
        frame[8..16].copy_from_slice(&self.seen.to_be_bytes());
        frame[16..20].copy_from_slice(&ints(&[3_000]));
        self.socket = Some(rig.open(dice.between(1, 3) as u8, &frame));
        (self.frames_read, self.xid, self.awaited) = (0, 0, VecDeque::new());
    }

    fn act(&mut self, rig: &mut Rig, dice: &mut Dice) {
        match (self.socket, dice.below(24)) {
            (None, _) | (_, 0 | 1) => self.connect(rig, dice),
            (Some(socket), 2) => {
                rig.live.closed(socket);
                self.socket = None;
                self.granted.take_if(|_| dice.chance(1, 3));
            }
            (Some(socket), _) => {
                for _ in 0..dice.between(1, 3) {
                    let frame = self.next_request(dice);
                    self.awaited
                        .extend(Some(int_at(&frame, 4)).filter(|it| *it != -4));
                    rig.live.received(socket, &frame);
                }
            }
        }
    }

    fn next_request(&mut self, dice: &mut Dice) -> Vec<u8> {
        self.xid += 1;
        let (xid, path) = (self.xid, *dice.pick(&["/a", "/a", "/a/b"]));
        let data = [dice.below(256) as u8];
        match dice.below(40) {
            0 => frames::close(xid),
            1..=10 => request(
                xid,
                *dice.pick(&[3, 4, 8]),
                &[sized(path.as_bytes()), vec![1]],
            ),
            11..=16 => frames::set(xid, path, &data),
            17..=20 => frames::create(xid, path, &data),
            _ => dice.pick(&frames::assorted(path, &data)).clone(),
        }
    }
}

fn fault(dice: &mut Dice) -> String {
    let (server, client) = (dice.between(1, 3), dice.between(1, 5));
    let (leg, kind) = (
        dice.pick(&["request", "reply"]),
        dice.pick(&["power", "process"]),
    );
    match dice.below(10) {
        0 => format!("crash {server} {kind}"),
        1 => format!("crash next reply {kind} op=write"),
        2 => format!("lose next {leg} op=write"),
        3 => format!("late next {leg} 300ms path=/a"),
        4 => format!("expire c{client}"),
        5 => format!("c{client} drop"),
        6 => format!("cut {server} c{client}"),
        7 => format!("slow {server} {} 100ms", server % 3 + 1),
        8 => format!("pause {server}"),
        _ => format!("partition {server} {}", server % 3 + 1),
    }
}

/// A run of three programs, with only such faults as ZooKeeper must survive. Lines that are impossible just then are refused.
pub fn random_run(seed: u64) -> Timeline {
    let dice = &mut Dice::new(seed, Subject::Generator);
    let local = if seed.is_multiple_of(3) { "yes" } else { "no" };
    let rig = &mut Rig::new(&format!("ensemble seed={seed} local-sessions={local}"));
    let mut programs: [RandomProgram; 3] = Default::default();
    for _ in 0..8 {
        for _ in 0..15 {
            if dice.chance(1, 8) {
                rig.error_of(&fault(dice));
            }
            programs[dice.below(3) as usize].act(rig, dice);
            rig.pass(*dice.pick(&[0, 2, 10, 40, 300]));
            programs.iter_mut().for_each(|it| it.read(rig));
        }
        rig.run("heal");
        for line in ["restart", "resume"]
            .iter()
            .flat_map(|verb| (1..=3).map(move |it| format!("{verb} {it}")))
        {
            rig.error_of(&line);
        }
    }
    rig.run("disarm\nrun 30s");
    timeline_of(rig)
}
