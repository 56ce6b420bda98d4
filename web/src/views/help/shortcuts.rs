//! The tables of keyboard shortcuts, used both to handle keys and to list them in the help.
//!
//! Keys that are not listed are left to the browser or the host page. A table has one line per action, in the order of
//! the help. Each view has its own table.

use zablab_lab::Direction;
use zablab_lab::navigation::Ui;
use zablab_view::Lang;

use crate::widgets::requests::StoryRequest;

/// The action that a key triggers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Shortcut {
    /// Plays or pauses.
    Play,
    /// Steps by the selected step size, such as one message or one phase.
    Step(Direction),
    /// Goes to the next or previous notable step, such as a new leader, a commit or a crash.
    Notable(Direction),
    /// Goes to the next or previous chapter.
    Beat(Direction),
    /// Steps by one event.
    Micro(Direction),
    /// Goes to the start of the run.
    Start,
    /// Goes to the end of the recorded run.
    End,
    /// Plays slower or faster.
    Speed(Direction),
    /// Goes to a chapter, numbered from 1.
    Chapter(usize),
    /// Selects the next larger step size, and wraps around to the smallest.
    Unit,
    /// Opens the "go to" field.
    Go,
    /// Adds or removes a bookmark at this moment.
    Bookmark,
    /// Goes to the next bookmark.
    NextBookmark,
    /// Copies a link.
    Link,
    /// Focuses the filter of the event list.
    Filter,
    /// Cuts the power of the focused server.
    Crash,
    /// Restarts the focused server.
    Restart,
    /// Freezes or resumes the focused server.
    Freeze,
    Undo,
    Redo,
    /// Chooses the next entry of the switch between the views of a run.
    Layout,
    /// Switches to the other language.
    Lang,
    /// Switches to the other theme.
    Theme,
    FullScreen,
    Help,
    /// Closes what is open, or else releases the focus.
    Leave,
    /// A command for the story view (a lesson shown one text at a time), such as "next" or the choice of an answer.
    Story(StoryRequest),
}

impl Shortcut {
    /// Whether it also applies where nothing plays, as in an article.
    pub(crate) const fn is_general(self) -> bool {
        matches!(
            self,
            Self::Lang
                | Self::Theme
                | Self::Help
                | Self::FullScreen
                | Self::Story(StoryRequest::View(_))
        )
    }
}

/// One keyboard shortcut: its keys, its action and its description in the help.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct KeyBinding {
    /// The values of `KeyboardEvent.key` that trigger it.
    pub(crate) keys: &'static [&'static str],
    /// The modifier keys that it needs.
    pub(crate) held: Modifiers,
    pub(crate) shortcut: Shortcut,
    /// The keys as the help shows them.
    pub(crate) shown: &'static str,
    words: [&'static str; 2],
}

/// The modifier keys of a shortcut.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Modifiers {
    /// With or without Shift, because a symbol needs Shift on some keyboards.
    Any,
    /// No modifier.
    Plain,
    Shift,
    /// Ctrl, or Cmd.
    Ctrl,
}

impl KeyBinding {
    /// The description for the help.
    pub(crate) const fn words(&self, lang: Lang) -> &'static str {
        lang.pick(self.words[0], self.words[1])
    }
}

const BACK: Direction = Direction::Back;
const FORWARD: Direction = Direction::Forward;

