//! Words the sentences of a result, and divides them into its headline, its text and its fold.

use zablab_store::base::Text;
use zablab_store::phrase::{Phrase, Wording};

use crate::playing::consequence::{Consequence, RunResult};
use crate::playing::player::Player;

/// How many sentences are shown, including the headline.
const SHOWN_MAX: usize = 3;

/// The sentences of a result. One that is listed twice is told once.
#[derive(Default)]
pub(super) struct Summary {
    /// The outcome, its cause, and then whatever deserves the room that is left.
    pub(super) main: Vec<Phrase>,
    /// These are folded even if there is room.
    pub(super) details: Vec<Phrase>,
    pub(super) is_success: bool,
}

impl Summary {
    pub(super) fn of(main: Vec<Phrase>) -> Self {
        Self {
            main,
            ..Self::default()
        }
    }

    /// Puts bad news right after the outcome and its first cause.
    pub(super) fn warn(&mut self, news: &[Phrase]) {
        let rest = self.main.split_off(self.main.len().min(SHOWN_MAX - 1));
        self.main.extend_from_slice(news);
        self.main.extend(rest);
    }

    pub(super) fn worded(&self, player: &Player) -> RunResult {
        with_wording(player, |wording| self.in_words(wording))
    }

    fn in_words(&self, wording: &Wording<'_>) -> RunResult {
        let (mut shown, mut folded, mut count) = (Vec::new(), Vec::new(), 0);
        for (index, phrase) in self.main.iter().chain(&self.details).enumerate() {
            let text = phrase.worded(wording);
            if text.is_empty() || shown.contains(&text) || folded.contains(&text) {
                continue;
            }
            // A caption that is borrowed from a step may have several sentences.
            count += text
                .zh
                .matches('。')
                .count()
                .max(text.en.split(". ").count());
            match shown.is_empty() || index < self.main.len() && count <= SHOWN_MAX {
                true => shown.push(text),
                false => folded.push(text),
            }
        }
        let mut shown = shown.into_iter();
        RunResult {
            own: Consequence {
                head: shown.next().unwrap_or_default(),
                text: Text::joined(shown, " ", ""),
                is_success: self.is_success,
            },
            details: Text::joined(folded, " ", ""),
            lesson: None,
        }
    }
}

/// Names clients, backups and writes as the stage does.
pub(crate) fn with_wording<T>(player: &Player, word: impl FnOnce(&Wording<'_>) -> T) -> T {
    let guide = player.run.lesson().and_then(|it| it.guide.as_ref());
    let people = guide.map(|it| it.client_names()).unwrap_or_default();
    let shot = player.staging().and_then(|staging| staging.shot());
    let mut wording = Wording::new(shot.map(|shot| shot.notation()).unwrap_or_default());
    if !player.reader.uses_script_names {
        wording.people = &people;
    }
    wording.backups = guide.map(|guide| &guide.backups[..]).unwrap_or_default();
    word(&wording)
}
