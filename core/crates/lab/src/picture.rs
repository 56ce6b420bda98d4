//! What the picture of a story shows beside the servers: columns for writes, people, backups.
//!
//! ```text
//!   [you]  seat 12A ── S1   │ old code │▒new code▒│      a column stands where its write is in history;
//!   [box]  yesterday → S2   │   1111   │▒ 2222   ▒│      the light ones are what is told about
//! ```
//! A lesson names them; everything else is what the run makes of it. Without a lesson nothing is named: there the story
//! shows the write that is followed, and who asked for it, or two writes that a chapter points at.

use super::Lab;
use super::lesson::Lesson;
use zablab_sim::world::Command;
use zablab_store::base::{ClientId, ServerId, Text};
use zablab_view::Target;
use zablab_view::frame::{Answer, Frame, OutcomeView, ReadView, Zx};

/// Columns that there is room for.
const COLUMNS: usize = 2;

/// The picture.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Picture {
    /// From left to right; one alone has the older writes beside it. Without a lesson only where two are compared.
    pub columns: Vec<Column>,
    /// Who stands beside the servers. None without a lesson.
    pub people: Vec<Person>,
    /// Backups that the lesson names.
    pub backups: Vec<Kept>,
    /// Without a lesson: the client that the text points at.
    pub client: Option<ClientId>,
}

/// A column for a write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Column {
    /// Its place in [`Frame::named`].
    pub write: usize,
    /// What stands over it; empty for "your write".
    pub head: Text,
    /// What stands in its cells; empty for the number of the write.
    pub label: Text,
    /// It is what is told about.
    pub lit: bool,
}

/// A client with a name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Person {
    /// Which client.
    pub client: ClientId,
    /// Who it is; empty for "you".
    pub name: Text,
    /// What it is busy with.
    pub does: Does,
}

/// What somebody is busy with.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Does {
    /// Nothing that the lesson is about.
    Nothing,
    /// A write: its place in [`Frame::named`], and what it is.
    Writes(usize, Text),
    /// It has read something: what, the value, and from which server.
    Read(Text, Text, ServerId),
}

/// A backup.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Kept {
    /// What it is called.
    pub name: Text,
    /// The writes in it: what stands in their cells, and over their columns.
    pub holds: Vec<(Text, Text)>,
    /// Servers that got its files since the last chapter.
    pub to: Vec<ServerId>,
}

impl Lab {
    /// The picture of the moment shown.
    pub(super) fn picture(&self) -> Picture {
        let Some(lesson) = self.lesson.as_ref().filter(|lesson| lesson.has_write()) else {
            let pointed = self.story().into_iter().flat_map(|story| story.spotlight);
            let mut clients = pointed.filter_map(|(_, target)| match target {
                Target::Client(id) => Some(id),
                _ => None,
            });
            return Picture {
                client: clients.next(),
                columns: compared(&self.frame()),
                ..Picture::default()
            };
        };
        let frame = self.frame();
        Picture {
            columns: columns(lesson, self.lit_write(self.run.at()), &frame),
            people: people(lesson, self.lit_write(self.run.at()), &frame),
            backups: self.kept(lesson, &frame),
            client: None,
        }
    }

    fn kept(&self, lesson: &Lesson, frame: &Frame) -> Vec<Kept> {
        let recording = self.run.branch().timeline.recording();
        let since = recording
            .beats
            .iter()
            .rfind(|beat| beat.at_step < self.run.at());
        let since = since.map_or(0, |beat| beat.at_step);
        let recent = recording.commands.iter();
        let recent = recent.filter(|it| (since..self.run.at()).contains(&it.at_step));
        let copied: Vec<(&str, ServerId)> = recent
            .filter_map(|it| match &*it.command {
                Command::Copy { name, to } => Some((name.as_str(), *to)),
                _ => None,
            })
            .collect();
        let kept = |(id, name): &(String, Text)| {
            let backup = frame.backups.iter().find(|backup| backup.name == *id)?;
            let writes = lesson.writes.iter().zip(&frame.named);
            let inside = writes.filter(|(_, made)| {
                let zxid = made.as_ref().and_then(|made| made.zxid);
                zxid.is_some_and(|zxid| zxid <= backup.zxid)
            });
            let to = copied.iter().filter(|(name, _)| name == id);
            Some(Kept {
                name: name.clone(),
                holds: inside
                    .map(|(write, _)| (write.label.clone(), write.head.clone()))
                    .collect(),
                to: to.map(|(_, server)| *server).collect(),
            })
        };
        lesson.backups.iter().filter_map(kept).collect()
    }
}

