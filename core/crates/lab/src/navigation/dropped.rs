//! Decides what dropped or picked files are, and what becomes of them on each screen.
//!
//! ```text
//!   files ──► DropKind::of ──► DropKind::on(screen) ──► Taker, or a DropRefusal that is shown
//! ```

use zablab_script::live::is_run_file;

use crate::Lab;
use crate::content::lesson::is_markdown;
use crate::teaching::progress::Progress;

/// What the page has seen of one file.
#[derive(Clone, Debug)]
pub struct DroppedFile {
    pub path: String,
    /// The first bytes. They may be missing in a drop of many files.
    pub start: Vec<u8>,
    pub format: FileFormat,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FileFormat {
    Image,
    Archive,
    /// An archive by its first bytes only. Beside a lesson, that is probably a book or a slide
    /// deck.
    RenamedArchive,
    /// A hand-in, or a zip of them.
    HandIns,
    Other,
}

/// What all files of a drop are together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DropKind {
    HandIns,
    /// A lesson or a unit.
    Lesson,
    RunFile,
    Script,
    Progress,
    Disks,
    Unknown,
    Empty,
}

/// Where files arrive, as far as that matters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DropScreen {
    /// Every screen that is not named below, such as a lesson, the list, a lecture or a map.
    Page,
    /// The button that opens a lesson's file.
    LessonButton,
    Editor,
    Homework,
    /// The table of hand-ins, and the button that opens it.
    Grading,
    /// A frame whose host chooses what it shows.
    Embedded,
}

/// The part of the page that takes the files.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Taker {
    Grading,
    Editor,
    Lesson,
    RunFile,
    Script,
    Progress,
    Disks,
}

/// Why no part of the page takes the files.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DropRefusal {
    Unknown,
    Empty,
    Embedded,
    /// A run would take the place of a draft that the browser may not have stored.
    InEditor,
    /// The full view would give the homework's answers away.
    InHomework,
}

impl DropKind {
    pub fn of(files: &[DroppedFile]) -> Self {
        let is_of_server = |file: &DroppedFile| match file.format {
            FileFormat::Image => false,
            FileFormat::Archive => true,
            _ => !is_markdown(&file.path) && Lab::wants_file(&file.path),
        };
        let has = |format| files.iter().any(|file| file.format == format);
        match files {
            [] => Self::Empty,
            // A run file in a folder of lessons or disks is not what the reader means.
            [file] if is_run_file(&file.start) => Self::RunFile,
            _ if files.iter().all(|file| Progress::is_file(&file.start)) => Self::Progress,
            _ if has(FileFormat::HandIns) => Self::HandIns,
            [file] if file.path.ends_with(".zab") => Self::Script,
            // Beside a server's files, Markdown is probably a note.
            _ if files.iter().any(is_of_server) => Self::Disks,
            _ if files.iter().any(|file| is_markdown(&file.path)) => Self::Lesson,
            _ if has(FileFormat::RenamedArchive) => Self::Disks,
            _ => Self::Unknown,
        }
    }

