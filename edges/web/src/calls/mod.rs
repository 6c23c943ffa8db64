//! The exported calls. Each module defines the request, the response and the handler of one call.

#[cfg(feature = "later")]
pub(crate) mod later;
pub(crate) mod start;
