//! Passes elapsed time, lessons and imported files to the part of the lab that handles them.

use std::sync::Arc;

use litemap::LiteMap;

use zablab_script::scenario::Images;
use zablab_store::base::Text;
use zablab_store::storage::FileEvent;

use super::Lab;
use crate::base::notice::NoticeKind;
use crate::content::lesson::Lesson;
use crate::features::action::Action;
use crate::features::causes;
use crate::features::console::Consoles;
use crate::features::disks::import::{ImportHandle, ImportId, Imported, Unread};
use crate::features::editor::{PreviewBlock, PreviewMoment};
use crate::features::jobs::{JobContext, LabJobs};
use crate::features::map::Maps;
use crate::playing::controls::{self, playing, questions};
use crate::playing::player::Player;
use crate::playing::reader::Given;
use crate::run::compare::ComparedBranches;
use crate::share::saved_run::SavedRun;
use crate::share::share_link::{LinkDestination, Unreadable, read_lesson_link};

impl Lab {
    /// Advances playback by this much wall time. Returns true while the run plays.
    pub fn advance(&mut self, wall_us: u64) -> bool {
        if !self.is_playing() {
            return false;
        }
        let has_moved =
            playing::advance(&mut self.player, wall_us) || self.consoles.hurry(&mut self.player);
        if has_moved {
            self.consoles.go_on(&mut self.player);
        }
        if !self.is_playing() || has_moved && self.player.mode().has_stage() {
            self.settle();
        }
        self.is_playing()
    }

    /// Pauses with a notice if nothing but heartbeats has been shown for a long time.
    pub fn rest_when_quiet(&mut self) {
        if playing::is_idle(&self.player) {
            self.dispatch(Action::Pause);
            controls::say_quiet(&mut self.player);
        }
    }

    /// Does at most `steps` steps of the pending work. Returns true while there is more to do.
    pub fn work(&mut self, steps: u64) -> bool {
        if !self.jobs.is_busy() {
            if self.work_on_import(steps) {
                return true;
            }
            if causes::is_busy(&self.player) {
                causes::advance(&mut self.player, steps);
                return true;
            }
            if let Some(file) = &mut self.run_file {
                return file.work(&mut self.player, steps);
            }
            if self.maps.is_busy() {
                if self.maps.advance(&mut self.player, steps) {
                    self.settle();
                }
                return true;
            }
            let Player {
                run,
                screen,
                status,
                ..
            } = &mut self.player;
            return screen.search_events(run, status) || self.drills.advance(run, status, steps);
        }
        self.player.status.mark_changed();
        let is_new_run = self.with_jobs(|jobs, it| jobs.advance(it, steps));
        if is_new_run {
            self.consoles = Consoles::default();
            self.player.consoles.forget_clients();
            self.player.draft.client = None;
            self.player.clock.stays_paused = false;
            self.maps = Maps::default();
            self.has_new_run = true;
            self.compared = ComparedBranches::default();
        }
        self.consoles.go_on(&mut self.player);
        if !self.jobs.is_busy() {
            self.player.breakpoints.update(self.player.run.branch());
            self.settle();
        }
        self.jobs.is_busy() || self.imports.is_busy() || self.maps.is_busy()
    }

    /// Turns the story view on or off. In that view, every lesson asks its questions. Questions before the current step count as
    /// skipped.
    pub fn ask_questions(&mut self, asks: bool) {
        if !asks {
            self.close_run_file();
        }
        controls::set_story(&mut self.player, asks);
        self.maps.settle(&mut self.player, &self.imports);
    }

    /// Sets whether the stage is shown in all views, and not only in the story view. Wherever it is shown, playback animates
    /// similar steps together instead of one by one.
    pub fn show_stage(&mut self, shown: bool) {
        controls::show_stage(&mut self.player, shown);
    }

    /// Chooses what the messages view highlights. The other views ignore it.
    pub fn highlight(&mut self, wanted: Option<crate::Highlight>) {
        controls::highlight(&mut self.player, wanted);
    }

    /// Makes the stage and its sentences say `a` and `e1·6`, as the panels and the timeline do,
    /// where the open lesson would say `You` and `6`.
    pub fn use_script_names(&mut self, uses: bool) {
        controls::use_script_names(&mut self.player, uses);
    }

