//! The exams that a teacher's browser keeps, so that printed sheets never lose their key.
//!
//! The number of an exam leads to its answers, so the sheets cannot carry it. They carry a random
//! mark instead, and only this register says which exam has it.

use std::fmt;
use std::rc::Rc;

use zablab_store::base::Lang;

use super::ExamPlan;
use crate::teaching::answers::Storage;
use crate::teaching::practice::{LEVELS, PracticeKind};

/// The exam that the form showed last.
const CURRENT: &str = "exam";
/// The exams that were printed or copied as a link, one on each line, and the newest first.
const ISSUED: &str = "exams";

/// The letters and digits that are not mistaken for each other on paper.
const SIGNS: &[u8] = b"34679ACDEFHJKMNPRTUVWXY";

/// What the sheets and the key of an exam have in common. It says nothing about the questions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PrintMark([u8; Self::LENGTH]);

impl PrintMark {
    pub const LENGTH: usize = 5;

    pub(crate) fn random(mut draw: impl FnMut() -> u32) -> Self {
        Self(std::array::from_fn(|_| {
            SIGNS[draw() as usize % SIGNS.len()]
        }))
    }

    pub fn parse(text: &str) -> Option<Self> {
        let signs: [u8; Self::LENGTH] = text.to_ascii_uppercase().as_bytes().try_into().ok()?;
        let is_mark = signs.iter().all(|sign| SIGNS.contains(sign));
        is_mark.then_some(Self(signs))
    }
}

impl fmt::Display for PrintMark {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&String::from_utf8_lossy(&self.0))
    }
}

/// All that is needed to print the same pages again.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MarkedExam {
    pub mark: PrintMark,
    pub plan: ExamPlan,
    pub title: String,
    /// With `None`, the pages are in the language of the page.
    pub lang: Option<Lang>,
}

impl MarkedExam {
    fn line(&self) -> String {
        let plan = &self.plan;
        let kinds: Vec<&str> = plan.kinds.iter().map(|kind| kind.name()).collect();
        format!(
            "{} {} {} {} {} {} {} {}",
            self.mark,
            plan.seed,
            plan.questions,
            plan.variants,
            plan.level.unwrap_or(0),
            kinds.join(","),
            self.lang.map_or("-", Lang::tag),
            self.title.replace(['\r', '\n'], " "),
        )
    }

    fn read(line: &str) -> Option<Self> {
        let fields: [&str; 8] = Vec::from_iter(line.splitn(8, ' ')).try_into().ok()?;
        let [mark, seed, questions, variants, level, kinds, lang, title] = fields;
        let up_to = |most, text: &str| text.parse().ok().filter(|it| (1..=most).contains(it));
        let level: u8 = level.parse().ok().filter(|it| *it <= LEVELS)?;
        let kinds = kinds.split(',').map(PracticeKind::from_name);
        Some(Self {
            mark: PrintMark::parse(mark)?,
            plan: ExamPlan {
                kinds: kinds.collect::<Option<_>>()?,
                questions: up_to(ExamPlan::QUESTIONS_MAX, questions)?,
                variants: up_to(ExamPlan::VARIANTS_MAX, variants)?,
                level: (level > 0).then_some(level),
                seed: seed.parse().ok()?,
            },
            title: title.to_owned(),
            lang: Lang::from_tag(lang),
        })
    }
}

/// It reads the storage for every call, because another tab may have printed an exam meanwhile.
pub struct ExamRegister(Rc<dyn Storage>);

impl ExamRegister {
    pub fn new(storage: Rc<dyn Storage>) -> Self {
        Self(storage)
    }

    pub fn current(&self) -> Option<MarkedExam> {
        MarkedExam::read(&self.0.read(CURRENT)?)
    }

    /// Returns false if the storage is full or forbidden. A plan without questions is passed over.
    #[must_use]
    pub fn set_current(&self, exam: &MarkedExam) -> bool {
        exam.plan.total() == 0 || self.0.write(CURRENT, &exam.line())
    }

    /// The newest comes first.
    pub fn issued(&self) -> Vec<MarkedExam> {
        let stored = self.0.read(ISSUED).unwrap_or_default();
        stored.lines().filter_map(MarkedExam::read).collect()
    }

