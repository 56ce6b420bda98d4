//! The English and Chinese texts of the story view.

use zablab_view::{Lang, Text};

crate::base::words::words! {
    Chapters: "Chapters", "章节";
    ChapterBack: "One chapter back", "后退一章";
    StepBack: "One step back", "后退一步";
    StepForward: "One step forward", "前进一步";
    NextStep: "Next step", "下一步";
    NextPhase: "Next phase", "下一阶段";
    LecturePhase: "next phase", "下一阶段";
    Pause: "Pause", "暂停";
    Back: "Back", "后退";
    Step: "Step", "单步";
    Playback: "Playback", "播放控制";
    Paused: "Paused: each action waits", "已暂停，操作后不会自动播放";
    LectureFinish: "to the result", "直接看结果";
    Play: "Play", "播放";
    PlayFromHere: "Play from here", "从这里播放";
    PlayFromStart: "Play from the start", "从头播放";
    BackToNow: "Back to now", "回到现在";
    SkipToNow: "Skip to now", "跳到现在";
    SkipAhead: "Skip ahead", "快进";
    GoBack: "Go back", "退回去";
    TryYourself: "Now you try", "自己试一遍";
    AnotherWay: "Another way", "换个办法";
    NextLesson: "Next lesson", "下一课";
    StartAgain: "Clear progress…", "清除进度……";
    Review: "Review", "复习";
    NextReview: "Next question", "下一题";
    TryAgain: "Try it again", "再答一次";
    ToLessons: "Back to your lessons", "回到课程列表";
    Reviewed: "Nothing left to review", "错题已全部答对";
    Restart: "From the start", "从头再来";
    Again: "Watch again", "再看一遍";
    WatchAgain: "See the last steps again", "重看刚才的几步";
    Hidden: "hidden until you answer", "回答后显示后续内容";
    FullView: "Full view", "完整视图";
    SpaceKey: "Space", "空格";
    ShowAnswer: "show the answer", "显示答案";
    GoOn: "next", "下一步";
    LectureBack: "back", "后退";
    LectureExperiment: "back to the experiment", "回到实验";
    LectureMap: "back to the map", "回到故障图";
    LectureReturn: "back to the lesson", "回到课程";
    LectureStep: "one step", "前进一步";
    LectureStepBack: "step back", "后退一步";
    LecturePause: "pause", "暂停";
    LecturePlay: "play", "播放";
    LectureNow: "to now", "跳到现在";
    LectureNextLesson: "next lesson", "下一课";
    LectureEnd: "the end", "已讲完";
    LectureKeys: "More keys", "更多按键";
    HideText: "hide the text", "隐藏讲解";
    ShowText: "show the text", "显示讲解";
    LectureBlank: "black screen", "黑屏";
    ShowAgain: "The screen is black. Press any key to show it again.", "已黑屏，按任意键恢复。";
    LeaveLecture: "leave", "退出";
    OpenInZabLab: "Open in ZabLab", "在 ZabLab 中打开";
    CompareWithFix: "Compare with the fix", "对比 ZabLab 修正版";
    Home: "Back to the start", "回到最初的位置";
    Variations: "Variations:", "其他情形：";
    NextCourse: "Next course", "下一门课程";
    ChooseNext: "Choose another lesson", "选择其他课程";
    YouSaid: "You said: ", "你的回答：";
    AnswerIs: "The answer: ", "答案：";
    HowSure: "How sure are you? Optional.", "有多大把握？可以不选。";
    Guess: "guess", "猜的";
    ThinkSo: "think so", "觉得是";
    Sure: "sure", "有把握";
    Answer: "Answer", "作答";
    Copy: "Copy", "复制";
    Copied: "Copied", "已复制";
    CopyByHand: "Copy it by hand", "请手动复制";
    Hint: "Hint", "提示";
    Skip: "Skip", "跳过";
    Continue: "Continue", "继续";
    Remember: "Remember", "记住";
    BreakIt: "Break it yourself", "自己动手弄坏它";
    DoTask: "Do the task", "动手做任务";
    YourTurn: "Your turn.", "轮到你了。";
    SendWrite: "Send the write", "发送写入";
    SendAny: "Write something", "写入一条数据";
    LetTimePass: "Let time pass", "让时间继续";
    Finish: "To the result", "直接看结果";
    UndoLast: "Undo", "撤销";
    BackToAnswer: "To the answer", "回到解答";
    OwnRun: "Your own run", "你自己的运行";
    OtherRun: "Without the cause", "去掉起因的运行";
    BackToLesson: "Back to the lesson", "回到课程";
    BackToSandbox: "Back to the sandbox", "回到沙盒";
    BackToExperiment: "Back to the experiment", "回到实验";
    BackToMap: "Back to the map", "回到故障图";
    FromMap: " from the map", "（来自故障图）";
}

crate::base::words::phrases! {
    /// The accessible name of a chapter's dot.
    chapter(n: usize): "Chapter {n}", "第 {n} 章";
    /// The total after a chapter's number, as in `2 of 5`.
    out_of(all: usize): " of {all}", " / {all}";
    /// The progress towards the next chapter, appended to `2 of 5`.
    step(done: usize, all: usize): ", step {done} of {all}", "，第 {done} 步，共 {all} 步";
    /// The link that goes to the next chapter one move at a time.
    step_by_step(moves: usize): "Step by step ({moves})", "逐步查看（{moves} 步）";
    left_to_review(count: usize): "{count} left to review", "还有 {count} 道待复习";
    from_chapter(n: usize): " from chapter {n}", "（从第 {n} 章开始）";
    first_difference(after: &str): "This write differs after {after}", "{after} 后，这次写入有了差别";
    /// Announces the exercise at the end of a lesson.
    task(title: &str): "Task: {title}", "任务：{title}";
    /// Announces the next lesson, with its reading time.
    next_lesson(minutes: u32): "Next lesson, {minutes} minutes", "下一课，{minutes} 分钟";
}

/// The text that invites the reader to experiment at the end of a lesson. It names the chapter that the experiment starts from.
pub(crate) fn to_try(lang: Lang, back_to: Option<&Text>, challenge: &Text) -> String {
    let challenge = challenge.get(lang);
    match back_to.map(|chapter| chapter.get(lang)) {
        Some(chapter) => say!(
            lang, "Break it yourself, from the chapter “{chapter}”: {challenge}", "从“{chapter}”一章开始，自己动手：{challenge}"; chapter, challenge
        ),
        None => challenge.to_owned(),
    }
}
