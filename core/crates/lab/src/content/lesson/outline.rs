//! The outline of one Markdown file: its title, sections and questions. A lesson and its translation are both parsed into this
//! form.

use super::comments::{EMPTY_COMMENT, public_text};
use super::experiment_block;
use super::images::{FileImages, images_too_large};
use super::markdown::{self, AnswerItem, Block, FileContext, one_line, split_id, subheading};
use super::passage::{self, ARTICLE, SOURCES};
use super::problem::{LessonProblem, Problems};
use super::prose::{Element, FormulaLines, Node, plain};
use super::script::{LessonScript, verb_of};
use super::settings::{SettingScope, Settings};
use super::slugs::Slugs;
use super::{FILE_BYTES_MAX, IMAGES_BYTES_MAX, LESSON_BYTES_MAX};
use zablab_store::base::Text;

#[derive(Debug, Default)]
pub(super) struct LessonOutline {
    /// The section before the first `##`. Its heading is the lesson's title, and its script is the set-up, which runs before the
    /// reader sees anything.
    pub(super) top: Section,
    pub(super) sections: Vec<Section>,
    pub(super) sources: Vec<Node>,
    /// The script lines from code blocks tagged `zab check`. They check the lesson, and are left out of the script that is
    /// played.
    pub(super) checks: LessonScript,
    pub(super) images: FileImages,
    pub(super) formula_lines: FormulaLines,
    /// The links that name no heading of this file, each with its line and its slug.
    pub(super) unknown_links: Vec<(u32, String)>,
    /// The warnings that only the author gets.
    pub(super) doubts: Problems,
}

/// A chapter or a task.
#[derive(Debug, Default)]
pub(super) struct Section {
    pub(super) line: u32,
    pub(super) heading: String,
    /// The `{#id}` after the heading.
    pub(super) id: Option<String>,
    pub(super) settings: Settings,
    pub(super) script: LessonScript,
    pub(super) prose: Vec<Node>,
    /// The text that only the article shows.
    pub(super) passage: Vec<Node>,
    pub(super) questions: Vec<QuestionOutline>,
    /// The settings of the exercise, if the section has a code block tagged `task`.
    pub(super) task: Option<Settings>,
    /// The script that solves the exercise, from the section's code blocks tagged `zab solution`.
    pub(super) solution: LessonScript,
    /// The client writes that the lesson tracks, each as the line number and settings of a code block tagged `write`. Only the
    /// section before the first chapter has any.
    pub(super) writes: Vec<(u32, Settings)>,
    /// The line number and settings of the chapter's code block tagged `map`.
    pub(super) map: Option<(u32, Settings)>,
    /// The line number and script of the chapter's code block tagged `experiment`.
    pub(super) experiment: Option<(u32, String)>,
    /// The number of subheadings so far that are no questions.
    subheadings: usize,
    /// How many of them stand above the picture, which follows the text before any question.
    subheadings_above_picture: usize,
    /// The line of each `zab` block that moves the run on, and the number of subheadings above it.
    blocks: Vec<(u32, usize)>,
}

#[derive(Debug, Default)]
pub(super) struct QuestionOutline {
    pub(super) line: u32,
    level: u8,
    pub(super) stem: String,
    pub(super) settings: Settings,
    /// The text between the question and its answers.
    pub(super) context: Vec<Node>,
    pub(super) answers: Vec<AnswerItem>,
    /// The text below the answers. It may give the answer away, so it is shown only with the feedback.
    pub(super) explanation: Vec<Node>,
    /// The footnotes at the end of the question, and the text from the heading that ends it.
    pub(super) after: Vec<Node>,
    has_ended: bool,
}

impl LessonOutline {
    pub(super) fn read(text: &str, problems: &mut Problems) -> Option<Self> {
        Self::read_with(text, &FileImages::default(), problems)
    }

