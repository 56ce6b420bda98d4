//! The reasons why the simulator refuses a command, with their messages in English and Chinese.

use std::fmt;

use crate::protocol::config::{OBSERVERS_MAX, VOTERS_MAX};
use zablab_store::base::{ServerId, SessionId, Text};
use zablab_store::model::Zxid;
use zablab_store::phrase::{Notation, Phrase, ToPhrase};
use zablab_store::storage::backup::{CannotResume, NotThere};

/// The reason why a command cannot be performed now. A refused command changes nothing.
#[derive(Clone, PartialEq, Eq)]
pub enum Refusal {
    /// There is no such server in this ensemble.
    NoServer(ServerId),
    /// A `reconfig` names a member for which the run has no machine.
    NoMachine(ServerId),
    /// The machine is a spare that has not been added yet.
    Spare(ServerId),
    /// The machine is in service already.
    NotSpare(ServerId),
    /// The member list has no voter, or more members than the simulation allows.
    BadMemberList,
    /// There is no such data centre.
    NoSite(String),
    /// The data centre is already in the state that the command asks for.
    SiteState(String),
    /// There is no such client.
    NoClient(String),
    /// A client of that name exists.
    ClientExists(String),
    /// The client has closed its session.
    ClientClosed(String),
    /// The client's process is frozen.
    ClientPaused(String),
    /// The command would pause a client that is already paused, or resume one that is not paused.
    ClientPauseState(String),
    /// The client is already running a recipe.
    RunsRecipe(String),
    /// The client has no recipe to stop.
    RunsNoRecipe(String),
    /// The command needs a running server, but the server is down.
    Down(ServerId),
    /// The command needs a stopped server, but the server is running.
    Up(ServerId),
    /// The server has already started. A disk image can only be loaded before a server's first start.
    Started(ServerId),
    /// The command would pause a server that is already paused, or resume one that is not paused.
    PauseState(ServerId),
    /// There is no such file on that disk.
    NoFile {
        server: ServerId,
        file: String,
    },
    /// The offset is beyond the end of the file.
    BeyondEnd {
        file: String,
        /// The length of the file in bytes.
        len: u64,
    },
    /// The server that the client should try first is not in its connect string.
    NotInConnectString(ServerId),
    /// The run already has the maximum number of clients.
    TooManyClients(usize),
    /// A link would join a server or client to itself, or a partition names the same server or client twice.
    SameEnd,
    /// There is no such backup.
    NoBackup(String),
    /// A backup of that name exists.
    BackupExists(String),
    /// `admin-restore` needs a hot backup (a snapshot streamed by the admin command `snapshot`), but this backup holds no
    /// such snapshot.
    NoStream(String),
    /// The simulated ZooKeeper release does not have the admin commands `snapshot` and `restore`.
    NoAdminCommand,
    /// The server is running, but is not serving clients.
    NotServing(ServerId),
    /// The disk has no room for the files.
    DiskFull(ServerId),
    /// A joint restore (of several servers from one backup) is under way.
    Restores,
    /// A restore of all servers together omits this server, although it is running or its disk still holds files.
    LeftOut(ServerId),
    /// The servers to be restored do not form a quorum.
    NoQuorumOfRestored,
    /// The backup cannot be restored to the requested point.
    NotRestorable {
        name: String,
        why: NotThere,
    },
    /// The link to the vault, where backups are kept, is cut.
    VaultCut,
    /// The server to be backed up has no power.
    NoPower(ServerId),
    /// The backup named as the parent of an incremental backup is incomplete.
    NotWhole(String),
    /// The backup is under way already.
    UnderWay(String),
    /// No backup or log shipping of that name is in progress.
    NotUnderWay(String),
    /// The backup cannot be resumed.
    CannotResume {
        name: String,
        why: CannotResume,
    },
    /// There is no backup policy to remove.
    NoPolicy,
    /// The backup has no such file.
    NoFileInBackup(String),
    /// The command would act in place of a real program.
    OutsideClient(String),
    /// An outside client sends a request before a server has confirmed its session.
    NotConnected(String),
    /// A connect would give this client a second session, or its session a second client.
    OtherSession(String, SessionId),
    /// The client has no session yet, or it has ended.
    NoSession(String),
    NoLeaderToExpire,
    /// A backup cannot begin with the snapshot that it names, but it could with these.
    NoSnapshot(ServerId, Vec<Zxid>),
}