    /// Forgets all answers, so that the lesson's questions are asked again.
    pub fn forget_answers(&mut self) {
        questions::reopen_all(&mut self.player);
        self.maps.settle(&mut self.player, &self.imports);
    }

    /// Shows one of the [`Lab::slide_steps`]. This replaces the reader's answers.
    pub fn show_slide(&mut self, at: &str, reveals: bool) {
        if self.activity().way_back().is_some() {
            self.dispatch(Action::BackToLesson);
        }
        crate::share::slides::set_answers(&mut self.player, at, reveals);
        self.dispatch(Action::Go(at.to_owned()));
    }

    pub(crate) fn skip_questions(&mut self, chapters: Vec<String>) {
        questions::skip(&mut self.player, chapters);
    }

    /// Replaces the reader's answers. Each is keyed by the id of the chapter that asks the question.
    pub(crate) fn set_answers(&mut self, given: LiteMap<String, Given>) {
        self.player.reader.set_answers(given);
        self.player.cut_at_question();
    }

    /// Rebuilds the displayed state (the `Frame`) of the current step.
    pub(crate) fn show_again(&mut self) {
        self.player.jump(self.player.run.at());
    }

    /// Opens a lesson like [`Action::OpenLesson`]. If the URL fragment holds a position or a changed run, they are applied
    /// too.
    ///
    /// # Errors
    /// If the run cannot be read. The lesson then opens as its author wrote it.
    pub fn open_lesson_at(
        &mut self,
        lesson: Arc<Lesson>,
        fragment: &str,
    ) -> Result<(), Unreadable> {
        self.dispatch(Action::OpenLesson(Arc::clone(&lesson)));
        if let Some((script, arrival)) = read_lesson_link(fragment, lesson.script())? {
            self.load_link(&script, Some(lesson), arrival);
        }
        Ok(())
    }

    /// Shows a draft of a lesson at the given moment. If its script has changed, a job runs it again; see [`Lab::work`].
    pub fn preview(&mut self, lesson: &Arc<Lesson>, moment: &PreviewMoment) {
        let (anchor, player) = (moment.anchor().to_string(), &mut self.player);
        let main = player.run.branches()[0].whole();
        if player.run.branches().len() > 1 || main.source.as_deref() != Some(lesson.script()) {
            self.dispatch(Action::Pause);
            self.player.reader.forget_answers();
            return self.load(
                lesson.script(),
                Some(lesson.clone()),
                Some(LinkDestination::Named(anchor)),
            );
        }
        self.jobs.cancel();
        questions::restart_lesson(player, lesson, &self.library);
        self.dispatch(Action::Go(anchor));
        if let PreviewMoment::Reply(_, answer) = moment {
            self.dispatch(Action::Give(Given::Answer(*answer)));
        }
    }

    /// Opens a block at the moment of [`Self::preview`], once that has no work left.
    pub fn preview_block(&mut self, block: PreviewBlock) {
        match block {
            PreviewBlock::Map if self.map().is_some() => {}
            PreviewBlock::Map if self.experiment().is_some() && !self.is_asking() => {}
            PreviewBlock::Map => self.dispatch(Action::Give(Given::Skipped)),
            PreviewBlock::Task => self.dispatch(Action::FreePlay),
        }
    }

    /// Starts an import of about `total` bytes, and cancels any running one.
    pub fn begin_import(&mut self, total: u64) -> ImportId {
        self.imports.begin(&mut self.player.status, total, None)
    }

    /// Starts importing an archive that [`Lab::download_disks`] produced. Afterwards, the run in `saved` is restored, as with
    /// [`Action::Restore`].
    pub fn begin_return(&mut self, total: u64, saved: String) -> ImportId {
        self.imports
            .begin(&mut self.player.status, total, Some(saved))
    }

    /// Reports a file that is skipped. Returns false if the import has ended.
    pub fn import_left_out(&mut self, id: ImportId, path: &str) -> bool {
        self.upload(id).leave_out(path)
    }

    /// Starts a new file in the import. Returns false if the import has ended.
    pub fn import_file(&mut self, id: ImportId, path: &str, len: u64) -> bool {
        self.upload(id).piece(FileEvent::File { path, len })
    }

    /// Adds bytes to the current file. Returns false if the import has ended.
    pub fn import_bytes(&mut self, id: ImportId, offset: u64, bytes: &[u8]) -> bool {
        self.upload(id).bytes(offset, bytes)
    }

