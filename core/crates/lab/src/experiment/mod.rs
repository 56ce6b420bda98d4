//! An experiment plays one script with several values of one number, and counts what each run
//! costs.
//!
//! ```text
//!   script ─► Experiment ─► Variant ─► Sweep ─► Results
//!             comments      per value  runs     in the view
//! ```
//!
//! Each run is a whole script, which gives the same run when it is played. Only its tally is kept.

mod comments;
mod run;
mod sweep;
mod variant;

use zablab_script::scenario::parser::{parse_with, variable_keys};
use zablab_script::scenario::{Problem, Program, ScriptError, parse};
use zablab_store::base::Text;
use zablab_view::experiment::Measure;
use zablab_view::names::exactly;
use zablab_view::stage::StageLayout;

use self::comments::Comment;
pub use self::run::RUN_STEPS_MAX;
pub use self::sweep::{RunScript, SWEEP_STEPS_MAX, Sweep};
use self::variant::Variant;
use crate::base::script_head;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Experiment {
    pub title: Text,
    key: String,
    label: Text,
    variants: Vec<Variant>,
    own: Option<usize>,
    measures: Vec<Measure>,
    layout: StageLayout,
}

impl Experiment {
    /// Returns `None` unless the script has both `# vary: KEY=…` and a `# measure:` that is no
    /// prose. Anything less may be an ordinary comment.
    pub fn read(script: &str) -> Result<Option<Self>, ScriptError> {
        match (Comment::vary(script), Comment::measure(script)) {
            (Some(vary), Some(measure)) => Self::of(script, vary, measure).map(Some),
            _ => Ok(None),
        }
    }

    /// Reads a script that must be an experiment. `vary` and `measure` replace the text of its
    /// comments, and an error in them has the line 0.
    pub fn required(
        script: &str,
        vary: Option<&str>,
        measure: Option<&str>,
    ) -> Result<Self, ScriptError> {
        let vary = Comment::required(script, "vary", vary, Comment::vary(script));
        let measure = Comment::required(script, "measure", measure, Comment::measure(script));
        Self::of(script, vary?, measure?)
    }

    fn of(script: &str, vary: Comment<'_>, measure: Comment<'_>) -> Result<Self, ScriptError> {
        let program = parse(script)?;
        let (key, values) = vary.key_and_values(&variable_keys(script))?;
        let measures = measure.measures()?;
        let mut variants: Vec<Variant> = Vec::new();
        let mut own = None;
        for value in values {
            let unfit = |error: ScriptError| {
                vary.error(Problem::Misplaced(text!(
                    "with {key}={value}, line {line}: {why}", "取 {key}={value} 时，第 {line} 行：{why}";
                    key, value, line = error.at.line, why = error.problem.text()
                )))
            };
            let varied = parse_with(script, &key, value).map_err(unfit)?;
            if varied == program {
                own = Some(variants.len());
            }
            let variant = Variant::new(value, varied).map_err(unfit)?;
            if let Some(same) = variants.iter().find(|it| it.program == variant.program) {
                return Err(vary.error(Problem::Misplaced(text!(
                    "{first} and {value} give the same script; remove one of them",
                    "{first} 和 {value} 得到的脚本相同；请删掉一个";
                    first = same.value, value
                ))));
            }
            variants.push(variant);
        }
        let label = match &*key {
            "per-second" => text!("Writes a second", "每秒写入次数"),
            "snap-count" => Text::same("snapCount"),
            "sync-limit" => text!(
                "syncLimit, in ticks of {tick}", "syncLimit（每个 tick 为 {tick}）";
                tick = exactly(program.config().tick)
            ),
            "every" => text!("Time between backups", "备份间隔"),
            "servers" => text!("Servers", "服务器数量"),
            other => Text::same(other),
        };
        Ok(Self {
            title: script_head::title(script).map_or_else(|| title_by(&key), Text::same),
            layout: script_head::layout(script).map_or(measures[0].layout(), |(_, it)| it),
            key,
            label,
            variants,
            own,
            measures,
        })
    }

    /// The setting or option that varies.
    pub fn key(&self) -> &str {
        &self.key
    }

    /// The title of a script that has none.
    pub fn title_by_key(&self) -> Text {
        title_by(&self.key)
    }

    /// The script with the first value.
    pub fn program(&self) -> &Program {
        &self.variants[0].program
    }

    /// What the key means.
    pub const fn label(&self) -> &Text {
        &self.label
    }

    pub fn measures(&self) -> &[Measure] {
        &self.measures
    }
}

fn title_by(key: &str) -> Text {
    text!("The effect of {key}", "{key} 的影响"; key)
}
