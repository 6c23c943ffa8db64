//! The former top-level modules.

pub use crate::analysis::{discovery as foreign, lint, plan};
pub use crate::clients::coredns;
pub use crate::diagnostic::{redact as secret, source};
pub use crate::k8s::{digest, documents, patch as patches, schema as typed};
pub use crate::output::diagram as map;
pub use crate::pipeline::import;
pub use crate::render::{install_notes as install, rationale as reasons};
pub use crate::values::editor;
pub use crate::{post_render as passes, sys as machine};

pub mod marked {
    pub use crate::clients::managed_block::{Stretch as Found, *};
}

pub mod settings {
    pub use crate::i18n::{Language, Said};
    pub use crate::k8s::{PortRange, Quantity};
    pub use crate::values::schema::*;

    pub type Later = &'static [&'static str];
}
