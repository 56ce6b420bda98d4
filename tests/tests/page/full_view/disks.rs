//! Tests of importing real servers' disks into the page: dropping them, checking their recovery, running an ensemble on
//! them, exporting them, and dropping files that are not disks.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Arc;
use std::time::Duration;

use serde_json::json;
use zablab_core::storage::{Content, RecoverOptions, Recovery, recover};
use zablab_core::view::findings;
use zablab_tests::browser::{Page, View, in_browser, temp_folder};
use zablab_tests::{Extent, long_log, sweep};

use crate::{assert_sound, assert_sound_again, digest, leader, of, open_at, reload, step};

pub(crate) fn recorded(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("datadirs")
        .join(name)
}

pub(crate) fn unpack(archive: &Path, into: &Path) {
    fs::create_dir_all(into).expect("it can be made");
    let mut tar = Command::new("tar");
    let done = tar.arg("-xzf").arg(archive).arg("-C").arg(into).status();
    assert!(done.expect("tar can be run").success(), "{archive:?}");
}

/// Recovers a `version-2` directory natively, as the command line would, for comparison with the page.
fn judged(version_2: &Path) -> Recovery {
    let mut files = BTreeMap::new();
    for entry in fs::read_dir(version_2).expect("a directory") {
        let path = entry.expect("an entry").path();
        let bytes = fs::read(&path).expect("it can be read");
        let name = path.file_name().expect("a name").to_string_lossy();
        files.insert(Arc::from(&*name), Content::from(&bytes[..]));
    }
    recover(&files, &RecoverOptions::V3_8_0)
}

fn zxid(recovery: &Recovery) -> String {
    let database = recovery.outcome.as_ref().expect("it starts");
    format!("{:#x}", database.last_zxid.0)
}

/// Drops files and directories of this machine on the page, as a person drags them.
pub(crate) async fn drop_on(page: &Page, paths: &[&Path]) {
    for kind in ["dragEnter", "dragOver", "drop"] {
        page.drag(kind, paths).await;
        if kind == "dragOver" {
            page.wait_until(&format!("{} !== null", of("drop", "veil")))
                .await;
        }
    }
}

/// Waits for the verdicts, and closes the storage view in which the first disk has opened.
pub(crate) async fn wait_judged(page: &Page, disks: usize) {
    let all = format!(
        "document.querySelectorAll('[data-kind=brought][data-state]:not([data-state=\"\"])').length === {disks} \
         && document.querySelector('[data-kind=progress]') === null"
    );
    page.wait_until(&all).await;
    if disks > 0 {
        page.press("sheet-close", "opened-disk").await;
        page.wait_until(&format!("{} === null", of("sheet", "opened-disk")))
            .await;
    }
}

