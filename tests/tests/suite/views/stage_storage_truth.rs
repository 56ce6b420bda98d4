//! Checks the storage view of random runs with storage faults. What it draws is compared with the
//! raw bytes, which this file reads by itself, and the head's tree with that of a real restore.

use std::collections::{BTreeMap, BTreeSet};

use super::stage::{BOXES, can_be_read, seeds};
use super::stage_pictures::attribute;
use super::stage_storage::{Drawn, shot_of, stage_from};
use super::stage_vault::{played, texts};
use zablab_core::base::rng::Subject;
use zablab_core::base::{Dice, Lang, ServerId};
use zablab_core::history::Timeline;
use zablab_core::model::Zxid;
use zablab_core::storage::backup::trial_options;
use zablab_core::storage::{ReadFiles, recover};
use zablab_core::tree::DataTree;
use zablab_core::view::inspect::{Operation, RestoreSource};
use zablab_core::view::moves::MoveKind;
use zablab_core::view::stage::{HeadKey, StoragePress, SvgGroup};
use zablab_core::world::vault::{
    BackupKind, FirstSnapshot, RestoreOrder, RestorePoint, VaultOrder,
};
use zablab_core::world::{Command, Host, World};
use zablab_tests::{Extent, sweep};

macro_rules! require {
    ($condition:expr, $($why:tt)+) => {
        if !$condition {
            return Err(format!($($why)+));
        }
    };
}

/// How often each kind of thing was compared, so that the test cannot pass by drawing nothing.
type Counts = BTreeMap<&'static str, usize>;

sweep!(
    #[ignore = "slow"]
    the_storage_view_of_random_runs_agrees_with_the_bytes_and_with_real_restores
);
fn the_storage_view_of_random_runs_agrees_with_the_bytes_and_with_real_restores(extent: Extent) {
    let (mut counts, mut wrong) = (Counts::new(), Vec::new());
    for seed in seeds(extent) {
        let (script, timeline) = random_run(seed);
        let result = check(seed, &timeline, &mut counts);
        wrong.extend(
            result
                .err()
                .map(|why| format!("seed {seed}, {why}\n{script}")),
        );
    }
    println!("{counts:?}");
    assert!(
        wrong.is_empty(),
        "{} seeds fail: {}",
        wrong.len(),
        wrong.join("\n")
    );
    for kind in ["record", "value", "file", "snapshot", "backup", "restore"] {
        assert!(counts.contains_key(kind), "{counts:?}");
    }
}

