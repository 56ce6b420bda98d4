//! Draws the list of one server's files at the right edge of the picture, the newest on top.

use super::{Layer, MarkCollector, fitting};
use crate::stage::draw::{Shape, TextBox};
use crate::stage::facts::listing::{FileState, Holds, ListedFile};
use crate::stage::layout::geometry::{Area, area, within};
use crate::stage::layout::width::{bold, regular};
use zablab_store::base::ServerId;

impl MarkCollector<'_> {
    /// Adds the list of the server's files. `most` is the number of files to reserve space for.
    pub(super) fn listing(&mut self, server: ServerId, most: usize) {
        let (m, lang, files) = (self.plan.metrics, self.plan.lang, &self.scene.listing);
        let (side, between) = (self.side(), m.either(4.0, 2.0));
        let lid = TextBox::height(1, &m) + 2.0 + 2.0 * between;
        let (low, high) = (m.small + 2.5 + between, TextBox::height(2, &m) + between);
        let room = side.height - lid - between;
        let pitch = within(room / most as f32, low, high);
        let fit = most.min((room / pitch + 0.01) as usize);
        let height = lid + between + pitch * fit as f32;
        let place = area(side.x, side.bottom() - height, side.width, height);

        let hidden = files.len().saturating_sub(fit);
        let name = say!(lang, "files of {server}", "{server} 的文件"; server);
        let names = match hidden {
            0 => [String::new(), name],
            _ => [
                say!(lang, "{name}, {hidden} more", "{name}，另 {hidden} 个"; name, hidden),
                format!("{name} +{hidden}"),
            ],
        };
        let lid = fitting(bold(m.small), place.width - 4.0, &names, "hue-slate");
        self.add(None, "files", (Layer::Machine, place), Shape::Cabinet(lid))
            .data = Some(("files", server.to_string(), ""));
        let inset = m.either(11.0, 5.0);
        let ids: Vec<String> = files
            .iter()
            .map(|it| format!("{server}/{}", it.name))
            .collect();
        for (nth, at) in self.kept(&ids, hidden).into_iter().enumerate() {
            let file = &files[at];
            let y = place.bottom() - between - pitch * (nth + 1) as f32;
            let own = area(place.x, y, place.width, pitch - between).inset(inset, 0.0);
            let (card, state) = self.file(file, own);
            let key = format!("files/{}", file.name);
            self.add(None, &key, (Layer::Card, own), Shape::Card(card))
                .data = Some(("file", ids[at].clone(), state));
        }
    }

    /// The card that is drawn for a file, and the value of the card's `data-state` attribute.
    fn file(&self, file: &ListedFile, place: Area) -> (TextBox, &'static str) {
        let (m, lang, room) = (self.plan.metrics, self.plan.lang, place.width - 3.0);
        let (class, tone, state) = match (file.state, file.holds) {
            (FileState::Whole, Holds::Tree(_)) => ("card-copy", "", "whole"),
            (FileState::Whole, _) => ("card-file", "", "whole"),
            (FileState::Unfinished, _) => ("card-open", "", "unfinished"),
            (FileState::NameUnforced, _) => ("card-unforced", "hue-volatile text-hue", "unforced"),
            (FileState::Damaged, _) => ("card-bad", "hue-loss text-hue", "damaged"),
            (FileState::Deleted, _) => ("card-deleted", "text-struck text-quiet", "deleted"),
        };
        let names = file.names(self.outline.zxids(), lang);
        let details = file.details(self.outline.zxids(), lang).into_iter();
        let details = details.filter(|_| !self.overlay.is_quiet);
        let details: Vec<String> = details.collect();
        let font = regular(m.small);
        let mut lines = if place.height + 0.5 >= TextBox::height(2, &m) {
            let below = match file.state {
                FileState::Whole | FileState::Deleted => "text-quiet",
                _ => tone,
            };
            vec![
                fitting(font, room, &names, tone),
                fitting(font, room, &details, below),
            ]
        } else {
            let colon = lang.pick(": ", "：");
            let long = details.iter().map(|it| format!("{}{colon}{it}", names[0]));
            let sign = if file.state == FileState::Damaged {
                "✕ "
            } else {
                ""
            };
            let short = names.iter().map(|it| format!("{sign}{it}"));
            let texts: Vec<String> = long.chain(short).chain(names.iter().cloned()).collect();
            vec![fitting(font, room, &texts, tone)]
        };
        lines.retain(|it| !it.text.is_empty());
        (TextBox { class, lines }, state)
    }
}
