//! Tests of the messages view. They read the drawn SVG, and compare it with the steps of the run.

use std::collections::BTreeMap;
use std::sync::Arc;

use zablab_core::base::Lang;
use zablab_core::history::Timeline;
use zablab_core::scenario::generate::{self, Class};
use zablab_core::scenario::parse;
use zablab_core::view::stage::{
    Animation, Overlay, Presentation, Shot, Stage, StageLayout, Story, SvgGroup,
};
use zablab_core::view::writes::Notes;
use zablab_core::world::{Cause, End, Message, Outcome, RequestOutcome};
use zablab_tests::{Extent, scripts, sweep};

use super::stage::{BOXES, can_be_read, seeds};
use super::stage_wires;

/// A row of this width holds any run, so that all places in it can be compared.
const ENDLESS: u32 = 2_000_000;

fn shots(timeline: &Timeline, overlay: &Overlay) -> Vec<Shot> {
    shots_from(0, timeline, overlay)
}

fn shots_from(start: u64, timeline: &Timeline, overlay: &Overlay) -> Vec<Shot> {
    let mut story = Story {
        unplanned_from: Some(0),
        ..Story::default()
    };
    story.layouts.rest = StageLayout::Messages;
    let (notes, span) = (Notes::of(timeline), start..timeline.len());
    let stage = Stage::of(timeline, &notes, span, &[], story);
    let presentation = Presentation {
        layout: StageLayout::Messages,
        ..Presentation::default()
    };
    let shot = |moves| {
        stage
            .shot(moves, overlay.clone())
            .presented(presentation.clone())
    };
    (0..=stage.moves().len()).map(shot).collect()
}

fn played(commands: &str) -> Timeline {
    let program = parse(&format!("zablab 1\n{commands}")).expect("it is valid");
    scripts::run(program, |_, _| {}).timeline().clone()
}

fn attribute<'a>(group: &'a SvgGroup, name: &str) -> &'a str {
    stage_wires::attribute(group, name).unwrap_or_default()
}

/// The numbers in the attribute `name` of each element of a group that has one.
fn numbers(group: &SvgGroup, name: &str) -> Vec<Vec<f32>> {
    let start = format!(" {name}=\"");
    let values = group.content.split(&start).skip(1);
    let values = values.filter_map(|it| it.split('"').next());
    let parts = |value: &str| {
        let parts = value.split(|c: char| !c.is_ascii_digit() && !".-".contains(c));
        parts.filter_map(|it| it.parse().ok()).collect()
    };
    values.map(parts).collect()
}

/// The final picture of a chart.
struct Drawn(Vec<SvgGroup>);

impl Drawn {
    fn of(animation: &Animation) -> Self {
        Self(animation.at(u32::MAX).groups)
    }

    fn whole(timeline: &Timeline) -> Self {
        let last = shots(timeline, &Overlay::default())
            .pop()
            .expect("there is one");
        let rows = last.chart_rows(usize::MAX, ENDLESS, Lang::En);
        assert_eq!(rows.len(), 1);
        Self::of(&rows[0])
    }

    fn all(&self, kind: &str) -> impl Iterator<Item = &SvgGroup> {
        self.0
            .iter()
            .filter(move |it| attribute(it, "data-kind") == kind)
    }

    fn states(&self, kind: &str) -> Vec<&str> {
        self.all(kind)
            .map(|it| attribute(it, "data-state"))
            .collect()
    }

    /// The name that stands nearest to a height.
    fn lane_at(&self, y: f32) -> &str {
        let names = self.all("server").chain(self.all("client"));
        let distance = |it: &&SvgGroup| {
            let text = numbers(it, "y").last().expect("it has a text")[0];
            ((text - 5.0 - y).abs() * 10.0) as u32
        };
        attribute(
            names.min_by_key(distance).expect("there are lanes"),
            "data-id",
        )
    }

    fn texts(&self, key: &str) -> Vec<&str> {
        let groups = self.0.iter().filter(|it| it.key.starts_with(key));
        let elements = groups.flat_map(|it| it.content.split("</text>"));
        let texts = elements.filter_map(|it| it.rsplit('>').next());
        texts.filter(|it| !it.is_empty()).collect()
    }
}

/// What the engine did with a message.
#[derive(Default)]
struct Truth {
    message: Option<Arc<Message>>,
    arrives: bool,
    is_lost: bool,
}

