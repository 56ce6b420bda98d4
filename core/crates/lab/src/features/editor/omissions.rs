//! What the errors of a draft leave out of the lesson that is previewed and shared.

use super::Draft;
use super::lines::LineRole;
use crate::content::lesson::LessonProblem;

/// A part of a draft that its readers do not get.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Omitted {
    Question,
    /// One line of a `zab check` block.
    Check,
    /// The line and all that follows it.
    Rest,
    Translation,
}

impl Omitted {
    /// What an error in such a line of the lesson's own file takes with it.
    pub(super) const fn for_error_in(line: LineRole) -> Self {
        match line {
            LineRole::Check => Self::Check,
            LineRole::Question | LineRole::Answer => Self::Question,
            _ => Self::Rest,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Omission {
    pub part: Omitted,
    /// Where the part is in the lesson's own file. It is 0 for the translation.
    pub line: u32,
    /// The error at that place. A part may also go because it needs another that has an error.
    pub error: Option<LessonProblem>,
}

impl Draft {
    /// What [`Self::playable`] lacks, in the order of the text.
    pub fn omissions(&self) -> Vec<Omission> {
        let Some(playable) = &self.playable else {
            return Vec::new();
        };
        let errors = || self.problems.iter().filter(|it| it.is_error);
        let own = || errors().filter(|it| !it.in_translation);
        let before_cut = own().filter(|it| self.ends_before.is_none_or(|end| it.line < end));
        let mut all = Vec::from_iter(before_cut.map(|error| Omission {
            part: Omitted::for_error_in(self.lines.kind(error.line)),
            line: error.line,
            error: Some(error.clone()),
        }));
        all.extend(self.ends_before.map(|line| Omission {
            part: Omitted::Rest,
            line,
            error: own().find(|it| it.line == line).cloned(),
        }));
        let translated = &self.translated_lines;
        let is_translated = translated.all().any(|it| !translated.text(it).is_empty());
        if is_translated && playable.texts.translation.is_none() {
            all.push(Omission {
                part: Omitted::Translation,
                line: 0,
                error: errors().find(|it| it.in_translation).cloned(),
            });
        }
        all
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::content::lesson::LessonFiles;

    const LESSON: &str = "# T\n\n```zab\nuntil quiet\n```\n\n## A {#a}\n\n```zab\nrun 1s\n```\n\n\
        ### Who leads?\n\n- [x] S3\n  > Yes.\n- [ ] S1\n  > No.\n\n\
        ## B {#b}\n\n```zab\nrun 2s\n```\n\nLater.\n";

    #[test]
    fn each_omission_is_missing_from_the_lesson_and_nothing_else_is() {
        use Omitted::{Question, Rest, Translation};
        let unticked = LESSON.replace("[x]", "[ ]");
        for (text, translation, omitted) in [
            (LESSON, None, &[][..]),
            (&unticked, None, &[Question]),
            (&unticked, Some("# 标题\n"), &[Question, Translation]),
            (&LESSON.replace("run 2s", "rnu 2s"), None, &[Rest]),
            (&LESSON.replace("run 2s", "restart 1"), None, &[Rest]),
            (&unticked.replace("run 2s", "rnu"), None, &[Question, Rest]),
        ] {
            let mut draft = Draft::default();
            draft.read(LessonFiles {
                lesson: text.to_owned(),
                translation: translation.map(str::to_owned),
            });
            while draft.work() {}
            let all = draft.omissions();
            assert_eq!(Vec::from_iter(all.iter().map(|it| it.part)), omitted);
            assert!(all.iter().all(|it| it.error.is_some() || it.line == 0));
            let shared = &draft.playable().expect(text).files().lesson;
            assert_eq!(shared.contains("Who leads"), !omitted.contains(&Question));
            assert_eq!(shared.contains("Later"), !omitted.contains(&Rest));
        }
    }
}
