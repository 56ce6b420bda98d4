//! Random weeks of `backup run`, three times a day, with the accidents of ordinary operation.
//!
//! - After exit code 0, a restore to the zxid that the server reported gives the znodes that it had
//!   in memory.
//! - A restore without a name or a point never passes with less than a job has heard of.
//! - No job deletes the last copy of an earlier history.
//! - A job may fail only during an accident, or once for each damaged backup.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::{fs, mem};

use zablab_core::base::rng::{Dice, Subject};
use zablab_core::model::Zxid;
use zablab_core::storage::{LastLog, encode_txn, log_writer, scan};
use zablab_tests::{Extent, seeds, sweep};

use super::accidents::{cut_short, files_in};
use super::ensemble::{Ensemble, Entry, Values, image};
use super::verdicts::values;
use super::{Tally, add_up};
use crate::backup::job_room::{DAY_MS, JobRoom, RENAME_HOST, taken};
use crate::backup::manual::move_logs;
use crate::backup::nights::restore;
use crate::backup::stand_in::Answer;
use crate::backup::{Told, told_in};
use crate::program::zablab;

const JOBS_A_DAY: usize = 3;
/// These last for some jobs.
const OUTAGES: [&str; 12] = [
    "log copied",
    "log not mounted",
    "gap",
    "member stopped",
    "member read-only",
    "vault not mounted",
    "another member",
    "volume full",
    "member standalone",
    "server on other files",
    "ensemble wiped",
    "restored by hand",
];
/// These outages end only when the operator accepts the break, or restores a backup.
const BREAKS: [&str; 2] = ["ensemble wiped", "restored by hand"];
const DAMAGES: [&str; 5] = [
    "byte changed",
    "file missing",
    "manifest damaged",
    "catalog damaged",
    "clock jumped",
];

struct Week {
    dice: Dice,
    ensemble: Ensemble,
    room: JobRoom,
    has_digests: bool,
    keep_days: usize,
    /// Where the server writes its log.
    log_dir: String,
    /// The present outage, and for how many more jobs it lasts.
    outage: Option<(&'static str, u64)>,
    /// How many damaged backups have not raised their alarm yet.
    alarms_left: u32,
    /// For each job so far, the backups that it took if it passed.
    jobs: Vec<Vec<String>>,
    /// The ensemble that answers `srvr` in place of the one whose files the job sees.
    hidden: Option<Ensemble>,
    /// Whether such an ensemble has lost its writes, and nobody has accepted that yet.
    has_hidden_writes: bool,
    /// The highest zxid that a job has heard of in the present history.
    heard: Zxid,
    /// The last backup of the last job that passed, and the history that it has.
    last_good: Option<(String, Vec<Entry>)>,
    /// The same for each history that has ended.
    ended: Vec<(String, Vec<Entry>)>,
    /// Whether the server's newest log has its last records twice.
    has_repeats: bool,
    tally: Tally,
    /// What has happened, for the message of a failure.
    diary: String,
}

impl Week {
    fn count(&mut self, what: &'static str) {
        *self.tally.entry(what).or_default() += 1;
        self.diary += &format!("-- {what}\n");
    }

    #[track_caller]
    fn check(&self, holds: bool, rule: &str) {
        assert!(holds, "{rule}: {}", self.diary);
    }

    fn is(&self, outage: &str) -> bool {
        self.outage.is_some_and(|(it, _)| it == outage)
    }

