//! Tests of the steady writer, its playback and its strip, and of the form in which the reader writes.

use super::*;
use crate::seeds;
use crate::sweep;
use crate::sweep::Extent;
use zablab_sim::world::{RequestOutcome, World};
use zablab_store::base::rng::Subject;
use zablab_store::base::{Dice, Instant, Lang};
use zablab_store::model::ErrorCode;
use zablab_view::inspect::Operation;
use zablab_view::live::WriteStrip;

fn world(lab: &Lab) -> &World {
    lab.run().world().expect("a moment is shown")
}

fn form(lab: &Lab) -> write_form::WriteForm<'_> {
    lab.write_form().expect("a moment is shown")
}

fn strip(lab: &Lab) -> WriteStrip {
    lab.write_strip().expect("a client has kept writing")
}

fn toggle(lab: &mut Lab, path: &str) {
    lab.dispatch(
        form(lab)
            .toggle_steady_writer(path, "")
            .expect("it is valid"),
    );
}

/// Returns the error that the form shows afterwards.
fn write(lab: &mut Lab, path: &str, value: &str) -> String {
    match form(lab).write(path, value, false) {
        Ok(action) => lab.dispatch(action),
        Err(why) => return why.en,
    }
    form(lab).view().error.unwrap_or_default().en
}

fn act(lab: &mut Lab, command: Command) {
    lab.dispatch(Action::Act {
        operation: Operation::Do(command),
        watch: true,
    });
}

fn writing(servers: u64) -> Lab {
    let mut lab = Lab::open_story(Some(&format!("sandbox-{servers}")));
    toggle(&mut lab, "/stock");
    lab
}

/// Plays for this much simulated time, and calls `look` at each picture.
fn watch(lab: &mut Lab, ms: u64, mut look: impl FnMut(&Lab)) {
    let end = world(lab).now() + Duration::from_ms(ms);
    while world(lab).now() < end {
        let at = lab.run().at();
        assert!(lab.advance(lab.wait_us().expect("it plays").max(50_000)));
        if lab.run().at() != at {
            look(lab);
        }
    }
}

/// Separates the first `left` servers from the others. The client stays with the first ones.
fn split(left: u64, servers: u64) -> Command {
    let mut first: Vec<_> = (1..=servers)
        .map(|it| Endpoint::Server(ServerId(it as u8)))
        .collect();
    let second = first.split_off(left as usize);
    first.push(Endpoint::Client("a".to_owned()));
    Command::Partition(vec![first, second])
}

fn followed(lab: &Lab) -> Lab {
    let mut other = Lab::open_story(Some("sandbox-3"));
    other.dispatch(Action::Follow(lab.shared()));
    finish(&mut other);
    assert_eq!(other.notice(), None, "{}", lab.shared().script);
    assert_eq!(world(&other).digest(), world(lab).digest());
    other
}

#[test]
fn a_second_of_play_confirms_four_writes_and_adds_no_line_to_the_script() {
    let mut lab = writing(3);
    watch(&mut lab, 1_000, |_| {});
    let lines = lab.shared().script.lines().count();
    for (speed, writes) in [(Speed::Normal, 20), (Speed::Quadruple, 80)] {
        lab.dispatch(Action::SetSpeed(speed));
        let before = strip(&lab).total;
        (0..250).for_each(|_| assert!(lab.advance(20_000)));
        assert_eq!(strip(&lab).total - before, writes);
    }
    assert_eq!(lab.shared().script.lines().count(), lines);
    toggle(&mut lab, "");
    assert!(!lab.keeps_writing() && !lab.is_playing());
    assert_eq!(form(&lab).view().value, (strip(&lab).total + 1).to_string());
    lab.dispatch(Action::Undo);
    assert!(lab.keeps_writing());
}

