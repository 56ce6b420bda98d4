//! `cargo xtask bench-page`: measures the page's speed and size, and prints each result beside its budget.
//!
//! - `playing`: the cost of a frame during playback, and the cost of a paused page.
//! - `pace`: how long a write, a failover and a lesson's first chapter play.
//! - `acts`: the response time of user actions, such as seeking and editing.
//! - `lecture`: the same in a sandbox, after few and after many writes.
//! - `map`: the time until a failure map is complete.
//! - `engine`: the speed of the same simulation in wasm and as native code.
//! - `visit`: the loading time on a first visit.
//! - `book`: the same for an article and a frame, on a slow line.
//! - `weight` and `parts`: the download size, and the size of the wasm by module.
//! - `peers`: a comparison with other projects' pages.
//! - `counters`: reads Chromium's performance counters for the other modules.
//!
//! Times are the CPU time of the page's main thread, so other processes do not affect them. Only
//! loading, the pace and the map are measured in wall-clock time. This is not a test: a slow
//! machine misses budgets, and the output just reports that.

mod acts;
mod book;
mod counters;
mod engine;
mod figure;
mod lecture;
mod map;
mod pace;
mod parts;
mod peers;
mod playing;
mod visit;
mod weight;

use std::path::PathBuf;
use std::process::ExitCode;

use serde_json::{Value, json};
use zablab_tests::browser::{Browser, Page, Site, View, block_on};

use figure::Figure;
use peers::Peer;
use visit::Visited;

const USAGE: &str = "\
cargo xtask bench-page [--seconds N] [--slow N] [--url URL] [--json] [--build]
cargo xtask bench-page --peer FOLDER PAGE CSS [--peer …]
cargo xtask bench-page --book [--peer …]
cargo xtask bench-page --parts FILE

  --seconds N  how long a playing and a paused page are watched (5)
  --slow N     a processor N times slower
  --json       figures as JSON
  --book       only an article, a frame and the peers, at 1.6 Mbit/s
  --peer FOLDER PAGE CSS
               an embedded lesson beside the file PAGE in FOLDER, which is usable once the selector CSS matches
  --parts FILE bytes by module of a wasm file with names; see docs/contributing/development.md
";

/// A long run of five servers without faults. The performance budgets assume a run of this length.
const LONG: &str = "zablab 1\nensemble servers=5 seed=3\nrun 2600s\n";
/// A typical lesson, as a teacher embeds it in course material.
const EMBEDDED: &str = "?s=leader-dies&ui=embed";

/// The command-line options.
struct Wish {
    seconds: u64,
    slow: u32,
    url: Option<String>,
    json: bool,
    book: bool,
    peers: Vec<Peer>,
    /// With `--parts`, the wasm file to analyse instead of measuring.
    parts: Option<PathBuf>,
}

/// A browser and the address of the page.
struct Bench {
    browser: Browser,
    base: String,
    wish: Wish,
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
        let rate = json!({ "rate": self.wish.slow });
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
    match parse(std::env::args().skip(1)) {
        Ok(Some(Wish {
            parts: Some(file), ..
        })) => match parts::print(&file) {
            Ok(()) => ExitCode::SUCCESS,
            Err(why) => {
                eprintln!("error: {why}");
                ExitCode::FAILURE
            }
        },
        Ok(Some(wish)) => {
            block_on(measure(wish));
            ExitCode::SUCCESS
        }
        Ok(None) => {
            print!("{USAGE}");
            ExitCode::SUCCESS
        }
        Err(why) => {
            eprintln!("error: {why}\n\n{USAGE}");
            ExitCode::from(2)
        }
    }
}

fn parse(mut args: impl Iterator<Item = String>) -> Result<Option<Wish>, String> {
    let mut wish = Wish {
        seconds: 5,
        slow: 1,
        url: None,
        json: false,
        book: false,
        peers: Vec::new(),
        parts: None,
    };
    while let Some(name) = args.next() {
        let mut value = || args.next().ok_or_else(|| format!("{name} needs a value"));
        match name.as_str() {
            "--help" | "-h" => return Ok(None),
            "--json" => wish.json = true,
            "--book" => wish.book = true,
            "--seconds" => wish.seconds = number(&value()?)?,
            "--slow" => wish.slow = number(&value()?)?,
            "--url" => wish.url = Some(value()?),
            "--peer" => wish.peers.push(Peer::serve(value()?, &value()?, value()?)?),
            "--parts" => wish.parts = Some(value()?.into()),
            other => return Err(format!("there is no option `{other}`")),
        }
    }
    if wish.book && wish.url.is_some() {
        return Err("--book serves the built page itself; leave out --url".to_owned());
    }
    Ok(Some(wish))
}

fn number<T: std::str::FromStr>(text: &str) -> Result<T, String> {
    text.parse().map_err(|_| format!("`{text}` is no number"))
}

async fn measure(wish: Wish) {
    let dist = std::env::var_os("ZABLAB_DIST");
    let base = match &wish.url {
        Some(url) => url.clone(),
        None => match &dist {
            Some(dist) => Site::packed(dist.as_ref()).page(),
            None => return eprintln!("error: ZABLAB_DIST names no built page"),
        },
    };
    let json = wish.json;
    let bench = Bench {
        browser: Browser::start().await,
        base,
        wish,
    };
    if !bench.wish.book && !bench.wish.peers.is_empty() {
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
    if let Some(dist) = dist.filter(|_| bench.wish.book) {
        tell(book::figures(&bench, dist.as_ref()).await);
    } else {
        tell(weight::figures());
        tell(bench.visited("").figures(&bench).await);
        tell(playing::frames(&bench).await);
        tell(pace::figures(&bench).await);
        tell(playing::paused(&bench).await);
        tell(engine::against_native(&bench).await);
        tell(acts::figures(&bench).await);
        tell(lecture::figures(&bench).await);
        tell(map::figures(&bench).await);
    }
    let missed = figures.iter().filter(|figure| figure.is_missed()).count();
    if json {
        let all: Vec<Value> = figures.iter().map(Figure::json).collect();
        println!("{}", json!({ "figures": all, "missed": missed }));
    } else {
        println!("\n{} figures, {missed} budgets missed", figures.len());
    }
}
