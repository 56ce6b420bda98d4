//! Parses the markup in which the rules are written.

use zablab_sim::protocol::Switch;

use super::Clause;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Span {
    Plain(&'static str),
    /// The name of a message, which is any run of three or more capitals.
    Wire(&'static str),
    /// `_e_`
    Variable(&'static str),
    /// `*committed*`
    Committed(&'static str),
    /// Everything before a `|`, which says when the rule applies.
    Condition(Vec<Span>),
    /// `[words](switch)`
    Clause(&'static Clause, Vec<Span>),
}

pub fn spans(markup: &'static str) -> Vec<Span> {
    let (mut all, mut rest) = match markup.split_once('|') {
        Some((condition, rest)) => (vec![Span::Condition(spans(condition))], rest),
        None => (Vec::new(), markup),
    };
    while let Some((at, (span, after))) =
        (rest.char_indices()).find_map(|(at, _)| Some((at, marked(&rest[at..])?)))
    {
        all.extend([Span::Plain(&rest[..at]), span]);
        rest = after;
    }
    all.push(Span::Plain(rest));
    all.retain(|it| *it != Span::Plain(""));
    all
}

/// The span with which `text` begins, unless that is plain, and the text after it.
fn marked(text: &'static str) -> Option<(Span, &'static str)> {
    let between = |mark: char| text.strip_prefix(mark)?.split_once(mark);
    if let Some((words, rest)) = between('_') {
        return Some((Span::Variable(words), rest));
    }
    if let Some((words, rest)) = between('*') {
        return Some((Span::Committed(words), rest));
    }
    if let Some(inside) = text.strip_prefix('[') {
        let (words, rest) = inside.split_once("](")?;
        let (switch, rest) = rest.split_once(')')?;
        let clause = Clause::of(Switch::from_name(switch)?)?;
        return Some((Span::Clause(clause, spans(words)), rest));
    }
    let (capitals, rest) = text.split_at(text.bytes().take_while(u8::is_ascii_uppercase).count());
    (capitals.len() >= 3).then_some((Span::Wire(capitals), rest))
}

#[cfg(test)]
mod tests {
    use zablab_store::base::Lang;

    use super::*;
    use crate::words::rules::{CLAUSES, Passage};

    #[test]
    fn each_clause_is_written_once_in_the_same_passage_of_both_languages() {
        for clause in CLAUSES {
            let [en, zh] = [Lang::En, Lang::Zh].map(|lang| {
                let all = Passage::all().flat_map(|at| at.clauses(lang).map(move |it| (at, it)));
                all.filter(|(_, it)| *it == clause).collect::<Vec<_>>()
            });
            assert_eq!(en.len(), 1, "{clause:?}");
            assert_eq!(en, zh);
        }
    }

    #[test]
    fn no_markup_is_left_in_the_text() {
        for passage in Passage::all() {
            let mut open = spans(passage.markup(Lang::En));
            open.extend(spans(passage.markup(Lang::Zh)));
            while let Some(span) = open.pop() {
                match span {
                    Span::Plain(text) => assert!(!text.contains(['[', ']', '_', '*']), "{text}"),
                    Span::Condition(inner) | Span::Clause(_, inner) => open.extend(inner),
                    _ => {}
                }
            }
        }
    }
}
