//! What the page shows, as far as an address can name it, and the address that does.

use super::address::{ADDRESS_MAX, Address};
use super::key::{Key, Role};
use super::lab_options::LabOptions;
use super::settings::Ui;
use crate::content::gallery::Card;
use crate::lab::Lab;
use crate::playing::reader::Activity;
use crate::teaching::course::BuiltInUnit;

/// How the page was delivered. This stays the same while it is open.
#[derive(Clone, Debug, Default)]
pub struct Embedding {
    pub is_framed: bool,
    /// The address that the page was saved with, if it is a single file, and otherwise empty.
    pub saved: Address,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Content {
    Scenario {
        id: String,
        /// The view that a link to one of its moments opens if it names none.
        view_of_moments: Ui,
    },
    Course(BuiltInUnit),
    /// The lesson or the unit that `?lesson=` names.
    Served,
    /// A teacher's lesson, unit or homework, encoded as a fragment.
    Carried(String),
    Practice(String),
    /// A script of the reader's own, which only the saved run brings back.
    Script,
    RunFile,
}

impl Content {
    pub fn scenario(id: String, cards: &[Card]) -> Self {
        Self::Scenario {
            view_of_moments: Ui::for_moment_in(&id, cards),
            id,
        }
    }

    /// The keys that name it. Those of a served lesson or a live ensemble are taken from `here`.
    pub fn keys(&self, here: &Address) -> Address {
        let none = Address::default();
        match self {
            Self::Scenario { id, .. } => none.with(Key::Scenario, id.as_str()),
            Self::Course(unit) => none.with(Key::Course, unit.id()),
            Self::Served => [Key::LessonFile, Key::TranslationFile]
                .into_iter()
                .fold(none, |keys, key| keys.with(key, here.get(key).as_deref())),
            Self::Carried(fragment) => none.with_fragment(fragment),
            Self::Practice(name) => none.with(Key::Practice, name.as_str()),
            Self::Script => none,
            Self::RunFile => none.with_all(Role::Content, here),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Moment {
    Unnamed,
    BeforeFirstChapter,
    Chapter {
        id: String,
        /// Whether the lesson opens here anyway, so that the address need not say it.
        is_opening: bool,
    },
    Task,
    Review,
    /// The keys of a map, or of a position between two chapters.
    Exact(Address),
}

impl Moment {
    pub fn of(lab: &Lab) -> Self {
        match (lab.reached_chapter(), lab.activity()) {
            _ if lab.map_fragment().is_some() => Self::Exact(exact_moment(lab)),
            _ if lab.is_sandbox() || lab.lesson().is_none() => Self::Unnamed,
            (None, _) => Self::BeforeFirstChapter,
            (_, Activity::Task(_)) => Self::Task,
            (Some((number, id)), _) => Self::Chapter {
                id,
                is_opening: number == 1 && lab.scenario().is_some(),
            },
        }
    }
}

/// The keys that name the open map, the position, and the run if it was edited.
pub fn exact_moment(lab: &Lab) -> Address {
    let map = lab.map_fragment().unwrap_or_default();
    match lab.saved() {
        Some(_) => {
            Address::default().with_fragment(&format!("{map}&{}", lab.shared_as_seen().fragment()))
        }
        None => Address::default()
            .with_fragment(&map)
            .with(Key::At, &*lab.anchor().to_string()),
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Viewed {
    pub content: Content,
    /// The lesson's index in its unit.
    pub part: Option<usize>,
    pub moment: Moment,
    pub ui: Ui,
    pub options: LabOptions,
}

impl Viewed {
    /// Changes `here` into an address that opens this again, and keeps its other keys.
    pub(crate) fn address(&self, here: &Address, embedding: &Embedding) -> Address {
        let (overlay, saved) = (here.overlay(), &embedding.saved);
        let mut address = self.options.written_into(here.clone().or_saved(saved));
        if overlay.is_none() {
            address.set(Key::From, None);
        }
        if self.content == Content::RunFile {
            return address.with(Key::Ui, (self.ui == Ui::Present).then_some(self.ui.word()));
        }
        let (mut content, mut moment) = (self.content.keys(&address), self.moment_keys(embedding));
        let usual_ui = match &self.content {
            Content::Scenario {
                view_of_moments, ..
            } if moment.has(Key::At) && !moment.has(Key::Map) => {
                Some(*view_of_moments).filter(|ui| *ui == Ui::Story)
            }
            Content::Carried(_) if content.names_same_content(saved) => {
                content = Address::default();
                Some(Ui::Story)
            }
            // A reload then finds the lesson in the saved run. Without the lesson, a moment would
            // mean one of the default scenario.
            Content::Carried(fragment) if fragment.len() > ADDRESS_MAX => {
                (content, moment) = Default::default();
                None
            }
            // A frame reloads with the script that its host has chosen. The saved run would not do,
            // because frames with the same query share it.
            Content::Script if self.ui == Ui::Embed && here.has(Key::Run) => {
                if !moment.has(Key::Map) {
                    moment = moment.with_all(Role::Moment, here).with(Key::Map, None);
                }
                None
            }
            Content::Script if self.ui == Ui::Embed => {
                content = Content::Served.keys(here);
                None
            }
            Content::Script => None,
            _ => Some(Ui::Story),
        };
        address = address
            .clone()
            .with_fragment(&moment.fragment())
            .with_rule_of(&address)
            .with_all(Role::Content, &content);
        if !embedding.is_framed {
            address.set(Key::QueryAt, None);
        }
        // These two views are the host's choice, and `figure` must not become `embed`.
        if !matches!(self.ui, Ui::Embed | Ui::Min) {
            address.set(
                Key::Ui,
                (usual_ui != Some(self.ui)).then_some(self.ui.word()),
            );
        }
        address.with_overlay(overlay.as_ref())
    }

    fn moment_keys(&self, embedding: &Embedding) -> Address {
        let none = Address::default();
        let opens_at_first_chapter = matches!(self.ui, Ui::Story | Ui::Read)
            && self.part.unwrap_or(0) == 0
            && embedding.saved.at().is_none();
        let keys = match &self.moment {
            Moment::Exact(keys) => keys.clone(),
            // A frame reloads at the moment that its host has chosen.
            _ if embedding.is_framed => return none,
            Moment::Unnamed => return none,
            Moment::Chapter {
                is_opening: true, ..
            } if opens_at_first_chapter => return none,
            Moment::Chapter { id, .. } => none.with_chapter(id.as_str()),
            Moment::BeforeFirstChapter => none.with(Key::At, "0"),
            Moment::Task => none.with(Key::Task, "on"),
            Moment::Review => none.with(Key::Review, "on"),
        };
        keys.with_part(self.part)
    }

    /// Whether the two have the same address, apart from their options.
    pub(super) fn is_same_place(&self, other: &Self, embedding: &Embedding) -> bool {
        (&self.content, self.ui) == (&other.content, other.ui)
            && self.moment_keys(embedding) == other.moment_keys(embedding)
    }

    /// Like [`Self::address`], but keeps what is true of a link that the page has just followed.
    pub(super) fn address_after(mut self, link: &Address, embedding: &Embedding) -> Address {
        let content = self.content.keys(link);
        let is_more_exact = match self.moment {
            Moment::Unnamed => !content.has(Key::Practice) && !content.has(Key::Homework),
            Moment::BeforeFirstChapter | Moment::Chapter { .. } => link.chapter().is_none(),
            _ => false,
        };
        if let Some(at) = link.get(Key::At).filter(|_| is_more_exact) {
            self.moment = Moment::Exact(Address::default().with(Key::At, &*at));
        }
        let address = self.address(link, embedding);
        let unnamed_view = match self.content {
            Content::Scenario {
                view_of_moments, ..
            } if address.has(Key::At) && !address.has(Key::Map) => Some(view_of_moments),
            _ => None,
        };
        // With another query, the next link from the same document would load the page anew.
        match Ui::named_by(link).or(unnamed_view) == Some(self.ui) {
            true => address.with(Key::Ui, link.get(Key::Ui).as_deref()),
            false => address,
        }
    }

    /// Whether `link` names a chapter of this lesson at which the reader has not arrived. A link
    /// whose lesson failed to load must stay, so that a reload tries again.
    pub(super) fn contradicts(&self, link: &Address) -> bool {
        let Moment::Chapter { id, .. } = &self.moment else {
            return false;
        };
        self.has_content_of(link) && link.chapter().is_some_and(|named| named != *id)
    }

    /// Whether `address` can be opened without loading another lesson.
    pub(super) fn has_content_of(&self, address: &Address) -> bool {
        self.content != Content::RunFile
            && address.has_any(Role::Content)
            && self.content.keys(address).names_same_content(address)
    }
}
