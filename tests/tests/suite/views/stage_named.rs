//! Checks that a chapter's picture keeps what its text names, and marks the znodes that it omits.
//!
//! The stage resolves the English text against the writes of the run. This test instead takes the
//! text in the reader's language, looks its words up in the trees, and searches the finished SVG.

use zablab_core::base::Lang;
use zablab_core::lab::lesson::Node;
use zablab_core::lab::{Action, Lab, Library, StoryView};
use zablab_core::tree::DataTree;
use zablab_core::view::stage::{Server, Shot, StageLayout, SvgGroup};

use super::stage::{can_be_read, forward};
use super::stage_pictures::{Seen, attribute, seen_in};

/// The width of the stage in a window of 390x664. Its height is what the text leaves, but at least
/// what the shot asks for.
const WIDTH: u32 = 378;
const HEIGHTS: [u32; 5] = [0, 230, 270, 320, 380];

#[test]
#[ignore = "slow"]
fn every_chapter_of_a_course_keeps_what_it_names_on_a_phone() {
    let (mut wrong, mut checked) = (Vec::new(), 0);
    let cards = Library::default().cards();
    for card in cards.iter().filter(|it| it.group.is_course()) {
        let mut lab = Lab::open_story(Some(&card.id));
        loop {
            let (story, shot) = (lab.story_view(), lab.shot().expect("it tells a story"));
            let chapter = &story.chapters[story.number - 1].id;
            let is_hidden = lab.is_asking() && story.question.as_ref().is_some_and(|it| it.quiet);
            let has_map = lab.lesson().is_some_and(|it| it.map_at(chapter).is_some());
            if story.here && !is_hidden && !has_map {
                for (height, lang) in HEIGHTS.map(|it| [(it, Lang::En), (it, Lang::Zh)]).concat() {
                    let size = (WIDTH, height.max(shot.height_with_close_ups(WIDTH, lang)));
                    let animation = shot.scrolled(size, lang, None);
                    let picture = Drawn {
                        groups: animation.at(u32::MAX).groups,
                        scrolls: animation.scroll().is_some(),
                    };
                    let named = Named::by(&story, lang);
                    let mut faults = picture.faults(&shot, &named, &mut checked);
                    faults.extend(can_be_read(&shot, size, lang).err());
                    let place = format!("{}#{chapter} {size:?} {lang:?}", card.id);
                    wrong.extend(faults.iter().map(|it| format!("{place}: {it}")));
                }
            }
            if !forward(&mut lab) {
                break;
            }
        }
    }
    wrong.dedup();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(checked > 1_000, "only {checked} names were looked for");
}

#[test]
fn a_sandbox_counts_a_parent_that_it_does_not_draw() {
    let mut lab = Lab::open_story(Some("playground-3"));
    for path in ["/app", "/app/db", "/app/q"] {
        lab.dispatch(Action::Type {
            client: "a".to_owned(),
            text: format!("create {path}"),
            watch: false,
        });
    }
    let (shot, mut counts) = (lab.shot().expect("it has a stage"), Vec::new());
    for height in (240..560).step_by(40) {
        let animation = shot.scrolled((1200, height), Lang::En, None);
        let groups = animation.at(u32::MAX).groups;
        let drawn = groups.iter().filter(|it| it.key.starts_with("S1/znode"));
        let mark = groups.iter().filter(|it| &*it.key == "S1/more");
        let count: usize = String::from_iter(mark.flat_map(texts)).parse().unwrap_or(0);
        assert_eq!(drawn.count() + count, 3, "{height}");
        counts.push(count);
    }
    assert!(counts.iter().any(|it| *it > 0), "{counts:?}");
}

/// The picture at a chapter, with the questions before it answered.
fn at_chapter(id: &str, chapter: &str, size: (u32, u32)) -> Seen {
    seen_in(&lab_at(id, chapter), size)
}

