//! The markup that embeds the page in an article, a notebook or a slide.

use zablab_lab::SlideStep;

use super::single::escaped;

pub(super) const FIGURE_HEIGHT: u32 = 400;

pub(super) fn code_block(script: &str) -> String {
    format!("```zab\n{script}```")
}

/// The script that serves all frames of a site, and its code blocks too if `has_blocks`.
pub(super) fn site_script(address: &str, has_blocks: bool) -> String {
    // A strict content security policy refuses inline code, so that is only the last resort.
    if let Some(folder) = folder_of(address) {
        let query = if has_blocks { "?blocks" } else { "" };
        return format!(
            r#"<script async data-external="1" src="{folder}embed.js{query}"></script>"#
        );
    }
    let lines = include_str!("../../../../static/embed.js")
        .lines()
        .map(str::trim);
    let code: String = lines.filter(|line| !line.starts_with("//")).collect();
    format!("<script>{code}</script>")
}

/// The address of the folder with the page's files, or `None` if the page is served as a single file.
pub(super) fn folder_of(address: &str) -> Option<&str> {
    let page = address.split(['?', '#']).next()?;
    Some(page.trim_end_matches("index.html")).filter(|it| it.ends_with('/'))
}

/// Without a server, the address must name the single HTML file, because JupyterLab gives a page
/// no access to other files.
pub(super) fn notebook(address: &str, height: u32) -> String {
    format!("from IPython.display import IFrame; IFrame(\"{address}\", \"100%\", {height})")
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
        "<section {first}><iframe src=\"{address}\" title=\"{}\" width=\"960\" height=\"600\" style=\"max-width: 100%; border: 0\" data-external=\"1\"></iframe>{fragments}<script>{script}</script></section>",
        escaped(title)
    )
}
