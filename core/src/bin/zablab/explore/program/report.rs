//! A program's map as text, SVG and JSON. The table and the drawing are those of a script's map.

use std::collections::BTreeSet;
use std::time::Duration;

use serde::Serialize;
use zablab_core::base::Text;
use zablab_core::lab::explore::figure::{self, Labels};
use zablab_core::lab::explore::{MapCell, MapColumn, MapEvent, MapRow, MapView, Outcome};
use zablab_core::live::Baseline;
use zablab_core::text;
use zablab_core::view::figure::Style;

use super::cell::{Blank, Cell, Verdict, surplus};
use super::plan::described;
use super::printed::quoted;
use super::{shortened, tell, written};
use crate::args::ExploreOptions;
use crate::explore::table;
use crate::figure::STYLE;
use crate::output::file::Target;
use crate::output::{self, CliError};

const PATH_LENGTH_MAX: usize = 20;
const COMMAND_LENGTH_MAX: usize = 48;

pub struct Report<'a> {
    pub options: &'a ExploreOptions,
    pub baseline: &'a Baseline,
    /// They come row by row, and there is at least one.
    pub cells: &'a [Cell],
    pub blanks: &'a [Blank],
    pub failure_without_fault: Option<&'a Text>,
    pub can_delay_commits: bool,
    pub timeout: Duration,
}

#[derive(Serialize)]
struct MapJson<'a> {
    subject: String,
    scope: &'a str,
    warning: Option<&'a str>,
    requests: Vec<RequestJson<'a>>,
    cells: Vec<CellJson<'a>>,
}

#[derive(Serialize)]
struct RequestJson<'a> {
    nth: u32,
    client: &'a str,
    op: &'a str,
    path: Option<&'a str>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct CellJson<'a> {
    row: String,
    event: String,
    column: String,
    outcome: &'a str,
    sentence: &'a str,
    exit_code: Option<i32>,
    differs: bool,
    output: Option<&'a str>,
    run_file: Option<&'a str>,
}