/// Presses the download button `id`, and waits until the file `name` appears in the directory `into`.
async fn download(page: &Page, into: &Path, id: &str, name: &str) -> PathBuf {
    let allow = json!({ "behavior": "allow", "downloadPath": into.display().to_string() });
    page.devtools("Browser.setDownloadBehavior", &allow).await;
    page.press("download", id).await;
    let file = into.join(name);
    for _ in 0..600 {
        if file.exists() {
            return file;
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    panic!("{name} was not downloaded");
}

async fn show_files(page: &Page) {
    page.press("tab", "files").await;
    page.wait_until(&format!("{} !== null", of("panel", "files")))
        .await;
}

sweep!(a_dropped_directory_is_judged_as_the_command_line_judges_it);
fn a_dropped_directory_is_judged_as_the_command_line_judges_it(extent: Extent) {
    in_browser(async |site, browser| {
        let scratch = temp_folder();
        unpack(&recorded("standalone.tar.gz"), scratch.path());
        for (size, lang, theme) in extent.only(
            &[2],
            [
                ((1440, 900), "en", "light"),
                ((800, 500), "zh-CN", "dark"),
                ((390, 844), "en", "dark"),
            ],
        ) {
            let view = View::sized(size.0, size.1).lang(lang).theme(theme);
            let page = browser.open(&site.page(), "ui=full", "", &view).await;
            let before = (step(&page).await, digest(&page).await);
            drop_on(&page, &[&scratch.path().join("trace")]).await;
            wait_judged(&page, 1).await;
            let recovery = judged(&scratch.path().join("trace/version-2"));
            let card = page.text("[data-kind=brought]").await;
            assert!(
                card.contains(&zxid(&recovery)) && card.contains("snapshot.86"),
                "{card}"
            );
            let lines = page.count("[data-kind=brought] ol > li").await;
            assert_eq!(lines as usize, recovery.report.len());
            if lang == "en" {
                for finding in &recovery.report {
                    assert!(
                        card.contains(&findings::finding(finding).en),
                        "{finding:?} in {card}"
                    );
                }
            }
            assert_eq!((step(&page).await, digest(&page).await), before);
            assert_sound(&page, &site).await;
            if size.0 == 390 {
                let low = "[...document.querySelectorAll('.files button, .files select')]\
                           .filter(e => e.getBoundingClientRect().height < 44).length";
                assert_eq!(
                    page.value(low).await,
                    0,
                    "a control is too small for a thumb"
                );
            }
        }
    });
}

#[test]
fn a_dropped_directory_opens_in_the_storage_view_even_if_its_server_cannot_start() {
    const STORAGE: &str = "!!document.querySelector('dialog[open] [data-layout=storage] svg g')";
    in_browser(async |site, browser| {
        let scratch = temp_folder();
        unpack(&recorded("ensemble.tar.gz"), scratch.path());
        // Release 3.8.0 does not start from an empty log.
        fs::write(scratch.path().join("s2/version-2/log.300000100"), []).expect("it is written");
        for (query, name, verdict) in [
            ("s=playground-5&ui=story", "s1", "starts at 0x"),
            ("s=leader-dies&ui=story", "s2", "does not start: "),
        ] {
            let page = open_at(&browser, &site, query, "").await;
            let before = (step(&page).await, digest(&page).await);
            drop_on(&page, &[&scratch.path().join(name)]).await;
            page.wait_until(STORAGE).await;
            assert_eq!(page.text("dialog[open] .shead h2").await, name);
            let said = page.text("[data-kind=disk-verdict]").await;
            assert!(said.starts_with(verdict), "{said}");
            assert_sound(&page, &site).await;

            page.press("opened-disk", "start").await;
            page.wait_until(&format!(
                "{} === null && document.activeElement === {}",
                of("sheet", "opened-disk"),
                of("import", "use")
            ))
            .await;
            page.press("open-disk", "0").await;
            page.wait_until(STORAGE).await;
            assert_eq!((step(&page).await, digest(&page).await), before);
            page.assert_console_clean().await;
        }
    });
}

sweep!(a_directory_with_a_gap_must_not_start_but_can_still_be_simulated);
fn a_directory_with_a_gap_must_not_start_but_can_still_be_simulated(extent: Extent) {
    in_browser(async |site, browser| {
        let scratch = temp_folder();
        unpack(&recorded("gap.tar.gz"), scratch.path());
        for (lang, verdict) in extent.only(&[1], [("en", "must not start"), ("zh-CN", "不应启动")])
        {
            let view = View::sized(1440, 900).lang(lang);
            let page = browser.open(&site.page(), "ui=full", "", &view).await;
            drop_on(&page, &[&scratch.path().join("gap/copy")]).await;
            wait_judged(&page, 1).await;
            let card = page.text("[data-kind=brought][data-state=bad]").await;
            assert!(card.contains(verdict), "{card}");
            assert_sound(&page, &site).await;
            page.press("import", "use").await;
            page.wait_until("document.querySelectorAll('[data-kind=server]').length === 3")
                .await;
        }
    });
}

#[test]
fn three_dropped_disks_run_on_and_one_is_taken_out_again() {
    in_browser(async |site, browser| {
        let scratch = temp_folder();
        unpack(&recorded("ensemble.tar.gz"), scratch.path());
        let servers = ["s1", "s2", "s3"].map(|server| scratch.path().join(server));
        let page = open_at(&browser, &site, "ui=full", "").await;
        drop_on(&page, &[&servers[0], &servers[1], &servers[2]]).await;
        wait_judged(&page, 3).await;
        page.press("import", "use").await;
        page.wait_until("document.querySelectorAll('[data-kind=server]').length === 3")
            .await;
        let leads = "document.querySelector('[data-kind=server][data-state=leading][data-phase=broadcast]') !== null";
        for _ in 0..200 {
            if page.value(leads).await == true {
                break;
            }
            page.press("transport", "next-notable").await;
            page.wait_until("document.querySelector('[data-kind=progress]') === null")
                .await;
        }
        page.wait_until(leads).await;
        assert!(!leader(&page).await.is_empty());
        assert_sound(&page, &site).await;

        let last = servers.iter().map(|dir| judged(&dir.join("version-2")));
        let last = last
            .map(|recovery| recovery.outcome.expect("it starts").last_zxid)
            .max();
        let last = format!("{:#x}", last.expect("three servers").0);
        page.press("server", "S1").await;
        show_files(&page).await;
        let packed = download(&page, scratch.path(), "disk", "server-1-version-2.tar.gz").await;
        unpack(&packed, &scratch.path().join("out"));
        assert_eq!(
            fs::read_to_string(scratch.path().join("out/myid")).expect("it is there"),
            "1\n"
        );
        assert_eq!(zxid(&judged(&scratch.path().join("out/version-2"))), last);

        // A reload restores the run, including its imported disks.
        let shown = (step(&page).await, digest(&page).await);
        let kept = "(async () => { const cache = await caches.open('zablab'); \
                    window.zablabKept = (await cache.keys()).length; })() && window.zablabKept === 1";
        page.wait_until(kept).await;
        reload(&page).await;
        assert_eq!((step(&page).await, digest(&page).await), shown);

        // A link cannot hold the imported disks, but a downloaded run file can.
        page.press("transport", "link").await;
        page.wait_until(&format!("{} !== null", of("notice", "toast")))
            .await;
        page.press("notice", "close").await;
        show_files(&page).await;
        let packed = download(&page, scratch.path(), "run", "zablab-run.tar.gz").await;
        let page = open_at(&browser, &site, "ui=full", "").await;
        drop_on(&page, &[&packed]).await;
        page.wait_until("document.querySelectorAll('[data-kind=server]').length === 3")
            .await;
        page.press("tab", "script").await;
        let script = page.value(&format!("{}.value", of("script", "text"))).await;
        let script = script.as_str().unwrap_or_default();
        assert!(script.contains("load disks/2 server=2 sha256="), "{script}");
        page.assert_console_clean().await;
    });
}

sweep!(what_is_no_disk_is_told_and_the_run_stays);
fn what_is_no_disk_is_told_and_the_run_stays(extent: Extent) {
    in_browser(async |site, browser| {
        let scratch = temp_folder();
        let whole = fs::read(recorded("standalone.tar.gz")).expect("it is there");
        let write = |name: &str, bytes: &[u8]| {
            let path = scratch.path().join(name);
            fs::write(&path, bytes).expect("it can be written");
            path
        };
        let large = scratch.path().join("log.1");
        let file = fs::File::create(&large).expect("it can be made");
        file.set_len((1 << 30) + 1).expect("it is sparse");
        let cases = [
            (write("myid", b"1\n"), "No server files were found"),
            (
                write("cut.tar.gz", &whole[..whole.len() / 2]),
                "cut.tar.gz cannot be unpacked",
            ),
            (
                write("no.tar.gz", b"this is not gzip"),
                "no.tar.gz cannot be unpacked",
            ),
            (write("no.tar", &[b'x'; 2_000]), "no tar header at byte 0"),
            (large, "Too large"),
        ];
        let page = open_at(&browser, &site, "ui=full", "").await;
        let before = (step(&page).await, digest(&page).await);
        for (path, says) in cases {
            drop_on(&page, &[&path]).await;
            page.wait_until(&format!(
                "({} || {{textContent: ''}}).textContent.includes({})",
                of("notice", "toast"),
                json!(says)
            ))
            .await;
            assert_eq!((step(&page).await, digest(&page).await), before);
            assert_eq!(page.count("[data-kind=brought]").await, 0);
            page.press("notice", "close").await;
        }
        assert_sound_again(extent, &page, &site).await;
    });
}

#[test]
#[ignore = "long page test"]
fn sixty_megabytes_come_in_while_the_page_answers() {
    in_browser(async |site, browser| {
        let scratch = temp_folder();
        long_log::write(&scratch.path().join("large"), 59_000, 1_000);
        let recovery = judged(&scratch.path().join("large/version-2"));
        let page = open_at(&browser, &site, "", "at=100").await;
        let watch = "(() => {
            const seen = window.zablabSeen = { gap: 0, progress: new Set() };
            let last = performance.now();
            const look = now => {
                seen.gap = Math.max(seen.gap, now - last);
                last = now;
                const bar = document.querySelector('[data-kind=progress] progress');
                if (bar) seen.progress.add(bar.value);
                requestAnimationFrame(look);
            };
            requestAnimationFrame(look);
            return true;
        })()";
        page.value(watch).await;
        drop_on(&page, &[&scratch.path().join("large")]).await;
        page.wait_until(&format!("{} !== null", of("progress", "work")))
            .await;
        page.keys(",").await;
        page.wait_until("Number(document.documentElement.dataset.step) < 100")
            .await;
        wait_judged(&page, 1).await;
        let seen = page
            .value("({gap: zablabSeen.gap, steps: zablabSeen.progress.size})")
            .await;
        println!(
            "60 MB: longest gap between two frames {} ms, {} places of the bar",
            seen["gap"], seen["steps"]
        );
        assert!(seen["steps"].as_u64() > Some(10), "progress does not move");
        assert!(
            page.text("[data-kind=brought]")
                .await
                .contains(&zxid(&recovery))
        );

        drop_on(&page, &[&scratch.path().join("large")]).await;
        page.press("progress", "stop").await;
        page.wait_until(&format!("{} === null", of("progress", "work")))
            .await;
        assert_eq!(page.count("[data-kind=brought]").await, 1);
        assert_sound(&page, &site).await;
    });
}
