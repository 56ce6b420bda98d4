//! Arranges the results of a map's runs in columns, and says what was tried.

use std::mem::discriminant;

use litemap::LiteMap;
use zablab_script::scenario::print;
use zablab_sim::world::Command;
use zablab_store::base::{Duration, Order, Text};
use zablab_store::phrase::{Phrase, Wording};
use zablab_view::names::{exactly, lasting};

use super::REPEATS;
use super::effect::written_paths;
use super::event::{Event, EventSite};
use super::explain::{is_reader, writer};
use super::fact_words::{OutcomeNames, statements};
use super::grid::Grid;
use super::plan::{Plan, needs_settling};
use super::request::FaultKind;
use super::rows::{Row, id_list};
use super::stretch::Judged;
use super::trial::{STAGGER, settling_time};
use super::view::{MapCell, MapColumn, MapEvent, MapRow, MapView, Outcome, RowServer};

pub(super) struct Table<'a> {
    pub(super) grid: &'a Grid,
    /// During a comparison, the map under the script's own settings.
    pub(super) original: Option<&'a Grid>,
    /// How many runs of each cell count.
    pub(super) rounds: usize,
    pub(super) wording: &'a Wording<'a>,
}

/// The results of all rows after one event.
struct Slot<'a> {
    event: &'a Event,
    is_absent: bool,
    cells: Vec<Option<MapCell>>,
}

impl Slot<'_> {
    /// Whether the two fit in one column, as far as their results are known.
    fn is_like(&self, other: &Self) -> bool {
        let kind = |it: &Self| (it.is_absent, discriminant(&it.event.place));
        let is_of_servers = matches!(self.event.place, EventSite::At(_) | EventSite::On(_));
        let mut cells = self.cells.iter().zip(&other.cells);
        self.event.name == other.event.name
            && kind(self) == kind(other)
            && (is_of_servers || self.event.place == other.event.place)
            && cells.all(|(a, b)| a.is_none() || b.is_none() || a == b)
    }
}

impl<'a> Table<'a> {
    pub(super) fn view(&self) -> MapView {
        let (plan, slots) = (&*self.grid.plan, self.slots());
        let columns: Vec<&[Slot<'_>]> = slots.chunk_by(Slot::is_like).collect();
        let rows = self.grid.rows.iter().enumerate();
        MapView {
            subject: subject(plan, self.wording),
            title: text!("{fault} at every moment", "在每个时刻{fault}"; fault = self.grid.fault.name()),
            rows_heading: match self.grid.fault {
                FaultKind::Power => text!("Who loses power", "谁断电"),
                FaultKind::Kill => text!("Who is killed", "谁被杀掉"),
                FaultKind::Isolation => text!("Who is cut off", "谁被隔离"),
                FaultKind::Connection => text!("Who is disconnected", "谁断开连接"),
            },
            columns: columns.iter().map(|it| self.column(it)).collect(),
            rows: rows
                .map(|(index, row)| self.row(index, row, &columns))
                .collect(),
            legend: self.legend(),
            scope: self.scope(),
            broken_anyway: plan.broken_anyway.clone(),
        }
    }

    /// The events in their order. One that only the original run has keeps its place behind its predecessor there.
    fn slots(&self) -> Vec<Slot<'a>> {
        let events = &self.grid.plan.events;
        let mut by_key: LiteMap<String, u64> = LiteMap::new();
        for (event, index) in events.iter().zip(0..) {
            by_key.insert(event.key.clone(), index);
        }
        let mut counterparts = vec![None; events.len()];
        let mut absent: Vec<Vec<&Event>> = vec![Vec::new(); events.len()];
        let mut place = 0;
        for (index, event) in self
            .original
            .iter()
            .flat_map(|it| &it.plan.events)
            .enumerate()
        {
            match by_key.get(&event.key) {
                Some(own) => {
                    place = *own as usize;
                    counterparts[place] = Some(index);
                }
                None => absent[place].push(event),
            }
        }
        let same_row = |row| self.original?.rows.iter().position(|it| it == row);
        let rows: Vec<Option<usize>> = self.grid.rows.iter().map(same_row).collect();
        let mut slots = Vec::new();
        for (index, event) in events.iter().enumerate() {
            let cells = (0..rows.len())
                .map(|row| self.cell(row, index, rows[row].zip(counterparts[index])));
            slots.push(Slot {
                event,
                is_absent: false,
                cells: cells.collect(),
            });
            slots.extend(absent[index].iter().map(|event| Slot {
                event,
                is_absent: true,
                cells: vec![None; rows.len()],
            }));
        }
        slots
    }