/// An operator's random actions and faults, without those that the engine refuses.
fn random_run(seed: u64) -> (String, Timeline) {
    let mut dice = Dice::new(seed, Subject::Generator);
    let (servers, to) = *dice.pick(&[(1, "1"), (3, "1,2,3"), (3, "1,2,3")]);
    let mut script = format!(
        "zablab 1\nensemble servers={servers} seed={seed} pre-alloc=4K\nuntil leader\nclient a\n\
         a create /a \"v0\"\nuntil quiet\nbackup full from=1 as=b0\nrun 100ms\n"
    );
    let (mut runner, mut backups) = (played(&script).expect("it runs"), vec![0]);
    for n in 1..=14 {
        let at = dice.below(servers) as usize;
        let (server, path) = (at + 1, *dice.pick(&["/a", "/b", "/c"]));
        let mut files = Vec::from_iter(stored(&runner.world().hosts()[at].disk, "").into_keys());
        files.retain(|it| it.contains('.'));
        files.push("log.100000001".to_owned());
        let (file, any) = (dice.pick(&files).clone(), *dice.pick(&backups));
        let write = format!("a create {path} \"c{n}\"\na set {path} \"v{n}\"");
        let restart = format!("run 100ms\nrestart {server}\nrun 500ms");
        let action = match dice.below(20 + seed % 2 * 4) {
            0 | 1 => write,
            2 => format!("a delete {path}\n{write}"),
            3 => format!("{write}\nrun 50ms\nsnapshot {server}\n{write}"),
            4 | 5 => format!(
                "snapshot {server} pace=100ms\nrun {}ms\na set /a \"w{n}\"\n{write}",
                dice.between(50, 350)
            ),
            6 => format!(
                "repeat 4 {{\na set /a \"p{n}-$i\"\nrun 50ms\nsnapshot {server}\nrun 50ms\n}}\n\
                 purge {server}"
            ),
            7 | 8 => format!(
                "{write}\nrun {}us\ncrash {server} power keep={}\n{restart}",
                dice.between(100, 6_000),
                dice.pick(&["none", "all", "torn"])
            ),
            9 => format!("crash {server} process\ndisk {server} tear\n{restart}"),
            10 | 11 => format!(
                "disk {server} flip file={file} offset={} bit={}",
                dice.below(300),
                dice.below(8)
            ),
            12 => format!("disk {server} delete file={file}"),
            13 => format!("crash {server} process\nwipe {server}\n{restart}"),
            14 => format!("backup full from={server} as=b{n} rate=2K\n{write}"),
            15 => format!("{write}\nrun 50ms\nbackup incremental from=1 parent=b{any} as=b{n}"),
            16 => format!(
                "backup {} from={server} as=b{n}",
                dice.pick(&["cold", "hot"])
            ),
            17 => format!("{} b{any}", dice.pick(&["vault delete", "backup verify"])),
            18 => format!("backup stop b{any}\nrun 100ms\nbackup resume b{any}"),
            19 => format!("restore b{any} to={to}\nrun 3s"),
            20 => format!(
                "disk {server} lying\n{write}\nrun 50ms\nbeat lies{n}\ncrash {server} power\n\
                 disk {server} ok\n{restart}"
            ),
            21 => format!(
                "disk {server} full\n{write}\nrun 50ms\nbeat full{n}\ndisk {server} ok\n{restart}"
            ),
            _ => {
                let backup = runner.world().vault().get(&format!("b{any}"));
                let names = backup.map_or_default(|it| it.files.names());
                let file = names.get(n % names.len().max(1)).map_or("none", |it| it);
                let (offset, bit) = (dice.below(200), dice.below(8));
                format!("vault flip b{any} file={file} offset={offset} bit={bit}")
            }
        };
        let pause = dice.pick(&[2, 60, 1_000]);
        let longer = format!("{script}{action}\nrun {pause}ms\nbeat n{n}\n");
        if let Some(accepted) = played(&longer) {
            (script, runner) = (longer, accepted);
            backups.extend(action.contains(" as=").then_some(n));
        }
    }
    (script, runner.timeline().clone())
}

fn check(seed: u64, timeline: &Timeline, counts: &mut Counts) -> Result<(), String> {
    let (hosts, beats) = (timeline.world().hosts(), &timeline.recording().beats);
    let own = hosts[seed as usize % hosts.len()].id;
    let (stage, mut walk) = (stage_from(0, timeline, own), timeline.walk(0));
    for (moves, shown) in (1..).zip(stage.moves()) {
        let steps = stage.scene(moves).steps;
        // Only at a stop or a fault does the picture show one real moment of the run.
        let is_stop = beats.iter().any(|it| it.at_step == steps);
        let has_more = moves < stage.moves().len() && stage.scene(moves + 1).steps == steps;
        if has_more || !is_stop && shown.kind != MoveKind::Fault {
            continue;
        }
        while walk.at() < steps && walk.next(timeline).is_some() {}
        for host in walk.world().hosts() {
            let drawn = Drawn::of(shot_of(&stage, moves, host.id));
            let mut compare = || {
                records_are_true(&drawn, host, counts)?;
                files_are_true(&drawn, host, counts)?;
                backups_are_true(&drawn, walk.world(), counts)?;
                if is_stop && host.id == own {
                    can_be_read(
                        &drawn.shot,
                        BOXES[moves % 3],
                        [Lang::En, Lang::Zh][moves % 2],
                    )?;
                    head_is_true(&drawn, (timeline, walk.world()), counts)?;
                }
                Ok::<_, String>(())
            };
            compare().map_err(|why| format!("{} after {:?}: {why}", host.id, shown.line.en))?;
        }
    }
    Ok(())
}

fn stored(files: &impl ReadFiles, prefix: &str) -> BTreeMap<String, Vec<u8>> {
    let names = files
        .names()
        .into_iter()
        .filter(|it| it.starts_with(prefix));
    let read = names.filter_map(|it| Some((it.to_string(), files.content(&it)?.to_vec())));
    read.collect()
}

fn adler(bytes: &[u8]) -> u64 {
    let (low, high) = bytes.iter().fold((1, 0), |(low, high), byte| {
        let low = (low + u64::from(*byte)) % 65_521;
        (low, (high + low) % 65_521)
    });
    (high << 16) | low
}

