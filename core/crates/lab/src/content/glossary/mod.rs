//! The glossary: technical terms, each with a one-line explanation. In the older folder format of lessons, authors mark a term
//! with braces, as in `{on disk}`.
//!
//! Each term has one entry that holds both languages.

mod entries;

use zablab_view::{Lang, Text};

pub use self::entries::{Entry, entries};

/// A term with its explanation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Term {
    /// The term in each language of [`Lang`], with all its forms, as in `leader|leaders`.
    pub words: [&'static str; 2],
    /// The explanation in each language.
    pub line: [&'static str; 2],
}

macro_rules! terms {
    ($($en:literal, $zh:literal => $line_en:literal, $line_zh:literal;)*) => {
        /// All terms of the glossary.
        pub const TERMS: &[Term] = &[$(Term { words: [$en, $zh], line: [$line_en, $line_zh] },)*];
    };
}

terms! {
    // Roles and timeouts.
    "ensemble|cluster", "集群" => "Ensemble: the ZooKeeper servers that work together as one service.",
        "集群：共同提供同一服务的一组 ZooKeeper 服务器。";
    "leader|leaders", "Leader|领导者" => "The leader numbers all writes. The others, its followers, copy them.",
        "Leader 给所有写入编号，其他服务器（Follower）负责复制。";
    "follower|followers|follow|follows", "Follower|跟随者|跟随" => "Followers copy the writes of the leader and vote.",
        "Follower 复制 Leader 的写入，并参与投票。";
    "voter|voters", "投票服务器" => "Voter: a server that votes in elections and whose ACK counts.",
        "投票服务器：参与选举，它的 ACK 计入过半。";
    "observer|observers", "Observer|观察者" => "Observer: a server that copies everything but never votes.",
        "Observer：只同步数据、不参与投票的服务器。";
    "majority|majorities|quorum|quorums", "过半|已过半|法定人数|quorum|多数派" => "A majority, or quorum: more than half of the servers that vote, 2 of 3 or 3 of 5.",
        "过半（quorum）：超过一半的投票服务器，3 台中的 2 台，或 5 台中的 3 台。";
    "split brain", "脑裂" => "Split brain: two leaders that both commit writes. ZooKeeper prevents it if all servers have the same member list.",
        "脑裂：两个 Leader 同时提交写入。只要各台的成员列表一致，ZooKeeper 就能防止。";
    "epoch|epochs", "epoch|纪元" => "Epoch: the term of one leader. Each new leader gets a higher number, and the highest one counts.",
        "epoch：Leader 的任期编号。每次换 Leader 都会增大，以最大的为准。";
    "acceptedEpoch", "acceptedEpoch" => "acceptedEpoch: the highest epoch that a server has promised to follow. It is on disk, so that no epoch gets two leaders.",
        "acceptedEpoch：服务器承诺过的最大 epoch。它存在磁盘上，保证一个 epoch 不会有两个 Leader。";
    "currentEpoch", "currentEpoch" => "currentEpoch: the epoch of the last leader whose whole log a server has stored. Votes compare it first, because it shows whose history is newest.",
        "currentEpoch：服务器最近一次完成同步的 epoch。它表明谁的历史最新，所以选票最先比较它。";
    "heartbeat|heartbeats", "心跳" => "Heartbeats: short messages that say “I am still here.”", "心跳：表示“我还在”的短消息。";
    "syncLimit", "syncLimit" => "syncLimit: how long a server may be silent before the others give it up.",
        "syncLimit：服务器最多可以沉默多久，超过就不再等它。";
    "initLimit", "initLimit" => "initLimit: how long a follower may take to connect to the leader and synchronize.",
        "initLimit：Follower 连接 Leader 并完成同步的时限。";
    // Writes and reads.
    "transaction|transactions", "事务" =>
        "Transaction: in ZooKeeper, one write as the leader has computed and numbered it. It is applied wholly or not at all.",
        "事务：在 ZooKeeper 中，指 Leader 算出结果并编号的一次写入，要么全部生效，要么不生效。";
    "zxid|zxids|transaction id", "zxid" => "zxid: the number of a write. e1·6 is the sixth one in epoch 1.", "zxid：写入的编号。e1·6 是 epoch 1 的第 6 条事务。";
    "history|histories", "历史" =>
        "History: in ZAB, the sequence of transactions that a server has accepted. The last ones may not be committed yet.",
        "历史：在 ZAB 中，指一台服务器已接受的事务序列，末尾几条可能尚未提交。";
    "proposal|proposals|proposed|PROPOSAL", "提案|PROPOSAL" => "Proposal: a write that the leader has numbered and sent to the others, so that they store it. It is not decided yet.",
        "提案（PROPOSAL）：Leader 编号后发给其他服务器落盘的写入，尚未决定是否提交。";
    "ACK|ACKs", "ACK" => "ACK: “this write is on my disk.” The leader counts them, because a commit needs a majority.",
        "ACK：“这次写入已在我的磁盘上。”提交需要过半，所以 Leader 要清点 ACK。";
    "committed|commit|commits", "已提交|提交" => "Committed: final. The leader has ACKs from a majority. Only then do you get an OK.",
        "已提交：写入已成定局，不会再撤销。Leader 收到过半的 ACK 才会提交，之后客户端才收到成功响应。";
    "applied|apply|applies", "已应用|应用" => "Applied: the server has changed its data, so clients can read the new value.",
        "已应用：服务器已更新数据，客户端可以读到新值。";
    "result unknown|unknown", "结果未知" => "Unknown: the connection broke before the answer came. The write may or may not have happened.",
        "结果未知：响应到达之前连接断开，写入可能生效，也可能没有。";
    "sync|SYNC", "sync|SYNC" => "sync: “first catch up with the leader, then answer me.” It asks no majority, so a leader that was just replaced can still give old data.",
        "sync：“先跟上 Leader，再回答我。”它不经过半确认，所以刚被取代的 Leader 仍可能给出旧数据。";
    "stale read", "陈旧读" => "Stale read: a read that returns an older value, because its server has not applied the newest write yet.",
        "陈旧读：服务器还没有应用最新的写入，所以读到旧值。";
    "linearizable", "线性一致" => "Linearizable: each operation seems to take effect at one instant between its request and its reply.",
        "线性一致：每个操作都像是在请求与响应之间的某一瞬间生效的。";
    "sequential consistency", "顺序一致性" => "Sequential consistency: all see the writes in one order, which keeps the order in which each client sent its own.",
        "顺序一致性：所有人看到的写入顺序相同，且同一客户端的写入先发先生效。";
    "CAP", "CAP" => "CAP: in a network partition, no system is both linearizable and available. ZooKeeper is called CP, but strictly is neither, as reads can be old.",
        "CAP：网络分区时，线性一致和可用性不可兼得。ZooKeeper 常被归为 CP，但读取可能是旧值，严格说两者都不满足。";
    // Disks.
    "on disk", "已落盘|落盘" => "On disk: this copy survives a power loss.", "已落盘：这一份副本断电后仍在。";
    "fsync", "刷盘|fsync" => "fsync: the order to really store what was written. Only then is it sure to survive a power loss.",
        "刷盘（fsync）：强制把已写入的数据存到磁盘，完成后才能确保断电不丢。";
    "forceSync", "forceSync" => "forceSync: with “no”, servers send their ACK before the write is on disk.",
        "forceSync：设为 no 时，服务器不等落盘就回 ACK。";
    "transaction log|transaction logs|log|logs", "事务日志|日志" => "Transaction log: the file to which a server adds every write, always at the end.", "事务日志：服务器把每次写入依次追加到末尾的文件。";
    "snapshot|snapshots", "快照" => "Snapshot: a file with a copy of the whole data tree.", "快照：保存整棵数据树副本的文件。";
    "fuzzy", "模糊快照|模糊" => "Fuzzy: writes went on during the copy, so the snapshot mixes old and new data.",
        "模糊：复制期间仍有写入，所以快照里新旧数据混杂。";
    "replay|replays|replaying", "重放" => "Replay: after a restart, apply the writes in the log again, on top of the snapshot.",
        "重放：重启后在快照的基础上，把日志里的写入重新应用一遍。";
    "checksum", "校验和" => "Checksum: a number stored beside each write. If a bit of the write changes, it no longer fits. It does not cover the record's length or end mark.",
        "校验和：和每次写入一起保存的数字。内容变了一个比特就会对不上，但它不保护记录的长度和结束标记。";
    "tree digest|digest mismatch|digest check|digest of the data", "数据摘要|摘要不一致|digest 校验" =>
        "Tree digest: a hash of the whole data tree. A server reports it if its own differs from the leader's, but repairs nothing.",
        "数据摘要（digest）：整棵数据树的哈希。与 Leader 算出的不一致时，服务器只报告，不修复。";
    "torn", "残缺记录|残缺的记录|残缺" => "Torn: the end of the record is missing, because power was lost while it was written.",
        "残缺记录：写到一半断电，记录的末尾缺失。";
    "purge", "日志清理|清理旧文件|清理" => "Purge: delete old snapshots and logs that recovery no longer needs.", "清理：删除恢复时不再需要的快照和事务日志。";
    // The phases of ZAB.
    "ZAB", "ZAB" => "ZAB: ZooKeeper Atomic Broadcast, the protocol by which all servers apply the same writes in the same order.",
        "ZAB：ZooKeeper 原子广播协议，保证所有服务器按同样的顺序应用同样的写入。";
    "election|elections", "选举" => "Election: the first phase. The servers vote for the one with the newest data. Votes can be out of date, so discovery checks the winner.",
        "选举：第一阶段。各服务器投票给数据最新的一台。选票可能过时，所以发现阶段还要核对。";
    "ballot|ballots", "选票" =>
        "Ballot: in ZooKeeper, a vote that names a candidate by epoch, zxid and server id. In Paxos, the number of an attempt to lead, like an epoch.",
        "选票：在 ZooKeeper 中，用 epoch、zxid 和 myid 指明一位候选者。Paxos 的 ballot 则是编号，相当于 epoch。";
    "discovery", "发现阶段" => "Discovery: the second phase. A majority accepts a new epoch, so that the old leader can commit nothing more.",
        "发现阶段：第二阶段。过半的服务器接受新 epoch，旧 Leader 从此无法提交。";
    "synchronization|synchronisation", "同步阶段|数据同步" => "Synchronization: the third phase. Followers take over the leader's log, so that all begin the epoch with the same history.",
        "同步阶段：第三阶段。Follower 与 Leader 对齐事务日志，新 epoch 才有共同的起点。";
    "recovery mode", "崩溃恢复" => "Recovery mode: the phases of election, discovery and synchronization together. ZAB's other mode is broadcast.",
        "崩溃恢复：ZAB 的两种模式之一，包括选举、发现、同步三个阶段。另一种是消息广播。";
    "broadcast", "广播阶段|消息广播|广播" => "Broadcast: the fourth phase, and normal work. The leader proposes and commits all writes, so that they have one order.",
        "广播阶段：第四阶段，即正常服务，也叫消息广播模式。所有写入都由 Leader 提案并提交，所以顺序唯一。";
    // The problem and the safety argument.
    "replicated state machine", "复制状态机" => "Replicated state machine: copies that stay equal, because they start alike and apply the same steps in the same order.",
        "复制状态机：各副本起点相同，按相同顺序执行相同的步骤，所以状态相同。";
    "atomic broadcast", "原子广播" => "Atomic broadcast: delivering the same messages in the same order to all servers, although some fail.",
        "原子广播：即使有服务器故障，也让各台按相同顺序交付相同的消息。";
    "total order", "全序" => "Total order: of any two writes, the same one comes first on every server.",
        "全序：任意两个写入的先后，在每台服务器上都一样。";
    "consensus", "共识" => "Consensus: servers decide on one of the values that they have proposed, and the decision is final.",
        "共识：多台服务器从各自提出的值中共同选定一个，选定后不再改变。";
    "failure model", "故障模型|崩溃恢复模型" => "Failure model: the faults that a protocol must survive. ZAB allows crashes, delays and broken connections, but no server or disk that lies.",
        "故障模型：协议必须容忍哪些故障。ZAB 容忍宕机、延迟和断连，不容忍服务器或磁盘撒谎。";
    "safety", "安全性" => "Safety: nothing wrong ever happens. For example, no committed write is undone.",
        "安全性：坏事永远不会发生，比如已提交的写入不会被撤销。";
    "liveness", "活性" => "Liveness: progress comes eventually. For that, ZAB needs a quorum whose messages arrive in time.",
        "活性：终究会有进展。在 ZAB 中，前提是过半的服务器能及时通信。";
    "wait-free", "无等待" => "Wait-free: no request waits for another client, however slow that client is.",
        "无等待（wait-free）：别的客户端再慢，请求也不必等它。";
    "primary order", "primary order" => "Primary order: each leader's writes are applied in its order, and only on top of the history from which it computed them.",
        "primary order：每任 Leader 的写入按提案顺序应用，且只应用在算出它的那段历史之后。";
    "invariant", "不变式" => "Invariant: a statement that is true at the start, and that every step of the protocol keeps true.",
        "不变式：一开始成立，且协议每走一步之后仍然成立的命题。";
    "witness", "见证者" => "Witness: ZabLab's word for a server that has stored a committed write, and the epoch of that commit as its currentEpoch.",
        "见证者：ZabLab 的叫法，指已把某个已提交的写入落盘，并把提交时的 epoch 存为 currentEpoch 的服务器。";
    // Messages between servers.
    "NOTIFICATION", "NOTIFICATION" => "NOTIFICATION: a vote with epoch, zxid and server id, so that the others can compare it with their own.",
        "NOTIFICATION：选票，带有 epoch、zxid 和 myid，供其他服务器与自己的比较。";
    "FOLLOWERINFO", "FOLLOWERINFO" => "FOLLOWERINFO: a follower reports its acceptedEpoch, so that the leader can choose a higher one.",
        "FOLLOWERINFO：Follower 报告自己的 acceptedEpoch，Leader 据此选一个更大的。";
    "OBSERVERINFO", "OBSERVERINFO" => "OBSERVERINFO: an observer reports to the leader, so that it gets the data without being counted.",
        "OBSERVERINFO：Observer 向 Leader 报到，以便获得数据，但不计入过半。";
    "LEADERINFO", "LEADERINFO" => "LEADERINFO: the leader names the new epoch, so that each follower can promise to refuse older ones.",
        "LEADERINFO：Leader 宣布新 epoch，让 Follower 承诺不再接受更旧的。";
    "ACKEPOCH", "ACKEPOCH" => "ACKEPOCH: a follower accepts the epoch and names its currentEpoch and last zxid, so that the leader can refuse it if it is newer.",
        "ACKEPOCH：Follower 接受新 epoch，并报告 currentEpoch 和最新的 zxid，Leader 据此核对它是否比自己新。";
    "DIFF", "DIFF" => "DIFF: the leader sends only the missing writes, because the follower is just a little behind.",
        "DIFF：Follower 只落后一点，所以 Leader 只补发缺少的事务。";
    "TRUNC", "TRUNC" => "TRUNC: a follower must cut off the end of its log, because the leader does not have those writes.",
        "TRUNC：Follower 的事务日志末尾有 Leader 没有的事务，所以必须截掉。";
    "SNAP", "SNAP" => "SNAP: the leader sends the whole data tree, because its log cannot bring the follower up to date.",
        "SNAP：靠补发事务无法对齐，所以 Leader 发送整棵数据树，即全量同步。";
    "NEWLEADER", "NEWLEADER" => "NEWLEADER: “you now have my whole log.” The follower stores it before its ACK (since 3.9.2 and 3.8.5), so that the epoch begins with a majority that has it.",
        "NEWLEADER：“你已有我的全部日志。”Follower 落盘后才回 ACK（3.9.2 和 3.8.5 起），保证新 epoch 开始时过半的服务器都有。";
    "UPTODATE", "UPTODATE" => "UPTODATE: a majority has acknowledged the leader's log, so the follower may now serve clients.",
        "UPTODATE：过半的服务器已确认 Leader 的日志，所以 Follower 可以开始服务客户端。";
    "REQUEST", "REQUEST" => "REQUEST: a server forwards a client's write, because only the leader gives out zxids.",
        "REQUEST：服务器转发客户端的写请求，因为只有 Leader 能分配 zxid。";
    "COMMIT", "COMMIT" => "COMMIT: the leader has ACKs from a majority, so the followers may apply the write.",
        "COMMIT：Leader 已收到过半的 ACK，所以 Follower 可以应用这条事务。";
    "INFORM", "INFORM" => "INFORM: a committed write for an observer. One message is enough, because it has no vote.",
        "INFORM：发给 Observer 的已提交事务。它不投票，所以一条消息就够。";
    "COMMITANDACTIVATE", "COMMITANDACTIVATE" => "COMMITANDACTIVATE: the COMMIT of a reconfig. From now on the new member list counts, and the message names its leader.",
        "COMMITANDACTIVATE：reconfig 的 COMMIT。新的成员列表从此生效，消息里还指明了由谁当 Leader。";
    "INFORMANDACTIVATE", "INFORMANDACTIVATE" => "INFORMANDACTIVATE: a committed reconfig for an observer, with the new member list and its leader.",
        "INFORMANDACTIVATE：发给 Observer 的已提交的 reconfig，带着新的成员列表和 Leader。";
    "PING|PINGREPLY", "PING|PINGREPLY" => "PING: the leader's heartbeat. The answer names the active sessions. It is a PING too, which only ZabLab calls PINGREPLY.",
        "PING：Leader 的心跳。回应带着活跃的会话，类型也是 PING，只有 ZabLab 称它为 PINGREPLY。";
    "REVALIDATE|REVALIDATED", "REVALIDATE|REVALIDATED" => "REVALIDATE: a server asks the leader whether a session is still open. The answer has the same type, which only ZabLab calls REVALIDATED.",
        "REVALIDATE：客户端重连时，服务器向 Leader 询问会话是否有效。回应的类型相同，只有 ZabLab 称它为 REVALIDATED。";
    "GOSSIP|STAMPED", "GOSSIP|STAMPED" => "GOSSIP and STAMPED: writes that are passed on without a leader. Only ZabLab has them, so that you can compare a myth with ZooKeeper.",
        "GOSSIP 和 STAMPED：不经 Leader 传递的写入。只有 ZabLab 有，用来对比误区和 ZooKeeper。";
    // The data tree and its clients.
    "znode|znodes", "znode" => "Znode: a piece of data with a path, such as /orders/1.", "znode：数据树中的一项，有自己的路径，如 /orders/1。";
    "session|sessions", "会话" => "Session: a client's registration. It survives a change of server and ends after a timeout.",
        "会话：客户端在集群中的登记。换一台服务器仍然有效，超时后结束。";
    "ephemeral", "临时节点|临时 znode|临时" => "Ephemeral: this znode is deleted when the session of its client ends.",
        "临时节点：客户端的会话结束时，这个 znode 会被删除。";
    "sequential", "顺序节点|顺序 znode|顺序" => "Sequential: ZooKeeper adds a rising number to the name.", "顺序节点：ZooKeeper 自动在名称后加上递增的序号。";
    "watch|watches", "Watcher|监听|Watch" => "Watch: a client asks to be notified once when a znode changes.", "Watcher：客户端用它监听一个 znode，znode 变化时会收到一次通知。";
    "container znode", "容器 znode" => "Container znode: the leader deletes it some time after its last child has gone.",
        "容器 znode：最后一个子节点删除后，Leader 会在稍后回收它。";
    "TTL", "TTL" => "TTL, time to live: the leader may delete such a znode once it is childless and has been unchanged for this long.",
        "TTL（存活时间）：这种 znode 超过时限未修改，且没有子节点，就可以被 Leader 回收。";
    "chroot", "chroot" => "chroot: a path at the end of the connect string, which the client puts before all its paths.",
        "chroot：连接串末尾的路径，客户端会把它加在所有路径之前。";
    "ACL|ACLs", "ACL" => "ACL, access control list: who may do what with one znode. Children do not inherit it.",
        "ACL（访问控制列表）：规定谁能对一个 znode 做什么，子节点不会继承。";
    "digest scheme|digest authentication", "digest 认证|digest 模式" =>
        "Digest scheme: logging in with a name and a password, whose hash is in the ACL. It is unrelated to the tree digest.",
        "digest 认证：用用户名和密码表明身份，ACL 里存的是哈希。它与数据摘要无关。";
    "coordination service", "协调服务" => "Coordination service: it keeps the few facts on which distributed programs must agree, such as who leads.",
        "协调服务：保存分布式程序必须达成一致的少量信息，比如谁是主。";
    "zkCli", "zkCli" => "zkCli: ZooKeeper's command-line client, bin/zkCli.sh. Each one that you start has its own session.",
        "zkCli：ZooKeeper 自带的命令行客户端 bin/zkCli.sh，每启动一个就有一个会话。";
    "kazoo", "kazoo" => "kazoo: a ZooKeeper client library for Python.", "kazoo：ZooKeeper 的 Python 客户端库。";
    "Curator", "Curator" => "Apache Curator: a Java library with ready-made locks, elections and retries for ZooKeeper.",
        "Apache Curator：Java 库，提供现成的 ZooKeeper 锁、选主和重试。";
    "compare-and-set", "CAS" => "Compare-and-set: a write that succeeds only if the znode still has the version that you read.",
        "CAS（比较并设置）：只有 znode 的版本号仍是你读到的那个，写入才会成功。";
    "service discovery", "服务发现" => "Service discovery: callers look up the addresses of the running instances in a registry.",
        "服务发现：调用方到注册中心查询正在运行的实例的地址。";
    "idempotent", "幂等" => "Idempotent: doing it twice has the same effect as doing it once.", "幂等：执行两次和执行一次的效果相同。";
    "recipe", "典型用法" => "Recipe: a known way to build a lock, a queue or an election with znodes.",
        "典型用法（recipe）：用 znode 实现锁、队列、选主等的常用做法。";
    "herd", "羊群效应|惊群" => "Herd: many clients wake up although only one can go on.", "羊群效应：许多客户端同时被唤醒，但只有一个能继续。";
    "barrier", "屏障" => "Barrier: clients wait until all of them are there.", "屏障：客户端互相等待，到齐后才继续。";
    "token", "令牌" => "Token: the number of a lock holder. A database can refuse writes with an old one.",
        "令牌：持锁者的编号，数据库可以据此拒绝旧持锁者的写入。";
    // Members and sites.
    "member list|member lists", "成员列表" => "Member list: the servers that one server counts for a majority. Each has its own copy, in or beside zoo.cfg.",
        "成员列表：一台服务器判断过半时要数哪些服务器。每台各存一份，在 zoo.cfg 里或它旁边。";
    "rolling restart", "滚动重启" => "Rolling restart: the servers restart one at a time, so that a majority is always running.",
        "滚动重启：一次只重启一台，让过半的服务器始终在运行。";
    "reconfig", "reconfig|动态重配置" => "reconfig: a request that changes the member list of a running ensemble. It needs a majority of the old list and of the new one.",
        "reconfig（动态重配置）：在集群运行时修改成员列表的请求，新旧两份列表都要过半。";
    "joiner|joiners", "待加入的服务器" => "Joiner: a new server that already copies the data, but has no vote until a reconfig adds it.",
        "待加入的服务器：已经在同步数据的新服务器，被 reconfig 加入之后才有投票权。";
    "standalone", "单机模式" => "Standalone: a single server without an ensemble. It holds no elections and has the only copy.",
        "单机模式：只有一台服务器，不组成集群，没有选举，也没有副本。";
    "site|sites|data centre|data centres", "机房|数据中心" => "Site: a data centre. Its machines can lose power, or their link to the outside, all at once.",
        "机房：同一个机房里的机器可能同时断电，或同时与外界断开。";
    "read-only mode", "只读模式" => "Read-only mode: a server without a leader answers reads from its own data, which may be old.",
        "只读模式：没有 Leader 的服务器用自己的数据响应读请求，数据可能是旧的。";
    "local session", "本地会话" => "Local session: a session that only one server knows. Opening it is not a write, so it needs no leader.",
        "本地会话：只有一台服务器知道的会话。建立它不算写入，所以不需要 Leader。";
    // Backups.
    "backup|backups", "备份" => "Backup: a copy of a server's files, kept outside of it.", "备份：保存在服务器之外的文件副本。";
    "vault|vaults", "备份库" =>
        "Vault: ZabLab's word for the folder that holds a server's backups. It belongs on another machine.",
        "备份库：ZabLab 的叫法，指存放一台服务器各份备份的目录，应放在另一台机器上。";
    "incremental", "增量" => "Incremental: only what came after the last backup.", "增量：只备份上次之后的新内容。";
    "restored|restore|restores", "从备份恢复|恢复备份|还原" => "Restore: replace the files of a server with those of a backup.", "从备份恢复：用备份里的文件替换服务器的文件。";
    "RPO", "RPO" => "RPO, recovery point objective: how much of the newest data you can afford to lose.", "RPO（恢复点目标）：最多允许丢失多长时间的数据。";
    "RTO", "RTO" => "RTO, recovery time objective: how long the service may be down.", "RTO（恢复时间目标）：服务最多允许中断多久。";
    "drill", "恢复演练|演练" => "Drill: the restore is tried on a copy. Your run does not change.", "恢复演练：拷贝一份来试做恢复，不影响当前运行。";
    "frozen|freezes|freeze", "冻结" => "Frozen: the process stands still but keeps its memory.", "冻结：进程停住不动，但内存还在。";
}

/// Terms that also have an everyday meaning. For example, 顺序 (sequential) also means "order", and 应用 (apply) also means
/// "application". They count as glossary terms only where an author marks them.
const AMBIGUOUS: [&str; 14] = [
    "广播",
    "顺序",
    "应用",
    "临时",
    "模糊",
    "清理",
    "残缺",
    "演练",
    "unknown",
    "safety",
    "安全性",
    "活性",
    "witness",
    "见证者",
];

impl Term {
    /// The spellings by which the term is recognised in text where the author has not marked it.
    pub(crate) fn forms(&self, lang: Lang) -> impl Iterator<Item = &'static str> {
        let all = self.words[lang as usize].split('|');
        all.filter(|it| !AMBIGUOUS.contains(it))
    }
}

