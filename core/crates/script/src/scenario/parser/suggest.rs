//! Suggests script commands for an unknown word. People often type the word that another tool uses for the same command, and a
//! spelling check would not find that.

use super::super::error::{Phrase, Problem, ScriptError, nearest};
use super::args::Piece;

/// Pairs of the words that users might type and the verbs that they probably mean.
type Synonyms = &'static [(&'static [&'static str], &'static [&'static str])];

/// Synonyms for the first word of a line.
pub(crate) const OF_LINES: Synonyms = &[
    (
        &[
            "kill",
            "die",
            "fail",
            "down",
            "shutdown",
            "poweroff",
            "terminate",
            "halt",
        ],
        &["crash"],
    ),
    (&["stop"], &["crash", "pause"]),
    (
        &["boot", "reboot", "up", "revive", "recover", "launch"],
        &["restart"],
    ),
    (&["loop", "for", "while", "times"], &["repeat"]),
    (&["freeze", "suspend", "hang"], &["pause"]),
    (&["unfreeze", "unpause", "continue", "thaw"], &["resume"]),
    (
        &["isolate", "split", "disconnect", "block", "unplug"],
        &["partition", "cut"],
    ),
    (
        &["reconnect", "repair", "unblock", "mend", "fix"],
        &["heal"],
    ),
    (&["connect", "session"], &["client"]),
    (&["drop"], &["lose"]),
    (&["delay", "lag", "latency"], &["late", "slow"]),
    (&["sleep", "advance", "tick"], &["run"]),
    (&["wait", "await"], &["run", "until"]),
    (&["assert", "check", "verify"], &["expect"]),
    (&["erase", "format", "clear", "reset"], &["wipe"]),
    (&["corrupt"], &["disk"]),
    (&["join", "grow"], &["add"]),
    (&["remove", "shrink", "leave"], &["members", "crash"]),
    (&["datacenter", "dc", "zone"], &["site"]),
    (&["cluster", "servers", "config"], &["ensemble"]),
    (&["print", "echo", "comment"], &["note"]),
];

/// Synonyms for the word after a client's name.
pub(crate) const OF_CLIENTS: Synonyms = &[
    (&["read", "cat", "getdata"], &["get"]),
    (&["write", "put"], &["create", "set"]),
    (&["update", "setdata"], &["set"]),
    (&["add", "mkdir", "touch", "insert"], &["create"]),
    (&["rm", "del", "remove", "rmr", "deleteall"], &["delete"]),
    (&["list", "children", "getchildren"], &["ls"]),
    (&["stat"], &["exists"]),
    (&["quit", "exit", "logout"], &["close"]),
    (&["disconnect", "reconnect"], &["drop", "close"]),
    (&["kill", "crash"], &["close", "drop"]),
    (&["addauth", "login"], &["auth"]),
    (&["addwatch", "subscribe"], &["watch"]),
    (&["removewatches", "unsubscribe"], &["unwatch"]),
    (&["setacl"], &["acl"]),
];

/// Builds the error for a word that is not in `words`. The error suggests the word's synonyms. Failing that, it suggests the most
/// similar spelling, and failing that, it lists all of `words`.
pub fn unknown<'a>(
    found: &Piece,
    what: Phrase,
    synonyms: Synonyms,
    words: impl Iterator<Item = &'a str> + Clone,
) -> ScriptError {
    let small = found.text.to_ascii_lowercase();
    let meant = synonyms
        .iter()
        .find(|(tried, _)| tried.contains(&small.as_str()));
    let offers: Vec<&str> = match meant {
        Some((_, verbs)) => verbs.to_vec(),
        None => nearest(&found.text, words.clone()).into_iter().collect(),
    };
    let advice = match offers[..] {
        [] => {
            let all = words.collect::<Vec<_>>().join(", ");
            text!("; these can stand here: {all}", "；此处可以写：{all}"; all)
        }
        [one] => return ScriptError::new(found.at, Problem::meant(what, &found.text, one)),
        [first, second, ..] => text!(
            "; did you mean {first} or {second}?", "；是否想写 {first} 或 {second}？";
            first = format!("{first:?}"), second = format!("{second:?}")
        ),
    };
    let problem = Problem::expected(what, Some(&found.text)).text();
    let problem =
        Problem::Misplaced(text!("{problem}{advice}", "{problem}{advice}"; problem, advice));
    ScriptError::new(found.at, problem)
}
