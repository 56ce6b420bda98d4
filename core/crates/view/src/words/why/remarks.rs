//! The sentences that follow the hindrances: who does not count, and what became of a write.

use zablab_sim::world::World;
use zablab_store::base::{ServerId, Text};
use zablab_store::phrase::Phrase;

use super::{in_a_row, servers};
use crate::facts::why::{Exclusion, Remark};
use crate::words::caption::z;

impl Remark {
    pub(super) fn sentence(&self, world: &World) -> Phrase {
        match *self {
            Self::Uncounted {
                counter,
                ref servers,
            } => {
                let reasons = [
                    Exclusion::Unlisted,
                    Exclusion::Observer,
                    Exclusion::Weightless,
                ];
                let all = reasons.map(|why| uncounted(servers, why, counter, world));
                in_a_row(all.into_iter().flatten()).unwrap_or_default()
            }
            Self::ProposedLate(server, epoch) => phrase!(
                "{server} proposed it only after that, still as the leader of e{epoch}.",
                "{server} 在那之后才提出它，当时仍自认是 e{epoch} 的 Leader。"; server, epoch
            ),
            Self::NeverSent => phrase!(
                "The write never left its client.",
                "这次写入没有从客户端发出。"
            ),
            Self::NeverProposed {
                via,
                to,
                has_arrived,
            } => {
                let write = via.map_or_else(
                    || phrase!("The write", "这次写入"),
                    |via| phrase!("{via} had forwarded the write, but it", "{via} 转发了这次写入，但它"; via),
                );
                match has_arrived {
                    true => phrase!(
                        "{write} got no further than {to}, and was never proposed.",
                        "{write}只到了 {to}，从未成为提案。"; write, to
                    ),
                    false => phrase!(
                        "{write} never reached {to}, so no leader proposed it.",
                        "{write}没有送到 {to}，所以从未成为提案。"; write, to
                    ),
                }
            }
            Self::Proposed { zxid, is_gone } => phrase!(
                "The request was proposed as {zxid}, and {fate}.", "这个请求的提案是 {zxid}，{fate}。";
                zxid = z(zxid),
                fate = match is_gone {
                    true => Text::new("is gone now", "现在已经丢失"),
                    false => Text::new("may still be committed", "以后仍可能提交"),
                }
            ),
        }
    }
}

/// Names those of `all` that do not count for this reason.
fn uncounted(
    all: &[(ServerId, Exclusion)],
    why: Exclusion,
    counter: ServerId,
    world: &World,
) -> Option<Phrase> {
    let ids = Vec::from_iter(all.iter().filter(|it| it.1 == why).map(|it| it.0));
    let pick = |one, several| Text::new(if ids.len() == 1 { one } else { several }, "");
    let reason = match why {
        Exclusion::Unlisted => phrase!(
            "{is} not in the member list of {counter}", "{is}不在 {counter} 的成员列表里";
            is = pick("it is", "they are"), counter
        ),
        Exclusion::Observer => phrase!("an observer has no vote", "Observer 没有投票权"),
        Exclusion::Weightless => phrase!(
            "{its} weight is 0", "{its}权重为 0"; its = pick("its", "their")
        ),
    };
    (!ids.is_empty()).then(|| {
        phrase!(
            "{who} {does} not count, because {reason}.", "{who}虽在运行，却不算数{does}，因为{reason}。";
            who = servers(&ids, world), does = pick("is up but does", "are up but do"), reason
        )
    })
}
