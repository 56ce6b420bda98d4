//! `zablab recover`: shows whether a server of a given release would start from a real data directory, and with what data.

mod access;
mod earlier;
mod other_release;
pub mod repair;
pub mod volume;

use std::fmt::Write;

use serde::Serialize;
use zablab_core::base::Text;
use zablab_core::model::Zxid;
use zablab_core::protocol::{Config, Profile, Switch};
use zablab_core::storage::epochs;
use zablab_core::storage::judge::{Judgement, next_step};
use zablab_core::storage::{Finding, RecoverOptions, Recovery};
use zablab_core::tree::Database;
use zablab_core::view::{findings, text};

use self::volume::EmptyDirs;
use crate::args::RecoverArgs;
use crate::output::tree_json::{self, Dump};
use crate::output::values::ZnodeValue;
use crate::output::{self, CliError, Stdout};
use crate::server_files::data_dir::DataDir;
use crate::server_files::layout::{self, ServerDirs, ServerFolder};
use crate::server_files::zoo_cfg::ConfigFault;

/// The maximum number of deleted znodes that are listed by name.
const NAMED: usize = 5;

#[derive(Default, Serialize)]
#[serde(rename_all = "camelCase")]
struct RecoveryJson<'a> {
    started: bool,
    zxid: Option<String>,
    snapshot: Option<String>,
    txns_replayed: u64,
    tail_stops: Vec<String>,
    digest_mismatches: Option<usize>,
    /// The number of znodes in the tree that the server serves.
    #[serde(skip)]
    nodes: usize,
    error: Option<String>,
    /// Why the server does not start as a member of an ensemble, although it would start standalone.
    #[serde(skip_serializing_if = "Option::is_none")]
    member_error: Option<String>,
    /// Advice on how to fix the problem.
    #[serde(skip_serializing_if = "Option::is_none")]
    next: Option<String>,
    /// Everything that stops the server before it reads its data. `error` is the first of them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    setup_errors: Vec<String>,
    /// The problems that a server starts with, but that make it fail later or serve the wrong data.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    must_not_start: Vec<String>,
    /// Whether the way in which the server is set up has any fault.
    #[serde(skip)]
    has_faults: bool,
    /// Why the data files prevent a start.
    #[serde(skip)]
    files_error: Option<String>,
    /// The conditions that `--check` could not test, and that may therefore still keep the server from starting.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    not_judged: Vec<String>,
    /// Why the tree may differ from the one that the server had at `--until`.
    #[serde(skip_serializing_if = "Option::is_none")]
    not_exact: Option<String>,
    warnings: Vec<String>,
    sessions: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    digest: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    tree: Option<Dump<'a>>,
}

