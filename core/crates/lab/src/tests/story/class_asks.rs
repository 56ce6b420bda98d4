//! What a class asks next in the sandbox: other requests, typing in a pause, stale answers and
//! the contents of a snapshot.

use zablab_view::inspect::MenuItem;
use zablab_view::stage::StageLayout;
use zablab_view::{Lang, Target};

use super::menus::{choose, pressables};
use super::*;

const A: Target = Target::Client(ClientId(0));
const S3: ServerId = ServerId(3);

/// Client a is at the follower S1, and b at the leader S3.
fn sandbox() -> Lab {
    let mut lab = Lab::open_story(Some("playground-3"));
    lab.dispatch(Action::ShowConsoles(true));
    enter(&mut lab, "a", "create /x old");
    lab
}

fn enter(lab: &mut Lab, client: &str, text: &str) {
    let (client, text) = (client.to_owned(), text.to_owned());
    lab.dispatch(Action::Type {
        client,
        text,
        watch: false,
    });
}

fn output(lab: &Lab, client: usize) -> Vec<String> {
    let lines = lab.consoles().swap_remove(client).view.lines;
    lines.into_iter().map(|it| it.text.en).collect()
}

fn play_out(lab: &mut Lab) {
    while lab.advance(1_000_000) {}
}

fn ask(lab: &mut Lab, id: &str) {
    choose(lab, &A, &["requests", id]);
    play_out(lab);
}

fn step_until(lab: &mut Lab, is_there: impl Fn(&Lab) -> bool) {
    for _ in 0..30 {
        if is_there(lab) {
            return;
        }
        lab.dispatch(Action::Move {
            direction: Direction::Forward,
            watch: false,
        });
    }
    panic!("{:#?}", [output(lab, 0), output(lab, 1)]);
}

fn labels(lab: &Lab) -> Vec<String> {
    let animation = lab.shot().expect("a stage").animation(1_220, 600, Lang::En);
    animation.labels().into_iter().map(|it| it.text).collect()
}

/// Client b has its OK for a new value, which S1 will not hear of for half a second.
fn with_lagging_follower() -> Lab {
    let mut lab = sandbox();
    lab.dispatch(Action::StayPaused);
    choose(&mut lab, &Target::Link(ServerId(1), S3), &["slow-500"]);
    enter(&mut lab, "b", "set /x new");
    step_until(&mut lab, |lab| !lab.consoles()[1].view.busy);
    lab
}

#[test]
fn a_stale_answer_is_named_in_both_views_and_a_read_after_sync_is_not() {
    let mut lab = with_lagging_follower();
    ask(&mut lab, "get");
    step_until(&mut lab, |lab| {
        output(lab, 0).last().is_some_and(|it| it == "old")
    });
    let has = |lab: &Lab, text: &str| labels(lab).iter().any(|it| it.contains(text));
    assert!(has(&lab, "“old”, stale"), "{:?}", labels(&lab));
    let mut other = lab.clone();
    other.dispatch(Action::Layout(StageLayout::Clients));
    assert!(has(&other, "“old”, stale"), "{:?}", labels(&other));
    assert!(
        labels(&other).contains(&"stale".to_owned()),
        "{:?}",
        labels(&other)
    );

    // The answer stays stale after its server has caught up.
    let mut later = lab.clone();
    later.dispatch(Action::NextChapter);
    later.dispatch(Action::NextChapter);
    assert!(has(&later, "“old”, stale"), "{:?}", labels(&later));

    for id in ["sync", "get"] {
        ask(&mut lab, id);
        lab.dispatch(Action::NextChapter);
    }
    assert!(lab.script().contains("\na sync /x\n"), "{}", lab.script());
    assert!(
        has(&lab, "→ “new”") && !has(&lab, "stale"),
        "{:?}",
        labels(&lab)
    );
}

#[test]
fn an_answer_that_lacks_only_a_write_to_another_znode_is_not_stale() {
    let mut lab = with_lagging_follower();
    enter(&mut lab, "a", "stat /zookeeper");
    step_until(&mut lab, |lab| !lab.consoles()[0].view.busy);
    let all = labels(&lab);
    assert_eq!(all.iter().filter(|it| *it == "✓ OK").count(), 2, "{all:?}");
}

#[test]
fn a_clients_menu_sets_watches_and_creates_ephemeral_znodes() {
    let mut lab = sandbox();
    for (id, line, event) in [
        ("watch", "set /x new", "NodeDataChanged path:/x"),
        ("watch-children", "create /y", "NodeChildrenChanged path:/"),
    ] {
        ask(&mut lab, id);
        enter(&mut lab, "b", line);
        let said = output(&lab, 0);
        assert!(said.last().is_some_and(|it| it.contains(event)), "{said:?}");
    }
    ask(&mut lab, "ephemeral");
    ask(&mut lab, "ephemeral");
    let count = |lab: &Lab| {
        ["/a1", "/a2"]
            .iter()
            .filter_map(|it| lab.znode(S3, it))
            .count()
    };
    assert_eq!(count(&lab), 2);
    choose(&mut lab, &A, &["more", "close"]);
    play_out(&mut lab);
    assert_eq!(count(&lab), 0);
}

