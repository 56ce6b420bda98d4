//! Tells a corrected homework from another one.
//!
//! | Mark | Changes with | Decides |
//! | --- | --- | --- |
//! | id | a copy | under which key the work is stored; without one, the title does |
//! | version | the commands and the right answers | the practice questions |
//! | checksum | the task, the variants and `practice` | whether a grade gets a note |
//!
//! A file that was copied by hand has the id of its original. So two lessons with one id are the
//! same homework only if they also share the title or the version.
//!
//! Hand-ins and storage keys hold these hashes, so what goes into them must not change.

use std::ops::Range;

use pulldown_cmark::{CodeBlockKind, Event, HeadingLevel, Options, Parser, Tag};
use zablab_script::scenario::print;
use zablab_store::base::Order;

use super::student::{hash, one_line};
use super::{HandIn, Homework};
use crate::content::lesson::script::beat_of;
use crate::content::lesson::{FileImages, FrontMatter, Lesson, LessonFiles, with_plain_spelling};

impl LessonFiles {
    /// The `id` setting of a lesson or of a unit.
    pub fn id(&self) -> Option<String> {
        let id = one_line(&FrontMatter::read(&self.lesson).setting("id"));
        (!id.is_empty()).then_some(id)
    }

    /// The files of a new lesson or of a copy. The caller draws the random number.
    #[must_use]
    pub fn with_new_id(&self, random: u32) -> Self {
        self.with_id(&format!("{random:08x}"))
    }

    /// Writes the `id` setting in place of any earlier one.
    #[must_use]
    pub fn with_id(&self, id: &str) -> Self {
        let (text, images) = FileImages::split(&self.lesson);
        let mut text = with_plain_spelling(&text);
        if !text.ends_with('\n') {
            text.push('\n');
        }
        let line = format!("id: {id}\n");
        match IdPlace::in_text(&text) {
            IdPlace::Line(range) => text.replace_range(range, &line),
            IdPlace::NewBlock(at) => text.insert_str(at, &format!("```lesson\n{line}```\n\n")),
        }
        Self {
            lesson: images.appended_to(&text),
            translation: self.translation.clone(),
        }
    }
}

/// Where the `id` setting belongs, in bytes.
enum IdPlace {
    /// The line that counts now, or else an empty range in the first block of settings.
    Line(Range<usize>),
    NewBlock(usize),
}

impl IdPlace {
    fn in_text(text: &str) -> Self {
        let (mut line, mut new_block) = (None, None);
        let (mut depth, mut has_title, mut is_below_subheading) = (0_usize, false, false);
        let parser = Parser::new_ext(text, Options::ENABLE_YAML_STYLE_METADATA_BLOCKS);
        for (event, range) in parser.into_offset_iter() {
            let start = text[..range.start].rfind('\n').map_or(0, |at| at + 1);
            match &event {
                Event::Start(Tag::Heading { level, .. }) if depth == 0 => {
                    if *level == HeadingLevel::H1 && !has_title {
                        has_title = true;
                    } else {
                        new_block.get_or_insert(start);
                        is_below_subheading = true;
                        if *level <= HeadingLevel::H2 {
                            break;
                        }
                    }
                }
                Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) if depth == 0 => {
                    new_block.get_or_insert(start);
                    if info.trim().eq_ignore_ascii_case("lesson") {
                        let mut at = start;
                        for row in text[start..range.end].split_inclusive('\n') {
                            let own = at..at + row.len();
                            at = own.end;
                            if is_id_line(row) {
                                line = Some(own);
                            } else if !is_below_subheading {
                                line.get_or_insert(at..at);
                            }
                        }
                    }
                }
                _ => {}
            }
            match event {
                Event::Start(_) => depth += 1,
                Event::End(_) => depth -= 1,
                _ => {}
            }
        }
        line.map_or(Self::NewBlock(new_block.unwrap_or(text.len())), Self::Line)
    }
}

fn is_id_line(line: &str) -> bool {
    let setting = line.split_once([':', '：']);
    setting.is_some_and(|(key, _)| key.trim().eq_ignore_ascii_case("id"))
}

