//! `backup accept`: the operator confirms that the server's present data is meant to replace the
//! history in the vault.

use serde::Serialize;

use super::setup::Setup;
use crate::args::AcceptOptions;
use crate::backup::breaks::Break;
use crate::backup::history::History;
use crate::backup::vault::VaultDir;
use crate::backup::verdict::ServerVerdict;
use crate::output::{self, CliError};

#[derive(Serialize)]
struct AcceptJson<'a> {
    accepted: &'a [Break],
}

/// It accepts only what a job has reported, so it never covers a loss that comes later.
pub fn accept(options: &AcceptOptions) -> Result<bool, CliError> {
    let (mut vault, setup) = Setup::lock_vault(&options.vault)?;
    let mut accepted = Vec::from_iter(vault.open_breaks().cloned());
    let alone = turned_standalone(&vault, &setup);
    accepted.extend(alone.clone());
    if !accepted.is_empty() || vault.breaks_fault().is_some() {
        vault.change_breaks(|all| {
            all.breaks.extend(alone);
            all.accept_all();
        })?;
    }
    accepted.iter_mut().for_each(|it| it.is_accepted = true);
    if options.json {
        let accepted = &accepted;
        return output::print_json(&AcceptJson { accepted }).map(|()| true);
    }
    let each = |it: &Break| {
        let after = &it.after;
        format!("accepted that {it}\nthe chain of {after} stays until you delete its folders\n")
    };
    match accepted.is_empty() {
        true => output::print("no job has reported a break, so there is nothing to accept\n")?,
        false => output::print(&String::from_iter(accepted.iter().map(each)))?,
    }
    Ok(true)
}

/// A job records no break for this, because it passes again once the member has rejoined.
fn turned_standalone(vault: &VaultDir, setup: &Setup) -> Option<Break> {
    let history = History::of(vault, &setup.source);
    let (first, verdict) = history.last_answered()?;
    let after = history.last_good().filter(|it| it.id != *first)?;
    (verdict.server == ServerVerdict::Standalone).then(|| Break {
        after: after.id.clone(),
        first: first.clone(),
        why: "the member now runs standalone".to_owned(),
        is_accepted: true,
    })
}
