//! Properties that hold for any input. The fuzz targets check them on new inputs, and `cargo test` on the corpus.

#![allow(clippy::missing_panics_doc, reason = "a violated property panics")]
#![allow(clippy::unwrap_used, clippy::panic, reason = "a violated property panics")]

pub mod corefile;
pub mod post_render;
pub mod reader;
pub mod values;
