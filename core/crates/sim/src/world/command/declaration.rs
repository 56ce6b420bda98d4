//! The types that describe a fault: its script syntax, its menu entries and its class. The table of faults is in `fault.rs`.

use super::{Command, Endpoint, PacketMatch};
use zablab_store::base::{ServerId, Text};
use zablab_store::model::Epoch;

/// A fault of one server or of its disk, or the repair of one.
#[derive(Debug)]
pub struct Fault {
    /// The fault's script command without the server id, such as `wipe`, or `disk tear` for `disk 2 tear`. An exercise uses
    /// the same names in its `allow` list, which says which faults a student may inject.
    pub name: &'static str,
    pub syntax: Syntax,
    pub class: CommandClass,
    /// Builds the sentence that tells the user what happened when the fault occurs.
    pub sentence: fn(ServerId, Argument<'_>) -> Text,
    /// The fault's entries in the menus of the web UI. Empty if the fault is available only in scripts.
    pub menu: &'static [MenuEntry],
}

impl Fault {
    /// This fault on one server, without an argument.
    pub const fn on(&'static self, server: ServerId) -> FaultCommand<'static> {
        self.with(server, Argument::None)
    }

    /// This fault on one server, with an argument.
    pub const fn with<'a>(
        &'static self,
        server: ServerId,
        argument: Argument<'a>,
    ) -> FaultCommand<'a> {
        FaultCommand {
            fault: self,
            server,
            argument,
        }
    }

    /// The first word of its line in a script.
    pub fn verb(&self) -> &'static str {
        self.disk_word().map_or(self.name, |_| "disk")
    }

    /// For a fault of a disk, the word that follows `disk N`.
    pub fn disk_word(&self) -> Option<&'static str> {
        self.name.strip_prefix("disk ")
    }

    /// Builds the command that applies this fault to `server`. Returns `None` if `argument` is not of the kind that the
    /// fault takes.
    pub fn command(&self, server: ServerId, argument: Argument<'_>) -> Option<Command> {
        Some(match (self.syntax, argument) {
            (Syntax::Plain(build), Argument::None) => build(server),
            (Syntax::Factor(build), Argument::Factor(times)) => build(server, times),
            (Syntax::Epoch(build), Argument::Epoch(epoch)) => build(server, epoch),
            (Syntax::Jump(build), Argument::Jump(by_ms)) => build(server, by_ms),
            (Syntax::File(build), Argument::File(file)) => build(server, file.to_owned()),
            (Syntax::Bit(build), Argument::Bit { file, offset, bit }) => {
                build(server, file.to_owned(), offset, bit)
            }
            _ => return None,
        })
    }
}

/// The kind of argument that a fault takes in a script, with the function that builds its command.
///
/// A single value is written after the server id, as in `clock 2 +1h`. For a disk fault it is written after `=`, as in `disk 2
/// slow=10x`.
#[derive(Clone, Copy, Debug)]
pub enum Syntax {
    /// No argument.
    Plain(fn(ServerId) -> Command),
    /// How many times slower, like `10x`.
    Factor(fn(ServerId, u32) -> Command),
    Epoch(fn(ServerId, Epoch) -> Command),
    /// A duration with a sign, like `+1h`. The function gets milliseconds.
    Jump(fn(ServerId, i64) -> Command),
    /// `file=NAME`.
    File(fn(ServerId, String) -> Command),
    /// `file=NAME offset=N bit=N`.
    Bit(fn(ServerId, String, u64, u8) -> Command),
}

/// The argument of one command. There is a variant for each [`Syntax`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Argument<'a> {
    None,
    Factor(u32),
    Epoch(Epoch),
    /// In milliseconds.
    Jump(i64),
    File(&'a str),
    Bit {
        file: &'a str,
        offset: u64,
        bit: u8,
    },
}

impl<'a> Argument<'a> {
    /// The argument's number for the fault's caption: the factor, the epoch, the milliseconds or the byte offset. Otherwise zero.
    pub(super) fn number(self) -> i64 {
        match self {
            Self::None | Self::File(_) => 0,
            Self::Factor(times) => times.into(),
            Self::Epoch(epoch) => epoch.0,
            Self::Jump(by_ms) => by_ms,
            Self::Bit { offset, .. } => offset.try_into().unwrap_or(i64::MAX),
        }
    }

    /// The argument's file name for the fault's caption. Empty if there is none.
    pub(super) const fn file(self) -> &'a str {
        match self {
            Self::File(file) | Self::Bit { file, .. } => file,
            Self::None | Self::Factor(_) | Self::Epoch(_) | Self::Jump(_) => "",
        }
    }
}

