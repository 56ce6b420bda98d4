//! The setting `draw`, which lists the details that a lesson adds to the usual picture.

use zablab_store::base::Text;

use super::problem::Problems;
use super::settings::{Settings, letters};

/// Something that the stage draws, or plays move by move, only in lessons about it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Detail {
    Files,
    Trees,
    Epochs,
    Snapshots,
    /// Zxids keep their epoch, even if the run has only one.
    Zxids,
    Recoveries,
    Elections,
    CatchUps,
    /// This is only inferred. It stands for recoveries, unless the checksums are those of backups.
    Checksums,
}

/// The words of the setting, each with its singular.
const WORDS: [(&str, &str, Detail); 8] = [
    ("files", "file", Detail::Files),
    ("trees", "tree", Detail::Trees),
    ("epochs", "epoch", Detail::Epochs),
    ("snapshots", "snapshot", Detail::Snapshots),
    ("zxids", "zxid", Detail::Zxids),
    ("recoveries", "recovery", Detail::Recoveries),
    ("elections", "election", Detail::Elections),
    ("catch-ups", "catch-up", Detail::CatchUps),
];

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Drawn {
    pub(super) details: Vec<Detail>,
    /// Whether the author has listed the details. Otherwise they are inferred from the text.
    pub(crate) is_authored: bool,
}

impl Drawn {
    /// Returns `None` if the lesson has no such setting, or none with a known word.
    pub(super) fn read(settings: &Settings, problems: &mut Problems) -> Option<Self> {
        let (line, words) = (settings.get("draw")?.line, settings.list("draw"));
        let advice = text!(
            "Write “plain”, or some of these: {all}.", "请写 plain，或从这些词中选择：{all}。";
            all = Text::list(WORDS.map(|it| it.0))
        );
        if words.is_empty() {
            let what = text!("“draw” is empty. {advice}", "draw 没有内容。{advice}"; advice);
            problems.warn(line, what);
        }
        let (mut details, mut is_plain) = (Vec::new(), false);
        for word in &words {
            let is = |known: &str| letters(known) == letters(word);
            match WORDS.iter().find(|it| is(it.0) || is(it.1)) {
                Some((.., detail)) => details.push(*detail),
                None if is("plain") => is_plain = true,
                None => problems.warn(
                    line,
                    text!(
                        "“{word}” cannot be drawn. {advice}", "无法画出“{word}”。{advice}";
                        word, advice
                    ),
                ),
            }
        }
        (is_plain || !details.is_empty()).then_some(Self {
            details,
            is_authored: true,
        })
    }

    pub(crate) fn has(&self, detail: Detail) -> bool {
        self.details.contains(&detail)
    }
}