    /// Reports that this many more compressed bytes have been read. Returns false if the import has ended.
    pub fn import_progress(&mut self, id: ImportId, bytes: u64) -> bool {
        self.upload(id).add_progress(bytes)
    }

    /// Adds a piece of a file from an archive that the front end unpacks itself. It does not count as progress; see
    /// [`Lab::import_progress`]. Returns false if the import has ended.
    pub fn import_piece(&mut self, id: ImportId, piece: FileEvent<'_>) -> bool {
        self.upload(id).piece(piece)
    }

    /// Ends the import, because a file cannot be read.
    pub fn import_failed(&mut self, id: ImportId, name: &str, why: Unread) {
        self.upload(id).fail(name, why);
    }

    /// Ends the import, because the archive of that name cannot be read.
    pub fn import_refused(&mut self, id: ImportId, name: &str, why: Text) {
        self.upload(id).refuse_archive(name, why);
    }

    /// Reports that all files have been read. [`Lab::work`] then hashes and recovers the disks.
    pub fn end_import(&mut self, id: ImportId) {
        self.upload(id).end();
    }

    /// Like [`Lab::end_import`], with notes on what the front end did not read. They are shown with the disks, or with the
    /// reason why there are none.
    pub fn end_import_with(&mut self, id: ImportId, notes: Vec<Text>) {
        self.upload(id).end_with(notes);
    }

    fn upload(&mut self, id: ImportId) -> ImportHandle<'_> {
        self.imports.upload(&mut self.player.status, id)
    }

    /// Advances the import by one slice. Returns true while the import, or a job that it has started, has more to do.
    fn work_on_import(&mut self, steps: u64) -> bool {
        match self.imports.advance(&mut self.player.status, steps) {
            Some(Imported::Script(script, images, notes)) => {
                self.with_jobs(|jobs, it| jobs.load(it, &script, images, None, None));
                if !notes.is_empty() {
                    self.jobs
                        .note_after_script(&mut self.player.status, Text::joined(notes, " ", ""));
                }
            }
            Some(Imported::SavedRun(saved)) => self.restore(&saved),
            None => {}
        }
        self.imports.is_judging() || self.jobs.is_busy()
    }

    pub(super) fn restore(&mut self, saved: &str) {
        self.close_run_file();
        let saved = SavedRun::read(saved, &self.library);
        if let Some(saved) = &saved {
            self.consoles = Consoles::restored(&saved.consoles, &mut self.player);
        }
        self.with_jobs(|jobs, context| jobs.restore(context, saved));
    }

    pub(super) fn with_jobs<T>(&mut self, act: impl FnOnce(&mut LabJobs, JobContext) -> T) -> T {
        self.close_run_file();
        let context = JobContext {
            player: &mut self.player,
            library: &self.library,
            imports: &self.imports,
        };
        act(&mut self.jobs, context)
    }

    pub(super) fn load(
        &mut self,
        script: &str,
        lesson: Option<Arc<Lesson>>,
        link: Option<LinkDestination>,
    ) {
        self.with_jobs(|jobs, it| jobs.load(it, script, Images::new(), lesson, link));
    }

    pub(super) fn follow_link(
        &mut self,
        scenario: Option<String>,
        script: &str,
        arrival: LinkDestination,
    ) {
        let lesson = scenario.and_then(|id| self.library.lesson(&id));
        self.load_link(script, lesson, arrival);
    }

    fn load_link(&mut self, script: &str, lesson: Option<Arc<Lesson>>, arrival: LinkDestination) {
        let is_carried = lesson.as_ref().is_none_or(|it| it.script() != script);
        self.load(script, lesson, Some(arrival));
        // The script came from a link and was not written by the reader, so the parser's message alone would not help.
        let error = self
            .player
            .status
            .notice()
            .filter(|it| is_carried && it.kind == NoticeKind::Script);
        if let Some((error, (line, _))) = error.and_then(|it| Some((&it.text, it.place?))) {
            let text = text!(
                "The run in this link cannot be read. Perhaps the link was cut off, so copy it again. Line {line} of its script: {error}",
                "无法读取链接中的运行，链接可能被截断，请重新复制。脚本第 {line} 行：{error}";
                line, error
            );
            self.player.status.say(NoticeKind::Script, text);
        }
    }
}
