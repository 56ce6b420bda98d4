//! The search in the lesson list: the results that replace the list.

use std::rc::Rc;

use yew::prelude::*;
use zablab_book::rules::Sought;
use zablab_lab::course::{BuiltInUnit, Lecture};
use zablab_lab::practice::is_sought;
use zablab_lab::search::{Hit, PageTool, Quote, SearchResults};
use zablab_lab::{Card, CommonQuestion};
use zablab_view::Lang;

use super::answers::answer;
use super::gallery_words::{
    about_lecture, best_of, further_from, in_course, lessons, none_has, nothing,
};
use super::index::{IndexState, with_index};
use super::row::{minutes, names, row};
use super::rules;
use crate::sources::lesson_source::bundled;
use crate::widgets::context::PageContext;
use crate::widgets::destination::{Destination, LinkTo};

crate::base::words::words! {
    Glossary: "Glossary", "术语表";
    AboutGlossary: "All terms from A to Z, with the lessons that teach them.", "全部术语按拼音排列，并附有讲解它们的课程。";
    InChapter: " · Chapter: ", " · 章节：";
    InGlossary: "Found in the glossary", "在术语表中找到";
    InAnswers: "Found among the common questions", "在常见问题中找到";
    InErrors: "Found among the error messages", "在报错速查中找到";
    PoorFit: "No lesson fits well. These match only in part", "没有很贴切的课程，以下结果只是部分匹配";
}

crate::base::words::phrases! {
    /// The status line after a typo was corrected.
    instead(meant: &str, results: &str): "Searched for “{meant}” instead. {results}", "已改为搜索“{meant}”。{results}";
}

/// The maximum number of results shown when none fits well.
const POOR_RESULTS_MAX: usize = 5;
/// The maximum number of results shown. A common word occurs in nearly every lesson.
const RESULTS_MAX: usize = 20;

/// The search results, or `None` if the query is empty or has only stop words.
#[hook]
pub(super) fn use_search(query: &str, index: IndexState) -> Option<Rc<SearchResults>> {
    let query = query.trim().to_owned();
    let found = use_memo((query, index == IndexState::Whole), |(query, _)| {
        let found = (!query.is_empty()).then(|| find(query));
        found.filter(|it| !it.is_blank()).map(Rc::new)
    });
    (*found).clone()
}

fn find(query: &str) -> SearchResults {
    with_index(|index| index.find(query))
}

/// Where the best result leads.
pub(super) fn first(query: &str, lang: Lang) -> Option<Destination> {
    let tool = PageTool::sought(query).into_iter().next();
    let lecture = Lecture::sought(query).into_iter().next();
    let rule = Sought::by(query);
    let best = || {
        let found = find(query.trim());
        if found.seeks_glossary() {
            return Some(Destination::Glossary(String::new()));
        }
        // Whoever ends a question with Enter wants to read its answer, which is already shown.
        let is_wanted = |hit: &Hit| hit.is_named() || is_one_word(query.trim());
        if found.is_answered() && !found.hits.first().is_some_and(is_wanted) {
            return None;
        }
        Some(match found.hits.first() {
            Some(hit) => destination(hit, found.quote(hit, lang).as_ref()),
            None => Destination::Glossary(found.glossary.first()?.entry(lang)?.id.to_owned()),
        })
    };
    (tool.map(Destination::Tool))
        .or_else(|| Some(Destination::Course(BuiltInUnit::Lecture(lecture?))))
        .or_else(|| is_sought(query).then_some(Destination::Practice(None)))
        .or_else(|| rule.filter(|it| it.is_certain).map(rules::destination))
        .or_else(best)
        .or_else(|| rule.map(rules::destination))
}

/// Chinese has no spaces, and few of its words have more than four characters.
fn is_one_word(query: &str) -> bool {
    !query.contains([' ', '?', '？']) && (query.is_ascii() || query.chars().count() <= 4)
}

fn destination(hit: &Hit, quote: Option<&Quote>) -> Destination {
    match quote.filter(|_| !hit.is_named()) {
        Some(quote) if quote.is_in_passage => Destination::Passage {
            lesson: hit.id.clone(),
            chapter: quote.chapter.clone(),
        },
        Some(quote) => Destination::Chapter {
            lesson: hit.id.clone(),
            chapter: quote.chapter.clone(),
        },
        None => Destination::Lesson(hit.id.clone()),
    }
}

/// Whether [`list`] has anything to show.
pub(super) fn has_results(found: &SearchResults) -> bool {
    !found.hits.is_empty()
        || !found.answers().is_empty()
        || !found.glossary.is_empty()
        || found.seeks_glossary()
}

/// What was searched, how many lessons were found, and which words were not.
pub(super) fn status(lang: Lang, found: &SearchResults, query: &str) -> String {
    let is_error = found
        .answers()
        .first()
        .is_some_and(CommonQuestion::is_about_error);
    let mut status = match found.hits.len() {
        _ if !has_results(found) => return nothing(lang, query.trim()),
        _ if found.is_answered() && is_error => Word::InErrors.get(lang).to_owned(),
        _ if found.is_answered() => Word::InAnswers.get(lang).to_owned(),
        all if all == 0 || found.seeks_glossary() => Word::InGlossary.get(lang).to_owned(),
        _ if !found.fits_well() => Word::PoorFit.get(lang).to_owned(),
        all if all > RESULTS_MAX => best_of(lang, RESULTS_MAX, all),
        all => lessons(lang, all),
    };
    if !found.unknown.is_empty() && !found.seeks_glossary() && !found.is_answered() {
        status = none_has(
            lang,
            &status,
            &found.unknown.join(lang.pick("”, “", "”、“")),
        );
    }
    match found.corrected() {
        Some(meant) => instead(lang, meant, &status),
        None => status,
    }
}

