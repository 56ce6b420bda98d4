//! Tests of how runs with membership changes appear in the server table, the captions, the Details panel, the menus and the
//! console.

use super::console::answered;
use super::*;
use crate::drill::Plan;
use zablab_view::Target;
use zablab_view::inspect::MenuItem;

/// S4 is started and synced without a `reconfig`, so it is not a member yet. S5 is never added.
const JOINER: &str = "ensemble servers=3 spare=2 reconfig=yes super=secret sites=east:1,2/west:3
until quiet
client a server=2
a auth digest \"super:secret\"
add 4
start 4
until synced 4
until quiet
";

fn ids(frame: &Frame, is_it: fn(&zablab_view::frame::ServerRow) -> bool) -> Vec<u8> {
    let rows = frame.servers.iter().filter(|row| is_it(row));
    rows.map(|row| row.id.0).collect()
}

/// Opens the submenu `page` below "More" in the menu of S1, and performs its entry `id`.
fn choose(lab: &mut Lab, page: &str, id: &str) {
    let menu = lab.menu_page(&Target::Server(ServerId(1))).expect("a menu");
    let Some(MenuItem::Page(more)) = menu.items.last() else {
        panic!("no further page");
    };
    let Some(MenuItem::Page(page)) = more.items.iter().find(|it| it.id() == page) else {
        panic!("no page {page}");
    };
    let Some(MenuItem::Offer(offer)) = page.items.iter().find(|it| it.id() == id) else {
        panic!("no entry {id}");
    };
    assert_eq!(offer.refusal, None);
    let (operation, watch) = (offer.operation.clone(), false);
    lab.dispatch(Action::Act { operation, watch });
}

#[test]
fn a_joiner_and_a_removed_server_have_no_vote_and_are_no_observers() {
    let frame = at_end(JOINER).frame();
    assert_eq!(ids(&frame, |_| true), [1, 2, 3, 4]);
    assert_eq!(ids(&frame, |it| !it.counts), [4]);
    let script = format!("{JOINER}a reconfig add=4 remove=1\nuntil members 2,3,4\nuntil quiet\n");
    let mut lab = at_end(&script);
    assert_eq!(ids(&lab.frame(), |it| !it.counts), [1]);
    let said = format!(
        "{:?}",
        frames(&mut lab)
            .iter()
            .map(|it| (&it.caption, &it.verdict))
            .collect::<Vec<_>>()
    );
    for wanted in [
        "reconfig add=4 remove=1",
        "reconfig members=2,3,4",
        "on 0/3 old and 0/3 new disks",
        "a majority of both member lists",
        "and sends COMMITANDACTIVATE",
    ] {
        assert!(said.contains(wanted), "{wanted}");
    }
    for unwanted in ["observer", "first version", "S5"] {
        assert!(!said.contains(unwanted), "{unwanted}");
    }
}

#[test]
fn the_menus_add_a_machine_and_switch_off_a_site_and_the_script_repeats_that() {
    let mut lab = at_end(JOINER);
    choose(&mut lab, "add", "add-S5");
    choose(&mut lab, "site", "site-power-off");
    assert_eq!(ids(&lab.frame(), |it| it.power == Power::NotStarted), [5]);
    assert_eq!(ids(&lab.frame(), |it| it.power == Power::PowerLost), [1, 2]);
    choose(&mut lab, "site", "site-power-on");
    assert_eq!(at_end(&lab.script()).frame().digest, lab.frame().digest);
}

#[test]
fn the_console_changes_and_prints_the_list() {
    let mut lab = at_end(JOINER);
    let printed = answered(
        &mut lab,
        "reconfig -add server.4=zk4:2888:3888;2181 -remove 1",
    );
    assert_eq!(printed[0], "Committed new configuration:");
    let list = answered(&mut lab, "config");
    assert_eq!(list, printed[1..]);
    let servers: Vec<&str> = list.iter().filter_map(|it| it.split('=').next()).collect();
    assert_eq!(servers, ["server.2", "server.3", "server.4", "version"]);
    assert!(answered(&mut lab, "conf 3").ends_with(&list));
    assert_eq!(answered(&mut lab, "srvr 5"), ["there is no server 5"]);
    let refused = answered(&mut lab, "reconfig -add server.9=zk9:2888:3888;2181");
    assert!(
        refused.concat().contains("this run has no machine 9"),
        "{refused:?}"
    );
    assert_eq!(at_end(&lab.script()).frame().digest, lab.frame().digest);
}

#[test]
fn a_read_only_server_says_so() {
    let mut lab = at_end(
        "ensemble servers=3 read-only=yes local-sessions=yes\nuntil quiet\ncrash 2 power\ncrash 3 power\n\
        until read-only 1\nclient r server=1\nr read-only\nr create /x\nuntil reply r NOTREADONLY\n",
    );
    assert_eq!(ids(&lab.frame(), |it| it.read_only), [1]);
    assert!(!lab.frame().clients[0].cut);
    assert!(lab.console().prompt.contains("CONNECTEDREADONLY"));
    assert_eq!(answered(&mut lab, "isro"), ["ro"]);
    assert!(answered(&mut lab, "srvr").contains(&"Mode: read-only".to_owned()));
}

#[test]
fn two_ensembles_are_named_and_each_leader_counts_by_its_own_list() {
    let script = include_str!(
        "../../../../../tests/scripts/membership/growing-by-two-at-once-makes-two-leaders.zab"
    );
    let frames = frames(&mut at_end(script));
    let mut split = frames
        .iter()
        .filter(|it| it.caption.heading.en.starts_with("Two ensembles"));
    let frame = split.next_back().expect("there are two leaders");
    let leaders = frame
        .servers
        .iter()
        .filter(|it| it.role == Some(Role::Leading) && !it.claims);
    let sizes: Vec<_> = leaders
        .map(|it| it.own_voters.as_ref().map(Vec::len))
        .collect();
    assert_eq!(sizes, [Some(3), Some(5)]);
}

#[test]
fn a_joint_restore_leaves_spare_machines_alone() {
    let mut lab = at_end(
        "ensemble servers=3 spare=1\nuntil quiet\nclient a\na create /x\nuntil quiet\nbackup cold from=2 as=b1\n",
    );
    let (backup, until) = ("b1".to_owned(), None);
    lab.dispatch(Action::Drill(Plan::Joint { backup, until }));
    finish(&mut lab);
    let drill = lab.drill().expect("the moment is the same");
    assert_eq!(drill.refused, None);
    assert_eq!(drill.done[0].servers.len(), 3);
    assert!(drill.done[0].serves_after_us.is_some());
}
