//! The table of the keys that an address can have.

/// The two lists of keys in an address. The fragment is never sent to a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Section {
    Query,
    Fragment,
}

/// What a key is for, which decides when the page keeps it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// It names the lesson, and is replaced when another one is opened.
    Content,
    /// It names a place in the lesson, and is replaced when the reader moves.
    Moment,
    /// It opens a page that covers the lesson.
    Overlay,
    /// It is the reader's choice for all lessons, so it follows them through links and Back.
    Preference,
    /// It says how this lesson is shown.
    View,
    /// It is removed once it has been read. A browser may print the address on every sheet of an
    /// exam, and it leads to the answers.
    Exam,
}

macro_rules! keys {
    ($($(#[$doc:meta])* $key:ident: $section:ident, $name:literal, $role:ident;)*) => {
        /// The keys of a fragment are written in this order. The long values come last, so that a
        /// link that was cut off is always noticed.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Key {
            $($(#[$doc])* $key,)*
        }

        impl Key {
            pub const ALL: &[Self] = &[$(Self::$key),*];

            const fn row(self) -> (Section, &'static str, Role) {
                match self {
                    $(Self::$key => (Section::$section, $name, Role::$role),)*
                }
            }
        }
    };
}

keys! {
    Scenario: Query, "s", Content;
    Course: Query, "course", Content;
    LessonFile: Query, "lesson", Content;
    TranslationFile: Query, "translation", Content;
    Practice: Query, "practice", Content;
    /// A host may put the moment here, where the page leaves it for a reload of the frame.
    QueryAt: Query, "at", Moment;
    /// A form without JavaScript can only put its field into the query.
    QuerySearch: Query, "search", Overlay;
    Lang: Query, "lang", Preference;
    Theme: Query, "theme", Preference;
    Picture: Query, "picture", Preference;
    Ui: Query, "ui", View;
    Shortcuts: Query, "keys", View;
    Density: Query, "density", View;
    Beside: Query, "beside", View;
    Layout: Query, "layout", View;
    /// The server of the storage view.
    Server: Query, "server", View;
    Consoles: Query, "consoles", View;
    /// Marks a linked picture that `static/embed.js` opens in place. The page does not read it.
    Embed: Query, "embed", View;
    /// The file of the book that has opened the overlay, and after a dot the place in it.
    From: Query, "from", View;
    Exam: Query, "exam", Exam;
    Questions: Query, "questions", Exam;
    Variants: Query, "variants", Exam;
    Level: Query, "level", Exam;
    Kinds: Query, "kinds", Exam;
    Title: Query, "title", Exam;
    Mark: Query, "mark", Exam;

    Lessons: Fragment, "lessons", Overlay;
    Search: Fragment, "search", Overlay;
    Glossary: Fragment, "glossary", Overlay;
    Rules: Fragment, "rules", Overlay;
    /// A host can change this key and the next without reloading its frame.
    HostLang: Fragment, "lang", View;
    HostTheme: Fragment, "theme", View;
    Replay: Fragment, "replay", View;
    Still: Fragment, "still", View;
    Rule: Fragment, "rule", View;
    Part: Fragment, "part", Moment;
    Task: Fragment, "task", Moment;
    Review: Fragment, "review", Moment;
    /// The map's own keys follow it, and `features/map/address.rs` reads them.
    Map: Fragment, "map", Moment;
    At: Fragment, "at", Moment;
    Digest: Fragment, "digest", Moment;
    Run: Fragment, "run", Moment;
    /// The token of the `zablab live` that serves the page.
    Live: Fragment, "live", Content;
    Homework: Fragment, "homework", Content;
    Lesson: Fragment, "lesson", Content;
    Translation: Fragment, "translation", Content;
    Files: Fragment, "files", Content;
}

impl Key {
    pub(super) const fn section(self) -> Section {
        self.row().0
    }

    pub const fn name(self) -> &'static str {
        self.row().1
    }

    /// Whether `pair`, such as `at=14` or `lessons`, gives this key's value.
    pub(super) fn is_in(self, pair: &str) -> bool {
        let rest = pair.strip_prefix(self.name());
        rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('='))
    }
}

impl Role {
    pub fn keys(self) -> impl Iterator<Item = Key> {
        Key::ALL
            .iter()
            .copied()
            .filter(move |key| key.row().2 == self)
    }
}
