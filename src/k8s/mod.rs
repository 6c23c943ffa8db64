//! Kubernetes objects as YAML: multi-document input, schema validation, patches and scalar types.

pub mod digest;
pub mod documents;
pub mod patch;
mod port_range;
mod quantity;
pub mod schema;

pub use port_range::PortRange;
pub use quantity::Quantity;
