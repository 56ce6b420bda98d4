//! Chooses and performs the faults and repairs of a randomly generated scenario.

use super::super::ast::Action;
use super::super::error::ScriptError;
use super::{Class, ScenarioGenerator};
use zablab_sim::protocol::WalkOptions;
use zablab_sim::protocol::zab::packet::Packet;
use zablab_sim::world::command::{
    Command, CrashKind, CrashPoint, DiskFault, Endpoint, PacketMatch,
};
use zablab_store::base::{Duration, ServerId};
use zablab_store::storage::ReadFiles;
use zablab_store::storage::damage;

impl ScenarioGenerator {
    /// Performs one random fault or repair.
    pub(super) fn fault(&mut self) -> Result<(), ScriptError> {
        if self.damages_disks() && self.dice.chance(1, 4) {
            return self.damage();
        }
        match self.dice.below(20) {
            0..=2 => self.crash(),
            3 | 4 => self.set_crash_trap(),
            5..=8 => self.mend(),
            9 => self.pause(),
            10 => self.cut(),
            11 => self.partition(),
            12 => self.slow(),
            13 | 14 => self.set_packet_trap(),
            15 => self.trouble_disk(),
            16 => {
                let server = self.any_server();
                let by_ms = self.dice.between(0, 7_200_000) as i64 - 3_600_000;
                self.perform(Command::Clock { server, by_ms })
            }
            17 => self.operator(),
            18 if self.dice.chance(1, 2) => self.pause_client(),
            _ => self.perform(Command::Heal(None)),
        }
    }

    /// Whether the scenario may damage disks. It must be of class B, which allows faults that ZooKeeper does not promise to
    /// survive. It must also not edit member lists by hand, so that in such scenarios every violation can be blamed on the
    /// edits.
    fn damages_disks(&self) -> bool {
        self.class == Class::B && self.reconfigurer.is_none()
    }

    fn crash(&mut self) -> Result<(), ScriptError> {
        let Some(server) = self.victim() else {
            return self.mend();
        };
        let kind = self.kind();
        self.perform(Command::Crash { server, kind })
    }

    fn set_crash_trap(&mut self) -> Result<(), ScriptError> {
        let Some(server) = self.victim() else {
            return self.mend();
        };
        let kind = self.kind();
        let point = *self.dice.pick(&CrashPoint::ALL);
        self.trapped.push(server);
        self.perform(Command::CrashAt {
            server,
            kind,
            point,
            zxid: None,
        })
    }

    fn kind(&mut self) -> CrashKind {
        *self
            .dice
            .pick(&[CrashKind::Power, CrashKind::Power, CrashKind::Process])
    }

    /// Picks a running server to crash, or returns `None` to crash none. If one more crash could cost the quorum, it returns
    /// `None` five times out of six, so that the ensemble usually keeps working.
    fn victim(&mut self) -> Option<ServerId> {
        let up = self.servers(|h| h.is_up());
        let ensemble = self.world().ensemble();
        let working = self
            .servers(|h| h.is_up() && !h.paused && ensemble.is_voter(h.id))
            .len();
        let spare = working > ensemble.majority_size();
        if up.is_empty() || !spare && !self.dice.chance(1, 6) {
            return None;
        }
        Some(*self.dice.pick(&up))
    }

    /// Restarts a server, resumes a paused one, repairs a disk, or heals the network.
    fn mend(&mut self) -> Result<(), ScriptError> {
        let down = self.servers(|h| !h.is_up());
        if !down.is_empty() {
            let server = *self.dice.pick(&down);
            return self.perform(Command::Restart(server));
        }
        let paused = self.servers(|h| h.paused);
        if !paused.is_empty() {
            let server = *self.dice.pick(&paused);
            return self.perform(Command::Resume(server));
        }
        match self.sick_disks.pop() {
            Some(server) => {
                let fault = DiskFault::Ok;
                self.perform(Command::Disk { server, fault })
            }
            None => self.perform(Command::Heal(None)),
        }
    }

    fn pause(&mut self) -> Result<(), ScriptError> {
        let running = self.servers(|h| h.is_up() && !h.paused);
        if running.is_empty() {
            return self.mend();
        }
        let server = *self.dice.pick(&running);
        self.perform(Command::Pause(server))
    }

    /// Pauses a client for a while, possibly for longer than its session timeout.
    fn pause_client(&mut self) -> Result<(), ScriptError> {
        let clients = self.world().clients().iter().filter(|c| c.takes_requests());
        let names: Vec<String> = clients.map(|c| c.name.clone()).collect();
        if names.is_empty() {
            return self.mend();
        }
        let client = self.dice.pick(&names).clone();
        self.perform(Command::PauseClient {
            client: client.clone(),
        })?;
        let lasts = Duration::from_ms(self.dice.between(5, 6_000));
        self.play(Action::Run(lasts))?;
        self.perform(Command::ResumeClient { client })
    }

    fn cut(&mut self) -> Result<(), ScriptError> {
        let (from, to) = self.two_ends();
        if self.dice.chance(1, 3) {
            return self.perform(Command::CutOneWay { from, to });
        }
        self.perform(Command::Cut(from, to))
    }

