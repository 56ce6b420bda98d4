//! Printing, parsing and resolving addresses.

use std::collections::BTreeMap;

use zablab_store::base::rng::{Dice, Subject};

use crate::Lab;
use crate::course::CourseFiles;
use crate::lesson::LessonFiles;
use crate::navigation::key::Section;
use crate::navigation::{Address, AuthorLink, Key, LabOptions, Overlay, Role};
use crate::seeds;

const PIECES: [&str; 18] = [
    "a", "at", "lesson", "7", "&", "=", "#", "?", "%", "%2", "%41", "+", " ", "~", "\n", "\"<",
    "/:,", "备份",
];

fn random_text(dice: &mut Dice) -> String {
    (0..dice.below(9)).map(|_| *dice.pick(&PIECES)).collect()
}

#[test]
fn any_value_of_any_key_comes_back_from_the_printed_address() {
    for seed in seeds::or_fresh(0..500) {
        let mut dice = Dice::new(seed, Subject::Generator);
        let (mut address, mut expected) =
            (Address::parse("/z/?lms=a%20b#cell=s1"), BTreeMap::new());
        for _ in 0..dice.below(40) {
            let (key, value) = (
                *dice.pick(Key::ALL),
                dice.chance(3, 4).then(|| random_text(&mut dice)),
            );
            address.set(key, value.as_deref());
            expected.insert(key, value);
        }
        let text = address.to_string();
        assert!(
            text.bytes()
                .all(|byte| byte.is_ascii_graphic() && !b"\"<~+".contains(&byte)),
            "{text}"
        );
        assert!(
            text.starts_with("/z/?lms=a%20b") && text.contains("#cell=s1"),
            "{text}"
        );
        let parsed = Address::parse(&text);
        for key in Key::ALL {
            assert_eq!(
                parsed.get(*key),
                expected.remove(key).flatten(),
                "{key:?} in {text}"
            );
        }
        if parsed.has(Key::Files) {
            assert!(
                text.rsplit('&')
                    .next()
                    .is_some_and(|last| last.starts_with("files")),
                "{text}"
            );
        }
    }
}

#[test]
fn any_text_is_an_address_that_prints_without_loss() {
    for seed in seeds::or_fresh(0..5_000) {
        let text = random_text(&mut Dice::new(seed, Subject::Generator));
        let (address, signs) = (Address::parse(&text), ['?', '#', '&']);
        assert_eq!(
            address.to_string().replace(signs, ""),
            text.replace(signs, "")
        );
        assert_eq!(Address::parse(&address.to_string()), address, "{text}");
    }
}

#[test]
fn values_are_read_as_a_browser_or_a_form_writes_them() {
    let address = Address::parse("?search=hot+%E5%A4%87%E4%BB%BD+5%&at=3#at=crash:S1#1");
    assert_eq!(
        address.overlay(),
        Some(Overlay::Search("hot 备份 5%".into()))
    );
    assert_eq!(address.at().as_deref(), Some("crash:S1#1"));
}

#[test]
fn a_saved_file_keeps_its_lesson_until_the_address_names_another() {
    let saved = Address::parse("?lang=en#at=3&lesson=x&files=y");
    for (own, meant) in [
        ("", "?lang=en#at=3&lesson=x&files=y"),
        ("#lessons", "?lang=en#lessons&at=3&lesson=x&files=y"),
        ("?ui=full#at=9", "?ui=full#at=9&lesson=x&files=y"),
        ("?s=election", "?s=election"),
        ("#lesson=z", "?lang=en#lesson=z"),
    ] {
        assert_eq!(Address::parse(own).or_saved(&saved).to_string(), meant);
    }
}

#[test]
fn only_a_relative_link_without_other_keys_means_a_bundled_lesson() {
    let bundled = AuthorLink::Bundled {
        id: "election".into(),
        chapter: Some("first".into()),
    };
    for (written, meant) in [
        ("?s=election#at=beat:first", bundled),
        (
            "https://HOST/?s=election&ui=story#at=beat:first",
            AuthorLink::Elsewhere,
        ),
        ("week2.md#at=beat:first", AuthorLink::Elsewhere),
        ("#task=on", AuthorLink::Moment(Address::parse("#task=on"))),
    ] {
        assert_eq!(AuthorLink::resolve(written, None), meant);
    }
    for written in [
        "?s=election&ui=full",
        "?s=election#at=14",
        "?practice=sync",
        "#lesson=x",
    ] {
        assert_eq!(
            AuthorLink::resolve(written, None),
            AuthorLink::Page(Address::parse(written))
        );
    }
}

#[test]
fn a_published_address_carries_the_same_files_without_their_comments() {
    let addresses = |comment: &str| {
        let mut files = CourseFiles::default();
        files.unit.lesson = format!("# U\n\n{comment}\n\n1. [A](a.md)\n");
        let lesson = LessonFiles {
            lesson: format!("# A\n\n{comment}\n"),
            translation: Some(format!("# 甲 {comment}\n")),
        };
        files.lessons.insert("a.md".into(), lesson.lesson.clone());
        [files.fragment(), lesson.fragment()]
            .map(|carried| Address::parse(&format!("/?lang=en#at=3&{carried}")))
    };
    assert_eq!(
        addresses("<!-- secret -->").map(Address::without_comments),
        addresses("<!-- -->")
    );
}

/// It runs before the wasm has arrived, so it cannot ask the table.
#[test]
fn the_loading_screen_knows_each_key_that_opens_something_else() {
    let script = include_str!("../../../../../../static/first.js");
    let only_beside_another = [
        Key::TranslationFile,
        Key::Homework,
        Key::Translation,
        Key::Files,
    ];
    let keys = Role::Content.keys().chain(Role::Overlay.keys());
    for key in keys.filter(|key| *key != Key::Scenario && !only_beside_another.contains(key)) {
        let start = match key.section() {
            Section::Query => "hasAny(query, [",
            Section::Fragment => "hasAny(fragment, [",
        };
        let list = script
            .split(start)
            .nth(1)
            .and_then(|rest| rest.split(']').next());
        assert!(
            list.is_some_and(|list| list.contains(&format!("'{}'", key.name()))),
            "{key:?}"
        );
    }
}

#[test]
fn a_lesson_that_back_has_opened_again_gets_the_options_of_its_address() {
    let address = Address::parse("?beside=on&layout=clients&consoles=on");
    let mut lab = Lab::open_story(Some("old-backup-shipped"));
    LabOptions::named_by(&address).apply_when_loaded(&mut lab);
    assert_eq!(
        LabOptions::of(&lab).written_into(Address::default()),
        address
    );
}
