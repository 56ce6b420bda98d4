//! Says what a test's faults have done, and where the run is more lenient than a real ensemble.
//! Without this, a test could pass although it has tested nothing.

use super::{Live, Output};
use crate::scenario::print;
use zablab_sim::world::command::{Affected, CommandClass, Endpoint};
use zablab_sim::world::outside::{OutsideAction, Reach};
use zablab_sim::world::{Cause, Client, Command, End, Step, World};
use zablab_store::base::Text;
use zablab_store::model::Request;
use zablab_store::model::request::CreateOp;

/// ZooKeeper's default for `maxClientCnxns`, which counts the connections from one address.
const REAL_CONNECTIONS_MAX: usize = 60;
/// The longest session timeout with the usual `tickTime` of 2 s.
const REAL_TIMEOUT_MAX_MS: i32 = 40_000;
const SASL_OP: i32 = 102;

#[derive(Clone, Debug)]
pub(super) struct Warnings {
    told_strikes: usize,
    told_once: Vec<Text>,
}

impl Warnings {
    /// The faults that struck during the set-up cannot have met a real program.
    pub(super) fn after(set_up: &World) -> Self {
        Self {
            told_strikes: set_up.struck_faults().len(),
            told_once: Vec::new(),
        }
    }

    pub(super) fn observe(&mut self, step: &Step, world: &World, outputs: &mut Vec<Output>) {
        let struck = world.struck_faults();
        let new = struck.len() - self.told_strikes;
        self.told_strikes += new;
        outputs.extend(struck.rev().take(new).map(print::command).map(|fault| {
            Output::Warning(text!("The fault has struck: {fault}", "故障已触发：{fault}"; fault))
        }));
        let Cause::Command(command) = &step.cause else {
            return;
        };
        if let Command::Outside { action, .. } = &**command {
            self.tell_once(short_timeout(action, world), outputs);
            self.tell_once(
                leniency(action, world).or_else(|| escape(action, world)),
                outputs,
            );
        }
    }

    pub(super) fn count_connections(&mut self, of_server: usize, outputs: &mut Vec<Output>) {
        let warning = (of_server > REAL_CONNECTIONS_MAX).then(|| {
            text!(
                "Warning: a server has more than {max} connections. A real one refuses further ones from the same host, unless you raise maxClientCnxns.",
                "警告：有服务器的连接数超过了 {max}。除非调高 maxClientCnxns，真实的服务器会拒绝来自同一主机的更多连接。";
                max = REAL_CONNECTIONS_MAX
            )
        });
        self.tell_once(warning, outputs);
    }

    fn tell_once(&mut self, warning: Option<Text>, outputs: &mut Vec<Output>) {
        if let Some(warning) = warning.filter(|warning| !self.told_once.contains(warning)) {
            self.told_once.push(warning.clone());
            outputs.push(Output::Warning(warning));
        }
    }
}

impl Live {
    pub(super) fn warn_of_ended_sessions(&mut self, command: &Command, ticket: Option<u64>) {
        if command.class() != CommandClass::Fault {
            return;
        }
        for text in ended_sessions(command, self.runner.world()) {
            self.outputs.push(Output::Warning(text.clone()));
            self.outputs.push(Output::LineWarning { ticket, text });
        }
    }

    /// Names the armed faults that have not struck, for the end of the run.
    pub fn unstruck_warning(&self) -> Option<String> {
        let faults = || self.world().unstruck_faults();
        let line = |fault| {
            format!(
                "Warning: this fault never struck: {}",
                print::command(fault)
            )
        };
        let mut lines: Vec<String> = faults().map(line).collect();
        if faults().any(|fault| matches!(fault, Command::Aim(aimed) if aimed.path.is_some())) {
            lines.push("If the connect string has a chroot, path= must begin with it.".to_owned());
        }
        (!lines.is_empty()).then(|| lines.join("\n"))
    }
}

/// A script's default tick suits the stage, but limits the timeouts more than programs expect.
fn short_timeout(action: &OutsideAction, world: &World) -> Option<Text> {
    let OutsideAction::Connect { request, .. } = action else {
        return None;
    };
    let config = world.config();
    let (_, max) = config.session_timeouts();
    let is_chosen = config.session_timeout[1].is_some();
    (!is_chosen && max < request.timeout_ms.min(REAL_TIMEOUT_MAX_MS)).then(|| {
        text!(
            "Warning: a client asks for a longer session timeout than the {max} ms that it gets. For the usual limit of 40 s, set up with tick=2s.",
            "警告：客户端请求的会话超时被缩短为 {max} ms。要使用常见的 40 s 上限，请在初始化脚本中写 tick=2s。";
            max
        )
    })
}

