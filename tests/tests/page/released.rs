//! Links and saved runs of earlier releases open in today's page. `core/tests/released/` checks their contents.

mod stored;

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Map, Value, json};
use zablab_core::lab::{Action, Lab, Library};
use zablab_tests::browser::{Page, Site, View, in_browser};
use zablab_tests::released::{MAP_SAMPLE, Release};
use zablab_tests::{Extent, sweep};

use super::{assert_sound, branches, chapters, of, open_at, step, wait_for_state};
use crate::full_view::disks::drop_on;
use crate::learning::story::without_motion;

const IDLE: &str = "document.querySelector('[data-kind=progress]') === null";

sweep!(released_links_open_at_a_later_moment_without_complaint);
fn released_links_open_at_a_later_moment_without_complaint(extent: Extent) {
    let releases = Release::since("8cb0ab2d");
    let links: Vec<String> = releases.flat_map(|it| it.lines("links.txt")).collect();
    in_browser(async |site, browser| {
        for link in extent.only(&[0], links) {
            println!("{link}");
            let page = browser.blank(&View::default()).await;
            page.go(&(site.page() + &link)).await;
            page.wait_ready().await;
            page.wait_until(IDLE).await;
            assert!(step(&page).await > 0, "{link}");
            // If the engine was corrected since the release, the run's digest may differ. The page's notice about that is
            // allowed.
            let complaints = "[...document.querySelectorAll('[data-kind=notice][data-id=toast]')]
                .map(it => it.textContent).filter(it => !/another version|另一版规则/.test(it))";
            assert_eq!(page.value(complaints).await, json!([]), "{link}");
            page.assert_console_clean().await;
        }
    });
}

sweep!(released_links_open_the_lesson_unit_or_homework_that_they_carry);
fn released_links_open_the_lesson_unit_or_homework_that_they_carry(extent: Extent) {
    // Several releases have made the very same link, which is opened only once.
    let mut links = BTreeSet::new();
    for release in Release::since("c084987e") {
        for (name, title) in [
            ("lesson", "Two disks of five"),
            ("translated", "The leader dies"),
            ("unit", "Two disks of five"),
            ("homework", "Who leads"),
        ] {
            links.insert((name, title, release.text(&format!("links/{name}.txt"))));
        }
    }
    in_browser(async |site, browser| {
        // The first link is a homework, which also carries its lessons.
        for (name, title, link) in extent.only(&[0], links) {
            let page = browser.blank(&without_motion(View::default())).await;
            page.go(&format!("{}?lang=en{}", site.page(), link.trim()))
                .await;
            page.wait_ready().await;
            if name == "homework" {
                // The last character is WebDriver's code for the Enter key.
                page.keys("Amara Okafor\u{e007}").await;
                page.wait_until(&format!("{} !== null", of("homework", "hand-in")))
                    .await;
            }
            let shown = "document.querySelector('.story-title')?.textContent";
            page.wait_until(&format!("{shown}?.startsWith({title:?})"))
                .await;
            page.assert_console_clean().await;
        }
    });
}

sweep!(released_links_to_maps_select_their_cells);
fn released_links_to_maps_select_their_cells(extent: Extent) {
    let maps = Release::unpack("932e9f6c").text("maps.json");
    let maps: Value = serde_json::from_str(&maps).expect("it is JSON");
    in_browser(async |site, browser| {
        for name in extent.only(&[0], MAP_SAMPLE) {
            let text = |key: &str| maps[name][key].as_str().expect("the map is archived");
            let page = browser.blank(&without_motion(View::default())).await;
            page.go(&(site.page() + text("link"))).await;
            page.wait_ready().await;
            if maps[name]["settings"]["watches"] == true {
                page.wait_until(&format!("{} !== null", of("story", "map")))
                    .await;
                page.press("story", "map").await;
            }
            // Corrected outcomes may merge or split columns, so the native test checks the event.
            let cell = format!(
                "[data-kind=cell][aria-selected=true][data-id^='{},']",
                text("row")
            );
            page.wait_until(&format!("document.querySelector({cell:?}) !== null"))
                .await;
            page.assert_console_clean().await;
        }
    });
}

#[test]
fn a_released_link_shows_the_image_of_its_lesson() {
    let link = Release::unpack("932e9f6c").text("links/image.txt");
    in_browser(async |site, browser| {
        let page = browser.blank(&without_motion(View::default())).await;
        page.go(&(site.page() + link.trim())).await;
        page.wait_ready().await;
        page.wait_until("document.querySelector('.lesson-image')?.naturalWidth === 440")
            .await;
        page.assert_console_clean().await;
    });
}