impl Report<'_> {
    pub fn print(&self, out: Option<&Target>) -> Result<(), CliError> {
        let (map, lang) = (self.view(), self.options.lang);
        let warning = self.warning();
        let printed = if self.options.json {
            output::print_json(&self.json(&map, warning.as_ref()))
        } else if self.options.cell.is_some() {
            let cell = &self.cells[0];
            let last_lines = quoted(&cell.last_lines).map(|lines| format!("{}\n", lines.get(lang)));
            output::print(&(self.paragraph(cell) + &last_lines.unwrap_or_default()))
        } else {
            output::print(&self.text(&map))
        };
        if let Some(warning) = &warning {
            tell(warning, lang);
        }
        if let Some(out) = out {
            let title = figure::title(&map, None);
            let svg = figure::labelled_svg(&map, title, &labels(&map), lang, Style::of(STYLE));
            out.write(svg.text)?;
        }
        printed
    }

    fn command(&self) -> String {
        let words = self
            .options
            .program
            .iter()
            .map(|word| word.to_string_lossy());
        words.collect::<Vec<_>>().join(" ")
    }

    fn view(&self) -> MapView {
        let rows = self.cells.chunk_by(|a, b| a.place.row == b.place.row);
        let columns: BTreeSet<usize> = self.cells.iter().map(|cell| cell.place.index).collect();
        let counted = |verdict: Verdict| {
            let cells = self.cells.iter().filter(|cell| cell.verdict == verdict);
            (verdict.drawn_as(), cells.count())
        };
        MapView {
            subject: Text::same(shortened(&self.command(), COMMAND_LENGTH_MAX)),
            title: text!("a fault at every request", "在每个请求处注入故障"),
            rows_heading: text!("Fault", "故障"),
            columns: columns.iter().map(|index| self.column(*index)).collect(),
            rows: rows.map(|cells| row(cells, &columns)).collect(),
            legend: Verdict::ALL.map(counted).to_vec(),
            scope: Text::joined([self.method(), self.untried()], " ", ""),
            broken_anyway: Vec::new(),
        }
    }

    fn method(&self) -> Text {
        let output = match self.options.checks_output() {
            true => text!(" and its output passes the test", "且输出符合要求"),
            false => text!(", whatever it prints", "（无论输出什么）"),
        };
        text!(
            "Each run has one fault and a fresh ensemble, and holds if the program exits with 0 within {timeout}{output}. A killed leader restarts after {repair}.",
            "每次运行都使用全新的集群，只注入一个故障；程序在 {timeout} 内以 0 退出{output}即为通过。被杀掉的 Leader 在 {repair} 后重启。";
            timeout = written(self.timeout), output, repair = self.options.repair_time()
        )
    }

    fn untried(&self) -> Text {
        let is_one_cell = self.options.cell.is_some();
        let parts = [
            (is_one_cell, text!("the other cells", "其他格子")),
            (
                !is_one_cell && !self.options.expires(),
                text!("expiry (--fault expire)", "会话过期（--fault expire）"),
            ),
            (
                !self.can_delay_commits,
                text!(
                    "late commits (impossible in this set-up)",
                    "提交延迟（此配置下无法注入）"
                ),
            ),
            (
                self.blanks.contains(&Blank::SlowReconnect),
                text!(
                    "late commits where the client reconnected too slowly",
                    "客户端来不及重连的提交延迟"
                ),
            ),
            (
                self.blanks.contains(&Blank::SparePoll),
                text!(
                    "repeated reads that did not come again",
                    "未再出现的重复读取"
                ),
            ),
            (
                true,
                text!(
                    "a second fault, partitions, stale reads, other thread schedules",
                    "第二个故障、网络分区、读到旧数据、其他线程调度顺序"
                ),
            ),
        ];
        let parts = parts
            .into_iter()
            .filter_map(|(applies, part)| applies.then_some(part));
        text!("Not tried: {list}.", "未尝试：{list}。"; list = Text::joined(parts, ", ", "、"))
    }

    fn column(&self, index: usize) -> MapColumn {
        let request = &self.baseline.first[index];
        let mut number = format!("#{}", request.nth);
        if self
            .baseline
            .first
            .iter()
            .any(|other| other.client != request.client)
        {
            number += &format!(" {}", request.client);
        }
        let path = request.path.as_deref().unwrap_or_default();
        MapColumn {
            events: vec![MapEvent {
                key: request.nth.to_string(),
                steps: 0,
            }],
            name: Text::same(request.operation),
            place: Text::same(shortened(path, PATH_LENGTH_MAX)),
            time: Text::same(number),
            hue: if request.is_write {
                "hue-volatile"
            } else {
                "hue-slate"
            },
            is_absent: false,
        }
    }

    fn text(&self, map: &MapView) -> String {
        let lang = self.options.lang;
        let wrapped = |text: &Text| table::wrapped(text.get(lang), "");
        let mut parts = vec![wrapped(&figure::title(map, None))];
        let labels = labels(map);
        parts.extend(table::tables(map, &labels, lang));
        parts.push(table::legend(map, &labels, lang));
        let mut broken = self
            .cells
            .iter()
            .filter(|cell| cell.verdict != Verdict::Holds);
        parts.extend(broken.clone().map(|cell| self.paragraph(cell)));
        let hint = broken.next().map(|cell| {
            wrapped(&text!(
                "To repeat a run alone, add an option such as --cell {cell} before --program. To watch it, drop its run file onto the page.",
                "要单独重复某次运行，可在 --program 之前加上 --cell {cell} 这样的选项。把运行文件拖到页面上即可观看。"; cell = cell.place.key()
            ))
        });
        parts.push(wrapped(&self.method()) + &wrapped(&self.untried()) + &hint.unwrap_or_default());
        parts.join("\n")
    }

    fn paragraph(&self, cell: &Cell) -> String {
        let lang = self.options.lang;
        let mut text = format!("{}\n", cell.heading().get(lang));
        text += &table::wrapped(cell.sentence.get(lang), "  ");
        if cell.verdict == Verdict::Hangs {
            let advice = text!(
                "If it is only slow, raise --timeout.",
                "如果它只是较慢，请调大 --timeout。"
            );
            text += &table::wrapped(advice.get(lang), "  ");
        }
        if let Some(line) = cell
            .telling_line
            .as_ref()
            .filter(|_| self.options.cell.is_none())
        {
            text += &format!("  | {line}\n");
        }
        if let Some(kept) = &cell.kept {
            text += &format!("{}\n", kept.text().get(lang));
        }
        text
    }

    fn warning(&self) -> Option<Text> {
        let slow = self.blanks.contains(&Blank::SlowReconnect).then(|| {
            text!(
                "warning: some late commits were not tested, because the client reconnected after the commit. Let it reconnect sooner, or raise its session timeout and sync-limit.",
                "警告：客户端在提交之后才重连，因此有些提交延迟没有测到。请让它更早重连，或调大会话超时和 sync-limit。"
            )
        });
        let all = [self.failure_without_fault.cloned(), slow, self.difference()];
        let all: Vec<Text> = all.into_iter().flatten().collect();
        (!all.is_empty()).then(|| Text::joined(all, "\n", "\n"))
    }

    fn difference(&self) -> Option<Text> {
        let mut differing = self.cells.iter().filter(|cell| cell.difference.is_some());
        let Some(example) = differing.next() else {
            return Some(text!(
                "warning: some requests may not have been tested. In a second run without a fault, {difference}.",
                "警告：有些请求可能没有测到。在第二次无故障运行中，{difference}。";
                difference = surplus(&self.baseline.second, self.baseline)?
            ));
        };
        Some(text!(
            "warning: the program's requests differ before the fault in {count} of {all} runs, so some may not have been tested. In {cell}, {difference}. Look for threads, random choices or files that outlive a run.",
            "警告：{all} 次运行中有 {count} 次在故障之前发送的请求就已不同，因此有些请求可能没有测到。例如在 {cell} 中，{difference}。请检查多线程、随机选择，以及上次运行留下的文件。";
            count = differing.count() + 1, all = self.cells.len(), cell = example.place.key(),
            difference = example.difference.clone()?
        ))
    }

    fn json<'a>(&'a self, map: &'a MapView, warning: Option<&'a Text>) -> MapJson<'a> {
        let lang = self.options.lang;
        let requests = self.baseline.first.iter().map(|request| RequestJson {
            nth: request.nth,
            client: &request.client,
            op: request.operation,
            path: request.path.as_deref(),
        });
        let cells = self.cells.iter().map(|cell| CellJson {
            row: cell.place.row.key(),
            event: cell.place.nth.to_string(),
            column: described(&self.baseline.first[cell.place.index]),
            outcome: cell.verdict.word(),
            sentence: cell.sentence.get(lang),
            exit_code: cell.exit.code(),
            differs: cell.difference.is_some(),
            output: cell.kept.as_ref().map(|kept| &*kept.output),
            run_file: cell.kept.as_ref().map(|kept| &*kept.run_file),
        });
        MapJson {
            subject: self.command(),
            scope: map.scope.get(lang),
            warning: warning.map(|warning| warning.get(lang)),
            requests: requests.collect(),
            cells: cells.collect(),
        }
    }
}

