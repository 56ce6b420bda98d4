//! Splits the page's wasm in two: what the first lesson calls, and the rest.
//!
//! ```text
//!   wasm-split tune WHOLE                         speeds up small memory copies, and removes what the linker left over
//!   wasm-split mark WHOLE MARKED                  makes each function set a marker byte when it runs
//!   wasm-split cut WHOLE MARKS FIRST REST LINKED  splits WHOLE; MARKS has a digit for each function, 1 if it ran
//!
//!   FIRST   memory, table, the functions that ran and the data that they reach; the other functions are stubs
//!   REST    the other functions and data; what they use of FIRST is imported from it
//!   LINKED  the wasm before wasm-bindgen, with its relocations
//!
//!   stub(args)  ──► need(slot) ──► table[slot](args)
//!                    └─► page.need(slot), as long as REST is not there
//! ```
//! REST fills its table slots when it is instantiated. From then on a stub costs one extra call, and calls through the
//! table or from REST cost nothing extra. A function that was not marked still works, but has to wait for REST.

mod copies;
mod data;

use std::collections::{HashMap, HashSet};
use std::error::Error;
use std::fs;
use std::process::ExitCode;

use walrus::ir::{MemArg, StoreKind, Value, Visitor, dfs_in_order};
use walrus::*;

type Result<T, E = Box<dyn Error>> = std::result::Result<T, E>;

const PAGE_OF_MEMORY: u64 = 65_536;
/// The import module under which wasm-bindgen provides the page's JavaScript functions.
const PAGE: &str = "./zablab-web_bg.js";
/// The module name under which the lazily loaded wasm (REST) imports from the wasm that is loaded first (FIRST).
const FIRST: &str = "first";
/// A function that did not run in the first lesson still goes into the first wasm file if a function that did run can call
/// it, and its size is at most this. The size counts instructions and bytes of data, including those of its callees.
const DETOUR: u64 = 400;
/// Like `DETOUR`, for functions that are exported or in the table, whose callers are unknown.
const DETOUR_BY_TABLE: u64 = 100;

fn main() -> ExitCode {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let args: Vec<&str> = args.iter().map(String::as_str).collect();
    let done = match args[..] {
        ["mark", whole, marked] => mark(whole, marked),
        ["tune", whole] => tune(whole),
        ["cut", whole, marks, first, rest, linked] => cut(whole, marks, [first, rest], linked),
        _ => Err("use: tune WHOLE, mark WHOLE MARKED, or cut WHOLE MARKS FIRST REST LINKED".into()),
    };
    match done {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error}");
            ExitCode::FAILURE
        }
    }
}

fn read(file: &str) -> Result<Module> {
    let mut config = ModuleConfig::new();
    config.generate_producers_section(false);
    Ok(config.parse_file(file)?)
}

fn tune(whole: &str) -> Result<()> {
    let mut module = read(whole)?;
    for id in module.customs.iter().map(|it| it.0).collect::<Vec<_>>() {
        module.customs.delete(id);
    }
    copies::unroll(&mut module)?;
    Ok(module.emit_wasm_file(whole)?)
}

/// Instruments each function to set a byte when it runs. Prints the address and the number of those bytes.
fn mark(whole: &str, marked: &str) -> Result<()> {
    let mut module = read(whole)?;
    let count = module.funcs.iter_local().count();
    let memory = module
        .memories
        .iter_mut()
        .next()
        .ok_or("the wasm has no memory")?;
    let (id, start) = (memory.id(), memory.initial * PAGE_OF_MEMORY);
    let more = (count as u64).div_ceil(PAGE_OF_MEMORY);
    memory.initial += more;
    memory.maximum = memory.maximum.map(|most| most + more);
    for (at, (_, function)) in module.funcs.iter_local_mut().enumerate() {
        let place = i32::try_from(start)? + i32::try_from(at)?;
        let (kind, arg) = (
            StoreKind::I32_8 { atomic: false },
            MemArg {
                align: 1,
                offset: 0,
            },
        );
        let mut body = function.builder_mut().func_body();
        body.instr_at(
            0,
            ir::Const {
                value: Value::I32(place),
            },
        )
        .instr_at(
            1,
            ir::Const {
                value: Value::I32(1),
            },
        )
        .instr_at(
            2,
            ir::Store {
                memory: id,
                kind,
                arg,
            },
        );
    }
    println!("{start} {count}");
    Ok(module.emit_wasm_file(marked)?)
}

fn cut(whole: &str, marks: &str, [first, rest]: [&str; 2], linked: &str) -> Result<()> {
    let marks = fs::read_to_string(marks)?;
    let symbols = data::Symbols::read(&fs::read(linked)?)?;
    let plan = Plan::new(&read(whole)?, marks.trim(), symbols)?;
    first_part(read(whole)?, &plan)?.emit_wasm_file(first)?;
    rest_of(read(whole)?, &plan)?.emit_wasm_file(rest)?;
    Ok(())
}

