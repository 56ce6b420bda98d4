//! A failure map as text. Time runs downwards here, because a terminal has few columns and any number of lines.

use unicode_width::UnicodeWidthStr;
use zablab_core::base::{Lang, Text};
use zablab_core::lab::explore::figure::{self, Labels};
use zablab_core::lab::explore::{Explorer, MapCell, MapRow, MapView, Outcome, OutcomeNames};
use zablab_core::text;
use zablab_core::view::figure::drawing::lines_fitting;

const WIDTH: usize = 100;
const LEGEND_ENTRIES_PER_LINE: usize = 4;
const GAP: usize = 2;

pub fn text(map: &MapView, explorer: &Explorer, names: &OutcomeNames, lang: Lang) -> String {
    let labels = Labels::of_script(map, names);
    let mut parts = vec![wrapped(
        figure::title(map, explorer.compared()).get(lang),
        "",
    )];
    parts.extend(
        explorer
            .only_outcome_as(names)
            .map(|why| wrapped(why.get(lang), "")),
    );
    parts.extend(tables(map, &labels, lang));
    parts.extend([legend(map, &labels, lang), borders(map, lang)]);
    parts.push(wrapped(map.scope.get(lang), "") + &hint(map, lang).unwrap_or_default());
    parts.retain(|it| !it.is_empty());
    parts.join("\n")
}

/// Breaks a text into lines, each of which begins with `indent`.
pub fn wrapped(text: &str, indent: &str) -> String {
    let fits = |line: &str| indent.len() + line.width() <= WIDTH;
    let lines = text.lines().flat_map(|it| lines_fitting(it, &fits));
    lines.flat_map(|it| [indent, it, "\n"]).collect()
}

const fn symbol(outcome: Outcome) -> char {
    match outcome {
        Outcome::Expired => 'e',
        Outcome::Split => '≠',
        Outcome::Dropped | Outcome::FailsAnyway => '-',
        Outcome::Kept => 'o',
        Outcome::Confirmed | Outcome::Holds => '✓',
        Outcome::Lost | Outcome::Fails => '✗',
        Outcome::Unavailable => '?',
    }
}

fn cell_text(cell: &MapCell) -> String {
    let original = cell.original.map(|it| format!("({})", symbol(it)));
    format!(
        "{}{}{}",
        symbol(cell.outcome),
        figure::marks(cell),
        original.unwrap_or_default()
    )
}

/// The lines of one column of text, padded to the same width.
fn padded(lines: impl IntoIterator<Item = String>) -> Vec<String> {
    let lines: Vec<String> = lines.into_iter().collect();
    let width = lines.iter().map(|it| it.width()).max().unwrap_or(0) + GAP;
    let pad = |it: &String| it.clone() + &" ".repeat(width - it.width());
    lines.iter().map(pad).collect()
}

/// Who fails, with one line for each server, and below that the outcomes.
fn outcomes(row: &MapRow) -> Vec<String> {
    let servers = row.servers.iter();
    let servers = servers.map(|it| {
        if it.fails {
            it.id.to_string()
        } else {
            "·".to_owned()
        }
    });
    let client = row.servers.is_empty().then(|| row.key.clone());
    let cells = row
        .cells
        .iter()
        .map(|it| it.as_ref().map(cell_text).unwrap_or_default());
    padded(servers.chain(client).chain([String::new()]).chain(cells))
}

