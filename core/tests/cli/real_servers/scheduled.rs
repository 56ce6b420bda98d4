//! Runs the scheduled job on three real members. `scheduled.py` has the events under load, and
//! `breaks.py` the lost volumes.

#![cfg(unix)]

use zablab_tests::{Extent, sweep};

use super::run_oracle;
use crate::program::program;

sweep!(
    #[ignore = "starts real servers: cargo xtask test oracle"]
    a_job_that_passes_has_what_a_real_client_wrote
);
fn a_job_that_passes_has_what_a_real_client_wrote(extent: Extent) {
    let (program, rounds) = (program().to_string_lossy(), extent.pick(1, 3));
    for digests in extent.pick(&["false"][..], &["false", "true"]) {
        let seen = run_oracle(
            "backups/scheduled.py",
            [&*program, &rounds.to_string(), digests],
        );
        let seen = seen.unwrap_or_else(|why| panic!("{why}"));
        println!("{seen}");
        assert_eq!(seen["job passed"], 11 * rounds, "{seen}");
        assert_eq!(seen["job failed"], 5 * rounds, "{seen}");
    }
}

#[test]
#[ignore = "starts real servers: cargo xtask test oracle"]
fn a_job_fails_after_a_late_mount_and_on_wiped_volumes() {
    let seen = run_oracle("backups/breaks.py", [&*program().to_string_lossy()]);
    let seen = seen.unwrap_or_else(|why| panic!("{why}"));
    assert_eq!(seen["job passed"], 18, "{seen}");
    assert_eq!(seen["job failed"], 12, "{seen}");
}
