//! Forwards the front end's queries to the part that answers them, such as the console or the inspector. Unless stated otherwise,
//! a query is about the step that is shown.

use std::collections::BTreeSet;
use std::sync::Arc;

use zablab_store::base::{ServerId, Text};
use zablab_store::text;
use zablab_view::difference::TreeDifference;
use zablab_view::disk::OutlookView;
use zablab_view::figure::FigureMoment;
use zablab_view::frame::{InvariantView, Zx};
use zablab_view::inspect::{Inspection, MenuIcon, MenuItem, MenuPage, Offer, Offers};
use zablab_view::ledger::LedgerView;
use zablab_view::life::Life;
use zablab_view::moves::MovePosition;
use zablab_view::stage::{Shot, StageLayout};
use zablab_view::tree::TreeView;
use zablab_view::vault::VaultView;
use zablab_view::znode::ZnodeView;
use zablab_view::{Frame, Lang, Target};

use super::Lab;
use super::figure::{RecentMoves, Storyboard};
use crate::base::anchor::{Anchor, AnchorOffer};
use crate::base::notice::Notice;
use crate::base::unit::Unit;
use crate::base::work::Work;
use crate::content::group::Group;
use crate::content::lesson::guide::Question;
use crate::content::lesson::{Lesson, LessonFiles};
use crate::content::task::{Attempt, MenuFilter, Task, TaskView};
use crate::features::backup::drill::{DrillView, Plan};
use crate::features::backup::risk;
use crate::features::backup::risk::Risk;
use crate::features::disks::export;
use crate::features::disks::export::{DiskFile, Download};
use crate::features::disks::import::{ImportView, Imports};
use crate::features::editor;
use crate::features::inspect::{InspectInput, panels};
use crate::features::run_file::faults;
use crate::playing::beside::Beside;
use crate::playing::controls::task;
use crate::playing::highlight;
use crate::playing::player::Player;
use crate::playing::reader::Given;
use crate::playing::reader::LayoutChoice;
use crate::playing::screen::{Breach, EventFilter, EventPage};
use crate::playing::staging::Staging;
use crate::playing::story::{self, ChapterCaption, StoryView};
use crate::playing::transport::{self, Transport};
use crate::run::breakpoints::Breakpoint;
use crate::run::compare::{self, Comparison};
use crate::run::{Bookmark, EventLine, Shown, message_words};
use crate::share::share_link::Shared;
use crate::share::{links, saved_run};

impl Lab {
    pub(crate) fn given(&self, question: &Question) -> Option<Given> {
        self.player.reader.given(question)
    }

    // The run and its frame.

    /// A counter that changes whenever the front end has to render again.
    pub fn version(&self) -> u64 {
        self.player.status.version()
    }

    /// A counter that changes with every edit of the run, including its breakpoints and bookmarks, and with every switch to
    /// another branch. Moving to another step does not change it, although the step is part of [`Lab::saved`].
    pub fn edition(&self) -> u64 {
        self.player.run.edition()
    }

    /// Identifies the position that is shown: the edit counter, the branch and the step.
    pub fn shown(&self) -> Shown {
        self.player.run.shown_moment()
    }

    /// The state of the servers, clients and messages at the current step.
    pub fn frame(&self) -> Arc<Frame> {
        Arc::clone(self.player.screen.frame())
    }

    /// The notice for the user that the last action has left, if any.
    pub fn notice(&self) -> Option<Notice> {
        self.player.status.notice().cloned()
    }

    /// The progress of the job or import under way.
    pub fn working(&self) -> Option<Work> {
        self.jobs
            .progress(&self.player.run)
            .or_else(|| self.imports.progress())
            .or_else(|| self.run_file.as_ref()?.loading())
    }

    /// The run as a script, as of the last pause.
    pub fn script(&self) -> Arc<str> {
        Arc::clone(self.player.screen.script())
    }

    /// The number of the last script line that has finished or is running, counted from 1.
    pub fn script_line(&self) -> Option<u32> {
        self.player.screen.script_line(&self.player.run)
    }

