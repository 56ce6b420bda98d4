//! A simulated ensemble whose third server is backed up, and the test's record of its writes.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::sync::Arc;

use zablab_core::base::rng::Dice;
use zablab_core::history::Keep;
use zablab_core::model::{Txn, TxnBody, Zxid};
use zablab_core::scenario::{Action, Images, Options, Runner, parse};
use zablab_core::storage::Image;
use zablab_core::storage::epochs::epoch_in;
use zablab_core::storage::{Content, LastLog, ReadFiles, scan};

const HOUR_MS: i64 = 3_600_000;
/// The simulator's clocks start on 1 January 2026.
const START_MS: i64 = 1_767_225_600_000;

pub type Values = BTreeMap<String, Vec<u8>>;

/// A transaction, and the values of the test's znodes after it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Entry {
    pub zxid: Zxid,
    pub ms: i64,
    pub values: Values,
}

pub struct Ensemble {
    runner: Runner,
    clock_ms: i64,
    clients: Vec<String>,
    /// The committed transactions, after an entry for the empty tree.
    pub history: Vec<Entry>,
    /// Transactions that only the third server has logged.
    uncommitted: Vec<Zxid>,
    /// Whether the clients create ephemeral znodes, which go when they have done.
    pub is_short_lived: bool,
}

impl Ensemble {
    /// Starts an hour or two after `now_ms`, with empty disks or with a restored `version-2`.
    pub fn start(dice: &mut Dice, now_ms: i64, restored: Option<(&Path, &[Entry])>) -> Self {
        let settings = format!(
            "ensemble seed={} profile={} snap-count={} commit-log=4 pre-alloc=4K stopped=all\n",
            dice.below(1 << 20),
            dice.pick(&["zablab", "3.9.4", "3.8.0"]),
            dice.pick(&[8, 20, 1_000]),
        );
        let program = parse(&settings).expect("it is a script");
        let options = Options {
            keep: Keep::NoHistory,
            ..Options::default()
        };
        let images: Images = restored
            .iter()
            .map(|(dir, _)| ("saved".into(), image(dir)))
            .collect();
        let hours = (now_ms - START_MS).max(0) / HOUR_MS + 2;
        let mut ensemble = Self {
            runner: Runner::new(Arc::new(program), options).with_images(images),
            clock_ms: START_MS + hours * HOUR_MS,
            clients: Vec::new(),
            history: restored.map_or(vec![Entry::default()], |(_, it)| it.to_vec()),
            uncommitted: Vec::new(),
            is_short_lived: false,
        };
        if restored.is_some() {
            ensemble.play("load saved server=1; load saved server=2; load saved server=3");
        }
        for server in 1..=3 {
            ensemble.play(&format!("clock {server} +{}m; start {server}", hours * 60));
        }
        ensemble.settle();
        ensemble
    }

    /// Plays the lines of a script, which semicolons separate.
    pub fn play(&mut self, lines: &str) {
        let known: String = self
            .clients
            .iter()
            .map(|it| format!("client {it}\n"))
            .collect();
        let program = parse(&(known + &lines.replace("; ", "\n"))).expect(lines);
        for action in program.actions().skip(self.clients.len()) {
            self.runner.play(action.clone(), &mut ()).expect(lines);
        }
        let failed = self.runner.checks().iter().find(|it| !it.ok);
        assert!(failed.is_none(), "{lines}: {failed:?}");
    }

    pub fn now_ms(&self) -> i64 {
        self.clock_ms + (self.runner.world().now().0 / 1_000) as i64
    }

    fn connect(&mut self, server: u8) -> String {
        let name = format!("c{}", self.clients.len());
        self.play(&format!(
            "client {name} server={server}; until session {name} connected"
        ));
        self.clients.push(name.clone());
        name
    }

    /// Waits until the running servers agree, and notes the zxids and times of their transactions.
    pub fn settle(&mut self) {
        self.play("run 100ms; until quiet; run 100ms");
        self.history = self.continued_by(0..3);
    }

    fn continued_by(&self, hosts: std::ops::Range<usize>) -> Vec<Entry> {
        let mut history = self.history.clone();
        let mut last = history[history.len() - 1].clone();
        let hosts = self.runner.world().hosts()[hosts].iter();
        let logged =
            hosts.flat_map(|it| scan::records(&it.disk, last.zxid.next(), LastLog::MayBeTorn));
        let txns = logged.map(|found| found.expect("no disk is damaged").record.txn.clone());
        let mut txns: BTreeMap<Zxid, Txn> = txns.map(|it| (it.header.zxid, it)).collect();
        txns.retain(|zxid, _| *zxid > last.zxid && !self.uncommitted.contains(zxid));
        for (zxid, txn) in txns {
            assert!(
                zxid.follows(last.zxid),
                "the record has a gap before {zxid:#x}"
            );
            (last.zxid, last.ms) = (zxid, txn.header.time_ms);
            match txn.body {
                TxnBody::Create { path, data, .. } | TxnBody::SetData { path, data, .. } => last
                    .values
                    .insert(path, data.expect("the test gives one").to_vec()),
                TxnBody::Delete { path } => last.values.remove(&path),
                TxnBody::CloseSession { paths } => {
                    let gone = paths.unwrap_or_default();
                    last.values.retain(|path, _| !gone.contains(path));
                    None
                }
                _ => None,
            };
            history.push(last.clone());
        }
        history
    }

