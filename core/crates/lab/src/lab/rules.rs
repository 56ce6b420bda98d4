//! What a front end reads to show the protocol's rules beside the stage.

use zablab_view::rules::{Clause, Rule, switches_of};

use super::Lab;
use crate::playing::rules::RulesView;

impl Lab {
    pub fn rules(&self) -> Option<RulesView> {
        self.open_rule.view(&self.player)
    }

    pub const fn open_rule(&self) -> Option<Rule> {
        self.open_rule.rule
    }

    /// The clauses of the protocol's rules whose switch is off in this run.
    pub fn struck_clauses(&self) -> Vec<&'static Clause> {
        let config = self.player.run.branch().timeline.world().config();
        switches_of(config).off().filter_map(Clause::of).collect()
    }

    /// Turns the rules, if they are open, to the one that has fired since the last call.
    pub fn follow_rules(&mut self) {
        self.open_rule.follow(&self.player);
    }
}
