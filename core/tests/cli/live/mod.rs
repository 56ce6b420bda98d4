//! `zablab live` as its sockets, pipes and signals show it, without a client library.

mod cell_file;
mod client;
mod connections;
mod explored;
mod faults;
mod page;
mod process;

use std::fs;
use std::thread::sleep;
use std::time::{Duration, Instant};

use zablab_tests::live::Live;

use crate::datadirs::scratch;
use crate::program::program;

const PATIENCE: Duration = Duration::from_secs(90);

fn start() -> Live {
    Live::start(program(), &[])
}

fn start_with(script: &str) -> Live {
    Live::start(program(), &[&file_with(&format!("zablab 1\n{script}\n"))])
}

fn file_with(text: &str) -> String {
    let path = scratch("live").join("file");
    fs::write(&path, text).expect("the folder is writable");
    path.display().to_string()
}

fn wait_until(what: &str, mut is_so: impl FnMut() -> bool) {
    let deadline = Instant::now() + PATIENCE;
    while !is_so() {
        assert!(Instant::now() < deadline, "waited in vain until {what}");
        sleep(Duration::from_millis(50));
    }
}
