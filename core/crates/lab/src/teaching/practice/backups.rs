//! The practice question "Which backups restore this moment?". There are full and incremental backups, and one may be lost.

use super::trial::{CaseRun, PracticeEnsemble, ScriptBuilder, ids};
use super::{CaseQuestion, PracticeAnswer, listed};
use crate::content::gallery::Group;
use zablab_sim::world::vault::{RestoreOrder, RestorePoint};
use zablab_sim::world::{Refusal, World};
use zablab_store::base::{Dice, Text};
use zablab_store::model::{Epoch, Zxid};
use zablab_store::storage::backup::NotThere;

/// A backup's name, and that of its parent if it is incremental.
type NameAndParent = (&'static str, Option<&'static str>);
/// The names of backups that a restore uses together. The last one is the one to restore.
type Set = &'static [&'static str];

const CHAIN: &[NameAndParent] = &[("B1", None), ("B2", Some("B1")), ("B3", Some("B2"))];
const FORK: &[NameAndParent] = &[("B1", None), ("B2", Some("B1")), ("B3", Some("B1"))];
const TWO_CHAINS: &[NameAndParent] = &[
    ("B1", None),
    ("B2", Some("B1")),
    ("B3", None),
    ("B4", Some("B3")),
];
const SETS_OF_THREE: [Set; 5] = [
    &["B1"],
    &["B2"],
    &["B1", "B2"],
    &["B1", "B3"],
    &["B1", "B2", "B3"],
];
const SETS_OF_FOUR: [Set; 5] = [&["B1"], &["B3"], &["B4"], &["B1", "B2"], &["B3", "B4"]];

/// The zxid of the write that sets `/x` to `value`. Its counter is `value + 1`, because the first transaction creates the
/// client's session.
const fn zxid_of(value: u64) -> Zxid {
    Zxid::new(Epoch(1), value as u32 + 1)
}

pub(super) fn question(level: u8, dice: &mut Dice) -> CaseQuestion {
    let (backups, sets) = match level {
        2 => (TWO_CHAINS, SETS_OF_FOUR),
        3 if dice.chance(2, 5) => (FORK, SETS_OF_THREE),
        _ => (CHAIN, SETS_OF_THREE),
    };
    let loses_one = level == 3 && dice.chance(2, 5);
    let (mut setup, moments) = setup(backups, dice);
    let value = *dice.pick(match level {
        // If the backups B2 and B3 are both increments of the same parent, ask for a write that only B3 has. Otherwise two
        // answers would be right.
        3 if backups == FORK && !loses_one => &moments[2..3],
        3 => &moments[1..3],
        _ => &moments[..],
    });
    let loss = loses_one.then(|| effect_of_loss(CaseRun::new(&setup).world(), zxid_of(value)));
    if loses_one {
        setup.line("vault delete B2");
    }
    let trial = CaseRun::new(&setup);
    let (world, moment) = (trial.world(), zxid_of(value));
    let tried = sets.map(|set| (set, try_restore(world, set, moment)));
    let working = tried.iter().filter(|(_, result)| result.is_ok());
    let fewest = working.map(|(set, _)| *set).min_by_key(|set| set.len());

    let (voters, write) = (ids(&world.config().ensemble.voters), moment.on_page());
    let mut outcome = ScriptBuilder::default();
    let (summary, why) = match fewest {
        Some(set) => {
            let last = set[set.len() - 1];
            outcome.line(format!("restore {last} to={voters} until={moment}"));
            outcome.line("until leader\nuntil synced 1\nuntil synced 2\nuntil synced 3");
            (
                text!("It takes {names}.", "要用 {names}。"; names = listed(set)),
                how_it_works(set, moment),
            )
        }
        None => {
            let kept = world.vault().iter().map(|(name, _)| name);
            kept.for_each(|name| outcome.line(format!("backup verify {name}")));
            (
                text!("No backup leads to {write}.", "没有备份能恢复到 {write}。"; write),
                loss.unwrap_or_else(|| why_none_works(world, moment)),
            )
        }
    };
    let answer = |(set, result): (Set, Result<(), Text>)| {
        let is_right = result.is_ok() && Some(set.len()) == fewest.map(<[_]>::len);
        let fact = is_right.then(|| format!("data /x \"{value}\" on={voters}"));
        let why = match result {
            Ok(()) if is_right => why.clone(),
            Ok(()) => {
                text!("That works too, but fewer backups are enough. {why}", "这样也行，但用不了这么多。{why}"; why)
            }
            Err(_) if fewest.is_none() => why.clone(),
            Err(obstacle) => text!("{obstacle} {why}", "{obstacle}{why}"; obstacle, why),
        };
        PracticeAnswer {
            is_right,
            why,
            ..PracticeAnswer::new(Text::same(set.join(" + ")), fact)
        }
    };
    let mut answers: Vec<PracticeAnswer> = tried.into_iter().map(answer).collect();
    answers.push(PracticeAnswer {
        is_right: fewest.is_none(),
        why: why.clone(),
        ..PracticeAnswer::new(text!("None can", "都不行"), [])
    });
    if fewest.is_none() {
        let gist = why_none_works(world, moment);
        for answer in &mut answers {
            answer.gist = Some(gist.clone());
        }
    }
    CaseQuestion {
        setup: setup.into_text(),
        outcome: outcome.into_text(),
        group: Group::Backup,
        show: write.to_string(),
        hides_counts: false,
        situation: situation(loses_one),
        stem: text!(
            "Which backups do you need to return to exactly {write}?",
            "要恰好恢复到 {write}，需要哪几份备份？"; write
        ),
        summary,
        answers,
    }
}

