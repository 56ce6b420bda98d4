//! The lesson, the view and the looks that an address opens. An invalid value falls back to the
//! default and gives a [`Complaint`].

use zablab_store::base::{Lang, Text};
use zablab_view::rules::Rule;
use zablab_view::stage::StageLayout;

use super::address::Address;
use super::key::Key;
use crate::content::gallery::{Card, Library};

/// The colour theme. `Auto` follows the system setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Theme {
    Auto,
    Light,
    Dark,
}

impl Theme {
    fn from_word(word: &str) -> Option<Self> {
        let all = [Self::Auto, Self::Light, Self::Dark];
        all.into_iter().find(|theme| theme.word() == word)
    }

    /// Its name in the URL and in storage.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Auto => "auto",
            Self::Light => "light",
            Self::Dark => "dark",
        }
    }

    /// The opposite of the theme that is currently shown.
    #[must_use]
    pub const fn toggled(self, is_system_dark: bool) -> Self {
        let dark = match self {
            Self::Auto => is_system_dark,
            Self::Light => false,
            Self::Dark => true,
        };
        if dark { Self::Light } else { Self::Dark }
    }
}

/// The page's view mode, which the URL selects with `?ui=`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Ui {
    /// The story view, the mode for lessons. It shows one text and offers one action at a time.
    Story,
    /// The lesson as an article.
    Read,
    /// The story view in lecture mode, for presenting to an audience.
    Present,
    /// The full view, with as many panels as fit the window.
    #[default]
    Full,
    /// The story view, embedded in another page.
    Embed,
    /// Only the server table and the playback controls.
    Min,
}

impl Ui {
    fn from_word(word: &str) -> Option<Self> {
        match word {
            "story" => Some(Self::Story),
            "present" => Some(Self::Present),
            "full" => Some(Self::Full),
            "read" => Some(Self::Read),
            "embed" | "figure" => Some(Self::Embed),
            "min" => Some(Self::Min),
            _ => None,
        }
    }

    /// The name of the view for tests, host pages and storage.
    pub const fn view(self) -> &'static str {
        match self {
            Self::Story | Self::Read | Self::Present | Self::Embed => "story",
            Self::Full | Self::Min => "full",
        }
    }

    /// Its name in the URL.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Story => "story",
            Self::Read => "read",
            Self::Present => "present",
            Self::Full => "full",
            Self::Embed => "embed",
            Self::Min => "min",
        }
    }

    pub fn named_by(address: &Address) -> Option<Self> {
        Self::from_word(&address.get(Key::Ui)?)
    }

    /// The default view of a link to a position or a run in this scenario. One that is part of a
    /// course or lets the reader send a write opens in the story view. Any other opens in the full
    /// view, so that existing links keep their meaning.
    pub(super) fn for_moment_in(scenario: &str, cards: &[Card]) -> Self {
        match cards
            .iter()
            .any(|card| card.id == scenario && card.is_lesson())
        {
            true => Self::Story,
            false => Self::Full,
        }
    }
}

/// How the full view shows the servers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServerDisplay {
    /// A stage, as in the story view.
    Stage,
    /// A row for each server.
    Table,
}

impl ServerDisplay {
    fn from_word(word: &str) -> Option<Self> {
        [Self::Stage, Self::Table]
            .into_iter()
            .find(|it| it.word() == word)
    }

    /// Its name in the URL and in storage.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Stage => "stage",
            Self::Table => "table",
        }
    }
}

/// A problem to report to the reader, usually an invalid value in the URL.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Complaint {
    /// No scenario has this id. The title is that of one with a similar id.
    Scenario(String, Option<Text>),
    /// A bundled lesson could not be fetched.
    NotFetched,
    Course(String),
    /// The language is not supported.
    Lang(String),
    /// There is no such theme.
    Theme(String),
    /// There is no such view.
    Ui(String),
    /// `?picture=` is neither `stage` nor `table`.
    Picture(String),
    /// `?layout=` names no layout.
    Layout(String),
    /// `?server=` is no number of a server.
    Server(String),
    Rule(String),
    /// There is no such practice question; the text explains why.
    Practice(Text),
    /// The run encoded in the URL cannot be decoded.
    Carried,
    /// A link to this run would be too long. Holds its length in characters.
    TooLong(usize),
}

/// The settings that the URL asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UrlSettings {
    pub scenario: Option<String>,
    pub lang: Lang,
    pub theme: Theme,
    pub ui: Ui,
    /// Whether the embedded page shows only the stage.
    pub is_figure: bool,
    pub picture: ServerDisplay,
    /// Whether keyboard shortcuts are enabled. A host may want all keys for itself.
    pub keys: bool,
    /// The position in the run to open at, in the syntax of [`crate::Anchor`].
    pub at: Option<String>,
}

