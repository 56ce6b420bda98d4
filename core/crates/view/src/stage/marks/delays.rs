//! Draws the messages that a delay holds up: in a row beside their receiver, behind a clock.

use super::{End, Layer, MarkCollector, fitting};
use crate::stage::draw::{Shape, StageIcon};
use crate::stage::facts::delays::WaitingLine;
use crate::stage::layout::geometry::{Area, Route, point, within};
use crate::stage::layout::width::bold;
use crate::stage::tag::MessageLabel;
use crate::words::outcome::lasting;
use zablab_store::base::Duration;
use zablab_store::phrase::Phrase;

const BETWEEN: f32 = 2.0;
/// The clock has room for this time, so that the messages behind it stand still as it runs down.
const WIDEST_TIME: Duration = Duration::from_ms(888);
/// The width that a row may have even if its wire is shorter.
const OVERHANGING: f32 = 270.0;

/// How much a row says. Each form leaves out more than the one before it.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
enum Form {
    Whole,
    ShortTime,
    NoHeartbeats,
    NoZxids,
    NoTime,
    FirstNamed,
    FirstOnly,
    Icons,
}

const FORMS: [Form; 8] = [
    Form::Whole,
    Form::ShortTime,
    Form::NoHeartbeats,
    Form::NoZxids,
    Form::NoTime,
    Form::FirstNamed,
    Form::FirstOnly,
    Form::Icons,
];

/// The text beside the clock or the cross, in a long and a short form.
pub(crate) fn delay_words(line: &WaitingLine) -> [Phrase; 2] {
    words_for(line.left)
}

fn words_for(left: Option<Duration>) -> [Phrase; 2] {
    match left {
        None => [
            phrase!("lost while waiting", "等待中丢失"),
            phrase!("lost", "丢失"),
        ],
        Some(left) if left.as_ms() == 0 => [
            phrase!("the delay is over", "延迟结束"),
            phrase!("due", "将到达"),
        ],
        Some(left) => [
            phrase!("delayed, {left} to go", "延迟中，还剩 {left}"; left = lasting(left)),
            lasting(left),
        ],
    }
}

