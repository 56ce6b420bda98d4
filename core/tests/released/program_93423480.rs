//! A program that uses what the release 93423480 added for Rust programs. It is never adapted: when
//! it no longer compiles or passes, the promise of compatibility is broken.

use std::sync::Arc;

use zablab_core::lab::action::ReplayAction;
use zablab_core::scenario::{Options, Runner, parse};

#[test]
fn a_replay_names_an_action_by_its_index() {
    let index = |action: ReplayAction| -> Option<usize> {
        match action {
            ReplayAction::GoTo(index) | ReplayAction::Without(index) => Some(index),
            _ => None,
        }
    };
    let actions = [ReplayAction::ToStart, ReplayAction::Without(2)];
    assert_eq!(actions.map(index), [None, Some(2)]);
}

#[test]
fn the_request_before_a_lost_one_arrives() {
    let script = "zablab 1
        ensemble servers=3
        until quiet
        client a server=3
        until quiet
        lose next request path=/second earlier=arrive
        a create /first \"1\"
        a create /second \"2\"
        run 3s
        expect data /first \"1\"
        expect absent /second
    ";
    let program = parse(script).expect("the script is correct");
    let mut runner = Runner::new(Arc::new(program), Options::default());
    runner.finish_with(&mut ());
    assert!(runner.all_held(), "{:?}", runner.checks());
}
