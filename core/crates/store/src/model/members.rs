//! Member lists with a version, their text in configuration files, and the requests that change them.
//!
//! The simulated machines have fixed addresses: server 4 is always `zk4:2888:3888`. An address in a request is therefore
//! checked as a real leader checks it, but it is not stored.
//!
//! In ZooKeeper: `QuorumVerifier`, `QuorumPeer.QuorumServer`, `ReconfigRequest`.

use std::fmt::Write;

use super::quorum::{Ensemble, Quorum};
use super::zxid::Zxid;
use crate::base::{Order, ServerId};

/// The ports on which every simulated machine talks to the other servers.
const PEER_PORTS: [&str; 2] = ["2888", "3888"];

/// A member list with its version. ZooKeeper calls it a configuration.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Members {
    pub ensemble: Ensemble,
    /// The zxid at which this list was introduced, or zero for a list that an operator wrote into `zoo.cfg`.
    pub version: Zxid,
}

impl Members {
    /// The list in the text format of `/zookeeper/config`.
    pub fn text(&self) -> String {
        let mut text = String::new();
        for member in self.ensemble.members() {
            let _ = writeln!(text, "{}", member.line());
        }
        if let Quorum::Hierarchical { group, .. } = &self.ensemble.quorum {
            for number in 0..=group.values().copied().max().unwrap_or(0) {
                let ids = group.iter().filter(|(_, of)| **of == number);
                let ids: Vec<String> = ids.map(|(id, _)| id.0.to_string()).collect();
                let _ = writeln!(text, "group.{}={}", number + 1, ids.join(":"));
            }
            for id in group.keys() {
                let _ = writeln!(text, "weight.{}={}", id.0, self.ensemble.weight(*id));
            }
        }
        let _ = write!(text, "version={:x}", self.version.0);
        text
    }

    /// Parses the data of a `reconfig` transaction. Returns `None` if it is malformed or describes a hierarchical quorum.
    pub fn parse(data: &[u8]) -> Option<Self> {
        let (lines, version) = std::str::from_utf8(data).ok()?.rsplit_once("version=")?;
        let members = lines
            .lines()
            .map(|line| Some(MemberLine::parse(line)?.member));
        Some(Self {
            ensemble: Ensemble::of(members.collect::<Option<Vec<_>>>()?),
            version: Zxid(i64::from_str_radix(version.trim(), 16).ok()?),
        })
    }
}

/// One entry of a member list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Member {
    pub id: ServerId,
    pub is_observer: bool,
}

impl Member {
    pub const fn voter(id: ServerId) -> Self {
        let is_observer = false;
        Self { id, is_observer }
    }

    /// The member's line in a configuration file. A `reconfig` request uses the same format.
    pub fn line(self) -> String {
        let (id, [quorum, election]) = (self.id.0, PEER_PORTS);
        let role = match self.is_observer {
            true => "observer",
            false => "participant",
        };
        format!("server.{id}=zk{id}:{quorum}:{election}:{role};0.0.0.0:2181")
    }

    /// Reads a line of the form that [`Self::line`] writes, with any address.
    pub fn parse(line: &str) -> Option<Self> {
        MemberLine::parse(line).map(|line| line.member)
    }
}

impl Ensemble {
    /// A member list with majority quorums. If an id occurs twice, its last entry counts.
    pub fn of(members: impl IntoIterator<Item = Member>) -> Self {
        let mut list = Self::majority(0, 0);
        for member in members {
            list.voters.retain(|id| *id != member.id);
            list.observers.retain(|id| *id != member.id);
            match member.is_observer {
                true => list.observers.push(member.id),
                false => list.voters.push(member.id),
            }
        }
        list.voters.order();
        list.observers.order();
        list
    }

    /// Its voters and observers in id order.
    pub fn members(&self) -> Vec<Member> {
        let entry = |id| Member {
            id,
            is_observer: !self.is_voter(id),
        };
        let mut members: Vec<Member> = self.servers().map(entry).collect();
        members.order();
        members
    }

    /// True if some quorum of this list and some quorum of `other` have no server in common. Two leaders can then commit
    /// without knowing of each other.
    pub fn can_decide_apart_from(&self, other: &Self) -> bool {
        let voters = &self.voters;
        (0..1_u32 << voters.len()).any(|chosen| {
            let ids = voters.iter().enumerate();
            let ours = ids
                .filter(move |(at, _)| chosen >> at & 1 == 1)
                .map(|(_, id)| *id);
            let is_free = |id: &ServerId| ours.clone().all(|taken| taken != *id);
            self.is_quorum(ours.clone()) && other.is_quorum(other.servers().filter(is_free))
        })
    }
}

/// The arguments of a `reconfig` request. The lists stay unparsed comma-separated text, as on the wire, because it is the leader
/// that rejects a malformed entry, and only after its other checks.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct MemberChange {
    /// The servers that join or change their role, each as a `server.N=…` line of a configuration file.
    pub joining: Option<String>,
    /// The ids of the servers that leave.
    pub leaving: Option<String>,
    /// The whole new member list, as `server.N=…` lines. If it is given, `joining` and `leaving` are ignored.
    pub members: Option<String>,
    /// The version that the present list must have, or `None` for any.
    pub version: Option<Zxid>,
}

