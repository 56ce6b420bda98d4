//! Reads the page's settings from the URL and from local storage into a [`UrlSettings`], and writes them back.
//!
//! Query keys:
//! - `s`: the scenario (a bundled lesson).
//! - `lang` and `theme`: the language and the colour theme.
//! - `ui`: the view, one of `story`, `read`, `present`, `full`, `embed`, `figure` and `min`.
//! - `keys=off` disables the keyboard shortcuts, and `density=projector` enlarges the page.
//! - `picture`: whether the full view shows the servers as the `stage` or as a `table`.
//! - `beside=on`: shows a run with a ZooKeeper defect next to the corrected run.
//! - `layout`: whether the stage shows the `servers` or the view of the `clients`.
//! - `consoles=on`: shows the consoles below the stage.
//! - `lesson`: the URL of a teacher's lesson.
//! - `course`: a built-in course.
//! - `practice`: a practice question, or a kind of question.
//! - `exam`, with `questions` and others: the form for a paper exam.
//!
//! Fragment keys:
//! - `at`: a position in the run, such as `beat:quorum`, `commit:1.3`, `crash:S1#1`, `14` or `3.2s`.
//! - `task=on`: the lesson's task. `review=on`: the questions that the reader has missed.
//! - `lessons`, `search` or `glossary`, as the first key: an [`Overlay`].
//! - `map`, with `cell`, `compare` and others: a failure map of the run at that position.
//! - `live`: the token of the `zablab live` that serves the page.
//! - `run`: a whole encoded run, see [`zablab_lab::Shared`].
//! - `lesson`: a whole encoded teacher's lesson, see [`crate::lesson_source`].
//!
//! Unknown keys are ignored. An invalid value falls back to the default and produces a [`Complaint`]. Storage is optional: in
//! a sandboxed `<iframe>` it throws, and the page works without it.

use web_sys::{Storage, UrlSearchParams};
use zablab_lab::{Anchor, Group};
use zablab_view::stage::StageLayout;
use zablab_view::{Lang, Text};

use crate::browser::overlay::Overlay;
use crate::browser::{history, host};
use crate::lesson_source::bundled;

/// The colour theme. `Auto` follows the system setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Theme {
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
    pub(crate) const fn word(self) -> &'static str {
        match self {
            Self::Auto => "auto",
            Self::Light => "light",
            Self::Dark => "dark",
        }
    }

    /// The opposite of the theme that is currently shown.
    pub(crate) fn toggled(self) -> Self {
        let dark = match self {
            Self::Auto => matches("(prefers-color-scheme: dark)"),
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
    pub(crate) const fn view(self) -> &'static str {
        match self {
            Self::Story | Self::Read | Self::Present | Self::Embed => "story",
            Self::Full | Self::Min => "full",
        }
    }

    /// Its name in the URL. For `Embed` and `Min` it gives `story` and `full`, not their own names, so do not use it for
    /// those two.
    const fn word(self) -> &'static str {
        match self {
            Self::Present => "present",
            Self::Read => "read",
            ui => ui.view(),
        }
    }

    /// The default view when a link names a position or a run in this scenario. A scenario that is part of a course or lets
    /// the reader send a write opens in the story view. Any other opens in the full view, so that existing links keep their
    /// meaning.
    fn for_moment_in(scenario: &str) -> Self {
        match bundled::card(scenario).is_some_and(|it| it.is_lesson()) {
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
    pub(crate) const fn word(self) -> &'static str {
        match self {
            Self::Stage => "stage",
            Self::Table => "table",
        }
    }
}

/// A problem to report to the reader, usually an invalid value in the URL.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Complaint {
    /// No scenario has this id. The second field is the title of a scenario with a similar id, if there is one.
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
    /// `?layout=` is neither `clients` nor `servers`.
    Layout(String),
    /// There is no such practice question; the text explains why.
    Practice(Text),
    /// The run encoded in the URL cannot be decoded.
    Carried,
    /// A link to this run would be too long. Holds its length in characters.
    TooLong(usize),
}

/// The settings that the URL asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct UrlSettings {
    pub(crate) scenario: Option<String>,
    pub(crate) lang: Lang,
    pub(crate) theme: Theme,
    pub(crate) ui: Ui,
    /// Whether the embedded page shows only the stage.
    pub(crate) is_figure: bool,
    pub(crate) picture: ServerDisplay,
    /// Whether keyboard shortcuts are enabled. A host may want all keys for itself.
    pub(crate) keys: bool,
    /// The position in the run to open at, in the syntax of [`zablab_lab::Anchor`].
    pub(crate) at: Option<String>,
}

