//! Replaces small memory copies of a constant size with loads and stores.
//!
//! ```text
//!   i32.const 48; memory.copy   ──►   call copy48
//! ```
//! Rust moves a value with `memory.copy`, for which a browser leaves the wasm and calls its own `memmove`. That takes
//! several times as long as the copy itself, and the simulator moves small values such as messages all the time. The
//! replacement is also shorter.

use std::collections::BTreeMap;

use walrus::ir::{Call, Const, Instr, InstrSeq, LoadKind, MemArg, StoreKind, Value, VisitorMut};
use walrus::{FunctionBuilder, FunctionId, Module, ValType};

use crate::Result;

const WORD: i32 = 8;
/// Above this many bytes, the browser's copy is just as fast.
const SMALL: i32 = 256;

/// Rewrites all small copies in the module.
pub fn unroll(module: &mut Module) -> Result<()> {
    let mut copies = Copies(BTreeMap::new());
    for size in WORD..=SMALL {
        copies.0.insert(size, copy(module, size)?);
    }
    for (_, function) in module.funcs.iter_local_mut() {
        let entry = function.entry_block();
        walrus::ir::dfs_pre_order_mut(&mut copies, function, entry);
    }
    walrus::passes::gc::run(module);
    Ok(())
}

/// Builds `copy(to, from)` for one size. It loads everything before it stores, because the two ranges may overlap.
fn copy(module: &mut Module, size: i32) -> Result<FunctionId> {
    let memory = module.get_memory_id()?;
    let [to, from] = [(); 2].map(|()| module.locals.add(ValType::I32));
    let mut copy = FunctionBuilder::new(&mut module.types, &[ValType::I32; 2], &[]);
    let mut body = copy.func_body();
    let words = (0..size).step_by(WORD as usize).map(|at| MemArg {
        align: 1,
        offset: at.min(size - WORD) as u64,
    });
    for word in words.clone() {
        let kind = LoadKind::I64 { atomic: false };
        body.local_get(to).local_get(from).load(memory, kind, word);
    }
    for word in words.rev() {
        body.store(memory, StoreKind::I64 { atomic: false }, word);
    }
    Ok(copy.finish(vec![to, from], &mut module.funcs))
}

/// The function for each size.
struct Copies(BTreeMap<i32, FunctionId>);

impl VisitorMut for Copies {
    fn start_instr_seq_mut(&mut self, code: &mut InstrSeq) {
        code.instrs.dedup_by(|(next, _), (before, _)| {
            if let (Instr::Const(Const { value }), Instr::MemoryCopy(_)) = (&before, next)
                && let Value::I32(size) = value
                && let Some(&func) = self.0.get(size)
            {
                *before = Call { func }.into();
                return true;
            }
            false
        });
    }
}