    fn cell(
        &self,
        row: usize,
        event: usize,
        counterpart: Option<(usize, usize)>,
    ) -> Option<MapCell> {
        let endings = self.grid.endings_of(row, event).take(self.rounds);
        let outcome = endings.clone().next()?.outcome;
        let original =
            counterpart.and_then(|(row, event)| self.original?.endings_of(row, event).next());
        Some(MapCell {
            outcome,
            original: original.map(|it| it.outcome).filter(|it| *it != outcome),
            also: distinct(
                endings
                    .clone()
                    .map(|it| it.outcome)
                    .filter(|it| *it != outcome)
                    .collect(),
            ),
            broken: distinct(endings.flat_map(|it| it.broken.clone()).collect()),
            border: None,
        })
    }

    fn column(&self, slots: &[Slot<'_>]) -> MapColumn {
        let (plan, last) = (&self.grid.plan, &slots[slots.len() - 1]);
        let servers = slots.iter().filter_map(|it| match it.event.place {
            EventSite::At(id) | EventSite::On(id) => Some(id),
            _ => None,
        });
        let ids = id_list(&distinct(servers.collect()));
        let place = match &last.event.place {
            EventSite::At(_) => text!("at {ids}", "到达 {ids}"; ids),
            EventSite::On(_) => text!("on {ids}", "{ids}"; ids),
            EventSite::Sent(_) => text!("is sent", "发出"),
            EventSite::Client(name) if is_reader(name, self.wording) => {
                text!("at you", "你的客户端")
            }
            EventSite::Client(name) => {
                let person = self.wording.people.iter().find(|it| it.0 == *name);
                let who = person.map_or_else(
                    || text!("client {name}", "客户端 {name}"; name),
                    |it| it.1.clone(),
                );
                text!("at {who}", "{who}"; who)
            }
            EventSite::Nowhere => Text::default(),
        };
        let event = |it: &Slot<'_>| MapEvent {
            key: it.event.key.clone(),
            steps: it.event.steps
                - u64::from(plan.settled_at.is_some_and(|at| at < it.event.steps)),
        };
        MapColumn {
            events: slots.iter().map(event).collect(),
            name: last.event.name.clone(),
            place,
            time: match last.is_absent {
                true => Text::default(),
                false => match last.event.at.since(plan.events[0].at) {
                    Duration::ZERO => exactly(Duration::ZERO).text(),
                    time => lasting(time).text(),
                },
            },
            hue: last.event.hue,
            is_absent: last.is_absent,
        }
    }