    /// Nothing here puts the data at risk, so none of it may raise an alarm.
    fn ordinary_event(&mut self) {
        if let Some(hidden) = &mut self.hidden {
            return hidden.write(&mut self.dice);
        }
        let is_stopped = self.is("member stopped");
        // A restore on a new host may be a drill, so the job asks the operator then.
        let is_known_by_znodes =
            !self.ensemble.is_short_lived && !self.has_damage() && self.heard > Zxid::ZERO;
        let (ensemble, dice) = (&mut self.ensemble, &mut self.dice);
        match dice.below(16) {
            _ if is_stopped => ensemble.write(dice),
            0 | 1 => ensemble.elect(),
            2 | 3 => ensemble.play("snapshot 3; run 1s; purge 3"),
            4 => {
                ensemble.play(dice.pick::<&str>(&["crash 3 process", "crash 3 process; wipe 3"]));
                ensemble.settle();
                ensemble.write(dice);
                ensemble.play("restart 3; until synced 3");
            }
            5 => {
                ensemble.lose_a_write();
                ensemble.play("restart 3; until synced 3");
            }
            6 => {
                ensemble.miss_the_end_of_an_epoch(dice);
                if ensemble.last_sync() == "SNAP" {
                    self.count("SNAP purged");
                }
            }
            7 => {
                let disk = format!("disk-{}", dice.below(1 << 30));
                self.room
                    .sh(&format!("mv $(realpath data) {disk}; ln -sfn {disk} data"));
                self.count("data moved");
            }
            8 if self.outage.is_none() => self.job_before_a_truncation(),
            9 if is_known_by_znodes && self.outage.is_none() => {
                self.room.sh(RENAME_HOST);
                self.count("new host name");
                self.job();
            }
            10 if self.outage.is_none() => {
                self.has_repeats = true;
                self.job();
            }
            _ => ensemble.write(dice),
        }
        self.ensemble.settle();
    }

    fn has_damage(&self) -> bool {
        DAMAGES[..3].iter().any(|it| self.tally.contains_key(it))
    }

    /// The job copies a write that the leader has logged alone, and that is then truncated.
    fn job_before_a_truncation(&mut self) {
        let logged = self.ensemble.lose_a_write();
        let is_committed = |it: &&Entry| self.ensemble.history.contains(it);
        let last = logged.iter().rfind(is_committed).expect("it has begun");
        self.export();
        self.count("end not confirmed");
        self.job_with(
            Answer::At(last.zxid, last.values.len()),
            Some((last.zxid, last.values.clone())),
        );
        self.ensemble.play("restart 3; until synced 3");
    }

    /// Starts an ensemble with empty disks, or from the restore in `out`.
    fn start(&mut self, restored: Option<&[Entry]>) -> Ensemble {
        let dir = self.room.dir.join("out/version-2");
        let from = restored.map(|history| (&*dir, history));
        let mut ensemble = Ensemble::start(&mut self.dice, self.ensemble.now_ms(), from);
        ensemble.is_short_lived = self.ensemble.is_short_lived;
        if ensemble.is_short_lived {
            // The restored sessions must expire before the next client uses their names.
            ensemble.play("run 1m");
            ensemble.settle();
        } else if restored.is_none() {
            ensemble.create_for_good("/keep");
        }
        ensemble
    }

    /// The server loses a write that the last job has backed up. Returns false if a damaged vault
    /// stands in the way.
    fn break_the_history(&mut self, what: &str) -> bool {
        let before = self.ensemble.history.clone();
        self.ensemble
            .create_for_good(&format!("/k-{}", self.jobs.len()));
        self.job();
        if self.jobs.last().is_none_or(Vec::is_empty) || self.has_damage() {
            return false;
        }
        let until = format!("--until {:#x}", before[before.len() - 1].zxid);
        let is_restored = what == "restored by hand";
        if is_restored && restore(&self.room.dir, &until).code != 0 {
            return false;
        }
        self.room.sh("rm -f out/version-2/zablab-restore");
        self.ensemble = self.start(is_restored.then_some(&before));
        self.ended.extend(self.last_good.clone());
        self.outage = Some((BREAKS[usize::from(is_restored)], 1));
        // Later writes could make up for the one that is lost, so that no tree would show it.
        self.job();
        true
    }

    fn begin_outage(&mut self) {
        let what = *self.dice.pick(&OUTAGES);
        match what {
            "log copied" => {
                self.export();
                let (old, new) = (&self.log_dir, self.copied_log_dir());
                self.room.sh(&format!("mkdir -p {new}/version-2"));
                self.room
                    .sh(&format!("cp {old}/version-2/log.* {new}/version-2; true"));
                self.room.configure(&new);
            }
            "log not mounted" if self.log_dir == "data" => return,
            "member stopped" => {
                self.ensemble.play("crash 3 process");
                self.ensemble.settle();
            }
            // Nothing but an earlier answer shows that this server was a member.
            "member standalone" if self.heard == Zxid::ZERO => return,
            "server on other files" if self.heard == Zxid::ZERO => return,
            "server on other files" => self.hidden = Some(self.start(None)),
            _ if BREAKS.contains(&what) && !self.break_the_history(what) => return,
            _ => {}
        }
        self.outage = Some((what, self.dice.between(1, 5)));
        self.count(what);
    }

