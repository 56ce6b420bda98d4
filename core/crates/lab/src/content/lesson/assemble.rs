//! Builds a lesson from the outlines (parsed titles, sections and questions) of its file and of its translation.

use std::collections::BTreeSet;

use super::article_text::{ArticleText, PictureSetting};
use super::check::AnswerClaims;
use super::drawn::Drawn;
use super::guide::{Choice, Guide, Question};
use super::markdown::is_chinese;
use super::outline::{self, LessonOutline, Section};
use super::problem::{LessonProblem, Problems};
use super::prose::{Element, Explained, Node, Prose, plain};
use super::script::{LessonScript, beat_of};
use super::settings::{Setting, Settings};
use super::task_block::TaskLines;
use super::translation::{language, read_translation, tags};
use super::{Lesson, LessonChapter, LessonFiles, LessonSource, inferred};
use zablab_script::scenario::Program;
use zablab_script::scenario::parser::is_name;
use zablab_store::base::{Gather, Text};
use zablab_view::Lang;
use zablab_view::stage::Story;

/// The maximum number of answers that a question may have. More would not fit below the picture.
const ANSWERS_MAX: usize = 8;
/// The id of the chapter that is generated for the end of the set-up (the script before the first `##` heading).
const OPENING: &str = "start";

/// A part of the lesson, with the same part of the translation if there is one.
pub(super) type WithTranslation<'a, T> = (&'a T, Option<&'a T>);

pub(super) struct Assembly {
    lang: Lang,
    pub(super) lesson: Lesson,
    pub(super) guide: Guide,
    pub(super) script: LessonScript,
    pub(super) task_lines: TaskLines,
    claims: Vec<AnswerClaims>,
    pub(super) article: ArticleText,
    pub(super) explained: Explained,
    folds_why: bool,
    /// The ids that the author wrote. Generated ids must avoid them.
    reserved: BTreeSet<String>,
    /// The chapter ids that questions refer to, each with the line of the reference. They can be resolved only after all chapters
    /// are added.
    named_chapters: Vec<(u32, String)>,
    /// The chapter that was added last.
    previous: Option<String>,
    pub(super) problems: Problems,
    pub(super) advice: Problems,
}

pub(super) fn lesson(files: LessonFiles) -> Result<Lesson, Vec<LessonProblem>> {
    let mut problems = Problems::default();
    let Some(outline) = LessonOutline::read(&files.lesson, &mut problems) else {
        return Err(problems.sorted());
    };
    let translation = files.translation.as_deref();
    let translation = translation.and_then(|it| read_translation(it, &outline, &mut problems));
    let ids = outline.sections.iter().filter_map(|it| it.id.clone());
    let language = language(&outline, &mut problems);
    let mut assembly = Assembly {
        lang: language.side,
        lesson: Lesson::default(),
        guide: Guide::default(),
        script: outline.top.script.clone(),
        task_lines: TaskLines::default(),
        claims: Vec::new(),
        article: ArticleText::default(),
        explained: Explained::default(),
        folds_why: outline.top.settings.folds_why(&mut problems),
        reserved: ids.gather(),
        named_chapters: Vec::new(),
        previous: None,
        problems,
        advice: Problems::default(),
    };
    // The task depends on this setting, so it is read before the sections.
    let settings = &outline.top.settings;
    assembly.lesson.consoles = settings
        .get("consoles")
        .map(|_| settings.is_on("consoles", &mut assembly.problems));
    assembly.add_sections((&outline, translation.as_ref()));
    let top = (&outline.top, translation.as_ref().map(|it| &it.top));
    let mut whole = assembly.script.clone();
    whole.lines.extend(outline.checks.lines.iter().cloned());
    let first_chapter = outline.sections.first().map_or(u32::MAX, |it| it.line);
    if let Some(line) = whole.lift_ensemble_below(first_chapter) {
        assembly.problems.error(line, text!(
            "“ensemble” belongs to the set-up. Move this line into a zab block above the first ## heading.",
            "ensemble 属于准备工作，请把这一行移到第一个 ## 标题之前的 zab 代码块中。"
        ));
    }
    let program = whole.parse_leniently(&mut assembly.problems);
    assembly.add_top(top, program.as_ref());
    if let Some(config) = program.as_ref().map(Program::config) {
        for section in std::iter::once(&outline.top).chain(&outline.sections) {
            (section.settings).check_layout_server(&config, &mut assembly.problems);
        }
    }
    let drawn = Drawn::read(settings, &mut assembly.problems);
    if assembly.problems.has_error() {
        return Err(assembly.problems.sorted());
    }
    let about = assembly.text(top, |it| plain(&it.prose));
    let summary = assembly.text(top, |section| {
        plain(section.prose.get(..1).unwrap_or_default())
    });
    let mut article_warnings = assembly.dead_links((&outline, translation.as_ref()));
    article_warnings.extend(outline.misplaced_pictures());
    article_warnings.extend(outline.doubts.all);
    let mut formula_lines = outline.formula_lines;
    translation
        .iter()
        .for_each(|it| formula_lines.extend(&it.formula_lines));
    for question in assembly
        .guide
        .questions
        .iter()
        .filter(|it| it.head_is_answer)
    {
        for (right, lang) in question
            .answers
            .iter()
            .filter(|it| it.right)
            .flat_map(|it| [(it, Lang::En), (it, Lang::Zh)])
        {
            formula_lines.quote(right.text.get(lang), question.head.get(lang));
        }
    }
    Ok(Lesson {
        script: assembly.script.text().into(),
        drawn: drawn.unwrap_or_else(|| inferred::drawn(&assembly.lesson, &assembly.guide, &about)),
        guide: Some(assembly.guide),
        source: LessonSource {
            files,
            lang: translation.is_none().then_some(assembly.lang),
            lang_tags: tags(&language, translation.as_ref()),
            summary,
            article: assembly.article,
            article_warnings,
            formula_lines,
            script: assembly.script,
            checks: outline.checks,
            claims: assembly.claims,
            task_lines: assembly.task_lines,
            warnings: assembly.problems.sorted(),
            advice: assembly.advice.all,
        },
        ..assembly.lesson
    })
}

