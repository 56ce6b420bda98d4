//! The console panel's texts in English and Chinese. The output of zkCli.sh stays in English.

use zablab_lab::ServerId;
use zablab_view::Lang;

crate::words::words! {
    Client: "Client", "客户端";
    NoClient: "No client yet. Each console belongs to a client. Create one, then type commands as in zkCli.sh.",
        "还没有客户端。每个控制台属于一个客户端，先新建一个，再像使用 zkCli.sh 那样输入命令。";
    Printed: "What the console printed", "控制台输出";
    Line: "Command line", "命令行";
    Enter: "Enter", "执行";
    Waiting: "Waiting for the answer", "等待响应";
    GiveUp: "Stop waiting", "不再等待";
    Empty: "Type commands as in zkCli.sh, such as ls / or create /a hello. help lists all of them. The run plays until the answer arrives.",
        "像使用 zkCli.sh 那样输入，例如 ls / 或 create /a hello，help 列出全部命令。执行后会播放到收到响应为止。";
    Hint: "Tab completes a word. Escape, then Tab leaves. Up and Down show earlier lines.",
        "Tab 补全，先按 Esc 再按 Tab 离开，上下键查看历史命令。";
}

crate::words::phrases! {
    new_client(server: ServerId): "New client of {server}", "新建连接 {server} 的客户端";
}