impl Refusal {
    /// The message for the user. It has no final full stop, unless it ends with a second sentence that gives the reason.
    pub fn text(&self) -> Text {
        self.phrase().text()
    }
}

impl ToPhrase for Refusal {
    fn phrase(&self) -> Phrase {
        match self {
            Self::NoServer(s) => phrase!("there is no server {n}", "没有服务器 {n}"; n = s.0),
            Self::NoMachine(s) => phrase!(
                "this run has no machine {n}; write `add {n}` in its script, or raise spare= in the ensemble line",
                "本次运行没有机器 {n}。请在脚本中写 add {n}，或调大 ensemble 行的 spare=";
                n = s.0
            ),
            Self::Spare(s) => phrase!(
                "server {n} is a spare machine; write `add {n}` first",
                "服务器 {n} 还是备用机器，请先写 add {n}";
                n = s.0
            ),
            Self::NotSpare(s) => phrase!(
                "server {n} is there already; to give it another list, stop it and write `members {n} …`",
                "服务器 {n} 已经存在。要更换它的成员列表，请先停止它，再写 members {n} …";
                n = s.0
            ),
            Self::BadMemberList => phrase!(
                "a member list has 1 to {voters} voters and at most {observers} observers",
                "成员列表应有 1 到 {voters} 台投票服务器，最多 {observers} 台 Observer";
                voters = VOTERS_MAX, observers = OBSERVERS_MAX
            ),
            Self::NoSite(name) => phrase!("there is no site \"{name}\"", "没有机房 {name}"; name),
            Self::SiteState(name) => {
                phrase!("site \"{name}\" is already in that state", "机房 {name} 已是该状态"; name)
            }
            Self::NoClient(c) => phrase!("there is no client \"{c}\"", "没有客户端 {c}"; c),
            Self::ClientExists(c) => {
                phrase!("there is already a client \"{c}\"", "客户端 {c} 已存在"; c)
            }
            Self::ClientClosed(c) => {
                phrase!("client \"{c}\" has closed its session", "客户端 {c} 已关闭会话"; c)
            }
            Self::ClientPaused(c) => phrase!("client \"{c}\" is frozen", "客户端 {c} 已冻结"; c),
            Self::ClientPauseState(c) => {
                phrase!("client \"{c}\" is already in that state", "客户端 {c} 已是该状态"; c)
            }
            Self::RunsRecipe(c) => {
                phrase!("client \"{c}\" runs a recipe; stop it first", "客户端 {c} 正在运行典型用法，请先用 stop 结束"; c)
            }
            Self::RunsNoRecipe(c) => {
                phrase!("client \"{c}\" runs no recipe", "客户端 {c} 没有在运行典型用法"; c)
            }
            Self::Down(s) => phrase!("server {n} is down", "服务器 {n} 没有运行"; n = s.0),
            Self::Up(s) => phrase!("server {n} is up", "服务器 {n} 正在运行"; n = s.0),
            Self::Started(s) => phrase!(
                "server {n} has started already; a disk can only be loaded before the run begins",
                "服务器 {n} 已经启动，磁盘只能在运行开始之前载入";
                n = s.0
            ),
            Self::PauseState(s) => {
                phrase!("server {n} is already in that state", "服务器 {n} 已是该状态"; n = s.0)
            }
            Self::NoFile { server, file } => {
                phrase!("server {n} has no file \"{file}\"", "服务器 {n} 没有文件 {file}"; n = server.0, file)
            }
            Self::BeyondEnd { file, len } => {
                phrase!("{file} has only {len} bytes", "{file} 只有 {len} 字节"; file, len)
            }
            Self::NotInConnectString(s) => {
                phrase!("server {n} is not in the connect string", "连接串中没有服务器 {n}"; n = s.0)
            }
            Self::TooManyClients(most) => {
                phrase!("limit reached: at most {most} clients", "达到上限：最多 {most} 个客户端"; most)
            }
            Self::OutsideClient(c) => phrase!(
                "client \"{c}\" is a real program, which a script cannot control; use `{c} drop`, `expire {c}` or `cut`, or add a simulated client with `client`",
                "客户端 {c} 是真实程序，脚本无法操控。可以用 {c} drop、expire {c} 或 cut，也可以用 client 添加模拟客户端"; c
            ),
            Self::NotConnected(c) => {
                phrase!("client \"{c}\" is not connected", "客户端 {c} 尚未连接"; c)
            }
            Self::OtherSession(c, session) => phrase!(
                "session {session} belongs to client \"{c}\", and each session needs a name of its own",
                "会话 {session} 属于客户端 {c}，会话与名称必须一一对应"; c, session
            ),
            Self::NoSession(c) => {
                phrase!("client \"{c}\" has no open session", "客户端 {c} 当前没有会话"; c)
            }
            Self::NoLeaderToExpire => phrase!(
                "only a running leader can expire a session; wait for one with `until leader`",
                "只有运行中的 Leader 才能让会话过期，请先用 until leader 等待"
            ),
            Self::NoSnapshot(s, others) if others.is_empty() => phrase!(
                "server {n} has no usable snapshot; back up another server, or write `snapshot \
                 {n}` and `until quiet` first",
                "服务器 {n} 没有可用的快照。请备份其他服务器，或先写 snapshot {n} 和 until quiet";
                n = s.0
            ),
            Self::NoSnapshot(s, others) => phrase!(
                "server {n} lacks that snapshot, or cannot recover from it; choose one of these: \
                 {list}",
                "服务器 {n} 没有这份快照，或无法从它恢复。可以改用：{list}";
                n = s.0, list = Vec::from_iter(others.iter().map(Zxid::to_string)).join(", ")
            ),
            Self::SameEnd => phrase!("both ends are the same", "两端相同"),
            Self::NoBackup(b) => phrase!("there is no backup \"{b}\"", "没有备份 {b}"; b),
            Self::BackupExists(b) => {
                phrase!("there is already a backup \"{b}\"", "备份 {b} 已存在"; b)
            }
            Self::NoStream(b) => phrase!(
                "backup \"{b}\" is a copy of files, but a running server restores only a snapshot that was streamed (backup hot)",
                "备份 {b} 是文件副本，而运行中的服务器只能恢复快照流（backup hot）";
                b
            ),
            Self::NoAdminCommand => phrase!(
                "release 3.8.0 has no admin commands snapshot and restore",
                "3.8.0 版没有管理命令 snapshot 和 restore"
            ),
            Self::NotServing(s) => {
                phrase!("server {n} does not serve clients", "服务器 {n} 没有提供服务"; n = s.0)
            }
            Self::DiskFull(s) => {
                phrase!("the disk of server {n} is full", "服务器 {n} 的磁盘已满"; n = s.0)
            }
            Self::Restores => phrase!("a restore is already running", "已有一次恢复正在进行"),
            Self::LeftOut(s) => phrase!(
                "a joint restore is for all servers, but server {n} is missing and has data of its own; name it too, or stop it and wipe its disk",
                "整体恢复要包括所有服务器。服务器 {n} 没有列入，却有自己的数据。请列入，或停止它并清空磁盘";
                n = s.0
            ),
            Self::NoQuorumOfRestored => phrase!(
                "the restored servers are no majority, so the empty ones could elect a leader without data",
                "从备份恢复的服务器没有过半，空服务器可能选出没有数据的 Leader"
            ),
            Self::NotRestorable { name, why } => phrase!(
                "backup \"{name}\" cannot be restored to that point. {why}",
                "备份 {name} 无法恢复到该点。{why}";
                name, why = why.phrase()
            ),
            Self::VaultCut => phrase!(
                "the link to the backup storage is cut",
                "到备份存储的链路已断"
            ),
            Self::NoPower(s) => phrase!("server {n} has no power", "服务器 {n} 已断电"; n = s.0),
            Self::NotWhole(b) => {
                phrase!("backup \"{b}\" is not complete, so nothing can continue it", "备份 {b} 不完整，不能接续"; b)
            }
            Self::UnderWay(b) => phrase!("backup \"{b}\" is being taken", "备份 {b} 正在进行"; b),
            Self::NotUnderWay(b) => {
                phrase!("nothing called \"{b}\" is being taken", "没有名为 {b} 的操作正在进行"; b)
            }
            Self::CannotResume { name, why } => {
                phrase!("backup \"{name}\" cannot continue. {why}", "备份 {name} 无法继续。{why}"; name, why = why.phrase())
            }
            Self::NoPolicy => phrase!("there is no backup policy", "当前没有备份策略"),
            Self::NoFileInBackup(file) => {
                phrase!("the backup has no file \"{file}\"", "备份中没有文件 {file}"; file)
            }
        }
    }
}

/// The sentence tells as much in a panic as the fields would, and their names would add 7 KB to the
/// page's download.
impl fmt::Debug for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl fmt::Display for Refusal {
    /// Writes the English message, with zxids in the notation of scripts.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.phrase().english(Notation::Script))
    }
}
