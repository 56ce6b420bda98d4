//! Tests of the menus on the stage, by mouse, touch and keyboard. They cover the sandbox, where the user experiments without a
//! lesson, and the full view.

use zablab_core::lab::{Action, Lab};
use zablab_tests::browser::{Page, View, in_browser};
use zablab_tests::{Extent, sweep};

use super::stage::PLAY_TO_REST;
use super::story::without_motion;
use crate::{assert_sound, focused, of, open_at, reload, wait_for_state};

const ENTER: &str = "\u{e007}";
const ESCAPE: &str = "\u{e00c}";
const RIGHT: &str = "\u{e014}";
const DOWN: &str = "\u{e015}";

const MENU: &str = "document.querySelector('[data-kind=menu][data-id=stage]')";

pub(super) async fn wait_for(page: &Page, kind: &str, id: &str) {
    page.wait_until(&format!("{} !== null", of(kind, id))).await;
}

#[test]
fn two_backups_bring_a_deleted_znode_back_in_twelve_presses() {
    in_browser(async |site, browser| {
        let page = open_at(&browser, &site, "s=sandbox-3", "").await;
        assert_eq!(page.root("data-view").await.as_deref(), Some("story"));
        page.take_clock().await;
        page.value("(window.presses = 0, addEventListener('click', () => presses++, true))")
            .await;
        let znodes = "[data-kind=znode][data-id$='/key2']\
                      :is([data-state=present], [data-layout=storage] *)";
        let deeds: [(&str, &[&str], u64); 6] = [
            ("", &[], 0),
            ("S1", &["more", "backup"], 0),
            ("", &[], 3),
            ("vault", &["incremental"], 3),
            ("S1/key2", &["delete"], 0),
            // A restore switches to the storage view, which shows the tree of one server.
            ("vault", &["restore", "restore-jointly-b2"], 1),
        ];
        for (thing, verbs, copies) in deeds {
            match thing {
                "" => page.press("next", "write").await,
                thing => page.open_menu(thing).await,
            }
            for verb in verbs {
                page.press("verb", verb).await;
            }
            page.wait_until("document.documentElement.dataset.playback === 'playing'")
                .await;
            page.value(PLAY_TO_REST).await;
            // Let time pass before the next press, because the page ignores a press that comes right after playback has
            // stopped.
            page.value("(testClock.stall(500), testClock.frame())")
                .await;
            assert_eq!(page.count(znodes).await, copies, "{thing} {verbs:?}");
        }
        assert_eq!(page.value("presses").await, 12);
        assert_eq!(page.count(".stage-box[data-layout=storage]").await, 1);
        let said = page.text("[data-kind=success]").await;
        assert!(
            said.contains("The restore is finished.") && said.contains("/key2 is back."),
            "{said}"
        );
        assert_eq!(page.count(".toast").await, 0);
        page.assert_console_clean().await;
    });
}

#[test]
fn the_stage_is_one_tab_stop_and_keys_cut_the_power_and_undo_it() {
    in_browser(async |site, browser| {
        let view = without_motion(View::sized(720, 450));
        let page = browser.open(&site.page(), "s=sandbox-3", "", &view).await;
        wait_for(&page, "target", "S1").await;
        assert_eq!(page.count(".hands [tabindex='0']").await, 1);
        crate::focus(&page, "target", "S1").await;
        page.keys(RIGHT).await;
        assert_eq!(focused(&page).await, "target S1-S3");
        page.keys(RIGHT).await;
        page.keys(ENTER).await;
        wait_for(&page, "verb", "crash-power").await;
        page.keys(DOWN).await;
        assert_eq!(focused(&page).await, "verb links");
        assert_sound(&page, &site).await;
        page.keys(ESCAPE).await;
        page.wait_until(&format!("{MENU} === null")).await;
        assert_eq!(focused(&page).await, "target S2");
        page.keys(ENTER).await;
        wait_for(&page, "verb", "crash-power").await;
        page.keys("1").await;
        wait_for_state(&page, "S2", "down").await;
        assert_eq!(focused(&page).await, "target S2");
        page.keys("z").await;
        wait_for_state(&page, "S2", "following").await;
    });
}

