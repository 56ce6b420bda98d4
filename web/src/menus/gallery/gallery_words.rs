//! The texts of the gallery (the lesson list) in English and Chinese.

use zablab_view::Lang;

crate::base::words::words! {
    Gallery: "What do you want to understand?", "你想弄懂什么？";
    Search: "Search", "搜索";
    Example: "election, hot backup, lock…", "选举、热备份、锁……";
    AboutPractice: "practice: new questions without end", "练习：题目无限生成";
    AsUnit: "About this course, and your score", "课程介绍与我的得分";
    Full: "full", "全量";
    Incremental: "incremental", "增量";
    Done: "done", "已完成";
    Start: "Start", "开始";
    Continue: "Continue", "继续";
    Sandbox: "Open the sandbox", "打开沙盒";
    Settings: "Servers and rules", "服务器与规则";
    Voters: "Voters", "投票服务器";
    Observers: "Observers", "Observer";
    Rules: "Rules", "规则";
    Corrected: "corrected by ZabLab", "ZabLab 修正版";
    Release: "as shipped", "官方版本";
    Script: "Script", "脚本";
    Challenge: "Challenge", "挑战";
    ChallengeLine: "Lose a write for which a client got OK. It is hard, but possible.", "让一个已返回成功的写入丢失。很难，但做得到。";
    Homework: "Homework and learning platforms", "作业与学习平台";
    AboutHomework: "Open a lesson, and press Share. Drop the hand-ins or their zip on the page to grade them.", "打开一节课，点“分享”。把学生的作业或 zip 拖到页面上即可批改。";
    OwnLesson: "Your own lesson", "自己的课程";
    OwnLessonLine: "A lesson is one Markdown file. Choose its images too, and for a unit its lessons.", "一个 Markdown 文件就是一课。请同时选中它的图片；打开单元时还要选中其中的课程。";
    OpenFile: "Open a lesson file…", "打开课程文件……";
    WriteAhead: "The write-ahead rule, on and off", "预写日志：有它和没有它";
    Try: "Try it", "试一试";
}

crate::base::words::phrases! {
    done_of(done: usize, all: usize): "{done} of {all} done", "已学 {done}/{all}";
    /// Says which course a search result belongs to, and its number in that course.
    in_course(course: &str, number: u32): "{course}, lesson {number}", "{course}，第 {number} 课";
    /// The status line of a search that found more lessons than it shows.
    best_of(shown: usize, all: usize): "The best {shown} of {all} lessons", "共 {all} 课，显示最相关的 {shown} 课";
    /// The number of results, and the words that were not found.
    none_has(results: &str, words: &str): "{results}. None has “{words}”.", "{results}。没有找到“{words}”。";
    about_lecture(lessons: usize, minutes: u32):
        "Lecture plan for {minutes} min. A clicker leads through its {lessons} lessons.",
        "教案，{minutes} 分钟。共 {lessons} 课，用翻页笔即可从头放到尾。";
    missed(number: usize): "{number} missed", "错 {number} 题";
    long(minutes: u32): "{minutes} min", "{minutes} 分钟";
    /// Says under which course lesson a search result is listed.
    further_from(place: &str): "{place}: variation", "{place}：其他情形";
    /// The message for a search without results.
    nothing(typed: &str): "Nothing found for “{typed}”. Here is the whole list.", "没有找到“{typed}”。下面是完整列表。";
}

crate::base::words::plurals! {
    lessons(n: usize): "{n} lesson" | "{n} lessons", "共 {n} 课";
}