/// Recovers a directory and prints the verdict. Returns false if `--check` is given and the server would not or must
/// not start, or if `--until` gives no exact tree.
pub fn run(options: &RecoverArgs) -> Result<bool, CliError> {
    let configs = layout::configs(&options.servers(), options.setup.release())?;
    let faults = configs.first().map_or(&[][..], |config| &config.faults);
    let place = match layout::places_with(&options.servers(), &configs) {
        Ok(mut places) => places.remove(0),
        // A server exits on a bad configuration before it looks for any directory.
        Err(_) if options.check && !faults.is_empty() => {
            let mut verdict = RecoveryJson::default().refused(faults);
            // A note may name the cause, such as a misspelt `dataDir`.
            verdict.warnings.clone_from(&configs[0].notes);
            let story: String = verdict.warnings.iter().flat_map(|it| [it, "\n"]).collect();
            return tell(options, &verdict, &story).map(|()| false);
        }
        Err(failure) => return Err(failure),
    };
    let rules = place.rules(RecoverOptions {
        trust_empty: options.trust_empty,
        autocreate: options.autocreate,
        extended_types: options.extended_types,
        longest: options.servers().longest(),
        window: 0,
        ..release(options.setup.profile())
    });
    let ((member, recovery), not_exact) = match options.until {
        Some(until) => earlier::recovered(&place, &rules, until)?,
        None => (other_release::recovered(&place, &rules)?, None),
    };
    let ServerFolder {
        dir,
        myid,
        mut notes,
        mut faults,
        stranger,
    } = member;
    let empty = EmptyDirs::of(&place, myid);
    notes.extend(empty.as_ref().map(EmptyDirs::note));
    // Only `--check` tests write access, so that a read-only copy can be examined without it.
    if options.check {
        faults.extend(access::faults(&place));
    }
    let served = match options.until {
        Some(_) => recovery.outcome.clone().ok(),
        None => served(&recovery, rules.extended_types),
    };
    notes.extend(deleted(&recovery, served.as_ref()));
    let mut verdict = verdict(&dir, &rules, &notes, &recovery, served.as_ref(), options);
    verdict.not_exact = not_exact;
    if options.until.is_none() {
        let resume = options.setup.profile().switches().on(Switch::ResumeSync);
        let judgement = Judgement::of(&dir, dir.restore, &recovery, resume);
        let odd = judgement.epochs.as_ref().map(findings::epochs);
        let mend = "make myid and the lines server.N agree".to_owned();
        verdict.next = next(&dir, &rules, &recovery, &judgement, resume);
        verdict.next = verdict.next.or(stranger.as_ref().map(|_| mend));
        verdict.member_error = odd.map(|why| why.en).or(stranger);
        verdict = verdict.refused(&faults);
        if let Some(empty) = empty {
            verdict.next = Some(empty.advice(verdict.next.as_deref()));
        }
        let hazard = judgement.must_not_start();
        verdict.must_not_start.extend(hazard.map(|it| it.text().en));
    }
    let starts =
        verdict.started && verdict.member_error.is_none() && verdict.must_not_start.is_empty();
    if options.check && starts {
        verdict.not_judged = not_judged(&place);
    }
    let found = findings::lines(&recovery.report).into_iter();
    let found = found.map(|(_, line)| line.english(text::Notation::Hex));
    let story: String = notes.into_iter().chain(found).map(|it| it + "\n").collect();
    tell(options, &verdict, &story)?;
    if let (Some(db), Some(top), false) = (&served, &options.path, options.json) {
        print_znodes(db, top)?;
    }
    let is_good = match options.until {
        Some(_) => starts && verdict.not_exact.is_none(),
        None => starts || !options.check,
    };
    // The process ends next, and freeing a large tree znode by znode takes a fifth of the time that loading it did.
    std::mem::forget(recovery);
    Ok(is_good)
}

impl RecoveryJson<'_> {
    /// Marks the server as not starting if it exits on one of the `faults`. The findings about its data files are kept, because
    /// they apply once the faults are fixed.
    fn refused(mut self, faults: &[ConfigFault]) -> Self {
        self.has_faults = !faults.is_empty();
        let (faults, others): (Vec<_>, Vec<_>) = faults.iter().partition(|it| it.exits);
        self.must_not_start = others.iter().map(ToString::to_string).collect();
        self.next = others.first().map(|it| it.next.clone()).or(self.next);
        let Some(first) = faults.first() else {
            return self;
        };
        Self {
            started: false,
            error: Some(first.to_string()),
            next: Some(first.next.clone()),
            setup_errors: faults.iter().map(ToString::to_string).collect(),
            ..self
        }
    }
}

fn not_judged(place: &ServerDirs) -> Vec<String> {
    let setup = match place.config {
        Some(_) => {
            "host names, free ports, free space, key stores, classes, Java's flags, and other settings that a server reads only after its parser"
        }
        None => "zoo.cfg, which --config would name; nor free ports, free space and Java's flags",
    };
    vec![access::not_judged(place), setup.to_owned()]
}

fn next(
    dir: &DataDir,
    rules: &RecoverOptions,
    recovery: &Recovery,
    judgement: &Judgement,
    resume: bool,
) -> Option<String> {
    if let Some(misplaced) = &dir.misplaced {
        return Some(match misplaced.one_place {
            true => "give both directories the same name, or make them two".to_owned(),
            false => format!("move {} to the other directory", misplaced.name),
        });
    }
    if recovery.outcome.is_ok() {
        return judgement.advice().map(|it| it.en);
    }
    let repair::Advice { words, zxid } = repair::advice(dir, rules, recovery);
    let repair = match zxid.and_then(|last| epochs::read(dir, last, resume).err()) {
        Some(why) => {
            let more = next_step::after_epochs(&why).en;
            format!("{words}. A member of an ensemble needs one more step: {more}")
        }
        None => words,
    };
    judgement
        .advice_with(Some(Text::same(repair)))
        .map(|it| it.en)
}

/// The recovery rules of a release.
pub fn release(profile: Profile) -> RecoverOptions {
    Config {
        profile,
        switches: profile.switches(),
        ..Config::default()
    }
    .recover_options()
}

