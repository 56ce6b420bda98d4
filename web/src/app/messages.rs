//! The messages of the root component, and the callbacks through which the views send them.

use yew::html::Scope;
use yew::prelude::*;
use zablab_lab::answers::ArticleEvent;
use zablab_lab::navigation::{Address, DropScreen, Entry, ServerDisplay};
use zablab_lab::run_file::RunFileInput;
use zablab_lab::{Action, Highlight, ServerId};
use zablab_view::Target;

use super::App;
use super::drops::DropMsg;
use crate::browser::host::HostRequest;
use crate::sources::lesson_source::LoadResult;
use crate::sources::upload::Picked;
use crate::teaching::{homework, practice};
use crate::views::panels::Panel;
use crate::widgets::destination::Destination;
use crate::widgets::requests::{EditorRequest, StoryRequest};

/// The messages of the root component.
pub enum Msg {
    Act(Action),
    /// The clock has something new to render: playback has reached another step or ended, a long job has made progress, or a
    /// throttled pane is due for an update.
    Stepped,
    Select(ServerId),
    /// Inspects a target, or closes the inspector.
    Inspect(Option<Target>),
    Show(Panel),
    /// Shows the chart with this highlight, or removes the highlight.
    Highlight(Option<Highlight>),
    /// The page's visibility may have changed: its tab was hidden or shown, or it was scrolled out of view or back.
    Seen,
    /// Switches to the other language.
    Lang,
    /// Switches to the other theme.
    Theme,
    /// Chooses whether the full view shows the servers as a stage or as a table.
    Picture(ServerDisplay),
    /// Chooses the next entry of the switch between the views of a run.
    NextLayout,
    Resized,
    /// Another tab has changed local storage.
    Stored,
    /// The text in the search field has changed.
    Search(String),
    /// The reader has scrolled an article to the chapter with this id.
    Read(String),
    /// The reader has done something in the chapter with this id that their progress keeps.
    InArticle(String, ArticleEvent),
    /// Copies a link to the current position in the run.
    Link,
    /// The result of copying the link. If the browser refused, the error holds the link.
    Copied(Result<(), String>),
    /// Opens the help.
    Help,
    /// Opens the "go to" field.
    Go,
    Key(KeyboardEvent),
    /// Navigates to the lesson list or to one of its entries.
    Visit(Destination),
    /// The URL fragment changed, or the browser went back or forward.
    Moved(Address, Option<Entry>),
    /// The page is being unloaded (`pagehide`), possibly for a reload.
    Leaves,
    /// The reader dismissed the page's notice.
    Understood,
    /// Something has happened to files that are dropped or picked.
    Drop(DropMsg),
    /// The files of a lesson were read.
    Lesson(LoadResult),
    /// The fetch of the bundled lesson with this id has ended; true if it succeeded.
    Fetched(String, bool),
    /// A run file was read, with this name and text.
    OpenRunFile(String, String),
    RunFile(RunFileInput),
    /// Copies the connect string of the running ensemble.
    CopyConnect,
    /// Whether the browser has copied it.
    ConnectCopied(bool),
    /// The import of uploaded disks has made progress.
    Brought,
    /// A request from the host page.
    Host(HostRequest),
    /// A request to open the editor, or from the open editor.
    Editor(EditorRequest),
    /// A request from the practice view.
    Practice(practice::PracticeRequest),
    /// A request from the homework bar or the grading table.
    Homework(homework::HomeworkRequest),
    /// A request from the story view.
    Story(StoryRequest),
}

/// The page's callbacks. They are created once, because Yew skips rendering a component whose properties are unchanged.
pub(super) struct Callbacks {
    pub(super) act: Callback<Action>,
    pub(super) go: Callback<Destination>,
    pub(super) read: Callback<String>,
    pub(super) in_article: Callback<(String, ArticleEvent)>,
    pub(super) search: Callback<String>,
    pub(super) help: Callback<MouseEvent>,
    pub(super) select: Callback<ServerId>,
    pub(super) inspect: Callback<Option<Target>>,
    pub(super) show: Callback<Panel>,
    pub(super) highlight: Callback<Option<Highlight>>,
    pub(super) lang: Callback<MouseEvent>,
    pub(super) theme: Callback<MouseEvent>,
    pub(super) picture: Callback<ServerDisplay>,
    pub(super) link: Callback<MouseEvent>,
    pub(super) understood: Callback<MouseEvent>,
    pub(super) files: Callback<MouseEvent>,
    pub(super) take: Callback<Picked>,
    pub(super) take_lesson: Callback<Picked>,
    pub(super) grade: Callback<Picked>,
    pub(super) run_file: Callback<RunFileInput>,
    pub(super) copy_connect: Callback<MouseEvent>,
    pub(super) brought: Callback<()>,
    pub(super) fetched: Callback<(String, bool)>,
    pub(super) lesson: Callback<Option<LoadResult>>,
    pub(super) editor: Callback<EditorRequest>,
    pub(super) practice: Callback<practice::PracticeRequest>,
    pub(super) homework: Callback<homework::HomeworkRequest>,
    pub(super) story: Callback<StoryRequest>,
}

impl Callbacks {
    pub(super) fn new(link: &Scope<App>) -> Self {
        let take = |button| link.callback(move |picked| Msg::Drop(DropMsg::Take(picked, button)));
        Self {
            act: link.callback(Msg::Act),
            go: link.callback(Msg::Visit),
            read: link.callback(Msg::Read),
            in_article: link.callback(|(chapter, event)| Msg::InArticle(chapter, event)),
            search: link.callback(Msg::Search),
            help: link.callback(|_| Msg::Help),
            select: link.callback(Msg::Select),
            inspect: link.callback(Msg::Inspect),
            show: link.callback(Msg::Show),
            highlight: link.callback(Msg::Highlight),
            lang: link.callback(|_| Msg::Lang),
            theme: link.callback(|_| Msg::Theme),
            picture: link.callback(Msg::Picture),
            link: link.callback(|_| Msg::Link),
            understood: link.callback(|_| Msg::Understood),
            files: link.callback(|_| Msg::Show(Panel::Files)),
            take: take(None),
            grade: take(Some(DropScreen::Grading)),
            take_lesson: take(Some(DropScreen::LessonButton)),
            run_file: link.callback(Msg::RunFile),
            copy_connect: link.callback(|_| Msg::CopyConnect),
            brought: link.callback(|()| Msg::Brought),
            fetched: link.callback(|(id, has_come)| Msg::Fetched(id, has_come)),
            lesson: link.batch_callback(|read: Option<LoadResult>| read.map(Msg::Lesson)),
            editor: link.callback(Msg::Editor),
            practice: link.callback(Msg::Practice),
            homework: link.callback(Msg::Homework),
            story: link.callback(Msg::Story),
        }
    }
}
