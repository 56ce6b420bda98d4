//! The form in which the reader types a path and a value: who writes, what an empty field stands for, and what went wrong.
//!
//! Apart from what the reader has entered, this is derived from the run, so it follows an undo and
//! survives a link.

use std::sync::Arc;

use zablab_sim::world::{Client, Command, Recipe, RequestOutcome, World};
use zablab_store::base::{ServerId, Text};
use zablab_store::model::request::CreateMode;
use zablab_store::model::{Acl, ErrorCode, Request};
use zablab_store::tree::path::{self, BadPath};
use zablab_view::caption;
use zablab_view::inspect::{MenuItem, Operation, next_write};
use zablab_view::live::steady_writer;

use crate::base::commands::{free_name, is_write};
use crate::features::action::Action;
use crate::playing::player::Player;

/// Every write becomes a line of the script, which has to fit into a link.
const CHARACTERS_MAX: usize = 200;
/// An error is shown until its client has sent this many more requests, which takes the steady writer 20 seconds.
const ERROR_REQUESTS: usize = 80;

/// More clients do not fit beside the fields. The others write through their own menus.
const CHOICES_MAX: usize = 3;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct WriteFormView {
    /// The path that an empty field stands for.
    pub path: String,
    /// The value that an empty field stands for.
    pub value: String,
    /// `None` if the next write needs a new client.
    pub client: Option<String>,
    /// The clients to choose from, each with whether it is chosen. The last may not exist yet.
    pub choices: Vec<(String, bool)>,
    /// The client that keeps writing.
    pub steady_writer: Option<String>,
    /// Why the ensemble refused the write that was the reader's last action.
    pub error: Option<Text>,
}

/// The form at the moment that is shown.
pub struct WriteForm<'a> {
    player: &'a Player,
    world: &'a World,
}

impl<'a> WriteForm<'a> {
    pub(crate) fn of(player: &'a Player) -> Option<Self> {
        Some(Self {
            player,
            world: player.run.world()?,
        })
    }

    pub fn view(&self) -> WriteFormView {
        let (path, value) = self.suggestion();
        WriteFormView {
            path,
            value,
            client: self.client().map(|it| it.name.clone()),
            steady_writer: steady_writer(self.world).map(|it| it.name.clone()),
            choices: self.choices(),
            error: self.error(),
        }
    }

    /// The action that creates the znode, or sets it if it exists.
    ///
    /// # Errors
    /// If what was typed cannot be sent.
    pub fn write(&self, path: &str, value: &str, watch: bool) -> Result<Action, Text> {
        let (path, value) = self.filled_in(path, value)?;
        let request = Arc::new(self.request(self.client(), path, &value));
        let operation = match self.client() {
            Some(it) => Operation::Do(Command::Invoke {
                client: it.name.clone(),
                request,
            }),
            None => Operation::Ask(self.server(), request),
        };
        Ok(Action::Act { operation, watch })
    }

    /// The action that starts the steady writer, or stops it if it runs.
    ///
    /// # Errors
    /// If what was typed cannot be sent or counted up.
    pub fn toggle_steady_writer(&self, path: &str, typed: &str) -> Result<Action, Text> {
        if let Some(writer) = steady_writer(self.world) {
            let operation = Operation::Do(Command::Stop {
                client: writer.name.clone(),
            });
            return Ok(Action::Act {
                operation,
                watch: false,
            });
        }
        let (path, value) = self.filled_in(path, typed)?;
        match value.trim().parse().ok().or(typed.is_empty().then_some(1)) {
            Some(from) => Ok(Action::KeepWriting { path, from }),
            None => Err(text!(
                "The value is counted up. Type a number such as 1, or leave it empty.",
                "持续写入会递增这个值。请输入 1 这样的整数，或者留空。"
            )),
        }
    }

    /// The commands that start the steady writer, with a new client if there is none.
    pub(crate) fn steady_commands(&self, path: String, from: u32) -> Vec<Command> {
        let recipe = Recipe::Write {
            from,
            per_second: None,
        };
        if let Some(it) = self.client() {
            return vec![Command::Recipe {
                client: it.name.clone(),
                recipe,
                path,
            }];
        }
        let mut commands = self.player.commands_of(&Operation::Write(self.server()));
        if let Some(Command::Invoke { client, .. }) = commands.pop() {
            commands.push(Command::Recipe {
                client,
                recipe,
                path,
            });
        }
        commands
    }

