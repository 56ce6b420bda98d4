//! Loading a snapshot in bulk gives the tree that inserting its znodes one by one gives.

use std::sync::Arc;

use crate::base::rng::{Dice, Subject};
use crate::model::Acl;
use crate::seeds;
use crate::storage::jute::Writer;
use crate::storage::snapshot::items::{self, Item};
use crate::storage::snapshot::{ReadRules, SnapshotReader};
use crate::storage::{Content, Why};
use crate::tree::{AclId, DataTree, NodeOwner, NodeStat, TreeRules, Znode, path};

/// These sort on both sides of the slash, begin one another, and differ only after eight bytes.
const NAMES: [&str; 12] = [
    "a",
    "a-",
    "a-b",
    "a.",
    "a0",
    "a\0",
    "b",
    "é",
    "member-0000000001",
    "member-0000000002",
    "zookeeper",
    "quota",
];

/// Few znodes use each of these, so that a replaced znode is often the last user of its ACL.
const LISTS: i64 = 6;

fn index(dice: &mut Dice, len: usize) -> usize {
    dice.below(len as u64) as usize
}

/// Adds `parent` and its descendants depth first, with siblings in any order, as a server does.
fn add_subtree(dice: &mut Dice, parent: String, depth: u64, paths: &mut Vec<String>) {
    let mut names = Vec::new();
    if depth > 0 {
        names.extend(NAMES.map(String::from));
        names.retain(|_| dice.chance(1, 4));
    }
    // A family of several pieces.
    if depth == 1 && dice.chance(1, 60) {
        names.extend((0..dice.between(250, 600)).map(|it| format!("a-{it}")));
    }
    paths.push(parent.clone());
    while !names.is_empty() {
        let name = names.swap_remove(index(dice, names.len()));
        add_subtree(dice, format!("{parent}/{name}"), depth - 1, paths);
    }
}

/// Repeats, moves or removes a path, or adds one that no server writes.
fn disturb(dice: &mut Dice, paths: &mut Vec<String>) {
    let at = index(dice, paths.len());
    let path = paths[at].clone();
    let later = dice.between(at as u64 + 1, paths.len() as u64) as usize;
    match dice.below(6) {
        0 => paths.insert(at, path),
        1 => paths.insert(later, path),
        2 => paths[at..later].rotate_left(1),
        3 if paths.len() > 1 => drop(paths.remove(at)),
        4 => paths.insert(later, format!("{path}/x")),
        _ => paths.insert(later, path + *dice.pick(&["//", "//a", "a", "/a/"])),
    }
}

fn any_node(dice: &mut Dice) -> Znode {
    let stat = NodeStat {
        ephemeral_owner: *dice.pick(&[0, 0, 1, 2, NodeOwner::Container.encode()]),
        ..NodeStat::default()
    };
    let data = Arc::from(dice.below(1 << 32).to_be_bytes());
    Znode::new(Some(data), AclId(dice.below(LISTS as u64 + 1) as i64), stat)
}

#[test]
fn any_snapshot_loads_as_if_its_znodes_were_inserted_one_by_one() {
    let rules = ReadRules {
        tree: TreeRules::zablab(),
        last_processed: true,
        extended_types: true,
        longest: i32::MAX,
    };
    for seed in seeds::or_fresh(0..1_500) {
        let dice = &mut Dice::new(seed, Subject::Network);
        let (mut paths, depth) = (Vec::new(), dice.below(4));
        add_subtree(dice, String::new(), depth, &mut paths);
        for _ in 0..dice.below(3) {
            disturb(dice, &mut paths);
        }
        let breaks_off = dice.chance(1, 3);
        if breaks_off {
            paths.truncate(index(dice, paths.len()) + 1);
        }

        let (mut file, mut expected) = (Writer::new(), DataTree::empty());
        let (version, dbid) = (2, -1);
        let head = Item::Head { version, dbid };
        for item in [head, Item::Sessions(0), Item::Lists(LISTS as i32)] {
            items::write(&mut file, &item);
        }
        for id in (1..=LISTS).map(AclId) {
            let list = vec![Acl::world(id.0 as i32)];
            expected.acls_mut().insert_raw(id, list.clone().into());
            items::write(&mut file, &Item::List(id, list));
        }
        let mut orphan = None;
        for path in paths {
            let node = any_node(dice);
            items::write(&mut file, &Item::Node(path.clone(), node.clone()));
            let parent = path::split(&path).and_then(|(parent, _)| expected.node(parent));
            if parent.is_none() && !path.is_empty() {
                orphan = Some(path);
                break;
            }
            expected.insert_raw(&path, node);
        }
        if !breaks_off && orphan.is_none() {
            items::write(&mut file, &Item::End);
            expected.finish_load(rules.tree);
        }

        let content = Content::from(file.bytes());
        let mut reader = SnapshotReader::open("snapshot.1".into(), content, rules).expect("plain");
        // No file has a seal, so each ends with an error.
        let error = loop {
            if let Err(corrupt) = reader.advance(dice.below(2_000)) {
                break corrupt.why;
            }
        };
        assert_eq!(error, orphan.map_or(Why::End, Why::Path), "seed {seed}");
        let loaded = reader.finish().database.tree;
        assert!(loaded.iter().eq(expected.iter()), "seed {seed}");
        assert_eq!(loaded, expected, "seed {seed}");
    }
}