    fn partition(&mut self) -> Result<(), ScriptError> {
        let (mut left, mut right) = (Vec::new(), Vec::new());
        for server in self.servers(|_| true) {
            let side = if self.dice.chance(1, 2) {
                &mut left
            } else {
                &mut right
            };
            side.push(Endpoint::Server(server));
        }
        let groups = [left, right]
            .into_iter()
            .filter(|g| !g.is_empty())
            .collect();
        self.perform(Command::Partition(groups))
    }

    fn slow(&mut self) -> Result<(), ScriptError> {
        let (a, b) = self.two_ends();
        self.slowed.push((a.clone(), b.clone()));
        let by = Duration::from_ms(self.dice.between(5, 400));
        self.perform(Command::Slow { a, b, by })
    }

    fn set_packet_trap(&mut self) -> Result<(), ScriptError> {
        let (from, to) = self.two_ends();
        let words = self.packet_words();
        let word = match (&from, &to) {
            (Endpoint::Client(_), _) => "request",
            (_, Endpoint::Client(_)) => "reply",
            _ => *self.dice.pick(words),
        };
        let packet = PacketMatch {
            from,
            to,
            word: word.to_owned(),
            zxid: None,
            nth: 1,
        };
        self.packet_traps += 1;
        if self.dice.chance(1, 2) {
            return self.perform(Command::Lose(packet));
        }
        let by = Duration::from_ms(self.dice.between(5, 800));
        self.perform(Command::Late { packet, by })
    }

    /// The packet types that a random `lose` or `late` fault may match. The last two in `Packet::WORDS` occur only in a
    /// reconfiguration, so they are left out unless the scenario changes the membership.
    fn packet_words(&self) -> &'static [&'static str] {
        let unused = if self.reconfigurer.is_some() { 0 } else { 2 };
        &Packet::WORDS[..Packet::WORDS.len() - unused]
    }

    /// Two servers, or a server and a client, in any order.
    fn two_ends(&mut self) -> (Endpoint, Endpoint) {
        let mut ends = self.servers(|_| true);
        let at = self.dice.below(ends.len() as u64) as usize;
        let first = Endpoint::Server(ends.remove(at));
        if self.dice.chance(3, 4) {
            return (first, Endpoint::Server(*self.dice.pick(&ends)));
        }
        let names = self.world().clients().iter().map(|c| c.name.clone());
        let names: Vec<String> = names.collect();
        let client = Endpoint::Client(self.dice.pick(&names).clone());
        if self.dice.chance(1, 2) {
            (first, client)
        } else {
            (client, first)
        }
    }

    fn trouble_disk(&mut self) -> Result<(), ScriptError> {
        let server = self.any_server();
        self.sick_disks.push(server);
        let fault = match self.dice.below(2) {
            0 => DiskFault::Full,
            _ => DiskFault::Slow(self.dice.between(2, 30) as u32),
        };
        self.perform(Command::Disk { server, fault })
    }

    fn operator(&mut self) -> Result<(), ScriptError> {
        if self.damages_disks() && self.dice.chance(1, 2) {
            return self.back_up();
        }
        let up = self.servers(|h| h.is_up());
        if up.is_empty() {
            return self.mend();
        }
        let server = *self.dice.pick(&up);
        if self.dice.chance(2, 3) {
            return self.perform(Command::Snapshot(server, WalkOptions::default()));
        }
        self.perform(Command::Purge { server, retain: 3 })
    }

    /// Performs a class B fault, which ZooKeeper does not promise to survive.
    fn damage(&mut self) -> Result<(), ScriptError> {
        let server = self.any_server();
        let names = self.world().host(server).disk.names();
        let fault = match self.dice.below(9) {
            0 => {
                self.sick_disks.push(server);
                DiskFault::Lying
            }
            1 => return self.wipe(),
            2 if !names.is_empty() => {
                let file = self.dice.pick(&names).to_string();
                DiskFault::Delete { file }
            }
            3 if self.has_record(server) => DiskFault::Tear,
            4..=6 => return self.use_vault(),
            _ => match self.flip(server) {
                Some(fault) => fault,
                None => return self.wipe(),
            },
        };
        self.perform(Command::Disk { server, fault })
    }

    /// True if the server's log has a last record that a torn write could damage.
    fn has_record(&self, server: ServerId) -> bool {
        let disk = &self.world().host(server).disk;
        damage::tear(&mut disk.clone(), &mut self.dice.clone()).is_some()
    }

    /// A bit flip in a random non-empty file, if there is one.
    fn flip(&mut self, server: ServerId) -> Option<DiskFault> {
        let disk = &self.world().host(server).disk;
        let long = |name: &zablab_store::storage::FileName| {
            let len = disk.file(name).map_or(0, |f| f.data_end());
            (len > 0).then(|| (name.to_string(), len))
        };
        let files: Vec<(String, u64)> = disk.names().iter().filter_map(long).collect();
        if files.is_empty() {
            return None;
        }
        let (file, len) = self.dice.pick(&files).clone();
        Some(DiskFault::Flip {
            file,
            offset: self.dice.below(len),
            bit: self.dice.below(8) as u8,
        })
    }

    fn wipe(&mut self) -> Result<(), ScriptError> {
        let down = self.servers(|h| !h.is_up());
        if down.is_empty() {
            return self.crash();
        }
        let server = *self.dice.pick(&down);
        self.perform(Command::Wipe(server))?;
        if self.dice.chance(1, 3) {
            let fault = DiskFault::Initialize;
            self.perform(Command::Disk { server, fault })?;
        }
        Ok(())
    }
}
