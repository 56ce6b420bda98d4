//! The texts of the paper exam in English and Chinese.

use zablab_view::Lang;

crate::base::words::words! {
    PaperExam: "Paper exam", "纸质试卷";
    Open: "Paper exam…", "纸质试卷……";
    Short: "generated questions in several variants, with a key", "自动出题，可分多套，附答案";
    About: "Each variant asks the same kinds of questions about other cases. The engine finds each answer by playing the case.",
        "每套试卷题型相同，题目不同。答案由引擎实际运行得出。";
    Kinds: "Kinds of questions", "题型";
    Questions: "Questions", "题数";
    Variants: "Variants", "套数";
    Level: "Level", "难度";
    Rising: "rising", "由易到难";
    Number: "Exam number", "试卷编号";
    Mark: "Print mark, on the sheets and the key", "识别码（印在试卷和答案上）";
    MarkOfSheets: "the print mark of the sheets", "试卷上印的识别码";
    NotPrinted: "not printed yet", "尚未打印";
    NewExam: "New exam", "重新出题";
    NotKept: "This browser cannot keep the exam. Copy the link, or print the key now.",
        "这个浏览器无法保存试卷。请复制链接，或者现在就打印答案。";
    Title: "Title", "标题";
    Language: "Language", "语言";
    Link: "Link to this exam and its key, not for students", "链接（含答案，请勿发给学生）";
    Copy: "Copy", "复制";
    Copied: "Copied", "已复制";
    Selected: "Press Ctrl+C", "请按 Ctrl+C";
    OtherExam: "So this may be another exam. Correct the settings below, or ask for the link again.",
        "因此这可能不是原来的试卷。请在下面改正设置，或重新索取链接。";
    Legend: "Legend", "图例";
    PrintAll: "Print with the key…", "打印试卷和答案……";
    OnlySheets: "Only the sheets…", "只打印试卷……";
    OnlyKey: "Only the key…", "只打印答案……";
    ChooseKind: "Choose at least one kind of question.", "请至少选择一种题型。";
    Working: "Generating the questions…", "正在出题……";
    KeyIsLast: "The key has the last pages to itself, so print on one side. For the key of earlier sheets, choose their print mark.",
        "答案单独印在最后几页，请单面打印。要补印以前试卷的答案，请选择那份试卷的识别码。";
    Exam: "ZooKeeper exam", "ZooKeeper 测验";
    Name: "Name", "姓名";
    StudentNumber: "Student number", "学号";
    Instructions: "Mark one answer for each question. A power loss erases all that is not on disk yet. While a server waits for its disk to store one write, later writes queue inside its process. e2·5 is the zxid with epoch 2 and counter 5.",
        "每题选一个答案。断电会丢失所有尚未落盘的数据。服务器等待一次写入落盘时，后来的写入在进程里排队。e2·5 表示 epoch 为 2、计数器为 5 的 zxid。";
    AboutAddresses: "To watch a case, add its ?practice=… to the address of ZabLab.", "把 ?practice=… 加在 ZabLab 的网址后面，即可观看这道题的过程。";
}

crate::base::words::phrases! {
    variant(number: usize): "Variant {number}", "第 {number} 套";
    question(number: usize): "Question {number}", "第 {number} 题";
    bad_value(key: &str, value: &str, allowed: &str): "The link has “{key}={value}”, but this must be {allowed}.",
        "链接里的“{key}={value}”有误，可用的值：{allowed}。";
    bad_number(allowed: &str): "The exam number was not changed: it must be {allowed}.", "试卷编号未更改，它必须是 {allowed}。";
    range(least: u32, most: u32): "a number from {least} to {most}", "{least} 到 {most} 的整数";
    either(word: &str, other: &str): "“{word}” or {other}", "{word} 或 {other}";
    some_of(names: &str): "one or more of {names}", "{names} 中的一个或多个";
    key_of(title: &str): "Key: {title}", "{title}：参考答案";
    settings(mark: &str, number: u32, level: &str, kinds: &str): "Not for students. This key is for the sheets marked {mark}. Exam number {number}, level {level}. Kinds: {kinds}",
        "请勿发给学生。本答案对应识别码为 {mark} 的试卷。试卷编号 {number}，难度：{level}。题型：{kinds}";
}

crate::base::words::plurals! {
    repeats(n: usize): "{n} question is much like an earlier one on its sheet. Choose more kinds or fewer questions."
        | "{n} questions are much like earlier ones on their sheet. Choose more kinds or fewer questions.",
        "同一套试卷里有 {n} 道题与前面的题目雷同，请多选几种题型，或减少题数。";
    shared(n: usize): "{n} question is much the same in two variants. Choose a higher level or fewer variants."
        | "{n} questions are much the same in two variants. Choose a higher level or fewer variants.",
        "有 {n} 道题在两套试卷里雷同，请提高难度，或减少套数。";
}
