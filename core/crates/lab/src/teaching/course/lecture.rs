//! The lecture plans of the manual, each as a list of bundled lessons.

use zablab_store::base::Text;

use crate::features::search::Names;

/// A unit that is meant for lecture mode. `docs/reference/lectures.md` has its times and questions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lecture {
    Failover,
    Zab,
    Backup,
}

impl Lecture {
    pub const ALL: [Self; 3] = [Self::Failover, Self::Zab, Self::Backup];

    pub const fn id(self) -> &'static str {
        match self {
            Self::Failover => "lecture-failover",
            Self::Zab => "lecture-zab",
            Self::Backup => "lecture-backup",
        }
    }

    pub fn title(self) -> Text {
        match self {
            Self::Failover => text!("Replication and failover", "复制与故障转移"),
            Self::Zab => text!("The ZAB protocol", "ZAB 协议"),
            Self::Backup => text!("Logs, snapshots and backup", "日志、快照与备份"),
        }
    }

    /// The length of the plan, which includes the discussion.
    pub const fn minutes(self) -> u32 {
        match self {
            Self::Failover => 45,
            Self::Zab | Self::Backup => 90,
        }
    }

    pub const fn lesson_ids(self) -> &'static [&'static str] {
        match self {
            Self::Failover => &[
                "what-it-is-for",
                "one-write",
                "leader-dies",
                "two-leaders",
                "old-value",
            ],
            Self::Zab => &[
                "pipeline",
                "majority",
                "election",
                "new-epoch",
                "catching-up",
                "raft-and-paxos",
            ],
            Self::Backup => &[
                "where-a-write-lives",
                "ok-before-disk",
                "automatic-recovery",
                "cold-and-hot-backup",
                "full-and-incremental",
                "backup-policy",
                "manual-recovery",
                "undo-a-delete",
            ],
        }
    }

    /// The plans that a query asks for: all of them, unless it also names a subject.
    pub fn sought(query: &str) -> Vec<Self> {
        let all = Self::ALL.into_iter();
        all.filter(|it| it.names().are_all_of(query)).collect()
    }

    const fn names(self) -> Names {
        macro_rules! on {
            ($subjects:literal) => {
                concat!("zookeeper,zk,plan,plans,mode,give,课堂,", $subjects)
            };
        }
        Names {
            own: "lecture,lectures,lesson plan,lesson plans,slides,clicker,\
                  教案,讲课,授课,备课,上课,课件,投影",
            beside: match self {
                Self::Failover => on!("replication,failover,复制,故障转移"),
                Self::Zab => on!("zab,protocol,election,协议,选举"),
                Self::Backup => on!("log,logs,snapshot,snapshots,backup,recovery,persistence,\
                     日志,快照,备份,恢复,持久化"),
            },
            start_min: 5,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::teaching::course::BuiltInUnit;
    use crate::{Action, Button, Given, Lab, ScreenKind, Series, Surroundings};
    use zablab_store::base::Lang;

    /// Each lesson that a section of the manual's page links to in its table, with the link's text.
    fn in_table(section: &str) -> Vec<(&str, &str)> {
        let rows = section.lines().filter(|line| line.starts_with('|'));
        let links = rows.filter_map(|row| {
            let (title, rest) = row.split_once('[')?.1.split_once("](")?;
            let file = rest.split_once(".md?")?.0;
            Some((file.strip_prefix("../../static/scenarios/")?, title))
        });
        links.collect()
    }

    #[test]
    fn the_manual_has_the_link_the_lessons_and_the_length_of_each_plan() {
        let cards = Lab::gallery();
        let english = include_str!("../../../../../../docs/reference/lectures.md");
        let chinese = include_str!("../../../../../../docs/reference/lectures.zh-CN.md");
        for (lang, page) in [(Lang::En, english), (Lang::Zh, chinese)] {
            let sections: Vec<&str> = page.split("\n## ").skip(1).collect();
            assert_eq!(sections.len(), Lecture::ALL.len());
            for (lecture, section) in Lecture::ALL.into_iter().zip(sections) {
                let (id, minutes) = (lecture.id(), lecture.minutes().to_string());
                let heading = section.lines().next().expect("it has one");
                assert!(heading.starts_with(lecture.title().get(lang)), "{heading}");
                assert!(heading.contains(&minutes), "{heading}");
                assert!(section.contains(&format!("?ui=present&course={id}")));

                let lessons = BuiltInUnit::Lecture(lecture).lessons(&cards);
                assert_eq!(lessons.len(), lecture.lesson_ids().len(), "{id}");
                let listed = lessons.iter().map(|it| (&*it.id, it.title.get(lang)));
                assert_eq!(in_table(section), listed.collect::<Vec<_>>());

                let cells = section.lines().filter_map(|row| row.split('|').nth(1));
                let times = cells.filter_map(|cell| cell.trim().split_once('–'));
                let end = times.fold("0", |now, (from, to)| {
                    assert_eq!(from, now, "{id}");
                    to
                });
                assert_eq!(end, minutes);
            }
        }
    }

    #[test]
    fn the_main_key_leads_through_each_lesson_of_a_plan_to_the_next() {
        let around = Surroundings {
            kind: ScreenKind::Lecture,
            series: Series::Unit { has_next: true },
            ..Surroundings::default()
        };
        for id in Lecture::ALL.into_iter().flat_map(Lecture::lesson_ids) {
            let (mut lab, mut seen) = (Lab::open_story(Some(id)), Vec::new());
            let is_through = (0..60).any(|_| {
                let story = lab.story_view();
                seen.push(story.number);
                let buttons = lab.buttons(&story, around);
                assert!(buttons.offers(buttons.main), "{id} {}", story.number);
                lab.dispatch(match buttons.main {
                    Button::NextLesson => return true,
                    Button::Answer => Action::Give(Given::Answer(0)),
                    Button::SendWrite => Action::SendWrite { watch: false },
                    _ => Action::Next { watch: false },
                });
                false
            });
            assert!(is_through, "{id}");
            seen.dedup();
            assert_eq!(seen, Vec::from_iter(1..=lab.chapter_titles().len()), "{id}");
        }
    }

    #[test]
    fn a_query_for_lectures_finds_the_plans_on_its_subject() {
        for query in [
            "lecture plan",
            "Lectures",
            "lectu",
            "教案",
            "讲课",
            "怎么备课",
        ] {
            assert_eq!(Lecture::sought(query), Lecture::ALL, "{query}");
        }
        for query in ["a lecture on logs, snapshots and backup", "备份 教案"] {
            assert_eq!(Lecture::sought(query), [Lecture::Backup], "{query}");
        }
        assert_eq!(Lecture::sought("ZAB slides"), [Lecture::Zab]);
        // A learner asks so, and wants the lessons.
        for query in ["teach me ZAB", "zookeeper 教学"] {
            assert_eq!(Lecture::sought(query), [], "{query}");
        }
        for query in ["", "plan", "backup plan", "备份", "election"] {
            assert_eq!(Lecture::sought(query), [], "{query}");
        }
    }
}
