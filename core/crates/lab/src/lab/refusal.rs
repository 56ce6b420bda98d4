//! Tells a front end beforehand why the reader cannot do something now.

use zablab_store::base::Text;
use zablab_view::inspect::Operation;

use super::Lab;
use crate::base::commands::{dry_run, in_service};
use crate::features::run_file::faults::is_offered;
use crate::playing::controls::task;

impl Lab {
    /// For [`Operation::RestoreTo`] no file is read, so this can be asked at every move of the
    /// replay head. Whether the files reach that point is left to the caller.
    pub fn refusal_of(&self, operation: &Operation) -> Option<Text> {
        if self.run_file.is_some() && !is_offered(operation) {
            return Some(text!(
                "This run comes from a file, so that cannot be done here.",
                "这次运行来自文件，不能在这里这样做。"
            ));
        }
        let (world, commands) = (self.player.run.world()?, self.player.commands_of(operation));
        task::refusal(&self.player, &commands).or_else(|| match operation {
            Operation::RestoreTo(..) => Some(world.refuses_restore(&in_service(world))?.text()),
            _ => dry_run(world, &commands).err(),
        })
    }
}