fn lab_at(id: &str, chapter: &str) -> Lab {
    let mut lab = Lab::open_story(Some(id));
    let is_there = |story: StoryView| story.here && story.chapters[story.number - 1].id == chapter;
    while !is_there(lab.story_view()) {
        assert!(forward(&mut lab), "{id} has no {chapter}");
    }
    lab
}

#[test]
fn a_phone_shows_the_evidence_of_the_lessons_on_backups() {
    let phone = |id, chapter| at_chapter(id, chapter, (WIDTH, 320));
    let deleted = phone("cold-and-hot-backup", "real");
    let znodes = deleted.states("znode");
    assert!(znodes.contains(&"S2/routes deleted".into()), "{znodes:?}");
    assert!(deleted.mentions("znode/routes", "znode-gone"));

    let mut lab = lab_at("where-a-write-lives", "logged");
    let logged = seen_in(&lab, (WIDTH, 365));
    assert!(logged.says("znode/limit", "/limit: 100"));
    assert!(logged.says("S2/last", "e1·5") && logged.says("S3/last", "e1·5"));
    // Only the row of servers counts ACKs.
    lab.dispatch(Action::Layout(StageLayout::Servers));
    let counting = seen_in(&lab, (WIDTH, 365));
    assert!(counting.says("S3/znode", "/limit: 100") && counting.mentions("S3/acks", "S3"));

    let recovered = phone("crash-during-backup", "recovered");
    assert!(recovered.mentions("snapshot/", ">snapshot.0"));
    assert!(recovered.mentions("snapshot/", "unfinished<"));
}

#[test]
#[ignore = "slow"]
fn a_picture_stresses_what_its_text_stresses() {
    let wide = |id, chapter| at_chapter(id, chapter, (696, 400));
    assert!(wide("old-value", "never-back").says("message", "CONNECT refused"));
    let active = wide("reconfig", "active");
    assert!(active.mentions("message", "ACK") && active.mentions("message", "COMMITANDACTIVATE"));
    assert!(wide("observer-writes", "alone").mentions("S4/role", "observer"));
    assert!(wide("three-sites", "third").mentions("S6/record/e3·1", "record-committed"));
    let queue = wide("queues-and-leaders", "queue");
    let stands_out = |job: &str| queue.mentions(&format!("znode0/jobs/j-{job}"), "znode-changed");
    assert!(stands_out("0000000000") && !stands_out("0000000001"));
}

/// The words of a chapter and of its question, and those that are set as code.
struct Named {
    words: Vec<String>,
    code: Vec<String>,
}

impl Named {
    fn by(story: &StoryView, lang: Lang) -> Self {
        let mut named = Self {
            words: Vec::new(),
            code: Vec::new(),
        };
        named.read(story.prose.get(lang));
        let question = story.question.iter().filter(|_| story.answer.is_none());
        question.for_each(|it| named.split(it.stem.get(lang)));
        named
    }

    fn read(&mut self, nodes: &[Node]) {
        for node in nodes {
            match node {
                Node::Text(text) => self.split(text),
                Node::Code(code) => {
                    self.split(code);
                    self.code.push(code.clone());
                }
                Node::Element(_, inner) => self.read(inner),
                _ => {}
            }
        }
    }

    fn split(&mut self, text: &str) {
        let words = text.split(|it: char| !it.is_ascii_alphanumeric() && !"/·-_.".contains(it));
        self.words
            .extend(words.map(|it| it.trim_end_matches('.').to_owned()));
    }

    /// The named znodes of a tree, each with its value.
    fn znodes(&self, tree: &DataTree) -> Vec<(String, String)> {
        let all = own_paths(tree).map(|path| {
            let data = tree.node(path).and_then(|it| it.data.as_deref());
            let value = String::from_utf8_lossy(data.unwrap_or_default());
            (path.to_owned(), value.into_owned())
        });
        all.filter(|(path, value)| self.words.contains(path) || self.code.contains(value))
            .collect()
    }
}

