//! The deprecated adapters give the answers that older programs rely on.

#![expect(deprecated)]

use std::sync::Arc;

use zablab_core::base::ServerId;
use zablab_core::base::id::BackupId;
use zablab_core::lab::compare::End;
use zablab_core::model::{Epoch, Zxid};
use zablab_core::scenario::{Options, Progress, Runner, parse};
use zablab_core::view::Text;
use zablab_core::view::ledger::{has_won, in_column, overruled};
use zablab_core::world::{Outcome, VaultEvent};

/// Runs these lines after S3 has committed `/x` as the transaction 1.2.
fn run(lines: &str) -> Runner {
    let start =
        "zablab 1\nensemble servers=3\nuntil quiet\nclient a server=3\na create /x\nuntil quiet\n";
    let program = parse(&format!("{start}{lines}")).expect("the script is correct");
    let mut runner = Runner::new(Arc::new(program), Options::default());
    assert_eq!(runner.finish_with(&mut ()), Progress::Finished);
    assert!(runner.all_held());
    runner
}

#[test]
fn a_copied_backup_is_reported_in_both_forms() {
    let runner = run("crash 1 process\nbackup cold from=1 as=b1\ncrash 2 process\ncopy b1 to=2\n");
    let outcomes = &runner.timeline().last().expect("it has steps").outcomes;
    let [
        Outcome::Vault(event),
        Outcome::Copied {
            backup,
            server,
            files,
            bytes,
        },
    ] = &outcomes[..]
    else {
        panic!("{outcomes:?}");
    };
    // The files are a snapshot, a log and the two epochs.
    assert_eq!((&**backup, *server, *files), ("b1", ServerId(2), 4));
    assert!(matches!(event, VaultEvent::CopiedBack { bytes: size, .. } if size == bytes));
}

#[test]
fn a_write_that_the_next_leader_lacks_is_overruled() {
    let runner = run("partition 3,a 1,2\na create /y\nuntil leader 2\n");
    let (world, monitor) = (runner.timeline().world(), runner.timeline().monitor());
    let by = |counter| overruled(world, monitor, Zxid::new(Epoch(1), counter));
    assert_eq!((by(2), by(3)), (None, Some((Epoch(2), ServerId(2)))));
}

#[test]
fn a_reused_zxid_names_its_first_write_until_all_servers_have_the_second() {
    let reused = "repeat 3 crash $i process\nrepeat 3 wipe $i\nrestart 1\nrestart 2\nrestart 3\nuntil leader 3\nuntil synced 1\n\
        until synced 2\npause 1\nclient b server=3\nb create /y\nuntil reply b OK\nrun 100ms\n";
    let everywhere = format!("{reused}resume 1\nrun 500ms\n");
    for (lines, path, won) in [
        ("", "/x", None),
        (reused, "/x", Some(false)),
        (&everywhere, "/y", Some(true)),
    ] {
        let runner = run(lines);
        let (world, monitor) = (runner.timeline().world(), runner.timeline().monitor());
        let zxid = Zxid::new(Epoch(1), 2);
        let record = in_column(world, monitor, zxid).expect("the zxid was used");
        assert_eq!(record.txn.body.path(), Some(path));
        assert_eq!(has_won(world, monitor, zxid), won);
        assert_eq!(in_column(world, monitor, Zxid::new(Epoch(9), 1)), None);
    }
}

#[test]
fn values_are_built_and_compared_under_their_old_names() {
    assert!(BackupId(0) < BackupId(1));
    let end = |sides: [&str; 2]| End {
        what: Text::same("S1"),
        sides: sides.map(Text::same),
    };
    assert!(end(["up", "up"]).same() && !end(["up", "down"]).same());
}
