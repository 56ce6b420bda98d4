//! The help dialog's texts in English and Chinese.

use zablab_view::Lang;

crate::base::words::words! {
    Help: "Help", "帮助";
    Glossary: "Glossary", "术语表";
    Manual: "Manual", "使用手册";
    AboutManual: "for learners, teachers and operators", "写给学习者、教师和运维人员";
    Book: "Book", "课程文章";
    AboutBook: "the lessons as plain HTML files", "每课一个 HTML 文件";
    GetManual: "To get the manual:", "生成使用手册：";
    GetBook: "To get the lessons as an HTML book:", "生成课程文章（HTML）：";
    HowToAdd: "Run the command in the project’s folder, in a second terminal. Then reload this \
        page, and the link is here. It stays until trunk builds the page again.",
        "另开一个终端，在项目目录下运行命令，然后刷新本页，这里就会出现链接。trunk 重新构建页面后，需要再运行一次。";
    Download: "Download ZabLab", "下载 ZabLab";
    AboutDownload: "one HTML file that works offline", "单个 HTML 文件，可离线使用";
    Versions: "Versions", "固定版本";
    AboutVersions: "for links that last a semester", "链接整个学期都不会变";
    Marks: "What the marks mean", "图例";
    Keys: "Keys", "按键";
    LectureStage: "On the stage, ↑ and ↓ choose an item, and Enter opens its menu.",
        "焦点在画面上时，用 ↑ 和 ↓ 选择对象，按 Enter 打开它的菜单。";
    HeadKeys: "On the replay head of the storage view, ← and → move by one record, PageUp and \
        PageDown by one file, and Home and End to the ends of the log. Esc ends the trial.",
        "焦点在存储视角的重放位置上时，← 和 → 移动一条记录，PageUp 和 PageDown 移动一个文件，\
        Home 和 End 移到日志的两端，Esc 结束试重放。";
    KeysNote: "They work when the focus is on this page and not in a text field.", "焦点在本页面上、且不在输入框中时有效。";
    About: "What this is, and what it is not", "它是什么，不是什么";
    Stage: "The picture of a story", "故事中的画面";
    MemoryHead: "Upper part of a server", "服务器的上半部分";
    Memory: "Its memory, which a power loss erases. It shows the vote, or the count of answers up to the line at “enough”.",
        "内存，断电后清空。这里显示选票，或已收到的回复数；到达竖线就够了。";
    DiskHead: "Lower part", "下半部分";
    Disk: "Its disk. An fsync moves a write down there, where this copy survives a power loss. The same write has the same height on every server.",
        "磁盘。写入经 fsync 落到这里，这份副本断电后仍在。同一条事务在各台服务器上的高度相同。";
    RowHead: "Highlighted row", "高亮的一行";
    Row: "The write that the story is about.", "故事所讲的那次写入。";
    WiresHead: "Lines above the servers", "服务器上方的连线";
    Wires: "The network. A message carries its name, and a cross shows where one was lost.",
        "网络。每条消息都标有名称，叉号表示消息在此丢失。";
    Servers: "Servers: the shape is the role", "服务器：形状表示角色";
    Leader: "leader", "Leader";
    Follower: "follower", "Follower";
    Observer: "observer, no vote", "Observer，无投票权";
    Looking: "looking for a leader", "选举中";
    Down: "not running; it keeps its disk", "未运行，磁盘仍在";
    Claims: "believes it leads, but no majority follows", "自以为是 Leader，但没有过半的服务器跟随";
    Entries: "Writes in the log: the colour shows how far they are", "事务日志里的写入：颜色表示进度";
    Proposed: "proposed: a power loss would lose it", "提案：此时断电会丢失";
    Durable: "on this server's disk", "已在这台服务器上落盘";
    Committed: "committed: the leader has ACKs from a majority", "已提交：Leader 已收到过半的 ACK";
    Applied: "and applied: clients can read it", "并已应用：客户端可以读到";
    Told: "and this server has answered the client", "并已由这台服务器向客户端返回成功";
    Missing: "not on this server", "这台服务器没有";
    Truncated: "cut off (TRUNC)", "被截断（TRUNC）";
    Lost: "had an OK, and is lost", "曾返回成功，却已丢失";
    GivenUp: "given up on purpose by a restore", "恢复备份时主动放弃";
    FullView: "The other marks are those of the full view.", "以下标记用于完整视图。";
    Messages: "Messages: shape and letter are the kind", "消息：形状与字母表示种类";
    Proposal: "PROPOSAL", "PROPOSAL，提案";
    Ack: "ACK: it is on my disk", "ACK：已在我的磁盘上";
    Commit: "COMMIT", "COMMIT，提交";
    Inform: "INFORM: a commit, for observers", "INFORM：给 Observer 的提交";
    Vote: "a vote", "选票";
    Epoch: "agreeing on an epoch", "商定 epoch";
    NewLeader: "NEWLEADER", "NEWLEADER";
    UpToDate: "UPTODATE: serve now", "UPTODATE：可以开始服务";
    Parcel: "DIFF, SNAP or TRUNC: catching up", "DIFF、SNAP 或 TRUNC：数据同步";
    Request: "request of a client", "客户端请求";
    Reply: "answer", "响应";
    Ping: "heartbeats (PING)", "心跳（PING）";
    Elsewhere: "Elsewhere", "其他";
    InvariantsHold: "the guarantees hold", "各项保证成立";
    InvariantBroken: "a guarantee is broken: click it", "有保证不成立：点击查看";
    Lens: "highlighted: the write that is not decided yet", "高亮列：去留未定的写入";
    Bytes: "bytes that survive a power loss, and bytes that do not", "断电后仍在的字节，与会丢失的字节";
    RealHead: "Real", "真实的部分";
    Real: "The protocol of ZooKeeper 3.9 with elections, discovery, synchronization and broadcast; logs, snapshots and epoch files have ZooKeeper's own format, and recovery really reads them. You can import disks of real servers and download them again.",
        "ZooKeeper 3.9 的协议：选举、发现、同步与广播；事务日志、快照与 epoch 文件都用 ZooKeeper 自己的格式，恢复时真正读取它们。可以导入和导出真实服务器的磁盘。";
    SimulatedHead: "Simulated", "模拟的部分";
    Simulated: "Network, clocks, the speed of disks, and the machines. Messages on a connection arrive in order. A lost message breaks the connection, and a late one delays all after it. The same script always gives the same run.",
        "网络、时钟、磁盘的快慢与机器本身。同一连接上的消息按顺序到达：丢失一条，连接就断开；迟到一条，后面的都要等。同一脚本每次运行的过程都完全相同。";
    RulesHead: "Rules", "规则";
    Rules: "ZabLab corrects the known defects of ZooKeeper, unless a badge names a release. No release has all these corrections. A scenario marked 3.9.4 behaves like that release.",
        "除非标明版本，运行的都是 ZabLab 修正版：它修正了 ZooKeeper 的已知缺陷，不是可以安装的官方版本。标有 3.9.4 的场景与该版本的行为一致。";
    NotHead: "Not", "不包括";
    Not: "No ZooKeeper runs here and nothing is sent anywhere. Times of a run say nothing about the speed of a real cluster. Servers may crash, pause or lose data, but they never send false messages. Disks may report a write as stored although it is not.",
        "这里没有运行 ZooKeeper，也不发送任何数据。运行中的时间不代表真实集群的速度。服务器可能宕机、暂停或丢数据，但不会发送虚假消息；磁盘则可能谎报落盘成功。";
    ProjectorHead: "In a lecture hall", "投影";
    Projector: "density=projector in the address draws everything 1.4 times as large.", "在网址中加上 density=projector，所有内容放大到 1.4 倍。";
    LimitsHead: "Limits", "上限";
    Limits: "9 voters and 4 observers, 1,000,000 steps, scripts of 64 KiB and 2,000 commands, links of 2,000 characters, dropped files of 64 MiB.",
        "9 台投票服务器和 4 台 Observer，1,000,000 步，脚本 64 KiB、2,000 条命令，链接 2,000 个字符，拖入文件 64 MiB。";
}

/// The headings and texts of the help section that says what the simulator models and where its limits are.
pub(super) const ABOUT: [[Word; 2]; 6] = [
    [Word::RealHead, Word::Real],
    [Word::SimulatedHead, Word::Simulated],
    [Word::RulesHead, Word::Rules],
    [Word::NotHead, Word::Not],
    [Word::ProjectorHead, Word::Projector],
    [Word::LimitsHead, Word::Limits],
];

/// The headings and texts that explain the parts of the stage.
pub(super) const STAGE: [[Word; 2]; 4] = [
    [Word::MemoryHead, Word::Memory],
    [Word::DiskHead, Word::Disk],
    [Word::RowHead, Word::Row],
    [Word::WiresHead, Word::Wires],
];