    /// Reads a translation, which can show the images of its `original` besides its own.
    pub(super) fn read_with(
        file: &str,
        original: &FileImages,
        problems: &mut Problems,
    ) -> Option<Self> {
        let (text, mut images) = FileImages::split(file);
        if text.len() > LESSON_BYTES_MAX {
            problems.error(1, super::too_large());
            return None;
        }
        if images.bytes() > IMAGES_BYTES_MAX || file.len() > FILE_BYTES_MAX {
            problems.error(1, images_too_large());
            return None;
        }
        images.inherit(original);
        let mut outline = Self {
            images,
            ..Self::default()
        };
        let text = outline.take_front_matter(markdown::with_plain_spelling(&text));
        let file = &mut FileContext {
            images: &outline.images,
            formula_lines: &mut outline.formula_lines,
            problems,
            headings: Slugs::default(),
            heading_links: Vec::new(),
        };
        let mut blocks = markdown::blocks(&text, file);
        super::rules_links::redirect(&mut blocks, file);
        file.heading_links
            .retain(|(_, slug)| !file.headings.leads_somewhere(slug));
        outline.unknown_links = std::mem::take(&mut file.heading_links);
        for (asks, block) in answers_follow(&blocks).into_iter().zip(blocks) {
            outline.add(block, asks, problems);
        }
        Some(outline)
    }

    /// Warns of each block whose chapter has its only picture under another subheading.
    pub(super) fn misplaced_pictures(&self) -> Vec<LessonProblem> {
        let mut problems = Problems::default();
        for chapter in self.sections.iter().filter(|it| it.task.is_none()) {
            for (line, subheadings) in &chapter.blocks {
                if *subheadings != chapter.subheadings_above_picture {
                    problems.warn(*line, text!(
                        "The picture of this block stands under another subheading, because a chapter has only one. Turn the subheadings of this chapter into ## headings.",
                        "一章只有一张图，所以这个代码块的图会出现在别的小标题下。请把这一章的小标题改成 ## 标题。"
                    ));
                }
            }
        }
        problems.all
    }

    /// Reads the YAML front matter that site generators use. Only `title`, `lang` and `minutes` are taken from it. Returns the
    /// text with blank lines in place of the front matter, so that line numbers stay the same.
    fn take_front_matter(&mut self, text: String) -> String {
        let lines: Vec<&str> = text.split('\n').collect();
        let is_end = |line: &&str| matches!(line.trim_end(), "---" | "...");
        let end = lines.iter().skip(1).position(is_end);
        let Some(end) = end.filter(|_| lines[0].trim_end() == "---") else {
            return text;
        };
        let yaml = &lines[1..=end];
        let title = yaml.iter().find_map(|it| it.strip_prefix("title:"));
        let title = public_text(title.unwrap_or_default().trim()).replace(EMPTY_COMMENT, "");
        let title = title.trim().trim_matches(['"', '\'']);
        title.trim().clone_into(&mut self.top.heading);
        // Other keys, such as `format` and `name`, are ignored even though they are lesson settings too, because site generators
        // give them different meanings.
        let is_ours = |it: &str| ["lang:", "minutes:"].iter().any(|key| it.starts_with(key));
        let ours: Vec<&str> = yaml
            .iter()
            .map(|it| if is_ours(it) { *it } else { "" })
            .collect();
        let (settings, unheard) = (&mut self.top.settings, &mut Problems::default());
        settings.read(&ours.join("\n"), 1, SettingScope::Top, unheard);
        "\n".repeat(end + 2) + &lines[end + 2..].join("\n")
    }

