//! Writes the two wasm files. FIRST has the memory, the table, the chosen functions and the data that they reach. REST has the
//! other functions and data, and imports what it uses of FIRST.
//!
//! FIRST calls a function of REST through a slot of the table, which is empty until REST is instantiated:
//! ```text
//!   call f           ──►   i32.const SLOT;  call need;  call_indirect
//!   call_indirect    ──►   call need;  call_indirect
//! ```
//! `need(slot)` makes the page load REST if the slot is empty, and returns the slot.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use walrus::ir::{self, Instr, InstrSeq, Value, VisitorMut};
use walrus::*;

use crate::{Result, data, flow};

/// The import module under which wasm-bindgen provides the page's JavaScript functions.
const PAGE: &str = "./zablab-web_bg.js";
/// The module name under which REST imports from FIRST.
const FIRST: &str = "first";

/// One copy of the whole module, and how it is divided. Each part is made from a copy of its own.
pub struct Plan {
    module: Module,
    first: HashSet<FunctionId>,
    table: TableId,
    /// The entries of the table. Slots are added at its end for the functions of REST that FIRST calls directly.
    slots: BTreeMap<i32, FunctionId>,
    /// The functions of FIRST that REST calls. The position of each is its export name.
    shared: Vec<FunctionId>,
    /// A flag that REST sets when it is instantiated.
    has_rest: GlobalId,
    /// For each byte of memory, whether it is loaded with REST.
    late: Vec<bool>,
}

impl Plan {
    pub fn new(
        mut module: Module,
        first: HashSet<FunctionId>,
        symbols: &data::Symbols,
    ) -> Result<Self> {
        let table = module.tables.main_function_table()?;
        let table = table.ok_or("the wasm has no table of functions")?;
        let mut slots = take_slots(&mut module, table)?;
        // Slots and export names follow the order of the code, because rising numbers compress better.
        let mut written: Vec<_> = module.funcs.iter_local().collect();
        written.sort_by_cached_key(|(id, function)| (Reverse(function.size()), *id));
        let (early, late): (Vec<_>, Vec<_>) =
            written.into_iter().partition(|(id, _)| first.contains(id));
        let mut without_slot: HashSet<FunctionId> = late.iter().map(|(id, _)| *id).collect();
        for id in slots.values() {
            without_slot.remove(id);
        }
        let mut size = i32::try_from(module.tables.get(table).initial)?;
        for callee in early.iter().flat_map(|(_, it)| flow::callees(it)) {
            if without_slot.remove(&callee) {
                slots.insert(size, callee);
                size += 1;
            }
        }
        let wanted: BTreeSet<_> = late.iter().flat_map(|(_, it)| flow::callees(it)).collect();
        let shared = early.iter().map(|(id, _)| *id);
        let shared = shared.filter(|id| wanted.contains(id)).collect();
        let late = symbols.unreached(early.into_iter().map(|(_, function)| function));
        let entries = module.tables.get_mut(table);
        (entries.initial, entries.maximum) = (u64::try_from(size)?, None);
        let zero = ConstExpr::Value(Value::I32(0));
        Ok(Self {
            has_rest: module.globals.add_local(ValType::I32, true, false, zero),
            module,
            first,
            table,
            slots,
            shared,
            late,
        })
    }

    fn is_late(&self, id: FunctionId) -> bool {
        !self.first.contains(&id)
            && matches!(self.module.funcs.get(id).kind, FunctionKind::Local(_))
    }

    pub fn into_first(mut self) -> Module {
        self.fill_table(false);
        let late = self.slots.iter().filter(|(_, id)| self.is_late(**id));
        let late = late.map(|(slot, id)| (*id, (*slot, self.module.funcs.get(*id).ty())));
        let mut calls = LateCalls {
            late: late.collect(),
            need: self.need(),
            table: self.table,
        };
        let mut module = self.module;
        for id in self.first {
            let function = module.funcs.get_mut(id).kind.unwrap_local_mut();
            ir::dfs_pre_order_mut(&mut calls, function, function.entry_block());
        }
        data::keep(&mut module, |at| self.late.get(at) != Some(&true));
        for (name, id) in names("", self.shared.into_iter()) {
            module.exports.add(&name, id);
        }
        for (name, table) in names("t", module.tables.iter().map(Table::id)) {
            module.exports.add(&name, table);
        }
        for (name, global) in names("g", module.globals.iter().map(Global::id)) {
            module.exports.add(&name, global);
        }
        passes::gc::run(&mut module);
        module
    }