    /// The protocol properties that the run has violated, each with the steps that prove the violation.
    pub fn breaches(&self) -> Arc<[Breach]> {
        self.player.screen.breaches(&self.player.run)
    }

    /// The six invariants that the page shows, each with whether it holds. As long as an unanswered question hides the rest
    /// of the shown branch, none is reported as violated, because that could reveal the answer.
    pub fn invariants(&self) -> Vec<InvariantView> {
        self.player.screen.invariants(&self.player.run)
    }

    /// The last steps, oldest first.
    #[cfg(test)]
    pub(crate) fn events(&self) -> Vec<EventLine> {
        self.player.screen.events()
    }

    /// The filter of the list of events.
    pub fn event_filter(&self) -> EventFilter {
        self.player.screen.event_filter()
    }

    /// The most recent events or, if a filter is set, the matching events before and after the current step.
    pub fn event_page(&self) -> EventPage {
        self.player.screen.event_page(&self.player.run)
    }

    /// All events that happen at the current simulated time, or nothing if there is only one.
    pub fn concurrent(&self) -> Vec<EventLine> {
        panels::concurrent(&self.player.run)
    }

    // Playback and the timeline.

    /// Whether playback is running.
    pub fn is_playing(&self) -> bool {
        self.player.clock.is_playing()
    }

    /// The state of the playback controls and the timeline.
    pub fn transport(&self) -> Transport {
        transport::transport(&self.player, &self.compared)
    }

    /// The wall time until [`Lab::advance`] next changes what is shown, or `None` while playback is paused.
    pub fn wait_us(&self) -> Option<u64> {
        self.player.clock.wait_us()
    }

    /// Whether the current step is a turning point, such as a new leader, a commit or a crash; see [`Unit::Notable`].
    pub fn is_turning_point(&self) -> bool {
        let run = &self.player.run;
        run.branch()
            .index
            .traces
            .previous(Unit::Notable, run.at() + 1)
            == Some(run.at())
    }

    /// The names that the script's `beat` lines give to the chapters of the shown branch. These are ids, and not the titles
    /// that the reader sees.
    pub fn beats(&self) -> Vec<String> {
        self.player.run.branch().beat_names()
    }

    /// The step that an anchor (a named position, such as `crash:S1`) refers to in the shown run, or why there is none.
    pub fn find(&self, anchor: &Anchor) -> Result<u64, Text> {
        self.player.run.branch().find(anchor)
    }

    /// Like [`Lab::find`], for an anchor as text.
    pub fn place_of(&self, text: &str) -> Result<u64, Text> {
        let run = &self.player.run;
        (run.opening_named(text)).map_or_else(|| run.branch().place_of(text), Ok)
    }

    /// The chapters and crashes that the user can jump to, in step order.
    pub fn places(&self) -> Vec<AnchorOffer> {
        transport::places(&self.player)
    }

    /// The bookmarks that are visible on the shown branch, in the order of their steps.
    pub fn bookmarks(&self) -> Vec<Bookmark> {
        self.player.run.visible_bookmarks()
    }

    /// All breakpoint conditions that take no parameter, set or not, followed by the conditions with a parameter that are set.
    pub fn breakpoints(&self) -> Vec<Breakpoint> {
        self.player.breakpoints.list(self.player.run.branch())
    }

