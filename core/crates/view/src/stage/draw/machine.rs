//! Draws the parts of servers and clients: the memory box, the disk, a server's name square (its token) and a client's speech
//! bubble.

use super::StageIcon;
use super::icon::CROWN;
use crate::stage::facts::state::ShownRole;
use crate::stage::layout::geometry::{Area, Coarse, point};
use crate::stage::layout::plan::Metrics;
use crate::stage::layout::width::bold;
use crate::stage::svg::Canvas;
use zablab_store::base::ServerId;

/// The square with a server's name. Its border, crown, ring and badge show the server's role and
/// state.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ServerToken {
    pub(crate) id: ServerId,
    pub(crate) role: ShownRole,
    pub(crate) is_observer: bool,
    /// Whether the server is neither a voter nor an observer, for example because it was removed or has not joined yet.
    pub(crate) is_outsider: bool,
    pub(crate) is_read_only: bool,
    pub(crate) is_frozen: bool,
    pub(crate) is_overtaken: bool,
    pub(crate) has_ring: bool,
}

impl ServerToken {
    pub(super) fn draw(&self, c: &mut Canvas, place: Area) {
        let (size, center) = (place.width, place.center());
        if self.has_ring {
            c.circle(center, size * 0.74, "server-ring");
        }
        let (class, crown) = match self.role {
            _ if self.is_overtaken => ("server-overtaken", Some("coronet coronet-open hue-loss")),
            ShownRole::Leader => ("server-leads", Some("coronet hue-lead")),
            ShownRole::Elected => ("server-leads", Some("coronet coronet-open hue-lead")),
            role if role.is_down() => ("server-off", None),
            _ if self.is_observer || self.is_outsider => ("server-observes", None),
            _ => ("", None),
        };
        if let Some(class) = crown {
            c.icon(CROWN, point(center.x, place.y + 1.0), size / 2.0, class);
        }
        c.rect(
            place,
            if self.is_observer {
                size / 2.0
            } else {
                size * 0.2
            },
            &format!("server {class}"),
        );
        if self.role == ShownRole::Leader && !self.is_overtaken && size > 32.0 {
            c.rect(
                place.inset(size * 0.1, size * 0.1),
                size * 0.12,
                "server-inner",
            );
        }
        let font = bold((size * if self.id.0 > 9 { 0.33 } else { 0.39 }).max(12.0));
        c.centered(
            center,
            &font.fitting(size - 3.0, &[self.id.to_string(), self.id.0.to_string()]),
            font,
            "",
        );
        let (icon, hue) = match self.role {
            _ if self.is_frozen => (StageIcon::Pause, "hue-slate"),
            _ if self.is_read_only => (StageIcon::Eye, "hue-volatile"),
            ShownRole::NoPower => (StageIcon::Bolt, "hue-loss"),
            ShownRole::Stopped => (StageIcon::Stop, "hue-slate"),
            ShownRole::Refuses => (StageIcon::Cross, "hue-loss"),
            _ => return,
        };
        let corner = point(
            place.right() - if size < 26.0 { 4.0 } else { 0.0 },
            place.y + 1.0,
        );
        c.circle(corner, size * 0.23, &format!("server-badge {hue}"));
        c.icon(icon.markup(), corner, size * 0.38, "hue-paper");
    }
}

pub(super) fn memory(c: &mut Canvas, place: Area, class: &str, m: &Metrics) {
    let radius = m.corner.min(place.width / 3.0);
    let (left, right, top, shoulder) = (place.x, place.right(), place.y, place.y + radius);
    let data = format_args!(
        "M{}L{}Q{} {}L{}Q{} {}L{}Z",
        point(left, place.bottom()),
        point(left, shoulder),
        point(left, top),
        point(left + radius, top),
        point(right - radius, top),
        point(right, top),
        point(right, shoulder),
        point(right, place.bottom())
    );
    c.path(&data, &format!("memory {class}"));
}

pub(super) fn disk(c: &mut Canvas, place: Area, m: &Metrics) {
    let radii = (place.width / 2.0, m.rim);
    let data = format_args!(
        "M{}V{}A{} 0 0 0 {}V{}Z",
        point(place.x, place.y),
        Coarse(place.bottom()),
        point(radii.0, radii.1),
        point(place.right(), place.bottom()),
        Coarse(place.y)
    );
    c.path(&data, "disk-body");
    c.ellipse(
        point(place.center().x, place.y),
        radii,
        "disk-body disk-lid",
    );
}

pub(super) fn bubble(c: &mut Canvas, place: Area, (name, class): (&str, &str), m: &Metrics) {
    let (middle, tail, bottom) = (place.center().x, place.height * 0.26, place.bottom());
    let corners = [
        point(middle - tail * 0.4, bottom),
        point(place.x, bottom),
        point(place.x, place.y),
        point(place.right(), place.y),
        point(place.right(), bottom),
        point(middle + tail * 0.8, bottom),
        point(middle - tail * 0.4, bottom + tail),
        point(middle - tail * 0.4, bottom),
    ];
    c.line(&corners, &format!("bubble {class}"));
    c.centered(place.center(), name, bold(m.font + 1.0), "");
}
