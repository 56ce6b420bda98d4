//! What the marker of a message in flight says.

use std::sync::Arc;

use crate::Lang;
use crate::stage::facts::flights::InFlight;
use crate::stage::facts::sends::{DeliveryState, Send, joined};
use crate::stage::layout::outline::Outline;
use crate::stage::layout::plan::StagePlan;
use crate::stage::tag::{LabelForm, MessageLabel};

pub(super) const FORMS: usize = 3;

/// The messages as one, and how many of them its name does not cover.
fn summary(flights: &[&InFlight]) -> (Send, usize) {
    let (first, messages) = (&flights[0].send, flights.iter().flat_map(|it| &it.messages));
    let count = messages.clone().count();
    match () {
        () if count > 1
            && first.has_zxid()
            && messages.clone().all(|it| it.payload.word() == first.word) =>
        {
            let all = messages.map(|it| (Arc::clone(it), DeliveryState::UnderWay, 0));
            (joined(&Vec::from_iter(all), &[]).remove(0), 0)
        }
        () => (first.clone(), count - 1),
    }
}

/// The name for a screen reader.
pub(crate) fn name(flights: &[&InFlight], outline: &Outline, lang: Lang) -> String {
    let (send, more) = summary(flights);
    let whole = format!(
        "{} {}",
        send.name.get(lang),
        outline.label(send.detail(), lang)
    );
    match more {
        0 => whole.trim_end().to_owned(),
        _ => format!("{} +{more}", whole.trim_end()),
    }
}

/// The texts beside the icon, the longest first.
pub(super) fn of_marker(
    flights: &[&InFlight],
    plan: &StagePlan,
    outline: &Outline,
) -> [String; FORMS] {
    let (send, more) = summary(flights);
    let more = if more > 0 { " …" } else { "" };
    let [whole, short] = [LabelForm::Whole, LabelForm::Short]
        .map(|form| MessageLabel::in_form(&send, form, (plan, outline)).text + more);
    [whole, short, String::new()]
}
