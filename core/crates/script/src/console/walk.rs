//! Commands that go through a subtree: `ls -R`, `setAcl -R`, `deleteall`. The first two visit all children of a znode before they
//! descend into any of them. `deleteall` lists the subtree level by level and deletes in reverse order, so leaves go first.
//!
//! A subtree may change meanwhile. A walk skips a znode that was deleted. A delete fails if its znode is gone or has
//! gained a child.
//!
//! The real `deleteall` has up to ten multis in flight and may miss the failure of one. Here each multi waits for the
//! previous one.
//!
//! In ZooKeeper: `ZKUtil.visitSubTreeDFS`, `ZKUtil.deleteRecursive`.

use std::collections::VecDeque;

use super::request::{delete, get_children, get_data, set_acl};
use super::task::TaskStep;
use super::wording::{keeper_error, refused};
use zablab_store::base::Order;
use zablab_store::model::{Acl, ErrorCode, Reply, ReplyBody, Request};
use zablab_store::tree::path::join;

/// What `ls -R` or `setAcl -R` does at each znode of the subtree.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Visit {
    /// Its path is printed.
    Print,
    /// Its access control list is replaced.
    SetAcl {
        /// The new ACL. The client library rejects an empty one.
        acl: Vec<Acl>,
        /// The expected ACL version (`aversion`).
        version: i32,
    },
}

/// The state of a running `ls -R` or `setAcl -R`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct RecursiveCommand {
    watch: bool,
    visit: Visit,
    asked: WalkRequest,
    /// A stack of the znodes whose children are still to be listed.
    to_list: Vec<String>,
    /// Nodes whose access control list is to be set.
    to_set: VecDeque<String>,
    /// The error messages so far. `zkCli.sh` prints them without line breaks, so they are collected here and printed as one
    /// line at the end.
    line: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum WalkRequest {
    Nothing(String),
    Root(String),
    Children(String),
    SetAcl(String),
}

impl RecursiveCommand {
    pub fn new(root: String, watch: bool, visit: Visit) -> Self {
        Self {
            watch,
            visit,
            asked: WalkRequest::Nothing(root),
            to_list: Vec::new(),
            to_set: VecDeque::new(),
            line: String::new(),
        }
    }

    pub(crate) fn turn(&mut self, reply: Option<&Reply>) -> TaskStep {
        let error = reply.map_or(ErrorCode::Ok, |reply| reply.error);
        match (self.asked.clone(), error) {
            (WalkRequest::Nothing(root), _) => {
                let request = get_data(&root, self.watch);
                self.asked = WalkRequest::Root(root);
                TaskStep::ask(request)
            }
            (WalkRequest::Root(root), ErrorCode::Ok) => {
                self.to_list.push(root.clone());
                self.visit(vec![root])
            }
            (WalkRequest::Children(node), ErrorCode::Ok) => {
                let children = children_of(&node, reply);
                self.to_list.extend(children.iter().rev().cloned());
                self.visit(children)
            }
            (WalkRequest::Children(_), ErrorCode::NoNode)
            | (WalkRequest::SetAcl(_), ErrorCode::Ok) => self.visit(Vec::new()),
            (WalkRequest::SetAcl(node), error) => {
                self.line += &keeper_error(error, Some(&node));
                self.visit(Vec::new())
            }
            (WalkRequest::Root(node) | WalkRequest::Children(node), error) => {
                let line = std::mem::take(&mut self.line);
                TaskStep::last(line + &refused(error, Some(&node)))
            }
        }
    }

    /// Visits these znodes. Returns the lines to print and the next request, if there is one.
    fn visit(&mut self, nodes: Vec<String>) -> TaskStep {
        let mut print = Vec::new();
        match &self.visit {
            Visit::Print => print = nodes,
            Visit::SetAcl { acl, .. } if acl.is_empty() => {
                let said = keeper_error(ErrorCode::InvalidAcl, None);
                self.line += &said.repeat(nodes.len());
            }
            Visit::SetAcl { .. } => self.to_set.extend(nodes),
        }
        let ask = self.next_request();
        if ask.is_none() && !self.line.is_empty() {
            print.push(std::mem::take(&mut self.line));
        }
        TaskStep { print, ask }
    }

    fn next_request(&mut self) -> Option<Request> {
        if let (Visit::SetAcl { acl, version }, Some(node)) = (&self.visit, self.to_set.pop_front())
        {
            let request = set_acl(&node, acl, *version);
            self.asked = WalkRequest::SetAcl(node);
            return Some(request);
        }
        let node = self.to_list.pop()?;
        let request = get_children(&node, self.watch);
        self.asked = WalkRequest::Children(node);
        Some(request)
    }
}

/// The state of a running `deleteall`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct DeleteAll {
    /// The znodes, parents before children. They are deleted from the end.
    nodes: Vec<String>,
    /// The number of znodes whose children have been requested.
    listed: usize,
    batch: usize,
}

impl DeleteAll {
    /// A batch size of zero or less deletes the whole subtree in one multi.
    pub fn new(root: String, batch: i32) -> Self {
        let batch = usize::try_from(batch).ok().filter(|batch| *batch > 0);
        Self {
            nodes: vec![root],
            listed: 0,
            batch: batch.unwrap_or(usize::MAX),
        }
    }

    pub(crate) fn turn(&mut self, reply: Option<&Reply>) -> TaskStep {
        let listing = (1..=self.nodes.len()).contains(&self.listed);
        match reply {
            Some(reply) if listing => {
                let node = self.nodes[self.listed - 1].clone();
                if reply.error != ErrorCode::Ok {
                    return TaskStep::last(refused(reply.error, Some(&node)));
                }
                self.nodes.extend(children_of(&node, Some(reply)));
            }
            Some(reply) if reply.outcome() != ErrorCode::Ok => {
                let said = "Failed to delete some node(s) in the subtree!";
                return TaskStep::last(said.to_owned());
            }
            _ => {}
        }
        self.go_on()
    }

    fn go_on(&mut self) -> TaskStep {
        if let Some(node) = self.nodes.get(self.listed) {
            self.listed += 1;
            return TaskStep::ask(get_children(node, false));
        }
        // All znodes are listed. Set `listed` out of range, so that later calls go straight to deleting.
        self.listed = usize::MAX;
        let batch = self
            .nodes
            .split_off(self.nodes.len().saturating_sub(self.batch));
        if batch.is_empty() {
            return TaskStep::default();
        }
        let deletes = batch.iter().rev().map(|node| delete(node, -1));
        TaskStep::ask(Request::Multi(deletes.collect()))
    }
}

fn children_of(node: &str, reply: Option<&Reply>) -> Vec<String> {
    let Some(ReplyBody::Children { names, .. }) = reply.map(|reply| &reply.body) else {
        return Vec::new();
    };
    let mut names = names.clone();
    names.order();
    names.iter().map(|name| join(node, name)).collect()
}
