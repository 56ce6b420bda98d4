//! The consoles' texts in English and Chinese. The output of zkCli.sh stays in English.

use zablab_lab::ServerId;
use zablab_view::Lang;

crate::base::words::words! {
    Client: "Client", "客户端";
    NoClient: "No client yet. Each console belongs to a client. Create one, then type commands as in zkCli.sh.",
        "还没有客户端。每个控制台属于一个客户端，先新建一个，再像使用 zkCli.sh 那样输入命令。";
    Consoles: "Consoles", "控制台";
    News: "new lines", "有新内容";
    AnswerFirst: "Answer first", "请先回答问题";
    Enter: "Enter", "执行";
    Complete: "Complete the word", "补全";
    Waiting: "waiting", "排队中";
    GiveUp: "Stop waiting", "不再等待";
    Empty: "Type as in zkCli.sh: ls /, create /a hello, or help.", "像在 zkCli.sh 中那样输入：ls /、create /a hello 或 help。";
    Hint: "Tab completes a word. Escape, then Tab leaves. Up and Down show earlier lines.",
        "Tab 补全，先按 Esc 再按 Tab 离开，上下键查看历史命令。";
}

crate::base::words::phrases! {
    output_of(client: &str): "Output of console {client}", "控制台 {client} 的输出";
    line_of(client: &str): "Command line of client {client}", "客户端 {client} 的命令行";
    console_of(client: &str): "Console {client}", "控制台 {client}";
    new_client(server: ServerId): "New client of {server}", "新建连接 {server} 的客户端";
}
