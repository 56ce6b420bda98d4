//! Finds the subject of a map in a script, and the stretch of the run in which faults are injected.

use std::ops::Range;
use std::sync::Arc;

use zablab_script::scenario::ast::{Claim, Line};
use zablab_script::scenario::runner::CALM;
use zablab_script::scenario::{Action, Images, Program, Progress, ScriptError, parse, print};
use zablab_sim::protocol::Profile;
use zablab_sim::world::Command;
use zablab_sim::world::command::WriteBack;
use zablab_store::base::Text;
use zablab_store::model::Request;
use zablab_view::writes::WriteId;

use super::fork::Fork;
use super::request::{MapError, MapRequest, Subject};

/// For how many ticks a write is followed if its client gets no answer.
const FOLLOWED_TICKS: u64 = 30;

#[derive(Clone, Debug)]
pub(super) enum Judged {
    Write(WriteId),
    Fact(Claim),
}

#[derive(Clone, Debug)]
pub(super) struct Stretch {
    /// The run without injected faults, up to the end of the stretch.
    pub(super) program: Program,
    /// The index of the line with which the stretch begins.
    pub(super) first_line: usize,
    pub(super) subject: Judged,
    /// Whether the stretch ends when the write is over, and not only with the program.
    pub(super) follows_write: bool,
    /// Whether `disk all settle` was inserted.
    pub(super) settles: bool,
}

/// Plays a script to find its write, because a recipe's writes are not in the text.
#[derive(Clone, Debug)]
pub(super) struct Survey {
    fork: Fork,
    /// The index of the line at the beat `from`.
    from: usize,
    /// How many of each client's requests have been looked at.
    counted: Vec<usize>,
    found: Option<FoundWrite>,
}

#[derive(Clone, Debug)]
struct FoundWrite {
    id: WriteId,
    /// The index of the line during which the client sent it.
    line: usize,
    /// If that line is a wait, the `at` line that ends it with the write.
    wait: Option<Action>,
    has_armed_faults: bool,
}

impl Survey {
    pub(super) fn new(
        program: &Program,
        images: &Images,
        request: &MapRequest,
    ) -> Result<Self, MapError> {
        let mut lines = program.lines.clone();
        lines.retain(|it| !matches!(it.action, Action::Expect(_)));
        let range = between_beats(&lines, request)?;
        lines.truncate(range.end);
        for line in &mut lines {
            // This beat promises the checker that no fault follows.
            if matches!(&line.action, Action::Beat(name) if name == CALM) {
                line.action = Action::Note(CALM.to_owned());
            }
        }
        Ok(Self {
            fork: Fork::new(Program { lines }, images.clone()),
            from: range.start,
            counted: Vec::new(),
            found: None,
        })
    }

    /// Plays one step, and returns the stretch once it is known.
    pub(super) fn step(&mut self, request: &MapRequest) -> Result<Option<Stretch>, MapError> {
        let takes_first = match &request.subject {
            Subject::Fact(fact) => {
                let program = self.fork.runner.program().clone();
                let (claim, declared) = parse_fact(&program, fact)?;
                return Ok(Some(Stretch::new(
                    program,
                    declared.max(self.from),
                    Judged::Fact(claim),
                    false,
                )));
            }
            Subject::Write(_) => true,
            Subject::WriteTo(_) => request.from.is_some(),
        };
        match self.fork.advance(1) {
            Progress::Failed(error) => return Err(MapError::Script(error)),
            Progress::More => {
                self.note_writes(&request.subject);
                if !takes_first || self.found.as_ref().is_none_or(|it| it.line < self.from) {
                    return Ok(None);
                }
            }
            Progress::Finished => {}
        }
        let write = self
            .found
            .take()
            .ok_or_else(|| no_write(&request.subject))?;
        Ok(Some(self.stretch_of(write, request)))
    }

    fn note_writes(&mut self, subject: &Subject) {
        let (runner, world) = (&self.fork.runner, self.fork.world());
        self.counted.resize(world.clients().len(), 0);
        for (client, counted) in world.clients().iter().zip(&mut self.counted) {
            for entry in std::mem::replace(counted, client.history.len())..client.history.len() {
                let (id, request) = (
                    WriteId::request(client.id, entry as u32),
                    &client.history[entry].request,
                );
                let is_wanted = match subject {
                    Subject::Write(it) => *it == id,
                    Subject::WriteTo(Some(path)) => request.path() == Some(path),
                    _ => !matches!(**request, Request::CloseSession),
                };
                if is_wanted && request.is_write() {
                    self.found = Some(FoundWrite {
                        id,
                        line: runner.line_of_last_step(),
                        wait: runner.wait_so_far(),
                        has_armed_faults: world.has_armed_faults(),
                    });
                }
            }
        }
    }