    /// Makes the entries that write use the typed path and value.
    pub(crate) fn fill_in_menu(&self, items: &mut [MenuItem]) {
        let draft = &self.player.draft;
        if draft.path.is_empty() && draft.value.is_empty() {
            return;
        }
        let Ok((path, value)) = self.filled_in(&draft.path, &draft.value) else {
            return;
        };
        let typed = |client| Arc::new(self.request(client, path.clone(), &value));
        for item in items {
            let offer = match item {
                MenuItem::Offer(offer) => offer,
                MenuItem::Page(page) => {
                    self.fill_in_menu(&mut page.items);
                    continue;
                }
            };
            match (&*offer.id, &mut offer.operation) {
                ("write", Operation::Write(server)) => {
                    offer.operation = Operation::Ask(*server, typed(None))
                }
                ("write", Operation::Do(Command::Invoke { client, request })) => {
                    *request = typed(self.world.client_named(client));
                    let what = caption::request(request);
                    offer.label = text!("Write: {what}", "写：{what}"; what);
                }
                ("set", Operation::Ask(_, request)) if !draft.value.is_empty() => {
                    if let Request::SetData { data, .. } = Arc::make_mut(request) {
                        *data = Some(value.as_bytes().into());
                        offer.label = text!("Set it to {value}", "改为 {value}"; value = &value);
                    }
                }
                _ => {}
            }
        }
    }

