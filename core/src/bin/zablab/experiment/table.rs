//! The means and ranges of an experiment as text, with one line for each value.

use unicode_width::UnicodeWidthStr;
use zablab_core::base::{Lang, Text};
use zablab_core::view::experiment::{Measure, Results};
use zablab_core::{say, text};

use crate::explore::table::wrapped;

pub fn text(results: &Results, lang: Lang) -> String {
    let mut legend = say!(
        lang, "Runs per value: {n}. The table has their mean, and their range in brackets.",
        "每个取值运行 {n} 次。表中是平均值，括号内是范围。"; n = results.rounds()
    );
    legend.push('\n');
    if results.label.get(lang) != results.key {
        legend += &format!("{}: {}\n", results.key, results.label.get(lang));
    }
    for measure in &results.measures {
        legend += &format!("{}: {}\n", measure.word(), measure.name().get(lang));
    }
    let remarks = results.remarks();
    let notes = remarks.into_iter().chain(failures(results));
    let parts = [
        wrapped(results.title.get(lang), ""),
        table(results, lang),
        legend,
        notes.map(|it| wrapped(it.get(lang), "")).collect(),
    ];
    Vec::from_iter(parts.into_iter().filter(|it| !it.is_empty())).join("\n")
}

fn table(results: &Results, lang: Lang) -> String {
    let values = || 0..results.values.len();
    let column = |head: String, cell: &dyn Fn(usize) -> String| {
        Vec::from_iter([head].into_iter().chain(values().map(cell)))
    };
    let mut columns = vec![column(results.key.clone(), &|it| {
        results.values[it].clone()
    })];
    for (index, measure) in results.measures.iter().enumerate() {
        columns.push(column(heading(*measure), &|value| {
            let mean = results.mean(value, index);
            mean.map_or_else(|| "-".to_owned(), |it| measure.figure(it))
        }));
        columns.push(column(String::new(), &|value| {
            let range = results.range(value, index);
            range.map_or_else(String::new, |(least, greatest)| {
                format!("({}..{})", measure.figure(least), measure.figure(greatest))
            })
        }));
    }
    if values().any(|it| results.failures(it) > 0) {
        let head = lang.pick("failed", "失败").to_owned();
        columns.push(column(head, &|it| results.failures(it).to_string()));
    }
    let mut lines = vec![String::new(); results.values.len() + 1];
    for (index, cells) in columns.iter().enumerate() {
        let width = cells.iter().map(|it| it.width()).max().unwrap_or(0);
        let is_range = index > 0 && cells[0].is_empty();
        for (line, cell) in lines.iter_mut().zip(cells) {
            let padding = " ".repeat(width - cell.width());
            *line += &match is_range {
                true => format!(" {cell}{padding}"),
                false => format!("  {padding}{cell}"),
            };
        }
    }
    lines.iter().flat_map(|it| [it.trim_end(), "\n"]).collect()
}

fn heading(measure: Measure) -> String {
    match measure.unit() {
        Some(unit) => format!("{}, {unit}", measure.word()),
        None => measure.word().to_owned(),
    }
}

/// The first failed run of each value, named as `--run` takes it.
fn failures(results: &Results) -> impl Iterator<Item = Text> {
    (results.values.iter().zip(&results.runs)).filter_map(|(value, runs)| {
        let mut numbered = (1..).zip(runs);
        let (run, why) = numbered.find_map(|(run, it)| Some((run, it.failure.as_ref()?)))?;
        Some(text!(
            "--run {value}:{run} fails. {why}", "--run {value}:{run} 失败。{why}";
            value, run, why
        ))
    })
}