#[test]
fn on_a_phone_a_menu_stops_time_and_leaves_the_servers_in_sight() {
    in_browser(async |site, browser| {
        let view = View::sized(390, 664).lang("zh-CN").theme("dark");
        let page = browser.open(&site.page(), "s=sandbox-3", "", &view).await;
        let playback =
            |state: &str| format!("document.documentElement.dataset.playback === '{state}'");
        page.press("next", "write").await;
        page.wait_until(&playback("playing")).await;
        page.press("target", "S2").await;
        page.wait_until(&format!("{MENU} !== null && {}", playback("paused")))
            .await;
        let covered = format!(
            "{}.getBoundingClientRect().bottom - {MENU}.getBoundingClientRect().top",
            of("target", "S2")
        );
        let covered = page.value(&covered).await.as_f64().expect("a number");
        assert!(covered < 24.0, "{covered} px of the server are covered");
        assert_sound(&page, &site).await;
        page.press("stage-menu", "close").await;
        page.wait_until(&playback("playing")).await;
    });
}

#[test]
fn the_full_view_shows_the_stage_or_the_table_and_remembers_which() {
    in_browser(async |site, browser| {
        let view = View {
            newcomer: true,
            ..without_motion(View::default())
        };
        let old = browser
            .open(&site.page(), "s=happy-path", "at=beat:sessions", &view)
            .await;
        assert_eq!(old.count("[data-kind=stage]").await, 0);
        let page = browser
            .open(
                &site.page(),
                "s=happy-path&ui=full&picture=stage",
                "",
                &view,
            )
            .await;
        page.open_menu("S1").await;
        assert_sound(&page, &site).await;
        page.press("verb", "crash-power").await;
        wait_for_state(&page, "S1", "down").await;
        page.press("picture", "table").await;
        wait_for(&page, "action", "write").await;
        reload(&page).await;
        wait_for(&page, "action", "write").await;
        wait_for_state(&page, "S1", "down").await;
        assert_eq!(page.count("[data-kind=stage]").await, 0);
    });
}

#[test]
fn one_press_cuts_a_site_off_or_takes_its_power_and_a_second_repairs_it() {
    let script = "zablab 1\nensemble servers=5 sites=east:1,2,3/west:4,5\n\
        until leader within=10s\nuntil quiet within=10s\nbeat ready\n";
    let mut lab = Lab::new(script).expect("it is valid");
    lab.dispatch(Action::NextChapter);
    let link = lab.shared().fragment();
    in_browser(async |site, browser| {
        let (query, view) = ("ui=full&picture=stage", without_motion(View::default()));
        let page = browser.open(&site.page(), query, &link, &view).await;
        wait_for(&page, "site-button", "west/power").await;
        for (button, state, role) in [
            ("west/power", "off", "down"),
            ("west/power", "on", "following"),
            ("west/network", "cut", "looking"),
            ("west/network", "on", "following"),
        ] {
            page.press("site-button", button).await;
            page.wait_until(&format!(
                "{}.dataset.state === '{state}'",
                of("site", "west")
            ))
            .await;
            wait_for_state(&page, "S4", role).await;
        }
        assert_sound(&page, &site).await;
    });
}

sweep!(three_presses_split_five_servers_and_one_repairs_them_in_any_window);
fn three_presses_split_five_servers_and_one_repairs_them_in_any_window(extent: Extent) {
    in_browser(async |site, browser| {
        for (width, height, query) in extent.only(
            &[2],
            [
                (1366, 768, "density=projector"),
                (720, 450, "ui=embed"),
                (358, 450, "ui=embed"),
            ],
        ) {
            let view = without_motion(View::sized(width, height));
            let page = browser
                .open(&site.page(), &format!("s=sandbox-5&{query}"), "", &view)
                .await;
            page.open_menu("S5").await;
            page.press("verb", "links").await;
            wait_for(&page, "verb", "split-4-5").await;
            let is_inside = format!(
                "(it => it.left >= 0 && it.top >= 0 && it.right <= innerWidth && it.bottom <= innerHeight + 1)({MENU}.getBoundingClientRect())"
            );
            assert_eq!(page.value(&is_inside).await, true, "{width}");
            // In the low, wide frame the menu covers a part of the buttons below the stage, which axe reports as too small.
            if width != 720 {
                assert_sound(&page, &site).await;
            }
            crate::focus(&page, "verb", "isolate-S4").await;
            page.wait_until("[...document.querySelectorAll('[data-state=apart]')].map(it => it.dataset.id).join() === 'S4,S5'").await;
            page.press("verb", "split-4-5").await;
            wait_for_state(&page, "S5", "looking").await;
            assert_eq!(page.count("[data-kind=gap]").await, 1);
            assert_sound(&page, &site).await;
            page.press("verb", "heal").await;
            wait_for_state(&page, "S5", "following").await;
            assert_eq!(
                page.count("[data-kind=gap], [data-kind=cut], [data-kind=verb]")
                    .await,
                0
            );
            page.value("sessionStorage.clear()").await;
        }
    });
}

