//! Keeps the list of wasm features when the release profile strips the names of functions. Without that list, wasm-bindgen
//! cannot tell that it may use reference types, and warns.

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    if std::env::var("CARGO_CFG_TARGET_ARCH").is_ok_and(|it| it == "wasm32") {
        println!("cargo::rustc-link-arg-bins=--keep-section=target_features");
    }
}
