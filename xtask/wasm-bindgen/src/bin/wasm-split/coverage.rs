//! Records which code runs. The instrumented wasm sets one byte at the start of each function and after each branch.

use std::collections::{BTreeMap, HashSet};

use walrus::ir::{self, Instr, InstrSeqId, MemArg, StoreKind, Value};
use walrus::{FunctionId, LocalFunction, Module};

use crate::Result;
use crate::flow::{self, Tail};

const PAGE_OF_MEMORY: usize = 65_536;

/// Instruments the module, and returns the address and the number of its marks.
pub fn mark(module: &mut Module) -> Result<(usize, usize)> {
    let memory = module.get_memory_id()?;
    let start = usize::try_from(module.memories.get(memory).initial)? * PAGE_OF_MEMORY;
    let mut count = 0;
    for (_, function) in module.funcs.iter_local_mut() {
        let tails = tails(function);
        // Insert from the back, so that the positions of the remaining tails stay valid.
        for (number, tail) in tails.iter().enumerate().rev() {
            let address = i32::try_from(start + count + number)?;
            let constant = |value| ir::Const {
                value: Value::I32(value),
            };
            let store = ir::Store {
                memory,
                kind: StoreKind::I32_8 { atomic: false },
                arg: MemArg {
                    align: 1,
                    offset: 0,
                },
            };
            let mut block = function.builder_mut().instr_seq(tail.block);
            block.instr_at(tail.start, store);
            block.instr_at(tail.start, constant(1));
            block.instr_at(tail.start, constant(address));
        }
        count += tails.len();
    }
    let more = u64::try_from(count.div_ceil(PAGE_OF_MEMORY))?;
    let memory = module.memories.get_mut(memory);
    memory.initial += more;
    memory.maximum = memory.maximum.map(|most| most + more);
    Ok((start, count))
}

/// The functions that ran in at least one playthrough.
pub type Coverage = BTreeMap<FunctionId, Ran>;

pub struct Ran {
    /// The tails that no playthrough reached.
    pub unrun: HashSet<Tail>,
    /// Whether the playthroughs that ran the function differ in the tails that they reached.
    pub varies: bool,
}

/// Reads the marks of the playthroughs. Each has a line, with one digit for each mark.
pub fn read(module: &Module, marks: &str) -> Result<Coverage> {
    let functions = module.funcs.iter_local();
    let functions: Vec<_> = functions.map(|(id, it)| (id, tails(it))).collect();
    let count: usize = functions.iter().map(|(_, tails)| tails.len()).sum();
    let lines: Vec<&[u8]> = marks.lines().map(str::as_bytes).collect();
    if let Some(line) = lines.iter().find(|it| it.len() != count) {
        return Err(format!("the wasm has {count} marks, not {}", line.len()).into());
    }
    let (mut coverage, mut next) = (Coverage::new(), 0);
    for (id, tails) in functions {
        let own = lines.iter().map(|line| &line[next..][..tails.len()]);
        let own: Vec<&[u8]> = own.filter(|it| it[0] == b'1').collect();
        next += tails.len();
        let Some(one) = own.first() else { continue };
        let tails = tails.into_iter().enumerate();
        let unrun = tails.filter(|(at, _)| own.iter().all(|it| it[*at] != b'1'));
        let ran = Ran {
            unrun: unrun.map(|(_, tail)| tail).collect(),
            varies: own.iter().any(|it| it != one),
        };
        coverage.insert(id, ran);
    }
    Ok(coverage)
}

/// The tails that get a mark. The first one is the whole function.
fn tails(function: &LocalFunction) -> Vec<Tail> {
    fn collect(function: &LocalFunction, block: InstrSeqId, tails: &mut Vec<Tail>) {
        let mut follows_branch = true;
        for (start, instr) in Tail::whole(block).top(function).enumerate() {
            tails.extend(follows_branch.then_some(Tail { block, start }));
            let nested = flow::nested(instr);
            follows_branch = !nested.is_empty() || matches!(instr, Instr::BrIf(_));
            for block in nested {
                collect(function, block, tails);
            }
        }
    }
    let mut tails = Vec::new();
    collect(function, function.entry_block(), &mut tails);
    if tails.is_empty() {
        tails.push(Tail::whole(function.entry_block()));
    }
    tails
}