/// A row is blank at the requests that its fault cannot strike.
fn row(cells: &[Cell], columns: &BTreeSet<usize>) -> MapRow {
    let row = &cells[0].place.row;
    let mut cells = cells.iter().peekable();
    let cell_at = |index: &usize| cells.next_if(|cell| cell.place.index == *index);
    let drawn = |cell: &Cell| MapCell {
        outcome: cell.verdict.drawn_as(),
        original: None,
        also: Vec::new(),
        broken: Vec::new(),
        border: None,
    };
    MapRow {
        key: row.key(),
        name: row.name(),
        short_name: row.name(),
        servers: Vec::new(),
        cells: columns
            .iter()
            .map(cell_at)
            .map(|cell| cell.map(drawn))
            .collect(),
    }
}

fn labels(map: &MapView) -> Labels {
    let entry = |&(outcome, runs): &(Outcome, usize)| (outcome, legend_entry(outcome, runs));
    Labels {
        columns_heading: text!("Request", "请求"),
        legend: map.legend.iter().map(entry).collect(),
    }
}

fn legend_entry(outcome: Outcome, runs: usize) -> Text {
    let verdict = Verdict::ALL
        .into_iter()
        .find(|verdict| verdict.drawn_as() == outcome);
    let name = verdict.map(Verdict::name).unwrap_or_default();
    text!("{name}: {runs}", "{name}：{runs} 次"; name, runs)
}