    /// # Errors
    /// If the screen has no use for such files.
    pub const fn on(self, screen: DropScreen) -> Result<Taker, DropRefusal> {
        use DropScreen::{Editor, Embedded, Grading, Homework, LessonButton};
        match (self, screen) {
            (_, Embedded) => Err(DropRefusal::Embedded),
            (Self::Empty, _) => Err(DropRefusal::Empty),
            // Whatever a student has sent gets a row.
            (Self::HandIns, _) | (_, Grading) => Ok(Taker::Grading),
            (Self::Progress, _) => Ok(Taker::Progress),
            // The editor also takes images, and a lesson's file may have any name.
            (Self::Lesson | Self::Unknown, Editor) => Ok(Taker::Editor),
            (Self::Lesson, _) | (Self::Unknown | Self::Disks, LessonButton) => Ok(Taker::Lesson),
            (Self::Unknown, _) => Err(DropRefusal::Unknown),
            (Self::RunFile | Self::Script | Self::Disks, Editor) => Err(DropRefusal::InEditor),
            (Self::Script | Self::Disks, Homework) => Err(DropRefusal::InHomework),
            (Self::RunFile, _) => Ok(Taker::RunFile),
            (Self::Script, _) => Ok(Taker::Script),
            (Self::Disks, _) => Ok(Taker::Disks),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::FileFormat::{Archive, HandIns, Image, Other, RenamedArchive};
    use super::*;

    const RUN: &str = "zablab live 1\n";
    const RECORD: &str = "zablab-progress 1\nfinished election\n";

    #[test]
    fn the_files_of_a_drop_decide_its_kind_together() {
        let lesson = ("week/7.md", "# Week 7", Other);
        let log = ("s1/version-2/log.1", "ZKLG", Other);
        let (run, record) = (("a.txt", RUN, Other), ("log.txt", RECORD, Other));
        let renamed = ("slides.key", "PK", RenamedArchive);
        for (files, kind) in [
            (&[][..], DropKind::Empty),
            (&[lesson], DropKind::Lesson),
            (&[lesson, ("snapshot.png", "", Image)], DropKind::Lesson),
            (&[lesson, ("log.md", "", Other)], DropKind::Lesson),
            (&[lesson, run, renamed], DropKind::Lesson),
            (&[lesson, ("progress.txt", RECORD, Other)], DropKind::Lesson),
            (&[lesson, ("li.txt", "", HandIns)], DropKind::HandIns),
            (&[("moodle.zip", "PK", HandIns), log], DropKind::HandIns),
            (&[run], DropKind::RunFile),
            (&[("a.zab", RUN, Other)], DropKind::RunFile),
            (&[("a.zab", "zablab 1", Other)], DropKind::Script),
            (&[record], DropKind::Progress),
            (&[record, record], DropKind::Progress),
            (&[log], DropKind::Disks),
            (&[log, lesson, run], DropKind::Disks),
            (&[log, ("a.zab", "zablab 1", Other)], DropKind::Disks),
            (&[("zk.tar.gz", "", Archive), lesson], DropKind::Disks),
            (&[renamed], DropKind::Disks),
            (&[("snapshot.png", "", Image)], DropKind::Unknown),
            (&[("notes.txt", "", Other)], DropKind::Unknown),
        ] {
            let seen = files.iter().map(|&(path, start, format)| DroppedFile {
                path: path.to_owned(),
                start: start.into(),
                format,
            });
            assert_eq!(DropKind::of(&Vec::from_iter(seen)), kind, "{files:?}");
        }
    }

    #[test]
    fn each_kind_of_file_is_taken_or_refused_on_each_screen() {
        use DropKind::{Disks, Empty, HandIns, Lesson, Progress, RunFile, Script, Unknown};
        use DropScreen::{Editor, Embedded, Grading, Homework, LessonButton, Page};
        let expected = "
                      Page      LessonButton  Editor     Homework     Grading  Embedded
            HandIns   Grading   Grading       Grading    Grading      Grading  !Embedded
            Lesson    Lesson    Lesson        Editor     Lesson       Grading  !Embedded
            RunFile   RunFile   RunFile       !InEditor  RunFile      Grading  !Embedded
            Script    Script    Script        !InEditor  !InHomework  Grading  !Embedded
            Progress  Progress  Progress      Progress   Progress     Grading  !Embedded
            Disks     Disks     Lesson        !InEditor  !InHomework  Grading  !Embedded
            Unknown   !Unknown  Lesson        Editor     !Unknown     Grading  !Embedded
            Empty     !Empty    !Empty        !Empty     !Empty       !Empty   !Embedded";
        let screens = [Page, LessonButton, Editor, Homework, Grading, Embedded];
        let mut table = screens.map(|screen| format!("{screen:?}")).to_vec();
        for kind in [
            HandIns, Lesson, RunFile, Script, Progress, Disks, Unknown, Empty,
        ] {
            table.push(format!("{kind:?}"));
            table.extend(screens.map(|screen| match kind.on(screen) {
                Ok(taker) => format!("{taker:?}"),
                Err(refusal) => format!("!{refusal:?}"),
            }));
        }
        assert_eq!(table, Vec::from_iter(expected.split_whitespace()));
    }
}
