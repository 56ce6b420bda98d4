//! The requests beyond a plain write that a client's menu offers where no lesson suggests any.

use std::sync::Arc;

use zablab_sim::world::{Client, Command, World};
use zablab_store::base::Text;
use zablab_store::model::request::CreateMode;
use zablab_store::model::{Acl, Request};
use zablab_view::inspect::Offer;

/// How many of each client's last requests are searched for the znode that the reader works with.
const RECENT: usize = 8;

pub(super) fn offers(world: &World, client: &Client) -> Vec<Offer> {
    let offer = |id, label: Text, request| {
        let (client, request) = (client.name.clone(), Arc::new(request));
        Offer::command(id, label, Command::Invoke { client, request })
    };
    let (znode, mut all) = (last_used_znode(world), Vec::new());
    if let Some(path) = znode.map(str::to_owned) {
        let label = text!("Read {path}", "读取 {path}"; path);
        all.push(offer("get", label, Request::GetData { path, watch: false }));
    }
    let path = znode.unwrap_or("/").to_owned();
    let label = text!("Sync with the leader", "sync：追上 Leader");
    all.push(offer("sync", label, Request::Sync { path }));
    if let Some(path) = znode.map(str::to_owned) {
        // Unlike `getData`, this leaves a watch even on a server that lacks the znode so far.
        let label = text!("Watch {path}", "监听 {path}"; path);
        all.push(offer("watch", label, Request::Exists { path, watch: true }));
    }
    let label = text!("Watch the children of /", "监听 / 的子节点");
    let path = "/".to_owned();
    all.push(offer(
        "watch-children",
        label,
        Request::GetChildren { path, watch: true },
    ));
    let path = ephemeral_path(world, client);
    let label = text!("Create ephemeral {path}", "创建临时节点 {path}"; path);
    let data = Some(client.name.as_bytes().into());
    let create = Request::create(path, data, Acl::open(), CreateMode::Ephemeral);
    all.push(offer("ephemeral", label, create));
    all
}

fn exists(world: &World, path: &str) -> bool {
    let mut peers = world.hosts().iter().filter_map(|it| it.process.as_ref());
    peers.any(|it| it.db().tree.node(path).is_some())
}

fn last_used_znode(world: &World) -> Option<&str> {
    let clients = world.clients().iter();
    let recent = clients.flat_map(|it| it.history.iter().rev().take(RECENT));
    let paths = recent.filter_map(|it| Some((it.invoked, it.request.path()?)));
    let known = paths.filter(|(_, path)| *path != "/" && exists(world, path));
    known.max().map(|(_, path)| path)
}

/// The path has the client's name, so that two clients that ask during a pause do not collide.
fn ephemeral_path(world: &World, client: &Client) -> String {
    let mut paths = (1..).map(|n| format!("/{}{n}", client.name));
    paths.find(|it| !exists(world, it)).unwrap_or_default()
}
