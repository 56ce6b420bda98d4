//! Faults of a whole data centre: all its machines lose power, or their link to the outside, in one step.

use super::command::{CrashKind, SiteChange};
use super::message::End;
use super::refusal::Refusal;
use super::step::Outcome;
use super::world::World;
use crate::protocol::Site;

impl World {
    pub(super) fn change_site(
        &mut self,
        name: &str,
        change: SiteChange,
        outcomes: &mut Vec<Outcome>,
    ) -> Result<(), Refusal> {
        let site = self.config.sites.iter().find(|site| site.name == name);
        let site = site
            .cloned()
            .ok_or_else(|| Refusal::NoSite(name.to_owned()))?;
        if !self.would_change_site(&site, change) {
            return Err(Refusal::SiteState(site.name));
        }
        let machines = site.servers.iter().copied();
        let machines: Vec<_> = machines.filter(|id| !self.host(*id).is_spare).collect();
        match change {
            SiteChange::PowerOff => {
                for id in machines {
                    if self.host(id).has_power() {
                        self.die(id, CrashKind::Power, None, None, outcomes);
                    }
                }
            }
            SiteChange::PowerOn => {
                for id in machines {
                    if !self.host(id).has_power() {
                        self.start_process(id);
                    }
                }
            }
            SiteChange::Cut => {
                for (inside, outside) in self.links_out_of(&site) {
                    self.cut(inside, outside, outcomes);
                }
            }
            SiteChange::Heal => {
                for (inside, outside) in self.links_out_of(&site) {
                    self.heal(inside, outside, outcomes);
                }
            }
        }
        Ok(())
    }

    /// False if the site is already in the state that `change` leads to.
    pub fn would_change_site(&self, site: &Site, change: SiteChange) -> bool {
        let hosts = site.servers.iter().map(|id| self.host(*id));
        let mut power = hosts
            .filter(|host| !host.is_spare)
            .map(|host| host.has_power());
        let mut cuts = self
            .links_out_of(site)
            .into_iter()
            .map(|(a, b)| self.is_cut(a, b));
        match change {
            SiteChange::PowerOff => power.any(|is_on| is_on),
            SiteChange::PowerOn => power.any(|is_on| !is_on),
            SiteChange::Cut => cuts.any(|is_cut| !is_cut),
            SiteChange::Heal => cuts.any(|is_cut| is_cut),
        }
    }

    /// The links between a site (a data centre) and everything else. A client belongs to the site of the server that it tried
    /// first.
    fn links_out_of(&self, site: &Site) -> Vec<(End, End)> {
        let servers = self
            .hosts
            .iter()
            .map(|it| (End::Server(it.id), Some(it.id)));
        let clients = self
            .clients
            .iter()
            .filter(|it| !it.has_left())
            .map(|it| (End::Client(it.id), it.first_server()));
        let (mut inside, mut outside) = (Vec::new(), Vec::new());
        for (end, home) in servers.chain(clients) {
            match home.is_some_and(|id| site.servers.contains(&id)) {
                true => inside.push(end),
                false => outside.push(end),
            }
        }
        let pairs = inside
            .iter()
            .flat_map(|a| outside.iter().map(move |b| (*a, *b)));
        pairs
            .filter(|pair| !matches!(pair, (End::Client(_), End::Client(_))))
            .collect()
    }
}
