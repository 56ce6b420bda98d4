//! Holds back what an address or a host asks for while a script is loading.
//!
//! Until the script has run, the lab holds the previous run. A moment would be looked up in that
//! one, and be forgotten when it is replaced.

use std::mem;

use yew::html::Scope;
use zablab_lab::WorkKind;

use super::App;
use crate::browser::host::HostRequest;

pub(super) enum Postponed {
    Moment(String),
    Host(HostRequest),
}

impl App {
    pub(super) fn is_loading(&self) -> bool {
        let work = self.session.lab.borrow().working();
        work.is_some_and(|work| matches!(work.kind, WorkKind::Script | WorkKind::Restore))
    }

    /// A moment is outdated by another address or lesson. A host's requests stay, because they may
    /// carry a score or a student's work.
    pub(super) fn forget_postponed_moment(&mut self) {
        self.postponed
            .retain(|request| matches!(request, Postponed::Host(_)));
    }

    /// Carries the requests out in their order, once loading has ended. If one of them loads
    /// another script, the later ones are postponed again.
    pub(super) fn follow_postponed(&mut self, link: &Scope<Self>) {
        if self.is_loading() {
            return;
        }
        for request in mem::take(&mut self.postponed) {
            match request {
                Postponed::Moment(at) => self.follow_moment(at),
                Postponed::Host(asked) => self.on_host(link, asked),
            }
        }
    }
}
