//! Scheduled backups. `backup init` sets up a vault for one member, and `backup run` is the job.
//!
//! Files alone cannot show that they are the ones that a server writes to, so the job asks the
//! server how far it is, and then checks that the backup gives that data. A server that has lost
//! its data passes that check, so the backup must also continue the earlier ones.

mod accept;
mod attempt;
mod check;
mod expiry;
mod identity;
mod init;
mod proof;
mod report;
mod run;
mod setup;
mod srvr;

pub use self::accept::accept;
pub use self::init::init;
pub use self::run::run;
