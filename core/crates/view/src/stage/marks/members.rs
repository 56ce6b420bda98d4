//! The member lists and the sites. Neighbours with the same list stand on one plate, so a difference shows as a break:
//!
//! ```text
//!    [S1]    [S2]    [S3]    [S4]    [S5]
//!   ( {S1, S2, S3} )( {S1, S2, S3, S4, S5} )
//! ```

use super::{Layer, Sheet, fitting};
use crate::stage::draw::{Shape, Words};
use crate::stage::facts::members::{Lists, SiteFaults};
use crate::stage::layout::columns::Column;
use crate::stage::layout::geometry::{Area, area, point};
use crate::stage::layout::width::bold;
use crate::stage::svg::Anchor;
use crate::stage::words;
use zablab_sim::protocol::Site;
use zablab_sim::world::End;
use zablab_store::model::Ensemble;

/// The lists of a run take these colours in turn.
const PLATES: [&str; 3] = ["plate-first", "plate-second", "plate-third"];

impl Sheet<'_> {
    pub(super) fn member_lists(&mut self) {
        let (plan, outline, state) = (self.plan, self.outline, &self.scene.state);
        let lists = |column: &Column| state.server(column.id).map(|it| &it.lists);
        let share_plate = |a: &Column, b: &Column| {
            let are_alike = lists(a).zip(lists(b)).is_some_and(|(a, b)| a.is_like(b));
            are_alike && outline.site_of(a.id) == outline.site_of(b.id)
        };
        for run in self.columns.servers.chunk_by(share_plate) {
            let ((left, right), (y, height)) = (span(run), plan.plate());
            if let Some(lists) = lists(&run[0]) {
                self.plate(run, area(left, y, right - left, height), lists);
            }
        }
    }

    /// Adds the active list, and to its right the pending one. If there is room for only one, it is the pending list, which
    /// is the news.
    fn plate(&mut self, run: &[Column], place: Area, lists: &Lists) {
        let (m, lang) = (self.plan.metrics, self.plan.lang);
        let (font, pad) = (bold(m.small), m.either(16.0, 3.0));
        let active = lists.active.ensemble();
        let mut old = words::member_list(active, lang);
        old.insert(
            0,
            say!(lang, "member list {it}", "成员列表 {it}"; it = old[0]),
        );
        let Some(pending) = lists.pending.as_ref().map(|it| it.ensemble()) else {
            let text = font.fitting(place.width - pad, &old);
            return self.member_list((run, "active"), place, text, active);
        };

        let new = words::member_list(pending, lang);
        let [old_word, new_word] = words::old_and_new(lang);
        let forms = || old[1..].iter().zip(&new);
        let long = forms().map(|(old, new)| {
            let new = say!(lang, "{new_word}, pending: {new}", "{new_word}（待定）：{new}"; new_word, new);
            (say!(lang, "{old_word}: {old}", "{old_word}：{old}"; old_word, old), new)
        });
        let short = forms().map(|(old, new)| (old.clone(), format!("→{new}")));
        let widths = |(old, new): &(String, String)| (font.width(old) + pad, font.width(new) + pad);
        let room = place.width - 3.0;
        let fits = |it: &(String, String)| widths(it).0 + widths(it).1 <= room;
        let Some(texts) = long.take(3).chain(short).find(fits) else {
            let texts: Vec<String> = new.iter().map(|it| format!("→{it}")).collect();
            let text = font.fitting(place.width - pad, &texts);
            return self.member_list((run, "pending"), place, text, pending);
        };
        let (first, second) = widths(&texts);
        let width = first + (room - first - second) / 2.0;
        let rest = area(place.x + width + 3.0, place.y, room - width, place.height);
        self.member_list((run, "active"), Area { width, ..place }, texts.0, active);
        self.member_list((run, "pending"), rest, texts.1, pending);
    }

    fn member_list(
        &mut self,
        (run, state): (&[Column], &'static str),
        place: Area,
        text: String,
        list: &Ensemble,
    ) {
        let nth = self.outline.lists.iter().position(|it| it == list);
        let shape = Shape::Plate {
            text,
            class: PLATES[nth.unwrap_or(0) % PLATES.len()],
            is_pending: state == "pending",
        };
        let servers: Vec<String> = run.iter().map(|it| it.id.to_string()).collect();
        let id = format!("{}/{}", servers.join("+"), words::numbers(&list.voters));
        // A plate belongs to its first server, so that it changes when the message with the new list arrives.
        let owner = Some(End::Server(run[0].id));
        self.add(owner, &format!("list/{state}"), (Layer::Card, place), shape)
            .data = Some(("members", id, state));
    }

    pub(super) fn sites(&mut self) {
        let outline = self.outline;
        let share_site = |a: &Column, b: &Column| outline.site_of(a.id) == outline.site_of(b.id);
        for run in self.columns.servers.chunk_by(share_site) {
            if let Some(at) = outline.site_of(run[0].id) {
                self.site(&outline.sites[at], span(run));
            }
        }
    }

    fn site(&mut self, site: &Site, (left, right): (f32, f32)) {
        let (plan, m, name) = (self.plan, self.plan.metrics, &site.name);
        let faults = self.scene.state.faults_of(site);
        let state = match faults {
            SiteFaults { is_off: true, .. } => "off",
            SiteFaults { is_cut: true, .. } => "cut",
            _ => "on",
        };
        let frame = plan.site_frame(left, right);
        let key = format!("site/{name}");
        self.add(None, &key, (Layer::Ground, frame), Shape::Site(faults))
            .data = Some(("site", name.clone(), state));

        // The page puts the site's two buttons at the right end of this line.
        let room = plan.site_label_room(frame);
        let class = if state == "on" {
            ""
        } else {
            "hue-loss text-hue"
        };
        let mut texts = words::site(name, faults, plan.lang);
        texts.push(bold(m.font).shortened(room, name));
        let words = fitting(bold(m.font), room, &texts, class);
        let anchor = Anchor::Start;
        let at = point(left + 2.0, plan.site_label_y());
        self.label(
            (None, &format!("{key}/name")),
            at,
            Words { anchor, ..words },
        );
    }
}

/// The left and right edge of neighbouring columns.
fn span(run: &[Column]) -> (f32, f32) {
    let last = &run[run.len() - 1];
    (run[0].x, last.x + last.width)
}
