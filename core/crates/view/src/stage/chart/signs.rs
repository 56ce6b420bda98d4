//! Draws what happens on a lane: a record on the disk, an applied value, a vote, a quorum or a
//! fault.

use super::frame::{Frame, Scale};
use super::model::{Decided, Lane, Quorum, Sign, SignKind, Spot, ValueAge, ZnodeValue};
use super::sheet::Sheet;
use super::subjects::{ChartWords, path_label};
use crate::stage::draw::StageIcon;
use crate::stage::draw::icon::CROWN;
use crate::stage::layout::geometry::{Area, Fine, area, point};
use crate::stage::layout::width::{Font, bold, regular};
use crate::stage::svg::Canvas;
use crate::stage::words;

/// The widest text of a value.
const VALUE_MAX: f32 = 132.0;
/// How much of something is left while other things are highlighted.
pub(super) const FADED: f32 = 0.22;

/// The text of a sign that is a pill.
fn text(scale: &Scale<'_>, kind: &SignKind) -> Option<(String, Font)> {
    Some(match kind {
        SignKind::Records(first, last) => {
            let range = scale.words.label(&words::range((*first, *last)));
            (range, bold(scale.font))
        }
        SignKind::Vote(id) => (id.to_string(), bold(scale.font)),
        SignKind::Value(ZnodeValue { path, data, .. }) => {
            let (path, font) = (path_label(path), regular(scale.font));
            let text = match data.as_deref() {
                None | Some("") => path,
                Some(data) => format!("{path}: {data}"),
            };
            (font.shortened(VALUE_MAX, &text), font)
        }
        _ => return None,
    })
}

/// The width of the sign with this index.
pub(super) fn width(scale: &Scale<'_>, sign: usize) -> f32 {
    let kind = &scale.chart().signs[sign].kind;
    match (kind, text(scale, kind)) {
        (_, Some((text, font))) => font.width(&text) + 13.0,
        (SignKind::Quorum(Quorum { of, .. }), _) if !matches!(of, Decided::Commit(_)) => 11.0,
        (SignKind::Dot, _) => 9.0,
        _ => 19.0,
    }
}

impl Frame<'_> {
    /// The x at which a message leaves a lane, which is behind the sign at that spot.
    pub(super) fn departure(&self, lane: Lane, spot: Spot) -> f32 {
        let chart = self.scale.chart();
        let mut signs = chart.columns[spot.column].slots[spot.slot].signs.iter();
        let own = signs.find(|it| self.shows(spot) && chart.signs[**it].lane == lane);
        self.x(spot) + own.map_or(0.0, |it| width(&self.scale, *it))
    }
}

/// What a quorum has decided, the longest form first.
fn verdict(words: ChartWords<'_>, quorum: Quorum, names_write: bool) -> Vec<String> {
    let lang = words.lang;
    let counts = quorum
        .count
        .map(|(have, voters)| words::verdict(have, voters, 0, lang));
    let [_, long, short] = counts.unwrap_or_default();
    match quorum.of {
        Decided::Discovery => Vec::new(),
        Decided::Votes => vec![long, short],
        Decided::Epoch(epoch) => vec![say!(lang, "e{epoch} begins", "e{epoch} 开始"; epoch)],
        Decided::Commit(zxid) if names_write => {
            let zxid = words.label(&words::range((zxid, zxid)));
            vec![say!(lang, "{zxid} committed", "{zxid} 已提交"; zxid), zxid]
        }
        Decided::Commit(_) => {
            vec![
                say!(lang, "{long}: committed", "{long}：已提交"; long),
                long,
                short,
            ]
        }
    }
}

