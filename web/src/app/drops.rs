//! Hands dropped or picked files to the part of the page that takes them, and brings that in view.
//!
//! The rules are those of [`DropKind`](zablab_lab::navigation::DropKind).

use wasm_bindgen::JsCast;
use web_sys::HtmlDialogElement;
use yew::html::Scope;
use yew::prelude::*;
use zablab_lab::map::MapAction;
use zablab_lab::navigation::{DropRefusal, DropScreen, Taker, Ui};
use zablab_lab::progress::{Progress, ProgressFileError};
use zablab_lab::{Action, Activity};

use super::{App, Msg};
use crate::browser::focus::find_all;
use crate::browser::host;
use crate::sources::dropped::Dropped;
use crate::sources::lesson_source;
use crate::sources::upload::{self, Picked};
use crate::teaching::homework::HomeworkRequest;
use crate::views::book::show_answers;
use crate::views::panels::{DiskSheet, Panel};
use crate::widgets::drop::{DropReport, DropSheet, Veil};

pub enum DropMsg {
    /// Whether files are being dragged over the page.
    Dragged(bool),
    /// Files were dropped, or picked with a button that stands for this screen.
    Take(Picked, Option<DropScreen>),
    Read(Dropped, Option<DropScreen>),
    Progress(Result<Progress, (String, ProgressFileError)>),
}

#[derive(Default)]
pub(super) struct Drops {
    is_dragging: bool,
    report: Option<DropReport>,
    reports: u32,
}

impl Drops {
    fn show(&mut self, report: DropReport) {
        (self.report, self.reports) = (Some(report), self.reports + 1);
    }
}

impl App {
    /// Returns true if the page must be rendered again.
    pub(super) fn on_drop(&mut self, link: &Scope<Self>, msg: DropMsg) -> bool {
        match msg {
            DropMsg::Dragged(is_dragging) => {
                return std::mem::replace(&mut self.drops.is_dragging, is_dragging) != is_dragging;
            }
            DropMsg::Take(picked, button) => {
                self.drops.is_dragging = false;
                link.send_future(async move {
                    Msg::Drop(DropMsg::Read(Dropped::read(picked).await, button))
                });
            }
            DropMsg::Read(dropped, button) => {
                self.hand_over(link, dropped, button.unwrap_or_else(|| self.drop_screen()));
            }
            DropMsg::Progress(Ok(progress)) => self.add_progress(progress),
            DropMsg::Progress(Err((name, why))) => {
                self.drops.show(DropReport::BadProgress(name, why));
            }
        }
        true
    }

    pub(super) fn drop_view(&self) -> Html {
        let lab = self.session.lab.borrow();
        html! {
            <>
                if let Some((view, opened)) = lab.imported().zip(lab.opened_disk()) {
                    <DiskSheet {view} {opened} />
                }
                if let Some(report) = self.drops.report.clone() {
                    <DropSheet {report} number={self.drops.reports} />
                }
                if self.drops.is_dragging {
                    <Veil lang={self.session.place.lang} screen={self.drop_screen()} />
                }
            </>
        }
    }

    fn drop_screen(&self) -> DropScreen {
        if self.homework.is_grading() {
            DropScreen::Grading
        } else if self.session.place.ui == Ui::Embed || self.frame.is_scored() {
            DropScreen::Embedded
        } else if self.editing.is_open() {
            DropScreen::Editor
        } else if self.homework.is_open() {
            DropScreen::Homework
        } else {
            DropScreen::Page
        }
    }

    fn hand_over(&mut self, link: &Scope<Self>, dropped: Dropped, screen: DropScreen) {
        let taker = match dropped.kind.on(screen) {
            // A frame stores no progress.
            Ok(Taker::Progress) if host::window().is_some() => Err(DropRefusal::Embedded),
            taker => taker,
        };
        self.story.end_blank();
        // The list closes with the next visit, and stays if the files turn out to be faulty.
        close_dialogs(match taker {
            Err(_) | Ok(Taker::Progress | Taker::Grading) => "[data-id=dropped]",
            Ok(_) => ":not([data-id=gallery])",
        });
        match taker {
            Err(why) => self.drops.show(DropReport::Refused {
                why,
                name: dropped.name().to_owned(),
                notes: dropped.notes(),
            }),
            Ok(Taker::Grading) => {
                link.send_message(Msg::Homework(HomeworkRequest::Grade(dropped.files)));
            }
            Ok(Taker::Editor) => self.editing.take(dropped.files),
            Ok(Taker::Lesson) => link
                .send_future(async { Msg::Lesson(lesson_source::from_files(dropped.files).await) }),
            Ok(Taker::RunFile) => link.send_future(async move {
                let (name, text) = dropped.run_file().await;
                Msg::OpenRunFile(name, text)
            }),
            Ok(Taker::Progress) => link
                .send_future(async move { Msg::Drop(DropMsg::Progress(dropped.progress().await)) }),
            Ok(Taker::Script) => self.import(dropped, self.session.place.ui),
            Ok(Taker::Disks) => {
                self.import(dropped, Ui::Full);
                self.looks.show(Panel::Files);
            }
        }
    }

    /// Reads disks or a script in this view. Back returns to what the reader has left for it.
    fn import(&mut self, dropped: Dropped, ui: Ui) {
        let lab = self.session.lab.borrow();
        let is_on_map = matches!(lab.activity(), Activity::Map(_));
        let is_in_full_view = self.session.place.ui == Ui::Full
            && self.history.overlay().is_none()
            && !lab.has_run_file();
        drop(lab);
        if !is_in_full_view {
            self.act(Action::Pause);
            self.begin_visit();
            self.leave_lesson();
            self.show_view(ui);
        }
        if is_on_map {
            self.session.dispatch(Action::Map(MapAction::Close));
        }
        upload::read(&self.session.lab, dropped, self.callbacks.brought.clone());
    }

    fn add_progress(&mut self, progress: Progress) {
        self.record.refresh();
        let before = self.record.progress().counts();
        self.record.merge(progress);
        let (lab, record) = (self.session.lab.borrow(), self.record.progress());
        if self.session.place.ui == Ui::Read && self.counts_as_progress(&lab) {
            show_answers(&lab, record);
        }
        self.drops
            .show(DropReport::Progress([before, record.counts()]));
    }
}

/// Closes the open dialogs that match this selector, because they would hide the result of a drop.
fn close_dialogs(selector: &str) {
    let root = gloo_utils::document_element();
    for dialog in find_all(&root, &format!("dialog[open]{selector}")) {
        dialog.unchecked_ref::<HtmlDialogElement>().close();
    }
}
