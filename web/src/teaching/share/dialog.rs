//! The "Share" dialog. At the top the user chooses where the shared run starts and in which language. Below is one row,
//! with a button, for each export format.

use std::rc::Rc;

use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{HtmlInputElement, Url};
use yew::prelude::*;
use zablab_lab::homework::Homework;
use zablab_lab::navigation::Address;
use zablab_lab::{LESSON_LINK_MAX, LINK_MAX};
use zablab_view::{Lang, Text};

use crate::base::lab_handle::LabHandle;
use crate::base::words::Word as PageWord;
use crate::browser::address::absolute;
use crate::browser::download::{self, file_name};
use crate::browser::focus::focus_on;
use crate::browser::own_files::CopyError;
use crate::browser::storage;
use crate::sources::link::{self, LinkOptions};
use crate::sources::upload::Picked;
use crate::teaching::homework;
use crate::teaching::share::single::{self, Saved};
use crate::teaching::share::{scorm, snippets};
use crate::views::book::Handout;
use crate::views::figure::{Chooser, Scoring, print_handout};
use crate::widgets::context::{set_to, use_page_context};
use crate::widgets::icon::Icon;
use crate::widgets::picker::choices;
use crate::widgets::progress::in_next_frame;
use crate::widgets::sheet::{self, Sheet, use_sheet};

crate::base::words::words! {
    Share: "Share", "分享";
    StartsAt: "Starts at", "从哪里开始";
    Beginning: "the beginning", "开头";
    ThisMoment: "this moment", "此刻";
    Language: "Language", "语言";
    Readers: "the reader's", "随读者";
    Link: "Link", "链接";
    AboutLink: "for a mail or a chat", "用于邮件或聊天";
    Article: "Embed", "嵌入";
    Reading: "Article", "文章";
    AboutReading: "all texts and pictures in one small HTML file",
        "全部正文和插图，存成一个很小的 HTML 文件";
    AboutArticle: "a frame for a web page, Markdown or MDX", "嵌入网页、Markdown 或 MDX";
    Notebook: "Notebook", "笔记本";
    AboutNotebook: "one line for Jupyter", "用于 Jupyter 的一行代码";
    OneFile: "One HTML file", "单个 HTML 文件";
    AboutFile: "opens with a double click, also without internet", "双击即可打开，无需联网";
    Platform: "Learning platform", "学习平台";
    AboutPlatform: "a zip (SCORM 1.2) for Moodle and others; always starts at the beginning", "zip 包（SCORM 1.2），用于 Moodle 等，总是从头开始";
    Picture: "Picture", "图片";
    AboutPicture: "this moment, a sequence chart or an animation, for slides and papers", "此刻的画面、时序图或动画，用于幻灯片和论文";
    Handout: "Handout", "讲义";
    AboutHandout: "pictures, texts and questions, on paper or as a PDF", "图、正文和问题，可打印或存为 PDF";
    AboutUnitHandout: "the whole unit, with the chapters that answer its questions", "整个单元，包括揭晓答案的章节";
    Print: "Print…", "打印……";
    Homework: "Homework", "作业";
    AboutHomework: "one link for the class; each student hands in a small file, and this page grades them", "全班共用一个链接，每人交一个小文件，由本页面批改";
    AboutHomeworkOfUnit: "of this lesson alone, not of the whole unit", "只包含当前这一课，不含整个单元";
    AboutHomeworkLink: "the same for all students; it has no solution", "所有学生用同一个链接，其中不含参考解法";
    AboutHomeworkPlatform: "a zip (SCORM 1.2) for Moodle and others; the points become the score", "zip 包（SCORM 1.2），用于 Moodle 等，得分会计入成绩";
    HomeworkTooLong: "This homework is too long for a link. Save it as a file.", "这份作业太长，放不进链接。请保存为文件。";
    AboutHandIns: "choose the students' files or the zip from Moodle or Canvas, or drop them on this page", "选择学生交来的文件或 Moodle、Canvas 导出的 zip，也可以直接拖到页面上";
    NoSecret: "A determined student can read the right answers from the link. Use it for practice, not for an exam.",
        "有心的学生能从链接里读出正确答案。请用于平时练习，不要用于考试。";
    Choose: "Choose…", "选择……";
    TooLong: "This run is too long for a link. Save it as a file.", "这次运行太长，放不进链接。请保存为文件。";
    LessonTooLong: "With its images and commands, this lesson is too long for a link. Put it on your site, or save it as a file.",
        "加上图片和命令，这节课太长，放不进链接。请放到你的网站上，或者保存为文件。";
    MayBeCut: "The whole lesson is in the link. Some chat programs cut a link of this length; send the HTML file there.",
        "整个课程都在链接里。有些聊天软件会截断这么长的链接，这时请改发 HTML 文件。";
    UnitTooLong: "This unit is too long for a link. Put it on your site, or save it as a file.", "这个单元太长，放不进链接。请放到你的网站上，或者保存为文件。";
    UnitMayBeCut: "The whole unit is in the link. Some chat programs cut a link of this length; send the HTML file there.",
        "整个单元都在链接里。有些聊天软件会截断这么长的链接，这时请改发 HTML 文件。";
    Site: "Where will students find ZabLab?", "学生从哪个网址打开 ZabLab？";
    AboutSite: "You opened it from a file. Links need its web address; the files below do not.",
        "你是从本地文件打开的。生成链接需要网址，下面的文件不需要。";
    UseSite: "Use", "确定";
    Slide: "Slide", "幻灯片";
    AboutSlide: "for reveal.js; the clicker goes through chapters and answers", "用于 reveal.js，翻页笔可逐章前进并揭晓答案";
    SiteScript: "Site script", "站点脚本";
    AboutSiteScript: "once in your site’s <head>, if frames should grow with their text",
        "在网站的 <head> 里加一次，嵌入的画面就会随文字变高";
    Copy: "Copy", "复制";
    Copied: "Copied", "已复制";
    Selected: "Selected: press Ctrl+C", "已选中，请按 Ctrl+C";
    Save: "Save", "保存";
    Saving: "Packing…", "正在打包……";
    Saved: "Saved", "已保存";
    Failed: "Not saved", "未保存";
    Nothing: "Files are made in your browser. Nothing is uploaded.", "文件在浏览器里生成，不会上传任何内容。";
}