    /// Builds `need(slot)`. It tests the flag first, because some browsers are slow to read a table.
    fn need(&mut self) -> FunctionId {
        let module = &mut self.module;
        let ty = module.types.add(&[], &[]);
        let (load_rest, _) = module.add_import_func(PAGE, "need", ty);
        let slot = module.locals.add(ValType::I32);
        let mut need = FunctionBuilder::new(&mut module.types, &[ValType::I32], &[ValType::I32]);
        let load_if_empty = |body: &mut InstrSeqBuilder<'_>| {
            body.local_get(slot).table_get(self.table).ref_is_null();
            body.if_else(None, |then| _ = then.call(load_rest), |_| {});
        };
        need.func_body()
            .global_get(self.has_rest)
            .if_else(None, |_| {}, load_if_empty)
            .local_get(slot);
        need.finish(vec![slot], &mut module.funcs)
    }

    pub fn into_rest(mut self) -> Module {
        let module = &mut self.module;
        for export in module.exports.iter().map(Export::id).collect::<Vec<_>>() {
            module.exports.delete(export);
        }
        data::keep(module, |at| self.late.get(at) == Some(&true));
        for id in module.memories.iter().map(Memory::id).collect::<Vec<_>>() {
            let import = module.imports.add(FIRST, "memory", id);
            let memory = module.memories.get_mut(id);
            (memory.import, memory.maximum) = (Some(import), None);
        }
        for (name, id) in names("t", module.tables.iter().map(Table::id)) {
            let import = module.imports.add(FIRST, &name, id);
            let table = module.tables.get_mut(id);
            (table.import, table.maximum) = (Some(import), None);
        }
        for (name, id) in names("g", module.globals.iter().map(Global::id)) {
            let import = module.imports.add(FIRST, &name, id);
            module.globals.get_mut(id).kind = GlobalKind::Import(import);
        }
        self.fill_table(true);
        let mut module = self.module;
        for (name, id) in names("", self.shared.into_iter()) {
            let ty = module.funcs.get(id).ty();
            let import = module.imports.add(FIRST, &name, id);
            module.funcs.get_mut(id).kind = FunctionKind::Import(ImportedFunction { import, ty });
        }
        let mut start = FunctionBuilder::new(&mut module.types, &[], &[]);
        start.func_body().i32_const(1).global_set(self.has_rest);
        module.start = Some(start.finish(Vec::new(), &mut module.funcs));
        passes::gc::run(&mut module);
        module
    }

    /// Adds the element segments that fill the slots of REST's functions, or those of FIRST's.
    fn fill_table(&mut self, is_rest: bool) {
        let own = self
            .slots
            .iter()
            .filter(|(_, id)| self.is_late(**id) == is_rest);
        let own: Vec<_> = own.collect();
        for run in own.chunk_by(|a, b| a.0 + 1 == *b.0) {
            let kind = ElementKind::Active {
                table: self.table,
                offset: ConstExpr::Value(Value::I32(*run[0].0)),
            };
            let items = ElementItems::Functions(run.iter().map(|(_, id)| **id).collect());
            let segment = self.module.elements.add(kind, items);
            self.module
                .tables
                .get_mut(self.table)
                .elem_segments
                .insert(segment);
        }
    }
}

/// Removes the module's element segments, and returns the function in each slot of the table.
fn take_slots(module: &mut Module, table: TableId) -> Result<BTreeMap<i32, FunctionId>> {
    let mut slots = BTreeMap::new();
    for id in module.elements.iter().map(Element::id).collect::<Vec<_>>() {
        let segment = module.elements.get(id);
        if let ElementKind::Active { table: own, offset } = &segment.kind
            && *own == table
            && let ConstExpr::Value(Value::I32(start)) = offset
            && let ElementItems::Functions(ids) = &segment.items
        {
            slots.extend((*start..).zip(ids.iter().copied()));
        } else {
            return Err("an element segment does not fill fixed slots of the main table".into());
        }
        module.elements.delete(id);
    }
    module.tables.get_mut(table).elem_segments.clear();
    Ok(slots)
}

/// Rewrites the calls in FIRST that may lead into REST.
struct LateCalls {
    /// The slot and the type of each function of REST that has a slot.
    late: HashMap<FunctionId, (i32, TypeId)>,
    need: FunctionId,
    table: TableId,
}

impl VisitorMut for LateCalls {
    fn start_instr_seq_mut(&mut self, code: &mut InstrSeq) {
        for (instr, place) in std::mem::take(&mut code.instrs) {
            let need = ir::Call { func: self.need }.into();
            let new = match &instr {
                Instr::CallIndirect(_) => vec![need, instr],
                Instr::Call(call) if self.late.contains_key(&call.func) => {
                    let ((slot, ty), table) = (self.late[&call.func], self.table);
                    let value = Value::I32(slot);
                    vec![
                        ir::Const { value }.into(),
                        need,
                        ir::CallIndirect { ty, table }.into(),
                    ]
                }
                _ => vec![instr],
            };
            code.instrs.extend(new.into_iter().map(|it| (it, place)));
        }
    }
}

/// Names the items with the prefix `kind` and their index: `t0`, `t1` and so on. The index follows the order in the
/// original wasm, so both parts get the same names.
fn names<T>(kind: &str, items: impl Iterator<Item = T>) -> Vec<(String, T)> {
    items
        .enumerate()
        .map(|(at, item)| (format!("{kind}{at}"), item))
        .collect()
}
