//! What the lesson list offers to a teacher who searches for exams, homework or a learning platform.

use yew::prelude::*;
use zablab_view::Lang;

use super::gallery_words::Word;
use crate::teaching::exam::{self, ExamButton};
use crate::views::help::{how_to_add_manual, manual_page};

pub(super) fn results(lang: Lang) -> Html {
    let names = |name: &'static str, about: &'static str| {
        html! {
            <span class="list-names">
                <b>{ name }</b>
                <small>{ about }</small>
            </span>
        }
    };
    let homework = names(Word::Homework.get(lang), Word::AboutHomework.get(lang));
    html! {
        <div class="list-results">
            <ol>
                <li>
                    <ExamButton class="list-row" id="found">
                        { names(exam::Word::PaperExam.get(lang), exam::Word::Short.get(lang)) }
                    </ExamButton>
                </li>
                <li>
                    <a
                        class="list-row"
                        href={manual_page("reference/homework", lang)}
                        target="_blank"
                        data-kind="help-link"
                        data-id="homework"
                    >
                        { homework }
                    </a>
                    { for how_to_add_manual(lang) }
                </li>
            </ol>
        </div>
    }
}