    fn is_broken(&self) -> bool {
        BREAKS.iter().any(|it| self.is(it))
    }

    fn copied_log_dir(&self) -> String {
        format!("{}-new", self.log_dir)
    }

    fn repair(&mut self) {
        if self.is("member stopped") {
            self.ensemble.play("restart 3; until synced 3");
            self.ensemble.settle();
        } else if self.is("log copied") {
            self.log_dir = self.copied_log_dir();
        } else if self.is_broken() && self.dice.chance(1, 2) {
            told_in(&self.room.dir, "accept vault").is(0, &["accepted that"]);
            self.heard = Zxid::ZERO;
            self.count("break accepted");
        } else if self.is_broken() {
            let (name, history) = self.ended.last().expect("one has ended").clone();
            restore(&self.room.dir, &name).is(0, &[]);
            self.begin_from(&history);
            self.count("break mended by a restore");
        }
        self.has_hidden_writes |= self.hidden.take().is_some();
        self.outage = None;
        self.count("repaired");
    }

    fn damage(&mut self) {
        let (what, vault) = (*self.dice.pick(&DAMAGES), self.room.dir.join("vault"));
        let backups = Vec::from_iter(self.room.backups());
        let mut files = files_in(&vault.join(self.dice.pick(&backups)));
        let manifest = files
            .extract_if(.., |it| it.ends_with("manifest.json"))
            .next();
        let (Some(manifest), false) = (manifest, files.is_empty()) else {
            return;
        };
        let file = self.dice.pick(&files);
        match what {
            "byte changed" => {
                let mut bytes = fs::read(file).expect("it is listed");
                bytes[0] = bytes[0].wrapping_add(1);
                fs::write(file, bytes).expect("ours");
            }
            "file missing" => fs::remove_file(file).expect("ours"),
            // The increments after it lose their parent, which is an alarm of its own.
            "manifest damaged" => {
                cut_short(&manifest);
                self.alarms_left += 1;
            }
            "catalog damaged" => {
                cut_short(&vault.join("_catalog.json"));
                self.heard = Zxid::ZERO;
            }
            _ => {
                self.room.let_pass(self.dice.pick(&[365, -365]) * DAY_MS);
                // A jump counts as a day at most.
                self.jobs.extend(vec![Vec::new(); JOBS_A_DAY]);
            }
        }
        self.alarms_left += u32::from(DAMAGES[..3].contains(&what));
        self.count(what);
    }

    /// Writes the server's files as the job will see them.
    fn export(&mut self) {
        let data = self.room.dir.join("data");
        self.ensemble.export(&data.join("version-2"));
        if !self.has_digests {
            remove_digests(&data.join("version-2"));
        }
        if mem::take(&mut self.has_repeats) && repeat_records(&data.join("version-2")) {
            self.count("logged twice");
        }
        let myid = if self.is("another member") { "2" } else { "3" };
        fs::write(data.join("myid"), myid).expect("a file of the test");
        move_logs(&self.room.dir, "data", &self.log_dir);
        let dir = self.room.dir.join(&self.log_dir);
        let mut logs = files_in(&dir.join("version-2"));
        logs.retain(|it| it.file_stem().is_some_and(|stem| stem == "log"));
        logs.sort_by_key(|it| it.as_os_str().len());
        if let (true, [.., lost, _]) = (self.is("gap"), &logs[..]) {
            fs::remove_file(lost).expect("ours");
        }
        if self.is("log not mounted") {
            fs::remove_dir_all(dir.join(self.dice.pick(&["version-2", ""]))).expect("ours");
        }
    }

    fn run(&mut self) -> Told {
        if self.is("vault not mounted") {
            self.room.sh("mv vault volume; mkdir vault");
            let done = self.room.run();
            self.room.sh("rmdir vault && mv volume vault");
            return done;
        }
        let full = self
            .is("volume full")
            .then(|| self.room.run_on_full_volume());
        full.flatten().unwrap_or_else(|| self.room.run())
    }