impl Sheet<'_> {
    /// The signs in the window whose lanes are drawn, each with its index and its place.
    fn placed_signs(&self) -> Vec<(usize, Area)> {
        let (frame, scale) = (self.frame, &self.frame.scale);
        let columns = frame.drawn_columns().filter(|it| !it.1.is_omitted);
        let signs = columns.flat_map(|it| &it.1.slots).flat_map(|it| &it.signs);
        let placed = signs.filter_map(|&index| {
            let Sign {
                lane, spot, kind, ..
            } = &scale.chart().signs[index];
            let is_hidden = self.overlay.is_quiet && matches!(kind, SignKind::Value(_));
            let top = frame
                .y(*lane)
                .filter(|_| !is_hidden && frame.shows(*spot))?
                - scale.pill() / 2.0;
            Some((
                index,
                area(frame.x(*spot), top, width(scale, index), scale.pill()),
            ))
        });
        placed.collect()
    }

    pub(super) fn draw_signs(&mut self) {
        let (scale, chart) = (&self.frame.scale, self.frame.scale.chart());
        let placed = self.placed_signs();
        let mut drawn: Vec<Canvas> = Vec::new();
        for (nth, &(index, place)) in placed.iter().enumerate() {
            let (sign, mut c) = (&chart.signs[index], Canvas::default());
            let mut later = placed[nth + 1..].iter().map(|it| &chart.signs[it.0]);
            let is_beaten =
                later.any(|it| it.lane == sign.lane && matches!(it.kind, SignKind::Vote(_)));
            match text(scale, &sign.kind) {
                // A column that is wider than the picture is squeezed, and loses some pills.
                Some(_) if !self.is_free(place.inset(0.5, 1.0)) => {}
                Some(text) => {
                    let is_plain = match &sign.kind {
                        SignKind::Value(it) => self.overlay.asks && it.age == ValueAge::Outdated,
                        _ => is_beaten,
                    };
                    draw_pill(&mut c, place, &sign.kind, text, is_plain);
                }
                None => draw_symbol(&mut c, place, &sign.kind),
            }
            self.taken.push(place.inset(0.5, 1.0));
            drawn.push(c);
        }
        let is_commit = |it: &&(usize, Area)| {
            matches!(
                chart.signs[it.0].kind,
                SignKind::Quorum(Quorum {
                    of: Decided::Commit(_),
                    ..
                })
            )
        };
        for (&(index, place), mut c) in placed.iter().zip(drawn) {
            let sign = &chart.signs[index];
            if let SignKind::Quorum(quorum) = sign.kind {
                let commits = placed.iter().filter(is_commit);
                let mates = commits.filter(|it| chart.signs[it.0].spot.column == sign.spot.column);
                let texts = verdict(scale.words, quorum, mates.count() > 1);
                let class = match quorum.of {
                    Decided::Commit(_) => "text-hue hue-committed",
                    _ => "text-hue hue-lead",
                };
                let (center, away) = (place.center(), scale.pill() / 2.0 + scale.font / 2.0 + 2.0);
                let centers = [(center.x, center.y + away), (center.x, center.y - away)];
                self.caption(&mut c, &centers, &texts, (bold(scale.font), class));
            }
            let mut group = self.group(format!("chart/sign{index}"), c);
            if !(self.is_highlighted)(sign.step) {
                group = group
                    .with("fill-opacity", Fine(FADED))
                    .with("stroke-opacity", Fine(FADED));
            }
            self.add_above(group, self.appearance(sign.spot, place.x - 6.0));
        }
    }
}

/// A vote is plain once its lane has a later one, and an old value while a question is open.
fn draw_pill(c: &mut Canvas, place: Area, kind: &SignKind, text: (String, Font), is_plain: bool) {
    let (radius, shape, class) = match kind {
        SignKind::Records(..) => (3.0, "record record-durable", "text-on-durable"),
        SignKind::Value(ZnodeValue { data: None, .. }) => (11.0, "znode znode-gone", "text-struck"),
        SignKind::Value(ZnodeValue { age, .. }) => match age {
            _ if is_plain => (11.0, "znode", ""),
            ValueAge::Initial => (11.0, "znode", ""),
            ValueAge::Applied => (11.0, "record record-committed", ""),
            ValueAge::Outdated => (11.0, "znode znode-orphan", ""),
        },
        _ if is_plain => (3.0, "ballot ballot-beaten", "text-quiet"),
        _ => (3.0, "fill-hue hue-lead", "text-reverse"),
    };
    c.rect(place, radius, shape);
    c.centered(place.center(), &text.0, text.1, class);
}

fn draw_symbol(c: &mut Canvas, place: Area, kind: &SignKind) {
    let center = place.center();
    match kind {
        SignKind::Quorum(Quorum {
            of: Decided::Commit(_),
            ..
        }) => {
            c.icon(StageIcon::Diamond.markup(), center, 24.0, "hue-committed");
        }
        SignKind::Crown => c.icon(
            CROWN,
            point(center.x, center.y + 1.0),
            24.0,
            "coronet hue-lead",
        ),
        SignKind::Icon(icon, hue) => {
            c.circle(center, 10.5, &format!("server-badge {hue}"));
            c.icon(icon.markup(), center, 16.0, "hue-paper");
        }
        SignKind::Dot => c.circle(center, 5.5, "server-badge hue-slate"),
        _ => c.circle(center, 6.5, "server-badge hue-lead"),
    }
}