#[test]
fn after_a_mouse_press_the_keys_of_a_clicker_reach_the_page_and_digits_do_not() {
    in_browser(async |site, browser| {
        let view = without_motion(View::default());
        let page = browser
            .open(&site.page(), "s=leader-dies&ui=present", "", &view)
            .await;
        for key in [RIGHT, "\u{e00f}"] {
            let before = crate::step(&page).await;
            page.open_menu("S1").await;
            wait_for(&page, "verb", "crash-power").await;
            page.keys("06").await;
            assert_eq!(page.count("[data-kind=menu]").await, 1);
            assert_eq!(crate::step(&page).await, before);
            page.keys(ESCAPE).await;
            page.wait_until(&format!("{MENU} === null")).await;
            assert_eq!(page.count(".hands :focus").await, 0);
            page.open_menu("S1").await;
            wait_for(&page, "verb", "crash-power").await;
            page.keys(key).await;
            page.wait_until(&format!(
                "{MENU} === null && document.documentElement.dataset.step > {before}"
            ))
            .await;
        }
    });
}

#[test]
fn a_lectures_keys_work_wherever_the_speaker_has_left_the_focus() {
    in_browser(async |site, browser| {
        let view = without_motion(View::default());
        let query = "s=playground-5&ui=present&consoles=on";
        let page = browser.open(&site.page(), query, "", &view).await;
        wait_for(&page, "target", "S4").await;
        crate::focus(&page, "target", "S4").await;
        for next in ["target S4-S5", "target S5"] {
            page.keys(DOWN).await;
            assert_eq!(focused(&page).await, next);
        }
        page.keys("x").await;
        wait_for_state(&page, "S5", "down").await;
        let places = [
            ("target", "S5"),
            ("story", "undo"),
            ("popover", "keys"),
            ("console-line", "a"),
        ];
        let at =
            "document.documentElement.dataset.step + ' ' + document.documentElement.dataset.move";
        for (kind, id) in places {
            crate::focus(&page, kind, id).await;
            for key in [
                "\u{e008}\u{e012}",
                "\u{e008}\u{e014}",
                "\u{e012}",
                " ",
                "\u{e012}",
                "\u{e010}",
            ] {
                let before = page.value(at).await;
                page.keys(key).await;
                page.wait_until(&format!("{at} !== {before}")).await;
                assert_eq!(focused(&page).await, format!("{kind} {id}"), "{key:?}");
                assert_eq!(page.count("[data-kind=menu], [data-kind=box]").await, 0);
                assert_eq!(page.count(".action-dot").await, 1, "{id} {key:?}");
            }
        }
        crate::focus(&page, "target", "S5").await;
        page.keys(ENTER).await;
        wait_for(&page, "menu", "stage").await;
    });
}

#[test]
fn a_pressed_snapshot_lists_its_values_and_the_link_to_the_map_has_a_label() {
    in_browser(async |site, browser| {
        for (width, height) in [(1366, 768), (720, 450), (390, 664)] {
            let view = without_motion(View::sized(width, height));
            let page = browser
                .open(&site.page(), "s=playground-3", "", &view)
                .await;
            page.press("next", "write").await;
            let label = "document.querySelector('.every-moment span')";
            page.wait_until(&format!("{label}?.offsetWidth > 60")).await;
            for (thing, verbs) in [("S3", &["more", "snapshot"][..]), ("S1/key1", &["set"])] {
                page.open_menu(thing).await;
                for verb in verbs {
                    page.press("verb", verb).await;
                }
                page.wait_until(&format!("{MENU} === null")).await;
            }
            page.open_menu("S3/snapshot.100000003").await;
            let held = page.text("[data-kind=menu][data-id=contents]").await;
            assert!(
                held.starts_with("/key1") && held.ends_with("“v1”, now “v2”"),
                "{held}"
            );
            assert_sound(&page, &site).await;
        }
    });
}
