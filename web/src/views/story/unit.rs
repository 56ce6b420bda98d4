//! The controls of a unit: a button that shows the reader's position, and the dialog with all lessons and the score.

use std::rc::Rc;

use yew::prelude::*;
use zablab_lab::course::{Score, UnitEntry, UnitRecord};
use zablab_lab::practice::PracticeKind;
use zablab_lab::progress::RouteStep;
use zablab_view::Lang;

use super::erase::EraseSheet;
use super::prose::formatted;
use super::route;
use crate::sources::lesson_source::{InUnit, LoadedUnit};
use crate::widgets::context::{PageContext, set_to, use_page_context};
use crate::widgets::destination::in_this_tab;
use crate::widgets::icon::Icon;
use crate::widgets::lesson_context::LessonContext;
use crate::widgets::popover::{Item, Popover};
use crate::widgets::requests::StoryRequest;
use crate::widgets::sheet::{self, Sheet, use_sheet};

crate::base::words::words! {
    Finished: "finished", "已学完";
    Start: "Start", "开始";
    Continue: "Continue", "继续";
    End: "End of the unit", "本单元结束";
    EndOfRoute: "End of the route", "路线终点";
    SeeResult: "See your result", "查看结果";
    AfterLessons: "Next on the route", "路线的下一步";
    ToDrills: "On to the drills", "去做练习";
    FirstTry: "Only your first answer to a question counts.", "每道题只计第一次作答。";
    Clear: "Clear my progress…", "清除进度……";
    LossOfUnit: "This deletes your ticks and answers in all lessons of this unit. You cannot undo this.", "将删除本单元每一课的完成标记和作答，无法撤销。";
    LossOfCourse: "This deletes your ticks, answers and solved tasks for everything on this list, also where another list has the same lesson. You cannot undo this.", "将删除这份列表里的全部完成标记、作答和任务记录，其他列表里的同一节课也一样，无法撤销。";
}

crate::base::words::phrases! {
    position(number: usize, all: usize): "Lesson {number} of {all}", "第 {number} 课，共 {all} 课";
    next_lesson(number: usize, all: usize): "Next lesson, {number} of {all}", "下一课（{number}/{all}）";
    finished(done: usize, all: usize): "{done} of {all} finished", "已学完 {done}/{all} 课";
    right(right: usize, all: usize): "{right} of {all} right", "答对 {right}/{all} 题";
    total(right: usize, all: usize): "Score: {right} of {all}", "得分：{right}/{all}";
}

crate::base::words::plurals! {
    questions(count: usize): "{count} question" | "{count} questions", "{count} 道题";
}

impl InUnit {
    /// The two lines of the main button's label at the end of the lesson. The small line gives the next lesson's number, and
    /// the large line its title. After the last lesson, they invite the reader to see the result,
    /// or to do the drills.
    pub(super) fn onward(&self, context: &PageContext) -> (String, &str) {
        let (lang, parts) = (context.lang, &self.unit.course.parts);
        match self.next(&context.progress) {
            Some(at) => (
                next_lesson(lang, at + 1, parts.len()),
                parts[at].title.get(lang),
            ),
            None if self.unit.is_route() && context.progress.is_at_end_of_route() => (
                Word::EndOfRoute.get(lang).to_owned(),
                Word::SeeResult.get(lang),
            ),
            None if !self.unit.drills().is_empty() => (
                Word::AfterLessons.get(lang).to_owned(),
                Word::ToDrills.get(lang),
            ),
            None => (Word::End.get(lang).to_owned(), Word::SeeResult.get(lang)),
        }
    }

