//! Draws brackets that show which transactions a snapshot or a backup contains: a server's snapshots under its log, and the
//! backups under all rows.
//!
//! ```text
//!   └─ snapshot e1·30 ────────┘▨▨      hatched: later writes that the fuzzy snapshot may include
//!   └─ snapshot e1·30 ────────╳         a cross: the snapshot is unreadable
//!   └─ B3 ───────────┘┌╌ 7 not backed up ╌┐   a backup, and the writes that no backup has
//! ```

use yew::prelude::*;
use zablab_lab::Order;
use zablab_view::frame::{BackupView, Frame, ServerRow, SpanView, Zx};
use zablab_view::strip::{Reach, Strip};
use zablab_view::{Lang, Target};

use super::{TableMetrics, log, words as say};
use crate::widgets::context::{Layout, PageContext};

/// The height of a backup's line. A click target needs 24 pixels.
const TIER: u32 = 24;

/// Where a bracket up to `zx` ends, in pixels; `None` when it ends before everything shown.
fn end(strip: &Strip, m: TableMetrics, zx: Zx) -> Option<u32> {
    match strip.reach(zx) {
        Reach::Nothing => None,
        Reach::Fold(part) => Some(4 + (m.range - 6) * part / 1_000),
        Reach::Column(at) => Some(m.middle(strip, at) + m.cell / 2),
    }
}

/// The newest zxid up to `zx` that this server holds. The server may lack some transactions that have a column in the table,
/// because its leader may have started the epoch without them.
fn held(strip: &Strip, row: &ServerRow, zx: Zx) -> Zx {
    let mut columns = strip.columns.iter().zip(strip.cells(row)).rev();
    let found = columns.find(|(column, cell)| **column <= zx && cell.state.is_held());
    let older = strip.fold.map(|fold| fold.last);
    let older = older.filter(|last| *last < zx);
    found.map(|(column, _)| *column).or(older).unwrap_or(zx)
}

fn start(m: TableMetrics) -> u32 {
    1 + (m.pitch - m.cell) / 2
}

/// The snapshots of a server: the newest as a bracket with its name, older ones as ticks on it.
pub(super) fn spans(row: &ServerRow, strip: &Strip, m: TableMetrics, lang: Lang) -> Html {
    let shown = |span: &SpanView| Some((*span, end(strip, m, held(strip, row, span.zxid))?));
    let all: Vec<(SpanView, u32)> = row.spans.iter().filter_map(shown).collect();
    let Some(((newest, x2), older)) = all.split_first() else {
        return Html::default();
    };
    let (x1, top) = (start(m), m.cell_h / 2 + 3 + m.drop);
    let bottom = top + m.span;
    let label = say::span_label(lang, newest);
    let width = log::text_width(&label) * 11 / 10;
    // The label must not cover the cross of a damaged snapshot.
    let crosses = older.iter().filter(|(span, _)| span.damaged);
    let room = crosses.map(|(_, x)| *x).fold(*x2, u32::min);
    let labelled = m.span_label && x1 + width + 10 <= room;
    let fuzzy = newest
        .fuzzy_to
        .and_then(|to| end(strip, m, to))
        .filter(|to| to > x2);
    let names: Vec<String> = row
        .spans
        .iter()
        .map(|span| say::span(lang, row, span))
        .collect();
    let soft = (!newest.durable).then_some("soft");
    let bad = |span: &SpanView| span.damaged.then_some("bad");
    html! {
        <svg
            class="ov spans"
            width="1"
            height="1"
            role="img"
            aria-label={names.join("; ")}
            data-kind="span"
            data-id={row.id.to_string()}
            data-state={if newest.damaged { "damaged" } else if newest.writing { "writing" } else if fuzzy.is_some() { "fuzzy" } else { "whole" }}
        >
            <title>{ names.join("\n") }</title>
            <path
                class={classes!("sbrk", soft, bad(newest))}
                d={format!("M{x1} {top}V{bottom}H{x2}V{top}")}
            />
            { for older.iter().filter(|(_, x)| x < x2).map(|(span, x)| html! { <path class={classes!("sbrk", bad(span))} d={format!("M{x} {top}V{bottom}")} /> }) }
            // A cross marks each snapshot that cannot be read.
            { for all.iter().filter(|(span, _)| span.damaged).map(|(_, x)| html! {
                <path class="crcx" d={format!("M{} {}l6 6m0 -6l-6 6", x - 3, bottom - 3)} />
            }) }
            if let Some(to) = fuzzy {
                <rect
                    class="fuzz"
                    x={x2.to_string()}
                    y={top.to_string()}
                    width={(to - x2).to_string()}
                    height={(m.span + 1).to_string()}
                />
            }
            if labelled {
                <rect
                    class="brkbg"
                    x={(x1 + 6).to_string()}
                    y={(bottom - 6).to_string()}
                    width={(width - 2).to_string()}
                    height="12"
                />
                <text class="sbrkl" x={(x1 + 9).to_string()} y={bottom.to_string()}>{ label }</text>
            }
        </svg>
    }
}

