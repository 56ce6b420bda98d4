//! The texts of the Share dialog.

use zablab_view::Lang;

crate::base::words::words! {
    Share: "Share", "分享";
    StartsAt: "Starts at", "从哪里开始";
    Beginning: "the beginning", "开头";
    ThisMoment: "this moment", "此刻";
    Language: "Language", "语言";
    Readers: "the reader's", "随读者";
    English: "English", "English";
    Chinese: "中文", "中文";
    Link: "Link", "链接";
    AboutLink: "for a mail or a chat", "用于邮件或聊天";
    Embed: "Embed", "嵌入";
    Download: "Download", "下载";
    Assign: "Assign", "布置作业";
    Address: "Address", "网址";
    Frame: "Frame", "嵌入代码";
    EmbedAs: "Show as", "形式";
    AsPlayer: "lesson", "课程";
    AsFigure: "live figure", "交互插图";
    AsArticle: "article", "文章";
    Theme: "Theme", "主题";
    Light: "light", "浅色";
    Dark: "dark", "深色";
    YourRun: "Your run", "分享内容";
    ExactRun: "as you see it", "当前画面";
    AsLesson: "as a lesson", "做成一节课";
    ThisChapter: "this chapter", "当前章节";
    Title: "Title", "标题";
    Untitled: "A demonstration", "课堂演示";
    Chapters: "A chapter for each action", "每次操作一章";
    Edit: "Add text or questions in the editor", "到编辑器里补充文字和问题";
    Local: "Links and frames from this address work only on this computer.",
        "这里的链接和嵌入代码只能在本机打开。";
    AboutLocal: "Send the HTML file, or share from a published site.",
        "请改发 HTML 文件，或者到已发布的网站上分享。";
    Reading: "Article", "文章";
    AboutReading: "all texts and pictures in one small HTML file",
        "全部正文和插图，存成一个很小的 HTML 文件";
    AboutFrameWithSolution: "for a web page. Its task offers the solution after the hints.",
        "嵌入网页。其中的任务会在提示之后给出解法。";
    AboutFrame: "for a web page, Markdown or MDX", "嵌入网页、Markdown 或 MDX";
    Notebook: "Notebook", "笔记本";
    AboutNotebook: "one line for Jupyter", "用于 Jupyter 的一行代码";
    OneFile: "One HTML file", "单个 HTML 文件";
    AboutFile: "the whole simulator, a few MB; works offline", "完整的模拟器，大小几 MB，无需联网";
    Platform: "Learning platform", "学习平台";
    AboutPlatform: "a zip of about 4 MB (SCORM 1.2) for Moodle and others; always starts at the beginning", "约 4 MB 的 zip 包（SCORM 1.2），用于 Moodle 等，总是从头开始";
    Pack: "Contents", "打包内容";
    PackLesson: "the lesson", "原课程";
    PackRun: "your run, without a score", "你的运行（不计分）";
    Picture: "Picture", "图片";
    AboutPicture: "PNG, SVG, GIF or video, for slides and papers", "PNG、SVG、GIF 或视频，用于幻灯片和论文";
    Handout: "Handout", "讲义";
    AboutHandout: "pictures, texts and questions, on paper or as a PDF", "图、正文和问题，可打印或存为 PDF";
    AboutUnitHandout: "the whole unit, with the chapters that answer its questions", "整个单元，包括揭晓答案的章节";
    Print: "Print…", "打印……";
    Homework: "Homework", "作业";
    AboutHomework: "one link for the class; each student hands in a small file, and this page grades them", "全班共用一个链接，每人交一个小文件，由本页面批改";
    AboutHomeworkOfUnit: "of this lesson alone, not of the whole unit", "只包含当前这一课，不含整个单元";
    AboutHomeworkLink: "the same for all students; it has no solution", "所有学生用同一个链接，其中不含参考解法";
    AboutHomeworkPlatform: "a zip of about 4 MB (SCORM 1.2) for Moodle and others; the points become the score", "约 4 MB 的 zip 包（SCORM 1.2），用于 Moodle 等，得分会计入成绩";
    HomeworkTooLong: "This homework is too long for a link. Save it as a file.", "这份作业太长，放不进链接。请保存为文件。";
    AboutHandIns: "choose the students' files or the zip from Moodle or Canvas, or drop them on this page", "选择学生交来的文件或 Moodle、Canvas 导出的 zip，也可以直接拖到页面上";
    NoSecret: "A determined student can read the right answers from the link. Use it for practice, not for an exam.",
        "有心的学生能从链接里读出正确答案。请用于平时练习，不要用于考试。";
    Choose: "Choose…", "选择……";
    TooLong: "This run is too long for a link. Save it as a file.", "这次运行太长，放不进链接。请保存为文件。";
    OwnRunTooLong: "This run is too long for a link. Share it as a lesson, or save it as a file.",
        "这次运行太长，放不进链接。请做成一节课，或者保存为文件。";
    LessonTooLong: "With its images and commands, this lesson is too long for a link. Put it on your site, or save it as a file.",
        "加上图片和命令，这节课太长，放不进链接。请放到你的网站上，或者保存为文件。";
    MayBeCut: "The whole lesson is in the link. Some chat programs cut a link of this length; send the HTML file there.",
        "整个课程都在链接里。有些聊天软件会截断这么长的链接，这时请改发 HTML 文件。";
    UnitTooLong: "This unit is too long for a link. Put it on your site, or save it as a file.", "这个单元太长，放不进链接。请放到你的网站上，或者保存为文件。";
    UnitMayBeCut: "The whole unit is in the link. Some chat programs cut a link of this length; send the HTML file there.",
        "整个单元都在链接里。有些聊天软件会截断这么长的链接，这时请改发 HTML 文件。";
    Site: "Where will students find ZabLab?", "学生从哪个网址打开 ZabLab？";
    AboutSite: "You opened it from a file. Links need its web address; the files below do not.",
        "你是从本地文件打开的。生成链接需要网址，下面的文件不需要。";
    UseSite: "Use", "确定";
    Slide: "Slide", "幻灯片";
    AboutSlide: "for reveal.js; the clicker goes through chapters and answers", "用于 reveal.js，翻页笔可逐章前进并揭晓答案";
    SiteScript: "Site script", "站点脚本";
    AboutSiteScript: "once in your site’s <head>; frames then grow and follow its theme",
        "在网站的 <head> 里加一次，嵌入的画面会随文字变高，并跟随网站的主题";
    AboutSiteScriptForBlocks: "once in your site’s <head>; code blocks need it",
        "在网站的 <head> 里加一次，代码块需要它才能运行";
    CodeBlock: "Code block", "代码块";
    AboutCodeBlock: "for course notes in Markdown", "用于 Markdown 讲义";
    Omitted: "Until you fix the errors in the editor, your readers do not get:", "在编辑器里改正错误之前，读者看不到以下内容：";
    WithoutTranslation: "the whole translation", "全部译文";
    Copy: "Copy", "复制";
    Copied: "Copied", "已复制";
    Selected: "Selected: press Ctrl+C", "已选中，请按 Ctrl+C";
    Save: "Save", "保存";
    Saving: "Packing…", "正在打包……";
    Saved: "Saved", "已保存";
    Failed: "Not saved", "未保存";
    Nothing: "Files are made in your browser. Nothing is uploaded.", "文件在浏览器里生成，不会上传任何内容。";
}

crate::base::words::phrases! {
    /// Says why the page could not be saved as a single file.
    not_delivered(name: &str): "Nothing was saved, because the server did not deliver {name}. The site may have been updated, or you are offline. Reload the page and save again.",
        "服务器没有返回 {name}，因此未能保存。可能是网站已更新或网络已断开，请刷新页面后重试。";
    without_question(line: u32): "the question at line {line}", "第 {line} 行的问题";
    without_check(line: u32): "the check in line {line}", "第 {line} 行的检查";
    without_rest(line: u32): "everything from line {line} to the end", "从第 {line} 行到结尾的全部内容";
}

crate::base::words::plurals! {
    warnings(n: usize): "The editor lists {n} warning. Read it before you share the lesson."
        | "The editor lists {n} warnings. Read them before you share the lesson.",
        "编辑器里有 {n} 条警告，分享之前请先查看。";
}
