//! The teacher's table of hand-ins (the files that students submit). Beside the table are a replay of the selected hand-in
//! and the whole class's results for each question.

use std::rc::Rc;

use yew::prelude::*;
use zablab_lab::Given;
use zablab_lab::homework::{GradeRow, Homework, QuestionResult, TaskResult};
use zablab_view::Lang;

use super::player::AttemptPlayer;
use super::words::{self, Word};
use crate::widgets::context::{set_to, use_page_context};
use crate::widgets::icon::{Icon, icon_button};

#[derive(Clone, Copy, PartialEq, Eq)]
enum GradeFilter {
    All,
    Solved,
    NotSolved,
    WithNote,
}

impl GradeFilter {
    fn shows(self, row: &GradeRow) -> bool {
        match self {
            Self::All => true,
            Self::Solved => row.faults().is_some(),
            Self::NotSolved => row.task == Some(TaskResult::NotSolved),
            Self::WithNote => !row.notes.is_empty(),
        }
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) rows: Rc<Vec<GradeRow>>,
    pub(super) homework: Homework,
}

#[component]
pub(super) fn Table(props: &Props) -> Html {
    let (lang, Props { rows, homework }) = (use_page_context().lang, props);
    let filter = use_state_eq(|| GradeFilter::All);
    // The file and name of the row selected for replay, and the number of selections so far.
    let chosen = use_state(|| None::<((String, String), u32)>);
    let id = |row: &GradeRow| (row.file.clone(), row.name.clone());
    let playable = || rows.iter().filter(|it| it.replay.is_some());
    let asked = playable().find(|row| chosen.as_ref().is_some_and(|it| it.0 == id(row)));
    let watched = asked.or_else(|| playable().next());
    let calls = chosen.as_ref().map_or(0, |it| it.1);
    let has_task = homework.lesson().task().is_some();
    let has_participants = rows.iter().any(|it| it.participant().is_some());
    let tab = |id: &'static str, word: Word, of: GradeFilter| {
        let count = rows.iter().filter(|it| of.shows(it)).count();
        html! {
            <button
                type="button"
                aria-pressed={(*filter == of).to_string()}
                onclick={set_to(&filter, of)}
                data-kind="grades"
                data-id={id}
            >
                { format!("{} {count}", word.get(lang)) }
            </button>
        }
    };
    let line = |row: &GradeRow| {
        let watch = row
            .replay
            .as_ref()
            .map(|_| set_to(&chosen, Some((id(row), calls + 1))));
        let is_watched = watched.is_some_and(|it| std::ptr::eq(it, row));
        html! {
            <tr
                class={classes!(is_watched.then_some("watched"))}
                data-kind="hand-in"
                data-id={row.name.clone()}
            >
                <th scope="row" title={row.file.clone()}>
                    <bdi>{ &row.name }</bdi>
                </th>
                if has_participants {
                    <td class="none">{ row.participant() }</td>
                }
                { cells(lang, row, homework) }
                if has_task {
                    <td class="watch">
                        if let Some(watch) = watch {
                            { icon_button("tool", Icon::Play.html(), words::watch(lang, &row.name), "watch", row.name.clone(), watch) }
                        }
                    </td>
                }
            </tr>
        }
    };
    html! {
        <div class="grades-body">
            <section>
                <div class="tabs" role="group" aria-label={Word::Show.get(lang)}>
                    { tab("all", Word::All, GradeFilter::All) }
                    if has_task {
                        { tab("solved", Word::TabSolved, GradeFilter::Solved) }
                        { tab("not-solved", Word::TabNotSolved, GradeFilter::NotSolved) }
                    }
                    { tab("notes", Word::WithNote, GradeFilter::WithNote) }
                </div>
                <div
                    class="grades-rows"
                    role="region"
                    tabindex="0"
                    aria-label={Word::HandIns.get(lang)}
                >
                    <table>
                        <thead>{ head(lang, homework, has_participants) }</thead>
                        <tbody>{ for rows.iter().filter(|it| filter.shows(it)).map(line) }</tbody>
                    </table>
                </div>
                if is_shuffled(homework) {
                    <p>{ Word::FileLetters.get(lang) }</p>
                }
                <p class="grades-drop">{ Word::DropMore.get(lang) }</p>
            </section>
            <div class="grades-side">
                if let Some((row, replay)) = watched.and_then(|it| Some((it, it.replay.clone()?))) {
                    <section data-kind="grades" data-id="player">
                        <h3>
                            <bdi>{ &row.name }</bdi>
                            <small>{ outcome(lang, row) }</small>
                        </h3>
                        <AttemptPlayer {replay} {calls} {lang} />
                    </section>
                }
                { class_results(lang, rows, homework) }
            </div>
        </div>
    }
}

fn is_shuffled(homework: &Homework) -> bool {
    let mut questions = homework.questions().into_iter();
    questions.any(|it| !homework.lesson().answer_order(it).is_sorted())
}