    pub fn write(&mut self, dice: &mut Dice) {
        let count = dice.between(1, 6);
        let values = self.send_writes(dice, count);
        self.settle();
        assert_eq!(self.history[self.history.len() - 1].values, values);
    }

    /// Returns the values that the znodes should then have.
    fn send_writes(&mut self, dice: &mut Dice, count: u64) -> Values {
        let client = self.connect(1);
        let mut values = self.history[self.history.len() - 1].values.clone();
        for _ in 0..count {
            let (path, value) = (
                format!("/k{}", dice.below(6)),
                dice.below(1 << 30).to_string(),
            );
            let request = match values.insert(path.clone(), value.clone().into()) {
                None if self.is_short_lived => format!("create {path} \"{value}\" ephemeral"),
                None => format!("create {path} \"{value}\""),
                Some(_) if dice.chance(2, 3) => format!("set {path} \"{value}\""),
                Some(_) => {
                    values.remove(&path);
                    format!("delete {path}")
                }
            };
            self.play(&format!("{client} {request}; until reply {client} OK"));
        }
        self.play(&format!("{client} close"));
        values.retain(|_, _| !self.is_short_lived);
        values
    }

    /// Creates a znode that no client deletes.
    pub fn create_for_good(&mut self, path: &str) {
        let client = self.connect(1);
        self.play(&format!(
            "{client} create {path} \"\"; until reply {client} OK; {client} close"
        ));
        self.settle();
    }

    pub fn elect(&mut self) {
        self.play("crash 1 process; crash 2 process; crash 3 process; restart 3; restart 2");
        self.play("until leader; restart 1");
        self.settle();
    }

    /// The third server logs a write alone, and crashes. Returns the history on its disk.
    pub fn lose_a_write(&mut self) -> Vec<Entry> {
        // The third server wins the election, because this session gives all the same last zxid.
        self.connect(1);
        self.settle();
        self.elect();
        let client = self.connect(3);
        self.settle();
        self.play(&format!(
            "cut 1 3; cut 2 3; {client} create /k-{client} \"lost\""
        ));
        self.play("run 100ms; crash 1 process; crash 2 process; crash 3 process; heal");
        let own = self.continued_by(2..3);
        self.uncommitted
            .extend(own[self.history.len()..].iter().map(|it| it.zxid));
        self.play("restart 1; restart 2");
        self.settle();
        own
    }

    /// The third server misses the end of an epoch without a restart, so it may continue its open
    /// log after the SNAP. Later snapshots then push that of the SNAP out.
    pub fn miss_the_end_of_an_epoch(&mut self, dice: &mut Dice) {
        self.play("pause 3; run 15s");
        self.send_writes(dice, 12);
        self.play("snapshot 1; snapshot 2; run 1s; crash 1 process; crash 2 process");
        self.play("restart 1; restart 2; until leader; resume 3; run 15s; until synced 3");
        for _ in 0..3 {
            self.settle();
            self.write(dice);
            self.play("snapshot 3; run 1s");
        }
        self.play("purge 3");
    }

    /// The last zxid and the test's znodes in the third server's memory, if it serves.
    pub fn served(&self) -> Option<(Zxid, Values)> {
        let peer = self.runner.world().hosts()[2].process.as_ref();
        let db = peer.filter(|it| it.serves())?.db();
        let ours = db.tree.iter().filter(|(path, _)| path.starts_with("/k"));
        let values = ours.map(|(path, node)| {
            (
                path.to_string(),
                node.data.as_deref().unwrap_or_default().to_vec(),
            )
        });
        Some((db.last_zxid, values.collect()))
    }

    /// How the third server was last synchronized.
    pub fn last_sync(&self) -> &'static str {
        let holds = |mode: &&str| {
            let program = parse(&format!("expect sync 3 {mode}")).expect(mode);
            let mut actions = program.actions();
            actions.any(|it| matches!(it, Action::Expect(claim) if self.runner.holds(claim)))
        };
        ["SNAP", "TRUNC"].into_iter().find(holds).unwrap_or("DIFF")
    }

    pub fn highest_epoch(&self) -> i64 {
        let hosts = self.runner.world().hosts().iter();
        let files = hosts.filter_map(|it| it.disk.content("acceptedEpoch"));
        files
            .map(|it| epoch_in(it).expect("it is a number").0)
            .fold(0, i64::max)
    }

    /// Replaces the files in a directory with those of the third server.
    pub fn export(&self, version_2: &Path) {
        let _ = fs::remove_dir_all(version_2);
        fs::create_dir_all(version_2).expect("a folder of the test");
        let disk = &self.runner.world().hosts()[2].disk;
        for name in disk.names() {
            let bytes = disk.content(&name).expect("it is listed").to_vec();
            fs::write(version_2.join(&*name), bytes).expect("a file of the test");
        }
    }
}

pub fn image(dir: &Path) -> Arc<Image> {
    let files = fs::read_dir(dir)
        .expect("it was restored")
        .flatten()
        .map(|file| {
            let bytes = fs::read(file.path()).expect("it is listed");
            (
                file.file_name().to_string_lossy().into(),
                Content::from(&bytes[..]),
            )
        });
    Arc::new(Image::new("saved", files.collect()))
}
