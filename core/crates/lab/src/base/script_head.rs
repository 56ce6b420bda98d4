//! The comments above a plain script's commands that say how to show it, such as `# title: TEXT`.

use zablab_view::stage::StageLayout;

/// The first word of a line in lower case, unless the line is blank or a comment.
pub(crate) fn verb_of(line: &str) -> Option<String> {
    let word = line.split('#').next()?.split_whitespace().next();
    word.map(str::to_ascii_lowercase)
}

/// The values of the comments with this key, each with the index of its line.
pub(crate) fn values<'a>(
    script: &'a str,
    key: &'static str,
) -> impl Iterator<Item = (usize, &'a str)> {
    let lines = script.trim_start_matches('\u{feff}').lines();
    let head = lines.take_while(|line| verb_of(line).is_none_or(|verb| verb == "zablab"));
    head.enumerate().filter_map(move |(index, line)| {
        let (name, value) = line.trim().strip_prefix('#')?.split_once([':', '：'])?;
        let is_key = name.trim().eq_ignore_ascii_case(key);
        is_key.then_some((index, value.trim()))
    })
}

pub(crate) fn title(script: &str) -> Option<&str> {
    let mut titles = values(script, "title").map(|(_, text)| text);
    titles.find(|text| !text.is_empty())
}

/// The first comment that names a layout, with the index of its line. Any other `# layout:` is an
/// ordinary comment, so nobody is told of a slip. That is why a singular or quotes count too.
pub(crate) fn layout(script: &str) -> Option<(usize, StageLayout)> {
    values(script, "layout").find_map(|(index, value)| {
        let word = value.split('#').next()?;
        let word = word.trim_matches(|it: char| !it.is_alphanumeric());
        let layout = StageLayout::named(word).or_else(|| StageLayout::named(&format!("{word}s")));
        Some((index, layout?))
    })
}
