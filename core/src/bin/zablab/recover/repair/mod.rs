//! Finds the smallest repair for files that a server refuses, by trying repairs in memory.
//!
//! ```text
//!   plan   the changes that an operator can make, and the files after them
//!   trial  recovers from those files, and gives a tree or the changes that are worth trying next
//!   loss   what a repair gives up
//!   cause  what the files tell about a refusal
//! ```

mod cause;
mod loss;
mod plan;
mod trial;

use std::collections::VecDeque;

use zablab_core::model::Zxid;
use zablab_core::storage::judge::next_step;
use zablab_core::storage::{RecoverOptions, Recovery};

pub use self::cause::cause;
use self::loss::Loss;
use self::plan::{Plan, Repaired};
use self::trial::StartResult;
use crate::server_files::data_dir::DataDir;

/// Each trial is a whole recovery, so a large directory gets fewer: after `TRIALS_MIN` of them,
/// the search ends once they have covered `BYTES_MAX`.
const TRIALS_MAX: usize = 16;
const TRIALS_MIN: usize = 3;
const BYTES_MAX: u64 = 1 << 30;

/// What to do about refused files.
pub struct Advice {
    pub words: String,
    /// Where the server starts afterwards, if a repair was found.
    pub zxid: Option<Zxid>,
}

/// A plan that gives a tree which once existed.
struct Repair {
    plan: Plan,
    zxid: Zxid,
    loss: Loss,
}

/// Advises on the files in `dir`, which gave the recovery `refused` under `rules`.
pub fn advice(dir: &DataDir, rules: &RecoverOptions, refused: &Recovery) -> Advice {
    let untouched = Repaired::new(dir, rules);
    let steps = trial::next_steps(&untouched, refused).into_iter();
    let mut waiting: VecDeque<_> = steps.map(|step| (untouched.clone(), step)).collect();
    let (mut tried, mut bytes) = (Vec::new(), 0);
    let mut repairs: Vec<Repair> = Vec::new();
    let mut fallback = next_step::other_data();
    while let Some((files, step)) = waiting.pop_front() {
        if tried.len() >= TRIALS_MAX || (tried.len() >= TRIALS_MIN && bytes > BYTES_MAX) {
            break;
        }
        // Plans of the same size are still tried, because the operator may prefer one of them.
        let is_enough = |it: &Repair| it.loss.is_nothing() && it.plan.size() <= files.plan.size();
        if repairs.iter().any(is_enough) {
            continue;
        }
        let Some(mut files) = files.after(step).filter(|it| !tried.contains(&it.plan)) else {
            continue;
        };
        tried.push(files.plan.clone());
        match trial::run(&mut files, &mut bytes) {
            StartResult::Starts(zxid, loss) => repairs.push(Repair {
                plan: files.plan,
                zxid,
                loss,
            }),
            StartResult::Needs(steps) => {
                waiting.extend(steps.into_iter().map(|it| (files.clone(), it)))
            }
            StartResult::UnknownBeginning if files.plan.size() == 1 => {
                fallback = next_step::trust_logs()
            }
            StartResult::UnknownBeginning => {}
        }
    }
    repairs.sort_by_key(|it| {
        (
            std::cmp::Reverse(it.zxid),
            !it.loss.is_nothing(),
            it.plan.size(),
        )
    });
    Advice {
        zxid: repairs.first().map(|it| it.zxid),
        words: in_words(&repairs).unwrap_or(fallback.en),
    }
}

/// Names the first repair, and those that are just as good.
fn in_words(repairs: &[Repair]) -> Option<String> {
    let Repair { plan, zxid, loss } = repairs.first()?;
    let equals = repairs
        .iter()
        .filter(|it| (it.zxid, &it.loss, it.plan.size()) == (*zxid, loss, plan.size()));
    let ways: Vec<String> = equals.map(|it| it.plan.to_string()).collect();
    let repair = format!(
        "{}. The server then starts at {zxid:#x}, and {loss}",
        ways.join(", or ")
    );
    Some(match loss.is_serious() {
        true => format!(
            "{}. Without a later backup, keep a copy of the files, and {repair}",
            next_step::other_data().en
        ),
        false if loss.is_uncertain() => {
            format!("{repair}. So start a member only while the others have a leader without it")
        }
        false => repair,
    })
}
