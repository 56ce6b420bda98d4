//! The printed handout of a lesson: each chapter with its picture, text and question.
//!
//! The browser lays out the pages right after `beforeprint`, before Yew could render, so this module writes the HTML
//! itself.

use zablab_lab::{HandoutPart, Lab};
use zablab_view::stage::Shot;
use zablab_view::{Lang, Text};

use crate::share::link::{self, LinkOptions};
use crate::share::single::escaped;
use crate::story::InUnit;

/// The size of each chapter's picture, in pixels. At the width of an A4 page, its smallest font is 9 points.
const STAGE: (u32, u32) = (696, 316);

pub(super) fn show(lab: &Lab, unit: Option<&InUnit>, lang: Lang) {
    remove();
    let parts = lab.handout();
    let chapters = parts.iter().enumerate();
    let chapters: String = chapters.map(|(nth, it)| part(nth + 1, it, lang)).collect();
    let wanted = LinkOptions {
        begin: parts.len() > 1,
        lang: Some(lang),
        ..LinkOptions::default()
    };
    // Omit a long URL, because nobody can type it from paper. The URL of the user's own run contains the whole script.
    let address = Some(link::address(lab, unit, wanted)).filter(|it| it.len() < 200);
    let html = format!(
        r#"<article id="handout" class="handout"><h1>{}</h1><p class="source">ZabLab {}</p>{chapters}</article>"#,
        escaped(lab.title().get(lang)),
        escaped(&address.unwrap_or_default()),
    );
    // This cannot fail, because `beforeend` is a valid position. If it did, the browser would print the page instead of the
    // handout.
    let _ = gloo_utils::body().insert_adjacent_html("beforeend", &html);
}

pub(super) fn remove() {
    if let Some(handout) = gloo_utils::document().get_element_by_id("handout") {
        handout.remove();
    }
}

fn part(number: usize, part: &HandoutPart, lang: Lang) -> String {
    let plain = |text: &Text| escaped(text.get(lang));
    let stage = |shot: &Shot| {
        let picture = shot.animation(STAGE.0, STAGE.1, lang).at(u32::MAX);
        picture.to_svg(shot.line.get(lang))
    };
    let (moment, mut html) = (&part.moment, String::from("<section>"));
    if !part.name.is_empty() {
        html += &format!("<h2>{number}. {}</h2>", plain(&part.name));
    }
    html += &format!("<p>{}</p>", plain(&moment.text));
    html += &match &moment.beside {
        Some(([here, there], other)) => format!(
            "<h3>{}</h3>{}<h3>{}</h3>{}",
            plain(here),
            stage(&moment.shot),
            plain(there),
            stage(other)
        ),
        None => stage(&moment.shot),
    };
    if let Some(question) = &part.question {
        html += &format!(r#"<p class="asked">{}</p><ol>"#, plain(&question.stem));
        for answer in &question.answers {
            html += &format!("<li>{}</li>", plain(&answer.text));
        }
        html += "</ol>";
    }
    html + "</section>"
}
