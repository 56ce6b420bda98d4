//! Error codes of replies and of error transactions. ZooKeeper: `KeeperException.Code`.

use std::fmt;

macro_rules! codes {
    ($($(#[$doc:meta])* $variant:ident = $value:literal, $name:literal;)*) => {
        /// The error code of a reply.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum ErrorCode { $($(#[$doc])* $variant,)* }

        impl ErrorCode {
            pub const ALL: &'static [Self] = &[$(Self::$variant,)*];

            /// The number on the wire.
            pub const fn code(self) -> i32 {
                match self { $(Self::$variant => $value,)* }
            }

            /// The name in ZooKeeper's sources and in scripts.
            pub const fn name(self) -> &'static str {
                match self { $(Self::$variant => $name,)* }
            }
        }
    };
}

codes! {
    Ok = 0, "OK";
    /// An internal server error.
    SystemError = -1, "SYSTEMERROR";
    /// The operation was skipped because an earlier one in the same multi failed.
    RuntimeInconsistency = -2, "RUNTIMEINCONSISTENCY";
    DataInconsistency = -3, "DATAINCONSISTENCY";
    /// The connection broke: the outcome is unknown.
    ConnectionLoss = -4, "CONNECTIONLOSS";
    /// Bytes could not be decoded.
    MarshallingError = -5, "MARSHALLINGERROR";
    /// The server does not implement the operation.
    Unimplemented = -6, "UNIMPLEMENTED";
    /// The operation timed out.
    OperationTimeout = -7, "OPERATIONTIMEOUT";
    /// An argument is invalid.
    BadArguments = -8, "BADARGUMENTS";
    /// The session is not known to this server.
    UnknownSession = -12, "UNKNOWNSESSION";
    /// A reconfiguration was refused because no quorum of the new member list is connected to the leader.
    NewConfigNoQuorum = -13, "NEWCONFIGNOQUORUM";
    /// Another reconfiguration is under way.
    ReconfigInProgress = -14, "RECONFIGINPROGRESS";
    /// Not an actual error: it marks the start of the range of API errors.
    ApiError = -100, "APIERROR";
    /// The node does not exist.
    NoNode = -101, "NONODE";
    /// The caller lacks permission.
    NoAuth = -102, "NOAUTH";
    /// The expected version is not the current one.
    BadVersion = -103, "BADVERSION";
    /// Ephemeral nodes cannot have children.
    NoChildrenForEphemerals = -108, "NOCHILDRENFOREPHEMERALS";
    /// The node exists already.
    NodeExists = -110, "NODEEXISTS";
    /// The node has children.
    NotEmpty = -111, "NOTEMPTY";
    /// The session has expired.
    SessionExpired = -112, "SESSIONEXPIRED";
    /// The callback is not valid.
    InvalidCallback = -113, "INVALIDCALLBACK";
    /// The access control list is not valid.
    InvalidAcl = -114, "INVALIDACL";
    AuthFailed = -115, "AUTHFAILED";
    /// The session moved to another server.
    SessionMoved = -118, "SESSIONMOVED";
    /// A write was sent to a server that is in read-only mode.
    NotReadOnly = -119, "NOTREADONLY";
    /// A local session (one that only its own server knows) tried to create an ephemeral node.
    EphemeralOnLocalSession = -120, "EPHEMERALONLOCALSESSION";
    /// There is no such watch.
    NoWatcher = -121, "NOWATCHER";
    /// The request timed out.
    RequestTimeout = -122, "REQUESTTIMEOUT";
    /// Reconfiguration is switched off.
    ReconfigDisabled = -123, "RECONFIGDISABLED";
    /// The session was closed because the server requires SASL authentication.
    SessionClosedRequireSaslAuth = -124, "SESSIONCLOSEDREQUIRESASLAUTH";
    /// A hard quota is exceeded.
    QuotaExceeded = -125, "QUOTAEXCEEDED";
    /// The request was throttled.
    ThrottledOp = -127, "THROTTLEDOP";
}

impl ErrorCode {
    /// Looks up a code by its number on the wire.
    pub fn from_code(code: i32) -> Option<Self> {
        Self::ALL.iter().copied().find(|c| c.code() == code)
    }

    /// Looks up a code by its name.
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|c| c.name() == name)
    }
}

impl fmt::Display for ErrorCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}
