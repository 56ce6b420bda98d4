//! Decides how far back the questions of "Why?" reach.

use zablab_view::why::{Answer, Explainer, Finding};

use super::result::{own_start, start_of_pause};
pub(crate) use super::summary::with_wording;
use crate::playing::player::Player;
use crate::playing::why::{WhyAnswer, WhyView};
use crate::run::Origin;

/// Older events raise no question, so that the cost does not grow with the run.
const RECENT_STEPS: u64 = 3_000;

/// The questions about what waits now, and about what has happened after `since` steps.
pub(super) fn answers_since(player: &Player, since: u64) -> Vec<Answer> {
    explained(player, since, |explainer, since, _| {
        explainer.answers(since)
    })
}

fn explained(
    player: &Player,
    since: u64,
    select: fn(Explainer<'_>, u64, u64) -> Vec<Answer>,
) -> Vec<Answer> {
    let (branch, at) = (player.run.branch(), player.run.at());
    player.run.world().map_or_else(Vec::new, |world| {
        let explainer = Explainer {
            timeline: &branch.timeline,
            writes: &branch.writes(world),
        };
        let earliest = at.saturating_sub(RECENT_STEPS);
        select(
            explainer,
            since.max(earliest),
            earliest.max(own_start(player)),
        )
    })
}

/// The steps of the blamed commands that a lesson has given, and not the reader.
pub(crate) fn scripted_among(player: &Player, finding: &Finding) -> Vec<u64> {
    let run = &player.run;
    if run.lesson().is_none() {
        return Vec::new();
    }
    let start = player.reader.unplanned_from(run).unwrap_or(0);
    let own = run.branch().own_actions(start);
    let is_own = |step: &u64| own.iter().copied().flatten().any(|it| it.at_step == *step);
    let steps = finding.commands().into_iter().map(|it| it.at_step);
    steps.filter(|it| !is_own(it)).collect()
}

pub(crate) fn view(player: &Player) -> WhyView {
    let run = &player.run;
    let Some(world) = run.world().filter(|_| player.mode().may_ask_why()) else {
        return WhyView::default();
    };
    // A reader has seen the results of their earlier actions, but not those inside a script.
    let last = run
        .last_action()
        .filter(|_| matches!(run.origin(), Origin::Lesson | Origin::Sandbox));
    let answers = explained(
        player,
        last.map_or(0, |(step, _)| start_of_pause(run, step)),
        |explainer, since, earliest| explainer.questions_with_losses(since, earliest),
    );
    WhyView {
        answers: with_wording(player, |wording| {
            answers
                .iter()
                .map(|it| WhyAnswer::of(it, (&run.branch().timeline, world), wording))
                .collect()
        }),
        open: None,
        details: player
            .reader
            .consequence()
            .map(|it| it.own.details.clone())
            .unwrap_or_default(),
        asked_at: player.position(),
    }
}