fn head(lang: Lang, homework: &Homework, has_participants: bool) -> Html {
    let has_task = homework.lesson().task().is_some();
    let column = |word: Word| html! { <th scope="col">{ word.get(lang) }</th> };
    let questions = homework.questions().into_iter().enumerate();
    html! {
        <tr>
            { column(Word::Name) }
            if has_participants {
                { column(Word::Participant) }
            }
            { column(Word::Variant) }
            if has_task {
                { column(Word::Task) }
                { column(Word::Faults) }
            }
            { for questions.map(|(at, it)| html! { <th scope="col" title={it.stem.get(lang).to_owned()}>{ words::question(lang, at + 1) }</th> }) }
            if homework.practice_count() > 0 {
                { column(Word::Practice) }
            }
            { column(Word::Points) }
            { column(Word::Note) }
            if has_task {
                <th scope="col">
                    <span class="sr">{ Word::Watch.get(lang) }</span>
                </th>
            }
        </tr>
    }
}

fn cells(lang: Lang, row: &GradeRow, homework: &Homework) -> Html {
    let task = homework.lesson().task();
    let faults = row
        .faults()
        .map(|used| match task.and_then(|it| it.faults_max()) {
            Some(most) => words::out_of(lang, used as usize, most as usize),
            None => used.to_string(),
        });
    let (class, icon) = match row.task {
        Some(TaskResult::Solved(_)) => ("right", Some(Icon::Tick)),
        Some(TaskResult::NotSolved) => ("", Some(Icon::Close)),
        None => ("none", None),
    };
    let graded = |some: usize, all: usize| row.is_graded.then(|| words::out_of(lang, some, all));
    let practised = row.practice.iter().filter(|it| it.is_right).count();
    let answers = (0..homework.questions().len()).map(|at| row.answers.get(at));
    html! {
        <>
            <td class="none">{ row.variant }</td>
            if task.is_some() {
                <td {class}>{ icon.map(Icon::html) }{ row.verdict().get(lang) }</td>
                <td>{ faults }</td>
            }
            { for answers.map(|it| it.map_or_else(|| html! { <td></td> }, |it| mark(lang, *it))) }
            if homework.practice_count() > 0 {
                <td>{ graded(practised, homework.practice_count()) }</td>
            }
            <td>{ graded(row.points(), homework.points_max()) }</td>
            <td class="remark">{ row.note().get(lang) }</td>
        </>
    }
}

fn mark(lang: Lang, mark: QuestionResult) -> Html {
    let (class, word, shown) = match mark.given {
        _ if mark.is_right => ("right", Word::Right, Icon::Tick.html()),
        Some(Given::Answer(_)) => (
            "wrong",
            Word::Wrong,
            html! { <>{ Icon::Close.html() }{ mark.sign() }</> },
        ),
        Some(Given::Skipped) => ("none", Word::Skipped, html! { "?" }),
        None => ("none", Word::NoAnswer, html! { "–" }),
    };
    html! {
        <td {class} title={word.get(lang)}>
            <span class="sr">{ word.get(lang) }{ " " }</span>
            { shown }
        </td>
    }
}

fn outcome(lang: Lang, row: &GradeRow) -> String {
    let result = match row.faults() {
        None => Word::NotSolved.get(lang).to_owned(),
        Some(0) => Word::Solved.get(lang).to_owned(),
        Some(faults) => words::solved_with(lang, faults),
    };
    words::variant(lang, row.variant.unwrap_or(1)) + lang.pick(", ", "，") + &result
}

fn class_results(lang: Lang, rows: &[GradeRow], homework: &Homework) -> Html {
    let graded = || rows.iter().filter(|it| it.is_graded);
    let bar = |name: String, marks: Vec<&QuestionResult>| {
        let (right, all) = (marks.iter().filter(|it| it.is_right).count(), marks.len());
        html! {
            <label>
                <span>{ name }</span>
                <b>{ words::out_of(lang, right, all) }</b>
                <progress value={right.to_string()} max={all.max(1).to_string()} />
            </label>
        }
    };
    let questions = homework
        .questions()
        .into_iter()
        .enumerate()
        .map(|(at, question)| {
            let name = format!(
                "{} {}",
                words::question(lang, at + 1),
                question.stem.get(lang)
            );
            bar(name, graded().filter_map(|it| it.answers.get(at)).collect())
        });
    html! {
        if graded().any(|it| !it.answers.is_empty() || !it.practice.is_empty()) {
            <section>
                <h3>{ Word::RightInClass.get(lang) }</h3>
                { for questions }
                if homework.practice_count() > 0 {
                    { bar(Word::Practice.get(lang).to_owned(), graded().flat_map(|it| &it.practice).collect()) }
                }
            </section>
        }
    }
}
