//! Tests the cause of the open answer to "Why?" by replays, and shows the run without it.

use std::sync::Arc;

use zablab_sim::history::Recorded;
use zablab_view::why::{Experiment, Explainer};

use super::jobs::LabJobs;
use super::map::Maps;
use super::removal::Removal;
use super::what_if::WhatIfReplay;
use crate::playing::controls;
use crate::playing::player::Player;
use crate::playing::story::why::{scripted_among, with_wording};
use crate::playing::why::{Inquiry, WhyView};

/// Begins to test the open answer, unless that has been done. The player stands at its moment.
pub(crate) fn begin(player: &mut Player) {
    let Some(view) = &mut player.why else {
        return;
    };
    let is_new = |index: &usize| player.inquiries.iter().all(|it| it.index != *index);
    let Some((index, world)) = view.open.filter(is_new).zip(player.run.world()) else {
        return;
    };
    let branch = &player.run.branches()[player.run.shown()];
    let explainer = Explainer {
        timeline: &branch.timeline,
        writes: &branch.writes(world),
    };
    let answer = &mut view.answers[index];
    let experiment = Experiment::new(explainer, &answer.facts);
    answer.is_testing = experiment.is_some();
    player
        .inquiries
        .extend(experiment.map(|experiment| Inquiry {
            index,
            branch: Arc::clone(branch),
            experiment,
            finding: None,
        }));
}

pub(crate) fn is_busy(player: &Player) -> bool {
    let open = player.why.as_ref().and_then(WhyView::opened);
    open.is_some_and(|it| it.is_testing)
}

/// Simulates at most `steps` steps for the open answer, which gets its third sentence in the end.
pub(crate) fn advance(player: &mut Player, steps: u64) -> Option<()> {
    let index = player.why.as_ref()?.open?;
    let inquiry = player.inquiries.iter_mut().find(|it| it.index == index)?;
    let branch = Arc::clone(&inquiry.branch);
    let finding = inquiry.experiment.advance(&branch.timeline, steps)?;
    inquiry.finding = Some(finding.clone());
    let (scripted, mut view) = (scripted_among(player, &finding), player.why.take()?);
    let answer = &mut view.answers[index];
    with_wording(player, |wording| {
        answer.conclude(&finding, &scripted, &branch.timeline, wording);
    });
    // A run file is the record of real programs, and cannot be edited.
    answer.has_other_run &= player.recording.is_none();
    player.why = Some(view);
    player.status.mark_changed();
    Some(())
}

/// Starts the job that builds the run without the commands that the open answer blames.
pub(crate) fn show_other_run(player: &mut Player, jobs: &mut LabJobs, watch: bool) -> Option<()> {
    let view = player.why.as_ref()?;
    let question = &view
        .opened()
        .filter(|it| it.has_other_run)?
        .facts
        .wait
        .question;
    let inquiry = player
        .inquiries
        .iter()
        .find(|it| Some(it.index) == view.open)?;
    let finding = inquiry.finding.as_ref()?;
    let blamed: Vec<Recorded> = finding.commands().into_iter().cloned().collect();
    let branch = &inquiry.branch;
    let asked = question.request(&branch.writes(&branch.timeline.world_at(view.asked_at.steps)));
    let removal = Removal::of_answer(&blamed, finding.other_ending(question)?, asked, watch);
    let other = inquiry.experiment.other_run(finding)?;
    jobs.replay(WhatIfReplay::of_answer(&player.run, other, removal), player);
    Some(())
}

/// Whether the run without an answer's cause is shown, and the reader has not acted in it.
pub(crate) fn shows_other_run(player: &Player) -> bool {
    matches!(player.asking, Some((edition, _)) if edition == player.run.edition())
}

/// Returns to the open answer, and leaves no branch and no edit behind. The view and the speed stay
/// as the reader has last chosen them.
pub(crate) fn leave_other_run(player: &mut Player, maps: &mut Maps) {
    let is_shown = shows_other_run(player);
    let Some((_, asking)) = player.asking.take_if(|_| is_shown) else {
        return;
    };
    let (is_story, wants_stage) = (player.mode().is_story(), player.wants_stage);
    let (speed, old) = (player.clock.speed(), asking.run.edition());
    player.return_to(*asking);
    let new = player.run.edition();
    maps.renumber(old, new);
    let varied = player.variation.as_mut().map(|((edition, _), _)| edition);
    for edition in varied.into_iter().chain(&mut player.shared_edition) {
        *edition = if *edition == old { new } else { *edition };
    }
    player.clock.set_speed(speed);
    controls::set_story(player, is_story);
    controls::show_stage(player, wants_stage);
}