    /// The names of messages that a breakpoint can wait for.
    pub fn message_words() -> Vec<&'static str> {
        message_words().collect()
    }

    // The lesson and its task.

    /// The lesson that is shown, bundled or not.
    pub const fn lesson(&self) -> Option<&Arc<Lesson>> {
        self.player.run.lesson()
    }

    /// The id of the bundled lesson that is shown.
    pub fn scenario(&self) -> Option<String> {
        self.lesson()?.id.clone()
    }

    /// The Markdown files of the current lesson, or `None` if there is no lesson or it is a bundled one.
    pub fn lesson_files(&self) -> Option<&LessonFiles> {
        self.player.run.teachers_files()
    }

    /// The course or theme of the lesson.
    pub const fn group(&self) -> Option<Group> {
        self.player.reader.group()
    }

    /// The title of the lesson, or a default title if the run is the user's own script.
    pub fn title(&self) -> Text {
        match &self.run_file {
            Some(file) => file.title(),
            None => story::title(&self.player),
        }
    }

    /// Whether the lesson belongs to a built-in course or was loaded from a teacher's file. For such a lesson, every view of
    /// the page shows the text that the author wrote for each chapter.
    pub fn is_course_or_teachers(&self) -> bool {
        story::is_course_or_teachers(&self.player)
    }

    /// Returns the chapter in the lesson's `start` setting, in the form `beat:NAME`, if the lesson has no questions. The
    /// page opens there if the URL selects a view but no position.
    pub fn start_without_questions(&self) -> Option<String> {
        self.lesson().filter(|it| it.guide.is_none())?.start.clone()
    }

    /// The texts and buttons of the story view.
    pub fn story_view(&self) -> StoryView {
        let mut view = story::story_view(&self.player, &self.library);
        if let Some(file) = &self.run_file {
            view.title = file.title();
        }
        // The main button has to play a map's run to its end.
        if self.maps.is_watching(&self.player) {
            (view.sends, view.writes) = (false, false);
        }
        view
    }

    /// Like [`Lab::story_view`], but an answered question stays with the chapter that asked it, even if a later chapter
    /// explains it.
    pub fn story_view_with_reply(&self) -> StoryView {
        story::with_reply(self.story_view(), &self.player)
    }

    /// Set while the reader is in a run that they have begun by acting in the middle of a lesson.
    pub fn own_run(&self) -> Option<crate::OwnRun> {
        let mut own = story::own_run(&self.player)?;
        own.has_ended |= self.maps.is_watching(&self.player)
            && self.player.reader.consequence().is_some()
            && (!self.keeps_writing() || self.maps.rests_at_end(&self.player));
        Some(own)
    }

    /// The author's caption for the current chapter, or `None` between two chapters.
    pub fn caption(&self) -> Option<ChapterCaption> {
        story::authored_caption(&self.player)
    }

    /// Says which clients the author's text means, while the stage has the script's names.
    pub fn names_note(&self) -> Option<Text> {
        let people = self.player.run.lesson()?.guide.as_ref()?.client_names();
        let pair = |(id, name): &(String, Text)| text!("“{name}” is client {id}", "“{name}”是客户端 {id}"; name, id);
        let pairs = Text::joined(people.iter().map(pair), ", ", "，");
        (self.player.reader.uses_script_names && !people.is_empty())
            .then(|| text!("In the lesson’s text, {pairs}.", "课文中的{pairs}。"; pairs))
    }

    /// Whether an unanswered question is shown.
    pub fn is_asking(&self) -> bool {
        self.player.place().is_asking()
    }

    /// Returns the chapter of each closed graded question, with whether the answer was right, or
    /// `None` if it was skipped.
    pub fn results(&self) -> Vec<(&str, Option<bool>)> {
        self.player.reader.results()
    }

    /// Returns the chapter of each answered graded question, with the index of the chosen answer.
    pub fn chosen_answers(&self) -> Vec<(&str, usize)> {
        let reader = &self.player.reader;
        let chosen = reader
            .graded_questions()
            .filter_map(|it| match reader.given(it)? {
                Given::Answer(at) => Some((it.at.as_str(), at)),
                Given::Skipped => None,
            });
        chosen.collect()
    }

    /// The state of the lesson's task, or `None` if the user is not working on it.
    pub fn task(&self) -> Option<TaskView> {
        task::view(&self.player)
    }

    /// What the user has done in the exercise so far. Returns `None` outside an exercise, and while the author's solution is
    /// shown.
    pub fn attempt(&self) -> Option<Attempt> {
        let run = &self.player.run;
        self.player
            .reader
            .session(run)?
            .attempt(&run.branch().timeline, run.at())
    }

    // The stage.

    /// The data for drawing the current group of steps on the stage, or `None` in a view without that picture.
    pub fn shot(&self) -> Option<Arc<Shot>> {
        self.player.staging()?.shot()
    }

    /// The current position: the step, and how many parts of the next step's animation have been shown.
    pub fn position(&self) -> MovePosition {
        self.player.position()
    }

    /// The elapsed time of the current animation, or `None` if it has ended.
    pub fn motion_ms(&self) -> Option<u32> {
        self.player.clock.timer().motion_ms()
    }

    /// For how many milliseconds the current move has been shown, out of [`crate::MoveProgress::hold_ms`].
    pub fn held_ms(&self) -> u32 {
        self.player.clock.timer().held_ms()
    }

    /// Whether the objects on the stage open their menus, as they do everywhere but in a solved task.
    pub fn has_hands(&self) -> bool {
        self.player.mode().opens_menus()
            && (!self.has_run_file() || self.player.takes_live_faults())
    }

    /// The earliest position to which [`crate::Action::SeekMove`] leads. A task does not go back
    /// before its start.
    pub fn earliest_move(&self) -> MovePosition {
        let Player { run, reader, .. } = &self.player;
        MovePosition::after(reader.task_start(run).unwrap_or(0))
    }

    /// Whether a task or the tools of free play limit what the reader may do.
    pub fn limits_actions(&self) -> bool {
        menu_filter(&self.player).is_some()
    }

    /// Whether an object on the stage has a menu. Every object has one, unless the lesson limits what the reader may do.
    pub fn has_menu(&self, target: &Target) -> bool {
        if self.has_run_file() {
            return faults::has_menu(target);
        }
        menu_filter(&self.player).is_none_or(|it| it.has_menu(target))
    }

    /// The menu of an object on the stage, or `None` if the object does not exist at the current step.
    pub fn menu_page(&mut self, target: &Target) -> Option<MenuPage> {
        let (input, filter) = (source(&self.player), menu_filter(&self.player));
        let (names, checks) = (backup_names(&self.player), filter.is_none());
        let ahead = checks.then(|| self.player.world_ahead()).flatten();
        let mut menu = self
            .inspector
            .menu(input, target, names, checks, ahead.as_ref())?;
        match filter {
            Some(filter) => filter.apply(target, &mut menu),
            None => crate::features::inspect::short_menu::arrange(&self.player, target, &mut menu),
        }
        if self.has_run_file() {
            faults::keep_offered(&mut menu.items);
        }
        if let Target::Server(server) = target
            && let Some(votes) = self.votes_entry(*server)
        {
            let at = menu.items.iter().position(|it| it.id() == "more");
            menu.items.insert(at.unwrap_or(menu.items.len()), votes);
        }
        Some(menu)
    }

    /// The votes on their way to a server. The stage does not draw them, so none can be pressed.
    fn votes_entry(&mut self, server: ServerId) -> Option<MenuItem> {
        let mut ids = self.shot()?.scene().votes_to(server);
        ids.retain(|id| self.has_menu(&Target::Message(*id)));
        let mut page = self.menu_of_messages(&ids);
        let title = text!("Votes on their way here", "发往这里的选票");
        page.about = std::mem::replace(&mut page.title, title);
        let effect = text!("Lose or delay one", "丢掉或延迟其中一张");
        page.entry("votes", MenuIcon::Slow, effect)
    }

    /// The vault's menu as an entry of a server's, for a stage that has no room for an empty vault.
    pub fn vault_entry(&mut self) -> Option<MenuItem> {
        let page = self.menu_page(&Target::Vault)?;
        page.entry("vault", MenuIcon::Backup, Text::default())
    }

    /// A list of messages that share a place on the stage, each with its own menu.
    pub fn menu_of_messages(&mut self, ids: &[u64]) -> MenuPage {
        const LISTED: usize = 24;
        let entry = |id: &u64| {
            let page = self.menu_page(&Target::Message(*id))?;
            page.entry(&format!("message-{id}"), MenuIcon::Other, Text::default())
        };
        let title = match ids.len() {
            1 => text!("1 message", "1 条消息"),
            n @ ..=LISTED => text!("{n} messages", "{n} 条消息"; n),
            n => {
                text!("The first {most} of {n} messages", "{n} 条消息中的前 {most} 条"; n, most = LISTED)
            }
        };
        MenuPage::new(title, ids.iter().take(LISTED).filter_map(entry).collect())
    }

    /// Whether a second run, with the demonstrated bug fixed, is shown beside this one; `None` if there is no such run.
    pub(crate) fn compares(&self) -> Option<bool> {
        self.player.beside.shows_corrected(&self.player.run)
    }

    /// The second run that is shown beside this one, at the corresponding simulated time.
    pub fn beside(&self) -> Option<Beside> {
        let shot = self.player.staging().and_then(Staging::other_shot);
        self.player
            .beside
            .view(&self.player.run, self.player.screen.frame(), shot)
    }

    // Panels.

    /// Describes an object such as a server or a message: its state, its history, and the actions that the user can take on it.
    /// `None` if it does not exist at the current step.
    pub fn explain(&mut self, target: &Target) -> Option<Inspection> {
        let mut found = self.inspector.explain(source(&self.player), target)?;
        self.add_wait(target, &mut found);
        Some(found)
    }

    /// The operations that the user can perform on a target, such as a server or a message.
    pub fn offers(&mut self, target: &Target) -> Vec<Offers> {
        self.inspector.offers(source(&self.player), target)
    }

    /// Those of a server's [`Self::offers`] that have one of these ids, or `None` if there is no such server.
    pub fn server_offers(&self, server: ServerId, ids: &[&str]) -> Option<Vec<Offer>> {
        source(&self.player).server_offers(server, ids)
    }

    /// A server's data tree (see [`TreeView::of`]), or `None` if its process is not running.
    pub fn tree(&self, server: ServerId, toggled: &BTreeSet<String>) -> Option<TreeView> {
        panels::tree(&self.player.run, server, toggled)
    }

    /// One node of a server's tree in full.
    pub fn znode(&self, server: ServerId, path: &str) -> Option<ZnodeView> {
        ZnodeView::at(self.player.run.world()?, server, path)
    }

    /// The differences between the data trees of two servers, or `None` if the process of either is not running.
    pub fn tree_difference(&self, left: ServerId, right: ServerId) -> Option<TreeDifference> {
        panels::tree_difference(&self.player.run, left, right)
    }

    /// The replies that clients got to their writes, and where those writes are stored now.
    pub fn ledger(&mut self) -> LedgerView {
        self.player.screen.ledger(&self.player.run)
    }

    /// Two branches side by side; `None` if either does not exist.
    pub fn compare(&self, left: usize, right: usize) -> Option<Comparison> {
        compare::compare(&self.player.run, left, right)
    }

    /// The indices of the two branches that are compared.
    pub fn compared(&self) -> Option<(usize, usize)> {
        self.compared.indices(&self.player.run)
    }

    /// While two branches of the run are being compared, the first step in which they differ.
    pub fn differs_from(&self) -> Option<u64> {
        self.compared.first_difference(&self.player.run)
    }

    /// The steps that concern one write in a branch, from the client's request onward.
    pub fn life(&self, branch: usize, zx: Zx) -> Option<Life> {
        highlight::life(self.player.run.branches().get(branch)?, zx)
    }

    // Disks and backups.

    /// What the server would recover from its disk if it died or started now.
    pub fn outlook(&mut self, server: ServerId) -> Option<OutlookView> {
        let (is_asking, is_playing) = (self.is_asking(), self.is_playing());
        self.disks
            .outlook(&self.player.run, server, is_asking, is_playing)
    }

    /// The files of a server's disk, for a download.
    pub fn disk_files(&self, server: ServerId) -> Vec<DiskFile> {
        export::disk_files(&self.player.run, server)
    }

    /// A disk that a real server can start from. With `durable`, it holds only what a power loss would leave.
    pub fn download_disk(&self, server: ServerId, durable: bool) -> Option<Download> {
        export::download_disk(&self.player.run, server, durable)
    }

    /// The shown branch as a script, with the disks that it loads.
    pub fn download_run(&self) -> Download {
        export::download_run(&self.player.run)
    }

    /// An archive of the imported disks of all branches. Keep it alongside the text that [`Lab::saved`] returns, because
    /// [`Lab::begin_return`] needs both to restore the run.
    pub fn download_disks(&self) -> Download {
        export::download_disks(&self.player.run)
    }

    /// Whether the shown branch loads an imported disk at any step.
    pub fn has_disks(&self) -> bool {
        export::has_disks(&self.player.run)
    }

    /// Whether an import would use a file with this path.
    pub fn wants_file(path: &str) -> bool {
        Imports::wants_file(path)
    }

    /// The imported disks; none before an import has finished.
    pub fn imported(&self) -> Option<Arc<ImportView>> {
        self.imports.view()
    }

    /// The imported disk that is shown in the storage view. A finished import opens its first one.
    pub fn opened_disk(&self) -> Option<crate::OpenedDisk> {
        self.imports.opened()
    }

    /// Whether an import is still reading files or recovering disks.
    pub fn is_importing(&self) -> bool {
        self.imports.is_busy()
    }

    /// The backups, the recoveries, and what has been lost so far.
    /// Backups have the names that the lesson gives them in `lang`.
    pub fn vault(&mut self, lang: Lang) -> VaultView {
        let mut view = panels::vault(&self.player.run, self.player.screen.logs_mut());
        let names = backup_names(&self.player);
        let rename = |id: &mut String| {
            if let Some((_, name)) = names.iter().find(|(it, _)| it == id) {
                name.get(lang).clone_into(id);
            }
        };
        for backup in &mut view.backups {
            rename(&mut backup.name);
            backup.parent.iter_mut().for_each(rename);
        }
        for (parent, child) in view.policy.iter_mut().flat_map(|it| &mut it.held) {
            rename(parent);
            rename(child);
        }
        for ship in &mut view.ships {
            rename(&mut ship.last);
        }
        if let Some(restoring) = &mut view.restoring {
            rename(&mut restoring.backup);
        }
        view
    }

    /// The risks of carrying out a restore plan now, such as acknowledged writes that would be lost.
    pub fn risks(&mut self, plan: &Plan) -> Vec<Risk> {
        risk::risks(&self.player.run, &mut self.player.screen, plan)
    }

    /// The trial restores (run on copies of the simulation) that were started at the current step, if any.
    pub fn drill(&self) -> Option<DrillView> {
        self.drills.view(&self.player.run)
    }

    // Links, files and figures.

    /// The most descriptive name for the current position: a chapter, a crash or a commit, or else the step number.
    pub fn anchor(&self) -> Anchor {
        links::anchor(self.linked_player())
    }

    /// The script of the current branch and the current step, for a link.
    pub fn shared(&self) -> Shared {
        links::shared(self.linked_player())
    }

    /// The URL fragment of a link to a lesson's first chapter, or to the opening of any other script. Unless the run is an
    /// unchanged lesson, the fragment also carries its script.
    ///
    /// It is empty if an unchanged lesson opens there by default. It is also empty for a lesson from a teacher's file,
    /// because a link to that always opens the unchanged lesson.
    pub fn fragment_from_beginning(&self) -> String {
        links::fragment_from_beginning(self.linked_player())
    }

    /// Returns the names of the positions that someone who opens a link would pass through: the start, and then all later
    /// chapters, even those hidden behind an unanswered question. The link starts at the beginning of the run if
    /// `is_beginning` is set, and otherwise at the current position.
    pub fn moments_from(&self, is_beginning: bool) -> Vec<String> {
        links::moments_from(&self.player, &self.library, is_beginning)
    }

    /// [`Lab::moments_from`] as the steps of a slide, which also reveal the answers. A plain
    /// script has one for each phase.
    pub fn slide_steps(&self, is_beginning: bool) -> Vec<crate::SlideStep> {
        let run = &self.player.run;
        let moments = match run.script_opening().is_some() && run.branch().source.is_some() {
            true => self.ends_of_phases(is_beginning),
            false => self.moments_from(is_beginning),
        };
        crate::share::slides::steps(&self.player, moments)
    }

    /// The run as text for [`crate::Action::Restore`]; `None` while it is an unchanged lesson without further branches,
    /// bookmarks or breakpoints.
    pub fn saved(&self) -> Option<String> {
        let player = self.saved_player();
        Some(saved_run::saved(player)? + &self.consoles.saved(player))
    }

    /// Like [`Lab::saved`], but also for an unchanged lesson, to keep the reader's answers and place.
    pub fn saved_in_any_case(&self) -> String {
        let player = self.saved_player();
        saved_run::saved_in_any_case(player) + &self.consoles.saved(player)
    }

    /// The lesson's Markdown files for the editor to copy, or `None` if the user has left the lesson's scripted run.
    pub fn files_to_copy(&self) -> Option<&LessonFiles> {
        editor::files_to_copy(&self.player.run)
    }

    /// The shown branch as a lesson, with placeholder texts in `lang`.
    pub fn as_lesson(&self, lang: Lang) -> LessonFiles {
        editor::as_lesson(&self.player.run, &self.player.reader, lang)
    }

    /// The moment that the editor's preview shows, or `None` if the user has left the lesson's scripted run.
    pub fn previewed(&self) -> Option<editor::PreviewMoment> {
        editor::PreviewMoment::of(self.story_view(), self.player.run.at())
    }

    /// The current picture and its text, to be exported as a figure.
    pub fn present_moment(&self) -> FigureMoment {
        Storyboard::of(self).present()
    }

    /// A paused copy in the messages view. A chart is drawn from its moves.
    #[must_use]
    pub fn charted(&self) -> Self {
        let mut copy = self.clone();
        copy.player.reader.layout_choice = LayoutChoice::everywhere(StageLayout::Messages);
        Storyboard::of(&copy).lab
    }

    /// The moves that lead to the current chapter. Between two chapters, and at the first chapter, they lead to the next chapter
    /// instead.
    pub fn recent_moves(&self) -> RecentMoves {
        Storyboard::of(self).recent_moves()
    }

    /// The moves from the named position to the current one, or the reason why that range is invalid. Without a name, they begin
    /// at the previous chapter.
    pub fn moves_since(&self, name: Option<&str>) -> Result<Vec<FigureMoment>, Text> {
        Storyboard::of(self).moves_since(name)
    }
}

fn source(player: &Player) -> InspectInput<'_> {
    InspectInput {
        run: &player.run,
        screen: &player.screen,
        is_playing: player.clock.is_playing(),
    }
}

/// What limits the menus at the current step: a task, or the tools that a lesson chooses for free play.
fn menu_filter(player: &Player) -> Option<MenuFilter<'_>> {
    let Player { run, reader, .. } = player;
    let (world, guide) = (run.world()?, reader.guide()?);
    let (task, faults) = match reader.session(run) {
        Some(it) => (
            Arc::clone(it.judge().task()),
            it.faults(&run.branch().timeline, run.at()),
        ),
        None if !player.mode().uses_lessons_tools() => return None,
        None => (Arc::new(Task::of_tools(&guide.tools)), 0),
    };
    Some(MenuFilter {
        task,
        world,
        faults,
        guide,
    })
}

/// The stage shows the lesson's names of backups in every view, so the menus and the panel do too.
fn backup_names(player: &Player) -> &[(String, Text)] {
    let guide = player.run.lesson().and_then(|it| it.guide.as_ref());
    guide.map_or(&[], |it| &it.backups)
}
