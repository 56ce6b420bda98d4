//! Keeps two things in the picture after the simulation has discarded them, because the lesson's next text refers to them: the
//! votes that decided an election, and the messages that a chapter lists in its `show` setting.

use std::sync::Arc;

use super::scene::{Count, Counted, ReceivedVote, Scene};
use super::sends::{DeliveryState, Send};
use super::state::{ShownRole, VoteState};
use crate::facts::votes::VoteComparison;
use crate::stage::story::Story;
use zablab_sim::protocol::Config;
use zablab_sim::protocol::zab::election::Vote;

pub(crate) fn add(scenes: &mut [Arc<Scene>], story: &Story, config: &Config) {
    let mut first_votes = vec![None; scenes.first().map_or(0, |it| it.state.servers.len())];
    for at in 1..scenes.len() {
        let (earlier, rest) = scenes.split_at_mut(at);
        let (before, scene) = (&*earlier[at - 1], Arc::make_mut(&mut rest[0]));
        if (story.focus.elections || scene.draws_all_messages) && !story.is_bare {
            keep_ballots(scene, before, &mut first_votes, config);
        }
        let mut pointing = story.chapters.iter().filter(|it| !it.pointed.is_empty());
        let next = pointing.find(|it| scene.steps <= it.steps);
        if let Some(chapter) = next.filter(|_| !before.is_stop) {
            keep_messages(scene, before, &chapter.pointed);
        }
    }
}

/// Keeps the result of an election visible until discovery begins. Each server shows its initial vote beside the winning vote.
fn keep_ballots(
    scene: &mut Scene,
    before: &Scene,
    first_votes: &mut [Option<Vote>],
    config: &Config,
) {
    let is_discovering = scene.sends.iter().any(|it| {
        it.course == DeliveryState::Arrives && it.word != "notification" && it.is_between_servers()
    });
    let now = scene.state.servers.iter_mut().zip(&mut scene.activities);
    for ((server, activity), (old, first)) in now.zip(before.state.servers.iter().zip(first_votes))
    {
        let Some(ballot) = &old.ballot else {
            *first = None;
            continue;
        };
        if ballot.vote.leader == server.id {
            *first = Some(ballot.vote);
        }
        let ballot = &activity
            .quorum_ballot
            .clone()
            .unwrap_or_else(|| ballot.clone());
        let leader = match server.role {
            ShownRole::Elected => Some(server.id),
            ShownRole::Joining => server.follows,
            _ => None,
        };
        // Skip a server that joins an already established leader, because it has compared no votes that could be shown.
        if is_discovering || leader != Some(ballot.vote.leader) || server.current != old.current {
            continue;
        }
        activity.counts = vec![Count {
            of: Counted::Votes(ballot.vote),
            have: ballot.agreeing.clone(),
            lists: old.lists.clone(),
        }];
        activity.comparison = first
            .filter(|it| *it != ballot.vote)
            .map(|own| ReceivedVote {
                votes: VoteComparison::of(ballot.vote, own, config),
                is_adopted: true,
            });
        Arc::make_mut(server).ballot = Some(VoteState {
            waits: false,
            ..ballot.clone()
        });
    }
}

/// Keeps the delivered messages whose names are in `words` visible until the next chapter, or until another message of the same
/// kind is sent between the same endpoints.
fn keep_messages(scene: &mut Scene, before: &Scene, words: &[String]) {
    let stays = |old: &&Send| {
        let is_like = |it: &Send| (it.word, it.from, it.to) == (old.word, old.from, old.to);
        old.course == DeliveryState::Arrives
            && words.iter().any(|it| it.eq_ignore_ascii_case(old.word))
            && !scene.sends.iter().any(is_like)
    };
    let kept = before.sends.iter().filter(stays).map(|old| Send {
        is_earlier: true,
        resumes: false,
        phase: 0,
        ..old.clone()
    });
    // The kept messages come first, so that their arrows are drawn in the same lanes as in the previous scene.
    scene.sends = kept.chain(scene.sends.iter().cloned()).collect();
}