#[test]
fn released_practice_links_accept_the_same_right_answer() {
    let cases = Release::unpack("c084987e").text("practice.json");
    let cases: Value = serde_json::from_str(&cases).expect("it is JSON");
    in_browser(async |site, browser| {
        for link in ["?practice=sync-2-4711", "?practice=backups-3-7"] {
            let page = browser.blank(&without_motion(View::default())).await;
            page.go(&(site.page() + link)).await;
            page.wait_ready().await;
            page.wait_until("document.querySelector('main.practice #stem') !== null")
                .await;
            let right = cases[link]["right"].as_u64().expect("the case is archived");
            let letter = char::from(b'a' + right as u8);
            page.press("practice-answer", &letter.to_string()).await;
            page.wait_until(&format!("{} !== null", of("verdict", "right")))
                .await;
            page.assert_console_clean().await;
        }
    });
}

#[test]
fn a_released_run_file_opens_with_its_disks() {
    let release = Release::unpack("8cb0ab2d");
    in_browser(async |site, browser| {
        let page = open_at(&browser, &site, "ui=full", "").await;
        drop_on(&page, &[&release.root().join("runs/zablab-run.tar.gz")]).await;
        page.press("tab", "script").await;
        let script = format!("{}.value", of("script", "text"));
        for line in ["load disks/2 server=2", "crash 2 power"] {
            page.wait_until(&format!("{script}.includes('{line}')"))
                .await;
        }
        page.wait_until(IDLE).await;
        assert!(
            page.value(&format!("{} === null", of("notice", "toast")))
                .await
                == true
        );
        page.assert_console_clean().await;
    });
}

#[test]
fn a_released_saved_run_comes_back_after_a_reload() {
    let saved = json!(Release::unpack("8cb0ab2d").text("runs/saved.txt"));
    in_browser(async |site, browser| {
        let page = open_at(&browser, &site, "s=leader-power-loss", "").await;
        // The page saves its own run when it is unloaded, so store the old release's run only after that.
        let store = format!("sessionStorage.setItem('zablab.run?s=leader-power-loss', {saved})");
        page.value(&format!("addEventListener('pagehide', () => {store})"))
            .await;
        page.client().refresh().await.expect("the page reloads");
        page.wait_ready().await;
        page.wait_until(IDLE).await;
        page.press("story", "full").await;
        assert_eq!(branches(&page).await, 2);
        page.assert_console_clean().await;
    });
}

sweep!(one_press_cuts_or_restores_the_power_in_the_sandbox_and_in_free_play);
fn one_press_cuts_or_restores_the_power_in_the_sandbox_and_in_free_play(extent: Extent) {
    in_browser(async |site, browser| {
        for (query, hash, view) in extent.only(
            &[0],
            [
                ("s=sandbox-5&ui=story", "", View::sized(390, 664)),
                ("s=happy-path&ui=story", "at=beat:end", View::default()),
            ],
        ) {
            let view = without_motion(view);
            let page = browser.open(&site.page(), query, hash, &view).await;
            if hash == "at=beat:end" {
                page.press("next", "story").await;
            }
            for state in ["down", "following"] {
                page.press("power", "S1").await;
                wait_for_state(&page, "S1", state).await;
            }
            assert_sound(&page, &site).await;
        }
    });
}

#[test]
fn the_promised_attributes_are_where_the_manual_says() {
    let manual = include_str!("../../../docs/reference/attributes.md");
    let mut wanted: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for row in manual.lines() {
        let cells: Vec<_> = row.split('|').map(|it| it.split('`').nth(1)).collect();
        let (address, selector) = match cells[..] {
            [_, Some(name), _, _] => ("?theme=dark", format!("html[{name}]")),
            [_, Some(kind), id, _, Some(address), _] => {
                let id = id.map(|it| format!("[data-id={it}]")).unwrap_or_default();
                (address, format!("[data-kind={kind}]{id}"))
            }
            _ => continue,
        };
        wanted.entry(address).or_default().push(selector);
    }
    assert!(wanted.values().flatten().count() > 20, "{wanted:?}");
    in_browser(async |site, browser| {
        for (address, selectors) in wanted {
            let page = browser.blank(&without_motion(View::default())).await;
            page.go(&(site.page() + address)).await;
            page.wait_ready().await;
            for selector in selectors {
                page.wait_until(&format!("document.querySelector('{selector}') !== null"))
                    .await;
            }
        }
    });
}

