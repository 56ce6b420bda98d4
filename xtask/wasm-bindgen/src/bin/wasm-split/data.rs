//! Finds the constant data, such as texts and tables, that a set of functions can reach.
//!
//! A function reaches every data symbol whose address occurs in its code, and a symbol reaches every symbol whose address
//! occurs in its bytes.
//!
//! The linker's relocations say which numbers are addresses, and of which symbol. A number that only happens to equal an
//! address is counted as a reference too. That can keep too much data, but never too little. Mutable data is not split.

use std::collections::HashMap;
use std::ops::Range;

use walrus::ir::{self, Instr, Value};
use walrus::{ConstExpr, DataKind, LocalFunction, Module};
use wasmparser::{KnownCustom, Linking, Operator, Parser, Payload, SymbolInfo};

use crate::Result;
use crate::flow::Tail;

/// A gap in the data shorter than this costs less than the header of another segment.
const HOLE: usize = 32;

/// For each address in the program, the memory ranges of the symbols that it may refer to.
pub struct Symbols {
    at: HashMap<u32, Vec<Range<usize>>>,
    /// The initial memory.
    memory: Vec<u8>,
    /// The range of the memory that never changes.
    constant: Range<usize>,
}

impl Symbols {
    /// Reads the symbols from the linker's output. They stay valid, because wasm-bindgen moves no data.
    pub fn read(linked: &[u8]) -> Result<Self> {
        let (mut memory, mut segments, mut constant) = (Vec::new(), Vec::new(), None);
        let (mut symbols, mut at) = (Vec::new(), HashMap::<u32, Vec<_>>::new());
        for payload in Parser::new(0).parse_all(linked) {
            let custom = match payload? {
                Payload::CustomSection(custom) => custom.as_known(),
                Payload::DataSection(all) => {
                    for data in all {
                        segments.push(load(&data?, &mut memory)?);
                    }
                    continue;
                }
                _ => continue,
            };
            match custom {
                KnownCustom::Linking(parts) => {
                    for part in parts {
                        match part? {
                            Linking::SymbolTable(all) => {
                                for symbol in all {
                                    symbols.push(place(symbol?, &segments));
                                }
                            }
                            Linking::SegmentInfo(all) => {
                                let mut named = all.into_iter().flatten().zip(&segments);
                                let found = named.find(|(it, _)| it.name == ".rodata");
                                constant = found.map(|(_, place)| place.clone());
                            }
                            _ => {}
                        }
                    }
                }
                KnownCustom::Reloc(all) => {
                    for entry in all.entries() {
                        let entry = entry?;
                        if let Some(Some(symbol)) = symbols.get(entry.index as usize) {
                            let address = (symbol.start as i64 + entry.addend) as u32;
                            at.entry(address).or_default().push(symbol.clone());
                        }
                    }
                }
                _ => {}
            }
        }
        let constant = constant.ok_or("the wasm was linked without --emit-relocs")?;
        Ok(Self {
            at,
            memory,
            constant,
        })
    }

    /// The total size of the symbols that these instructions refer to directly.
    pub fn named_bytes(&self, instrs: &[&Instr]) -> usize {
        let symbols = instrs.iter().filter_map(|it| self.at.get(&number(it)?));
        symbols
            .filter_map(|it| it.iter().map(Range::len).max())
            .sum()
    }

    /// For each byte of memory, whether it is constant and unreachable from these functions.
    pub fn unreached<'a>(&self, functions: impl Iterator<Item = &'a LocalFunction>) -> Vec<bool> {
        let mut at = self.at.clone();
        let mut unreached = vec![false; self.memory.len()];
        unreached[self.constant.clone()].fill(true);
        let mut named: Vec<u32> = words(&self.memory[self.constant.end..]).collect();
        for function in functions {
            let instrs = Tail::whole(function.entry_block()).all(function);
            named.extend(instrs.into_iter().filter_map(number));
        }
        while let Some(address) = named.pop() {
            let mut symbols = at.remove(&address).unwrap_or_default();
            symbols.dedup();
            for symbol in symbols {
                named.extend(words(&self.memory[symbol.clone()]));
                unreached[symbol].fill(false);
            }
        }
        unreached
    }
}

/// Copies a data segment into the memory, and returns its range.
fn load(data: &wasmparser::Data<'_>, memory: &mut Vec<u8>) -> Result<Range<usize>> {
    if let wasmparser::DataKind::Active { offset_expr, .. } = &data.kind
        && let Operator::I32Const { value } = offset_expr.get_operators_reader().read()?
        && value as usize >= memory.len()
    {
        memory.resize(value as usize, 0);
        memory.extend(data.data);
        return Ok(value as usize..memory.len());
    }
    Err("the data does not lie at fixed, ascending addresses".into())
}

/// The memory range of a symbol, if it is data that the file contains.
fn place(symbol: SymbolInfo<'_>, segments: &[Range<usize>]) -> Option<Range<usize>> {
    let SymbolInfo::Data { symbol, .. } = symbol else {
        return None;
    };
    let symbol = symbol?;
    let segment = segments.get(symbol.index as usize)?;
    let start = segment.start + symbol.offset as usize;
    Some(start..start + symbol.size as usize).filter(|it| it.end <= segment.end)
}

/// Every 32-bit value in these bytes, each of which may be an address.
fn words(bytes: &[u8]) -> impl Iterator<Item = u32> {
    bytes.array_windows().map(|word| u32::from_le_bytes(*word))
}

/// The number in an instruction that may be an address.
fn number(instr: &Instr) -> Option<u32> {
    match instr {
        Instr::Const(ir::Const {
            value: Value::I32(it),
        }) => Some(*it as u32),
        Instr::Load(it) => Some(it.arg.offset as u32),
        Instr::LoadSimd(it) => Some(it.arg.offset as u32),
        _ => None,
    }
}

/// Keeps the data at the `wanted` addresses, and the short gaps between them.
pub fn keep(module: &mut Module, wanted: impl Fn(usize) -> bool) {
    for id in module.data.iter().map(|it| it.id()).collect::<Vec<_>>() {
        let data = module.data.get_mut(id);
        let DataKind::Active {
            memory,
            offset: ConstExpr::Value(Value::I32(start)),
        } = data.kind
        else {
            continue;
        };
        let bytes = std::mem::take(&mut data.value);
        module.memories.get_mut(memory).data_segments.remove(&id);
        module.data.delete(id);
        let kept = (0..bytes.len()).filter(|at| wanted(start as usize + at));
        for piece in kept.collect::<Vec<_>>().chunk_by(|a, b| b - a < HOLE) {
            let (from, to) = (piece[0], piece[piece.len() - 1]);
            let offset = ConstExpr::Value(Value::I32(start + from as i32));
            let kind = DataKind::Active { memory, offset };
            let piece = module.data.add(kind, bytes[from..=to].to_vec());
            module.memories.get_mut(memory).data_segments.insert(piece);
        }
    }
}
