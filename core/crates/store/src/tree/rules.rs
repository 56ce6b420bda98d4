//! Flags for the tree behaviour that differs between ZooKeeper releases.
//!
//! For every flag, `true` is the correct behaviour and `false` reproduces that of a real release. Each
//! flag is checked where the code makes that choice.

/// How the tree behaves where releases differ.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct TreeRules {
    /// Whether a node exists is decided from its parent's list of children, as in 3.8.0, so a replayed create reattaches a node
    /// that a fuzzy snapshot left unlisted. If false, the path is looked up in the whole tree and the node stays unlisted (3.8.5
    /// and 3.9.4, changed for ZOOKEEPER-4846).
    pub reattach_child: bool,
    /// Replaying the create of an existing node resets the node's ACL to the one in the transaction, because the snapshot's ACL
    /// table may have lacked it (ZOOKEEPER-4846).
    pub renew_acl: bool,
    /// If a snapshot's nodes use ACL ids that its ACL table lacks, those ids are never assigned to other ACLs (ZOOKEEPER-3306,
    /// 4689).
    pub reserve_acl_ids: bool,
    /// The delete of a missing node still raises its parent's pzxid (ZOOKEEPER-3125).
    pub raise_parent_pzxid: bool,
    /// A closeSession transaction lists the ephemerals to delete (ZOOKEEPER-3145).
    pub close_lists_paths: bool,
    /// A `check` request outside of a multi is refused (ZOOKEEPER-2623).
    pub refuse_bare_check: bool,
    /// A version counter skips -1, which means "any version", and becomes 0 instead (ZOOKEEPER-4743).
    pub skip_version_minus_one: bool,
    /// An ACL change that is prepared but not yet applied already affects later requests.
    pub pending_acl_counts: bool,
    /// `exists` requires the READ permission (ZOOKEEPER-4799).
    pub exists_needs_read: bool,
    /// A connection can have one-shot, persistent and recursive watches on the same path, and `checkWatches` ignores the watches
    /// of other connections (ZOOKEEPER-4466).
    pub watch_modes_are_independent: bool,
    /// Notifications carry the zxid of the change, and watches can be removed by their mode (3.9).
    pub events_carry_zxid: bool,
    /// A connection is notified of a change only if it may read the node (ZOOKEEPER-4799). Debian's
    /// 3.8.0 has this fix.
    pub events_need_read: bool,
    /// The leader decodes a write request before it assigns a zxid, so a malformed request uses up no zxid (3.9).
    pub decodes_before_zxid: bool,
    /// Requests that no server can apply are rejected before they are logged: a node with a negative
    /// TTL, or a quota on the root. Every real release logs them, and then exits on every start.
    pub refuse_poison: bool,
    /// ACLs may contain IPv6 addresses (3.9).
    pub knows_ip_v6: bool,
    /// A `create2` in a multi is logged and answered as a `create2`, and can be read back (3.9).
    pub multi_keeps_create2: bool,
    /// A multi with an unreadable operation is not applied at all. Real releases silently apply the
    /// operations before it.
    pub multi_is_whole: bool,
    /// A node can be changed even if its ACL is missing from the table. Real releases exit in that case.
    pub survives_missing_list: bool,
}

impl TreeRules {
    /// The rules with all known defects corrected.
    pub const fn zablab() -> Self {
        Self {
            reattach_child: true,
            renew_acl: true,
            reserve_acl_ids: true,
            raise_parent_pzxid: true,
            close_lists_paths: true,
            refuse_bare_check: true,
            skip_version_minus_one: true,
            pending_acl_counts: true,
            exists_needs_read: true,
            watch_modes_are_independent: true,
            events_carry_zxid: true,
            events_need_read: true,
            refuse_poison: true,
            knows_ip_v6: true,
            decodes_before_zxid: true,
            multi_keeps_create2: true,
            multi_is_whole: true,
            survives_missing_list: true,
        }
    }

    pub const fn v3_8_0() -> Self {
        Self {
            renew_acl: false,
            reserve_acl_ids: false,
            refuse_bare_check: false,
            skip_version_minus_one: false,
            pending_acl_counts: false,
            exists_needs_read: false,
            watch_modes_are_independent: false,
            events_carry_zxid: false,
            decodes_before_zxid: false,
            refuse_poison: false,
            knows_ip_v6: false,
            multi_keeps_create2: false,
            multi_is_whole: false,
            survives_missing_list: false,
            ..Self::zablab()
        }
    }

    pub const fn v3_9_4() -> Self {
        Self {
            reattach_child: false,
            reserve_acl_ids: false,
            skip_version_minus_one: false,
            pending_acl_counts: false,
            refuse_poison: false,
            multi_is_whole: false,
            survives_missing_list: false,
            ..Self::zablab()
        }
    }
}

impl Default for TreeRules {
    fn default() -> Self {
        Self::zablab()
    }
}
