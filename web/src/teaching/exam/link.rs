//! The link to an exam, such as `?exam=4711&questions=6&variants=2&level=rising&kinds=commit,sync`.

use zablab_lab::exam::{ExamPlan, MarkedExam, PrintMark};
use zablab_lab::navigation::{Address, Key, Role};
use zablab_lab::practice::{LEVELS, PracticeKind};
use zablab_view::Lang;

use super::words::{self, Word};
use crate::browser::address::absolute;
use crate::teaching::practice::new_seed;

const RISING: &str = "rising";
pub(super) const TITLE_MAX: usize = 120;
/// How much of a wrong value an error repeats.
const QUOTED_MAX: usize = 60;

/// What a link asks for.
#[derive(Clone, PartialEq)]
pub(super) struct Settings {
    pub(super) plan: ExamPlan,
    pub(super) title: String,
    pub(super) mark: Option<PrintMark>,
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
            mark: None,
            problems: Vec::new(),
        }
    }

    pub(super) fn named_by(address: &Address, lang: Lang) -> Option<Self> {
        let mut settings = address.has(Key::Exam).then(Self::usual)?;
        for key in Role::Exam.keys() {
            if let Some(value) = address.get(key)
                && let Err(allowed) = settings.set(key, &value, lang)
            {
                let quoted: String = value.chars().take(QUOTED_MAX).collect();
                settings
                    .problems
                    .push(words::bad_value(lang, key.name(), &quoted, &allowed));
            }
        }
        // With a wrong value the questions may be other ones, which must not get the link's mark.
        settings.mark.take_if(|_| !settings.problems.is_empty());
        Some(settings)
    }

    /// The error says which values are allowed.
    fn set(&mut self, key: Key, value: &str, lang: Lang) -> Result<(), String> {
        let up_to = |most: usize| {
            let count = value
                .parse::<usize>()
                .ok()
                .filter(|count| (1..=most).contains(count));
            count.ok_or_else(|| words::range(lang, 1, most as u32))
        };
        let plan = &mut self.plan;
        match key {
            Key::Exam => plan.seed = value.parse().map_err(|_| words::range(lang, 0, u32::MAX))?,
            Key::Questions => plan.questions = up_to(ExamPlan::QUESTIONS_MAX)?,
            Key::Variants => plan.variants = up_to(ExamPlan::VARIANTS_MAX)?,
            Key::Level if value == RISING => plan.level = None,
            Key::Level => {
                let level =
                    up_to(LEVELS.into()).map_err(|range| words::either(lang, RISING, &range))?;
                plan.level = Some(level as u8);
            }
            Key::Kinds => {
                let named: Option<Vec<_>> = value.split(',').map(PracticeKind::from_name).collect();
                let named =
                    named.ok_or_else(|| words::some_of(lang, &names(&PracticeKind::ALL)))?;
                plan.kinds.retain(|kind| named.contains(kind));
            }
            Key::Mark => {
                let allowed = || Word::MarkOfSheets.get(lang).to_owned();
                self.mark = Some(PrintMark::parse(value).ok_or_else(allowed)?);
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

pub(super) fn address(exam: &MarkedExam) -> String {
    let (plan, title) = (&exam.plan, exam.title.as_str());
    let level = plan
        .level
        .map_or_else(|| RISING.to_owned(), |level| level.to_string());
    absolute(
        Address::default()
            .with(Key::Exam, &*plan.seed.to_string())
            .with(Key::Questions, &*plan.questions.to_string())
            .with(Key::Variants, &*plan.variants.to_string())
            .with(Key::Level, &*level)
            .with(Key::Kinds, &*names(&plan.kinds))
            .with(Key::Title, Some(title).filter(|title| !title.is_empty()))
            .with(Key::Mark, &*exam.mark.to_string())
            .with_lang(exam.lang),
    )
}
