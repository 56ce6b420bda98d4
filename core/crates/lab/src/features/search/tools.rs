//! The parts of the page that a search finds although they are not lessons.

use super::names::Names;
use crate::features::action::Action;
use crate::features::map_action::MapAction;
use zablab_store::base::Text;

/// With fewer letters, "term" would be the start of "terminal".
const START_MIN: usize = 5;

const GLOSSARY: Names = Names {
    own: "glossary,terms,terminology,vocabulary,dictionary,definitions,jargon,\
          术语,术语表,词汇,词汇表,名词,词典",
    beside: "zookeeper,zk,zab,list,key,解释,常用,专业",
    start_min: START_MIN,
};

const TEACHING: Names = Names {
    own: "exam,exams,homework,assignment,assignments,grade,grades,grading,moodle,canvas,scorm,lms,\
          learning platform,试卷,考试,出题,作业,批改,评分,学习平台",
    beside: "zookeeper,zk,zab,paper,make,create,set,give,print,export,import,package,student,\
             students,class,course,布置,生成,打印,导出,导入,学生,纸质,自动,给,出",
    start_min: START_MIN,
};

/// Whether a query asks for the glossary page.
pub(super) fn seeks_glossary(query: &str) -> bool {
    GLOSSARY.are_all_of(query)
}

/// Whether a query asks for exams, homework or a learning platform.
pub fn seeks_teaching(query: &str) -> bool {
    TEACHING.are_all_of(query)
}

/// A tool that opens from the search results. The sandboxes are found like lessons, and practice by
/// [`crate::practice::is_sought`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PageTool {
    Console,
    FailureMap,
}

impl PageTool {
    /// The tools that a query names, in either language. A query that asks about anything else as
    /// well names none.
    pub fn sought(query: &str) -> Vec<Self> {
        let all = [Self::Console, Self::FailureMap].into_iter();
        all.filter(|tool| tool.names().are_all_of(query)).collect()
    }

    const fn names(self) -> Names {
        let (own, beside) = match self {
            Self::Console => (
                "zkcli,cli,console,consoles,terminal,shell,command line,\
                 控制台,命令行,终端,客户端命令",
                "zookeeper,zk,sh,cmd,client,command,commands,命令,客户端",
            ),
            Self::FailureMap => (
                "map,maps,fault injection,故障图,故障地图,故障注入",
                "failure,failures,fault,crash",
            ),
        };
        Names {
            own,
            beside,
            start_min: START_MIN,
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
