//! The text of the story view at the current step: its chapters, one paragraph or question, and what can be done next.
//!
//! The story view works for any run. At a chapter it shows the author's text, between two chapters the caption of the current
//! animation, and otherwise a generated description of the current step.

mod backup_outcome;
mod buttons;
mod corrections_note;
mod request_outcome;
mod result;
mod summary;
pub(crate) mod variation;
pub(crate) mod why;

use zablab_sim::history::Beat;
use zablab_sim::world::Command;
use zablab_store::base::Text;
use zablab_view::Target;
use zablab_view::frame::Phase;

use self::buttons::tool_buttons;
use self::corrections_note::corrections_note;
use crate::base::commands::dry_run;
use crate::content::gallery::{Card, Library, lesson_after};
use crate::content::group::Group;
use crate::content::lesson::Prose;
use crate::content::lesson::guide::{Choice, Question};
use crate::content::tools::ToolButton;
use crate::playing::consequence::{Consequence, OwnRun};
use crate::playing::player::{Pace, Player};
use crate::playing::reader::Given;
use crate::playing::staging::MoveProgress;

pub(crate) use self::result::consequence;
#[cfg(test)]
pub(crate) use self::result::consequence_since;

/// A chapter: a named moment of the script.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Chapter {
    /// The chapter's name in the script. It is empty until the reader has answered or skipped all earlier questions.
    /// A chapter that follows from a plain script's episodes has none.
    pub id: String,
    /// The chapter's title. It is empty until the reader has answered or skipped all earlier questions.
    pub name: Text,
    /// The chapter's step. It is `None` until the reader has answered or skipped all earlier questions.
    pub step: Option<u64>,
}

/// Everything that the story view shows as text.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StoryView {
    /// The title of the lesson, which is often the question that it answers.
    pub title: Text,
    /// All chapters, hidden ones included.
    pub chapters: Vec<Chapter>,
    /// The number of the chapter that is shown or was passed last, counted from 1. It is 0 before the first chapter.
    pub number: usize,
    /// Whether the run is exactly at the chapter `number`, and not between two chapters.
    pub here: bool,
    /// How far the reader is through the animations that lead to the next chapter.
    pub moves: MoveProgress,
    /// Whether the shown history of the run was made by the reader's own commands, as opposed to being loaded from a script.
    pub own: bool,
    /// The text to show: the chapter's text, or else a generated description of the current animation or step.
    pub text: Text,
    /// At a chapter of a lesson, the author's text with its formatting.
    pub prose: Prose,
    /// Whether the reader has finished the lesson: this is its last chapter and no question is open. It is set only for a lesson
    /// that follows a write, has an exercise, belongs to a course, or comes from a teacher's file.
    pub is_end: bool,
    /// What the main button says; empty for "Continue".
    pub next: Text,
    /// What the lesson's tools, such as "Cut power", do to each server while the reader is free to experiment.
    pub tool_buttons: Vec<ToolButton>,
    /// Whether the main button sends a write. It does so in a sandbox while a server is serving.
    pub writes: bool,
    /// Whether the lesson tracks a particular write. The client of that write is shown as "you".
    pub lesson: bool,
    /// Whether the reader is free to experiment, which is true in two cases:
    /// - They have changed the run with a command or a fork of their own.
    /// - They have reached the last chapter, and no `Guide` (a lesson's questions and tracked writes) is in use in the
    ///   current view.
    pub plays: bool,
    /// A suggestion of what to try, shown when the reader becomes free to experiment.
    pub turn: Option<Text>,
    /// Hints for the lesson's task, shown on request.
    pub hints: Vec<Text>,
    /// Whether the reader can send the client write that the lesson tracks: they are free to experiment and have not sent it yet.
    pub sends: bool,
    /// How many graded questions the lesson asks.
    pub questions: usize,
    /// The question to show at the current chapter.
    pub question: Option<Question>,
    /// The answer that the reader chose for `question`, with its index among the choices.
    pub answer: Option<(usize, Choice)>,
    /// At the last chapter of a lesson, what the reader may try next.
    pub challenge: Option<Text>,
    /// The title of the lesson's exercise, if it has one with a goal. It is set only at the last chapter.
    pub task: Option<Text>,
    /// The title of the earlier chapter to which the run rewinds when the reader starts to experiment. It is set only at the
    /// last chapter.
    pub back_to: Option<Text>,
    /// Whether a second run, with the demonstrated bug fixed, is shown beside this one. `None` if the lesson has no such run.
    pub compares: Option<bool>,
    /// The lesson that follows. It is set at the last chapter, and when the lesson's task is solved.
    pub then: Option<Card>,
    /// The course of the next lesson (`then`), if it differs from the course of this lesson.
    pub next_course: Option<Group>,
    /// Whether the reader has finished a bundled lesson that has no next lesson, and is offered the lesson list instead.
    pub leads_to_list: bool,
    /// At the last chapter, a note that the simulation included ZabLab's bug fixes, which no ZooKeeper release has.
    pub corrections_note: Option<Text>,
    /// A summary of the effect of the reader's own commands, such as a lost write.
    pub consequence: Option<Consequence>,
}

