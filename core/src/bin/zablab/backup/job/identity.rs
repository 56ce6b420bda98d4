//! Decides whether a server on another host is the one that a vault was set up for. Each new
//! container has a new host name, but members of two ensembles may have the same `myid`.

use zablab_core::model::Zxid;
use zablab_core::storage::backup::trial_options;

use crate::backup::chain::Chain;
use crate::backup::continuity::Outline;
use crate::backup::history::History;
use crate::backup::server::Server;
use crate::backup::vault::VaultDir;
use crate::server_files::data_dir::{self, LoadMode};
use crate::server_files::layout;

/// Whether the server's files go on from the vault's backups. After a purge or a SNAP only the
/// znodes can show that, which needs the memory that `may_load` allows.
pub fn continues_the_vault(vault: &VaultDir, server: &Server, may_load: bool) -> bool {
    let Some(last) = History::of(vault, &server.name).last_good() else {
        return true;
    };
    let chain = Chain::to(vault, last);
    let shares_a_znode = || {
        let old = Outline::load(vault, &chain, false).ok()?;
        let dirs = &server.dirs;
        let mut dir = data_dir::read(&dirs.dir, dirs.log_dir.as_deref(), LoadMode::Needed).ok()?;
        let recovery = layout::recovery(&mut dir, &trial_options(None)).ok()?;
        Some(Outline::of(&recovery.outcome.ok()?.tree).shares_a_znode_with(&old))
    };
    chain.last() == Zxid::ZERO
        || server.has_end_of(vault, &chain)
        || (may_load && shares_a_znode() == Some(true))
}
