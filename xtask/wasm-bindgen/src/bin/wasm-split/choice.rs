//! Chooses the code of the first wasm file.
//!
//! That is the code that ran in the first lesson, plus short detours: code that did not run, but is small and could have. A
//! reader may take a slightly different path than the recorded ones, for example after a hash collision, and should not have to
//! wait for the second file because of that.
//!
//! Sizes count instructions and the bytes of the data that they name.

use std::collections::HashSet;

use walrus::ir::{Instr, InstrSeqId};
use walrus::{ElementItems, ExportItem, FunctionId, FunctionKind, LocalFunction, Module};

use crate::coverage::{Coverage, Ran};
use crate::data::Symbols;
use crate::flow::{self, Liveness, Tail};
use crate::outline::Interface;

/// The longest detour from a function that took the same branches in every playthrough.
const USUAL_DETOUR: usize = 32;
/// The longest detour from a function whose branches depend on the reader or the window, and so may well take yet another one.
const LIKELY_DETOUR: usize = 200;
/// The longest detour that starts at an entry of the table. The short entries are mostly destructors.
const TABLE_DETOUR: usize = 20;
/// A tail is outlined only if that saves more than this. Smaller ones compress no worse than the call that would replace them.
const LEAST_SAVING: usize = 12;

/// Outlines the long tails that did not run, and returns the functions of the first file.
pub fn first_functions(
    module: &mut Module,
    coverage: &Coverage,
    symbols: &Symbols,
) -> HashSet<FunctionId> {
    let mut first: HashSet<FunctionId> = coverage.keys().copied().collect();
    first.extend(entry_points(module));
    let detours = Detours {
        module,
        coverage,
        symbols,
    };
    for id in table_entries(module) {
        let detour = detours.within(TABLE_DETOUR, vec![id], 0);
        first.extend(detour.unwrap_or_default());
    }
    let mut outlined = Vec::new();
    for (id, ran) in coverage {
        let function = module.funcs.get(*id).kind.unwrap_local();
        let body = Tail::whole(function.entry_block());
        if ran.unrun.is_empty() || body.all(function).into_iter().any(flow::is_unknown) {
            continue;
        }
        let mut chooser = Chooser {
            detours: &detours,
            function,
            ran,
            liveness: Liveness::of(function, ran.unrun.iter().copied()),
            first: &mut first,
            outlined: Vec::new(),
        };
        chooser.visit(body.block);
        outlined.extend(chooser.outlined.into_iter().map(|tail| (*id, tail)));
    }
    for (caller, tail) in outlined {
        tail.outline(module, caller);
    }
    first
}

/// The functions that JavaScript calls. They cannot be loaded later, because the exports of an instance are fixed.
fn entry_points(module: &Module) -> impl Iterator<Item = FunctionId> {
    let exported = module.exports.iter().filter_map(|it| match it.item {
        ExportItem::Function(id) => Some(id),
        _ => None,
    });
    let is_local = |id: &FunctionId| matches!(module.funcs.get(*id).kind, FunctionKind::Local(_));
    exported.chain(module.start).filter(is_local)
}

fn table_entries(module: &Module) -> impl Iterator<Item = FunctionId> {
    let entries = module.elements.iter().flat_map(|it| match &it.items {
        ElementItems::Functions(ids) => &ids[..],
        ElementItems::Expressions(..) => &[],
    });
    entries.copied()
}

/// Measures code that did not run, together with all that it calls.
struct Detours<'a> {
    module: &'a Module,
    coverage: &'a Coverage,
    symbols: &'a Symbols,
}

impl Detours<'_> {
    fn size(&self, instrs: &[&Instr]) -> usize {
        instrs.len() + self.symbols.named_bytes(instrs)
    }

    /// The functions that did not run among `open` and their callees, or `None` if they bring `size` above `limit`.
    fn within(
        &self,
        limit: usize,
        mut open: Vec<FunctionId>,
        mut size: usize,
    ) -> Option<HashSet<FunctionId>> {
        let mut detour = HashSet::new();
        while let Some(id) = open.pop().filter(|_| size <= limit) {
            if let FunctionKind::Local(function) = &self.module.funcs.get(id).kind
                && !self.coverage.contains_key(&id)
                && detour.insert(id)
            {
                let all = Tail::whole(function.entry_block()).all(function);
                size += self.size(&all);
                open.extend(flow::calls(&all));
            }
        }
        (size <= limit).then_some(detour)
    }
}

/// Decides, for one function that ran, which of its other tails stay and which are outlined.
struct Chooser<'a> {
    detours: &'a Detours<'a>,
    function: &'a LocalFunction,
    ran: &'a Ran,
    liveness: Liveness,
    first: &'a mut HashSet<FunctionId>,
    outlined: Vec<Interface>,
}

impl Chooser<'_> {
    fn visit(&mut self, block: InstrSeqId) {
        let mut has_run = true;
        for (start, instr) in Tail::whole(block).top(self.function).enumerate() {
            let tail = Tail { block, start };
            if self.ran.unrun.contains(&tail) {
                has_run = false;
                let all = tail.all(self.function);
                let size = self.detours.size(&all);
                if self.keep_detour(flow::calls(&all), size) || self.outline(tail, size) {
                    return;
                }
            }
            // The tail is too long to keep whole and cannot be outlined, so its parts are judged one by one.
            if !has_run {
                self.keep_detour(flow::calls(&[instr]), 0);
            }
            for inner in flow::nested(instr) {
                self.visit(inner);
            }
        }
    }

    /// Adds these functions and their callees to the first file, and returns true, if the detour is short enough.
    fn keep_detour(&mut self, callees: Vec<FunctionId>, size: usize) -> bool {
        let limit = match self.ran.varies {
            true => LIKELY_DETOUR,
            false => USUAL_DETOUR,
        };
        let detour = self.detours.within(limit, callees, size);
        detour.map(|it| self.first.extend(it)).is_some()
    }

    /// Marks the tail for outlining, and returns true, if that is possible and worthwhile.
    fn outline(&mut self, tail: Tail, size: usize) -> bool {
        let interface = Interface::of(self.detours.module, self.function, &self.liveness, tail);
        let interface = interface.filter(|it| size > it.cost() + LEAST_SAVING);
        interface.map(|it| self.outlined.push(it)).is_some()
    }
}
