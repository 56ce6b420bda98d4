//! Says what a snapshot file holds, and where its server's tree has changed since.

use crate::facts::members::machines;
use crate::facts::servers::files::{FileCache, SnapshotFile, SnapshotState};
use crate::telling::moves::recovery::precedes_all_writes;
use crate::words::value;
use zablab_sim::world::World;
use zablab_store::base::{Order, ServerId, Text};
use zablab_store::model::Zxid;
use zablab_store::storage::snapshot;
use zablab_store::tree::DataTree;

/// The maximum number of znodes listed, and of characters shown of a value.
const ZNODES_MAX: usize = 8;
const VALUE_MAX: usize = 16;

/// A summary and a list of paths with their values, or `None` if the file is not a snapshot.
pub(super) fn held(
    server: ServerId,
    name: &str,
    world: &World,
) -> Option<(Text, Vec<(Text, Text)>)> {
    let host = machines::find(world, server)?;
    let zxid = Some(snapshot::zxid_of(name)).filter(|it| *it >= Zxid::ZERO)?;
    let file = FileCache::default().snapshot(host, world.config(), (zxid, &name.into()))?;
    // A server that is still starting has not loaded its tree yet.
    let peer = host.process.as_ref().filter(|it| it.serves());
    let (listed, rest) = match (&file.tree, file.state) {
        (_, SnapshotState::Damaged | SnapshotState::Unfinished) => (Vec::new(), Text::default()),
        (None, _) => (
            Vec::new(),
            text!("It is too large to list.", "内容太多，无法列出。"),
        ),
        (Some(tree), _) => znodes(tree, peer.map(|it| &it.db().tree)),
    };
    let about = [summary(&file), rest]
        .into_iter()
        .filter(|it| !it.is_empty());
    Some((Text::joined(about, " ", ""), listed))
}

fn summary(file: &SnapshotFile) -> Text {
    let zxid = file.zxid.on_page();
    match (file.state, file.fuzzy_to.map(Zxid::on_page)) {
        (SnapshotState::Writing, _) => text!("It is still being written.", "还在写入。"),
        (SnapshotState::Unfinished, _) => {
            text!(
                "It was never finished, so it cannot be loaded.",
                "没有写完，无法加载。"
            )
        }
        (SnapshotState::Damaged, _) => {
            text!(
                "It is damaged, so it cannot be loaded.",
                "已损坏，无法加载。"
            )
        }
        (_, Some(last)) => text!(
            "It holds the writes up to {zxid}, and may hold those up to {last}.",
            "含有截至 {zxid} 的写入，其后直到 {last} 的写入可能也在内。"; zxid, last
        ),
        (_, None) if precedes_all_writes(file.zxid) => {
            text!("It precedes all writes.", "生成于所有写入之前。")
        }
        (_, None) => text!("It holds the writes up to {zxid}.", "含有截至 {zxid} 的写入。"; zxid),
    }
}

/// Lists the znodes that clients have made, and says how many are left out. Those that differ
/// from the tree `now` come first, because they show what the log has to add.
fn znodes(saved: &DataTree, now: Option<&DataTree>) -> (Vec<(Text, Text)>, Text) {
    let shown = |data: Option<&[u8]>| {
        format!(
            "“{}”",
            value::shortened(data.unwrap_or_default(), VALUE_MAX)
        )
    };
    let is_own = |path: &str| !matches!(path.split('/').nth(1), None | Some("" | "zookeeper"));
    let mut all = Vec::new();
    for (path, node) in saved.iter().filter(|(path, _)| is_own(path)) {
        let old = shown(node.data.as_deref());
        let (is_same, value) = match now.map(|tree| tree.node(path)) {
            Some(None) => (false, text!("{old}, now deleted", "{old}，现已删除"; old)),
            Some(Some(it)) if it.data != node.data => {
                let new = shown(it.data.as_deref());
                (
                    false,
                    text!("{old}, now {new}", "{old}，现为{new}"; old, new),
                )
            }
            _ => (true, Text::same(old)),
        };
        all.push((is_same, path, value));
    }
    all.order_by_key(|(is_same, ..)| *is_same);
    let rest = match all.len() {
        0 => text!(
            "It has no znodes of clients.",
            "其中没有客户端创建的 znode。"
        ),
        1..=ZNODES_MAX => Text::default(),
        n => {
            text!("Here are {most} of its {n} znodes.", "共 {n} 个 znode，列出其中 {most} 个。"; n, most = ZNODES_MAX)
        }
    };
    let listed = all.into_iter().take(ZNODES_MAX);
    (
        listed
            .map(|(_, path, value)| (Text::same(&**path), value))
            .collect(),
        rest,
    )
}
