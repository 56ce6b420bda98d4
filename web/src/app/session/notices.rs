//! Collects the page's own notices, such as "link copied", and renders the toast that shows them or the simulator's notices.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;
use zablab_lab::navigation::Complaint;
use zablab_lab::{Action, Lab, NoticeKind};
use zablab_view::Lang;

use crate::base::words::{self, Word};
use crate::sources::lesson_source::InUnit;
use crate::sources::link;
use crate::widgets::progress::progress;
use crate::widgets::toast::toast;

#[derive(Default)]
pub(crate) struct Notices {
    /// Problems to report, such as invalid values in the URL.
    complaints: Vec<Complaint>,
    /// The reader asked for a link, but the run uses imported disks, which a link cannot hold.
    needs_disks: bool,
    /// The result of copying a link to the clipboard. If the browser refused, the error holds the link.
    copied: Option<Result<(), String>>,
    /// The run comes from a link that the reader has just followed.
    is_from_link: bool,
}

impl Notices {
    pub(super) fn new(complaints: Vec<Complaint>) -> Self {
        Self {
            complaints,
            ..Self::default()
        }
    }

    pub(crate) fn complain(&mut self, complaint: Complaint) {
        self.complaints.push(complaint);
    }

    /// Notes that the run came from a link. If the lab then reports that the run is incomplete or has changed, the notice
    /// offers the unedited lesson instead.
    pub(crate) const fn note_link(&mut self) {
        self.is_from_link = true;
    }

    pub(crate) fn clear_complaints(&mut self) {
        self.complaints.clear();
    }

    pub(crate) fn clear(&mut self) {
        *self = Self::default();
    }

    pub(crate) const fn is_empty(&self) -> bool {
        !self.needs_disks && self.copied.is_none() && self.complaints.is_empty()
    }

    /// Copies a link to the current position in the run, or records why the run cannot be shared as a link. `on_copied` is
    /// called with the result of the clipboard write.
    pub(crate) fn copy_link(
        &mut self,
        lab: &Lab,
        unit: Option<&InUnit>,
        lang: Lang,
        on_copied: Callback<Result<(), String>>,
    ) {
        if lab.has_disks() {
            self.needs_disks = true;
            return;
        }
        self.clear();
        match link::link(lab, unit, lang) {
            Ok(link) => spawn_local(async move {
                let copied = link::copy(&link).await;
                on_copied.emit(copied.map_err(|()| link));
            }),
            Err(length) => self.complain(Complaint::TooLong(length)),
        }
    }

    pub(crate) fn set_copied(&mut self, copied: Result<(), String>) {
        self.copied = Some(copied);
    }

    /// Renders at most one notice: the progress of a running job, the result of an action, or a problem with the URL.
    pub(crate) fn view(
        &self,
        lab: &Lab,
        lang: Lang,
        script_is_shown: bool,
        act: &Callback<Action>,
        understood: &Callback<MouseEvent>,
    ) -> Html {
        if let Some(work) = lab.working() {
            return progress(lang, work, act.reform(|_| Action::Stop));
        }
        let notice = lab
            .notice()
            .filter(|n| n.kind != NoticeKind::Script || !script_is_shown);
        let complaints = self.complaints.iter();
        let mut said: Vec<String> = complaints.map(|c| words::complaint(lang, c)).collect();
        if let Some(notice) = notice {
            let place = notice.place;
            said.extend(place.map(|(line, column)| words::position(lang, line, column)));
            said.push(notice.text.get(lang).to_owned());
            let bad = !matches!(notice.kind, NoticeKind::Done | NoticeKind::Branched);
            let button = match (notice.kind, lab.scenario()) {
                (NoticeKind::Branched, _) => {
                    Some((Word::Undo, "undo", act.reform(|_| Action::Undo)))
                }
                (NoticeKind::Limit, Some(id)) if self.is_from_link => Some((
                    Word::OpenLesson,
                    "lesson",
                    act.reform(move |_| Action::Open(id.clone())),
                )),
                _ => None,
            };
            let on_close = act.reform(|_| Action::Dismiss);
            return toast(lang, said.join(" "), bad, button, on_close);
        }
        let text = match &self.copied {
            _ if self.needs_disks => Word::LinkWithoutDisks.get(lang).to_owned(),
            Some(Ok(())) => Word::LinkCopied.get(lang).to_owned(),
            Some(Err(link)) => format!("{} {link}", Word::LinkNotCopied.get(lang)),
            None if said.is_empty() => return Html::default(),
            None => said.join(" "),
        };
        let bad = self.needs_disks || self.copied != Some(Ok(()));
        toast(lang, text, bad, None, understood.clone())
    }
}
