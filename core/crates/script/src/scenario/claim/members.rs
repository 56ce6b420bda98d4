//! Evaluates the conditions of `until` and `expect` that concern the member lists in the servers' files.

use super::ClaimContext;
use crate::scenario::ast::On;
use crate::scenario::print::member_list;
use zablab_sim::protocol::Membership;
use zablab_sim::world::Host;

impl ClaimContext<'_> {
    /// Whether `on` selects at least one server, and `holds` is true for the member lists that each selected server has on disk.
    /// A server that `on` names explicitly is checked even if it is down.
    pub(super) fn all_lists(&self, on: &On, holds: impl Fn(&Membership) -> bool) -> bool {
        let hosts = self.hosts(on);
        let at = |host: &&Host| !host.is_spare && holds(&host.member_files.membership);
        !hosts.is_empty() && hosts.iter().all(at)
    }

    pub(super) fn lists_text(&self, on: &On) -> String {
        let said: Vec<String> = self.hosts(on).into_iter().map(lists_of).collect();
        match said.is_empty() {
            true => "every server is down".to_owned(),
            false => said.join("; "),
        }
    }
}

fn lists_of(host: &Host) -> String {
    if host.is_spare {
        return format!("{} has not been added", host.id);
    }
    let Membership { active, pending } = &host.member_files.membership;
    let pending = pending
        .as_ref()
        .map(|it| format!(", pending {}", member_list(&it.ensemble)));
    let (list, pending) = (member_list(&active.ensemble), pending.unwrap_or_default());
    format!("{}: {list} in version {}{pending}", host.id, active.version)
}