    fn row(&self, index: usize, row: &Row, columns: &[&[Slot<'_>]]) -> MapRow {
        let (plan, wording) = (&self.grid.plan, self.wording);
        let is_yours = writer(plan).is_some_and(|it| is_reader(it, wording));
        let [name, short_name] = plan.roles.names(row, is_yours).map(|it| it.worded(wording));
        let (mut left, names) = (None, OutcomeNames::new(plan, wording));
        let cell = |slots: &&[Slot<'_>]| {
            let mut cell = slots[slots.len() - 1].cells[index].clone()?;
            let before = left.replace(cell.outcome).filter(|it| *it != cell.outcome);
            cell.border = before.map(|it| border(slots[0].event, &names.of(it)).worded(wording));
            Some(cell)
        };
        let servers = plan
            .roles
            .servers
            .iter()
            .filter(|_| matches!(row, Row::Servers(_)));
        MapRow {
            key: row.key(),
            name,
            short_name,
            servers: servers
                .map(|(id, role)| RowServer {
                    id: *id,
                    fails: row.servers().contains(id),
                    leads: role.leads,
                })
                .collect(),
            cells: columns.iter().map(cell).collect(),
        }
    }

    fn runs(&self) -> usize {
        self.grid.endings.len().min(self.grid.cells() * self.rounds)
    }

    fn legend(&self) -> Vec<(Outcome, usize)> {
        use Outcome::{
            Confirmed, Dropped, Expired, Fails, FailsAnyway, Holds, Kept, Lost, Split, Unavailable,
        };
        let outcomes: &[Outcome] = match self.grid.plan.write() {
            Some(_) => &[Dropped, Kept, Confirmed, Lost, Unavailable, Expired, Split],
            None => &[Holds, Fails, FailsAnyway],
        };
        let endings = &self.grid.endings[..self.runs()];
        let counted = outcomes.iter().map(|outcome| {
            (
                *outcome,
                endings.iter().filter(|it| it.outcome == *outcome).count(),
            )
        });
        counted
            .filter(|entry| !matches!(entry, (Unavailable | Expired | Split | FailsAnyway, 0)))
            .collect()
    }

    fn scope(&self) -> Text {
        let (plan, fault) = (&self.grid.plan, self.grid.fault);
        let (runs, seed, after) = (self.runs(), plan.config().seed, exactly(plan.repair_after));
        let has_servers = fault != FaultKind::Connection;
        let sentences = [
            Some(text!("{runs} runs, seed {seed}.", "共运行 {runs} 次，种子 {seed}。"; runs, seed)),
            Some(match fault {
                FaultKind::Power | FaultKind::Kill => text!("The servers restart together after {after}, lowest id first.", "服务器在 {after}后一起重启，myid 小的在先。"; after),
                FaultKind::Isolation => text!("The links heal together after {after}.", "链路在 {after}后同时恢复。"; after),
                FaultKind::Connection => text!("The client reconnects by itself.", "客户端自行重连。"),
            }),
            self.grid.heals_before_timeout().then(|| text!(
                "That is before the servers’ timeout of {timeout}; a longer “repair-after” lets them notice the cut.",
                "此时还没到服务器的超时时间（{timeout}）；加长 repair-after，它们才会察觉。";
                timeout = exactly(plan.sync_timeout())
            )),
            plan.write().is_none().then(|| text!("The fact is checked {time} after the fault.", "故障发生 {time}后检验条件。"; time = exactly(plan.repair_after + settling_time(plan)))),
            (self.rounds > 1).then(|| match has_servers {
                true => text!("Each cell is repeated with {n} other seeds, and with repairs in other orders, {gap} apart.", "每格另用 {n} 个种子重复，并按不同顺序、每隔 {gap}修复一台。"; n = REPEATS, gap = exactly(STAGGER)),
                false => text!("Each cell is repeated with {n} other seeds.", "每格另用 {n} 个种子重复。"; n = REPEATS),
            }),
            (has_servers && plan.roles.shares_rows()).then(|| text!("Of sets with equal roles, only the one shown is tried.", "角色相同的组合只试了图中的那一组。")),
            self.grid.endings.iter().any(|ending| ending.outcome == Outcome::FailsAnyway).then(|| text!(
                "No run plays the script’s later lines; “from” lets the map begin later.",
                "各次运行都不执行脚本后面的行；可用起点（from）推迟故障图的开始。"
            )),
        ];
        Text::joined(
            sentences.into_iter().chain(departures(plan)).flatten(),
            " ",
            "",
        )
    }
}

/// The sentences about how the runs differ from the script, apart from their added faults.
pub(super) fn departures(plan: &Plan) -> [Option<Text>; 3] {
    let disks = match plan.settled_at {
        _ if !needs_settling(plan.config()) => None,
        _ if plan.write().is_some() => Some(text!(
            "Data older than the write is on disk.",
            "这次写入之前的数据均已落盘。"
        )),
        Some(at) if at < plan.events[0].steps => Some(text!(
            "The servers’ first files are on disk at the start.",
            "开始时，服务器最初的文件均已落盘。"
        )),
        _ => Some(text!(
            "Until a server first serves, the disks are brand new, and their files not yet written back.",
            "在首次提供服务之前，磁盘是全新的，文件尚未回写。"
        )),
    };
    let cancelled = quoted(&plan.stretch.cancelled).map(|lines| {
        text!("Cancelled from the lesson: {lines}.", "已取消课程预设的故障：{lines}。"; lines)
    });
    let later = quoted(&plan.stretch.later_faults).map(|lines| {
        text!("Faults after the write are left out: {lines}.", "写入之后的故障未计入：{lines}。"; lines)
    });
    [disks, cancelled, later]
}

fn quoted(commands: &[Command]) -> Option<Text> {
    first_few(
        commands
            .iter()
            .map(|command| format!("“{}”", print::command(command))),
    )
}

fn first_few(mut names: impl Iterator<Item = String>) -> Option<Text> {
    let mut shown: Vec<String> = names.by_ref().take(4).collect();
    shown.extend(names.next().map(|_| "…".to_owned()));
    (!shown.is_empty()).then(|| Text::list(shown))
}

fn subject(plan: &Plan, wording: &Wording<'_>) -> Text {
    match &plan.stretch.subject {
        Judged::Fact(_) if let Some([holds, _]) = statements(plan) => holds.worded(wording),
        Judged::Fact(claim) => text!("“{fact}”", "“{fact}”"; fact = print::claim(claim)),
        Judged::Write(id) => match plan.start().writes().invocation(*id).and_then(|asked| {
            first_few(written_paths(&asked.request).into_iter().map(str::to_owned))
        }) {
            Some(path) => text!("One write to {path}", "写一次 {path}"; path),
            None => text!("One write", "一次写入"),
        },
    }
}

fn border(event: &Event, before: &Text) -> Phrase {
    phrase!("Until {event}, the outcome is “{before}”.", "在 {event} 之前，结果是“{before}”。"; event = event.clause, before)
}

fn distinct<T: Ord>(mut all: Vec<T>) -> Vec<T> {
    all.order();
    all.dedup();
    all
}
