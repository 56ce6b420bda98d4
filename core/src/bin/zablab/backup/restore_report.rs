//! Prints the result of `backup restore`: what was restored, what may be missing, and what the
//! operator must still do.

use serde::Serialize;
use zablab_core::model::Zxid;
use zablab_core::storage::backup::RestorePoint;

use super::candidates::{self, Candidate};
use super::chain::Chain;
use super::choose::Choice;
use super::epoch::NewEpoch;
use super::moments::{described, utc};
use super::places::is_of_one_owner;
use super::target::Target;
use super::vault::VaultDir;
use super::{fork, judgement};
use crate::output::{self, CliError};

#[derive(Serialize)]
struct RestoreJson<'a> {
    restored: bool,
    why: Option<&'a String>,
    backup: &'a str,
    dir: String,
    zxid: Option<String>,
    last_write_ms: Option<i64>,
    digest: Option<String>,
    nodes: Option<usize>,
    sessions: Option<usize>,
    ephemerals_dropped: Option<usize>,
    epoch: Option<i64>,
    vault_epoch: i64,
    /// What the operator must still do before a server starts.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    next: Vec<String>,
    /// The one of `warnings` which says that the data is not exact.
    #[serde(skip_serializing_if = "Option::is_none")]
    warning: Option<&'a String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    warnings: Vec<String>,
    /// What can be restored by name, if the choice was refused.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    candidates: Vec<Candidate<'a>>,
}

pub struct Report<'a> {
    pub vault: &'a VaultDir,
    pub chains: &'a [Chain<'a>],
    pub target: &'a Target,
    pub point: RestorePoint,
    pub epoch: NewEpoch,
    pub choice: &'a Choice<'a>,
    /// The number of ephemeral znodes that were left out with their sessions.
    pub dropped: usize,
}

impl Report<'_> {
    pub fn print(&self, json: bool) -> Result<(), CliError> {
        let (warnings, text) = (self.warnings(), self.text());
        // The list of candidates has their verdicts already.
        let news = warnings.iter().filter(|it| json || !text.contains(*it));
        news.for_each(|it| eprintln!("warning: {it}"));
        match json {
            true => output::print_json(&self.json(warnings)),
            false => output::print(&text),
        }
    }

    fn json(&self, warnings: Vec<String>) -> RestoreJson<'_> {
        let data = self.choice.data.as_ref().ok();
        RestoreJson {
            restored: data.is_some(),
            why: self.choice.data.as_ref().err(),
            backup: self.choice.chain.id(),
            dir: self.target.dir.display().to_string(),
            zxid: data.map(|it| format!("{:#x}", it.db.last_zxid)),
            last_write_ms: data.and_then(|it| it.last_ms),
            digest: data.map(|it| it.db.tree.digest().to_string()),
            nodes: data.map(|it| it.db.tree.len()),
            sessions: data.map(|it| it.db.sessions.size()),
            ephemerals_dropped: data.map(|_| self.dropped),
            epoch: data.map(|_| self.epoch.chosen.0),
            vault_epoch: self.epoch.vault_highest.0,
            next: data.map_or(Vec::new(), |_| self.next()),
            warning: data.and_then(|it| it.warning.as_ref()),
            warnings,
            candidates: self.candidates(),
        }
    }

    fn candidates(&self) -> Vec<Candidate<'_>> {
        match self.choice.needs_name {
            true => candidates::instead_of(self.vault, &self.choice.chain, self.point),
            false => Vec::new(),
        }
    }

    fn text(&self) -> String {
        let backup = self.choice.chain.id();
        let data = match &self.choice.data {
            Ok(data) => data,
            Err(why) => {
                let each = String::from_iter(self.candidates().iter().map(Candidate::in_words));
                return format!(
                    "{backup} was not restored. {why}\n{each}\
                     `zablab backup list {}` shows the other backups and points\n",
                    self.vault.dir().display()
                );
            }
        };
        let mut text = format!(
            "{} is at {:#x}, from {backup}: {} nodes, {} sessions; epoch {} for every member\n",
            self.target.dir.display(),
            data.db.last_zxid,
            data.db.tree.len(),
            data.db.sessions.size(),
            self.epoch.chosen,
        );
        text.extend(
            data.last_ms
                .map(|ms| format!("its last write was at {}\n", utc(ms))),
        );
        text.extend(
            self.next()
                .iter()
                .map(|step| format!("what to do: {step}\n")),
        );
        text
    }

    fn warnings(&self) -> Vec<String> {
        let mut all = warnings(self.vault, self.chains, self.choice, self.point);
        let NewEpoch {
            chosen,
            vault_highest,
        } = self.epoch;
        if self.choice.data.is_ok() && chosen <= vault_highest {
            all.push(format!(
                "epoch {chosen} is not above {vault_highest}, the highest in the vault: zxids may \
                 be used twice, and a member with old data can undo the restore"
            ));
        }
        all
    }

    fn next(&self) -> Vec<String> {
        let (to, dir) = (&self.target.dir, self.target.dir.display());
        let mut steps = vec![
            format!(
                "check that {} exceeds every member's acceptedEpoch, or else give --epoch. The \
                 vault's highest is {}, but servers go further, above all after a restore",
                self.epoch.chosen, self.epoch.vault_highest
            ),
            "stop every member and set its old data aside before any starts".to_owned(),
        ];
        if !to.join("myid").exists() {
            steps.push(format!(
                "a member of an ensemble needs its number in {dir}/myid"
            ));
        }
        if !is_of_one_owner(to) {
            steps.push(format!(
                "{dir}/version-2 belongs to another user than {dir}: change its owner, or the \
                 server cannot write"
            ));
        }
        if !self.target.is_log_named {
            let step = "if zoo.cfg sets dataLogDir, move the old version-2 out of that directory, \
                        or the server replays its log";
            steps.push(step.to_owned());
        }
        let afterwards = [
            "restart the clients that have seen later writes: a server that runs alone refuses \
             them, and an ensemble lets them in with what they remember of writes that are gone",
            "take a full backup into each vault; until then, a second restore needs --epoch",
        ];
        steps.extend(afterwards.map(str::to_owned));
        steps
    }
}

