//! `zablab explore --program`: runs a real program once for each of its requests and each fault.

mod cell;
mod child;
mod descendants;
mod kept;
mod lookup;
mod plan;
mod printed;
mod report;
mod run;

use std::sync::Arc;
use std::time::Duration;

use rayon::prelude::*;
use zablab_core::base::{self, Lang, Text};
use zablab_core::live::{Baseline, Live, Miss, add_verdict};
use zablab_core::text;

use self::cell::{Blank, Cell, Verdict};
use self::child::Exit;
use self::kept::Keeper;
use self::plan::{COMMIT_DELAY_MIN, PlannedFault, RUNS_MAX, Row};
use self::printed::Printed;
use self::report::Report;
use self::run::Run;
use super::progress_bar;
use crate::args::ExploreOptions;
use crate::live::SetUp;
use crate::output::CliError;
use crate::output::file::Target;

/// Threads may race differently next time, so a run whose fault has missed is repeated.
const ATTEMPTS_MAX: u32 = 4;
/// Java's client waits up to a second before each server that it tries.
const COMMIT_DELAY: base::Duration = base::Duration::from_ms(2500);
const FIRST_TIMEOUT: Duration = Duration::from_secs(60);
/// The part of the default timeout that is for an election and for the pauses between reconnects.
const RECOVERY: Duration = Duration::from_secs(10);

/// What all runs of a map share.
struct Mapper<'a> {
    options: &'a ExploreOptions,
    set_up: SetUp,
    keeper: Keeper,
}

/// Returns true if every cell holds, and both runs without a fault succeed.
pub fn run(options: &ExploreOptions, out: Option<&Target>) -> Result<bool, CliError> {
    let chosen = match &options.cell {
        Some((row, nth)) => Some((Row::parse(row)?, nth)),
        None => None,
    };
    let mapper = Mapper {
        options,
        set_up: SetUp::read(options.path.as_deref())?.under(options.profile),
        keeper: Keeper::new(options.keep.as_deref())?,
    };
    descendants::end_them_on_signals()?;
    let live = mapper.set_up.start()?;
    let can_delay_commits = live.commit_delay_max() >= COMMIT_DELAY_MIN;
    if matches!(chosen, Some((Row::CommitLate, _))) && !can_delay_commits {
        return Err(refusal(
            "--cell: this set-up cannot delay a commit; it needs force-sync=yes, and 2s for tick times sync-limit",
        ));
    }
    let first = mapper.first_run(live)?;
    let places = match chosen {
        Some((row, nth)) => vec![plan::one_cell(&row, nth, &first.requests)?],
        None => plan::whole_map(&first.requests, can_delay_commits, options)?,
    };
    let timeout = options.timeout.unwrap_or_else(|| {
        // A right program may start over, and wait until its old session has expired.
        let waits = whole_seconds(options.repair_time()) + first.expiry + RECOVERY;
        Duration::from_secs((3 * first.ended.took + waits).as_secs() + 1)
    });
    let second = Run::of(options, mapper.set_up.start()?, None, timeout)?;
    let failure_without_fault = mapper.failure_of_second_run(&second)?;
    let baseline = Baseline::new(first.requests, second.requests);
    let (mut cells, mut blanks) = (Vec::new(), Vec::new());
    for cell in mapper.cells(&places, &baseline, &first.ended.output, timeout)? {
        match cell {
            Ok(cell) => cells.push(cell),
            Err(blank) => blanks.push(blank),
        }
    }
    let report = Report {
        options,
        baseline: &baseline,
        cells: &cells,
        blanks: &blanks,
        failure_without_fault: failure_without_fault.as_ref(),
        can_delay_commits,
        timeout,
    };
    report.print(out)?;
    let all_hold = cells.iter().all(|cell| cell.verdict == Verdict::Holds);
    Ok(all_hold && failure_without_fault.is_none())
}

