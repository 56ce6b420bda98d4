//! Stores drafts (lessons being written) in local storage. Each has its own key, so no draft overwrites another.

use js_sys::{Date, Math};
use web_sys::Storage;
use zablab_lab::Order;
use zablab_lab::lesson::{Lesson, LessonFiles};

const PREFIX: &str = "zablab.draft.";
/// The session storage key that holds the key of the open draft.
const OPEN: &str = "zablab.editing";

/// A draft as it was last saved.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Stored {
    pub(super) key: String,
    /// The Unix time of the last save, in milliseconds.
    pub(super) saved_ms: f64,
    pub(crate) files: LessonFiles,
    /// For a copy that has just been made, the id that finds the students' work on its original.
    pub(super) copied_id: Option<String>,
}

impl Stored {
    /// The draft that has exactly this text, or else a new one, which is not saved yet.
    pub(crate) fn of(files: &LessonFiles) -> Self {
        let files = files.normalized();
        let same = all().into_iter().find(|it| it.files == files);
        same.unwrap_or_else(|| Self {
            key: free_key(),
            saved_ms: 0.0,
            files,
            copied_id: None,
        })
    }

    /// A new draft with a new id, which is not saved yet.
    pub(crate) fn new_lesson(files: &LessonFiles) -> Self {
        let random = (Math::random() * f64::from(u32::MAX)) as u32;
        Self::of(&files.with_new_id(random))
    }

    pub(crate) fn copy_of(lesson: &Lesson) -> Self {
        Self {
            copied_id: (!lesson.is_bundled()).then(|| lesson.work_id()),
            ..Self::new_lesson(lesson.files())
        }
    }

    /// Saves the draft. Returns false if the storage is unavailable or full.
    pub(super) fn save(&mut self, files: &LessonFiles) -> bool {
        // Another tab has changed this draft, so save under a new key to keep both versions.
        if read(&self.key).is_some_and(|it| it.files != self.files) {
            self.key = free_key();
        }
        let (now, text) = (Date::now(), encoded(files));
        let written = local().map(|it| it.set_item(&self.key, &format!("{}\n{text}", now as u64)));
        let is_saved = matches!(written, Some(Ok(())));
        if is_saved {
            (self.saved_ms, self.files) = (now, files.clone());
            note_open(Some(&self.key));
        }
        is_saved
    }
}

fn local() -> Option<Storage> {
    gloo_utils::window().local_storage().ok()?
}

fn session() -> Option<Storage> {
    gloo_utils::window().session_storage().ok()?
}

fn free_key() -> String {
    let mut keys = (Date::now() as u64..).map(|it| format!("{PREFIX}{it}"));
    keys.find(|it| read(it).is_none()).unwrap_or_default()
}

fn read(key: &str) -> Option<Stored> {
    let text = local()?.get_item(key).ok()??;
    let (saved_ms, files) = text.split_once('\n')?;
    Some(Stored {
        key: key.to_owned(),
        saved_ms: saved_ms.parse::<u64>().ok()? as f64,
        files: decoded(files)?,
        copied_id: None,
    })
}

/// All drafts, most recently saved first.
pub(crate) fn all() -> Vec<Stored> {
    let Some(storage) = local() else {
        return Vec::new();
    };
    let keys = (0..storage.length().unwrap_or(0)).filter_map(|at| storage.key(at).ok()?);
    let ours = keys.filter(|it| it.starts_with(PREFIX));
    let mut all: Vec<Stored> = ours.filter_map(|it| read(&it)).collect();
    all.order_by(|a, b| b.saved_ms.total_cmp(&a.saved_ms));
    all
}

pub(super) fn delete(key: &str) {
    // If the storage is unavailable, nothing was saved in it either.
    let _ = local().map(|it| it.remove_item(key));
}

/// Records which draft is open in this tab, if any, so that a reload reopens it.
pub(crate) fn note_open(key: Option<&str>) {
    // If this fails, the draft can still be opened from the list.
    let _ = session().map(|it| match key {
        Some(key) => it.set_item(OPEN, key),
        None => it.remove_item(OPEN),
    });
}

/// The draft that was open before a reload. Returns `None` if the page was reached through a link, so that the link's content
/// is shown.
pub(crate) fn open_before_reload() -> Option<Stored> {
    let key = session()?.get_item(OPEN).ok()??;
    if !crate::browser::saved_run::is_reload() {
        note_open(None);
        return None;
    }
    read(&key)
}

/// Encodes the files as one string. The first line holds the lesson's length in bytes if a translation follows, and is
/// empty otherwise.
fn encoded(files: &LessonFiles) -> String {
    match &files.translation {
        Some(translation) => format!("{}\n{}{translation}", files.lesson.len(), files.lesson),
        None => format!("\n{}", files.lesson),
    }
}

fn decoded(text: &str) -> Option<LessonFiles> {
    let (len, both) = text.split_once('\n')?;
    let (lesson, translation) = match len {
        "" => (both, None),
        len => {
            let (lesson, translation) = both.split_at_checked(len.parse().ok()?)?;
            (lesson, Some(translation.to_owned()))
        }
    };
    Some(LessonFiles {
        lesson: lesson.to_owned(),
        translation,
    })
}
