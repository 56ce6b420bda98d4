//! The valid keys of a lesson's TOML file, so that a misspelt key is reported instead of ignored.
//!
//! In the key patterns, `@` stands for `en` or `zh`, `#` for a number from 1, `?` for a letter from a to d, and `*` for a name in
//! the script, such as that of a client or of a beat (a named moment).

use super::entries::Entries;
use crate::content::group::Group;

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

/// Reports unknown keys and invalid values.
pub(super) fn flaws(entries: &Entries, mut found: impl FnMut(&str, &str)) {
    for key in entries.keys().filter(|key| !is_known(key)) {
        found(key, "a lesson has no such key");
    }
    for key in gaps(entries.keys()) {
        found(&key, "never read: the number before it is missing");
    }
    for key in ["order", "minutes"] {
        let value = entries.get(key).unwrap_or_default();
        if value.parse::<u32>().is_err() {
            found(key, &format!("expected a number, found {value:?}"));
        }
    }
    let groups: Vec<_> = Group::ALL.into_iter().map(Group::id).collect();
    let group = entries.get("group").unwrap_or_default();
    if !groups.contains(&group) {
        let what = format!("expected one of {}, found {group:?}", groups.join(", "));
        found("group", &what);
    }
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

/// Finds numbered tables whose predecessor is missing, such as `free.4` without `free.3`. They would never be read.
fn gaps<'a>(keys: impl Iterator<Item = &'a str>) -> Vec<String> {
    let mut numbered: Vec<(&str, u32)> = keys
        .filter_map(|key| {
            let (table, rest) = key.split_once('.')?;
            let number = rest.split('.').next()?.parse().ok()?;
            Some((table, number))
        })
        .collect();
    numbered.sort_unstable();
    numbered.dedup();
    let first = |table: &str| if table == "write" { 2 } else { 1 };
    let has = |table: &str, number: u32| numbered.binary_search(&(table, number)).is_ok();
    let gap = |(table, number): &&(&str, u32)| *number > first(table) && !has(table, number - 1);
    let found = numbered.iter().filter(gap);
    found
        .map(|(table, number)| format!("{table}.{number}"))
        .collect()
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

    #[test]
    fn a_number_that_is_left_out_is_a_gap() {
        let keys = ["free.1.en", "free.3.en", "write.2.path", "question.1.at"];
        assert_eq!(gaps(keys.into_iter()), ["free.3"]);
    }
}
