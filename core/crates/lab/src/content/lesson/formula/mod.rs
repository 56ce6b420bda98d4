//! Converts a LaTeX formula to a tree of MathML elements.
//!
//! The converter's output is parsed again and reduced to known elements and attributes. So the safety of the page does not depend
//! on the converter's escaping, and no inline style breaks a content security policy.

mod plain;

use math_core::{LatexToMathML, MathDisplay};
use xmlparser::{ElementEnd, Token, Tokenizer};
use zablab_store::base::Text;

use self::plain::linear;

const SOURCE_BYTES_MAX: usize = 2_000;
/// The converter calls itself for each group and each command, so these two limits bound its use of the stack.
const GROUPS_MAX: usize = 24;
const COMMANDS_MAX: usize = 120;
/// A macro could expand beyond those limits, so the commands that define one are refused.
const DEFINITIONS: [&str; 6] = [
    "def",
    "gdef",
    "let",
    "newcommand",
    "providecommand",
    "renewcommand",
];

const ELEMENTS: [&str; 24] = [
    "math",
    "menclose",
    "mfrac",
    "mi",
    "mmultiscripts",
    "mn",
    "mo",
    "mover",
    "mpadded",
    "mphantom",
    "mprescripts",
    "mroot",
    "mrow",
    "mspace",
    "msqrt",
    "msub",
    "msubsup",
    "msup",
    "mtable",
    "mtd",
    "mtext",
    "mtr",
    "munder",
    "munderover",
];
const ATTRIBUTES: [&str; 21] = [
    "accent",
    "accentunder",
    "depth",
    "display",
    "displaystyle",
    "form",
    "height",
    "largeop",
    "linethickness",
    "lspace",
    "mathvariant",
    "maxsize",
    "minsize",
    "movablelimits",
    "notation",
    "rspace",
    "scriptlevel",
    "stretchy",
    "symmetric",
    "voffset",
    "width",
];
/// The cells on both sides of an equation. The right one holds its number.
const MARGIN_CLASS: &str = "math-margin";
const STRUCK_CLASS: &str = "math-struck";
/// The converter's inline styles that carry meaning, each with the class that replaces it.
const STYLE_CLASSES: [(&str, &str); 12] = [
    ("text-align: left", "math-left"),
    ("text-align: right", "math-right"),
    ("border-top: 0.05em solid", "math-rule-top"),
    ("border-top: 0.05em dashed", "math-dashes-top"),
    ("border-left: 0.05em solid", "math-rule-left"),
    ("border-left: 0.05em dashed", "math-dashes-left"),
    ("border-right: 0.05em solid", "math-rule-right"),
    ("border-right: 0.05em dashed", "math-dashes-right"),
    ("padding-left:1em", "math-condition"),
    ("width: 100%", "math-wide"),
    ("width: 50%", MARGIN_CLASS),
    ("width: 7.5%", MARGIN_CLASS),
];
/// The same for the HTML elements that it puts into text.
const TAG_CLASSES: [(&str, &str); 6] = [
    ("b", "math-bold"),
    ("i", "math-italic"),
    ("em", "math-italic"),
    ("code", "math-code"),
    ("u", "math-underlined"),
    ("s", STRUCK_CLASS),
];

/// A formula of a lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Formula {
    root: MathNode,
    plain: String,
    is_block: bool,
}

/// A piece of MathML. It has no links, styles or event handlers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MathNode {
    Text(String),
    Element {
        name: &'static str,
        attributes: Vec<(&'static str, String)>,
        children: Vec<MathNode>,
    },
}

impl Formula {
    pub(super) fn new(latex: &str, is_block: bool) -> Result<Self, Text> {
        if is_too_complex(latex) {
            return Err(text!(
                "It is too long or too deeply nested. Split it into several formulas.",
                "公式太长或嵌套太深，请拆成几个。"
            ));
        }
        if defines_macro(latex) {
            return Err(text!(
                "A formula cannot define macros. Write their text out instead.",
                "公式里不能定义宏，请直接写出它的内容。"
            ));
        }
        let display = match is_block {
            true => MathDisplay::Block,
            false => MathDisplay::Inline,
        };
        let converted = LatexToMathML::default().convert_with_local_state(latex, display);
        let mathml = converted
            .map_err(|error| {
                // The converter's messages exist only in English, so Chinese names the place.
                let chinese = match latex.get(error.0.clone()).filter(|it| !it.is_empty()) {
                    Some(place) => format!("“{place}”处的 LaTeX 有误或不受支持。"),
                    None => "LaTeX 不完整。".to_owned(),
                };
                Text::new(error.error_message(), chinese)
            })?
            .mathml;
        let root = tree(&mathml).ok_or_else(|| {
            text!(
                "It has a character that cannot be shown.",
                "其中有无法显示的字符。"
            )
        })?;
        let words = linear(&root);
        let plain = words.split_whitespace().collect::<Vec<_>>().join(" ");
        Ok(Self {
            root,
            plain,
            is_block,
        })
    }

