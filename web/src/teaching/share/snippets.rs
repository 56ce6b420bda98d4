//! The markup that embeds the page in an article, a notebook or a slide.

use zablab_lab::SlideStep;

use super::single::escaped;

/// The height of a frame that cannot grow. It fits on a phone's screen, and there holds a question with its picture.
pub(super) const HEIGHT: u32 = 560;
pub(super) const FIGURE_HEIGHT: u32 = 400;

pub(super) fn article(address: &str, title: &str, height: u32) -> String {
    // A `<script>` would break a page of VitePress, and React refuses a `style` that is a text.
    // React also needs the capital in `frameBorder`, which HTML ignores.
    format!(
        "<iframe src=\"{address}\" title=\"{}\" width=\"100%\" height=\"{height}\" \
         loading=\"lazy\" frameBorder=\"0\" allow=\"fullscreen; clipboard-write\"></iframe>",
        escaped(title)
    )
}

/// The script that lets all frames of a site grow.
pub(super) fn site_script(address: &str) -> String {
    // A strict content security policy refuses inline code, so that is only the last resort.
    if let Some(folder) = folder_of(address) {
        return format!(r#"<script async src="{folder}embed.js"></script>"#);
    }
    let lines = include_str!("../../../../static/embed.js")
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

pub(super) fn notebook(address: &str, height: u32) -> String {
    format!("IFrame(\"{address}\", \"100%\", {height})")
}

/// A reveal.js slide with a fragment for each step after the first. The frame fits the default slide of 960 by 700.
pub(super) fn slide(address: &str, title: &str, steps: &[SlideStep]) -> String {
    let code = include_str!("slide.js").lines().map(str::trim);
    let script: String = code.filter(|line| !line.starts_with("//")).collect();
    let attributes = |step: &SlideStep| {
        let reveal = if step.reveals { " data-reveal" } else { "" };
        format!("data-at=\"{}\"{reveal}", escaped(&step.at))
    };
    let first = steps.first().map(attributes).unwrap_or_default();
    let fragment = |step| format!("<i class=\"fragment\" {}></i>", attributes(step));
    let fragments: String = steps.iter().skip(1).map(fragment).collect();
    format!(
        "<section {first}><iframe src=\"{address}\" title=\"{}\" width=\"960\" height=\"600\" style=\"max-width: 100%; border: 0\"></iframe>{fragments}<script>{script}</script></section>",
        escaped(title)
    )
}