impl UrlSettings {
    /// `remembered` reads the reader's earlier choices, which count where the address is silent.
    pub fn read(
        address: &Address,
        library: &Library,
        remembered: &dyn Fn(&str) -> Option<String>,
        system_lang: Lang,
    ) -> (Self, Vec<Complaint>) {
        let (cards, mut values) = (
            library.cards(),
            Values {
                address,
                wrong: Vec::new(),
            },
        );
        let first = cards
            .iter()
            .find(|card| card.is_lesson())
            .map(|card| card.id.clone());
        let scenario = address.get(Key::Scenario).and_then(|id| {
            if cards.iter().any(|card| card.id == id) {
                return Some(id);
            }
            let nearest = library.nearest(&id);
            let title = nearest.as_ref().map(|card| card.title.clone());
            values.wrong.push(Complaint::Scenario(id, title));
            nearest.map(|card| card.id).or_else(|| first.clone())
        });
        let lang = values.read(Key::Lang, Lang::from_tag, Complaint::Lang);
        let theme = values.read(Key::Theme, Theme::from_word, Complaint::Theme);
        let ui = values.read(Key::Ui, Ui::from_word, Complaint::Ui);
        values.read(Key::Layout, StageLayout::named, Complaint::Layout);
        values.read(Key::Server, StageLayout::storage_of, Complaint::Server);
        let rule = values.read(Key::Rule, Rule::from_id, Complaint::Rule);
        let course = values.read(Key::Course, |_| address.course(), Complaint::Course);
        let picture = values.read(Key::Picture, ServerDisplay::from_word, Complaint::Picture);

        let is_lesson = course.is_some()
            || address.is_on(Key::Task)
            || address.is_on(Key::Review)
            || [Key::Lesson, Key::LessonFile, Key::Practice]
                .iter()
                .any(|key| address.has(*key));
        let has_moment = address.at().is_some() || !address.fragment().is_empty();
        // A rule by itself opens in a sandbox, where the reader can make it fire.
        let is_only_rule = rule.is_some() && !has_moment && !is_lesson;
        let scenario = scenario.or_else(|| is_only_rule.then(|| "playground-3".to_owned()));
        let is_bare = scenario.is_none() && !has_moment;
        // Such a link may date from a release whose full view had no stage.
        let usual_picture = match !is_lesson && (ui == Some(Ui::Full) || has_moment) {
            true => ServerDisplay::Table,
            false => ServerDisplay::Stage,
        };
        let picture = picture
            // This view has no switch, so an earlier choice must not change what a course embeds.
            .or((ui == Some(Ui::Min)).then_some(ServerDisplay::Table))
            .or_else(|| ServerDisplay::from_word(&remembered("picture")?))
            .unwrap_or(usual_picture);
        let ui = ui.unwrap_or_else(|| match &scenario {
            _ if rule.is_some() => Ui::Story,
            _ if is_lesson || address.has(Key::Map) || address.has(Key::Live) => Ui::Story,
            Some(id) if has_moment => Ui::for_moment_in(id, &cards),
            Some(_) => Ui::Story,
            None if is_bare && remembered("view").as_deref() != Some("full") => Ui::Story,
            None => Ui::Full,
        });
        let opens_first = is_lesson || is_bare && (!address.has(Key::Ui) || ui.view() == "story");
        let settings = Self {
            scenario: scenario.or(first.filter(|_| opens_first)),
            lang: lang
                .or_else(|| Lang::from_tag(&remembered("lang")?))
                .unwrap_or(system_lang),
            theme: theme
                .or_else(|| Theme::from_word(&remembered("theme")?))
                .unwrap_or(Theme::Auto),
            ui,
            picture,
            is_figure: address.is(Key::Ui, "figure"),
            keys: !address.is(Key::Shortcuts, "off"),
            at: address.at(),
        };
        (settings, values.wrong)
    }

    /// Applies the language and the theme that a host asks for, as far as they are valid.
    pub fn look_like(&mut self, lang: Option<&str>, theme: Option<&str>) {
        self.lang = lang.and_then(Lang::from_tag).unwrap_or(self.lang);
        self.theme = theme.and_then(Theme::from_word).unwrap_or(self.theme);
    }
}

/// Collects a complaint for each value that cannot be read.
struct Values<'a> {
    address: &'a Address,
    wrong: Vec<Complaint>,
}

impl Values<'_> {
    fn read<T>(
        &mut self,
        key: Key,
        parse: impl Fn(&str) -> Option<T>,
        complaint: fn(String) -> Complaint,
    ) -> Option<T> {
        let value = self.address.get(key)?;
        let meant = parse(&value);
        if meant.is_none() {
            self.wrong.push(complaint(value));
        }
        meant
    }
}
