//! The data of the page's panels, such as the znode tree or the backups. It is computed only when a panel asks for it, and not at
//! every step.

pub mod difference;
pub mod guarantee;
pub mod import;
pub mod ledger;
pub mod status;
pub mod tree;
pub mod vault;
