//! Sits random exams as a student would, with only the printed picture, the text and the rules of
//! ZAB. A picture must suffice to find the key's answer, and must show nothing but facts.

use std::sync::Arc;

use zablab_core::base::Lang;
use zablab_core::lab::Handout;
use zablab_core::lab::exam::{Exam, ExamPlan, ExamQuestion};
use zablab_core::lab::practice::{Case, PracticeKind};
use zablab_core::view::stage::{Animation, SvgGroup, legend};
use zablab_tests::{Extent, seeds, sweep};

/// All words that a picture may have. Add one only if it draws no conclusion for the student.
const FACTS: &str = "a b c d e x B S ACK ACKEPOCH OK accepted applied catching committed create \
    damaged disk empty epoch follower full gone has in incremental is leader log memory new no not \
    observer of older on power requests session setData slow snapshot starting to unknown up \
    vault waiting writes yet deleted records the";
/// The classes that need no legend: text, colours, and shapes that the picture itself names.
const PLAIN: &str = "text hue fill pen server coronet memory disk boundary cabinet pill flow \
    exception twig";
/// The right letters and the seeds of exam 64505 as released: with the usual settings, and with
/// one kind at level 3, where many cases are skipped as repeats.
const USUAL: &str = "\
    D29892 A27695 A6769 A28524 E60855 F45660 C42839 B57464 C86852 B38667 D85606 E12884";
const BACKUPS: &str = "\
    D29892 C27695 F6769 C28524 C60855 F45660 D69062 E89130 E26575 D81478 \
    D48074 E63410 F97619 D59439 F96162 D88642 F81632 F94794 C89278 E37537 \
    D52743 F49836 D25797 D2701 F74693 F34811 E31577 D21545 E29747 E26748";
const ELECTIONS: &str = "\
    E29892 B27695 A6769 D28524 D60855 D45660 A69062 E89130 C29466 D27990 \
    C48074 D63410 D97619 C59439 E96162 E88642 E81632 C82152 E89278 D60949 \
    D52743 C49836 C25797 D2701 C74693 A34811 B31577 E21545 D29747 C66487";

/// An epoch and a counter.
type Write = (u32, u32);

fn usual(seed: u32) -> ExamPlan {
    ExamPlan {
        kinds: PracticeKind::ALL.to_vec(),
        questions: 6,
        variants: 2,
        level: None,
        seed,
    }
}

fn questions(plan: ExamPlan) -> Vec<ExamQuestion> {
    let mut exam = Exam::new(plan);
    while exam.work() {}
    exam.variants().flatten().cloned().collect()
}

fn attribute<'a>(group: &'a SvgGroup, name: &str) -> &'a str {
    let found = group.attributes.iter().find(|(key, _)| *key == name);
    found.map_or("", |(_, value)| value)
}

fn numbers(text: &str) -> Vec<u32> {
    text.split(|sign: char| !sign.is_ascii_digit())
        .flat_map(str::parse)
        .collect()
}

fn texts(group: &SvgGroup) -> Vec<&str> {
    let between = group.content.split(['<', '>']).step_by(2);
    between.filter(|text| !text.is_empty()).collect()
}

fn named((epoch, counter): Write) -> String {
    format!("e{epoch}·{counter}")
}

/// An answer, and what its explanation has to mention.
type Solution = (String, String);

struct Student<'a> {
    case: &'a Case,
    picture: Vec<SvgGroup>,
}

