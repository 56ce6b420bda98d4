//! The built-in courses: the order of their lessons, and which lesson to recommend next.
//!
//! The order of the lessons comes only from their `group` and `order` settings.

use crate::content::gallery::{Card, Group};

/// The lessons of a group that appear in the gallery, in order.
pub fn lessons_of(cards: &[Card], group: Group) -> impl Iterator<Item = &Card> + Clone {
    cards
        .iter()
        .filter(move |it| it.group == group && it.is_listed())
}

/// The groups that the gallery lists apart from the courses.
pub const SHELVES: &[Group] = &[Group::Myths, Group::Museum];

/// The lessons of one of the [`SHELVES`], without those that are listed below a course lesson.
pub fn on_shelf(cards: &[Card], group: Group) -> impl Iterator<Item = &Card> + Clone {
    lessons_of(cards, group).filter(|it| it.deepens().is_none())
}

/// The listed lessons that deepen the course lesson with this id, in order.
pub fn further<'a>(cards: &'a [Card], id: &str) -> Vec<&'a Card> {
    let deepens = |it: &&Card| it.is_listed() && it.deepens() == Some(id);
    cards.iter().filter(deepens).collect()
}

/// Returns the lesson to recommend next, or `None` if all are done. That is the lesson that is shown, unless it is done.
/// Otherwise it is the first unfinished lesson of the same course, else of the last course in which the reader has finished
/// a lesson, else of any course.
pub fn recommended<'a>(
    cards: &'a [Card],
    shown: Option<&str>,
    is_done: impl Fn(&Card) -> bool,
) -> Option<&'a Card> {
    let all = || {
        cards
            .iter()
            .filter(|it| it.group.is_course() && it.is_listed())
    };
    let first_open = |near: &Card| lessons_of(cards, near.group).find(|it| !is_done(it));
    // The page opens the very first lesson by default, so showing that lesson does not mean that the reader has chosen its
    // course.
    let chosen = all().skip(1).find(|it| Some(&*it.id) == shown);
    (chosen.filter(|it| !is_done(it)))
        .or_else(|| first_open(chosen?))
        .or_else(|| all().rev().filter(|it| is_done(it)).find_map(first_open))
        .or_else(|| all().find(|it| !is_done(it)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::content::gallery::lesson_after;
    use crate::tests::gallery::unveiled;
    use crate::{Action, Lab, StoryView};

    fn at_end(id: &str) -> StoryView {
        let mut lab = unveiled(id);
        let last = lab.beats().pop().expect("it has chapters");
        lab.dispatch(Action::SeekBeat(last));
        lab.story_view()
    }

    #[test]
    fn a_lesson_leads_to_the_next_of_its_group_and_the_last_to_a_course_or_the_list() {
        for (id, next, course) in [
            ("leader-dies", Some("ok-and-lost"), None),
            ("backup", Some("guarantees"), None),
            ("what-it-is-for", Some("znodes"), Some(Group::Using)),
            ("access-control", Some("one-write"), Some(Group::Zab)),
            ("election", Some("election-rounds"), None),
            (
                "streamed-restore",
                Some("grow-to-five"),
                Some(Group::Operations),
            ),
            ("read-only", None, None),
            ("all-must-agree", Some("memory-is-enough"), None),
            ("restore-one", None, None),
            ("sorted-by-time", Some("ephemeral-restart"), None),
            ("sync-is-no-vote", None, None),
            ("recipe-queue", Some("recipe-barrier"), None),
            ("not-on-disk", Some("lying-disk"), None),
            ("leader-disk-last", None, None),
        ] {
            let told = at_end(id);
            assert_eq!(told.then.as_ref().map(|it| &*it.id), next, "{id}");
            assert_eq!(told.next_course, course, "{id}");
            assert_eq!(told.leads_to_list, next.is_none(), "{id}");
        }
        let sandbox = at_end("sandbox-3");
        assert_eq!((sandbox.then, sandbox.leads_to_list), (None, false));
    }

    #[test]
    fn an_unlisted_scenario_opens_and_leads_on_but_nothing_leads_to_it() {
        let cards = Lab::gallery();
        let next = |id: &str| lesson_after(&cards, id);
        let mut reached = cards.iter().filter_map(|it| next(&it.id));
        assert!(reached.all(Card::is_listed));
        assert!(lessons_of(&cards, Group::Backup).all(|it| it.id != "point-in-time"));
        let then = at_end("point-in-time").then;
        assert_eq!(then.map(|it| it.id).as_deref(), Some("safe-restore"));
    }

    #[test]
    fn every_listed_lesson_has_exactly_one_place() {
        let cards = Lab::gallery();
        let courses = Group::ALL.into_iter().filter(|it| it.is_course());
        let of_courses = courses.flat_map(|it| lessons_of(&cards, it));
        let below = of_courses.clone().flat_map(|it| further(&cards, &it.id));
        let apart = SHELVES.iter().chain(&[Group::Sandbox]);
        let apart = apart.flat_map(|it| on_shelf(&cards, *it));
        let placed: Vec<&Card> = of_courses.chain(below).chain(apart).collect();
        for card in &cards {
            let places = placed.iter().filter(|it| it.id == card.id).count();
            assert_eq!(places, usize::from(card.is_listed()), "{}", card.id);
        }
    }

    #[test]
    fn a_corrected_twin_is_reached_from_its_lesson_and_not_from_the_list() {
        let twins = Lab::gallery().into_iter();
        for twin in twins.filter(|it| it.badge == crate::Badge::Corrected) {
            assert!(!twin.is_listed(), "{}", twin.id);
            let lab = Lab::open(Some(&twin.id.replace("-corrected", "-shipped")));
            let lesson = lab.lesson().expect("it is bundled");
            assert_eq!(lesson.corrected, Some(twin.id));
        }
    }

    #[test]
    fn every_lesson_begins_its_story_at_the_first_chapter() {
        for id in ["happy-path", "recipe-queue", "election"] {
            let told = Lab::open_story(Some(id)).story_view();
            assert_eq!((told.number, told.here), (1, true), "{id}");
        }
        let start = |id| Lab::open_story(Some(id)).start_without_questions();
        assert_eq!(start("recipe-queue").as_deref(), Some("beat:race"));
        assert_eq!(start("happy-path"), None);
    }

    #[test]
    fn the_list_recommends_where_the_reader_left_off() {
        let cards = Lab::gallery();
        let next = |shown, done: &str| {
            let is_done = |card: &Card| done.split(' ').any(|it| it == card.id);
            recommended(&cards, shown, is_done).map(|it| it.id.as_str())
        };
        assert_eq!(next(Some("gossip"), "gossip"), Some("leader-dies"));
        assert_eq!(next(None, "leader-dies"), Some("ok-and-lost"));
        assert_eq!(next(Some("leader-dies"), "one-write"), Some("pipeline"));
        assert_eq!(next(Some("election"), "leader-dies"), Some("election"));
        assert_eq!(
            next(Some("backup"), "backup one-write"),
            Some("leader-dies")
        );
        assert_eq!(recommended(&cards, None, |_| true), None);
    }
}
