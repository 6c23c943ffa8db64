//! The former top-level modules.

pub use crate::analysis::plan;
pub use crate::k8s::{digest, patch as patches, schema as typed};

pub mod coredns {
    pub use crate::clients::coredns::{records_with_addresses as addressed, snippet_with_comments as printed, *};

    pub mod corefile {
        pub use crate::clients::coredns::corefile::{ParseError as Fault, *};
    }

    pub mod distribution {
        pub use crate::clients::coredns::distribution::{DnsConfig as Printed, *};
    }

    pub mod merge {
        pub use crate::clients::coredns::merge::{
            CorefileInput as Live, MergeAction as Job, SourceMap as Places, find_corefile as live, *,
        };
    }

    pub mod remarks {
        pub use crate::clients::coredns::remarks::{POST_CHANGE_NOTES as AFTERWARDS, check_names as remarks, *};
    }
}

pub mod documents {
    pub use crate::k8s::documents::{
        EditedDocument as Written, can_pass_through as is_passable, disabled_template_comment as switched_off,
        is_byte_placeholder as is_stand_in, is_crd as is_definition, is_internal_annotation as is_bookkeeping,
        is_local_config as is_local, is_unrelated as is_foreign, may_contain_config_file as has_settings, *,
    };
}

pub mod editor {
    pub use crate::values::editor::{explicit_values as given, locate as place, *};
}

pub mod foreign {
    pub use crate::analysis::discovery::{
        DATA_LOSS_PREFIX as LOSS, DiscoveredComponent as Part, DisruptionBudget as Budget, EvidenceKind as Sign,
        Inventory as Found, LaunchMethod as Call, ListenPorts as Listens, MAX_PODS as MOST_PODS,
        NodeConstraint as Nodes, ObjectPath as Place, OperatorManaged as Operated, SelectedPods as Counted,
        ShellLine as Line, SplitGroup as Spread, StartCommand as Start, Unclassified as Unsure,
        has_shutdown_hook as calls_for_stop, launch_strings as texts, pre_stop_command as hook,
        required_anti_affinity as required, split_unquoted as unquoted, *,
    };

    pub mod evidence {
        pub use crate::analysis::discovery::evidence::{EvidenceKind as Sign, *};
    }

    pub mod shell {
        pub use crate::analysis::discovery::shell::{Terminator as End, *};
    }

    pub mod volume {
        pub use crate::analysis::discovery::volume::{
            FileSource as Mounted, POD_NAME_PLACEHOLDER as POD, directory_after as entered,
            is_literal_path as is_plain, *,
        };
    }
}

pub mod install {
    pub use crate::render::install_notes::{
        ApplyCommands as Typed, InstallMethod as Way, NodeCommands as Machine, install_methods as ways, *,
    };
}

pub mod lint {
    pub use crate::analysis::lint::{
        LintResult as Judged, SkippedFile as Left, apply_ignores as known, check_acl_file as accounts_file,
        check_manifests as judge, check_missing_api_version as without_version, decode_file as text_of,
        duplicate_workload_finding as stands_twice, is_acl_file as is_accounts_file, is_relevant as belongs,
        root_causes as causes, standalone_config_role as config_alone, *,
    };
}

pub mod machine {
    pub use crate::sys::*;

    pub mod place {
        pub use crate::sys::atomic_write::{
            TEMP_SUFFIX as ENDING, is_temp_file as is_part, parent_dir as folder_of, *,
        };
    }
}

pub mod map {
    pub use crate::output::diagram::{Diagram as Picture, SvgOptions as Look, *};
}

pub mod marked {
    pub use crate::clients::managed_block::{ManagedBlock as Stretch, ManagedBlock as Found, *};
}

pub mod passes {
    pub use crate::post_render::{
        AddedObject as Added, ObjectPlan as Plan, PlannedChange as Planned, Skipped as Left, Trigger as Extent,
        enabled as wanted, *,
    };
}

pub mod reasons {
    pub use crate::render::rationale::{Anchor as At, Annotation as Found, annotate as of, *};
}

pub mod secret {
    pub use crate::diagnostic::redact::{
        TextKind as Text, find_secrets as places, is_secret_name as is_name, is_secret_reference_key as is_group, *,
    };
}

pub mod settings {
    pub use crate::i18n::{Language, Localized as Said};
    pub use crate::k8s::{PortRange, Quantity};
    pub use crate::values::schema::{iter_fields as each, nested_fields_at as fields_below, *};

    pub type Later = &'static [&'static str];

    pub mod format {
        pub use crate::values::schema::format::{FormatError as Refusal, USER_LABEL_KEY as OWN_LABEL_KEY, *};
    }
}

pub mod source {
    pub use crate::diagnostic::source::{LineIndex as Lines, sorted_indexes as in_order, *};
}
