//! Loads the lessons that a unit lists, and collects the problems of all files.

use std::collections::BTreeMap;
use std::pin::pin;
use std::sync::Arc;
use std::task::{Context, Poll, Waker};

use super::listing::{ListedLesson, Listing, around_lists, is_unit};
use super::{Course, CourseFiles, LinkTarget, UnitEntry};
use crate::content::gallery::Library;
use crate::content::lesson::{
    Introduction, Lesson, LessonFiles, LessonProblem, original_name, translation_names,
};
use crate::teaching::homework::Variants;
use zablab_store::base::{Gather, Order, Text};
use zablab_view::Lang;

/// Where the files of a unit come from. Paths are relative to the unit's folder.
pub trait UnitSource {
    /// Returns the text of a file. All listed files are requested before the first is awaited, so a source can fetch them
    /// concurrently.
    fn file(&self, path: &str) -> impl Future<Output = Result<String, Text>>;

    /// Whether the file is known to exist. A web source returns false instead of probing, because browsers log every failed
    /// request as an error.
    fn has(&self, path: &str) -> bool;

    /// Returns the bytes of the image that the file at `path` shows as `address`, or `None` if the source has no such image.
    /// The unit's own file has an empty path.
    fn image(
        &self,
        path: &str,
        address: String,
    ) -> impl Future<Output = Option<Result<Vec<u8>, Text>>> {
        let _ = (path, address);
        std::future::ready(None)
    }

    /// The built-in lesson of this id.
    fn built_in(&self, id: &str) -> impl Future<Output = Result<Arc<Lesson>, Text>>;
}

/// The result of loading a unit.
#[derive(Clone, Debug)]
pub struct Reading {
    /// `None` if any file has an error.
    pub course: Option<Course>,
    /// The report on the unit's own file.
    pub unit: FileReport,
    /// The report on each lesson file that was found.
    pub lessons: Vec<FileReport>,
}

/// What is wrong with a file and its translation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FileReport {
    /// The path of the file, then that of its translation if it has one. The list is empty in the report on the unit's own file.
    pub paths: Vec<String>,
    /// The problems, in the order of their lines.
    pub problems: Vec<LessonProblem>,
    /// Whether the files have no error, and none of the lesson's `expect` assertions has failed.
    pub holds: bool,
    /// The variants for homework, if the check has searched for them.
    pub variants: Option<Variants>,
}

/// Returns the bundled lesson with this id.
///
/// # Errors
///
/// If the library has no such lesson.
pub fn bundled(library: &Library, id: &str) -> Result<Arc<Lesson>, Text> {
    library.lesson(id).ok_or_else(|| {
        text!(
            "There is no built-in lesson “{id}”. Open the lesson that you mean, and copy ?s=… from its address.",
            "没有名为“{id}”的内置课程。请打开想要的那一课，从地址里复制 ?s=…。"; id
        )
    })
}

/// Polls a future once, which is enough for a source that never waits, such as a folder. Returns `None` if it is not ready.
pub fn without_waiting<T>(reading: impl Future<Output = T>) -> Option<T> {
    match pin!(reading).poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(result) => Some(result),
        Poll::Pending => None,
    }
}

/// The state while a unit is being read.
struct Loader<'a, S> {
    source: &'a S,
    listing: Listing,
    translation: Option<Listing>,
    fetched: BTreeMap<String, Result<String, Text>>,
    reports: Vec<FileReport>,
}

