//! Branches as things of their own: their names, their tree, and taking one away.

use std::sync::Arc;

use super::Lab;
use super::bookmarks::tidy;
use super::branch::BranchState;
use super::transport::Branch;
use zablab_store::base::Text;

impl Lab {
    /// Every branch, in the order in which they were begun.
    pub(super) fn branch_list(&self) -> Vec<Branch> {
        let listed = |branch: &Arc<BranchState>| Branch {
            name: branch.name.clone(),
            title: branch.title.clone(),
            from: branch.from,
            parent: branch.parent.as_ref().and_then(|it| self.branch_named(it)),
            total: branch.timeline.len(),
        };
        self.branches.iter().map(listed).collect()
    }

    /// The place of a branch in their list.
    pub(super) fn branch_named(&self, name: &str) -> Option<usize> {
        self.branches.iter().position(|branch| branch.name == name)
    }

    /// A name that no branch has, nor one that an undo could bring back.
    pub(super) fn free_branch_name(&self) -> String {
        let all = self.branches.iter().chain(self.past.branches());
        let number = |branch: &Arc<BranchState>| branch.name.strip_prefix('b')?.parse::<u32>().ok();
        let last = all.filter_map(number).max().unwrap_or(1);
        format!("b{}", last + 1)
    }

    /// Calls a branch something else. An empty name is none.
    pub(super) fn name_branch(&mut self, at: usize, name: &str) {
        if let Some(branch) = self.branches.get_mut(at) {
            Arc::make_mut(branch).title = Text::same(tidy(name));
            self.edition += 1;
        }
    }

    /// Takes a branch away; the last one stays. What left it now leaves the branch that it left.
    pub(super) fn delete_branch(&mut self, at: usize) {
        if at >= self.branches.len() || self.branches.len() == 1 {
            return;
        }
        let name = self.branches[at].name.clone();
        let before = self.undo_state(text!("branch {name} deleted", "删除分支 {name}"; name));
        self.past.edit(before);
        let gone = self.branches.remove(at);
        for branch in &mut self.branches {
            if branch.parent.as_ref() == Some(&name) {
                let branch = Arc::make_mut(branch);
                branch.parent.clone_from(&gone.parent);
                branch.from = match gone.parent {
                    Some(_) => branch.from.min(gone.from),
                    None => 0,
                };
            }
        }
        let shown = self.branch;
        self.edition += 1;
        if shown == at {
            let place = gone.parent.as_ref().and_then(|it| self.branch_named(it));
            self.branch = place.unwrap_or(0);
            self.playing = false;
            self.jump(self.at.min(gone.from));
        } else if shown > at {
            self.branch -= 1;
        }
    }
}
