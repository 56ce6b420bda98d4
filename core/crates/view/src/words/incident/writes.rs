//! The sentences for writes that are discarded.

use zablab_store::base::Text;
use zablab_store::phrase::Phrase;

use super::listed;
use crate::facts::incidents::{Discard, DiscardedWrite};
use crate::facts::writes::Gone;
use crate::words::caption::{self, z};

pub(super) fn sentence(all: &[&DiscardedWrite]) -> Phrase {
    let one = |it: &&DiscardedWrite| {
        let (zxid, what) = (
            z(it.record.zxid()),
            caption::transaction(&it.record.txn.body),
        );
        phrase!("{zxid} ({what})", "{zxid}（{what}）"; zxid, what)
    };
    let writes = match all {
        [first, _, .., last] => phrase!(
            "{n} writes from {first} to {last}", "{first} 至 {last} 的 {n} 次写入";
            n = all.len(), first = z(first.record.zxid()), last = z(last.record.zxid())
        ),
        _ => listed(all.iter().map(one).collect()),
    };
    let which = match all.len() {
        1 => Text::new("which was", "这次写入"),
        _ => Text::new("which were", "这些写入"),
    };
    let standing = match all[0].standing() {
        (_, true) => phrase!("although a client got OK", "而客户端已经收到过成功响应"),
        (true, _) => phrase!("{which} committed", "而{which}此前已经提交"; which),
        _ => phrase!("{which} never committed", "{which}从未提交"; which),
    };
    let what = match all[0].how {
        Discard::CopyOf(server) => {
            phrase!("{server} discards {writes}", "{server} 丢弃{writes}"; server, writes)
        }
        Discard::UndoneOn(server) => phrase!(
            "The backup loaded on {server} has undone the last copy of {writes}",
            "{server} 载入的备份撤销了{writes}的最后一份副本"; server, writes
        ),
        Discard::Gone(Gone::Overruled { leader, epoch }) => phrase!(
            "Epoch e{epoch} of {leader} has begun without {writes}",
            "{leader} 已开启 epoch e{epoch}，它的历史里没有{writes}"; leader, epoch, writes
        ),
        Discard::Gone(Gone::NoDisk) => phrase!(
            "No server has a copy left of {writes}", "所有服务器上都已没有{writes}"; writes
        ),
        Discard::Gone(Gone::Declared) => {
            phrase!("The restore gives up {writes}", "这次恢复放弃了{writes}"; writes)
        }
        Discard::Gone(Gone::Replaced | Gone::Displaced) => {
            phrase!("Other data has replaced {writes}", "其他数据取代了{writes}"; writes)
        }
    };
    phrase!("{what}, {standing}.", "{what}，{standing}。"; what, standing)
}
