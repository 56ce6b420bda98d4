//! Arranges the complete menu of a server or a client in pages of about five entries. A task's menus are short already, because
//! they are filtered.

use std::sync::Arc;

use zablab_sim::world::{Client, Command, Host, Recipe, World};
use zablab_store::base::{ServerId, Text};
use zablab_view::Target;
use zablab_view::inspect::{MenuIcon, MenuItem, MenuPage, Offer, Operation};

use crate::base::commands::{dry_run, of_operation, read_via};
use crate::content::lesson::guide::Guide;
use crate::content::lesson::task::words;
use crate::content::task::menu::{labelled_offer, take};
use crate::features::write_form::WriteForm;
use crate::playing::player::Player;

/// The maximum number of entries in a client's page of other requests.
const REQUESTS_MAX: usize = 5;

pub(crate) fn arrange(player: &Player, target: &Target, menu: &mut MenuPage) {
    let (Some(world), no_guide) = (player.run.world(), Guide::default()) else {
        return;
    };
    let guide = player.reader.guide().unwrap_or(&no_guide);
    let offer = |id: &str, command: Command| {
        let mut offer = labelled_offer(id, &command, guide);
        offer.refusal = dry_run(world, &[command]).err();
        MenuItem::Offer(offer)
    };
    if let Some(form) = WriteForm::of(player) {
        form.fill_in_menu(&mut menu.items);
    }
    let all = &mut menu.items;
    match target {
        Target::Server(id) => {
            let read = guide
                .writes
                .first()
                .and_then(|it| read_via(world, *id, &it.follow.path));
            all.extend(read.map(|it| offer("read", it)));
            let is_split = player.screen.frame().groups.len() > 1;
            *all = server(world.host(*id), is_split, all);
            // A lesson may be about to ask just that.
            if player.run.branches()[0].rest.is_none()
                && let Some(next) = super::forecast::of_return(world, *id)
            {
                menu.about = text!("{state}. {next}", "{state}。{next}"; state = menu.about, next);
            }
        }
        Target::Client(id) => {
            let client = &world.clients()[usize::from(id.0)];
            let mut rows = Vec::from_iter(take_over_writing(player, client));
            rows.extend(taken(
                all,
                if rows.is_empty() {
                    "write read"
                } else {
                    "read"
                },
            ));
            let requests = (1..).zip(requests(player, guide, client));
            let requests = requests.map(|(nth, it)| offer(&format!("request-{nth}"), it));
            let mut title = text!("Other requests", "其他请求");
            let mut requests: Vec<MenuItem> = requests.collect();
            // In a lesson about one write, that is what the reader has come for.
            if requests.len() == 1 && guide.has_write() {
                rows.insert(0, requests.remove(0));
            }
            if player.mode().is_sandbox() || player.reader.guide().is_none() {
                title = text!("Sync, watch, ephemeral", "sync、监听、临时节点");
                requests = with_common_requests(world, client, requests);
            }
            rows.extend(page("requests", MenuIcon::Other, title, requests));
            if client.is_outside() {
                rows = taken(all, "lose-reply expire drop");
            }
            rows.extend(take(all, "heal-all").or_else(|| take(all, "cut-off")));
            rows.extend(all.extract_if(.., |it| matches!(it.id(), "pause" | "resume")));
            let mut more = items_of(all, "more");
            more.append(all);
            rows.extend(page("more", MenuIcon::More, text!("More", "更多"), more));
            *all = rows;
            if let Some(name) = words::person(&client.name, guide)
                && !player.reader.uses_script_names
            {
                menu.title = name;
            }
        }
        Target::Vault => {
            let more = take(all, "more");
            all.push(lose_all_disks());
            all.extend(more);
        }
        _ => {}
    }
    for item in &mut menu.items {
        match item {
            MenuItem::Offer(it) if it.id == "pause" => it.label = text!("Freeze it", "冻结"),
            _ => {}
        }
    }
}

/// The common requests come first, so that they keep their places and digits.
fn with_common_requests(world: &World, client: &Client, mut own: Vec<MenuItem>) -> Vec<MenuItem> {
    let mut common = super::common_requests::offers(world, client);
    for offer in &mut common {
        offer.refusal = dry_run(world, &of_operation(world, &offer.operation)).err();
        own.retain(|it| !matches!(it, MenuItem::Offer(it) if it.operation == offer.operation));
    }
    common.into_iter().map(MenuItem::Offer).chain(own).collect()
}

fn lose_all_disks() -> MenuItem {
    MenuItem::Offer(Offer {
        id: "lose-disks".to_owned(),
        label: text!("Lose all disks", "丢失所有磁盘"),
        effect: text!(
            "Every server stops; the vault stays",
            "服务器全部停机，备份库不受影响"
        ),
        operation: Operation::LoseAllDisks,
        destructive: true,
        line: String::new(),
        refusal: None,
    })
}