    fn job(&mut self) {
        self.export();
        let server = self.hidden.as_ref().unwrap_or(&self.ensemble);
        let served = server.served().filter(|_| !self.is("member read-only"));
        let answer = match &served {
            Some((zxid, values)) if self.is("member standalone") => {
                Answer::Standalone(*zxid, values.len())
            }
            // No answer would show other files that have the same zxid and as many znodes.
            Some((zxid, values)) if self.hidden.is_some() => Answer::At(*zxid, values.len() + 50),
            Some((zxid, values)) => Answer::At(*zxid, values.len()),
            None if self.is("member read-only") => Answer::ReadOnly(Zxid::ZERO),
            None => *self.dice.pick(&[Answer::Nothing, Answer::NotServing]),
        };
        self.job_with(answer, served);
    }

    fn job_with(&mut self, answer: Answer, served: Option<(Zxid, Values)>) {
        self.room.server.answers(answer);
        let before = self.room.backups();
        let done = self.run();
        self.diary += &format!("{}{}[exit {}]\n", done.out, done.err, done.code);
        let has_deleted = !self.room.backups().is_superset(&before);
        if has_deleted {
            self.count(if self.is("volume full") {
                "made room"
            } else {
                "pruned"
            });
        }
        if done.code == 0 {
            let others = ["vault not mounted", "another member", "member standalone"];
            let is_ours = !others.iter().any(|it| self.is(it)) && self.hidden.is_none();
            self.check(!self.is_broken(), "the history is broken");
            self.check(
                is_ours && served.is_some(),
                "nobody has confirmed this backup",
            );
            served
                .iter()
                .for_each(|(zxid, values)| self.drill(*zxid, values));
            let last = taken(&done).pop();
            self.last_good = last.map(|name| (name, self.ensemble.history.clone()));
            self.jobs.push(taken(&done));
            self.count("job passed");
        } else {
            self.judge_failure(&done, has_deleted);
            self.jobs.push(Vec::new());
        }
        // A job on a full volume cannot note what it hears.
        let is_heard = done.code < 2 && !self.is("volume full") && self.hidden.is_none();
        let is_noted = !self.tally.contains_key("catalog damaged") || done.code == 0;
        let zxid = served.map(|it| it.0).filter(|it| !it.is_epoch_start());
        self.heard = zxid
            .filter(|_| is_heard && is_noted)
            .map_or(self.heard, |it| it.max(self.heard));
        if done.code != 0 {
            self.drill_after_failure();
        }
        self.check_retention();
        if has_deleted {
            self.check_ended_histories();
        }
        self.room.let_pass(DAY_MS / JOBS_A_DAY as i64);
    }

    fn judge_failure(&mut self, done: &Told, has_deleted: bool) {
        let lines = done.err.lines().filter(|it| !it.starts_with("warning: "));
        self.check(
            done.code <= 2 && lines.count() == 1,
            "a failure has one line",
        );
        self.check(
            !has_deleted || self.is("volume full"),
            "a failed job deletes nothing",
        );
        if done.err.contains("only once") {
            self.check(self.alarms_left > 0, "each damage raises one alarm");
            self.alarms_left -= 1;
            self.count("alarm for a bad chain");
        } else if self.outage.is_none() && done.err.contains("it lacks the write") {
            let has_lost_writes = mem::take(&mut self.has_hidden_writes);
            self.check(has_lost_writes, "no write is lost");
            told_in(&self.room.dir, "accept vault").is(0, &["accepted that"]);
            self.count("hidden writes given up");
        } else if done.err.contains("no earlier backup is sound") {
            self.check(self.has_damage(), "the earlier backups are sound");
            told_in(&self.room.dir, "accept vault").is(0, &["accepted that"]);
            self.count("nothing left to compare");
        } else {
            self.check(self.outage.is_some(), "a false alarm");
            self.count("job failed");
        }
    }

