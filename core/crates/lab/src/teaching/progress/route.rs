//! Where a reader is on the short route, and which of its steps comes next.

use super::Progress;
use crate::teaching::course::BuiltInUnit;
use crate::teaching::practice::PracticeKind;

/// A lesson or a drill of the short route.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RouteStep {
    /// The lesson with this index, from 0.
    Lesson(usize),
    Drill(PracticeKind),
}

impl RouteStep {
    pub const LESSONS: usize = BuiltInUnit::ROUTE_LESSONS.len();
    /// The lesson that the route's end recommends.
    pub const SEQUEL: &str = "cold-and-hot-backup";

    pub fn all() -> impl Iterator<Item = Self> {
        (0..Self::LESSONS).map(Self::Lesson).chain(Self::drills())
    }

    fn drills() -> impl Iterator<Item = Self> {
        BuiltInUnit::Route.drills().iter().copied().map(Self::Drill)
    }

    pub fn of_lesson(id: &str) -> Option<Self> {
        let mut ids = BuiltInUnit::ROUTE_LESSONS.iter();
        ids.position(|lesson| *lesson == id).map(Self::Lesson)
    }

    /// The id of the lesson, or the name of the kind of practice.
    pub const fn id(self) -> &'static str {
        match self {
            Self::Lesson(index) => BuiltInUnit::ROUTE_LESSONS[index],
            Self::Drill(kind) => kind.name(),
        }
    }

    /// Its number among the lessons or among the drills, from 1, and how many of those there are.
    pub fn number(self) -> (usize, usize) {
        match self {
            Self::Lesson(index) => (index + 1, Self::LESSONS),
            Self::Drill(_) => (
                Self::drills().take_while(|drill| *drill != self).count() + 1,
                Self::drills().count(),
            ),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct RoutePlace {
    /// The step that the reader took up last. Open steps before it were skipped.
    pub(super) step: RouteStep,
    /// Whether the reader has since turned to a lesson that is not on the route.
    pub(super) is_set_aside: bool,
}

impl Progress {
    pub const fn has_joined_route(&self) -> bool {
        self.route.is_some()
    }

    pub fn follows_route(&self) -> bool {
        self.route.is_some_and(|place| !place.is_set_aside)
    }

    /// Whether this is the step that the reader took up last.
    pub fn has_taken_up(&self, step: RouteStep) -> bool {
        self.route.is_some_and(|place| place.step == step)
    }

    pub fn is_done(&self, step: RouteStep) -> bool {
        match step {
            RouteStep::Lesson(_) => self.is_finished(step.id()),
            RouteStep::Drill(kind) => self.drilled.contains(&kind),
        }
    }

    pub fn open_steps(&self) -> impl Iterator<Item = RouteStep> {
        RouteStep::all().filter(|step| !self.is_done(*step))
    }

    /// The drills end the route, even if lessons were skipped.
    pub fn is_at_end_of_route(&self) -> bool {
        RouteStep::drills().all(|drill| self.is_done(drill))
    }

    /// Skipped steps come after all others. Returns `None` if every step is done.
    pub fn next_step(&self) -> Option<RouteStep> {
        let mut ahead = RouteStep::all().skip_while(|step| !self.has_taken_up(*step));
        let open = ahead.find(|step| !self.is_done(*step));
        open.or_else(|| self.open_steps().next())
    }

    /// The index of the lesson to which the route's lesson `index` leads. A reader who has caught
    /// up on a lesson passes over the finished ones, but one who repeats lessons gets them all.
    pub fn route_lesson_after(&self, index: usize) -> Option<usize> {
        let is_taken_up = self.has_taken_up(RouteStep::Lesson(index));
        (index + 1..RouteStep::LESSONS)
            .find(|later| !(is_taken_up && self.is_done(RouteStep::Lesson(*later))))
    }

    /// A look into a finished step keeps the reader's place on the route.
    pub(crate) fn take_up(&mut self, step: RouteStep) {
        let kept = self.route.filter(|_| self.is_done(step));
        self.route = Some(RoutePlace {
            step: kept.map_or(step, |place| place.step),
            is_set_aside: false,
        });
    }

    /// Called before a place in this lesson is recorded, however the lesson was opened.
    pub(super) fn move_on_route(&mut self, lesson: &str) {
        if !self.follows_route() || self.is_finished(lesson) {
            return;
        }
        if let Some(step) = RouteStep::of_lesson(lesson) {
            self.take_up(step);
        } else if let Some(place) = &mut self.route {
            place.is_set_aside = true;
        }
    }

    /// Whether a right answer to a question of this kind would complete a step of the route.
    pub fn awaits_drill(&self, kind: PracticeKind) -> bool {
        self.has_joined_route() && self.open_steps().any(|step| step == RouteStep::Drill(kind))
    }

    pub(crate) fn pass_drill(&mut self, kind: PracticeKind) {
        if self.awaits_drill(kind) {
            self.drilled.push(kind);
        }
    }

    /// Its lessons are started again one by one, like those of a course.
    pub(crate) fn forget_route(&mut self) {
        self.route = None;
        self.drilled.clear();
    }
}

#[cfg(test)]
mod tests {
    use super::RouteStep::{Drill, Lesson};
    use super::*;
    use crate::teaching::progress::{LastPlace, LessonPart};

    fn reach(progress: &mut Progress, lesson: &str, part: LessonPart) {
        progress.reach(LastPlace {
            lesson: lesson.to_owned(),
            chapter: "any".to_owned(),
            part,
        });
    }

    /// Each step is followed by a break, after which only the record's text is left.
    fn complete(progress: &mut Progress, step: RouteStep) {
        progress.take_up(step);
        match step {
            Lesson(_) => reach(progress, step.id(), LessonPart::End),
            Drill(kind) => progress.pass_drill(kind),
        }
        let read = Progress::read(&progress.to_string());
        assert_eq!(read.as_ref(), Some(&*progress));
    }

    #[test]
    fn whichever_step_is_skipped_the_route_goes_on_and_offers_it_last() {
        for skipped in RouteStep::all() {
            let mut progress = Progress::default();
            for step in RouteStep::all() {
                assert_eq!(progress.next_step(), Some(step), "without {skipped:?}");
                match RouteStep::all().skip_while(|it| *it != step).nth(1) {
                    _ if step != skipped => complete(&mut progress, step),
                    Some(next) => progress.take_up(next),
                    None => {}
                }
            }
            assert_eq!(progress.next_step(), Some(skipped));
            assert_eq!(progress.is_at_end_of_route(), matches!(skipped, Lesson(_)));
            complete(&mut progress, skipped);
            assert_eq!(progress.next_step(), None);
            assert!(progress.to_string().contains(" done\n"));
            if let Lesson(index) = skipped {
                assert_eq!(progress.route_lesson_after(index), None);
            }
        }
    }

    #[test]
    fn another_lesson_sets_the_route_aside_and_a_look_back_does_not_move_it() {
        let mut progress = Progress::default();
        for index in [0, 1, 4] {
            complete(&mut progress, Lesson(index));
        }
        progress.take_up(Lesson(0));
        assert_eq!(progress.route_lesson_after(0), Some(1));
        reach(&mut progress, "znodes", LessonPart::Chapter(2));
        assert!(!progress.follows_route());
        assert_eq!(progress.next_step(), Some(Lesson(5)));
        assert!(progress.to_string().contains("route election aside\n"));
        complete(&mut progress, Lesson(5));
        assert!(progress.follows_route());
    }

    #[test]
    fn only_a_reader_on_the_route_has_a_place_and_drills_there() {
        let mut progress = Progress::default();
        reach(&mut progress, "leader-dies", LessonPart::End);
        progress.pass_drill(PracticeKind::Sync);
        let before = progress.clone();
        assert!(!progress.has_joined_route() && !progress.is_done(Drill(PracticeKind::Sync)));
        complete(&mut progress, Drill(PracticeKind::Restart));
        assert!(!progress.awaits_drill(PracticeKind::Election));
        progress.forget_route();
        assert_eq!(progress, before);
    }

    #[test]
    fn the_sequel_is_bundled_and_each_step_has_its_own_id() {
        let sequel = crate::Library::default().lesson(RouteStep::SEQUEL);
        assert!(sequel.is_some());
        assert!(RouteStep::drills().all(|drill| RouteStep::of_lesson(drill.id()).is_none()));
    }
}