macro_rules! keys {
    ($(#[$about:meta])* $table:ident: $($held:ident $keys:expr, $shown:literal => $shortcut:expr, $en:literal, $zh:literal;)*) => {
        $(#[$about])*
        const $table: &[KeyBinding] = &[$(KeyBinding {
            keys: &$keys,
            held: Modifiers::$held,
            shortcut: $shortcut,
            shown: $shown,
            words: [$en, $zh],
        },)*];
    };
}

keys! {
    /// The keys of the full view, the layout with all panels.
    FULL:
    Plain [" ", "k", "K"], "Space, K" => Shortcut::Play, "play or pause", "播放或暂停";
    Plain ["ArrowRight"], "→" => Shortcut::Step(FORWARD), "one step forward, in the chosen size", "按当前步长前进一步";
    Plain ["ArrowLeft"], "←" => Shortcut::Step(BACK), "one step back", "按当前步长后退一步";
    Shift ["ArrowRight"], "Shift + →" => Shortcut::Notable(FORWARD), "next notable step", "下一个要点";
    Shift ["ArrowLeft"], "Shift + ←" => Shortcut::Notable(BACK), "previous notable step", "上一个要点";
    Any ["PageDown"], "PageDown" => Shortcut::Beat(FORWARD), "next chapter", "下一章";
    Any ["PageUp"], "PageUp" => Shortcut::Beat(BACK), "previous chapter", "上一章";
    Any ["."], "." => Shortcut::Micro(FORWARD), "one event forward", "前进一个事件";
    Any [","], "," => Shortcut::Micro(BACK), "one event back", "后退一个事件";
    Any ["Home"], "Home" => Shortcut::Start, "start of the run", "运行的开头";
    Any ["End"], "End" => Shortcut::End, "end of the run so far", "目前运行到的末尾";
    Any ["["], "[" => Shortcut::Speed(BACK), "slower", "放慢";
    Any ["]"], "]" => Shortcut::Speed(FORWARD), "faster", "加快";
    Plain ["1"], "1–9" => Shortcut::Chapter(1), "the chapter of that number", "跳到第几章";
    Plain ["u", "U"], "U" => Shortcut::Unit, "the next step size", "切换步长";
    Plain ["g", "G"], "G" => Shortcut::Go, "go to a step, a time, a zxid or a chapter", "跳转到某一步、时间、zxid 或章节";
    Plain ["b", "B"], "B" => Shortcut::Bookmark, "bookmark this moment", "为此刻加书签";
    Shift ["B", "b"], "Shift + B" => Shortcut::NextBookmark, "next bookmark", "下一个书签";
    Plain ["c", "C"], "C" => Shortcut::Link, "copy a link to this moment", "复制此刻的链接";
    Any ["/"], "/" => Shortcut::Filter, "filter the list of events", "筛选事件列表";
    Plain ["x", "X"], "X" => Shortcut::Crash, "on a server: cut its power", "在服务器上：断电";
    Plain ["r", "R"], "R" => Shortcut::Restart, "on a server: restart it", "在服务器上：重启";
    Plain ["p", "P"], "P" => Shortcut::Freeze, "on a server: freeze or thaw it", "在服务器上：冻结或解冻";
    Ctrl ["z"], "Ctrl + Z" => Shortcut::Undo, "undo", "撤销";
    Ctrl ["y", "Z"], "Ctrl + Y" => Shortcut::Redo, "redo", "重做";
    Plain ["f", "F"], "F" => Shortcut::FullScreen, "full screen", "全屏";
    Plain ["l", "L"], "L" => Shortcut::Lang, "the other language", "切换语言";
    Plain ["t", "T"], "T" => Shortcut::Theme, "light or dark", "切换明暗";
    Plain ["m", "M"], "M" => Shortcut::Layout, "the next view of the run", "切换到下一个视角";
    Plain ["v", "V"], "V" => Shortcut::Story(StoryRequest::View(Ui::Story)), "story view", "故事视图";
    Any ["?"], "?" => Shortcut::Help, "this help", "打开帮助";
    Any ["Escape"], "Esc" => Shortcut::Leave, "close; then leave the page's keys", "关闭；再按则释放键盘焦点";
}

keys! {
    /// The keys of the story view, which shows a lesson one text at a time.
    STORY:
    Plain ["ArrowRight", " ", "PageDown"], "→, Space, PageDown" => Shortcut::Story(StoryRequest::Next), "next", "继续";
    Plain ["ArrowLeft"], "←" => Shortcut::Story(StoryRequest::Back), "one chapter back", "后退一章";
    Plain ["PageUp"], "PageUp" => Shortcut::Story(StoryRequest::Previous), "one step back; at a chapter, one chapter back", "后退一步；停在某一章时后退一章";
    Any ["."], "." => Shortcut::Story(StoryRequest::Move(FORWARD)), "one step forward", "前进一步";
    Any [","], "," => Shortcut::Story(StoryRequest::Move(BACK)), "one step back", "后退一步";
    Plain ["k", "K"], "K" => Shortcut::Story(StoryRequest::PlayOrPause), "pause or play", "暂停或播放";
    Plain ["1"], "1–9" => Shortcut::Chapter(1), "the chapter of that number", "跳到第几章";
    Plain ["a", "A"], "A–H" => Shortcut::Story(StoryRequest::Choose(0)), "the answer of that letter", "选择对应字母的答案";
    Plain ["Enter"], "Enter" => Shortcut::Story(StoryRequest::Answer), "answer", "作答";
    Plain ["w", "W"], "W" => Shortcut::Story(StoryRequest::Again), "watch the last steps again", "重看刚才的几步";
    Plain ["m", "M"], "M" => Shortcut::Layout, "the next view of the run", "切换到下一个视角";
    Plain ["v", "V"], "V" => Shortcut::Story(StoryRequest::View(Ui::Full)), "full view", "完整视图";
    Plain ["p", "P"], "P" => Shortcut::Story(StoryRequest::View(Ui::Present)), "for a lecture hall: Space shows the answer, “.” makes the screen black", "课堂投影：按空格显示答案，按“.”黑屏";
    Plain ["x", "X"], "X" => Shortcut::Crash, "on a server: cut its power", "在服务器上：断电";
    Ctrl ["z"], "Ctrl + Z" => Shortcut::Undo, "undo", "撤销";
    Ctrl ["y", "Z"], "Ctrl + Y" => Shortcut::Redo, "redo", "重做";
    Plain ["f", "F"], "F" => Shortcut::FullScreen, "full screen", "全屏";
    Plain ["l", "L"], "L" => Shortcut::Lang, "the other language", "切换语言";
    Plain ["t", "T"], "T" => Shortcut::Theme, "light or dark", "切换明暗";
    Any ["?"], "?" => Shortcut::Help, "this help", "打开帮助";
    Any ["Escape"], "Esc" => Shortcut::Leave, "close; then leave the page's keys", "关闭；再按则释放键盘焦点";
}

keys! {
    /// The keys of lecture mode, in addition to those of the story view. Presentation remotes send `.` or `B` to black out
    /// the screen.
    LECTURE:
    Plain ["ArrowRight", " ", "PageDown"], "→, Space, PageDown" => Shortcut::Story(StoryRequest::Next), "next; show the answer; next lesson", "继续；显示答案；下一课";
    Plain ["n", "N"], "N" => Shortcut::Story(StoryRequest::Narration),
        "hide or show the text; the picture takes its room", "隐藏或显示讲解；隐藏后画面更大";
    Any ["."], "., B" => Shortcut::Story(StoryRequest::Blank), "black screen; while a question is open, B is an answer", "黑屏；提问时 B 用于选择答案";
    Plain ["End"], "End" => Shortcut::Story(StoryRequest::Finish),
        "skip to the result; in a live ensemble, to now", "直接看结果；在实时集群中跳到现在";
    Any ["]"], "]" => Shortcut::Story(StoryRequest::Jump(FORWARD)),
        "jump to the next chapter, also past a question", "跳到下一章，可越过问题";
    Any ["["], "[" => Shortcut::Story(StoryRequest::Jump(BACK)),
        "jump to the previous chapter", "跳到上一章";
    Shift ["ArrowRight"], "Shift + →" => Shortcut::Story(StoryRequest::Move(FORWARD)), "one step forward", "前进一步";
    Shift ["ArrowLeft"], "Shift + ←" => Shortcut::Story(StoryRequest::Move(BACK)), "one step back", "后退一步";
}

/// Every key that does something in a view.
pub(crate) fn keys(ui: Ui) -> impl Iterator<Item = &'static KeyBinding> {
    let (own, others): (&[KeyBinding], &[KeyBinding]) = match ui {
        Ui::Present => (LECTURE, STORY),
        Ui::Story | Ui::Read | Ui::Embed => (STORY, &[]),
        Ui::Full | Ui::Min => (FULL, &[]),
    };
    let is_free = move |line: &&KeyBinding| {
        !(own.iter()).any(|it| (it.held, it.keys) == (line.held, line.keys))
    };
    let all = own.iter().chain(others.iter().filter(is_free));
    all.filter(move |line| ui != Ui::Read || line.shortcut.is_general())
}

/// Looks up the shortcut for a `KeyboardEvent.key` value in a view.
pub(crate) fn shortcut(ui: Ui, key: &str, shift: bool, ctrl: bool) -> Option<Shortcut> {
    if let ([digit @ b'1'..=b'9'], false, false) = (key.as_bytes(), shift, ctrl) {
        return Some(Shortcut::Chapter(usize::from(digit - b'0')));
    }
    // The letters A to H choose an answer. F is left out here, because it is the key for full screen. `take_shortcut` turns
    // it into an answer if the open question has six or more.
    if let ([letter @ (b'a'..=b'e' | b'g' | b'h')], "story", false, false) =
        (key.to_ascii_lowercase().as_bytes(), ui.view(), shift, ctrl)
    {
        return Some(Shortcut::Story(StoryRequest::Choose(usize::from(
            letter - b'a',
        ))));
    }
    let fits = |held: Modifiers| match held {
        Modifiers::Ctrl => ctrl,
        Modifiers::Any => !ctrl,
        Modifiers::Plain => !ctrl && !shift,
        Modifiers::Shift => !ctrl && shift,
    };
    let found = keys(ui).find(|line| fits(line.held) && line.keys.contains(&key));
    found.map(|line| line.shortcut)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[wasm_bindgen_test::wasm_bindgen_test(unsupported = test)]
    fn no_key_does_two_things() {
        for ui in [Ui::Full, Ui::Story, Ui::Present] {
            for line in keys(ui) {
                for key in line.keys {
                    let (shift, ctrl) =
                        (line.held == Modifiers::Shift, line.held == Modifiers::Ctrl);
                    assert_eq!(
                        shortcut(ui, key, shift, ctrl),
                        Some(line.shortcut),
                        "{}",
                        line.shown
                    );
                }
            }
            assert_eq!(shortcut(ui, "4", false, false), Some(Shortcut::Chapter(4)));
            assert_eq!(shortcut(ui, "z", false, false), None);
        }
    }
}