/// Returns the explanation of a word.
pub fn explained(word: &str, lang: Lang) -> Option<&'static str> {
    let at = lang as usize;
    let is_it = |term: &&Term| term.words[at].split('|').any(|form| form == word);
    Some(TERMS.iter().find(is_it)?.line[at])
}

/// Every explanation.
pub fn lines(lang: Lang) -> impl Iterator<Item = &'static str> {
    TERMS.iter().map(move |term| term.line[lang as usize])
}

/// Every word that is explained in a language.
pub fn words(lang: Lang) -> Vec<&'static str> {
    let forms = TERMS
        .iter()
        .flat_map(|term| term.words[lang as usize].split('|'));
    forms.collect()
}

/// Removes the brackets from marked glossary terms (`{term}`) and server names (`[S1]`), as used in the older folder format of
/// lessons.
pub fn plain(text: &Text) -> Text {
    text.map(|mut text| {
        let mut out = String::new();
        while let Some(mark) = first_mark(text) {
            out.extend([&text[..mark.start], &text[mark.start + 1..mark.end - 1]]);
            text = &text[mark.end..];
        }
        out + text
    })
}

/// Returns the range of the first `{term}` or `[S1]` mark in a text, including its brackets. Other brackets are ordinary text.
fn first_mark(text: &str) -> Option<std::ops::Range<usize>> {
    /// An upper bound on the length of a glossary term, in bytes.
    const MARK_MAX: usize = 40;
    text.match_indices(['{', '[']).find_map(|(at, open)| {
        let rest = &text[at + 1..];
        let close = if open == "{" { b'}' } else { b']' };
        let word = &rest[..rest.bytes().take(MARK_MAX).position(|it| it == close)?];
        let is_mark = match open {
            "{" => [Lang::En, Lang::Zh]
                .into_iter()
                .any(|lang| explained(word, lang).is_some()),
            _ => word
                .strip_prefix('S')
                .is_some_and(|id| id.parse::<u8>().is_ok()),
        };
        is_mark.then(|| at..at + word.len() + 2)
    })
}