/// The row below all servers that shows the backups, if there are any.
pub(super) fn backups(
    context: &PageContext,
    frame: &Frame,
    strip: &Strip,
    metrics: TableMetrics,
) -> Html {
    let shown = shown(context, frame);
    if shown.is_empty() {
        return Html::default();
    }
    let told = |at: usize| shown.iter().any(|tier| tier.stands_for.contains(&at));
    let all = frame.backups.iter().enumerate();
    let more = all
        .filter(|(at, backup)| backup.whole && !told(*at))
        .count();
    let height = 2 + TIER * shown.len() as u32;
    let taken = shown.last().map_or(0, |tier| ends(tier, strip, metrics).1);
    let room = room(context, metrics);
    let gap = Gap::new(frame, strip, metrics, context.lang, (taken, room));
    html! {
        <div class="bvault">
            <div class="bvl">
                { say::Word::Coverage.get(context.lang) }
                if more > 0 {
                    { say::more(context.lang, more) }
                }
            </div>
            <div class="bvc">
                <svg
                    class="ov"
                    width={(metrics.log_width() + 4).to_string()}
                    height={height.to_string()}
                    role="img"
                    aria-label={frame.gap.map_or_else(|| say::Word::Coverage.get(context.lang).to_owned(), |gap| say::gap(context.lang, gap.count))}
                    data-kind="gap"
                    data-id={frame.gap.map_or(0, |gap| gap.count).to_string()}
                >
                    { gap.as_ref().map(|gap| gap.draw(room, shown.len() as u32)).unwrap_or_default() }
                    { for shown.iter().enumerate().map(|(at, b)| {
                        let beside = gap.as_ref().filter(|_| at + 1 == shown.len());
                        bracket(b, at as u32 * TIER + 6, strip, metrics, (beside, room))
                    }) }
                </svg>
                <div class="bvs">
                    { for shown.iter().map(|Tier { backup, .. }| {
                        let name = say::backup(context.lang, backup);
                        let onclick = context.look_at(Target::Backup(backup.name.clone()));
                        html! { <button type="button" class="bv" title={name.clone()} aria-label={name} {onclick}
                            data-kind="backup" data-id={backup.name.clone()}></button> }
                    }) }
                </div>
            </div>
        </div>
    }
}

/// A backup that is drawn as a bracket on a line of its own.
struct Tier<'a> {
    backup: &'a BackupView,
    /// If this backup is incremental and there is no room to draw the backups that it builds on, its bracket spans those
    /// too. This field is then the oldest of them.
    root: Option<&'a BackupView>,
    /// The indices in `frame.backups` of all backups that this bracket spans.
    stands_for: Vec<usize>,
}

