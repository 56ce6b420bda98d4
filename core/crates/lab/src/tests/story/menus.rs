//! Tests of the menus of servers, clients and other objects on the stage, and of what their entries do.

use super::*;
use zablab_view::inspect::{MenuIcon, MenuItem, MenuPage, Offer};
use zablab_view::stage::Pressable;
use zablab_view::{Lang, Target};

fn sandbox() -> Lab {
    Lab::open_story(Some("sandbox-3"))
}

/// The enabled entries on all pages of a target's menu.
pub(super) fn offers(lab: &mut Lab, target: &Target) -> Vec<Offer> {
    let menu = lab.menu_page(target).expect("a menu");
    let all = menu.items.iter().flat_map(MenuItem::offers);
    all.filter(|it| it.refusal.is_none()).cloned().collect()
}

pub(super) fn pressables(lab: &Lab) -> Vec<Pressable> {
    let shot = lab.shot().expect("a stage");
    shot.animation(1_220, 600, Lang::En).pressables()
}

fn target(lab: &Lab, id: &str) -> Target {
    let all = pressables(lab);
    let found = all.iter().find(|it| it.id == id);
    let found = found.unwrap_or_else(|| panic!("no {id} in {all:#?}"));
    found.target.clone()
}

fn ids(menu: &MenuPage) -> Vec<&str> {
    menu.items.iter().map(MenuItem::id).collect()
}

/// Follows a path of entry ids through a target's menu and its submenus, and performs the last entry.
pub(super) fn choose(lab: &mut Lab, target: &Target, lines: &[&str]) {
    let mut menu = lab.menu_page(target).expect("a menu");
    for id in lines {
        let item = menu.items.iter().find(|it| it.id() == *id).cloned();
        match item.unwrap_or_else(|| panic!("no {id} in {:?}", ids(&menu))) {
            MenuItem::Page(page) => menu = page,
            MenuItem::Offer(offer) => {
                assert_eq!(offer.refusal, None, "{id}");
                let (operation, watch) = (offer.operation, true);
                return lab.dispatch(Action::Act { operation, watch });
            }
        }
    }
    panic!("{lines:?} does nothing");
}

/// Lets the playback finish. Returns the narration texts that were shown, and the playback time in seconds.
fn watch(lab: &mut Lab) -> (Vec<String>, u32) {
    assert!(lab.is_playing(), "{:?}", lab.notice());
    let (mut lines, mut tenths) = (Vec::new(), 0);
    while lab.is_playing() {
        lines.push(lab.story_view().text.en);
        lab.advance(100_000);
        tenths += 1;
    }
    lines.dedup();
    (lines, tenths / 10)
}

fn press(lab: &mut Lab, id: &str, lines: &[&str]) {
    choose(lab, &target(lab, id), lines);
    watch(lab);
}

fn write(lab: &mut Lab) -> u32 {
    lab.dispatch(Action::SendWrite { watch: true });
    watch(lab).1
}

fn back_up(lab: &mut Lab, how: &str) {
    choose(lab, &Target::Vault, &[how]);
    watch(lab);
}

fn serving(lab: &Lab) -> usize {
    let frame = lab.frame();
    let serves = Some(zablab_view::frame::Phase::Broadcast);
    frame.servers.iter().filter(|it| it.phase == serves).count()
}

#[test]
fn a_vote_in_flight_is_lost_or_delayed_from_the_menu_of_its_receiver() {
    use crate::base::unit::Direction::Forward;
    let receiver = Target::Server(ServerId(1));
    for (verb, line) in [("what-if-lost", "lose"), ("what-if-late-200", "late")] {
        let mut lab = Lab::open_story(Some("sandbox-5"));
        assert!(!ids(&lab.menu_page(&receiver).expect("a menu")).contains(&"votes"));
        choose(&mut lab, &Target::Server(ServerId(5)), &["crash-power"]);
        let vote = (0..20).find_map(|_| {
            let (direction, watch) = (Forward, false);
            lab.dispatch(Action::Move { direction, watch });
            lab.shot()?.scene().votes_to(ServerId(1)).pop()
        });
        let vote = vote.expect("a vote in flight");
        let own = Target::Message(vote);
        assert!(pressables(&lab).iter().all(|it| it.target != own));
        let title = lab.menu_page(&own).expect("a menu").title.en;
        assert!(title.starts_with("Vote S") && title.contains("→S1: for S"));

        let entry = format!("message-{vote}");
        choose(&mut lab, &receiver, &["votes", &entry, verb]);
        finish(&mut lab);
        let script = lab.script();
        let is_it = |it: &str| it.starts_with(line) && it.contains(" 1 notification");
        assert!(script.lines().any(is_it), "{script}");
    }
}