impl UrlSettings {
    /// Reads the URL and the storage. Also returns the invalid values that it found.
    pub(crate) fn read() -> (Self, Vec<Complaint>) {
        let mut wrong = Vec::new();
        let cards = bundled::library().cards();
        let first = cards.iter().find(|it| it.is_lesson());
        let first = first.map(|it| it.id.clone());
        let scenario = value("s").and_then(|id| {
            if bundled::card(&id).is_some() {
                return Some(id);
            }
            let nearest = bundled::library().nearest(&id);
            let title = nearest.as_ref().map(|it| it.title.clone());
            wrong.push(Complaint::Scenario(id, title));
            nearest.map(|it| it.id).or_else(|| first.clone())
        });
        let lang = asked("lang", Lang::from_tag, Complaint::Lang, &mut wrong);
        let theme = asked("theme", Theme::from_word, Complaint::Theme, &mut wrong);
        let ui = asked("ui", Ui::from_word, Complaint::Ui, &mut wrong);
        asked("layout", StageLayout::named, Complaint::Layout, &mut wrong);
        let at = read_at();
        let hash = hash();
        asked("course", course_named, Complaint::Course, &mut wrong);
        let is_lesson = named_course().is_some()
            || wants_task()
            || wants_review()
            || carries_lesson()
            || lesson_files().is_some()
            || named_practice().is_some();
        let bare = scenario.is_none() && at.is_none() && hash.len() < 2;
        // A link with `ui=full` or with a position defaults to the server table, because the link may date from a release whose
        // full view had no stage.
        let is_of_table = !is_lesson && (ui == Some(Ui::Full) || at.is_some() || hash.len() > 1);
        let picture = asked(
            "picture",
            ServerDisplay::from_word,
            Complaint::Picture,
            &mut wrong,
        )
        // This view has no switch, so an earlier choice must not change what a course page embeds.
        .or((ui == Some(Ui::Min)).then_some(ServerDisplay::Table))
        .or_else(|| ServerDisplay::from_word(&remembered("picture")?))
        .unwrap_or(if is_of_table {
            ServerDisplay::Table
        } else {
            ServerDisplay::Stage
        });
        let ui = ui.unwrap_or_else(|| match &scenario {
            _ if is_lesson || named_map().is_some() || live_token().is_some() => Ui::Story,
            Some(id) if at.is_some() || hash.len() > 1 => Ui::for_moment_in(id),
            Some(_) => Ui::Story,
            None if bare && remembered("view").as_deref() != Some("full") => Ui::Story,
            None => Ui::Full,
        });
        let place = Self {
            scenario: scenario.or(first
                .filter(|_| is_lesson || bare && (value("ui").is_none() || ui.view() == "story"))),
            lang: lang
                .or_else(|| Lang::from_tag(&remembered("lang")?))
                .or_else(system_lang)
                .unwrap_or_default(),
            theme: theme
                .or_else(|| Theme::from_word(&remembered("theme")?))
                .unwrap_or(Theme::Auto),
            ui,
            picture,
            is_figure: value("ui").as_deref() == Some("figure"),
            keys: value("keys").as_deref() != Some("off"),
            at,
        };
        (place, wrong)
    }

    /// Applies the language and theme from the URL fragment, which a host can change without reloading the frame.
    pub(crate) fn follow_looks(&mut self) {
        let [lang, theme] = ["lang", "theme"].map(hash_value);
        self.look_like(lang.as_deref(), theme.as_deref());
    }

    /// Applies a language or theme that the host asks for, without storing it.
    pub(crate) fn look_like(&mut self, lang: Option<&str>, theme: Option<&str>) {
        self.lang = lang.and_then(Lang::from_tag).unwrap_or(self.lang);
        self.theme = theme.and_then(Theme::from_word).unwrap_or(self.theme);
        self.show();
    }

    pub(crate) fn toggle_lang(&mut self) {
        self.lang = self.lang.other();
        remember("lang", self.lang.tag());
        update_value("lang", self.lang.tag());
        self.show();
    }

    pub(crate) fn toggle_theme(&mut self) {
        self.theme = self.theme.toggled();
        remember("theme", self.theme.word());
        update_value("theme", self.theme.word());
        self.show();
    }

