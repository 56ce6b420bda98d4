//! Tests snapshots that a script slows down.

use super::vault::finished;

const START: &str = "until quiet\nclient a server=1 timeout=1s\n\
                     a create /foo \"f1\"\na create /goo \"g1\"\nuntil quiet\n";

/// The example is that of section 4.3 in Hunt et al., "ZooKeeper: Wait-free coordination".
#[test]
fn the_fuzzy_snapshot_of_the_paper_is_repaired_by_the_replay() {
    let runner = finished(&format!(
        r#"{START}snapshot 1 pace=1s order=z-a
until snapshot 1 has /goo
expect not snapshot 1 has /foo
a set /foo "f2"
a set /goo "g2"
a set /foo "f3"
until quiet
expect snapshot 1 has /foo "f3"
expect snapshot 1 has /goo "g1"
expect session a connected
crash 1 process
restart 1
until synced 1
expect data /foo "f3" on=1
expect data /goo "g2" on=1
"#
    ));
    assert!(runner.passed());
}

#[test]
fn a_slow_snapshot_copies_one_znode_at_a_time_from_a_to_z() {
    finished(&format!(
        "{START}snapshot 1 pace=1s\nuntil snapshot 1 has /foo\nrun 900ms\n\
         expect not snapshot 1 has /goo\nrun 200ms\nexpect snapshot 1 has /goo\nexpect not quiet"
    ));
}