impl Course {
    /// Reads a unit and its lessons. If `check_steps` is set, the lesson files are also simulated and their `expect` assertions
    /// are checked. That many steps are divided evenly among the listed lessons; see [`Lesson::check_within`].
    pub async fn read(
        unit: LessonFiles,
        source: &impl UnitSource,
        check_steps: Option<u64>,
    ) -> Reading {
        let (unit, _) = unit.with_images(|it| source.image("", it)).await;
        let mut reader = Loader {
            source,
            listing: Listing::read(&unit.lesson),
            translation: unit.translation.as_deref().map(Listing::read),
            fetched: BTreeMap::new(),
            reports: Vec::new(),
        };
        let mut unused = reader.drop_unfit_translation();
        let entries = std::mem::take(&mut reader.listing.entries);
        let translated = reader.translation.as_mut();
        let translated = translated.map_or_else(Vec::new, |it| std::mem::take(&mut it.entries));
        let pairs = || (0..entries.len()).map(|at| (&entries[at], translated.get(at)));
        let paths: Vec<_> = pairs().map(|pair| reader.paths(pair)).collect();
        reader.fetch(paths.concat()).await;
        let steps = check_steps.map(|all| all / entries.len().max(1) as u64);
        let mut parts = Vec::new();
        for (pair, paths) in pairs().zip(paths) {
            let lesson = match &pair.0.target {
                LinkTarget::File(_) => reader.lesson_file(pair, paths, steps).await,
                LinkTarget::BuiltIn(id) => source.built_in(id).await.map(Some),
            };
            match lesson {
                Ok(lesson) => parts.extend(lesson.map(|it| reader.part(pair, it))),
                Err(why) => reader.listing.add(pair.0.line, true, why),
            }
        }
        unused.extend(reader.translation.iter().flat_map(|it| it.problems.clone()));
        reader.finish(unit, parts, unused)
    }
}

/// An item of the list of lessons, with the corresponding item of the translated list if there is one.
type TranslatedItem<'a> = (&'a ListedLesson, Option<&'a ListedLesson>);

