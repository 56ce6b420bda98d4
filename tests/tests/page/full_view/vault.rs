//! Tests of the panel for the vault. Its restore wizard first simulates a restore on copies of the run, to show what would be
//! lost, and only then applies it.

use zablab_tests::browser::{Page, View, in_browser};
use zablab_tests::{Extent, sweep};

use crate::{assert_sound, assert_sound_again, choose, of, open_at, run_script, step};

/// A window size for each layout, each with a theme and a language.
const VIEWS: [(u32, u32, &str, &str); 4] = [
    (1440, 900, "dark", "zh-CN"),
    (800, 500, "light", "zh-CN"),
    (390, 844, "dark", "en"),
    (390, 844, "light", "zh-CN"),
];

/// Opens the restore wizard for backup b1, and chooses to restore only S2 while the other servers keep running.
async fn choose_one(page: &Page) {
    page.press("tab", "vault").await;
    page.press("restore", "b1").await;
    page.press("way", "files").await;
    page.press("restore-to", "S1").await;
    page.press("restore-to", "S3").await;
    page.press("way", "all-stop").await;
}

/// Makes the wizard simulate the chosen restore, and waits until it shows the results of `trials` trial runs.
async fn try_it(page: &Page, trials: usize) {
    page.press("wizard", "try").await;
    page.wait_until(&format!(
        "{} !== null",
        of("trial", &(trials - 1).to_string())
    ))
    .await;
}

/// Goes to the position `anchor` in the run, such as `beat:end`, by changing the URL hash.
async fn go(page: &Page, anchor: &str) {
    let before = step(page).await;
    page.value(&format!("void (location.hash = 'at={anchor}')"))
        .await;
    page.wait_until(&format!(
        "document.documentElement.dataset.step !== '{before}'"
    ))
    .await;
}

sweep!(a_learner_loses_a_confirmed_write_sees_which_steps_back_and_does_it_right);
fn a_learner_loses_a_confirmed_write_sees_which_steps_back_and_does_it_right(extent: Extent) {
    in_browser(async |site, browser| {
        let page = open_at(&browser, &site, "s=restored-one", "at=beat:told").await;
        let told = step(&page).await;
        choose_one(&page).await;
        try_it(&page, 2).await;
        assert_eq!(step(&page).await, told, "the run stays where it is");
        // The wizard simulates two cases, because S3 is down. If S1 stays up, the restored S2 catches up from it and nothing
        // is lost. If S1 fails too, no server can serve.
        let state = page
            .value(&format!("{}.dataset.state", of("trial", "0")))
            .await;
        assert_ne!(state, "lost");
        assert_sound_again(extent, &page, &site).await;

        // In the scenario's own run, S2 is restored and then S1 crashes. The Writes panel lists the lost writes.
        go(&page, "beat:end").await;
        page.press("tab", "ledger").await;
        assert_eq!(page.count("[data-kind=write][data-state=lost]").await, 2);

        // Go back to the moment before the restore, and restore all servers together.
        go(&page, "beat:told").await;
        assert_eq!(step(&page).await, told);
        page.press("tab", "vault").await;
        page.press("restore", "b1").await;
        try_it(&page, 1).await;
        let kept = format!("{}.dataset.state", of("trial", "0"));
        assert_eq!(
            page.value(&kept).await,
            "risk",
            "two writes end, as declared"
        );
        assert_sound(&page, &site).await;
        page.press("keep-trial", "0").await;
        go(&page, "1.8s").await;
        assert_eq!(page.count("[data-kind=lamp][data-state=bad]").await, 0);
        page.press("tab", "ledger").await;
        assert_eq!(page.count("[data-kind=write][data-state=lost]").await, 2);
        let red = ".lrow.lost, b.losses, .ch.struck, .server-table em.bad, .cell use";
        assert_eq!(page.count(red).await, 0, "they were given up on purpose");
        assert!(page.count(".ledger .undone").await >= 6);
        page.press("tab", "tree").await;
        assert_sound(&page, &site).await;
    });
}

/// A script with two backups and writes between them.
const TWO_BACKUPS: &str = "zablab 1
ensemble servers=3 seed=7
until leader 3 within=10s
client a server=3 timeout=10s
a create /p \"1\"
until reply a OK within=5s
until quiet within=5s
backup cold from=2 as=b1
a create /q \"2\"
until reply a OK within=5s
until quiet within=5s
backup cold from=3 as=b2
beat end
";

#[test]
fn each_server_may_get_another_backup_and_every_order_of_starting_is_tried() {
    in_browser(async |site, browser| {
        let page = open_at(&browser, &site, "ui=full", "").await;
        run_script(&page, TWO_BACKUPS).await;
        page.press("transport", "first").await;
        go(&page, "beat:end").await;
        page.press("tab", "vault").await;
        page.press("restore", "b1").await;
        page.press("way", "files").await;
        choose(&page, "of-S3", "b2").await;
        assert_eq!(page.count("[data-kind=risk][data-id=mix]").await, 1);
        try_it(&page, 4).await;
        let states =
            "[...document.querySelectorAll('[data-kind=trial]')].map(t => t.dataset.state)";
        // Only S3's backup contains `/q`. That write counts as at risk while S1 and S2 lack it, although S3 can bring it back.
        assert_eq!(
            page.value(states).await,
            serde_json::json!(["risk", "risk", "risk", "lost"])
        );
        assert_sound(&page, &site).await;
    });
}

#[test]
fn a_copy_is_seen_under_way_and_its_worth_when_it_was_tried() {
    in_browser(async |site, browser| {
        let page = open_at(
            &browser,
            &site,
            "s=two-copy-orders",
            "at=beat:log-is-copied",
        )
        .await;
        page.press("tab", "vault").await;
        let wrong = ".vit[data-id=wrong]";
        page.wait_until(&format!("document.querySelector('{wrong}') !== null"))
            .await;
        assert_eq!(
            page.count(&format!("{wrong}[data-state=taking] progress"))
                .await,
            1
        );
        go(&page, "beat:refused").await;
        assert_eq!(
            page.count(&format!("{wrong} [data-kind=verdict][data-id=no]"))
                .await,
            1
        );
        go(&page, "beat:accepted").await;
        assert_eq!(
            page.count(".vit[data-id=right] [data-kind=verdict][data-id=ok]")
                .await,
            1
        );
        assert_sound(&page, &site).await;

        // Starting a backup from the panel adds its command to the script.
        page.press("popover", "back-up").await;
        page.press("deed", "full-S1").await;
        assert!(
            crate::script(&page)
                .await
                .contains("backup full from=1 as=b1")
        );
    });
}

sweep!(the_wizard_fits_every_window);
fn the_wizard_fits_every_window(extent: Extent) {
    in_browser(async |site, browser| {
        for (width, height, theme, lang) in extent.only(&[1], VIEWS) {
            let view = View::sized(width, height).theme(theme).lang(lang);
            let page = browser
                .switch(&site.page(), "s=restored-one", "at=beat:told", &view)
                .await;
            choose_one(&page).await;
            try_it(&page, 2).await;
            // In a short window, the trial's result is scrolled into view, and nothing else moves.
            let seen = format!(
                "(r => r.top >= 0 && r.top < innerHeight - 40)({}.getBoundingClientRect())",
                of("trial", "0")
            );
            assert_eq!(page.value(&seen).await, true, "{width}x{height}");
            let moved = "[document.documentElement, document.body, document.querySelector('.app')].map(e => e.scrollTop)";
            assert_eq!(page.value(moved).await, serde_json::json!([0, 0, 0]));
            assert_sound(&page, &site).await;
        }
    });
}
