//! `zablab recover`: one real data directory, as a server of a release would start from it.

use std::fmt::Write;

use serde::Serialize;
use zablab_core::protocol::{Config, Profile, Switch};
use zablab_core::storage::epochs::{self, EpochRefusal};
use zablab_core::storage::{Finding, RecoverOptions as Rules, Recovery};
use zablab_core::tree::Database;
use zablab_core::view::{findings, next_step, text};

use super::args::RecoverOptions;
use super::data_dir::DataDir;
use super::layout::{self, Member};
use super::output::{self, Failure};
use super::tree_json::Dump;

/// So many nodes are named.
const NAMED: usize = 5;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Verdict<'a> {
    started: bool,
    zxid: Option<String>,
    snapshot: Option<String>,
    txns_replayed: u64,
    tail_stops: Vec<String>,
    digest_mismatches: Option<usize>,
    /// Of the tree that it serves.
    #[serde(skip)]
    nodes: usize,
    error: Option<String>,
    /// Why it does not start as a member of an ensemble, though it would alone.
    #[serde(skip_serializing_if = "Option::is_none")]
    member_error: Option<String>,
    /// What to do about it.
    #[serde(skip_serializing_if = "Option::is_none")]
    next: Option<String>,
    warnings: Vec<String>,
    sessions: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    digest: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    tree: Option<Dump<'a>>,
}

/// True when a verdict was reached, whatever it is. With `--check` it must be that the server starts.
pub fn run(options: &RecoverOptions) -> Result<bool, Failure> {
    let place = layout::places(&options.servers)?.remove(0);
    let rules = place.rules(Rules {
        trust_empty: options.trust_empty,
        autocreate: options.autocreate,
        extended_types: options.extended_types,
        longest: options.servers.longest(),
        window: 0,
        ..release(options.profile)
    });
    let (member, recovery) = layout::recovered(&place, &rules)?;
    let Member {
        dir,
        mut notes,
        stranger,
        ..
    } = member;
    let served = served(&recovery, rules.extended_types);
    notes.extend(deleted(&recovery, served.as_ref()));
    let epochs = odd_epochs(&dir, &recovery, options.profile);
    let verdict = Verdict {
        member_error: epochs
            .as_ref()
            .map(|why| text::in_files(&findings::epochs(why)))
            .or(stranger),
        next: next(&dir, &recovery, epochs.as_ref()),
        ..verdict(&dir, &notes, &recovery, served.as_ref(), options.no_tree)
    };
    if options.json {
        output::print_json(&verdict)?;
    } else {
        output::print(&in_words(&notes, &recovery, &verdict))?;
    }
    let starts = verdict.started && verdict.member_error.is_none();
    Ok(starts || !options.check)
}

/// Why the epoch files of this directory let no member start. A server that runs alone has none.
fn odd_epochs(dir: &DataDir, recovery: &Recovery, release: Profile) -> Option<EpochRefusal> {
    let last = recovery.outcome.as_ref().ok()?.last_zxid;
    let resume = release.switches().on(Switch::ResumeSync);
    epochs::read(&dir.files, last, resume).err()
}

fn next(dir: &DataDir, recovery: &Recovery, epochs: Option<&EpochRefusal>) -> Option<String> {
    if let Some(misplaced) = &dir.misplaced {
        return Some(match misplaced.one_place {
            true => "give both directories the same name, or make them two".to_owned(),
            false => format!("move {} to the other directory", misplaced.name),
        });
    }
    next_step::after_recovery(recovery, epochs).map(|next| text::in_files(&next))
}

/// How a release recovers.
pub fn release(profile: Profile) -> Rules {
    Config {
        profile,
        switches: profile.switches(),
        ..Config::default()
    }
    .recover_options()
}

/// What the server shows when it has started: it forgets ephemerals of sessions it does not know.
pub fn served(recovery: &Recovery, extended_types: bool) -> Option<Database> {
    let mut db = recovery.outcome.clone().ok()?;
    if extended_types {
        db.drop_orphan_ephemerals();
    } else {
        db.drop_extended_types();
    }
    Some(db)
}

/// Nodes that the server deletes at its start, or would with its defaults: it tells nobody.
fn deleted(recovery: &Recovery, served: Option<&Database>) -> Vec<String> {
    let (Ok(found), Some(served)) = (&recovery.outcome, served) else {
        return Vec::new();
    };
    let mut usual = served.clone();
    usual.drop_extended_types();
    let now = lost(found, served)
        .map(|names| format!("deletes znodes at its start, because no session owns them: {names}"));
    let then = lost(served, &usual).map(|names| {
        format!("a server without extendedTypesEnabled=true, which is the default, deletes at its start: {names}")
    });
    now.into_iter().chain(then).collect()
}