crate::base::words::phrases! {
    /// Says why the page could not be saved as a single file.
    not_delivered(name: &str): "Nothing was saved, because the server did not deliver {name}. The site may have been updated, or you are offline. Reload the page and save again.",
        "服务器没有返回 {name}，因此未能保存。可能是网站已更新或网络已断开，请刷新页面后重试。";
}

/// The result of the last button press.
#[derive(Clone, PartialEq)]
struct ButtonResult {
    /// The row that was pressed.
    id: &'static str,
    /// The button's new label.
    word: Word,
    /// Why the action failed, or `None` if it has not.
    reason: Option<String>,
}

impl ButtonResult {
    const fn fine(id: &'static str, word: Word) -> Option<Self> {
        let reason = None;
        Some(Self { id, word, reason })
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    /// The title of what is shared.
    pub(crate) title: Text,
    pub(crate) lab: LabHandle<()>,
}

/// The Share button and its dialog.
#[component]
pub(crate) fn Share(props: &Props) -> Html {
    let context = use_page_context();
    let lang = context.lang;
    let opened = use_state(|| 0_u32);
    let node = use_sheet(*opened);
    let wanted = use_state(LinkOptions::default);
    let done = use_state(|| None::<ButtonResult>);
    let is_picture = use_state(|| false);
    // The homework with its URL fragment, which is slow to make for a lesson with images.
    let homework = use_state(|| None::<Result<Rc<(Homework, String)>, Text>>);
    let hand_ins = use_node_ref();
    let scoring = use_context::<Scoring>().unwrap_or(Scoring::Lesson);
    let site = use_state(|| storage::remembered("site"));
    let was_teachers = use_mut_ref(|| false);
    // Leave the picture chooser when the dialog closes, so that no animation keeps playing or recording.
    use_effect_with((node.clone(), is_picture.setter()), |(node, is_picture)| {
        let is_picture = is_picture.clone();
        let closed = move |_: &Event| is_picture.set(false);
        let listener = node
            .get()
            .map(|it| EventListener::new(&it, "close", closed));
        move || drop(listener)
    });
    let unit = context.lesson.unit.as_ref();
    let is_teachers = props.lab.ask(|lab| link::is_teachers(lab, unit));
    let onclick = callback!([opened, done, wanted, homework], move |_: MouseEvent| {
        // For a lesson that a teacher wrote, share from the beginning by default. A teacher who has just tried the lesson
        // is at its end, which is not where students should start.
        if was_teachers.replace(is_teachers) != is_teachers {
            wanted.set(LinkOptions {
                begin: is_teachers,
                ..*wanted
            });
        }
        done.set(None);
        homework.set(None);
        opened.set(*opened + 1);
    });
    let name = Word::Share.get(lang);
    let heading = match *homework {
        _ if *is_picture => Word::Picture,
        Some(_) => Word::Homework,
        None => Word::Share,
    };
    let sheet = |inside: Html| {
        html! {
            <>
                <button
                    type="button"
                    class="tool i"
                    {onclick}
                    aria-haspopup="dialog"
                    title={name}
                    data-kind="tool"
                    data-id="share"
                >
                    { Icon::Share.html() }
                    <span class="sr">{ name }</span>
                </button>
                <Sheet node={node.clone()} id="share" title={heading.get(lang)}>{ inside }</Sheet>
            </>
        }
    };
    if *opened == 0 {
        return sheet(Html::default());
    }
    if *is_picture {
        return sheet(html! { <Chooser lang={wanted.lang.unwrap_or(lang)} /> });
    }
    let title = unit
        .filter(|_| homework.is_none())
        .map_or(&props.title, |it| &it.unit.course.title)
        .get(lang);
    let address = |wanted: LinkOptions| {
        let here = match &*homework {
            Some(Ok(it)) => absolute(
                Address::default()
                    .with_lang(wanted.lang)
                    .with_fragment(&it.1),
            ),
            _ => props.lab.ask(|lab| link::address(lab, unit, wanted)),
        };
        on_site(here, site.as_deref())
    };
    let link = address(*wanted);
    let framed = address(LinkOptions {
        embed: true,
        ..*wanted
    });
    let article = snippets::article(&framed, title);
    let script = snippets::site_script(&framed);
    let notebook = snippets::notebook(&framed);
    let steps = props.lab.ask(|lab| lab.slide_steps(wanted.begin));
    let slide = snippets::slide(&framed, title, &steps);
    let choice = |id: &'static str, label: &'static str, to: LinkOptions| {
        let on = *wanted == to;
        let (wanted, done) = (wanted.clone(), done.clone());
        let onclick = move |_: MouseEvent| {
            done.set(None);
            wanted.set(to);
        };
        (id, label, on, Callback::from(onclick))
    };
    let starts = |begin: bool| LinkOptions { begin, ..*wanted };
    let speaks = |lang: Option<Lang>| LinkOptions { lang, ..*wanted };
    let row = |id: &'static str,
               [head, about, usual]: [Word; 3],
               field: Html,
               onclick: Callback<MouseEvent>| {
        let own = done.as_ref().filter(|outcome| outcome.id == id);
        let said = own.map_or(usual, |outcome| outcome.word);
        html! {
            <li>
                <div>
                    <b>{ head.get(lang) }</b>
                    <span>{ about.get(lang) }</span>
                    { field }
                </div>
                <button type="button" class="btn" {onclick} data-kind="share" data-id={id}>
                    { said.get(lang) }
                </button>
            </li>
        }
    };
    let words = [Word::Picture, Word::AboutPicture, Word::Choose];
    let picture = row("picture", words, Html::default(), set_to(&is_picture, true));
    let about = unit.map_or(Word::AboutHandout, |_| Word::AboutUnitHandout);
    let print = callback!([node, wanted], move |_: MouseEvent| {
        sheet::close(&node);
        print_handout(wanted.lang.unwrap_or(lang));
    });
    let words = [Word::Handout, about, Word::Print];
    let handout = row("handout", words, Html::default(), print);
    let (beginning, heading) = (address(starts(true)), title.to_owned());
    let save_article = callback!([props.lab, context.lesson, wanted], move |_: MouseEvent| {
        let (lesson, scoring, lang) = (&lesson, &scoring, wanted.lang.unwrap_or(lang));
        let file = lab.ask(|lab| {
            Handout {
                lab,
                lesson,
                scoring,
                lang,
                address: &beginning,
            }
            .saved(&heading)
        });
        download::offer_text(&(file_name(&heading) + ".article.html"), &file, lang);
    });
    let words = [Word::Reading, Word::AboutReading, Word::Save];
    let reading = row("reading", words, Html::default(), save_article);
    if link.is_empty() {
        return sheet(html! {
            <ul class="shlist">
                <li>{ context.word(PageWord::LinkWithoutDisks) }</li>
                { picture }
            </ul>
        });
    }
    let text = |id: &'static str, head: Word, about: Word, text: String| {
        let field = format!("share-{id}");
        let copy = copy(field.clone(), text.clone(), id, done.setter());
        let field = html! {
            <input
                id={field}
                type="text"
                readonly=true
                value={text}
                aria-label={head.get(lang)}
                data-kind="share-text"
                data-id={id}
            />
        };
        row(id, [head, about, Word::Copy], field, copy)
    };
    let file = |id: &'static str, head: Word, about: Word, wanted: LinkOptions| {
        let saved = Saved {
            title: title.to_owned(),
            address: address(LinkOptions {
                offline: true,
                ..wanted
            }),
            lang: wanted.lang.unwrap_or(lang),
            // Include a still picture of the page only if the file starts with what is shown now.
            still: !wanted.begin
                && homework.is_none()
                && wanted.lang.is_none_or(|spoken| spoken == lang),
        };
        let save = save(saved, id, lang, done.setter());
        row(id, [head, about, Word::Save], Html::default(), save)
    };
    // A package for a learning platform always starts at the beginning, because the platform scores the whole lesson and
    // treats reaching the last chapter as completion.
    let package = LinkOptions {
        begin: true,
        embed: true,
        ..*wanted
    };
    let languages = choices(
        Word::Language.get(lang),
        "share-choice",
        vec![
            choice("reader", Word::Readers.get(lang), speaks(None)),
            choice("en", "English", speaks(Some(Lang::En))),
            choice("zh", "中文", speaks(Some(Lang::Zh))),
        ],
    );
    let status = |usual: Word| {
        let word = done.as_ref().map_or(usual, |outcome| outcome.word);
        let reason = done.as_ref().and_then(|outcome| outcome.reason.as_deref());
        html! {
            <p class={classes!("soft", reason.map(|_| "failed"))} role="status">
                { reason.unwrap_or(word.get(lang)) }
            </p>
        }
    };
    match &*homework {
        Some(Ok(homework)) => {
            let grade = callback!([context.grade, node], move |picked: Picked| {
                sheet::close(&node);
                grade.emit(picked);
            });
            return sheet(html! {
                <>
                    <div class="shopts">{ languages }</div>
                    <ul class="shlist">
                        <li data-kind="share" data-id="contents">
                            { homework::summary(lang, &homework.0) }
                        </li>
                        if !is_on_web() {
                            { site_row(lang, &site) }
                        }
                        if link.len() > LESSON_LINK_MAX {
                            <li>{ Word::HomeworkTooLong.get(lang) }</li>
                        } else if link.starts_with("http") {
                            { text("link", Word::Link, Word::AboutHomeworkLink, link.clone()) }
                            if link.len() > LINK_MAX {
                                <li>
                                    <span>{ Word::MayBeCut.get(lang) }</span>
                                </li>
                            }
                        }
                        { file("file", Word::OneFile, Word::AboutFile, *wanted) }
                        { file("platform", Word::Platform, Word::AboutHomeworkPlatform, package) }
                        <li>
                            <div>
                                <b>{ homework::Word::HandIns.get(lang) }</b>
                                <span>{ Word::AboutHandIns.get(lang) }</span>
                            </div>
                            { homework::file_button(Word::Choose.get(lang).into(), &hand_ins, &grade, lang) }
                        </li>
                    </ul>
                    { status(Word::NoSecret) }
                </>
            });
        }
        Some(Err(why)) => {
            return sheet(html! { <p class="soft failed" role="alert">{ why.get(lang) }</p> });
        }
        None => {}
    }
    let lesson = props.lab.ask(|lab| {
        lab.lesson()
            .filter(|it| Homework::can_be_made_of(it))
            .cloned()
    });
    let as_homework = lesson.map(|lesson| {
        let make = callback!([homework, done], move |_: MouseEvent| {
            done.set(None);
            homework.set(Some(Homework::of(&lesson).map(|it| {
                let fragment = it.fragment();
                Rc::new((it, fragment))
            })));
            // Move the focus, because the pressed button disappears.
            in_next_frame(|| focus_on("dialog.share .shlist button"));
        });
        row(
            "homework",
            [
                Word::Homework,
                unit.map_or(Word::AboutHomework, |_| Word::AboutHomeworkOfUnit),
                Word::Choose,
            ],
            Html::default(),
            make,
        )
    });
    sheet(html! {
        <>
            <div class="shopts">
                { choices(Word::StartsAt.get(lang), "share-choice", vec![
                choice("begin", Word::Beginning.get(lang), starts(true)),
                choice("here", Word::ThisMoment.get(lang), starts(false)),
            ]) }
                { languages }
            </div>
            <ul class="shlist">
                if !is_on_web() {
                    { site_row(lang, &site) }
                }
                if link.len() > props.lab.ask(|lab| link::length_max(lab, unit)) {
                    <li>
                        { unit.map_or(if is_teachers { Word::LessonTooLong } else { Word::TooLong }, |_| Word::UnitTooLong).get(lang) }
                    </li>
                } else if link.starts_with("http") {
                    { text("link", Word::Link, Word::AboutLink, link.clone()) }
                    if link.len() > LINK_MAX {
                        <li>
                            <span>
                                { unit.map_or(Word::MayBeCut, |_| Word::UnitMayBeCut).get(lang) }
                            </span>
                        </li>
                    }
                    { text("article", Word::Article, Word::AboutArticle, article) }
                    { text("notebook", Word::Notebook, Word::AboutNotebook, notebook) }
                    // A slide steps through the chapters of one lesson, so none is offered for a whole unit.
                    if unit.is_none() || !wanted.begin {
                        { text("slide", Word::Slide, Word::AboutSlide, slide) }
                    }
                    { text("script", Word::SiteScript, Word::AboutSiteScript, script) }
                }
                { picture }
                { reading }
                { handout }
                { file("file", Word::OneFile, Word::AboutFile, *wanted) }
                { file("platform", Word::Platform, Word::AboutPlatform, package) }
                { as_homework }
            </ul>
            { status(Word::Nothing) }
        </>
    })
}

