//! Lists, and servers or clients as the subject of a sentence with its English verb.

use crate::Text;
use zablab_sim::world::{End, World};
use zablab_store::base::ServerId;
use zablab_store::phrase::{Phrase, ToPhrase};

/// The maximum number of servers that a sentence lists by name. If there are more, it gives their number instead.
pub(crate) const NAMED_MAX: usize = 3;

#[derive(Clone, Default)]
pub(crate) struct SubjectNames {
    pub(crate) text: Phrase,
    pub(crate) is_plural: bool,
}

impl SubjectNames {
    pub(crate) fn server(id: ServerId) -> Self {
        Self {
            text: id.phrase(),
            is_plural: false,
        }
    }

    pub(crate) fn of(ends: &[End], world: &World) -> Self {
        let name = |end: &End| match end {
            End::Server(id) => id.phrase(),
            End::Client(id) => {
                let client = world.clients().get(usize::from(id.0));
                Phrase::client(client.map_or("", |it| &it.name))
            }
        };
        let text = match ends {
            [End::Server(_), .., End::Server(_)] if ends.len() > NAMED_MAX => {
                phrase!("{n} servers", "{n} 台服务器"; n = ends.len())
            }
            _ => listed(ends.iter().map(name).collect()),
        };
        Self {
            text,
            is_plural: ends.len() > 1,
        }
    }

    /// Picks the singular or plural English form. The Chinese half of the result is empty, because Chinese has no such forms.
    pub(crate) fn pick(&self, one: &str, several: &str) -> Phrase {
        Text::new(if self.is_plural { several } else { one }, "").phrase()
    }

    /// The names with an English verb, such as `S1 and S2 apply`. In Chinese it is the names alone.
    pub(crate) fn with(&self, one: &str, several: &str) -> Phrase {
        phrase!("{who} {verb}", "{who}{verb}"; who = self.text, verb = self.pick(one, several))
    }
}

/// A list with "and" before its last item.
pub fn listed(mut all: Vec<Phrase>) -> Phrase {
    let last = all.pop().unwrap_or_default();
    match all.is_empty() {
        true => last,
        false => phrase!("{all} and {last}", "{all} 和 {last}"; all = Phrase::list(all), last),
    }
}

pub(crate) fn server_names(ids: &[ServerId], world: &World) -> SubjectNames {
    let ends: Vec<End> = ids.iter().copied().map(End::Server).collect();
    SubjectNames::of(&ends, world)
}