    /// The start of an epoch is no transaction, so there the end of the backup stands for it.
    fn drill(&mut self, zxid: Zxid, expected: &Values) {
        let until = format!("--until {zxid:#x}");
        let end = self.restore("");
        self.check(end.code == 0, "the restore is refused");
        let is_named = end.err.contains(&format!("`{until}` leaves them out"));
        self.check(
            is_named || self.restored() == *expected,
            "the restore has other znodes",
        );
        if !zxid.is_epoch_start() {
            let mut done = self.restore(&until);
            // A wiped ensemble uses its zxids again, so only a name says which history is meant.
            if self.tally.contains_key("ensemble wiped") && done.err.contains("which backup?") {
                let name = end
                    .out
                    .split([' ', ':'])
                    .skip_while(|it| *it != "from")
                    .nth(1);
                done = self.restore(&format!("{until} {}", name.unwrap_or_default()));
            }
            self.check(done.code == 0, "the restore is refused");
            self.check(self.restored() == *expected, "the restore has other znodes");
        }
        if zxid.is_epoch_start() {
            self.count("new leader");
        }
    }

    fn restore(&mut self, options: &str) -> Told {
        let done = restore(&self.room.dir, options);
        let result = done.out.split("what to do").next().unwrap_or_default();
        self.diary += &format!("restore {options}: {result}{}", done.err);
        done
    }

    fn restored(&self) -> Values {
        values(&zablab("recover", &[self.room.dir.join("out")], &[]).expect("a verdict"))
    }

    fn drill_after_failure(&mut self) {
        let done = self.restore("--json");
        if done.code != 0 {
            return self.count("restore refused");
        }
        let is_elsewhere = self.hidden.is_some() || self.is("member standalone");
        self.check(
            !self.is_broken() && !is_elsewhere,
            "the restore has ignored a verdict",
        );
        self.check(
            done.zxid() >= self.heard,
            "the restore has less than the server had",
        );
        self.count("restore passed after a failed job");
    }

    fn check_ended_histories(&mut self) {
        for (name, history) in self.ended.clone() {
            self.check(
                self.room.backups().contains(&name),
                "an earlier history is gone",
            );
            if !self.has_damage() {
                self.restore(&name).is(0, &[]);
                let is_whole = self.restored() == history[history.len() - 1].values;
                self.check(is_whole, "an earlier history has other znodes");
                self.count("earlier history kept");
            }
        }
    }

    fn check_retention(&self) {
        let mut jobs = self.jobs.iter().rev();
        let within = jobs.by_ref().take(self.keep_days * JOBS_A_DAY);
        let mut recent: BTreeSet<String> = within.flatten().cloned().collect();
        // The last backup of the job before those covers the start of the first day.
        recent.extend(jobs.next().and_then(|it| it.last()).cloned());
        // Without its catalog, a vault has only the clock to order its backups by.
        let mishaps = ["catalog damaged", "clock jumped"].map(|it| self.tally.contains_key(it));
        let is_kept = mishaps == [true; 2] || self.room.backups().is_superset(&recent);
        self.check(is_kept, "a backup of the last days is gone");
    }

    /// Every member starts from the restore in `out`, as in the guide.
    fn begin_from(&mut self, history: &[Entry]) {
        self.ensemble = self.start(Some(history));
        self.heard = Zxid::ZERO;
        self.count("began from a backup");
    }