#[test]
fn a_split_shows_the_election_and_the_old_leader_catching_up() {
    let (mut lab, mut heads, mut messages) = (writing(5), Vec::new(), Vec::new());
    let mut look = |lab: &Lab| {
        heads.push(consequence(lab));
        messages.extend(
            lab.shot()
                .expect("a picture")
                .scene()
                .sends
                .iter()
                .map(|it| (it.word, it.to)),
        );
    };
    watch(&mut lab, 2_000, &mut look);
    act(&mut lab, split(3, 5));
    watch(&mut lab, 8_000, &mut look);
    act(&mut lab, Command::Heal(None));
    watch(&mut lab, 6_000, &mut look);
    let strip = strip(&lab);
    heads.dedup();
    let resumed = format!("Writes resumed after {}.", strip.gaps[0].length.en);
    assert_eq!(
        heads,
        [
            "Client a keeps writing.",
            "No write is being confirmed.",
            &resumed
        ]
    );
    let marks: Vec<_> = strip.marks.iter().map(|it| &it.label.en).collect();
    assert_eq!(marks, ["split", "S3 leads", "repair"]);
    let to = |server| zablab_sim::world::End::Server(ServerId(server));
    assert!(
        messages.contains(&("notification", to(3))) && messages.contains(&("diff", to(5))),
        "{messages:?}"
    );
    assert!(messages.iter().all(|(word, _)| *word != "proposal"));
}

#[test]
fn the_writer_goes_on_with_a_new_session_and_ends_when_its_client_is_closed() {
    let mut lab = writing(3);
    watch(&mut lab, 1_000, |_| {});
    let session = world(&lab).clients()[0].session;
    act(&mut lab, split(0, 3));
    watch(&mut lab, 25_000, |_| {});
    assert!(
        matches!(&strip(&lab).gaps[..], [it] if it.is_open && it.span == (0..WriteStrip::WIDTH_MS))
    );
    act(&mut lab, Command::Heal(None));
    watch(&mut lab, 6_000, |_| {});
    assert!(consequence(&lab).starts_with("Writes resumed"));
    assert_ne!(world(&lab).clients()[0].session, session);
    act(
        &mut lab,
        Command::Close {
            client: "a".to_owned(),
        },
    );
    assert!((0..8).any(|_| !lab.advance(250_000)) && !lab.keeps_writing());
}

#[test]
fn the_full_view_pauses_at_a_breakpoint() {
    let mut lab = writing(3);
    lab.show_stage(true);
    lab.ask_questions(false);
    lab.dispatch(Action::Break("commit:1.5".to_owned(), true));
    lab.dispatch(Action::Play);
    assert!((0..20).any(|_| !lab.advance(250_000)));
    assert_eq!(
        lab.run().branch().place_of("commit:1.5"),
        Ok(lab.run().at())
    );
}

#[test]
fn trunc_and_snap_are_drawn_and_named() {
    // The client stays cut off, because after a write in the new epoch the old leader would need a SNAP.
    for (word, faults) in [
        ("trunc", "partition 1,2 3,a\nrun 5s\nheal 1 3\nheal 2 3"),
        ("snap", "crash 1 power\nwipe 1\nrun 1s\nrestart 1"),
    ] {
        let mut lab = at_end(&format!(
            "zablab 1\nensemble servers=3\nuntil quiet\nclient a server=3\na recipe write /n\nrun 1100ms\n{faults}\n"
        ));
        lab.ask_questions(true);
        lab.dispatch(Action::Play);
        let mut said = String::new();
        watch(&mut lab, 6_000, |lab| {
            if lab
                .shot()
                .is_some_and(|it| it.scene().sends.iter().any(|it| it.word == word))
            {
                said = lab.story_view().plain().en;
            }
        });
        assert!(said.contains(&word.to_uppercase()), "{word}: {said}");
    }
}

#[test]
fn a_write_from_a_clients_menu_makes_it_the_writer() {
    let mut lab = Lab::open_story(Some("sandbox-3"));
    write(&mut lab, "", "");
    lab.dispatch(Action::Connect(ServerId(2)));
    assert_eq!(form(&lab).view().client.as_deref(), Some("a"));
    let offers = lab
        .offers(&zablab_view::Target::Client(ClientId(1)))
        .into_iter();
    let offer = offers
        .flat_map(|it| it.all)
        .find(|it| it.id == "write")
        .expect("it is offered");
    lab.dispatch(Action::Act {
        operation: offer.operation,
        watch: false,
    });
    toggle(&mut lab, "");
    assert_eq!(form(&lab).view().steady_writer.as_deref(), Some("b"));
}

