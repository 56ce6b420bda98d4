//! Reads and checks the code block tagged `map`, with which a chapter shows a failure map.

use zablab_script::scenario::parser::value::parse_duration;
use zablab_script::scenario::{Images, Program};
use zablab_store::base::Text;
use zablab_store::phrase::{Notation, Wording};

use super::Lesson;
use super::assemble::{Assembly, chapter_named};
use super::outline::Section;
use super::problem::Problems;
use super::script::{LessonScript, beat_of};
use super::settings::{Setting, Settings};
use crate::base::other_rules::with_rules;
use crate::explore::{Explorer, FaultKind, MapRequest, Subject};

/// The number of steps after which the check looks whether a map's rows and columns are known.
const SLICE: u64 = 500;

/// The failure map that a chapter shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MapBlock {
    pub request: MapRequest,
    /// The options of the `ensemble` line with which the map is compared when it opens.
    pub compare: Option<String>,
    /// The lesson's script up to the chapter, with the line numbers of the Markdown file.
    pub program: Program,
    /// Whether the chapter's questions are about the map. Otherwise the first one predicts it.
    pub(crate) is_always_visible: bool,
    /// The ids of the chapter's further questions, if they show the map too.
    also_at: Vec<String>,
    line: u32,
}

impl MapBlock {
    /// An explorer for this map that has not run anything yet.
    pub(crate) fn explorer(&self) -> Explorer {
        let mut explorer = Explorer::of_lesson(&self.program, Images::new(), self.request.clone());
        explorer.compare(self.compare.as_deref());
        explorer
    }
}

impl Lesson {
    /// The map of the chapter with this id.
    pub fn map_at(&self, chapter: &str) -> Option<&MapBlock> {
        self.maps.iter().find_map(|(id, block)| {
            let block = block.as_ref()?;
            (id == chapter || block.also_at.iter().any(|id| id == chapter)).then_some(block)
        })
    }