    /// Undoes the last writes, if the vault has a point before them.
    fn restore_as_planned(&mut self) {
        let mut history = self.ensemble.history.clone();
        // The first four entries lead to the znode that stays for good.
        let undone = self.dice.below(9) as usize;
        history.truncate(history.len().saturating_sub(undone).max(4));
        let until = format!("--until {:#x}", history[history.len() - 1].zxid);
        if self.restore(&until).code == 0 {
            self.ended.extend(self.last_good.clone());
            self.begin_from(&history);
            // As in the guide, a job comes next. A member that is wiped first loses the note.
            self.job();
        }
    }
}

/// Appends the last records of the newest log once more. Returns false if it has too few.
fn repeat_records(dir: &Path) -> bool {
    let files = image(dir);
    let logs = scan::log_files(files.files());
    let Some((first, name)) = logs.last() else {
        return false;
    };
    let all = Vec::from_iter(scan::records(files.files(), *first, LastLog::MayBeTorn).flatten());
    let Some(last) = all.last_chunk::<3>() else {
        return false;
    };
    let mut bytes = log_writer::header().to_vec();
    for found in all.iter().chain(last) {
        bytes.extend_from_slice(&log_writer::frame(&found.record.payload));
    }
    fs::write(dir.join(&**name), bytes).expect("ours");
    true
}

/// Makes the files those of a server with `digest.enabled=false`.
fn remove_digests(dir: &Path) {
    /// It ends the znodes, and again the checksum after them. The digest follows that.
    const END: &[u8] = b"\0\0\0\x01/";
    for (name, content) in image(dir).files() {
        let mut bytes = content.to_vec();
        if name.starts_with("snapshot.") {
            let end = bytes.windows(END.len()).position(|it| it == END);
            bytes.truncate(end.unwrap_or(0) + END.len() + 8 + END.len());
        } else if name.starts_with("log.") {
            bytes = log_writer::header().to_vec();
            let log = BTreeMap::from([(name.clone(), content.clone())]);
            for found in scan::records(&log, Zxid::ZERO, LastLog::MayBeTorn) {
                let mut txn = found.expect("no disk is damaged").record.txn.clone();
                txn.digest = None;
                bytes.extend_from_slice(&log_writer::frame(&encode_txn(&txn)));
            }
        }
        fs::write(dir.join(&**name), bytes).expect("ours");
    }
}

fn live_through(seed: u64) -> Tally {
    let mut dice = Dice::new(seed, Subject::Generator);
    let has_accidents = !seed.is_multiple_of(4);
    let mut week = Week {
        ensemble: Ensemble::start(&mut dice, 0, None),
        room: JobRoom::new(&format!("scheduled-{seed}")),
        has_digests: !seed.is_multiple_of(3),
        keep_days: *dice.pick(&[1, 2, 3]),
        log_dir: dice.pick(&["data", "wal", "wal"]).to_string(),
        outage: None,
        alarms_left: 0,
        jobs: Vec::new(),
        hidden: None,
        has_hidden_writes: false,
        heard: Zxid::ZERO,
        last_good: None,
        ended: Vec::new(),
        has_repeats: false,
        tally: Tally::new(),
        diary: format!("week {seed}\n"),
        dice,
    };
    week.ensemble.is_short_lived = seed % 8 == 4;
    match week.ensemble.is_short_lived {
        true => week.count("short-lived znodes"),
        false => week.ensemble.create_for_good("/keep"),
    }
    week.room.configure(&week.log_dir);
    week.export();
    week.room
        .init(&format!("--keep-days {}", week.keep_days))
        .is(0, &[]);
    for _ in 0..7 * JOBS_A_DAY {
        for _ in 0..week.dice.below(3) {
            week.ordinary_event();
        }
        week.job();
        match &mut week.outage {
            Some((_, 1)) => week.repair(),
            Some((_, jobs)) => *jobs -= 1,
            None if has_accidents && week.dice.chance(1, 4) => week.begin_outage(),
            None if has_accidents && week.dice.chance(1, 4) => week.damage(),
            None if !has_accidents && week.dice.chance(1, 20) => week.restore_as_planned(),
            None => {}
        }
    }
    if !has_accidents {
        week.count("week without an alarm");
    }
    fs::remove_dir_all(&week.room.dir).expect("ours");
    week.tally
}

fn live_through_all(seeds: impl Iterator<Item = u64>, rare: &[&str]) {
    let tally = add_up(seeds, live_through);
    let common = [
        "week without an alarm",
        "job passed",
        "job failed",
        "pruned",
    ];
    for what in common.iter().chain(rare) {
        assert!(tally.contains_key(what), "no {what} in {tally:?}");
    }
    println!("{tally:?}");
}

#[test]
fn in_three_weeks_a_passed_job_has_the_servers_data() {
    live_through_all(1_200..1_203, &[]);
}

sweep!(
    #[ignore = "slow"]
    in_many_weeks_a_passed_job_has_the_servers_data
);
fn in_many_weeks_a_passed_job_has_the_servers_data(extent: Extent) {
    let others = [
        "SNAP purged",
        "data moved",
        "new leader",
        "alarm for a bad chain",
        "end not confirmed",
        "new host name",
        "logged twice",
        "short-lived znodes",
        "break accepted",
        "break mended by a restore",
        "earlier history kept",
        "restore refused",
        "restore passed after a failed job",
    ];
    let rare = [&OUTAGES[..], &DAMAGES, &others].concat();
    let seeds = seeds::or_fresh(0..extent.seeds(extent.pick(24, 300)));
    live_through_all(seeds, extent.pick(&[][..], &rare));
}
