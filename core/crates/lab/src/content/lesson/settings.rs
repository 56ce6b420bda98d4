//! Parses a lesson's settings: the `key: value` lines in Markdown code blocks tagged `lesson`, `map`, `task` or `write`.

use super::problem::Problems;
use zablab_script::scenario::error::nearest;
use zablab_sim::protocol::Config;
use zablab_store::base::Text;
use zablab_view::rules::Rule;
use zablab_view::stage::StageLayout;

/// A word of `show` that begins with this names a rule, whose values stay below the stage.
pub(crate) const RULE_PREFIX: &str = "rule:";

/// Where a block of settings is in the lesson, which decides the keys that it may have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum SettingScope {
    Top,
    Chapter,
    Question,
    Task,
    Write,
    Map,
}

impl SettingScope {
    const ALL: [Self; 6] = [
        Self::Top,
        Self::Chapter,
        Self::Question,
        Self::Task,
        Self::Write,
        Self::Map,
    ];

    const fn keys(self) -> &'static [&'static str] {
        match self {
            Self::Top => &[
                "format",
                "id",
                "lang",
                "minutes",
                "term",
                "words",
                "consoles",
                "you",
                "name",
                "beside",
                "here",
                "there",
                "group",
                "order",
                "listed",
                "deepens",
                "start",
                "bare",
                "draw",
                "shuffle",
                "layout",
                "lock",
                "value",
                "read",
                "corrected",
                "release",
                "practice",
                "fold",
                "key",
                "opening",
            ],
            Self::Chapter => &["button", "pace", "show", "layout", "picture"],
            Self::Question => &[
                "hint",
                "checked-at",
                "summary",
                "explained-at",
                "hide-data",
                "bracket",
                "bracket-text",
            ],
            Self::Task => &[
                "from",
                "goal",
                "label",
                "faults",
                "allow",
                "offer",
                "hint",
                "explanation",
                "vary",
            ],
            Self::Write => &[
                "client", "path", "data", "name", "row", "label", "after", "together",
            ],
            Self::Map => &[
                "write",
                "fact",
                "from",
                "to",
                "fault",
                "repair-after",
                "compare",
                "visible",
            ],
        }
    }

    fn description(self) -> Text {
        match self {
            Self::Top => text!("before the first chapter", "第一章之前"),
            Self::Chapter => text!("below a ## heading", "某个 ## 标题之下"),
            Self::Question => text!("below a ### question", "某个 ### 问题之下"),
            Self::Task => text!("in a task block", "task 代码块中"),
            Self::Write => text!("in a write block", "write 代码块中"),
            Self::Map => text!("in a map block", "map 代码块中"),
        }
    }
}

#[derive(Debug)]
pub(super) struct Setting {
    pub(super) line: u32,
    pub(super) key: String,
    /// The word between the key and the colon, such as `b` in `name b: Colleague`.
    pub(super) subject: String,
    pub(super) value: String,
}

#[derive(Debug, Default)]
pub(super) struct Settings(Vec<Setting>);

