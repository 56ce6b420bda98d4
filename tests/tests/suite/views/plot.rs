//! Checks that the plot of any experiment can be read, and shows its results and nothing else.

use std::sync::LazyLock;

use zablab_core::base::{Lang, Text};
use zablab_core::lab::experiment::{Experiment, Sweep};
use zablab_core::view::experiment::{
    Measure, Plot, PlotState, RUNS, Results, TallyKind, live_strip, plot, svg,
};
use zablab_core::view::figure::Style;
use zablab_core::view::live::{StripGap, StripLoss, StripMark, WriteStrip};
use zablab_core::view::stage::Label;

/// A lecture, a lesson, a code block, a phone, and a phone under a question.
const BOXES: [(f32, f32); 5] = [
    (1_800.0, 760.0),
    (1_220.0, 490.0),
    (690.0, 230.0),
    (366.0, 330.0),
    (366.0, 260.0),
];

/// Its runs have something to count for every measure.
const EVERYTHING: &str = "# title: Everything\n# vary: sync-limit=2,4\n# measure: outage, lost\n\
    ensemble servers=3 tick=500ms sync-limit=2 snap-count=10\nuntil quiet\nclient a server=1\n\
    until quiet\nbeat start\na recipe write /n\nbackup full from=1 as=base\nrun 1s..3s\n\
    pause 3\nrun 4s\nresume 3\nrun 3s\ncrash 3 power\nrestart 3\nrun 2s\na stop\n\
    crash 1 power\ncrash 2 power\ncrash 3 power\nwipe 1\nwipe 2\nwipe 3\nrestore base to=1,2,3\n\
    until leader\n";

static RESULTS: LazyLock<Results> = LazyLock::new(|| swept(EVERYTHING));

fn experiment(script: &str) -> Experiment {
    let experiment = Experiment::read(script).expect("it is valid");
    experiment.expect("it is an experiment")
}

fn swept(script: &str) -> Results {
    Sweep::finished(experiment(script)).results().clone()
}

/// The runs of [`EVERYTHING`], as if other values and measures had been asked for.
fn results(values: &[&str], measures: &[Measure]) -> Results {
    let mut results = RESULTS.clone();
    results.values = values.iter().map(|it| (*it).to_owned()).collect();
    results.runs = Vec::from_iter(RESULTS.runs.iter().cycle().take(values.len()).cloned());
    results.measures = measures.to_vec();
    for run in results.runs.iter_mut().flatten() {
        run.values = Vec::from_iter(measures.iter().map(|it| run.tally.value(*it, &run.span)));
    }
    results
}

const fn state(value: usize, hides_above_own: bool) -> Option<PlotState> {
    Some(PlotState {
        value,
        run: 1,
        hides_above_own,
    })
}

fn says(labels: &[Label], text: &str) -> bool {
    labels.iter().any(|it| it.text == text)
}

fn count(plot: &Plot, markup: &str) -> usize {
    plot.picture.to_svg("").matches(markup).count()
}

#[track_caller]
fn assert_legible(labels: &[Label], (width, height): (f32, f32), case: &str) {
    for (nth, label) in labels.iter().enumerate() {
        let area = label.area;
        let is_whole = area.x > -0.5 && area.right() < width + 0.5;
        let is_whole = is_whole && area.y > -0.5 && area.bottom() < height + 0.5;
        assert!(is_whole && label.size >= 12.0, "{case}: {label:?}");
        let covered = labels[..nth].iter().find(|it| it.area.overlaps(area));
        assert_eq!(covered, None, "{case}: {label:?}");
    }
}