    pub(crate) fn button(&self, lang: Lang, on_story: &Callback<StoryRequest>) -> Html {
        let course = &self.unit.course;
        let (number, all) = (self.at + 1, course.parts.len());
        html! {
            <button
                type="button"
                class="btn unit-button"
                onclick={on_story.reform(|_| StoryRequest::UnitList)}
                aria-haspopup="dialog"
                title={position(lang, number, all)}
                data-kind="unit"
                data-id="list"
            >
                { Icon::Story.html() }
                <span lang={self.unit.lang_tag(lang)}>{ course.title.get(lang) }</span>
                <b>{ format!("{number}/{all}") }</b>
            </button>
        }
    }

    /// The lessons for lecture mode. Unlike the dialog, it shows the hall no score.
    pub(super) fn menu(&self, lang: Lang, on_story: &Callback<StoryRequest>) -> Html {
        let (course, text_lang) = (&self.unit.course, &self.unit.lang_tag(lang));
        let (title, place) = (
            course.title.get(lang),
            format!("{}/{}", self.at + 1, course.parts.len()),
        );
        let face = html! { <><span lang={text_lang}>{ title }</span>{ " " }<b>{ &place }</b></> };
        let item = |(at, part): (usize, &UnitEntry)| {
            let number = AttrValue::from((at + 1).to_string());
            let onclick = on_story.reform(move |_| StoryRequest::Part(at));
            html! {
                <Item kind="hall-lesson" id={&number} note={&number} on={at == self.at} {onclick}>
                    <span lang={text_lang}>{ part.title.get(lang) }</span>
                </Item>
            }
        };
        html! {
            <Popover id="plan" label={format!("{title} {place}")} {face} class="lecture-plan">
                { for course.parts.iter().enumerate().map(item) }
            </Popover>
        }
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) unit: Rc<LoadedUnit>,
    /// The index of the lesson that is open behind the dialog.
    pub(crate) shown: Option<usize>,
    pub(crate) record: UnitRecord,
    pub(crate) can_clear: bool,
    /// The dialog opens whenever this changes to a non-zero value.
    pub(crate) calls: u32,
    pub(crate) on_story: Callback<StoryRequest>,
}

