//! Encodes the files of a teacher's lesson in a URL fragment, and decodes them.
//!
//! ```text
//!   #at=beat:two-disks&lesson=eNpLzs8r…&translation=eNrLSM3J…
//! ```
//! A file is UTF-8, compressed as zlib or raw deflate, and written in base64url with or without padding. The files come
//! last, so a link that is cut off is always noticed. The keys before them are those of [`super::share_link`].

use std::io::Write;

use data_encoding::BASE64URL_NOPAD;
use flate2::Compression;
use flate2::write::ZlibEncoder;
use flate2::{Decompress, FlushDecompress, Status};
use zablab_script::scenario::decode;
use zablab_store::base::Text;

use super::share_link::value;
use crate::content::lesson::{
    FILE_BYTES_MAX, FileImages, LESSON_BYTES_MAX, LessonFiles, too_large,
};

/// The maximum number of characters in a link that carries a lesson. Every current browser opens a URL of this length.
pub const LESSON_LINK_MAX: usize = 60_000;

impl LessonFiles {
    /// Encodes the files as the last parameters of a URL fragment.
    pub fn fragment(&self) -> String {
        let mut fragment = format!("lesson={}", packed(&self.lesson));
        if let Some(translation) = &self.translation {
            fragment += &format!("&translation={}", packed(translation));
        }
        fragment
    }

    /// The files that a fragment carries, or why they cannot be read; `None` if it carries no lesson.
    pub fn from_fragment(fragment: &str) -> Option<Result<Self, Text>> {
        let lesson = value(fragment, "lesson")?;
        let translation = value(fragment, "translation");
        let unpacked = |letters| {
            let file = unpacked(letters, FILE_BYTES_MAX, too_large)?;
            let fits = FileImages::split(&file).0.len() <= LESSON_BYTES_MAX;
            fits.then_some(file).ok_or_else(too_large)
        };
        Some(unpacked(lesson).and_then(|lesson| {
            Ok(Self {
                lesson,
                translation: translation.map(unpacked).transpose()?,
            })
        }))
    }
}

pub(crate) fn packed(text: &str) -> String {
    // Only images make a file longer than this. They have no repeats to search for, and they fit into no link anyway.
    let level = match text.len() > 4 * LESSON_BYTES_MAX {
        true => Compression::new(2),
        false => Compression::best(),
    };
    let mut encoder = ZlibEncoder::new(Vec::new(), level);
    let written = encoder.write_all(text.as_bytes());
    let bytes = written.and_then(|()| encoder.finish());
    BASE64URL_NOPAD.encode(&bytes.expect("writing to memory does not fail"))
}

/// Decompresses a text of at most `bytes_max` bytes. `too_large` is the error for a longer one.
pub(crate) fn unpacked(
    letters: &str,
    bytes_max: usize,
    too_large: fn() -> Text,
) -> Result<String, Text> {
    let damaged = || {
        text!(
            "The lesson in this link is cut off or damaged. Copy the whole link again, or ask for the lesson as a file.",
            "链接里的课程不完整或已损坏。请重新复制完整的链接，或者向作者要课程文件。"
        )
    };
    let letters = letters.trim_end_matches("%3D").trim_end_matches('=');
    let bytes = BASE64URL_NOPAD.decode(letters.as_bytes());
    let bytes = bytes.map_err(|_| damaged())?;
    let (mut out, mut decoder) = (Vec::new(), Decompress::new(has_zlib_header(&bytes)));
    // The buffer grows only up to the limit, so a short link cannot expand to fill the memory.
    let is_whole = loop {
        if out.len() == out.capacity() {
            let more = out.len().max(4 * bytes.len());
            out.reserve_exact(more.clamp(1, bytes_max + 1 - out.len()));
        }
        let (rest, before) = (&bytes[decoder.total_in() as usize..], out.len());
        match decoder.decompress_vec(rest, &mut out, FlushDecompress::None) {
            _ if out.len() > bytes_max => return Err(too_large()),
            Ok(Status::StreamEnd) => break true,
            Ok(_) if out.len() > before => {}
            _ => break false,
        }
    };
    let text = decode(&out).ok().filter(|_| is_whole);
    text.map(String::from).ok_or_else(damaged)
}

