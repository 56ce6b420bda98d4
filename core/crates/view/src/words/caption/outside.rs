//! The captions for what real programs do, and for the faults that are aimed at requests.

use super::Caption;
use crate::words::names::exactly;
use zablab_sim::world::CrashKind;
use zablab_sim::world::Endpoint;
use zablab_sim::world::aim::{AimedEffect, AimedFault, Leg};
use zablab_sim::world::outside::OutsideAction;
use zablab_store::base::ServerId;
use zablab_store::phrase::Phrase;
use zablab_store::tree::TreeRules;

/// The caption that a simulated client would get. `server` is the receiver of a request, if it is known.
pub(super) fn caption(
    name: &str,
    action: &OutsideAction,
    server: Option<ServerId>,
    rules: TreeRules,
) -> Caption {
    let client = name.to_owned();
    match (action, action.request(rules)) {
        (&OutsideAction::Connect { server, .. }, _) => Caption::Dialled { client, server },
        _ if action.is_ping() => Caption::Pinged(Endpoint::Client(client)),
        (_, Some(request)) => Caption::Asked {
            client,
            request: super::request(&request),
            server,
        },
        (_, None) => Caption::Disconnected(client),
    }
}

pub(super) fn aimed(fault: &AimedFault) -> Phrase {
    let request = aimed_request(fault);
    let packet = |leg| match leg {
        Leg::Request => phrase!("The {request}", "{request}"; request = request.clone()),
        Leg::Reply => {
            phrase!("The reply to the {request}", "{request}，其响应"; request = request.clone())
        }
    };
    match fault.effect {
        AimedEffect::Lose(leg) | AimedEffect::LoseAfterEarlier(leg) => {
            phrase!("{packet} will be lost.", "{packet}将丢失。"; packet = packet(leg))
        }
        AimedEffect::Late(leg, by) => {
            phrase!("{packet} will be late by {by}.", "{packet}将延迟 {by}。"; packet = packet(leg), by = exactly(by))
        }
        AimedEffect::Crash(CrashKind::Power) => phrase!(
            "A server will lose power just before it answers the {request}.", "服务器将在响应{request}之前断电。"; request
        ),
        AimedEffect::Crash(CrashKind::Process) => phrase!(
            "A server will be killed just before it answers the {request}.", "服务器进程将在响应{request}之前被杀死。"; request
        ),
    }
}

fn aimed_request(fault: &AimedFault) -> Phrase {
    let kind = match fault.operation {
        Some(word) => phrase!("{word} request", " {word} 请求"; word),
        None => phrase!("request", "请求"),
    };
    let mut request = match fault.nth {
        0 | 1 => phrase!("next {kind}", "下一个{kind}"; kind),
        n => phrase!("{kind} number {n} from now", "第 {n} 个{kind}"; kind, n),
    };
    if let Some(path) = &fault.path {
        request = phrase!("{request} for {path}…", "针对 {path}… 的{request}"; request, path);
    }
    match &fault.client {
        Some(name) => {
            phrase!("{request} of {client}", "{client}发出的{request}"; request, client = Phrase::client(name))
        }
        None => request,
    }
}
