//! Describes the control flow of a wasm function: nested blocks, branch targets, and which locals are live.

use std::collections::{BTreeSet, HashMap, HashSet};

use walrus::ir::{Instr, InstrSeqId};
use walrus::{FunctionId, LocalFunction, LocalId};

pub type Locals = BTreeSet<LocalId>;

/// The instructions from `start` to the end of a block, loop or function body.
///
/// Wasm cannot jump into the middle of a block. So if the first instruction of a tail never runs, none of the tail does.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub struct Tail {
    pub block: InstrSeqId,
    pub start: usize,
}

impl Tail {
    pub fn whole(block: InstrSeqId) -> Self {
        Self { block, start: 0 }
    }

    /// The instructions of this tail, without those of nested blocks.
    pub fn top(self, function: &LocalFunction) -> impl DoubleEndedIterator<Item = &Instr> {
        let instrs = &function.block(self.block).instrs[self.start..];
        instrs.iter().map(|(instr, _)| instr)
    }

    /// The instructions of this tail, with those of nested blocks.
    pub fn all(self, function: &LocalFunction) -> Vec<&Instr> {
        let mut all: Vec<&Instr> = self.top(function).collect();
        let mut next = 0;
        while let Some(instr) = all.get(next) {
            for block in nested(instr) {
                all.extend(Self::whole(block).top(function));
            }
            next += 1;
        }
        all
    }

    /// Whether execution may pass the last instruction and leave the block at its end.
    pub fn falls_through(self, function: &LocalFunction) -> bool {
        !self.top(function).next_back().is_some_and(ends_flow)
    }
}

/// The functions that a function calls directly.
pub fn callees(function: &LocalFunction) -> Vec<FunctionId> {
    calls(&Tail::whole(function.entry_block()).all(function))
}

/// The functions that these instructions call directly.
pub fn calls(instrs: &[&Instr]) -> Vec<FunctionId> {
    let callee = |instr: &&Instr| match instr {
        Instr::Call(it) => Some(it.func),
        _ => None,
    };
    instrs.iter().filter_map(callee).collect()
}

/// The blocks that an instruction contains.
pub fn nested(instr: &Instr) -> Vec<InstrSeqId> {
    match instr {
        Instr::Block(it) => vec![it.seq],
        Instr::Loop(it) => vec![it.seq],
        Instr::IfElse(it) => vec![it.consequent, it.alternative],
        _ => Vec::new(),
    }
}

/// The blocks that an instruction may branch to.
pub fn targets(instr: &Instr) -> Vec<InstrSeqId> {
    match instr {
        Instr::Br(it) => vec![it.block],
        Instr::BrIf(it) => vec![it.block],
        Instr::BrTable(it) => [&it.blocks[..], &[it.default]].concat(),
        _ => Vec::new(),
    }
}

/// Whether an instruction transfers control in a way that this module does not describe: by an exception, a tail call, or a
/// branch on a reference. Rust emits none of these by default.
pub fn is_unknown(instr: &Instr) -> bool {
    use Instr::*;
    matches!(
        instr,
        Try(_)
            | TryTable(_)
            | ReturnCall(_)
            | ReturnCallIndirect(_)
            | ReturnCallRef(_)
            | BrOnNull(_)
            | BrOnNonNull(_)
            | BrOnCast(_)
            | BrOnCastFail(_)
    )
}

/// Whether the next instruction never runs after this one.
fn ends_flow(instr: &Instr) -> bool {
    matches!(
        instr,
        Instr::Br(_) | Instr::BrTable(_) | Instr::Return(_) | Instr::Unreachable(_)
    )
}

/// The live locals of a function. A local is live at a point if some path from there reads it before writing it.
#[derive(Default)]
pub struct Liveness {
    /// For each block, where a branch to it arrives. That is its start for a loop, and its end otherwise.
    pub at_target: HashMap<InstrSeqId, Locals>,
    /// At the start of each tail that was asked for.
    pub at_start: HashMap<Tail, Locals>,
    pub loops: HashSet<InstrSeqId>,
    has_changed: bool,
}

impl Liveness {
    pub fn of(function: &LocalFunction, tails: impl Iterator<Item = Tail>) -> Self {
        let mut liveness = Self {
            at_start: tails.map(|it| (it, Locals::new())).collect(),
            has_changed: true,
            ..Self::default()
        };
        // The end of a loop depends on its start, which a backward pass reaches later. So repeat until nothing changes.
        while std::mem::take(&mut liveness.has_changed) {
            liveness.block(function, function.entry_block(), Locals::new());
        }
        liveness
    }

    fn block(&mut self, function: &LocalFunction, block: InstrSeqId, at_end: Locals) -> Locals {
        self.at_target.insert(block, at_end.clone());
        self.backwards(function, block, at_end)
    }

    /// Given the live locals at the end of a block, returns those at its start.
    fn backwards(
        &mut self,
        function: &LocalFunction,
        block: InstrSeqId,
        mut live: Locals,
    ) -> Locals {
        for (start, (instr, _)) in function.block(block).instrs.iter().enumerate().rev() {
            if ends_flow(instr) {
                live.clear();
            }
            match instr {
                Instr::LocalGet(it) => _ = live.insert(it.local),
                Instr::LocalSet(it) => _ = live.remove(&it.local),
                Instr::LocalTee(it) => _ = live.remove(&it.local),
                Instr::Block(it) => live = self.block(function, it.seq, live),
                Instr::IfElse(it) => {
                    let otherwise = self.block(function, it.alternative, live.clone());
                    live = self.block(function, it.consequent, live);
                    live.extend(otherwise);
                }
                Instr::Loop(it) => {
                    self.loops.insert(it.seq);
                    live = self.backwards(function, it.seq, live);
                    let before = self.at_target.insert(it.seq, live.clone());
                    self.has_changed |= before.as_ref() != Some(&live);
                }
                _ => {
                    let arrivals = targets(instr).into_iter();
                    live.extend(arrivals.filter_map(|it| self.at_target.get(&it)).flatten());
                }
            }
            if let Some(wanted) = self.at_start.get_mut(&Tail { block, start }) {
                wanted.clone_from(&live);
            }
        }
        live
    }
}
