//! Finds the mistakes in a lesson's TOML file that its Markdown cannot show, because the converter
//! leaves the key out or makes up for it.
//!
//! In the key patterns, `@` stands for `en` or `zh`, `#` for a number from 1, `?` for a letter from a to d, and `*` for a name in
//! the script, such as that of a client or of a beat (a named moment).

use super::entries::Entries;
use super::place_of_key;
use crate::content::lesson::Flaw;
use crate::content::tools::Tool;

/// Every key, as a pattern.
const KEYS: &str = "
    title.@ about.@ group order minutes words start bare read.@
    write.client write.path write.data write.name.@ write.head.@ write.label.@
    write.#.client write.#.path write.#.data write.#.name.@ write.#.head.@ write.#.label.@
    write.#.after write.#.with
    people.*.@ backups.*.@ values.*.@
    beside.rules beside.corrected beside.here.@ beside.there.@
    beats.*.@ captions.*.@ next.*.@ spotlight.*.show
    question.#.@ question.#.hint.@ question.#.head.@ question.#.at question.#.then question.#.quiet
    question.#.joins question.#.joined.@ question.#.truth question.#.truth-at
    question.#.?.@ question.#.?.why.@ question.#.?.right question.#.?.refuted
    end.challenge.@ end.from end.tools
    free.#.@ free.#.head.@ free.#.fate free.#.when
";

/// `beats` are the named moments of the script.
pub(super) fn flaws(entries: &Entries, beats: &[&str]) -> Vec<Flaw> {
    let flaw = |key: &str| {
        let what = mistake(key, entries, beats)?;
        let place = place_of_key(key);
        Some(Flaw { place, what })
    };
    entries.keys().filter_map(flaw).collect()
}

fn mistake(key: &str, entries: &Entries, beats: &[&str]) -> Option<String> {
    let value = entries.get(key)?;
    let missing = |other: &str| {
        let is_missing = entries.get(other).is_none();
        is_missing.then(|| format!("{other} is missing; add it"))
    };
    let no_beat = |beat: &str| {
        let all = beats.join(", ");
        Some(format!("the script has no `beat {beat}`; it has {all}"))
    };
    let parts: Vec<&str> = key.split('.').collect();
    let own = match parts[..] {
        _ if !is_known(key) => Some("a lesson has no such key; check its spelling".to_owned()),
        ["order" | "minutes"] if value.parse::<u32>().is_err() => {
            Some(format!("expected a number, found {value:?}"))
        }
        ["beats" | "captions" | "next" | "spotlight", beat, _] if !beats.contains(&beat) => {
            no_beat(beat)
        }
        ["question", _, "at"] if !beats.contains(&value) => no_beat(value),
        ["question", number, "en"] => ["at", "a.en", "b.en"]
            .iter()
            .find_map(|part| missing(&format!("question.{number}.{part}"))),
        ["question", number, "a", "en"] => missing(&format!("question.{number}.en")),
        ["question", number, letter, "why", "en"] => {
            missing(&format!("question.{number}.{letter}.en"))
        }
        ["write", "client"] | ["write", _, "path"] => missing("write.path"),
        ["end", "from" | "tools"] | ["free", _, "en"]
            if let Some(what) = missing("end.challenge.en") =>
        {
            Some(what)
        }
        ["end", "tools"] => {
            let unknown = value.lines().find(|word| Tool::named(word).is_none());
            unknown.map(|word| format!("expected {}, found {word:?}", Tool::words()))
        }
        _ => None,
    };
    own.or_else(|| match key.rsplit_once('.')? {
        (text, "en") => missing(&format!("{text}.zh")),
        (text, "zh") => missing(&format!("{text}.en")),
        _ => None,
    })
}

/// Whether a key matches one of the patterns in [`KEYS`].
fn is_known(key: &str) -> bool {
    KEYS.split_whitespace().any(|pattern| fits(pattern, key))
}

fn fits(pattern: &str, key: &str) -> bool {
    let (parts, words) = (pattern.split('.'), key.split('.'));
    parts.clone().count() == words.clone().count()
        && parts.zip(words).all(|(part, word)| is_part(part, word))
}

fn is_part(part: &str, word: &str) -> bool {
    match part {
        "@" => matches!(word, "en" | "zh"),
        "#" => word.parse::<u32>().is_ok_and(|n| n > 0),
        "?" => matches!(word, "a" | "b" | "c" | "d"),
        "*" => !word.is_empty(),
        part => part == word,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_fits_its_pattern_and_no_other() {
        for key in ["title.en", "question.2.b.why.zh", "beats.your-write.en"] {
            assert!(is_known(key), "{key}");
        }
        for key in "titel.en title.de question.1.e.en free.0.en title".split(' ') {
            assert!(!is_known(key), "{key}");
        }
    }
}
