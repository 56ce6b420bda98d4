//! Parses a script with another value for one of its settings or options.

use super::super::ast::Program;
use super::super::error::ScriptError;
use super::super::token::{Token, TokenKind, tokens};
use super::super::typed;
use super::args::Args;
use super::{parse, setup};

const ENSEMBLE: &str = "ensemble";

/// The keys that the `ensemble` line takes.
fn settings() -> Vec<&'static str> {
    let asked = |mut args| setup::ensemble(&mut args).map(|_| args.into_asked());
    let empty = Args::new(1, Vec::new(), 0, 1);
    empty.and_then(asked).unwrap_or_default()
}

/// The keys that [`parse_with`] can change: the script's options, and all settings of `ensemble`.
pub fn variable_keys(script: &str) -> Vec<String> {
    let mut keys = Vec::new();
    for line in typed::as_meant(script).lines() {
        for token in tokens(line, 1).unwrap_or_default() {
            if let TokenKind::Pair { key, .. } = token.kind {
                keys.push(key);
            }
        }
    }
    keys.extend(settings().into_iter().map(str::to_owned));
    keys
}

/// Parses a valid script with `key=value` in its `ensemble` line. If `key` is no setting of that
/// line, it changes on every line that has it. All lines keep their numbers.
pub fn parse_with(script: &str, key: &str, value: &str) -> Result<Program, ScriptError> {
    let is_setting = settings().contains(&key);
    let (mut text, mut lacks_ensemble) = (String::new(), is_setting);
    for line in typed::as_meant(script).lines() {
        let tokens = tokens(line, 1).unwrap_or_default();
        let verb = |word| {
            tokens
                .first()
                .filter(|it| it.shown().eq_ignore_ascii_case(word))
        };
        let has_key = |it: &Token| matches!(&it.kind, TokenKind::Pair { key: it, .. } if it == key);
        let own = tokens.iter().position(has_key).map(|index| {
            let next = tokens.get(index + 1);
            (tokens[index].column, next.map_or(u32::MAX, |it| it.column))
        });
        let after_verb = verb(ENSEMBLE).map(|it| it.column + ENSEMBLE.len() as u32);
        let columns = match is_setting {
            true => after_verb.map(|column| own.unwrap_or((column, column))),
            false => own,
        };
        match columns {
            Some((start, end)) => {
                lacks_ensemble = false;
                text.extend(line.chars().take(start as usize - 1));
                text += &format!(" {key}={value} ");
                text.extend(line.chars().skip(end as usize - 1));
            }
            // The version must be the first line, where an `ensemble` may have to go.
            None if verb("zablab").is_some() => {}
            None => text += line,
        }
        text.push('\n');
    }
    if !lacks_ensemble {
        return parse(&text);
    }
    let move_up = |line: &mut u32| *line = (*line - 1).max(1);
    let mut parsed = parse(&format!("{ENSEMBLE} {key}={value}\n{text}"));
    match &mut parsed {
        Ok(program) => (program.lines.iter_mut()).for_each(|it| move_up(&mut it.at.line)),
        Err(error) => move_up(&mut error.at.line),
    }
    parsed
}
