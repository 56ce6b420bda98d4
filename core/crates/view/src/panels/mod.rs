//! The data of the full view and of the page's panels, such as the znode tree or the backups. A
//! panel's data is computed only when it asks for it, and not at every step.

pub(crate) mod clients;
pub mod difference;
pub mod disk;
pub(crate) mod full_view;
pub mod guarantee;
pub mod import;
pub mod inspect;
pub mod ledger;
pub mod life;
pub(crate) mod phase_strip;
pub mod status;
pub mod tree;
pub mod vault;