/// A label without room is left out, so this also checks for those that a reader cannot do without.
#[track_caller]
fn assert_can_be_read(results: &Results) {
    let last = results.values.len() - 1;
    let states = [None, state(0, false), state(last, false), state(0, true)];
    for (size, lang) in BOXES
        .into_iter()
        .flat_map(|it| [(it, Lang::En), (it, Lang::Zh)])
    {
        for state in states {
            let (plot, measures) = (plot(results, state, size, lang), &results.measures);
            let case = format!(
                "{measures:?} {:?} {state:?} {size:?} {lang:?}",
                results.values
            );
            assert_legible(&plot.labels, size, &case);
            let markup = plot.picture.to_svg("");
            assert!(
                !markup.contains("NaN") && !markup.contains("429496"),
                "{case}"
            );
            let needs = |text: &str, times: usize| {
                let is_meant = |it: &&Label| match it.text.strip_suffix('…') {
                    Some(start) => text.starts_with(start),
                    None => it.text == text,
                };
                let found = plot.labels.iter().filter(is_meant).count();
                assert!(found >= times, "{case}: {text:?} in {:#?}", plot.labels);
            };
            needs(results.label.get(lang), 1);
            needs("0", measures.len());
            let is_wide = size.0 > 600.0;
            for value in results.values.iter().filter(|_| is_wide) {
                needs(value, 1);
            }
            let Some(PlotState { value, .. }) = state else {
                continue;
            };
            needs(&results.values[value], 1 + usize::from(is_wide));
            for (nth, measure) in measures.iter().enumerate() {
                needs(measure.name().get(lang), 1);
                let mean = results.mean(value, nth).map(|it| measure.amount(it));
                needs(mean.as_ref().map_or("–", |it| it.get(lang)), 1);
            }
        }
    }
}

const NINE: [&str; 9] = ["1", "2", "5", "10", "20", "50", "100", "200", "1600"];

#[test]
fn every_measure_and_every_pair_can_be_read_in_every_box() {
    for (first, one) in Measure::ALL.into_iter().enumerate() {
        for (second, other) in Measure::ALL.into_iter().enumerate().skip(first) {
            let measures = &[one, other][..1 + usize::from(one != other)];
            assert_can_be_read(&results(&NINE[..2 + (first + second) % 8], measures));
        }
    }
}

