//! Short notations for a member list, used both in sentences and on the stage.

use zablab_store::base::ServerId;
use zablab_store::model::Ensemble;

/// Server numbers without spaces. Three or more in a row become a range: `1,3–5`.
pub(crate) fn numbers(ids: &[ServerId]) -> String {
    let part = |run: &[ServerId]| match run {
        [first, _, .., last] => format!("{}–{}", first.0, last.0),
        _ => joined(run),
    };
    let runs = ids.chunk_by(|a, b| a.0 + 1 == b.0);
    runs.map(part).collect::<Vec<_>>().join(",")
}

fn joined(ids: &[ServerId]) -> String {
    let numbers: Vec<String> = ids.iter().map(|it| it.0.to_string()).collect();
    numbers.join(",")
}

/// A member list without spaces, such as `{1–3}`, or `{1–3}+4` if server 4 is an observer.
pub(crate) fn short_member_list(list: &Ensemble) -> String {
    format!("{{{}}}{}", numbers(&list.voters), observers(list))
}

fn observers(list: &Ensemble) -> String {
    match list.observers.is_empty() {
        true => String::new(),
        false => format!("+{}", numbers(&list.observers)),
    }
}

/// A member list without ranges, such as `{1,2,3}`.
pub(crate) fn numbered_member_list(list: &Ensemble) -> String {
    format!("{{{}}}{}", joined(&list.voters), observers(list))
}