/// The big-endian number in these bytes.
fn number(bytes: &[u8]) -> u64 {
    bytes.iter().fold(0, |sum, it| (sum << 8) | u64::from(*it))
}

/// Whether a znode's path is followed by this value, each with its length in front.
fn holds(bytes: &[u8], label: &str) -> bool {
    let with_length = |it: &str| [&(it.len() as u32).to_be_bytes()[..], it.as_bytes()].concat();
    let wanted = Vec::from_iter(label.split(": ").flat_map(with_length));
    bytes.windows(wanted.len()).any(|it| it == wanted)
}

/// The records in some logs. Each is a checksum, a length, the transaction and a `B`.
#[derive(Default)]
struct Logs {
    sound: Vec<(u64, Vec<u8>)>,
    /// The zxids that come before any damage in their file.
    reachable: BTreeSet<u64>,
    damaged: usize,
}

impl Logs {
    fn of(files: &impl ReadFiles) -> Self {
        let mut logs = Self::default();
        for bytes in stored(files, "log.").values() {
            let has_header = bytes.starts_with(b"ZKLG\0\0\0\x02");
            // An increment may have no header, and a disk may have a damaged one.
            let start = if Self::record(bytes).is_some() { 0 } else { 16 };
            let (mut rest, mut is_reachable) =
                (&bytes[start.min(bytes.len())..], has_header || start == 0);
            while rest.iter().any(|it| *it != 0) {
                match Self::record(rest) {
                    Some(body) => {
                        logs.reachable
                            .extend(is_reachable.then(|| number(&body[12..20])));
                        logs.sound.push((number(&body[12..20]), body.to_vec()));
                    }
                    None => (logs.damaged, is_reachable) = (logs.damaged + 1, false),
                }
                let length = rest.get(8..12).map_or(0, number) as usize;
                // A flipped length leads astray, so look for an earlier start of a sound record.
                let mut earlier = 1..rest.len().min(length + 13) * usize::from(!is_reachable);
                let next = earlier.find(|at| Self::record(&rest[*at..]).is_some());
                rest = rest.get(next.unwrap_or(length + 13)..).unwrap_or_default();
            }
        }
        logs
    }

    /// The transaction of the record with which these bytes begin, if that is sound.
    fn record(bytes: &[u8]) -> Option<&[u8]> {
        let length = number(bytes.get(8..12)?) as usize;
        let (end, body) = bytes.get(12..=12 + length)?.split_last()?;
        (length >= 20 && *end == b'B' && adler(body) == number(&bytes[..8])).then_some(body)
    }

    fn has(&self, zxid: u64) -> bool {
        self.sound.iter().any(|it| it.0 == zxid)
    }
}

/// The zxids of a mark, from a label such as `e1·2–5, e3·1`.
fn zxids(mark: &SvgGroup) -> Vec<u64> {
    let range = |text: &str| {
        let (epoch, counters) = text.strip_prefix('e')?.split_once('·')?;
        let (first, last) = counters.split_once('–').unwrap_or((counters, counters));
        let epoch = epoch.parse::<u64>().ok()? << 32;
        Some(epoch + first.parse::<u64>().ok()?..=epoch + last.parse::<u64>().ok()?)
    };
    let ranges = attribute(mark, "data-zxids").split(", ").filter_map(range);
    ranges.flatten().collect()
}