impl Assembly {
    /// Extracts a value from the original and from its translation, and returns both as English, then Chinese. An untranslated
    /// value falls back to the original, so each comes with the language that it is actually written in.
    pub(super) fn both<T, U: Default + PartialEq>(
        &self,
        (own, other): WithTranslation<T>,
        of: impl Fn(&T) -> U,
    ) -> [(Lang, U); 2] {
        let translated = other.map(&of).filter(|it| *it != U::default());
        let translated =
            translated.map_or_else(|| (self.lang, of(own)), |it| (self.lang.other(), it));
        match self.lang {
            Lang::En => [(self.lang, of(own)), translated],
            Lang::Zh => [translated, (self.lang, of(own))],
        }
    }

    pub(super) fn text<T>(&self, pair: WithTranslation<T>, of: impl Fn(&T) -> String) -> Text {
        let [(_, en), (_, zh)] = self.both(pair, of);
        Text::new(en, zh)
    }

    fn add_sections(&mut self, (outline, other): WithTranslation<LessonOutline>) {
        let sections = outline.sections.iter().enumerate();
        let sections = sections.map(|(at, it)| (it, other.map(|other| &other.sections[at])));
        let (tasks, chapters): (Vec<_>, Vec<_>) = sections.partition(|(it, _)| it.task.is_some());
        let top = (&outline.top, other.map(|it| &it.top));
        self.article.problem = self.passage(top);
        self.article.sources =
            Prose::without_terms(self.both((outline, other), |it| it.sources.clone()));
        let mut scripts = std::iter::once(top.0).chain(&outline.sections);
        if !scripts.any(|it| it.script.has_commands()) {
            self.problems.error(1, text!(
                "This file has no script. Put the commands into a code block that begins with ```zab.",
                "这个文件里没有脚本。请把命令写在以 ```zab 开头的代码块中。"
            ));
        }
        // The set-up is not animated. If the first chapter has commands, the reader needs a starting point from which to watch
        // them, so a "Start" chapter is added.
        let is_watched = chapters
            .first()
            .is_none_or(|(it, _)| it.script.has_commands());
        if is_watched || !outline.top.questions.is_empty() {
            let id = self.free_id(OPENING);
            self.article.opening = Some(id.clone());
            self.add_chapter(top, id, text!("Start", "开始"), chapters.is_empty());
        } else {
            self.article.introduction = Prose::without_terms(self.both(top, |it| it.prose.clone()));
        }
        for (at, pair) in chapters.iter().enumerate() {
            let id = self.chapter_id(pair.0, at + 1);
            self.script
                .lines
                .extend(pair.0.script.lines.iter().cloned());
            let name = self.text(*pair, |it| it.heading.clone());
            self.add_chapter(*pair, id.clone(), name, at + 1 == chapters.len());
            let passage = self.passage(*pair);
            if !passage.is_empty() {
                self.article.passages.push((id, passage));
            }
        }
        let chapters_of_claims = self.claims.iter().map(|it| (&it.chapter_line, &it.chapter));
        for (line, id) in
            chapters_of_claims.chain(self.named_chapters.iter().map(|(line, id)| (line, id)))
        {
            if !self.lesson.chapters.contains_key(id) {
                self.problems.warn(*line, no_chapter(id, &self.lesson));
            }
        }
        // If a question's `explained-at` setting names a chapter that does not exist, show the feedback right after the answer,
        // or it would never appear.
        for question in &mut self.guide.questions {
            if !self.lesson.chapters.contains_key(&question.then) {
                question.then.clear();
            }
        }
        for (at, task) in tasks.into_iter().enumerate() {
            if !task.0.passage.is_empty() {
                self.problems
                    .warn(task.0.line, outline::misplaced_passage());
            }
            if let Some((line, _)) = task.0.map {
                self.problems.warn(line, outline::misplaced_map());
            }
            if let Some((line, _)) = task.0.experiment {
                (self.problems).warn(line, super::experiment_block::misplaced());
            }
            if at == 0
                && chapters
                    .last()
                    .is_some_and(|(last, _)| last.line > task.0.line)
            {
                self.problems.warn(task.0.line, text!(
                    "This task is shown after the last chapter. Move it to the end of the file.",
                    "任务总是显示在最后一章之后，请把它移到文件末尾。"
                ));
            }
            self.add_task(task, at == 0);
        }
    }