/// The calls and ends of requests, by the id of their bars and in the order of the run.
type Exchanges = Vec<(String, bool)>;

fn truth(timeline: &Timeline) -> (BTreeMap<u64, Truth>, Exchanges) {
    let (mut messages, mut exchanges) = (BTreeMap::<u64, Truth>::new(), Exchanges::new());
    let (mut walk, mut calls) = (timeline.walk(0), BTreeMap::new());
    while let Some(step) = walk.next(timeline) {
        let mut note = |message: &Arc<Message>, arrives: bool, is_lost: bool| {
            let known = messages.entry(message.id).or_default();
            known.message = Some(Arc::clone(message));
            (known.arrives, known.is_lost) = (known.arrives || arrives, known.is_lost || is_lost);
        };
        match &step.cause {
            Cause::Delivered(it) => note(it, true, false),
            Cause::Dropped(it) => note(it, false, true),
            _ => {}
        }
        let clients = walk.world().clients();
        for outcome in &step.outcomes {
            let (client, entries) = match outcome {
                Outcome::Sent(it) | Outcome::Lost(it) => {
                    note(it, false, matches!(outcome, Outcome::Lost(_)));
                    continue;
                }
                Outcome::Told { client, entry, .. } => (client, vec![*entry]),
                Outcome::Unknown { client, entries } | Outcome::Expired { client, entries } => {
                    (client, entries.clone())
                }
                _ => continue,
            };
            let name = &clients[usize::from(client.0)].name;
            exchanges.extend(entries.iter().map(|it| (format!("{name}-{it}"), true)));
        }
        for client in clients {
            let known = calls.insert(client.id, client.history.len()).unwrap_or(0);
            let new = known..client.history.len();
            for id in new.map(|it| format!("{}-{it}", client.name)) {
                // A call in an expired session fails at once, which is still after the call.
                let ended = exchanges.iter().rposition(|it| it.0 == id);
                exchanges.insert(ended.unwrap_or(exchanges.len()), (id, false));
            }
        }
    }
    (messages, exchanges)
}

/// Returns the number of arrows that it has checked.
fn check_arrows(
    drawn: &Drawn,
    timeline: &Timeline,
    all: &BTreeMap<u64, Truth>,
) -> Result<usize, String> {
    let name = |end: End| match end {
        End::Server(id) => id.to_string(),
        End::Client(id) => timeline.world().clients()[usize::from(id.0)].name.clone(),
    };
    let world = timeline.world();
    let is_on_its_way = |message: &Message| {
        let is_frozen = match message.to {
            End::Server(id) => world.host(id).paused,
            End::Client(id) => world.clients()[usize::from(id.0)].paused,
        };
        is_frozen || world.in_flight().any(|it| it.id == message.id)
    };
    for arrow in drawn.all("message") {
        let id: u64 = attribute(arrow, "data-id").parse().expect("it is a number");
        let truth = all.get(&id).ok_or(format!("there is no message {id}"))?;
        let message = truth.message.as_ref().expect("it was noted");
        let lines = numbers(arrow, "d");
        let lines = &lines[..arrow.content.matches("chart-arrow").count()];
        let (start, end) = (&lines[0][..2], &lines[lines.len() - 1][2..]);
        let is_true = match attribute(arrow, "data-state") {
            "arrived" => truth.arrives && drawn.lane_at(end[1]) == name(message.to),
            // The engine reports no loss of what a frozen server had not read when it stopped.
            "lost" => truth.is_lost || !truth.arrives && !is_on_its_way(message),
            _ => !truth.arrives && !truth.is_lost && is_on_its_way(message),
        };
        if !is_true
            || drawn.lane_at(start[1]) != name(message.from)
            || attribute(arrow, "data-name") != message.payload.word()
            || lines.iter().any(|it| it[2] < it[0])
        {
            return Err(format!("{arrow:?} is not {message:?}"));
        }
    }
    Ok(drawn.all("message").count())
}

