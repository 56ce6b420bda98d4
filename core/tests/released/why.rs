//! `zablab run --why --json` keeps its kinds of answers, and their fields and types.
//!
//! The sentences, their steps and the other answers of a run are not compared, because a better
//! explanation may change them.

use std::mem::discriminant;

use serde_json::Value;

use crate::{each_entry, list, printed_json, text};

#[test]
fn each_kind_of_answer_is_still_given_with_the_same_fields() {
    each_entry(
        "93423480",
        "why.json",
        |_| true,
        |release, kind, then| {
            let now = printed_json(release, text(&then["command"]))?;
            let answers = now["why"].as_array().ok_or("there is no list `why`")?;
            if !answers.iter().any(|it| it["kind"] == kind) {
                return Err(format!("no answer has this kind in {}", now["why"]));
            }
            let then = &list(&then["why"])[0];
            answers.iter().try_for_each(|it| has_shape("why", it, then))
        },
    );
}

/// An object may gain fields. Each item of a list must be like the first released one.
fn has_shape(name: &str, now: &Value, then: &Value) -> Result<(), String> {
    match (now, then) {
        // Any sentence may have a rule or none.
        (Value::Null | Value::String(_), _) if name == "rule" => Ok(()),
        (Value::Object(fields), Value::Object(then)) => then.iter().try_for_each(|(name, old)| {
            let new = fields.get(name);
            has_shape(name, new.ok_or(format!("{now} has no `{name}`"))?, old)
        }),
        (Value::Array(items), Value::Array(then)) => then.first().map_or(Ok(()), |old| {
            items.iter().try_for_each(|new| has_shape(name, new, old))
        }),
        _ if discriminant(now) == discriminant(then) => Ok(()),
        _ => Err(format!("`{name}` is {now}, and was like {then}")),
    }
}
