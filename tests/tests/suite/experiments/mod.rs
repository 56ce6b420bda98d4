//! Tests of experiments: their comments, their runs and their measures.

mod comments;
mod measures;
mod sweeps;
mod trace;

use zablab_core::lab::experiment::{Experiment, Sweep};

/// The commands up to the end of a usual set-up.
const SET_UP: &str = "until quiet\nclient a server=1\nuntil quiet\nbeat start\n";

#[track_caller]
fn experiment(script: &str) -> Experiment {
    let read = Experiment::read(script).unwrap_or_else(|error| panic!("{error}\n{script}"));
    read.unwrap_or_else(|| panic!("no experiment:\n{script}"))
}

#[track_caller]
fn swept(script: &str) -> Sweep {
    Sweep::finished(experiment(script))
}
