//! Filters the sandbox's menus for a task or for free play. It keeps the entries that the lesson allows and that are possible
//! now, and puts the author's own commands first.

use std::sync::Arc;

use zablab_script::scenario::print;
use zablab_sim::world::{Command, DiskFault, End, World};
use zablab_store::base::Text;
use zablab_view::Target;
use zablab_view::inspect::{MenuItem, MenuPage, Offer, Operation};

use crate::base::commands::{dry_run, of_operation, read_via};
use crate::content::lesson::guide::Guide;
use crate::content::lesson::task::rules::{Allowed, is_fault, verb};
use crate::content::lesson::task::{Task, words};
use crate::content::tools::Tool;

/// A submenu is inlined as long as the menu stays within this many rows.
const ROWS_MAX: usize = 6;
/// The script keywords of the commands in a server's menu, apart from repairs and disk faults.
const SERVER_VERBS: [&str; 11] = [
    "crash",
    "pause",
    "cut",
    "partition",
    "wipe",
    "copy",
    "snapshot",
    "purge",
    "clock",
    "add",
    "site",
];
/// The entries of servers and clients that move to the first page, each with the id that it has there.
const PROMOTED: [(&str, &str); 5] = [
    ("heal-all", "heal"),
    ("cut-off", "isolate"),
    ("isolate-pair", "isolate-pair"),
    ("restore", "restore"),
    ("delete", "delete"),
];

impl Task {
    /// Free play is a task without a goal. Its `restore` is for one server, which a script calls `copy`.
    pub(crate) fn of_tools(tools: &[Tool]) -> Self {
        let verbs = tools.iter().map(|it| match it {
            Tool::Restore => "copy",
            _ => it.verb(),
        });
        Self {
            allowed: Allowed::read(&verbs.collect::<Vec<_>>().join(",")).0,
            ..Self::default()
        }
    }
}

/// The state of the task at the step at which a menu is opened.
pub(crate) struct MenuFilter<'a> {
    pub(crate) task: Arc<Task>,
    pub(crate) world: &'a World,
    pub(crate) faults: u32,
    pub(crate) guide: &'a Guide,
}