#[test]
fn long_values_and_odd_results_can_be_read() {
    let measures = [Measure::Latency, Measure::FalseAlarms];
    let long = NINE.map(|it| format!("{it}ms..{it}000000000ms"));
    for values in [NINE, long.each_ref().map(String::as_str)] {
        for amount in [None, Some(0.0), Some(0.004), Some(123_456.0)] {
            let mut results = results(&values, &measures);
            results.label = Text::same("a-very-long-key-".repeat(8));
            for run in results.runs.iter_mut().flatten() {
                run.values = vec![amount; 2];
            }
            assert_can_be_read(&results);
        }
    }
    for rounds in [0, 1, 2] {
        let mut partial = results(&NINE[..2], &measures);
        partial.runs.iter_mut().for_each(|it| it.truncate(rounds));
        assert_can_be_read(&partial);
        let drawn = plot(&partial, state(0, false), BOXES[1], Lang::En);
        assert_eq!(count(&drawn, r#"data-kind="dot""#), 2 * 2 * rounds);
    }
}

#[test]
fn each_measure_chooses_its_own_marks() {
    let keys = [
        (Measure::Fsyncs, "fsync, with its records"),
        (Measure::Latency, "OK, as tall as its wait"),
        (Measure::Messages, "PROPOSAL"),
        (Measure::Replayed, "replayed"),
        (Measure::Snapshots, "snapshot"),
        (Measure::FalseAlarms, "false alarm"),
        (Measure::Lost, "lost"),
    ];
    for (one, _) in keys {
        for (other, _) in keys {
            let labels = plot(
                &results(&NINE[..2], &[one, other]),
                None,
                BOXES[1],
                Lang::En,
            )
            .labels;
            for (measure, key) in keys {
                let is_asked = |it| [one, other].contains(&it);
                // A replay begins at a snapshot.
                let explains = measure == Measure::Snapshots && is_asked(Measure::Replayed);
                let is_expected = is_asked(measure) || explains;
                assert_eq!(says(&labels, key), is_expected, "{one:?} {other:?} {key}");
            }
        }
    }
}

#[test]
fn a_strip_has_the_number_that_its_run_has_counted() {
    for measure in [Measure::Outage, Measure::Replayed, Measure::Lost] {
        let results = results(&["x", "y"], &[measure]);
        let labels = plot(&results, state(0, false), BOXES[1], Lang::En).labels;
        let labels = Vec::from_iter(labels.into_iter().filter(|it| it.area.x > BOXES[1].0 / 2.0));
        for runs in &results.runs {
            let amount = measure.amount(runs[1].values[0].expect("it has counted something"));
            assert!(says(&labels, &amount.en), "{amount:?} in {labels:#?}");
        }
    }
}

#[test]
fn a_static_figure_labels_every_mean() {
    let results = results(&NINE[..7], &[Measure::Outage, Measure::Fsyncs]);
    for size in [BOXES[1], (690.0, 340.0)] {
        let figure = plot(&results, None, size, Lang::En);
        assert_eq!(count(&figure, "text-hue text-on-paper\""), 2 * 7);
        for (nth, measure) in results.measures.iter().enumerate() {
            let mean = results.mean(1, nth).expect("it has counted something");
            assert!(says(&figure.labels, &measure.figure(mean)));
        }
    }
}

#[test]
fn nothing_of_a_hidden_value_shows() {
    for measures in Measure::ALL.chunks(2) {
        let mut known = results(&NINE[..5], measures);
        known.own = Some(1);
        let mut other = known.clone();
        for run in other.runs[2..].iter_mut().flatten() {
            (run.values, run.failure) = (vec![Some(9e4); 2], Some(Text::same("why")));
            (run.tally, run.span.end) = (Default::default(), run.span.start);
        }
        for size in BOXES {
            // Even a choice of a hidden value reveals nothing.
            let [one, two] = [&known, &other].map(|it| plot(it, state(4, true), size, Lang::En));
            assert_eq!(one, two);
            assert!(one.stops == 2 && says(&one.labels, "?"));
            assert_eq!(count(&one, r#"data-value="2""#), 0);
            let [one, two] = [&known, &other].map(|it| plot(it, state(0, false), size, Lang::En));
            assert!(one != two && one.stops == 5 && !says(&one.labels, "?"));
        }
    }
}

#[test]
fn a_prediction_doubles_the_axis() {
    let mut results = results(&["x", "y"], &[Measure::Latency]);
    for run in results.runs.iter_mut().flatten() {
        run.values = vec![Some(19.0)];
    }
    let labels = |hides| plot(&results, state(0, hides), BOXES[4], Lang::En).labels;
    assert!(says(&labels(false), "20 ms") && !says(&labels(false), "40 ms"));
    assert!(says(&labels(true), "40 ms"));
}

#[test]
fn a_failed_run_is_hollow_and_can_be_chosen_even_without_a_value() {
    let mut results = results(&NINE[..3], &[Measure::Fsyncs]);
    let failed = &mut results.runs[2][4];
    (failed.values, failed.failure) = (vec![None], Some(Text::same("why")));
    assert_can_be_read(&results);
    for size in BOXES {
        let drawn = plot(&results, state(0, false), size, Lang::En);
        assert_eq!(count(&drawn, r#"data-kind="dot""#), 3 * RUNS);
        let markup = drawn.picture.to_svg("");
        let dot = markup
            .split(r#"data-kind="dot" data-value="2" data-run="4""#)
            .nth(1);
        let dot = dot.and_then(|it| it.split("</g>").next());
        assert!(dot.is_some_and(|it| it.contains("plot-hollow")));
        assert!(says(&drawn.labels, "failed"));
    }
}

#[test]
fn thousands_of_events_do_not_make_the_picture_larger_than_its_pixels() {
    let script = "# vary: fsync=1ms,2ms\n# measure: fsyncs, messages\nensemble servers=3\n\
        until quiet\nclient a\nuntil quiet\nbeat start\na recipe write /n per-second=1000\n\
        run 3s\n";
    let mut sweep = Sweep::new(experiment(script));
    while sweep.results().rounds() == 0 {
        sweep.advance(1_000);
    }
    let mut results = sweep.results().clone();
    let run = &results.runs[0][0];
    let events = run.tally.events(&run.span);
    assert!(
        events
            .filter(|it| matches!(it.kind, TallyKind::Ok { .. }))
            .count()
            > 2_000
    );
    for measures in [
        [Measure::Fsyncs, Measure::Messages],
        [Measure::Latency, Measure::Outage],
    ] {
        results.measures = measures.to_vec();
        let length = plot(&results, None, BOXES[1], Lang::En)
            .picture
            .to_svg("")
            .len();
        assert!(length < 100_000, "{measures:?}: {length}");
    }
}

#[test]
fn a_narrow_strip_shows_the_start_of_a_run_if_its_fsyncs_can_then_be_read() {
    let results = swept(
        "# vary: per-second=100,1600\n# measure: fsyncs\nensemble servers=3 fsync=10ms\n\
        until quiet\nclient a\nuntil quiet\nbeat start\na recipe write /n per-second=100\n\
        run 200ms\n",
    );
    let [wide, narrow] = [BOXES[1], BOXES[2]].map(|size| {
        let drawn = plot(&results, state(1, false), size, Lang::En);
        let is_records = |it: &&Label| it.area.x > size.0 / 2.0 && it.text.parse::<u8>().is_ok();
        // The legend has a box without a number, and the first strip is named by one.
        let numbers = drawn.labels.iter().filter(is_records).count();
        assert!(
            numbers > 20 && numbers == count(&drawn, "plot-box"),
            "{size:?}"
        );
        numbers
    });
    assert!(narrow < wide, "{narrow} {wide}");
}

#[test]
fn a_file_has_its_own_colours_and_what_users_write_stays_text() {
    let mut results = results(&["<b>", "\"&"], &[Measure::Outage]);
    results.is_cut_short = true;
    (results.title, results.label) = (Text::same("<i>"), Text::same("<u>"));
    let css = concat!(
        include_str!("../../../../static/tokens.css"),
        include_str!("../../../../static/stage.css")
    );
    let file = svg(&results, Lang::En, Style::of(css)).text;
    for text in [
        "&lt;b&gt;",
        "&quot;&amp;",
        "&lt;i&gt;",
        "&lt;u&gt;",
        "cut short",
        "#c9450d",
    ] {
        assert!(file.to_lowercase().contains(text), "{text}");
    }
    for text in ["<b>", "<i>", "<u>", "class=", "var("] {
        assert!(!file.contains(text), "{text}");
    }
}

#[test]
fn the_strip_of_steady_writing_names_its_outages_faults_and_losses() {
    let gap = |span, length, is_open| StripGap {
        span,
        length: Text::same(length),
        is_open,
    };
    let mark = |at, kind, label| StripMark {
        at,
        kind,
        label: Text::same(label),
    };
    let loss = |total, at| StripLoss {
        total,
        ticks: vec![at],
    };
    let strip = WriteStrip {
        offset_ms: 3_000,
        total: 1_234,
        ticks: Vec::from_iter((9_000..18_800).step_by(250)),
        gaps: vec![
            gap(0..8_000, "11 s", false),
            gap(18_800..20_000, "1.2 s", true),
        ],
        marks: vec![
            mark(7_900, "repair", "S1 back"),
            mark(8_000, "leader", "S2 leads"),
            mark(18_800, "fault", "S2 down"),
        ],
        undone: loss(12, 8_250),
        lost: loss(3, 8_500),
    };
    for (width, height) in [(1_220, 54), (690, 40), (308, 40)] {
        for lang in [Lang::En, Lang::Zh] {
            let (drawn, case) = (
                live_strip(&strip, (width, height), lang),
                format!("{width}"),
            );
            assert_legible(&drawn.labels, (width as f32, height as f32), &case);
            for text in ["11 s", "1.2 s", "S1 back", "S2 leads", "S2 down"] {
                assert!(
                    drawn.labels.iter().any(|it| it.text.ends_with(text)),
                    "{case}: {text}"
                );
            }
            for (kind, count) in [("outage", 2), ("strip-mark", 3), ("gone-writes", 2)] {
                let attribute = format!(r#"data-kind="{kind}""#);
                assert_eq!(
                    drawn.svg.matches(&attribute).count(),
                    count,
                    "{case}: {kind}"
                );
            }
        }
    }
    let drawn = live_strip(&strip, (1_220, 54), Lang::En);
    for text in [
        "1234",
        "confirmed",
        "12 given up",
        "3 lost",
        "none for 11 s",
        "5 s",
        "20 s",
    ] {
        assert!(says(&drawn.labels, text), "{text} in {:#?}", drawn.labels);
    }
    assert!(
        drawn
            .name
            .en
            .ends_with("Outages: 2. 12 given up in all. 3 lost in all.")
    );
}