/// The entries of a JSON object in the archive of 0.5.0.
fn entries(file: &str) -> BTreeMap<String, Value> {
    entries_of("80d0e2ea", file)
}

fn entries_of(release: &'static str, file: &str) -> BTreeMap<String, Value> {
    serde_json::from_str(&Release::unpack(release).text(file)).expect("it is JSON")
}

fn text(value: &Value) -> &str {
    value.as_str().expect("the archive has a text here")
}

fn object(value: &Value) -> &Map<String, Value> {
    value.as_object().expect("the archive has an object here")
}

/// Opens a link and keeps local storage. The blank page between makes a new fragment load too.
async fn visit(page: &Page, site: &Site, link: &str) {
    page.go("about:blank").await;
    page.go(&(site.page() + link)).await;
    page.wait_ready().await;
}

async fn shows(page: &Page, css: &str) {
    page.wait_until(&format!("document.querySelector({css:?}) !== null"))
        .await;
}

/// Titles and the numbers of chapters may change, so both are taken from today's lesson.
async fn shows_chapter(page: &Page, id: &str, chapter: &str) {
    let lesson = Library::default().lesson(id).expect("it is bundled");
    let title = json!(lesson.title().en);
    page.wait_until(&format!("document.title.startsWith({title})"))
        .await;
    let at = chapters(lesson.script())
        .iter()
        .position(|it| it == chapter);
    let number = at.expect("the chapter exists") + 1;
    shows(page, &format!("html[data-chapter^='{number}/']")).await;
}

sweep!(released_links_into_the_sandboxes_show_the_same_run);
fn released_links_into_the_sandboxes_show_the_same_run(extent: Extent) {
    let releases = [
        (
            "80d0e2ea",
            &["3/chapter", "3/failover", "5/here", "7/failover"][..],
        ),
        ("313934a9", &["3/restore", "5/failover", "7/here"]),
    ];
    for (release, names) in extent.only(&[0], releases) {
        assert_same_runs(release, extent.pick(&names[names.len() - 1..], names));
    }
}

fn assert_same_runs(release: &'static str, names: &[&str]) {
    let links = entries_of(release, "sandboxes.json");
    in_browser(async |site, browser| {
        let page = browser.blank(&without_motion(View::default())).await;
        for &name in names {
            let then = &links[name];
            let text = |key: &str| then[key].as_str().expect("it is a text");
            visit(&page, &site, text("link")).await;
            for (server, state) in then["servers"].as_object().expect("it is an object") {
                wait_for_state(&page, server, state.as_str().expect("it is a text")).await;
            }
            // Today's engine gives the digest, so that a correction changes both sides alike.
            let mut lab = Lab::new(text("script")).expect("it runs");
            lab.dispatch(Action::Go(text("moment").to_owned()));
            while lab.work(1_000) {}
            let digest = lab.shared().digest;
            shows(&page, &format!("html[data-digest*='{digest:08x}']")).await;
            page.assert_console_clean().await;
        }
    });
}

#[test]
fn a_released_link_to_a_move_opens_at_its_step() {
    let then = &entries_of("93423480", "steps.json")["move/lesson"];
    in_browser(async |site, browser| {
        let page = browser.blank(&without_motion(View::default())).await;
        visit(&page, &site, text(&then["link"])).await;
        shows(&page, &format!("html[data-step='{}']", then["step"])).await;
        page.assert_console_clean().await;
    });
}

sweep!(released_links_into_the_courses_open_the_same_lesson_and_chapter);
fn released_links_into_the_courses_open_the_same_lesson_and_chapter(extent: Extent) {
    let courses = entries("courses.json");
    in_browser(async |site, browser| {
        let page = browser.blank(&without_motion(View::default())).await;
        for links in extent.only(&[0], courses.values()) {
            let mut links = links.as_object().expect("it is an object").iter();
            let (link, id, chapter) = links
                .find_map(|(link, id)| Some((link, id.as_str()?, link.split_once("beat:")?.1)))
                .expect("one link names a chapter");
            visit(&page, &site, link).await;
            shows_chapter(&page, id, chapter).await;
            page.assert_console_clean().await;
        }
    });
}

