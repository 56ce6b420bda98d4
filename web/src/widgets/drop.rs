//! What the reader sees of a drop: the veil while files are dragged, and a report afterwards.
//!
//! Both lie in the browser's top layer, because a drop may land on an open dialog.

use js_sys::{Function, Reflect};
use wasm_bindgen::JsCast;
use yew::prelude::*;
use zablab_lab::navigation::{DropRefusal, DropScreen};
use zablab_lab::progress::ProgressFileError;
use zablab_view::{Lang, Text};

use super::context::use_page_context;
use super::sheet::{Sheet, use_sheet};

crate::base::words::words! {
    DropHere: "Drop them here", "拖放到这里";
    OnPage: "A lesson, hand-ins, a run, saved progress or a server’s data. Nothing is uploaded.",
        "课程、学生交的作业、运行文件、学习进度或服务器的数据。不会上传任何内容。";
    InEditor: "Images, a lesson or hand-ins. Nothing is uploaded.", "图片、课程或学生交的作业。不会上传任何内容。";
    InHomework: "Hand-ins to grade. Nothing is uploaded.", "要批改的作业。不会上传任何内容。";
    InGrading: "Hand-ins, or the lesson that they answer. Nothing is uploaded.",
        "学生交的作业，或对应的课程文件。不会上传任何内容。";
    NotOpened: "Nothing was opened", "未打开任何文件";
    Loaded: "Your progress is loaded", "学习进度已载入";
}

/// The result of a drop that changes no screen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum DropReport {
    Refused {
        why: DropRefusal,
        name: String,
        notes: Vec<Text>,
    },
    BadProgress(String, ProgressFileError),
    /// Finished lessons, solved tasks and answers, before and after a file was added.
    Progress([[usize; 3]; 2]),
}

impl DropReport {
    fn lines(&self) -> Vec<Text> {
        match self {
            Self::Refused { why, name, notes } => [&notes[..], &[refusal(*why, name)]].concat(),
            Self::BadProgress(name, ProgressFileError::LaterFormat) => vec![text!(
                "A newer ZabLab has saved {name}. Open it in that version.",
                "{name} 由更新版本的 ZabLab 保存，请用那个版本打开。"; name
            )],
            Self::BadProgress(name, ProgressFileError::TooLarge) => vec![text!(
                "{name} is too large for a progress file. Use the file as ZabLab saved it.",
                "{name} 太大，不是正常的进度文件。请使用 ZabLab 保存的原始文件。"; name
            )],
            Self::Progress([before, after]) => {
                let count = |at: usize| {
                    let (all, new) = (after[at], after[at].saturating_sub(before[at]));
                    match new {
                        0 => text!("{all}", "{all}"; all),
                        _ => text!("{all} ({new} new)", "{all}（新增 {new}）"; all, new),
                    }
                };
                vec![
                    text!("Finished lessons: {n}", "学完的课程：{n}"; n = count(0)),
                    text!("Solved tasks: {n}", "完成的任务：{n}"; n = count(1)),
                    text!("Answered questions: {n}", "答过的问题：{n}"; n = count(2)),
                    text!(
                        "What this browser already had is kept.",
                        "这个浏览器里原有的进度都已保留。"
                    ),
                ]
            }
        }
    }
}

fn refusal(why: DropRefusal, name: &str) -> Text {
    match why {
        DropRefusal::Unknown => text!(
            "ZabLab cannot read {name}. Drop a lesson (.md), hand-ins, a script (.zab), a run \
             file, saved progress, or a server’s version-2 directory or an archive of it.",
            "ZabLab 无法识别 {name}。可以拖入课程（.md）、学生交的作业、脚本（.zab）、运行文件、\
             学习进度，或服务器的 version-2 目录及其压缩包。"; name
        ),
        DropRefusal::Empty => text!(
            "No file arrived. Check that the folder is not empty, and drop it again.",
            "没有收到任何文件。请确认文件夹不是空的，再重新拖入。"
        ),
        DropRefusal::Embedded => text!(
            "This frame shows only what its site has chosen. Open ZabLab in a tab of its own, and \
             drop the files there.",
            "嵌入的页面只显示所在网站指定的内容。请在单独的标签页里打开 ZabLab，再拖入文件。"
        ),
        DropRefusal::InEditor => text!(
            "The editor takes only images, lessons and hand-ins. To open {name}, close the editor \
             and drop it again.",
            "编辑器只接受图片、课程和学生交的作业。要打开 {name}，请先关闭编辑器，再重新拖入。"; name
        ),
        DropRefusal::InHomework => text!(
            "This tab holds a homework. Open ZabLab in another tab, and drop {name} there.",
            "这个标签页正在做作业。请在另一个标签页里打开 ZabLab，再拖入 {name}。"; name
        ),
    }
}

#[derive(PartialEq, Eq, Properties)]
pub(crate) struct ReportProps {
    pub(crate) report: DropReport,
    /// The dialog opens whenever this changes.
    pub(crate) number: u32,
}

#[component]
pub(crate) fn DropSheet(props: &ReportProps) -> Html {
    let (lang, node) = (use_page_context().lang, use_sheet(props.number));
    let title = match props.report {
        DropReport::Progress(_) => Word::Loaded,
        _ => Word::NotOpened,
    };
    let lines = props.report.lines();
    html! {
        <Sheet {node} id="dropped" title={title.get(lang)}>
            <div class="dropped-lines">
                { for lines.iter().map(|line| html! { <p>{ line.get(lang).to_owned() }</p> }) }
            </div>
        </Sheet>
    }
}

#[derive(PartialEq, Eq, Properties)]
pub(crate) struct VeilProps {
    pub(crate) lang: Lang,
    pub(crate) screen: DropScreen,
}

#[component]
pub(crate) fn Veil(props: &VeilProps) -> Html {
    let node = use_node_ref();
    use_effect_with(node.clone(), |node| {
        // A browser without popovers shows the veil as it is, behind an open dialog.
        if let Some(veil) = node.get()
            && let Ok(show) = Reflect::get(&veil, &"showPopover".into())
            && let Some(show) = show.dyn_ref::<Function>()
        {
            let _ = show.call0(&veil);
        }
    });
    let what = match props.screen {
        DropScreen::Page | DropScreen::LessonButton => Word::OnPage,
        DropScreen::Editor => Word::InEditor,
        DropScreen::Homework => Word::InHomework,
        DropScreen::Grading => Word::InGrading,
        DropScreen::Embedded => return Html::default(),
    };
    html! {
        <div
            ref={node}
            class="drop-veil"
            popover="manual"
            role="status"
            data-kind="drop"
            data-id="veil"
        >
            <p>
                <b>{ Word::DropHere.get(props.lang) }</b>
                { what.get(props.lang) }
            </p>
        </div>
    }
}
