//! Data directories of real servers: reading them from archives, finding out which server each
//! belongs to, and judging whether a server may start from one.

pub mod archive;
pub mod image;
pub mod judge;
pub mod myid;
pub mod pairing;