impl<S: UnitSource> Loader<'_, S> {
    /// Drops the translated list of lessons if its length differs from the original's, because its titles would be attached to
    /// the wrong lessons. Returns the problems of the dropped translation.
    fn drop_unfit_translation(&mut self) -> Vec<LessonProblem> {
        let ours = self.listing.entries.len();
        let Some(mut unfit) = self.translation.take_if(|it| it.entries.len() != ours) else {
            return Vec::new();
        };
        let theirs = unfit.entries.len();
        unfit.add(1, false, text!(
            "The translation is not used: it lists {theirs} lessons, and the unit lists {ours}.",
            "译文未被采用：它列出了 {theirs} 节课，而单元有 {ours} 节。"; theirs, ours
        ));
        unfit.problems
    }

    /// Returns the path of a listed lesson's file, followed by the path of its translation if there is one. The translation is
    /// the file linked from the translated list, or else a file such as `NAME.zh.md` next to the lesson.
    fn paths(&self, (entry, translated): TranslatedItem) -> Vec<String> {
        let LinkTarget::File(path) = &entry.target else {
            return Vec::new();
        };
        let translation = match translated.map(|it| &it.target) {
            Some(LinkTarget::File(other)) if other != path => Some(other.clone()),
            _ => (translation_names(path).into_iter()).find(|it| self.source.has(it)),
        };
        std::iter::once(path.clone()).chain(translation).collect()
    }

    async fn fetch(&mut self, mut paths: Vec<String>) {
        paths.retain(|it| !self.fetched.contains_key(it));
        let asked: Vec<_> = paths.iter().map(|it| self.source.file(it)).collect();
        for (path, text) in paths.iter().zip(asked) {
            self.fetched.insert(path.clone(), text.await);
        }
    }

    fn text(&self, path: &str) -> Result<String, Text> {
        let text = self.fetched[path].clone();
        text.map_err(|why| text!("{path}: {why}", "{path}：{why}"; path, why))
    }

    /// Reads one lesson file. An `Err` is reported at the line of the unit's file that lists the lesson. `Ok(None)` means that
    /// the lesson itself has an error, which is in its own report.
    async fn lesson_file(
        &mut self,
        (entry, translated): TranslatedItem<'_>,
        mut paths: Vec<String>,
        check_steps: Option<u64>,
    ) -> Result<Option<Arc<Lesson>>, Text> {
        let mut lesson = self.text(&paths[0])?;
        if is_unit(&lesson) {
            return Err(text!(
                "{path} is a unit itself. List its lessons here instead.",
                "{path} 本身是一个单元。请直接列出其中的课程。"; path = paths[0]
            ));
        }
        // The user may have opened the translation of a unit on its own. Its links lead to translations of lessons, which
        // contain no script, so the original lesson file is loaded too.
        let has_no_script =
            |_: &String| Introduction::read(&lesson).is_some_and(|it| !it.has_script);
        if let Some(original) = original_name(&paths[0]).filter(has_no_script) {
            paths = vec![original, paths.swap_remove(0)];
            self.fetch(paths.clone()).await;
            lesson = self.text(&paths[0])?;
        }
        let translation = paths.get(1).map(|it| self.text(it)).transpose();
        let translation = translation.unwrap_or_else(|why| {
            let listing = self.translation.as_mut().unwrap_or(&mut self.listing);
            listing.add(translated.unwrap_or(entry).line, false, why);
            None
        });
        let (files, failures) = LessonFiles {
            lesson,
            translation,
        }
        .with_images(|it| self.source.image(&paths[0], it))
        .await;
        let texts = std::iter::once(&files.lesson).chain(&files.translation);
        self.fetched
            .extend(paths.iter().cloned().zip(texts.cloned().map(Ok)));
        let read = Lesson::read(files);
        let (mut problems, holds, variants) = match (&read, check_steps) {
            (Ok(lesson), Some(steps)) => {
                let (checked, variants) = lesson.check_and_vary(steps);
                (checked.problems, checked.holds, variants)
            }
            (Ok(lesson), None) => (lesson.warnings().to_vec(), true, None),
            (Err(problems), _) => (problems.clone(), false, None),
        };
        failures.explain(&mut problems);
        self.reports.push(FileReport {
            paths,
            problems,
            holds,
            variants,
        });
        Ok(read.ok().map(Arc::new))
    }

    /// Orders an original and its translation as English, then Chinese.
    fn by_language<T: Copy>(&self, (own, other): (T, Option<T>)) -> [T; 2] {
        match self.listing.introduction.lang {
            Lang::En => [own, other.unwrap_or(own)],
            Lang::Zh => [other.unwrap_or(own), own],
        }
    }

    fn part(&self, pair: TranslatedItem, lesson: Arc<Lesson>) -> UnitEntry {
        let [en, zh] = self.by_language(pair);
        UnitEntry {
            title: or_else([&en.title, &zh.title], lesson.title()),
            note: Text::new(&en.note, &zh.note),
            target: pair.0.target.clone(),
            lesson,
        }
    }

    fn finish(
        mut self,
        unit: LessonFiles,
        parts: Vec<UnitEntry>,
        of_translation: Vec<LessonProblem>,
    ) -> Reading {
        let found = std::mem::take(&mut self.fetched).into_iter();
        let lessons: BTreeMap<_, _> = found
            .filter_map(|(path, it)| Some((path, it.ok()?)))
            .gather();
        if let Err(why) = super::link::check_size(&lessons) {
            self.listing.add(1, true, why);
        }
        let mut problems = std::mem::take(&mut self.listing.problems);
        problems.extend(of_translation.into_iter().map(|it| LessonProblem {
            in_translation: true,
            is_error: false,
            ..it
        }));
        problems.order_by_key(|it| (it.in_translation, it.line));
        let has_error = |all: &[LessonProblem]| all.iter().any(|it| it.is_error);
        let holds = !has_error(&problems);
        let opens = holds && !self.reports.iter().any(|it| has_error(&it.problems));
        let own = &self.listing.introduction;
        let both = self.by_language((own, self.translation.as_ref().map(|it| &it.introduction)));
        let around = |at: usize| Introduction::prose(both, |it| around_lists(it)[at].clone());
        Reading {
            course: opens.then(|| Course {
                title: or_else(
                    both.map(|it| &it.title),
                    &text!("Untitled unit", "未命名单元"),
                ),
                lang: self.translation.is_none().then_some(own.lang),
                above: around(0),
                below: around(1),
                parts,
                files: CourseFiles { unit, lessons },
            }),
            unit: FileReport {
                variants: None,
                paths: Vec::new(),
                problems,
                holds,
            },
            lessons: self.reports,
        }
    }
}

/// Combines the author's English and Chinese text. Where one is empty, the default text `usual` is used for that language.
fn or_else([en, zh]: [&String; 2], usual: &Text) -> Text {
    let pick = |own: &str, lang| if own.is_empty() { usual.get(lang) } else { own }.to_owned();
    Text::new(pick(en, Lang::En), pick(zh, Lang::Zh))
}
