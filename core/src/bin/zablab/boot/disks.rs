//! Reads the directories of an ensemble, assigns them to servers, and notes what a real server would refuse.

use std::sync::Arc;

use zablab_core::storage::Image;
use zablab_core::storage::judge::RestoreNote;

use super::numbers::ServerNumbers;
use crate::output::CliError;
use crate::recover::volume::EmptyDirs;
use crate::server_files::layout::{self, ServerDirs, ServerFolder};
use crate::server_files::zoo_cfg::{Ports, ZooCfg};

/// The disk of one server.
pub struct BootDisk<'a> {
    pub number: i64,
    /// `None` also if the `myid` files do not tell which member line belongs to which directory.
    pub config: Option<&'a ZooCfg>,
    /// False if the server runs standalone, or exits because it is not in its own member list.
    pub joins: bool,
    pub image: Arc<Image>,
    pub restore: Option<RestoreNote>,
    pub notes: Vec<String>,
    /// Whether a real server would refuse to start before reading these files, for example because of a configuration error.
    pub is_refused: bool,
}

/// The disks in the order of their servers.
///
/// If every directory has a distinct `myid`, that is its server's number. Otherwise they are numbered in the order
/// given.
pub fn read(places: &[ServerDirs]) -> Result<(ServerNumbers, Vec<BootDisk<'_>>), CliError> {
    let members = places.iter().map(layout::member);
    let members: Vec<ServerFolder> = members.collect::<Result<_, _>>()?;
    let myids: Vec<Option<i64>> = members.iter().map(|member| member.myid).collect();
    let mut members: Vec<(usize, ServerFolder)> = members.into_iter().enumerate().collect();
    let own = ServerNumbers::of(&myids);
    let has_ids = own.is_some();
    if has_ids {
        members.sort_by_key(|(_, member)| member.myid);
    }
    let numbers = own.unwrap_or_else(|| ServerNumbers::counted(places.len()));
    let ports = |place: usize| Some(Ports::of(places[place].config.as_ref()?, myids[place]));
    let disk = |(at, (place, member)): (usize, (usize, ServerFolder))| {
        let name = &places[place].name;
        let mut notes = member.notes;
        notes.extend(EmptyDirs::of(&places[place], member.myid).map(|it| it.note()));
        let config = places[place].config.as_ref();
        let is_twin =
            member.myid.is_some() && myids.iter().filter(|it| **it == member.myid).count() > 1;
        let is_alone = config.is_some_and(ZooCfg::is_standalone);
        let joins = !is_alone && (member.stranger.is_none() || !has_ids);
        let (exits, others): (Vec<_>, Vec<_>) = member.faults.iter().partition(|it| it.exits);
        let faults = exits.iter().map(ToString::to_string);
        let misplaced = member.dir.misplaced.iter().map(ToString::to_string);
        let shared = (0..place).filter_map(|other| ports(place)?.shared_with(&ports(other)?));
        let refusals: Vec<String> = faults
            .chain(member.stranger)
            .chain(misplaced)
            .chain(shared)
            .collect();
        notes.retain(|note| !refusals.contains(note));
        let told = refusals.iter();
        notes.extend(told.map(|why| format!("a real server does not start: {why}")));
        notes.extend(
            others
                .iter()
                .map(|why| format!("a real server must not start: {why}")),
        );
        if is_alone {
            notes.push("its configuration has fewer than two voters, so a real server runs standalone and joins no ensemble".to_owned());
        }
        match member.myid {
            Some(id) if is_twin => {
                notes.push(format!(
                    "this is {name}, its myid is {id}, as that of another directory: each member needs its own"
                ));
            }
            Some(id) if at != place || id != numbers.all()[at] => {
                notes.push(format!("this is {name}, its myid is {id}"));
            }
            None if myids.iter().any(Option::is_some) => {
                notes.push(format!("{name} has no myid: without it no member starts"));
            }
            _ => {}
        }
        BootDisk {
            number: numbers.all()[at],
            config: config.filter(|_| has_ids),
            joins,
            image: Arc::new(Image::new(name, member.dir.files)),
            restore: member.dir.restore,
            notes,
            is_refused: !refusals.is_empty() || !others.is_empty() || (is_twin && config.is_some()),
        }
    };
    let disks = members.into_iter().enumerate().map(disk).collect();
    Ok((numbers, disks))
}
