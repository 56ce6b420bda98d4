//! Kills a real server in the middle of a write, and compares the result with that cell of the failure map.
//!
//! Both sides play `tests/oracle/mid_write/write.zab`. Between the real servers, a proxy holds the write's messages of one kind
//! until the server is dead. In the map, the same moment is the last event before the first of those messages arrives.

use std::collections::BTreeSet;

use serde_json::json;
use zablab_core::lab::explore::{Explorer, FaultKind, MapRequest, MapView, Outcome};
use zablab_core::scenario::Images;
use zablab_core::view::text::Wording;
use zablab_tests::scripts;

use super::{none, run_oracle, side_by_side};
use crate::datadirs::test_data;

const CLIENTS_FOLLOWER: u8 = 1;
const OTHER_FOLLOWER: u8 = 2;
const LEADER: u8 = 3;

/// The kind of message that is held, and the server that is killed.
type Case = (&'static str, u8);

#[test]
#[ignore = "starts real servers: cargo xtask test oracle"]
fn sample() {
    end_as_in_the_map(&[
        ("request", LEADER),
        ("proposal", LEADER),
        ("ack", OTHER_FOLLOWER),
        ("commit", CLIENTS_FOLLOWER),
    ]);
}

#[test]
#[ignore = "starts real servers: cargo xtask test all oracle"]
fn whole() {
    let cases = ["request", "proposal", "ack", "commit"]
        .map(|held| [LEADER, CLIENTS_FOLLOWER, OTHER_FOLLOWER].map(|killed| (held, killed)));
    end_as_in_the_map(cases.as_flattened());
}

fn end_as_in_the_map(cases: &[Case]) {
    let map = map();
    none(&side_by_side(cases, |&case| {
        let ours = simulated(&map, case);
        match real(case) {
            Ok(theirs) if theirs == ours => Ok(()),
            Ok(theirs) => Err(format!("{case:?}: really {theirs:?}, here {ours:?}")),
            Err(why) => Err(format!("{case:?}: {why}")),
        }
    }));
    let covered: BTreeSet<_> = cases.iter().map(|&case| simulated(&map, case)).collect();
    assert_eq!(
        covered,
        [Outcome::Dropped, Outcome::Kept, Outcome::Confirmed].into()
    );
}

fn map() -> MapView {
    let program = scripts::read(&test_data().join("oracle/mid_write/write.zab"));
    let request = MapRequest {
        fault: FaultKind::Kill,
        ..MapRequest::default()
    };
    let mut explorer = Explorer::new(&program, Images::default(), request);
    explorer.finish();
    let view = explorer.view(&Wording::default());
    view.unwrap_or_else(|| panic!("{:?}", explorer.error()))
}

fn simulated(map: &MapView, (held, killed): Case) -> Outcome {
    let arrival = map
        .columns
        .iter()
        .position(|it| it.events[0].key.starts_with(held));
    let before = arrival.expect("the message has a column") - 1;
    let row = map.rows.iter().find(|it| it.key == format!("s{killed}"));
    let cell = row.expect("the server has a row").cells[before].as_ref();
    cell.expect("the map is complete").outcome
}

fn real((held, killed): Case) -> Result<Outcome, String> {
    let seen = run_oracle("mid_write/kill.py", [held, &killed.to_string()])?;
    let got_ok = seen["reply"]["error"] == 0;
    if !got_ok && seen["reply"] != "unknown" {
        return Err(format!("the write was refused: {seen}"));
    }
    let is_kept = seen["hasWrite"][0] == true;
    if seen["hasWrite"] != json!([is_kept, is_kept, is_kept]) {
        return Err(format!("the servers differ: {seen}"));
    }
    Ok(match (got_ok, is_kept) {
        (false, false) => Outcome::Dropped,
        (false, true) => Outcome::Kept,
        (true, true) => Outcome::Confirmed,
        (true, false) => Outcome::Lost,
    })
}
