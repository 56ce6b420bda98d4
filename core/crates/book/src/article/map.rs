//! A failure map as a table. On a phone, the style sheet transposes it, so that moments are rows.

use zablab_lab::HandoutMap;
use zablab_lab::explore::figure::{self, Labels};
use zablab_lab::explore::{MapCell, MapColumn, MapRow, Outcome, OutcomeNames, RowServer};
use zablab_store::text;
use zablab_view::Lang;

use super::writer::{div, scrolling, symbol};
use crate::tree::{Element, element};

pub(crate) fn map(shown: &HandoutMap, lang: Lang) -> Element {
    let (map, names) = (&shown.view, &shown.outcome_names);
    let labels = Labels::of_script(map, names);
    let corner = element("th")
        .with("scope", "col")
        .child(
            element("small")
                .child(labels.columns_heading.get(lang))
                .child(element("span").child(" →")),
        )
        .child(map.rows_heading.get(lang));
    let heading = |column: &MapColumn| {
        let name = element(if column.is_absent { "s" } else { "b" }).child(column.name.get(lang));
        let place = if column.is_absent {
            &figure::absence()
        } else {
            &column.place
        };
        let words = element("span")
            .child(name)
            .child(element("small").child(place.get(lang)));
        element("th").with("scope", "col").child(words)
    };
    let cell = |cell: &MapCell| {
        let original = cell.original.map(|original| outcome(original, names, lang));
        outcome(cell.outcome, names, lang)
            .children(original)
            .child(element("b").child(figure::marks(cell)))
    };
    let row = |row: &MapRow| {
        let failing = row.servers.iter().filter(|server| server.fails);
        let servers = element("small").children(failing.map(server));
        let cells = row
            .cells
            .iter()
            .map(|shown| element("td").children(shown.iter().map(cell)));
        element("tr")
            .child(
                element("th")
                    .with("scope", "row")
                    .child(element("span").child(row.name.get(lang)))
                    .child(servers),
            )
            .children(cells)
    };
    let head = element("tr")
        .child(corner)
        .children(map.columns.iter().map(heading));
    let table = element("table")
        .child(element("thead").child(head))
        .child(element("tbody").children(map.rows.iter().map(row)));
    let legend = labels.legend.iter().map(|(shown, entry)| {
        element("li")
            .child(outcome(*shown, names, lang).with("aria-hidden", "true"))
            .child(entry.get(lang))
    });
    let compares = figure::cells(map).any(|cell| cell.original.is_some());
    let mut notes = figure::mark_notes(map);
    notes.extend(compares.then(|| {
        text!(
            "A small mark is the outcome with the original settings.",
            "小标记是原有配置下的结果。"
        )
    }));
    notes.push(map.scope.clone());
    div("figure-map stage")
        .child(scrolling("div").child(table))
        .child(element("ul").children(legend))
        .children(notes.iter().map(|note| element("p").child(note.get(lang))))
}

fn server(server: &RowServer) -> Element {
    let id = element("span").child(format!(" {}", server.id));
    match server.leads {
        true => id.class("figure-leader"),
        false => id,
    }
}

fn outcome(outcome: Outcome, names: &OutcomeNames, lang: Lang) -> Element {
    let (markup, class) = figure::symbol(outcome);
    element("span")
        .class(format!("figure-outcome {class}"))
        .with("role", "img")
        .with("aria-label", names.of(outcome).get(lang))
        .child(symbol("-12 -12 24 24", markup))
}