    /// Adds a Markdown block to the outline. If the block is a `###` or deeper heading, `asks` says whether answers follow
    /// it, which makes it a question.
    fn add(&mut self, (line, block): (u32, Block), asks: bool, problems: &mut Problems) {
        let mut words_and_id = |nodes: &[Node]| {
            let whole = one_line(nodes, line, &mut self.formula_lines, problems);
            let (words, id) = split_id(&whole);
            self.formula_lines.shorten(&whole, &words);
            (words, id)
        };
        let is_top = self.sections.is_empty();
        let section = self.sections.last_mut().unwrap_or(&mut self.top);
        match block {
            Block::Fence(info, text) if info.starts_with("zab") && has_fence(&text) => {
                problems.error(line, text!(
                    "This block is not closed. Write ``` on a line of its own below its last command.",
                    "这个代码块没有结束。请在最后一条命令下面单独写一行 ```。"
                ));
                // The commands usually end at the first blank line, and later blocks need them.
                let lines = text.lines().take_while(|it| !it.is_empty() && !has_fence(it));
                let commands = Vec::from_iter(lines).join("\n");
                self.add((line, Block::Fence(info, commands)), asks, problems);
            }
            Block::Heading(1, title) if is_top && section.line == 0 => {
                (section.line, section.heading) = (line, words_and_id(&title).0);
            }
            Block::Heading(1 | 2, heading) => {
                let (heading, id) = words_and_id(&heading);
                self.sections.push(Section {
                    line,
                    heading,
                    id,
                    ..Section::default()
                });
            }
            Block::Heading(level, stem) if asks => section.questions.push(QuestionOutline {
                level,
                line,
                stem: words_and_id(&stem).0,
                ..QuestionOutline::default()
            }),
            Block::Heading(level, heading) => {
                if plain(&heading).ends_with(['?', '？']) {
                    problems.warn(line, text!(
                        "This question has no answers, so it is only shown. List them as “- [ ] wrong” and “- [x] right”.",
                        "这个问题没有选项，只会显示为文字。请用“- [ ] 错误”“- [x] 正确”列出选项。"
                    ));
                }
                section.subheadings += 1;
                section.subheadings_above_picture += usize::from(section.questions.is_empty());
                section.add_prose(subheading(level, heading));
            }
            Block::Fence(info, text) => match (info.as_str(), section.questions.last_mut()) {
                ("zab check", _) => self.checks.add_block(line, &text),
                ("zab solution", _) => section.solution.add_block(line, &text),
                ("task", _) => {
                    let task = section.task.get_or_insert_default();
                    task.read(&text, line, SettingScope::Task, problems);
                }
                ("write", _) => {
                    let mut write = Settings::default();
                    write.read(&text, line, SettingScope::Write, problems);
                    self.top.writes.push((line, write));
                }
                ("map", None) if !is_top && section.map.is_none() && section.experiment.is_none() => {
                    let (_, map) = section.map.insert((line, Settings::default()));
                    map.read(&text, line, SettingScope::Map, problems);
                }
                ("map", _) => problems.warn(line, misplaced_map()),
                ("lesson", Some(question)) => {
                    question.settings.read(&text, line, SettingScope::Question, problems);
                }
                ("lesson", None) => {
                    let place = if is_top { SettingScope::Top } else { SettingScope::Chapter };
                    section.settings.read(&text, line, place, problems);
                }
                ("zab", _) => {
                    if text.lines().filter_map(verb_of).any(|it| it != "expect") {
                        section.blocks.push((line, section.subheadings));
                    }
                    section.script.add_block(line, &text);
                }
                _ => problems.warn(line, text!(
                    "This block is ignored. Write zab, zab check, zab solution, lesson, map, task or write behind its fence.",
                    "这个代码块被忽略了。它的类型应为 zab、zab check、zab solution、lesson、map、task 或 write。"
                )),
            },
            Block::Answers(answers) => {
                if section.questions.is_empty() {
                    problems.warn(line, text!(
                        "These answers have no question. Write it above them as a ### heading.",
                        "这些选项没有对应的问题。请在上方用 ### 标题写出问题。"
                    ));
                    section.questions.push(QuestionOutline {
                        line,
                        level: 3,
                        ..QuestionOutline::default()
                    });
                }
                if let Some(question) = section.questions.last_mut() {
                    if !question.explanation.is_empty() {
                        problems.warn(line, text!(
                            "These answers join those above, and the text between them is shown after all answers. Move that text, or begin a new question with ###.",
                            "这些选项会并入上面的选项，夹在中间的文字会显示在全部选项之后。请移走这段文字，或用 ### 另起一个问题。"
                        ));
                    }
                    question.answers.extend(answers);
                }
            }
            Block::Prose(node) if let Some(blocks) = passage::marked(&node, SOURCES) => {
                self.sources.extend(blocks);
            }
            Block::Prose(node) if let Some(blocks) = passage::marked(&node, ARTICLE) => {
                // Shown above the question, it might give the answer away.
                match section.questions.is_empty() {
                    true => section.passage.extend(blocks),
                    false => problems.warn(line, misplaced_passage()),
                }
            }
            Block::Prose(node) => match experiment_block::tagged(&node) {
                Some(text) if !experiment_block::is_meant(text, problems.in_translation) => {
                    experiment_block::warn_of_plain_script(line, text, &mut self.doubts);
                    section.add_prose(node);
                }
                Some(text) if !is_top && section.has_room_for_experiment() => {
                    section.experiment = Some((line, text.to_owned()));
                }
                Some(_) => problems.warn(line, experiment_block::misplaced()),
                None => section.add_prose(node),
            },
        }
    }
}

