//! Tests of the stage: what must hold for its content and its drawing in any run.

use std::collections::BTreeSet;

use zablab_core::base::{Lang, ServerId, StepId};
use zablab_core::history::Timeline;
use zablab_core::lab::{Action, Direction, Given, Lab};
use zablab_core::model::Zxid;
use zablab_core::protocol::zab::state::{self, Phase};
use zablab_core::scenario::generate::{self, Class};
use zablab_core::storage::scan::{self, LastLog};
use zablab_core::view::moves::{Focus, MoveKind, RecoveryPart};
use zablab_core::view::stage::{
    Animation, Overlay, Presentation, RecordLook, Server, Shot, ShownRole, Stage, StageLayout,
    Story,
};
use zablab_core::view::writes::Notes;
use zablab_core::world::{Actor, Host};
use zablab_tests::{Extent, sweep};

/// Sizes of the stage in pixels: the usual size in each of three page layouts, then the two smallest sizes.
pub(super) const BOXES: [(u32, u32); 5] =
    [(1220, 600), (374, 400), (696, 316), (374, 290), (696, 230)];
/// The number of random runs for each class of faults.
const SEEDS: u64 = 12;

sweep!(
    #[ignore = "slow"]
    the_stage_of_random_runs_is_the_engines_state_and_can_be_read
);
fn the_stage_of_random_runs_is_the_engines_state_and_can_be_read(extent: Extent) {
    let seeds = seeds(extent);
    let wrong = |class: Class| -> Vec<String> {
        let wrong = |seed| {
            Some(format!(
                "seed {seed} {class:?}: {}",
                check(seed, generate::play(seed, class).0.timeline()).err()?
            ))
        };
        seeds.clone().filter_map(wrong).collect()
    };
    let wrong = std::thread::scope(|scope| {
        let other = scope.spawn(|| wrong(Class::B));
        [wrong(Class::A), other.join().expect("it does not panic")].concat()
    });
    assert!(wrong.is_empty(), "{wrong:#?}");
}

