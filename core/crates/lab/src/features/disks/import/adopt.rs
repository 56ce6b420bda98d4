//! Starts a new ensemble from imported disks.
//!
//! The result is an ordinary script: `ensemble …`, then `load NAME server=1 sha256=…`. Each branch keeps the disks that it loads
//! in its recording, so they remain available after an undo, to other branches, and to an edited script.

use std::sync::Arc;

use zablab_script::scenario::ast::Action;
use zablab_script::scenario::{Images, Program, print};
use zablab_sim::protocol::{Config, Profile};
use zablab_store::base::{Gather, ServerId};
use zablab_store::model::Ensemble;
use zablab_store::storage::Image;

use super::Imports;
use crate::base::notice::{CurrentNotice, NoticeKind};
use crate::features::disks::export::loaded;
use crate::run::Run;

/// The maximum number of servers that can get a disk.
const SERVERS_MAX: usize = 9;

impl Imports {
    /// Returns the script of a new ensemble, and the disks that it loads. `plan` holds the index of an imported disk, or
    /// `None`, for each server. Returns `None` if nothing has been imported, or if no server gets a disk.
    pub(crate) fn script_for(
        &self,
        run: &Run,
        status: &mut CurrentNotice,
        plan: &[Option<usize>],
    ) -> Option<(String, Images)> {
        let shown = self.shown.as_ref()?;
        let known = self.images(run);
        let chosen = |place: &Option<usize>| Some(Arc::clone(&self.disks.get((*place)?)?.image));
        let disks: Vec<Option<Arc<Image>>> = plan.iter().take(SERVERS_MAX).map(chosen).collect();
        if disks.iter().all(Option::is_none) {
            let text = text!(
                "Choose a disk for at least one server.",
                "请至少为一台服务器选择磁盘。"
            );
            status.say(NoticeKind::Refused, text);
            return None;
        }
        let mut images = Images::new();
        let config = Arc::new(ensemble(disks.len(), shown.profile));
        let mut actions = vec![Action::Ensemble(config)];
        for (id, disk) in (1..).map(ServerId).zip(&disks) {
            let Some(disk) = disk else { continue };
            let image = named_apart(disk, &known);
            actions.push(Action::Load {
                dir: image.name.clone(),
                server: id,
                sha256: Some(image.sha256.clone()),
            });
            images.insert(image.name.clone(), image);
        }
        Some((print::program(&Program::of(actions)), images))
    }

    /// Returns every disk that a script may load: the disks just imported, and those used by any branch of the run or its undo
    /// history.
    pub(crate) fn images(&self, run: &Run) -> Images {
        let branches = run.reachable_branches();
        let used = branches.flat_map(|branch| loaded(branch).map(|(_, image)| image));
        let shown = self.disks.iter().map(|disk| &disk.image);
        let brought = self.restored.values().chain(shown);
        // If two disks have the same name, one that the run already uses wins. Otherwise the one that was imported first wins.
        by_name(brought.rev().chain(used))
    }
}

/// Indexes disks by name. If two have the same name, the later one wins.
pub(super) fn by_name<'a>(images: impl Iterator<Item = &'a Arc<Image>>) -> Images {
    images.map(|it| (it.name.clone(), Arc::clone(it))).gather()
}

pub(super) fn ensemble(servers: usize, profile: Profile) -> Config {
    let voters = u8::try_from(servers).unwrap_or(u8::MAX);
    Config {
        ensemble: Ensemble::majority(voters, 0),
        ..super::judging::release(profile)
    }
}

/// Renames the image if a different image already has its name.
fn named_apart(image: &Arc<Image>, known: &Images) -> Arc<Image> {
    let taken = |name: &str| {
        known
            .get(name)
            .is_some_and(|other| other.sha256 != image.sha256)
    };
    if !taken(&image.name) {
        return Arc::clone(image);
    }
    let names = (2..).map(|n| format!("{}-{n}", image.name));
    let name = names.into_iter().find(|name| !taken(name));
    let mut renamed = Image::clone(image);
    renamed.name = name.unwrap_or_default();
    Arc::new(renamed)
}
