//! The client's view, the second layout of the stage: one committed tree, the clients, and the ensemble folded into a strip.
//!
//! ```text
//!                   ( /lock )            [S1][S2][S3]
//!            ╭──────────┴─────────╮
//!     ( n-0000000000 )     ( n-0000000001 )
//!            ╰──── watch of b ────╮
//!     [a] holds the lock         [b] waits for a
//! ```
//!
//! `content` words the facts, `regions` and `tree` place them, and `parts` and `lines` turn them into marks. A move has three
//! phases: requests travel, the tree changes, and then replies and notifications travel.

mod content;
mod lines;
mod parts;
mod regions;
mod tree;

pub use tree::TreeScroll;

pub use regions::CONSOLE_COLUMNS;

use super::animation::Animation;
use super::change::{drawn, paired};
use super::facts::scene::Scene;
use super::layout::plan::{StagePlan, WIDTH_MIN};
use super::marks::{Entrance, Mark, role_words, store_words};
use super::shot::Shot;
use super::table::Table;
use super::timing::CHANGE;
use crate::Lang;
use content::{Content, Status, Znode, ZnodeLook};
use parts::Sheet;
use regions::Regions;
use tree::TreeLayout;
use zablab_sim::world::End;

/// The time that a message takes, in milliseconds.
const FLIGHT: f32 = 700.0;
/// A larger box shows the picture enlarged.
const LARGEST: (f32, f32) = (1_220.0, 420.0);

/// What happens if the tree is too large for the box.
#[derive(Clone, Copy)]
pub(crate) enum Overflow {
    Grows,
    /// The tree begins with this row, or else shows its last change.
    Scrolls(Option<usize>),
}

pub(crate) struct ClientPicture<'a>(Content<'a>);

/// When the requests have arrived, and when the replies and notifications have.
fn arrivals(scene: &Scene) -> (f32, f32) {
    let side = scene.client_side.iter();
    let exchanges = || side.clone().flat_map(|it| &it.exchanges);
    let asked = if exchanges().any(|it| it.request.is_some()) {
        FLIGHT
    } else {
        0.0
    };
    let answers = exchanges().any(|it| it.reply.is_some())
        || side.clone().any(|it| !it.notifications.is_empty());
    (
        asked,
        asked + if answers { CHANGE / 2.0 + FLIGHT } else { 0.0 },
    )
}

pub(crate) fn motion_ms(scene: &Scene) -> f32 {
    arrivals(scene).1 + CHANGE
}

impl<'a> ClientPicture<'a> {
    pub(crate) fn of(shot: &'a Shot, lang: Lang) -> Option<Self> {
        Content::of(shot, &shot.after, lang).map(Self)
    }

    pub(crate) fn min_height(&self, width: f32) -> f32 {
        let zoom = (width / WIDTH_MIN).min(1.0);
        let plan = StagePlan::without_servers((width / zoom, 0.0), zoom, self.0.lang);
        Regions::lacking(&self.0, &plan) * zoom
    }

    pub(crate) fn animation(
        &self,
        (width, mut height): (f32, f32),
        overflow: Overflow,
    ) -> Animation {
        let Content { shot, lang, .. } = self.0;
        let zoom = (width / LARGEST.0).min(height / LARGEST.1).max(1.0);
        let zoom = zoom
            .min(width / WIDTH_MIN)
            .min(height / self.min_height(width.max(WIDTH_MIN)));
        let first_row = match overflow {
            Overflow::Grows => None,
            Overflow::Scrolls(row) => row,
        };
        let (plan, (after, scroll)) = loop {
            let plan = StagePlan::without_servers((width / zoom, height / zoom), zoom, lang);
            match (marks(&self.0, &plan, first_row), overflow) {
                ((_, Some(_)), Overflow::Grows) => height *= 1.15,
                (found, _) => break (plan, found),
            }
        };
        let before = Content::of(shot, &shot.before, lang).filter(|_| !shot.is_still());
        let before = before.map_or_else(
            || after.clone(),
            |it| marks(&it, &plan, scroll.map(|it| it.first_row)).0,
        );
        let mut changes = paired(drawn(before, &plan), drawn(after, &plan));
        let (asked, answered) = arrivals(&shot.after);
        for change in changes.iter_mut().filter(|it| it.differs()) {
            let mark = change.to.as_ref().map(|it| &it.mark);
            let is_at_client = mark.is_some_and(|it| matches!(it.owner, Some(End::Client(_))));
            let travels =
                change.from.is_none() && mark.is_some_and(|it| it.entrance == Entrance::Travels);
            (change.start, change.length) = match (travels, is_at_client) {
                (true, true) => (answered - FLIGHT, FLIGHT),
                (true, false) => (0.0, FLIGHT),
                (false, true)
                    if change.from.is_none() || mark.is_some_and(|it| it.area.width == 0.0) =>
                {
                    (answered, CHANGE)
                }
                _ if mark.is_none() => (0.0, CHANGE),
                _ => (asked, CHANGE),
            };
        }
        let mut animation = Animation::of_changes(plan, changes);
        animation.scroll = scroll;
        animation
    }

