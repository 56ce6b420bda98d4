//! The check of a teacher's lesson. The editor, Share, a dropped file, a unit and `zablab lesson
//! check` all use it, so that none of them passes what another rejects.

use zablab_store::base::Order;

use super::homework::{Homework, Variants};
use crate::content::lesson::{Checked, FrontMatter, Lesson, LessonProblem, OTHER_SEEDS};
use crate::features::editor::Draft;
use crate::lab::Handout;

impl Lesson {
    /// Runs the lesson with its own seed, and if all claims hold, with each of `OTHER_SEEDS`
    /// other seeds. It also checks what articles and homework would make of the lesson.
    pub fn check(&self) -> Checked {
        self.check_within(u64::MAX)
    }

    /// Like [`Self::check`], with a limit on the steps of the runs with all seeds together, for a
    /// page that must not freeze. The lesson's maps get the same number of steps again, and its
    /// task has limits of its own. Of a lesson that is longer than the limit, neither the later
    /// `expect` lines nor the pictures and variants are checked.
    pub fn check_within(&self, steps: u64) -> Checked {
        self.check_and_vary(steps).0
    }

    /// Like [`Self::check_within`], but also returns the variants if it has searched for them,
    /// because that takes most of its time.
    pub fn check_and_vary(&self, steps: u64) -> (Checked, Option<Variants>) {
        let mut checked = self.check_with(OTHER_SEEDS, steps);
        let (problems, is_whole) = (&mut checked.problems, !checked.is_cut_short);
        if let Some(what) = Homework::practice_problem(self) {
            let line = FrontMatter::read(&self.files().lesson).line_of("practice");
            problems.push(LessonProblem::warning(line, what));
        }
        if is_whole {
            problems.extend(Handout::picture_problems(self));
        }
        let variants = (is_whole && checked.holds).then(|| Variants::of(self));
        if let Some(what) = variants.as_ref().and_then(Variants::warning) {
            problems.push(LessonProblem::warning(self.vary_line(), what));
        }
        problems.order_by_key(|it| (it.in_translation, it.line));
        (checked, variants)
    }
}

impl Draft {
    /// Checks the draft with [`Lesson::check_within`] and a limit of 42,000 steps. This blocks.
    pub fn check(&mut self) {
        self.check_by(Lesson::check_within);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::content::lesson::LessonFiles;

    const LESSON: &str = "# T\n\n```lesson\npractice: 3 election\n```\n\n\
        ```zab\nuntil quiet\n```\n\n## A {#a}\n\n```lesson\npicture: end\n```\n\n\
        ```zab\nrun 1s\n```\n\n### Who leads?\n\n\
        - [x] S3 `expect leader 3`\n  > Yes.\n- [ ] S1\n  > No.\n\n\
        ## Task: Depose it\n\nGo on.\n\n```task\nfrom: a\ngoal: leader 2\nlabel: S2 leads\n\
        faults: 1\nallow: crash\n```\n";

    fn files(text: &str) -> LessonFiles {
        LessonFiles {
            lesson: text.to_owned(),
            translation: None,
        }
    }

    /// The lines that the check reports. The editor must report the same, also when the author has
    /// just edited a draft that had passed.
    #[track_caller]
    fn reported(text: &str) -> Vec<u32> {
        let mut draft = Draft::default();
        for version in [LESSON, text] {
            draft.read(files(version));
            while draft.work() {}
            if draft.needs_check() {
                draft.check();
            }
        }
        let lesson = Lesson::read(files(text)).expect("it can be read");
        let problems = lesson.check().problems;
        assert_eq!(draft.problems(), problems);
        problems.iter().map(|it| it.line).collect()
    }

    fn line_of(text: &str, part: &str) -> u32 {
        text.lines().position(|it| it.contains(part)).expect(part) as u32 + 1
    }

    #[test]
    fn the_editor_and_the_check_report_each_mistake_at_its_line() {
        let usual = reported(LESSON);
        for (right, wrong) in [
            ("practice: 3 election", "practice: 3 elections"),
            ("picture: end", "picture: no such move"),
            ("faults: 1", "vary: servers"),
            ("expect leader 3", "expect leader 1"),
            ("expect leader 3", "expct leader 3"),
        ] {
            let text = LESSON.replace(right, wrong);
            let mut new = reported(&text);
            new.retain(|line| !usual.contains(line));
            assert_eq!(new, [line_of(&text, wrong)], "{wrong}");
        }
    }

    fn with_span(span: &str) -> Lesson {
        let lesson = Lesson::read(files(&LESSON.replace("expect leader 3", span))).expect(span);
        let question = &lesson.guide.as_ref().expect("a guide").questions[0];
        assert_eq!(question.answers[0].text.en, "S3", "readers see `{span}`");
        lesson
    }

    #[test]
    fn a_misspelt_expect_is_hidden_and_fails_the_check() {
        let verbs = [
            "expct ", "except ", "exepct ", "expects ", "expect: ", "expect", "Expet ",
        ];
        for verb in verbs {
            let checked = with_span(&format!("{verb}leader 3")).check();
            assert!(!checked.holds, "{verb}");
        }
    }

    #[test]
    fn any_space_may_follow_expect() {
        for space in ["\u{a0}", "\u{3000}", "\u{202f}", "\t", "  "] {
            for (leader, holds) in [(3, true), (1, false)] {
                let checked = with_span(&format!("Expect{space}leader{space}{leader}")).check();
                assert_eq!(checked.holds, holds, "{space:?} {leader}");
            }
        }
    }
}
