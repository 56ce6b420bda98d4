//! Parses the lines of `zoo.cfg` that list the members of an ensemble: `server.N`, `group.N` and `weight.N`.
//!
//! ZooKeeper does not trim the values of these lines, as it does for the rest of the file, so a trailing space is an error. In
//! ZooKeeper: `QuorumPeerConfig.parseDynamicConfig`, `QuorumServer`, `QuorumHierarchical`.

use std::collections::BTreeMap;

use super::ConfigFault;
use super::address::Address;
use super::properties::{ConfigEntry, Properties, as_typed};
use super::settings::port;

const FORM: &str = "HOST:PORT:PORT, then :observer or ;CLIENTPORT if wanted";

/// The weight of each server in each group.
type Groups = BTreeMap<i64, BTreeMap<i64, i64>>;

/// The servers that a file names.
#[derive(Clone, Debug, Default)]
pub struct ConfiguredMembers {
    pub servers: BTreeMap<i64, ConfiguredServer>,
    /// Empty if a majority of the voters is a quorum.
    pub groups: Groups,
    /// The zxid of the reconfiguration that made this list, or 0.
    pub version: i64,
}

/// One line `server.N`.
#[derive(Clone, Debug)]
pub struct ConfiguredServer {
    pub votes: bool,
    /// The address on which the server listens for clients, if its line gives one.
    pub(super) client: Option<Address>,
    /// The same for clients with TLS, which only releases after 3.9 accept in this line (ZOOKEEPER-4276).
    pub(super) secure_client: Option<Address>,
    pub(super) quorum: Vec<Address>,
    pub(super) election: Vec<Address>,
    pub(super) entry: ConfigEntry,
}

/// Whether this key describes the ensemble's members (`server.`, `group` or `weight`). If there is a dynamic configuration
/// file, such keys must be in that file.
pub fn is_of_members(key: &str) -> bool {
    key.starts_with("server.") || is_of_groups(key)
}

fn is_of_groups(key: &str) -> bool {
    key.starts_with("group") || key.starts_with("weight")
}

impl ConfiguredMembers {
    /// Parses the member lines, and adds any problems to `faults`. A server with an invalid line still counts as a voter, so that
    /// one fault does not cause further ones.
    pub fn read(lines: &Properties, multi_address: bool, faults: &mut Vec<ConfigFault>) -> Self {
        let mut members = Self::default();
        for entry in lines.all() {
            if entry.key == "version" {
                match i64::from_str_radix(&entry.raw, 16) {
                    Ok(version) => members.version = version,
                    Err(_) => faults.push(entry.is_not("a hexadecimal number")),
                }
            }
            if !entry.key.starts_with("server.") {
                continue;
            }
            let mut server = ConfiguredServer {
                votes: true,
                client: None,
                secure_client: None,
                quorum: Vec::new(),
                election: Vec::new(),
                entry: entry.clone(),
            };
            faults.extend(server.read(multi_address).err());
            match number_in_key(entry) {
                Ok(number) => drop(members.servers.insert(number, server)),
                Err(fault) => faults.push(fault),
            }
        }
        // ZooKeeper ignores groups if a quorum oracle is configured (`oraclePath`).
        if lines.get("oraclePath").is_none() && lines.all().iter().any(|it| is_of_groups(&it.key)) {
            match members.read_groups(lines) {
                Ok(groups) => members.groups = groups,
                Err(fault) => faults.push(fault),
            }
        }
        members
    }

    /// Parses the value of `/zookeeper/config`.
    pub fn in_znode(data: &[u8]) -> Self {
        let ignored = &mut Vec::new();
        Self::read(&Properties::read("", data, ignored), true, ignored)
    }

    /// The servers that quorums depend on. The weight of a server in a group counts even if it is no voter.
    pub fn counted(&self) -> impl Iterator<Item = i64> {
        self.voters()
            .chain(self.groups.values().flat_map(BTreeMap::keys).copied())
    }

    /// The numbers of the servers that vote.
    pub fn voters(&self) -> impl Iterator<Item = i64> {
        let voters = self.servers.iter().filter(|(_, server)| server.votes);
        voters.map(|(number, _)| *number)
    }

    /// The fault for a configuration that has an observer but runs standalone. Returns `None` if there is no observer.
    pub fn observer_alone(&self) -> Option<ConfigFault> {
        let observer = self.servers.values().find(|server| !server.votes)?;
        Some(observer.entry.fault(
            "an observer needs an ensemble, and there are fewer than two voters",
            "name the voters, too; a single one needs standaloneEnabled=false",
        ))
    }

    /// The fault that releases up to 3.9 find in a line that later ones accept.
    pub fn too_new(&self) -> Option<ConfigFault> {
        let entry = &self
            .servers
            .values()
            .find(|it| it.secure_client.is_some())?
            .entry;
        Some(entry.fault(
            format!(
                "the TLS port in {} needs ZooKeeper 3.10 or later; 3.8 and 3.9 refuse the line",
                entry.key
            ),
            "if the server is that new, use --as 3.10.0; otherwise set secureClientPort instead",
        ))
    }

