//! The inspector panel's rows for a server's member lists and its site (data centre), and the related actions for the user, such
//! as cutting a site's power.

use super::operation::{Offer, Offers};
use super::{Inspection, words};
use crate::facts::members::machines;
use crate::words::caption::member_list;
use zablab_sim::world::{Command, Host, SiteChange, World};
use zablab_store::base::{ServerId, Text};
use zablab_store::model::{Members, Zxid};

/// Adds a row for the server's site (data centre). If the run's membership can change, also adds rows for the server's member
/// lists and configuration files.
pub(super) fn rows(it: &mut Inspection, host: &Host, world: &World) {
    if let Some(site) = world.config().site_of(host.id) {
        it.plain(text!("site", "机房"), &site.name);
    }
    if !machines::lists_can_differ(world) {
        return;
    }
    let files = &host.member_files;
    let (active, pending) = (&files.membership.active, &files.membership.pending);
    it.row(text!("member list", "成员列表"), with_version(active));
    if let Some(pending) = pending {
        it.row(text!("pending list", "待定列表"), with_version(pending));
    }
    it.row(
        text!("configuration files", "配置文件"),
        words::list(files.names()),
    );
}

fn with_version(members: &Members) -> Text {
    let list = member_list(&members.ensemble);
    match members.version {
        Zxid::ZERO => text!("{list}, from zoo.cfg", "{list}，来自 zoo.cfg"; list),
        version => {
            text!("{list}, version {version}", "{list}，版本 {version}"; list, version = version.on_page())
        }
    }
}

/// Offers the faults and repairs for this server's whole site (data centre), such as a power cut.
pub(super) fn site(server: ServerId, world: &World) -> Option<Offers> {
    let site = world.config().site_of(server)?;
    let name = &site.name;
    let offer = |change: SiteChange| {
        let (label, effect) = match change {
            SiteChange::PowerOff => (
                text!("Cut the power of {name}", "机房 {name} 断电"; name),
                text!("All its servers stop at once", "其中的服务器同时停机"),
            ),
            SiteChange::PowerOn => (
                text!("Restore the power of {name}", "机房 {name} 恢复供电"; name),
                text!("Its servers start again", "其中的服务器重新启动"),
            ),
            SiteChange::Cut => (
                text!("Cut {name} off", "机房 {name} 断网"; name),
                text!(
                    "Its servers reach only each other",
                    "其中的服务器只能彼此通信"
                ),
            ),
            SiteChange::Heal => (
                text!("Connect {name} again", "机房 {name} 恢复网络"; name),
                text!("Messages pass again", "消息重新通行"),
            ),
        };
        let name = name.clone();
        let id = format!("site-{}", change.word());
        Offer {
            effect,
            destructive: change == SiteChange::PowerOff,
            ..Offer::command(&id, label, Command::Site { name, change })
        }
    };
    let changes = SiteChange::ALL.into_iter();
    let changes = changes.filter(|change| world.would_change_site(site, *change));
    let title = text!("Site {name}", "机房 {name}"; name);
    Some(Offers::new(title, changes.map(offer).collect()))
}

/// One user action for each spare machine, which adds that machine to the run.
pub(super) fn spare(world: &World) -> Offers {
    let offer = |host: &Host| {
        let server = host.id;
        let label = text!("Add the machine {server}", "添加机器 {server}"; server);
        let list = member_list(&world.joining_list(server));
        let command = Command::AddMachine { server, list: None };
        Offer::command(&format!("add-{server}"), label, command).with_effect(text!(
            "Not started yet; its list is {list}", "暂不启动，成员列表是 {list}"; list
        ))
    };
    let spare = world.hosts().iter().filter(|host| host.is_spare);
    Offers::new(
        text!("Spare machines", "备用机器"),
        spare.map(offer).collect(),
    )
}