/// The nodes that only the first has, the first few by name.
fn lost(before: &Database, after: &Database) -> Option<String> {
    let count = before.tree.len() - after.tree.len();
    let gone = before.tree.iter().map(|(path, _)| path.to_string());
    let gone = gone.filter(|path| after.tree.node(path).is_none());
    let names: Vec<String> = gone.take(count.min(NAMED)).collect();
    let more = count - names.len();
    let more = if more > 0 {
        format!(" and {more} more")
    } else {
        String::new()
    };
    (count > 0).then(|| names.join(", ") + &more)
}

fn verdict<'a>(
    dir: &DataDir,
    notes: &[String],
    recovery: &Recovery,
    served: Option<&'a Database>,
    no_tree: bool,
) -> Verdict<'a> {
    let report = &recovery.report;
    let misplaced = dir.misplaced.as_ref().map(ToString::to_string);
    let refused = recovery
        .outcome
        .as_ref()
        .err()
        .map(|why| text::in_files(&findings::refusal(why)));
    let error = misplaced.or(refused);
    let db = served.filter(|_| error.is_none());
    Verdict {
        started: db.is_some(),
        zxid: db.map(|db| format!("{:#x}", db.last_zxid.0)),
        snapshot: report.iter().rev().find_map(|finding| match finding {
            Finding::SnapshotLoaded { file, .. } => Some(file.to_string()),
            _ => None,
        }),
        txns_replayed: report
            .iter()
            .map(|finding| match finding {
                Finding::Replayed { records, .. } => *records,
                _ => 0,
            })
            .sum(),
        tail_stops: report
            .iter()
            .filter(|finding| {
                matches!(finding, Finding::LogEnds(_)) && findings::is_unusual(finding)
            })
            .map(in_one_line)
            .collect(),
        digest_mismatches: db.map(|_| mismatches(report)),
        nodes: db.map_or(0, |db| db.tree.len()),
        error,
        member_error: None,
        next: None,
        warnings: warnings(notes, report),
        sessions: db.map_or(Vec::new(), |db| {
            db.sessions
                .keys()
                .map(|id| format!("{:#x}", id.0))
                .collect()
        }),
        digest: db.map(|db| db.tree.digest().to_string()),
        tree: db.filter(|_| !no_tree).map(|db| Dump(&db.tree)),
    }
}

/// How often a server would say that its tree is not the leader's.
pub fn mismatches(report: &[Finding]) -> usize {
    let is_one = |finding: &&Finding| {
        matches!(
            finding,
            Finding::DigestMismatch { .. } | Finding::SnapshotDigestDiffers { .. }
        )
    };
    report.iter().filter(is_one).count()
}

fn in_one_line(finding: &Finding) -> String {
    text::in_files(&findings::finding(finding))
}

fn warnings(notes: &[String], report: &[Finding]) -> Vec<String> {
    let unusual = report
        .iter()
        .filter(|f| findings::is_unusual(f) && !matches!(f, Finding::LogEnds(_)));
    let found = unusual.map(in_one_line);
    notes.iter().cloned().chain(found).collect()
}

fn in_words(notes: &[String], recovery: &Recovery, verdict: &Verdict<'_>) -> String {
    let mut text = String::new();
    let mut line =
        |words: &str| writeln!(text, "{words}").expect("writing to a string cannot fail");
    for note in notes {
        line(note);
    }
    for finding in &recovery.report {
        line(&in_one_line(finding));
    }
    match (&verdict.error, &verdict.zxid) {
        (Some(error), _) => line(&format!("does not start: {error}")),
        (None, zxid) => {
            let zxid = zxid.as_deref().unwrap_or("nothing");
            let nodes = verdict.nodes;
            let digest = verdict.digest.as_deref().unwrap_or("0");
            line(&format!(
                "starts at {zxid}: {nodes} znodes, digest {digest}"
            ));
        }
    }
    if let Some(why) = &verdict.member_error {
        line(&format!(
            "as a member of an ensemble it does not start: {why}"
        ));
    }
    if let Some(next) = &verdict.next {
        line(&format!("what to do: {next}"));
    }
    text
}