fn leniency(action: &OutsideAction, world: &World) -> Option<Text> {
    let config = world.config();
    let request = action.request(config.tree_rules())?;
    if *request == (Request::Unknown { op: SASL_OP }) {
        return Some(text!(
            "Warning: a client asks for SASL, which ZabLab lacks, so its connection is closed. Turn SASL off, in Java with -Dzookeeper.sasl.client=false.",
            "警告：客户端请求 SASL 认证，而 ZabLab 不支持，连接将被关闭。请关闭 SASL，Java 中可用 -Dzookeeper.sasl.client=false。"
        ));
    }
    (config.extended_types && has_ttl(&request)).then(|| {
        text!(
            "Warning: a client creates a TTL znode. A real server answers Unimplemented, unless you set zookeeper.extendedTypesEnabled. To try that here, set up with extended-types=no.",
            "警告：客户端正在创建 TTL 节点。除非设置 zookeeper.extendedTypesEnabled，真实的服务器会返回 Unimplemented。要模拟这种情况，请在初始化脚本中写 extended-types=no。"
        )
    })
}

fn has_ttl(request: &Request) -> bool {
    match request {
        Request::Multi(parts) => parts.iter().any(has_ttl),
        _ => matches!(
            request,
            Request::Create {
                op: CreateOp::Ttl(_),
                ..
            }
        ),
    }
}

/// Sockets on one machine do not tell programs apart, so a cut holds only for one session.
fn escape(action: &OutsideAction, world: &World) -> Option<Text> {
    let OutsideAction::Connect { server, request } = action else {
        return None;
    };
    if request.resumed().is_some() || world.reach(*server) != Reach::Accepts {
        return None;
    }
    let servers = || {
        world
            .hosts()
            .iter()
            .filter(|host| !host.is_spare)
            .map(|host| host.id)
    };
    let is_cut_off = |client: &&Client| {
        let is_cut = |server| world.is_cut(End::Client(client.id), End::Server(server));
        client.is_outside() && servers().all(is_cut)
    };
    let name = &world.clients().iter().rfind(is_cut_off)?.name;
    let servers: Vec<String> = servers().map(|server| server.0.to_string()).collect();
    Some(text!(
        "Warning: {name} is cut off, but a new session is not. If it is the same program, write partition {name} {servers}, because new sessions join the first group.",
        "警告：{name} 已被隔离，但新会话不受影响。如果它们属于同一个程序，请写 partition {name} {servers}，因为新会话会加入第一组。";
        name, servers = servers.join(",")
    ))
}

fn ended_sessions<'a>(fault: &'a Command, world: &'a World) -> impl Iterator<Item = Text> + 'a {
    let (name, ends) = match (fault, fault.affected()) {
        // This one is refused unless the session is open.
        (Command::Expire { .. }, _) => (None, Vec::new()),
        (Command::Aim(aimed), _) => (aimed.client.as_deref(), Vec::new()),
        (Command::Partition(groups), _) => (None, groups.iter().flatten().collect()),
        (_, Affected::Link(a, b)) => (None, vec![a, b]),
        (_, Affected::Packet(packet)) => (None, vec![&packet.from, &packet.to]),
        _ => (fault.client(), Vec::new()),
    };
    let names = ends.into_iter().filter_map(|end| match end {
        Endpoint::Client(name) => Some(name.as_str()),
        Endpoint::Server(_) => None,
    });
    let clients = names
        .chain(name)
        .filter_map(|name| world.client_named(name));
    clients.filter(|client| has_ended(client, world)).map(|client| {
        text!(
            "Warning: `{fault}` names {name}, whose session has ended. A new session has a new name, which `status` shows.",
            "警告：`{fault}` 中 {name} 的会话已经结束。新会话使用新的名称，可用 `status` 查看。";
            fault = print::command(fault), name = client.name
        )
    })
}

/// The servers can end a session long before its client learns of that.
fn has_ended(client: &Client, world: &World) -> bool {
    client.session.0 != 0 && (!client.is_active() || world.has_forgotten(client.session))
}