    /// The picture in words, including what is scrolled out of it.
    pub(crate) fn table(&self) -> Table {
        let (
            content,
            Content {
                shot,
                scene,
                side,
                lang,
            },
        ) = (&self.0, &self.0);
        let mut rows = Vec::new();
        let mut add = |name: String, mut said: Vec<String>| {
            said.retain(|it| !it.is_empty());
            rows.push(vec![name, said.join(lang.pick("; ", "；"))]);
        };
        for Znode {
            path,
            value,
            details: [details, _],
            ..
        } in content.znodes()
        {
            add(path.to_owned(), vec![value, details]);
        }
        for client in &side.clients {
            let lines = [
                content.standing(client),
                content.request(client),
                Some(content.session(client)),
            ];
            let lines = lines
                .into_iter()
                .flatten()
                .filter_map(|it: Status| it.texts.into_iter().next());
            let watches = client
                .watched()
                .filter(|_| !shot.overlay.is_quiet)
                .map(|it| say!(*lang, "watches {it}", "监听 {it}"; it));
            add(content.name(client), lines.chain(watches).collect());
        }
        for server in scene.state.in_service() {
            add(
                server.id.to_string(),
                vec![role_words(&scene.state, server, *lang)[0].to_owned()],
            );
        }
        if let Some(store) = &scene.state.store {
            let lines = store_words(store, scene, shot.outline.zxids(), *lang).into_iter();
            add(
                lang.pick("Store", "存储").to_owned(),
                lines
                    .map(|it| format!("{} {}", it.who[0], it.result[1]))
                    .collect(),
            );
        }
        Table {
            head: [lang.pick("Name", "名称"), lang.pick("State", "状态")]
                .map(str::to_owned)
                .to_vec(),
            rows,
        }
    }
}

/// The marks of a scene, and how far its tree is scrolled.
fn marks(
    content: &Content,
    plan: &StagePlan,
    first_row: Option<usize>,
) -> (Vec<Mark>, Option<TreeScroll>) {
    let (side, znodes, regions) = (content.side, &content.znodes(), &Regions::of(content, plan));
    let mut watched = side
        .clients
        .iter()
        .flat_map(|it| it.watched())
        .chain(side.notifications.iter().map(|it| &it.2.path));
    let needs_root =
        znodes.len() == 1 || !znodes[0].value.is_empty() || watched.any(|it| &**it == "/");
    let changed = || {
        znodes
            .iter()
            .rposition(|it| !matches!(it.look, ZnodeLook::Plain | ZnodeLook::Absent))
    };
    let asked = side
        .exchanges
        .last()
        .and_then(|asked| znodes.iter().position(|it| it.path == asked.path));
    let (scene, story) = (content.scene, &content.shot.outline.story);
    let mentioned = story
        .mentioned_at(scene.steps)
        .iter()
        .filter(|_| scene.is_stop);
    let named = mentioned.filter_map(|path| znodes.iter().position(|it| it.path == &**path));
    let tree = &TreeLayout {
        znodes,
        regions,
        plan,
        needs_root,
    }
    .place(
        first_row,
        named.max().or(asked).or_else(changed).unwrap_or(0),
    );
    let mut sheet = Sheet {
        content,
        plan,
        regions,
        znodes,
        tree,
        marks: Vec::new(),
    };
    sheet.ensemble();
    sheet.znodes();
    regions.store.into_iter().for_each(|it| sheet.store(it));
    regions.seats.iter().for_each(|it| sheet.client(it));
    regions
        .others
        .into_iter()
        .for_each(|it| sheet.other_clients(it));
    if !content.shot.overlay.is_quiet {
        sheet.lines();
    }
    (sheet.marks, tree.scroll)
}
