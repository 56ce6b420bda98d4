//! Moves the tail of a block into a function of its own, so that it can be loaded later.
//!
//! ```text
//!   block                       block
//!     …                           …
//!     br_if 0                     br_if 0
//!     TAIL            ──►         local.get INPUTS;  call outlined;  local.set OUTPUTS
//!   end                           br_table EXITS
//!                               end
//! ```
//! The new function takes the locals that the tail reads. It returns the number of the exit that it took, followed by the locals
//! that it wrote and that are read afterwards. LLVM leaves no operands on the stack across a branch, so nothing else is passed.

use std::collections::HashMap;

use walrus::ir::{Instr, InstrSeqId, InstrSeqType};
use walrus::{FunctionBuilder, FunctionId, LocalFunction, LocalId, Module, ValType};

use crate::flow::{self, Liveness, Locals, Tail};

/// How a tail is connected to the rest of its function.
pub struct Interface {
    tail: Tail,
    inputs: Vec<LocalId>,
    outputs: Vec<LocalId>,
    /// The enclosing blocks that the tail branches to. A `return` counts as a branch to the function's body.
    exits: Vec<InstrSeqId>,
}

impl Interface {
    /// Returns `None` if the tail leaves with values on the stack or through the end of a loop. These are too rare to support.
    pub fn of(
        module: &Module,
        function: &LocalFunction,
        liveness: &Liveness,
        tail: Tail,
    ) -> Option<Self> {
        let (mut used, mut written) = (Locals::new(), Locals::new());
        let (mut exits, mut inner) = (Vec::new(), Vec::new());
        for instr in tail.all(function) {
            match instr {
                Instr::LocalGet(it) => _ = used.insert(it.local),
                Instr::LocalSet(it) => _ = written.insert(it.local),
                Instr::LocalTee(it) => _ = written.insert(it.local),
                Instr::Return(_) => exits.push(function.entry_block()),
                _ => exits.extend(flow::targets(instr)),
            }
            inner.extend(flow::nested(instr));
        }
        if tail.falls_through(function) {
            if liveness.loops.contains(&tail.block) {
                return None;
            }
            exits.push(tail.block);
        }
        exits.retain(|it| !inner.contains(it));
        exits.sort_unstable();
        exits.dedup();
        let takes_values = |exit: &InstrSeqId| match function.block(*exit).ty {
            InstrSeqType::Simple(result) => result.is_some() && !liveness.loops.contains(exit),
            InstrSeqType::MultiValue(ty) => {
                let (params, results) = module.types.params_results(ty);
                !params.is_empty() || !results.is_empty()
            }
        };
        if exits.iter().any(takes_values) {
            return None;
        }
        written.retain(|local| {
            exits
                .iter()
                .any(|it| liveness.at_target[it].contains(local))
        });
        // An output that is written on only some paths must keep its old value on the others, so it is an input too.
        used.extend(&written);
        Some(Self {
            tail,
            inputs: (&used & &liveness.at_start[&tail]).into_iter().collect(),
            outputs: written.into_iter().collect(),
            exits,
        })
    }

    /// The number of instructions that replace the tail.
    pub fn cost(&self) -> usize {
        self.inputs.len() + self.outputs.len() + self.exits.len() + 1
    }

    /// Moves the tail out of `caller`, and returns the new function.
    pub fn outline(self, module: &mut Module, caller: FunctionId) -> FunctionId {
        let outlined = self.function(module, caller);
        let caller = module.funcs.get_mut(caller).kind.unwrap_local_mut();
        let mut block = caller.builder_mut().instr_seq(self.tail.block);
        block.instrs_mut().truncate(self.tail.start);
        for local in self.inputs {
            block.local_get(local);
        }
        block.call(outlined);
        for local in self.outputs.into_iter().rev() {
            block.local_set(local);
        }
        match &self.exits[..] {
            [] => block.unreachable(),
            [only] => block.br(*only),
            [others @ .., last] => block.br_table(others.into(), *last),
        };
        outlined
    }

    /// Builds the new function. It wraps the tail in one block for each exit, and the code after that block returns.
    fn function(&self, module: &mut Module, caller: FunctionId) -> FunctionId {
        let types = |locals: &[LocalId]| -> Vec<ValType> {
            let locals = locals.iter().map(|id| module.locals.get(*id));
            locals.map(|it| it.ty()).collect()
        };
        let exit_number = (self.exits.len() > 1).then_some(ValType::I32);
        let results: Vec<ValType> = exit_number
            .into_iter()
            .chain(types(&self.outputs))
            .collect();
        let params = types(&self.inputs);
        let mut builder = FunctionBuilder::new(&mut module.types, &params, &results);
        let (mut innermost, mut copies) = (builder.func_body_id(), HashMap::new());
        for (exit, number) in self.exits.iter().zip(0..) {
            let seq = builder.dangling_instr_seq(None).id();
            let mut outer = builder.instr_seq(innermost);
            outer.instr(walrus::ir::Block { seq });
            if exit_number.is_some() {
                outer.i32_const(number);
            }
            for local in &self.outputs {
                outer.local_get(*local);
            }
            outer.return_();
            copies.insert(*exit, seq);
            innermost = seq;
        }
        let from = module.funcs.get(caller).kind.unwrap_local();
        let mut copier = Copier {
            from,
            builder,
            copies,
        };
        copier.copy(self.tail, innermost);
        let mut builder = copier.builder;
        if self.tail.falls_through(from) {
            builder
                .instr_seq(innermost)
                .br(copier.copies[&self.tail.block]);
        }
        builder.finish(self.inputs.clone(), &mut module.funcs)
    }
}

/// Copies instructions into another function.
struct Copier<'a> {
    from: &'a LocalFunction,
    builder: FunctionBuilder,
    /// For each block of the old function, the block that stands for it in the new one.
    copies: HashMap<InstrSeqId, InstrSeqId>,
}

impl Copier<'_> {
    fn copy(&mut self, tail: Tail, into: InstrSeqId) {
        for instr in tail.top(self.from) {
            for block in flow::nested(instr) {
                let ty = self.from.block(block).ty;
                let copy = self.builder.dangling_instr_seq(ty).id();
                self.copies.insert(block, copy);
                self.copy(Tail::whole(block), copy);
            }
            let mut instr = match instr {
                Instr::Return(_) => {
                    let block = self.from.entry_block();
                    walrus::ir::Br { block }.into()
                }
                other => other.clone(),
            };
            let blocks = match &mut instr {
                Instr::Block(it) => vec![&mut it.seq],
                Instr::Loop(it) => vec![&mut it.seq],
                Instr::IfElse(it) => vec![&mut it.consequent, &mut it.alternative],
                Instr::Br(it) => vec![&mut it.block],
                Instr::BrIf(it) => vec![&mut it.block],
                Instr::BrTable(it) => it.blocks.iter_mut().chain([&mut it.default]).collect(),
                _ => Vec::new(),
            };
            for block in blocks {
                *block = self.copies[block];
            }
            self.builder.instr_seq(into).instr(instr);
        }
    }
}