fn records_are_true(drawn: &Drawn, host: &Host, counts: &mut Counts) -> Result<(), String> {
    let (logs, durable) = (Logs::of(&host.disk), Logs::of(&host.disk.durable_view()));
    let (mut on_tape, mut unsound) = (BTreeSet::new(), 0);
    for mark in drawn.marks("entry") {
        let (all, state) = (zxids(mark), attribute(mark, "data-state"));
        let is_true = match (state, &all[..]) {
            ("deleted", _) => continue,
            ("lost", _) => all.iter().all(|it| !logs.reachable.contains(it)),
            ("torn" | "corrupt", _) => logs.damaged > 0,
            // A running server may not have written its newest record yet.
            ("volatile", [.., last]) => {
                !durable.has(*last) && (logs.has(*last) || host.process.is_some())
            }
            // Behind damage, the view cannot tell whether a record that was there is still sound.
            ("unreachable", [.., last]) if !logs.has(*last) => {
                require!(logs.damaged > 0, "{all:x?} is behind no damage");
                on_tape.extend(all);
                continue;
            }
            ("durable" | "unreachable", [.., last]) => logs.has(*last) && durable.has(*last),
            _ => false,
        };
        require!(is_true, "{all:x?} is not {state}");
        if !matches!(state, "lost" | "volatile") {
            unsound += all.iter().filter(|it| !logs.has(**it)).count();
        }
        if let ([zxid], [_, value], "durable") = (&all[..], &texts(mark)[..], state)
            && value.starts_with('/')
        {
            let mut own = logs.sound.iter().filter(|it| it.0 == *zxid);
            require!(own.any(|it| holds(&it.1, value)), "{zxid:x} is not {value}");
            *counts.entry("value").or_default() += 1;
        }
        *counts.entry("record").or_default() += all.len();
        on_tape.extend(all);
    }
    require!(
        unsound <= logs.damaged,
        "{unsound} drawn records are in no log"
    );
    let missing = Vec::from_iter(logs.reachable.difference(&on_tape));
    require!(missing.is_empty(), "{missing:x?} are not drawn");
    Ok(())
}

fn file_of(mark: &SvgGroup) -> &str {
    attribute(mark, "data-id")
        .split('/')
        .nth(1)
        .unwrap_or_default()
}

fn files_are_true(drawn: &Drawn, host: &Host, counts: &mut Counts) -> Result<(), String> {
    let mut files = stored(&host.disk, "");
    // A flipped bit may turn a value into one that is drawn as hex.
    let is_damaged = |it: &SvgGroup| attribute(it, "data-state") == "damaged";
    let has_damage = drawn.marks("snapshot").any(is_damaged);
    for mark in drawn.marks("saved-znode").filter(|_| !has_damage) {
        let (name, label) = (file_of(mark), texts(mark).concat());
        require!(
            files.get(name).is_some_and(|it| holds(it, &label)),
            "{name} lacks {label}"
        );
    }
    for mark in drawn.marks("file").chain(drawn.marks("snapshot")) {
        let (name, state) = (file_of(mark), attribute(mark, "data-state"));
        if matches!(state, "staged" | "deleted") {
            require!(
                state == "staged" || !files.contains_key(name),
                "{name} is not deleted"
            );
            continue;
        }
        let bytes = files.remove(name).ok_or(format!("{name} is not there"))?;
        let Some(hex) = name.trim_end_matches(".tmp").strip_prefix("snapshot.") else {
            *counts.entry("file").or_default() += 1;
            continue;
        };
        // A snapshot ends with the checksum of all before it, and the string "/".
        let (body, seal) = bytes.split_at(bytes.len().saturating_sub(13));
        let is_sealed = seal.ends_with(b"\0\0\0\x01/") && adler(body) == number(&seal[..8]);
        let is_whole = matches!(state, "whole" | "unforced");
        require!(
            state == "writing" || is_sealed == is_whole,
            "{name} is not {state}"
        );
        let first = Zxid(i64::from_str_radix(hex, 16).expect("it is a zxid"));
        let mut ends = attribute(mark, "data-zxids").split('–');
        require!(
            ends.next() == Some(&*first.on_page().to_string()),
            "{name} begins elsewhere"
        );
        // Its last section has the zxid that the tree had when the walk ended.
        if let [_, .., last] = zxids(mark)[..]
            && is_whole
        {
            let mut tail = bytes[bytes.len().saturating_sub(80)..].windows(8);
            require!(
                tail.any(|it| number(it) == last),
                "{name} is not fuzzy up to {last:x}"
            );
        }
        *counts.entry("snapshot").or_default() += 1;
    }
    let has_merged_logs = drawn.said("file/").iter().any(|it| it.ends_with(" files"));
    for name in files.keys() {
        let is_counted = match name.split('.').next() {
            Some("log") => has_merged_logs,
            Some("snapshot") => drawn.has_group(|it| &*it.key == "snapshots/more"),
            _ => true,
        };
        require!(is_counted, "{name} is neither drawn nor counted");
    }
    Ok(())
}

