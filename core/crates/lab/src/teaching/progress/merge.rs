//! Adds a record that was saved as a file to the one that the browser has.

use zablab_script::scenario::decode_lossy;

use super::{AnswerResult, LastPlace, LessonPart, Progress};

/// Why a file is not added to the record.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProgressFileError {
    TooLarge,
    LaterFormat,
}

impl Progress {
    /// Several times the size of a record in which everything is done.
    pub const FILE_BYTES_MAX: usize = 128 << 10;

    pub fn is_file(start: &[u8]) -> bool {
        Self::has_head(&decode_lossy(start))
    }

    /// # Errors
    /// If it cannot be a record of this or an earlier release.
    pub fn from_file(bytes: &[u8]) -> Result<Self, ProgressFileError> {
        if bytes.len() > Self::FILE_BYTES_MAX {
            return Err(ProgressFileError::TooLarge);
        }
        Self::read(&decode_lossy(bytes)).ok_or(ProgressFileError::LaterFormat)
    }

    /// How many lessons are finished, tasks solved and questions answered.
    pub const fn counts(&self) -> [usize; 3] {
        [self.finished.len(), self.solved.len(), self.answers.len()]
    }

    /// Adds what only `other` has. Where both have an answer, this record's stays the first one.
    pub fn merge(&mut self, other: &Self) {
        // A new field must get a rule here, or a file would lose it.
        let Self {
            place,
            finished,
            solved,
            answers,
            route,
            drilled,
        } = other;
        self.route = self.route.or(*route);
        drilled.iter().for_each(|kind| self.pass_drill(*kind));
        for (own, other) in [(&mut self.finished, finished), (&mut self.solved, solved)] {
            for id in other {
                if !own.contains(id) {
                    own.push(id.clone());
                }
            }
        }
        for answer in answers {
            let mut own = self.answers.iter_mut();
            match own.find(|it| it.lesson == answer.lesson && it.question == answer.question) {
                None => self.answers.push(answer.clone()),
                Some(own)
                    if (own.result, answer.result)
                        == (AnswerResult::Missed, AnswerResult::Reviewed) =>
                {
                    own.result = AnswerResult::Reviewed;
                }
                Some(_) => {}
            }
        }
        if let Some(place) = place.as_ref().filter(|it| self.is_better_place(it)) {
            self.place = Some(place.clone());
        }
    }

    /// Whether going on from `other` skips nothing that the reader has begun here.
    fn is_better_place(&self, other: &LastPlace) -> bool {
        let depth = |place: &LastPlace| match place.part {
            LessonPart::Chapter(number) => (0, number),
            LessonPart::End => (1, 0),
            LessonPart::Task => (2, 0),
        };
        match &self.place {
            None => true,
            Some(own) if own.lesson == other.lesson => depth(other) > depth(own),
            Some(own) => {
                let is_left = self.is_finished(&own.lesson)
                    && (own.part != LessonPart::Task || self.is_solved(&own.lesson));
                is_left && !self.is_finished(&other.lesson)
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const FILE: &str = "zablab-progress 1
place election votes 3
finished leader-dies
solved leader-dies
answer leader-dies power-loss 1 right
answer znodes first 0 reviewed
answer election first - missed
";

    fn merged(own: &str) -> String {
        let mut record = Progress::read(own).expect("it is format 1");
        let file = Progress::from_file(FILE.as_bytes()).expect("it is format 1");
        record.merge(&file);
        let once = record.clone();
        record.merge(&file);
        assert_eq!(record, once, "a second time adds nothing");
        record.to_string()
    }

    #[test]
    fn a_file_adds_to_the_record_and_takes_nothing_from_it() {
        assert_eq!(merged(""), FILE);
        let own = "place watches once 2
finished znodes
finished leader-dies
solved znodes
answer leader-dies power-loss 2 missed
answer znodes first 2 missed
answer election first 1 right
answer watches once 0 right
";
        let expected = own
            .replace("solved znodes", "solved znodes\nsolved leader-dies")
            .replace("first 2 missed", "first 2 reviewed");
        assert_eq!(merged(own), format!("zablab-progress 1\n{expected}"));
    }

    #[test]
    fn a_file_brings_its_drills_and_its_place_on_the_route_if_there_is_none() {
        let read = |text| Progress::read(text).expect("it is format 1");
        let file = read("route restart on\ndrilled sync");
        for (own, both) in [
            ("", "route restart on\ndrilled sync"),
            (
                "route election on\ndrilled sync",
                "route election on\ndrilled sync",
            ),
        ] {
            let mut record = read(own);
            record.merge(&file);
            assert_eq!(record, read(both));
        }
    }

    #[test]
    fn the_place_of_a_file_counts_only_if_it_gives_up_no_begun_lesson() {
        for (own, place) in [
            ("place election first 2", "election votes 3"),
            ("place election late 4", "election late 4"),
            ("place watches once 2", "watches once 2"),
            ("place leader-dies copies 1", "election votes 3"),
            (
                "place znodes last task\nfinished znodes",
                "znodes last task",
            ),
        ] {
            assert!(merged(own).contains(&format!("place {place}\n")), "{own}");
        }
    }

    #[test]
    fn a_file_may_have_been_saved_by_an_editor_but_not_by_a_later_release() {
        let windows = format!("\u{feff}{}", FILE.replace('\n', "\r\n"));
        let utf_16 = Vec::from_iter(windows.encode_utf16().flat_map(u16::to_le_bytes));
        for bytes in [windows.as_bytes(), &utf_16] {
            assert!(Progress::is_file(bytes));
            let read = Progress::from_file(bytes).map(|it| it.to_string());
            assert_eq!(read.as_deref(), Ok(FILE));
        }
        assert_eq!(
            Progress::from_file("\u{feff}zablab-progress 2\n".as_bytes()),
            Err(ProgressFileError::LaterFormat)
        );
        assert_eq!(
            Progress::from_file(FILE.repeat(1_000).as_bytes()),
            Err(ProgressFileError::TooLarge)
        );
    }
}