impl Section {
    const fn has_room_for_experiment(&self) -> bool {
        self.map.is_none() && self.experiment.is_none() && self.questions.is_empty()
    }

    /// The player has no room between a question and its answers, so that text joins the chapter's.
    pub(super) fn played_prose(&self) -> Vec<Node> {
        let contexts = self.questions.iter().flat_map(|question| &question.context);
        self.prose.iter().chain(contexts).cloned().collect()
    }

    fn add_prose(&mut self, node: Node) {
        let Some(question) = self.questions.last_mut() else {
            return self.prose.push(node);
        };
        question.has_ended |= matches!(
            node,
            Node::Element(Element::Heading { level, .. }, _) if level <= question.level
        );
        let is_after = question.has_ended || matches!(node, Node::Element(Element::Footnote(_), _));
        if !is_after {
            // The explanation goes on, so the footnotes so far stand within it.
            question.explanation.append(&mut question.after);
        }
        let is_next_to_answer = question.explanation.is_empty();
        match (question.answers.last_mut(), node) {
            (None, node) => question.context.push(node),
            (Some(_), node) if is_after => question.after.push(node),
            // The feedback for an answer is a block quote below it. If the author did not indent the quote, Markdown puts it
            // outside the list of answers, but it still belongs to the last answer.
            (Some(answer), Node::Element(Element::Quote, reply))
                if answer.reply.is_empty() && is_next_to_answer =>
            {
                answer.reply = reply;
            }
            (Some(_), node) => question.explanation.push(node),
        }
    }
}

pub(super) fn misplaced_passage() -> Text {
    text!(
        "An [!ARTICLE] passage is ignored here. Move it into a chapter, above any question.",
        "[!ARTICLE] 段落写在这里不会显示。请把它移到某一章中，放在问题之前。"
    )
}

pub(super) fn misplaced_map() -> Text {
    text!(
        "This map is ignored. A ## chapter can have one map, above its questions.",
        "这张故障图被忽略了。每个 ## 章节最多一张，须写在问题之前。"
    )
}

/// For each block, whether answers come before the next heading.
fn answers_follow(blocks: &[(u32, Block)]) -> Vec<bool> {
    let (mut all, mut follow) = (vec![false; blocks.len()], false);
    for (at, (_, block)) in blocks.iter().enumerate().rev() {
        all[at] = follow;
        match block {
            Block::Answers(_) => follow = true,
            Block::Heading(..) => follow = false,
            _ => {}
        }
    }
    all
}

fn has_fence(text: &str) -> bool {
    text.lines().any(|it| it.starts_with("```"))
}
