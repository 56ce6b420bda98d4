//! The markup that embeds the page in an article, a notebook or a slide.
//!
//! None of it has a `<script>`, which breaks a page of VitePress, or a `style`, which React refuses
//! as a text. The script that serves all frames of a site is a snippet of its own.

use zablab_lab::SlideStep;

use super::single::escaped;

/// The height of a frame that cannot grow. It fits on a phone's screen, and there holds a question with its picture.
const HEIGHT: u32 = 560;

pub(super) fn article(address: &str, title: &str) -> String {
    let size = format!(r#"height="{HEIGHT}" loading="lazy""#);
    frame(address, title, &size)
}

fn frame(address: &str, title: &str, attributes: &str) -> String {
    // React needs the capital in `frameBorder`, and HTML ignores it.
    format!(
        "<iframe src=\"{address}\" title=\"{}\" width=\"100%\" {attributes} frameBorder=\"0\" \
         allow=\"fullscreen; clipboard-write\"></iframe>",
        escaped(title)
    )
}

/// The script that lets frames grow and follow a slide's fragments.
pub(super) fn site_script(address: &str) -> String {
    // A strict content security policy refuses inline code, so that is only the last resort.
    if let Some(folder) = folder_of(address) {
        return format!(r#"<script async src="{folder}embed.js"></script>"#);
    }
    let lines = include_str!("../../../static/embed.js")
        .lines()
        .map(str::trim);
    let code: String = lines.filter(|line| !line.starts_with("//")).collect();
    format!("<script>{code}</script>")
}

/// The address of the folder with the page's files, or `None` if the page is served as a single file.
fn folder_of(address: &str) -> Option<&str> {
    let page = address.split(['?', '#']).next()?;
    Some(page.trim_end_matches("index.html")).filter(|it| it.ends_with('/'))
}

pub(super) fn notebook(address: &str) -> String {
    format!("IFrame(\"{address}\", \"100%\", {HEIGHT})")
}

/// A reveal.js slide with a fragment for each step after the first. The frame fits the default slide of 960 by 700.
pub(super) fn slide(address: &str, title: &str, steps: &[SlideStep]) -> String {
    let attributes = |step: &SlideStep| {
        let reveal = if step.reveals { " data-reveal" } else { "" };
        format!("data-at=\"{}\"{reveal}", escaped(&step.at))
    };
    let first = steps.first().map(attributes).unwrap_or_default();
    let fragment = |step| format!("<i class=\"fragment\" {}></i>", attributes(step));
    let fragments: String = steps.iter().skip(1).map(fragment).collect();
    let frame = frame(address, title, r#"height="600""#);
    format!("<section data-zablab {first}>{frame}{fragments}</section>")
}
