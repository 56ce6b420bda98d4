//! The keys of an address that are settings of the lab. The address bar and shared links both get
//! them from here.

use zablab_view::rules::Rule;
use zablab_view::stage::StageLayout;

use super::address::Address;
use super::key::Key;
use crate::features::action::Action;
use crate::lab::Lab;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LabOptions {
    is_beside: bool,
    layout: Option<StageLayout>,
    has_consoles: bool,
    rule: Option<Rule>,
}

impl LabOptions {
    pub fn of(lab: &Lab) -> Self {
        Self {
            is_beside: lab.compares() == Some(true),
            layout: lab.linked_layout(),
            has_consoles: lab.wants_consoles() == Some(true),
            rule: lab.open_rule(),
        }
    }

    pub fn named_by(address: &Address) -> Self {
        let layout = address
            .get(Key::Layout)
            .and_then(|it| StageLayout::named(&it));
        let storage = address
            .get(Key::Server)
            .and_then(|it| StageLayout::storage_of(&it));
        Self {
            is_beside: address.is_on(Key::Beside),
            layout: storage
                .filter(|_| layout.is_none_or(StageLayout::is_storage))
                .or(layout),
            has_consoles: address.is_on(Key::Consoles),
            rule: address.get(Key::Rule).and_then(|id| Rule::from_id(&id)),
        }
    }

    pub fn written_into(self, address: Address) -> Address {
        let Self {
            is_beside,
            layout,
            has_consoles,
            rule,
        } = self;
        let server = layout
            .and_then(StageLayout::server)
            .map(|it| it.0.to_string());
        address
            .with(Key::Beside, is_beside.then_some("on"))
            .with(Key::Layout, layout.map(StageLayout::word))
            .with(Key::Server, server.as_deref())
            .with(Key::Consoles, has_consoles.then_some("on"))
            .with(Key::Rule, rule.map(Rule::id))
    }

    pub fn apply_at_start(self, lab: &mut Lab) {
        if self.has_consoles {
            lab.dispatch(match lab.is_sandbox() {
                true => Action::ShowConsoles(true),
                false => Action::ShowConsolesEverywhere,
            });
        }
        if self.is_beside {
            lab.dispatch(Action::Beside(true));
        }
    }

    /// Applies what opening a lesson would reset.
    pub fn apply_when_loaded(self, lab: &mut Lab) {
        let missing = Self {
            is_beside: self.is_beside && lab.compares() == Some(false),
            has_consoles: self.has_consoles && lab.wants_consoles() == Some(false),
            ..self
        };
        missing.apply_at_start(lab);
        if let Some(layout) = self.layout {
            lab.dispatch(Action::KeepLayout(layout));
        }
        if self.rule.is_some() {
            lab.dispatch(Action::OpenRule(self.rule));
        }
    }
}
