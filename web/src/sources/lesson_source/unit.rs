//! Loads a unit. Its lessons come from the same source as the unit itself: the site, the link or the reader's files.

use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;

use web_sys::File;
use yew::AttrValue;
use zablab_lab::answers::UnitAnswers;
use zablab_lab::course::{self, BuiltInUnit, Course, CourseFiles, LinkTarget, is_unit, normalized};
use zablab_lab::lesson::{Lesson, LessonFiles, original_name, text_of, translation_names};
use zablab_lab::navigation::{Address, UnitFile};
use zablab_lab::practice::PracticeKind;
use zablab_lab::progress::{Progress, RouteStep};
use zablab_lab::{Gather, LESSON_LINK_MAX};
use zablab_view::{Lang, Text};

use super::{CHECKED_STEPS, LoadProblems, LoadResult, LoadedLesson, image_among, served};
use crate::browser::{host, progress};
use crate::sources::lesson_source::bundled;

/// A unit that was loaded successfully.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct LoadedUnit {
    pub(crate) course: Course,
    /// The unit encoded as the end of a URL fragment. It is cached because compressing is too slow for every render.
    pub(crate) fragment: String,
    /// The URL that the unit's file was fetched from, or `None` if the unit was not fetched from the site, as when a link
    /// contains it.
    address: Option<String>,
    pub(crate) built_in: Option<BuiltInUnit>,
    lang_tags: [AttrValue; 2],
}

impl LoadedUnit {
    /// The `lang` attribute for the unit's own text, while the controls are in `lang`.
    pub(crate) fn lang_tag(&self, lang: Lang) -> AttrValue {
        self.lang_tags[lang as usize].clone()
    }

    /// Whether the results are those of the reader's own progress record.
    pub(crate) fn is_recorded(&self) -> bool {
        self.built_in.is_some() && host::window().is_none()
    }

    /// Whether this is the short route, and the reader's progress keeps their place on it.
    pub(crate) fn is_route(&self) -> bool {
        self.built_in == Some(BuiltInUnit::Route) && self.is_recorded()
    }

    pub(crate) const fn is_lecture(&self) -> bool {
        matches!(self.built_in, Some(BuiltInUnit::Lecture(_)))
    }

    pub(crate) fn drills(&self) -> &'static [PracticeKind] {
        self.built_in.map_or(&[], BuiltInUnit::drills)
    }

    pub(crate) fn answers(&self) -> UnitAnswers {
        UnitAnswers::open(progress::storage(), &self.course, self.address.as_deref())
    }

    fn first_unfinished(&self) -> Option<usize> {
        // A class begins at the beginning, whatever its lecturer has finished.
        if self.is_lecture() {
            return None;
        }
        if self.is_recorded() {
            let record = progress::read(&bundled::library().cards());
            return match record.progress().next_step() {
                _ if !self.is_route() => record.progress().of_course(&self.course).next(),
                Some(RouteStep::Lesson(index)) => Some(index),
                _ => Some(RouteStep::LESSONS - 1),
            };
        }
        self.answers().record().next()
    }

    /// The address of the lesson with this index, relative to that of any other in the unit.
    pub(crate) fn link_to(&self, part: usize) -> String {
        let is_carried = self.address.is_none()
            && self.built_in.is_none()
            && self.fragment.len() <= LESSON_LINK_MAX;
        let carried = if is_carried { &self.fragment } else { "" };
        Address::default()
            .with_fragment(carried)
            .with_part(Some(part))
            .to_string()
    }

    /// The URL that the lesson with index `part` was fetched from or, if `part` is `None`, the URL of the unit's own file.
    /// Returns `None` for a bundled lesson, and if the unit was not fetched from the site.
    pub(crate) fn address_of(&self, part: Option<usize>) -> Option<String> {
        let unit = self.address.as_ref()?;
        match part.map(|at| &self.course.parts[at].target) {
            None => Some(unit.clone()),
            Some(LinkTarget::File(path)) => Some(served::beside(unit, path)),
            Some(LinkTarget::BuiltIn(_)) => None,
        }
    }
}

/// The texts of the files that the reader has dropped or picked, by path.
pub(super) type Brought = BTreeMap<String, Result<String, Text>>;

/// Where the lessons of a unit are.
pub(super) enum UnitLocation<'a> {
    /// On the site, relative to the unit's URL.
    Site(String),
    Link(&'a CourseFiles),
    BuiltIn(BuiltInUnit),
    /// Among the files that the reader has dropped or picked: the texts, the path of the unit's own file, and the images.
    Files(&'a Brought, &'a str, &'a [(String, File)]),
}

impl course::UnitSource for UnitLocation<'_> {
    fn file(&self, path: &str) -> impl Future<Output = Result<String, Text>> {
        let asked = match self {
            Self::Site(unit) => Some(served::bytes(&served::beside(unit, path))),
            _ => None,
        };
        async move {
            match (asked, self) {
                (Some(bytes), _) => text_of(&bytes.await?),
                (None, Self::Link(files)) => files.file(path).await,
                (None, _) => self.brought(path).cloned().unwrap_or_else(|| {
                    Err(text!(
                        "This file did not come with the unit. Choose the unit together with all its lessons, or drop their folder.",
                        "这个文件没有和单元一起打开。请同时选中单元和它的所有课程，或者把整个文件夹拖进来。"
                    ))
                }),
            }
        }
    }

    fn has(&self, path: &str) -> bool {
        match self {
            Self::Link(files) => files.has(path),
            _ => self.brought(path).is_some(),
        }
    }

    fn image(
        &self,
        path: &str,
        address: String,
    ) -> impl Future<Output = Option<Result<Vec<u8>, Text>>> {
        let asked = match self {
            Self::Site(unit) => Some(served::image(&served::beside(unit, path), &address)),
            _ => None,
        };
        async move {
            match (asked, self) {
                (Some(bytes), _) => bytes.await,
                (None, Self::Files(texts, unit, images)) if path.is_empty() => {
                    image_among(images, texts, unit, address).await
                }
                (None, Self::Files(texts, unit, images)) => {
                    image_among(images, texts, &format!("{unit}/../{path}"), address).await
                }
                (None, _) => None,
            }
        }
    }

    async fn built_in(&self, id: &str) -> Result<Arc<Lesson>, Text> {
        if !bundled::load(id).await {
            return Err(text!(
                "The built-in lesson “{id}” did not load. Check your connection and reload the page.",
                "内置课程“{id}”没有载入。请检查网络，然后刷新页面。"; id
            ));
        }
        course::bundled(&bundled::library(), id)
    }
}