#[component]
pub(crate) fn UnitSheet(props: &Props) -> Html {
    let context = use_page_context();
    let (lang, course) = (context.lang, &props.unit.course);
    let node = use_sheet(props.calls);
    let erase_requests = use_state(|| 0_u32);
    let (whole, text_lang) = (props.record.score(), &props.unit.lang_tag(lang));
    let is_on_route = props.unit.is_route() && context.progress.has_joined_route();
    let is_at_end = is_on_route && context.progress.is_at_end_of_route();
    let is_begun = whole.answered + whole.finished > 0 || is_on_route;
    let scores = props.record.scores();
    let unfinished = props.shown.filter(|at| scores[*at].finished == 0);
    let next = match unfinished.or(props.record.next()) {
        _ if is_at_end => None,
        _ if is_on_route => context.progress.next_step(),
        Some(at) => Some(RouteStep::Lesson(at)),
        None => props.unit.drills().first().copied().map(RouteStep::Drill),
    };
    let closing = |request: Option<StoryRequest>| {
        let (node, to) = (node.clone(), props.on_story.clone());
        in_this_tab(Callback::from(move |_: MouseEvent| {
            sheet::close(&node);
            request.into_iter().for_each(|it| to.emit(it));
        }))
    };
    let row = |(at, (part, score)): (usize, (&UnitEntry, &Score))| {
        let (is_next, is_shown) = (next == Some(RouteStep::Lesson(at)), props.shown == Some(at));
        // A click on the lesson in progress only closes the dialog, so that the lesson continues where the reader left it.
        let onclick = closing((unfinished != Some(at)).then_some(StoryRequest::Part(at)));
        let go = if is_begun {
            Word::Continue
        } else {
            Word::Start
        };
        html! {
            <li>
                <a
                    // With a target, a row below the fold is not taken for a broken skip link.
                    id={format!("part={}", at + 1)}
                    href={props.unit.link_to(at)}
                    class={classes!("scn", "lsrow", score.is_complete().then_some("done"), is_next.then_some("next"), is_shown.then_some("on"))}
                    {onclick}
                    autofocus={is_next}
                    aria-current={is_shown.then_some("step")}
                    data-kind="part"
                    data-id={(at + 1).to_string()}
                >
                    <span class="lno">
                        if score.is_complete() {
                            { Icon::Tick.html() }
                            <span class="sr">{ Word::Finished.get(lang) }</span>
                        } else {
                            { at + 1 }
                        }
                    </span>
                    <span class="ltitle" lang={text_lang}>
                        { part.title.get(lang) }
                        if !part.note.get(lang).is_empty() {
                            <small>{ part.note.get(lang) }</small>
                        }
                    </span>
                    <span class="lmin">{ result(lang, score) }</span>
                    if is_next {
                        <span class="btn primary">{ go.get(lang) }{ Icon::Next.html() }</span>
                    }
                </a>
            </li>
        }
    };
    let prose = |nodes: &[_]| {
        html! {
            if !nodes.is_empty() {
                <div class="formatted" lang={text_lang}>{ formatted(nodes) }</div>
            }
        }
    };
    let on_erase = callback!([node, props.on_story], move |()| {
        sheet::close(&node);
        on_story.emit(StoryRequest::ClearAnswers);
    });
    let loss = match props.unit.is_recorded() {
        true => Word::LossOfCourse,
        false => Word::LossOfUnit,
    };
    // Links in the unit's text are relative to the unit's file, not to that of the open lesson.
    let lesson = LessonContext {
        address: props.unit.address_of(None),
        unit: context.lesson.unit.clone(),
        is_units_text: true,
        ..LessonContext::default()
    };
    let go = callback!([node, context.go], move |destination| {
        sheet::close(&node);
        go.emit(destination);
    });
    let inner = PageContext { go, ..context };
    let drill =
        |&kind: &PracticeKind| route::drill_row(&inner, kind, next == Some(RouteStep::Drill(kind)));
    let drills: Html = props.unit.drills().iter().map(drill).collect();
    let above = match is_at_end {
        true => route::end(&inner).unwrap_or_default(),
        false => prose(course.above.get(lang)),
    };
    let list = html! {
        <Sheet node={node.clone()} id="unit" title={course.title.get(lang).to_owned()}>
            <ContextProvider<PageContext> context={PageContext { lesson, ..inner }}>
                <div class="unit-body">
                    { above }
                    <section class="glessons">
                        <div class="ghead" data-kind="unit" data-id="score">
                            if whole.questions > 0 && is_begun {
                                <h3>{ total(lang, whole.right, whole.questions) }</h3>
                            }
                            <span>
                                { finished(lang, whole.finished, whole.lessons) }
                            </span>
                        </div>
                        <ol>
                            { for course.parts.iter().zip(&scores).enumerate().map(row) }
                            { drills }
                        </ol>
                        <p class="unit-rule">
                            if whole.questions > 0 {
                                <span>{ Word::FirstTry.get(lang) }</span>
                            }
                            if is_begun && props.can_clear {
                                <button
                                    type="button"
                                    class="link"
                                    onclick={set_to(&erase_requests, *erase_requests + 1)}
                                    aria-haspopup="dialog"
                                    data-kind="unit"
                                    data-id="clear"
                                >
                                    { Word::Clear.get(lang) }
                                </button>
                            }
                        </p>
                    </section>
                    { prose(course.below.get(lang)) }
                </div>
            </ContextProvider<PageContext>>
        </Sheet>
    };
    html! {
        <>
            { list }
            <EraseSheet calls={*erase_requests} loss={loss.get(lang)} {on_erase} />
        </>
    }
}

fn result(lang: Lang, score: &Score) -> String {
    match score {
        Score { questions: 0, .. } => String::new(),
        Score { answered: 0, .. } => questions(lang, score.questions),
        _ => right(lang, score.right, score.questions),
    }
}
