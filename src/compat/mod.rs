//! The paths and names of earlier releases, so that programs written against them keep compiling.
//!
//! Each inline module here holds the old names of one library module, which re-exports them with a hidden glob import.
//! They are not `#[deprecated]`, because that would break programs that deny warnings.
//!
//! Two differences remain: some structs have gained fields, and the reason in a `Known` error is a `Message` instead of
//! a `String`. A `Message` dereferences to `str`, and converts to `String` with `into()`.
//!
//! **Invariant:** the library does not use these names. Unit tests build it without this module.

#![expect(missing_docs, reason = "the current names have the documentation")]

mod analysis_methods;
mod methods;
pub(crate) mod root;
mod string_enums;

#[cfg(feature = "cli")]
pub(crate) mod cli {
    pub use crate::cli::{NoFileAccess as Sealed, declare_no_file_access as seal};
}

pub(crate) mod clients_addresses {
    pub use crate::clients::addresses::ExternalPort as AtNode;
}

pub(crate) mod clients_hosts {
    pub use crate::clients::hosts::{remove as take_out, upsert as put};
}

pub(crate) mod diagnostic_source {
    /// Returns the indexes that would sort `keys` (a stable argsort).
    pub fn sorted_indexes(keys: impl Iterator<Item = [usize; 3]>) -> Vec<usize> {
        let keys: Vec<[usize; 3]> = keys.collect();
        let mut indexes: Vec<usize> = (0..keys.len()).collect();
        indexes.sort_by_key(|index| keys[*index]);
        indexes
    }
}

pub(crate) mod cluster {
    pub use super::root::foreign as recognise;
    pub use crate::cluster::ExternalAddress as Entrance;

    pub mod survival {
        pub use crate::analysis::survival::{Failure as Loss, GroupOutcome as Fate, *};
    }

    pub mod checks {
        pub use crate::analysis::lint::{
            MODEL_RULES as ALL, ModelCheck as Rule, ModelRule as Check, check_cluster as run, check_model as judge,
        };
        pub use crate::cluster::node_ports::{in_use as node_ports, needs_other_range};
        pub use crate::values::is_derived_key as is_derived;
    }
}

pub(crate) mod cluster_image_reference {
    pub use crate::cluster::image_reference::strip_registry as behind;
}

pub(crate) mod cluster_model {
    pub use crate::cluster::model::{
        ModelSource as Road, PodGroup as Team, WorkloadFinding as Fault, WriteQuorum as Acknowledged,
    };
}

pub(crate) mod cluster_naming {
    pub use crate::cluster::naming::{
        MERGED_CONFIG_DIR as JOINED_CONFIG_DIR, external_name as outside, node_directory as node_folder,
    };
}

pub(crate) mod cluster_reach {
    pub use crate::cluster::reach::ExternalEndpoint as Outside;
}

pub(crate) mod diagnostic {
    pub use crate::diagnostic::{Message as Sentence, MessageArg as Gap};

    #[cfg(feature = "chinese")]
    pub mod chinese {
        pub use crate::i18n::chinese::{
            code_description as meaning, translate as said_in_chinese, translate_diagnostics as findings,
            translate_formatted as sentence, *,
        };
    }

    pub mod sentence {
        pub use crate::diagnostic::message::{
            ArgWrapper as Put, DisplayToArg as PutText, Message as Sentence, MessageArg as Gap,
            MessageToArg as PutSentence, *,
        };
    }
}

pub(crate) mod output_json {
    pub use crate::output::json::FileLocation as FilePlace;
}

pub(crate) mod output_manifest {
    pub use crate::output::manifest::TEMPLATE_SOURCE_PREFIX as MARK;
}

pub(crate) mod output_report {
    pub use crate::output::report::Translator as Tongue;
}

pub(crate) mod pipeline {
    pub use crate::pipeline::{
        ChangedObject as Changed, LintReport as Linted, add_chart_origins as in_charts, cluster_without_notes as known,
        try_pass_through as pass_by,
    };
}

pub(crate) mod render {
    pub use crate::render::{SOURCE_PREFIX as SOURCE, TEMPLATE_SOURCE_PREFIX as MARK, shell_quote as shell_word};
}

pub(crate) mod values {
    pub use crate::values::StringMap as Pairs;
}

pub(crate) mod yaml {
    pub use crate::yaml::{parse_bool as flag, parse_int as whole};

    pub mod colon {
        pub fn advice(text: &str) -> Option<&'static str> {
            let wide = text.contains('：').then_some("type `: `, a colon and a space, instead of `：`");
            wide.or(text.contains(':').then_some("put a space behind the colon: `key: value`"))
        }
    }
}

pub(crate) mod yaml_edit {
    pub use crate::yaml::edit::{apply_changes as edited, diff as between};
}