impl MenuFilter<'_> {
    /// Whether a target may have a menu. This does not test whether its commands are possible, so it is cheap enough to call
    /// for every move.
    pub(crate) fn has_menu(&self, target: &Target) -> bool {
        let (task, world) = (&self.task, self.world);
        let any = |verbs: &[&str]| verbs.iter().any(|it| task.allowed.has(it));
        let has_offer = |of: fn(&Command) -> bool| task.offers.iter().any(of);
        match target {
            Target::Server(id) => {
                let host = world.host(*id);
                let needs_repair = !host.is_up() || host.paused || world.cuts().next().is_some();
                needs_repair
                    || any(&SERVER_VERBS)
                    || task.allowed.has_server_fault()
                    || self.read_at(target).is_some()
                    || has_offer(|it| it.client().is_none())
            }
            Target::Client(_) => {
                any(&["create", "ls"]) && !task.is_typed
                    || any(&["partition", "cut", "pause", "drop", "close"])
                    || has_offer(|it| it.client().is_some())
            }
            Target::Link(a, b) => {
                any(&["cut", "slow", "lose"]) || world.is_cut(End::Server(*a), End::Server(*b))
            }
            Target::Znode(..) if task.is_typed => false,
            // If the lesson's author has listed specific client requests for the exercise, a znode gets no generic set and delete
            // entries, because those would write different values.
            Target::Znode(..) => any(&["set", "delete"]) && !has_offer(|it| it.client().is_some()),
            Target::Vault => any(&["backup", "restore", "vault"]),
            Target::Backup(_) => any(&["backup", "restore", "copy", "admin-restore", "vault"]),
            _ => false,
        }
    }

    /// Filters the sandbox's menu for a target, whose entries have not been checked yet.
    pub(crate) fn apply(&self, target: &Target, menu: &mut MenuPage) {
        let mut rows = self.authored(target);
        // The author's requests for a client replace the generic ones, and so does a console.
        if !rows.is_empty() || self.task.is_typed {
            menu.items.retain(|it| !matches!(it.id(), "write" | "read"));
        }
        if let Target::Client(id) = target {
            take(&mut menu.items, "heal");
            let client = self.world.clients().get(usize::from(id.0));
            if let Some(name) = client.and_then(|it| words::person(&it.name, self.guide)) {
                menu.title = name;
            }
        }
        if matches!(target, Target::Server(_) | Target::Client(_)) {
            for (from, to) in PROMOTED {
                let mut item = take(&mut menu.items, from);
                if let Some(MenuItem::Offer(offer)) = &mut item {
                    to.clone_into(&mut offer.id);
                }
                menu.items.extend(item);
            }
        }
        // Its entries do not name their backups, so they must stay on their own pages.
        let mut backups = Vec::from_iter(take(&mut menu.items, "backups"));
        self.retain(&mut backups);
        let more = take(&mut menu.items, "more");
        rows.append(&mut menu.items);
        self.retain(&mut rows);
        // "More" mostly holds variants of the usual commands, so it keeps only the kinds of command that the first page lacks.
        let verb_of = |it: &Offer| of_operation(self.world, &it.operation).last().map(verb);
        let offers = rows.iter().flat_map(MenuItem::offers);
        let known: Vec<String> = offers
            .filter(|it| it.refusal.is_none())
            .filter_map(verb_of)
            .collect();
        let is_new = |verb: String| !known.contains(&verb) && self.task.allowed.has(&verb);
        let mut rest = Vec::new();
        for mut offer in more.iter().flat_map(MenuItem::offers).cloned() {
            if self.check(&mut offer).is_none() {
                continue;
            }
            if matches!(target, Target::Backup(_)) {
                rows.push(MenuItem::Offer(offer));
            } else if offer.refusal.is_none() && verb_of(&offer).is_some_and(is_new) {
                rest.push(MenuItem::Offer(offer));
            }
        }
        if let Some(MenuItem::Page(mut more)) = more.filter(|_| !rest.is_empty()) {
            more.items = rest;
            rows.push(MenuItem::Page(more));
        }
        menu.items = opened_out(rows);
        menu.items.append(&mut backups);
        if menu.items.is_empty() {
            menu.about = text!(
                "The task allows nothing here now.",
                "任务里现在不能对它做什么。"
            );
        }
    }

    fn retain(&self, items: &mut Vec<MenuItem>) {
        items.retain_mut(|item| match item {
            MenuItem::Offer(offer) => self.check(offer).is_some(),
            MenuItem::Page(page) => {
                self.retain(&mut page.items);
                !page.items.is_empty()
            }
        });
    }

    /// Returns `None` if the offer is left out. If it stays but is disabled, this fills in the reason.
    fn check(&self, offer: &mut Offer) -> Option<()> {
        let is_plain = matches!(offer.operation, Operation::Do(_) | Operation::Ask(..));
        if !is_plain || offer.refusal.is_some() {
            return None;
        }
        let commands = of_operation(self.world, &offer.operation);
        let command = commands.last()?;
        if !self.task.allowed.permits(command) || self.is_pointless(command) {
            return None;
        }
        let is_up = command
            .server()
            .is_some_and(|it| self.world.host(it).is_up());
        let is_spent = self.task.faults_max.is_some_and(|it| self.faults >= it);
        let why = match dry_run(self.world, &commands) {
            // Wiping a disk and restoring files need a stopped server. They are listed as disabled, so that the student can
            // discover them.
            Err(_) if matches!(command, Command::Wipe(_) | Command::Copy { .. }) && is_up => {
                text!("Stop the server first.", "要先让它停机。")
            }
            Err(_) => return None,
            Ok(_) if self.task.faults_max == Some(0) && is_fault(command) => {
                text!("This task allows no faults.", "这个任务不允许制造故障。")
            }
            Ok(_) if is_spent && is_fault(command) => {
                text!(
                    "No faults are left. Undo one.",
                    "故障次数用完了，可以撤销一次。"
                )
            }
            Ok(_) => return Some(()),
        };
        offer.refusal = Some(why);
        Some(())
    }

    fn is_pointless(&self, command: &Command) -> bool {
        match command {
            // The student can step to any point and crash the server there, so a scheduled crash is listed only if the lesson's
            // author has asked for it.
            Command::CrashAt { .. } => !self.task.offers.contains(command),
            Command::Disk { server, fault } => {
                let disk = &self.world.host(*server).disk;
                match fault {
                    DiskFault::Ok => !disk.is_full() && !disk.is_lying(),
                    DiskFault::Initialize => !self.task.allowed.names("disk initialize"),
                    _ => false,
                }
            }
            _ => false,
        }
    }

    fn authored(&self, target: &Target) -> Vec<MenuItem> {
        let offers = (1..).zip(&self.task.offers);
        let offers = offers.filter(|(_, it)| self.belongs_to(it, target));
        let offers = offers.map(|(nth, it)| self.offer(&format!("offer-{nth}"), it));
        let read = self.read_at(target).map(|it| self.offer("read", &it));
        offers.chain(read).collect()
    }

    /// In free play, `allow: get` lets the reader ask a server for the lesson's znode.
    fn read_at(&self, target: &Target) -> Option<Command> {
        let asks = self.task.goals.is_empty() && self.task.allowed.has("get");
        match target {
            Target::Server(id) if asks => {
                read_via(self.world, *id, &self.guide.writes.first()?.follow.path)
            }
            _ => None,
        }
    }

    fn belongs_to(&self, command: &Command, target: &Target) -> bool {
        match (command, target) {
            (Command::Vault(_) | Command::Backup { .. }, _) => *target == Target::Vault,
            (_, Target::Client(id)) => {
                let client = command.client().and_then(|it| self.world.client_named(it));
                client.is_some_and(|it| it.id == *id)
            }
            (_, Target::Server(id)) => {
                command.client().is_none() && command.server().is_none_or(|it| it == *id)
            }
            _ => false,
        }
    }

    fn offer(&self, id: &str, command: &Command) -> MenuItem {
        MenuItem::Offer(labelled_offer(id, command, self.guide))
    }
}