/// A bar that several requests share has the id of the first, so only its left end is compared.
fn check_order(drawn: &Drawn, exchanges: &Exchanges) -> Result<usize, String> {
    let bars: BTreeMap<&str, &SvgGroup> = drawn
        .all("request")
        .map(|it| (attribute(it, "data-id"), it))
        .collect();
    let is_shared = |id: &str| {
        let (client, entry) = id.rsplit_once('-').expect("it has an entry");
        let next = format!(
            "{client}-{}",
            entry.parse::<u32>().expect("it is a number") + 1
        );
        let when = |id: &str, is_end| exchanges.iter().position(|it| it.0 == id && it.1 == is_end);
        when(&next, false).is_some_and(|call| when(id, true).is_none_or(|end| call < end))
    };
    let (mut last, mut count) = (("", false, 0.0), 0);
    for (id, is_end) in exchanges {
        let Some(bar) = bars.get(&**id).filter(|_| !(*is_end && is_shared(id))) else {
            continue;
        };
        let width = if *is_end {
            numbers(bar, "width")[0][0]
        } else {
            0.0
        };
        let x = numbers(bar, "x")[0][0] + width;
        // Coordinates are rounded to tenths.
        if x < last.2 - 0.35 {
            return Err(format!("{id} ({is_end}) at {x} is before {last:?}"));
        }
        (last, count) = ((id.as_str(), *is_end, x), count + 1);
    }
    Ok(count)
}

/// A read that is drawn as stale must contradict the clients' histories alone: a write with a zxid
/// that the answer does not reflect had been confirmed when the read was called.
fn check_stale_reads(drawn: &Drawn, timeline: &Timeline) -> Result<(), String> {
    let clients = timeline.world().clients();
    for bar in drawn
        .all("request")
        .filter(|it| attribute(it, "data-state") == "stale")
    {
        let (name, entry) = attribute(bar, "data-id")
            .rsplit_once('-')
            .expect("it has an entry");
        let reader = timeline.world().client_named(name).expect("it exists");
        let mut reads = reader
            .history
            .iter()
            .skip(entry.parse().expect("it is a number"));
        let agrees = reads.any(|read| {
            let RequestOutcome::Told { reply, .. } = &read.outcome else {
                return false;
            };
            clients.iter().flat_map(|it| &it.history).any(|write| {
                matches!(write.outcome, RequestOutcome::Told { txn: Some(zxid), at, .. }
                    if zxid > reply.zxid && at <= read.invoked)
            })
        });
        if !agrees {
            return Err(format!("{bar:?} is not stale"));
        }
    }
    Ok(())
}

