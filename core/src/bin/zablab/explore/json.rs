//! The JSON form of a failure map, which has one item for each run, and of a search.

use serde::Serialize;
use zablab_core::base::Lang;
use zablab_core::lab::explore::{
    Explorer, MapCell, MapColumn, MapRow, MapRun, MapView, SearchResult, Subject,
};

/// Where one run is in a map.
#[derive(Clone, Copy)]
pub struct CellInMap<'a> {
    pub row: &'a MapRow,
    pub column: &'a MapColumn,
    pub event: &'a str,
    pub cell: &'a MapCell,
}

impl<'a> CellInMap<'a> {
    pub fn all(map: &'a MapView) -> Vec<Self> {
        let mut all = Vec::new();
        for row in &map.rows {
            for (column, cell) in map.columns.iter().zip(&row.cells) {
                let Some(cell) = cell else { continue };
                let events = column.events.iter().map(|it| it.key.as_str());
                all.extend(events.map(|event| Self {
                    row,
                    column,
                    event,
                    cell,
                }));
            }
        }
        all
    }
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct MapJson<'a> {
    subject: String,
    fault: &'static str,
    compare: Option<&'a str>,
    scope: &'a str,
    broken_anyway: Vec<&'static str>,
    cells: Vec<CellJson<'a>>,
}

impl<'a> MapJson<'a> {
    pub fn of(
        map: &'a MapView,
        explorer: &'a Explorer,
        cells: Vec<CellJson<'a>>,
        lang: Lang,
    ) -> Self {
        Self {
            // Programs read this, so a fact stays in the script language.
            subject: match &explorer.request().subject {
                Subject::Fact(fact) => format!("“{}”", fact.trim().trim_start_matches("expect ")),
                _ => map.subject.get(lang).to_owned(),
            },
            fault: explorer.request().fault.word(),
            compare: explorer.compared(),
            scope: map.scope.get(lang),
            broken_anyway: map.broken_anyway.iter().map(|it| it.name()).collect(),
            cells,
        }
    }
}

#[derive(Serialize)]
pub struct CellJson<'a> {
    row: &'a str,
    servers: Vec<u8>,
    event: &'a str,
    column: &'a str,
    original: Option<&'static str>,
    broken: Vec<&'static str>,
    also: Vec<&'static str>,
    #[serde(flatten)]
    run: RunJson,
}

impl<'a> CellJson<'a> {
    pub fn of(place: CellInMap<'a>, run: MapRun, lang: Lang) -> Self {
        let failing = place.row.servers.iter().filter(|it| it.fails);
        Self {
            row: &place.row.key,
            servers: failing.map(|it| it.id.0).collect(),
            event: place.event,
            column: place.column.name.get(lang),
            original: place.cell.original.map(|it| it.word()),
            broken: place.cell.broken.iter().map(|it| it.name()).collect(),
            also: place.cell.also.iter().map(|it| it.word()).collect(),
            run: RunJson::of(run, lang),
        }
    }
}

#[derive(Serialize)]
struct RunJson {
    outcome: &'static str,
    sentence: String,
    script: String,
}

impl RunJson {
    fn of(run: MapRun, lang: Lang) -> Self {
        Self {
            outcome: run.outcome.word(),
            sentence: sentence(&run, lang),
            script: run.script,
        }
    }
}

#[derive(Serialize)]
pub struct SearchJson {
    runs: usize,
    summary: String,
    failure: Option<RunJson>,
}

impl SearchJson {
    pub fn of(found: SearchResult, lang: Lang) -> Self {
        Self {
            runs: found.runs,
            summary: found.summary.get(lang).to_owned(),
            failure: found.failure.map(|it| RunJson::of(it, lang)),
        }
    }
}

pub fn sentence(run: &MapRun, lang: Lang) -> String {
    [run.verdict.get(lang), run.detail.get(lang)].join(lang.pick(" ", ""))
}
