//! Finds what a mistyped zxid probably meant. Its zeros are hard to count, and one too few or too
//! many gives a valid zxid of another epoch.

use zablab_core::model::{Epoch, Zxid};

use super::chain::{Chain, Presence};

/// A zxid of these chains that differs from `typed` only in the zeros before its counter.
pub fn meant(typed: Zxid, chains: &[Chain]) -> Option<Zxid> {
    let has = |zxid: &Zxid| {
        let mut found = chains.iter().map(|it| it.presence(*zxid));
        found.any(|it| matches!(it, Presence::Held | Presence::Possible))
    };
    let digits = format!("{:x}", typed.0);
    let readings = (1..digits.len()).filter_map(|at| {
        let (epoch, counter) = digits.split_at(at);
        let epoch = Epoch(i32::from_str_radix(epoch, 16).ok()?.into());
        Some(Zxid::new(epoch, u32::from_str_radix(counter, 16).ok()?))
    });
    // A few digits are the zxid of a server that runs alone, and no typo.
    readings
        .filter(|it| *it != typed && digits.len() > 5)
        .find(has)
}
