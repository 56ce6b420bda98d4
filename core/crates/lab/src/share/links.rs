//! Computes what a link to the current moment contains: the script, the position, and a hash to verify the replay.

use std::sync::Arc;

use super::saved_run;
use crate::base::anchor::Anchor;
use crate::base::notice::NoticeKind;
use crate::content::gallery::Library;
use crate::content::lesson::Lesson;
use crate::playing::controls::{places, questions};
use crate::playing::player::Player;
use crate::playing::story;
use crate::run::{Origin, Run};
use crate::share::share_link::{LinkDestination, Shared, encoded};

/// Returns what a link to the current moment carries: the script of the shown history, the step, and the hash expected there.
pub(crate) fn shared(player: &Player) -> Shared {
    Shared {
        scenario: player.run.lesson().and_then(|it| it.id.clone()),
        script: player.run.branch().script(),
        at: player.run.at(),
        digest: digest(&player.run),
    }
}

/// Returns the URL fragment of a link to the beginning: a lesson's first chapter, or the end of a plain script's set-up.
///
/// The fragment is empty if the lesson's plain URL is enough. That is so for an unchanged lesson that opens at its beginning
/// by default, and always for a lesson loaded from a teacher's file.
pub(crate) fn fragment_from_beginning(player: &Player) -> String {
    if player.run.teachers_files().is_some() {
        return String::new();
    }
    let branch = player.run.branch();
    let script = saved_run::saved(player).map(|_| branch.whole().script());
    beginning(player, branch.beat_names(), script)
}

/// Like [`fragment_from_beginning`], for the bundled lesson or the script that the reader has left
/// for a run of their own. A sandbox has no original that is worth a link.
pub(crate) fn fragment_of_original(player: &Player) -> Option<String> {
    let (run, main) = (&player.run, player.run.branches()[0].whole());
    if run.branch().source.is_some() || run.teachers_files().is_some() {
        return None;
    }
    let script = match run.origin() {
        Origin::Lesson => None,
        Origin::Script => Some(main.source.as_deref()?.to_owned()),
        Origin::Sandbox | Origin::RunFile => return None,
    };
    Some(beginning(player, main.beat_names(), script))
}

fn beginning(player: &Player, beats: Vec<String>, script: Option<String>) -> String {
    let scenario = player.run.lesson();
    let first = scenario.and(beats.into_iter().next());
    let at = first.map_or(opening(player), Anchor::Beat).to_string();
    let opens_there =
        |it: &Arc<Lesson>| it.guide.is_some() || it.start.as_ref().is_none_or(|start| *start == at);
    let moment = format!("at={}", encoded(&at));
    match script {
        Some(script) => format!("{moment}&run={}", encoded(&script)),
        None if scenario.is_some_and(opens_there) => String::new(),
        None => moment,
    }
}

/// Lists the moments to which a link can point, as values for its `at` parameter: the current position (or the beginning, with
/// `is_beginning`) and all later chapters. Chapters that an unanswered question still hides are included.
pub(crate) fn moments_from(player: &Player, library: &Library, is_beginning: bool) -> Vec<String> {
    let branch = match is_beginning && player.run.teachers_files().is_some() {
        true => &player.run.branches()[0],
        false => player.run.branch(),
    };
    let beats = branch.whole().timeline.recording().beats.iter();
    let derived = player
        .run
        .script_chapters()
        .iter()
        .map(|it| Anchor::Step(it.step));
    let chapters = beats
        .map(|beat| Anchor::Beat(beat.name.clone()))
        .chain(derived);
    let (first, passed) = match is_beginning {
        true if player.run.lesson().is_some() => (None, 0),
        true => (Some(opening(player)), 0),
        false => (
            Some(anchor(player)),
            story::story_view(player, library).number,
        ),
    };
    let all = first.into_iter().chain(chapters.skip(passed));
    let mut names = Vec::from_iter(all.map(|it| it.to_string()));
    names.dedup();
    names
}

fn opening(player: &Player) -> Anchor {
    Anchor::Step(player.run.script_opening().unwrap_or(0))
}

/// Returns the name that a link uses for the current position: a chapter, crash or commit if there is one, or else the step
/// number.
pub(crate) fn anchor(player: &Player) -> Anchor {
    let (branch, at) = (player.run.branch(), player.run.at());
    if let part @ 1.. = player.position().part {
        return Anchor::Part(at, part);
    }
    if let Some(beat) = player.place().chapters_reached().last() {
        return Anchor::Beat(beat.name.clone());
    }
    if let Some((server, time)) = branch.index.death_at(at) {
        return Anchor::Crash(server, time);
    }
    let commits = branch.index.commits().all().iter();
    let mut commits = commits.filter(|(step, _)| *step == at);
    match (commits.next(), commits.next()) {
        (Some((_, zxid)), None) => Anchor::Commit(*zxid),
        _ => Anchor::Step(at),
    }
}

/// The upper 32 bits of the simulation's hash at the current step. A link carries them so that a replay that diverges is
/// detected.
pub(crate) fn digest(run: &Run) -> u32 {
    run.world().map_or(0, |world| (world.digest() >> 32) as u32)
}

/// Shows the position that a link names, and warns if replaying the link gave a different run than the one that was shared.
pub(crate) fn arrive(player: &mut Player, arrival: LinkDestination) {
    let (at, digest) = match arrival {
        LinkDestination::Step(at, digest) => (at, digest),
        LinkDestination::Named(name) => return places::go(player, &name),
    };
    questions::skip_to(player, &Anchor::Step(at).to_string());
    player.jump(at);
    if player.run.at() != at {
        player.status.say(
            NoticeKind::Limit,
            text!("The run in this link ends too early. The link was probably cut off, or made with another version of the rules. Copy the whole link again.", "链接中的运行提前结束了。链接很可能被截断，也可能用的是另一版规则。请重新复制完整的链接。"),
        );
    } else if self::digest(&player.run) != digest {
        player.status.say(
                NoticeKind::Limit,
                text!("This link was made with another version of the rules. Its commands ran again, but the run went differently.", "这个链接用的是另一版规则。其中的命令已重新执行，但运行过程与当时不同。"),
            );
    }
}
