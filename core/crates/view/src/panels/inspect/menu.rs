//! Arranges the [offers] for a server, message or other target as a menu. Common actions that apply now go on the first page,
//! and the rest go into submenus.

use super::icon::MenuIcon;
use super::operation::{BackupNames, Offer, Offers, Operation, backup_name};
use super::{InspectContext, Inspection, offers, snapshot, vault};
use crate::facts::members::machines;
use crate::panels::full_view::frame::{Phase, Power};
use crate::panels::inspect::target::Target;
use zablab_sim::protocol::zab::state::Role;
use zablab_sim::world::{Command, End};
use zablab_store::base::{Order, ServerId, Text};

/// The maximum number of backups in the restore submenu of the vault. To restore an older backup, the user opens that backup's
/// own menu.
const RESTORES: usize = 4;
/// The number of newest backups whose own menus the vault lists. Each costs a trial of its restore.
const LISTED: usize = 12;

/// A menu or a submenu.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MenuPage {
    /// The id of the entry that opens this submenu. `icon` and `effect` belong to that entry too.
    pub id: String,
    pub icon: MenuIcon,
    pub effect: Text,
    /// The name of the submenu, or of the target, such as `S2` or `/orders`.
    pub title: Text,
    /// The target's state, or a hint to read before choosing.
    pub about: Text,
    /// What the target holds, such as the paths and values in a snapshot.
    pub contents: Vec<(Text, Text)>,
    pub items: Vec<MenuItem>,
}

/// One entry of a menu.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MenuItem {
    Offer(Offer),
    Page(MenuPage),
}

impl MenuItem {
    pub fn id(&self) -> &str {
        match self {
            Self::Offer(Offer { id, .. }) | Self::Page(MenuPage { id, .. }) => id,
        }
    }

    /// The entry's own offer, or all offers below it.
    pub fn offers(&self) -> Vec<&Offer> {
        match self {
            Self::Offer(offer) => vec![offer],
            Self::Page(page) => page.items.iter().flat_map(Self::offers).collect(),
        }
    }
}

impl From<Offers> for MenuPage {
    fn from(group: Offers) -> Self {
        Self {
            title: group.name,
            items: group.all.into_iter().map(MenuItem::Offer).collect(),
            ..Self::default()
        }
    }
}

/// A callback that returns the reason why an operation cannot be done now, if there is one.
pub type RefusalCheck<'a> = &'a mut dyn FnMut(&Operation) -> Option<Text>;

/// The user actions (offers) that have not been placed in the menu yet.
struct Stock<'a> {
    groups: Vec<Offers>,
    judge: RefusalCheck<'a>,
}

impl MenuPage {
    /// The menu of a target, or `None` if the target does not exist at the moment shown. `names` are a lesson's names for backups.
    pub fn of(
        target: &Target,
        look: &InspectContext<'_>,
        names: &[(String, Text)],
        judge: RefusalCheck<'_>,
    ) -> Option<Self> {
        let found = Inspection::of(target, look)?;
        let mut stock = Stock {
            groups: offers::with_names(target, look, names),
            judge,
        };
        let (mut title, mut about) = (found.title, found.about);
        let mut contents = Vec::new();
        let mut items = match target {
            Target::File(server, name) => {
                if let Some(held) = snapshot::held(*server, name, look.world) {
                    (about, contents) = held;
                    // The faults would crowd out the contents, so they go under "More".
                    Vec::new()
                } else {
                    stock.group(|_| true).items
                }
            }
            Target::Server(id) => stock.server(*id, look),
            Target::Client(_) => stock.possible(&["write", "read", "resume", "pause", "heal"]),
            Target::Link(a, b) => stock.link(*a, *b, look),
            Target::Message(_) => stock.message(),
            Target::Backup(_) => {
                about = text!("{about}. Only ZabLab can verify it or restore all servers in one step.", "{about}。只有 ZabLab 能校验备份，或一步恢复所有服务器。"; about);
                let others = ["verify", "stop", "resume"];
                stock.listed(&[&["restore-jointly"][..], &vault::BEFORE, &others].concat())
            }
            Target::Vault => {
                title = text!("Vault", "备份库");
                about = text!(
                    "ZabLab's store for backups. With ZooKeeper, you copy the files yourself.",
                    "ZabLab 存放备份的地方。ZooKeeper 要自己拷贝文件。"
                );
                stock.vault(look, names)
            }
            _ => stock.group(|_| true).items,
        };
        items.extend(stock.rest());
        Some(Self {
            title,
            about,
            contents,
            items,
            ..Self::default()
        })
    }

    pub fn new(title: Text, items: Vec<MenuItem>) -> Self {
        Self {
            title,
            items,
            ..Self::default()
        }
    }

    /// The entry that opens this page, or `None` if the page is empty.
    pub fn entry(mut self, id: &str, icon: MenuIcon, effect: Text) -> Option<MenuItem> {
        (self.id, self.icon, self.effect) = (id.to_owned(), icon, effect);
        (!self.items.is_empty()).then_some(MenuItem::Page(self))
    }
}

