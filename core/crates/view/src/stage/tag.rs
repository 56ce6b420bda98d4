//! The tag of a message, which is the label that travels along its arrow. It shows an icon, the message's name, and the records
//! that the message carries.

use std::rc::Rc;

use super::draw::StageIcon;
use super::facts::sends::{Send, is_answer, is_bad_news};
use super::layout::geometry::{Area, area, point};
use super::layout::outline::Outline;
use super::layout::plan::{Metrics, StagePlan};
use super::layout::width::bold;
use super::svg::{Canvas, Label, TextAnchor};
use super::words;
use crate::Text;
use zablab_sim::world::Payload;

/// The rounded label that shows the name of a message.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct MessageLabel {
    /// The type of the message, or `None` for a note that stands among messages.
    pub(crate) word: Option<&'static str>,
    pub(crate) is_struck: bool,
    pub(crate) hue: &'static str,
    icon: Option<StageIcon>,
    pub(crate) text: String,
    cargo: String,
    /// Keeps a label whose text changes from pushing its neighbours to and fro.
    pub(crate) least_width: f32,
}

/// How much the label of a message says.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum LabelForm {
    Whole,
    /// The write or the candidate if the message has one, since the icon tells its kind.
    Short,
    Name,
    Icon,
}

impl MessageLabel {
    pub(crate) fn in_form(
        send: &Send,
        form: LabelForm,
        (plan, outline): (&StagePlan, &Outline),
    ) -> Self {
        let mut label = Self::of(send, form != LabelForm::Whole, (plan, outline));
        let has_subject = match send.round {
            Some(_) => !outline.story.shows_rounds,
            None => send.has_zxid() || send.word == "request" && !outline.story.is_bare,
        };
        let detail = outline.label(send.detail(), plan.lang);
        match form {
            LabelForm::Icon => label.text.clear(),
            LabelForm::Short if has_subject && !detail.is_empty() => label.text = detail,
            _ => {}
        }
        label
    }

    pub(crate) fn of(send: &Send, is_short: bool, (plan, outline): (&StagePlan, &Outline)) -> Self {
        let (hue, icon) = look(send);
        let detail = if outline.story.is_bare {
            &send.about
        } else {
            send.detail()
        };
        let (name, about) = (send.name.get(plan.lang), outline.label(detail, plan.lang));
        let text = match () {
            () if let Some(round) = send.round.filter(|_| outline.story.shows_rounds) => {
                let round = words::round(round, plan.lang);
                let vote = if about.is_empty() { name } else { &about };
                match is_short {
                    true => round,
                    false => say!(plan.lang, "{round}: {vote}", "{round}：{vote}"; round, vote),
                }
            }
            () if is_short
                || about.is_empty()
                || outline.story.is_bare && send.word == "newleader" =>
            {
                name.to_owned()
            }
            // The Chinese detail text already contains the verb "votes", so the message's name is omitted.
            () if send.word == "notification" && plan.lang == crate::Lang::Zh => about,
            () => format!("{name} {about}"),
        };
        let cargo = send.cargo.as_ref().filter(|_| !is_short);
        let cargo = cargo.map_or_else(String::new, |it| outline.label(it, plan.lang));
        Self {
            word: Some(send.word),
            is_struck: false,
            hue,
            icon: Some(icon),
            text,
            cargo,
            least_width: 0.0,
        }
    }

    pub(crate) const fn note(hue: &'static str, icon: Option<StageIcon>, text: String) -> Self {
        Self {
            word: None,
            is_struck: false,
            hue,
            icon,
            text,
            cargo: String::new(),
            least_width: 0.0,
        }
    }

    fn indent(&self, m: &Metrics) -> f32 {
        m.tag * if self.icon.is_some() { 0.95 } else { 0.4 }
    }

    fn cargo_width(&self, m: &Metrics) -> f32 {
        if self.cargo.is_empty() {
            0.0
        } else {
            bold(m.small).width(&self.cargo) + 14.0
        }
    }

    pub(crate) fn width(&self, m: &Metrics) -> f32 {
        if self.text.is_empty() {
            return m.tag * 1.1;
        }
        let content = bold(m.font).width(&self.text) + self.cargo_width(m);
        (self.indent(m) + m.tag * 0.3 + content + 2.0).max(self.least_width)
    }

    /// The whole tag counts as text, because it hides what lies below it.
    pub(crate) fn label(&self, area: Area, m: &Metrics) -> Label {
        Label {
            text: self.text.clone(),
            area,
            size: m.font,
        }
    }

    pub(crate) fn draw(&self, place: Area, is_filled: bool, m: &Metrics) -> Rc<str> {
        let mut c = Canvas::default();
        let (y, left) = (place.center().y, place.x + self.indent(m));
        let (body, inside) = if is_filled {
            ("pill-filled", "hue-paper")
        } else {
            ("", self.hue)
        };
        c.rect(place, m.tag / 2.0, &format!("pill {body} {}", self.hue));
        if let Some(icon) = self.icon {
            c.icon(
                icon.markup(),
                point(place.x + m.tag * 0.55, y),
                m.tag * 0.62,
                inside,
            );
        }
        let struck = if self.is_struck { " text-struck" } else { "" };
        let width = bold(m.font).width(&self.text);
        c.centered(
            point(left + width / 2.0, y),
            &self.text,
            bold(m.font),
            &format!("text-hue {inside}{struck}"),
        );
        if !self.cargo.is_empty() {
            let cargo = area(
                left + width + 4.0,
                place.y + 3.0,
                self.cargo_width(m) - 6.0,
                m.tag - 6.0,
            );
            c.rect(cargo, 3.0, "record record-committed");
            c.text(
                cargo.center(),
                TextAnchor::Middle,
                &self.cargo,
                bold(m.small),
                "",
            );
        }
        c.content()
    }
}

/// The name and the colour class that the stage gives a message.
pub fn message_name(payload: &Payload) -> (Text, &'static str) {
    (
        words::message(payload).0,
        look_of(payload.word(), is_bad_news(payload), is_answer(payload)).0,
    )
}

pub(super) fn look(send: &Send) -> (&'static str, StageIcon) {
    look_of(send.word, send.is_bad_news, send.is_answer)
}

pub(super) fn look_of(word: &str, is_bad_news: bool, is_answer: bool) -> (&'static str, StageIcon) {
    match word {
        _ if is_bad_news => ("hue-loss", StageIcon::Cross),
        // An answer may be stale, so only a confirmed write gets a tick.
        _ if is_answer => ("hue-slate", StageIcon::Request),
        "proposal" => ("hue-volatile", StageIcon::Square),
        "ack" => ("hue-durable", StageIcon::Triangle),
        "commit" | "inform" | "commitandactivate" | "informandactivate" => {
            ("hue-committed", StageIcon::Diamond)
        }
        "notification" | "followerinfo" | "observerinfo" | "leaderinfo" | "ackepoch"
        | "newleader" | "uptodate" => ("hue-lead", StageIcon::Hexagon),
        "diff" => ("hue-copy", StageIcon::Plus),
        "snap" => ("hue-copy", StageIcon::Tree),
        "trunc" => ("hue-loss", StageIcon::Scissors),
        "reply" | "connected" => ("hue-committed", StageIcon::Tick),
        "event" => ("hue-slate", StageIcon::Bell),
        _ => ("hue-slate", StageIcon::Request),
    }
}