/// What somebody who restores this choice should know.
pub fn warnings(
    vault: &VaultDir,
    chains: &[Chain],
    choice: &Choice,
    point: RestorePoint,
) -> Vec<String> {
    let mut all = Vec::from_iter(vault.unreadable().iter().map(ToString::to_string));
    if choice.chain.tip().is_whole() {
        all.extend(judgement::verdicts(vault, &choice.chain));
    }
    for (chain, why) in &choice.passed_over {
        all.push(format!("{} was passed over. {why}", chain.id()));
    }
    let (chain, Ok(data)) = (&choice.chain, &choice.data) else {
        return all;
    };
    let (id, reached) = (chain.id(), data.db.last_zxid);
    all.extend(data.warning.clone());
    match point {
        RestorePoint::Zxid(zxid) if zxid != reached => all.push(format!(
            "{id} has no transaction {zxid:#x}; the last one before it is {reached:#x}"
        )),
        RestorePoint::BeforeTime(ms) if reached == chain.last() => {
            all.push(ends_before(chains, chain, ms));
        }
        RestorePoint::BeforeTime(ms) => all.extend(out_of_order(chain, reached, ms)),
        _ => {}
    }
    // A later increment may have confirmed the end of a backup that is restored by name.
    let whole = chains
        .iter()
        .rfind(|it| it.links.iter().any(|it| it.id == *id));
    let confirmed = judgement::last_confirmed(vault, whole.unwrap_or(chain));
    all.extend(confirmed.filter(|it| *it < reached).map(|zxid| {
        format!(
            "the server never confirmed the writes after {zxid:#x}, so they may not have been \
             committed. `--until {zxid:#x}` leaves them out"
        )
    }));
    all.extend(fork::concerning(vault, chains, chain, reached));
    all
}

fn ends_before(chains: &[Chain], chain: &Chain, ms: i64) -> String {
    let (id, end) = (chain.id(), described(chain, chain.last()));
    let goes_on = |it: &&Chain| it.source() == chain.source() && it.last() > chain.last();
    let missing = match chains.iter().filter(goes_on).min_by_key(|it| it.first()) {
        Some(next) if next.first() > chain.last() => {
            let next = described(next, next.first());
            format!("Later writes may be missing; the vault's next point is {next}")
        }
        None if chain.tip().started_ms >= ms => {
            "It was taken after that time, so it lacks writes only if its server was behind".into()
        }
        _ => "Later writes may be missing".into(),
    };
    format!(
        "{id} ends before {}: its last write is {end}. {missing}",
        utc(ms)
    )
}

/// A restore stops at the first write that is too late, even if a wrong clock has dated that.
fn out_of_order(chain: &Chain, reached: Zxid, ms: i64) -> Option<String> {
    let left_out = chain.writes().filter(|it| it.zxid > reached && it.ms < ms);
    Some(format!(
        "a leader's clock went back, so {:#x} is left out although its time is earlier than {}. \
         Choose the point with --until",
        left_out.last()?.zxid,
        utc(ms)
    ))
}
