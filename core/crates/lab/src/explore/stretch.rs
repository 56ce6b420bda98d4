//! Finds the subject of a map in a script, and the stretch of the run in which faults are injected.

use std::ops::Range;
use std::sync::Arc;

use zablab_script::scenario::ast::{Claim, Line};
use zablab_script::scenario::runner::CALM;
use zablab_script::scenario::{Action, Images, Program, Progress, ScriptError, parse, print};
use zablab_sim::world::Command;
use zablab_sim::world::command::CommandClass;
use zablab_store::base::Text;
use zablab_store::model::Request;
use zablab_view::writes::WriteId;

use super::effect::{changed_paths, written_paths};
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
    /// Whether armed faults are cancelled. A lesson arms the one crash that it is about, and the
    /// map tries all others in its place.
    pub(super) disarms: bool,
    pub(super) cancelled: Vec<Command>,
    /// The faults in the lines after a followed write, which no run plays. Those of a lesson are
    /// not listed, because they would give its later chapters away.
    pub(super) later_faults: Vec<Command>,
}

/// Plays a script to find its write, because a recipe's writes are not in the text.
#[derive(Clone, Debug)]
pub(super) struct Survey {
    program: Program,
    /// The lines with a lower number than this are a lesson's.
    lesson_end: u32,
    fork: Fork,
    /// The index of the line at the beat `from`.
    from: usize,
    /// How many of each client's requests have been looked at.
    counted: Vec<usize>,
    /// The writes that may be the subject, oldest first.
    found: Vec<FoundWrite>,
}

#[derive(Clone, Debug)]
struct FoundWrite {
    id: WriteId,
    /// The index of the line during which the client sent it.
    line: usize,
    /// If that line is a wait, the `at` line that ends it with the write.
    wait: Option<Action>,
    armed: Vec<Command>,
    /// False for a sequential create, which is the subject only if it gets the wanted number.
    is_certain: bool,
}

impl Survey {
    pub(super) fn new(
        program: &Program,
        images: &Images,
        request: &MapRequest,
        lesson_end: u32,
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
        let program = Program { lines };
        Ok(Self {
            fork: Fork::new(program.clone(), images.clone()),
            program,
            lesson_end,
            from: range.start,
            counted: Vec::new(),
            found: Vec::new(),
        })
    }

    /// Plays one step, and returns the stretch once it is known.
    pub(super) fn step(&mut self, request: &MapRequest) -> Result<Option<Stretch>, MapError> {
        let takes_first = match &request.subject {
            Subject::Fact(fact) => {
                let (claim, declared) = parse_fact(&self.program, fact)?;
                return Ok(Some(self.stretch_from(declared, Judged::Fact(claim))));
            }
            Subject::Write(_) => true,
            Subject::WriteTo(_) => request.from.is_some(),
        };
        let from = self.from;
        let is_first = |write: &&FoundWrite| takes_first && write.line >= from;
        match self.fork.advance(1) {
            Progress::Failed(error) => return Err(MapError::Script(error)),
            Progress::More => {
                self.note_writes(&request.subject);
                if !self
                    .found
                    .last()
                    .is_some_and(|write| write.is_certain && is_first(&write))
                {
                    return Ok(None);
                }
            }
            Progress::Finished => {}
        }
        if let Subject::WriteTo(Some(path)) = &request.subject {
            self.drop_other_numbers(path);
        }
        let write = self.found.iter().find(is_first).or(self.found.last());
        let write = write.ok_or_else(|| no_write(&request.subject))?;
        let mut stretch = self.stretch_from(write.line, Judged::Write(write.id));
        if request.from.is_none() && request.to.is_none() {
            self.end_with(write, &mut stretch);
        }
        Ok(Some(stretch))
    }

    fn note_writes(&mut self, subject: &Subject) {
        let (runner, world) = (&self.fork.runner, self.fork.world());
        self.counted.resize(world.clients().len(), 0);
        for (client, counted) in world.clients().iter().zip(&mut self.counted) {
            for entry in std::mem::replace(counted, client.history.len())..client.history.len() {
                let id = WriteId::request(client.id, entry as u32);
                let request = &*client.history[entry].request;
                let (is_certain, is_possible) = match subject {
                    Subject::Write(wanted) => (*wanted == id, false),
                    Subject::WriteTo(Some(path)) => (
                        written_paths(request).contains(&&**path),
                        may_be_numbered(request, path),
                    ),
                    _ => (!matches!(request, Request::CloseSession), false),
                };
                if (is_certain || is_possible) && request.is_write() {
                    self.found.push(FoundWrite {
                        id,
                        line: runner.line_of_last_step(),
                        wait: runner.wait_so_far(),
                        armed: world.armed_faults(),
                        is_certain,
                    });
                }
            }
        }
    }

    /// Forgets the sequential creates that did not make `path`.
    fn drop_other_numbers(&mut self, path: &str) {
        if self.found.iter().all(|write| write.is_certain) {
            return;
        }
        // The script may end before the leader has chosen the number.
        self.fork.runner.interrupt();
        self.fork.play(self.follow(), u64::MAX);
        let writes = self.fork.writes();
        self.found.retain(|write| {
            let record = writes.record(write.id);
            write.is_certain
                || record.is_some_and(|record| changed_paths(&record.txn.body).contains(&path))
        });
    }

    fn follow(&self) -> Action {
        Action::Run(self.program.config().tick.times(FOLLOWED_TICKS))
    }

    fn is_lessons(&self, line: &Line) -> bool {
        line.at.line < self.lesson_end
    }

    fn stretch_from(&self, line: usize, subject: Judged) -> Stretch {
        let first_line = line.max(self.from);
        Stretch {
            program: self.program.clone(),
            first_line,
            subject,
            follows_write: false,
            disarms: self
                .program
                .lines
                .get(first_line)
                .is_some_and(|line| self.is_lessons(line)),
            cancelled: Vec::new(),
            later_faults: Vec::new(),
        }
    }

    /// Replaces the lines after the write by a wait for its end.
    fn end_with(&self, write: &FoundWrite, stretch: &mut Stretch) {
        let lines = &mut stretch.program.lines;
        let at = lines[write.line].at;
        for line in lines.split_off(write.line + usize::from(write.wait.is_none())) {
            if let Action::Perform(command) = &line.action
                && !matches!(
                    command.class(),
                    CommandClass::Operation | CommandClass::Repair
                )
                && !self.is_lessons(&line)
            {
                stretch.later_faults.push(Command::clone(command));
            }
        }
        let mut rest = Vec::from_iter(write.wait.clone());
        if stretch.disarms && !write.armed.is_empty() {
            stretch.cancelled.clone_from(&write.armed);
            rest.push(Action::Perform(Arc::new(Command::Disarm)));
        }
        rest.push(self.follow());
        lines.extend(rest.into_iter().map(|action| Line { at, action }));
        stretch.follows_write = true;
    }
}

/// Whether a sequential create in the request could make `wanted`.
fn may_be_numbered(request: &Request, wanted: &str) -> bool {
    match request {
        Request::Multi(parts) => parts.iter().any(|part| may_be_numbered(part, wanted)),
        Request::Create { path, mode, .. } => mode.is_sequential() && wanted.starts_with(&**path),
        _ => false,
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
