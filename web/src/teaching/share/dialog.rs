//! The Share button, and the choices that its dialog keeps.

use std::cell::OnceCell;
use std::rc::Rc;

use gloo_events::EventListener;
use yew::prelude::*;
use zablab_lab::navigation::{Theme, Ui};
use zablab_lab::{Action, Lab};
use zablab_view::{Lang, Text};

use super::embed::{self, FrameKind};
use super::groups::Groups;
use super::omissions::Findings;
use super::rows::Rows;
use super::subject::{Content, Subject};
use super::words::Word;
use super::{homework, own_lesson};
use crate::base::lab_handle::LabHandle;
use crate::base::words::Word as PageWord;
use crate::browser::storage;
use crate::sources::link::{self, LinkOptions};
use crate::views::figure::{Chooser, Scoring};
use crate::widgets::context::{set_to, use_page_context};
use crate::widgets::icon::Icon;
use crate::widgets::sheet::{Sheet, use_sheet};

const LANGUAGES: [(&str, Word, Option<Lang>); 3] = [
    ("reader", Word::Readers, None),
    ("en", Word::English, Some(Lang::En)),
    ("zh", Word::Chinese, Some(Lang::Zh)),
];

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    /// The title of what is shared.
    pub(crate) title: Text,
    pub(crate) lab: LabHandle<()>,
    #[prop_or_default]
    pub(crate) findings: Findings,
}

/// The Share button and its dialog.
#[component]
pub(crate) fn Share(props: &Props) -> Html {
    let context = use_page_context();
    let lang = context.lang;
    let opened = use_state(|| 0_u32);
    let node = use_sheet(*opened);
    let (begins, language) = (use_state(|| false), use_state(|| None));
    let (is_lesson, lesson_begins) = (use_state(|| false), use_state(|| true));
    let packs_run = use_state(|| false);
    let typed_title = use_state(String::new);
    let demonstration = use_memo(*opened, |_| OnceCell::new());
    let (frame_kind, theme) = (use_state(|| FrameKind::Lesson), use_state(|| Theme::Auto));
    let (done, is_picture) = (use_state(|| None), use_state(|| false));
    let homework = use_state(|| None::<homework::Made>);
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
    let is_read = context.ui == Ui::Read;
    let onclick = callback!(
        [
            opened,
            done,
            begins,
            homework,
            frame_kind,
            packs_run,
            props.lab,
            context.act
        ],
        move |_: MouseEvent| {
            // The picture must stay the one that the links lead to.
            if lab.ask(Lab::is_playing) {
                act.emit(Action::Hold);
            }
            // A teacher who has just tried their lesson is at its end, where no student should start.
            if was_teachers.replace(is_teachers) != is_teachers {
                begins.set(is_teachers);
            }
            frame_kind.set(if is_read {
                FrameKind::Article
            } else {
                FrameKind::Lesson
            });
            done.set(None);
            homework.set(None);
            packs_run.set(false);
            opened.set(*opened + 1);
        }
    );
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
                <Sheet node={node.clone()} id="share" title={heading.get(lang)}>
                    if *opened > 0 && !*is_picture {
                        { props.findings.view(lang) }
                    }
                    { inside }
                </Sheet>
            </>
        }
    };
    if *opened == 0 {
        return sheet(Html::default());
    }
    if *is_picture {
        return sheet(html! { <Chooser lang={language.unwrap_or(lang)} /> });
    }
    let is_own = props.lab.ask(Lab::has_demonstration);
    let shown_title = unit
        .map_or(&props.title, |it| &it.unit.course.title)
        .get(lang);
    let own_title = match typed_title.trim() {
        "" => Word::Untitled.get(language.unwrap_or(lang)),
        typed => typed,
    };
    let (content, title, start) = match &*homework {
        Some(Ok((_, fragment))) => (
            Content::Homework(Rc::clone(fragment)),
            props.title.get(lang),
            None,
        ),
        _ if is_own && *is_lesson => (
            Content::OwnLesson,
            own_title,
            Some((&lesson_begins, Word::ThisChapter)),
        ),
        _ if is_own && !is_teachers => (Content::OwnRun, own_title, None),
        _ => (
            Content::Shown,
            shown_title,
            Some((&begins, Word::ThisMoment)),
        ),
    };
    let subject = Rc::new(Subject {
        wanted: LinkOptions {
            begin: start.is_some_and(|(begins, _)| **begins),
            lang: *language,
            ui: (content != Content::OwnLesson).then_some(context.ui),
            offline: false,
        },
        content,
        title: title.to_owned(),
        lab: props.lab.clone(),
        context: context.clone(),
        scoring,
        site,
        demonstration,
    });
    let rows = Rows {
        lang,
        subject,
        done,
        packs_run,
    };
    let languages = rows.choices(Word::Language, &language, &LANGUAGES);
    if let Some(made) = &*homework {
        return sheet(homework::page(&rows, made, languages, &node, &hand_ins));
    }
    let words = [Word::Picture, Word::AboutPicture, Word::Choose];
    let picture = rows.button("picture", words, set_to(&is_picture, true));
    if props.lab.ask(Lab::has_disks) {
        return sheet(html! {
            <ul class="shlist">
                <li>{ context.word(PageWord::LinkWithoutDisks) }</li>
                { picture }
            </ul>
        });
    }
    let forms = [
        ("run", Word::ExactRun, false),
        ("lesson", Word::AsLesson, true),
    ];
    let starts = start.map(|(begins, here)| {
        rows.choices(
            Word::StartsAt,
            begins,
            &[("begin", Word::Beginning, true), ("here", here, false)],
        )
    });
    let groups = Groups {
        embed: embed::rows(&rows, &frame_kind, &theme),
        homework: homework::entry(&rows, &homework),
        picture,
    };
    sheet(html! {
        <>
            <div class="shopts">
                if is_own {
                    { rows.choices(Word::YourRun, &is_lesson, &forms) }
                }
                { starts }
                { languages }
            </div>
            { own_lesson::form(&rows, &typed_title, &node) }
            { groups.view(&rows, &node) }
            { rows.status(Word::Nothing) }
        </>
    })
}
