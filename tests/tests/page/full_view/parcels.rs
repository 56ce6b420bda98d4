//! Tests of how backups are shown: the data in transit between the disks and the vault, each backup's position on the time
//! slider, and the risks that the page lists before a restore.

use serde_json::json;
use zablab_tests::browser::{Page, View, in_browser};
use zablab_tests::{Extent, sweep};

use crate::{assert_sound, assert_sound_again, open_at};

/// A JavaScript function that returns the centre of an element on screen.
const MIDDLE: &str = "(e => { const r = e.getBoundingClientRect(); return [(r.left + r.right) / 2, (r.top + r.bottom) / 2]; })";
/// JavaScript for the drawing of a parcel, which stands for backup data in transit.
const PARCEL: &str = "document.querySelector('[data-kind=parcel] .g')";

/// Where an edge of an element is: its `left`, `right`, `top` or `bottom`.
async fn edge(page: &Page, css: &str, side: &str) -> f64 {
    let edge = format!("document.querySelector('{css}').getBoundingClientRect().{side}");
    let value = page.value(&edge).await;
    value.as_f64().unwrap_or_else(|| panic!("{edge}: {value}"))
}

sweep!(a_piece_of_a_backup_is_drawn_at_the_disk_that_it_comes_from);
fn a_piece_of_a_backup_is_drawn_at_the_disk_that_it_comes_from(extent: Extent) {
    in_browser(async |site, browser| {
        let page = open_at(
            &browser,
            &site,
            "s=two-copy-orders",
            "at=beat:log-is-copied",
        )
        .await;
        assert_eq!(
            page.count("[data-kind=parcel][data-state=to-vault]").await,
            1
        );
        assert_eq!(page.text("[data-kind=parcel] .g").await, "+968 B");
        let said = page
            .value("document.querySelector('[data-kind=parcel]').getAttribute('aria-label')")
            .await;
        assert_eq!(said, "968 B of log.100000001 from S1 to wrong");
        let on_disk = format!(
            "document.querySelector('.disk.r0').contains(document.elementFromPoint(...{MIDDLE}({PARCEL})))"
        );
        assert_eq!(page.value(&on_disk).await, true);
        assert_eq!(page.count("[style]").await, 0);
        assert_sound_again(extent, &page, &site).await;
    });
}

#[test]
#[ignore = "long page test"]
fn files_of_a_restore_go_back_and_a_shipped_log_waits() {
    in_browser(async |site, browser| {
        let page = open_at(&browser, &site, "s=safe-restore", "at=beat:backed-up").await;
        assert_eq!(page.count("[data-kind=parcel][data-state=waits]").await, 1);
        assert_eq!(
            page.text("[data-kind=parcel][data-state=waits] .g").await,
            "1.00 s"
        );
        let page = open_at(&browser, &site, "s=safe-restore", "at=beat:declared").await;
        assert_eq!(
            page.count("[data-kind=parcel][data-state=from-vault]")
                .await,
            1
        );
        assert_sound(&page, &site).await;
    });
}

#[test]
fn a_stream_goes_to_its_server_and_not_to_a_disk() {
    in_browser(async |site, browser| {
        let page = open_at(
            &browser,
            &site,
            "s=admin-restore-shipped",
            "at=beat:in-memory",
        )
        .await;
        let parcel = "[data-kind=parcel][data-state=to-memory] .g";
        assert!(edge(&page, parcel, "left").await < edge(&page, ".lcell", "left").await);
        assert!(edge(&page, parcel, "top").await < edge(&page, ".disk.r0", "bottom").await);
        assert_sound(&page, &site).await;
    });
}

