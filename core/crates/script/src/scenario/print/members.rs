//! Prints member lists, and the arguments of `reconfig`.

use super::super::token::quote;
use super::OptionLine;
use zablab_sim::world::config::{MACHINES_MAX, Site};
use zablab_store::model::{Ensemble, Member, MemberChange};

/// A list as scripts write it, such as `1,2,3,4:observer`.
pub fn member_list(list: &Ensemble) -> String {
    entries(list.members())
}

fn entries(members: Vec<Member>) -> String {
    let entry = |it: Member| match it.is_observer {
        true => format!("{}:observer", it.id.0),
        false => it.id.0.to_string(),
    };
    members.into_iter().map(entry).collect::<Vec<_>>().join(",")
}

pub(super) fn reconfig(change: &MemberChange) -> String {
    let mut line = OptionLine("reconfig".to_owned());
    line.add_some("add", change.joining.as_deref().map(lines));
    line.add_some("remove", change.leaving.as_deref().map(ids));
    line.add_some("members", change.members.as_deref().map(lines));
    line.add_some("version", change.version);
    line.0
}

/// Prints the member list of a `reconfig`. `text` is in ZooKeeper's format, with one `server.N=…` entry per member. The
/// result is the short form, such as `1,2,4:observer`, if the parser would expand that back to `text`. Otherwise it is
/// `text` in quotes.
fn lines(text: &str) -> String {
    let mut members: Vec<Member> = Vec::new();
    for line in text.split(',') {
        let is_new = |it: &Member| members.iter().all(|other| other.id != it.id);
        match Member::parse(line)
            .filter(|it| it.line() == line && is_machine(it.id.0) && is_new(it))
        {
            Some(member) => members.push(member),
            None => return quote(text),
        }
    }
    entries(members)
}

fn ids(text: &str) -> String {
    let is_plain = |id: &str| {
        id.parse()
            .is_ok_and(|n: u8| is_machine(n) && n.to_string() == id)
    };
    match text.split(',').all(is_plain) {
        true => text.to_owned(),
        false => quote(text),
    }
}

fn is_machine(id: u8) -> bool {
    (1..=MACHINES_MAX).contains(&id)
}

pub(super) fn sites(sites: &[Site]) -> String {
    let site = |it: &Site| format!("{}:{}", it.name, super::servers(&it.servers));
    sites.iter().map(site).collect::<Vec<_>>().join("/")
}
