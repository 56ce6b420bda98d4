//! A summary of the lesson format, with a link to its page in the manual.

use yew::prelude::*;
use zablab_view::Lang;

use crate::views::help::{how_to_add_manual, manual_page};
use crate::widgets::context::{set_to, use_page_context};
use crate::widgets::sheet::{Sheet, use_sheet};

crate::base::words::words! {
    Format: "Format", "格式";
    Title: "The lesson format", "课程格式";
    Manual: "The whole format, in the manual", "完整说明见手册";
    NoManual: "The whole format is in ZabLab’s manual, which this copy does not include.",
        "完整说明见 ZabLab 使用手册，当前页面未附带手册。";
    AboutTitle: "The title. The text below it opens the lesson.", "标题。下面的文字是课程的开场白。";
    AboutChapter: "A chapter. Playback stops after its commands.", "一章。执行完本章的命令后，播放会暂停。";
    AboutScript: "Commands. Those before the first chapter are the set-up.", "命令。第一章之前的命令是准备工作，不会播放。";
    AboutQuestion: "A question. [x] marks the right answer, and > the reply to an answer.", "问题。[x] 标出正确选项，> 后面是对该选项的讲解。";
    AboutImage: "An image. Drop its file on the editor.", "图片。把图片文件拖到编辑器里即可。";
    AboutFormula: "A formula in LaTeX. Between $$ it gets a line of its own.", "LaTeX 公式。写在 $$ 之间则独占一行。";
    AboutSettings: "Settings, here the language of the text and practice questions for homework.", "设置。这里是正文的语言，以及作业附带的练习题。";
    AboutMap: "A failure map in place of the chapter’s stage. Without “visible: always”, a question hides it until it is answered.", "故障图，显示在本章画面的位置。不写“visible: always”时，要答完本章的问题才会显示。";
    AboutExperiment: "An experiment in place of the chapter’s stage: a whole script, played with each value.", "实验，显示在本章画面的位置。写一个完整的脚本，每个取值都会运行。";
    AboutConsoles: "Before the first chapter: clients get consoles, and students solve the task by typing.", "写在第一章之前：显示客户端的控制台，学生通过输入命令完成任务。";
    AboutTask: "A task, below a last ## heading. The engine judges its goal.", "任务，写在最后一个 ## 标题下，目标由引擎判定。";
}

const PARTS: [(&str, Word); 11] = [
    ("# …", Word::AboutTitle),
    ("## … {#id}", Word::AboutChapter),
    (
        "```zab\ncrash 3 power\nuntil leader\n```",
        Word::AboutScript,
    ),
    ("### …?\n- [x] …\n  > …\n- [ ] …", Word::AboutQuestion),
    ("![…](quorum.png)", Word::AboutImage),
    ("$n \\ge 2f+1$", Word::AboutFormula),
    ("```lesson\nlang: es\npractice: 4\n```", Word::AboutSettings),
    ("```lesson\nconsoles: yes\n```", Word::AboutConsoles),
    ("```map\nwrite: /x\nvisible: always\n```", Word::AboutMap),
    (
        "```experiment\n# vary: servers=3,5,7\n# measure: messages\n…\n```",
        Word::AboutExperiment,
    ),
    (
        "```task\ngoal: leader 1\nlabel: …\nfaults: at most 2\n```",
        Word::AboutTask,
    ),
];

#[component]
pub(super) fn FormatHelp() -> Html {
    let (lang, calls) = (use_page_context().lang, use_state(|| 0_u32));
    let node = use_sheet(*calls);
    let onclick = set_to(&calls, *calls + 1);
    let part = |(code, about): (&'static str, Word)| {
        html! {
            <>
                <dt>
                    <pre>{ code }</pre>
                </dt>
                <dd>{ about.get(lang) }</dd>
            </>
        }
    };
    html! {
        <>
            <button
                type="button"
                class="link"
                {onclick}
                aria-haspopup="dialog"
                data-kind="editor"
                data-id="format"
            >
                { Word::Format.get(lang) }
            </button>
            <Sheet {node} id="format" title={Word::Title.get(lang)}>
                if *calls > 0 {
                    <div
                        class="format-inside"
                        tabindex="0"
                        role="region"
                        aria-label={Word::Format.get(lang)}
                    >
                        if let Some(href) = manual_page("reference/lessons", lang) {
                            <a {href} target="_blank" data-kind="help-link" data-id="format">
                                { Word::Manual.get(lang) }
                            </a>
                        } else {
                            <p>{ Word::NoManual.get(lang) }</p>
                            { for how_to_add_manual(lang) }
                        }
                        <dl>{ for PARTS.map(part) }</dl>
                    </div>
                }
            </Sheet>
        </>
    }
}
