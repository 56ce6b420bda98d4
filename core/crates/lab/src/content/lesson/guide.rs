//! The parts of a lesson that guide the user: its questions, the display names in its stage, and the final challenge.
//!
//! A lesson can name a client write to track, in a code block tagged `write`. That write is then tracked in every view. A lesson
//! without such a block asks its questions only in the story view; see [`crate::Lab::ask_questions`].

use super::Prose;
use crate::content::tools::Tool;
use zablab_store::base::Text;
use zablab_store::phrase::you;
use zablab_view::followed::Follow;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Guide {
    /// The client writes that the lesson tracks, the main one first. Their client is shown as "you". The list is empty if the
    /// lesson only has questions.
    pub(crate) writes: Vec<FollowedWrite>,
    /// The questions, in the order of their chapters.
    pub(crate) questions: Vec<Question>,
    /// Whether their answers are shown in a mixed order.
    pub(crate) shuffles: bool,
    /// The display name of each client, by its name in the script. An empty name means "you".
    pub(crate) people: Vec<(String, Text)>,
    /// The display names of backups.
    pub(crate) backups: Vec<(String, Text)>,
    /// The display names of znodes.
    pub(crate) znodes: Vec<(String, Text)>,
    /// The display names of values that clients read.
    pub(crate) values: Vec<(String, Text)>,
    /// The label that the picture shows for the value that clients read. The default is the name of the znode.
    pub(crate) read: Option<Text>,
    /// The text of the challenge, which invites the reader to experiment at the end of the lesson.
    pub(crate) challenge: Option<Text>,
    /// The chapter at which the challenge (the reader's own experiment) starts. The default is the first one.
    pub(crate) from: Option<String>,
    /// The tools to which the menus are limited during the challenge. Without any, the menus are complete.
    pub(crate) tools: Vec<Tool>,
    /// The hints for the challenge.
    pub(crate) hints: Vec<Text>,
}

/// A write that a lesson is about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct FollowedWrite {
    pub(crate) follow: Follow,
    /// A description of the write in plain words.
    pub(crate) name: Text,
    /// The label of the write's row in the picture. Empty means "your write".
    pub(crate) head: Text,
    /// The label on the write's log records in the picture.
    pub(crate) label: Text,
    /// The chapter after which the lesson tracks this write instead of the previous one. If it is empty and this is not the first
    /// write, the write is shown but never tracked.
    pub(crate) after: String,
    /// Whether this write is tracked together with the previous one in the list, so that both are highlighted during the
    /// same steps.
    pub(crate) with: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    /// The id of the chapter at which the question is asked.
    pub at: String,
    /// The text of the question.
    pub stem: Text,
    /// A hint on where to look.
    pub hint: Text,
    /// The id of the chapter at which the run reveals the right answer and the feedback is shown. Empty means right after
    /// answering.
    pub then: String,
    /// Whether the picture hides which servers have the write until the question is answered. Showing them could reveal the
    /// answer.
    pub quiet: bool,
    /// The possible answers, of which exactly one is right.
    pub answers: Vec<Choice>,
    /// Whether `head` is just the text of the right answer, because the author wrote no summary. If so, the feedback for a
    /// wrong answer is shown above `head`. Below it, the feedback would seem to explain the right answer.
    pub head_is_answer: bool,
    /// A one-line summary of the correct outcome, shown whichever answer was chosen.
    pub head: Text,
    /// The servers that decide the answer, such as `S1`. The picture joins them with a bracket while the answer is
    /// explained.
    pub joins: Vec<String>,
    /// The label of that bracket.
    pub joined: Text,
    /// Whether the answer counts in scores, records and homework. The prediction of an experiment
    /// does not, so a lesson can gain one without changing the work that students have stored.
    pub is_graded: bool,
}

/// An answer that can be given.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    pub text: Text,
    /// The explanation of why this answer is right or wrong, as plain text.
    pub why: Text,
    /// `why` with its formatting.
    pub reply: Prose,
    pub right: bool,
}

impl Guide {
    pub(crate) fn graded_questions(&self) -> impl Iterator<Item = &Question> {
        self.questions.iter().filter(|it| it.is_graded)
    }

    /// What the lesson calls each client that it names, by the client's name in the script.
    pub(crate) fn client_names(&self) -> Vec<(String, Text)> {
        let called = |(id, name): &(String, Text)| match name.is_empty() {
            true => (id.clone(), you()),
            false => (id.clone(), name.clone()),
        };
        self.people.iter().map(called).collect()
    }

    /// Whether the lesson tracks a write that the reader sends, as opposed to only having questions.
    pub(crate) const fn has_write(&self) -> bool {
        !self.writes.is_empty()
    }
}