/// Chooses the backups that there is room to draw, and returns them oldest first. Backups that are being copied have
/// priority, then complete ones, then newer ones.
fn shown<'a>(context: &PageContext, frame: &'a Frame) -> Vec<Tier<'a>> {
    let room = if context.layout == Layout::Widescreen {
        2
    } else {
        1
    };
    let rank = |at: &usize| {
        let backup = &frame.backups[*at];
        (backup.runs, backup.whole, *at)
    };
    let mut places: Vec<usize> = (0..frame.backups.len()).collect();
    places.order_by_key(|at| std::cmp::Reverse(rank(at)));
    places.truncate(room);
    places.order_by_key(|at| *at);
    let tier = |at: &usize| {
        let backup = &frame.backups[*at];
        let mut tier = Tier {
            backup,
            root: None,
            stands_for: vec![*at],
        };
        let mut parent = parent(frame, backup);
        while let Some((place, before)) = parent.filter(|(place, _)| !places.contains(place)) {
            tier.root = Some(before);
            tier.stands_for.push(place);
            parent = self::parent(frame, before).filter(|(earlier, _)| *earlier < place);
        }
        tier
    };
    places.iter().map(tier).collect()
}

/// The parent of an incremental backup, and its index.
fn parent<'a>(frame: &'a Frame, backup: &BackupView) -> Option<(usize, &'a BackupView)> {
    let name = backup.parent.as_ref()?;
    let mut all = frame.backups.iter().enumerate();
    all.find(|(_, other)| other.name == *name)
}

/// Where a backup's bracket begins and ends, in pixels.
fn ends(tier: &Tier<'_>, strip: &Strip, m: TableMetrics) -> (u32, u32) {
    let backup = tier.backup;
    let x1 = tier
        .root
        .unwrap_or(backup)
        .from
        .map_or(start(m), |from| begin(strip, m, from));
    (x1, end(strip, m, backup.zxid).unwrap_or(0).max(x1 + 6))
}

/// Where the column of `zx` begins, or the left edge if it is older than all columns shown.
fn begin(strip: &Strip, m: TableMetrics, zx: Zx) -> u32 {
    match strip.reach(zx) {
        Reach::Column(at) => m.middle(strip, at) - m.cell / 2,
        Reach::Nothing | Reach::Fold(_) => start(m),
    }
}

/// Draws a backup's bracket from its first transaction to its last. The bracket is dashed while the backup is incomplete.
/// It is hatched over the writes that the fuzzy snapshot may include, because none of them can be a restore point.
fn bracket(
    tier: &Tier<'_>,
    y: u32,
    strip: &Strip,
    m: TableMetrics,
    (beside, room): (Option<&Gap>, u32),
) -> Html {
    let (x1, x2) = ends(tier, strip, m);
    let Tier { backup, root, .. } = tier;
    let bottom = y + 7;
    let own = match backup.percent {
        Some(percent) => format!("{} {percent} %", backup.name),
        None => format!("{} {}", backup.name, backup.zxid),
    };
    // Also name the first backup of the chain if there is room.
    let chain = root.map(|root| format!("{} … {own}", root.name));
    let chain = chain.filter(|chain| x1 + log::text_width(chain) + 14 <= x2);
    let text = chain.unwrap_or(own);
    let width = log::text_width(&text) + 5;
    // Put the label inside the bracket, or else after it. If the "not backed up" range is in the way, put the label before
    // the bracket or after that range.
    let inside = x1 + width + 14 <= x2;
    let x = match beside {
        _ if inside => Some(x1 + 9),
        Some(gap) if gap.x2 > x2 && gap.x1 < x2 + width + 5 => {
            let behind = gap.x2 + 6;
            let free = gap.holds_words() && behind + width <= room;
            x1.checked_sub(width + 5).or(free.then_some(behind))
        }
        // The bracket of an unusable backup may end where the range ends, whose own label then takes the room after both.
        Some(gap) if gap.x2 == x2 && gap.has_room_behind(room) => {
            x1.min(gap.x1).checked_sub(width + 5)
        }
        _ => Some(x2 + 5),
    };
    let fuzzy = root.unwrap_or(backup).fuzzy_to;
    let fuzzy = fuzzy.and_then(|to| end(strip, m, to));
    let fuzzy = fuzzy.map(|to| to.min(x2)).filter(|to| *to > x1);
    let soft = (!backup.whole).then_some("soft");
    html! {
        <>
            if let Some(to) = fuzzy {
                <rect
                    class="fuzz"
                    x={x1.to_string()}
                    y={y.to_string()}
                    width={(to - x1).to_string()}
                    height="6"
                />
            }
            <path
                class={classes!("sbrk", soft)}
                d={format!("M{x1} {y}V{bottom}H{x2}V{y}")}
            />
            if inside {
                <rect
                    class="brkbg"
                    x={(x1 + 6).to_string()}
                    y={(bottom - 6).to_string()}
                    width={(width - 2).to_string()}
                    height="12"
                />
            }
            if let Some(x) = x {
                <text class="sbrkl strong" x={x.to_string()} y={bottom.to_string()}>{ text }</text>
            }
        </>
    }
}

