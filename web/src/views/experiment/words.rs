//! The texts of an experiment's controls. Those about its runs come from the engine.

use zablab_view::Lang;

crate::base::words::words! {
    Experiment: "Experiment", "实验";
    Watch: "Watch", "观看";
    Table: "Table", "表格";
    Script: "Script", "脚本";
    Keys: "Up and Down choose a run, Enter plays it, and Escape returns.", "按上、下键选择一次运行，按 Enter 观看，按 Esc 返回。";
}

crate::base::words::phrases! {
    count(all: usize): "{all} simulated runs", "共 {all} 次模拟运行";
    run(run: usize, all: usize): "Run {run} of {all}. ", "第 {run}/{all} 次运行。";
}
