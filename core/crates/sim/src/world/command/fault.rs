//! The faults of a server or of its disk, and their repairs, each declared once.
//!
//! A row of [`FAULTS`] gives a fault's script syntax, the sentence that describes it to the user, its menu entries and its class.
//! The script parser and printer, the web UI, the checker and the exercises that limit a student's faults all read it. What the
//! fault does to the world is in `perform.rs`.

use super::declaration::{
    Argument, CommandClass, DamageKind, Fault, FaultCommand, MenuEntry, MenuSection, Syntax,
};
use super::{Command, DiskFault};
use zablab_store::base::{Duration, ServerId};
use zablab_store::phrase::exactly;

/// The table of all faults and repairs of a server or its disk. Menus list their entries in this order.
pub static FAULTS: &[Fault] = &[
    Fault {
        name: "start",
        syntax: Syntax::Plain(Command::Start),
        class: CommandClass::Repair,
        sentence: |s, _| text!("{s} is started.", "启动 {s}。"; s),
        menu: &[],
    },
    Fault {
        name: "restart",
        syntax: Syntax::Plain(Command::Restart),
        class: CommandClass::Repair,
        sentence: |s, _| text!("{s} is started again.", "{s} 重新启动。"; s),
        menu: &[MenuEntry::new(MenuSection::Process, "restart", |_| {
            text!("Start again", "重新启动")
        })
        .with_effect(|| text!("Rebuilds its tree from its disk", "从磁盘恢复数据树"))],
    },
    Fault {
        name: "pause",
        syntax: Syntax::Plain(Command::Pause),
        class: CommandClass::Fault,
        sentence: |s, _| text!("{s} freezes. What arrives has to wait.", "{s} 冻结，到达的消息只能等待。"; s),
        menu: &[MenuEntry::new(MenuSection::Process, "pause", |_| {
            text!("Freeze (SIGSTOP)", "冻结（SIGSTOP）")
        })
        .with_effect(|| text!("Keeps its memory, but is silent", "内存还在，但不再响应"))],
    },
    Fault {
        name: "resume",
        syntax: Syntax::Plain(Command::Resume),
        class: CommandClass::Repair,
        sentence: |s, _| text!("{s} continues.", "{s} 继续运行。"; s),
        menu: &[MenuEntry::new(MenuSection::Process, "resume", |_| {
            text!("Continue (SIGCONT)", "继续（SIGCONT）")
        })
        .with_effect(|| text!("Goes on where it stopped", "从停下的地方继续"))],
    },
    Fault {
        name: "clock",
        syntax: Syntax::Jump(|server, by_ms| Command::Clock { server, by_ms }),
        class: CommandClass::Fault,
        sentence: |s, by| {
            let time = exactly(Duration::from_ms(by.number().unsigned_abs()));
            let way = match by.number() < 0 {
                true => text!("back", "往回"),
                false => text!("forward", "向前"),
            };
            text!("The clock of {s} jumps {way} by {time}.", "{s} 的系统时钟{way}跳了 {time}。"; s, way, time)
        },
        menu: &[
            MenuEntry::new(MenuSection::Host, "clock-forward", |_| {
                text!("Wall clock + 1 h", "系统时钟 + 1 小时")
            })
            .with_argument(Argument::Jump(3_600_000)),
            MenuEntry::new(MenuSection::Host, "clock-back", |_| {
                text!("Wall clock − 1 h", "系统时钟 − 1 小时")
            })
            .with_argument(Argument::Jump(-3_600_000)),
        ],
    },
    Fault {
        name: "disk full",
        syntax: Syntax::Plain(|s| disk(s, DiskFault::Full)),
        class: CommandClass::Fault,
        sentence: |s, _| text!("The disk of {s} is full.", "{s} 的磁盘已满。"; s),
        menu: &[MenuEntry::new(MenuSection::Disk, "disk-full", |_| {
            text!("Full: refuse writes", "已满：拒绝写入")
        })],
    },
    Fault {
        name: "disk slow",
        syntax: Syntax::Factor(|s, times| disk(s, DiskFault::Slow(times))),
        class: CommandClass::Fault,
        sentence: |s, times| text!("fsync takes {n} times longer on {s}.", "{s} 的 fsync 耗时增至 {n} 倍。"; n = times.number(), s),
        menu: &[MenuEntry::new(MenuSection::Disk, "disk-slow", |_| {
            text!("fsync 10 times slower", "fsync 慢 10 倍")
        })
        .with_argument(Argument::Factor(10))],
    },
    Fault {
        name: "disk lying",
        syntax: Syntax::Plain(|s| disk(s, DiskFault::Lying)),
        class: CommandClass::Damage(DamageKind::Lying),
        sentence: |s, _| {
            text!(
                "The disk of {s} lies from now on: it reports writes as stored that are not.",
                "{s} 的磁盘开始谎报：没有落盘，也返回成功。"; s
            )
        },
        menu: &[MenuEntry::new(MenuSection::Disk, "disk-lying", |_| {
            text!(
                "Lie: report writes as stored that are not",
                "谎报：没有落盘，也返回成功"
            )
        })
        .destructive()],
    },
    Fault {
        name: "disk ok",
        syntax: Syntax::Plain(|s| disk(s, DiskFault::Ok)),
        class: CommandClass::Repair,
        sentence: |s, _| text!("The disk of {s} works again.", "{s} 的磁盘恢复正常。"; s),
        menu: &[MenuEntry::new(MenuSection::Disk, "disk-ok", |_| {
            text!("Work normally again", "恢复正常")
        })],
    },
    Fault {
        name: "disk tear",
        syntax: Syntax::Plain(|s| disk(s, DiskFault::Tear)),
        class: CommandClass::Damage(DamageKind::Torn),
        sentence: |s, _| text!("The last record in the log of {s} is torn.", "{s} 事务日志的最后一条记录残缺。"; s),
        menu: &[MenuEntry::new(MenuSection::Disk, "disk-tear", |_| {
            text!("Tear the last record", "使最后一条记录残缺")
        })
        .with_effect(|| text!("Only a part of it stays", "只留下它的一部分"))
        .destructive()],
    },
    Fault {
        name: "disk delete",
        syntax: Syntax::File(|s, file| disk(s, DiskFault::Delete { file })),
        class: CommandClass::Damage(DamageKind::Deleted),
        sentence: |s, it| text!("{file} is deleted from the disk of {s}.", "{s} 磁盘上的 {file} 被删除。"; file = it.file(), s),
        menu: &[MenuEntry::new(
            MenuSection::File,
            "delete-file",
            |it| text!("Delete {name}", "删除 {name}"; name = it.file()),
        )
        .destructive()],
    },
    Fault {
        name: "disk flip",
        syntax: Syntax::Bit(|s, file, offset, bit| disk(s, DiskFault::Flip { file, offset, bit })),
        class: CommandClass::Damage(DamageKind::Flipped),
        sentence: |s, it| {
            text!(
                "A bit of {file} on {s} flips, at byte {offset}.", "{s} 的 {file} 在第 {offset} 字节翻转了一位。";
                file = it.file(), s, offset = it.number()
            )
        },
        menu: &[
            flip_entry(MenuSection::Disk, "disk-flip"),
            flip_entry(MenuSection::File, "flip-file"),
        ],
    },
    Fault {
        name: "wipe",
        syntax: Syntax::Plain(Command::Wipe),
        class: CommandClass::Damage(DamageKind::Wiped),
        sentence: |s, _| text!("The disk of {s} is emptied.", "{s} 的磁盘被清空。"; s),
        menu: &[MenuEntry::new(MenuSection::Disk, "wipe", |_| {
            text!("Wipe the disk", "清空磁盘")
        })
        .with_effect(|| text!("Deletes all its files", "删除它的全部文件"))
        .destructive()],
    },
    Fault {
        name: "disk initialize",
        syntax: Syntax::Plain(|s| disk(s, DiskFault::Initialize)),
        class: CommandClass::Fault,
        sentence: |s, _| {
            text!(
                "An operator allows {s} to start empty (the file initialize).", "运维人员允许 {s} 从空盘启动（initialize 文件）。"; s
            )
        },
        menu: &[MenuEntry::new(MenuSection::Disk, "disk-initialize", |_| {
            text!("Allow a start from an empty disk", "允许从空盘启动")
        })],
    },
    Fault {
        name: "disk epoch",
        syntax: Syntax::Epoch(|s, epoch| disk(s, DiskFault::Epoch(epoch))),
        class: CommandClass::Damage(DamageKind::EpochSet),
        sentence: |s, epoch| {
            text!(
                "An operator writes {epoch} into acceptedEpoch and currentEpoch of {s}.",
                "运维人员把 {s} 的 acceptedEpoch 和 currentEpoch 改为 {epoch}。"; epoch = epoch.number(), s
            )
        },
        menu: &[],
    },
];

