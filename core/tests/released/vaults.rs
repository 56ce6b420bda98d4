//! The vaults of all releases can be listed and pruned.

use std::fs;

use serde_json::{Value, json};
use zablab_tests::released::Release;

use crate::printed_json;

#[test]
fn released_vaults_are_listed_and_pruned() {
    for release in Release::all() {
        let run = |line: &str| {
            printed_json(&release, &format!("backup {line} --vault vault --json")).expect(line)
        };
        let chain = run("list")["chains"][0].clone();
        assert_eq!(chain["backups"], json!(["full-1", "inc-2"]));
        assert_eq!(run("prune --keep 1")["kept"][0]["verified"], true);
        let before = run("restore --to before");
        assert_eq!(before["zxid"], chain["last"]["zxid"]);

        // The archive's directory has moved, and this machine's clock may be behind the release's.
        let today = "backup full --from data/s1 --to vault --as today --json";
        printed_json(&release, today).expect(today);
        let path = release.root().join("vault/today/manifest.json");
        let bytes = fs::read(&path).expect("it was taken");
        let mut manifest: Value = serde_json::from_slice(&bytes).expect("it is JSON");
        manifest["source"] = chain["source"].clone();
        manifest["taken_ms"] = json!(4_000_000_000_000_i64);
        fs::write(path, manifest.to_string()).expect("it is a copy");

        assert_eq!(run("prune --keep 1")["removed"], chain["backups"]);
        let after = run("restore --to after");
        for key in ["digest", "epoch"] {
            assert_eq!(after[key], before[key]);
        }
    }
}