/// How far to the right a backup's label may extend, in pixels. It may pass the end of the log columns, because the rest of
/// the row is empty.
const fn room(context: &PageContext, m: TableMetrics) -> u32 {
    let behind = match context.layout {
        Layout::Widescreen => 150,
        Layout::Embed if context.width >= 760 => 120,
        Layout::Embed => 20,
        Layout::Phone => context.width.saturating_sub(302),
    };
    m.log_width() + behind
}

/// The range of writes that no backup covers: its position, its label and the label's width.
struct Gap {
    x1: u32,
    x2: u32,
    /// The x position at which the last backup bracket ends within this range, or `x1` if none reaches into it. The bracket
    /// of an incomplete backup may overlap the start of the range.
    free: u32,
    text: String,
    width: u32,
}

impl Gap {
    fn new(
        frame: &Frame,
        strip: &Strip,
        m: TableMetrics,
        lang: Lang,
        (taken, room): (u32, u32),
    ) -> Option<Self> {
        let gap = frame.gap?;
        let x1 = end(strip, m, gap.after).unwrap_or(start(m)) + 3;
        let x2 = end(strip, m, gap.to).unwrap_or(x1).max(x1 + 8);
        let free = taken.clamp(x1, x2);
        // Shorten the label if it would otherwise cover the name of a backup.
        let space = (x2 - free).max(room.saturating_sub(x2 + 6));
        let mut text = say::gap(lang, gap.count);
        let short = format!("+{}", gap.count);
        if log::text_width(&text) > space && log::text_width(&short) <= space {
            text = short;
        }
        let width = log::text_width(&text);
        Some(Self {
            x1,
            x2,
            free,
            text,
            width,
        })
    }

    /// Whether the label fits inside the gap.
    const fn holds_words(&self) -> bool {
        self.x2 - self.free >= self.width
    }

    const fn has_room_behind(&self, room: u32) -> bool {
        self.x2 + 6 + self.width <= room
    }

    fn draw(&self, room: u32, tiers: u32) -> Html {
        let (x1, x2) = (self.x1, self.x2);
        let y = (tiers - 1) * TIER + 5;
        // Put the label inside the "not backed up" range, or else after it. Failing that, put it one line up, where there
        // is room because that line's backup is older and ends further left. With only one line, put it before the range.
        let (x, line, side) = match (self.holds_words(), tiers) {
            (true, _) => (u32::midpoint(self.free, x2), y + 8, None),
            (false, _) if self.has_room_behind(room) => (x2 + 6, y + 8, Some("after")),
            (false, 1) => (x1.saturating_sub(6), y + 8, Some("out")),
            (false, _) => (x2, y + 8 - TIER, Some("out")),
        };
        html! {
            <>
                <rect
                    class="rpo"
                    x={x1.to_string()}
                    y={y.to_string()}
                    width={(x2 - x1).to_string()}
                    height="16"
                />
                <text class={classes!("gapl", side)} x={x.to_string()} y={line.to_string()}>
                    { &self.text }
                </text>
            </>
        }
    }
}
