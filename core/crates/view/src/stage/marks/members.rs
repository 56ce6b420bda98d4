//! Draws the member lists and the sites (data centres). Adjacent servers with the same member list share one plate, a bar below
//! them that names the list, so a disagreement shows as a gap between plates:
//!
//! ```text
//!    [S1]    [S2]    [S3]    [S4]    [S5]
//!   ( {S1, S2, S3} )( {S1, S2, S3, S4, S5} )
//! ```

use super::{Layer, MarkCollector, fitting};
use crate::stage::draw::{Shape, Words};
use crate::stage::facts::members::{Lists, MemberList, SiteFaults};
use crate::stage::layout::columns::ServerColumn;
use crate::stage::layout::geometry::{Area, area, point};
use crate::stage::layout::width::bold;
use crate::stage::svg::TextAnchor;
use crate::stage::words;
use crate::telling::moves::notation;
use zablab_sim::protocol::Site;
use zablab_sim::world::End;

/// The CSS classes that colour the member lists. The distinct lists of a run cycle through them.
const PLATES: [&str; 3] = ["list-plate-first", "list-plate-second", "list-plate-third"];

impl MarkCollector<'_> {
    pub(super) fn member_lists(&mut self) {
        let (plan, outline, state) = (self.plan, self.outline, &self.scene.state);
        let lists = |column: &ServerColumn| state.server(column.id).map(|it| &it.lists);
        let share_plate = |a: &ServerColumn, b: &ServerColumn| {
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

    /// Adds the bar that names the member list shared by the adjacent servers in `run`. During a reconfiguration it names the
    /// active and the pending list, or only the pending one if that is all that fits.
    fn plate(&mut self, run: &[ServerColumn], place: Area, lists: &Lists) {
        let (m, lang) = (self.plan.metrics, self.plan.lang);
        let (active, pending) = (
            lists.active.ensemble(),
            lists.pending.as_ref().map(MemberList::ensemble),
        );
        let texts = match pending {
            Some(pending) => words::change_of_list(active, pending, lang),
            None => words::titled_list(active, lang),
        };
        let nth = self.outline.lists.iter().position(|it| it == active);
        let shape = Shape::Plate {
            text: bold(m.small).fitting(
                place.width - m.either(12.0, 3.0).min(place.width / 20.0),
                &texts,
            ),
            class: PLATES[nth.unwrap_or(0) % PLATES.len()],
            is_pending: pending.is_some(),
        };
        let servers: Vec<String> = run.iter().map(|it| it.id.to_string()).collect();
        let voters: Vec<String> = lists
            .all()
            .map(|it| notation::numbers(&it.ensemble().voters))
            .collect();
        let id = format!("{}/{}", servers.join("+"), voters.join("→"));
        let state = if pending.is_some() {
            "pending"
        } else {
            "active"
        };
        // Tie the bar to its leftmost server, so that it changes when the message with the new list reaches that server.
        let owner = Some(End::Server(run[0].id));
        self.add(owner, "plate", (Layer::Card, place), shape).data = Some(("members", id, state));
    }

    pub(super) fn sites(&mut self) {
        let outline = self.outline;
        let share_site =
            |a: &ServerColumn, b: &ServerColumn| outline.site_of(a.id) == outline.site_of(b.id);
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
        let anchor = TextAnchor::Start;
        let at = point(left + 2.0, plan.site_label_y());
        self.label(
            (None, &format!("{key}/name")),
            at,
            Words { anchor, ..words },
        );
    }
}

/// The left edge of the first column in `run` and the right edge of the last.
fn span(run: &[ServerColumn]) -> (f32, f32) {
    let last = &run[run.len() - 1];
    (run[0].x, last.x + last.width)
}
