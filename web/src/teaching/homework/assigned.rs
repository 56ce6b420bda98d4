//! The state of a homework assignment opened from a link: which student is working on it, and where the work is stored.
//!
//! The work is stored in the format of a hand-in (the file that a student submits), either in the browser under the
//! student's name or by the learning platform that embeds the page. The browser tab also remembers the student's name and
//! current position, so that they survive a reload.

use std::rc::Rc;

use zablab_lab::Lab;
use zablab_lab::answers::{HomeworkAnswers, ReaderEvent};
use zablab_lab::homework::{Assignment, GradeRow, Gradebook, Homework, Student};
use zablab_view::{Lang, Text};

use super::Word;
use crate::browser::download::{self, file_name};
use crate::browser::host::HomeworkStatus;
use crate::browser::progress;

const PLACE_HEAD: &str = "zablab-homework";
/// A file's name has at most 255 bytes, and a browser may add a number to it.
const STEM_BYTES_MAX: usize = 240;

pub(crate) struct Assigned {
    homework: Rc<Homework>,
    fragment: String,
    answers: Option<HomeworkAnswers>,
    /// The content of the name field and, if that name was rejected, the reason.
    typed: (String, Option<Text>),
    /// Set if the host page stores the work. The work is then kept out of local storage, because several students may share
    /// one browser.
    hosted: Option<Hosted>,
    /// How many times the student has handed the work in.
    hand_ins: u32,
    receipt: Receipt,
}

struct Hosted {
    book: Gradebook,
    grade: GradeRow,
    storage: HostStorage,
}

/// Whether the host page has stored the work.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum HostStorage {
    /// The host has never said so. It need not, so the work counts as stored.
    Assumed,
    /// The host has not answered the hand-in yet.
    Pending,
    Confirmed,
    Failed,
}

/// The state of the dialog that "Hand in" opens.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct Receipt {
    /// The dialog opens whenever this changes to a non-zero value.
    pub(super) calls: u32,
    /// Whether the student must still confirm that unfinished work is to be handed in.
    pub(super) asks: bool,
}

impl Assigned {
    pub(crate) fn new(homework: Rc<Homework>) -> Self {
        Self {
            fragment: homework.fragment(),
            homework,
            answers: None,
            typed: Default::default(),
            hosted: None,
            hand_ins: 0,
            receipt: Receipt::default(),
        }
    }

    pub(crate) const fn homework(&self) -> &Rc<Homework> {
        &self.homework
    }

    pub(crate) fn fragment(&self) -> &str {
        &self.fragment
    }

    /// The student's work, or `None` while the page still asks for the student's name.
    pub(crate) fn work(&self) -> Option<&Rc<Assignment>> {
        self.answers.as_ref().map(HomeworkAnswers::work)
    }

    pub(crate) const fn typed(&self) -> &(String, Option<Text>) {
        &self.typed
    }

    const fn is_hosted(&self) -> bool {
        self.hosted.is_some()
    }

    pub(crate) const fn receipt(&self) -> Receipt {
        self.receipt
    }

    pub(crate) fn storage(&self) -> Option<HostStorage> {
        self.hosted.as_ref().map(|it| it.storage)
    }

    pub(crate) const fn note_stored(&mut self, is_stored: bool) {
        if let Some(hosted) = &mut self.hosted {
            hosted.storage = match is_stored {
                true => HostStorage::Confirmed,
                false => HostStorage::Failed,
            };
        }
    }

    /// Begins or resumes a student's work. `record` is the work that the host page has stored, if there is a host.
    pub(crate) fn begin(&mut self, name: &str, record: Option<&str>) {
        let answers = Student::named(name).and_then(|student| {
            HomeworkAnswers::open(progress::storage(), &self.homework, student, record)
        });
        self.typed = (name.to_owned(), answers.as_ref().err().cloned());
        self.answers = answers.ok();
        (self.hand_ins, self.receipt) = (0, Receipt::default());
        self.hosted = record.filter(|_| self.answers.is_some()).map(|_| Hosted {
            book: Gradebook::new((*self.homework).clone()),
            grade: GradeRow::default(),
            storage: HostStorage::Assumed,
        });
        self.score();
    }

    pub(crate) fn ask_for_name(&mut self) {
        self.answers = None;
    }

    /// Resumes from the state that [`Self::place`] wrote. Returns the part (0 for the lesson, otherwise a practice
    /// question) and the id of the chapter.
    pub(crate) fn resume(&mut self, place: &str) -> Option<(usize, Option<String>)> {
        let mut lines = place.strip_prefix(&self.place_head())?.lines();
        let (part, chapter) = lines.next()?.split_once(' ')?;
        let name = lines.next()?;
        // Up to release 0.6.0 the place had no title.
        if lines.next().is_some_and(|title| title != self.title_line()) {
            return None;
        }
        self.begin(name, None);
        Some((
            part.parse().ok()?,
            Some(chapter.to_owned()).filter(|it| !it.is_empty()),
        ))
    }

