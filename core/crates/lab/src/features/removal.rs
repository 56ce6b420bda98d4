//! Adapts the reader's later actions to a run from which earlier ones are removed.

use std::collections::BTreeSet;
use std::sync::Arc;

use zablab_sim::history::Recorded;
use zablab_sim::world::vault::{RestorePoint, VaultOrder};
use zablab_sim::world::{Command, Endpoint};
use zablab_store::base::Gather;
use zablab_store::phrase::Phrase;
use zablab_view::inspect::offers::with_client_sides;
use zablab_view::writes::WriteId;
use zablab_view::{Text, caption};

use crate::base::commands::is_restore;
use crate::playing::controls::acting;
use crate::playing::player::{Pace, Player};
use crate::playing::story::variation;
use crate::run::{BranchState, is_of_clients_link};

#[derive(Clone, Debug)]
pub(crate) struct Removal {
    action: Vec<Recorded>,
    /// The steps whose commands only kept a client on its server's side. The sides may differ now.
    client_links: BTreeSet<u64>,
    impossible: Vec<Text>,
    /// Set if the run is shown for an answer to "Why?".
    answer: Option<ShownAnswer>,
}

#[derive(Clone, Debug)]
struct ShownAnswer {
    ending: Phrase,
    asked: Option<WriteId>,
    watch: bool,
}

impl Removal {
    pub(super) fn of(action: &[Recorded], later: &[&[Recorded]]) -> Self {
        let added = later
            .iter()
            .flat_map(|it| &it[1..])
            .filter(|it| is_of_clients_link(&it.command));
        Self {
            action: action.to_vec(),
            client_links: added.map(|it| it.at_step).gather(),
            impossible: Vec::new(),
            answer: None,
        }
    }

    /// `ending` is what the answer says of the run without these commands, and `asked` is the
    /// request that its question is about.
    pub(crate) fn of_answer(
        blamed: &[Recorded],
        ending: Phrase,
        asked: Option<WriteId>,
        watch: bool,
    ) -> Self {
        Self {
            answer: Some(ShownAnswer {
                ending,
                asked,
                watch,
            }),
            ..Self::of(blamed, &[])
        }
    }

    /// The steps of the commands that are not repeated.
    pub(super) fn steps(&self) -> Vec<u64> {
        let own = self.action.iter().map(|it| it.at_step);
        own.chain(self.client_links.iter().copied()).collect()
    }

    /// Performs the command that the old run had in `step`.
    pub(super) fn repeat(&mut self, mut command: Command, step: u64, branch: &mut BranchState) {
        let (world, name) = (branch.timeline.world(), title(&command));
        let is_missing = |client: &str| world.client_named(client).is_none();
        if let Command::Partition(groups) = &mut command {
            for group in groups {
                group.retain(|it| !matches!(it, Endpoint::Client(it) if is_missing(it)));
            }
        }
        let commands = match (&*self.action[0].command, &command) {
            // The removed request brought its client along, so the next request does.
            (
                first @ Command::Client { name, .. },
                Command::Invoke { client, .. } | Command::Recipe { client, .. },
            ) if self.action.len() > 1 && name == client && is_missing(client) => {
                with_client_sides(world, vec![first.clone(), command])
            }
            _ if self.client_links.contains(&(step + 1)) => with_client_sides(world, vec![command]),
            _ => vec![command],
        };
        if !commands.into_iter().all(|it| branch.perform(it).is_ok()) {
            self.impossible.push(name);
        }
    }

    /// Shows the new run, which ends with what has turned out differently.
    pub(super) fn show(self, branch: BranchState, player: &mut Player) {
        let old = player.run.branch().clone();
        let asking = self.answer.is_some().then(|| Box::new(player.clone()));
        player.adopt(branch, u64::MAX, |_, _| Text::default());
        player.status.set_notice(None);
        if player.pace() != Pace::Writing && self.answer.is_none() {
            acting::grow_until_quiet(player);
            player.pause_at(player.run.branch().timeline.len());
        }
        let titles = match self.answer {
            Some(_) => self.action.chunks(1).map(name_of).collect(),
            None => vec![title_of(&self.action)],
        };
        let change = variation::RunEdit {
            removed: &self.action,
            titles: &titles,
            skipped: &self.impossible,
            ending: self.answer.as_ref().map(|it| &it.ending),
            asked: self.answer.as_ref().and_then(|it| it.asked),
        };
        let (edition, end) = (player.run.edition(), player.run.at());
        player.variation = Some(((edition, end), variation::result(player, old, &change)));
        if let Some((asking, answer)) = asking.zip(self.answer) {
            player.asking = Some((edition, asking));
            if player.pace() != Pace::Writing {
                player.pause_at(self.action[0].at_step);
                player.update_stage();
                acting::play_to(player, end, answer.watch);
            }
        }
    }
}

/// What the list of the reader's actions calls one of them.
pub(crate) fn title_of(action: &[Recorded]) -> Text {
    match action {
        [_, .., last] if matches!(*last.command, Command::Wipe(_)) => {
            text!("All disks are lost", "所有磁盘丢失")
        }
        [.., last]
            if is_restore(&last.command)
                || matches!(
                    *last.command,
                    Command::Invoke { .. } | Command::Recipe { .. }
                ) =>
        {
            title(&last.command)
        }
        _ => title(&action[0].command),
    }
}

/// The title of a change to the network lists all its ends, which is too long for a row of names.
pub(crate) fn name_of(action: &[Recorded]) -> Text {
    match *action[0].command {
        Command::Partition(_) => text!("Partition", "网络分区"),
        Command::Heal(_) => text!("Repair", "修复"),
        Command::Cut(..) | Command::CutOneWay { .. } => text!("Link cut", "切断链路"),
        Command::Lose(_) | Command::LoseAfterEarlier(_) => text!("Lost message", "消息丢失"),
        Command::Late { .. } => text!("Late message", "消息延迟"),
        _ => title_of(action),
    }
}

fn title(command: &Command) -> Text {
    match command {
        Command::Invoke { client, request } => {
            text!("{client}: {it}", "{client}：{it}"; client, it = caption::request(request))
        }
        Command::Pause(server) => text!("{server} freezes", "{server} 冻结"; server),
        Command::Vault(VaultOrder::Take(it)) => {
            text!("Take backup {name}", "创建备份 {name}"; name = it.name)
        }
        Command::Vault(VaultOrder::Restore(it)) => match it.until {
            Some(RestorePoint::Zxid(zxid)) => {
                text!("Restore to {zxid}", "恢复到 {zxid}"; zxid = zxid.on_page())
            }
            _ => text!("Restore {name}", "恢复 {name}"; name = it.name),
        },
        _ => caption::Caption::Command(Arc::new(command.clone()))
            .short()
            .without_stop(),
    }
}
