//! Pads a wasm with empty functions, so that Chromium inlines calls in it.
//!
//! V8, the engine of Chromium, assumes that a compiler has already inlined what it should if few of a module's functions are
//! small. It grants its full inlining budget only if at least half of them are. Our wasm is optimised for size and relies on
//! V8's inlining, but splitting leaves it with too few small functions. The empty ones compress to almost nothing.

use walrus::{FunctionBuilder, Module};
use wasmparser::{Parser, Payload};

use crate::Result;

/// V8 counts a function as small if its body has fewer bytes than this.
const SMALL: usize = 50;
/// Extra functions, because reordering changes the size of some bodies by a few bytes.
const MARGIN: usize = 100;

/// Adds empty functions until at least half of all functions are small, and returns the wasm.
pub fn padded(mut module: Module) -> Result<Vec<u8>> {
    let (small, large) = count(&module.emit_wasm())?;
    for _ in small..large + MARGIN {
        FunctionBuilder::new(&mut module.types, &[], &[]).finish(Vec::new(), &mut module.funcs);
    }
    Ok(module.emit_wasm())
}

/// The numbers of small and of large functions.
fn count(wasm: &[u8]) -> Result<(usize, usize)> {
    let (mut small, mut large) = (0, 0);
    for payload in Parser::new(0).parse_all(wasm) {
        match payload? {
            Payload::CodeSectionEntry(body) if body.range().len() < SMALL => small += 1,
            Payload::CodeSectionEntry(_) => large += 1,
            _ => {}
        }
    }
    Ok((small, large))
}
