//! A backup that succeeds restores the tree that a real server loads from the same directory, and that of a healthy server
//! succeeds.

use std::fs;
use std::path::PathBuf;

use serde_json::Value;
use zablab_tests::{Extent, sweep};

use super::RELEASES;
use super::damage::Homes;
use super::matrix::{readable, short};
use crate::datadirs::{recorded, recordings};
use crate::program::{differences, zablab};

/// Backs up a server and restores it into a new directory. The error is the reason that `backup full` gives for failing.
pub fn backed_up_and_restored(homes: &Homes, title: &str) -> Result<PathBuf, String> {
    let path = |name: &str| homes.data().with_file_name(name).display().to_string();
    let (vault, out) = (path("vault"), path("new/server"));
    let taken = zablab(
        "backup",
        &[],
        &["full", "--from", &path("data"), "--to", &vault],
    )?;
    if taken["whole"] != true {
        return Err(taken["why"].as_str().expect("a reason").to_owned());
    }
    let judged = zablab("backup", &[], &["verify", "--vault", &vault]).expect(title);
    assert_eq!(
        judged["backups"][0]["restorable"], true,
        "{title}: {judged}"
    );
    // Data that a digest contradicts is restored only by name.
    let done = zablab(
        "backup",
        &[],
        &["restore", "full-1", "--vault", &vault, "--to", &out],
    )
    .expect(title);
    assert_eq!(done["restored"], true, "{title}: {done}");
    Ok(out.into())
}

#[test]
#[ignore = "slow"]
fn every_recorded_directory_is_backed_up_and_restored() {
    for name in recorded() {
        let homes = Homes::damaged(&name, &[]);
        let out = backed_up_and_restored(&homes, &name).expect(&name);
        // Only these rules read the files of every release and setting.
        let wanted = zablab("recover", &[homes.data()], &["--as", "zablab"]).expect(&name);
        let got = zablab("recover", &[out], &[]).expect(&name);
        assert_eq!(
            differences(&wanted["tree"], &got["tree"]),
            [""; 0],
            "{name}"
        );
        assert_eq!(
            (&wanted["zxid"], &wanted["sessions"]),
            (&got["zxid"], &got["sessions"]),
            "{name}"
        );
    }
}

sweep!(
    #[ignore = "slow"]
    a_backup_of_a_damaged_directory_fails_or_restores_the_real_tree
);
fn a_backup_of_a_damaged_directory_fails_or_restores_the_real_tree(extent: Extent) {
    let text = fs::read_to_string(recordings().join("matrix.json")).expect("a recorded matrix");
    let cases: Vec<Value> = serde_json::from_str(&text).expect("a matrix is JSON");
    let step = extent.pick(7, 1);
    let mut compared = 0;
    for case in cases.iter().step_by(step) {
        let base = case["base"].as_str().expect("a case has a base");
        let title = format!("{} of {base}", case["case"]);
        let homes = Homes::damaged(base, case["damage"].as_array().expect("damage is a list"));
        let out = match backed_up_and_restored(&homes, &title) {
            Ok(out) => out,
            Err(why) => {
                assert!(!why.contains("panicked"), "{title}: {why}");
                continue;
            }
        };
        let options = match case["options"]["extendedTypes"] == false {
            true => &["--no-extended-types"][..],
            false => &[],
        };
        let got = zablab("recover", &[out], options).expect(&title);
        let tree = short(&readable(&got["tree"]));
        let real = RELEASES.map(|release| &case["verdicts"][release]);
        if real.iter().any(|it| it["started"] == true) {
            // Where the releases load different trees, a backup can have only one of them.
            assert!(
                real.iter()
                    .any(|it| it["tree"] == tree && it["zxid"] == got["zxid"]),
                "{title}"
            );
            compared += 1;
        }
    }
    assert!(compared * step > 100, "only {compared} trees were compared");
}