impl Settings {
    /// Parses the settings in a Markdown code block. `fence` is the line number of its opening fence.
    pub(super) fn read(
        &mut self,
        text: &str,
        fence: u32,
        place: SettingScope,
        problems: &mut Problems,
    ) {
        for (line, text) in (fence + 1..).zip(text.lines().map(str::trim)) {
            if text.is_empty() || text.starts_with('#') {
                continue;
            }
            let Some((head, value)) = text.split_once([':', '：']) else {
                let what = text!(
                    "This line is ignored. Write it as “key: value”.",
                    "这一行被忽略了。请写成“键: 值”。"
                );
                problems.warn(line, what);
                continue;
            };
            let (key, subject) = head.split_once(char::is_whitespace).unwrap_or((head, ""));
            let key = key.to_ascii_lowercase();
            if !place.keys().contains(&key.as_str()) {
                problems.warn(line, unknown(&key, place));
                continue;
            }
            let value = value.trim();
            let unquoted = value.strip_circumfix('"', '"');
            self.0.push(Setting {
                line,
                key,
                subject: subject.trim().to_owned(),
                value: unquoted
                    .filter(|it| !it.contains('"'))
                    .unwrap_or(value)
                    .to_owned(),
            });
        }
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &Setting> {
        self.0.iter()
    }

    pub(super) fn all<'a>(&'a self, key: &'a str) -> impl Iterator<Item = &'a Setting> {
        self.0.iter().filter(move |it| it.key == key)
    }

    pub(super) fn get<'a>(&'a self, key: &'a str) -> Option<&'a Setting> {
        self.all(key).last()
    }

    /// The value of a key; empty if it is not set.
    pub(super) fn value(&self, key: &str) -> String {
        self.get(key).map(|it| it.value.clone()).unwrap_or_default()
    }

    /// The items of a value that is a list, with commas or spaces between them.
    pub(super) fn list(&self, key: &str) -> Vec<String> {
        let value = self.value(key).replace([',', '，', '、'], " ");
        value.split_whitespace().map(str::to_owned).collect()
    }

    pub(super) fn shown(&self, problems: &mut Problems) -> String {
        let Some(setting) = self.get("show") else {
            return String::new();
        };
        let mut words = self.list("show").join(" ");
        for spelling in ["Rule:", "rule：", "rule: "] {
            words = words.replace(spelling, RULE_PREFIX);
        }
        for id in words
            .split(' ')
            .filter_map(|it| it.strip_prefix(RULE_PREFIX))
        {
            if Rule::from_id(id).is_none() {
                problems.warn(setting.line, Rule::unknown(id));
            }
        }
        words
    }

    pub(super) fn layout(&self, problems: &mut Problems) -> Option<StageLayout> {
        let setting = self.get("layout")?;
        let layout = StageLayout::named(&setting.value);
        if layout.is_none() {
            let what = text!(
                "Write one of {words}. A server may follow the last, as in “storage S2”.",
                "请写以下之一：{words}。storage 后面可以加服务器，例如“storage S2”。";
                words = StageLayout::words()
            );
            problems.warn(setting.line, what);
        }
        layout
    }

    pub(super) fn check_layout_server(&self, config: &Config, problems: &mut Problems) {
        if let Some(setting) = self.get("layout")
            && let Some(server) = StageLayout::named(&setting.value).and_then(StageLayout::server)
            && !config.machines().any(|it| it == server)
        {
            let what = text!(
                "The script has no server {server}. Write one of {all}.",
                "脚本中没有服务器 {server}。请写以下之一：{all}。";
                server, all = Text::list(config.machines())
            );
            problems.error(setting.line, what);
        }
    }

    pub(super) fn folds_why(&self, problems: &mut Problems) -> bool {
        let Some(setting) = self.get("fold") else {
            return false;
        };
        let is_why = setting.value.eq_ignore_ascii_case("why");
        if !is_why {
            let what = text!(
                "Write “fold: why”, or leave this line out.",
                "请写“fold: why”，或删掉这一行。"
            );
            problems.warn(setting.line, what);
        }
        is_why
    }

    pub(super) fn is_on(&self, key: &str, problems: &mut Problems) -> bool {
        let Some(setting) = self.get(key) else {
            return false;
        };
        let value = setting.value.to_ascii_lowercase();
        if !matches!(&*value, "yes" | "true" | "no" | "false") {
            problems.warn(setting.line, text!("Write yes or no.", "请写 yes 或 no。"));
        }
        matches!(&*value, "yes" | "true")
    }
}

/// Leaves out what an author would copy inexactly: case, spaces and punctuation.
pub(crate) fn letters(text: &str) -> String {
    text.to_ascii_lowercase()
        .replace(|it: char| !it.is_alphanumeric(), "")
}

fn unknown(key: &str, place: SettingScope) -> Text {
    // A task has `faults` and a map has `fault`. In either block, the other word is a misspelling.
    let is_misspelt = |it: &&str| it.trim_end_matches('s') == key.trim_end_matches('s');
    if let Some(other) = SettingScope::ALL
        .into_iter()
        .find(|it| it.keys().contains(&key))
        && !place.keys().iter().any(is_misspelt)
    {
        let place = other.description();
        return text!("“{key}” is ignored here. It belongs {place}.", "“{key}”在这里无效，应写在{place}。"; key, place);
    }
    match nearest(key, place.keys().iter().copied()) {
        Some(meant) => {
            text!("There is no key “{key}”. Did you mean “{meant}”?", "没有“{key}”这个键，是不是“{meant}”？"; key, meant)
        }
        None => {
            text!("There is no key “{key}”. Here you can use: {keys}.", "没有“{key}”这个键。这里可以用：{keys}。"; key, keys = Text::list(place.keys()))
        }
    }
}

/// The line that names a layout in a lesson. The usual one needs none.
pub(crate) fn layout_setting(layout: StageLayout) -> String {
    match layout == StageLayout::default() {
        true => String::new(),
        false => format!("layout: {layout}\n"),
    }
}
