//! Tells the reader's own run as a finished lesson, with a chapter for each action.
//!
//! The editor's draft of a run waits for facts, so that it can be changed. This lesson keeps the
//! time of every command instead, because its texts name durations and must stay true.

use zablab_script::scenario::{Action, print, recorded};
use zablab_sim::world::{Command, Endpoint};
use zablab_store::base::{Lang, Text};
use zablab_view::machines;
use zablab_view::stage::StageLayout;

use crate::content::gallery::Library;
use crate::content::lesson::{LessonFiles, escaped, layout_setting};
use crate::features::editor::{CHAPTERS_MAX, heading, shortened};
use crate::playing::consequence::Consequence;
use crate::playing::player::{Pace, Player};
use crate::playing::reader::LayoutChoice;
use crate::playing::{controls, story};
use crate::run::Run;
use crate::share::slides::SlideStep;

#[derive(Clone, Debug)]
pub struct Demonstration {
    set_up: String,
    layout: StageLayout,
    pub chapters: Vec<ActionChapter>,
    /// The number of the chapter that the sender is in, or 0 before their first action.
    shown: usize,
}

#[derive(Clone, Debug)]
pub struct ActionChapter {
    pub heading: Text,
    /// What had come of the action when the next one followed.
    pub result: Consequence,
    first_step: u64,
    script: String,
}

/// The step of the reader's first command, if their run can be told as a lesson.
pub(crate) fn first_own_step(player: &Player) -> Option<u64> {
    let (run, branch) = (&player.run, player.run.branch());
    if branch.source.is_some() || player.mode().is_task() {
        return None;
    }
    let recording = branch.timeline.recording();
    let start = match branch.parent.is_none() || player.mode().is_sandbox() {
        true => recording.beats.last().map_or(0, |beat| beat.at_step),
        false => run.own_start(),
    };
    let mut own = recording.commands[recording.commands_before(start)..].iter();
    Some(own.find(|done| *done.command != Command::Disarm)?.at_step)
}

impl Demonstration {
    pub(crate) fn of(sender: &Player, library: &Library) -> Option<Self> {
        let mut chapters = chapters(sender, library)?;
        let timeline = &sender.run.branch().timeline;
        let mut steps = timeline
            .recording()
            .commands
            .iter()
            .map(|done| done.at_step);
        let (mut set_up, mut begun) = (String::new(), 0);
        for action in recorded(timeline).actions() {
            match action {
                Action::Beat(_) | Action::Note(_) => continue,
                Action::Perform(_) | Action::Load { .. } => {
                    let step = steps.next()?;
                    begun = chapters.partition_point(|chapter| chapter.first_step <= step);
                }
                _ => {}
            }
            let script = chapters[..begun]
                .last_mut()
                .map_or(&mut set_up, |it| &mut it.script);
            *script += &(print::action(action) + "\n");
        }
        Some(Self {
            set_up,
            layout: sender.layout(),
            shown: chapters.partition_point(|chapter| chapter.first_step < sender.run.at()),
            chapters,
        })
    }

    /// The title is plain text, and must not be blank.
    pub fn files(&self, title: &str, lang: Lang) -> LessonFiles {
        let about = lang.pick(
            "This is a recorded run. Each chapter shows one action and what came of it.",
            "这是一段录好的演示，每一章是一次操作和它的结果。",
        );
        let layout = layout_setting(self.layout);
        let title = escaped(title.trim());
        // Braces at the end of the title could be read as its id, unless another id follows.
        let id = if title.ends_with('}') {
            " {#title}"
        } else {
            ""
        };
        let mut lesson = format!(
            "# {title}{id}\n\n{about}\n\n```lesson\nlang: {}\n{layout}```\n\n```zab\n{}```\n",
            lang.pick("en", "zh"),
            self.set_up
        );
        for (chapter, number) in self.chapters.iter().zip(1..) {
            let [heading, head, text] =
                [&chapter.heading, &chapter.result.head, &chapter.result.text]
                    .map(|text| escaped(text.get(lang).trim()));
            let (id, script) = (chapter_id(number), &chapter.script);
            lesson +=
                &format!("\n## {heading} {{#{id}}}\n\n```zab\n{script}```\n\n**{head}** {text}\n");
        }
        LessonFiles {
            lesson,
            translation: None,
        }
    }