#[test]
fn a_deleted_znode_comes_back_from_a_full_and_an_incremental_backup() {
    let mut lab = sandbox();
    write(&mut lab);
    back_up(&mut lab, "full");
    assert!(
        write(&mut lab) <= 16,
        "five phases play for about three seconds each"
    );
    back_up(&mut lab, "incremental");
    press(&mut lab, "S1/key2", &["delete"]);
    assert!(lab.znode(ServerId(3), "/key2").is_none());
    choose(&mut lab, &Target::Vault, &["restore", "restore-jointly-b2"]);
    watch(&mut lab);
    assert!((1..=3).all(|id| lab.znode(ServerId(id), "/key2").is_some()));
    assert!(lab.breaches().is_empty());
    assert_eq!(lab.transport().branches.len(), 1);
    write(&mut lab);
    assert!(lab.znode(ServerId(3), "/key3").is_some());
}

#[test]
fn a_backup_that_holds_the_deletion_can_be_restored_to_just_before_it() {
    let mut lab = sandbox();
    write(&mut lab);
    back_up(&mut lab, "full");
    press(&mut lab, "S2/key1", &["set"]);
    press(&mut lab, "S1/key1", &["delete"]);
    back_up(&mut lab, "incremental");
    choose(
        &mut lab,
        &Target::Vault,
        &["backups", "backup-b1", "verify"],
    );
    watch(&mut lab);
    let vault = lab.run().world().expect("a moment").vault();
    assert!(vault.get("b1").is_some_and(|it| it.judged.is_some()));
    choose(&mut lab, &Target::Vault, &["restore", "restore-before-b2"]);
    watch(&mut lab);
    let tree = &lab
        .run()
        .world()
        .expect("a moment")
        .host(ServerId(2))
        .process;
    let node = tree.as_ref().and_then(|it| it.db().tree.node("/key1"));
    assert_eq!(node.and_then(|it| it.data.as_deref()), Some(&b"v2"[..]));
}

#[test]
fn one_server_is_backed_up_and_restored_from_its_own_menu() {
    let mut lab = sandbox();
    write(&mut lab);
    for lines in [
        &["more", "backup"][..],
        &["crash-power"],
        &["wipe"],
        &["restore", "restore-b1"],
        &["restart"],
    ] {
        press(&mut lab, "S1", lines);
    }
    assert!(lab.script().contains("\ncopy b1 to=1\n"));
    assert_eq!(serving(&lab), 3);
}

#[test]
fn the_short_menu_of_a_server_loses_no_entry() {
    for id in [
        "sandbox-7",
        "three-sites",
        "one-restored",
        "disk-full",
        "overtaken-history",
    ] {
        let mut lab = Lab::open(Some(id));
        lab.dispatch(Action::Seek(lab.transport().total * 3 / 4));
        for row in &lab.frame().servers {
            let target = Target::Server(row.id);
            let listed = offers(&mut lab, &target);
            assert!(lab.menu_page(&target).expect("a menu").items.len() <= 5);
            for offer in lab.offers(&target).into_iter().flat_map(|it| it.all) {
                // The table offers `heal` even if nothing is cut.
                let is_needed = offer.refusal.is_none() && offer.id != "heal";
                assert!(
                    !is_needed || listed.iter().any(|it| it.id == offer.id),
                    "{id}: {offer:?}"
                );
            }
        }
    }
}

#[test]
fn a_fault_plays_until_the_others_have_dealt_with_it() {
    for (lines, repair) in [
        (&["crash-power"][..], "restart"),
        (&["pause"], "resume"),
        (&["links", "isolate"], "heal"),
    ] {
        let mut lab = sandbox();
        write(&mut lab);
        press(&mut lab, "S3", lines);
        let frame = lab.frame();
        assert_eq!(frame.servers[0].leader, Some(ServerId(2)), "{lines:?}");
        let cure = lab.menu_page(&Target::Server(ServerId(3))).expect("a menu");
        assert!(!ids(&cure).contains(&lines[0]), "{lines:?}");
        press(&mut lab, "S3", &[repair]);
        assert_eq!(serving(&lab), 3, "{lines:?}");
        assert_eq!(lab.frame().servers[2].leader, Some(ServerId(2)));
    }
}

