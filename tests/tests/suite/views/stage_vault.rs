//! Checks the tabs of the vault and the restores that the row of servers draws for random runs.

use std::sync::Arc;

use super::stage::{BOXES, can_be_read};
use super::stage_pictures::attribute;
use zablab_core::base::rng::Subject;
use zablab_core::base::{Dice, Lang};
use zablab_core::history::Keep;
use zablab_core::history::Timeline;
use zablab_core::model::{Epoch, Zxid};
use zablab_core::scenario::{Options, Progress, Runner, parse};
use zablab_core::view::stage::{Overlay, Shot, Stage, Story, SvgGroup};
use zablab_core::view::writes::Notes;
use zablab_core::world::vault::Declared;
use zablab_core::world::{Outcome, VaultEvent, World};
use zablab_tests::{Extent, seeds, sweep};

const PATHS: [&str; 3] = ["/a", "/b", "/c"];

sweep!(
    #[ignore = "slow"]
    the_vault_of_random_runs_is_true_and_can_be_read
);
fn the_vault_of_random_runs_is_true_and_can_be_read(extent: Extent) {
    let mut checked = Checked::default();
    seeds::or_fresh(1..=extent.seeds(100)).for_each(|seed| check(seed, &mut checked));
    println!("{checked:?}");
    assert!(checked.tabs > 500 && checked.given_up > 5, "{checked:?}");
}

#[derive(Debug, Default)]
struct Checked {
    tabs: usize,
    given_up: usize,
}

pub(super) fn played(script: &str) -> Option<Runner> {
    let program = parse(script).expect("it is valid");
    // A stage reads the times of its steps from the index, which the page always keeps.
    let options = Options {
        keep: Keep::Everything,
        ..Options::default()
    };
    let mut runner = Runner::new(Arc::new(program), options);
    (runner.finish_with(&mut ()) == Progress::Finished).then_some(runner)
}

/// An operator's random actions, without those that the engine refuses. Each value is unique.
fn script(seed: u64) -> String {
    let mut dice = Dice::new(seed, Subject::Generator);
    let servers = *dice.pick(&[1, 3, 3, 3, 5, 7]);
    let all: Vec<String> = (1..=servers).map(|it: u64| it.to_string()).collect();
    let mut script = format!("zablab 1\nensemble servers={servers} seed={seed} pre-alloc=4K\n");
    script += [
        "until quiet\nclient a\n",
        "until quiet\nclient a\nclient b\n",
    ][seed as usize % 2];
    script += "a create /a \"v0\"\nuntil quiet\nbackup full from=1 as=b0\nrun 100ms\n";
    let mut backups = vec![0];
    for n in 1..=28 {
        let (server, path, to) = (dice.pick(&all), dice.pick(&PATHS), all.join(","));
        let (any, newest) = (*dice.pick(&backups), backups[backups.len() - 1]);
        let write = format!("a create {path} \"c{n}\"\na set {path} \"v{n}\"");
        let action = match dice.below(26) {
            0..=3 => write,
            4 => format!("a delete {path}"),
            5 => format!("snapshot {server}\n{write}"),
            6..=9 => {
                format!("{write}\nrun 50ms\nbackup incremental from=1 parent=b{newest} as=b{n}")
            }
            10 => format!("backup incremental from=1 parent=b{any} as=b{n} rate=1K"),
            11 => format!(
                "backup full from=1 as=b{n} rate=2K order={}",
                dice.pick(&["log-first", "snapshot-first"])
            ),
            12 | 13 => format!(
                "backup {} from={server} as=b{n}",
                dice.pick(&["cold", "hot"])
            ),
            14 | 15 => format!("backup verify b{any}"),
            16 => format!("vault delete b{any}"),
            17 => format!("vault flip b{any} file=log.100000001 offset=40 bit=1"),
            18 => format!("crash {server} power\nrun 300ms\nrestart {server}\nuntil leader"),
            19 => format!("crash {server} process\ncopy b{any} to={server}\nrestart {server}"),
            20 => format!("backup {} b{newest}", dice.pick(&["stop", "resume"])),
            21 => format!("restore b{any} to={to}\nrun 3s"),
            22 => format!("admin-restore b{newest} to={server}"),
            _ => format!(
                "restore b{newest} to={to} until=1.{}\nrun 3s",
                dice.between(2, 12)
            ),
        };
        let longer = format!(
            "{script}{action}\nrun {}ms\nbeat n{n}\n",
            dice.pick(&[60, 700])
        );
        if played(&longer).is_some() {
            script = longer;
            backups.extend(action.contains(" as=").then_some(n));
        }
    }
    script
}