    fn dead_links(&self, (own, other): WithTranslation<LessonOutline>) -> Vec<LessonProblem> {
        let mut problems = Problems::default();
        for outline in std::iter::once(own).chain(other) {
            for (line, slug) in &outline.unknown_links {
                let names = [slug.as_str(), slug.trim_start_matches("ch-")];
                if !names
                    .iter()
                    .any(|id| self.lesson.chapters.contains_key(*id))
                {
                    problems.warn(*line, text!(
                        "No heading is called #{slug}. Write the heading's words in lower case, with hyphens for spaces.",
                        "找不到 #{slug} 对应的标题。请照标题的文字来写，字母用小写，空格换成连字符。"; slug
                    ));
                }
            }
            problems.in_translation = true;
        }
        problems.all
    }

    pub(super) fn chapter_prose(
        &self,
        texts: [(Lang, Vec<Node>); 2],
        is_last: bool,
        explained: &mut Explained,
    ) -> Prose {
        let texts = texts.map(|(lang, nodes)| (lang, with_takeaway(&nodes, is_last)));
        if self.folds_why {
            Prose::folding_why(texts, explained)
        } else {
            Prose::new(texts, explained)
        }
    }

    fn chapter_id(&mut self, section: &Section, number: usize) -> String {
        match &section.id {
            Some(id) if is_name(id) && !self.lesson.chapters.contains_key(id) => return id.clone(),
            Some(id) => self.problems.warn(section.line, text!(
                "“{id}” cannot name this chapter. An id is used once, begins with a letter, and has at most 40 letters, digits, - and _.",
                "“{id}”不能用作这一章的 id。id 不能重复，须以字母开头，最多 40 个字母、数字、- 或 _。"; id
            )),
            None => {}
        }
        let heading = section.heading.to_ascii_lowercase();
        let words = heading.split(|it: char| !it.is_ascii_alphanumeric());
        let slug = words
            .filter(|it| !it.is_empty())
            .collect::<Vec<_>>()
            .join("-");
        let is_good = is_name(&slug) && !heading.contains(is_chinese) && self.is_free(&slug);
        self.free_id(&if is_good {
            slug
        } else {
            format!("chapter-{number}")
        })
    }

    fn is_free(&self, id: &str) -> bool {
        !self.reserved.contains(id) && !self.lesson.chapters.contains_key(id)
    }

    fn free_id(&self, wanted: &str) -> String {
        if self.is_free(wanted) {
            return wanted.to_owned();
        }
        // Leave room for a numeric suffix, because an id may have at most 40 characters.
        let stem: String = wanted.chars().take(32).collect();
        let mut numbered = (self.lesson.chapters.len() + 1..).map(|n| format!("{stem}-{n}"));
        numbered.find(|it| self.is_free(it)).unwrap_or_default()
    }