/// The menu entry for a command of a lesson, in the lesson's words.
pub(crate) fn labelled_offer(id: &str, command: &Command, guide: &Guide) -> Offer {
    let (label, effect) = match command {
        Command::Invoke { request, .. } => (
            match words::write_name(command, guide) {
                None if request.is_write() => Text::same(print::request(request)),
                _ => words::action(command, guide),
            },
            match request.is_write() {
                true => text!("Goes through the leader", "要经过 Leader"),
                false => Text::default(),
            },
        ),
        _ => (words::action(command, guide), Text::default()),
    };
    Offer::command(id, label, command.clone()).with_effect(effect)
}

/// Removes the entry with this id from a menu or from one of its submenus.
pub(crate) fn take(items: &mut Vec<MenuItem>, id: &str) -> Option<MenuItem> {
    if let Some(at) = items.iter().position(|it| it.id() == id) {
        return Some(items.remove(at));
    }
    items.iter_mut().find_map(|item| match item {
        MenuItem::Page(page) => take(&mut page.items, id),
        _ => None,
    })
}

/// Replaces submenus with their rows where those fit into the menu. A submenu that has an introductory text stays a submenu.
fn opened_out(rows: Vec<MenuItem>) -> Vec<MenuItem> {
    let (mut count, mut all) = (rows.len(), Vec::new());
    for row in rows {
        match row {
            MenuItem::Page(page)
                if page.about.is_empty()
                    && (page.items.len() == 1 || count + page.items.len() - 1 <= ROWS_MAX) =>
            {
                count += page.items.len() - 1;
                all.extend(page.items);
            }
            _ => all.push(row),
        }
    }
    all
}