    /// Chooses between the stage and the server table in the full view.
    pub(crate) fn choose_picture(&mut self, picture: ServerDisplay) {
        self.picture = picture;
        remember("picture", picture.word());
        update_value("picture", picture.word());
    }

    /// Sets the language and theme attributes on the document.
    pub(crate) fn show(&self) {
        let root = gloo_utils::document_element();
        // The attribute names are valid, so writing them cannot fail.
        let _ = root.set_attribute("lang", self.lang.tag());
        let _ = match self.theme {
            Theme::Auto => root.remove_attribute("data-theme"),
            other => root.set_attribute("data-theme", other.word()),
        };
    }
}

/// The query string of the URL. A page that was saved as one file falls back to `<meta name="zablab">`.
fn search() -> String {
    let own = gloo_utils::window().location().search();
    let own = own.ok().filter(|search| search.len() > 1);
    own.or_else(|| Some(saved()?.split('#').next()?.to_owned()))
        .unwrap_or_default()
}

/// The fragment of the URL. A page that was saved as one file falls back to `<meta name="zablab">`.
pub(crate) fn hash() -> String {
    let own = Some(behind("#", &Overlay::split().1)).filter(|hash| !hash.is_empty());
    let saved = saved().and_then(|it| Some(format!("#{}", it.split_once('#')?.1)));
    let Some(lesson) = saved.as_deref().and_then(lesson_part) else {
        return own.or(saved).unwrap_or_default();
    };
    // A page saved as one file carries its lesson in the saved fragment. Keep that lesson if the URL only names a position in
    // the run.
    let has_scenario = value("s").is_some() || value("course").is_some();
    match own {
        Some(own) if has_scenario || own.contains("run=") || lesson_part(&own).is_some() => own,
        Some(own) => format!("{own}&{lesson}"),
        None if has_scenario => String::new(),
        None => saved.unwrap_or_default(),
    }
}

/// The end of a fragment, from `lesson=` on.
pub(crate) fn lesson_part(hash: &str) -> Option<&str> {
    let at = hash.find("#lesson=").or_else(|| hash.find("&lesson="))?;
    Some(&hash[at + 1..])
}

/// Whether the URL fragment contains a lesson.
pub(crate) fn carries_lesson() -> bool {
    lesson_part(&hash()).is_some()
}

/// The URLs of a lesson and its translation, from the query string.
pub(crate) fn lesson_files() -> Option<(String, Option<String>)> {
    Some((value("lesson")?, value("translation")))
}

/// A value from the query string.
pub(crate) fn value(key: &str) -> Option<String> {
    params(&search())?.get(key)
}

/// Sets or removes one key of the query string, and keeps the rest of the URL.
pub(crate) fn set_value(key: &str, word: Option<&str>) {
    let Some(query) = params(&search()).filter(|it| it.get(key).as_deref() != word) else {
        return;
    };
    match word {
        Some(word) => query.set(key, word),
        None => query.delete(key),
    }
    let hash = gloo_utils::window().location().hash().unwrap_or_default();
    history::replace_address(&format!("?{}{hash}", query.to_string()));
}

/// Changes a key that the URL has, because a reload would otherwise restore the old choice.
fn update_value(key: &str, word: &str) {
    if value(key).is_some() {
        set_value(key, Some(word));
    }
}

pub(crate) fn named_layout() -> Option<StageLayout> {
    StageLayout::named(&value("layout")?)
}

/// A value from the URL fragment.
fn hash_value(key: &str) -> Option<String> {
    params(hash().strip_prefix('#')?)?.get(key)
}

fn saved() -> Option<String> {
    let meta = gloo_utils::document().query_selector("meta[name=zablab]");
    meta.ok()??.get_attribute("content")
}

/// The value of `at`, a position in the run, from the fragment or else from the query string.
pub(crate) fn read_at() -> Option<String> {
    hash_value("at").or_else(|| value("at"))
}

/// The value of `?s=`, whether or not there is such a scenario.
pub(crate) fn named_scenario() -> Option<String> {
    value("s")
}

pub(crate) fn named_course() -> Option<Group> {
    course_named(&value("course")?)
}

fn course_named(id: &str) -> Option<Group> {
    Group::all().find(|group| group.is_course() && group.id().eq_ignore_ascii_case(id))
}

pub(crate) fn wants_task() -> bool {
    hash_value("task").as_deref() == Some("on")
}

pub(crate) fn wants_replay() -> bool {
    hash_value("replay").as_deref() == Some("on")
}