/// Whether the bytes start with a zlib header, as defined in RFC 1950, section 2.2.
fn has_zlib_header(bytes: &[u8]) -> bool {
    matches!(*bytes, [method, flags, ..] if method & 0x0f == 8 && u16::from_be_bytes([method, flags]).is_multiple_of(31))
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use crate::content::lesson::Lesson;
    use crate::{Action, Lab};

    const TWO_DISKS: &str = include_str!("../../../../../static/examples/two-disks.md");

    fn opened(lesson: &str, fragment: &str) -> Lab {
        let lesson = Lesson::read(files(lesson, None)).expect("it is a lesson");
        let mut lab = Lab::open_story(None);
        let read = lab.open_lesson_at(Arc::new(lesson), fragment);
        assert_eq!(read, Ok(()));
        while lab.work(u64::MAX) {}
        lab
    }

    fn files(lesson: &str, translation: Option<&str>) -> LessonFiles {
        LessonFiles {
            lesson: lesson.to_owned(),
            translation: translation.map(str::to_owned),
        }
    }

    #[test]
    fn both_files_come_back_from_a_link() {
        for translation in [None, Some("# 两块磁盘\r\n")] {
            let files = files("# Two disks & more\n", translation);
            let fragment = format!("#at=3&{}", files.fragment());
            assert_eq!(LessonFiles::from_fragment(&fragment), Some(Ok(files)));
        }
        assert_eq!(LessonFiles::from_fragment("#at=3&run=lesson=1"), None);
    }

    #[test]
    fn what_python_writes_is_read_as_zlib_or_raw_deflate_with_or_without_padding() {
        for letters in [
            "eJxTVggpz1dIySzOLuYCABdBA8Y=",
            "U1YIKc9XSMkszi7mAgA=",
            "eJxTVggpz1dIySzOLuYCABdBA8Y",
        ] {
            let read = LessonFiles::from_fragment(&format!("lesson={letters}"));
            assert_eq!(read, Some(Ok(files("# Two disks\n", None))), "{letters}");
        }
    }

    #[test]
    fn a_link_that_is_cut_anywhere_says_so() {
        let fragment = files("# Two disks of five: does the write survive?\n", None).fragment();
        for cut in "lesson=".len()..fragment.len() {
            let read = LessonFiles::from_fragment(&fragment[..cut]);
            std::assert_matches!(read, Some(Err(why)) if why.en.contains("cut off"));
        }
    }

    #[test]
    fn a_link_leads_to_a_moment_behind_a_question_with_or_without_a_digest() {
        assert_eq!(opened(TWO_DISKS, "").story_view().number, 1);
        let named = opened(TWO_DISKS, "#at=beat:healed");
        assert!(named.story_view().is_end);
        let shared = named.shared();
        let exact = format!("at={}&digest={:08x}", shared.at, shared.digest);
        for fragment in [&exact, &shared.fragment()] {
            let lab = opened(TWO_DISKS, fragment);
            assert_eq!((lab.frame().step, lab.notice()), (shared.at, None));
        }
        let other = opened(TWO_DISKS, &format!("at={}&digest=0", shared.at));
        assert!(other.notice().is_some());
    }

    #[test]
    fn a_chapter_that_shares_its_step_with_another_has_a_link_of_its_own() {
        let lesson = format!("{TWO_DISKS}\n## More {{#more}}\n\nOnly words.\n");
        let lab = opened(&lesson, "at=beat:more");
        assert_eq!(lab.anchor().to_string(), "beat:more");
        assert_eq!(lab.moments_from(false), ["beat:more"]);
        let first = ["beat:start", "beat:two-disks", "beat:new-leader"];
        assert_eq!(opened(&lesson, "").moments_from(true)[..3], first);
    }

    #[test]
    fn a_run_in_a_lesson_is_kept_with_the_lesson_and_is_not_its_beginning() {
        let mut lab = opened(&TWO_DISKS.replace('\n', "\r\n"), "at=beat:healed");
        assert_eq!(lab.saved(), None);
        lab.dispatch(Action::FreePlay);
        assert_eq!(lab.fragment_from_beginning(), "");
        let mut again = Lab::open_story(None);
        again.dispatch(Action::Restore(lab.saved().expect("it was changed")));
        while again.work(u64::MAX) {}
        assert!(again.lesson_files().is_some() && again.story_view().own);
        assert_eq!(again.lesson_files(), lab.lesson_files());
        assert_eq!(again.saved(), lab.saved());
    }

    #[test]
    fn answers_and_the_chapter_come_back_with_a_lesson_that_was_not_changed() {
        let lesson = format!("{TWO_DISKS}\n## More {{#more}}\n\nOnly words.\n");
        let mut lab = opened(&lesson, "at=beat:two-disks");
        lab.dispatch(Action::Give(crate::Given::Answer(0)));
        for (anchor, results) in [("beat:two-disks", 1), ("beat:more", 2)] {
            lab.dispatch(Action::Go(anchor.to_owned()));
            let mut again = Lab::open_story(None);
            again.dispatch(Action::Restore(lab.saved_in_any_case()));
            while again.work(u64::MAX) {}
            assert_eq!(
                (again.results(), again.results().len()),
                (lab.results(), results)
            );
            assert_eq!(
                (again.story_view(), again.saved()),
                (lab.story_view(), None)
            );
        }
    }

    #[test]
    fn free_play_stays_the_readers_own_in_a_built_in_lesson_and_in_a_sandbox() {
        for (id, action) in [
            ("leader-dies", Action::FreePlay),
            ("sandbox-3", Action::SendWrite { watch: false }),
        ] {
            let mut lab = Lab::open_story(Some(id));
            lab.dispatch(action);
            let mut again = Lab::open_story(None);
            again.dispatch(Action::Restore(lab.saved().expect("it was changed")));
            while again.work(u64::MAX) {}
            assert!(lab.story_view().own && again.story_view().own, "{id}");
            assert_eq!(again.frame().digest, lab.frame().digest, "{id}");
        }
    }

    #[test]
    fn no_more_than_the_limit_is_unpacked() {
        let read = |len| LessonFiles::from_fragment(&files(&"a".repeat(len), None).fragment());
        std::assert_matches!(read(LESSON_BYTES_MAX), Some(Ok(_)));
        for len in [
            LESSON_BYTES_MAX + 1,
            8 * LESSON_BYTES_MAX,
            2 * FILE_BYTES_MAX,
        ] {
            std::assert_matches!(read(len), Some(Err(why)) if why.en.contains("256 KiB"));
        }
    }
}
