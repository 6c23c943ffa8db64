//! Kubernetes objects as YAML: multi-document input, typed views, schema validation, patches and scalar types.

pub(crate) mod admission;
pub(crate) mod cidr;
pub(crate) mod digest;
pub(crate) mod dns;
pub mod documents;
pub(crate) mod json;
pub(crate) mod load_balancer;
pub(crate) mod mesh;
pub mod patch;
mod port_range;
pub(crate) mod pruning;
mod quantity;
pub mod schema;
pub(crate) mod size;
pub(crate) mod topology;
pub(crate) mod view;

pub use port_range::PortRange;
pub use quantity::Quantity;
