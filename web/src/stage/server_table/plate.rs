//! A server's name plate: its icon and up to three lines of text. A click selects the server. The click also opens the
//! server in the inspector if it is already selected, or if the page is in its widescreen layout.

use std::sync::Arc;

use yew::prelude::*;
use zablab_lab::LostQuorum;
use zablab_view::frame::{Frame, InLog, Phase, Power, RecordDamage, Role, ServerRow, SnapshotView};
use zablab_view::{Lang, Target};

use super::{TableMetrics, token, words as say};
use crate::base::words::{self, Word};
use crate::widgets::context::{Layout, use_page_context};

#[derive(Properties)]
pub(super) struct Props {
    pub(super) frame: Arc<Frame>,
    /// The index of the server's row in `frame.servers`.
    pub(super) at: usize,
    pub(super) metrics: TableMetrics,
    pub(super) lost_quorum: LostQuorum,
}

/// Compares only what the plate draws, so that other changes in the frame cause no render.
impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        let is = |row: &ServerRow| {
            let state = (row.id, row.observer, row.role, row.phase, row.leader);
            let epochs = (row.claims, row.accepted, row.current, row.quorum);
            let holds = (row.snapshot, row.reaches, row.disk.lost, row.queued());
            (state, epochs, holds, row.vote, row.counts, row.read_only)
        };
        let same = |a: &ServerRow, b: &ServerRow| {
            is(a) == is(b)
                && a.own_voters == b.own_voters
                && a.power == b.power
                && a.ballot == b.ballot
                && a.sync == b.sync
        };
        let rows = self.row().zip(other.row());
        self.metrics == other.metrics
            && self.lost_quorum == other.lost_quorum
            && rows.is_some_and(|(a, b)| same(a, b))
    }
}

impl Props {
    fn row(&self) -> Option<&ServerRow> {
        self.frame.servers.get(self.at)
    }
}

#[component]
pub(super) fn Plate(props: &Props) -> Html {
    let context = use_page_context();
    let Some(row) = props.row() else {
        return Html::default();
    };
    let metrics = &props.metrics;
    let id = row.id;
    let row = &ServerRow {
        claims: row.claims && props.lost_quorum != LostQuorum::Hidden,
        ..row.clone()
    };
    let mut lines = lines(row, context.lang);
    if row.claims && props.lost_quorum == LostQuorum::Marked {
        lines.truncate(1);
    }
    if let (1, Some(short)) = (metrics.lines, short(row)) {
        lines[0] = short;
    }
    let closely = context.layout == Layout::Widescreen || context.selected == id;
    let (select, inspect) = (context.select.clone(), context.inspect.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        select.emit(id);
        if closely {
            inspect.emit(Some(Target::Server(id)));
        }
    });
    let why = row.ballot.as_ref().map(|ballot| &ballot.why);
    let why = why.or(row.sync.as_ref().map(|sync| &sync.told));
    // Without an explanation to show, the tooltip repeats the plate's text, which may be cut off on the plate itself.
    let title = why.map_or_else(|| lines.join("\n"), |why| why.get(context.lang).to_owned());
    html! {
        <button
            type="button"
            class="plate"
            {onclick}
            {title}
            aria-pressed={(context.selected == id).to_string()}
            data-kind="server"
            data-id={id.to_string()}
            data-state={state_word(row)}
            data-phase={row.phase.map(|phase| phase.word())}
        >
            { token(row, metrics.token) }
            <span class="pt">
                <b>
                    <span class="sr">{ id.to_string() }{ " " }</span>
                    { &lines[0] }
                </b>
                { for lines[1..].iter().take(metrics.lines - 1).map(|line| html! { <span>{ line }</span> }) }
            </span>
        </button>
    }
}

/// A short summary of the current phase, for plates with a single line: `→ S3 · 2/9` (it votes for S3, and 2 of 9 voters
/// agree) or `DIFF e1·7`. It is `None` if the server has no vote or synchronization to show.
fn short(row: &ServerRow) -> Option<String> {
    let ballot = row.ballot.as_ref().zip(row.vote).filter(|_| !row.read_only);
    let vote = ballot.map(|(b, vote)| format!("→ {} · {}/{}", vote.leader, b.agree, b.heard.len()));
    vote.or_else(|| row.sync.as_ref().map(|sync| sync.what.clone()))
}

/// The lines of a plate, the most important first.
pub(crate) fn lines(row: &ServerRow, lang: Lang) -> Vec<String> {
    let word = |w: Word| w.get(lang).to_owned();
    let mut lines = match (&row.power, row.role) {
        (Power::Up, Some(role)) => running(row, role, lang),
        (Power::Up, None) => vec![word(Word::Looking)],
        (Power::Paused, role) => {
            let role = role.map(|r| words::role(r).get(lang).to_owned());
            vec![word(Word::Paused), role.unwrap_or_default()]
        }
        (Power::PowerLost, _) => vec![word(Word::PowerLost), on_disk(row, lang)],
        (Power::Killed, _) => vec![word(Word::ProcessDead), on_disk(row, lang)],
        (Power::NotStarted, _) => vec![word(Word::NotStarted), on_disk(row, lang)],
        (Power::Halted(why), _) => vec![word(Word::Halted), why.get(lang).to_owned()],
    };
    mark_membership(&mut lines, row, lang);
    if let Some(SnapshotView { zxid, done, total }) = row.snapshot {
        lines.truncate(2);
        lines.push(words::snapshot(lang, done, total, zxid));
    }
    lines
}

