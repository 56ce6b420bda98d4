//! The link to an exam, such as `?exam=4711&questions=6&variants=2&level=rising&kinds=commit,sync`.

use zablab_lab::exam::ExamPlan;
use zablab_lab::practice::{LEVELS, PracticeKind};
use zablab_view::Lang;

use super::words;
use crate::browser::place;
use crate::practice::new_seed;

const KEYS: [&str; 6] = ["exam", "questions", "variants", "level", "kinds", "title"];
const RISING: &str = "rising";
pub(super) const TITLE_MAX: usize = 120;
/// How much of a wrong value an error repeats.
const QUOTED_MAX: usize = 60;

/// What the form begins with.
#[derive(Clone, PartialEq)]
pub(super) struct Settings {
    pub(super) plan: ExamPlan,
    pub(super) title: String,
    /// A sentence for each value of the link that could not be used.
    pub(super) problems: Vec<String>,
}

impl Settings {
    /// Links rely on these values for the keys that they leave out.
    pub(super) fn usual() -> Self {
        Self {
            plan: ExamPlan {
                kinds: PracticeKind::ALL.to_vec(),
                questions: 6,
                variants: 2,
                level: None,
                seed: new_seed(),
            },
            title: String::new(),
            problems: Vec::new(),
        }
    }

    /// Reads the exam that the address names, and removes it from there: a browser may print the
    /// address on every sheet, and it leads to the key.
    pub(super) fn take_from_address(lang: Lang) -> Option<Self> {
        place::value("exam")?;
        let mut settings = Self::usual();
        for key in KEYS {
            if let Some(value) = place::value(key)
                && let Err(allowed) = settings.set(key, &value, lang)
            {
                let quoted: String = value.chars().take(QUOTED_MAX).collect();
                settings
                    .problems
                    .push(words::bad_value(lang, key, &quoted, &allowed));
            }
            place::set_value(key, None);
        }
        Some(settings)
    }

    /// The error says which values are allowed.
    fn set(&mut self, key: &str, value: &str, lang: Lang) -> Result<(), String> {
        let up_to = |most: usize| {
            let count = value
                .parse::<usize>()
                .ok()
                .filter(|count| (1..=most).contains(count));
            count.ok_or_else(|| words::range(lang, 1, most as u32))
        };
        let plan = &mut self.plan;
        match key {
            "exam" => plan.seed = value.parse().map_err(|_| words::range(lang, 0, u32::MAX))?,
            "questions" => plan.questions = up_to(ExamPlan::QUESTIONS_MAX)?,
            "variants" => plan.variants = up_to(ExamPlan::VARIANTS_MAX)?,
            "level" if value == RISING => plan.level = None,
            "level" => {
                let level =
                    up_to(LEVELS.into()).map_err(|range| words::either(lang, RISING, &range))?;
                plan.level = Some(level as u8);
            }
            "kinds" => {
                let named: Option<Vec<_>> = value.split(',').map(PracticeKind::from_name).collect();
                let named =
                    named.ok_or_else(|| words::some_of(lang, &names(&PracticeKind::ALL)))?;
                plan.kinds.retain(|kind| named.contains(kind));
            }
            _ => self.title = value.chars().take(TITLE_MAX).collect(),
        }
        Ok(())
    }
}

fn names(kinds: &[PracticeKind]) -> String {
    let names: Vec<&str> = kinds.iter().map(|kind| kind.name()).collect();
    names.join(",")
}

pub(super) fn address(plan: &ExamPlan, title: &str, lang: Lang) -> String {
    let values = [
        plan.seed.to_string(),
        plan.questions.to_string(),
        plan.variants.to_string(),
        plan.level
            .map_or_else(|| RISING.to_owned(), |level| level.to_string()),
        names(&plan.kinds),
        js_sys::encode_uri_component(title).into(),
    ];
    let given = KEYS
        .iter()
        .zip(values)
        .filter(|(_, value)| !value.is_empty());
    let pairs: Vec<String> = given.map(|(key, value)| format!("{key}={value}")).collect();
    place::link(Some(pairs.join("&")), Some(lang), false, "")
}
