//! Says why a write is gone.

use zablab_store::base::Text;

use crate::facts::writes::Gone;

impl Gone {
    /// The reason as a clause to embed in a sentence, such as "no server has it any more".
    pub fn text(self) -> Text {
        match self {
            Self::NoDisk => text!("no server has it any more", "已经没有服务器保存它"),
            Self::Declared => text!("a restore gave it up", "恢复备份时已放弃它"),
            Self::Replaced => text!(
                "another write has its zxid now",
                "它的 zxid 已属于另一条事务"
            ),
            Self::Displaced => text!(
                "a write that knew nothing of it replaced it",
                "它被另一个不知情的写入覆盖"
            ),
            Self::Overruled { leader, epoch } => {
                text!("{leader} began e{epoch} without it", "{leader} 开始 e{epoch} 时未收到该事务"; leader, epoch)
            }
        }
    }
}