/// The paths without those that every tree has.
fn own_paths(tree: &DataTree) -> impl Iterator<Item = &str> {
    let all = tree.iter().map(|(path, _)| &**path);
    all.filter(|it| it.len() > 1 && !it.starts_with("/zookeeper"))
}

fn is_within(path: &str, ancestor: &str) -> bool {
    format!("{path}/").starts_with(&format!("{ancestor}/"))
}

struct Drawn {
    groups: Vec<SvgGroup>,
    scrolls: bool,
}

impl Drawn {
    fn faults(&self, shot: &Shot, named: &Named, checked: &mut usize) -> Vec<String> {
        // The storage view draws the tree and the log of only one server.
        let is_drawn = |it: &&Server| shot.layout().server().is_none_or(|id| id == it.id);
        let servers: Vec<&Server> = shot
            .scene()
            .state
            .servers
            .iter()
            .map(|it| &**it)
            .filter(is_drawn)
            .collect();
        let mut faults = Vec::new();
        let mut require = |is_shown: bool, what: String| {
            *checked += 1;
            faults.extend((!is_shown).then_some(what));
        };
        for server in servers.iter().filter(|it| !it.is_spare) {
            let Some(tree) = &server.tree else { continue };
            // A tree that scrolls must be at one of the named znodes.
            let shows_one = named.znodes(tree).iter().any(|it| self.has_card(&it.0));
            for (path, value) in named.znodes(tree) {
                let is_shown = match shot.layout() {
                    StageLayout::Clients => self.has_card(&path) || self.scrolls && shows_one,
                    StageLayout::Messages => self.has_word(&path),
                    StageLayout::Servers => self.has_znode(server, &path, &value),
                    StageLayout::Storage(_) => self.has_card(&format!("{}{path}", server.id)),
                };
                require(is_shown, format!("{} lacks {path}: {value}", server.id));
            }
        }
        if shot.layout() == StageLayout::Clients {
            return faults;
        }
        for word in &named.words {
            let mut records = servers.iter().flat_map(|it| &it.records);
            if records.any(|it| it.zxid.on_page().to_string() == *word) {
                let is_shown = match shot.layout() {
                    StageLayout::Messages => self.has_word(word),
                    _ => self.has_record(word) || self.has_snapshot_up_to(word),
                };
                require(is_shown, format!("no record is labelled {word}"));
            }
            if is_data_file(word) {
                let is_shown = self
                    .groups
                    .iter()
                    .flat_map(texts)
                    .any(|it| it.contains(word));
                require(is_shown, format!("no file {word}"));
            }
        }
        faults.extend(servers.iter().filter_map(|it| self.unmarked_omission(it)));
        faults
    }

    /// A chart has no trees and logs. It names a znode or a write in a heading, a bar or a pill.
    fn has_word(&self, word: &str) -> bool {
        let mut all = self.groups.iter().flat_map(texts);
        all.any(|text| text.split([' ', ':', ',', '–']).any(|it| it == word))
    }

    /// In the client's view, the picture has one tree.
    fn has_card(&self, path: &str) -> bool {
        let mut znodes = self.of_kind("znode");
        znodes.any(|it| attribute(it, "data-id") == path)
    }

    /// Whether the znode is drawn with its whole value, in the server's memory or in a close-up.
    /// A parent without a value may be represented by a child.
    fn has_znode(&self, server: &Server, path: &str, value: &str) -> bool {
        let id = server.id.to_string();
        let prefix = format!("{id}/znode");
        let own = self
            .groups
            .iter()
            .filter_map(|it| Some((it.key.strip_prefix(&prefix)?, it)));
        own.chain(self.close_ups("memory", &id))
            .any(|(own, group)| match value {
                "" => is_within(own, path),
                _ => {
                    own == path && texts(group).any(|it| it.trim_end_matches('?').ends_with(value))
                }
            })
    }

