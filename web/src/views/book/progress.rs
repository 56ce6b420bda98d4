//! Finds the reader's answers and place in the Read view's elements, and shows earlier answers.

use web_sys::{Element, HtmlElement};
use zablab_lab::answers::ArticleEvent;
use zablab_lab::progress::{LessonPart, Progress};
use zablab_lab::{Given, Lab};

pub(crate) fn show_answers(lab: &Lab, progress: &Progress) {
    let Some(lesson) = lab.lesson() else { return };
    for (chapter, given) in progress.responses(lesson) {
        if let Given::Answer(choice) = given
            && let css = format!("#ch-{chapter} [data-option='{choice}']")
            && let Ok(Some(option)) = gloo_utils::document().query_selector(&css)
        {
            // This cannot fail, because the name is valid.
            let _ = option.set_attribute("open", "");
        }
    }
}

/// The answer that a press on `target` gives, with the id of its chapter.
pub(super) fn answer(target: &Element) -> Option<(String, ArticleEvent)> {
    let option = target.closest("summary").ok()??.parent_element()?;
    let event = ArticleEvent::Opened {
        choice: option.get_attribute("data-option")?.parse().ok()?,
        is_right: option.matches(".is-right").ok()?,
    };
    let chapter = option.closest("section.chapter").ok()??;
    Some((chapter.get_attribute("data-chapter")?, event))
}

/// The chapter with the index `reached`, or the end. That counts when the reader has scrolled down
/// to it by `step` pixels, but not after a jump past it.
pub(super) fn place(
    chapters: &[HtmlElement],
    reached: Option<usize>,
    step: i32,
) -> Option<(String, LessonPart)> {
    let (last, height) = (
        chapters.last()?,
        gloo_utils::document_element().client_height(),
    );
    let end = last.get_bounding_client_rect().bottom() as i32;
    let is_at_end = end <= height && (1..=height).contains(&step) && end + step > height / 3;
    let (chapter, part) = match is_at_end {
        true => (last, LessonPart::End),
        false => (chapters.get(reached?)?, LessonPart::Chapter(reached? + 1)),
    };
    Some((chapter.get_attribute("data-chapter")?, part))
}
