//! `cargo xtask screenshots`: takes screenshots of selected states of the page in both languages, both themes and three
//! window sizes. It writes them to `target/screenshots/`, with an HTML index that shows them side by side.

use std::fmt::Write;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::Parser;
use zablab_tests::browser::{Browser, Page, Site, View, block_on};

const SIZES: [(u32, u32); 3] = [(1440, 900), (800, 500), (390, 844)];

/// A state of the page to capture: a URL, and the elements to click after opening it. A missing element is skipped, because a
/// narrow page may not have it.
struct Moment {
    name: &'static str,
    query: &'static str,
    hash: &'static str,
    clicks: &'static [&'static str],
    /// A CSS selector that must match before the screenshot is taken, or empty if there is nothing to wait for.
    until: &'static str,
}

const fn at(name: &'static str, query: &'static str, hash: &'static str) -> Moment {
    Moment {
        name,
        query,
        hash,
        clicks: &[],
        until: "",
    }
}

/// A state of the first lesson, `leader-dies`, in the guided story view (`ui=story`).
const fn story(name: &'static str, hash: &'static str, clicks: &'static [&'static str]) -> Moment {
    Moment {
        clicks,
        ..at(name, "s=leader-dies&ui=story", hash)
    }
}

/// A state of the page with the vault (backups) panel opened.
const fn vault(name: &'static str, query: &'static str, hash: &'static str) -> Moment {
    Moment {
        clicks: &[VAULT],
        ..at(name, query, hash)
    }
}

const VAULT: &str = "[data-kind=tab][data-id=vault]";

const MOMENTS: [Moment; 20] = [
    at("story-first", "", ""),
    story("story-question", "at=beat:power-loss", &[]),
    story(
        "story-answered",
        "at=beat:power-loss",
        &[
            "[data-kind=answer][data-id=a]",
            "[data-kind=next][data-id=answer]",
        ],
    ),
    story("story-end", "at=beat:returned", &[]),
    story(
        "story-messages",
        "at=beat:new-leader",
        &[
            "[data-kind=popover][data-id=layout]",
            "[data-kind=layout][data-id=messages]",
        ],
    ),
    at("happy-path", "s=happy-path", "at=beat:in-flight"),
    at("power-loss", "s=leader-power-loss", "at=beat:power-loss"),
    at("late-followers", "s=late-followers", "at=beat:diff"),
    at(
        "minority-partition",
        "s=minority-partition",
        "at=beat:two-sides",
    ),
    at(
        "dirty-snapshot",
        "s=dirty-snapshot-corrected",
        "at=beat:dirty-snapshot",
    ),
    Moment {
        clicks: &["[data-kind=tool][data-id=gallery]"],
        ..at("gallery", "s=happy-path", "")
    },
    Moment {
        clicks: &[
            "[data-kind=server][data-id=S1]",
            "[data-kind=tab][data-id=inspect]",
        ],
        ..at("inspector", "s=leader-power-loss", "at=beat:power-loss")
    },
    Moment {
        clicks: &["[data-kind=tab][data-id=disk]"],
        ..at("disk", "s=leader-power-loss", "at=beat:power-loss")
    },
    Moment {
        clicks: &["[data-kind=action][data-id=crash-power]"],
        ..at("branch", "s=leader-power-loss", "at=beat:writes")
    },
    at(
        "error",
        "s=leader-power-loss&theme=sepia",
        "at=beat:nowhere",
    ),
    vault("vault-restored", "s=restored-one", "at=beat:end"),
    Moment {
        clicks: &[
            VAULT,
            "[data-kind=restore][data-id=b1]",
            "[data-kind=way][data-id=files]",
            "[data-kind=restore-to][data-id=S1]",
            "[data-kind=restore-to][data-id=S3]",
            "[data-kind=wizard][data-id=try]",
        ],
        until: "[data-kind=trial][data-id=\"1\"]",
        ..at("vault-drill", "s=restored-one", "at=beat:told")
    },
    vault("vault-in-flight", "s=two-copy-orders", "at=2.0s"),
    vault("vault-point-in-time", "s=point-in-time", "at=beat:end"),
    vault("vault-copy-orders", "s=two-copy-orders", "at=beat:accepted"),
];

/// Takes pictures of the moments that matter, in both languages, both themes and three sizes.
#[derive(Parser)]
#[command(bin_name = "cargo xtask screenshots")]
#[command(after_help = "With --build, the release page is built first.")]
struct Options {
    /// Only the moments with NAME in their name
    #[arg(
        long,
        value_name = "NAME",
        default_value = "",
        hide_default_value = true
    )]
    only: String,
    /// Where the pictures go
    #[arg(long, value_name = "FOLDER", default_value = "target/screenshots")]
    out: PathBuf,
}

fn main() -> ExitCode {
    match block_on(take(&Options::parse())) {
        Ok(()) => ExitCode::SUCCESS,
        Err(why) => {
            eprintln!("error: {why}");
            ExitCode::FAILURE
        }
    }
}

async fn take(options: &Options) -> Result<(), String> {
    let Some(site) = Site::from_env() else {
        return Ok(());
    };
    let cannot = |error: std::io::Error| format!("{}: {error}", options.out.display());
    fs::create_dir_all(&options.out).map_err(cannot)?;
    let browser = Browser::start().await;
    let mut index = String::from(HEAD);
    for moment in MOMENTS.iter().filter(|m| m.name.contains(&options.only)) {
        // Writing into a string cannot fail.
        let _ = write!(index, "<h2>{}</h2>\n<div>", moment.name);
        for (width, height) in SIZES {
            for lang in ["en", "zh-CN"] {
                for theme in ["light", "dark"] {
                    let view = View::sized(width, height).lang(lang).theme(theme);
                    let name = format!("{}-{width}x{height}-{lang}-{theme}.png", moment.name);
                    shoot(&browser, &site, moment, &view, &options.out.join(&name)).await;
                    println!("{name}");
                    let _ = write!(
                        index,
                        "<a href=\"{name}\"><img src=\"{name}\" alt=\"{name}\" title=\"{name}\" loading=\"lazy\"></a>"
                    );
                }
            }
        }
        index.push_str("</div>\n");
    }
    fs::write(options.out.join("index.html"), index).map_err(cannot)?;
    println!("{}", options.out.join("index.html").display());
    Ok(())
}

/// The start of `index.html`, which shows all screenshots.
const HEAD: &str = "<!DOCTYPE html>
<html lang=\"en\"><meta charset=\"utf-8\"><title>ZabLab: screenshots</title>
<style>
body { font: 14px system-ui; margin: 24px }
div { display: flex; flex-wrap: wrap; gap: 12px; align-items: flex-start }
img { height: 260px; border: 1px solid #ccc }
</style>
";

async fn shoot(browser: &Browser, site: &Site, moment: &Moment, view: &View, file: &Path) {
    let page = browser
        .open(&site.page(), moment.query, moment.hash, view)
        .await;
    for css in moment.clicks {
        let click =
            format!("(e => e ? (e.click(), true) : false)(document.querySelector('{css}'))");
        page.value(&click).await;
        settle(&page).await;
    }
    if !moment.until.is_empty() {
        page.wait_until(&format!(
            "document.querySelector('{}') !== null",
            moment.until
        ))
        .await;
    }
    settle(&page).await;
    page.screenshot(file).await;
}

/// Waits until the latest change is drawn and its fade-in has ended.
async fn settle(page: &Page) {
    page.value(
        "new Promise(done => requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(done, 250))))",
    )
    .await;
}