/// Returns the script that makes the backups, and the values of `/x` that a question may ask to restore. The list starts
/// with one restorable value per backup, followed by values that no backup can restore.
fn setup(backups: &[NameAndParent], dice: &mut Dice) -> (ScriptBuilder, Vec<u64>) {
    let mut script = PracticeEnsemble::new(dice, 3, "").script;
    script.line("a create /x \"1\"");
    let (mut value, mut inside, mut outside) = (1, Vec::new(), Vec::new());
    for (name, parent) in backups {
        let first = value + 1;
        value += dice.between(2, 3);
        (first..=value).for_each(|it| script.line(format!("a set /x \"{it}\"")));
        script.line("until quiet");
        match parent {
            Some(parent) => {
                script.line(format!(
                    "backup incremental from=1 parent={parent} as={name}"
                ));
                inside.push(dice.between(first, value));
            }
            None => {
                script.line(format!(
                    "snapshot 1\nrun 100ms\nbackup full from=1 as={name}"
                ));
                inside.push(value);
                outside.extend((first > 2).then_some(value - 1));
            }
        }
        script.line(format!("until backup {name} whole"));
    }
    // Write two more values after the last backup. A question may ask for the first, which no backup can restore. The second
    // ensures that the first is not simply the current state.
    for it in [value + 1, value + 2] {
        script.line(format!("a set /x \"{it}\""));
    }
    script.line("until quiet");
    if outside.is_empty() {
        outside.push(value + 1);
    }
    (script, [inside, outside].concat())
}

/// Checks, without performing it, whether a restore to `moment` would succeed with only these backups.
fn try_restore(world: &World, set: &[&str], moment: Zxid) -> Result<(), Text> {
    let name = set[set.len() - 1];
    if let Some(lost) = set.iter().find(|it| world.vault().get(it).is_none()) {
        return Err(text!("{lost} is lost.", "{lost} 已经丢失。"; lost));
    }
    forecast(world, name, moment)?;
    let chain = world.vault().chain(name).map_err(|it| it.text())?;
    match chain.iter().rfind(|it| !set.contains(&&*it.id)) {
        Some(missing) => Err(
            text!("{name} cannot be used without {other}.", "没有 {other} 就用不了 {name}。"; name, other = missing.id),
        ),
        None => Ok(()),
    }
}

fn forecast(world: &World, name: &str, moment: Zxid) -> Result<(), Text> {
    let order = RestoreOrder {
        until: Some(RestorePoint::Zxid(moment)),
        ..RestoreOrder::whole(name, world.config().ensemble.voters.clone())
    };
    let why = match world.forecast(&order) {
        Ok(_) => return Ok(()),
        Err(Refusal::NotRestorable { why, .. }) => why,
        Err(other) => unreachable!("the order names all servers and a backup: {other:?}"),
    };
    Err(match why {
        NotThere::Before { first } => {
            // The full backup sets this limit, whichever of its increments is restored.
            let chain = world.vault().chain(name).unwrap_or_default();
            let name = chain.first().map_or(name, |full| &*full.id);
            text!("{name} cannot go back before {first}.", "{name} 最早只能恢复到 {first}。"; name, first = first.on_page())
        }
        NotThere::Behind { last } => {
            text!("{name} ends at {last}.", "{name} 只到 {last}。"; name, last = last.on_page())
        }
        other => other.text(),
    })
}

fn how_it_works(set: Set, moment: Zxid) -> Text {
    let (full, write) = (set[0], moment.on_page());
    match &set[1..] {
        [] => {
            text!("The snapshot in {full} is the data as of {write}.", "{full} 的快照正是 {write} 时的数据。"; full, write)
        }
        logs => text!(
            "The restore loads {full}, replays {logs}, and stops at {write}.",
            "先加载 {full}，再重放 {logs}，到 {write} 停下。"; full, logs = listed(logs), write
        ),
    }
}

/// Explains for each chain of backups why it cannot restore the moment.
fn why_none_works(world: &World, moment: Zxid) -> Text {
    let vault = world.vault();
    let ends = vault.iter().filter(|(it, _)| vault.child_of(it).is_none());
    let obstacles = ends.filter_map(|(name, _)| forecast(world, name, moment).err());
    Text::joined(obstacles, " ", "")
}

/// Explains why a chain cannot restore the moment without B2. `world` still has that backup.
fn effect_of_loss(world: &World, moment: Zxid) -> Text {
    let write = moment.on_page();
    let loss = if forecast(world, "B2", moment).is_ok() {
        text!("{write} was in B2, which is lost.", "{write} 在 B2 里，而 B2 已经丢失。"; write)
    } else {
        text!(
            "{write} is in B3, but B3 builds on B2, which is lost.",
            "{write} 在 B3 里，但 B3 依赖的 B2 已经丢失。"; write
        )
    };
    let too_short = forecast(world, "B1", moment).err();
    Text::joined(too_short.into_iter().chain([loss]), " ", "")
}

fn situation(loses_one: bool) -> Text {
    let start = text!(
        "Each full backup was taken right after a snapshot.",
        "每份全量备份都是刚生成快照就做的。"
    );
    let lost = loses_one.then(|| text!("B2 is lost.", "B2 已经丢失。"));
    Text::joined([start].into_iter().chain(lost), " ", "")
}
