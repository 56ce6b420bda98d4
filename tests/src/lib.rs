//! Shared pieces of the test suites.

#[cfg(all(feature = "page", not(target_arch = "wasm32")))]
pub mod browser;

pub mod compiled;

#[cfg(not(target_arch = "wasm32"))]
pub mod download_size;

#[cfg(not(target_arch = "wasm32"))]
pub mod frames;

#[cfg(not(target_arch = "wasm32"))]
pub mod fuzz;

#[cfg(not(target_arch = "wasm32"))]
pub mod live;

#[cfg(not(target_arch = "wasm32"))]
pub mod long_log;

#[cfg(not(target_arch = "wasm32"))]
pub mod outages;

#[cfg(not(target_arch = "wasm32"))]
pub mod outside;

#[cfg(not(target_arch = "wasm32"))]
pub mod released;

#[cfg(not(target_arch = "wasm32"))]
pub mod rig;

#[cfg(not(target_arch = "wasm32"))]
pub mod scripts;

#[cfg(not(target_arch = "wasm32"))]
pub mod source;

#[cfg(not(target_arch = "wasm32"))]
pub mod tla;

pub mod seeds;
pub mod sweep;
pub mod tasks;

pub use sweep::Extent;
use zablab_core::lab::scenarios;

#[cfg(not(target_arch = "wasm32"))]
pub mod zips;