fn backups_are_true(drawn: &Drawn, world: &World, counts: &mut Counts) -> Result<(), String> {
    let mut unseen = world.vault().iter().count();
    for mark in drawn.marks("backup") {
        let (name, state) = (attribute(mark, "data-id"), attribute(mark, "data-state"));
        let Some(backup) = world.vault().get(name) else {
            require!(state == "deleted", "{name} is not in the vault");
            continue;
        };
        let (logs, all) = (Logs::of(&backup.files), BTreeSet::from_iter(zxids(mark)));
        let is_whole = matches!(state, "whole" | "verified");
        require!(
            state != "deleted" && (!is_whole || backup.manifest.is_whole()),
            "{name} is not {state}"
        );
        require!(
            logs.reachable.is_subset(&all),
            "{name} has more than {all:x?}"
        );
        let lacking = all.iter().filter(|it| !logs.has(**it)).count();
        require!(lacking <= logs.damaged, "{name} lacks some of {all:x?}");
        unseen -= 1;
        *counts.entry("backup").or_default() += 1;
    }
    for mark in drawn.marks("backup-snapshot") {
        let name = attribute(mark, "data-id")
            .split('/')
            .next()
            .unwrap_or_default();
        let backup = world.vault().get(name);
        let has_it = backup.is_some_and(|it| it.files.content(file_of(mark)).is_some());
        require!(has_it, "{name} lacks {}", file_of(mark));
    }
    let is_counted = drawn.said("vault/name").concat().contains('+');
    require!(
        unseen == 0 || is_counted,
        "{unseen} backups are neither drawn nor counted"
    );
    Ok(())
}

/// Steps the head back from the end, and forward from the start.
fn head_is_true(
    present: &Drawn,
    (timeline, world): (&Timeline, &World),
    counts: &mut Counts,
) -> Result<(), String> {
    use HeadKey::{Back, EarlierFile, End, Forward, Start};
    let servers = Vec::from_iter(world.hosts().iter().map(|it| it.id));
    if present.head().is_none() || world.refuses_restore(&servers).is_some() {
        return Ok(());
    }
    let mut drawn = Drawn::of(present.shot.clone());
    for key in [End, Back, Back, EarlierFile, Forward, Start] {
        drawn = drawn.after_key(key);
        let at = drawn.head_at();
        let Some(StoragePress::Act(operation)) = drawn.button("storage", "restore") else {
            let reason = [drawn.said("upper/remark"), drawn.said("upper/instead")].concat();
            let is_reason = |it: &&str| it.ends_with('.') && *it != "No server is changed.";
            require!(
                reason.iter().any(is_reason),
                "no restore and no reason at {at}"
            );
            *counts.entry("reason").or_default() += 1;
            continue;
        };
        let Operation::RestoreTo(zxid, source) = operation else {
            return Err(format!("{operation:?} is offered at {at}"));
        };
        require!(
            zxid.on_page().to_string() == at,
            "{operation:?} is offered at {at}"
        );
        let tree = restored(timeline.fork_at(world.steps()), (*zxid, source), &servers)
            .map_err(|why| format!("{operation:?} is offered, but {why}"))?;
        let shown = drawn.shot.trial_tree().ok_or("the head has no tree")?;
        let differs = shown.difference(&tree);
        require!(differs.is_none(), "{operation:?} gives another {differs:?}");
        *counts.entry("restore").or_default() += 1;
    }
    Ok(())
}

/// Carries the restore out, and returns the tree that the first server then finds on its disk.
fn restored(
    mut run: Timeline,
    (zxid, source): (Zxid, &RestoreSource),
    servers: &[ServerId],
) -> Result<DataTree, String> {
    let mut perform = |command| {
        run.perform(command)
            .map(|_| ())
            .map_err(|it| format!("{it:?}"))
    };
    let name = match source {
        RestoreSource::Backup(name) => name.as_str(),
        RestoreSource::Disk(from, snapshot) => {
            perform(Command::Backup {
                kind: BackupKind::Cold,
                from: *from,
                name: "own".to_owned(),
                snapshot: Some(FirstSnapshot::At(*snapshot)),
            })?;
            "own"
        }
    };
    perform(Command::Vault(VaultOrder::Restore(RestoreOrder {
        until: Some(RestorePoint::Zxid(zxid)),
        ..RestoreOrder::whole(name, servers.to_vec())
    })))?;
    let limit = run.len() + 10_000;
    while run.world().restoring().is_some() {
        require!(run.len() < limit && run.step().is_some(), "it does not end");
    }
    let recovery = recover(&run.world().host(servers[0]).disk, &trial_options(None));
    recovery
        .outcome
        .map(|it| it.tree)
        .map_err(|it| format!("{it:?}"))
}
