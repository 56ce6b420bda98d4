//! Reads the directories of an ensemble, assigns them to servers, and notes what a real server would refuse.

use std::sync::Arc;

use zablab_core::storage::Image;

use super::numbers::ServerNumbers;
use crate::output::CliError;
use crate::server_files::layout::{self, ServerDirs, ServerFolder};

/// The disk of one server.
pub struct BootDisk {
    pub image: Arc<Image>,
    pub notes: Vec<String>,
    /// Whether a real server would refuse to start before reading these files, for example because of a configuration error.
    pub is_refused: bool,
}

/// The disks in the order of their servers.
///
/// If every directory has a distinct `myid`, that is its server's number. Otherwise they are numbered in the order
/// given.
pub fn read(places: &[ServerDirs]) -> Result<(ServerNumbers, Vec<BootDisk>), CliError> {
    let members = places.iter().map(layout::member);
    let members: Vec<ServerFolder> = members.collect::<Result<_, _>>()?;
    let myids: Vec<Option<i64>> = members.iter().map(|member| member.myid).collect();
    let mut members: Vec<(usize, ServerFolder)> = members.into_iter().enumerate().collect();
    let own = ServerNumbers::of(&myids);
    if own.is_some() {
        members.sort_by_key(|(_, member)| member.myid);
    }
    let numbers = own.unwrap_or_else(|| ServerNumbers::counted(places.len()));
    let disk = |(at, (place, member)): (usize, (usize, ServerFolder))| {
        let name = &places[place].name;
        let mut notes = member.notes;
        let faults = member.faults.iter().map(ToString::to_string);
        let misplaced = member.dir.misplaced.iter().map(ToString::to_string);
        let refusals: Vec<String> = faults.chain(member.stranger).chain(misplaced).collect();
        let told = refusals.iter();
        notes.extend(told.map(|why| format!("a real server does not start: {why}")));
        match member.myid {
            Some(id) if myids.iter().filter(|it| **it == Some(id)).count() > 1 => {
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
            image: Arc::new(Image::new(name, member.dir.files)),
            notes,
            is_refused: !refusals.is_empty(),
        }
    };
    let disks = members.into_iter().enumerate().map(disk).collect();
    Ok((numbers, disks))
}

/// The simulation makes each directory one voter and uses majority quorums. Returns a warning if a server's configuration lists
/// different voters or uses quorum groups.
pub fn other_members(places: &[ServerDirs], numbers: &ServerNumbers) -> Option<String> {
    let configs = places.iter().filter_map(|place| place.config.as_ref());
    let mut configs = configs.filter(|config| config.is_member);
    let other = configs.find(|config| {
        config.members.as_ref().is_some_and(|members| {
            members.has_groups || !members.voters().eq(numbers.all().iter().copied())
        })
    })?;
    Some(format!(
        "{} has other voters, or groups: here each directory is one voter, and a majority of them decides",
        other.path.display()
    ))
}