    /// The close-ups of a server's memory, snapshot or log, each after its path.
    fn close_ups(&self, holder: &str, server: &str) -> impl Iterator<Item = (&str, &SvgGroup)> {
        let all = self
            .of_kind("close-up")
            .filter(move |it| attribute(it, "data-state") == holder);
        all.filter_map(move |group| {
            let id = attribute(group, "data-id");
            let (servers, path) = id.split_at(id.find('/')?);
            servers.contains(server).then_some((path, group))
        })
    }

    /// Whether a box is labelled with the record, alone or as an end of its range. A narrow box
    /// has only the counter, and a lesson's name for a write may stand in place of both.
    fn has_record(&self, zxid: &str) -> bool {
        let (epoch, counter) = zxid.split_once('·').expect("it is a zxid");
        let in_box = self.of_kind("entry").any(|group| {
            let (all, label) = (
                attribute(group, "data-zxids"),
                texts(group).next().unwrap_or(""),
            );
            let is_last = all.ends_with(zxid)
                || all.starts_with(epoch) && all.ends_with(&format!("–{counter}"));
            let is_first = all.starts_with(&format!("{zxid}–"));
            all == zxid && !label.is_empty()
                || is_last && label.ends_with(counter)
                || is_first
                    && [zxid, counter]
                        .iter()
                        .any(|it| label.starts_with(&format!("{it}–")))
        });
        in_box || self.close_ups("log", "S").any(|(id, _)| id[1..] == *zxid)
    }

    /// After a restore the log is gone, and the storage view names the record on its snapshot.
    fn has_snapshot_up_to(&self, zxid: &str) -> bool {
        let labels = self
            .groups
            .iter()
            .filter(|it| it.key.starts_with("snapshot/"));
        labels.flat_map(texts).any(|it| it == zxid)
    }

    /// The drawn znodes, their ancestors and the number beside them must add up to the tree.
    fn unmarked_omission(&self, server: &Server) -> Option<String> {
        let (id, tree) = (server.id, server.tree.as_ref()?);
        let prefix = format!("{id}/znode");
        let drawn = Vec::from_iter(
            self.groups
                .iter()
                .filter_map(|it| it.key.strip_prefix(&prefix)),
        );
        // A znode that is drawn as deleted does not stand for its parent.
        let present = Vec::from_iter(drawn.iter().filter(|it| tree.node(it).is_some()));
        let is_drawn = |path: &&str| present.iter().any(|it| is_within(it, path));
        let omitted = own_paths(tree).filter(|it| !is_drawn(it)).count();
        let mark = self
            .groups
            .iter()
            .find(|it| *it.key == format!("{id}/more"));
        let digits = mark.map(|it| {
            let all: String = texts(it).collect();
            all.replace(|it: char| !it.is_ascii_digit(), "")
        });
        let is_right = match digits.as_deref() {
            None => omitted == 0,
            // Without room for a number, the mark is a row of dots.
            Some("") => omitted > 0,
            Some(number) => number == omitted.to_string(),
        };
        (!drawn.is_empty() && !is_right)
            .then(|| format!("{id} omits {omitted} znodes, but its mark is {digits:?}"))
    }

    fn of_kind(&self, kind: &str) -> impl Iterator<Item = &SvgGroup> {
        let groups = self.groups.iter();
        groups.filter(move |it| attribute(it, "data-kind") == kind)
    }
}

fn is_data_file(word: &str) -> bool {
    word.split_once('.').is_some_and(|(kind, zxid)| {
        matches!(kind, "log" | "snapshot") && u64::from_str_radix(zxid, 16).is_ok()
    })
}

fn texts(group: &SvgGroup) -> impl Iterator<Item = &str> {
    let elements = group.content.split("<text").skip(1);
    elements.filter_map(|it| it.split(['>', '<']).nth(1))
}
