//! The texts of the map's controls. Those about its runs come from the engine.

use zablab_view::Lang;

crate::base::words::words! {
    Watch: "Watch this run", "观看这次运行";
    BackToRun: "Back to your run", "回到你的运行";
    Options: "Options", "选项";
    Fault: "Fault", "故障";
    CompareWith: "Compare", "对比";
    Fact: "Fact", "断言";
    FactHelp: "Judge the runs by a fact of the script language, such as “leader”, instead of the write.", "不看写入，改用脚本中的断言（如 leader）判定每次运行。";
    Apply: "Apply", "应用";
    From: "From", "从";
    To: "To", "到";
    Start: "the start", "开头";
    End: "the end", "结尾";
    WriteBegins: "the write’s start", "写入开始";
    WriteEnds: "the write’s end", "写入结束";
    Repeat: "Repeat with other seeds", "换种子重复";
    Search: "Find a failure", "寻找反例";
    SaveFigure: "Save as a figure", "保存为图片";
    Stop: "Stop", "停止";
    Continue: "Continue", "继续";
    Preparing: "Playing the run…", "正在重放…";
    NotTried: "not tried yet", "尚未尝试";
    Original: "With the switch off", "开关关闭时";
    Also: "With other seeds", "换种子后";
    Broken: "Breaks a guarantee", "破坏了保证";
    BrokenAnyway: "Guarantees that the run breaks even without a fault", "不注入故障也会被破坏的保证";
}

crate::base::words::phrases! {
    labelled(label: &str, value: &str): "{label}: {value}. ", "{label}：{value}。";
    cell(row: &str, name: &str, place: &str): "{row}, just after {name} {place}", "{row}，紧随 {name} {place}";
    tried(done: usize, all: usize): "{done} of {all} runs", "已运行 {done} / {all} 次";
    searching(done: usize, all: usize): "Searching: {done} of at most {all} runs", "寻找中：{done} / 最多 {all} 次";
    search_budget(runs: usize): "One fault, then two, in at most {runs} runs", "先试一个故障，再试两个，最多运行 {runs} 次";
    repeats(times: usize): "Each cell {times} more times, also with other orders of restarts", "每格再运行 {times} 次，重启顺序也会改变";
}