/// The first page has power, network and freezing, each as the fault or as its repair.
fn server(host: &Host, is_split: bool, all: &mut Vec<MenuItem>) -> Vec<MenuItem> {
    let mut links = network(host.id, items_of(all, "links"));
    let mut rows = taken(all, "restart crash-power heal");
    if !is_split && host.is_up() {
        rows.extend(links.take());
    }
    rows.extend(taken(
        all,
        if host.is_up() {
            "resume pause"
        } else {
            "wipe restore"
        },
    ));
    if host.disk.is_full() || host.disk.is_lying() || host.slow > 1 {
        let mut repair = take(all, "disk-ok");
        if let Some(MenuItem::Offer(it)) = &mut repair {
            it.label = text!("Repair its disk", "修好磁盘");
        }
        rows.extend(repair);
    }
    let storage = taken(all, "snapshot backup restore");
    let mut more = taken(all, "crash-process disk");
    more.extend(storage);
    more.extend(links);
    more.extend(taken(all, "write read site add"));
    let title = text!("Other actions", "其他操作");
    more.extend(page("other", MenuIcon::More, title, items_of(all, "more")));
    rows.extend(page("more", MenuIcon::More, text!("More", "更多"), more));
    rows
}

/// The splits come first. If there are several, the single links get a page of their own.
fn network(server: ServerId, mut single: Vec<MenuItem>) -> Option<MenuItem> {
    let mut rows = taken(&mut single, "cut-off");
    rows.extend(items_of(&mut single, "isolate-pair"));
    for row in &mut rows {
        if let MenuItem::Offer(offer) = row {
            name_split(server, offer);
        }
    }
    let mut all = take(&mut single, "isolate");
    if let Some(MenuItem::Offer(it)) = &mut all {
        it.label = text!("From all servers and clients", "与所有服务器和客户端断开");
    }
    single.extend(all);
    match rows.len() {
        ..=1 => rows.extend(single),
        _ => rows.extend(page(
            "single",
            MenuIcon::More,
            text!("Single links", "单条链路"),
            single,
        )),
    }
    page(
        "links",
        MenuIcon::Cut,
        text!("Cut the network", "切断网络"),
        rows,
    )
}

fn name_split(server: ServerId, offer: &mut Offer) {
    let (mut with, _) = offer.split().unwrap_or_default();
    with.retain(|it| *it != server);
    offer.label = match with[..] {
        [a] => text!("With {a}", "和 {a} 一起"; a),
        [a, b] => text!("With {a} and {b}", "和 {a}、{b} 一起"; a, b),
        _ => text!("{server} alone", "只隔离 {server}"; server),
    };
}

/// While another client keeps writing, the entry with which this one goes on counting instead.
fn take_over_writing(player: &Player, client: &Client) -> Option<MenuItem> {
    let form = WriteForm::of(player)?.view();
    form.steady_writer.filter(|it| *it != client.name)?;
    let command = Command::Recipe {
        client: client.name.clone(),
        recipe: Recipe::Write {
            from: form.value.parse().unwrap_or(1),
            per_second: None,
        },
        path: form.path,
    };
    let mut offer = Offer::command(
        "writer",
        text!("Make it the writer", "改由它持续写入"),
        command.clone(),
    );
    offer.refusal = dry_run(player.run.world()?, &[command]).err();
    Some(MenuItem::Offer(offer))
}

/// The client's last request, so that it can be tried again, and those that it sends in the lesson from the start of free play.
fn requests(player: &Player, guide: &Guide, client: &Client) -> Vec<Command> {
    let mut all = Vec::from_iter(client.last().map(|it| Command::Invoke {
        client: client.name.clone(),
        request: Arc::clone(&it.request),
    }));
    let lesson = player.run.branches()[0].whole();
    let start = guide.from.as_ref().and_then(|it| lesson.beat(it));
    let recorded = lesson.timeline.recording().commands.iter();
    for command in recorded
        .filter(|it| Some(it.at_step) >= start)
        .map(|it| &*it.command)
    {
        let is_own =
            matches!(command, Command::Invoke { client: name, .. } if *name == client.name);
        if is_own && all.len() < REQUESTS_MAX && !all.contains(command) {
            all.push(command.clone());
        }
    }
    all
}

fn taken(all: &mut Vec<MenuItem>, ids: &str) -> Vec<MenuItem> {
    ids.split(' ').filter_map(|id| take(all, id)).collect()
}

/// Removes a submenu, and returns its entries.
fn items_of(all: &mut Vec<MenuItem>, id: &str) -> Vec<MenuItem> {
    match take(all, id) {
        Some(MenuItem::Page(page)) => page.items,
        _ => Vec::new(),
    }
}

fn page(id: &str, icon: MenuIcon, title: Text, items: Vec<MenuItem>) -> Option<MenuItem> {
    MenuPage::new(title, items).entry(id, icon, Text::default())
}
