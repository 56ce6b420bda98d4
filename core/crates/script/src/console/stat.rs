//! Formats the stat of a znode.
//!
//! In ZooKeeper: `StatPrinter`; the dates are those of Java's `Date.toString`.

use zablab_store::base::DateTime;
use zablab_store::model::Stat;

/// The eleven lines that `zkCli.sh` prints for a stat.
pub fn lines(stat: &Stat) -> Vec<String> {
    vec![
        format!("cZxid = 0x{:x}", stat.czxid),
        format!("ctime = {}", DateTime::of_ms(stat.ctime)),
        format!("mZxid = 0x{:x}", stat.mzxid),
        format!("mtime = {}", DateTime::of_ms(stat.mtime)),
        format!("pZxid = 0x{:x}", stat.pzxid),
        format!("cversion = {}", stat.cversion),
        format!("dataVersion = {}", stat.version),
        format!("aclVersion = {}", stat.aversion),
        format!("ephemeralOwner = 0x{:x}", stat.ephemeral_owner),
        format!("dataLength = {}", stat.data_length),
        format!("numChildren = {}", stat.num_children),
    ]
}

#[cfg(test)]
mod tests {
    use super::*;
    use zablab_store::model::Zxid;

    #[test]
    fn numbers_below_zero_are_shown_by_their_bits() {
        let stat = Stat {
            czxid: Zxid(-1),
            ephemeral_owner: i64::MIN,
            cversion: -1,
            ..Stat::default()
        };
        let lines = lines(&stat);
        assert_eq!(lines[0], "cZxid = 0xffffffffffffffff");
        assert_eq!(lines[5], "cversion = -1");
        assert_eq!(lines[8], "ephemeralOwner = 0x8000000000000000");
    }
}