/// Compares the strip with the client's own history.
fn assert_strip_is_true(lab: &Lab) {
    let (strip, now, client) = (strip(lab), world(lab).now(), &world(lab).clients()[0]);
    let mut times = vec![client.history[0].invoked];
    times.extend(client.history.iter().filter_map(|it| match &it.outcome {
        RequestOutcome::Told { reply, at, .. }
            if it.request.is_write() && reply.error == ErrorCode::Ok =>
        {
            Some(*at)
        }
        _ => None,
    }));
    let is_shown = |at: Instant| now.since(at) <= Duration::from_s(20);
    assert_eq!(
        (strip.total, strip.ticks.len()),
        (
            times.len() - 1,
            times[1..].iter().filter(|it| is_shown(**it)).count()
        )
    );
    times.push(now);
    let gaps = times
        .windows(2)
        .filter(|it| is_shown(it[1]) && it[1].since(it[0]) > Duration::from_s(1));
    assert_eq!(strip.gaps.len(), gaps.count());
    assert!(client.pending() <= 1);
}

sweep!(
    #[ignore = "slow"]
    random_faults_happen_at_the_moment_shown_and_replay
);
fn random_faults_happen_at_the_moment_shown_and_replay(extent: Extent) {
    for seed in seeds::or_fresh(0..extent.pick(3, 30)) {
        let (mut dice, servers) = (Dice::new(seed, Subject::Generator), 3 + seed % 3 * 2);
        let mut lab = writing(servers);
        for _ in 0..8 {
            watch(&mut lab, dice.between(1, 5_000), assert_strip_is_true);
            lab.dispatch(Action::Hold);
            if dice.chance(1, 4) && strip(&lab).total > 0 {
                lab.dispatch(Action::Move {
                    direction: Direction::Back,
                    watch: false,
                });
            }
            let (server, shown) = (dice.between(1, servers) as u8, world(&lab).clone());
            let command = match dice.below(4) {
                _ if !shown.host(ServerId(server)).is_up() => Command::Restart(ServerId(server)),
                0 => split(dice.below(servers), servers),
                1 => Command::Heal(None),
                _ => crash(server, *dice.pick(&[CrashKind::Power, CrashKind::Process])),
            };
            act(&mut lab, command);
            assert_eq!(
                (lab.run().at(), world(&lab).now()),
                (shown.steps() + 1, shown.now()),
                "seed {seed}"
            );
            let picture = lab
                .shot()
                .expect("a picture")
                .animation(380, 300, Lang::En)
                .at(400);
            assert!(!picture.groups.is_empty());
            if dice.chance(1, 4) {
                lab.dispatch(Action::Undo);
                assert_eq!(world(&lab).digest(), shown.digest(), "seed {seed}");
                lab.dispatch(Action::Play);
            }
        }
        act(&mut lab, Command::Heal(None));
        for server in (1..=servers).map(|it| ServerId(it as u8)) {
            if !world(&lab).host(server).is_up() {
                act(&mut lab, Command::Restart(server));
            }
        }
        let mut lab = followed(&lab);
        lab.dispatch(Action::Play);
        watch(&mut lab, 20_000, assert_strip_is_true);
        assert!(strip(&lab).gaps.iter().all(|it| !it.is_open), "seed {seed}");
        let other = followed(&lab);
        assert_eq!(strip(&other), strip(&lab), "seed {seed}");
        let broken = other
            .run()
            .branch()
            .timeline
            .monitor()
            .verdicts()
            .violations()
            .next();
        assert!(broken.is_none(), "seed {seed}: {broken:?}");
    }
}

#[test]
fn any_text_is_created_then_set_and_survives_a_link() {
    let mut lab = Lab::open_story(Some("sandbox-3"));
    for path in ["/库存 a", "/a\"b#c", "/x=1;$i{i}\\"] {
        for value in [" two  words ", "\"引号\" \\n # $i {i} 🙂"] {
            assert_eq!(write(&mut lab, path, value), "");
            let other = followed(&lab);
            let peer = world(&other).hosts()[0].process.as_ref().expect("it runs");
            assert_eq!(
                peer.db().tree.node(path).and_then(|it| it.data.as_deref()),
                Some(value.as_bytes())
            );
        }
    }
}