    /// Calls `word` with the lesson's names for its clients and backups.
    pub(crate) fn with_wording<T>(&self, word: impl FnOnce(&Wording<'_>) -> T) -> T {
        self.with_notation(Notation::Page, word)
    }

    /// Like `with_wording`, for any notation of zxids.
    pub fn with_notation<T>(&self, zxids: Notation, word: impl FnOnce(&Wording<'_>) -> T) -> T {
        let guide = self.guide.as_ref();
        let people = guide.map(|it| it.client_names()).unwrap_or_default();
        let mut wording = Wording::new(zxids);
        wording.people = &people;
        wording.backups = guide.map_or(&[], |it| &it.backups);
        word(&wording)
    }
}

impl Assembly {
    /// Reads the map of a chapter whose `beat` line is already in the script.
    pub(super) fn add_map(&mut self, section: &Section, chapter: &str) {
        let Some((line, settings)) = &section.map else {
            return;
        };
        let all = &self.script.lines;
        let end = all.iter().position(|(_, it)| beat_of(it) == Some(chapter));
        let lines = all[..end.map_or(0, |it| it + 1)].to_vec();
        let block = read(*line, settings, &LessonScript { lines }, &mut self.problems);
        self.lesson.maps.push((chapter.to_owned(), block));
        if !section.questions.is_empty() && settings.get("visible").is_none() {
            self.advice.warn(*line, text!(
                "Students see this map only after they answer. To ask about it, add “visible: always” to this block. If they should predict it, add “visible: after-answer”.",
                "学生作答后才能看到这张故障图。要让学生看图作答，请在代码块中加上“visible: always”；要让他们先预测，请加上“visible: after-answer”。"
            ));
        }
    }

    /// Shows the last map at a further question of its chapter, if the author wants that.
    pub(super) fn keep_map_at(&mut self, question: &str) {
        if let Some((_, Some(block))) = self.lesson.maps.last_mut()
            && block.is_always_visible
        {
            block.also_at.push(question.to_owned());
        }
    }
}

/// Returns `None` after any mistake, because a map of something else would contradict the chapter's text.
fn read(
    line: u32,
    settings: &Settings,
    script: &LessonScript,
    problems: &mut Problems,
) -> Option<MapBlock> {
    let mut block = MapBlock {
        request: MapRequest::default(),
        compare: None,
        is_always_visible: false,
        also_at: Vec::new(),
        // The script's own errors are reported when all of it is parsed.
        program: script.program().ok()?,
        line,
    };
    let mut is_valid = true;
    for setting in settings.iter() {
        if let Err(why) = apply(&mut block, setting, script) {
            problems.warn(setting.line, cannot_be_made(why));
            is_valid = false;
        }
    }
    is_valid.then_some(block)
}

fn apply(block: &mut MapBlock, setting: &Setting, script: &LessonScript) -> Result<(), Text> {
    let (request, value) = (&mut block.request, &setting.value);
    match &*setting.key {
        "write" | "fact" if request.subject != Subject::WriteTo(None) => {
            return Err(text!(
                "A map is about one write or one fact. Remove this line.",
                "一张故障图只针对一次写入或一个条件，请删掉这一行。"
            ));
        }
        "write" if !value.starts_with('/') => {
            return Err(text!(
                "Write the path of a znode, such as /x.",
                "请写 znode 的路径，例如 /x。"
            ));
        }
        "write" => request.subject = Subject::WriteTo(Some(value.clone())),
        "fact" => request.subject = Subject::Fact(value.clone()),
        "from" => request.from = Some(beat_in(script, chapter_named(setting))?),
        "to" => request.to = Some(beat_in(script, chapter_named(setting))?),
        "fault" => {
            let all = Text::list(FaultKind::ALL.map(FaultKind::word));
            request.fault = FaultKind::from_word(value)
                .ok_or_else(|| text!("The faults are: {all}.", "可用的故障：{all}。"; all))?;
        }
        "visible" => match &*value.to_ascii_lowercase() {
            "always" => block.is_always_visible = true,
            "after-answer" => block.is_always_visible = false,
            _ => {
                return Err(text!(
                    "Write always or after-answer.",
                    "请写 always 或 after-answer。"
                ));
            }
        },
        "repair-after" => {
            request.repair_after = parse_duration(value)
                .ok_or_else(|| text!("Write a time such as 5s.", "请写一段时间，例如 5s。"))?;
        }
        _ => {
            with_rules(&block.program.config(), value).map_err(|it| it.problem.text())?;
            block.compare = Some(value.clone()).filter(|it| !it.is_empty());
        }
    }
    Ok(())
}

fn beat_in(script: &LessonScript, name: &str) -> Result<String, Text> {
    let beats = script.lines.iter().filter_map(|(_, it)| beat_of(it));
    match beats.clone().any(|it| it == name) {
        true => Ok(name.to_owned()),
        false => Err(text!(
            "Name this chapter or an earlier one: {all}.", "请写本章或更早一章的 id：{all}。";
            all = Text::list(beats.take(20))
        )),
    }
}

fn cannot_be_made(why: Text) -> Text {
    text!("This map cannot be made. {why}", "无法生成这张故障图。{why}"; why)
}

/// Reports the maps that cannot be made, and returns whether there is none. It finds their rows and columns within `steps`
/// steps in all, but does not wait for their cells.
pub(super) fn check(lesson: &Lesson, mut steps: u64, problems: &mut Problems) -> bool {
    let mut holds = lesson.maps.iter().all(|(_, it)| it.is_some());
    for block in lesson.maps.iter().filter_map(|(_, it)| it.as_ref()) {
        let mut explorer = block.explorer();
        while steps >= SLICE && explorer.is_busy() && explorer.view(&Wording::default()).is_none() {
            explorer.advance(SLICE);
            steps -= SLICE;
        }
        if let Some(error) = explorer.error() {
            problems.warn(block.line, cannot_be_made(error.text()));
            holds = false;
        }
    }
    holds
}
