//! The runs of an experiment as CSV and JSON, with numbers that are not rounded.

use std::collections::BTreeMap;

use serde::Serialize;
use zablab_core::base::Lang;
use zablab_core::lab::homework::csv_line;
use zablab_core::view::experiment::{Measure, Results};

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ExperimentJson<'a> {
    title: &'a str,
    key: &'a str,
    measures: Vec<MeasureJson>,
    means: Vec<MeanJson<'a>>,
    runs: Vec<RunJson<'a>>,
    cut_short: bool,
    remarks: Vec<String>,
}

#[derive(Serialize)]
struct MeasureJson {
    name: &'static str,
    unit: Option<&'static str>,
}

/// The numbers by the names of their measures.
type Numbers = BTreeMap<&'static str, Option<f64>>;

#[derive(Serialize)]
struct MeanJson<'a> {
    value: &'a str,
    #[serde(flatten)]
    numbers: Numbers,
}

#[derive(Serialize)]
struct RunJson<'a> {
    value: &'a str,
    run: usize,
    #[serde(flatten)]
    numbers: Numbers,
    failure: Option<&'a str>,
}

impl<'a> ExperimentJson<'a> {
    pub fn of(results: &'a Results, lang: Lang) -> Self {
        let measure = |it: &Measure| MeasureJson {
            name: it.word(),
            unit: it.unit(),
        };
        let mean = |(index, value): (usize, &'a String)| MeanJson {
            value,
            numbers: numbers(results, |measure| results.mean(index, measure)),
        };
        let remarks = results.remarks();
        Self {
            title: results.title.get(lang),
            key: &results.key,
            measures: results.measures.iter().map(measure).collect(),
            means: results.values.iter().enumerate().map(mean).collect(),
            runs: runs(results, lang),
            cut_short: results.is_cut_short,
            remarks: remarks.iter().map(|it| it.get(lang).to_owned()).collect(),
        }
    }
}

fn numbers(results: &Results, number: impl Fn(usize) -> Option<f64>) -> Numbers {
    let measures = results.measures.iter().enumerate();
    measures
        .map(|(index, it)| (it.word(), number(index)))
        .collect()
}

fn runs(results: &Results, lang: Lang) -> Vec<RunJson<'_>> {
    let values = results.values.iter().zip(&results.runs);
    let rows = values.flat_map(|(value, runs)| {
        (1..).zip(runs).map(move |(run, result)| RunJson {
            value,
            run,
            numbers: numbers(results, |measure| result.values[measure]),
            failure: result.failure.as_ref().map(|it| it.get(lang)),
        })
    });
    rows.collect()
}

pub fn csv(results: &Results, lang: Lang) -> String {
    let line = |first: [String; 2], cell: &dyn Fn(Measure) -> String, last: &str| {
        let cells = first
            .into_iter()
            .chain(results.measures.iter().copied().map(cell));
        let cells = Vec::from_iter(cells);
        csv_line(cells.iter().map(String::as_str).chain([last]))
    };
    // A varied key can have the name of a measure, but the measure's unit tells them apart.
    let heading = |measure: Measure| match measure.unit() {
        Some(unit) => format!("{}-{unit}", measure.word()),
        None => measure.word().to_owned(),
    };
    let mut text = line([results.key.clone(), "run".to_owned()], &heading, "failure");
    for row in runs(results, lang) {
        let number =
            |it: Measure| row.numbers[it.word()].map_or_else(String::new, |n| n.to_string());
        let first = [row.value.to_owned(), row.run.to_string()];
        text += &line(first, &number, row.failure.unwrap_or_default());
    }
    text
}
