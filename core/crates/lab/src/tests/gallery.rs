//! Checks that the texts of the bundled lessons are complete, short, consistent in their terms, and true.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::content::lesson::FrontMatter;
use crate::content::lesson::house_rules::{CHARACTERS_MAX, WORDS_MAX, characters};
use crate::scenarios::{SCENARIOS, Scenario};
use crate::sweep::Extent;
use crate::{Action, Badge, ChapterCaption, Given, Group, Lab, glossary, sandbox, sweep};
use zablab_sim::protocol::Switch;
use zablab_sim::protocol::zab::Packet;
use zablab_store::base::Gather;
use zablab_view::frame::{Frame, Zx};
use zablab_view::{Target, Text};

/// The length limits of a summary in the gallery: English words, then Chinese characters.
const LINE_MAX: [usize; 2] = [22, 42];

/// Checks a text's length and style, and returns the problems. `most` holds the limits: English words, then Chinese
/// characters.
fn complaints(text: &Text, most: [usize; 2]) -> Vec<String> {
    // The brackets of markup such as `{term}` and `[S1]` do not count towards the length.
    let text = &glossary::plain(text);
    let mut wrong = Vec::new();
    let words = text.en.split_whitespace().count();
    let characters = characters(&text.zh);
    if words == 0 || words > most[0] {
        wrong.push(format!("{words} words: {}", text.en));
    }
    if characters == 0 || characters > most[1] {
        wrong.push(format!("{characters} characters: {}", text.zh));
    }
    if text
        .en
        .contains(|c: char| !c.is_ascii() && !"·–“”‘’→".contains(c))
    {
        wrong.push(format!("a sign that is not English: {}", text.en));
    }
    if has_half_width(&text.zh) {
        wrong.push(format!("half-width punctuation: {}", text.zh));
    }
    // Only a znode can be ephemeral or sequential, or have a parent or a child.
    let of_znodes = ["临时节点", "顺序节点", "父节点", "子节点"].iter();
    let rest = of_znodes.fold(text.zh.clone(), |rest, term| rest.replace(term, ""));
    if rest.contains("节点") {
        wrong.push(format!("节点 is a server or a znode: {}", text.zh));
    }
    wrong
}

/// Whether ASCII punctuation stands next to a Chinese character.
fn has_half_width(text: &str) -> bool {
    let chars: Vec<char> = text.chars().collect();
    let chinese = |c: Option<&char>| c.is_some_and(|c| ('\u{4e00}'..'\u{a000}').contains(c));
    (0..chars.len()).any(|at| {
        let beside = at.checked_sub(1).and_then(|before| chars.get(before));
        let near = chinese(beside) || chinese(chars.get(at + 1));
        let spaced = chars[at] == ' ' && chinese(beside) && chinese(chars.get(at + 1));
        spaced || (near && ",;:!?()".contains(chars[at]))
    })
}

/// Returns the server names and zxids in a text, such as `S2` and `e1·3`.
fn cited(text: &str) -> Vec<String> {
    let separate = |c: char| !(c.is_ascii_alphanumeric() || c == '·');
    let words = text.split(separate).map(|word| word.trim_matches('·'));
    let is_server = |w: &str| w.strip_prefix('S').is_some_and(|n| n.parse::<u8>().is_ok());
    let of_interest = words.filter(|word| is_server(word) || Zx::named(word).is_some());
    of_interest.map(str::to_owned).collect()
}

/// Seeks to each beat (named moment) of a scenario, and calls `look` with the beat's name.
pub(super) fn at_each_beat(id: &str, mut look: impl FnMut(&str, &mut Lab)) {
    let mut lab = unveiled(id);
    for name in lab.beats() {
        lab.dispatch(Action::SeekBeat(name.clone()));
        look(&name, &mut lab);
    }
}

/// Opens a lesson and skips all its questions, so that no chapter is hidden.
pub(crate) fn unveiled(id: &str) -> Lab {
    let mut lab = Lab::open(Some(id));
    while lab
        .story_view()
        .chapters
        .iter()
        .any(|chapter| chapter.step.is_none())
    {
        // An unanswered question hides the later chapters, so go to it and skip it.
        lab.dispatch(Action::Seek(u64::MAX));
        lab.dispatch(Action::Give(Given::Skipped));
    }
    lab
}

