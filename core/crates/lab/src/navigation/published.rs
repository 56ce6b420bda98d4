//! Prepares an address for an article, from whose links anyone can recover a carried lesson.

use super::address::Address;
use super::key::Role;
use crate::content::lesson::LessonFiles;
use crate::content::lesson::comments::{public_text, without_comments};
use crate::teaching::course::CourseFiles;

impl Address {
    /// Removes the author's comments from the lesson or the unit in the fragment.
    #[must_use]
    pub fn without_comments(self) -> Self {
        let fragment = self.fragment();
        let carried = if let Some(Ok(mut files)) = CourseFiles::from_fragment(&fragment) {
            files.unit = without_comments(&files.unit);
            for text in files.lessons.values_mut() {
                *text = public_text(text);
            }
            files.fragment()
        } else if let Some(Ok(files)) = LessonFiles::from_fragment(&fragment) {
            without_comments(&files).fragment()
        } else {
            return self;
        };
        self.with_all(Role::Content, &Self::default().with_fragment(&carried))
    }
}