    /// Keeps an exam whose mark is about to leave the browser. Returns false if that fails.
    #[must_use]
    pub fn issue(&self, exam: &MarkedExam) -> bool {
        let stored = self.0.read(ISSUED).unwrap_or_default();
        // A line that cannot be read may come from a later release, so it stays.
        let others = stored.lines().filter(|line| {
            MarkedExam::read(line).is_none_or(|it| (it.mark, &it.plan) != (exam.mark, &exam.plan))
        });
        let line = exam.line();
        let lines: Vec<&str> = [line.as_str()].into_iter().chain(others).collect();
        self.0.write(ISSUED, &lines.join("\n"))
    }

    /// The mark that a link names, or else the one that this plan already has, or else a new one.
    /// A mark that belongs to other questions is never used.
    pub fn mark_for(
        &self,
        plan: &ExamPlan,
        linked: Option<PrintMark>,
        mut draw: impl FnMut() -> u32,
    ) -> PrintMark {
        let known = self.issued().into_iter().chain(self.current());
        let (same, others): (Vec<_>, Vec<_>) = known.partition(|it| it.plan == *plan);
        let mut wishes = linked.into_iter().chain(same.iter().map(|it| it.mark));
        loop {
            let mark = wishes.next();
            let mark = mark.unwrap_or_else(|| PrintMark::random(&mut draw));
            if others.iter().all(|it| it.mark != mark) {
                return mark;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use std::cell::RefCell;
    use std::collections::BTreeMap;

    use super::*;

    #[derive(Default)]
    struct Memory(RefCell<BTreeMap<String, String>>);

    impl Storage for Memory {
        fn read(&self, key: &str) -> Option<String> {
            self.0.borrow().get(key).cloned()
        }

        fn write(&self, key: &str, text: &str) -> bool {
            self.0.borrow_mut().insert(key.to_owned(), text.to_owned());
            true
        }
    }

    fn counting(mut last: u32) -> impl FnMut() -> u32 {
        move || {
            last += 1;
            last
        }
    }

    fn exam(seed: u32, title: &str) -> MarkedExam {
        MarkedExam {
            mark: PrintMark::random(counting(seed)),
            plan: ExamPlan {
                kinds: vec![PracticeKind::Election, PracticeKind::Commit],
                questions: 4,
                variants: 3,
                level: None,
                seed,
            },
            title: title.to_owned(),
            lang: None,
        }
    }

    #[test]
    fn a_later_visit_finds_every_exam_that_any_tab_has_issued() {
        let storage = Rc::new(Memory::default());
        assert!(storage.write(ISSUED, "from a later release"));
        let tab = || ExamRegister::new(Rc::<Memory>::clone(&storage));
        let (one, other) = (tab(), tab());
        let (first, mut second) = (exam(1, ""), exam(2, "Draft"));
        assert!(one.issue(&first) && other.issue(&second));
        (second.title, second.lang) = (" 期中 1, 2 ".to_owned(), Some(Lang::Zh));
        assert!(one.issue(&second) && one.set_current(&first));
        let mut empty = exam(3, "");
        empty.plan.kinds.clear();
        assert!(one.set_current(&empty));

        assert_eq!(tab().issued(), [second, first.clone()]);
        assert_eq!(tab().current(), Some(first));
        assert!(storage.read(ISSUED).is_some_and(|it| it.contains("later")));
    }

    #[test]
    fn a_mark_stays_with_its_questions_and_never_goes_to_others() {
        let register = ExamRegister::new(Rc::new(Memory::default()));
        let printed = exam(1, "");
        assert!(register.issue(&printed));
        let mark_for = |plan, linked| register.mark_for(plan, linked, counting(1));
        assert_eq!(
            register.mark_for(&printed.plan, None, counting(9)),
            printed.mark
        );

        let mut harder = printed.plan.clone();
        harder.level = Some(3);
        // The first draw gives the mark of the printed exam.
        assert_ne!(mark_for(&harder, None), printed.mark);
        assert_ne!(mark_for(&harder, Some(printed.mark)), printed.mark);
        let linked = PrintMark::parse("k7mx4");
        assert_eq!(mark_for(&harder, linked).to_string(), "K7MX4");
        assert_eq!(mark_for(&printed.plan, linked).to_string(), "K7MX4");
    }
}
