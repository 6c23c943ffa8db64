//! The paths and names of earlier releases, so that programs written against them keep compiling.
//!
//! Each submodule holds the old names of one library module, which re-exports them with a hidden glob import.
//! They are not `#[deprecated]`, because that would break programs that deny warnings.
//!
//! **Invariant:** the library does not use these names. Unit tests build it without this module.

#![expect(missing_docs, reason = "the current names have the documentation")]

pub(crate) mod root;

pub(crate) mod cluster {
    pub use crate::analysis::discovery as recognise;
    pub use crate::analysis::survival;

    pub mod checks {
        pub use crate::analysis::lint::{
            MODEL_RULES as ALL, ModelCheck as Rule, ModelRule as Check, check_cluster as run, check_model as judge,
        };
        pub use crate::cluster::node_ports::{needs_other_range, taken as node_ports};
        pub use crate::values::is_derived_key as is_derived;
    }
}

pub(crate) mod diagnostic {
    #[cfg(feature = "chinese")]
    pub use crate::i18n::chinese;
}

pub(crate) mod yaml {
    pub mod colon {
        pub fn advice(text: &str) -> Option<&'static str> {
            let wide = text.contains('：').then_some("type `: `, a colon and a space, instead of `：`");
            wide.or(text.contains(':').then_some("put a space behind the colon: `key: value`"))
        }
    }
}
