//! The native tests of the engine's public interface. They form one program, because each additional test program would
//! have to be linked with the whole engine again.

mod attributes;
mod exercises;
mod experiments;
mod links;
mod protocol;
mod script;
mod storage;
mod tidy;
mod translated_pages;
mod views;
