//! Reorders the functions of a wasm so that similar ones are neighbours.
//!
//! Generic Rust code yields many functions that are nearly equal. A compressor needs fewer bits to refer to a close match than to a
//! distant one, and gzip does not see a match more than 32 KB away at all.

use std::collections::{BTreeMap, HashMap};

use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{CodeSection, FunctionSection};
use wasmparser::{CodeSectionReader, FunctionSectionReader, Parser, Payload, TypeRef};

use crate::Result;

/// Functions are compared by their runs of this many bytes.
const RUN: usize = 8;
/// A run that occurs in more functions than this says little about their similarity, and would make the search slow.
const COMMON: usize = 200;

pub fn by_similarity(wasm: &[u8]) -> Result<Vec<u8>> {
    let (mut imported, mut bodies) = (0, Vec::new());
    for payload in Parser::new(0).parse_all(wasm) {
        match payload? {
            Payload::ImportSection(imports) => {
                for import in imports.into_imports() {
                    imported += u32::from(matches!(import?.ty, TypeRef::Func(_)));
                }
            }
            Payload::CodeSectionEntry(body) => bodies.push(&wasm[body.range()]),
            _ => {}
        }
    }
    let order = chain(&bodies);
    let mut indices: Vec<u32> = (0..imported + u32::try_from(order.len())?).collect();
    for (old, new) in order.iter().zip(imported..) {
        indices[usize::try_from(imported)? + old] = new;
    }
    let mut module = wasm_encoder::Module::new();
    Reorder { order, indices }.parse_core_module(&mut module, Parser::new(0), wasm)?;
    Ok(module.finish())
}

/// Orders the bodies greedily: each is followed by the most similar one that is left, measured by the Jaccard index of their runs.
fn chain(bodies: &[&[u8]]) -> Vec<usize> {
    let runs: Vec<Vec<&[u8; RUN]>> = bodies.iter().map(|it| distinct_runs(it)).collect();
    let mut holders: HashMap<&[u8; RUN], Vec<usize>> = HashMap::new();
    for (body, own) in runs.iter().enumerate() {
        for run in own {
            holders.entry(run).or_default().push(body);
        }
    }
    let (mut order, mut is_left) = (Vec::new(), vec![true; bodies.len()]);
    let mut next = is_left.iter().position(|it| *it);
    while let Some(last) = next {
        order.push(last);
        is_left[last] = false;
        let mut shared: BTreeMap<usize, usize> = BTreeMap::new();
        let rare = runs[last].iter().map(|run| &holders[run]);
        for other in rare.filter(|it| it.len() <= COMMON).flatten() {
            if is_left[*other] {
                *shared.entry(*other).or_default() += 1;
            }
        }
        let similarity = |(other, both): &(usize, usize)| {
            both * 100_000 / (runs[last].len() + runs[*other].len() - both)
        };
        let closest = shared.into_iter().max_by_key(similarity);
        next = closest.map_or_else(|| is_left.iter().position(|it| *it), |it| Some(it.0));
    }
    order
}

fn distinct_runs(body: &[u8]) -> Vec<&[u8; RUN]> {
    let mut runs: Vec<_> = body.array_windows().collect();
    runs.sort_unstable_by_key(|it| u64::from_le_bytes(**it));
    runs.dedup();
    runs
}

/// Copies a module with its functions in a new order.
struct Reorder {
    /// The old position of each function body, in the new order.
    order: Vec<usize>,
    /// The new index of each function, including the imported ones.
    indices: Vec<u32>,
}

impl Reencode for Reorder {
    type Error = std::convert::Infallible;

    fn function_index(&mut self, old: u32) -> Result<u32, Error> {
        Ok(self.indices[old as usize])
    }

    fn parse_function_section(
        &mut self,
        new: &mut FunctionSection,
        old: FunctionSectionReader<'_>,
    ) -> Result<(), Error> {
        let types: Vec<u32> = old.into_iter().collect::<Result<_, _>>()?;
        for position in &self.order {
            new.function(types[*position]);
        }
        Ok(())
    }

    fn parse_code_section(
        &mut self,
        new: &mut CodeSection,
        old: CodeSectionReader<'_>,
    ) -> Result<(), Error> {
        let bodies: Vec<_> = old.into_iter().collect::<Result<_, _>>()?;
        for position in self.order.clone() {
            self.parse_function_body(new, bodies[position].clone())?;
        }
        Ok(())
    }
}