    fn stretch_of(&self, write: FoundWrite, request: &MapRequest) -> Stretch {
        let mut program = self.fork.runner.program().clone();
        let follows_write = request.from.is_none() && request.to.is_none();
        if follows_write {
            let (at, tick) = (program.lines[write.line].at, program.config().tick);
            program
                .lines
                .truncate(write.line + usize::from(write.wait.is_none()));
            let disarm = write
                .has_armed_faults
                .then(|| Action::Perform(Arc::new(Command::Disarm)));
            let rest = [
                write.wait,
                disarm,
                Some(Action::Run(tick.times(FOLLOWED_TICKS))),
            ];
            program
                .lines
                .extend(rest.into_iter().flatten().map(|action| Line { at, action }));
        }
        Stretch::new(
            program,
            write.line.max(self.from),
            Judged::Write(write.id),
            follows_write,
        )
    }
}

impl Stretch {
    fn new(mut program: Program, first_line: usize, subject: Judged, follows_write: bool) -> Self {
        // Releases do not sync their first snapshot, and `force-sync=no` syncs no record. Without this, a map would show the
        // troubles of an ensemble that is one second old. A stretch that begins before the servers do has nothing to settle.
        let is_wait = |it: &Action| {
            matches!(
                it,
                Action::Run(_) | Action::Step(_) | Action::At { .. } | Action::Until { .. }
            )
        };
        let config = program.config();
        let settles = (config.profile != Profile::Zablab || !config.force_sync)
            && program.actions().take(first_line).any(is_wait);
        if settles {
            let command = Command::WriteBack {
                server: None,
                mode: WriteBack::Now,
            };
            let (at, action) = (
                program.lines[first_line - 1].at,
                Action::Perform(Arc::new(command)),
            );
            program.lines.insert(first_line, Line { at, action });
        }
        Self {
            program,
            first_line: first_line + usize::from(settles),
            subject,
            follows_write,
            settles,
        }
    }
}

fn between_beats(lines: &[Line], request: &MapRequest) -> Result<Range<usize>, MapError> {
    let beats = lines
        .iter()
        .enumerate()
        .filter_map(|(index, line)| match &line.action {
            Action::Beat(name) => Some((index, name)),
            _ => None,
        });
    let index = |name: &String| {
        let exact = beats.clone().find(|it| it.1 == name);
        let found = exact.or_else(|| beats.clone().find(|it| it.1.eq_ignore_ascii_case(name)));
        found.map(|it| it.0).ok_or_else(|| {
            let all = Text::list(beats.clone().map(|it| it.1));
            MapError::Request(match all.is_empty() {
                true => text!("The script has no beats. Mark the moment with a line “beat {name}”.", "脚本里没有 beat。请用一行“beat {name}”标出这个时刻。"; name),
                false => text!("The script has no beat “{name}”. Its beats are: {all}.", "脚本里没有名为“{name}”的 beat。现有的是：{all}。"; name, all),
            })
        })
    };
    let from = request.from.as_ref().map_or(Ok(0), index)?;
    let to = request.to.as_ref().map_or(Ok(lines.len()), index)?;
    match from <= to {
        true => Ok(from..to),
        false => Err(MapError::Request(text!(
            "The beat “from” comes after the beat “to”. Swap them.",
            "起点（from）在终点（to）之后，请把两者对调。"
        ))),
    }
}

/// Parses a fact, and finds the line that declares the last client, backup or machine that it names. No earlier moment can have
/// a script that expects it.
fn parse_fact(program: &Program, fact: &str) -> Result<(Claim, usize), MapError> {
    let fact = fact
        .trim()
        .trim_start_matches("expect ")
        .replace(['\n', '\r'], " ");
    let declares = |action: &&Action| match action {
        Action::Perform(command) => !matches!(**command, Command::Invoke { .. }),
        other => matches!(other, Action::Ensemble(_)),
    };
    let after = |lines: usize| -> Result<Program, ScriptError> {
        let head = Program::of(program.actions().take(lines).filter(declares).cloned());
        parse(&format!("{}\nexpect {fact}\n", print::program(&head)))
    };
    let mut whole = after(program.lines.len()).map_err(|error| {
        MapError::Request(text!("“{fact}” is no fact of this script: {why}", "“{fact}”不是这个脚本里可用的条件：{why}"; fact, why = error.problem.text()))
    })?;
    let Some(Action::Expect(claim)) = whole.lines.pop().map(|it| it.action) else {
        unreachable!("the last line begins with `expect`")
    };
    let counts: Vec<usize> = (1..=program.lines.len()).collect();
    Ok((claim, counts.partition_point(|it| after(*it).is_err())))
}

fn no_write(subject: &Subject) -> MapError {
    MapError::Request(match subject {
        Subject::WriteTo(Some(path)) => {
            text!("No client writes to {path} in this part of the run. Choose another path.", "这段运行里没有客户端写过 {path}，请换一个路径。"; path)
        }
        _ => text!(
            "There is no write to follow in this part of the run. Add one, or ask about a fact such as “leader”.",
            "这段运行里没有可跟踪的写入。请添加一次写入，或改为检验一个条件，如“leader”。"
        ),
    })
}