impl UnitLocation<'_> {
    /// Looks up a file by its path, or else by its bare name, because files picked one by one have no folders.
    fn brought(&self, path: &str) -> Option<&Result<String, Text>> {
        let Self::Files(files, unit, _) = self else {
            return None;
        };
        let exact = files.get(&normalized(&format!("{unit}/../{path}")));
        exact.or_else(|| files.get(path.rsplit('/').next()?))
    }
}

/// Loads a unit from `files`, whose file names are `names`. The unit opens at the lesson that `fragment` names, or else
/// where the reader left off. A unit from local files is also simulated and checked, to report mistakes to its author.
pub(super) async fn read(
    files: LessonFiles,
    names: &[&str],
    source: UnitLocation<'_>,
    fragment: String,
) -> LoadResult {
    let is_brought = matches!(source, UnitLocation::Files(..));
    let reading = Course::read(files, &source, is_brought.then_some(CHECKED_STEPS)).await;
    let mut problems = LoadProblems::in_files(&reading.unit.problems, names);
    for lesson in &reading.lessons {
        let names: Vec<&str> = lesson.paths.iter().map(String::as_str).collect();
        problems.add_in_files(&lesson.problems, &names);
    }
    let Some(course) = reading.course else {
        return Err(problems.of_unit());
    };
    let unit = LoadedUnit {
        fragment: course.files.fragment(),
        lang_tags: course.lang_tags().map(AttrValue::from),
        course,
        built_in: match source {
            UnitLocation::BuiltIn(unit) => Some(unit),
            _ => None,
        },
        address: match source {
            UnitLocation::Site(address) => Some(address),
            _ => None,
        },
    };
    let part = unit.course.part_in(&fragment);
    let part = part.or_else(|| unit.first_unfinished()).unwrap_or(0);
    Ok(LoadedLesson {
        lesson: Arc::clone(&unit.course.parts[part].lesson),
        fragment,
        is_served: unit.address.is_some(),
        warnings: if is_brought {
            problems.of_unit()
        } else {
            LoadProblems::default()
        },
        homework: None,
        unit: Some(Rc::new(unit)),
    })
}

/// Finds and loads the unit among the dropped or picked files. Returns `None` if there is no unit among them.
pub(super) async fn among(files: &Brought, images: &[(String, File)]) -> Option<LoadResult> {
    let texts = files
        .iter()
        .filter_map(|(path, text)| Some((path.as_str(), text.as_ref().ok()?)));
    let units: BTreeMap<&str, &String> = texts.filter(|(_, text)| is_unit(text)).gather();
    let is_translation =
        |path: &str| original_name(path).is_some_and(|it| units.contains_key(&*it));
    let own: Vec<&str> = units
        .keys()
        .copied()
        .filter(|it| !is_translation(it))
        .collect();
    if own.len() > 1 {
        return Some(Err(LoadProblems::one(text!(
            "These files hold several units: {names}. Open one at a time, with its lessons.",
            "这些文件里有多个单元：{names}。一次只能打开一个单元和它的课程。"; names = Text::list(own.iter().take(10))
        ))
        .of_unit()));
    }
    let name = *own.first()?;
    let translations = translation_names(name);
    let translation = translations
        .iter()
        .find_map(|it| units.get_key_value(it.as_str()));
    let unit = LessonFiles {
        lesson: units[name].clone(),
        translation: translation.map(|(_, text)| (*text).clone()),
    };
    let names = [name, translation.map_or("", |it| it.0)];
    Some(
        read(
            unit,
            &names,
            UnitLocation::Files(files, name, images),
            String::new(),
        )
        .await,
    )
}

/// The unit that the open lesson belongs to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct InUnit {
    pub(crate) unit: Rc<LoadedUnit>,
    /// The index of the open lesson in the unit, from 0.
    pub(crate) at: usize,
}

impl InUnit {
    pub(crate) fn file(&self) -> UnitFile<'_> {
        UnitFile {
            unit: &self.unit.course,
            part: Some(self.at),
        }
    }

    /// The index of the lesson to which this one leads.
    pub(crate) fn next(&self, progress: &Progress) -> Option<usize> {
        let next = self.at + 1;
        match self.unit.is_route() {
            true => progress.route_lesson_after(self.at),
            false => (next < self.unit.course.parts.len()).then_some(next),
        }
    }
}
