//! The parts of the page that a search finds although they are not lessons.

use super::words::plain;
use crate::features::action::Action;
use crate::features::map_action::MapAction;
use zablab_store::base::Text;

/// The start of a name matches from this many bytes on, so that results appear while the user is typing.
const PREFIX_MIN: usize = 5;

const GLOSSARY_NAMES: &str = "\
glossary,terms,terminology,vocabulary,dictionary,definitions,jargon,术语,词汇,名词,词典";

/// Whether a query asks for the glossary page.
pub(super) fn seeks_glossary(query: &str) -> bool {
    is_named(query, GLOSSARY_NAMES)
}

/// Whether a query has one of the names, which are separated by commas.
fn is_named(query: &str, names: &str) -> bool {
    let typed = plain(query);
    let start = typed.trim();
    names.split(',').any(|name| {
        if !name.is_ascii() {
            return typed.contains(name);
        }
        typed.contains(&plain(name))
            || start.len() >= PREFIX_MIN && name.starts_with(start) && !name.contains(' ')
    })
}

/// A tool that opens from the search results. The sandboxes are found like lessons, and practice by
/// [`crate::practice::is_sought`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum PageTool {
    Console,
    FailureMap,
}

impl PageTool {
    /// The tools that a query names, in either language.
    pub fn sought(query: &str) -> Vec<Self> {
        let all = [Self::Console, Self::FailureMap].into_iter();
        all.filter(|tool| is_named(query, tool.names())).collect()
    }

    const fn names(self) -> &'static str {
        match self {
            Self::Console => {
                "zkcli,cli,console,consoles,terminal,shell,command line,控制台,命令行,终端,客户端命令"
            }
            Self::FailureMap => "map,maps,fault injection,故障图,故障地图,故障注入",
        }
    }

    pub const fn id(self) -> &'static str {
        match self {
            Self::Console => "console",
            Self::FailureMap => "map",
        }
    }

    pub fn title(self) -> Text {
        match self {
            Self::Console => text!("Console (zkCli)", "控制台（zkCli）"),
            Self::FailureMap => text!("Failure map", "故障图"),
        }
    }

    pub fn about(self) -> Text {
        match self {
            Self::Console => text!(
                "Type create, get, set and ls in the sandbox.",
                "在沙盒里输入 create、get、set、ls 等命令。"
            ),
            Self::FailureMap => text!(
                "A crash at every moment of one write, with all the outcomes.",
                "在一次写入的每个时刻试遍宕机，看全部结果。"
            ),
        }
    }

    /// The bundled lesson to open, and the action that then shows the tool.
    pub fn opening(self) -> (&'static str, Action) {
        match self {
            Self::Console => ("playground-3", Action::ShowConsoles(true)),
            Self::FailureMap => ("leader-dies", Action::Map(MapAction::Open(None))),
        }
    }
}
