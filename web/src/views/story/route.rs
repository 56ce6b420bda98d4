//! What the list of the short route adds to that of a unit: the drills, and the route's end.

use yew::prelude::*;
use zablab_lab::practice::PracticeKind;
use zablab_lab::progress::RouteStep;
use zablab_view::Lang;

use crate::sources::lesson_source::bundled;
use crate::widgets::context::PageContext;
use crate::widgets::destination::{Destination, in_this_tab};
use crate::widgets::icon::Icon;

crate::base::words::words! {
    Drill: "drill: one right answer completes it", "练习：答对一题即完成";
    Done: "done", "已完成";
    Start: "Start", "开始";
    Complete: "You have finished the short route.", "你已学完快速路线。";
    End: "You have reached the end of the route.", "你已到达路线的终点。";
    Sequel: "Next: backups", "接下来：备份";
}

crate::base::words::plurals! {
    skipped(count: usize): "You skipped {count} lesson" | "You skipped {count} lessons",
        "还有 {count} 课没学完";
}

/// In a frame, the drill opens in a new tab, so that the frame keeps its unit.
pub(super) fn drill_row(context: &PageContext, kind: PracticeKind, is_next: bool) -> Html {
    let (lang, step) = (context.lang, RouteStep::Drill(kind));
    let (to, is_here) = (Destination::Route(step, None), context.lesson.opens_lessons);
    let is_done = context.progress.is_done(step);
    html! {
        <li>
            <a
                href={to.href()}
                target={(!is_here).then_some("_blank")}
                class={classes!("scn", "lsrow", is_done.then_some("done"), is_next.then_some("next"))}
                onclick={is_here.then(|| in_this_tab(context.visit(to.clone())))}
                autofocus={is_next}
                data-kind="practise"
                data-id={kind.name()}
            >
                <span class="lno">
                    if is_done {
                        { Icon::Tick.html() }
                        <span class="sr">{ Word::Done.get(lang) }</span>
                    } else {
                        { RouteStep::LESSONS + step.number().0 }
                    }
                </span>
                <span class="ltitle">
                    { kind.title().get(lang) }
                    <small>{ Word::Drill.get(lang) }</small>
                </span>
                if is_next {
                    <span class="btn primary">{ Word::Start.get(lang) }{ Icon::Next.html() }</span>
                }
            </a>
        </li>
    }
}

/// Leads to a lesson that was skipped, or else to the one that follows the route.
pub(super) fn end(context: &PageContext) -> Option<Html> {
    let (lang, progress) = (context.lang, &context.progress);
    let (heading, lead, lesson, to) = match progress.next_step() {
        Some(step) => (
            Word::End,
            skipped(lang, progress.open_steps().count()),
            step.id(),
            Destination::resuming(step, progress),
        ),
        None => (
            Word::Complete,
            Word::Sequel.get(lang).to_owned(),
            RouteStep::SEQUEL,
            Destination::Lesson(RouteStep::SEQUEL.to_owned()),
        ),
    };
    let card = bundled::card(lesson)?;
    Some(html! {
        <div class="route-end" data-kind="route" data-id="end">
            <h3>{ Icon::Flag.at(22) }{ heading.get(lang) }</h3>
            <a
                href={to.href()}
                class="btn primary onward"
                onclick={in_this_tab(context.visit(to.clone()))}
                autofocus=true
                data-kind="route"
                data-id="onward"
            >
                <span>
                    <small>{ lead }</small>
                    { card.title.get(lang) }
                </span>
                { Icon::Next.html() }
            </a>
        </div>
    })
}