    fn read_groups(&self, lines: &Properties) -> Result<Groups, ConfigFault> {
        let mut grouped: BTreeMap<i64, &ConfigEntry> = BTreeMap::new();
        let mut weights: BTreeMap<i64, i64> = self.voters().map(|voter| (voter, 1)).collect();
        for entry in lines.all().into_iter().filter(|it| is_of_groups(&it.key)) {
            let number = number_in_key(entry)?;
            if entry.key.starts_with("weight") {
                let weight = entry.raw.parse::<i64>();
                let weight =
                    weight.map_err(|_| entry.is_not("a whole number with no blank behind it"))?;
                weights.insert(number, weight);
                continue;
            }
            for part in parts(&entry.raw, ':') {
                let wrong = |_| entry.is_not("numbers of servers, as in 1:2:3, with no blank");
                let server = part.parse().map_err(wrong)?;
                if grouped.insert(server, entry).is_some() {
                    let why = format!("server {server} is in a group already");
                    return Err(entry.fault(why, "name each server in one group only"));
                }
            }
        }
        if let Some(voter) = self.voters().find(|voter| !grouped.contains_key(voter)) {
            return Err(self.servers[&voter].entry.fault(
                format!("there are groups or weights, and server {voter} is in no group"),
                "name every voter in a line such as group.1=1:2:3",
            ));
        }
        let mut groups = Groups::new();
        for (server, entry) in grouped {
            let Some(weight) = weights.get(&server) else {
                let why = format!("server {server} is in a group, and is no voter");
                return Err(entry.fault(why, "take it out of the group"));
            };
            groups
                .entry(number_in_key(entry)?)
                .or_default()
                .insert(server, *weight);
        }
        Ok(groups)
    }
}

impl ConfiguredServer {
    fn read(&mut self, multi_address: bool) -> Result<(), ConfigFault> {
        let entry = &self.entry;
        let wrong = || entry.is_not(FORM);
        let own = match parts(&entry.raw, ';')[..] {
            [own] => own,
            [own, client] => {
                self.client = Some(client_address(client).ok_or_else(wrong)?);
                own
            }
            [own, client, secure] => {
                if !client.is_empty() {
                    self.client = Some(client_address(client).ok_or_else(wrong)?);
                }
                self.secure_client = Some(client_address(secure).ok_or_else(wrong)?);
                own
            }
            _ => return Err(wrong()),
        };
        let addresses = parts(own, '|');
        if addresses.len() > 1 && !multi_address {
            return Err(entry.fault(
                "several addresses need -Dzookeeper.multiAddress.enabled=true; the same in zoo.cfg does not count",
                "if the server is started with that flag, add --multi-address to this command",
            ));
        }
        let mut votes = None;
        for address in addresses {
            let (host, first, second, kind) = match host_and_ports(address).ok_or_else(wrong)?[..] {
                [host, first, second] => (host, first, second, None),
                [host, first, second, kind] => (host, first, second, Some(kind)),
                _ => return Err(wrong()),
            };
            let (first, second) = port(first).zip(port(second)).ok_or_else(wrong)?;
            if first == second {
                let why = format!("{} has port {first} twice", entry.key);
                return Err(entry.fault(why, "give the election a port of its own"));
            }
            self.quorum.push(Address::new(Some(host), first));
            self.election.push(Address::new(Some(host), second));
            let Some(kind) = kind else { continue };
            let is_voter = match kind.trim().to_lowercase().as_str() {
                "participant" => true,
                "observer" => false,
                _ => return Err(wrong()),
            };
            if *votes.get_or_insert(is_voter) != is_voter {
                return Err(entry.is_not("of one kind at all its addresses"));
            }
        }
        self.votes = votes.unwrap_or(true);
        Ok(())
    }
}

fn client_address(text: &str) -> Option<Address> {
    match host_and_ports(text)?[..] {
        [number] => Some(Address::new(None, port(number)?)),
        [host, number] => Some(Address::new(Some(host), port(number)?)),
        _ => None,
    }
}

/// Splits at colons, but not at those of an address in brackets.
fn host_and_ports(text: &str) -> Option<Vec<&str>> {
    let Some(inner) = text.strip_prefix('[') else {
        return Some(parts(text, ':'));
    };
    let (host, rest) = inner.split_once(']')?;
    Some([vec![host], parts(rest.get(1..)?, ':')].concat())
}

/// Splits like Java's `String.split`: empty parts at the end are dropped, unless the text itself is empty.
fn parts(text: &str, between: char) -> Vec<&str> {
    match text.trim_end_matches(between) {
        "" if !text.is_empty() => Vec::new(),
        rest => rest.split(between).collect(),
    }
}

fn number_in_key(entry: &ConfigEntry) -> Result<i64, ConfigFault> {
    let number = entry.key.split_once('.').map(|(_, number)| number.parse());
    number.and_then(Result::ok).ok_or_else(|| {
        entry.fault(
            format!("{} has no number behind its first dot", as_typed(&entry.key)),
            "a key that begins with server., group or weight must be like server.1, group.1 or weight.1",
        )
    })
}
