//! `zablab explore --program`: runs a real program once for each of its requests and each fault.

mod cell;
mod child;
mod descendants;
mod kept;
mod report;
mod run;

use std::io::{self, Write};
use std::time::Duration;

use rayon::prelude::*;
use zablab_core::base::{self, Lang, Text};
use zablab_core::text;

use self::cell::{Cell, Place, Row, Verdict};
use self::child::Exit;
use self::kept::Keeper;
use self::report::Report;
use self::run::Run;
use super::progress_bar;
use crate::args::ExploreOptions;
use crate::live::SetUp;
use crate::output::CliError;
use crate::output::file::Target;

const RUNS_MAX: usize = 300;
const FIRST_TIMEOUT: Duration = Duration::from_secs(60);
/// The part of the default timeout that is for an election and for the pauses between reconnects.
const RECOVERY: Duration = Duration::from_secs(10);

/// What all runs of a map share.
struct Mapper<'a> {
    options: &'a ExploreOptions,
    set_up: SetUp,
    keeper: Keeper,
}

/// Returns true if every cell holds.
pub fn run(options: &ExploreOptions, out: Option<&Target>) -> Result<bool, CliError> {
    let rows = rows(options)?;
    let mapper = Mapper {
        options,
        set_up: SetUp::read(options.path.as_deref())?.under(options.profile),
        keeper: Keeper::new(options.keep.as_deref())?,
    };
    descendants::end_them_on_signals()?;
    let first = mapper.first_run()?;
    let places = places(&rows, &first, options)?;
    let timeout = options.timeout.unwrap_or_else(|| {
        let repair = Duration::from_micros(options.repair_time().as_us());
        Duration::from_secs((3 * first.ended.took + repair + RECOVERY).as_secs() + 1)
    });
    let cells = mapper.cells(&places, &first, timeout)?;
    let report = Report {
        options,
        requests: &first.requests,
        cells: &cells,
        timeout,
    };
    match report.print(out) {
        // A reader that has seen enough must not turn a failure into a success.
        Ok(()) | Err(CliError::Closed) => {
            Ok(cells.iter().all(|cell| cell.verdict == Verdict::Holds))
        }
        Err(error) => Err(error),
    }
}

impl Mapper<'_> {
    fn first_run(&self) -> Result<Run, CliError> {
        let Self { options, .. } = self;
        let timeout = options.timeout.unwrap_or(FIRST_TIMEOUT);
        let live = self.set_up.start()?;
        tell(
            &text!(
                "Running the program without a fault.",
                "先在无故障的情况下运行程序。"
            ),
            options.lang,
        );
        let run = Run::of(&options.program, live, None, timeout)?;
        let advice = match run.ended.exit {
            _ if !run.has_connected => text!(
                "It never connected. Let it read the connect string from ZABLAB_CONNECT, or write {mark} in its arguments.",
                "它从未连接集群。请让它从 ZABLAB_CONNECT 读取连接串，或在它的参数中写上 {mark}。"; mark = child::CONNECT_MARK
            ),
            Exit::TimedOut(_) => text!(
                "It must end by itself. If it needs more time, raise --timeout.",
                "程序必须自行结束。如果它需要更多时间，请调大 --timeout。"
            ),
            Exit::Status(status) if !status.success() => text!(
                "It must exit with 0 on a fresh ensemble. A set-up script can create the znodes that it needs.",
                "程序在全新的集群上必须以 0 退出。它需要的 znode 可以用初始化脚本创建。"
            ),
            Exit::Status(_) if run.requests.is_empty() => text!(
                "It sent no request that a fault could strike. Let it read or write a znode.",
                "它没有发送可供注入故障的请求。请让它读写某个 znode。"
            ),
            Exit::Status(_) => return Ok(run),
        };
        let mut lines = vec![
            text!("there is no map. Without a fault, {exit}.", "无法生成故障图。没有故障时，{exit}。"; exit = run.ended.exit.text()),
            advice,
        ];
        lines.extend(run.ended.last_lines());
        if run.has_connected {
            lines.push(self.keeper.keep("no-fault", &run)?.text());
        }
        Err(refusal(Text::joined(lines, "\n", "\n").get(options.lang)))
    }

    fn cells(
        &self,
        places: &[Place],
        first: &Run,
        timeout: Duration,
    ) -> Result<Vec<Cell>, CliError> {
        let Self { options, .. } = self;
        let plan = text!(
            "Requests: {requests}. Runs with a fault: {runs} (the limit is {limit}). Timeout of each: {timeout}.",
            "请求数：{requests}。注入故障的运行：{runs} 次（上限 {limit} 次）。每次的超时时间：{timeout}。";
            requests = first.requests.len(), runs = places.len(),
            limit = options.budget.unwrap_or(RUNS_MAX), timeout = written(timeout)
        );
        tell(&plan, options.lang);
        let bar = progress_bar("runs", places.len());
        bar.tick();
        let play = |place: &Place| {
            let fault = (place.row.fault(options.repair_time()), place.index);
            Run::of(&options.program, self.set_up.start()?, Some(fault), timeout)
        };
        let judge = |place: &Place, run: Run| -> Result<Cell, CliError> {
            let mut cell = Cell::of(*place, &run, &first.requests);
            if cell.verdict != Verdict::Holds || options.cell.is_some() {
                cell.kept = Some(self.keeper.keep(&place.key().replace(':', "-"), &run)?);
            }
            bar.inc(1);
            if bar.is_hidden() {
                let line = text!(
                    "[{done}/{all}] {key} {verdict}", "[{done}/{all}] {key} {verdict}";
                    done = bar.position(), all = places.len(), key = place.key(),
                    verdict = cell.verdict.name().map(str::to_lowercase)
                );
                tell(&line, options.lang);
            }
            Ok(cell)
        };
        let mut done: Vec<Option<Cell>> = places.iter().map(|_| None).collect();
        let jobs = options.jobs.unwrap_or(1).min(places.len());
        if jobs > 1 {
            let pool = rayon::ThreadPoolBuilder::new().num_threads(jobs).build();
            let pool = pool.map_err(|error| refusal(&format!("--jobs: {error}")))?;
            let beside_others = |place| {
                let run = play(place)?;
                match run.ended.exit {
                    // The other runs may have slowed it down, so it is repeated alone.
                    Exit::TimedOut(_) => Ok(None),
                    Exit::Status(_) => judge(place, run).map(Some),
                }
            };
            let all = places.par_iter().with_max_len(1).map(beside_others);
            done = pool.install(|| all.collect::<Result<_, CliError>>())?;
        }
        let all = places.iter().zip(done);
        all.map(|(place, cell)| cell.map_or_else(|| judge(place, play(place)?), Ok))
            .collect()
    }
}

