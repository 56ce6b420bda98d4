//! The directories of random runs raise no false alarm, and the verbs agree if a log is removed.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use zablab_core::protocol::{Decision, Profile};
use zablab_core::scenario::generate::{self, Class};
use zablab_core::scenario::parse;
use zablab_core::storage::judge::Judgement;
use zablab_core::storage::{ReadFiles, recover};
use zablab_tests::{Extent, outages, scripts, seeds, sweep};

use super::{MUST_NOT, NOTE, files, imported};
use crate::datadirs::scratch;
use crate::verdicts::{put, run};

type Seen = BTreeSet<&'static str>;

sweep!(
    #[ignore = "slow"]
    no_fault_that_zookeeper_survives_leaves_a_hazard
);
fn no_fault_that_zookeeper_survives_leaves_a_hazard(extent: Extent) {
    for seed in seeds::or_fresh(0..extent.seeds(500)) {
        let (runner, _) = generate::play(seed, Class::A);
        let rules = runner.world().config().recover_options();
        for host in runner.world().hosts() {
            let judgement = Judgement::of(&host.disk, None, &recover(&host.disk, &rules), true);
            assert_eq!(judgement.hazard, None, "seed {seed}, {}", host.id);
        }
    }
}

sweep!(
    #[ignore = "slow"]
    healthy_directories_pass_and_the_verbs_agree_on_a_removed_log
);
fn healthy_directories_pass_and_the_verbs_agree_on_a_removed_log(extent: Extent) {
    let mut seen = Seen::new();
    for seed in seeds::or_fresh(0..extent.seeds(300)) {
        let release = Profile::ALL[seed as usize % Profile::ALL.len()];
        let home = scratch(&format!("hazards-seed-{seed}"));
        if !play(&home, seed, release, &mut seen) {
            continue;
        }
        for dir in ["s1", "s2", "s3"] {
            assert!(!must_not_start(&home, dir, release), "{home:?} {dir}");
        }
        if restore_and_write(&home, seed) {
            seen.insert("restored");
            assert!(!must_not_start(&home, "later", release), "{home:?}");
            run(&home, "backup full --from later --to vault").is(0, &[]);
        }
        remove_each_log(&home, &mut seen);
        fs::remove_dir_all(home).expect("a folder of the test");
    }
    for wanted in [
        "SNAP",
        "TRUNC",
        "purged",
        "new epoch",
        "restored",
        "needed log",
        "spare log",
    ] {
        assert!(seen.contains(wanted), "no {wanted} in {seen:?}");
    }
}

/// Writes the three disks of a random run, unless a defect of the release has harmed the data.
fn play(home: &Path, seed: u64, release: Profile, seen: &mut Seen) -> bool {
    let mut lines = outages::generate(seed, release).lines;
    lines[0].push_str(" commit-log=4");
    // The last three lines stop the servers.
    for line in [
        "restart 1",
        "restart 2",
        "restart 3",
        "run 1s",
        "purge 1",
        "purge 2",
    ] {
        lines.insert(lines.len() - 3, line.to_owned());
    }
    outages::play(&mut lines);
    let mut met = Seen::new();
    let runner = scripts::run(parse(&lines.join("\n")).expect("it ran"), |step, _| {
        for decision in scripts::decisions(step) {
            if let Decision::PlannedSync { plan, .. } = decision {
                met.insert(plan.mode.word());
                met.extend((plan.zxid.epoch().0 > 1).then_some("new epoch"));
            }
        }
    });
    if runner
        .timeline()
        .monitor()
        .verdicts()
        .violations()
        .next()
        .is_some()
    {
        return false;
    }
    seen.append(&mut met);
    for host in runner.world().hosts() {
        seen.extend(
            host.disk
                .content("snapshot.0")
                .is_none()
                .then_some("purged"),
        );
        for name in host.disk.names() {
            let bytes = host.disk.content(&name).expect("it is listed").to_vec();
            put(
                &home.join(format!("s{}/version-2/{name}", host.id.0)),
                bytes,
            );
        }
    }
    true
}

/// The verdict of `recover`, which `boot` and the page must share.
fn must_not_start(home: &Path, dir: &str, release: Profile) -> bool {
    let options = format!("--json --as {}", release.name());
    let checked = run(home, &format!("recover {dir} --check {options}"));
    let booted = run(home, &format!("boot {dir} {dir} {options}"));
    let why = &checked.json()["mustNotStart"];
    assert_eq!(
        *why,
        booted.json()["servers"]["1"]["mustNotStart"],
        "{home:?}"
    );
    let page = imported(&home.join(dir), release);
    let is_refused = page.must_not_start;
    assert_eq!(is_refused, why.is_array(), "{home:?}");
    if let Some(why) = why[0].as_str() {
        assert_eq!(page.text.en, format!("{MUST_NOT}: {why}"));
        assert_eq!((checked.code, booted.code), (1, 1), "{home:?}");
    }
    is_refused
}

/// Restores the first server, and leaves in `later` the directory of a member that has written.
fn restore_and_write(home: &Path, seed: u64) -> bool {
    if run(home, "backup full --from s1 --to vault").code != 0 {
        return false;
    }
    run(home, "backup restore --vault vault --to restored").is(0, &[]);
    let script = format!(
        "ensemble seed={seed} snap-count={} pre-alloc=4K stopped=all\n\
         load restored server=1\nload restored server=2\nstart 1\nstart 2\nuntil leader\n\
         client a server=1\nrepeat 6 a create /l$i \"v\"\nrun 2s\nexpect data /l3 \"v\" on=1",
        4 + seed % 2 * 1_000
    );
    put(&home.join("later.zab"), script);
    run(home, "export later.zab --server 1 --out later").is(0, &[]);
    let [from, to] = ["restored", "later"].map(|dir| home.join(dir).join(NOTE));
    fs::copy(from, to).expect("the restore left a note");
    true
}

fn remove_each_log(home: &Path, seen: &mut Seen) {
    for dir in ["s1", "s2", "s3"] {
        let recovered = || run(home, &format!("recover {dir} --json")).json();
        let (whole, folder) = (recovered(), home.join(dir).join("version-2"));
        for (name, bytes) in files(&folder).iter().filter(|it| it.0.starts_with("log.")) {
            fs::remove_file(folder.join(name)).expect("it is listed");
            let title = format!("{home:?}: {dir} without {name}");
            if must_not_start(home, dir, Profile::V3_8_0) {
                seen.insert("needed log");
                // Taking a backup builds no tree, so a digest is left to its verification.
                let vault = format!("vault-{dir}-{name}");
                let taken = run(home, &format!("backup full --from {dir} --to {vault}"));
                let verified = run(home, &format!("backup verify --vault {vault}"));
                assert!(taken.code == 1 || verified.code == 1, "{title}");
            } else if let rest = recovered()
                && rest["zxid"] == whole["zxid"]
            {
                seen.insert("spare log");
                assert_eq!(rest["digest"], whole["digest"], "{title}");
            }
            put(&folder.join(name), bytes);
        }
    }
}