fn check(seed: u64, checked: &mut Checked) {
    let script = script(seed);
    let runner = played(&script).expect("every action was accepted");
    let timeline = runner.timeline();
    let stops: Vec<u64> = timeline
        .recording()
        .beats
        .iter()
        .map(|it| it.at_step)
        .collect();
    let stage = Stage::of(
        timeline,
        &Notes::of(timeline),
        0..timeline.len(),
        &stops,
        Story::default(),
    );
    let mut walk = timeline.walk(0);
    for moves in 1..=stage.moves().len() {
        let mut restored = None;
        while walk.at() < stage.scene(moves).steps
            && let Some(step) = walk.next(timeline)
        {
            for outcome in &step.outcomes {
                if let Outcome::Vault(VaultEvent::Restored { declared, .. }) = outcome {
                    restored = Some(declared.clone());
                }
            }
        }
        let (shot, lang) = (
            stage.shot(moves, Overlay::default()),
            [Lang::En, Lang::Zh][moves % 2],
        );
        let result = BOXES
            .iter()
            .try_for_each(|size| can_be_read(&shot, *size, lang))
            .and_then(|()| later_records_are_above_the_restore_point(&shot))
            .and_then(|()| {
                restored.map_or(Ok(()), |it| restore_is_named(&shot, &it, timeline, checked))
            })
            .and_then(|()| match stops.contains(&walk.at()) {
                true => tabs_name_their_last_zxids(&shot, walk.world(), checked),
                false => Ok(()),
            });
        if let Err(why) = result {
            panic!(
                "seed {seed}, move {moves}, {:?}: {why}\n{script}",
                shot.line.en
            );
        }
    }
}

/// A finished restore has its line, and a label with its point and its oldest given-up write.
fn restore_is_named(
    shot: &Shot,
    restore: &Declared,
    timeline: &Timeline,
    checked: &mut Checked,
) -> Result<(), String> {
    let mut wanted = vec![restore.zxid.on_page().to_string()];
    if let Some(zxid) = restore.lost.first() {
        let known = timeline
            .monitor()
            .transaction(*zxid)
            .ok_or("no such write")?;
        wanted.extend(known.record.txn.body.path().map(str::to_owned));
        checked.given_up += 1;
    }
    for ((width, height), lang) in BOXES.into_iter().zip([Lang::En, Lang::Zh, Lang::En]) {
        let groups = shot.animation(width, height, lang).at(u32::MAX).groups;
        let label: String = of_kind(&groups, "restore").flat_map(texts).collect();
        let has_line = of_kind(&groups, "restore-point").count() == 1;
        if !has_line || !wanted.iter().all(|it| label.contains(it)) {
            return Err(format!(
                "at {width}, {label:?} lacks {wanted:?} or its line"
            ));
        }
    }
    Ok(())
}

fn of_kind<'a>(groups: &'a [SvgGroup], kind: &str) -> impl Iterator<Item = &'a SvgGroup> {
    groups
        .iter()
        .filter(move |it| attribute(it, "data-kind") == kind)
}

pub(super) fn texts(group: &SvgGroup) -> Vec<&str> {
    let pieces = group
        .content
        .split("</text>")
        .filter_map(|it| it.rsplit('>').next());
    pieces.filter(|it| !it.is_empty()).collect()
}

fn zxid(text: &str) -> Option<Zxid> {
    let (epoch, counter) = text.strip_prefix('e')?.split_once('·')?;
    Some(Zxid::new(Epoch(epoch.parse().ok()?), counter.parse().ok()?))
}

/// The zxids in a label such as `e1·2–5, e3·1`. Of a range across epochs, only the ends are known.
fn zxids(label: &str) -> Vec<Zxid> {
    let range = |text: &str| {
        let (first, last) = text.split_once('–').unwrap_or((text, text));
        let first = zxid(first).expect("a range begins with a zxid");
        match last.parse() {
            Ok(last) => (first.counter()..=last)
                .map(|it| Zxid::new(first.epoch(), it))
                .collect(),
            Err(_) => vec![first, zxid(last).expect("a range ends with a zxid")],
        }
    };
    label.split(", ").flat_map(range).collect()
}

fn tabs_name_their_last_zxids(
    shot: &Shot,
    world: &World,
    checked: &mut Checked,
) -> Result<(), String> {
    let groups = shot.animation(1220, 600, Lang::En).at(u32::MAX).groups;
    let is_whole = |it: &&SvgGroup| matches!(attribute(it, "data-state"), "whole" | "verified");
    for tab in of_kind(&groups, "backup").filter(is_whole) {
        let (name, said) = (attribute(tab, "data-id"), texts(tab).join(" "));
        let backup = world.vault().get(name).ok_or(format!("{name} is gone"))?;
        let last = backup.zxid;
        let ends = [last.on_page().to_string(), format!("–{}", last.counter())];
        if !said.contains(name) || last.0 > 0 && !ends.iter().any(|it| said.contains(it)) {
            return Err(format!("{name} ends at {}, but says {said:?}", ends[0]));
        }
        checked.tabs += 1;
    }
    Ok(())
}

fn later_records_are_above_the_restore_point(shot: &Shot) -> Result<(), String> {
    let groups = shot.animation(1220, 600, Lang::En).at(u32::MAX).groups;
    let Some(line) = of_kind(&groups, "restore-point").next() else {
        return Ok(());
    };
    // The y of `<rect x="…" y="…"`, or of `<path d="M… …L`.
    let y = |group: &SvgGroup| -> f32 {
        let mut numbers = group
            .content
            .split(|it: char| !it.is_ascii_digit() && it != '.')
            .filter_map(|it| it.parse().ok());
        numbers.nth(1).expect("a shape has a place")
    };
    let point = zxid(attribute(line, "data-id"));
    let mut records = of_kind(&groups, "entry");
    match records.find(|it| zxids(attribute(it, "data-zxids")).pop() > point && y(it) > y(line)) {
        Some(below) => Err(format!("{} is below the line at {point:?}", below.key)),
        None => Ok(()),
    }
}
