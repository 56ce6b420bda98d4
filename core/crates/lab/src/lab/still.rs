//! Takes a lab from a chapter to that chapter's still picture, for an article and its live stage.

use std::sync::Arc;

use zablab_store::base::Text;
use zablab_view::figure::FigureMoment;

use super::Lab;
use super::figure::present;
use super::handout::{Handout, HandoutChapter};
use crate::content::lesson::article_text::PictureSetting;
use crate::content::lesson::{Lesson, LessonProblem, named_topic};
use crate::playing::controls::{self, moves};
use crate::playing::staging::Staging;
use crate::playing::still::{Candidates, Still};

/// The still picture of a chapter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChapterStill {
    pub kind: Still,
    /// Whether the setting `picture` has chosen it.
    pub is_authored: bool,
    pub moment: FigureMoment,
}

impl Lab {
    /// Goes to the present chapter's still picture. Between chapters, it does nothing.
    pub fn show_still(&mut self) -> Option<ChapterStill> {
        let (player, lesson) = (&self.player, self.lesson()?);
        let (staging, beat) = (player.staging()?, player.place().chapters_reached().pop()?);
        let beats = &player.run.branch().whole().timeline.recording().beats;
        let previous = beats.iter().take_while(|it| it.name != beat.name).last();
        let since = previous.unwrap_or(beat).at_step;
        let question = player.reader.questions().find(|it| it.at == beat.name);
        let candidates = Candidates {
            chapter: lesson.chapters.get(&beat.name)?,
            question: question.map(|it| &it.stem),
            moves: &staging.moves_after(since),
            topics: &staging.topics_after(since),
            end: &present(self),
        };
        let setting = lesson.article_text().picture_of(&beat.name);
        let authored = setting.and_then(|it| candidates.named(&it.words));
        let kind = authored.unwrap_or_else(|| candidates.best());
        match kind {
            Still::LastMove => {}
            Still::AtRest => self.player.set_resting(true),
            Still::Earlier(nth) => {
                let at = staging.told_after(since).nth(nth)?;
                moves::begin_move(&mut self.player, at, false, None);
                moves::hold(&mut self.player);
                controls::settle(&mut self.player);
            }
        }
        Some(ChapterStill {
            kind,
            is_authored: authored.is_some(),
            moment: present(self),
        })
    }

    /// Whether the stage shows only the state after its move, to which the move's caption does
    /// not belong.
    pub fn is_at_rest(&self) -> bool {
        self.player.staging().is_some_and(Staging::is_resting)
    }
}

impl Handout {
    /// A warning for each `picture` or `bytes` that has no effect, or the wrong one. Only playing
    /// the lesson shows that.
    pub fn picture_problems(lesson: &Lesson) -> Vec<LessonProblem> {
        let text = lesson.article_text();
        let played = text
            .pictures
            .first()
            .or(text.bytes.first())
            .and_then(|_| Self::of_lesson(&Arc::new(lesson.clone()), None));
        let chapters = played.map(|it| it.chapters).unwrap_or_default();
        let problems = chapters.iter().filter_map(|chapter| {
            let setting = text.picture_of(&chapter.id)?;
            let what = match &chapter.still {
                Some(still) if still.is_authored => return None,
                _ if chapter.question.is_some() => text!(
                    "A question's picture shows the moment that it asks about. Write “end” or “last”.",
                    "问题旁的图只能是提问的那一刻。请写 end 或 last。"
                ),
                _ => no_move(&setting.words, chapter),
            };
            Some(LessonProblem { in_translation: false, line: setting.line, is_error: false, what })
        });
        let bytes = text
            .bytes
            .iter()
            .filter_map(|it| bytes_problem(it, &chapters));
        problems.chain(bytes).collect()
    }
}

fn bytes_problem(setting: &PictureSetting, all: &[HandoutChapter]) -> Option<LessonProblem> {
    let at = all.iter().position(|it| it.id == setting.chapter)?;
    let shot = |it: &HandoutChapter| it.still.as_ref().map(|it| Arc::clone(&it.moment.shot));
    // Chapters with no step between them are one moment of the run, which has one picture.
    let first = all[..=at].iter().rposition(|it| !it.moves.is_empty());
    let later = all[at + 1..].iter().take_while(|it| it.moves.is_empty());
    let mut same_moment = all[first.unwrap_or(0)..=at].iter().chain(later);
    let what = if !shot(&all[at])?.has_record_bytes() {
        text!(
            "No bytes are drawn. Beside “bytes”, name a record as in S1/e1·3. It must be in that \
             server's log.",
            "没有画出字节。请在 bytes 旁按 S1/e1·3 的格式写出一条记录；它必须在该服务器的日志中。"
        )
    } else if same_moment.any(|it| it.shown != all[at].shown) {
        text!(
            "The chapter before or after this one pauses at the same moment, so both show these bytes. Begin the later one with “run 1s”.",
            "相邻的一章停在同一时刻，所以两章都会显示这些字节。请在靠后的一章开头加上 run 1s。"
        )
    } else {
        return None;
    };
    Some(LessonProblem {
        in_translation: false,
        line: setting.line,
        is_error: false,
        what,
    })
}

fn no_move(words: &str, chapter: &HandoutChapter) -> Text {
    let mut what = text!(
        "No step of this chapter fits “{words}”. Write “end”, “last”, or a step's topic or words.",
        "这一章没有哪一步符合“{words}”。请写 end、last，或照抄某一步的主题或几个字。";
        words
    );
    for (FigureMoment { line, .. }, topic) in chapter.moves.iter().zip(&chapter.topics).take(30) {
        let topic = named_topic::spelled(topic).map_or_else(String::new, |it| format!(" [{it}]"));
        what = Text::new(
            format!("{}{topic} “{}”", what.en, line.en),
            format!("{}{topic}“{}”", what.zh, line.zh),
        );
    }
    what
}
