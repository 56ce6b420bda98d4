//! What the menus offer while the stage follows a running ensemble. Its requests come from real clients, and its past is fixed.

use zablab_script::scenario::print;
use zablab_sim::world::{Command, World};
use zablab_view::Target;
use zablab_view::inspect::{MenuItem, Operation, offers};

use crate::base::commands::of_operation;

pub(crate) const fn has_menu(target: &Target) -> bool {
    matches!(
        target,
        Target::Server(_)
            | Target::Client(_)
            | Target::Link(..)
            | Target::File(..)
            | Target::Vault
            | Target::Backup(_)
    )
}

pub(crate) fn keep_offered(items: &mut Vec<MenuItem>) {
    items.retain_mut(|item| match item {
        MenuItem::Offer(it) => is_offered(&it.operation),
        MenuItem::Page(page) => {
            keep_offered(&mut page.items);
            !page.items.is_empty()
        }
    });
}

/// The script lines that perform an operation in `world`.
pub(super) fn lines(world: &World, operation: &Operation) -> Vec<String> {
    let commands = offers::with_client_sides(world, of_operation(world, operation));
    commands.iter().map(print::command).collect()
}

pub(crate) const fn is_offered(operation: &Operation) -> bool {
    match operation {
        Operation::Do(it) => !matches!(it, Command::Invoke { .. } | Command::Recipe { .. }),
        Operation::Isolate(_) => true,
        _ => false,
    }
}
