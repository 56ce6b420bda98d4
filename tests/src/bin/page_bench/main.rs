//! `cargo xtask bench-page`: measures the page's speed and size, and prints each result beside its budget.
//!
//! - `playing`: the cost of a frame during playback, and the cost of a paused page.
//! - `pace`: how long a write, a failover and a lesson's first chapter play.
//! - `acts`: the response time of user actions, such as seeking and editing.
//! - `lecture`: the same in a sandbox, after few and after many writes.
//! - `storage`: the same for the replay head, in dropped logs of three lengths.
//! - `map`: the time until a failure map is complete.
//! - `experiment`: the time until an experiment's first curve, and until its last run.
//! - `engine`: the speed of the same simulation in wasm and as native code.
//! - `visit`: the loading time on a first visit.
//! - `book`: the same for an article and a frame, on a slow line.
//! - `weight` and `parts`: the download size, and the size of the wasm by module.
//! - `peers`: a comparison with other projects' pages.
//! - `counters`: reads Chromium's performance counters for the other modules.
//!
//! Times are the CPU time of the page's main thread, so other processes do not affect them. Only
//! loading, a drop, the pace, the map and experiments are measured in wall-clock time. This is not
//! a test: a slow machine misses budgets, and the output just reports that.

mod acts;
mod book;
mod counters;
mod engine;
mod experiment;
mod figure;
mod lecture;
mod map;
mod pace;
mod parts;
mod peers;
mod playing;
mod storage;
mod visit;
mod weight;

use std::path::PathBuf;
use std::process::ExitCode;

use clap::Parser;
use serde_json::{Value, json};
use zablab_tests::browser::{Browser, Page, Site, View, block_on};

use figure::Figure;
use peers::Peer;
use visit::Visited;

/// A long run of five servers without faults. The performance budgets assume a run of this length.
const LONG: &str = "zablab 1\nensemble servers=5 seed=3\nrun 2600s\n";
/// A typical lesson, as a teacher embeds it in course material.
const EMBEDDED: &str = "?s=leader-dies&ui=embed";

/// Measures the page, and prints its figures beside their budgets.
#[derive(Parser)]
#[command(bin_name = "cargo xtask bench-page")]
#[command(after_help = "With --build, the release page is built first.")]
struct Options {
    /// How long a playing and a paused page are watched
    #[arg(long, value_name = "N", default_value_t = 5)]
    seconds: u64,
    /// A processor N times slower
    #[arg(long, value_name = "N", default_value_t = 1)]
    slow: u32,
    /// A page that is served elsewhere
    #[arg(long)]
    url: Option<String>,
    /// Print the figures as JSON
    #[arg(long)]
    json: bool,
    /// Only an article, a frame and the peers, at 1.6 Mbit/s
    #[arg(long, conflicts_with = "url")]
    book: bool,
    /// Only the storage view of dropped logs
    #[arg(long, conflicts_with_all = ["book", "peer"])]
    storage: bool,
    /// Only the bundled experiments
    #[arg(long, conflicts_with_all = ["book", "peer", "storage"])]
    experiments: bool,
    /// Compare an embedded lesson with the file PAGE in FOLDER, which is usable once CSS matches
    #[arg(long, num_args = 3, value_names = ["FOLDER", "PAGE", "CSS"])]
    peer: Vec<String>,
    /// Only list the bytes by module of a wasm with names; see docs/contributing/development.md
    #[arg(long, value_name = "FILE")]
    parts: Option<PathBuf>,
}

/// A browser and the address of the page.
struct Bench {
    browser: Browser,
    base: String,
    options: Options,
    peers: Vec<Peer>,
}

impl Bench {
    /// The page with this query, which is empty for a visitor who opens the bare address.
    fn visited(&self, query: &str) -> Visited {
        Visited {
            address: format!("{}{query}", self.base),
            shown: ".coming-text, [data-ready=true]",
            usable: "[data-ready=true]".to_owned(),
        }
    }

    /// Opens the page with this query and starts its counters.
    async fn open(&self, query: &str) -> Page {
        let view = View::default();
        let page = self.browser.open(&self.base, query, "", &view).await;
        counters::start(&page).await;
        self.slow_down(&page).await;
        page
    }

    /// Applies the CPU throttling of `--slow`.
    async fn slow_down(&self, page: &Page) {
        let rate = json!({ "rate": self.options.slow });
        page.devtools("Emulation.setCPUThrottlingRate", &rate).await;
    }

    /// Opens the page and runs the script [`LONG`] in it.
    async fn open_long(&self) -> Page {
        let page = self.open("ui=full").await;
        engine::run_in(&page, LONG).await;
        page
    }
}

fn main() -> ExitCode {
    match run(Options::parse()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(why) => {
            eprintln!("error: {why}");
            ExitCode::FAILURE
        }
    }
}

fn run(options: Options) -> Result<(), String> {
    if let Some(file) = &options.parts {
        return parts::print(file);
    }
    let peers = options.peer.as_chunks().0.iter().cloned();
    let peers = peers.map(|[folder, page, usable]| Peer::serve(folder, &page, usable));
    let peers = peers.collect::<Result<_, _>>()?;
    block_on(measure(options, peers));
    Ok(())
}

async fn measure(options: Options, peers: Vec<Peer>) {
    let dist = std::env::var_os("ZABLAB_DIST");
    let base = match &options.url {
        Some(url) => url.clone(),
        None => match &dist {
            Some(dist) => Site::packed(dist.as_ref()).page(),
            None => return eprintln!("error: ZABLAB_DIST names no built page"),
        },
    };
    let json = options.json;
    let bench = Bench {
        browser: Browser::start().await,
        base,
        options,
        peers,
    };
    if !bench.options.book && !bench.peers.is_empty() {
        return peers::compare(&bench).await;
    }
    let mut figures = Vec::new();
    let mut tell = |more: Vec<Figure>| {
        if !json {
            more.iter().for_each(|figure| println!("{}", figure.line()));
        }
        figures.extend(more);
    };
    if !json {
        println!("{}", Figure::heading());
    }
    if let Some(dist) = dist.filter(|_| bench.options.book) {
        tell(book::figures(&bench, dist.as_ref()).await);
    } else if bench.options.storage {
        tell(storage::figures(&bench).await);
    } else if bench.options.experiments {
        tell(experiment::figures(&bench).await);
    } else {
        tell(weight::figures());
        tell(bench.visited("").figures(&bench).await);
        tell(playing::frames(&bench).await);
        tell(pace::figures(&bench).await);
        tell(playing::paused(&bench).await);
        tell(engine::against_native(&bench).await);
        tell(acts::figures(&bench).await);
        tell(lecture::figures(&bench).await);
        tell(storage::figures(&bench).await);
        tell(map::figures(&bench).await);
        tell(experiment::figures(&bench).await);
    }
    let missed = figures.iter().filter(|figure| figure.is_missed()).count();
    if json {
        let all: Vec<Value> = figures.iter().map(Figure::json).collect();
        println!("{}", json!({ "figures": all, "missed": missed }));
    } else {
        println!("\n{} figures, {missed} budgets missed", figures.len());
    }
}