/// Without a lesson: two writes that the text compares, each under the node that it is about.
fn compared(frame: &Frame) -> Vec<Column> {
    let mut all: Vec<(Zx, usize, Text)> = Vec::new();
    for (write, it) in frame.named.iter().enumerate() {
        if let Some((zxid, it)) = it.as_ref().and_then(|it| Some((it.zxid?, it))) {
            let node = it.request.split(' ').find(|word| word.starts_with('/'));
            let whose = frame.clients.iter().find(|client| client.id == it.client);
            let head = match (node, whose) {
                // There is room for one name of its path.
                (Some(node), _) => Text::same(match node.rfind('/') {
                    Some(0) | None => node,
                    Some(last) => &node[last + 1..],
                }),
                (None, Some(client)) => {
                    text!("client {name}", "客户端 {name}"; name = client.name)
                }
                (None, None) => Text::same(&it.request),
            };
            all.push((zxid, write, head));
        }
    }
    if all.len() < COLUMNS {
        return Vec::new();
    }
    all.sort_by_key(|(zxid, ..)| *zxid);
    if let [(first, _, head), (last, ..)] = all.as_mut_slice()
        && (first.epoch == last.epoch && first.counter + 1 < last.counter)
    {
        // There are writes between the two.
        *head = text!("{head} …", "{head} …"; head = *head);
    }
    let column = |(_, write, head): (Zx, usize, Text)| Column {
        write,
        head,
        label: Text::default(),
        lit: true,
    };
    all.into_iter().map(column).collect()
}

/// The writes that are told about, and beside them the newest that was made before.
fn columns(lesson: &Lesson, lit: usize, frame: &Frame) -> Vec<Column> {
    let place = |at: usize| -> Option<Zx> { frame.named.get(at)?.as_ref()?.zxid };
    let with = |at: usize| at > lit && lesson.writes[lit + 1..=at].iter().all(|w| w.with);
    let all = 0..lesson.writes.len();
    let mut shown: Vec<usize> = all.clone().filter(|at| *at == lit || with(*at)).collect();
    let mut beside: Vec<usize> = all
        .filter(|at| !shown.contains(at) && place(*at).is_some())
        .collect();
    beside.sort_by_key(|at| std::cmp::Reverse(place(*at)));
    let lights = shown.len();
    shown.extend(beside);
    shown.truncate(COLUMNS.max(lights));
    let lit: Vec<usize> = shown[..lights].to_vec();
    // What was not sent yet will be the newest.
    shown.sort_by_key(|at| (place(*at).is_none(), place(*at), *at));
    let column = |write: usize| Column {
        write,
        head: lesson.writes[write].head.clone(),
        label: lesson.writes[write].label.clone(),
        lit: lit.contains(&write),
    };
    shown.into_iter().map(column).collect()
}

fn people(lesson: &Lesson, lit: usize, frame: &Frame) -> Vec<Person> {
    let person = |(id, name): &(String, Text)| {
        let client = frame.clients.iter().find(|client| client.name == *id)?.id;
        let mut own = frame.named.iter().enumerate().filter_map(|(at, it)| {
            let it = it.as_ref().filter(|it| it.client == client)?;
            Some((at, it))
        });
        // The one that is told about, or else the newest that was sent; before that, what is to be sent first.
        let sent = own.clone().filter(|(_, it)| it.answer != Answer::NotSent);
        let newest = sent.max_by_key(|(at, it)| (*at == lit, it.zxid.is_none(), it.zxid));
        let write = newest.or_else(|| own.next());
        let read = frame.reads.iter().find(|read| read.client == client);
        let unanswered = |answer: &Answer| {
            matches!(
                answer,
                Answer::NotSent | Answer::Asked(OutcomeView::Unknown)
            )
        };
        // A lesson that names what is read is about that, unless the write is lost.
        let matters =
            |read: &ReadView, gone: bool| read.is_newest && lesson.read.is_some() && !gone;
        let does = match (write, read) {
            (Some((_, write)), Some(read))
                if read.is_list || unanswered(&write.answer) || matters(read, write.is_gone) =>
            {
                read_it(lesson, read)
            }
            (None, Some(read)) => read_it(lesson, read),
            (Some((at, _)), _) => Does::Writes(at, lesson.writes[at].name.clone()),
            (None, None) => Does::Nothing,
        };
        Some(Person {
            client,
            name: name.clone(),
            does,
        })
    };
    lesson.people.iter().filter_map(person).collect()
}

fn read_it(lesson: &Lesson, read: &ReadView) -> Does {
    let last = read.path.rsplit('/').next().unwrap_or_default();
    let what = lesson.read.clone().unwrap_or_else(|| Text::same(last));
    // What somebody of the lesson wrote is called as in the cells.
    let labels = lesson.writes.iter().map(|it| (&*it.label.en, &it.label));
    let values = lesson.values.iter().map(|(data, name)| (&**data, name));
    let value = match read.data.as_deref() {
        Some(data) => match values.chain(labels).find(|(it, _)| *it == data) {
            Some((_, name)) => name.clone(),
            None => Text::same(data),
        },
        None => text!("nothing", "没有"),
    };
    Does::Read(what, value, read.server)
}
