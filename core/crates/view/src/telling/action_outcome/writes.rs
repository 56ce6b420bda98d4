//! The outcomes of writes that need more than their present state: those of two clients side by
//! side, and those that the servers have lost, discarded or never proposed.

use zablab_sim::history::Timeline;
use zablab_sim::world::{Command, World};
use zablab_store::base::{ServerId, Text};
use zablab_store::phrase::{Phrase, ToPhrase};

use super::{both, server_names};
use crate::facts::writes::{Fate, Told, WriteState, Writes};
use crate::words::outcome::{OpenWrites, WriteOutcome, backups_with};

/// If exactly two clients had writes open, who got an OK and why, for the newest write of each.
pub fn of_two_clients(
    open: &OpenWrites,
    before: &World,
    writes: &Writes<'_>,
) -> Option<Vec<Phrase>> {
    let [mut first, mut second] = open.newest_of_each_client()[..] else {
        return None;
    };
    let is_ok = |it: &WriteState| matches!(it.told, Told::Ok(_));
    if is_ok(second) && !is_ok(first) {
        (first, second) = (second, first);
    }
    let (one, other) = (
        WriteOutcome::of(first, writes)?,
        WriteOutcome::of(second, writes)?,
    );
    let (a, b) = (one.client(), other.client());
    let outcome = match (is_ok(first), is_ok(second)) {
        (true, true) => phrase!("{a} and {b} both get an OK.", "{a}和{b}都收到了成功响应。"; a, b),
        (true, false) => {
            phrase!("{a} gets its OK, but {b} does not.", "{a}收到了成功响应，{b}没有。"; a, b)
        }
        (false, _) => {
            phrase!("Neither {a} nor {b} gets an OK.", "{a}和{b}都没有收到成功响应。"; a, b)
        }
    };
    let is_done = |it: &WriteState| is_ok(it) && it.fate == Fate::Kept;
    if is_done(first) && is_done(second) && first.durable_on == second.durable_on {
        let who = server_names(&first.durable_on, writes.world()).with("has", "have");
        let cause = phrase!("{who} both writes on disk: a majority.", "两次写入都已在 {who} 上落盘，达到过半。"; who);
        return Some(vec![outcome, cause]);
    }
    Some(vec![outcome, one.summary(before), other.summary(before)])
}

/// Where a write got stuck that no leader has proposed.
pub fn why_not_proposed(write: &WriteOutcome<'_>, before: &World) -> Option<Phrase> {
    Some(phrase!("It {how}.", "请求{how}。"; how = write.stuck(before)?))
}

/// Says that the last copy of an uncommitted write has left the disks.
pub fn of_discarded_write(state: &WriteState, write: &WriteOutcome<'_>) -> Option<Phrase> {
    (matches!(state.fate, Fate::Dropped(_)) && state.durable_on.is_empty()).then(|| {
        phrase!(
            "The write of {who} was never committed, and no server keeps it.",
            "{who}的写入从未提交，已没有服务器保留它。"; who = write.client()
        )
    })
}

/// The loss of the confirmed writes `lost`, which are in the order of their zxids, its cause, and
/// what the vault holds. `blamed` is the checker's cause, which names one disk at most.
pub fn of_lost_writes(
    lost: &[WriteState],
    writes: &Writes<'_>,
    timeline: &Timeline,
    blamed: Option<Text>,
) -> Option<Vec<Phrase>> {
    let cause = replaced_disks(lost.first()?, writes, timeline).or(blamed.map(|it| it.phrase()));
    let holders = |it: &WriteState| backups_with(it.id, writes);
    let zxid = |it: &WriteState| Some(it.zxid?.on_page());
    let saved = lost
        .iter()
        .rev()
        .find_map(|it| Some((zxid(it)?, holders(it).pop()?)));
    let missing = lost.iter().find(|it| holders(it).is_empty());
    let outcome = match (saved.is_some(), lost.len()) {
        (false, 1) => phrase!(
            "A write is lost, although its client got an OK.",
            "一次已返回成功的写入丢了。"
        ),
        (false, _) => phrase!(
            "Several writes are lost, although each got an OK.",
            "多次已返回成功的写入丢了。"
        ),
        (true, _) if missing.is_some() => phrase!(
            "The servers have lost data, and the vault holds only a part of it.",
            "服务器丢了数据，备份里只有一部分。"
        ),
        (true, _) => phrase!(
            "The servers have lost data, but the vault still holds it.",
            "服务器丢了数据，但备份里还有。"
        ),
    };
    let extent = match (saved, missing) {
        (Some((last, name)), Some(it)) => phrase!(
            "{backup} holds the writes up to {last}, but not {first}.",
            "{backup}含有截至 {last} 的写入，但没有 {first}。";
            backup = Phrase::backup(name), last, first = zxid(it)?
        ),
        (Some((last, name)), None) => phrase!(
            "{backup} holds the writes up to {last}.", "{backup}含有截至 {last} 的写入。";
            backup = Phrase::backup(name), last
        ),
        (None, _) => phrase!(
            "{zxid} is gone because {why}.", "{zxid} 丢了，原因是{why}。";
            zxid = zxid(missing?)?, why = missing?.fate.gone()?.text()
        ),
    };
    Some(
        [Some(outcome), cause, Some(extent)]
            .into_iter()
            .flatten()
            .collect(),
    )
}

/// Names the disks that were wiped or overwritten since a write was proposed, if there are several.
fn replaced_disks(write: &WriteState, writes: &Writes<'_>, timeline: &Timeline) -> Option<Phrase> {
    let (recording, world) = (timeline.recording(), writes.world());
    let range =
        recording.commands_before(write.proposed_in?)..recording.commands_before(world.steps());
    let commands = recording.commands.get(range)?;
    let (mut wiped, mut copied): (Vec<ServerId>, Vec<ServerId>) = Default::default();
    for id in world.hosts().iter().map(|host| host.id) {
        let all = || commands.iter().map(|it| &*it.command);
        if all().any(|it| *it == Command::Wipe(id)) {
            wiped.push(id);
        } else if all().any(|it| matches!(it, Command::Copy { to, .. } if *to == id)) {
            copied.push(id);
        }
    }
    let names = |ids: &[ServerId]| ids.first().map(|_| server_names(ids, world));
    let clauses = [
        names(&wiped).map(|it| phrase!("{who} wiped", "{who} 的磁盘被清空"; who = it.with("was", "were"))),
        names(&copied).map(|it| phrase!("{who} got the files of a backup", "{who} 的文件被备份覆盖"; who = it.text)),
    ];
    let all = clauses.into_iter().flatten().reduce(|a, b| both(&a, &b))?;
    (wiped.len() + copied.len() > 1).then(|| phrase!("{all}.", "{all}。"; all))
}
