//! The editor's texts in English and Chinese.

use zablab_view::Lang;

crate::base::words::words! {
    EditCopy: "Edit a copy", "编辑副本";
    MakeLesson: "Make this a lesson", "做成课程";
    NewLesson: "Write a new lesson", "编写新课程";
    LastDraft: "Continue your draft", "继续编辑草稿";
    Saved: "Saved in this browser, which may delete it", "已存入浏览器，但可能被清除";
    NotSaved: "This browser does not save your draft. Download it before you leave.", "浏览器无法保存草稿，请在离开前下载。";
    ReallyLeave: "This browser has not saved your draft. Leave it all the same?", "浏览器没有保存这份草稿，仍然要离开吗？";
    CopyIsNewHomework: "This copy is a new homework. Are you correcting one that students have begun?",
        "这个副本是一份新作业。你是在更正学生已经开始做的作业吗？";
    TitleMakesNewHomework: "With a new title, students who have begun this homework start afresh.",
        "改了标题，已经开始做这份作业的学生就得从头做起。";
    KeepWork: "Keep their work", "保留学生的进度";
    Drafts: "Drafts", "草稿";
    AboutDrafts: "Drafts are only in this browser, which may delete them. Download a lesson to keep it.",
        "草稿只存在于这个浏览器中，可能被浏览器清除。如需长期保留，请下载。";
    OpenFile: "Open a file…", "打开文件……";
    IsOpen: "open now", "正在编辑";
    Untitled: "Untitled lesson", "未命名课程";
    Delete: "Delete", "删除";
    Download: "Download", "下载";
    Close: "Close the editor", "关闭编辑器";
    Text: "Text", "文本";
    Preview: "Preview", "预览";
    Pane: "Text or preview", "文本或预览";
    File: "File", "文件";
    LessonText: "The lesson as Markdown", "课程的 Markdown 文本";
    TranslationText: "The translation as Markdown", "译文的 Markdown 文本";
    Lesson: "Lesson", "课程";
    Translation: "Translation", "译文";
    RemoveTranslation: "Remove the translation", "删除译文";
    ReallyRemove: "Remove the translation from this draft? You cannot undo this.", "要从草稿中删除译文吗？删除后无法撤销。";
    Insert: "Insert at this moment", "在此刻插入";
    Chapter: "Chapter", "章节";
    Question: "Question", "问题";
    Task: "Task", "任务";
    Image: "Image", "图片";
    Problems: "Problems", "错误和警告";
    NoProblems: "No problems", "没有发现问题";
    Checking: "Checking…", "正在检查……";
    Error: "Error: ", "错误：";
    Warning: "Warning: ", "警告：";
    StudentsSee: "What students see", "学生看到的画面";
    Follows: "follows your cursor", "随光标变化";
    NoPreview: "There is nothing to show yet", "暂时没有可预览的内容";
    FixFirst: "The preview begins as soon as the first error is fixed.", "改正第一个错误后，就会显示预览。";
    LeavesOut: "The preview and Share leave out the parts that have errors.", "预览和分享的内容都不含有错误的部分。";
    TrueNow: "True at this moment", "此刻成立的事实";
    PressFact: "Press one to add it to the script, or to the answer that the cursor is in.", "点击即可写入脚本；光标在选项上时，写入该选项。";
    Plays: "Pause the preview to see them.", "暂停预览后显示。";
    OwnRun: "You are trying something that is not in the lesson. Click in the text to go back.", "你正在尝试课程之外的操作。点击文本即可回到课程。";
}

crate::base::words::phrases! {
    ends_before(line: u32): "The preview ends before line {line}, and so does what you share.", "预览到第 {line} 行之前为止，分享的内容也是如此。";
    true_at(chapter: &str): "True at “{chapter}”, where this answer is checked", "在“{chapter}”成立的事实（这个选项在那里检查）";
    really_delete(title: &str): "Delete the draft “{title}”? You cannot undo this.", "要删除草稿“{title}”吗？删除后无法撤销。";
    use_image_for(file: &str, place: &str): "Several images have the same file name. Use {file} for {place}? Cancel skips this one.",
        "有多张图片同名。要把 {file} 用作 {place} 吗？点“取消”可跳过这一张。";
    place(line: u32): "Line {line}", "第 {line} 行";
    place_in_translation(line: u32): "Translation, line {line}", "译文第 {line} 行";
}

crate::base::words::plurals! {
    errors(n: usize): "{n} error" | "{n} errors", "{n} 个错误";
    warnings(n: usize): "{n} warning" | "{n} warnings", "{n} 个警告";
}
