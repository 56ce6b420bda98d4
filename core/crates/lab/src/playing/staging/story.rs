//! Translates what a lesson says about its picture into the settings of the stage.

use std::ops::Range;
use std::sync::Arc;

use zablab_sim::history::{Beat, Timeline};
use zablab_store::base::{Lang, Text};
use zablab_store::model::{TxnBody, Zxid};
use zablab_view::stage::{NamedWrite, Story, StoryChapter, Which};

use super::StageInput;
use crate::base::anchor::written_zxid;
use crate::content::group::Group;
use crate::content::lesson::drawn::Detail;
use crate::content::lesson::guide::Guide;
use crate::content::lesson::{Node, RULE_PREFIX};
use crate::playing::reader::writes_in_spotlight;
use crate::run::{Origin, Run};

/// The word in a chapter's `show` setting that labels servers and votes with their election rounds,
/// in the whole lesson.
const ROUNDS: &str = "rounds";

impl StageInput<'_> {
    /// Returns what the stage should name, highlight and show. `timeline` belongs to the main run or to the run that is shown
    /// beside it for comparison.
    pub(super) fn stage_story(&self, timeline: &Timeline) -> Story {
        let mut story = Story {
            pictured: pictured(self.run, timeline),
            layouts: self.reader.layouts(self.run, timeline),
            unplanned_from: self.reader.unplanned_from(self.run),
            own_from: self.reader.own_from(self.run),
            is_task: self.reader.task_start(self.run).is_some(),
            is_sandbox: self.run.origin() == Origin::Sandbox,
            may_go_on: self.run.origin() == Origin::Script,
            ..Story::default()
        };
        let Some(source) = self.run.lesson() else {
            return story;
        };
        story.lock = source.lock.clone();
        let lesson = self.reader.guide().filter(|it| it.has_write());
        story.writes = match lesson {
            Some(lesson) => named(lesson, timeline),
            None if self.run.shown() == 0 => self.pointed_at(timeline),
            None => Vec::new(),
        };
        if let Some(lesson) = &source.guide {
            story.people = lesson.client_names();
            // The clients stay in the list, because it also decides which of them are drawn.
            if self.reader.uses_script_names {
                for (id, name) in &mut story.people {
                    *name = Text::same(&*id);
                }
            }
            story.backups = lesson.backups.clone();
            (story.values, story.read) = (lesson.values.clone(), lesson.read.clone());
        }
        let mut asked_before = None;
        let story_chapter = |chapter: &Beat| {
            let authored = self.reader.chapter(&chapter.name).into_iter();
            let mut questions = self.reader.questions();
            let asked = questions.find(|it| it.at == chapter.name);
            // The znodes named in the previous chapter's question count as mentioned too, because this chapter shows the answer
            // to it.
            let stems = [asked, std::mem::replace(&mut asked_before, asked)];
            let paths = authored
                .flat_map(|it| [&it.spotlight, &it.caption.en])
                .chain(stems.into_iter().flatten().map(|it| &it.stem.en))
                .flat_map(|it| paths_in(it));
            let mut paths: Vec<Arc<str>> = paths.collect();
            if let Some(authored) = self.reader.chapter(&chapter.name) {
                let nodes = authored.prose.get(Lang::En);
                add_paths_of_values(nodes, (timeline, chapter.at_step), &mut paths);
            }
            let mut pointed = Vec::new();
            // Highlights belong to the author's run.
            if self.run.shown() == 0 {
                pointed.extend(self.things_shown_at(chapter));
                pointed.extend(self.records_named_at(chapter));
            }
            StoryChapter {
                steps: chapter.at_step,
                mentioned: paths,
                pointed,
            }
        };
        story.chapters = Vec::from_iter(timeline.recording().beats.iter().map(story_chapter));
        // Chapters with no step between them share a picture, which must serve all their texts.
        for at in (1..story.chapters.len()).rev() {
            if let [.., earlier, later] = &mut story.chapters[..=at]
                && earlier.steps == later.steps
            {
                earlier.mentioned.extend_from_slice(&later.mentioned);
            }
        }
        let pointed = || story.chapters.iter().flat_map(|it| &it.pointed);
        story.shows_rounds = match self.run.shown() {
            0 => pointed().any(|it| it == ROUNDS),
            // The reader's own runs need the rounds too, although they lack the later chapters.
            _ => {
                let shown = source.chapters.values().map(|it| &it.spotlight);
                shown
                    .flat_map(|it| it.split_whitespace())
                    .any(|it| it == ROUNDS)
            }
        };
        let drawn = &source.drawn;
        (story.shows_epochs, story.shows_snapshots) =
            (drawn.has(Detail::Epochs), drawn.has(Detail::Snapshots));
        story.shows_trees = drawn.has(Detail::Trees);
        // The epoch part of zxids is never hidden while two runs are compared. One of them may reach a second epoch, and both
        // must format zxids alike.
        story.hides_epoch = lesson.is_some()
            && !self.reader.uses_script_names
            && !self.beside.is_shown()
            && !story.shows_epochs
            && !drawn.has(Detail::Zxids);
        let mut questions = self.reader.questions();
        story.has_brackets = questions.any(|it| !it.joins.is_empty());
        story.is_bare = source.is_bare;

        let is_of_backups = !story.backups.is_empty();
        let group = if is_of_backups {
            Some(Group::Backup)
        } else {
            // For most lesson groups, the group decides which events are animated in detail. `Zab` and `Persistence` are
            // treated like no group, so that the lesson's details decide instead.
            self.reader
                .group()
                .filter(|it| !matches!(it, Group::Zab | Group::Persistence))
        };
        let zxids: Vec<_> = story.records(timeline).iter().map(|it| it.zxid()).collect();
        let focus = &mut story.focus;
        focus.writes = match group {
            Some(Group::Backup | Group::Recipes | Group::Sync) => Some(Vec::new()),
            Some(Group::Commit | Group::Sandbox) | None => None,
            Some(_) => Some(zxids.clone()).filter(|it| !it.is_empty()),
        };
        let is_of_data = matches!(
            group,
            Some(Group::Backup | Group::Recipes | Group::Disks | Group::Reads)
        );
        focus.elections = !is_of_data && !matches!(group, Some(Group::Sync | Group::Museum));
        focus.catch_ups = match self.reader.group() {
            _ if is_of_data => false,
            Some(Group::Start) => false,
            // Stored lessons of these groups never had to ask for their synchronisations.
            Some(Group::Zab | Group::Commit | Group::Elections | Group::Myths)
                if source.is_bundled() =>
            {
                drawn.has(Detail::CatchUps)
            }
            _ => true,
        };
        // Recovery is shown in detail only in lessons about it. In other lessons a restart merely brings a server back.
        focus.recoveries = story.shows_snapshots
            || drawn.has(Detail::Recoveries)
            || matches!(group, Some(Group::Disks | Group::Sandbox) | None)
                && self.reader.group() != Some(Group::Zab)
            || drawn.has(Detail::Checksums);
        focus.preparations = group == Some(Group::Reads);
        // A lesson on files, backups or operations shows protocol messages only for the writes that it highlights, and for the
        // phases among its details.
        let is_for_operators = matches!(
            self.reader.group(),
            Some(Group::Persistence | Group::Operations)
        );
        if lesson.is_none() && (is_of_backups || is_for_operators) {
            focus.writes = Some(zxids);
            focus.elections &= drawn.has(Detail::Elections);
            focus.catch_ups &= drawn.has(Detail::CatchUps);
            focus.recoveries &= !is_of_backups || drawn.has(Detail::Recoveries);
        }
        // A passing mention does not overrule the lesson's group, but the author's setting does.
        if drawn.is_authored {
            focus.elections |= drawn.has(Detail::Elections);
            focus.catch_ups |= drawn.has(Detail::CatchUps);
        }
        // In an exercise, all writes and elections are animated in detail, so that the student can inject a fault at any point in
        // them.
        if story.is_task {
            (focus.writes, focus.elections) = (None, true);
        }
        story
    }

    /// Returns what the author highlights in a chapter (the words of its `show` setting), except for znodes and rules.
    fn things_shown_at(&self, chapter: &Beat) -> Vec<String> {
        let authored = self.reader.chapter(&chapter.name).into_iter();
        let words = authored.flat_map(|it| it.spotlight.split_whitespace());
        let things = words.filter(|it| !it.starts_with('/') && !it.starts_with(RULE_PREFIX));
        things.map(str::to_owned).collect()
    }

    /// The zxids in a chapter's text and question. The stage keeps their records readable.
    fn records_named_at(&self, chapter: &Beat) -> Vec<String> {
        let caption = self.reader.chapter(&chapter.name).map(|it| &it.caption);
        let asked = self.reader.questions().find(|it| it.at == chapter.name);
        let texts = caption.into_iter().chain(asked.map(|it| &it.stem));
        let words = texts.flat_map(|it| it.en.split(|it: char| !it.is_alphanumeric() && it != '·'));
        let zxids = words.filter(|it| it.contains('·')).filter_map(written_zxid);
        zxids.map(|it| it.on_page().to_string()).collect()
    }

    /// Returns the writes that chapters highlight with their `show` setting. A write is highlighted during the steps that lead to
    /// its chapter, and stays highlighted until a later chapter names other writes.
    fn pointed_at(&self, timeline: &Timeline) -> Vec<NamedWrite> {
        let (mut writes, mut way_begins): (Vec<NamedWrite>, u64) = (Vec::new(), 0);
        for chapter in &timeline.recording().beats {
            let zxids = self
                .reader
                .chapter(&chapter.name)
                .map(|it| writes_in_spotlight(&it.spotlight))
                .unwrap_or_default();
            for earlier in writes.iter_mut().filter(|_| !zxids.is_empty()) {
                earlier.highlighted.end = earlier.highlighted.end.min(way_begins);
            }
            writes.extend(zxids.into_iter().map(|zxid| NamedWrite {
                which: Which::Zxid(zxid),
                name: Text::default(),
                head: self.znode_name(zxid, timeline).unwrap_or_default(),
                label: Text::default(),
                highlighted: way_begins..u64::MAX,
            }));
            way_begins = chapter.at_step + 1;
        }
        writes
    }

    /// What the author calls the znode of this write.
    fn znode_name(&self, zxid: Zxid, timeline: &Timeline) -> Option<Text> {
        let names = &self.run.lesson()?.guide.as_ref()?.znodes;
        let mut records = timeline.monitor().seen().map(|(record, _)| record);
        let path = records.find(|it| it.zxid() == zxid)?.txn.body.path()?;
        names
            .iter()
            .find(|(it, _)| it == path)
            .map(|(_, name)| name.clone())
    }
}