impl Mapper<'_> {
    fn first_run(&self, live: Live) -> Result<Run, CliError> {
        let Self { options, .. } = self;
        let timeout = options.timeout.unwrap_or(FIRST_TIMEOUT);
        tell(
            &text!(
                "Running the program without a fault.",
                "先在无故障的情况下运行程序。"
            ),
            options.lang,
        );
        let run = Run::of(options, live, None, timeout)?;
        let advice = match run.ended.exit {
            _ if !run.has_connected => text!(
                "It never connected. Let it read the connect string from ZABLAB_CONNECT, or write \"{mark}\" in its arguments. If its address is fixed, add --port with that port.",
                "它从未连接集群。请让它从 ZABLAB_CONNECT 读取连接串，或在它的参数中写上 \"{mark}\"。如果它的地址是固定的，请用 --port 指定该端口。"; mark = child::CONNECT_MARK
            ),
            Exit::TimedOut(_) => text!(
                "It must end by itself. If it needs more time, raise --timeout.",
                "程序必须自行结束。如果它需要更多时间，请调大 --timeout。"
            ),
            Exit::Status(status) if !status.success() => text!(
                "It must exit with 0 on a fresh ensemble. A set-up script can create the znodes that it needs.",
                "程序在全新的集群上必须以 0 退出。它需要的 znode 可以用初始化脚本创建。"
            ),
            Exit::Status(_) if !run.ended.is_success() => text!(
                "Check the texts of --must-print and --must-not-print, in which capitals count.",
                "请检查 --must-print 和 --must-not-print 的文本，它们区分大小写。"
            ),
            Exit::Status(_) if run.requests.is_empty() => text!(
                "It sent no request that a fault could strike. Let it read or write a znode.",
                "它没有发送可供注入故障的请求。请让它读写某个 znode。"
            ),
            Exit::Status(_) => return Ok(run),
        };
        let mut lines = vec![
            text!("there is no map. Without a fault, {exit}.", "无法生成故障图。没有故障时，{exit}。"; exit = run.ended.text()),
            advice,
        ];
        lines.extend(printed::quoted(&run.ended.output.last_lines()));
        if run.has_connected {
            lines.push(self.keeper.keep("no-fault", &run)?.text());
        }
        Err(refusal(Text::joined(lines, "\n", "\n").get(options.lang)))
    }

    fn failure_of_second_run(&self, run: &Run) -> Result<Option<Text>, CliError> {
        if run.ended.is_success() {
            return Ok(None);
        }
        let kept = self.keeper.keep("no-fault", run)?;
        Ok(Some(text!(
            "warning: in a second run without a fault, {exit}, so the map does not pass. See {output}, and look for threads or files that outlive a run.",
            "警告：在第二次无故障运行中，{exit}，因此故障图不算通过。请查看 {output}，并检查多线程以及上次运行留下的文件。";
            exit = run.ended.text(), output = kept.output
        )))
    }

    fn run_with_fault(
        &self,
        place: &PlannedFault,
        baseline: &Arc<Baseline>,
        timeout: Duration,
    ) -> Result<Run, CliError> {
        let (mut attempts, mut delay) = (0, COMMIT_DELAY);
        loop {
            let live = self.set_up.start()?;
            delay = delay.min(live.commit_delay_max());
            let fault = place.row.fault(self.options.repair_time(), delay);
            let mut finder = baseline.finder(place.index);
            finder.allows_new_sender = attempts > 0;
            // The program is not to blame for the time that our disks take.
            let limit = match place.row {
                Row::CommitLate => timeout.saturating_add(whole_seconds(delay)),
                _ => timeout,
            };
            let run = Run::of(self.options, live, Some((fault, finder)), limit)?;
            attempts += 1;
            // A failure is worth showing, even if the fault has missed.
            if run.struck.is_ok() || !run.ended.is_success() || attempts == ATTEMPTS_MAX {
                return Ok(run);
            }
            if run.struck == Err(Miss::ReconnectedTooLate) {
                // A client that waits any longer for a reply gives up its connection.
                let patience = base::Duration::from_ms(run.shortest_session_ms * 2 / 3);
                delay = patience.clamp(delay, delay.times(3));
            }
        }
    }

    fn cells(
        &self,
        places: &[PlannedFault],
        baseline: &Arc<Baseline>,
        usual: &Printed,
        timeout: Duration,
    ) -> Result<Vec<Result<Cell, Blank>>, CliError> {
        let Self { options, .. } = self;
        let plan = text!(
            "Requests: {requests}. Runs with a fault: {runs} (the limit is {limit}). Timeout of each: {timeout}.",
            "请求数：{requests}。注入故障的运行：{runs} 次（上限 {limit} 次）。每次的超时时间：{timeout}。";
            requests = baseline.first.len(), runs = places.len(),
            limit = options.budget.unwrap_or(RUNS_MAX), timeout = written(timeout)
        );
        tell(&plan, options.lang);
        let bar = progress_bar("runs", places.len());
        bar.tick();
        let play = |place: &PlannedFault| self.run_with_fault(place, baseline, timeout);
        let judge = |place: &PlannedFault, mut run: Run| -> Result<Result<Cell, Blank>, CliError> {
            bar.inc(1);
            if options.cell.is_none()
                && let Some(blank) = Blank::of(place, &run, baseline)
            {
                return Ok(Err(blank));
            }
            let mut cell = Cell::of(place, &run, baseline, usual);
            if bar.is_hidden() {
                let count = format!("[{}/{}]", bar.position(), places.len());
                tell(
                    &cell.heading().map(|line| format!("{count} {line}")),
                    options.lang,
                );
            }
            if cell.verdict != Verdict::Holds || options.cell.is_some() {
                let sentence = Text::joined([cell.heading(), cell.sentence.clone()], ". ", "。");
                add_verdict(&mut run.run_file, &sentence, cell.verdict == Verdict::Holds);
                cell.kept = Some(self.keeper.keep(&place.key().replace(':', "-"), &run)?);
            }
            Ok(Ok(cell))
        };
        let mut done: Vec<_> = places.iter().map(|_| None).collect();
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

fn refusal(why: &str) -> CliError {
    CliError::Input(format!("zablab explore: {why}"))
}

fn tell(news: &Text, lang: Lang) {
    eprintln!("{}", news.get(lang));
}

fn whole_seconds(time: base::Duration) -> Duration {
    Duration::from_secs(time.as_ms().div_ceil(1000))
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