impl MarkCollector<'_> {
    pub(super) fn waiting_lines(&mut self) {
        let plan = self.plan;
        let signs = self
            .marks
            .iter()
            .filter(|it| matches!(it.shape, Shape::CutSign(..)));
        let mut taken: Vec<Area> = signs.map(|it| it.area).collect();
        for line in &self.scene.waiting {
            let found = FORMS.into_iter().find_map(|form| {
                let tags = self.waiting_tags(line, form);
                let width = tags
                    .iter()
                    .map(|it| it.width(&plan.metrics) + BETWEEN)
                    .sum();
                let path = self.columns.path_of(plan, &line.sends[0])?;
                // Beyond its own stretch, a row would hide the messages on the close wires below.
                let is_crowded = self.scene.draws_all_messages && self.columns.servers.len() > 3;
                if is_crowded
                    && form < Form::Icons
                    && width > (path.stretch.1 - path.stretch.0).abs() * 1.3
                {
                    return None;
                }
                let (mut route, level) = (path.route, path.rest_y(plan.metrics.tag));
                if is_crowded {
                    let (a, b) = path.stretch;
                    route.to.x = within(
                        route.to.x,
                        a.min(b) - route.radius / 2.0,
                        a.max(b) + route.radius / 2.0,
                    );
                }
                let place = self.waiting_place(
                    Route {
                        lane: level,
                        ..route
                    },
                    width,
                    form,
                    &taken,
                )?;
                Some((tags, path, place, form))
            });
            if let Some((tags, path, place, form)) = found {
                taken.push(place.inset(-4.0, 0.0));
                self.waiting_line(line, tags, path.route, place);
                if form >= Form::NoTime {
                    let time = self.outline.label(&delay_words(line)[1], plan.lang);
                    match path.is_upward {
                        true => self.note_on_link(line.ends.0, path.route, time),
                        false => self.note_on_link(line.ends.1, path.reversed().route, time),
                    }
                }
            }
        }
    }

    /// Writes a time beside the server at which `route` begins, where no wire runs.
    pub(super) fn note_on_link(&mut self, end: End, route: Route, text: String) {
        let (m, toward) = (self.plan.metrics, (route.to.x - route.from.x).signum());
        let End::Server(id) = end else { return };
        let room = self
            .columns
            .server(id)
            .map_or(0.0, |it| it.width - it.token);
        let words = fitting(bold(m.small), room, &[text], "");
        let x = route.from.x + toward * (m.token + words.font.width(&words.text) + 8.0) / 2.0;
        let at = point(x, self.plan.memory_top - m.small * 0.75);
        // There is room for one note, and a delay's comes after that of a slow link.
        self.marks.retain(|it| *it.key != format!("{id}/link-time"));
        if let Some(mark) = self.label((Some(end), "link-time"), at, words) {
            mark.is_optional = true;
        }
    }

    /// The labels of a row, from the receiver backwards.
    fn waiting_tags(&self, line: &WaitingLine, form: Form) -> Vec<MessageLabel> {
        let (plan, outline) = (self.plan, self.outline);
        let time = |left: Option<Duration>| match form < Form::NoTime {
            true => outline.label(&words_for(left)[usize::from(form > Form::Whole)], plan.lang),
            false => String::new(),
        };
        let clock = |left| MessageLabel::note("pill-fault", Some(StageIcon::Clock), time(left));
        let mut tags = vec![match line.left {
            Some(_) => clock(line.left),
            None => MessageLabel::note("hue-loss", Some(StageIcon::Cross), time(None)),
        }];
        if line.left.is_some() {
            tags[0].least_width = clock(Some(WIDEST_TIME)).width(&plan.metrics);
        }
        let shown = if form < Form::FirstOnly {
            line.sends.len()
        } else {
            1
        };
        for send in &line.sends[..shown] {
            let tag = tags.push_mut(MessageLabel::of(
                send,
                form >= Form::NoZxids,
                (plan, outline),
            ));
            tag.is_struck = line.left.is_none();
            if form == Form::Icons || form == Form::FirstNamed && send.id != line.sends[0].id {
                tag.text.clear();
            }
        }
        let rest = match (line.sends.len() - shown, line.heartbeats) {
            (n @ 1.., _) => format!("+{n}"),
            (_, n) if n == 0 || form >= Form::NoHeartbeats => return tags,
            (_, 1) => plan.lang.pick("1 heartbeat", "1 次心跳").to_owned(),
            (_, n) => say!(plan.lang, "{n} heartbeats", "{n} 次心跳"; n),
        };
        tags.push_mut(MessageLabel::note("hue-slate", None, rest))
            .is_struck = line.left.is_none();
        tags
    }

    /// The free place on the wire that is nearest to the receiver.
    fn waiting_place(&self, route: Route, width: f32, form: Form, taken: &[Area]) -> Option<Area> {
        let (plan, back) = (self.plan, route.from.x - route.to.x);
        let spare = back.abs() - width - route.radius;
        let share = plan.width * 0.62 / self.scene.waiting.len() as f32;
        let may_overhang = form > Form::Whole && width <= OVERHANGING.min(share);
        if spare < 0.0 && !may_overhang && form < Form::FirstOnly {
            return None;
        }
        let nearest = (width + route.radius + spare.min(0.0)) / 2.0;
        let reach = if form == Form::Icons {
            plan.width
        } else {
            spare
        };
        let mut places = (0..=(reach / 4.0) as u32).map(|step| {
            let x = route.to.x + back.signum() * (nearest + 4.0 * step as f32);
            let x = within(x, width / 2.0, plan.width - width / 2.0);
            Area::around(point(x, route.lane), width, plan.metrics.tag)
        });
        places.find(|place| !taken.iter().any(|it| it.overlaps(*place)))
    }

    fn waiting_line(
        &mut self,
        line: &WaitingLine,
        tags: Vec<MessageLabel>,
        route: Route,
        row: Area,
    ) {
        let (m, first) = (self.plan.metrics, line.sends[0].id);
        let back = (route.from.x - route.to.x).signum();
        let (state, owner) = match line.left {
            Some(_) => ("waits", Some(line.ends.0)),
            None => ("lost", None),
        };
        let wire = Shape::HeldWire {
            route,
            reached: line.left.map(|_| route.distance_to(row.center().x)),
            hue: if line.left.is_some() {
                tags[1].hue
            } else {
                "hue-slate"
            },
        };
        self.add(
            None,
            &format!("message{first}/held"),
            (Layer::Outline, Area::default()),
            wire,
        )
        .owner = owner;
        let mut x = row.center().x - back * row.width / 2.0;
        for (nth, tag) in tags.into_iter().enumerate() {
            let width = tag.width(&m);
            let place = Area::around(
                point(x + back * (width + BETWEEN) / 2.0, row.center().y),
                width,
                m.tag,
            );
            x += back * (width + BETWEEN);
            let id = tag.word.map(|_| line.sends[nth - 1].id);
            let key = match id {
                Some(id) => format!("message{id}/waits"),
                None => format!("message{first}/note{}", nth.min(1)),
            };
            let mark = self.add(None, &key, (Layer::Message, place), Shape::Tag(tag));
            mark.owner = owner;
            if let Some(id) = id {
                mark.data = Some(("message", id.to_string(), state));
                mark.source = Some(Area::around(point(route.from.x, route.lane), m.tag, m.tag));
            }
        }
    }
}