/// The short answers and glossary entries for the query, followed by the matching lessons. Answers
/// that match only loosely are folded, and follow the best lesson.
pub(super) fn list(
    context: &PageContext,
    cards: &[Card],
    found: &SearchResults,
    shown: Option<&str>,
) -> Html {
    let lang = context.lang;
    let most = if found.fits_well() {
        RESULTS_MAX
    } else {
        POOR_RESULTS_MAX
    };
    let page = found.seeks_glossary().then(|| {
        let to = Destination::Glossary(String::new());
        tool_row(
            to,
            "glossary-page",
            Word::Glossary.get(lang),
            Word::AboutGlossary.get(lang),
        )
    });
    let mut rows = found.hits.iter().take(most).filter_map(|hit| {
        let card = cards.iter().find(|card| card.id == hit.id)?;
        Some(lesson_row(context, card, found, hit, shown))
    });
    let answers = found.answers().iter().map(|asked| {
        // An answer could give away that of the lesson's open question.
        let lesson = asked.shown.as_ref().map(|(lesson, _)| lesson.as_str());
        let is_secret = context.asks && lesson.is_some() && shown == lesson;
        answer(lang, asked, found.is_answered() && !is_secret)
    });
    let (first, related): (Vec<Html>, Vec<Html>) = answers.partition(|_| found.is_answered());
    let related = related.into_iter().enumerate().map(|(at, answer)| {
        html! { <li key={format!("related-{at}")}>{ answer }</li> }
    });
    let best = page.into_iter().chain(rows.next());
    let entries = found.glossary.iter().filter_map(|term| term.entry(lang));
    let definitions = entries.map(|entry| {
        let to = Destination::Glossary(entry.id.to_owned());
        html! {
            <p data-kind="glossary" data-id="search">
                <LinkTo {to} kind="definition" id={AttrValue::from(entry.id)}>
                    { entry.headword }
                </LinkTo>
                { lang.pick(": ", "：") }
                { entry.explanation.as_str() }
            </p>
        }
    });
    html! {
        <div class="list-results">
            <>{ for first }</>
            { for definitions }
            <ol>{ for best.chain(related).chain(rows) }</ol>
        </div>
    }
}

fn lesson_row(
    context: &PageContext,
    card: &Card,
    found: &SearchResults,
    hit: &Hit,
    shown: Option<&str>,
) -> Html {
    let lang = context.lang;
    let quote = found.quote(hit, lang);
    let to = destination(hit, quote.as_ref());
    // A sentence or a chapter's title could give away the answer to the open question.
    let is_secret = context.asks && shown == Some(card.id.as_str());
    let place = match card.deepens().and_then(bundled::card) {
        Some(deepened) => further_from(lang, &place(lang, &deepened)),
        None => place(lang, card),
    };
    let chapter = quote.as_ref().filter(|_| !is_secret && !hit.is_named());
    let sentence = quote
        .as_ref()
        .map_or_else(|| card.about.get(lang), |quote| quote.sentence.as_str());
    let inside = html! {
        <>
            <span class="list-names">
                { names(lang, card, |text| marked(found, text)) }
                if !is_secret {
                    <span class="list-sentence">{ marked(found, sentence) }</span>
                }
                <small>
                    { place }
                    if let Some(quote) = chapter {
                        { Word::InChapter.get(lang) }
                        { marked(found, &quote.chapter_title) }
                    }
                </small>
            </span>
            { minutes(lang, card) }
        </>
    };
    html! { <li key={card.id.clone()}>{ row(context, card, to, shown, classes!(), inside) }</li> }
}

fn place(lang: Lang, card: &Card) -> String {
    let group = card.group.title();
    match card.group.is_course() {
        true => in_course(lang, group.get(lang), card.order()),
        false => group.get(lang).to_owned(),
    }
}

pub(super) fn tools(lang: Lang, tools: &[PageTool], lectures: &[Lecture]) -> Html {
    let plan = |&lecture: &Lecture| {
        let to = Destination::Course(BuiltInUnit::Lecture(lecture));
        let about = about_lecture(lang, lecture.lesson_ids().len(), lecture.minutes());
        tool_row(to, lecture.id(), lecture.title().get(lang), &about)
    };
    let line = |tool: &PageTool| {
        let (title, about) = (tool.title(), tool.about());
        tool_row(
            Destination::Tool(*tool),
            tool.id(),
            title.get(lang),
            about.get(lang),
        )
    };
    html! {
        <div class="list-results">
            <ol>{ for tools.iter().map(line).chain(lectures.iter().map(plan)) }</ol>
        </div>
    }
}

fn tool_row(to: Destination, id: &'static str, title: &str, about: &str) -> Html {
    html! {
        <li key={id}>
            <LinkTo {to} class={classes!("list-row")} kind="gallery" id={AttrValue::from(id)}>
                <span class="list-names">
                    <b>{ title }</b>
                    <small>{ about }</small>
                </span>
            </LinkTo>
        </li>
    }
}

fn marked(found: &SearchResults, text: &str) -> Html {
    let (mut pieces, mut done) = (Vec::new(), 0);
    for range in found.marks(text) {
        if let Some((before, hit)) = text.get(done..range.start).zip(text.get(range.clone())) {
            pieces.push(html! {
                <>
                    { before }
                    <mark>{ hit }</mark>
                </>
            });
            done = range.end;
        }
    }
    html! { <>{ for pieces }{ &text[done..] }</> }
}
