//! Compares this page with other projects' pages, using the same server, browser and measurements.

use std::path::Path;

use serde_json::{Value, json};
use zablab_tests::browser::{Browser, Site, View};

use super::figure::Figure;
use super::visit::Visited;
use super::{Bench, EMBEDDED, counters, playing};

/// Another project's page.
pub(crate) struct Peer {
    pub(crate) folder: String,
    pub(crate) page: Visited,
}

impl Peer {
    /// Serves a folder. `page` counts as usable once the selector `usable` matches.
    pub(crate) fn serve(folder: String, page: &str, usable: String) -> Result<Self, String> {
        if !Path::new(&folder).join(page).is_file() {
            return Err(format!(
                "there is no page `{page}` in the folder `{folder}`"
            ));
        }
        let address = Site::packed(folder.as_ref()).page() + page;
        Ok(Self {
            folder,
            page: Visited {
                address,
                shown: "body",
                usable,
            },
        })
    }
}

/// Measures each page, and prints the results side by side. The first visit to our page opens an embedded lesson. For the
/// cost of a frame, our page plays a run of five servers, and each other page runs its default animation.
pub(crate) async fn compare(bench: &Bench) {
    let frame = |[ms, _]: [f64; 2]| Figure::new("main thread for each frame", ms, "ms");
    let mut columns = vec![("ZabLab", bench.visited(EMBEDDED).figures(bench).await)];
    for Peer { folder, page } in &bench.peers {
        let mut figures = page.figures(bench).await;
        let browser = Browser::start().await;
        let window = browser.blank(&View::default()).await;
        page.open(bench, &window).await;
        counters::start(&window).await;
        figures.push(frame(playing::for_each_frame(bench, &window).await));
        columns.push((folder, figures));
    }
    let ours = playing::played(bench, &bench.open_long().await).await;
    columns[0].1.push(frame(ours));

    if bench.options.json {
        let pages = columns.iter().map(|(name, figures)| {
            json!({ "page": name, "figures": figures.iter().map(Figure::json).collect::<Value>() })
        });
        return println!("{}", pages.collect::<Value>());
    }
    let names = columns.iter().map(|(name, _)| format!(" {name:>24}"));
    println!("{:<36}{}", "", names.collect::<String>());
    for (at, figure) in columns[0].1.iter().enumerate() {
        let values = columns
            .iter()
            .map(|(_, all)| format!(" {:>24}", all[at].amount()));
        println!("{:<36}{}", figure.name, values.collect::<String>());
    }
}