#[test]
fn typed_lines_wait_in_a_pause_and_those_of_two_clients_overlap() {
    let mut lab = sandbox();
    lab.dispatch(Action::StayPaused);
    for (client, text) in [("a", "create /a"), ("b", "create /b"), ("b", "ls /")] {
        let (client, text) = (client.to_owned(), text.to_owned());
        lab.dispatch(Action::Type {
            client,
            text,
            watch: true,
        });
        play_out(&mut lab);
    }
    assert!(lab.stays_paused());
    let clients = lab.run().world().expect("a moment").clients();
    assert_eq!([clients[0].pending(), clients[1].pending()], [1, 1]);
    assert_eq!(lab.consoles()[1].waiting, ["ls /"]);
    lab.dispatch(Action::Play);
    play_out(&mut lab);
    assert_eq!(output(&lab, 0).last().expect("a line"), "Created /a");
    assert_eq!(
        output(&lab, 1).last().expect("a line"),
        "[a, b, x, zookeeper]"
    );
}

#[test]
fn a_line_in_a_pause_waits_for_its_own_client_after_another_has_passed() {
    let mut lab = sandbox();
    lab.dispatch(Action::StayPaused);
    for (client, text) in [("a", "create /a"), ("b", "create /b"), ("a", "get /x")] {
        enter(&mut lab, client, text);
    }
    assert_eq!(lab.consoles()[0].waiting, ["get /x"]);
    lab.dispatch(Action::Play);
    play_out(&mut lab);
    assert_eq!(output(&lab, 0).last().expect("a line"), "old");
}

#[test]
fn a_line_that_an_action_cuts_short_says_so() {
    let mut lab = sandbox();
    enter(&mut lab, "a", "create /x/1");
    lab.dispatch(Action::StayPaused);
    enter(&mut lab, "a", "deleteall /x");
    let operation = zablab_view::inspect::Operation::Do(crash(2, CrashKind::Process));
    lab.dispatch(Action::Act {
        operation,
        watch: false,
    });
    lab.dispatch(Action::Play);
    play_out(&mut lab);
    assert!(lab.znode(S3, "/x").is_some());
    let lines = output(&lab, 0);
    assert!(
        lines
            .iter()
            .any(|it| it.starts_with("The rest of this command")),
        "{lines:#?}"
    );
}

#[test]
fn a_line_of_several_requests_is_stepped_through_whole_before_another_begins() {
    let mut lab = sandbox();
    enter(&mut lab, "a", "create /x/1");
    lab.dispatch(Action::StayPaused);
    enter(&mut lab, "a", "deleteall /x");
    enter(&mut lab, "b", "create /y");
    assert!(lab.znode(S3, "/x/1").is_some());
    assert_eq!(lab.consoles()[1].waiting, ["create /y"]);
    step_until(&mut lab, |lab| lab.consoles()[1].waiting.is_empty());
    lab.dispatch(Action::NextChapter);
    assert!(lab.znode(S3, "/x").is_none() && lab.znode(S3, "/y").is_some());
}

#[test]
fn a_refused_reconfig_leads_to_a_lesson_that_allows_it() {
    let mut lab = sandbox();
    enter(&mut lab, "a", "create /x");
    assert_eq!(lab.consoles()[0].lessons, []);
    enter(&mut lab, "a", "reconfig -remove 1");
    let console = lab.consoles().swap_remove(0);
    let [(number, id)] = console.lessons[..] else {
        panic!("{console:#?}");
    };
    let last = console.view.lines.last().expect("a line");
    assert_eq!((last.number, last.kind), (number, LineKind::Advice));
    assert!(Lab::open(Some(id)).script().contains("reconfig=yes"));
}

#[test]
fn a_snapshot_is_pressed_and_lists_its_own_values() {
    let mut lab = sandbox();
    for n in 1..=8 {
        enter(&mut lab, "a", &format!("create /n{n} v{n}"));
    }
    choose(&mut lab, &Target::Server(S3), &["more", "snapshot"]);
    play_out(&mut lab);
    for line in ["set /x new", "delete /n8", "create /later"] {
        enter(&mut lab, "a", line);
    }
    let mut things = pressables(&lab).into_iter();
    let file = things
        .find(|it| it.id == "S3/snapshot.10000000b")
        .expect("it is drawn")
        .target;
    let menu = lab.menu_page(&file).expect("a menu");
    assert_eq!(
        menu.about.en,
        "It holds the writes up to e1·11. Here are 8 of its 9 znodes."
    );
    let rows = Vec::from_iter(
        menu.contents
            .iter()
            .map(|(a, b)| format!("{} {}", a.en, b.en)),
    );
    assert_eq!(rows.len(), 8);
    assert_eq!(
        rows[..3],
        ["/n8 “v8”, now deleted", "/x “old”, now “new”", "/n1 “v1”"]
    );

    let mut offers = menu.items.iter().flat_map(MenuItem::offers);
    let flip = offers
        .find(|it| it.id.starts_with("flip"))
        .expect("a bit can be flipped");
    lab.dispatch(Action::Act {
        operation: flip.operation.clone(),
        watch: false,
    });
    let menu = lab.menu_page(&file).expect("a menu");
    assert!(menu.contents.is_empty(), "{menu:?}");
}