/// The author's caption of a chapter.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ChapterCaption {
    /// The name of the chapter.
    pub name: Text,
    /// The author's description of what there is to see at this chapter.
    pub caption: Text,
    /// The things to highlight, each with the name by which the author referred to it.
    pub spotlight: Vec<(String, Target)>,
    /// The number of the chapter, counted from 1.
    pub number: usize,
    /// The total number of chapters.
    pub of: usize,
}

impl StoryView {
    /// Returns what a screen reader should say: the effect of the reader's own commands if there is one, or else the
    /// explanation of the answer that the reader chose, or else the text followed by any question.
    pub fn plain(&self) -> Text {
        let parts: Vec<&Text> = match (&self.consequence, &self.answer, &self.question) {
            (Some(it), ..) => vec![&it.head, &it.text],
            // After the right answer, the reply to a wrong one would seem to explain the right one.
            (None, Some((_, given)), Some(asked)) if asked.head_is_answer && !given.right => {
                vec![&given.why, &asked.head]
            }
            (None, Some((_, given)), Some(asked)) => vec![&asked.head, &given.why],
            (None, None, Some(asked)) => vec![&self.text, &asked.stem],
            (None, ..) => vec![&self.text],
        };
        Text::joined(parts.into_iter().cloned(), " ", "")
    }
}

/// The text while a client keeps writing.
pub(crate) fn writing_status(player: &Player) -> Option<Consequence> {
    let (head, text) =
        zablab_view::live::status(&player.run.branch().index.live, player.run.world()?)?;
    Some(Consequence {
        head,
        text,
        ..Consequence::default()
    })
}

/// Returns the title of the lesson or the script, or a default one.
pub(crate) fn title(player: &Player) -> Text {
    match player.run.lesson() {
        Some(lesson) => lesson.title.clone(),
        None if let Some(title) = player.run.script_title() => Text::same(title),
        None => text!("Your own script", "你的脚本"),
    }
}

/// Whether the lesson belongs to a built-in course or was loaded from a teacher's file. The page then shows the author's
/// Markdown text of each chapter in every view.
pub(crate) fn is_course_or_teachers(player: &Player) -> bool {
    player.run.teachers_files().is_some() || player.reader.group().is_some_and(Group::is_course)
}

