//! Converts the user's run to a Markdown lesson, by splitting its script into an initial set-up part and chapters.

use std::sync::Arc;

use super::waits::with_waits_for_facts;
use crate::content::lesson::guide::Guide;
use crate::content::lesson::task::words;
use crate::content::lesson::{LessonFiles, escaped, layout_setting};
use crate::playing::reader::ReaderState;
use crate::run::Run;
use zablab_script::scenario::runner::CALM;
use zablab_script::scenario::{Action, Program, parse, print, recorded};
use zablab_sim::world::Command;
use zablab_store::base::Text;
use zablab_store::model::Request;
use zablab_view::Lang;
use zablab_view::caption::Caption;

/// The maximum number of chapters that are created by splitting the script at commands. A `beat` line (a named moment in the
/// script) makes a chapter regardless of this limit.
pub(crate) const CHAPTERS_MAX: usize = 30;
const HEADING_CHARS_MAX: usize = 60;

/// A parsed script line with its source text.
type WrittenAction = (Action, String);

#[derive(Default)]
struct ChapterDraft {
    id: Option<String>,
    /// The chapter's first command in words. It becomes the heading unless a `beat` line in the script names the chapter.
    command: Option<Text>,
    script: String,
    notes: Vec<String>,
}

/// Returns the files of the current lesson, unless the reader has changed the run.
pub(crate) fn files_to_copy(run: &Run) -> Option<&LessonFiles> {
    let is_authors = run.branch().source.is_some();
    let lesson = run.lesson().filter(|_| is_authors)?;
    let script = run.branch().whole().source.as_deref();
    (script == Some(lesson.script())).then(|| lesson.files())
}

/// Converts the current run to a lesson, with placeholder text in `lang` for the author to replace.
pub(crate) fn as_lesson(run: &Run, reader: &ReaderState, lang: Lang) -> LessonFiles {
    let branch = run.branch().whole();
    let actions = branch.source.as_deref().and_then(as_written);
    let actions = actions.unwrap_or_else(|| {
        let program = recorded(&branch.timeline);
        match with_waits_for_facts(&program, &branch.timeline) {
            Some(actions) => actions.iter().map(printed).collect(),
            None => program.actions().map(printed).collect(),
        }
    });
    let begins_story =
        |(action, _): &WrittenAction| matches!(action, Action::Beat(_)) || is_deed(action);
    let is_ensemble = |(action, _): &&WrittenAction| matches!(action, Action::Ensemble(_));
    let first = actions.iter().position(begins_story);
    let (set_up, story) =
        actions.split_at(first.unwrap_or(actions.iter().filter(is_ensemble).count()));
    let mut set_up: String = set_up.iter().map(|(_, text)| &**text).collect();
    if !actions.iter().any(|it| is_ensemble(&it)) {
        set_up.insert_str(
            0,
            &printed(&Action::Ensemble(Program::default().config())).1,
        );
    }
    let top = lang.pick(
        "# My lesson\n\nSay what this lesson is about.",
        "# 我的课程\n\n在这里写下这节课要讲什么。",
    );
    let settings = match layout_setting(reader.layout_of(run, None)) {
        none if none.is_empty() => none,
        setting => format!("```lesson\n{setting}```\n\n"),
    };
    let mut lesson = format!("{top}\n\n{settings}```zab\n{set_up}```\n");
    // Trailing `expect` lines are kept out of the chapters. Some of them are checked only at the very end of a run, so they must
    // not be followed by the `beat` (pause marker) that ends a chapter.
    let last = story
        .iter()
        .rposition(|(it, _)| !matches!(it, Action::Expect(_)));
    let (story, checks) = story.split_at(last.map_or(0, |it| it + 1));
    let chapters = chapters(story);
    for (at, chapter) in chapters.iter().enumerate() {
        let is_first_of_id = !chapters[..at].iter().any(|it| it.id == chapter.id);
        lesson += &match (&chapter.id, &chapter.command) {
            (Some(id), _) if is_first_of_id => {
                let name = reader.chapter(id).map(|it| it.name.get(lang));
                let name = name.filter(|it| !it.is_empty()).unwrap_or(id);
                format!("\n## {} {{#{id}}}\n", escaped(name))
            }
            (_, Some(command)) => format!("\n## {}\n", escaped(&shortened(command.get(lang)))),
            _ => format!(
                "\n## {}\n",
                say!(lang, "Chapter {n}", "第 {n} 章"; n = at + 1)
            ),
        };
        if !chapter.script.is_empty() {
            lesson += &format!("\n```zab\n{}```\n", chapter.script);
        }
        let blank = super::insert::prose(lang);
        let prose = Some(chapter.notes.join(" ")).filter(|it| !it.trim().is_empty());
        lesson += &format!("\n{}\n", escaped(prose.as_deref().unwrap_or(blank).trim()));
    }
    if !checks.is_empty() {
        let checks: String = checks.iter().map(|(_, text)| &**text).collect();
        lesson += &format!("\n```zab check\n{checks}```\n");
    }
    LessonFiles {
        lesson,
        translation: None,
    }
}