/// The category of a command. It decides two things: whether ZooKeeper's guarantees must still hold after the command, and
/// whether the command counts as a fault in an exercise that limits how many faults a student may inject.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CommandClass {
    /// Normal work of a client or an operator.
    Operation,
    /// Ends a fault. Exercises always allow repairs.
    Repair,
    /// A fault that ZooKeeper must survive, such as a crash. All guarantees must still hold after it.
    Fault,
    /// A fault that breaks an assumption of the protocol, such as a disk that ignores fsyncs. Guarantees may fail after it.
    Damage(DamageKind),
    /// An operator resets one server to an old state. Like `Damage`, this breaks an assumption of the protocol, but it does not
    /// count as a fault in an exercise that limits the student's faults.
    Restore(DamageKind),
}

impl CommandClass {
    /// Whether a command of this class counts as a fault in an exercise that limits how many faults a student may inject.
    pub const fn is_fault(self) -> bool {
        match self {
            Self::Fault | Self::Damage(_) => true,
            Self::Operation | Self::Repair | Self::Restore(_) => false,
        }
    }

    /// The damage that a command of this class does to its server's disk, if any.
    pub const fn damage(self) -> Option<DamageKind> {
        match self {
            Self::Damage(kind) | Self::Restore(kind) => Some(kind),
            Self::Operation | Self::Repair | Self::Fault => None,
        }
    }
}

/// A way to damage a disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum DamageKind {
    /// fsync reports success without making anything durable.
    Lying,
    /// One bit of a file changed.
    Flipped,
    /// One file was deleted.
    Deleted,
    /// The last record of the newest log was torn.
    Torn,
    /// All files were deleted.
    Wiped,
    /// The server's files were replaced by those of a backup.
    Copied,
    /// The server's tree was replaced by that of a backup, at least in memory.
    Restored,
    /// The epoch files were written by hand.
    EpochSet,
}

/// One entry for a fault in the menus of the web UI.
#[derive(Debug)]
pub struct MenuEntry {
    pub section: MenuSection,
    /// The id of the menu entry, unique among the entries for one server or file. The page puts it in a `data-` attribute.
    pub id: &'static str,
    pub label: fn(Argument<'_>) -> Text,
    /// Builds a second line of text that explains the fault's consequence. The text is empty if the label is enough.
    pub effect: fn() -> Text,
    /// Whether it destroys something that no repair brings back.
    pub is_destructive: bool,
    /// The argument of the entry's command. For [`Syntax::File`] and [`Syntax::Bit`], the menu supplies the argument instead.
    pub argument: Argument<'static>,
}

impl MenuEntry {
    pub(super) const fn new(
        section: MenuSection,
        id: &'static str,
        label: fn(Argument<'_>) -> Text,
    ) -> Self {
        Self {
            section,
            id,
            label,
            effect: Text::default,
            is_destructive: false,
            argument: Argument::None,
        }
    }

    pub(super) const fn with_effect(self, effect: fn() -> Text) -> Self {
        Self { effect, ..self }
    }

    pub(super) const fn with_argument(self, argument: Argument<'static>) -> Self {
        Self { argument, ..self }
    }

    pub(super) const fn destructive(self) -> Self {
        Self {
            is_destructive: true,
            ..self
        }
    }
}

/// Where a menu entry is listed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MenuSection {
    /// In the "Server" group of a server's menu, after the entries that crash it.
    Process,
    /// At the end of the "Server" group of a server's menu.
    Host,
    /// In the "Disk" group of a server's menu.
    Disk,
    /// In the menu of one file.
    File,
}

/// A command taken apart into its declared fault, its server and its argument.
#[derive(Clone, Copy, Debug)]
pub struct FaultCommand<'a> {
    pub fault: &'static Fault,
    pub server: ServerId,
    pub argument: Argument<'a>,
}

impl FaultCommand<'_> {
    pub fn sentence(self) -> Text {
        (self.fault.sentence)(self.server, self.argument)
    }
}

/// What a command acts on. The views use this to find the commands that belong to a server or a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Affected<'a> {
    Server(ServerId),
    Client(&'a str),
    Link(&'a Endpoint, &'a Endpoint),
    /// One packet on a link.
    Packet(&'a PacketMatch),
    AllLinks,
    /// The external store that lock holders write to, the backup storage (vault), or the ensemble as a whole.
    Other,
}

pub(super) enum Declaration<'a> {
    /// The command has a row in the table of faults.
    Row(FaultCommand<'a>),
    /// The command is not in the table of faults. Its syntax and caption are defined in the script and view crates.
    Other(CommandClass, Affected<'a>),
}