/// A `picture` in a teacher's file must go on finding its move, whatever later releases fold. The
/// pictures of bundled lessons are tested instead.
fn pictured(run: &Run, timeline: &Timeline) -> Vec<Range<u64>> {
    let Some(lesson) = run.lesson().filter(|it| !it.is_bundled()) else {
        return Vec::new();
    };
    let beats = &timeline.recording().beats;
    let starts = [0].into_iter().chain(beats.iter().map(|it| it.at_step));
    let has_picture = |beat: &Beat| lesson.article_text().picture_of(&beat.name).is_some();
    let ways = starts.zip(beats).filter(|(_, beat)| has_picture(beat));
    ways.map(|(start, beat)| start..beat.at_step).collect()
}

fn paths_in(text: &str) -> Vec<Arc<str>> {
    let words = text.split(|it: char| !it.is_ascii() || " ,():".contains(it));
    let paths = words.filter(|it| it.starts_with('/'));
    paths
        .map(|it| it.trim_end_matches(['.', '?']).into())
        .collect()
}

/// Adds the znode of each value that the text sets as code, which is the last one to which the run
/// has written that value before the step.
fn add_paths_of_values(
    nodes: &[Node],
    (timeline, step): (&Timeline, u64),
    all: &mut Vec<Arc<str>>,
) {
    for node in nodes {
        match node {
            Node::Element(_, inner) => add_paths_of_values(inner, (timeline, step), all),
            Node::Code(code) if !code.starts_with('/') => {
                let earlier = timeline.monitor().seen().filter(|(_, at)| at.0 < step);
                let paths = earlier.filter_map(|(record, _)| match &record.txn.body {
                    TxnBody::Create { path, data, .. } | TxnBody::SetData { path, data, .. } => {
                        (data.as_deref() == Some(code.as_bytes())).then_some(&**path)
                    }
                    _ => None,
                });
                all.extend(paths.last().map(Arc::from));
            }
            _ => {}
        }
    }
}

/// Returns the client writes that the lesson tracks, each with the range of steps during which it is highlighted. The first write
/// is highlighted from the start. A later one takes over once the run passes the chapter named in its `after` field.
fn named(lesson: &Guide, timeline: &Timeline) -> Vec<NamedWrite> {
    let chapters = &timeline.recording().beats;
    let begins = |after: &str| {
        chapters
            .iter()
            .find(|it| it.name == after)
            .map(|it| it.at_step + 1)
    };
    let mut highlighted = 0..0;
    let mut writes = Vec::new();
    for (at, write) in lesson.writes.iter().enumerate() {
        if !write.with {
            let start = if at == 0 {
                Some(0)
            } else {
                begins(&write.after)
            };
            let end = lesson.writes[at + 1..]
                .iter()
                .find_map(|it| begins(&it.after));
            highlighted = start.map_or(0..0, |start| start..end.unwrap_or(u64::MAX));
        }
        writes.push(NamedWrite {
            which: Which::Request(write.follow.clone()),
            name: write.name.clone(),
            head: if write.head.is_empty() {
                text!("your write", "你的写入")
            } else {
                write.head.clone()
            },
            label: write.label.clone(),
            highlighted: highlighted.clone(),
        });
    }
    writes
}
