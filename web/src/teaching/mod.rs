//! What a teacher writes, hands out and grades.

pub(crate) mod editor;
pub(crate) mod exam;
pub(crate) mod homework;
pub(crate) mod practice;
pub(crate) mod share;