impl Lesson {
    /// The id that a correction of this lesson needs in order to find the students' work. Without
    /// an `id` setting, the title has served as one.
    pub fn work_id(&self) -> String {
        let id = self.files().id();
        id.unwrap_or_else(|| one_line(&self.title().en))
    }

    /// See [`Homework::version`].
    pub(crate) fn version(&self) -> u32 {
        let answers = self.graded_questions().flat_map(|it| &it.answers);
        let marks = answers.map(|it| if it.right { "x" } else { "" });
        hash(command_words(self.script()).chain(marks)) as u32
    }
}

impl HandIn {
    /// Whether it was made for this lesson, and not just for one with the same commands.
    pub fn is_for(&self, lesson: &Lesson) -> bool {
        let has_id = self.id.is_some() && self.id == lesson.files().id();
        self.title == one_line(&lesson.title().en) || has_id && self.version == lesson.version()
    }
}

fn command_words(script: &str) -> impl Iterator<Item = &str> {
    let commands = script.lines().filter(|it| beat_of(it).is_none());
    commands.flat_map(|it| it.split_whitespace().take_while(|it| !it.starts_with('#')))
}

impl Homework {
    /// The lesson's `id` setting.
    pub fn id(&self) -> Option<&str> {
        self.id.as_deref()
    }

    /// A hash of the lesson's commands and right answers. Editing the prose or the task does not
    /// change it.
    pub fn version(&self) -> u32 {
        self.lesson.version()
    }

    /// A hash of what decides a grade besides [`Self::version`]. Texts, hints and the solution
    /// are left out.
    pub(crate) fn checksum(&self) -> u32 {
        let mut words: Vec<String> = self.variants.iter().map(ToString::to_string).collect();
        words.extend(self.practice.words());
        if let Some(task) = self.lesson.task() {
            words.extend(command_words(&task.preamble).map(str::to_owned));
            let claims = task.goals.iter().flat_map(|it| &it.claims);
            let mut rules: Vec<String> = claims.map(print::claim).collect();
            match task.allowed.listed() {
                Some(verbs) => rules.extend(verbs.iter().map(|it| format!("allow {it}"))),
                None => rules.push("allow all".to_owned()),
            }
            rules.extend(task.faults_max.map(|most| format!("faults {most}")));
            rules.extend(task.is_typed.then(|| "consoles".to_owned()));
            rules.order_by(Ord::cmp);
            words.extend(rules);
        }
        hash(words.iter().map(String::as_str)) as u32
    }

    /// A hash of each question with its options. Another version keeps the answers to the
    /// questions that have stayed the same.
    pub(crate) fn question_marks(&self) -> Vec<String> {
        let marks = self.lesson.graded_questions().map(|question| {
            let options = question.answers.iter();
            let words = options.flat_map(|it| [&*it.text.en, if it.right { "x" } else { "" }]);
            format!("{:08x}", hash(words.chain([&*question.stem.en])) as u32)
        });
        marks.collect()
    }

    /// Whether a hand-in can be graded by this homework. It is enough that either the version or
    /// the title matches, so that a teacher can still fix the lesson after handing it out.
    pub fn is_meant_by(&self, hand_in: &HandIn) -> bool {
        hand_in.version == self.version() || hand_in.title == self.title()
    }

    /// Whether a hand-in has this lesson's id or, unless both have one, its title. That tells
    /// apart homework of the same version.
    pub(super) fn is_named_by(&self, hand_in: &HandIn) -> bool {
        if let Some((own, named)) = self.id.as_ref().zip(hand_in.id.as_ref()) {
            return own == named;
        }
        let named = [Some(&hand_in.title), hand_in.id.as_ref()];
        let mut own = self.titles().into_iter().chain(self.id.clone());
        own.any(|own| (named.iter().flatten()).any(|it| it.to_lowercase() == own.to_lowercase()))
    }

    /// The English title and the Chinese one. Work bears the latter if it was begun before a
    /// Chinese lesson got its translation.
    pub(crate) fn titles(&self) -> [String; 2] {
        [self.title(), one_line(&self.lesson.title().zh)]
    }

    pub(super) fn title(&self) -> String {
        one_line(&self.lesson.title().en)
    }
}
