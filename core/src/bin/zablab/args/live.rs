//! The options of `zablab live`.

use std::path::PathBuf;

use clap::Args;

const EPILOGUE: &str = "\
Each line on standard input is a line of script, such as `crash 3 power`, `cut 1 c1` or `until synced 2`.
Clients are named c1, c2, ... as they connect, and `status` lists them. Ctrl-C ends the run.

This is for learning and testing: it listens on 127.0.0.1 and ::1 only, and its servers keep nothing on disk.";

#[derive(Debug, Args)]
#[command(after_help = EPILOGUE)]
pub struct LiveOptions {
    /// A script, a lesson, or the id of a bundled one, to play first [default: three servers]
    pub script: Option<PathBuf>,
    /// The port of server 1; server N has PORT + N - 1, and 0 takes free ports
    #[arg(long, default_value = "2181")]
    pub port: u16,
    /// The built page [default: the folder `page` beside this program]
    #[arg(long, value_name = "DIR")]
    pub page: Option<PathBuf>,
    /// The port of the page; 0 takes a free one
    #[arg(long, value_name = "PORT", default_value = "0")]
    pub page_port: u16,
    /// Write a run file, which contains the data and credentials that clients send
    #[arg(long, value_name = "FILE")]
    pub save: Option<PathBuf>,
    /// Print nothing but JSON on standard output: the addresses, then one answer for each line
    #[arg(long)]
    pub json: bool,
}
