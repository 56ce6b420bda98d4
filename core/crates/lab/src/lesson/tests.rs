//! Markdown lessons.
