//! The part of the Share dialog that makes homework of a lesson, and takes the hand-ins.

use std::rc::Rc;

use yew::prelude::*;
use zablab_lab::homework::Homework;
use zablab_view::Text;

use super::rows::Rows;
use super::words::Word;
use crate::browser::focus::focus_on;
use crate::sources::upload::Picked;
use crate::teaching::homework;
use crate::widgets::progress::in_next_frame;
use crate::widgets::sheet;

/// The homework with its URL fragment, which is slow to make for a lesson with images.
pub(super) type Made = Result<(Homework, Rc<str>), Text>;

/// The row that leads to [`page`], if the lesson can be homework.
pub(super) fn entry(rows: &Rows, made: &UseStateHandle<Option<Made>>) -> Option<Html> {
    let lesson = rows.subject.lab.ask(|lab| lab.lesson().cloned());
    let lesson = lesson.filter(|it| rows.subject.is_on_screen() && Homework::can_be_made_of(it))?;
    let make = callback!([made, rows.done], move |_| {
        done.set(None);
        made.set(Some(Homework::of(&lesson).map(|homework| {
            let fragment = homework.fragment().into();
            (homework, fragment)
        })));
        // Move the focus, because the pressed button disappears.
        in_next_frame(|| focus_on("dialog.share .shlist button"));
    });
    let about = rows
        .subject
        .unit()
        .map_or(Word::AboutHomework, |_| Word::AboutHomeworkOfUnit);
    Some(rows.button("homework", [Word::Homework, about, Word::Choose], make))
}

pub(super) fn page(
    rows: &Rows,
    made: &Made,
    languages: Html,
    dialog: &NodeRef,
    hand_ins: &NodeRef,
) -> Html {
    let (lang, subject) = (rows.lang, &rows.subject);
    let summary = match made {
        Ok((made, _)) => homework::summary(lang, made),
        Err(why) => return html! { <p class="soft failed" role="alert">{ why.get(lang) }</p> },
    };
    let grade = callback!([subject.context.grade, dialog], move |picked: Picked| {
        sheet::close(&dialog);
        grade.emit(picked);
    });
    html! {
        <>
            <div class="shopts">{ languages }</div>
            <ul class="shlist">
                <li data-kind="share" data-id="contents">{ summary }</li>
                { rows.link(&subject.address(subject.wanted), Word::Link, Word::AboutHomeworkLink) }
                { rows.one_file() }
                { rows.package(Word::AboutHomeworkPlatform) }
                <li>
                    <div>
                        <b>{ homework::Word::HandIns.get(lang) }</b>
                        <span>{ Word::AboutHandIns.get(lang) }</span>
                    </div>
                    { homework::file_button(Word::Choose.get(lang).into(), hand_ins, &grade, lang) }
                </li>
            </ul>
            { rows.status(Word::NoSecret) }
        </>
    }
}