fn is_on_web() -> bool {
    let protocol = gloo_utils::window().location().protocol();
    protocol.is_ok_and(|it| it.starts_with("http"))
}

/// If the page was opened from a local file, rewrites `address` to point to `site`, the URL where students find ZabLab.
fn on_site(address: String, site: Option<&str>) -> String {
    let Some(site) = site.filter(|_| !address.is_empty() && !is_on_web()) else {
        return address;
    };
    Address::parse(&address).on_page(site).to_string()
}

/// The form that asks for the site where students find ZabLab, and remembers it. The browser validates the URL.
fn site_row(lang: Lang, site: &UseStateHandle<Option<String>>) -> Html {
    let onsubmit = callback!([site], move |event: SubmitEvent| {
        event.prevent_default();
        let field = gloo_utils::document().get_element_by_id("share-site");
        let typed = field.map(|it| it.unchecked_into::<HtmlInputElement>().value());
        if let Ok(url) = Url::new(&typed.unwrap_or_default()) {
            let page = url.origin() + &url.pathname();
            storage::remember("site", &page);
            site.set(Some(page));
        }
    });
    html! {
        <li>
            <div>
                <b>{ Word::Site.get(lang) }</b>
                <span>{ Word::AboutSite.get(lang) }</span>
                <form id="share-site-form" {onsubmit}>
                    <input
                        id="share-site"
                        type="url"
                        required=true
                        pattern="https?:.+"
                        placeholder="https://…/zablab/"
                        value={(**site).clone()}
                        aria-label={Word::Site.get(lang)}
                        data-kind="field"
                        data-id="site"
                    />
                </form>
            </div>
            <button
                type="submit"
                form="share-site-form"
                class="btn"
                data-kind="share"
                data-id="site"
            >
                { Word::UseSite.get(lang) }
            </button>
        </li>
    }
}

