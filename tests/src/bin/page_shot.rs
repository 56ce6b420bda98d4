//! `cargo xtask shot`: a picture of the page, after some clicks.
//!
//! It also prints the browser's console messages and, with `--axe`, the accessibility violations.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::Duration;

use clap::builder::{StringValueParser, TypedValueParser};
use clap::{Arg, ArgAction, ArgMatches, CommandFactory, FromArgMatches, Parser, value_parser};
use zablab_tests::browser::{Browser, Page, Site, View, block_on};

/// Takes a picture of the page.
#[derive(Parser)]
#[command(bin_name = "cargo xtask shot", args_override_self = true, args = act_args())]
#[command(after_help = "With --build, the release page is built first.")]
struct Options {
    /// Where the picture goes
    #[arg(long, value_name = "FILE.png")]
    out: Option<PathBuf>,
    /// The window
    #[arg(long, value_name = "WxH", default_value = "1440x900", value_parser = size)]
    size: (u32, u32),
    /// Device pixels per CSS pixel
    #[arg(long, value_name = "N", default_value_t = 1)]
    scale: u32,
    /// `light` or `dark`
    #[arg(long)]
    theme: Option<String>,
    /// `en` or `zh-CN`
    #[arg(long)]
    lang: Option<String>,
    /// The address after `?`, such as 's=leader-dies'
    #[arg(long, default_value = "", hide_default_value = true)]
    query: String,
    /// The address after `#`, such as 'at=beat:copies'
    #[arg(long, default_value = "", hide_default_value = true)]
    hash: String,
    /// The system asks for less motion
    #[arg(long)]
    reduced_motion: bool,
    /// The system shows its own few colours only
    #[arg(long)]
    forced_colors: bool,
    /// A page that is served elsewhere, such as `http://127.0.0.1:8080/`
    #[arg(long)]
    url: Option<String>,
    /// Report broken accessibility rules
    #[arg(long)]
    axe: bool,
}

/// One thing done to the page.
#[derive(Clone)]
enum Act {
    Click(String),
    Keys(String),
    Wait(u64),
    Drag(&'static [&'static str], String),
    Until(String),
    Js(String),
    Shot(PathBuf),
}

/// The options that each give an [`Act`].
fn act_args() -> [Arg; 8] {
    let act = |name, value: &'static str, help: &'static str| {
        let arg = Arg::new(name).long(name).value_name(value).help(help);
        let arg = arg.action(ArgAction::Append).allow_hyphen_values(true);
        arg.help_heading("In the order given, once the page is ready")
    };
    let text = |make: fn(String) -> Act| StringValueParser::new().map(make);
    let drag = |paths| Act::Drag(&["dragEnter", "dragOver"], paths);
    let drop = |paths| Act::Drag(&["dragEnter", "dragOver", "drop"], paths);
    let (wait, shot) = (value_parser!(u64).map(Act::Wait), |file: String| {
        Act::Shot(file.into())
    });
    [
        act("click", "CSS", "Click this element").value_parser(text(Act::Click)),
        act("keys", "TEXT", "Type this text").value_parser(text(Act::Keys)),
        act("wait", "MILLISECONDS", "Wait this long").value_parser(wait),
        act("drag", "PATH,PATH", "Drag files and folders over the page").value_parser(text(drag)),
        act("drop", "PATH,PATH", "Drag them, and drop them").value_parser(text(drop)),
        act("until", "JS", "Wait until the expression is true").value_parser(text(Act::Until)),
        act("js", "JS", "Print the value of the expression").value_parser(text(Act::Js)),
        act("shot", "FILE.png", "Take one more picture").value_parser(text(shot)),
    ]
}

/// Clap keeps the values of each option apart, so their positions restore the order.
fn acts(matches: &ArgMatches) -> Vec<&Act> {
    let mut by_position = BTreeMap::new();
    for arg in act_args() {
        let id = arg.get_id().as_str();
        let positions = matches.indices_of(id).unwrap_or_default();
        by_position.extend(positions.zip(matches.get_many::<Act>(id).unwrap_or_default()));
    }
    by_position.into_values().collect()
}

fn size(text: &str) -> Result<(u32, u32), &'static str> {
    let numbers = text.split_once('x');
    let size = numbers.and_then(|(width, height)| width.parse().ok().zip(height.parse().ok()));
    size.ok_or("expected a size like 1440x900")
}

fn main() {
    let matches = Options::command().get_matches();
    let options = Options::from_arg_matches(&matches).unwrap_or_else(|why| why.exit());
    block_on(take(options, &acts(&matches)));
}

async fn take(options: Options, acts: &[&Act]) {
    let url = match &options.url {
        Some(url) => url.clone(),
        None => match Site::from_env() {
            Some(site) => site.page(),
            None => return,
        },
    };
    let view = View {
        scale: options.scale,
        theme: options.theme,
        lang: options.lang,
        reduced_motion: options.reduced_motion,
        forced_colors: options.forced_colors,
        ..View::sized(options.size.0, options.size.1)
    };
    let browser = Browser::start().await;
    let page = browser
        .open(&url, options.query.trim_prefix('?'), &options.hash, &view)
        .await;
    // Wait two frames, so that the last event's changes are drawn.
    let drawn = "new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))";
    page.value(drawn).await;
    for act in acts {
        perform(&page, act).await;
    }
    page.value(drawn).await;
    if let Some(out) = &options.out {
        page.screenshot(out).await;
    }
    report(&page, options.axe).await;
}

async fn perform(page: &Page, act: &Act) {
    match act {
        Act::Click(css) => page.click(css).await,
        Act::Keys(keys) => page.keys(keys).await,
        Act::Drag(kinds, paths) => {
            let paths: Vec<&Path> = paths.split(',').map(Path::new).collect();
            for kind in *kinds {
                page.drag(kind, &paths).await;
            }
        }
        Act::Wait(ms) => tokio::time::sleep(Duration::from_millis(*ms)).await,
        Act::Until(js) => page.wait_until(js).await,
        Act::Js(js) => println!("{js} = {}", page.value(js).await),
        Act::Shot(file) => page.screenshot(file).await,
    }
}

async fn report(page: &Page, axe: bool) {
    for line in page.console().await {
        println!("console: {line}");
    }
    let wider = "document.documentElement.scrollWidth - innerWidth";
    if let Some(pixels) = page
        .value(wider)
        .await
        .as_i64()
        .filter(|pixels| *pixels > 0)
    {
        println!("layout: the page is {pixels} pixels wider than the window");
    }
    if axe {
        for rule in page.axe().await.unwrap_or_default() {
            println!("axe: {rule}");
        }
    }
}
