//! Starts real servers from the result of the guide to real data.

#![cfg(unix)]

use serde_json::json;

use super::run_oracle;
use crate::backup::manual::guide_on_a_scheduled_vault;
use crate::program::program;

#[test]
#[ignore = "starts real servers: cargo xtask test oracle"]
fn members_with_a_log_directory_serve_the_deleted_znode_again() {
    let room = guide_on_a_scheduled_vault();
    let seen = run_oracle(
        "backups/guide.py",
        [program(), &room.join("zk1"), &room.join("restored")],
    );
    let expected = json!({
        "before": [null, null, null],
        "last backup": [0, 0, 0],
        "check with the old log": [1, 1, 1],
        "check": [0, 0, 0],
        "backup before any write": [0, 0, 0],
        "after": ["eu,us", "eu,us", "eu,us"],
        "next backup": [0, 0, 0],
    });
    assert_eq!(seen, Ok(expected));
}
