//! A map under one setting of the ensemble, from the script to its grid, and the settings that are worth comparing.

use std::sync::Arc;

use zablab_script::scenario::{Action, Images, Program};
use zablab_sim::protocol::{Config, Profile, Protocol};
use zablab_store::base::Text;

use super::grid::Grid;
use super::plan::Planner;
use super::request::{MapError, MapRequest};
use super::stretch::Survey;
use super::view::Alternative;
use crate::base::other_rules::with_rules;

/// How far the map of one setting is on its way from the script to a grid.
#[derive(Clone, Debug)]
pub(super) enum MapPreparation {
    Surveying(Box<Survey>),
    Planning(Box<Planner>),
    Ready(Grid),
    Failed(MapError),
}

impl MapPreparation {
    pub(super) fn new(
        program: &Program,
        images: &Images,
        request: &MapRequest,
        lesson_end: u32,
    ) -> Self {
        Survey::new(program, images, request, lesson_end)
            .map_or_else(Self::Failed, |it| Self::Surveying(Box::new(it)))
    }

    pub(super) const fn grid(&self) -> Option<&Grid> {
        match self {
            Self::Ready(grid) => Some(grid),
            _ => None,
        }
    }

    pub(super) const fn is_preparing(&self) -> bool {
        matches!(self, Self::Surveying(_) | Self::Planning(_))
    }

    /// Plays one step of the script.
    pub(super) fn prepare(&mut self, images: &Images, request: &MapRequest) {
        let next = match self {
            Self::Surveying(survey) => survey.step(request).map(|found| {
                found.map(|it| Self::Planning(Box::new(Planner::new(it, images, request))))
            }),
            Self::Planning(planner) => planner.step(images, request).map(|is_over| {
                is_over.then(|| Self::Ready(Grid::new(planner.take_plan(), request.fault)))
            }),
            Self::Ready(_) | Self::Failed(_) => Ok(None),
        };
        if let Some(next) = next.unwrap_or_else(|error| Some(Self::Failed(error))) {
            *self = next;
        }
    }
}

/// The program with other options in its `ensemble` line.
pub(super) fn under_rules(program: &Program, rules: &str) -> Result<Program, MapError> {
    let config = with_rules(&program.config(), rules).map_err(|error| {
        MapError::Request(text!("“{rules}” is no setting of an ensemble: {why}", "“{rules}”不是有效的集群设置：{why}"; rules, why = error.problem.text()))
    })?;
    let mut changed = program.with_config(Arc::new(config));
    for line in &mut changed.lines {
        // A recorded run counts the events of an instant, but the other run has its events at other times.
        if let Action::At { after, .. } = &mut line.action {
            *after = after.filter(|it| *it == 0);
        }
    }
    Ok(changed)
}

/// The settings that undo what is unusual in `config` come first.
pub(super) fn alternatives(config: &Config) -> Vec<Alternative> {
    let mut all = Vec::new();
    let mut offer = |name: Text, rules: &str| {
        if with_rules(config, rules).is_ok_and(|it| it != *config) {
            all.push(Alternative {
                name,
                rules: rules.to_owned(),
            });
        }
    };
    offer(text!("With fsync", "使用 fsync"), "force-sync=yes");
    offer(text!("With ZAB", "使用 ZAB"), "protocol=zab");
    offer(
        text!("With all corrections", "启用全部修正"),
        "profile=zablab off= on=",
    );
    offer(text!("Without fsync", "不使用 fsync"), "force-sync=no");
    if config.protocol == Protocol::Zab {
        offer(
            text!("ACK before fsync", "先 ACK，后 fsync"),
            "off=fsync-before-ack",
        );
    }
    for release in Profile::ALL.into_iter().filter(|it| *it != Profile::Zablab) {
        let name = release.name();
        offer(
            Text::same(format!("ZooKeeper {name}")),
            &format!("profile={name}"),
        );
    }
    all
}
