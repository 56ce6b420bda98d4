//! Parses the lesson-wide settings: how the lesson is listed, display names, the writes to track, and a second run for
//! comparison.

use std::collections::{BTreeMap, BTreeSet};

use super::OtherRules;
use super::assemble::{Assembly, WithTranslation};
use super::guide::FollowedWrite;
use super::outline::Section;
use super::settings::Settings;
use crate::base::other_rules::with_rules;
use crate::content::group::Group;
use zablab_script::scenario::book::writes_to;
use zablab_script::scenario::{Action, Program};
use zablab_sim::world::Command;
use zablab_store::base::{Gather, Text};
use zablab_view::followed::Follow;

impl Assembly {
    pub(super) fn add_settings(&mut self, pair: WithTranslation<Section>, program: &Program) {
        let settings = &pair.0.settings;
        if let Some(group) = settings.get("group") {
            self.lesson.group = Group::named(&group.value.to_ascii_lowercase());
            if self.lesson.group.is_none() {
                let all = Text::list(Group::ALL.into_iter().map(Group::id));
                let what = text!("There is no such group. The groups are: {all}.", "没有这个分组。现有分组：{all}。"; all);
                self.problems.warn(group.line, what);
            }
        }
        self.lesson.start = self
            .chapter_in(settings, "start")
            .map(|id| format!("beat:{id}"));
        self.lesson.key = self.chapter_in(settings, "key");
        self.article.opening_picture = self
            .chapter_in(settings, "opening")
            .or(self.lesson.key.clone());
        // The `listed` setting matters only to the list of lessons. It is read here just to report an invalid value.
        settings.is_on("listed", &mut self.problems);
        self.lesson.is_bare = settings.is_on("bare", &mut self.problems);
        self.lesson.corrected = settings.get("corrected").map(|it| it.value.clone());
        self.lesson.release =
            Some(self.text(pair, |it| it.settings.value("release"))).filter(|it| !it.is_empty());
        self.guide.read =
            Some(self.text(pair, |it| it.settings.value("read"))).filter(|it| !it.is_empty());
        self.guide.shuffles = settings.is_on("shuffle", &mut self.problems);
        self.guide.values = self.named(pair, "value");
        self.lesson.layout = settings.layout(&mut self.problems);
        match settings.get("lock") {
            Some(lock) if lock.value.starts_with('/') && !lock.value.ends_with('/') => {
                self.lesson.lock = Some(lock.value.as_str().into());
            }
            Some(lock) => {
                let what = text!(
                    "Write the path of a znode, such as /lock.",
                    "请写一个 znode 的路径，例如 /lock。"
                );
                self.problems.warn(lock.line, what);
            }
            None => {}
        }
        self.add_beside(pair, program);
        self.add_names(pair, program);
        for (at, write) in pair.0.writes.iter().enumerate() {
            self.add_write((write, pair.1.and_then(|it| it.writes.get(at))), program);
        }
    }

    fn add_beside(&mut self, pair: WithTranslation<Section>, program: &Program) {
        let Some(beside) = pair.0.settings.get("beside") else {
            return;
        };
        let rules = beside.value.clone();
        let name = |key: &str, usual: Text| {
            let name = self.text(pair, |it| it.settings.value(key));
            if name.is_empty() { usual } else { name }
        };
        let names = [
            name("here", text!("This run", "本次运行")),
            name("there", Text::same(&*rules)),
        ];
        match with_rules(&program.config(), &rules) {
            Ok(_) => self.lesson.beside = Some(OtherRules { rules, names }),
            Err(error) => self.problems.warn(beside.line, error.problem.text()),
        }
    }

    /// Returns the name and the text of each setting of the form `KEY NAME: text`, such as `name b: Colleague`.
    fn named(&self, pair: WithTranslation<Section>, key: &str) -> Vec<(String, Text)> {
        let names = self.both(pair, |it| {
            let all = it.settings.all(key);
            all.map(|it| (it.subject.clone(), it.value.clone()))
                .gather::<BTreeMap<_, _>>()
        });
        let named = pair.0.settings.all(key).map(|it| {
            let [en, zh] = [0, 1].map(|at| names[at].1.get(&it.subject).unwrap_or(&it.value));
            (it.subject.clone(), Text::new(en, zh))
        });
        named.collect()
    }

    fn add_names(&mut self, pair: WithTranslation<Section>, program: &Program) {
        let clients = commands(program).filter_map(|command| match command {
            Command::Client { name, .. } => Some(name.as_str()),
            _ => None,
        });
        let clients: BTreeSet<&str> = clients.gather();
        match pair.0.settings.get("you") {
            Some(you) if clients.contains(you.value.as_str()) => {
                self.guide.people.push((you.value.clone(), Text::default()));
            }
            Some(you) => self.problems.warn(
                you.line,
                text!(
                    "The script has no client “{name}”. Use a name from one of its client lines.",
                    "脚本中没有客户端“{name}”。请使用 client 命令中的名称。"; name = you.value
                ),
            ),
            None => {}
        }
        for (id, name) in self.named(pair, "name") {
            // A name that is neither a znode path nor a client is taken to be a backup. It need not occur in the script, because
            // a backup policy generates names.
            let list = match &*id {
                id if id.starts_with('/') => &mut self.guide.znodes,
                id if clients.contains(id) => &mut self.guide.people,
                _ => &mut self.guide.backups,
            };
            list.push((id, name));
        }
    }

    fn add_write(&mut self, pair: WithTranslation<(u32, Settings)>, program: &Program) {
        let (line, settings) = pair.0;
        let (client, path) = (settings.value("client"), settings.value("path"));
        let is_it = |command: &Command| {
            matches!(command, Command::Invoke { request, .. } if writes_to(request, &path))
                && command.client() == Some(&client)
        };
        if !commands(program).any(is_it) {
            return self.problems.warn(*line, text!(
                "This block is ignored: the script has no write of client “{client}” to “{path}”. Check its client and path.",
                "这个代码块被忽略了：脚本中客户端“{client}”没有写过“{path}”。请检查 client 和 path。"; client, path
            ));
        }
        let data = settings.get("data").map(|it| it.value.clone());
        let write = FollowedWrite {
            follow: Follow { client, path, data },
            name: self.text(pair, |it| it.1.value("name")),
            head: self.text(pair, |it| it.1.value("row")),
            label: self.text(pair, |it| it.1.value("label")),
            after: self.chapter_in(settings, "after").unwrap_or_default(),
            with: settings.is_on("together", &mut self.problems),
        };
        self.guide.writes.push(write);
    }
}

fn commands(program: &Program) -> impl Iterator<Item = &Command> {
    program.actions().filter_map(|action| match action {
        Action::Perform(command) => Some(&**command),
        _ => None,
    })
}
