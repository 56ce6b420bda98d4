//! Turns each shape of the stage into SVG that fills a given bounding box. It does not read the simulation's state.

mod client_view;
pub(crate) mod icon;
mod machine;
mod record;
mod storage;
mod tile;

pub(crate) use client_view::{Trail, ZnodeCard};
pub(crate) use icon::StageIcon;
pub(crate) use machine::ServerToken;
pub(crate) use record::RecordBox;
pub(crate) use storage::{SnapshotShape, TextBox};

pub(crate) use tile::{Tile, TileTrim};

use super::facts::members::SiteFaults;
use super::layout::geometry::{Area, Coarse, Fine, Point, Route, Track, area, point};
use super::layout::plan::Metrics;
use super::layout::width::{Font, bold, regular};
use super::svg::{Canvas, TextAnchor};
use super::tag::MessageLabel;
use zablab_sim::world::End;

/// The appearance of one element (a mark) of the stage. Its texts have already been chosen to fit. A `&'static str` field is
/// usually a CSS class.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Shape {
    Words(Words),
    Upright(&'static str),
    Icon(StageIcon, &'static str),
    Pill(String, &'static str),
    Memory(&'static str),
    Disk,
    /// The side lines of a disk. They are a separate shape so that they can be painted on top of a highlighted row.
    Walls,
    Token(ServerToken),
    Timeout(&'static str),
    Bubble(String, &'static str),
    /// A connection between two endpoints, which are opposite corners of its box.
    Link {
        lane: f32,
        is_broken: bool,
        is_slow: bool,
        is_of_client: bool,
    },
    /// A cut link between opposite corners of its box. Its middle is this far above the straight line.
    Arc(f32),
    /// The sign on the cut link between these ends.
    CutSign(StageIcon, (End, End)),
    /// The arrow of delayed messages, which is solid as far as they have come. It ignores its box.
    HeldWire {
        route: Route,
        reached: Option<f32>,
        hue: &'static str,
    },
    Tag(MessageLabel),
    Partition,
    /// The line between memory and disk.
    Boundary,
    Highlight,
    /// A patch that hides the highlight of a log row on one server, because that server has a different write in the row.
    Exception,
    Bracket,
    Entry(RecordBox),
    Snapshot(SnapshotShape),
    /// A box with a title at the top. It is used for the backup vault and the external store.
    Cabinet(Words),
    Card(TextBox),
    /// An arrow with the given colour class. It ignores its box.
    Arrow(Track, &'static str),
    /// A bracket that is as high as its box, and open towards the side on which the box extends.
    Brace,
    /// A straight line with the given CSS class.
    Line(&'static str),
    /// An outline around another mark, with the given CSS class.
    Frame(&'static str),
    /// A filled label with the given text and colour class.
    Flag(String, &'static str),
    /// An eye icon on a watched znode, with the name of the watching client.
    Watch(String),
    /// A bar with the given colour class that shows how much of a session timeout is left.
    Timer(&'static str),
    /// The line at which a log is truncated.
    Cut,
    Node(ZnodeShape),
    ZnodeCard(ZnodeCard),
    Trail(Trail),
    Tile(Tile),
    /// Straight lines through these points, with the given CSS class. It ignores its box.
    Polyline(Vec<Point>, &'static str),
    /// Three dots, one above the other, for omitted things whose number has no room.
    More,
    /// A placeholder for a voter or a log record. A filled slot has a text and a colour class.
    Slot(Option<(String, &'static str)>),
    /// An empty slot in a quorum count, labelled with the name of a voter that is still missing.
    Vacancy(String),
    /// A label with a member list, drawn below the servers that use this list.
    Plate {
        text: String,
        class: &'static str,
        is_pending: bool,
    },
    /// The frame around the servers of a site (data centre).
    Site(SiteFaults),
    /// The badge of a client that has a read-only session.
    ReadOnly,
    /// The vertical line in a row of voter slots that shows how many voters make a quorum.
    Post,
    Ballot(VoteFields),
    Candidate(String),
    /// The comparison sign between matching fields of two votes, which are drawn one above the other. It is `None` if the fields
    /// are equal, and `Some(true)` if the vote drawn below wins.
    Compared(Option<bool>),
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Words {
    pub(crate) text: String,
    pub(crate) font: Font,
    pub(crate) anchor: TextAnchor,
    pub(crate) class: &'static str,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct ZnodeShape {
    pub(crate) text: String,
    /// A second line, which is empty unless the value has no room beside the name.
    pub(crate) value: String,
    /// The start of the line from the parent to this znode, relative to the middle of the znode's upper edge.
    pub(crate) root: Point,
    pub(crate) is_ephemeral: bool,
    pub(crate) is_undecided: bool,
    pub(crate) is_orphan: bool,
    pub(crate) is_saved: bool,
    pub(crate) is_fresh: bool,
    pub(crate) is_gone: bool,
}

/// The fields of a vote in the order in which they are compared. The last one names the candidate.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct VoteFields {
    pub(crate) fields: [String; 3],
    pub(crate) size: f32,
    /// Whether the fields stand one below the other.
    pub(crate) is_stacked: bool,
    pub(crate) is_beaten: bool,
}

/// The SVG `<defs>` with the hatch patterns that the stage's CSS classes use. Include them once per page.
pub fn definitions() -> String {
    let pattern = |name: &str, step: u32| {
        format!(
            r#"<pattern id="stage-{name}" width="{step}" height="{step}" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><rect width="{step}" height="{step}" class="pattern-{name}"/><path d="M1 0V{step}" class="thread thread-{name}"/></pattern>"#
        )
    };
    let dots = concat!(
        r#"<pattern id="stage-fuzzy" width="5" height="5" patternUnits="userSpaceOnUse" "#,
        r#"patternTransform="rotate(45)"><rect width="5" height="5" class="pattern-fuzzy"/>"#,
        r#"<circle cx="2" cy="2" r=".9" class="dot-fuzzy"/></pattern>"#,
    );
    format!(
        "<defs>{}{}{dots}</defs>",
        pattern("durable", 5),
        pattern("off", 7)
    )
}

impl Shape {
    pub(crate) fn draw(&self, place: Area, level: f32, m: &Metrics) -> Canvas {
        let mut canvas = Canvas::default();
        let (c, center) = (&mut canvas, place.center());
        let (top_left, top_right) = (point(place.x, place.y), point(place.right(), place.y));
        match self {
            Self::Words(it) => c.text(center, it.anchor, &it.text, it.font, it.class),
            Self::Upright(word) => c.upright(center, word, regular(m.small), "text-quiet"),
            Self::Icon(icon, hue) => c.icon(icon.markup(), center, place.width, hue),
            Self::Pill(text, class) => {
                c.rect(place, place.height / 2.0, &format!("pill {class}"));
                c.centered(center, text, bold(m.small), &format!("text-hue {class}"));
            }
            Self::Memory(class) => machine::memory(c, place, class, m),
            Self::Disk => machine::disk(c, place, m),
            Self::Walls => {
                c.line(&[top_left, point(place.x, place.bottom())], "disk-wall");
                c.line(
                    &[top_right, point(place.right(), place.bottom())],
                    "disk-wall",
                );
            }
            Self::Token(token) => token.draw(c, place),
            Self::Timeout(hue) => {
                c.circle(center, place.width * 0.76, "timeout-track");
                let [x, y, radius] = [center.x, center.y, place.width * 0.76].map(Coarse);
                c.write(format_args!(
                    r#"<circle cx="{x}" cy="{y}" r="{radius}" class="timeout-left {hue}" pathLength="1" stroke-dasharray="{} 1" transform="rotate(-90 {center})"/>"#,
                    Fine(level)
                ));
            }
            Self::Bubble(name, class) => machine::bubble(c, place, (name, class), m),
            Self::Link {
                lane,
                is_broken,
                is_slow,
                is_of_client,
            } => {
                let route = Route {
                    from: top_left,
                    to: point(place.right(), place.bottom()),
                    lane: *lane,
                    radius: m.lane * 0.9,
                };
                if *is_of_client && !is_broken {
                    c.path(&route, "connection-client");
                }
                match (is_broken, is_slow) {
                    (true, _) => c.path(&route, "connection connection-broken"),
                    (false, true) => c.line(&route.wavy(), "connection connection-slow"),
                    (false, false) => c.path(&route, "connection"),
                }
            }
            Self::Arc(rise) => {
                let (bend, end) = (
                    point(center.x, center.y - 2.0 * rise),
                    point(place.right(), place.bottom()),
                );
                c.path(&format_args!("M{top_left}Q{bend} {end}"), "cut-link");
            }
            Self::CutSign(icon, _) => {
                c.circle(center, place.width * 0.55, "fill-paper");
                c.icon(icon.markup(), center, place.width * 0.9, "hue-loss");
            }
            Self::HeldWire {
                route,
                reached,
                hue,
            } => {
                c.path(route, &format!("flow flow-ahead {hue}"));
                if let Some(reached) = *reached {
                    c.write(format_args!(
                        r#"<path d="{route}" stroke-dasharray="{} 9999" class="flow {hue}"/>"#,
                        Coarse(reached)
                    ));
                    arrowhead(c, route, &format!("pill {hue}"), m);
                }
            }
            Self::Tag(tag) => {
                c.write(format_args!("{}", tag.draw(place, !tag.is_struck, m)));
                c.labels.push(tag.label(place, m));
            }
            Self::Partition => {
                let (step, reach) = (m.either(16.0, 11.0), m.either(6.0, 3.0));
                let corner = |at: u32| {
                    point(
                        place.x + [0.0, 1.0, -1.0, 0.5, -1.0, 1.0, -0.5][at as usize % 7] * reach,
                        place.y + step * at as f32,
                    )
                };
                let corners: Vec<Point> = (0..=(place.height * level / step) as u32)
                    .map(corner)
                    .collect();
                c.line(&corners, "partition");
            }
            Self::Boundary => c.line(&[top_left, top_right], "boundary"),
            Self::Highlight => c.rect(place, 3.0, "highlight"),
            Self::Exception => c.rect(place, 0.0, "exception"),
            Self::Bracket => {
                let up = place.y - m.either(9.0, 5.0);
                c.line(
                    &[
                        point(place.x, up),
                        top_left,
                        top_right,
                        point(place.right(), up),
                    ],
                    "bracket",
                );
            }
            Self::Entry(entry) => entry.draw(c, place, m),
            Self::Snapshot(snapshot) => snapshot.draw(c, place, m),
            Self::Cabinet(name) => storage::cabinet(c, place, name, m),
            Self::Card(card) => card.draw(c, place, m),
            Self::Arrow(track, hue) => storage::arrow(c, track, level, hue),
            Self::Brace => c.line(
                &[
                    top_right,
                    top_left,
                    point(place.x, place.bottom()),
                    point(place.right(), place.bottom()),
                ],
                "bracket",
            ),
            Self::Line(class) => {
                let end = point(
                    place.x + place.width * level,
                    place.y + place.height * level,
                );
                c.line(&[top_left, end], class);
            }
            Self::Frame(class) => c.rect(place, m.either(10.0, 6.0), class),
            Self::Flag(text, hue) => {
                c.rect(place, 4.0, &format!("fill-hue {hue}"));
                c.centered(center, text, bold(m.small), "text-reverse");
            }
            Self::Watch(name) => {
                c.rect(place, place.height / 2.0, "watch");
                let eye = point(place.x + place.height * 0.65, center.y);
                c.icon(
                    StageIcon::Eye.markup(),
                    eye,
                    place.height * 0.85,
                    "hue-paper",
                );
                let at = point(center.x + place.height * 0.5, center.y);
                c.centered(at, name, bold(m.small), "text-reverse");
            }
            Self::Timer(hue) => {
                c.rect(place, place.height / 2.0, "timer-track");
                let left = Area {
                    width: place.width * level,
                    ..place
                };
                c.rect(left, place.height / 2.0, &format!("fill-hue {hue}"));
            }
            Self::Cut => {
                c.line(
                    &[top_left, point(place.x + place.width * level, place.y)],
                    "truncation",
                );
                c.circle(top_left, m.tag * 0.4, "fill-paper");
                c.icon(
                    StageIcon::Scissors.markup(),
                    top_left,
                    m.tag * 0.62,
                    "hue-loss",
                );
            }
            Self::Node(node) => node.draw(c, place, m),
            Self::ZnodeCard(card) => card.draw(c, place),
            Self::Trail(trail) => trail.draw(c, place, level, m),
            Self::Tile(tile) => tile.draw(c, place),
            Self::Polyline(corners, class) => c.line(corners, class),
            Self::More => {
                for down in [-4.5, 0.0, 4.5] {
                    c.circle(point(center.x, center.y + down), 1.4, "fill-hue hue-slate");
                }
            }
            Self::Slot(None) => c.rect(place, 3.0, "vacancy"),
            Self::Slot(Some((text, hue))) => {
                c.rect(place, 3.0, &format!("fill-hue {hue}"));
                c.centered(center, text, bold(m.small), "text-reverse");
            }
            Self::Vacancy(name) => {
                c.rect(place, 3.0, "vacancy");
                c.centered(center, name, regular(m.small), "text-quiet");
            }
            Self::Plate {
                text,
                class,
                is_pending,
            } => {
                let pending = if *is_pending {
                    "list-plate-pending"
                } else {
                    ""
                };
                c.rect(place, 4.0, &format!("list-plate {class} {pending}"));
                c.centered(center, text, bold(m.small), "");
            }
            Self::Site(faults) => {
                let off = if faults.is_off { "site-off" } else { "" };
                let cut = if faults.is_cut { "site-cut" } else { "" };
                c.rect(place, m.either(16.0, 8.0), &format!("site {off} {cut}"));
            }
            Self::ReadOnly => {
                c.circle(center, place.width / 2.0, "server-badge hue-volatile");
                c.icon(
                    StageIcon::Eye.markup(),
                    center,
                    place.width * 0.82,
                    "hue-paper",
                );
            }
            Self::Post => c.line(
                &[
                    point(place.x, place.y - 2.0),
                    point(place.x, place.bottom() + 2.0),
                ],
                "post",
            ),
            Self::Ballot(ballot) => ballot.draw(c, place),
            Self::Candidate(text) => {
                c.rect(place, 4.0, "fill-hue hue-lead");
                c.centered(center, text, bold(m.font), "text-reverse");
            }
            Self::Compared(None) => c.path(
                &format_args!("M{}h10m0 4h-10", point(center.x - 5.0, center.y - 2.0)),
                "equals",
            ),
            Self::Compared(Some(is_lower)) => {
                let (base, tip) = if *is_lower {
                    (place.y, place.bottom())
                } else {
                    (place.bottom(), place.y)
                };
                c.line(
                    &[
                        point(place.x, base),
                        point(place.right(), base),
                        point(center.x, tip),
                    ],
                    "fill-ink",
                );
            }
        }
        canvas
    }
}

impl ZnodeShape {
    fn draw(&self, c: &mut Canvas, place: Area, m: &Metrics) {
        let center = place.center();
        if self.root.y < 0.0 && !self.is_orphan {
            let (root, bend) = (
                point(center.x + self.root.x, place.y + self.root.y),
                place.y + self.root.y / 2.0,
            );
            c.path(
                &format_args!(
                    "M{root}C{} {} {}",
                    point(root.x, bend),
                    point(center.x, bend),
                    point(center.x, place.y)
                ),
                "twig",
            );
        }
        let (class, text) = match () {
            () if self.is_gone => ("znode-gone", "hue-loss text-hue"),
            () if self.is_orphan => ("znode-orphan", "hue-loss text-hue"),
            () if self.is_undecided => ("record-durable", "text-on-durable"),
            () if self.is_fresh => ("znode-fresh", ""),
            () if self.is_saved => ("znode-saved", ""),
            () => ("", ""),
        };
        let ephemeral = if self.is_ephemeral {
            "znode-ephemeral"
        } else {
            ""
        };
        c.rect(
            place,
            m.either(16.0, 9.5),
            &format!("znode {class} {ephemeral}"),
        );
        let font = Font {
            size: m.small,
            is_bold: self.is_fresh,
        };
        let half = if self.value.is_empty() {
            0.0
        } else {
            m.small / 2.0 + 0.5
        };
        c.centered(point(center.x, center.y - half), &self.text, font, text);
        c.centered(point(center.x, center.y + half), &self.value, font, text);
        if self.is_gone {
            strike(c, place.inset(4.0, 0.0), "hue-loss");
        }
    }
}

impl VoteFields {
    fn draw(&self, c: &mut Canvas, place: Area) {
        // The fields have equal widths, so that two votes line up, unless a text needs more.
        let mut widths = [0, 1, 2].map(|at| bold(self.size).width(&self.fields[at]));
        if widths.iter().all(|it| it + 2.0 <= place.width / 3.0) {
            widths = [0.0; 3];
        }
        let spare = (place.width - widths.iter().sum::<f32>()) / 3.0;
        let field = |at: usize| match self.is_stacked {
            true => area(
                place.x,
                place.y + place.height / 3.0 * at as f32,
                place.width,
                place.height / 3.0,
            ),
            false => area(
                place.x + widths[..at].iter().sum::<f32>() + spare * at as f32,
                place.y,
                widths[at] + spare,
                place.height,
            ),
        };
        c.rect(
            place,
            4.0,
            if self.is_beaten {
                "ballot ballot-beaten"
            } else {
                "ballot"
            },
        );
        if !self.is_beaten {
            c.rect(field(2), 3.0, "fill-hue hue-lead");
        }
        for (at, text) in self.fields.iter().enumerate() {
            if at > 0 {
                let (own, before) = (field(at), field(at - 1));
                c.line(
                    &[point(own.x, own.y), point(before.right(), before.bottom())],
                    "divider",
                );
            }
            let class = if at == 2 && !self.is_beaten {
                "text-reverse"
            } else {
                ""
            };
            c.centered(
                field(at).center(),
                text,
                Font {
                    size: self.size,
                    is_bold: at == 2,
                },
                class,
            );
        }
    }
}

pub(crate) fn arrowhead(c: &mut Canvas, route: &Route, class: &str, m: &Metrics) {
    let (tip, length) = (route.to, route.length());
    let (size, back) = (m.either(12.0, 8.0), route.at(length - m.either(12.0, 8.0)));
    let (dx, dy) = ((tip.x - back.x) * 0.55, (tip.y - back.y) * 0.55);
    let tip = point(tip.x + dx / size * 4.0, tip.y + dy / size * 4.0);
    c.line(
        &[
            tip,
            point(back.x - dy, back.y + dx),
            point(back.x + dy, back.y - dx),
            tip,
        ],
        class,
    );
}

fn strike(c: &mut Canvas, place: Area, hue: &str) {
    let (middle, rise) = (place.center().y, place.height * 0.25);
    c.line(
        &[
            point(place.x, middle + rise),
            point(place.right(), middle - rise),
        ],
        &format!("struck-out {hue}"),
    );
}