impl Student<'_> {
    fn marks(&self, kind: &str, owner: &str) -> Vec<&SvgGroup> {
        let is_meant = |group: &&SvgGroup| {
            attribute(group, "data-kind") == kind && attribute(group, "data-id").starts_with(owner)
        };
        self.picture.iter().filter(is_meant).collect()
    }

    fn servers(&self, has_state: impl Fn(&str) -> bool) -> Vec<&str> {
        let all = self.marks("server", "").into_iter();
        let chosen = all.filter(|group| has_state(attribute(group, "data-state")));
        let mut names: Vec<&str> = chosen.map(|group| attribute(group, "data-id")).collect();
        names.sort_unstable();
        names
    }

    fn log(&self, server: &str, with_memory: bool) -> Vec<Write> {
        let mut log = Vec::new();
        for entry in self.marks("entry", server) {
            let floats = ["record-volatile", "record-floats"]
                .iter()
                .any(|class| entry.content.contains(class));
            for range in attribute(entry, "data-zxids").split(',').map(numbers) {
                if with_memory || !floats {
                    log.extend(
                        (range[1]..=range[range.len() - 1]).map(|counter| (range[0], counter)),
                    );
                }
            }
        }
        log.sort_unstable();
        log
    }

    fn last_on_disk(&self, server: &str) -> Write {
        self.log(server, false)
            .pop()
            .expect("every log has a session")
    }

    fn election(&self) -> Solution {
        let mut running = self.servers(|state| state == "starting");
        if running.len() * 2 <= self.servers(|_| true).len() {
            return (
                "Nobody can win".into(),
                format!("{} can be cast", running.len()),
            );
        }
        running.sort_by_key(|server| {
            (
                numbers(texts(self.marks("epoch", server)[0])[0])[0],
                self.last_on_disk(server),
            )
        });
        running.reverse();
        (format!("{} wins", running[0]), running[1].into())
    }

    fn commit(&self) -> Solution {
        let mut voters = self.servers(|state| state != "observing");
        let all = voters.len();
        voters.retain(|server| self.last_on_disk(server) == (1, 2));
        let leader = self.servers(|state| state == "leading")[0];
        let senders = voters.iter().filter(|server| **server != leader);
        assert_eq!(
            self.marks("message", "").is_empty(),
            senders.count() == 0,
            "{}",
            self.case
        );
        let answer = if voters.len() * 2 > all {
            "Yes"
        } else {
            "Not yet"
        };
        (
            answer.into(),
            format!("{all} voters, and it has {}: {}", voters.len(), voters[0]),
        )
    }

    fn sync(&self) -> Solution {
        let server = &self.case.situation().en[..2];
        let end = self.last_on_disk(server);
        let log = self.log(self.servers(|state| state == "leading")[0], false);
        let (in_memory, last) = (&log[log.len().saturating_sub(4)..], log[log.len() - 1]);
        if end > last {
            ("TRUNC".into(), format!("back to {}", named(last)))
        } else if in_memory.contains(&end) {
            ("DIFF".into(), server.into())
        } else {
            let next = in_memory.iter().find(|write| **write > end);
            ("SNAP".into(), named(*next.expect("the leader is ahead")))
        }
    }

    fn survival(&self) -> Solution {
        let (crash, start) = self
            .case
            .situation()
            .en
            .split_once("Then")
            .expect("two sentences");
        let mut running = self.servers(|_| true);
        running.retain(|server| start.contains(server));
        let keeps = |server: &&&str| self.log(server, crash.contains(**server)).contains(&(1, 2));
        match running.iter().rfind(keeps) {
            Some(winner) => ("It survives".into(), format!("{winner} starts with")),
            None => (
                "It is gone".into(),
                format!("so {}", running[running.len() - 1]),
            ),
        }
    }

    fn restart(&self) -> Solution {
        let situation = &self.case.situation().en;
        let server = &situation[..2];
        if self
            .marks("entry", server)
            .iter()
            .any(|entry| entry.content.contains("crack"))
        {
            return ("It refuses to start".into(), server.into());
        }
        let (stored, is_killed) = (self.last_on_disk(server).1, situation.contains("killed"));
        let end = (1, stored + u32::from(is_killed));
        let loses_some = self.log(server, true).last() > Some(&end);
        let reason = if is_killed && loses_some {
            "queued".into()
        } else if is_killed || loses_some {
            format!("e1·{} was not on disk", stored + 1)
        } else {
            "snapshot".into()
        };
        (format!("Up to {}", named(end)), reason)
    }

    /// The numbers in a tab's `up to e1·4` or `B1 + e1·5–7`, or none if the backup is not there.
    fn card(&self, backup: u32) -> Vec<u32> {
        let name = format!("B{backup}");
        let Some(own) = self.marks("backup", &name).pop() else {
            return Vec::new();
        };
        let lines = Vec::from_iter(texts(own).into_iter().take(2));
        numbers(&lines.join(" ")).split_off(1)
    }

    fn chain(&self, backup: u32) -> Option<String> {
        match self.card(backup)[..] {
            [] => None,
            [_, _] => Some(format!("B{backup}")),
            [parent, ..] => Some(format!("{} + B{backup}", self.chain(parent)?)),
        }
    }

    fn backups(&self) -> Solution {
        let wanted = numbers(&self.case.stem().en)[1];
        let holder = (1..=4).find(|backup| match self.card(*backup)[..] {
            [_, last] => last == wanted,
            [_, _, first, last] => (first..=last).contains(&wanted),
            _ => false,
        });
        let reason = match holder {
            Some(backup) => match self.chain(backup) {
                Some(chain) => return (chain, format!("B{backup}")),
                None => format!("is in B{backup}"),
            },
            None if self.card(2).is_empty() => "was in B2".into(),
            None if self.card(4).is_empty() => "B3 ends".into(),
            None => "B3 cannot go back".into(),
        };
        ("None can".into(), reason)
    }
}

fn classes(groups: &[SvgGroup]) -> Vec<&str> {
    let lists = groups
        .iter()
        .flat_map(|group| group.content.split("class=\"").skip(1));
    let names = lists
        .flat_map(|rest| rest.split('"').next())
        .flat_map(str::split_whitespace);
    let marks = names.filter(|name| !PLAIN.split(' ').any(|plain| name.starts_with(plain)));
    // These are only other shades of the same marks.
    let usual = marks.map(|name| match name {
        "record-settled" => "record-committed",
        "znode-saved" => "znode",
        other => other,
    });
    usual.collect()
}