/// A form without JavaScript can only put its field into the query.
pub(crate) fn move_search_to_fragment() {
    if let Some(text) = value("search") {
        set_value("search", None);
        Overlay::write(Some(&Overlay::Search(text)));
    }
}

pub(crate) fn wants_review() -> bool {
    hash_value("review").as_deref() == Some("on")
}

/// Whether the page was saved as a file that opens at a moment of its own.
pub(crate) fn has_saved_moment() -> bool {
    saved().is_some_and(|address| address.contains("at="))
}

/// The keys of the query that a link to another lesson keeps, each after an `&`.
pub(crate) fn kept_keys() -> String {
    let pair = |key| {
        Some(format!(
            "&{key}={}",
            js_sys::encode_uri_component(&value(key)?)
        ))
    };
    ["lang", "theme"].into_iter().filter_map(pair).collect()
}

/// The value of `?practice=`.
pub(crate) fn named_practice() -> Option<String> {
    value("practice")
}

/// The value of `#map=`.
pub(crate) fn named_map() -> Option<String> {
    hash_value("map")
}

/// The value of `#live=`.
pub(crate) fn live_token() -> Option<String> {
    hash_value("live")
}

pub(crate) fn named_view() -> Option<Ui> {
    Ui::from_word(&value("ui")?)
}

/// Whether the URL asks for the enlarged page, see [`crate::browser::projector`].
pub(crate) fn wants_projector() -> bool {
    value("density").as_deref() == Some("projector")
}

/// Whether the URL asks to show a run with a ZooKeeper defect side by side with the corrected run.
pub(crate) fn wants_beside() -> bool {
    value("beside").as_deref() == Some("on")
}

pub(crate) fn wants_consoles() -> bool {
    value("consoles").as_deref() == Some("on")
}

/// Whether the URL names a scenario, lesson or moment, which means that the reader followed a link to it.
pub(crate) fn names_a_moment() -> bool {
    read_at().is_some() || value("s").is_some() || carries_lesson() || lesson_files().is_some()
}

/// Parses a value from the query string. An invalid one adds a complaint to `wrong`.
fn asked<T>(
    key: &str,
    read: impl Fn(&str) -> Option<T>,
    complaint: impl Fn(String) -> Complaint,
    wrong: &mut Vec<Complaint>,
) -> Option<T> {
    let value = value(key)?;
    let meant = read(&value);
    if meant.is_none() {
        wrong.push(complaint(value));
    }
    meant
}

/// The length of an address that every browser keeps. Firefox has the lowest limit, of 1 MiB.
pub(crate) const ADDRESS_MAX: usize = 1_000_000;

/// What the page shows, as far as the URL records it.
pub(crate) enum UrlContent {
    Scenario(String),
    Course(Group),
    /// The lesson that `?lesson=` names.
    ServedLesson,
    /// A teacher's lesson that has no URL of its own. Holds the URL fragment that encodes the lesson.
    CarriedLesson(String),
    /// A practice question, by its name.
    Practice(String),
    /// A script of the reader's own.
    Script,
}