/// Whether a reader would want to watch this action. That is any command except the creation of a client.
fn is_deed(action: &Action) -> bool {
    matches!(action, Action::Perform(it) if !matches!(**it, Command::Client { .. }))
}

/// Splits the script's actions into chapters. A chapter ends at each `beat` line (a named moment). After the last `beat`, each
/// command starts a new chapter.
fn chapters(story: &[WrittenAction]) -> Vec<ChapterDraft> {
    let last_beat = story
        .iter()
        .rposition(|(it, _)| matches!(it, Action::Beat(_)));
    let (mut all, mut open) = (Vec::new(), ChapterDraft::default());
    for (at, (action, text)) in story.iter().enumerate() {
        let is_free = last_beat.is_none_or(|it| it < at) && all.len() + 1 < CHAPTERS_MAX;
        if is_free && is_deed(action) && open.command.is_some() {
            all.push(std::mem::take(&mut open));
        }
        match action {
            Action::Beat(id) => {
                open.id = Some(id.clone());
                all.push(std::mem::take(&mut open));
                continue;
            }
            Action::Note(note) if note == crate::run::DEPARTURE_NOTE => continue,
            Action::Note(note) => {
                open.notes.push(note.clone());
                continue;
            }
            Action::Perform(command) if is_deed(action) && open.command.is_none() => {
                open.command = Some(heading(command));
            }
            _ => {}
        }
        open.script += text;
    }
    if !open.script.is_empty() || !open.notes.is_empty() {
        all.push(open);
    }
    // Drop an empty first chapter. A lesson already pauses before its first chapter, to show the text below the title.
    let is_idle = |it: &ChapterDraft| {
        it.script.is_empty() && it.notes.is_empty() && it.id.as_deref() != Some(CALM)
    };
    if all.len() > 1 && is_idle(&all[0]) {
        all.remove(0);
    }
    all
}

pub(crate) fn heading(command: &Arc<Command>) -> Text {
    if let Command::Invoke { client, request } = &**command {
        let path = request.path().unwrap_or_default();
        return match &**request {
            Request::Create { .. } => {
                text!("Client {client} creates {path}", "客户端 {client} 创建 {path}"; client, path)
            }
            Request::SetData { .. } => {
                text!("Client {client} writes {path}", "客户端 {client} 写入 {path}"; client, path)
            }
            Request::Delete { .. } => {
                text!("Client {client} deletes {path}", "客户端 {client} 删除 {path}"; client, path)
            }
            Request::GetData { .. } => {
                text!("Client {client} reads {path}", "客户端 {client} 读取 {path}"; client, path)
            }
            _ => text!("Client {client} sends a request", "客户端 {client} 发出请求"; client),
        };
    }
    let label = words::action(command, &Guide::default());
    // The label of a slow link is too terse for a heading.
    match label.en == print::command(command) || matches!(**command, Command::Slow { .. }) {
        true => Caption::Command(Arc::clone(command)).short().without_stop(),
        false => label,
    }
}

pub(crate) fn shortened(heading: &str) -> String {
    match heading.char_indices().nth(HEADING_CHARS_MAX) {
        Some((end, _)) => format!(
            "{}…",
            heading[..end]
                .rsplit_once(' ')
                .map_or(&heading[..end], |it| it.0)
        ),
        None => heading.to_owned(),
    }
}

fn printed(action: &Action) -> WrittenAction {
    (action.clone(), print::action(action) + "\n")
}

/// Parses a script into actions, each with its original source text and the comments above it.
fn as_written(script: &str) -> Option<Vec<WrittenAction>> {
    let program = parse(script).ok()?;
    let lines: Vec<&str> = script.lines().map(str::trim_end).collect();
    let mut next = 0;
    let written = program.lines.into_iter().map(|line| {
        let first = (line.at.line as usize).clamp(next + 1, lines.len().max(next + 1)) - 1;
        let above = lines.iter().take(first).skip(next);
        let comments = above.filter(|it| it.trim_start().starts_with('#'));
        let comments: String = comments.flat_map(|it| [*it, "\n"]).collect();
        next = first + 1;
        let (action, plain) = printed(&line.action);
        let own = lines.get(first).filter(|_| plain.lines().count() == 1);
        (
            action,
            comments + &own.map_or(plain, |it| format!("{it}\n")),
        )
    });
    Some(written.collect())
}