/// Builds the story view's state for the current step.
pub(crate) fn story_view(player: &Player, library: &Library) -> StoryView {
    let (branch, main) = (player.run.branch(), player.run.branches()[0].whole());
    let own = branch.source.is_none();
    let shown = if own { branch } else { main };
    let len = branch.timeline.len();
    let beats = &shown.timeline.recording().beats;
    let chapter = |beat: &Beat| match beat.at_step <= len {
        true => Chapter {
            id: beat.name.clone(),
            name: player.reader.title_of(beat),
            step: Some(beat.at_step),
        },
        false => Chapter::default(),
    };
    let derived = player.run.script_chapters().iter().map(|it| Chapter {
        id: String::new(),
        name: it.title.clone(),
        step: Some(it.step),
    });
    let chapters: Vec<Chapter> = beats.iter().map(chapter).chain(derived).collect();
    // A chapter counts as reached only once automatic playback has finished showing the captions that lead to it.
    let is_passed = |step: &u64| *step <= player.run.at() && Some(*step) != player.end_of_way();
    let number = chapters
        .iter()
        .filter_map(|it| it.step)
        .filter(is_passed)
        .count();
    let number = number.saturating_sub(player.place().chapters_ahead());
    let beat = number.checked_sub(1).and_then(|at| beats.get(at));
    let step = number.checked_sub(1).and_then(|at| chapters[at].step);
    let here = step == Some(player.run.at()) && !player.place().is_on_the_way;
    let is_authored = player.run.shows_authors_branch() && is_course_or_teachers(player);
    let authored = beat
        .and_then(|beat| player.reader.chapter(&beat.name))
        .filter(|_| here);
    let text = authored
        .map(|authored| authored.caption.clone())
        .filter(|text| is_authored || !text.is_empty());
    let asked = player
        .place()
        .question()
        .filter(|question| !matches!(player.reader.given(question), Some(Given::Skipped)));
    let answer = asked.and_then(|question| match player.reader.given(question)? {
        Given::Answer(at) => Some((at, question.answers.get(at)?.clone())),
        Given::Skipped => None,
    });
    let guide = player.reader.guide();
    let lesson = guide.filter(|lesson| lesson.has_write());
    let plays = player.mode().may_experiment();
    let last = number == chapters.len() && here && !own && !player.place().is_asking();
    let is_sandbox = player.mode().expects_action() && player.mode().is_sandbox();
    let serves = player
        .screen
        .frame()
        .servers
        .iter()
        .any(|it| it.phase == Some(Phase::Broadcast));
    let invitation = (is_sandbox && here && (player.run.last_command()).is_none_or(|(_, it)| matches!(it, Command::Client { .. }))).then(|| {
        text!(
            "Write something. Then press a server, a link or a message to break it. You can undo every action.",
            "先写入数据，再点服务器、链路或消息制造故障。每个操作都可以撤销。"
        )
    });
    let ended = player
        .run
        .lesson()
        .and_then(|it| it.id.clone())
        .filter(|_| {
            (last || player.reader.is_task_solved(&player.run))
                && player.reader.group() != Some(Group::Sandbox)
        });
    let then = (ended.as_ref()).and_then(|id| lesson_after(&library.cards(), id).cloned());
    StoryView {
        title: title(player),
        number,
        here,
        moves: player
            .staging()
            .map(|it| it.progress(&player.run, &player.clock))
            .unwrap_or_default(),
        own,
        plays,
        writes: is_sandbox && serves,
        tool_buttons: if plays {
            tool_buttons(player)
        } else {
            Vec::new()
        },
        text: (text.or_else(|| player.caption_line())).unwrap_or_else(|| said_by_engine(player)),
        prose: authored
            .map(|authored| authored.prose.clone())
            .unwrap_or_default(),
        is_end: last
            && (is_authored || guide.is_some_and(|it| it.has_write() || it.challenge.is_some())),
        next: authored
            .map(|authored| authored.next.clone())
            .unwrap_or_default(),
        lesson: lesson.is_some(),
        sends: own && can_send(player),
        questions: player.reader.graded_questions().count(),
        question: asked.cloned(),
        answer,
        turn: guide
            .and_then(|lesson| lesson.challenge.clone())
            .filter(|_| own && player.run.branch().is_untouched())
            .or(invitation),
        hints: guide
            .filter(|_| player.mode().uses_hints())
            .map(|it| it.hints.clone())
            .unwrap_or_default(),
        challenge: guide
            .and_then(|lesson| lesson.challenge.clone())
            .filter(|_| last),
        task: (player.run.lesson().and_then(|it| it.task()))
            .filter(|_| last)
            .map(|it| it.title().clone()),
        back_to: last.then(|| play_begins(player, beats)).flatten(),
        compares: player.beside.shows_corrected(&player.run),
        next_course: (then.as_ref().map(|it| it.group))
            .filter(|it| it.is_course() && Some(*it) != player.reader.group()),
        leads_to_list: ended.is_some() && then.is_none(),
        then,
        corrections_note: corrections_note(player).filter(|_| last && !is_sandbox),
        consequence: player
            .reader
            .consequence()
            .filter(|_| player.mode().has_result() || player.pace() == Pace::Writing)
            .map(|it| it.own.clone()),
        chapters,
    }
}