/// One table, or several if the sets of servers do not fit side by side.
pub fn tables(map: &MapView, labels: &Labels, lang: Lang) -> Vec<String> {
    let servers = map.rows.first().map_or(&[][..], |it| &it.servers);
    let mut left = vec![String::new(); servers.len().max(1)];
    let mut right = left.clone();
    left[0] += map.rows_heading.get(lang);
    if let Some(at) = servers.iter().position(|it| it.leads) {
        right[at] += lang.pick("(leader)", "（Leader）");
    }
    left.push(labels.columns_heading.get(lang).to_owned());
    right.push(String::new());
    let time_width = map.columns.iter().map(|it| it.time.get(lang).width()).max();
    for column in &map.columns {
        let [time, name, place] =
            [&column.time, &column.name, &column.place].map(|it| it.get(lang));
        let indent = " ".repeat(GAP + time_width.unwrap_or(0) - time.width());
        left.push(format!("{indent}{time}  {name} {place}"));
        right.push(match column.events.last() {
            Some(event) if !column.is_absent => event.key.clone(),
            _ => figure::absence().get(lang).to_lowercase(),
        });
    }
    let (left, right) = (padded(left), padded(right));
    let mut tables: Vec<Vec<String>> = Vec::new();
    for row in map.rows.iter().map(outcomes) {
        let needed = row[0].width() + right[0].width() - GAP;
        let open = tables.pop_if(|it| it[0].width() + needed <= WIDTH);
        tables.push(beside(open.as_ref().unwrap_or(&left), &row));
    }
    let finished = |table: &Vec<String>| {
        let lines = beside(table, &right);
        lines.iter().flat_map(|it| [it.trim_end(), "\n"]).collect()
    };
    tables.iter().map(finished).collect()
}

fn beside(left: &[String], right: &[String]) -> Vec<String> {
    left.iter().zip(right).map(|(a, b)| a.clone() + b).collect()
}

pub fn legend(map: &MapView, labels: &Labels, lang: Lang) -> String {
    let entries = labels
        .legend
        .iter()
        .map(|(outcome, entry)| entry.map(|words| format!("{} {words}", symbol(*outcome))));
    let entries: Vec<Text> = entries.collect();
    let line = |entries: &[Text]| Text::joined(entries.to_vec(), "   ", "   ");
    let mut lines: Vec<Text> = entries.chunks(LEGEND_ENTRIES_PER_LINE).map(line).collect();
    if figure::cells(map).any(|it| it.original.is_some()) {
        lines.push(text!(
            "The outcome with the original settings is in brackets.",
            "括号内是原有配置下的结果。"
        ));
    }
    lines.extend(figure::mark_notes(map));
    lines.iter().map(|it| wrapped(it.get(lang), "")).collect()
}

/// The sentences about the borders in the order of time, each once, with the rows to which it applies.
fn borders(map: &MapView, lang: Lang) -> String {
    let mut all: Vec<(&Text, Vec<&str>)> = Vec::new();
    for at in 0..map.columns.len() {
        for row in &map.rows {
            let Some(border) = row.cells[at].as_ref().and_then(|it| it.border.as_ref()) else {
                continue;
            };
            match all.iter_mut().find(|it| it.0 == border) {
                Some((_, rows)) if rows.contains(&&*row.key) => {}
                Some((_, rows)) => rows.push(&row.key),
                None => all.push((border, vec![&row.key])),
            }
        }
    }
    let paragraph = |(border, rows): (&Text, Vec<&str>)| {
        let who = text!("{who}: {rows}", "{who}：{rows}"; who = map.rows_heading, rows = Text::list(rows));
        wrapped(who.get(lang), "") + &wrapped(border.get(lang), "  ")
    };
    all.into_iter().map(paragraph).collect()
}

/// Shows how to ask for a run, with the most interesting one as the example.
fn hint(map: &MapView, lang: Lang) -> Option<String> {
    let places = super::CellInMap::all(map).into_iter();
    let place = places.min_by_key(|it| {
        (
            !matches!(it.cell.outcome, Outcome::Lost | Outcome::Fails),
            it.cell.broken.is_empty(),
            it.cell.border.is_none(),
        )
    })?;
    let cell = format!("{}:{}", place.row.key, place.column.events.last()?.key);
    let hint = text!(
        "For the script of a run, add an option such as --cell {cell}",
        "要得到某次运行的脚本，可加上 --cell {cell} 这样的选项。"; cell
    );
    Some(wrapped(hint.get(lang), ""))
}
