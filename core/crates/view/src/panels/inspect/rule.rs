//! Quotes the rules of ZAB as plain text, in the form that they have in this run.

use crate::words::rules::{Passage, Sentence, Span, applies_to, spans, switches_of};
use zablab_sim::protocol::{Config, Decision, Switches};
use zablab_sim::world::World;
use zablab_store::base::{Lang, ServerId, Text};

/// A general reason, in words of its own or in those of a rule.
pub(super) enum Explanation {
    Plain(Text),
    Quoted(&'static [Sentence]),
}

/// The sentence that `server` has carried out, if there is just one and its rule applies.
pub(super) fn of_decision(
    decision: &Decision,
    server: ServerId,
    world: &World,
) -> Option<&'static [Sentence]> {
    let all @ [sentence] = Sentence::of_decision(decision) else {
        return None;
    };
    let peer = world.host(server).process.as_ref()?;
    applies_to(sentence.rule(), peer).then_some(all)
}

/// The name of a rule, these sentences of it, and its reason.
pub(super) fn quote(sentences: &[Sentence], config: &Config) -> Text {
    let (rule, switches) = (sentences[0].rule(), switches_of(config));
    let [en, zh] = [Lang::En, Lang::Zh].map(|lang| {
        let (name, actor) = (rule.name(lang), rule.actor().name(lang));
        let mut text =
            say!(lang, "Rule {name} ({actor}):", "规则“{name}”（{actor}）："; name, actor);
        for sentence in sentences {
            text += lang.pick(" ", "");
            text += &plain(&spans(sentence.markup(lang)), switches, lang);
        }
        // The reason is that of the whole rule, so it may be false without one of its clauses.
        let all = rule.sentences().iter();
        let mut clauses = all.flat_map(|it| Passage::Sentence(*it).clauses(lang));
        if clauses.all(|it| !it.is_struck(switches)) {
            text += lang.pick(" Why: ", "原因：");
            text += rule.why(lang);
        }
        text
    });
    Text::new(&en, &zh)
}

fn plain(all: &[Span], switches: Switches, lang: Lang) -> String {
    let words = |span: &Span| match span {
        Span::Plain(it) | Span::Wire(it) | Span::Variable(it) | Span::Committed(it) => {
            (*it).to_owned()
        }
        Span::Clause(clause, inner) if clause.is_struck(switches) => {
            let words = plain(inner, switches, lang);
            let mut text =
                say!(lang, "[not in this run: {words}]", "［本次运行已划去：{words}］"; words);
            if let Some(instead) = clause.instead(lang).filter(|_| !switches.on(clause.switch)) {
                text.extend([lang.pick(" ", ""), instead]);
            }
            text
        }
        Span::Condition(inner) | Span::Clause(_, inner) => plain(inner, switches, lang),
    };
    all.iter().map(words).collect()
}
