//! Access control entries, as transactions store them.

/// Permission bits. ZooKeeper: `ZooDefs.Perms`.
pub mod perms {
    /// Read data and list children.
    pub const READ: i32 = 1;
    /// Permission to set data.
    pub const WRITE: i32 = 2;
    /// Permission to create children.
    pub const CREATE: i32 = 4;
    /// Permission to delete children.
    pub const DELETE: i32 = 8;
    /// Set the access control list.
    pub const ADMIN: i32 = 16;
    pub const ALL: i32 = 31;

    /// The letter of each permission, in the order in which ZooKeeper prints them.
    pub const LETTERS: [(char, i32); 5] = [
        ('c', CREATE),
        ('d', DELETE),
        ('r', READ),
        ('w', WRITE),
        ('a', ADMIN),
    ];
}

/// One entry: an identity and its permissions.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Acl {
    /// Permission bits, see [`perms`].
    pub perms: i32,
    /// Scheme: `world`, `digest`, `ip`, ...
    pub scheme: String,
    /// The identity, in the format of the scheme.
    pub id: String,
}

impl Acl {
    /// The entry `world:anyone`, which grants `perms` to everyone.
    pub fn world(perms: i32) -> Self {
        Self {
            perms,
            scheme: "world".to_owned(),
            id: "anyone".to_owned(),
        }
    }

    /// The ACL that grants everyone all permissions. ZooKeeper: `OPEN_ACL_UNSAFE`.
    pub fn open() -> Vec<Self> {
        vec![Self::world(perms::ALL)]
    }
}

impl std::fmt::Display for Acl {
    /// Writes the entry like `world:anyone:cdrwa`, with the letters in the order in which ZooKeeper prints them.
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}:{}:", self.scheme, self.id)?;
        let mine = perms::LETTERS
            .iter()
            .filter(|(_, bit)| self.perms & bit != 0);
        mine.into_iter()
            .try_for_each(|(letter, _)| write!(f, "{letter}"))
    }
}
