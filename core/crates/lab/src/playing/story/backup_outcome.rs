//! Describes the result of the reader's most recent backup or restore in words.

use zablab_sim::world::vault::{RestoreOrder, VaultOrder};
use zablab_sim::world::{Command, World};
use zablab_store::base::Text;
use zablab_store::phrase::{Phrase, ToPhrase};
use zablab_store::tree::DataTree;
use zablab_view::inspect;
use zablab_view::result::Report;

use crate::run::Run;

/// The maximum number of znodes that the description lists by name.
const NAMED: usize = 3;

/// Describes the result of the most recent command if it is a successful backup or restore, and returns `None` otherwise.
pub(super) fn backup_outcome(run: &Run) -> Option<Report> {
    let (step, Command::Vault(order)) = run.last_action()? else {
        return None;
    };
    let now = run.world()?;
    match order {
        VaultOrder::Take(order) => taken(&order.name, now),
        VaultOrder::Restore(order) => restored(order, &run.branch().timeline.world_at(step), now),
        _ => None,
    }
}

fn taken(name: &str, now: &World) -> Option<Report> {
    let backup = now.vault().get(name).filter(|it| it.manifest.is_whole())?;
    let (source, zxid) = (backup.source, backup.zxid.on_page());
    let mut main = vec![phrase!("{it} is complete.", "{it}已完成。"; it = Phrase::backup(name))];
    match backup.manifest.parent.as_deref().map(Phrase::backup_name) {
        Some(parent) => main.extend([
            phrase!(
                "It holds only the log of {source} after {parent}, up to {zxid}.",
                "它只含 {source} 在 {parent} 之后的事务日志，截至 {zxid}。"; source, parent, zxid
            ),
            phrase!("A restore needs {parent} too.", "恢复时还需要 {parent}。"; parent),
        ]),
        None => main.push(phrase!(
            "It holds a snapshot of {source} and the log up to {zxid}.",
            "它含有 {source} 的快照，以及截至 {zxid} 的事务日志。"; source, zxid
        )),
    }
    Some(Report {
        main,
        is_success: true,
        ..Report::default()
    })
}

fn restored(order: &RestoreOrder, before: &World, now: &World) -> Option<Report> {
    let serves = |id| now.host(id).process.as_ref().is_some_and(|it| it.serves());
    let is_done = now.restoring().is_none() && order.to.iter().copied().all(serves);
    let declared = before.forecast(order).ok().filter(|_| is_done)?;
    let (name, zxid) = (Phrase::backup(&order.name), declared.zxid.on_page());
    let mut parts = vec![phrase!("The restore is finished.", "恢复完成。")];
    let (old, new) = (newest_tree(before), newest_tree(now)?);
    let mut back = Vec::new();
    missing(new, old, "/", &mut back);
    if !back.is_empty() {
        let paths = Text::list(back.iter().take(NAMED));
        parts.push(match back.len() {
            1 => phrase!("{paths} is back.", "{paths} 回来了。"; paths),
            2..=NAMED => phrase!("{paths} are back.", "{paths} 都回来了。"; paths),
            all => phrase!("{all} znodes are back.", "{all} 个 znode 回来了。"; all),
        });
    }
    parts.push(inspect::undone(&declared, before).phrase());
    let source = phrase!(
        "The servers serve the data of {name}, up to {zxid}.",
        "各服务器已用{name}中截至 {zxid} 的数据恢复服务。"; name, zxid
    );
    Some(Report {
        main: parts,
        details: vec![source],
        // Undoing a deletion is what a restore is for. Any further write is its price.
        is_success: declared.lost.len() <= back.len(),
        ..Report::default()
    })
}

/// The data tree of the running server with the highest applied zxid.
fn newest_tree(world: &World) -> Option<&DataTree> {
    let peers = world.hosts().iter().filter_map(|it| it.process.as_ref());
    Some(&peers.max_by_key(|it| it.status().applied)?.db().tree)
}

/// Collects the znodes below `path` that are in `tree` but not in `other`. The descendants of a missing znode are not listed.
fn missing(tree: &DataTree, other: Option<&DataTree>, path: &str, found: &mut Vec<String>) {
    for name in tree.iter_children(path) {
        let child = format!("{}/{name}", path.trim_end_matches('/'));
        match other.and_then(|it| it.node(&child)) {
            Some(_) => missing(tree, other, &child, found),
            None if child == "/zookeeper" => {}
            None => found.push(child),
        }
    }
}