    /// Adds a chapter. A `beat` (the script command that marks where a chapter pauses) can have only one question, so each
    /// further question gets its own `beat` at the same step.
    fn add_chapter(
        &mut self,
        pair: WithTranslation<Section>,
        mut id: String,
        name: Text,
        is_last: bool,
    ) {
        let section = pair.0;
        let pace = section.settings.get("pace");
        let goes_by_moves = pace.is_some_and(|it| it.value.eq_ignore_ascii_case("move"));
        if let Some(pace) = pace.filter(|_| !goes_by_moves) {
            let what = text!(
                "Write “pace: move”, or leave this line out.",
                "请写“pace: move”，或删掉这一行。"
            );
            self.problems.warn(pace.line, what);
        }
        let button = self.text(pair, |it| it.settings.value("button"));
        if let Some(previous) = self
            .previous
            .as_ref()
            .and_then(|it| self.lesson.chapters.get_mut(it))
        {
            previous.next = button;
        }
        let mut question_texts = self.question_texts(pair, is_last).into_iter();
        let mut explained = std::mem::take(&mut self.explained);
        let prose = self.chapter_prose(
            self.both(pair, Section::played_prose),
            is_last,
            &mut explained,
        );
        self.explained = explained;
        let mut chapter = LessonChapter {
            name,
            caption: prose.plain(),
            prose,
            spotlight: section.settings.shown(&mut self.problems),
            goes_by_moves,
            next: Text::default(),
        };
        if let Some(picture) = section.settings.get("picture") {
            self.article.pictures.push(PictureSetting {
                chapter: id.clone(),
                line: picture.line,
                words: picture.value.clone(),
            });
        }
        let mut shown = chapter.spotlight.split(' ');
        if let Some(show) = section.settings.get("show")
            && shown.any(|it| it.eq_ignore_ascii_case(Story::BYTES))
        {
            self.article.bytes.push(PictureSetting {
                chapter: id.clone(),
                line: show.line,
                words: chapter.spotlight.clone(),
            });
        }
        let layout = section.settings.layout(&mut self.problems);
        for at in 0..section.questions.len().max(1) {
            if at > 0 {
                id = self.free_id(self.previous.as_deref().unwrap_or_default());
                // Further questions do not repeat the chapter's text. The reader has already seen it, and copies would multiply
                // the lesson's size.
                (chapter.prose, chapter.caption) = Default::default();
            }
            // End the chapter with a `beat` (the command at which it pauses), unless the author has already written one so that
            // script lines can follow the pause.
            if !section
                .script
                .lines
                .iter()
                .any(|(_, it)| at == 0 && beat_of(it) == Some(&id))
            {
                let line = (section.line.max(1), format!("beat {id}"));
                self.script.lines.push(line);
            }
            self.lesson.chapters.insert(id.clone(), chapter.clone());
            (self.lesson.chapter_layouts).extend(layout.map(|it| (id.clone(), it)));
            if at == 0 {
                self.add_map(section, &id);
            } else if section.map.is_some() {
                self.keep_map_at(&id);
            }
            self.add_experiment(pair, &id, at == 0);
            if let Some(question) = section.questions.get(at) {
                let question = (question, pair.1.map(|it| &it.questions[at]));
                self.add_question(question, &id, section.experiment.is_none());
                self.article
                    .questions
                    .extend(question_texts.next().map(|text| (id.clone(), text)));
            }
            self.previous = Some(id.clone());
        }
    }

    fn add_question(
        &mut self,
        pair: WithTranslation<outline::QuestionOutline>,
        chapter: &str,
        is_graded: bool,
    ) {
        let (question, count) = (pair.0, pair.0.answers.len());
        let right = question.answers.iter().filter(|it| it.is_right).count();
        if right != 1 {
            return self.problems.error(
                question.line,
                text!(
                    "This question has {right} right answers. Mark exactly one with [x].",
                    "这个问题有 {right} 个正确选项。请用 [x] 标出唯一的一个。"; right
                ),
            );
        }
        if count > ANSWERS_MAX {
            return self.problems.error(
                question.line,
                text!(
                    "This question has {count} answers. Keep at most {most}.",
                    "这个问题有 {count} 个选项，最多只能有 {most} 个。"; count, most = ANSWERS_MAX
                ),
            );
        }
        let checked_at = question.settings.get("checked-at");
        let mut answers = Vec::new();
        for (at, answer) in question.answers.iter().enumerate() {
            let reply = |it: &outline::QuestionOutline| {
                // The player shows what follows a question once that is answered.
                [&it.answers[at].reply[..], &it.explanation, &it.after].concat()
            };
            // The user sees the feedback for only one answer, so the feedback of each answer explains its glossary terms afresh.
            let reply = Prose::new(self.both(pair, reply), &mut self.explained.clone());
            answers.push(Choice {
                text: self.text(pair, |it| it.answers[at].text.clone()),
                why: reply.plain(),
                reply,
                right: answer.is_right,
            });
            if !answer.claims.is_empty() {
                self.claims.push(AnswerClaims {
                    line: answer.line,
                    is_right: answer.is_right,
                    claims: answer.claims.clone(),
                    asked_at: chapter.to_owned(),
                    chapter: checked_at.map_or(chapter, chapter_named).to_owned(),
                    chapter_line: checked_at.map_or(answer.line, |it| it.line),
                });
            }
        }
        let right = answers.iter().find(|it| it.right).map(|it| it.text.clone());
        let summary = self.text(pair, |it| it.settings.value("summary"));
        let usual = || text!("The answer: {right}", "答案：{right}"; right = as_sentence(right.unwrap_or_default()));
        let explained_at = question.settings.get("explained-at");
        self.named_chapters
            .extend(explained_at.map(|it| (it.line, chapter_named(it).to_owned())));
        let quiet = question.settings.is_on("hide-data", &mut self.problems);
        self.guide.questions.push(Question {
            at: chapter.to_owned(),
            stem: self.text(pair, |it| it.stem.clone()),
            hint: self.text(pair, |it| it.settings.value("hint")),
            then: explained_at.map_or("", chapter_named).to_owned(),
            quiet,
            answers,
            head_is_answer: summary.is_empty(),
            head: if summary.is_empty() { usual() } else { summary },
            joins: question.settings.list("bracket"),
            joined: self.text(pair, |it| it.settings.value("bracket-text")),
            is_graded,
        });
    }