    fn usable_clients(&self) -> impl Iterator<Item = &'a Client> {
        let clients = self.world.clients().iter();
        clients.filter(|client| client.takes_requests() && !client.paused)
    }

    /// The name of a client that its first write would create, so that there are two again.
    fn new_client(&self) -> Option<String> {
        (self.usable_clients().count() < 2).then(|| free_name(self.world))
    }

    fn choices(&self) -> Vec<(String, bool)> {
        let chosen = self.client().map(|client| client.id);
        let usable = self
            .usable_clients()
            .map(|client| (client.name.clone(), Some(client.id) == chosen));
        let mut all: Vec<_> = usable
            .chain(self.new_client().map(|name| (name, chosen.is_none())))
            .collect();
        if let Some(at @ CHOICES_MAX..) = all.iter().position(|(_, is_chosen)| *is_chosen) {
            all.swap(CHOICES_MAX - 1, at);
        }
        all.truncate(CHOICES_MAX);
        all
    }

    fn filled_in(&self, path: &str, value: &str) -> Result<(String, String), Text> {
        let or = |typed: &str, usual| {
            if typed.is_empty() {
                usual
            } else {
                typed.to_owned()
            }
        };
        if path.chars().count().max(value.chars().count()) > CHARACTERS_MAX {
            return Err(
                text!("Shorten the path and the value to {most} characters each.", "路径和值各自最多 {most} 个字符，请改短一些。"; most = CHARACTERS_MAX),
            );
        }
        let suggested = self.suggestion();
        let path = or(path.trim(), suggested.0);
        match path::validate(&path) {
            Ok(()) => Ok((path, or(value, suggested.1))),
            Err(BadPath::Empty | BadPath::Relative) => Err(text!(
                "Start the path with /, as in /stock.",
                "路径要以 / 开头，例如 /stock。"
            )),
            Err(BadPath::Character(_)) => Err(text!(
                "Remove emoji and control characters from the path.",
                "请去掉路径中的表情符号和控制字符。"
            )),
            Err(_) => Err(text!(
                "Put a name after each / of the path, other than . and ..",
                "路径中每个 / 后面都要有名称，且不能是 . 或 .."
            )),
        }
    }

    /// The write that the lesson is about.
    fn lessons_write(&self) -> Option<Command> {
        self.player
            .reader
            .write_commands(&self.player.run)?
            .into_iter()
            .next()
    }

    /// The client that the reader chose or last had write, or else the lesson's, or else the last
    /// one that wrote at all, or else a sandbox's first.
    fn client(&self) -> Option<&'a Client> {
        let (branch, world) = (self.player.run.branch(), self.world);
        let named = |name: &str| self.usable_clients().find(|client| client.name == name);
        if let Some(name) = &self.player.draft.client
            && (named(name).is_some() || self.new_client().as_ref() == Some(name))
        {
            return named(name);
        }
        let writer = |command: &Command| named(command.client()?).filter(|_| is_write(command));
        let is_sandbox = self.player.mode().is_sandbox();
        let recording = branch.timeline.recording();
        let done = &recording.commands[..recording.commands_before(world.steps())];
        let last_since = |from| {
            done.iter()
                .rev()
                .take_while(|it| it.at_step >= from)
                .find_map(|it| writer(&it.command))
        };
        last_since(self.first_own_step())
            .or_else(|| writer(&self.lessons_write()?))
            .or_else(|| last_since(0))
            .or_else(|| self.usable_clients().next().filter(|_| is_sandbox))
    }

    fn first_own_step(&self) -> u64 {
        let branch = self.player.run.branch();
        match (&branch.source, self.player.mode().is_sandbox()) {
            (_, true) => 0,
            (Some(_), _) => u64::MAX,
            (None, _) => branch.from.max(
                branch
                    .timeline
                    .recording()
                    .beats
                    .last()
                    .map_or(0, |it| it.at_step),
            ),
        }
    }

    /// Where a new client connects first. A second one avoids the server of the first.
    fn server(&self) -> ServerId {
        let is_chosen = self.player.draft.client.is_some();
        let has_client = |id| {
            self.usable_clients()
                .any(|client| client.server == Some(id))
        };
        let hosts = self.world.hosts().iter();
        let serving = hosts
            .filter(|it| !it.paused && it.process.as_ref().is_some_and(|peer| peer.serves()))
            .min_by_key(|host| is_chosen && has_client(host.id));
        serving.map_or(ServerId(1), |it| it.id)
    }

    fn suggestion(&self) -> (String, String) {
        let counted = || {
            let client = steady_writer(self.world).or_else(|| self.client())?;
            let running = client.recipe()?;
            let Recipe::Write { from, .. } = running.recipe else {
                return None;
            };
            let is_current =
                running.is_running() || client.last()?.request.path() == Some(&running.path);
            let last = running
                .standing
                .data
                .as_deref()
                .and_then(|it| str::from_utf8(it).ok()?.parse::<u64>().ok());
            is_current.then(|| {
                (
                    running.path.to_string(),
                    last.map_or(from.into(), |it| it + 1).to_string(),
                )
            })
        };
        let of_lesson = || path_and_value(&*self.lessons_request()?);
        counted()
            .or_else(of_lesson)
            .or_else(|| path_and_value(&next_write(self.world)))
            .unwrap_or_default()
    }

    /// A lesson that is about a create keeps creating under that name, because a second attempt is meant to fail.
    fn request(&self, client: Option<&Client>, path: String, value: &str) -> Request {
        let data = Some(value.as_bytes().into());
        let mode = match self.lessons_request().as_deref() {
            Some(Request::Create {
                path: own, mode, ..
            }) if path == *own => *mode,
            Some(Request::Create {
                path: own, mode, ..
            }) if mode.is_sequential() && path.starts_with(own) => CreateMode::Persistent,
            _ if self.will_exist(client, &path) => {
                return Request::SetData {
                    path,
                    data,
                    version: -1,
                };
            }
            _ => CreateMode::Persistent,
        };
        Request::create(path, data, Acl::open(), mode)
    }

    fn lessons_request(&self) -> Option<Arc<Request>> {
        match self.lessons_write()? {
            Command::Invoke { request, .. } => Some(request),
            _ => None,
        }
    }

    fn will_exist(&self, client: Option<&Client>, path: &str) -> bool {
        let mut pending = client
            .into_iter()
            .flat_map(|it| it.history.iter().rev().take(it.pending()));
        if pending
            .any(|it| matches!(&*it.request, Request::Create { path: own, .. } if own == path))
        {
            return true;
        }
        let peers = self
            .world
            .hosts()
            .iter()
            .filter_map(|it| it.process.as_ref());
        let newest = peers.max_by_key(|it| (it.serves(), it.db().last_zxid));
        newest.is_some_and(|it| it.db().tree.node(path).is_some())
    }

    fn error(&self) -> Option<Text> {
        let (_, command) = self
            .player
            .run
            .last_command()
            .filter(|(at, _)| *at >= self.first_own_step())?;
        let client = self.world.client_named(command.client()?)?;
        let asked = match command {
            Command::Invoke { request, .. } => {
                let mut recent = client.history.iter().rev().take(ERROR_REQUESTS);
                recent.find(|it| it.request == *request && request.is_write())?
            }
            Command::Recipe { .. } if !client.recipe()?.is_running() => client.last()?,
            _ => return None,
        };
        let RequestOutcome::Told { reply, .. } = &asked.outcome else {
            return None;
        };
        let path = asked.request.path()?;
        Some(match (reply.outcome(), &*asked.request) {
            (ErrorCode::Ok, _) => return None,
            (ErrorCode::NodeExists, _) => {
                text!("NODEEXISTS: {path} already exists, so nothing was changed.", "NODEEXISTS：{path} 已经存在，这次写入没有生效。"; path)
            }
            (ErrorCode::NoNode, Request::Create { .. }) => {
                text!("NONODE: {parent} does not exist. Write it first.", "NONODE：父节点 {parent} 不存在，请先写入它。"; parent = path::split(path)?.0)
            }
            (ErrorCode::NoNode, _) => {
                text!("NONODE: {path} no longer exists.", "NONODE：{path} 已经不存在。"; path)
            }
            (error, _) => {
                text!("{error}: the write to {path} was refused.", "{error}：对 {path} 的写入被拒绝。"; error = error.name(), path)
            }
        })
    }
}

fn path_and_value(request: &Request) -> Option<(String, String)> {
    let (Request::Create { path, data, .. } | Request::SetData { path, data, .. }) = request else {
        return None;
    };
    Some((
        path.clone(),
        String::from_utf8_lossy(data.as_deref().unwrap_or_default()).into_owned(),
    ))
}