fn told(id: &str) -> Vec<(String, Option<ChapterCaption>, Arc<Frame>)> {
    let mut told = Vec::new();
    at_each_beat(id, |name, lab| {
        told.push((name.to_owned(), lab.caption(), lab.frame()))
    });
    told
}

#[test]
#[ignore = "slow"]
fn every_beat_is_told_in_both_languages_and_tells_what_is_there() {
    let mut wrong = Vec::new();
    for scenario in SCENARIOS {
        let id = scenario.id;
        let authored = scenario.beats();
        let moments = told(id);
        let sandbox = Lab::open(Some(id)).group() == Some(Group::Sandbox);
        // If a lesson has custom labels for the Continue button, its chapters need no `spotlight` (a list of things to
        // highlight). Markup such as `[S1]` in its texts already highlights things.
        let is_lesson = authored.values().any(|beat| !beat.next.is_empty());
        if !sandbox && !(4..=9).contains(&moments.len()) {
            wrong.push(format!("{id}: {} beats", moments.len()));
        }
        // An experiment has runs of its own.
        let lesson = scenario.lesson();
        let staged = (moments.iter()).filter(|(name, ..)| lesson.experiment_at(name).is_none());
        let mut steps: Vec<u64> = staged.map(|(_, _, frame)| frame.step).collect();
        // Each chapter must be at a later step than the one before it. The last is exempt, because it may be a summary.
        steps.pop();
        if !steps.is_sorted_by(|a, b| a < b) {
            wrong.push(format!("{id}: two beats at one step"));
        }
        for (name, story, frame) in moments {
            let Some(story) = story else {
                wrong.push(format!("{id}: {name} has no caption"));
                continue;
            };
            let mut here = Vec::new();
            for passage in authored[&name].passages() {
                here.extend(complaints(&passage, [WORDS_MAX, CHARACTERS_MAX]));
            }
            here.extend(complaints(&story.name, [6, 14]));
            for text in [&story.caption.en, &story.caption.zh] {
                for word in cited(text) {
                    if Target::named(&word, &frame).is_none() {
                        here.push(format!("{word} is not on the bench: {text}"));
                    }
                }
            }
            let mut same = [&story.caption.en, &story.caption.zh].map(|text| cited(text));
            for cited in &mut same {
                cited.sort();
                cited.dedup();
            }
            if same[0] != same[1] {
                here.push(format!("the languages cite different things: {same:?}"));
            }
            // Each name in `spotlight` must resolve to something to highlight. Message names are not counted, because they are
            // resolved only when the picture is drawn. A znode path resolves to the last write to it.
            let is_message = |it: &str| {
                Packet::WORDS.contains(&&*it.to_lowercase())
                    || matches!(it, "CONNECT" | "rounds" | "bytes" | "clock")
            };
            let words = authored[&name].spotlight.split_whitespace();
            // The rules have their own test, in `story::open_rules`.
            let words = words
                .filter(|it| !is_message(it) && !it.starts_with("rule:"))
                .count();
            let found = story
                .spotlight
                .iter()
                .filter(|(it, _)| !it.starts_with('/'))
                .count();
            if words > 3 || words != found || (words == 0 && !sandbox && !is_lesson) {
                here.push(format!("spotlight: {:?}", authored[&name].spotlight));
            }
            wrong.extend(here.into_iter().map(|what| format!("{id}: {name}: {what}")));
        }
    }
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

#[test]
#[ignore = "slow"]
fn every_scenario_has_a_place_in_the_gallery() {
    let cards = Lab::gallery();
    let mut wrong = Vec::new();
    for card in &cards {
        let id = &card.id;
        let lesson = Scenario::find(id).map(Scenario::lesson).expect("it is one");
        let head = FrontMatter::read(&lesson.files().lesson);
        for key in ["group", "order", "minutes"] {
            if head.setting(key).is_empty() {
                wrong.push(format!("{id} has no {key}"));
            }
        }
        let mut here = complaints(&card.about, LINE_MAX);
        here.extend(complaints(&card.title, [12, 28]));
        wrong.extend(here.into_iter().map(|what| format!("{id}: {what}")));
    }
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
    let groups: Vec<Group> = cards.iter().map(|card| card.group).collect();
    assert!(groups.is_sorted(), "themes lie apart");
    for group in Group::ALL {
        assert!(groups.contains(&group), "{} is empty", group.id());
    }
    let places: BTreeMap<_, _> = cards.iter().map(|c| ((c.group, c.order()), &c.id)).gather();
    assert_eq!(places.len(), cards.len(), "two scenarios in one place");
}

#[test]
fn as_shipped_and_corrected_are_told_apart() {
    let cards = Lab::gallery();
    let badge = |id: &str| {
        &cards
            .iter()
            .find(|c| c.id == id)
            .expect("it is there")
            .badge
    };
    let shipped = Badge::Shipped("3.9.4".to_owned());
    assert_eq!(*badge("dirty-snapshot-shipped"), shipped);
    assert_eq!(*badge("dirty-snapshot-corrected"), Badge::Corrected);
    assert_eq!(*badge("happy-path"), Badge::None);
}

#[test]
fn a_sandbox_is_what_the_form_writes_and_runs() {
    for scenario in SCENARIOS {
        if let Some(servers) = scenario.id.strip_prefix("sandbox-") {
            let servers = servers.parse().expect("a number");
            assert_eq!(scenario.script(), sandbox(servers, 0, ""));
        } else if let Some(servers) = scenario.id.strip_prefix("playground-") {
            let servers = servers.parse().expect("a number");
            assert_eq!(
                scenario.script(),
                crate::sandbox_with_clients(servers, 0, "")
            );
        }
    }
    let lab = Lab::new(&sandbox(5, 2, "3.9.4")).expect("it runs");
    assert!(lab.notice().is_none());
    let ensemble = &lab.frame().ensemble;
    assert_eq!((ensemble.voters, ensemble.observers), (5, 2));
    assert_eq!(ensemble.profile, "3.9.4");
}

#[test]
fn an_edited_run_is_not_told_by_its_author() {
    let mut lab = Lab::open(Some("happy-path"));
    assert!(lab.caption().is_some(), "it opens at a beat");
    lab.dispatch(Action::Step(1));
    assert!(lab.caption().is_none(), "between two beats");
    lab.dispatch(Action::Step(-1));
    assert!(lab.caption().is_some());
    lab.dispatch(Action::Write(zablab_store::base::ServerId(1)));
    while lab.work(500) {}
    assert!(lab.caption().is_none(), "on a branch");
}

#[test]
#[ignore = "slow"]
fn each_correction_has_a_lesson_beside_the_run_without_it() {
    let mut shown: Vec<Switch> = Vec::new();
    for card in Lab::gallery()
        .iter()
        .filter(|card| card.group == Group::Museum)
    {
        let lab = Lab::open(Some(&card.id));
        let config = lab.run().branch().timeline.world().config();
        let own = config.profile.switches();
        shown.extend(config.switches.off().filter(|switch| own.on(*switch)));
    }
    let all = Switch::ALL.iter().copied();
    let others: Vec<Switch> = all.filter(|switch| !shown.contains(switch)).collect();
    // A pair of lessons shows this one instead: one runs as a release, and the other has the fix.
    assert_eq!(others, [Switch::RestoreIsDurable]);
}

sweep!(
    #[ignore = "slow"]
    every_lesson_ends_at_its_last_chapter_with_or_without_a_task
);
fn every_lesson_ends_at_its_last_chapter_with_or_without_a_task(extent: Extent) {
    for id in Lab::lessons()
        .into_iter()
        .filter(|id| extent.has_lesson(id))
    {
        let mut lab = Lab::open_story(Some(&id));
        let ends = (0..100).any(|_| {
            lab.dispatch(match lab.is_asking() {
                true => Action::Give(Given::Skipped),
                false => Action::NextChapter,
            });
            lab.story_view().is_end
        });
        assert!(ends, "{id}");
    }
}
