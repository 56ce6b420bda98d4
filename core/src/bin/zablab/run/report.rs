//! A finished run as JSON, in the shape that `docs/reference/cli.md` describes.

use serde::{Serialize, Serializer};
use zablab_core::check::Verdict;
use zablab_core::live::{RunFileEnding, RunReplay};
use zablab_core::scenario::Runner;
use zablab_core::storage::ReadFiles;
use zablab_core::storage::epochs::{EpochFile, epoch_in};
use zablab_core::view::moves::Move;
use zablab_core::view::{Text, breach};
use zablab_core::world::Host;

use crate::output::lang;

/// The JSON report of one run: `{"steps":…,"digest":…,"lamps":{…},…}`. The `lamps` are the invariants that the page shows.
#[derive(Debug, Serialize)]
pub struct RunReport {
    /// The script that this report is about. It is only set when a whole directory of scripts was run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub file: Option<String>,
    steps: u64,
    digest: String,
    lamps: OrderedObject,
    properties: OrderedObject,
    /// Why the properties S18 (order of watch events) and S19 (linearizable writes) were not checked, and are therefore null.
    #[serde(rename = "notJudged", skip_serializing_if = "Option::is_none")]
    not_judged: Option<String>,
    expectations: Vec<Expectation>,
    servers: Vec<ServerReport>,
    #[serde(skip_serializing_if = "Option::is_none")]
    moves: Option<Vec<MoveLine>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub why: Option<Vec<super::why::AnswerReport>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub recording: Option<RecordingReport>,
}

/// How a run file ends, and whether its replay gave the recorded digests.
#[derive(Debug, Serialize)]
pub struct RecordingReport {
    end: &'static str,
    verified: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    verdict: Option<VerdictReport>,
    #[serde(rename = "faultAtUs", skip_serializing_if = "Option::is_none")]
    fault_at_us: Option<u64>,
}

#[derive(Debug, Serialize)]
struct VerdictReport {
    holds: bool,
    sentence: Text,
}

impl RecordingReport {
    pub fn of(replay: &RunReplay, ending: RunFileEnding) -> Self {
        Self {
            end: ending.word(),
            verified: replay.difference().is_none(),
            verdict: replay.verdict().map(|verdict| VerdictReport {
                holds: verdict.holds,
                sentence: verdict.sentence.clone(),
            }),
            fault_at_us: replay.fault().map(|(_, at)| at.0),
        }
    }
}

#[derive(Debug, Serialize)]
struct MoveLine {
    #[serde(rename = "atUs")]
    at_us: u64,
    steps: Vec<u64>,
    line: Text,
}

/// A JSON object whose keys keep their order. The values are true, false or null.
#[derive(Debug)]
struct OrderedObject(Vec<(&'static str, Option<bool>)>);

impl Serialize for OrderedObject {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.0.iter().map(|(name, holds)| (name, holds)))
    }
}

#[derive(Debug, Serialize)]
struct Expectation {
    line: u32,
    ok: bool,
    /// What was observed instead, if the expectation failed.
    #[serde(skip_serializing_if = "Option::is_none")]
    saw: Option<String>,
}

#[derive(Debug, Serialize)]
struct ServerReport {
    id: u8,
    role: &'static str,
    phase: Option<&'static str>,
    epoch: Option<i64>,
    zxid: Option<String>,
    files: Vec<File>,
}

#[derive(Debug, Serialize)]
struct File {
    name: String,
    durable: u64,
    pending: u64,
}

impl RunReport {
    pub fn of(runner: &Runner) -> Self {
        let monitor = runner.timeline().monitor();
        let named = |(name, verdict): (&'static str, Verdict)| (name, verdict.as_bool());
        let invariants = monitor.invariants().map(|l| (l.name, l.verdict.as_bool()));
        let world = runner.world();
        Self {
            file: None,
            steps: world.steps(),
            digest: format!("{:#018x}", world.digest()),
            lamps: OrderedObject(invariants.to_vec()),
            properties: OrderedObject(monitor.properties().into_iter().map(named).collect()),
            not_judged: monitor
                .unjudged()
                .map(|why| breach::unjudged(why).get(lang()).to_owned()),
            expectations: expectations(runner),
            servers: world.hosts().iter().map(server).collect(),
            moves: None,
            why: None,
            recording: None,
        }
    }

    /// Adds the run's moves, each with its caption in both languages.
    pub fn add_moves(&mut self, moves: &[Move]) {
        let line = |it: &Move| MoveLine {
            at_us: it.at.0,
            steps: it.steps.iter().map(|step| step.0).collect(),
            line: it.line.clone(),
        };
        self.moves = Some(moves.iter().map(line).collect());
    }
}

fn expectations(runner: &Runner) -> Vec<Expectation> {
    let checks = runner.checks().iter().map(|check| Expectation {
        line: check.at.line,
        ok: check.ok,
        saw: check.saw.as_ref().map(|it| it.get(lang()).to_owned()),
    });
    checks.collect()
}

fn server(host: &Host) -> ServerReport {
    let status = host.process.as_ref().map(|p| p.status());
    ServerReport {
        id: host.id.0,
        role: status.map_or("down", |s| s.role.word()),
        phase: status.map(|s| s.phase.word()),
        epoch: current_epoch(host),
        zxid: status.map(|s| format!("{:#x}", s.applied)),
        files: host
            .disk
            .names()
            .iter()
            .filter_map(|n| file(host, n))
            .collect(),
    }
}

/// The number in currentEpoch, as a process would read it.
fn current_epoch(host: &Host) -> Option<i64> {
    let content = host.disk.content(EpochFile::Current.name())?;
    Some(epoch_in(content).ok()?.0)
}

/// The report for one file: how many of its bytes are durable and how many are not fsynced yet. Preallocated zeros do not count.
fn file(host: &Host, name: &str) -> Option<File> {
    let view = host.disk.file(name)?;
    let durable = match host.disk.name_is_durable(name) {
        true => view.durable_end(),
        false => 0,
    };
    Some(File {
        name: name.to_owned(),
        durable,
        pending: view.pending_bytes(),
    })
}