impl MemberChange {
    /// The members named by the well-formed lines in `members` and `joining`.
    pub fn named(&self) -> impl Iterator<Item = Member> {
        let lines = self.members.iter().chain(&self.joining);
        lines
            .flat_map(|lines| entries(lines))
            .filter_map(Member::parse)
    }

    /// The member list after applying this change to `present`, or `None` if the request is malformed.
    pub fn applied_to(&self, present: &Ensemble) -> Option<Ensemble> {
        if let Some(lines) = &self.members {
            let members: Option<Vec<Member>> = entries(lines).map(Member::parse).collect();
            return members.map(Ensemble::of);
        }
        if present.quorum != Quorum::Majority {
            return None;
        }
        let mut members = present.members();
        for id in self.leaving.iter().flat_map(|ids| entries(ids)) {
            let id: i64 = id.parse().ok()?;
            members.retain(|member| i64::from(member.id.0) != id);
        }
        for line in self.joining.iter().flat_map(|lines| entries(lines)) {
            let line = MemberLine::parse(line).filter(|line| line.has_client_port)?;
            if members.iter().any(|other| line.takes_address_of(other.id)) {
                return None;
            }
            members.push(line.member);
        }
        Some(Ensemble::of(members))
    }
}

fn entries(list: &str) -> impl Iterator<Item = &str> {
    let entries = list.split([',', '\n']).map(str::trim);
    entries.filter(|entry| !entry.is_empty())
}

/// A parsed line of a member list, such as `server.4=host:2888:3888:observer;2181`.
struct MemberLine<'a> {
    member: Member,
    host: &'a str,
    ports: [&'a str; 2],
    has_client_port: bool,
}

impl<'a> MemberLine<'a> {
    fn parse(line: &'a str) -> Option<Self> {
        let (key, value) = line.split_once('=')?;
        let id = key.rsplit('.').next()?.trim().parse().ok()?;
        let (address, client) = value.split_once(';').unwrap_or((value, ""));
        let mut parts = address.trim().split(':');
        let (host, ports) = (parts.next()?, [parts.next()?, parts.next()?]);
        let is_observer = match parts.next() {
            None => false,
            Some(role) if role.eq_ignore_ascii_case("participant") => false,
            Some(role) if role.eq_ignore_ascii_case("observer") => true,
            Some(_) => return None,
        };
        let is_port = |text: &str| text.trim().parse::<u16>().is_ok();
        let is_valid = parts.next().is_none() && ports.into_iter().all(is_port);
        (is_valid && ports[0] != ports[1]).then(|| Self {
            member: Member {
                id: ServerId(id),
                is_observer,
            },
            host,
            ports,
            has_client_port: client.rsplit(':').next().is_some_and(is_port),
        })
    }

    fn takes_address_of(&self, other: ServerId) -> bool {
        other != self.member.id
            && self.host == format!("zk{}", other.0)
            && self.ports.iter().any(|port| PEER_PORTS.contains(port))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn voters(ids: &[u8]) -> Ensemble {
        Ensemble::of(ids.iter().map(|id| Member::voter(ServerId(*id))))
    }

    fn change(joining: &str, leaving: &str) -> Option<Ensemble> {
        let change = MemberChange {
            joining: Some(joining.to_owned()),
            leaving: Some(leaving.to_owned()),
            ..MemberChange::default()
        };
        change.applied_to(&voters(&[1, 2, 3]))
    }

    #[test]
    fn a_list_is_read_back_from_its_text() {
        let members = Members {
            ensemble: Ensemble::majority(2, 1),
            version: Zxid(0x1_0000_000a),
        };
        let text = members.text();
        assert!(text.ends_with("server.3=zk3:2888:3888:observer;0.0.0.0:2181\nversion=10000000a"));
        assert_eq!(Members::parse(text.as_bytes()), Some(members));
    }

    #[test]
    fn a_change_removes_first_and_then_adds_or_replaces() {
        assert_eq!(
            change("server.4=d:2888:3888;2181", "1, 9"),
            Some(voters(&[2, 3, 4]))
        );
        assert_eq!(
            change("3=zk3:2888:3888:observer;2181", ""),
            Some(Ensemble::majority(2, 1))
        );
        assert_eq!(
            change("server.4=zk1:2888:3888;2181", "1"),
            Some(voters(&[2, 3, 4]))
        );
    }

    #[test]
    fn a_joiner_needs_three_ports_and_a_free_address() {
        for line in [
            "server.4=d:2888:3888",
            "server.4=d:2888;2181",
            "4",
            "server.4=zk1:2888:3888;2181",
        ] {
            assert_eq!(change(line, ""), None, "{line}");
        }
        assert_eq!(change("", "one"), None);
    }

    #[test]
    fn only_lists_that_differ_by_more_than_one_server_can_decide_apart() {
        let apart = |a: &[u8], b: &[u8]| voters(a).can_decide_apart_from(&voters(b));
        assert!(!apart(&[1, 2, 3], &[1, 2, 3]));
        assert!(!apart(&[1, 2, 3], &[1, 2, 3, 4]) && !apart(&[1, 2, 3, 4], &[1, 2, 3, 4, 5]));
        assert!(apart(&[1, 2, 3], &[1, 2, 3, 4, 5]) && apart(&[1, 2, 3], &[2, 3, 4]));
        assert!(apart(&[1], &[1, 2, 3]) && !apart(&[1], &[1, 2]));
    }
}
