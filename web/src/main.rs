//! Mounts the page.

/// The simulation allocates for every message, and Yew for every element. Talc is faster at that than the standard allocator.
#[cfg(target_arch = "wasm32")]
#[global_allocator]
static ALLOCATOR: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();

fn main() {
    zablab_web::run();
}
