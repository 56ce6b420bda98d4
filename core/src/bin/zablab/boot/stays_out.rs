//! Explains why a server runs but does not serve, from the decisions that kept it out.

use std::collections::BTreeMap;

use zablab_core::base::ServerId;
use zablab_core::protocol::{Decision, HaltReason};
use zablab_core::storage::ReadFiles;
use zablab_core::storage::epochs::{EpochFile, epoch_in};
use zablab_core::storage::judge::RestoreNote;
use zablab_core::storage::judge::next_step;
use zablab_core::view::caption::Caption;
use zablab_core::view::text::{ToPhrase, Wording};
use zablab_core::world::Host;
use zablab_core::world::host::DownReason;

/// How much a decision explains. A server that was turned away also leaves and votes again, and
/// that must not hide the cause.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
enum Weight {
    Votes,
    Leaving,
    Refusal,
}

/// For each server, the decision that best explains its absence, and who made it.
#[derive(Default)]
pub struct Obstacles(BTreeMap<ServerId, (Weight, ServerId, Decision)>);

impl Obstacles {
    pub fn note(&mut self, by: ServerId, decision: &Decision) {
        let (server, weight) = match *decision {
            Decision::RefusedEpoch { .. } => (by, Weight::Refusal),
            Decision::FollowerAhead { follower, .. } => (follower, Weight::Refusal),
            Decision::LearnerHasNewerMembers { learner, .. } => (learner, Weight::Refusal),
            Decision::WentLooking { .. } => (by, Weight::Leaving),
            Decision::TooFewVotes { .. } => (by, Weight::Votes),
            Decision::Serving | Decision::Established { .. } => {
                self.0.remove(&by);
                return;
            }
            _ => return,
        };
        if self.0.get(&server).is_none_or(|known| known.0 <= weight) {
            self.0.insert(server, (weight, by, decision.clone()));
        }
    }

    /// The notes for a server that does not serve, and what to do about it.
    pub fn in_words(
        &self,
        host: &Host,
        restore: Option<RestoreNote>,
        wording: &Wording<'_>,
    ) -> (Vec<String>, Option<String>) {
        let Some(peer) = &host.process else {
            let refuses = matches!(host.down, Some(DownReason::Halted(HaltReason::Refused(_))));
            let next = "zablab recover on its directory looks for the smallest repair";
            return (Vec::new(), refuses.then(|| next.to_owned()));
        };
        let Some((_, by, decision)) = self.0.get(&host.id) else {
            return (
                vec!["stays out: it finds no leader that a quorum follows".to_owned()],
                None,
            );
        };
        let Decision::RefusedEpoch { offered, accepted } = decision else {
            let caption = Caption::Decided(*by, decision.clone());
            return (
                vec![format!(
                    "stays out: {}",
                    caption.phrase().worded(wording).en
                )],
                None,
            );
        };
        let mut notes = vec![format!(
            "stays out: it has accepted epoch {accepted}, which is higher than the leader's epoch \
             {offered}"
        )];
        // Its promise must stand, so the others have to move on to a higher epoch.
        let rejoin = format!(
            "stop all members, and raise every lower acceptedEpoch to {accepted}. On this one, {}, \
             and start it last",
            next_step::set_aside().en
        );
        // A vote carries the current epoch, so an epoch that was only accepted wins nothing.
        let current = host.disk.content(EpochFile::Current.name()).map(epoch_in);
        let can_win =
            matches!(current, Some(Ok(it)) if it > *offered) && peer.ensemble().is_voter(host.id);
        if can_win {
            notes.push("its data can win the next election, and replace that of the others".into());
        }
        let keep = "to keep its data, give every member a copy of it, and move their old version-2 \
                    away before any starts, also that in dataLogDir";
        // A leader below the restored epoch has the data that the restore gave up.
        let next = if restore.is_some_and(|note| *offered < note.epoch) {
            format!("it was restored, and the others were not: {keep}")
        } else if can_win {
            // If the others only lack their volumes, either choice would lose their newest writes.
            format!(
                "first check that the volumes of the others are mounted. Then, {keep}. To keep \
                 that of the others, {rejoin}"
            )
        } else {
            format!("if the others have the right data, {rejoin}")
        };
        (notes, Some(next))
    }
}
