//! Converts parsed `zkCli.sh` commands into the requests that a simulated client sends.

use super::command::ConsoleCommand;
use zablab_store::model::request::CreateMode;
use zablab_store::model::watch::WatchMode;
use zablab_store::model::{Acl, MemberChange, Request, Zxid};
use zablab_store::tree::path;

/// Returns the request to send for `command`. Returns `None` if the command sends no request, or more than one.
pub fn request(command: &ConsoleCommand) -> Option<Request> {
    Some(match command {
        ConsoleCommand::AddAuth { scheme, auth } => Request::Auth {
            scheme: match (scheme.as_str(), auth) {
                // `addauth digest` without credentials must fail. The server would accept empty credentials, so send an invalid
                // scheme instead.
                ("digest", None) => String::new(),
                _ => scheme.clone(),
            },
            auth: auth.clone().unwrap_or_default().into_bytes(),
        },
        ConsoleCommand::AddWatch { path, mode } => add_watch(path, *mode),
        ConsoleCommand::Config { watch, .. } => get_data(path::CONFIG, *watch),
        ConsoleCommand::Create {
            path,
            data,
            acl,
            mode,
        } => create(path, data.as_deref(), acl, *mode),
        ConsoleCommand::Delete { path, version } => delete(path, *version),
        ConsoleCommand::Get { path, watch, .. } => get_data(path, *watch),
        ConsoleCommand::GetAcl { path, .. } => Request::GetAcl { path: path.clone() },
        ConsoleCommand::GetAllChildrenNumber { path } => {
            Request::GetAllChildrenNumber { path: path.clone() }
        }
        ConsoleCommand::GetEphemerals { prefix } => Request::GetEphemerals {
            prefix: prefix.clone(),
        },
        ConsoleCommand::Ls {
            recursive: false,
            path,
            watch,
            ..
        } => get_children(path, *watch),
        ConsoleCommand::Reconfig(asked) => {
            Request::ChangeMembers(std::sync::Arc::new(MemberChange {
                joining: asked.joining.clone(),
                leaving: asked.leaving.clone(),
                members: asked.members.clone(),
                version: (asked.version >= 0).then_some(Zxid(asked.version)),
            }))
        }
        ConsoleCommand::RemoveWatches { path, kind, .. } => Request::RemoveWatches {
            path: path.clone(),
            kind: *kind,
        },
        ConsoleCommand::Set {
            path,
            data,
            version,
            ..
        } => set_data(path, data, *version),
        ConsoleCommand::SetAcl {
            recursive: false,
            path,
            acl,
            version,
            ..
        } => set_acl(path, acl, *version),
        ConsoleCommand::Stat { path, watch } => exists(path, *watch),
        ConsoleCommand::Sync { path } => Request::Sync { path: path.clone() },
        ConsoleCommand::WhoAmI => Request::WhoAmI,
        _ => return None,
    })
}

pub fn get_data(path: &str, watch: bool) -> Request {
    let path = path.to_owned();
    Request::GetData { path, watch }
}

pub fn exists(path: &str, watch: bool) -> Request {
    let path = path.to_owned();
    Request::Exists { path, watch }
}

pub(crate) fn get_children(path: &str, watch: bool) -> Request {
    let path = path.to_owned();
    Request::GetChildren { path, watch }
}

pub fn create(path: &str, data: Option<&str>, acl: &[Acl], mode: CreateMode) -> Request {
    let data = data.map(|text| text.as_bytes().into());
    Request::create(path.to_owned(), data, acl.to_vec(), mode)
}

pub fn delete(path: &str, version: i32) -> Request {
    let path = path.to_owned();
    Request::Delete { path, version }
}

pub fn set_data(path: &str, data: &str, version: i32) -> Request {
    Request::SetData {
        path: path.to_owned(),
        data: Some(data.as_bytes().into()),
        version,
    }
}

/// Replaces an access control list.
pub fn set_acl(path: &str, acl: &[Acl], version: i32) -> Request {
    Request::SetAcl {
        path: path.to_owned(),
        acl: acl.to_vec(),
        version,
    }
}

fn add_watch(path: &str, mode: WatchMode) -> Request {
    let path = path.to_owned();
    Request::AddWatch { path, mode }
}