impl Stock<'_> {
    fn check(&mut self, offer: &mut Offer) {
        if offer.refusal.is_none() {
            offer.refusal = (self.judge)(&offer.operation);
        }
    }

    fn take(&mut self, id: &str) -> Option<Offer> {
        let mut offer = self.groups.iter_mut().find_map(|group| {
            let at = group.all.iter().position(|it| it.id == id)?;
            Some(group.all.remove(at))
        })?;
        self.check(&mut offer);
        Some(offer)
    }

    /// Takes an offer whose own label makes sense only below the heading of its group.
    fn labelled(&mut self, id: &str, label: Text) -> Option<MenuItem> {
        self.take(id)
            .map(|it| MenuItem::Offer(Offer { label, ..it }))
    }

    fn listed(&mut self, ids: &[&str]) -> Vec<MenuItem> {
        let offers = ids.iter().filter_map(|id| self.take(id));
        offers.map(MenuItem::Offer).collect()
    }

    fn possible(&mut self, ids: &[&str]) -> Vec<MenuItem> {
        let mut rows = self.listed(ids);
        rows.retain(|it| matches!(it, MenuItem::Offer(it) if it.refusal.is_none()));
        rows
    }

    /// Takes the first group that has a matching operation. The page is empty if there is none.
    fn group(&mut self, is_it: fn(&Operation) -> bool) -> MenuPage {
        let has_it = |group: &Offers| group.all.iter().any(|it| is_it(&it.operation));
        let Some(at) = self.groups.iter().position(has_it) else {
            return MenuPage::default();
        };
        let mut group = self.groups.remove(at);
        group.all.iter_mut().for_each(|it| self.check(it));
        group.into()
    }

    /// The "More" submenu, with all actions not placed yet. The first group is listed directly, and each other group gets a
    /// submenu.
    fn rest(&mut self) -> Option<MenuItem> {
        let mut rows = self.group(|_| true).items;
        for at in 1..=self.groups.len() {
            let page = self.group(|_| true);
            rows.extend(page.entry(&format!("more-{at}"), MenuIcon::More, Text::default()));
        }
        MenuPage::new(text!("More", "更多"), rows).entry("more", MenuIcon::More, Text::default())
    }

    fn server(&mut self, id: ServerId, look: &InspectContext<'_>) -> Vec<MenuItem> {
        use Operation::Do;
        let mut rows = self.possible(&["restart", "resume"]);
        let is_cut = |peer| look.world.is_cut(End::Server(id), End::Server(peer));
        let heal = self.take("heal").map(MenuItem::Offer);
        rows.extend(heal.filter(|_| machines::in_service(look.world).any(|it| is_cut(it.id))));
        rows.extend(self.possible(&["crash-power", "crash-process", "pause"]));

        let mut links = self.listed(&["isolate"]);
        let single = self.group(|it| matches!(it, Do(Command::Cut(..) | Command::Heal(_))));
        links.extend(single.items);
        links.extend(self.listed(&["cut-off"]));
        let mut pairs = self.group(|it| matches!(it, Do(Command::Partition(_))));
        pairs.title = text!("Cut it off with another server", "和另一台一起隔离");
        links.extend(pairs.entry("isolate-pair", MenuIcon::Cut, Text::default()));
        let links = MenuPage::new(text!("Cut its links", "切断链路"), links);
        let effect = text!("To one server, or to all", "与某一台，或与全部");
        rows.extend(links.entry("links", MenuIcon::Cut, effect));

        if look.world.host(id).process.is_none() {
            rows.extend(self.listed(&["wipe"]));
        }
        let is_of_disk = |it: &Operation| matches!(it, Do(Command::Disk { .. }));
        let (mut disk, deletions) = (self.group(is_of_disk).items, self.group(is_of_disk));
        let copies = self.group(|it| matches!(it, Do(Command::Copy { .. })));
        disk.extend(deletions.entry("delete", MenuIcon::Delete, Text::default()));
        disk.extend(copies.entry("restore", MenuIcon::Restore, Text::default()));
        let disk = MenuPage::new(text!("Spoil the disk", "磁盘故障"), disk);
        let effect = text!(
            "Slow, full, lying, a flipped bit",
            "变慢、写满、谎报、比特翻转"
        );
        rows.extend(disk.entry("disk", MenuIcon::Disk, effect));

        let site = self.group(|it| matches!(it, Do(Command::Site { .. })));
        let effect = text!("Its power and its network", "整个机房的供电和网络");
        rows.extend(site.entry("site", MenuIcon::More, effect));
        let mut spare = self.group(|it| matches!(it, Do(Command::AddMachine { .. })));
        spare.title = text!("Add a machine", "添加机器");
        let effect = text!(
            "A spare one, with an empty disk",
            "启用一台磁盘为空的备用机器"
        );
        rows.extend(spare.entry("add", MenuIcon::Add, effect));
        rows
    }

    fn link(&mut self, a: ServerId, b: ServerId, look: &InspectContext<'_>) -> Vec<MenuItem> {
        let ends = (End::Server(a), End::Server(b));
        let is_slow = look.world.slowness(ends.0, ends.1).as_us() > 0;
        let is_cut = look.world.is_cut(ends.0, ends.1);
        let unwanted = [if is_cut { "cut" } else { "heal" }];
        self.listed(&unwanted);
        self.listed(&["heal", "cut", if is_slow { "slow-0" } else { "slow-500" }])
    }

    /// The menu lines for a message. They reword what-if offers ("What if it got lost?") as actions ("Lose it").
    fn message(&mut self) -> Vec<MenuItem> {
        let verbs = [
            ("what-if-lost", text!("Lose it", "丢掉它")),
            (
                "what-if-late-200",
                text!("Delay it by 200 ms", "延迟 200 ms"),
            ),
            ("what-if-late-1000", text!("Delay it by 1 s", "延迟 1 秒")),
            ("what-if-late-2000", text!("Delay it by 2 s", "延迟 2 秒")),
        ];
        let renamed = |(id, label)| self.labelled(id, label);
        let mut rows: Vec<MenuItem> = verbs.into_iter().filter_map(renamed).collect();
        self.listed(&["what-if-late-20"]);
        rows.extend(self.listed(&["cut"]));
        rows
    }

    fn vault(&mut self, look: &InspectContext<'_>, names: BackupNames) -> Vec<MenuItem> {
        let newest = vault::newest_first(look);
        let mut rows = Vec::new();
        if let Some(from) = source(look, newest.first().map(|(_, from)| *from)) {
            let verbs = [
                (
                    "full",
                    text!("Full backup of {from}", "全量备份 {from}"; from),
                ),
                ("incremental", text!("Incremental backup", "增量备份")),
            ];
            for (id, label) in verbs {
                let row = self.take(&format!("{id}-{from}"));
                let id = id.to_owned();
                rows.extend(row.map(|row| MenuItem::Offer(Offer { id, label, ..row })));
            }
        }
        let mut restores = Vec::new();
        for (nth, (name, _)) in newest.iter().take(RESTORES).enumerate() {
            let mut own = Stock {
                groups: vault::backup(name, look, names),
                judge: &mut *self.judge,
            };
            if nth == 0 {
                let label = text!("Verify {name}", "校验“{name}”"; name = backup_name(names, name));
                rows.extend(own.labelled("verify", label));
            }
            // Once the page is long, earlier deletes are left to the backup's own menu.
            let count = RESTORES
                .saturating_sub(restores.len())
                .clamp(1, vault::BEFORE.len());
            for id in vault::BEFORE[..count].iter().chain(&["restore-jointly"]) {
                let (offer, id) = (own.take(id), format!("{id}-{name}"));
                restores.extend(offer.map(|it| MenuItem::Offer(Offer { id, ..it })));
            }
        }
        let effect = text!("You choose the point to go back to", "由你选择恢复到哪一点");
        let mut page = MenuPage::new(text!("Restore", "恢复"), restores);
        page.about = text!(
            "ZabLab's procedure. ZooKeeper has no such command: you stop all servers and copy the same files to each.",
            "这是 ZabLab 的流程，ZooKeeper 没有这条命令，要全部停机，再给每台拷贝同样的文件。"
        );
        rows.extend(page.entry("restore", MenuIcon::Restore, effect));
        rows.extend(self.backups(look, names));
        rows
    }

    /// The menus of the single backups, which can be too small to press, or share a row.
    fn backups(&mut self, look: &InspectContext<'_>, names: BackupNames) -> Option<MenuItem> {
        let mut all: Vec<_> = look.world.vault().iter().collect();
        all.order_by_key(|(_, it)| it.begun_at);
        let pages = all.iter().rev().take(LISTED).filter_map(|(name, _)| {
            let mut page = MenuPage::of(
                &Target::Backup(name.to_string()),
                look,
                names,
                &mut *self.judge,
            )?;
            page.title = backup_name(names, name);
            page.entry(&format!("backup-{name}"), MenuIcon::Backup, Text::default())
        });
        MenuPage::new(text!("Choose a backup", "选择一份备份"), pages.collect()).entry(
            "backups",
            MenuIcon::Backup,
            Text::default(),
        )
    }
}

/// The server to back up. Running servers in the broadcast phase come first. Among those, `last` (the source of the newest
/// backup) is preferred, so that an incremental backup can continue that backup, and then any follower.
fn source(look: &InspectContext<'_>, last: Option<ServerId>) -> Option<ServerId> {
    let rows = look.frame.servers.iter();
    let best = rows.min_by_key(|it| {
        (
            it.power != Power::Up,
            it.phase != Some(Phase::Broadcast),
            Some(it.id) != last,
            it.role != Some(Role::Following),
        )
    });
    best.map(|it| it.id)
}
