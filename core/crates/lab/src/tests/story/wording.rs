//! Checks that the lessons use the standard terms, and that they warn the reader of behaviour that ZabLab has and ZooKeeper does
//! not.

use super::gallery::unveiled;
use super::*;
use crate::glossary::{self, TERMS};
use crate::lesson::{Element, Node};
use crate::scenarios::{SCENARIOS, Scenario};
use zablab_sim::protocol::zab::Packet;
use zablab_view::Lang;

const LANGS: [Lang; 2] = [Lang::En, Lang::Zh];

#[test]
fn every_lesson_names_its_term_in_both_languages() {
    for card in Lab::gallery() {
        for lang in LANGS {
            let length = card.term.get(lang).chars().count();
            assert!((1..=48).contains(&length), "{}: {:?}", card.id, card.term);
        }
    }
}

#[test]
fn the_glossary_explains_every_message_the_phases_and_both_epochs() {
    let messages = Packet::WORDS.map(str::to_uppercase);
    let others = ["acceptedEpoch", "currentEpoch"];
    for word in messages.iter().map(String::as_str).chain(others) {
        for lang in LANGS {
            let line = glossary::explained(word, lang).unwrap_or_default();
            assert!(
                line.to_uppercase().contains(&word.to_uppercase()),
                "{word}: {line}"
            );
        }
    }
    let phases = [
        ["election", "选举"],
        ["discovery", "发现阶段"],
        ["synchronization", "同步阶段"],
        ["broadcast", "广播阶段"],
    ];
    for [en, zh] in phases {
        assert!(glossary::explained(en, Lang::En).is_some_and(|it| it.contains("phase")));
        assert!(glossary::explained(zh, Lang::Zh).is_some_and(|it| it.contains("阶段")));
    }
}

#[test]
fn a_word_of_the_glossary_has_one_entry() {
    for lang in LANGS {
        let mut words = glossary::words(lang);
        words.sort_unstable();
        assert_eq!(words.windows(2).find(|it| it[0] == it[1]), None);
        assert!(words.len() > TERMS.len());
    }
}

#[test]
fn lesson_folders_can_still_mark_the_former_chinese_terms() {
    let marked =
        zablab_view::Text::same("{领导者}{跟随者}{观察者}{纪元}{日志}{还原}{临时 znode}{顺序}");
    assert!(!glossary::plain(&marked).zh.contains('{'));
}

fn count(nodes: &[Node], is_it: &dyn Fn(&Node) -> bool) -> usize {
    let inside = |node: &Node| match node {
        Node::Element(_, inner) => count(inner, is_it),
        _ => 0,
    };
    nodes
        .iter()
        .map(|it| usize::from(is_it(it)) + inside(it))
        .sum()
}

#[test]
fn few_words_of_a_chapter_are_underlined() {
    const TERMS_MAX: usize = 7;
    let mut wrong = Vec::new();
    for scenario in SCENARIOS {
        for (id, chapter) in &scenario.lesson().chapters {
            for lang in LANGS {
                let terms = count(chapter.prose.get(lang), &|it| {
                    matches!(it, Node::Term { .. })
                });
                if terms > TERMS_MAX {
                    wrong.push(format!("{}, {id}, {lang:?}: {terms}", scenario.id));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

/// The commands that have no counterpart in ZooKeeper.
const OWN_COMMANDS: [&str; 5] = [
    "restore ",
    "backup incremental ",
    "backup ship ",
    "backup policy ",
    "backup verify ",
];

#[test]
fn a_lesson_with_a_command_that_zookeeper_lacks_says_so_and_shows_the_real_procedure() {
    let is_own = |line: &str| OWN_COMMANDS.iter().any(|it| line.starts_with(it));
    let is_procedure = |node: &Node| match node {
        Node::Element(Element::Link(to), _) => {
            to.strip_prefix("?s=").and_then(Scenario::find).is_some()
        }
        other => matches!(other, Node::CodeBlock(_)),
    };
    let (mut lessons, mut wrong) = (0, Vec::new());
    for scenario in SCENARIOS {
        let lesson = scenario.lesson();
        if !lesson.script.lines().any(is_own) {
            continue;
        }
        lessons += 1;
        // Ignore the chapters that explain a question's answer. There the page shows the explanation instead of the
        // chapter's text, so the reader may never see that text.
        let questions = lesson.guide.iter().flat_map(|it| &it.questions);
        let replaced: Vec<&String> = questions.map(|it| &it.then).collect();
        let seen = lesson
            .chapters
            .iter()
            .filter(|(id, _)| !replaced.contains(id));
        let seen: Vec<_> = seen.map(|(_, chapter)| chapter).collect();
        for lang in LANGS {
            if !seen
                .iter()
                .any(|it| it.caption.get(lang).to_lowercase().contains("zablab"))
            {
                wrong.push(format!(
                    "{}, {lang:?}: no chapter says what is ZabLab's",
                    scenario.id
                ));
            }
            if seen
                .iter()
                .all(|it| count(it.prose.get(lang), &is_procedure) == 0)
            {
                wrong.push(format!(
                    "{}, {lang:?}: no link or commands for ZooKeeper",
                    scenario.id
                ));
            }
        }
    }
    assert!(lessons >= 5, "only {lessons} lessons");
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

#[test]
fn the_last_chapter_says_that_the_corrections_are_no_release() {
    let note_at = |id, step| {
        let mut lab = unveiled(id);
        lab.dispatch(Action::Seek(step));
        lab.story_view().corrections_note
    };
    let note = note_at("stale-read", u64::MAX).expect("it runs with the corrections");
    assert!(note.en.contains("not a release") && note.zh.contains("官方版本"));
    assert_eq!(note_at("stale-read", 0), None);
    for id in ["old-backup-shipped", "cannot-start", "leader-dies"] {
        assert_eq!(note_at(id, u64::MAX), None, "{id}");
    }
}
