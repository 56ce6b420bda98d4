//! `zablab inspect`: prints the contents of logs and snapshots, one record or znode per line.
//!
//! It continues past damage where it can. Where it cannot, it reports why it stopped.

mod input;
mod log;
mod printer;
mod snapshot;

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use zablab_core::base::SessionId;
use zablab_core::model::Zxid;
use zablab_core::scenario::parser::value::parse_zxid;
use zablab_core::storage::Found;
use zablab_core::storage::scan::zxid_in_name;
use zablab_core::tree::{NodeOwner, Znode};

use self::input::Input;
use self::printer::{Format, Printer};
use crate::args::InspectOptions;
use crate::backup::contents;
use crate::output::{CliError, values};
use crate::server_files::data_dir;
use crate::server_files::layout::ServerDirs;

/// Which records and nodes are of interest.
struct InspectFilter<'a> {
    from: Zxid,
    to: Zxid,
    path: Option<&'a str>,
    session: Option<SessionId>,
}

/// Returns true if no file is damaged or ends inside a record, and no vault lacks any.
pub fn run(options: &InspectOptions) -> Result<bool, CliError> {
    let filter = InspectFilter::of(options)?;
    // Every file is opened first, so that a mistyped name does not leave half a JSON document behind.
    let mut inputs = Vec::new();
    let (mut are_whole, mut warnings) = (true, Vec::new());
    for named in &options.files {
        let (files, is_of_vault) = match contents::of_vault(named) {
            Some(vault) => {
                are_whole &= vault.faults.is_empty();
                warnings.extend(vault.notes.into_iter().chain(vault.faults));
                (vault.files, true)
            }
            None => (files_of(named)?, false),
        };
        for path in files {
            inputs.push(Input::open(path, is_of_vault)?);
        }
    }
    let mut printer = Printer::begin(match options.json {
        true => Format::Json,
        false if options.whole_values || options.path.is_some() => Format::TextWithWholeValues,
        false => Format::Text,
    })?;
    let mut seen = BTreeSet::new();
    for input in &inputs {
        let file = input.path.display().to_string();
        let verdict = if input.is_snapshot() {
            printer.begin_file(&file, "snapshot", input.is_of_vault)?;
            snapshot::print(input, &filter, &mut printer)?
        } else {
            printer.begin_file(&file, "log", input.is_of_vault)?;
            log::print(input, &filter, &mut seen, &mut printer)?
        };
        printer.end_file(&verdict)?;
        are_whole &= verdict.is_whole;
    }
    printer.end()?;
    warnings.iter().for_each(|it| eprintln!("warning: {it}"));
    Ok(are_whole)
}

/// The files to inspect: the named file or, for a directory, the server's logs and snapshots, oldest first.
fn files_of(named: &Path) -> Result<Vec<PathBuf>, CliError> {
    if named.exists() && !named.is_dir() {
        return Ok(vec![named.to_owned()]);
    }
    let place = ServerDirs::find(named, None)?;
    place.print_notes();
    let mut files = Vec::new();
    for dir in std::iter::once(&place.dir).chain(&place.log_dir) {
        let inner = dir.join("version-2");
        let dir = if inner.is_dir() { &inner } else { dir };
        let unreadable = |e| CliError::Input(format!("{}: {e}", dir.display()));
        dir.read_dir().map_err(unreadable)?;
        for name in data_dir::names_in(dir) {
            let zxid = zxid_in_name(&name, "log").max(zxid_in_name(&name, "snapshot"));
            if zxid >= Zxid::ZERO && dir.join(&name).is_file() {
                files.push((zxid, dir.join(name)));
            }
        }
    }
    if files.is_empty() {
        return Err(CliError::Input(format!(
            "{}: there is no log and no snapshot: name a data directory, its version-2, or a file",
            place.name
        )));
    }
    files.sort();
    files.dedup();
    Ok(files.into_iter().map(|(_, path)| path).collect())
}

impl<'a> InspectFilter<'a> {
    fn of(options: &'a InspectOptions) -> Result<Self, CliError> {
        let zxid = |word: &Option<String>, open: Zxid| match word {
            None => Ok(open),
            Some(word) => {
                parse_zxid(word).ok_or_else(|| expected("a zxid like 1.7 or 0x100000007", word))
            }
        };
        let session = options.session.as_deref().map(|word| {
            let hex = word.trim_prefix("0x");
            let id = i64::from_str_radix(hex, 16).ok().map(SessionId);
            id.ok_or_else(|| expected("a session like 0x100001d11ab0000", word))
        });
        Ok(Self {
            from: zxid(&options.from, Zxid(i64::MIN))?,
            to: zxid(&options.to, Zxid(i64::MAX))?,
            path: options.path.as_deref(),
            session: session.transpose()?,
        })
    }

    fn takes_path(&self, path: &str) -> bool {
        self.path.is_none_or(|top| values::is_within(path, top))
    }

    fn takes_session(&self, session: SessionId) -> bool {
        self.session.is_none_or(|wanted| wanted == session)
    }

    fn takes_node(&self, path: &str, node: &Znode) -> bool {
        let is_owned = match node.stat.owner() {
            NodeOwner::Session(session) => self.takes_session(session),
            _ => self.session.is_none(),
        };
        is_owned && (self.from..=self.to).contains(&node.stat.mzxid) && self.takes_path(path)
    }

    fn takes_record(&self, found: &Found) -> bool {
        let txn = &found.record.txn;
        let zxid = txn.header.zxid;
        let session = self.takes_session(txn.header.session);
        let path = self.path.is_none()
            || txn
                .body
                .paths()
                .into_iter()
                .any(|path| self.takes_path(path));
        zxid >= self.from && zxid <= self.to && session && path
    }
}

fn expected(what: &str, found: &str) -> CliError {
    CliError::Input(format!("zablab inspect: expected {what}, found {found:?}"))
}
