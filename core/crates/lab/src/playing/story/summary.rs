//! Words the sentences of a result, and divides them into its headline, its text and its fold.

use zablab_store::base::Text;
use zablab_store::phrase::{Phrase, Wording};
use zablab_view::result::{Report, SHOWN_MAX};

use crate::content::lesson::task::shortfall::Shortfall;
use crate::playing::consequence::{Consequence, RunResult};
use crate::playing::player::Player;

pub(super) struct Summary(pub(super) Report);

impl Summary {
    pub(super) fn of(main: Vec<Phrase>) -> Self {
        Self(Report {
            main,
            ..Report::default()
        })
    }

    /// Leads with the goal that a task's attempt has missed. Its `cause` follows, or without one
    /// the outcome of the last action and the first reason for that. The rest is folded away.
    pub(super) fn of_attempt(
        mut self,
        shortfall: &Shortfall,
        cause: Option<Vec<Phrase>>,
        player: &Player,
    ) -> RunResult {
        let report = &mut self.0;
        let folded = match cause {
            Some(cause) => std::mem::replace(&mut report.main, cause),
            None => report.main.split_off(report.main.len().min(SHOWN_MAX - 1)),
        };
        report.details.splice(..0, folded);
        report.is_success = false;
        let goal = &shortfall.label;
        let head = phrase!("Not yet: {goal}", "还没做到：{goal}"; goal);
        report.main.insert(0, head);
        let mut result = self.worded(player);
        if let Some(instead) = &shortfall.instead {
            let instead = with_wording(player, |wording| instead.worded(wording));
            result.own.text = Text::joined([instead, result.own.text], " ", "");
        }
        result
    }

    pub(super) fn worded(&self, player: &Player) -> RunResult {
        let Report {
            main,
            details,
            is_success,
            lesson,
        } = &self.0;
        with_wording(player, |wording| {
            let joined =
                |all: &[Phrase]| Text::joined(all.iter().map(|it| it.worded(wording)), " ", "");
            let consequence = |all: &[Phrase], is_success| {
                let (head, text) = all.split_first()?;
                Some(Consequence {
                    head: head.worded(wording),
                    text: joined(text),
                    details: Text::default(),
                    is_success,
                })
            };
            let (shown, rest) = main.split_at(main.len().min(SHOWN_MAX));
            RunResult {
                own: Consequence {
                    details: joined(&[rest, details].concat()),
                    ..consequence(shown, *is_success).unwrap_or_default()
                },
                lesson: consequence(lesson, false),
            }
        })
    }
}

/// Names clients, backups and writes as the stage does.
pub(crate) fn with_wording<T>(player: &Player, word: impl FnOnce(&Wording<'_>) -> T) -> T {
    let guide = player.run.lesson().and_then(|it| it.guide.as_ref());
    let people = guide.map(|it| it.client_names()).unwrap_or_default();
    let shot = player.staging().and_then(|staging| staging.shot());
    let mut wording = Wording::new(shot.map(|shot| shot.notation()).unwrap_or_default());
    if !player.reader.uses_script_names {
        wording.people = &people;
    }
    wording.backups = guide.map(|guide| &guide.backups[..]).unwrap_or_default();
    word(&wording)
}
