//! The practice view's texts in English and Chinese.

use zablab_view::Lang;

crate::base::words::words! {
    Practice: "Practice", "练习";
    Kind: "Kind of question", "题型";
    Level: "Level", "难度";
    Right: "Right.", "答对了。";
    Wrong: "Not quite.", "不对。";
    Next: "Next question", "下一题";
    Again: "Watch again", "再看一遍";
    Lesson: "Lesson", "相关课程";
    NextDrill: "Next drill", "下一组练习";
    EndRoute: "Finish the route", "完成路线";
    BackToRoute: "Back to the route", "回到路线";
    Repeat: "Not counted, because you have answered it before.", "这道题你已答过，本次不计。";
    Servers: "Press the one that will lead", "点一下将要当选的服务器";
}

crate::base::words::phrases! {
    level(level: u8): "Level {level}", "难度 {level}";
    drill(number: usize, all: usize): "Drill {number}/{all}", "练习 {number}/{all}";
    /// The main button once the reader has enough right answers in a row for the next level.
    on_to(level: u8): "On to level {level}", "进入难度 {level}";
    in_a_row(length: u32): "{length} in a row", "连对 {length} 题";
    /// The most right answers in a row so far, shown after a wrong answer has ended the series.
    best(length: u32): "Your best: {length}", "最多连对 {length} 题";
    /// How many right answers in a row lead to the next level.
    harder_after(goal: u32): "Harder after {goal}", "连对 {goal} 题升级";
    /// Beside the verdict on a wrong answer.
    you_said(answer: &str): "You said: {answer}", "你选了：{answer}";
}
