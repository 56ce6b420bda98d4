//! The sentences for requests that fail, stay unanswered, or read old data.

use zablab_sim::world::{End, World};
use zablab_store::base::Order;
use zablab_store::phrase::{Phrase, ToPhrase};

use super::{listed, names};
use crate::facts::incidents::{AnswerFlaw, BadAnswer};
use crate::words::caption::{self, NAMED_MAX, z};

pub(super) fn sentence(all: &[&BadAnswer], world: &World) -> Phrase {
    let client = names([End::Client(all[0].client)], world).text;
    let one = |it: &&BadAnswer| caption::request(&it.request).phrase();
    let requests = match all.len() {
        n @ 2.. if all.iter().all(|it| one(it) == one(&all[0])) => {
            phrase!("{it} ({n} times)", "{it}（{n} 次）"; n, it = one(&all[0]))
        }
        ..=NAMED_MAX => listed(all.iter().map(one).collect()),
        n => phrase!("{n} requests, such as {it}", "{it} 等 {n} 个请求"; n, it = one(&all[0])),
    };
    match all[0].flaw {
        AnswerFlaw::Error(error) => phrase!(
            "For {requests}, {client} gets an error: {error}.",
            "{client}的{requests}失败：{error}。"; client, error, requests
        ),
        AnswerFlaw::OwnAttempt(zxid) => phrase!(
            "The cause is its own first attempt, which was committed as {zxid}.",
            "原因是它自己的第一次尝试已经提交（{zxid}）。"; zxid = z(zxid)
        ),
        AnswerFlaw::NeverProposed => phrase!(
            "No leader got as far as proposing {requests}, and none will.",
            "{requests}没有成为提案，以后也不会生效。"; requests
        ),
        AnswerFlaw::Stale { server, .. } => phrase!(
            "The answer to {requests} is stale: {server} had not applied the committed {zxid}.",
            "{requests}读到的是旧数据：{server} 当时还没有应用已提交的 {zxid}。";
            requests, server, zxid = missed(all)
        ),
        AnswerFlaw::Unanswered => phrase!(
            "Without an answer, {client} cannot know the outcome of {requests}.",
            "{client}的{requests}没有得到响应，结果未知。"; client, requests
        ),
        AnswerFlaw::CommittedUnknowingly => phrase!(
            "In fact, the servers have committed {requests}.", "其实{requests}已经提交。"; requests
        ),
        AnswerFlaw::SessionExpired => phrase!(
            "The session of {client} is over, so it never sends {requests}.",
            "{client}的会话已结束，{requests}从未发出。"; client, requests
        ),
    }
}

fn missed(all: &[&BadAnswer]) -> Phrase {
    let mut zxids = Vec::from_iter(all.iter().filter_map(|it| match it.flaw {
        AnswerFlaw::Stale { missing, .. } => Some(missing),
        _ => None,
    }));
    zxids.order();
    zxids.dedup();
    match zxids[..] {
        [first, _, .., last] => phrase!("{a} to {b}", "{a} 至 {b}"; a = z(first), b = z(last)),
        _ => listed(zxids.into_iter().map(|it| z(it).phrase()).collect()),
    }
}