sweep!(
    #[ignore = "slow"]
    the_stage_of_random_reconfigurations_is_the_engines_state_and_can_be_read
);
fn the_stage_of_random_reconfigurations_is_the_engines_state_and_can_be_read(extent: Extent) {
    let wrong = |seed| {
        let (runner, _) = generate::play_with_reconfigurations(seed);
        Some(format!(
            "seed {seed}: {}",
            check(seed, runner.timeline()).err()?
        ))
    };
    let wrong: Vec<String> = seeds(extent).filter_map(wrong).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

pub(super) fn seeds(extent: Extent) -> impl Iterator<Item = u64> + Clone {
    zablab_tests::seeds::or_fresh(1..=extent.seeds(SEEDS))
}

/// Checks the stage of one random run. For an even seed, all optional details are drawn. The language alternates from one move to
/// the next.
pub(super) fn check(seed: u64, timeline: &Timeline) -> Result<(), String> {
    let mut story = Story::default();
    if seed.is_multiple_of(2) {
        story.focus = Focus::EVERYTHING;
    }
    let stage = Stage::of(
        timeline,
        &Notes::of(timeline),
        0..timeline.len(),
        &[],
        story,
    );
    super::moves::keep_the_rules(stage.moves(), timeline, &[])?;
    with_engine(&stage, timeline, |moves, host| {
        let shown = stage
            .scene(moves)
            .state
            .server(host.id)
            .expect("every server is there");
        is_as(shown, host).map_err(|what| format!("{what} of {} differs", host.id))
    })?;
    recoveries_end_as_the_engines(&stage, timeline)?;
    (0..=stage.moves().len()).try_for_each(|moves| {
        let (shot, lang) = (
            stage.shot(moves, Overlay::default()),
            [Lang::En, Lang::Zh][moves % 2],
        );
        BOXES[..3]
            .iter()
            .try_for_each(|size| can_be_read(&shot, *size, lang))
    })
}

sweep!(
    #[ignore = "slow"]
    every_move_of_every_scenario_can_be_read_in_every_size
);
fn every_move_of_every_scenario_can_be_read_in_every_size(extent: Extent) {
    let mut wrong = Vec::new();
    for id in extent.lessons().map(|it| it.id) {
        let mut lab = Lab::open_story(Some(id));
        let mut shots = Vec::from_iter(lab.shot());
        while forward(&mut lab) {
            shots.extend(lab.shot());
        }
        // Alternate the language from picture to picture and from size to size, so that each size is checked in both.
        let readable = shots.iter().enumerate().try_for_each(|(at, shot)| {
            let lang = |nth: usize| [Lang::En, Lang::Zh][(at + nth) % 2];
            let mut boxes = BOXES.into_iter().enumerate();
            boxes.try_for_each(|(nth, size)| can_be_read(shot, size, lang(nth)))
        });
        wrong.extend(readable.err().map(|why| format!("{id}: {why}")));
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn what_users_write_stays_text() {
    let script = "zablab 1\nensemble servers=3\nuntil quiet\nclient a\na create /p \"<b a='&'>\"\nuntil quiet\nbeat end\n";
    let mut lab = Lab::new(script).expect("it is valid");
    lab.ask_questions(true);
    lab.dispatch(Action::NextChapter);
    let animation = lab
        .shot()
        .expect("it tells a story")
        .animation(1220, 600, Lang::En);
    let svg = animation.at(u32::MAX).to_svg("\"<>");
    assert!(
        svg.contains("p: &lt;b a='&amp;'&gt;") && svg.contains(r#"aria-label="&quot;&lt;&gt;""#),
        "{svg}"
    );
    assert!(!svg.contains("<b "));
}

/// Advances the lesson by one move, or answers its question. Returns false at the last chapter.
pub(super) fn forward(lab: &mut Lab) -> bool {
    let told = lab.story_view();
    let goes_on = lab.is_asking() || told.number < told.chapters.len();
    match lab.is_asking() {
        true => lab.dispatch(Action::Give(Given::Answer(0))),
        false if goes_on => lab.dispatch(Action::Move {
            direction: Direction::Forward,
            watch: false,
        }),
        false => {}
    }
    goes_on
}

/// Checks the move as a figure draws it. The page draws it differently if consoles are open, and then needs another least height.
pub(super) fn can_be_read(shot: &Shot, size: (u32, u32), lang: Lang) -> Result<(), String> {
    let alone = shot.clone().presented(Presentation {
        layout: shot.layout(),
        consoles: Vec::new(),
        highlighted: None,
    });
    check_layout(&alone, &shot.animation(size.0, size.1, lang), size, lang)?;
    if shot.layout() == StageLayout::Clients && alone != *shot {
        check_layout(shot, &shot.scrolled(size, lang, None), size, lang)?;
    }
    Ok(())
}

/// Checks that no label covers another, leaves the picture or is too small, that the SVG groups have unique keys, and that
/// the animation takes no longer than playback allows for it.
pub(super) fn check_layout(
    shot: &Shot,
    animation: &Animation,
    (width, height): (u32, u32),
    lang: Lang,
) -> Result<(), String> {
    let (whole, labels) = (animation.area(), animation.labels());
    let fail = |what: String| {
        Err(format!(
            "{width}x{height} {lang:?}, {:?}: {what}",
            shot.line.en
        ))
    };
    for (at, label) in labels.iter().enumerate() {
        let area = label.area;
        if area.x < -0.5
            || area.y < -0.5
            || area.right() > whole.width + 0.5
            || area.bottom() > whole.height + 0.5
        {
            return fail(format!("{label:?} is cut"));
        }
        if let Some(other) = labels[..at].iter().find(|it| it.area.overlaps(area)) {
            return fail(format!("{label:?} covers {other:?}"));
        }
        if label.text == "…" {
            return fail(format!("{label:?} says nothing"));
        }
        let least = if BOXES[..3].contains(&(width, height)) {
            11.9
        } else {
            11.0
        };
        if label.size * width as f32 / whole.width < least
            && (height >= 316 || height >= shot.min_height(width, lang))
        {
            return fail(format!("{label:?} is too small in {whole:?}"));
        }
    }
    if animation.duration_ms() > shot.motion_ms() {
        return fail(format!(
            "it moves for {} ms, not {}",
            animation.duration_ms(),
            shot.motion_ms()
        ));
    }
    let picture = animation.at(animation.duration_ms() / 2);
    let plates = picture.groups.iter();
    let mut plates = plates.filter(|it| it.content.contains("list-plate"));
    if let Some(blank) = plates.find(|it| !it.content.contains("<text")) {
        return fail(format!("the member list {} is blank", blank.key));
    }
    let mut keys = BTreeSet::new();
    match picture.groups.iter().find(|it| !keys.insert(&it.key)) {
        Some(twice) => fail(format!("the key {} is there twice", twice.key)),
        None => Ok(()),
    }
}

/// Calls `check` with the number of each move and each server as the engine has it then. Moves may reorder steps, so a server is
/// taken at its own last step shown so far, or at the last fault shown if that is later.
pub(super) fn with_engine(
    stage: &Stage,
    timeline: &Timeline,
    mut check: impl FnMut(usize, &Host) -> Result<(), String>,
) -> Result<(), String> {
    let mut actors = Vec::new();
    timeline.replay_from(0, &mut |step| {
        actors.push(step.actor);
        true
    });
    let mut last_of: Vec<u64> = vec![0; timeline.world().hosts().len()];
    let mut wanted: Vec<(u64, usize, ServerId)> = Vec::new();
    for (moves, it) in (1..).zip(stage.moves()) {
        for StepId(step) in &it.steps {
            match actors[*step as usize] {
                _ if it.kind == MoveKind::Fault => last_of.fill(step + 1),
                Actor::Server(id) => last_of[usize::from(id.0) - 1] = step + 1,
                _ => {}
            }
        }
        // Skip these two kinds of move. They end partway through a simulation step, so the engine has no matching state.
        if !matches!(it.kind, MoveKind::BeforeFault | MoveKind::Recovery(_)) {
            wanted.extend(
                (1..)
                    .zip(&last_of)
                    .map(|(id, steps)| (*steps, moves, ServerId(id))),
            );
        }
    }
    wanted.sort_unstable();
    let mut walk = timeline.walk(0);
    for (steps, moves, id) in wanted {
        while walk.at() < steps && walk.next(timeline).is_some() {}
        check(moves, walk.world().host(id)).map_err(|what| {
            format!(
                "move {moves}, {:?}: {what}",
                stage.moves()[moves - 1].line.en
            )
        })?;
    }
    Ok(())
}

/// Checks that the animation of a server's recovery ends with the same data tree that the engine recovered for that server.
fn recoveries_end_as_the_engines(stage: &Stage, timeline: &Timeline) -> Result<(), String> {
    let mut walk = timeline.walk(0);
    for (moves, pair) in (1..).zip(stage.moves().windows(2)) {
        let (MoveKind::Recovery(part), MoveKind::Plain) = (pair[0].kind, pair[1].kind) else {
            continue;
        };
        let StepId(boot) = pair[0].told[0];
        if walk.at() > boot {
            walk = timeline.walk(boot);
        }
        while walk.at() < boot && walk.next(timeline).is_some() {}
        let Some(Actor::Server(id)) = walk.next(timeline).map(|it| it.actor) else {
            return Err(format!("move {moves} is the recovery of no server"));
        };
        let shown = stage.scene(moves).state.server(id);
        let shown = shown.and_then(|it| it.tree.as_ref());
        let real = walk.world().host(id).process.as_ref();
        let is_same = shown
            .zip(real)
            .is_some_and(|(shown, real)| shown.difference(&real.db().tree).is_none());
        if !is_same && part != RecoveryPart::SkipsSnapshot {
            return Err(format!("move {moves}: {id} has recovered another tree"));
        }
    }
    Ok(())
}

fn is_as(shown: &Server, host: &Host) -> Result<(), &'static str> {
    let same = |holds: bool, what| if holds { Ok(()) } else { Err(what) };
    same(shown.role.is_down() == host.process.is_none(), "the power")?;
    same(shown.is_frozen == host.paused, "the pause")?;
    same(shown.is_spare == host.is_spare, "being in service")?;
    let is_read_only = host.process.as_ref().is_some_and(|it| it.is_read_only());
    same(shown.is_read_only == is_read_only, "read-only mode")?;
    let Some(peer) = &host.process else {
        return same(shown.tree.is_none(), "the memory");
    };
    let status = peer.status();
    let serves = status.phase == Phase::Broadcast;
    let has_role = match shown.role {
        ShownRole::Leader | ShownRole::Peer => status.role == state::Role::Leading && serves,
        ShownRole::Elected => status.role == state::Role::Leading && !serves,
        ShownRole::Follower => status.role == state::Role::Following && serves,
        ShownRole::Observer => status.role == state::Role::Observing && serves,
        ShownRole::Joining => {
            status.role != state::Role::Leading && status.leader == shown.follows && !serves
        }
        _ => status.role == state::Role::Looking,
    };
    same(has_role, "the role")?;
    let tree = shown.tree.as_ref().ok_or("the memory")?;
    same(tree.difference(&peer.db().tree).is_none(), "the tree")?;
    if shown.role == ShownRole::Starting {
        return Ok(());
    }
    same(
        (shown.accepted, shown.current) == (status.accepted, status.current),
        "an epoch",
    )?;
    let mut applied = shown
        .records
        .iter()
        .filter(|it| it.look == RecordLook::Applied);
    same(
        applied.all(|it| it.zxid <= status.applied),
        "what is applied",
    )?;
    let logged = |from| scan::records(&host.disk, from, LastLog::MayBeTorn).map_while(Result::ok);
    // Ignore records at or below the snapshot's zxid, because a restore may have left them behind.
    let Some(last) = logged(status.applied)
        .last()
        .filter(|it| Some(it.record.zxid()) > shown.snapshot)
    else {
        return Ok(());
    };
    let held = shown
        .records
        .iter()
        .find(|it| it.zxid == last.record.zxid());
    // Find every copy of the last record. A simulated defect of a real release can log a write twice, and the write is
    // durable if either copy was fsynced. The log is scanned a second time from the file with the last record, because the
    // scan from the start stops at any damaged record.
    let all = logged(Zxid::ZERO).chain(logged(last.record.zxid()));
    let mut copies = all.filter(|it| it.record == last.record);
    let is_forced = copies.any(|copy| {
        let file = host.disk.file(&copy.file);
        host.disk.name_is_durable(&copy.file) && file.is_some_and(|it| it.durable_end() >= copy.end)
    });
    same(
        held.ok_or("the end of the log")?.is_durable == is_forced,
        "what is forced",
    )
}