    /// The `math` element.
    pub const fn root(&self) -> &MathNode {
        &self.root
    }

    /// Whether the formula stands on a line of its own.
    pub const fn is_block(&self) -> bool {
        self.is_block
    }

    /// The formula as it would be typed in a mail, such as `n ≥ 2f+1`, for places that show only text.
    pub fn plain(&self) -> &str {
        &self.plain
    }
}

fn is_too_complex(latex: &str) -> bool {
    // A brace in a comment cannot close a group that began before the comment.
    let (mut depth, mut least, mut is_escaped) = (0_usize, 0, false);
    let is_too_deep = |sign: u8| {
        match sign {
            b'\n' => least = 0,
            _ if is_escaped => {}
            b'%' => least = depth,
            b'{' => depth += 1,
            b'}' if depth > least => depth -= 1,
            _ => {}
        }
        is_escaped = sign == b'\\' && !is_escaped;
        depth > GROUPS_MAX
    };
    latex.len() > SOURCE_BYTES_MAX
        || latex.matches('\\').count() > COMMANDS_MAX
        || latex.bytes().any(is_too_deep)
}

fn defines_macro(latex: &str) -> bool {
    // Two backslashes end a line, so the letters after them are not a command.
    let latex = latex.replace(r"\\", " ");
    latex.split('\\').skip(1).any(|command| {
        let name = command
            .split(|sign: char| !sign.is_ascii_alphabetic())
            .next();
        name.is_some_and(|name| DEFINITIONS.contains(&name))
    })
}

/// An element whose end has not been read yet. Without a known name, only its children
/// and classes are kept.
#[derive(Default)]
struct OpenElement {
    name: Option<&'static str>,
    classes: Vec<&'static str>,
    attributes: Vec<(&'static str, String)>,
    children: Vec<MathNode>,
}

fn tree(mathml: &str) -> Option<MathNode> {
    let known = |all: &[&'static str], name: &str| all.iter().copied().find(|it| *it == name);
    let mut stack = vec![OpenElement::default()];
    for token in Tokenizer::from(mathml) {
        match token.ok()? {
            Token::ElementStart { local, .. } => stack.push(OpenElement {
                name: known(&ELEMENTS, &local),
                classes: classes_where(&TAG_CLASSES, |tag| local == tag),
                ..OpenElement::default()
            }),
            Token::Attribute { local, value, .. } => {
                let element = stack.last_mut()?;
                if let Some(name) = known(&ATTRIBUTES, &local) {
                    element.attributes.push((name, unescaped(&value)));
                } else if local == "style" {
                    element.classes = classes_where(&STYLE_CLASSES, |style| value.contains(style));
                }
            }
            Token::Text { text } => {
                let text = MathNode::Text(unescaped(&text));
                stack.last_mut()?.children.push(text);
            }
            Token::ElementEnd {
                end: ElementEnd::Close(..) | ElementEnd::Empty,
                ..
            } => {
                let OpenElement {
                    name,
                    classes,
                    mut attributes,
                    children,
                } = stack.pop()?;
                let parent = stack.last_mut()?;
                if let Some(name) = name {
                    if !classes.is_empty() {
                        attributes.push(("class", classes.join(" ")));
                    }
                    parent.children.push(MathNode::Element {
                        name,
                        attributes,
                        children,
                    });
                } else {
                    parent.classes.extend(classes);
                    parent.children.extend(children);
                }
            }
            _ => {}
        }
    }
    stack.pop()?.children.pop()
}

fn classes_where(
    table: &[(&str, &'static str)],
    applies: impl Fn(&str) -> bool,
) -> Vec<&'static str> {
    let rows = table.iter().filter(|(source, _)| applies(source));
    rows.map(|(_, class)| *class).collect()
}

fn unescaped(text: &str) -> String {
    let entities = [
        ("&lt;", "<"),
        ("&gt;", ">"),
        ("&quot;", "\""),
        ("&#39;", "'"),
        ("&amp;", "&"),
    ];
    (entities.iter()).fold(text.to_owned(), |text, (entity, sign)| {
        text.replace(entity, sign)
    })
}
