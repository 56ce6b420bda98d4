//! Which sets of servers the protocol accepts as enough, with the defects that a run turns on.
//! The views ask here too. The checker has a rule of its own, which is always the safe one.

use super::config::Config;
use super::rules::Protocol;
use super::switch::Switch;
use zablab_store::base::ServerId;
use zablab_store::model::Ensemble;

/// Whether `set` can elect a leader and keep it in office. If `Switch::StrictQuorum` is off,
/// exactly half of the voters is wrongly accepted too.
pub fn may_lead(config: &Config, list: &Ensemble, set: &[ServerId]) -> bool {
    if config.switches.on(Switch::StrictQuorum) {
        return list.is_quorum(set.iter().copied());
    }
    set.iter().filter(|id| list.is_voter(**id)).count() * 2 >= list.voters.len()
}

/// Whether a leader takes the answers of `set` for those of a quorum. If
/// `Switch::ObserversDoNotCount` is off, observers wrongly count like voters.
pub(super) fn has_answered(config: &Config, list: &Ensemble, set: &[ServerId]) -> bool {
    if config.switches.on(Switch::ObserversDoNotCount) {
        return may_lead(config, list, set);
    }
    set.len() > list.voters.len() / 2
}

/// Whether a write is committed once `set` has acknowledged it.
pub fn may_commit(config: &Config, list: &Ensemble, set: &[ServerId]) -> bool {
    match config.protocol {
        Protocol::Zab => has_answered(config, list, set),
        other => other.is_enough(list, set),
    }
}