#[test]
fn released_links_to_articles_scroll_to_their_chapters() {
    let links = entries("read-links.json");
    in_browser(async |site, browser| {
        let page = browser.blank(&without_motion(View::default())).await;
        for (link, anchor) in links {
            visit(&page, &site, &link).await;
            shows(&page, "[data-kind=article]").await;
            page.wait_until(&format!(
                "Math.abs(document.getElementById({anchor}).getBoundingClientRect().top) < 200"
            ))
            .await;
            page.assert_console_clean().await;
        }
    });
}

#[test]
fn a_released_link_to_an_exam_keeps_its_settings() {
    let link = Release::unpack("80d0e2ea").text("links/exam.txt");
    in_browser(async |site, browser| {
        let page = browser.blank(&without_motion(View::default())).await;
        visit(&page, &site, link.trim()).await;
        page.wait_until(&format!(
            "[...new URLSearchParams({:?})].every(([key, value]) =>
                new URL({}.value).searchParams.get(key) === value)",
            link.trim(),
            of("exam", "link")
        ))
        .await;
        page.assert_console_clean().await;
    });
}

#[test]
fn a_released_progress_record_is_continued_and_reviewed() {
    let record = Release::unpack("80d0e2ea").text("progress.txt");
    let chapter = |start: &str, end: &str| {
        let line = record
            .lines()
            .find(|it| it.starts_with(start) && it.ends_with(end));
        line.and_then(|it| it.split(' ').nth(2))
            .expect("it is recorded")
    };
    in_browser(async |site, browser| {
        let page = browser.blank(&without_motion(View::default())).await;
        visit(&page, &site, "").await;
        page.value(&format!(
            "localStorage['zablab.progress'] = {}",
            json!(record)
        ))
        .await;
        visit(&page, &site, "").await;
        page.press("story", "continue").await;
        shows_chapter(&page, "election", chapter("place", "")).await;
        visit(&page, &site, "#lessons").await;
        shows(&page, ".done[data-id=leader-dies]").await;
        shows(&page, ".done[data-id=znodes]").await;
        assert_eq!(page.count(".done[data-id=election]").await, 0);
        page.press("gallery", "review").await;
        shows_chapter(&page, "znodes", chapter("answer", "missed")).await;
        shows(&page, "[data-kind=answer]").await;
        page.assert_console_clean().await;
    });
}

#[test]
fn a_released_sandbox_run_opens_as_a_frame_a_lesson_a_figure_and_an_article() {
    let runs = entries_of("313934a9", "shared-runs.json");
    in_browser(async |site, browser| {
        let page = browser.blank(&without_motion(View::default())).await;
        for (name, shown) in [
            ("frame", "[data-kind=result]"),
            ("lesson", "html[data-chapter='3/3']"),
            ("figure", "[data-theme=dark] .live-figure"),
            ("article", "[data-kind=article] #ch-action-2"),
        ] {
            let then = &runs[name];
            visit(&page, &site, text(&then["link"])).await;
            shows(&page, shown).await;
            for (server, state) in object(&then["servers"]) {
                wait_for_state(&page, server, text(state)).await;
            }
            if let Some(title) = then.get("title") {
                page.wait_until(&format!("document.body.innerText.includes({title})"))
                    .await;
            }
            page.assert_console_clean().await;
        }
    });
}

sweep!(released_links_to_rules_lead_to_them_on_the_sheet_and_beside_the_stage);
fn released_links_to_rules_lead_to_them_on_the_sheet_and_beside_the_stage(extent: Extent) {
    let links = entries_of("313934a9", "rules.json");
    in_browser(async |site, browser| {
        let page = browser.blank(&without_motion(View::default())).await;
        for (place, marked, attribute) in [
            ("sheet", "dialog[open] :focus", "data-place"),
            ("stage", "[aria-current]", "data-id"),
            ("lesson", "[aria-current]", "data-id"),
        ] {
            let links = object(&links[place]).iter();
            for (at, (link, id)) in links.take(extent.pick(2, usize::MAX)).enumerate() {
                // Loading the page for each of the links would take a minute.
                if at == 0 {
                    visit(&page, &site, link).await;
                } else {
                    page.value(&format!("location.hash = {link:?}")).await;
                }
                shows(&page, &format!("{marked}[{attribute}={id}]")).await;
            }
            page.assert_console_clean().await;
        }
    });
}
