//! A program that uses what the release 313934a9 added for Rust programs. It is never adapted: when
//! it no longer compiles or passes, the promise of compatibility is broken.

use zablab_core::lab::Lab;
use zablab_core::model::Zxid;
use zablab_core::view::moves::RestorePart;

#[test]
fn the_parts_of_a_restore_are_told_apart() {
    let replayed = |part: RestorePart| -> Option<[Zxid; 2]> {
        match part {
            RestorePart::Replays(first, last) => Some([first, last]),
            _ => None,
        }
    };
    let parts = [RestorePart::LoadsSnapshot, RestorePart::WritesSnapshot];
    assert_eq!(parts.map(replayed), [None, None]);
}

#[test]
fn a_new_sandbox_begins_with_its_clients() {
    let lab = Lab::open(Some("playground-5"));
    assert_eq!(lab.first_voters(), 5);
    assert!(lab.script().contains("client b "));
}