sweep!(a_chart_has_the_true_messages_and_the_real_order_of_calls_and_replies);
fn a_chart_has_the_true_messages_and_the_real_order_of_calls_and_replies(extent: Extent) {
    let (mut arrows, mut exchanges, mut wrong) = (0, 0, Vec::new());
    for seed in seeds(extent) {
        let class = if seed % 4 == 0 { Class::B } else { Class::A };
        let (runner, _) = generate::play(seed, class);
        let timeline = runner.timeline();
        let (drawn, (messages, order)) = (Drawn::whole(timeline), truth(timeline));
        let checked = check_arrows(&drawn, timeline, &messages).and_then(|arrows| {
            check_stale_reads(&drawn, timeline)?;
            Ok((arrows, check_order(&drawn, &order)?))
        });
        match checked {
            Ok(counts) => (arrows, exchanges) = (arrows + counts.0, exchanges + counts.1),
            Err(why) => wrong.push(format!("seed {seed}: {why}")),
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
    assert!(arrows > 200 && exchanges > 20, "{arrows}, {exchanges}");
}

sweep!(
    #[ignore = "slow"]
    the_chart_of_random_runs_can_be_read
);
fn the_chart_of_random_runs_can_be_read(extent: Extent) {
    for seed in seeds(extent) {
        let (runner, _) = generate::play(seed, Class::A);
        for (nth, shot) in shots(runner.timeline(), &Overlay::default())
            .iter()
            .enumerate()
        {
            let (size, lang) = (BOXES[nth % BOXES.len()], [Lang::En, Lang::Zh][nth % 2]);
            can_be_read(shot, size, lang).unwrap_or_else(|why| panic!("seed {seed}: {why}"));
        }
    }
}

#[test]
fn writes_and_a_failover_can_be_read_with_three_five_and_seven_servers() {
    for servers in [3, 5, 7] {
        let timeline = played(&format!(
            "ensemble servers={servers}\nuntil quiet\nclient a server=1\nuntil quiet\na create /a \"1\"\n\
             until quiet\na create /b \"2\"\na create /c \"3\"\na create /d \"4\"\nuntil quiet\n\
             crash {servers} power\nrun 6s\n"
        ));
        for shot in shots(&timeline, &Overlay::default()) {
            for (size, lang) in BOXES
                .into_iter()
                .flat_map(|it| [(it, Lang::En), (it, Lang::Zh)])
            {
                can_be_read(&shot, size, lang).unwrap_or_else(|why| panic!("{servers}: {why}"));
            }
        }
    }
}

const READY: &str = "ensemble servers=3\nuntil quiet\nclient a server=3\nclient b server=1\nuntil quiet\n\
                     a create /x \"1\"\nuntil quiet\n";

#[test]
fn a_write_has_one_column_for_each_kind_of_message() {
    let timeline = played(&format!("{READY}b set /x \"2\"\nuntil quiet\n"));
    let drawn = Drawn::whole(&timeline);
    let headings = drawn.texts("chart/heading").join(" ");
    let write = "setData /x REQUEST PROPOSAL e1·4 fsync e1·4 ACK e1·4 COMMIT e1·4 OK e1·4";
    assert!(headings.ends_with(write), "{headings}");
}

#[test]
fn a_read_is_stale_only_if_the_write_had_returned_before_it_began() {
    let late_commit =
        format!("{READY}late 3 1 commit 1s\na set /x \"2\"\nrun 100ms\nb get /x\nrun 2s\n");
    let timeline = played(&late_commit);
    let drawn = Drawn::whole(&timeline);
    assert_eq!(drawn.states("request"), ["confirmed", "confirmed", "stale"]);
    assert_eq!(drawn.texts("chart/tie").len(), 1);
    assert_eq!(drawn.texts("chart/held"), ["COMMIT e1·4, 1 s late"]);

    // The write is committed, but its reply is still on the way, so the read may come first.
    let overlap = late_commit.replace("a set", "late 3 a reply 1s\na set");
    let drawn = Drawn::whole(&played(&overlap));
    assert_eq!(
        drawn.states("request"),
        ["confirmed", "confirmed", "outdated"]
    );
    assert_eq!(
        drawn.texts("chart/tie"),
        ["old value, but the write had not ended yet"]
    );

    let asks = Overlay {
        asks: true,
        ..Overlay::default()
    };
    let last = shots(&timeline, &asks).pop().expect("there is one");
    let drawn = Drawn::of(&last.chart_rows(usize::MAX, ENDLESS, Lang::En)[0]);
    assert_eq!(
        drawn.states("request"),
        ["confirmed", "confirmed", "answered"]
    );
    assert!(drawn.texts("chart/tie").is_empty());
}

#[test]
fn a_read_is_stale_also_if_the_missed_write_returned_before_the_first_move() {
    let write = format!("{READY}late 3 1 commit 1s\na set /x \"2\"\nrun 100ms\n");
    let (start, timeline) = (
        played(&write).len(),
        played(&format!("{write}b get /x\nrun 50ms\n")),
    );
    let last = shots_from(start, &timeline, &Overlay::default())
        .pop()
        .expect("there is one");
    let drawn = Drawn::of(&last.animation(1_220, 500, Lang::En));
    assert_eq!(drawn.states("request"), ["stale"]);
}

#[test]
fn scrolling_reaches_every_column_and_leads_back() {
    let timeline = played(&format!(
        "{READY}b set /x \"2\"\nuntil quiet\ncrash 3 power\nrun 6s\n"
    ));
    let last = shots(&timeline, &Overlay::default())
        .pop()
        .expect("there is one");
    let controls = |first| {
        let animation = last.scrolled(BOXES[1], Lang::En, first);
        animation.chart_controls().expect("it is a chart").clone()
    };
    let (newest, mut seen) = (controls(None), Vec::new());
    let mut here = newest.clone();
    assert!(newest.later.is_none());
    while let Some((_, first)) = here.earlier {
        here = controls(Some(first));
    }
    loop {
        seen.extend(
            here.columns
                .iter()
                .map(|it| (it.last_step, it.name.clone())),
        );
        let Some((_, first)) = here.later else { break };
        here = controls(Some(first));
    }
    assert_eq!(here, newest);
    let whole = last.chart_rows(usize::MAX, ENDLESS, Lang::En);
    for it in &whole[0].chart_controls().expect("it is a chart").columns {
        assert!(seen.contains(&(it.last_step, it.name.clone())), "{it:?}");
    }
}