fn rows(options: &ExploreOptions) -> Result<Vec<Row>, CliError> {
    let mut rows = Row::ALL.to_vec();
    let Some((chosen, _)) = &options.cell else {
        rows.retain(|row| *row != Row::Expired || options.expires());
        return Ok(rows);
    };
    rows.retain(|row| row.key().eq_ignore_ascii_case(chosen));
    if rows.is_empty() {
        let all = Text::list(Row::ALL.map(Row::key)).en;
        return Err(refusal(&format!(
            "--cell: there is no fault {chosen:?}; choose one of {all}"
        )));
    }
    Ok(rows)
}

/// The runs to make, row by row.
fn places(rows: &[Row], first: &Run, options: &ExploreOptions) -> Result<Vec<Place>, CliError> {
    let mut places = Vec::new();
    for &row in rows {
        let numbers = first.requests.iter().map(|request| request.nth);
        places.extend(
            numbers
                .enumerate()
                .map(|(index, nth)| Place { row, index, nth }),
        );
    }
    if let Some((_, chosen)) = &options.cell {
        places.retain(|place| chosen.parse() == Ok(place.nth));
        if places.is_empty() {
            return Err(refusal(&format!(
                "--cell: there is no request {chosen:?}; without --cell, each line of the map ends with the number of one"
            )));
        }
    }
    let limit = options.budget.unwrap_or(RUNS_MAX);
    if places.len() > limit {
        let why = text!(
            "this map needs {runs} runs, {rows} for each request, and the limit is {limit}; let the program send fewer requests, or add --budget {runs} before --program",
            "这张故障图需要运行 {runs} 次（每个请求 {rows} 次），而上限是 {limit} 次；请减少程序的请求，或在 --program 之前加上 --budget {runs}";
            runs = places.len(), rows = rows.len(), limit
        );
        return Err(refusal(why.get(options.lang)));
    }
    Ok(places)
}

fn refusal(why: &str) -> CliError {
    CliError::Input(format!("zablab explore: {why}"))
}

/// The runs go on if nobody reads standard error.
fn tell(news: &Text, lang: Lang) {
    let _ = writeln!(io::stderr(), "{}", news.get(lang));
}

/// A time as an option takes it.
fn written(time: Duration) -> String {
    base::Duration::from_us(time.as_micros() as u64).to_string()
}

/// Replaces the characters with which a path or an output could control the terminal.
fn printable(line: &str) -> String {
    line.replace(['\t', '\n'], " ")
        .replace(char::is_control, "\u{fffd}")
}

/// Leaves out the middle, because both ends of a path or a command say more.
fn shortened(line: &str, length_max: usize) -> String {
    let mut signs: Vec<char> = printable(line).chars().collect();
    if signs.len() > length_max {
        signs.splice(length_max / 2 - 1..signs.len() - length_max / 2, ['…']);
    }
    signs.into_iter().collect()
}