    fn add_top(&mut self, pair: WithTranslation<Section>, program: Option<&Program>) {
        let settings = &pair.0.settings;
        self.lesson.title = self.text(pair, |it| it.heading.clone());
        if pair.0.heading.is_empty() {
            self.lesson.title = text!("Untitled lesson", "未命名课程");
            let what = text!(
                "The lesson has no title. Begin it with “# Your title”.",
                "课程没有标题。请以“# 标题”开头。"
            );
            self.problems.warn(pair.0.line.max(1), what);
        }
        if let Some(format) = settings.get("format").filter(|it| it.value != "1") {
            self.problems.warn(
                format.line,
                text!(
                    "This version of ZabLab knows format 1 only, and reads the lesson as that.",
                    "这个版本的 ZabLab 只认识格式 1，将按格式 1 读取。"
                ),
            );
        }
        if let Some(program) = program {
            self.add_settings(pair, program);
        }
    }

    /// Returns the chapter id that the setting `key` names. If the lesson has no such chapter, it warns and returns `None`.
    pub(super) fn chapter_in(&mut self, settings: &Settings, key: &str) -> Option<String> {
        let setting = settings.get(key)?;
        let id = chapter_named(setting);
        if !self.lesson.chapters.contains_key(id) {
            self.problems
                .warn(setting.line, no_chapter(id, &self.lesson));
            return None;
        }
        Some(id.to_owned())
    }
}

/// Adds a full stop to an answer that has none, because a small embedded view prints the feedback right after the answer, on
/// the same line.
fn as_sentence(answer: Text) -> Text {
    let ended = |it: &str, stop: char| match it.ends_with(char::is_alphanumeric) {
        // A lesson in one language has the same text in both.
        true if it.contains(is_chinese) => format!("{it}。"),
        true => format!("{it}{stop}"),
        false => it.to_owned(),
    };
    Text::new(ended(&answer.en, '.'), ended(&answer.zh, '。'))
}

/// Returns the chapter id in a setting, without the leading `#` that authors often copy from the heading.
pub(super) fn chapter_named(setting: &Setting) -> &str {
    setting.value.trim_start_matches('#')
}

fn no_chapter(id: &str, lesson: &Lesson) -> Text {
    let ids = Text::list(lesson.chapters.keys().take(20));
    text!("There is no chapter “{id}”. The chapters are: {ids}.", "没有“{id}”这一章。现有章节：{ids}。"; id, ids)
}

/// Marks the takeaway, the paragraph with the lesson's main point. That is any paragraph that begins with a bold "Remember:", or
/// an entirely bold paragraph in the last chapter.
fn with_takeaway(nodes: &[Node], is_last: bool) -> Vec<Node> {
    let is_takeaway = |inner: &[Node]| match inner {
        [Node::Element(Element::Strong, _)] if is_last => true,
        [Node::Element(Element::Strong, bold), ..] => {
            let word = plain(bold).to_ascii_lowercase();
            matches!(word.trim_end_matches([':', '：']), "remember" | "记住")
        }
        _ => false,
    };
    let marked = |node: &Node| match node {
        Node::Element(Element::Paragraph, inner) if is_takeaway(inner) => {
            Node::Element(Element::Takeaway, inner.clone())
        }
        other => other.clone(),
    };
    nodes.iter().map(marked).collect()
}