/// The database that the server serves once it has started, or `None` if recovery failed. By then the server has dropped the
/// ephemeral znodes whose sessions it does not know. If `extended_types` is false, that includes TTL znodes.
pub fn served(recovery: &Recovery, extended_types: bool) -> Option<Database> {
    let mut db = recovery.outcome.clone().ok()?;
    if extended_types {
        db.drop_orphan_ephemerals();
    } else {
        db.drop_extended_types();
    }
    Some(db)
}

/// Notes on znodes that the server silently deletes at its start, or would delete with its default settings.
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

/// Describes the znodes that are in `before` but not in `after`, or returns `None` if there are none. It names a few and
/// counts the rest.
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
    rules: &RecoverOptions,
    notes: &[String],
    recovery: &Recovery,
    served: Option<&'a Database>,
    options: &'a RecoverArgs,
) -> RecoveryJson<'a> {
    let report = &recovery.report;
    let misplaced = dir.misplaced.as_ref().map(ToString::to_string);
    let error = misplaced.or_else(|| repair::cause(dir, rules, recovery));
    let db = served.filter(|_| error.is_none());
    RecoveryJson {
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
        files_error: error.clone(),
        error,
        warnings: warnings(notes, report),
        sessions: db.map_or(Vec::new(), |db| {
            db.sessions
                .keys()
                .map(|id| format!("{:#x}", id.0))
                .collect()
        }),
        digest: db.map(|db| db.tree.digest().to_string()),
        tree: db
            .filter(|_| !options.no_tree)
            .map(|db| Dump(&db.tree, options.path.as_deref().unwrap_or("/"))),
        ..RecoveryJson::default()
    }
}

/// The number of digest mismatches that a server would log.
pub fn mismatches(report: &[Finding]) -> usize {
    report.iter().filter_map(mismatch).count()
}

/// The zxid of a finding that a server logs as a digest mismatch.
pub fn mismatch(finding: &Finding) -> Option<Zxid> {
    match finding {
        Finding::DigestMismatch { zxid, .. } | Finding::SnapshotDigestDiffers { zxid, .. } => {
            Some(*zxid)
        }
        _ => None,
    }
}

fn in_one_line(finding: &Finding) -> String {
    findings::finding_phrase(finding).english(text::Notation::Hex)
}

fn warnings(notes: &[String], report: &[Finding]) -> Vec<String> {
    let unusual = report
        .iter()
        .filter(|f| findings::is_unusual(f) && !matches!(f, Finding::LogEnds(_)));
    let found = unusual.map(in_one_line);
    notes.iter().cloned().chain(found).collect()
}

fn print_znodes(db: &Database, top: &str) -> Result<(), CliError> {
    if db.tree.node(top).is_none() {
        return output::print(&format!("there is no {top} in this tree\n"));
    }
    let mut out = Stdout::lock();
    for (path, node) in tree_json::visible(&db.tree, top) {
        let line = text::node(&path, node) + "\n";
        let value = ZnodeValue::of(&path, node.data.as_ref()).and_then(|value| value.below(&line));
        out.text(&line)?;
        out.text(&value.unwrap_or_default())?;
    }
    out.flush()
}

/// Prints the verdict. In text output, the steps of the recovery (`story`) come first.
fn tell(options: &RecoverArgs, verdict: &RecoveryJson<'_>, story: &str) -> Result<(), CliError> {
    if options.json {
        return output::print_json(verdict);
    }
    let mut text = story.to_owned();
    let mut line =
        |words: &str| writeln!(text, "{words}").expect("writing to a string cannot fail");
    if let Some((zxid, digest)) = verdict.zxid.as_ref().zip(verdict.digest.as_ref()) {
        let what = match (options.until, verdict.started) {
            (Some(_), _) => "the tree at",
            (None, true) if !verdict.has_faults => "starts at",
            (None, _) => "the files hold the tree at",
        };
        let nodes = verdict.nodes;
        line(&format!("{what} {zxid}: {nodes} znodes, digest {digest}"));
    }
    if let Some(why) = &verdict.not_exact {
        line(&format!("not exact: {why}"));
    }
    for error in verdict.setup_errors.iter().chain(&verdict.files_error) {
        line(&format!("does not start: {error}"));
    }
    if let Some(why) = &verdict.member_error {
        line(&format!(
            "as a member of an ensemble it does not start: {why}"
        ));
    }
    for why in &verdict.must_not_start {
        line(&format!("must not start: {why}"));
    }
    for open in &verdict.not_judged {
        line(&format!("not judged: {open}"));
    }
    if let Some(next) = &verdict.next {
        line(&format!("what to do: {next}"));
    }
    output::print(&text)
}