sweep!(the_parcel_is_in_sight_at_every_size);
fn the_parcel_is_in_sight_at_every_size(extent: Extent) {
    in_browser(async |site, browser| {
        for (width, height) in extent.only(&[2], [(1440, 900), (800, 500), (390, 844)]) {
            let view = View::sized(width, height).lang("zh-CN");
            let page = browser
                .switch(
                    &site.page(),
                    "s=two-copy-orders",
                    "at=beat:log-is-copied",
                    &view,
                )
                .await;
            assert_eq!(page.text("[data-kind=parcel] .g").await, "+968 B");
            let within = format!(
                "(([x, y]) => x > 0 && x < innerWidth && y > 0 && y < innerHeight)({MIDDLE}({PARCEL}))"
            );
            assert_eq!(page.value(&within).await, true, "{width}x{height}");
            assert_eq!(page.count("[data-kind=parcel][data-way]").await, 0);
            assert_sound(&page, &site).await;
        }
    });
}

#[test]
fn backups_stand_on_the_ruler_of_time() {
    in_browser(async |site, browser| {
        let page = open_at(&browser, &site, "s=two-copy-orders", "at=beat:refused").await;
        // The slider shows a bracket for each of the two backups, and the second one's label gives its last zxid.
        assert_eq!(page.count(".slider line.cov:not(.far)").await, 2);
        assert_eq!(page.count(".slider .covgap").await, 1);
        let labels = "[...document.querySelectorAll('.slider text.covl:not(.gapl)')].map(e => e.textContent)";
        let labels = page.value(labels).await;
        assert!(
            labels
                .as_array()
                .is_some_and(|all| all.contains(&json!("right e1·5"))),
            "{labels}"
        );
        assert_eq!(
            page.count(".slider svg[aria-hidden=true] .cov").await,
            page.count(".cov").await
        );
        let gap = page.value("document.querySelector('.covgap').getBoundingClientRect().right - document.querySelector('.thumb').getBoundingClientRect().left").await;
        assert!(
            gap.as_f64().is_some_and(|px| (0.0..20.0).contains(&px)),
            "up to the moment shown: {gap}"
        );
        assert_sound(&page, &site).await;
        let page = open_at(&browser, &site, "s=happy-path&ui=full", "").await;
        assert_eq!(page.count(".slider .cov, .slider .covgap").await, 0);
    });
}

#[test]
#[ignore = "long page test"]
fn what_a_restore_puts_at_risk_is_said_before_it_is_tried() {
    in_browser(async |site, browser| {
        let kinds = "[...document.querySelectorAll('[data-kind=risk]')].map(e => e.dataset.id)";
        let said =
            "[...document.querySelectorAll('[data-kind=risk]')].map(e => e.textContent).join(' ')";
        let page = open_at(&browser, &site, "s=restored-one", "at=beat:told").await;
        page.press("tab", "vault").await;
        page.press("restore", "b1").await;
        assert_eq!(page.value(kinds).await, json!(["declared", "ahead"]));
        page.press("way", "files").await;
        assert_eq!(page.value(kinds).await, json!(["majority", "ahead"]));
        page.press("restore-to", "S1").await;
        assert_eq!(page.value(kinds).await, json!(["majority", "mix", "ahead"]));
        page.press("restore-to", "S3").await;
        assert_eq!(page.value(kinds).await, json!(["minority", "mix", "ahead"]));
        let words = page.value(said).await;
        let words = words.as_str().unwrap_or_default();
        for fact in [
            "S2 will go back to e1·3",
            "2 writes with OK for a",
            "Only S1",
            "a has seen e2·2",
        ] {
            assert!(words.contains(fact), "{fact}: {words}");
        }
        assert_sound(&page, &site).await;

        // All disks are lost, and the backup is put on one new server.
        let page = open_at(&browser, &site, "s=restored-elsewhere", "at=beat:disaster").await;
        page.press("tab", "vault").await;
        page.press("restore", "b1").await;
        page.press("way", "files").await;
        page.press("restore-to", "S2").await;
        page.press("restore-to", "S3").await;
        let words = page.value(said).await;
        assert!(
            words
                .as_str()
                .is_some_and(|all| all.contains("S2 and S3 are empty")),
            "{words}"
        );
        assert_sound(&page, &site).await;
    });
}