/// Which functions go into the first wasm file (FIRST) and which into the lazily loaded one (REST). Functions are
/// identified by index, because each parsed copy of the module has its own ids.
struct Plan {
    /// The functions of REST that FIRST may call, in the order of their slots.
    stubs: Vec<usize>,
    /// The functions of FIRST that REST calls.
    wanted: Vec<usize>,
    /// For each byte of memory, whether it is loaded with REST.
    late: Vec<bool>,
}

impl Plan {
    fn new(module: &Module, marks: &str, symbols: data::Symbols) -> Result<Self> {
        let ids = ids(module);
        let numbers: HashMap<FunctionId, usize> =
            ids.iter().enumerate().map(|(n, id)| (*id, n)).collect();
        let local: Vec<FunctionId> = module.funcs.iter_local().map(|(id, _)| id).collect();
        if local.len() != marks.len() {
            return Err(format!("{} functions and {} marks", local.len(), marks.len()).into());
        }
        let ran = |(id, mark): (&FunctionId, u8)| (mark == b'1').then_some(*id);
        let ran = local.iter().zip(marks.bytes()).filter_map(ran).collect();
        let first = with_short_detours(module, &ran, &symbols);
        let rest: HashSet<FunctionId> = local
            .iter()
            .copied()
            .filter(|id| !first.contains(id))
            .collect();

        let mut called = outside(module);
        called.extend(first.iter().flat_map(|id| callees(module, *id)));
        let wanted = rest.iter().flat_map(|id| callees(module, *id));
        let sorted = |found: HashSet<FunctionId>| {
            let mut found: Vec<usize> = found.iter().map(|id| numbers[id]).collect();
            found.sort_unstable();
            found
        };
        Ok(Self {
            late: symbols.unreached(module, first.iter().copied()),
            stubs: sorted(called.into_iter().filter(|id| rest.contains(id)).collect()),
            wanted: sorted(wanted.filter(|id| first.contains(id)).collect()),
        })
    }
}

/// The functions for the first wasm file: those that ran, plus small functions that they could have called, with their
/// callees. Another playthrough may take a slightly different path, for example after a hash collision, and should not
/// have to wait for the second file because of that.
fn with_short_detours(
    module: &Module,
    ran: &HashSet<FunctionId>,
    symbols: &data::Symbols,
) -> HashSet<FunctionId> {
    let mut first = ran.clone();
    let called: HashSet<_> = ran.iter().flat_map(|id| callees(module, *id)).collect();
    let in_table = outside(module).into_iter().map(|id| (id, DETOUR_BY_TABLE));
    for (start, most) in called.into_iter().map(|id| (id, DETOUR)).chain(in_table) {
        let (mut detour, mut open, mut size) = (HashSet::new(), vec![start], 0);
        while let Some(id) = open.pop().filter(|_| size <= most) {
            if let FunctionKind::Local(function) = &module.funcs.get(id).kind
                && !ran.contains(&id)
                && detour.insert(id)
            {
                size += function.size() + symbols.named_bytes(function);
                open.extend(callees(module, id));
            }
        }
        if size <= most {
            first.extend(detour);
        }
    }
    first
}

/// All functions, in the order of the file.
fn ids(module: &Module) -> Vec<FunctionId> {
    module.funcs.iter().map(Function::id).collect()
}

/// The functions that are exported, in the table, or the start function.
fn outside(module: &Module) -> Vec<FunctionId> {
    let exported = module
        .exports
        .iter()
        .filter_map(|export| match export.item {
            ExportItem::Function(id) => Some(id),
            _ => None,
        });
    let in_table = module
        .elements
        .iter()
        .filter_map(|element| match &element.items {
            ElementItems::Functions(ids) => Some(ids),
            ElementItems::Expressions(..) => None,
        });
    exported
        .chain(module.start)
        .chain(in_table.flatten().copied())
        .collect()
}

/// The functions that a function refers to.
fn callees(module: &Module, id: FunctionId) -> Vec<FunctionId> {
    struct Named(Vec<FunctionId>);
    impl Visitor<'_> for Named {
        fn visit_function_id(&mut self, id: &FunctionId) {
            self.0.push(*id);
        }
    }
    let mut named = Named(Vec::new());
    if let FunctionKind::Local(function) = &module.funcs.get(id).kind {
        dfs_in_order(&mut named, function, function.entry_block());
    }
    named.0
}

fn table(module: &Module) -> Result<TableId> {
    Ok(module
        .tables
        .main_function_table()?
        .ok_or("the wasm has no table of functions")?)
}

