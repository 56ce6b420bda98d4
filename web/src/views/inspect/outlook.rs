//! The forecast in a server's Details: what it would recover from its disk if it failed now.

use yew::prelude::*;
use zablab_lab::ServerId;
use zablab_view::Lang;
use zablab_view::disk::{Outlook, RecoveryTrigger};

use crate::base::lab_handle::LabHandle;
use crate::widgets::context::use_page_context;
use crate::widgets::progress::in_next_frame;

crate::base::words::words! {
    Outlook: "What recovery would do now", "此刻恢复会怎样";
    AfterAnswer: "This is shown after your answer.", "恢复结果在你回答之后显示。";
    WhilePlaying: "Pause the run to see what recovery would do.", "暂停运行后显示恢复结果。";
}

crate::base::words::phrases! {
    /// The epochs that a recovering server would find on its disk.
    epochs(accepted: i64, current: i64): "; epoch accepted {accepted}, current {current}",
        "；epoch accepted {accepted}，current {current}";
    lost(range: &str): "lost: {range}", "丢失：{range}";
    refuses(why: &str): "it refuses to start: {why}", "拒绝启动：{why}";
    reading(done: u64, total: u64): "Reading {done} of {total} B …", "正在读取 {done} / {total} 字节…";
}

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) lab: LabHandle,
    pub(super) server: ServerId,
}

#[component]
pub(super) fn Forecast(props: &Props) -> Html {
    let (lang, again) = (use_page_context().lang, use_state(|| 0_u32));
    let view = props.lab.ask_mut(|lab| lab.outlook(props.server));
    let view = view.unwrap_or_default();
    // A large disk is recovered over several frames.
    use_effect_with((view.reading.is_some(), *again), move |&(reads, count)| {
        if reads {
            in_next_frame(move || again.set(count + 1));
        }
    });
    let inside: Html = match view.reading {
        Some((done, total)) => reading(lang, done, total).into(),
        None if view.asking => Word::AfterAnswer.get(lang).into(),
        None if view.later => Word::WhilePlaying.get(lang).into(),
        None => view.lines.iter().map(|it| line(lang, it)).collect(),
    };
    let inside = html! { <div class="outlook" data-kind="outlook" data-id="now">{ inside }</div> };
    super::panel::section(Word::Outlook.get(lang), inside)
}

fn line(lang: Lang, outlook: &Outlook) -> Html {
    let outcome = match &outlook.refusal {
        Some(why) => refuses(lang, why.get(lang)),
        None => outlook.ends.map_or_default(|it| it.to_string()),
    };
    html! {
        <p data-kind="outlook-line" data-id={format!("{:?}", outlook.cause)}>
            <b>{ cause(lang, outlook.cause) }</b>
            { format!(" {} → ", outlook.story.get(lang)) }
            <b class={outlook.refusal.is_some().then_some("bad")}>{ outcome }</b>
            if let Some((accepted, current)) = outlook.epochs {
                { epochs(lang, accepted, current) }
            }
            if let Some(range) = outlook.lost_range() {
                { " " }
                <b class="bad">{ lost(lang, &range) }</b>
            }
        </p>
    }
}

/// The start of a line that predicts a recovery, such as "If it lost power now:".
const fn cause(lang: Lang, cause: RecoveryTrigger) -> &'static str {
    match cause {
        RecoveryTrigger::Crash => lang.pick("If it crashed now:", "如果此刻宕机："),
        RecoveryTrigger::Power => lang.pick("If it lost power now:", "如果此刻断电："),
        RecoveryTrigger::Process => lang.pick("If only its process died:", "如果只是进程退出："),
        RecoveryTrigger::Start => lang.pick("When it starts:", "启动时："),
    }
}
