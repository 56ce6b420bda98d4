//! The buttons on the servers, such as "Cut power", while the reader is free to experiment.

use std::sync::Arc;

use zablab_sim::world::{Command, CrashKind, Endpoint};
use zablab_store::base::ServerId;
use zablab_store::model::Request;
use zablab_view::frame::{ClientState, ClientView, Frame, ServerRow};

use crate::player::Player;
use crate::tools::{Tool, ToolButton};

/// The buttons of all servers. For each server, they are in the order of the lesson's `tools`.
pub(super) fn tool_buttons(player: &Player) -> Vec<ToolButton> {
    let frame = player.screen.frame();
    let chosen = player.reader.guide().map(|lesson| &lesson.tools[..]);
    // During an exercise, a server gets only the power button. The exercise's other commands are in the menus.
    let tools = chosen
        .filter(|tools| !tools.is_empty() && !player.reader.is_in_task(&player.run))
        .unwrap_or(&[Tool::Power]);
    let rows = frame.servers.iter();
    rows.flat_map(|row| {
        tools
            .iter()
            .filter_map(|tool| button(player, *tool, row, frame))
    })
    .filter(|it| {
        !player.reader.task_forbids(&player.run, &it.command)
            && !player.reader.is_task_solved(&player.run)
    })
    .collect()
}

fn button(player: &Player, tool: Tool, row: &ServerRow, frame: &Frame) -> Option<ToolButton> {
    let (server, up) = (row.id, row.power.has_memory());
    let (label, command) = match tool {
        Tool::Power if up => (
            text!("Cut power", "断电"),
            Command::Crash {
                server,
                kind: CrashKind::Power,
            },
        ),
        Tool::Power => (text!("Switch on", "通电"), Command::Restart(server)),
        Tool::Network if !up => return None,
        Tool::Network if is_alone(frame, server) => {
            (text!("Reconnect", "恢复网络"), Command::Heal(None))
        }
        Tool::Network => (text!("Cut off", "断网"), isolation(frame, server)),
        Tool::Ask => {
            let here =
                |c: &&ClientView| c.server == Some(server) && c.state == ClientState::Connected;
            let client = frame.clients.iter().find(here)?.name.clone();
            let path = player.reader.guide()?.writes.first()?.follow.path.clone();
            let request = Arc::new(Request::GetData { path, watch: false });
            (text!("Ask", "询问"), Command::Invoke { client, request })
        }
        Tool::Restore if up => return None,
        Tool::Restore => {
            let name = frame.backups.last()?.name.clone();
            (
                text!("Restore", "恢复备份"),
                Command::Copy { name, to: server },
            )
        }
        Tool::Wipe if up => return None,
        Tool::Wipe => (text!("Empty disk", "清空磁盘"), Command::Wipe(server)),
    };
    Some(ToolButton {
        tool,
        server,
        label,
        command,
    })
}

/// Returns a partition with the server and its clients on one side, and all other servers and clients on the other.
fn isolation(frame: &Frame, server: ServerId) -> Command {
    let servers = frame.servers.iter();
    let servers = servers.map(|row| (Endpoint::Server(row.id), row.id == server));
    let clients = frame.clients.iter();
    let clients = clients.map(|c| (Endpoint::Client(c.name.clone()), c.server == Some(server)));
    let (here, there): (Vec<_>, Vec<_>) = servers.chain(clients).partition(|(_, here)| *here);
    let ends = |side: Vec<(Endpoint, bool)>| side.into_iter().map(|(end, _)| end).collect();
    Command::Partition(vec![ends(there), ends(here)])
}

fn is_alone(frame: &Frame, server: ServerId) -> bool {
    let mut groups = frame.groups.iter();
    frame.groups.len() > 1 && groups.any(|group| group[..] == [server])
}
