//! Renders a paper exam: the sheets of each variant, and then the key.
//!
//! The name of a case and the number of the exam both lead to the answers, so only the key has them.
//! The print mark, which leads nowhere by itself, shows which sheets and key belong together.

use yew::prelude::*;
use zablab_lab::exam::{Exam, ExamPlan, ExamQuestion, PrintMark};
use zablab_lab::practice::Case;
use zablab_view::Lang;
use zablab_view::stage::{self, Animation, Picture};

use super::words::{self, Word};

/// The part of an exam that is printed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Printed {
    All,
    Sheets,
    Key,
}

pub(super) fn pages(
    lang: Lang,
    title: &str,
    mark: PrintMark,
    exam: &Exam,
    printed: Printed,
) -> Html {
    let title = Some(title.trim()).filter(|it| !it.is_empty());
    let title = title.unwrap_or(Word::Exam.get(lang));
    let sheet = |(at, questions)| sheet(lang, title, &label(lang, mark, exam, at), questions);
    html! {
        <>
            if printed != Printed::Key {
                { for exam.variants().enumerate().map(sheet) }
            }
            if printed != Printed::Sheets {
                { key(lang, title, mark, exam) }
            }
        </>
    }
}

/// The only variant of an exam needs no name.
fn label(lang: Lang, mark: PrintMark, exam: &Exam, at: usize) -> String {
    match exam.plan().variants {
        1 => mark.to_string(),
        _ => format!("{} · {mark}", words::variant(lang, at + 1)),
    }
}

fn sheet(lang: Lang, title: &str, label: &str, questions: &[ExamQuestion]) -> Html {
    // At the width of an A4 page, this size makes the smallest font 9 points.
    let lay_out = |question: &ExamQuestion| question.moment.shot.animation(696, 316, lang);
    let stages: Vec<Animation> = questions.iter().map(lay_out).collect();
    // Each question names its variant and its exam, because pages come apart.
    let question = |(at, ExamQuestion { case, .. }): (usize, &ExamQuestion)| {
        html! {
            <section>
                <h2>
                    { words::question(lang, at + 1) }
                    <small>{ label }</small>
                </h2>
                <p>{ case.situation().get(lang) }</p>
                <figure>{ svg(&stages[at].at(u32::MAX), case.situation().get(lang)) }</figure>
                <h3>{ case.stem().get(lang) }</h3>
                <ol>
                    { for case.answers().iter().map(|it| html! { <li>{ it.text.get(lang) }</li> }) }
                </ol>
            </section>
        }
    };
    html! {
        <article class="exam-sheet" lang={lang.tag()}>
            <header>
                <h1>
                    { title }
                    <small>{ label }</small>
                </h1>
                <p class="exam-student">
                    <span>{ Word::Name.get(lang) }</span>
                    <span>{ Word::StudentNumber.get(lang) }</span>
                </p>
                <p class="handout-note">{ Word::Instructions.get(lang) }</p>
                { legend(lang, &stages) }
            </header>
            { for questions.iter().enumerate().map(question) }
        </article>
    }
}

fn letter(case: &Case) -> char {
    char::from(b'A' + case.right() as u8)
}

fn key(lang: Lang, title: &str, mark: PrintMark, exam: &Exam) -> Html {
    let plan = exam.plan();
    let letters = |(at, questions): (usize, &[ExamQuestion])| {
        html! {
            <tr>
                <th scope="row">{ words::variant(lang, at + 1) }</th>
                { for questions.iter().map(|it| html! { <td>{ letter(&it.case) }</td> }) }
            </tr>
        }
    };
    let reason = |ExamQuestion { case, .. }: &ExamQuestion| {
        let right = &case.answers()[case.right()];
        html! {
            <li>
                <b>
                    { letter(case) }
                    { lang.pick(": ", "：") }
                    { right.text.get(lang) }
                    { lang.pick(". ", "。") }
                </b>
                { right.why.get(lang) }
                { " " }
                <code>{ format!("?practice={case}") }</code>
            </li>
        }
    };
    let reasons = |(at, questions): (usize, &[ExamQuestion])| {
        html! {
            <>
                <h2>
                    { words::variant(lang, at + 1) }
                    <small>{ mark.to_string() }</small>
                </h2>
                <ol>{ for questions.iter().map(reason) }</ol>
            </>
        }
    };
    let kinds: Vec<String> = plan
        .kinds
        .iter()
        .map(|it| it.title().get(lang).to_owned())
        .collect();
    let level = plan
        .level
        .map_or_else(|| Word::Rising.get(lang).to_owned(), |it| it.to_string());
    html! {
        <article class="exam-key" lang={lang.tag()}>
            <header>
                <h1>
                    { words::key_of(lang, title) }
                    <small>{ mark.to_string() }</small>
                </h1>
                <p class="handout-note">
                    { words::settings(lang, &mark.to_string(), plan.seed, &level, &kinds.join(lang.pick(" ", ""))) }
                </p>
            </header>
            <table>
                <thead>
                    <tr>
                        <td />
                        { for (1..=plan.questions).map(|it| html! { <th scope="col">{ it }</th> }) }
                    </tr>
                </thead>
                <tbody>{ for exam.variants().enumerate().map(letters) }</tbody>
            </table>
            <p class="handout-note">{ Word::AboutAddresses.get(lang) }</p>
            { for exam.variants().enumerate().map(reasons) }
        </article>
    }
}

fn legend(lang: Lang, stages: &[Animation]) -> Html {
    let entry = |(sample, meaning): (Picture, &'static str)| {
        html! {
            <li>
                <span aria-hidden="true">{ svg(&sample, "") }</span>
                { meaning }
            </li>
        }
    };
    html! {
        <ul class="exam-legend" aria-label={Word::Legend.get(lang)}>
            { for stage::legend(stages).into_iter().map(entry) }
        </ul>
    }
}

fn svg(picture: &Picture, name: &str) -> Html {
    // The stage escapes every text that it draws.
    Html::from_html_unchecked(picture.to_svg(name).into())
}

/// The style sheet that numbers the pages of each variant, and of the key, from 1. Chromium cannot
/// reset the counter `page` within a document, so each part has a named page with its own counter.
pub(super) fn numbering() -> String {
    let rules = |part: usize| {
        format!(
            ".paper > :is(.exam-sheet, .exam-key):nth-child({part}) {{ page: exam{part} }}
            @page exam{part} {{
                counter-increment: exam{part};
                @bottom-center {{ content: counter(exam{part}); font: 9pt sans-serif }}
            }}"
        )
    };
    (1..=ExamPlan::VARIANTS_MAX + 1).map(rules).collect()
}