type Done = UseStateSetter<Option<ButtonResult>>;

/// A callback that copies a text. If the clipboard is not allowed, it selects the text instead.
fn copy(field: String, text: String, id: &'static str, done: Done) -> Callback<MouseEvent> {
    Callback::from(move |_: MouseEvent| {
        let (field, text, done) = (field.clone(), text.clone(), done.clone());
        spawn_local(async move {
            if link::copy(&text).await.is_ok() {
                return done.set(ButtonResult::fine(id, Word::Copied));
            }
            let field = gloo_utils::document().get_element_by_id(&field);
            if let Some(field) = field.and_then(|it| it.dyn_into::<HtmlInputElement>().ok()) {
                field.select();
            }
            done.set(ButtonResult::fine(id, Word::Selected));
        });
    })
}

/// A callback that saves the page as one HTML file, which opens at the same moment as the shared link. If `id` is
/// `platform`, the file is packed into a zip for a learning platform.
fn save(saved: Saved, id: &'static str, lang: Lang, done: Done) -> Callback<MouseEvent> {
    Callback::from(move |_: MouseEvent| {
        let (saved, done) = (saved.clone(), done.clone());
        done.set(ButtonResult::fine(id, Word::Saving));
        spawn_local(async move {
            let zipped = id == "platform";
            let name = file_name(&saved.title) + if zipped { ".zip" } else { ".html" };
            let (word, reason) = match write(&saved, &name, zipped).await {
                Ok(()) => (Word::Saved, None),
                Err(CopyError::Missing(file)) => (Word::Failed, Some(not_delivered(lang, &file))),
                Err(CopyError::Browser) => (Word::Failed, Some(download::not_saved(lang, &name))),
            };
            done.set(Some(ButtonResult { id, word, reason }));
        });
    })
}

async fn write(saved: &Saved, name: &str, zipped: bool) -> Result<(), CopyError> {
    let page = single::file(saved).await?;
    let bytes = match zipped {
        true => scorm::package(saved, &page).map_err(|_| CopyError::Browser)?,
        false => page.into_bytes(),
    };
    Ok(download::save_bytes(name, &bytes)?)
}
