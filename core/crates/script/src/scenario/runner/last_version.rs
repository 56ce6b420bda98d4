//! Resolves `version=last` in a script's write to the znode version that the client was last told, which makes the write a
//! compare-and-set.

use std::sync::Arc;

use crate::scenario::ast::LAST_VERSION;
use crate::scenario::error::Problem;
use zablab_sim::world::client::{Invocation, RequestOutcome};
use zablab_sim::world::{Command, World};
use zablab_store::model::{ReplyBody, Request, Stat};

/// Builds the command for a write, with each `version=last` replaced by the actual version. Both the client and the recording of
/// the run get that number.
pub(super) fn command(world: &World, client: &str, request: &Request) -> Result<Command, Problem> {
    let mut request = request.clone();
    fill_in(&mut request, &|path| {
        last_stat(world, client, path).ok_or_else(|| {
            Problem::Misplaced(text!(
                "client {client} knows no version of {path} yet; read it first, and wait for the answer with until reply {client} OK",
                "客户端 {client} 还不知道 {path} 的版本；请先读取，并用 until reply {client} OK 等到响应"; client, path
            ))
        })
    })?;
    Ok(Command::Invoke {
        client: client.to_owned(),
        request: Arc::new(request),
    })
}

fn fill_in(
    request: &mut Request,
    stat: &dyn Fn(&str) -> Result<Stat, Problem>,
) -> Result<(), Problem> {
    match request {
        Request::Multi(operations) => {
            for operation in operations {
                fill_in(operation, stat)?;
            }
        }
        Request::SetData { path, version, .. }
        | Request::Delete { path, version }
        | Request::Check { path, version }
            if *version == LAST_VERSION =>
        {
            *version = stat(path)?.version;
        }
        Request::SetAcl { path, version, .. } if *version == LAST_VERSION => {
            *version = stat(path)?.aversion;
        }
        _ => {}
    }
    Ok(())
}

fn last_stat(world: &World, client: &str, path: &str) -> Option<Stat> {
    let history = &world.client_named(client)?.history;
    let mut newest_first = (0..history.len()).rev().filter_map(|at| history.get(at));
    newest_first.find_map(|asked| {
        let Invocation {
            request,
            outcome: RequestOutcome::Told { reply, .. },
            ..
        } = &**asked
        else {
            return None;
        };
        stat_in(request, &reply.body, path)
    })
}

fn stat_in(request: &Request, body: &ReplyBody, path: &str) -> Option<Stat> {
    match (request, body) {
        (Request::Multi(all) | Request::MultiRead(all), ReplyBody::Multi(results)) => {
            let mut pairs = all.iter().zip(results).rev();
            pairs.find_map(|(request, (_, body))| stat_in(request, body, path))
        }
        (_, ReplyBody::Created { path: made, stat }) => (made == path).then_some(*stat),
        (
            _,
            ReplyBody::Stat(stat)
            | ReplyBody::Data { stat, .. }
            | ReplyBody::Children { stat, .. }
            | ReplyBody::Acl { stat, .. },
        ) => (request.path() == Some(path)).then_some(*stat),
        _ => None,
    }
}