#[test]
fn a_start_plays_until_the_server_has_joined_although_a_client_is_refused_for_ever() {
    let mut lab = sandbox();
    write(&mut lab);
    for (verb, ids) in [
        ("crash-power", &["S1", "S2", "S3"][..]),
        ("wipe", &["S1", "S2"]),
        ("restart", &["S1", "S2"]),
    ] {
        ids.iter().for_each(|id| press(&mut lab, id, &[verb]));
    }
    assert_eq!(serving(&lab), 2);
    press(&mut lab, "S3", &["restart"]);
    assert_eq!(serving(&lab), 3);
    assert!(lab.znode(ServerId(3), "/key1").is_none());
}

#[test]
fn without_a_majority_it_comes_to_rest_and_says_why_nothing_can_be_written() {
    let mut lab = sandbox();
    write(&mut lab);
    press(&mut lab, "S2-S3", &["cut"]);
    choose(
        &mut lab,
        &Target::Server(ServerId(1)),
        &["more", "crash-process"],
    );
    assert!(watch(&mut lab).0.len() < 20);
    assert!(!lab.story_view().writes);
    lab.dispatch(Action::SendWrite { watch: true });
    assert!(
        lab.notice()
            .is_some_and(|it| it.text.en.contains("majority"))
    );
}

#[test]
fn a_message_that_is_pressed_on_its_way_can_be_lost_and_that_can_be_undone() {
    let mut lab = sandbox();
    write(&mut lab);
    lab.dispatch(Action::SendWrite { watch: true });
    let proposal = |lab: &Lab| {
        pressables(lab)
            .into_iter()
            .find(|it| it.name.contains("PROPOSAL"))
    };
    while proposal(&lab).is_none() {
        assert!(lab.advance(500_000));
    }
    lab.dispatch(Action::Hold);
    assert_eq!((lab.is_playing(), lab.motion_ms()), (false, None));
    let message = proposal(&lab).expect("it is there").target;
    choose(&mut lab, &message, &["what-if-lost"]);
    assert_eq!(lab.notice(), None);
    watch(&mut lab);
    assert!(lab.script().contains("\nlose 3 "), "{}", lab.script());
    assert_eq!(serving(&lab), 3);
    lab.dispatch(Action::Undo);
    assert!(!lab.script().contains("\nlose "));
}

#[test]
fn a_menu_has_what_makes_sense_now_and_says_why_the_rest_does_not() {
    let mut lab = sandbox();
    let s1 = Target::Server(ServerId(1));
    let menu = lab.menu_page(&s1).expect("a menu");
    assert_eq!(ids(&menu), ["crash-power", "links", "pause", "more"]);
    press(&mut lab, "S1", &["crash-power"]);
    let menu = lab.menu_page(&s1).expect("a menu");
    assert_eq!(ids(&menu), ["restart", "wipe", "more"]);
    let menu = lab.menu_page(&Target::Vault).expect("a menu");
    assert_eq!(ids(&menu), ["full", "incremental", "lose-disks", "more"]);
    let [MenuItem::Offer(full), MenuItem::Offer(incremental), ..] = &menu.items[..] else {
        panic!("{menu:?}");
    };
    assert_eq!(full.label.en, "Full backup of S2");
    let refusal = incremental.refusal.as_ref().expect("it is refused");
    assert!(refusal.en.contains("Take a full one first"));
}

#[test]
fn at_the_end_of_a_scenario_everything_that_can_be_pressed_has_a_menu() {
    for id in ["happy-path", "five-servers", "recipe-lock", "point-in-time"] {
        let mut lab = Lab::open_story(Some(id));
        lab.dispatch(Action::Go(format!(
            "beat:{}",
            lab.run()
                .branch()
                .whole()
                .timeline
                .recording()
                .beats
                .last()
                .expect("a chapter")
                .name
        )));
        for it in pressables(&lab) {
            let menu = lab.menu_page(&it.target);
            assert!(
                menu.is_some_and(|menu| !menu.items.is_empty()),
                "{id}: {it:?}"
            );
        }
    }
}