#[test]
fn the_form_says_what_is_wrong() {
    let mut lab = Lab::open_story(Some("sandbox-3"));
    let long = "/x".repeat(101);
    for (path, wanted) in [
        ("stock", "Start"),
        ("/a/", "Put"),
        ("/🙂", "Remove"),
        (&long, "Shorten"),
        ("/a/b", "NONODE: /a does"),
    ] {
        assert!(write(&mut lab, path, "").starts_with(wanted), "{path}");
    }
    assert!(form(&lab).toggle_steady_writer("/a", "many").is_err());
    toggle(&mut lab, "/c/d");
    assert!((0..8).any(|_| !lab.advance(250_000)));
    assert!(
        form(&lab)
            .view()
            .error
            .is_some_and(|it| it.en.starts_with("NONODE: /c does"))
    );
}

#[test]
fn a_lessons_client_learns_that_its_second_order_exists() {
    let mut lab = Lab::open_story(Some("no-answer"));
    lab.dispatch(Action::Go("beat:twice".to_owned()));
    assert_eq!(form(&lab).view().path, "/orders/book-");
    assert_eq!(write(&mut lab, "", ""), "");
    assert_eq!(write(&mut lab, "", ""), "");
    assert_eq!(write(&mut lab, "/orders/book-4711", ""), "");
    assert_eq!(
        write(&mut lab, "/orders/book-4711", ""),
        "NODEEXISTS: /orders/book-4711 already exists, so nothing was changed."
    );
    assert_eq!(world(&lab).clients().len(), 1);
}

#[test]
fn another_size_starts_afresh_and_can_be_undone() {
    let mut lab = writing(3);
    watch(&mut lab, 1_000, |_| {});
    let digest = world(&lab).digest();
    lab.dispatch(lab.resized_sandbox(7));
    finish(&mut lab);
    assert!(lab.first_voters() == 7 && lab.write_strip().is_none() && lab.can_undo_own());
    lab.dispatch(Action::Undo);
    assert_eq!(world(&lab).digest(), digest);
}

/// The number in `/stock` on the first server, which is how many of the writes it has.
fn stock(lab: &Lab) -> usize {
    let peer = world(lab).hosts()[0].process.as_ref().expect("it runs");
    let node = peer.db().tree.node("/stock").expect("it is written");
    let data = String::from_utf8_lossy(node.data.as_deref().unwrap_or_default());
    data.parse().expect("a number")
}

#[test]
fn the_strip_marks_a_restore_and_the_writes_that_it_undid() {
    let mut lab = writing(5);
    let press = |lab: &mut Lab, id: &str| {
        let menu = lab.menu_page(&zablab_view::Target::Vault).expect("a menu");
        let mut offers = menu.items.iter().flat_map(|item| item.offers());
        let operation = offers
            .find(|offer| offer.id == id)
            .expect(id)
            .operation
            .clone();
        lab.dispatch(Action::Act {
            operation,
            watch: true,
        });
    };
    watch(&mut lab, 2_000, |_| {});
    press(&mut lab, "full");
    watch(&mut lab, 5_000, |_| {});
    press(&mut lab, "restore-jointly-b1");
    let (mut confirmed, mut kept) = (0, usize::MAX);
    watch(&mut lab, 6_000, |lab| {
        if world(lab).hosts()[0].process.is_some() && stock(lab) < kept {
            (confirmed, kept) = (strip(lab).total + strip(lab).undone.total, stock(lab));
        }
    });
    let (after, undone) = (strip(&lab), confirmed - kept);
    assert!(undone > 10 && after.total > kept, "{after:?}");
    assert_eq!((after.undone.ticks.len(), after.lost.total), (undone, 0));
    assert_eq!(after.ticks.len(), after.total);
    assert_eq!(after.marks[0].label.en, "restore");
    assert_eq!(
        consequence(&lab),
        format!("The restore gave up {undone} confirmed writes.")
    );
    assert_eq!(strip(&followed(&lab)), after);
    lab.dispatch(Action::Undo);
    assert_eq!(strip(&lab).undone.total, 0);
}

#[test]
fn the_strip_shows_the_writes_that_went_with_the_disks_as_lost() {
    let mut lab = writing(3);
    watch(&mut lab, 2_000, |_| {});
    let confirmed = strip(&lab).ticks;
    for server in 1..=3 {
        assert_eq!(strip(&lab).lost.total, 0);
        act(&mut lab, crash(server, CrashKind::Power));
        act(&mut lab, Command::Wipe(ServerId(server)));
    }
    assert_eq!(
        consequence(&lab),
        format!("{} confirmed writes are lost.", confirmed.len())
    );
    assert_eq!((strip(&lab).total, strip(&lab).lost.ticks), (0, confirmed));
}
