//! The list of branches as the reader sees it, and what can be done there.

use std::sync::Arc;

use zablab_store::base::Text;

use super::Lab;
use super::bookmarks::tidy;
use super::run::{BranchState, Run};
use super::transport::Branch;

/// Every branch, in the order in which they were begun.
pub(super) fn list(run: &Run) -> Vec<Branch> {
    let listed = |branch: &Arc<BranchState>| Branch {
        name: branch.name.clone(),
        title: branch.title.clone(),
        from: branch.from,
        parent: branch.parent.as_ref().and_then(|it| run.branch_named(it)),
        total: branch.timeline.len(),
    };
    run.branches().iter().map(listed).collect()
}

impl Lab {
    /// An empty name removes the title.
    pub(super) fn name_branch(&mut self, index: usize, name: &str) {
        self.run.set_branch_title(index, Text::same(tidy(name)));
    }

    pub(super) fn delete_branch(&mut self, index: usize) {
        if let Some(step) = self.run.delete_branch(index) {
            self.playing = false;
            self.jump(step);
        }
    }
}
