//! The request handler that the web UI needs for its first preview.

pub(crate) mod render;
