//! A released link to a failure map opens its cell, with the same fault.
//!
//! Outcomes, sentences and the other rows and columns are not compared, because a corrected map may
//! change them.

use serde_json::{Value, json};
use zablab_core::lab::Action;
use zablab_core::lab::explore::Subject;
use zablab_core::lab::map::{MapAction, ShownMap};
use zablab_core::view::writes::WriteId;
use zablab_tests::released::MAP_SAMPLE;
use zablab_tests::{Extent, sweep};

use crate::{each_entry, finish, open_story, same, text};

sweep!(
    #[ignore = "slow"]
    links_open_their_cells_with_the_same_faults
);
fn links_open_their_cells_with_the_same_faults(extent: Extent) {
    let is_wanted = |name: &str| extent == Extent::Whole || MAP_SAMPLE.contains(&name);
    each_entry("932e9f6c", "maps.json", is_wanted, |_, _, then| {
        let link = text(&then["link"]);
        let (_, fragment) = link.split_once('#').expect("it has a fragment");
        let mut lab = open_story(link)?;
        lab.dispatch(Action::Map(MapAction::Follow {
            fragment: fragment.to_owned(),
            watch: false,
        }));
        finish(&mut lab);
        let map = lab.map().or(lab.map_behind()).ok_or("no map is open")?;
        if let Some(error) = &map.error {
            return Err(error.en.to_string());
        }
        same(
            "the map",
            &settings(map, lab.map().is_none()),
            &then["settings"],
        )?;
        match then["row"].is_null() {
            true => Ok(()),
            false => same_cell(map, then),
        }
    });
}

fn settings(map: &ShownMap, watches: bool) -> Value {
    let subject = match &map.request.subject {
        Subject::Fact(fact) => json!(fact),
        Subject::Write(WriteId::Request { client, entry }) => json!([client.0, entry]),
        _ => Value::Null,
    };
    json!({
        "subject": subject,
        "from": map.request.from,
        "to": map.request.to,
        "fault": map.request.fault.word(),
        "compare": map.compares.then(|| &map.alternatives[map.alternative].rules),
        "repeats": map.repeats,
        "watches": watches,
    })
}

/// A map that lacks the cell of a link selects another one without complaint.
fn same_cell(map: &ShownMap, then: &Value) -> Result<(), String> {
    let (Some(view), Some((row, column)), Some(run)) = (&map.view, map.selected, &map.run) else {
        return Err("no cell is selected".to_owned());
    };
    same("the row", &json!(view.rows[row].key), &then["row"])?;
    let mut events = view.columns[column].events.iter();
    let event = events.find(|event| event.key == then["event"]);
    // In a comparison, the steps of an event are those under the original settings.
    if !event.is_some_and(|event| map.compares || event.steps == run.fault_at) {
        return Err(format!("the fault no longer follows {}", then["event"]));
    }
    let is_wait = |line: &str| {
        matches!(
            line.split(' ').next(),
            Some("at" | "run" | "step" | "until")
        )
    };
    let lines = run.script.lines().skip(run.fault_line);
    let fault = lines.take_while(|line| !is_wait(line));
    same("the fault", &fault.collect(), &then["fault"])
}
