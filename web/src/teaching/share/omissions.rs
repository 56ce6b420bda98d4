//! Tells a teacher what the errors of their draft leave out of everything that they share.

use std::rc::Rc;

use yew::prelude::*;
use zablab_lab::editor::{Omission, Omitted};
use zablab_view::Lang;

use super::words::{self, Word};

/// What the check of a draft has found. It is empty for any other lesson.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Findings {
    pub(crate) omissions: Rc<[Omission]>,
    pub(crate) warnings: usize,
}

impl Findings {
    pub(super) fn view(&self, lang: Lang) -> Html {
        let item = |omission: &Omission| {
            let line = omission.line;
            let part = match omission.part {
                Omitted::Question => words::without_question(lang, line),
                Omitted::Check => words::without_check(lang, line),
                Omitted::Rest => words::without_rest(lang, line),
                Omitted::Translation => Word::WithoutTranslation.get(lang).to_owned(),
            };
            html! {
                <li>
                    { part }
                    if let Some(error) = &omission.error {
                        <span>{ error.what.get(lang) }</span>
                    }
                </li>
            }
        };
        html! {
            if !self.omissions.is_empty() || self.warnings > 0 {
                <div class="share-findings" data-kind="share" data-id="findings">
                    if !self.omissions.is_empty() {
                        <b>{ Word::Omitted.get(lang) }</b>
                        <ul>{ for self.omissions.iter().map(item) }</ul>
                    }
                    if self.warnings > 0 {
                        <p>{ words::warnings(lang, self.warnings) }</p>
                    }
                </div>
            }
        }
    }
}