    pub fn shown_chapter(&self) -> String {
        chapter_id(self.shown)
    }

    pub fn slide_steps(&self, is_beginning: bool) -> Vec<SlideStep> {
        let first = if is_beginning { 0 } else { self.shown };
        let step = |number| SlideStep {
            at: format!("beat:{}", chapter_id(number)),
            reveals: false,
        };
        (first..=self.chapters.len()).map(step).collect()
    }
}

fn chapter_id(number: usize) -> String {
    match number {
        0 => "start".to_owned(),
        _ => format!("action-{number}"),
    }
}

/// Goes back through the run and reads each result. The scripts are still empty.
fn chapters(sender: &Player, library: &Library) -> Option<Vec<ActionChapter>> {
    let (start, mut player) = (first_own_step(sender)?, sender.clone());
    // The new lesson does not have the old one's names for clients and backups.
    player.set_lesson(None, library);
    player.reader.layout_choice = LayoutChoice::everywhere(sender.layout());
    controls::set_story(&mut player, true);
    let (mut chapters, mut end) = (Vec::new(), player.run.branch().timeline.len());
    while end > start {
        player.pause_at(end);
        player.update_stage();
        let (step, heading) = newest_action(&player.run)?;
        // The first chapter of a very long run also plays the actions that get none.
        end = match chapters.len() + 1 < CHAPTERS_MAX {
            true => step.max(start),
            false => start,
        };
        let result = match player.pace() {
            Pace::Writing => story::writing_status(&player),
            _ => story::consequence(&player).map(|result| result.own),
        };
        let result = result.filter(|result| !result.head.is_empty());
        let result = result.unwrap_or_else(|| Consequence {
            head: story::said_by_engine(&player),
            ..Consequence::default()
        });
        chapters.push(ActionChapter {
            heading,
            result,
            first_step: end,
            script: String::new(),
        });
    }
    chapters.reverse();
    Some(chapters)
}

/// The first step and the heading of the newest action. One press may give several commands.
fn newest_action(run: &Run) -> Option<(u64, Text)> {
    // A result treats an armed fault and the request that meets it as one, but each was a press.
    let request = run
        .last_command()
        .filter(|(_, last)| matches!(last, Command::Invoke { .. }));
    let (step, action) = request.or_else(|| run.last_action())?;
    let recording = run.branch().timeline.recording();
    let earlier = recording.commands[..recording.commands_before(step)]
        .iter()
        .rev()
        .zip(1..);
    let mut adjacent = earlier.map_while(|(done, back)| {
        (done.at_step + back == step).then_some((done.at_step, &*done.command))
    });
    let wipes = adjacent
        .clone()
        .take_while(|(_, it)| matches!(it, Command::Wipe(_)))
        .count();
    if matches!(action, Command::Wipe(_)) && wipes + 1 == machines::in_service(run.world()?).count()
    {
        let crashes = adjacent
            .skip(wipes)
            .take_while(|(_, it)| matches!(it, Command::Crash { .. }));
        return Some((
            step - (wipes + crashes.count()) as u64,
            text!("Lose all disks", "所有磁盘丢失"),
        ));
    }
    let before = adjacent.find(|(_, it)| !matches!(it, Command::Cut(Endpoint::Client(_), _)));
    let first = match (before, action) {
        (Some((first, Command::Client { name, .. })), _) if action.client() == Some(name) => first,
        (Some((first, Command::Stop { .. })), Command::Recipe { .. }) => first,
        _ => step,
    };
    Some((first, heading(&action.clone().into()).map(shortened)))
}
