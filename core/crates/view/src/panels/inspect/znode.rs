//! Inspects a znode in the tree of one server, and offers ready-made requests that the user can send with a click.

use std::sync::Arc;

use super::operation::{Offer, Offers, Operation};
use super::{InspectContext, Inspection};
use crate::facts::members::machines;
use crate::panels::inspect::target::Target;
use zablab_sim::world::World;
use zablab_store::base::{ServerId, Text};
use zablab_store::model::Request;
use zablab_store::model::acl::Acl;
use zablab_store::model::request::CreateMode;

const ANY_VERSION: i32 = -1;

/// The path for the next write: `/key1` at first, and then `/keyN` with N one above the highest that any client has used.
pub(super) fn free_path(world: &World) -> String {
    let asked = world.clients().iter().flat_map(|it| it.history.iter());
    let number = |path: &str| path.strip_prefix("/key")?.parse::<u32>().ok();
    let last = asked.filter_map(|it| number(it.request.path()?)).max();
    format!("/key{}", u64::from(last.unwrap_or(0)) + 1)
}

/// The request that the "write" button sends. It creates the next of `/key1`, `/key2` and so on, with the value `v1`.
pub fn next_write(world: &World) -> Request {
    let data = Some(Arc::from(&b"v1"[..]));
    Request::create(free_path(world), data, Acl::open(), CreateMode::Persistent)
}

/// The znode's data version, if this server has the znode.
fn version(server: ServerId, path: &str, look: &InspectContext<'_>) -> Option<i32> {
    let host = machines::find(look.world, server)?;
    Some(host.process.as_ref()?.db().tree.node(path)?.stat.version)
}

pub(super) fn inspect(
    server: ServerId,
    path: &str,
    look: &InspectContext<'_>,
) -> Option<Inspection> {
    look.frame.servers.iter().find(|it| it.id == server)?;
    let about = text!("znode on {server}", "{server} 上的 znode"; server);
    let mut it = Inspection::new(Text::same(path), about);
    if let Some(version) = version(server, path, look) {
        it.plain(text!("version", "版本"), version);
    }
    it.near(Text::same(server.to_string()), Target::Server(server));
    Some(it)
}

pub(super) fn offers(server: ServerId, path: &str, look: &InspectContext<'_>) -> Offers {
    let ask = |id, label, request| Offer::new(id, label, Operation::Ask(server, Arc::new(request)));
    let value = format!(
        "v{}",
        i64::from(version(server, path, look).unwrap_or(0)) + 2
    );
    let read = Request::GetData {
        path: path.to_owned(),
        watch: false,
    };
    let set = Request::SetData {
        path: path.to_owned(),
        data: Some(Arc::from(value.as_bytes())),
        version: ANY_VERSION,
    };
    let delete = Request::Delete {
        path: path.to_owned(),
        version: ANY_VERSION,
    };
    let all = vec![
        ask("read", text!("Read it here", "在这台上读取"), read)
            .with_effect(text!("This server answers alone", "由这台服务器独自回答")),
        ask(
            "set",
            text!("Set it to {value}", "改为 {value}"; value),
            set,
        )
        .with_effect(text!("Goes through the leader", "要经过 Leader")),
        ask("delete", text!("Delete it", "删除"), delete)
            .with_effect(text!("A write like any other", "删除也是一次写入"))
            .destructive(),
    ];
    Offers::new(text!("Znode", "znode"), all)
}
