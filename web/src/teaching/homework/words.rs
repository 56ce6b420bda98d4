//! The homework's texts in English and Chinese.

use zablab_lab::homework::Homework;
use zablab_view::Lang;

crate::base::words::words! {
    Homework: "Homework", "作业";
    YourName: "Your name or student number", "你的姓名或学号";
    AboutName: "Type it as your teacher asked. It chooses your version of the homework, and stands in the file that you hand in.",
        "请按老师的要求填写。它决定你拿到哪一份题目，也会写进你提交的文件。";
    Rules: "Your first answer to each question counts. A task can be tried as often as you like.",
        "每道题以第一次作答为准，任务可以反复尝试。";
    AboutStorage: "This browser keeps your work under that name, but may delete it. “Hand in” saves it as a file.",
        "进度按这个姓名保存在浏览器里，但可能被浏览器清除。点“交作业”可以保存为文件。";
    OneVariant: "The lesson is the same for all students.", "所有学生拿到的课程相同。";
    Begin: "Begin", "开始";
    FileLetters: "The letters follow the lesson's file. Students saw the answers in a mixed order.",
        "字母按课程文件里的顺序编排；学生看到的选项顺序是打乱的。";
    TaskHasChanged: "Your teacher has changed the task since you solved it. Solve it again. Your answers still count.",
        "你完成任务之后，老师改动了任务，请重新完成。已经作答的问题仍然有效。";
    OtherName: "Use another name", "换一个姓名";
    Lesson: "Lesson", "课程";
    Practice: "Practice", "练习";
    Questions: "Questions", "问题";
    Task: "Task", "任务";
    Solved: "solved", "已完成";
    NotSolved: "not solved", "未完成";
    Done: "done", "已完成";
    NextQuestion: "Next question", "下一题";
    ToPractice: "Practice questions", "去做练习题";
    ToLesson: "Back to the lesson", "回到课程";
    HandIn: "Hand in", "交作业";
    FileSaved: "Your file is saved", "文件已保存";
    HandedIn: "Handed in", "已提交";
    PlatformHasIt: "The learning platform has your result.", "学习平台已收到你的成绩。";
    WaitingForPlatform: "Waiting for the learning platform…", "正在等待学习平台确认……";
    NotHandedIn: "Not handed in", "未能提交";
    PlatformLacksIt: "The learning platform has not stored your latest work. Save it as a file and send that to your teacher.",
        "学习平台没有保存你最新的作答。请保存为文件，发给老师。";
    KeepCopy: "Keep a copy. If points are missing later, your teacher can grade the file.",
        "建议保存一份副本。如果平台上的成绩有误，老师可以用这个文件批改。";
    SaveFile: "Save as a file", "保存为文件";
    HandInEarly: "Hand in unfinished work?", "还没做完，确定提交吗？";
    EndsAttempt: "Handing in completes this attempt, so a later visit may not count. To continue another day, leave without handing in.",
        "提交后本次尝试即告结束，下次再来可能不计成绩。想改天接着做，直接离开即可，不要提交。";
    KeepWorking: "Keep working", "继续做";
    HandInAnyway: "Hand in anyway", "仍然提交";
    FinishInThisVisit: "Something is still open. Finish it before you leave, because a later visit may not count.",
        "还有没做完的部分。请在离开前做完，下次再来可能不计成绩。";
    NotComplete: "Something is still open. You can go on, and hand in again.", "还有没做完的部分。你可以继续做，然后重新提交。";
    HandIns: "Hand-ins", "学生作业";
    AddFiles: "Add files", "添加文件";

    SaveCsv: "Save as CSV", "保存为 CSV";
    DropMore: "Drop more files anywhere. Each is replayed in this browser, and nothing is uploaded.",
        "可以继续把文件拖到任意位置。每份作业都在这个浏览器里重放，不会上传任何内容。";
    Show: "Show", "显示";
    All: "All", "全部";
    TabSolved: "Solved", "已完成";
    TabNotSolved: "Not solved", "未完成";
    WithNote: "With a note", "有备注";
    Name: "Name", "姓名";
    Participant: "Participant", "平台编号";
    Individual: "This was not group work, so show Moodle’s participant numbers", "这不是小组作业，显示 Moodle 的平台编号";
    Variant: "Variant", "变体";
    Faults: "Faults", "故障";
    Points: "Points", "得分";
    Note: "Note", "备注";
    Watch: "Watch", "观看";
    Right: "right", "正确";
    Wrong: "wrong", "错误";
    Skipped: "skipped", "跳过";
    NoAnswer: "no answer", "未作答";
    RightInClass: "Right answers in the class", "全班答对情况";
    Play: "Play", "播放";
    Pause: "Pause", "暂停";
    MoveBack: "One step back", "后退一步";
    MoveForward: "One step forward", "前进一步";
}

crate::base::words::phrases! {
    send_file(file: &str): "Send {file} to your teacher as it is. It holds your name, your answers and your actions.",
        "请把 {file} 原样发给老师。里面有你的姓名、答案和操作。";
    out_of(some: usize, all: usize): "{some} of {all}", "{some} / {all}";
    answered(some: usize, all: usize): "{some} of {all} answered", "已作答 {some} / {all}";
    question(number: usize): "Q{number}", "问{number}";
    variants(count: usize): "A student's name chooses one of {count} variants.", "共 {count} 个变体，由学生的姓名决定。";
    variant(number: usize): "variant {number}", "变体 {number}";
    watch(name: &str): "Watch the actions of {name}", "观看 {name} 的操作";
    which_lesson(title: &str): "These files were made for “{title}”. Add the Markdown file of that lesson, or open its homework link and drop them there.",
        "这些作业属于“{title}”。请添加那节课的 Markdown 文件，或者打开它的作业链接，再把文件拖进去。";
}

crate::base::words::plurals! {
    files_left(n: usize): "Grading, {n} file left…" | "Grading, {n} files left…", "正在批改，还剩 {n} 份……";
    solved_with(n: u32): "solved with {n} fault" | "solved with {n} faults", "已完成，制造了 {n} 次故障";
    questions(n: usize): "{n} question" | "{n} questions", "{n} 道问题";
    practice(n: usize): "{n} practice question" | "{n} practice questions", "{n} 道练习题";
}

/// Lists what the homework contains: "2 questions, a task, 3 practice questions".
pub(crate) fn contents(lang: Lang, homework: &Homework) -> String {
    let (asked, practised) = (homework.questions().len(), homework.practice_count());
    let parts = [
        (asked > 0).then(|| questions(lang, asked)),
        (homework.lesson().task()).map(|_| lang.pick("1 task", "1 个任务").to_owned()),
        (practised > 0).then(|| practice(lang, practised)),
    ];
    let parts: Vec<String> = parts.into_iter().flatten().collect();
    parts.join(lang.pick(", ", "，"))
}

/// A summary for the teacher: what the homework contains, and how many different variants of it students can get.
pub(crate) fn summary(lang: Lang, homework: &Homework) -> String {
    let variants = match homework.variant_count() {
        1 => Word::OneVariant.get(lang).to_owned(),
        count => variants(lang, count),
    };
    contents(lang, homework) + lang.pick(". ", "。") + &variants
}
