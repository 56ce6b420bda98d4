//! Draws the servers as tabs. Each shows its last record, so that a majority stays visible.

use super::focus::StoragePress;
use super::sheet::{Ink, Sheet};
use super::tape::record_style;
use crate::panels::inspect::target::Target;
use crate::stage::draw::{Shape, TileTrim};
use crate::stage::facts::people::StatusTone;
use crate::stage::facts::state::{RecordLook, Server, ShownRole};
use crate::stage::layout::geometry::{Area, area, point};
use crate::stage::marks::{Layer, client_status, role_words, server_state, server_token};
use crate::stage::svg::TextAnchor;
use crate::stage::words;
use zablab_sim::world::End;

const TAB_MAX: f32 = 190.0;

impl Sheet<'_> {
    /// Returns the place of the shown server's tab.
    pub(super) fn draw_tabs(&mut self) -> Area {
        let (subject, row) = (self.subject, self.heights.tabs);
        let count = subject.scene.state.in_service().count().max(1) as f32;
        let width = (row.width / count).min(TAB_MAX);
        let mut own = area(row.x, row.y, 0.0, row.height);
        for (nth, server) in subject.scene.state.in_service().enumerate() {
            let place = area(row.x + width * nth as f32, row.y, width, row.height);
            self.draw_tab(server, place);
            let (id, name) = (server.id, server.id.to_string());
            if id == subject.server.id {
                own = place;
                let said = say!(self.lang, "server {id}", "服务器 {id}"; id);
                self.menu(Target::Server(id), (name, said), place.inset(4.0, 4.0));
            } else {
                let said = say!(self.lang, "Show the files of {id}", "查看 {id} 的文件"; id);
                self.button(
                    ("storage-tab", name),
                    said,
                    place.inset(4.0, 4.0),
                    StoragePress::Tab(id),
                );
            }
        }
        self.draw_client(row.x + width * count + 8.0);
        own
    }

    fn draw_tab(&mut self, server: &Server, place: Area) {
        let (subject, id, lang) = (self.subject, server.id, self.lang);
        let (state, side) = (
            &subject.scene.state,
            (place.height - 12.0).clamp(23.0, 30.0),
        );
        let y = place.bottom() - side / 2.0 - (place.height - side) * 0.25;
        let square = Area::around(point(place.x + 6.0 + side / 2.0, y), side, side);
        let token = Shape::Token(server_token(state, server));
        let mark = self.add(&format!("{id}/token"), (Layer::Token, square), token);
        (mark.owner, mark.data) = (
            Some(End::Server(id)),
            Some(("server", id.to_string(), server_state(server))),
        );
        self.taken.push(square);
        if id != subject.server.id {
            self.point_at(&id.to_string(), square);
        }
        let last = server
            .records
            .last()
            .map(|it| (it.zxid, it.look, it.is_durable));
        let in_snapshot = server.snapshot.filter(|it| it.counter() > 0);
        let last = last.max(
            in_snapshot
                .map(|it| (it, RecordLook::InSnapshot, true))
                .filter(|it| Some(it.0) > last.map(|it| it.0)),
        );
        let mut x = square.right() + 8.0;
        if let Some((zxid, look, is_durable)) = last {
            let (class, ink) = record_style(subject.evident(look), is_durable, false);
            let words = self.words(
                &[self.zxid(zxid), zxid.counter().to_string()],
                ink,
                place.right() - x - 12.0,
            );
            let chip = area(x, y - 11.0, words.font.width(&words.text) + 10.0, 22.0);
            if !words.text.is_empty() {
                self.tile(
                    &format!("{id}/last"),
                    (Layer::Record, chip),
                    (class, TileTrim::Plain),
                    vec![words],
                );
                x = chip.right() + 7.0;
            }
        }
        let said = match (server.role, server.disk_fault, last) {
            (
                ShownRole::Leader | ShownRole::Follower | ShownRole::Observer | ShownRole::Peer,
                fault,
                last,
            ) if !server.is_frozen => {
                let is_news =
                    |it: &(_, RecordLook, _)| it.1 < RecordLook::Committed && subject.shows_data();
                let look = last
                    .filter(is_news)
                    .map(|it| words::look(it.1, it.2, false, lang));
                fault
                    .map(|it| words::disk_fault(it, lang))
                    .or(look)
                    .unwrap_or_default()
            }
            _ => role_words(state, server, lang),
        };
        self.text(
            &format!("{id}/role"),
            (x..place.right() - 4.0, y, TextAnchor::Start),
            &said,
            Ink::QUIET,
        );
    }

    /// Says what the most recently active client does, right of the tabs.
    fn draw_client(&mut self, left: f32) {
        let (subject, row, lang) = (self.subject, self.heights.tabs, self.lang);
        let outline = &subject.shot.outline;
        let mut people = subject.scene.people.iter();
        let Some(person) = people.find(|it| outline.clients.iter().any(|(id, _)| *id == it.id))
        else {
            return;
        };
        let (status, tone) = client_status(person, &subject.shot.overlay);
        let (name, colon) = (person.name.get(lang), lang.pick(": ", "："));
        let mut texts = Vec::new();
        for status in status.iter().map(|it| outline.label(it, lang)) {
            let does = person.does.iter().map(|it| outline.label(it, lang));
            texts.extend(
                does.filter(|it| !it.is_empty())
                    .map(|does| format!("{name}{colon}{does} · {status}")),
            );
            texts.push(format!("{name}{colon}{status}"));
        }
        let ink = if tone == StatusTone::Bad {
            Ink::LOSS
        } else {
            Ink::QUIET
        };
        let place = (
            left..row.right() - 4.0,
            row.center().y + 2.0,
            TextAnchor::End,
        );
        if let Some(place) = self.text("client", place, &texts, ink) {
            let id = &person.name_in_script;
            let name = say!(lang, "client {id}", "客户端 {id}"; id);
            self.menu(
                Target::Client(person.id),
                (format!("client-{id}"), name),
                place,
            );
        }
    }
}