fn check_legend(case: &Case, stage: Animation) {
    let drawn = stage.at(u32::MAX).groups;
    let (samples, meanings): (Vec<_>, Vec<_>) = legend(&[stage])
        .into_iter()
        .map(|(sample, meaning)| (sample.groups[0].clone(), meaning))
        .unzip();
    let (drawn, explained) = (classes(&drawn), classes(&samples));
    for class in &drawn {
        let is_explained = match *class {
            "cut-link" => meanings.contains(&"cut link"),
            // A record may cover it, except where the question is about a missing write.
            "vacancy" if case.kind() != PracticeKind::Commit => true,
            _ => explained.contains(class),
        };
        assert!(is_explained, "{case}: the legend lacks {class}");
    }
    assert!(
        explained.iter().all(|class| drawn.contains(class)),
        "{case}: {meanings:?}"
    );
}

fn sit(ExamQuestion { case, moment }: &ExamQuestion) {
    let stage = moment.shot.animation(696, 316, Lang::En);
    let student = Student {
        case,
        picture: stage.at(u32::MAX).groups,
    };
    let (answer, reason) = match case.kind() {
        PracticeKind::Election => student.election(),
        PracticeKind::Commit => student.commit(),
        PracticeKind::Sync => student.sync(),
        PracticeKind::Survival => student.survival(),
        PracticeKind::Restart => student.restart(),
        PracticeKind::Backups => student.backups(),
    };
    let key = &case.answers()[case.right()];
    assert_eq!(key.text.en, answer, "{case}");
    assert!(
        key.why.en.contains(&reason),
        "{case}: no “{reason}” in {}",
        key.why.en
    );

    for text in student.picture.iter().flat_map(texts) {
        let mut words = text.split(|sign: char| !sign.is_alphabetic());
        assert!(
            words.all(|word| word.is_empty() || FACTS.split(' ').any(|fact| fact == word)),
            "{case}: {text}"
        );
    }
    for entry in student.marks("entry", "") {
        assert!(texts(entry)[0].contains('·'), "{case}: {entry:?}");
    }
    let epochs = student.marks("epoch", "");
    let needs_epochs = matches!(case.kind(), PracticeKind::Election | PracticeKind::Sync);
    assert_eq!(!epochs.is_empty(), needs_epochs, "{case}");
    assert!(
        epochs.iter().all(|epoch| !epoch.content.contains("bold")),
        "{case}"
    );
    for lang in [Lang::En, Lang::Zh] {
        let svg = moment
            .shot
            .animation(696, 316, lang)
            .at(u32::MAX)
            .to_svg("");
        for hint in [
            "<title",
            "<desc",
            "\"post\"",
            "card-grey",
            "needs",
            "需要",
            "缺少",
        ] {
            assert!(!svg.contains(hint), "{case}: {hint}");
        }
    }
    check_legend(case, stage);
}

sweep!(
    #[ignore = "slow"]
    pictures_have_the_facts_for_the_key_and_no_hints
);
fn pictures_have_the_facts_for_the_key_and_no_hints(extent: Extent) {
    for seed in seeds::or_fresh(0..extent.seeds(20) as u32) {
        questions(ExamPlan {
            questions: 18,
            ..usual(seed)
        })
        .iter()
        .for_each(sit);
    }
}

#[test]
#[ignore = "slow"]
fn better_explanations_do_not_change_a_released_exam() {
    let only = |kind| ExamPlan {
        kinds: vec![kind],
        questions: 30,
        variants: 1,
        level: Some(3),
        seed: 64505,
    };
    let entry = |ExamQuestion { case, .. }: &ExamQuestion| {
        format!(
            "{}{}",
            char::from(b'A' + case.right() as u8),
            numbers(&case.to_string())[1]
        )
    };
    for (plan, key) in [
        (usual(64505), USUAL),
        (only(PracticeKind::Backups), BACKUPS),
        (only(PracticeKind::Election), ELECTIONS),
    ] {
        let all = questions(plan);
        assert_eq!(all.iter().map(entry).collect::<Vec<_>>().join(" "), key);
        all.iter().for_each(sit);
    }
}

#[test]
fn epochs_do_not_betray_a_lost_write_in_practice_either() {
    for seed in seeds::or_fresh(0..8) {
        let case = Case::new(PracticeKind::Survival, 1, seed);
        let handout = Handout::of_lesson(&Arc::new(case.lesson()), Some(0)).expect("it runs");
        let stage = handout.chapters[0]
            .moment
            .shot
            .animation(696, 316, Lang::En);
        assert!(!stage.at(u32::MAX).to_svg("").contains("epoch"), "{case}");
    }
}
