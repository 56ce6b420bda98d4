//! A chart in words, for a screen reader: its newest messages and requests.

use zablab_store::base::Order;

use super::model::{Arrow, Fate, Horizon, Lane, Spot};
use super::subjects::ChartWords;
use crate::stage::story::Overlay;
use crate::stage::table::Table;

/// How many of the newest messages and requests are listed.
const MESSAGES: usize = 30;
const REQUESTS: usize = 12;

impl ChartWords<'_> {
    fn head<const N: usize>(&self, names: [(&'static str, &'static str); N]) -> Vec<String> {
        names
            .map(|(en, zh)| self.lang.pick(en, zh).to_owned())
            .into()
    }

    /// The messages after so many moves, in the order in which the chart shows them.
    pub(super) fn messages(&self, moves: usize) -> Table {
        let (chart, lang, horizon) = (self.chart, self.lang, Horizon::after(moves));
        let arrows = chart.arrows.iter().rev();
        let known = arrows.filter_map(|it| Some((it.known_by(horizon)?, it)));
        let mut newest: Vec<(Spot, &Arrow)> = known.take(MESSAGES).collect();
        newest.reverse();
        newest.order_by_key(|(spot, _)| *spot);
        let row = |(spot, arrow): (Spot, &Arrow)| {
            let own = &chart.columns[spot.column];
            let fate = match arrow.end_by(horizon) {
                Some((_, Fate::Arrives)) => lang.pick("arrived", "已到达"),
                Some((_, Fate::Lost)) => lang.pick("lost", "已丢失"),
                None => lang.pick("on its way", "在途中"),
            };
            let fate = match arrow.held.map(|(_, it)| self.hindrance(it)) {
                Some(why) => say!(lang, "{fate}, {why}", "{fate}，{why}"; fate, why),
                None => fate.to_owned(),
            };
            let what = match &arrow.message {
                Some(message) => self.message(message),
                None => self.heading(own).join(" "),
            };
            vec![
                self.band(own),
                what,
                self.lane(arrow.from),
                self.lane(arrow.to),
                fate,
            ]
        };
        Table {
            head: self.head([
                ("Phase", "阶段"),
                ("Message", "消息"),
                ("Sender", "发送方"),
                ("Receiver", "接收方"),
                ("Fate", "结果"),
            ]),
            rows: newest.into_iter().map(row).collect(),
        }
    }

    /// The requests after so many moves. Calls and replies are numbered in their order, which is
    /// what the bars show. It is `None` if there are none.
    pub(super) fn requests(&self, moves: usize, overlay: &Overlay) -> Option<Table> {
        let (all, horizon) = (&self.chart.requests, Horizon::after(moves));
        let known = &all[..all.partition_point(|it| horizon.has(it.call))];
        let newest = &known[known.len().saturating_sub(REQUESTS)..];
        let ends = newest
            .iter()
            .filter_map(|it| Some(it.end_by(horizon)?.spot));
        let mut spots: Vec<Spot> = newest.iter().map(|it| it.call).chain(ends).collect();
        spots.order();
        spots.dedup();
        let rank = |spot: Spot| (spots.partition_point(|it| *it < spot) + 1).to_string();
        let rows = newest.iter().map(|it| {
            let mut content = self.bar(it, horizon, overlay);
            vec![
                self.lane(Lane::Client(it.client)),
                content.asked.swap_remove(0),
                content.result.swap_remove(0),
                rank(it.call),
                it.end_by(horizon)
                    .map(|it| rank(it.spot))
                    .unwrap_or_default(),
            ]
        });
        let head = self.head([
            ("Client", "客户端"),
            ("Request", "请求"),
            ("Result", "结果"),
            ("Called at", "调用的次序"),
            ("Ended at", "结束的次序"),
        ]);
        let rows: Vec<_> = rows.collect();
        (!rows.is_empty()).then_some(Table { head, rows })
    }
}
