//! What every component may know about the lesson on the screen.

use yew::AttrValue;
use zablab_lab::lesson::{FormulaLines, Lesson};
use zablab_lab::{OwnRun, RulesView, WhyView};
use zablab_view::{Lang, Text};

use crate::sources::lesson_source::InUnit;

/// Information about the current lesson, apart from its texts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct LessonContext {
    pub(crate) texts: LessonTexts,
    /// The URL that the lesson's file was fetched from. Relative links in the lesson are resolved
    /// against it.
    pub(crate) address: Option<String>,
    pub(crate) unit: Option<InUnit>,
    /// Whether the text is that of the unit's own file, and not that of the open lesson.
    pub(crate) is_units_text: bool,
    /// The id of the lesson, if it is a bundled one.
    pub(crate) bundled_id: Option<String>,
    /// Whether a link to a bundled lesson opens in this page instead of a new tab.
    pub(crate) opens_lessons: bool,
    /// Whether the lesson is homework, in which case the student cannot switch to another view.
    pub(crate) is_homework: bool,
    /// Whether a slide deck steps through the lesson and reveals its answers.
    pub(crate) is_slide: bool,
    /// Whether an open question counts for a score, so that the reader may not try out its answer
    /// on the stage.
    pub(crate) is_locked: bool,
    pub(crate) own_run: Option<OwnRun>,
    pub(crate) why: WhyView,
    pub(crate) offers_map: bool,
    /// It is `None` in a view that does not show the rules.
    pub(crate) rules: Option<RulesView>,
    /// Whether the rules are open, and stand beside the stage instead of replacing its captions.
    pub(crate) has_rules_column: bool,
    /// Whether the browser's Back leads to the rules, where the reader has struck out a clause.
    pub(crate) is_opened_from_rules: bool,
    /// For homework, the label of the main button that leads on from the end of this lesson.
    pub(crate) onward: Option<Text>,
}

/// What is needed to show the plain texts of a lesson, such as its title and answers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct LessonTexts {
    /// The language of the texts while the controls are in English and in Chinese, or `None` if it
    /// is always that of the controls.
    lang_tags: Option<[AttrValue; 2]>,
    pub(crate) formula_lines: FormulaLines,
}

impl LessonTexts {
    pub(crate) fn of(lesson: &Lesson) -> Self {
        let both = [Lang::En, Lang::Zh];
        let differs = both.iter().any(|it| lesson.lang_tag(*it) != it.tag());
        Self {
            lang_tags: differs.then(|| both.map(|it| lesson.lang_tag(it).to_owned().into())),
            formula_lines: lesson.formula_lines().clone(),
        }
    }
}

impl LessonContext {
    /// The `lang` attribute for the lesson's texts, while the controls are in `lang`.
    pub(crate) fn lang_tag(&self, lang: Lang) -> Option<AttrValue> {
        Some(self.texts.lang_tags.as_ref()?[lang as usize].clone())
    }
}