/// Adds the chapter's own question and the reader's answer, if the view has no question.
pub(crate) fn with_reply(mut story: StoryView, player: &Player) -> StoryView {
    if story.question.is_none()
        && story.here
        && !story.own
        && let Some(chapter) = story.chapters.get(story.number - 1)
        && let Some(question) = player.reader.questions().find(|it| it.at == chapter.id)
        && let Some(Given::Answer(at)) = player.reader.given(question)
        && let Some(choice) = question.answers.get(at)
    {
        story.question = Some(question.clone());
        story.answer = Some((at, choice.clone()));
    }
    story
}

/// The title of the chapter to which the run rewinds when the reader starts to experiment, or `None` if that is the last chapter.
fn play_begins(player: &Player, beats: &[Beat]) -> Option<Text> {
    let (last, before) = beats.split_last()?;
    let from = match &player.reader.guide()?.from {
        Some(from) => from,
        None => &before.first()?.name,
    };
    let authored = player.reader.chapter(from).filter(|_| *from != last.name)?;
    Some(authored.name.clone()).filter(|name| !name.is_empty())
}

/// Whether the write that the lesson tracks is still to be sent, and its client is there to send it.
fn can_send(player: &Player) -> bool {
    let write = player.screen.frame().followed.as_ref();
    write.is_none_or(|write| write.answer == zablab_view::frame::ClientOutcome::NotSent)
        && (player.reader.write_commands(&player.run))
            .zip(player.run.world())
            .is_some_and(|(commands, world)| {
                !commands.is_empty() && dry_run(world, &commands).is_ok()
            })
}

pub(crate) fn own_run(player: &Player) -> Option<OwnRun> {
    let departure = player.run.branch().departure()?;
    let chapters = &player.run.branches()[0].whole().timeline.recording().beats;
    let derived = player.run.main_script_chapters();
    let passed = chapters.partition_point(|it| it.at_step < departure)
        + derived.partition_point(|it| it.step < departure);
    let result = player.reader.consequence();
    Some(OwnRun {
        chapter: (chapters.len() + derived.len()).min(passed + 1),
        has_ended: result.is_some()
            && player.run.is_at_head()
            && player.pace() != Pace::Writing
            && !can_send(player),
        in_lesson: result.and_then(|it| it.lesson.clone()),
    })
}

/// The generated description of the current step, shortened to at most two sentences.
pub(crate) fn said_by_engine(player: &Player) -> Text {
    let said = player.screen.frame().caption.shortened(2);
    Text::joined(said.cloned(), " ", "")
}

/// Returns the author's caption for the current chapter. There is none between chapters. There is also none once the reader has
/// forked the lesson's run, because the caption might no longer be true.
pub(crate) fn authored_caption(player: &Player) -> Option<ChapterCaption> {
    let beats = &player.run.branch().timeline.recording().beats;
    let at = beats
        .iter()
        .rposition(|beat| beat.at_step == player.run.at())?
        .saturating_sub(player.place().chapters_ahead());
    let authored = player.reader.chapter(&beats[at].name)?;
    if player.run.shown() != 0 || authored.caption.is_empty() {
        return None;
    }
    let frame = player.screen.frame();
    let words = authored.spotlight.split_whitespace();
    let look = |word: &str| Some((word.to_owned(), Target::named(word, frame)?));
    Some(ChapterCaption {
        name: authored.name.clone(),
        caption: authored.caption.clone(),
        spotlight: words.filter_map(look).collect(),
        number: at + 1,
        of: beats.len(),
    })
}
