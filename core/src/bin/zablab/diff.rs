//! `zablab diff`: recovers the data trees of two data directories and prints how their znodes differ.

use std::cmp::Ordering;

use serde::Serialize;
use serde_json::Value;
use zablab_core::storage::RecoverOptions;
use zablab_core::tree::{DataTree, Database};

use crate::args::DiffOptions;
use crate::output::tree_json::{self, NodeJson};
use crate::output::{self, CliError};
use crate::recover::{self as verdict, repair};
use crate::server_files::layout::{self, ServerDirs};

/// The maximum number of differences that are listed.
const LISTED_MAX: usize = 1_000;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct DiffJson {
    equal: bool,
    zxids: [String; 2],
    difference_count: usize,
    differences: Vec<NodeDifference>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    notes: Vec<String>,
}

#[derive(Serialize)]
#[serde(untagged)]
enum NodeDifference {
    Only {
        path: String,
        only: &'static str,
    },
    Field {
        path: String,
        field: String,
        first: Value,
        second: Value,
    },
}

#[derive(Default)]
struct Differences {
    count: usize,
    /// The first [`LISTED_MAX`] of them.
    listed: Vec<NodeDifference>,
}

impl Differences {
    fn add(&mut self, difference: NodeDifference) {
        self.count += 1;
        if self.count <= LISTED_MAX {
            self.listed.push(difference);
        }
    }
}

/// True when the trees are equal.
pub fn run(options: &DiffOptions) -> Result<bool, CliError> {
    let places = layout::places(&options.servers(), options.setup.release())?;
    let mut notes = Vec::new();
    let mut load = |place| load(place, options, &mut notes);
    let (first, second) = (load(&places[0])?, load(&places[1])?);
    let Differences { count, listed } = compare(&first.tree, &second.tree)?;
    let comparison = DiffJson {
        equal: count == 0,
        zxids: [&first, &second].map(|db| format!("{:#x}", db.last_zxid.0)),
        difference_count: count,
        differences: listed,
        notes,
    };
    if options.json {
        output::print_json(&comparison)?;
    } else {
        output::print(&in_words(&comparison))?;
    }
    // The process ends next, which frees large trees much faster than dropping them.
    std::mem::forget((first, second));
    Ok(comparison.equal)
}

fn load(
    place: &ServerDirs,
    options: &DiffOptions,
    notes: &mut Vec<String>,
) -> Result<Database, CliError> {
    let rules = place.rules(RecoverOptions {
        longest: options.servers().longest(),
        ..verdict::release(options.setup.profile())
    });
    let (found, recovery) = layout::recovered(place, &rules)?;
    let place = &place.name;
    notes.extend(found.notes.iter().map(|note| format!("{place}: {note}")));
    if let Some(why) = &found.dir.misplaced {
        return Err(CliError::Input(format!("{place}: does not start: {why}")));
    }
    if let Some(why) = repair::cause(&found.dir, &rules, &recovery) {
        let next = repair::advice(&found.dir, &rules, &recovery).words;
        return Err(CliError::Input(format!(
            "{place}: does not start: {why}\nwhat to do: {next}"
        )));
    }
    Ok(verdict::served(&recovery, rules.extended_types).expect("it starts"))
}

/// Goes through both trees at once, in the order of their paths.
fn compare(first: &DataTree, second: &DataTree) -> Result<Differences, CliError> {
    let [mut ours, mut theirs] = [first, second].map(|tree| tree_json::compared(tree).peekable());
    let mut differences = Differences::default();
    loop {
        let order = match (ours.peek(), theirs.peek()) {
            (Some((our, _)), Some((their, _))) => our.cmp(their),
            (Some(_), None) => Ordering::Less,
            (None, _) => Ordering::Greater,
        };
        let only = |path: &str, only| NodeDifference::Only {
            path: path.to_owned(),
            only,
        };
        match (
            ours.next_if(|_| order.is_le()),
            theirs.next_if(|_| order.is_ge()),
        ) {
            (Some((_, a)), Some((_, b))) if tree_json::look_alike((first, a), (second, b)) => {}
            (Some((path, a)), Some((_, b))) => {
                let (a, b) = (tree_json::node(first, a), tree_json::node(second, b));
                for field in fields(path, &a, &b)? {
                    differences.add(field);
                }
            }
            (Some((path, _)), None) => differences.add(only(path, "first")),
            (None, Some((path, _))) => differences.add(only(path, "second")),
            (None, None) => return Ok(differences),
        }
    }
}

/// The fields in which two znodes differ. Each field of the stat is compared separately.
fn fields(
    path: &str,
    first: &NodeJson,
    second: &NodeJson,
) -> Result<Vec<NodeDifference>, CliError> {
    let json = |node: &NodeJson| {
        serde_json::to_value(node)
            .map_err(|e| CliError::Input(format!("this node has no JSON form: {e}")))
    };
    let (first, second) = (json(first)?, json(second)?);
    let mut found = Vec::new();
    for field in ["data", "acl", "children"] {
        found.extend(field_of(path, field, &first[field], &second[field]));
    }
    for field in first["stat"]
        .as_object()
        .into_iter()
        .flat_map(|stat| stat.keys())
    {
        let (a, b) = (&first["stat"][field], &second["stat"][field]);
        found.extend(field_of(path, &format!("stat.{field}"), a, b));
    }
    Ok(found)
}

fn field_of(path: &str, field: &str, first: &Value, second: &Value) -> Option<NodeDifference> {
    (first != second).then(|| NodeDifference::Field {
        path: path.to_owned(),
        field: field.to_owned(),
        first: first.clone(),
        second: second.clone(),
    })
}

fn in_words(comparison: &DiffJson) -> String {
    let [first, second] = &comparison.zxids;
    let line = |difference: &NodeDifference| match difference {
        NodeDifference::Only { path, only } => format!("{path}: only in the {only}\n"),
        NodeDifference::Field {
            path,
            field,
            first,
            second,
        } => format!("{path} {field}: {first} or {second}\n"),
    };
    let lines: String = comparison.differences.iter().map(line).collect();
    let notes: String = comparison
        .notes
        .iter()
        .map(|note| format!("{note}\n"))
        .collect();
    let count = comparison.difference_count;
    format!("{notes}{lines}{first} and {second}: {count} differences\n")
}
