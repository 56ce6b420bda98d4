//! Offers to keep the students' work where an edit would make them start afresh.

use yew::prelude::*;
use zablab_lab::editor::Edit;
use zablab_lab::homework::Homework;
use zablab_lab::lesson::LessonFiles;

use super::storage::{self, Stored};
use super::words::Word;
use super::{Editor, Msg};

/// The homework that students may have begun before this draft was opened.
pub(super) struct Original {
    /// The id that finds their work.
    id: String,
    kind: Kind,
    /// Whether the draft, as it was last read, would not find that work.
    is_left: bool,
}

enum Kind {
    /// The draft is a copy, with a new id.
    Copied,
    /// The draft has no id, so the work is kept by this title.
    Titled(String),
}

impl Original {
    pub(super) fn compare(&mut self, files: &LessonFiles) {
        self.is_left = match &self.kind {
            Kind::Copied => files.id().as_ref() != Some(&self.id),
            Kind::Titled(title) => files.title() != title && files.id().is_none(),
        };
    }
}

impl Editor {
    /// Called for a draft that has just been opened and read.
    pub(super) fn find_original(&self) -> Option<Original> {
        let lesson = self.draft.playable();
        let lesson = lesson.filter(|it| Homework::can_be_made_of(it))?;
        let (id, kind) = match &self.stored.copied_id {
            Some(id) => (id.clone(), Kind::Copied),
            None if self.files.id().is_some() => return None,
            None => (
                lesson.work_id(),
                Kind::Titled(self.files.title().to_owned()),
            ),
        };
        let is_left = matches!(kind, Kind::Copied);
        Some(Original { id, kind, is_left })
    }

    pub(super) fn keep_work(&mut self, ctx: &Context<Self>) {
        let Some(original) = &self.original else {
            return;
        };
        let files = self.files.with_id(&original.id);
        let draft = Stored::of(&self.images.carried_by(&files));
        if draft.saved_ms > 0.0 && draft.key != self.stored.key {
            // The original is a draft too, and the copy adds nothing to it.
            storage::delete(&self.stored.key);
            return self.open(ctx, draft);
        }
        let edit = Edit {
            replaced: 0..self.files.lesson.encode_utf16().count() as u32,
            text: files.lesson,
            selected: 0..0,
        };
        self.edits.push((false, edit));
        self.in_translation = false;
    }

    pub(super) fn offer_to_keep_work(&self, ctx: &Context<Self>) -> Html {
        let Some(original) = self.original.as_ref().filter(|it| it.is_left) else {
            return Html::default();
        };
        let lang = ctx.props().lang;
        let reason = match original.kind {
            Kind::Copied => Word::CopyIsNewHomework,
            Kind::Titled(_) => Word::TitleMakesNewHomework,
        };
        html! {
            <p class="editor-original">
                <span role="status">{ reason.get(lang) }</span>
                <button
                    type="button"
                    class="btn"
                    onclick={ctx.link().callback(|_| Msg::KeepWork)}
                    data-kind="editor"
                    data-id="keep-work"
                >
                    { Word::KeepWork.get(lang) }
                </button>
            </p>
        }
    }
}