/// Expands to a `match` on a `&Command`, and generates the arms for all commands that have a row in `FAULTS`.
///
/// The caller's first arm must be `Declared => function,`. Each generated arm calls that function with the command as a
/// `FaultCommand`. The remaining arms are ordinary ones. No wildcard is needed, so a new command compiles only when it has a
/// row, or an arm in every such match.
#[macro_export]
macro_rules! match_command {
    (match $command:ident { Declared => $function:expr, $($other_arms:tt)* }) => {{
        use $crate::world::command::{Argument, row};
        match $command {
            Command::Start(s) => $function(const { row("start") }.on(*s)),
            Command::Restart(s) => $function(const { row("restart") }.on(*s)),
            Command::Pause(s) => $function(const { row("pause") }.on(*s)),
            Command::Resume(s) => $function(const { row("resume") }.on(*s)),
            Command::Wipe(s) => $function(const { row("wipe") }.on(*s)),
            Command::Clock { server, by_ms } => {
                $function(const { row("clock") }.with(*server, Argument::Jump(*by_ms)))
            }
            Command::Disk { server, fault } => $function(fault.on(*server)),
            $($other_arms)*
        }
    }};
}

impl DiskFault {
    /// This disk fault on server `s`, as a command that refers to its row of [`FAULTS`].
    pub const fn on(&self, s: ServerId) -> FaultCommand<'_> {
        match self {
            Self::Full => const { row("disk full") }.on(s),
            Self::Slow(times) => const { row("disk slow") }.with(s, Argument::Factor(*times)),
            Self::Lying => const { row("disk lying") }.on(s),
            Self::Ok => const { row("disk ok") }.on(s),
            Self::Tear => const { row("disk tear") }.on(s),
            Self::Delete { file } => {
                const { row("disk delete") }.with(s, Argument::File(file.as_str()))
            }
            Self::Flip { file, offset, bit } => {
                let (file, offset, bit) = (file.as_str(), *offset, *bit);
                const { row("disk flip") }.with(s, Argument::Bit { file, offset, bit })
            }
            Self::Initialize => const { row("disk initialize") }.on(s),
            Self::Epoch(epoch) => const { row("disk epoch") }.with(s, Argument::Epoch(*epoch)),
        }
    }
}

/// The row with this name. Call it only in a `const` block, which turns a missing row into a compile error.
pub const fn row(name: &str) -> &'static Fault {
    // A `const fn` can use neither iterators nor `==` on strings.
    let mut at = 0;
    while at < FAULTS.len() {
        if FAULTS[at].name.eq_ignore_ascii_case(name) {
            return &FAULTS[at];
        }
        at += 1;
    }
    panic!("add a row with this name to FAULTS");
}

const fn disk(server: ServerId, fault: DiskFault) -> Command {
    Command::Disk { server, fault }
}

const fn flip_entry(section: MenuSection, id: &'static str) -> MenuEntry {
    let label = |it: Argument<'_>| {
        text!(
            "Flip a bit of {name} at byte {offset}", "翻转 {name} 第 {offset} 字节的一位";
            name = it.file(), offset = it.number()
        )
    };
    MenuEntry::new(section, id, label)
        .with_effect(|| {
            text!(
                "Near the end; the checksum no longer fits",
                "靠近末尾，校验和将对不上"
            )
        })
        .destructive()
}