/// Replaces the first line with "read-only", or inserts "no vote" before it, because there may be no room for later lines.
/// If the server's own list of voters differs from the ensemble's, that list is added as the last line.
fn mark_membership(lines: &mut Vec<String>, row: &ServerRow, lang: Lang) {
    let has_no_vote = row.power == Power::Up && !row.counts && !row.observer;
    if row.read_only {
        lines[0] = Word::ReadOnly.get(lang).to_owned();
    } else if has_no_vote {
        lines.insert(0, Word::NoVote.get(lang).to_owned());
    }
    // During an election or a synchronization, the third line shows its progress, so there is no room for the list of
    // voters.
    let is_free = row.ballot.is_none() && row.sync.is_none();
    if let Some(voters) = row.own_voters.as_ref().filter(|_| is_free) {
        lines.truncate(2);
        let ids: Vec<String> = voters.iter().map(|id| id.0.to_string()).collect();
        lines.push(format!("{} {}", Word::OwnList.get(lang), ids.join(",")));
    }
}

fn running(row: &ServerRow, role: Role, lang: Lang) -> Vec<String> {
    let word = |w: Word| w.get(lang).to_owned();
    let phase = row
        .phase
        .and_then(words::phase)
        .map(word)
        .unwrap_or_default();
    match role {
        Role::Looking if row.observer => {
            vec![
                word(Word::Looking),
                word(Word::Observer),
                word(Word::NoVote),
            ]
        }
        Role::Looking => match row.vote {
            Some(vote) => vec![
                word(Word::Looking),
                words::votes(lang, vote.leader, vote.zxid),
                match &row.ballot {
                    Some(b) => say::agree(lang, vote.round, b.agree, b.heard.len()),
                    None => words::round(lang, vote.round),
                },
            ],
            None => vec![word(Word::Looking)],
        },
        _ if row.alone => vec![word(Word::OnItsOwn)],
        Role::Leading if row.claims => {
            vec![
                word(Word::ClaimsToLead),
                words::no_quorum(lang, row.current),
            ]
        }
        Role::Leading => {
            let quorum = row.quorum.map(|n| words::in_step(lang, n));
            let leads = match row.phase {
                // An elected server does not lead its epoch until a quorum has synchronized with it, so call it only
                // "elected".
                Some(Phase::Discovery | Phase::Synchronization) => word(Word::Elected),
                _ => words::leads(lang, row.current.max(row.accepted)),
            };
            vec![leads, phase, quorum.unwrap_or_default()]
        }
        Role::Following | Role::Observing => {
            let observes = role == Role::Observing;
            let joins = row.phase == Some(Phase::Discovery) && row.sync.is_none();
            let whom = match row.leader {
                None => word(words::role(role)),
                Some(leader) if joins => words::contacts(lang, leader),
                Some(leader) if observes => words::observes(lang, leader),
                Some(leader) => words::follows(lang, leader),
            };
            match &row.sync {
                Some(sync) if row.queued() > 0 => {
                    vec![whom, sync.what.clone(), say::queued(lang, row.queued())]
                }
                Some(sync) => vec![whom, sync.what.clone(), sync.why.get(lang).to_owned()],
                None if observes => vec![whom, phase, word(Word::NoVote)],
                None => vec![whom, phase, words::at_epoch(lang, row.current)],
            }
        }
    }
}

fn on_disk(row: &ServerRow, lang: Lang) -> String {
    if row.disk.lost > 0 {
        return words::lost_bytes(lang, row.disk.lost);
    }
    // Damaged states are the greatest in the ordering of `InLog`, so `max` finds any damage.
    let worst = row
        .cells
        .iter()
        .chain([&row.fold])
        .map(|cell| cell.record)
        .max();
    let word = match (worst, row.reaches) {
        (Some(InLog::Damaged(RecordDamage::Torn)), _) => Word::DiskTorn,
        (Some(InLog::Damaged(RecordDamage::Corrupt)), _) => Word::DiskCorrupt,
        (_, Some(_)) => Word::DiskIntact,
        (_, None) => Word::NoLog,
    };
    word.get(lang).to_owned()
}

/// The server's state in one word, for tests and for pages that embed the app.
fn state_word(row: &ServerRow) -> &'static str {
    match (&row.power, row.role) {
        (Power::Up, Some(role)) => role.word(),
        (Power::Up, None) => "starting",
        (Power::Paused, _) => "paused",
        (Power::PowerLost | Power::Killed | Power::Halted(_) | Power::NotStarted, _) => "down",
    }
}