#[test]
fn the_stage_of_the_full_view_plays_by_moves_and_stops_at_a_breakpoint() {
    let mut lab = Lab::open(Some("sandbox-3"));
    assert!(lab.shot().is_none() && !lab.has_hands());
    lab.show_stage(true);
    lab.dispatch(Action::Break("leader".to_owned(), true));
    press(&mut lab, "S3", &["crash-power"]);
    let notice = lab.notice().expect("the breakpoint is named").text.en;
    assert!(notice.starts_with("Breakpoint"), "{notice}");
    assert!(serving(&lab) < 2);
    lab.dispatch(Action::Play);
    watch(&mut lab);
    assert_eq!(serving(&lab), 2);
    lab.show_stage(false);
    assert!(lab.shot().is_none());
}

#[test]
fn the_console_gets_its_answer_while_the_stage_is_shown() {
    let mut lab = Lab::open(Some("sandbox-3"));
    lab.show_stage(true);
    write(&mut lab);
    let client = lab.frame().clients[0].id;
    lab.dispatch(Action::Enter(client, "create /typed x".to_owned()));
    watch(&mut lab);
    let shown = format!("{:?}", lab.console());
    assert!(shown.contains("Created /typed"), "{shown}");
}

#[test]
fn every_server_has_a_power_button_that_is_away_from_its_name_and_its_middle() {
    for id in ["sandbox-3", "sandbox-5"] {
        let lab = Lab::open_story(Some(id));
        let servers = lab.frame().servers.len();
        let tools = lab.story_view().tool_buttons;
        assert_eq!(tools.len(), servers);
        assert!(tools.iter().all(|it| it.tool == Tool::Power));
        for (width, height) in [(1_220, 600), (696, 316), (374, 400)] {
            let shot = lab.shot().expect("a stage");
            let animation = shot.animation(width, height, Lang::En);
            let buttons = animation.power_buttons();
            assert_eq!(buttons.len(), servers);
            let places = animation.pressables().into_iter().filter_map(|it| {
                let (x, y) = it.knob?;
                Some([(x, y), (x, it.area.y + it.area.height / 2.0)])
            });
            for (x, y) in places.flatten() {
                let is_apart = |(_, at): &(_, (f32, f32))| (at.0 - x).hypot(at.1 - y) >= 24.0;
                assert!(buttons.iter().all(is_apart), "{id} {width}: {x} {y}");
            }
        }
    }
}

#[test]
fn the_result_of_one_action_is_not_said_while_the_next_one_plays() {
    let mut lab = sandbox();
    for verb in ["crash-power", "restart"] {
        choose(&mut lab, &Target::Server(ServerId(1)), &[verb]);
        assert_eq!(lab.story_view().consequence, None, "{verb}");
        watch(&mut lab);
        assert!(lab.story_view().consequence.is_some(), "{verb}");
    }
}

#[test]
fn a_task_adds_only_its_authors_commands_to_what_the_table_offers() {
    for id in ["election", "backup", "sessions", "where-a-write-lives"] {
        let mut lab = Lab::open_story(Some(id));
        lab.dispatch(Action::FreePlay);
        let mut count = 0;
        for it in pressables(&lab)
            .iter()
            .filter(|it| it.target != Target::Vault)
        {
            let all: Vec<_> = lab
                .offers(&it.target)
                .into_iter()
                .flat_map(|it| it.all)
                .collect();
            let menu = lab.menu_page(&it.target).unwrap_or_default();
            for offer in menu.items.iter().flat_map(MenuItem::offers) {
                let is_general = all.iter().any(|it| it.operation == offer.operation);
                assert!(
                    is_general || offer.id.starts_with("offer-"),
                    "{id}: {offer:?}"
                );
                count += usize::from(is_general);
            }
        }
        assert!(count > 0, "{id}");
    }
}

#[test]
fn a_disabled_entry_has_its_icon_and_the_lessons_name_for_a_backup() {
    let mut lab = Lab::open_story(Some("backup"));
    lab.dispatch(Action::FreePlay);
    let menu = lab.menu_page(&Target::Server(ServerId(1))).expect("a menu");
    let mut offers = menu.items.iter().flat_map(MenuItem::offers);
    let offer = offers
        .find(|it| it.id == "restore-yesterday")
        .expect("it is listed");
    assert_eq!(
        (offer.icon(), offer.refusal.is_some()),
        (MenuIcon::Restore, true)
    );
    assert!(offer.label.zh.starts_with("恢复：昨"), "{offer:?}");
}