fn first_part(mut module: Module, plan: &Plan) -> Result<Module> {
    data::keep(&mut module, |at| plan.late.get(at) != Some(&true));
    let (ids, table) = (ids(&module), table(&module)?);
    let entries = module.tables.get_mut(table);
    let slots = i32::try_from(entries.initial)?;
    entries.initial += plan.stubs.len() as u64;
    entries.maximum = entries.maximum.map(|most| most + plan.stubs.len() as u64);
    let need = need(&mut module);
    for (number, slot) in plan.stubs.iter().zip(slots..) {
        let function = ids[*number];
        let ty = module.funcs.get(function).ty();
        let (takes, gives) = (
            module.types.params(ty).to_vec(),
            module.types.results(ty).to_vec(),
        );
        let args: Vec<LocalId> = takes.iter().map(|ty| module.locals.add(*ty)).collect();
        let mut stub = FunctionBuilder::new(&mut module.types, &takes, &gives);
        let mut body = stub.func_body();
        for arg in &args {
            body.local_get(*arg);
        }
        body.i32_const(slot).call(need).call_indirect(ty, table);
        module.funcs.get_mut(function).kind = FunctionKind::Local(stub.local_func(args));
    }
    for number in &plan.wanted {
        module.exports.add(&number.to_string(), ids[*number]);
    }
    for (name, table) in names("t", module.tables.iter().map(Table::id)) {
        module.exports.add(&name, table);
    }
    for (name, global) in names("g", module.globals.iter().map(Global::id)) {
        module.exports.add(&name, global);
    }
    passes::gc::run(&mut module);
    Ok(module)
}

/// Builds the wasm function `need(slot)`, which makes the page load the second wasm file if necessary and then returns
/// `slot`.
fn need(module: &mut Module) -> FunctionId {
    let ty = module.types.add(&[ValType::I32], &[]);
    let (bring, _) = module.add_import_func(PAGE, "need", ty);
    let here = module
        .globals
        .add_local(ValType::I32, true, false, ConstExpr::Value(Value::I32(0)));
    let slot = module.locals.add(ValType::I32);
    let mut need = FunctionBuilder::new(&mut module.types, &[ValType::I32], &[ValType::I32]);
    let absent = |then: &mut InstrSeqBuilder<'_>| {
        then.local_get(slot)
            .call(bring)
            .i32_const(1)
            .global_set(here);
    };
    need.func_body()
        .global_get(here)
        .if_else(None, |_| {}, absent)
        .local_get(slot);
    need.finish(vec![slot], &mut module.funcs)
}

fn rest_of(mut module: Module, plan: &Plan) -> Result<Module> {
    let (ids, table) = (ids(&module), table(&module)?);
    let slots = i32::try_from(module.tables.get(table).initial)?;
    module.start = None;
    for export in module.exports.iter().map(Export::id).collect::<Vec<_>>() {
        module.exports.delete(export);
    }
    data::keep(&mut module, |at| plan.late.get(at) == Some(&true));
    for element in module.elements.iter().map(Element::id).collect::<Vec<_>>() {
        module.elements.delete(element);
    }
    for id in module.memories.iter().map(Memory::id).collect::<Vec<_>>() {
        let import = module.imports.add(FIRST, "memory", id);
        let memory = module.memories.get_mut(id);
        (memory.import, memory.maximum) = (Some(import), None);
    }
    for (name, id) in names("t", module.tables.iter().map(Table::id)) {
        let import = module.imports.add(FIRST, &name, id);
        let table = module.tables.get_mut(id);
        (table.import, table.maximum) = (Some(import), None);
        table.elem_segments.clear();
    }
    for (name, id) in names("g", module.globals.iter().map(Global::id)) {
        let import = module.imports.add(FIRST, &name, id);
        module.globals.get_mut(id).kind = GlobalKind::Import(import);
    }
    for number in &plan.wanted {
        let ty = module.funcs.get(ids[*number]).ty();
        let import = module.imports.add(FIRST, &number.to_string(), ids[*number]);
        module.funcs.get_mut(ids[*number]).kind =
            FunctionKind::Import(ImportedFunction { import, ty });
    }
    let offset = ConstExpr::Value(Value::I32(slots));
    let items = ElementItems::Functions(plan.stubs.iter().map(|number| ids[*number]).collect());
    let stubs = module
        .elements
        .add(ElementKind::Active { table, offset }, items);
    module.tables.get_mut(table).elem_segments.insert(stubs);
    passes::gc::run(&mut module);
    Ok(module)
}

/// Names the items with the prefix `kind` and their index: `t0`, `t1` and so on. The index follows the order in the
/// original wasm, so both halves of the split get the same names.
fn names<T>(kind: &str, items: impl Iterator<Item = T>) -> Vec<(String, T)> {
    items
        .enumerate()
        .map(|(at, item)| (format!("{kind}{at}"), item))
        .collect()
}