    /// Serializes the current part and chapter and the student's name, so that the browser tab can resume after a reload.
    /// Returns `None` before the name is entered, if the host page stores the work, or if no part of the homework is open.
    pub(crate) fn place(&self, lab: &Lab) -> Option<String> {
        let work = self.work().filter(|_| !self.is_hosted())?;
        let (part, story) = (work.part_in(lab)?, lab.story_view());
        let chapter = story.chapters.get(story.number.wrapping_sub(1));
        let chapter = chapter.filter(|_| !story.own).map_or("", |it| &it.id);
        let (name, title) = (work.student().name(), self.title_line());
        Some(format!(
            "{}{part} {chapter}\n{name}\n{title}",
            self.place_head()
        ))
    }

    pub(crate) fn note(&mut self, lab: &Lab, event: ReaderEvent) {
        if let Some(answers) = &mut self.answers {
            let before = Rc::clone(answers.work());
            answers.note(lab, event);
            if before.hand_in() != answers.work().hand_in() {
                self.score();
            }
        }
    }

    pub(crate) fn ask_open_questions(&self, lab: &mut Lab) -> bool {
        (self.answers.as_ref()).is_some_and(|it| it.ask_open_questions(lab))
    }

    pub(crate) fn refresh(&mut self) {
        self.answers.iter_mut().for_each(HomeworkAnswers::refresh);
    }

    /// The name and the text of the hand-in, if the browser has not stored the work.
    pub(crate) fn unsaved_file(&self, lang: Lang) -> Option<(String, String)> {
        let work = self.answers.as_ref().filter(|it| it.is_unsaved())?.work();
        Some((name_of_file(work, lang), work.hand_in().to_string()))
    }

    /// Hands the work in, but asks first if it is unfinished and goes to a platform, which may then close the attempt.
    pub(crate) fn ask_to_hand_in(&mut self, lang: Lang) {
        let is_unfinished = self.work().is_some_and(|it| !it.progress().is_complete());
        self.receipt.calls += 1;
        match self.is_hosted() && is_unfinished {
            true => self.receipt.asks = true,
            false => self.hand_in(lang),
        }
    }

    pub(crate) fn hand_in(&mut self, lang: Lang) {
        match self.hosted.as_mut().map(|it| &mut it.storage) {
            None => self.save_file(lang),
            Some(HostStorage::Assumed) => {}
            Some(storage) => *storage = HostStorage::Pending,
        }
        self.receipt.asks = false;
        self.hand_ins += 1;
    }

    pub(crate) fn save_file(&self, lang: Lang) {
        if let Some(work) = self.work() {
            download::offer_text(&name_of_file(work, lang), &work.hand_in().to_string(), lang);
        }
    }

    /// The label of the button that leads on from the current part (the lesson or a practice question). It is `None` if no
    /// part of the homework is open, and in a lesson whose hands-on task is still unsolved, because that task has its own
    /// button.
    pub(crate) fn onward(&self, lab: &Lab) -> Option<Word> {
        let work = self.work()?;
        let is_in_lesson = work.part_in(lab)? == 0;
        Some(match work.next_part(lab) {
            _ if is_in_lesson && work.progress().is_solved == Some(false) => return None,
            Some(0) => Word::ToLesson,
            Some(_) if is_in_lesson => Word::ToPractice,
            Some(_) => Word::NextQuestion,
            None => Word::HandIn,
        })
    }

    pub(crate) fn for_host(&self) -> HomeworkStatus {
        HomeworkStatus {
            hosted: self
                .hosted
                .as_ref()
                .zip(self.work())
                .map(|(hosted, work)| (hosted.grade.clone(), work.hand_in().to_string())),
            points_max: self.homework.points_max(),
            hand_ins: self.hand_ins,
        }
    }

    /// Grades the work for a learning platform, with the same points that the teacher's table would show.
    fn score(&mut self) {
        if let Some((hosted, answers)) = self.hosted.as_mut().zip(self.answers.as_ref()) {
            hosted.grade = hosted.book.grade(answers.work().hand_in());
        }
    }

    fn title_line(&self) -> String {
        self.homework.lesson().title().en.replace('\n', " ")
    }

    fn place_head(&self) -> String {
        format!("{PLACE_HEAD} {:08x}\n", self.homework.version())
    }
}

/// The name of the file that a student submits. It is a `.txt`, because mail programs and learning platforms accept those
/// and anybody can open them.
pub(super) fn name_of_file(work: &Assignment, lang: Lang) -> String {
    let title = work.parts()[0].title().get(lang);
    let [student, lesson] = [work.student().name(), title].map(file_name);
    let stem = format!("hand-in-{student}-{lesson}");
    format!("{}.txt", &stem[..stem.floor_char_boundary(STEM_BYTES_MAX)])
}