/// Writes the current content (`shown`) and view (`ui`) into the URL, so that a reload restores them. A sandboxed frame may
/// forbid this. `moment` is the start of the fragment, and may be empty.
pub(crate) fn write_address(shown: &UrlContent, ui: Ui, has_consoles: bool, moment: &str) {
    let (id, usual_ui, fragment) = match shown {
        // Old links to a moment open most lessons in the full view, so the story has to be named.
        UrlContent::Scenario(id) if moment.starts_with("at=") => {
            let is_story = Ui::for_moment_in(id) == Ui::Story;
            (Some(id.as_str()), is_story.then_some(Ui::Story), "")
        }
        UrlContent::Scenario(id) => (Some(id.as_str()), Some(Ui::Story), ""),
        UrlContent::ServedLesson | UrlContent::Practice(_) | UrlContent::Course(_) => {
            (None, Some(Ui::Story), "")
        }
        UrlContent::CarriedLesson(it) if saved().is_some_and(|saved| saved.ends_with(it)) => {
            (None, Some(Ui::Story), "")
        }
        // A reload then restores the lesson from the saved run, which has its files too.
        UrlContent::CarriedLesson(it) if it.len() > ADDRESS_MAX => (None, None, ""),
        UrlContent::CarriedLesson(it) => (None, Some(Ui::Story), it.as_str()),
        UrlContent::Script => (None, None, ""),
    };
    let window = gloo_utils::window();
    let search = window.location().search().unwrap_or_default();
    let Some(query) = params(&self::search()) else {
        return;
    };
    if host::window().is_none() {
        query.delete("at");
    }
    match shown {
        UrlContent::Course(group) => query.set("course", group.id()),
        _ => query.delete("course"),
    }
    if query.get("s").as_deref() != id {
        query.delete("beside");
    }
    match has_consoles {
        true => query.set("consoles", "on"),
        false => query.delete("consoles"),
    }
    match id {
        Some(id) => query.set("s", id),
        None => query.delete("s"),
    }
    match shown {
        UrlContent::Practice(name) => query.set("practice", name),
        _ => query.delete("practice"),
    }
    if !matches!(shown, UrlContent::ServedLesson) {
        query.delete("lesson");
        query.delete("translation");
    }
    match ui {
        // The host page has chosen the view, so leave the `ui` key of the URL unchanged.
        Ui::Embed | Ui::Min => {}
        ui if usual_ui == Some(ui) => query.delete("ui"),
        ui => query.set("ui", ui.word()),
    }
    let query = query.to_string().as_string().unwrap_or_default();
    let path = window.location().pathname().unwrap_or_default();
    let overlay = Overlay::split().0.map(|overlay| overlay.key());
    // Without a lesson, a moment would mean one of the default scenario.
    let is_nameless = matches!(shown, UrlContent::CarriedLesson(_)) && usual_ui.is_none();
    let moment = if is_nameless { "" } else { moment };
    let fragment = joined(&[&overlay.unwrap_or_default(), moment, fragment]);
    let address = path.clone() + &behind("?", &query) + &behind("#", &fragment);
    // Skip an unchanged URL, because replacing it takes milliseconds even then.
    let hash = window.location().hash().unwrap_or_default();
    if address == path + &search + &hash {
        return;
    }
    history::replace_address(&address);
}

fn params(text: &str) -> Option<UrlSearchParams> {
    UrlSearchParams::new_with_str(text).ok()
}

fn system_lang() -> Option<Lang> {
    Lang::from_tag(&gloo_utils::window().navigator().language()?)
}

/// Builds a URL of this page from the query keys in `shown`, an optional language, the embed flag and a fragment.
pub(crate) fn link(shown: Option<String>, lang: Option<Lang>, embed: bool, hash: &str) -> String {
    let page = gloo_utils::window().location().href().unwrap_or_default();
    let page = page.split(['?', '#']).next().unwrap_or_default();
    let parts = [
        shown,
        lang.map(|lang| format!("lang={}", lang.tag())),
        embed.then(|| "ui=embed".to_owned()),
    ];
    let query: Vec<String> = parts.into_iter().flatten().collect();
    page.to_owned() + &behind("?", &query.join("&")) + &behind("#", hash)
}

pub(crate) fn joined(keys: &[&str]) -> String {
    let present = keys.iter().copied().filter(|key| !key.is_empty());
    present.collect::<Vec<_>>().join("&")
}

/// Prefixes a URL part with its separator, unless the part is empty.
fn behind(sign: &str, part: &str) -> String {
    let sign = if part.is_empty() { "" } else { sign };
    format!("{sign}{part}")
}

/// The URL fragment that names a moment.
pub(crate) fn moment(anchor: &Anchor) -> String {
    format!("at={}", anchor.to_string().replace('#', "%23"))
}

/// Saves a setting in local storage, if the browser allows it.
pub(crate) fn remember(key: &str, value: &str) {
    if let Some(storage) = storage() {
        // The page also works when the storage is full or forbidden.
        let _ = storage.set_item(&format!("zablab.{key}"), value);
    }
}

/// Reads a setting from local storage.
pub(crate) fn remembered(key: &str) -> Option<String> {
    storage()?.get_item(&format!("zablab.{key}")).ok()?
}

fn storage() -> Option<Storage> {
    gloo_utils::window().local_storage().ok()?
}

/// Whether a media query matches.
pub(crate) fn matches(query: &str) -> bool {
    let found = gloo_utils::window().match_media(query);
    found.ok().flatten().is_some_and(|list| list.matches())
}

/// The address of a document of the book, or `None` if this build has no book.
pub(crate) fn in_book(name: &str, lang: Lang) -> Option<String> {
    let meta = gloo_utils::document()
        .query_selector("meta[name=zablab-book]")
        .ok()??;
    let folder = meta.get_attribute("content")?;
    Some(format!("{folder}{}/{name}.html", lang.pick("en", "zh")))
}
