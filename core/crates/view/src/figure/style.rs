//! Implements the subset of CSS that is used by the style sheets of the stage: tag, class and descendant selectors, and the
//! cascade.
//!
//! `:is()` works too. Other rules are ignored, as are all inside `@media`. They are for the
//! pointer, the keyboard, dark mode or other parts of the page.

use std::rc::Rc;

use zablab_store::base::Order;

/// Name prefixes of the CSS properties that also exist as SVG attributes.
const PAINTS: [&str; 7] = [
    "fill",
    "stroke",
    "opacity",
    "font-family",
    "font-style",
    "font-weight",
    "text-decoration",
];

/// The rules of some style sheets, in ascending order of precedence.
#[derive(Clone, Debug)]
pub struct Style(Rc<[CssRule]>);

#[derive(Clone, Debug)]
struct CssRule {
    /// The patterns for the ancestors, followed by the pattern for the element itself.
    selector: Vec<StyledElement>,
    declarations: Vec<(String, String)>,
}

/// A tag name and classes. It describes either an element or a selector's pattern for one.
#[derive(Clone, Debug)]
pub(super) struct StyledElement {
    pub(super) tag: String,
    pub(super) classes: Vec<String>,
}

impl Style {
    /// Parses one or more concatenated style sheets.
    pub fn of(css: &str) -> Self {
        let css = without_comments(css);
        let mut rules = Vec::new();
        for block in split(&css, '}') {
            let Some((selectors, body)) = block.split_once('{').filter(|_| !block.starts_with('@'))
            else {
                continue;
            };
            let declarations: Vec<(String, String)> = split(body, ';')
                .into_iter()
                .filter_map(|it| it.split_once(':'))
                .filter(|(name, _)| {
                    name.starts_with("--") || PAINTS.iter().any(|it| name.starts_with(it))
                })
                .map(|(name, value)| (name.trim().to_owned(), value.trim().to_owned()))
                .collect();
            let selectors = split(selectors, ',').into_iter().flat_map(alternatives);
            for selector in selectors.filter(|_| !declarations.is_empty()) {
                let selector: Option<_> = selector
                    .split_whitespace()
                    .map(StyledElement::read)
                    .collect();
                rules.extend(selector.map(|selector| CssRule {
                    selector,
                    declarations: declarations.clone(),
                }));
            }
        }
        let mut order: Vec<usize> = (0..rules.len()).collect();
        order.order_by_key(|at| (rules[*at].specificity(), *at));
        Self(order.into_iter().map(|at| rules[at].clone()).collect())
    }

    /// The declarations that apply to the last element of `path`, which starts at the root. Later
    /// values override earlier ones.
    pub(super) fn declared<'a>(&'a self, path: &[StyledElement]) -> Vec<(&'a str, &'a str)> {
        let rules = self.0.iter().filter(|it| it.matches(path));
        let all = rules.flat_map(|it| &it.declarations);
        all.map(|(name, value)| (&**name, &**value)).collect()
    }
}

impl CssRule {
    fn specificity(&self) -> (usize, usize) {
        let classes = self.selector.iter().map(|it| it.classes.len());
        let tags = self.selector.iter().filter(|it| !it.tag.is_empty());
        (classes.sum(), tags.count())
    }

    fn matches(&self, path: &[StyledElement]) -> bool {
        let (mut asked, mut path) = (self.selector.iter().rev(), path.iter().rev());
        let own = asked.next().zip(path.next());
        own.is_some_and(|(asked, it)| asked.admits(it))
            && asked.all(|asked| path.any(|it| asked.admits(it)))
    }
}

impl StyledElement {
    /// Parses a compound selector like `text.hue-loss`, or returns `None` for an unsupported one like `a:hover`. `:root` is
    /// read as `.stage`, the class of a figure's root element.
    fn read(compound: &str) -> Option<Self> {
        let compound = compound.replace(":root", ".stage");
        let is_plain = |c: char| c.is_ascii_alphanumeric() || "-_.".contains(c);
        let mut names = compound.split('.').map(str::to_owned);
        compound.chars().all(is_plain).then(|| Self {
            tag: names.next().unwrap_or_default(),
            classes: names.collect(),
        })
    }

    fn admits(&self, element: &Self) -> bool {
        (self.tag.is_empty() || self.tag == element.tag)
            && self.classes.iter().all(|it| element.classes.contains(it))
    }
}

/// Expands a selector with `:is(a, b)` into plain selectors.
fn alternatives(selector: &str) -> Vec<String> {
    let parts = selector.split_once(":is(");
    match parts.and_then(|(before, rest)| Some((before, rest.split_once(')')?))) {
        Some((before, (list, after))) => list
            .split(',')
            .flat_map(|it| alternatives(&format!("{before}{}{after}", it.trim())))
            .collect(),
        None => vec![selector.to_owned()],
    }
}

fn without_comments(css: &str) -> String {
    let mut pieces = css.split("/*");
    let first = pieces.next().unwrap_or_default();
    let others = pieces.map(|it| it.split_once("*/").map_or("", |(_, after)| after));
    [first].into_iter().chain(others).collect()
}

/// Splits at each separator that is outside of parentheses, braces and strings, and trims the pieces.
pub(super) fn split(text: &str, separator: char) -> Vec<&str> {
    let (mut pieces, mut start, mut depth, mut quote) = (Vec::new(), 0, 0, None);
    for (at, c) in text.char_indices() {
        match c {
            _ if quote.is_some() => quote = quote.filter(|it| *it != c),
            '"' | '\'' => quote = Some(c),
            '(' | '{' => depth += 1,
            ')' | '}' => depth -= 1,
            _ => {}
        }
        if c == separator && depth == 0 && quote.is_none() {
            pieces.push(text[start..at].trim());
            start = at + 1;
        }
    }
    pieces.push(text[start..].trim());
    pieces
}

#[cfg(test)]
mod tests {
    use super::*;

    fn fills(css: &str, path: &str) -> Vec<String> {
        let path: Vec<StyledElement> = path.split(' ').filter_map(StyledElement::read).collect();
        let style = Style::of(css);
        let declared = style.declared(&path).into_iter();
        declared.map(|(_, value)| value.to_owned()).collect()
    }

    #[test]
    fn the_more_specific_rule_wins_and_then_the_later_one() {
        let css = ".stage .a { fill: 3 } .stage text { fill: 2 } .a { fill: 1 }
            .stage :is(.b, .a) { fill: 4; cursor: pointer } .other .a { fill: 5 } .stage rect.a { fill: 6 }";
        assert_eq!(fills(css, "svg.stage g text.a"), ["1", "2", "3", "4"]);
    }

    #[test]
    fn rules_for_other_media_and_for_the_pointer_are_passed_over() {
        let css = "/* } */ @media screen { .a { fill: 1 } .a { fill: 2 } } .a:hover { fill: 3 }
            .a::after { content: \"}\" } .a[hidden], .a { fill: 4 }";
        assert_eq!(fills(css, "svg.stage rect.a"), ["4"]);
    }
}
