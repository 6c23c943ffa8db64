//! The lint rules. Each rule is a directory with its checks (`mod.rs`) and its documentation (`doc.md`, `doc.zh.md`).
//!
//! A rule with a model check also has values that violate it (`bad*.yaml`) and values that satisfy it (`good.yaml`).
//! To add a rule, follow `docs/contributing/recipes.md`.

pub(crate) mod accounts_not_kept;
pub(crate) mod accounts_unfit;
pub(crate) mod acl_file_unreadable;
pub(crate) mod acl_incomplete;
pub(crate) mod acl_without_effect;
pub(crate) mod advertise_mismatch;
pub(crate) mod agent_blocked;
pub(crate) mod agent_disabled;
pub(crate) mod bare_pod;
pub(crate) mod broker_address;
pub(crate) mod broker_in_deployment;
pub(crate) mod broker_name_changes;
pub(crate) mod broker_name_clash;
pub(crate) mod broker_value_type;
pub(crate) mod claims_deleted;
pub(crate) mod cleaner_missing;
pub(crate) mod cleaner_unsupported;
pub(crate) mod client_list_ineffective;
pub(crate) mod clusters_mixed;
pub(crate) mod config_folder_hidden;
pub(crate) mod config_line;
pub(crate) mod config_not_read;
pub(crate) mod console_login_fails;
pub(crate) mod console_without_login;
pub(crate) mod console_without_tls;
pub(crate) mod controller_port_open;
pub(crate) mod copies_missing;
pub(crate) mod copies_open;
pub(crate) mod default_login;
pub(crate) mod derived_broker_key;
pub(crate) mod dledger_message_loss;
pub(crate) mod duplicate_node;
pub(crate) mod ends_at_once;
pub(crate) mod floating_tag;
pub(crate) mod forwarding_unavailable;
pub(crate) mod group_stride_too_small;
pub(crate) mod groups_by_mistake;
pub(crate) mod heap_above_limit;
pub(crate) mod heap_above_request;
pub(crate) mod hook_fails;
pub(crate) mod host_alias_without_ip;
pub(crate) mod host_network_names;
pub(crate) mod host_path;
pub(crate) mod host_port_clash;
pub(crate) mod ignored_variable;
pub(crate) mod ignored_word;
pub(crate) mod implausible_amount;
pub(crate) mod ineffective_broker_key;
pub(crate) mod inside_address;
pub(crate) mod join_unfit;
pub(crate) mod large_deletion_batch;
pub(crate) mod load_balancer_unknown;
pub(crate) mod log_volume_too_small;
pub(crate) mod loopback_address;
pub(crate) mod member_address;
pub(crate) mod metrics_address;
pub(crate) mod modes_exclude;
pub(crate) mod monitoring_without_metrics;
pub(crate) mod name_server_address;
pub(crate) mod name_server_single;
pub(crate) mod no_heap;
pub(crate) mod no_http;
pub(crate) mod nobody_listens;
pub(crate) mod node_port_differs;
pub(crate) mod node_port_out_of_range;
pub(crate) mod node_port_range_changed;
pub(crate) mod object_refused;
pub(crate) mod object_twice;
pub(crate) mod open_load_balancer;
pub(crate) mod open_node_port;
pub(crate) mod overridden_option;
pub(crate) mod page_cache_starved;
pub(crate) mod password_in_config;
pub(crate) mod peers_mismatch;
pub(crate) mod policy_blocks_port;
pub(crate) mod port_clash;
pub(crate) mod probe_kills_recovery;
pub(crate) mod proxy_address;
pub(crate) mod proxy_ingress_unfit;
pub(crate) mod proxy_unfit;
pub(crate) mod proxy_without_cluster;
pub(crate) mod quota_rejects_pod;
pub(crate) mod raft_group_size;
pub(crate) mod raft_id;
pub(crate) mod removed_api;
pub(crate) mod request_above_limit;
pub(crate) mod retention_exceeds_volume;
pub(crate) mod role_and_id;
pub(crate) mod roles_behind_service;
pub(crate) mod roles_in_one_pod;
pub(crate) mod rollout_stuck;
pub(crate) mod scaled_by_load;
pub(crate) mod selector_mismatch;
pub(crate) mod server_in_mesh;
pub(crate) mod service_name_missing;
pub(crate) mod shared_node;
pub(crate) mod shell_in_front;
pub(crate) mod slave_without_master;
pub(crate) mod spread_without_selector;
pub(crate) mod standalone_copies;
pub(crate) mod startup_fails;
pub(crate) mod storage_ephemeral;
pub(crate) mod store_not_writable;
pub(crate) mod store_shared;
pub(crate) mod store_too_small;
pub(crate) mod sync_waits_for_nobody;
pub(crate) mod time_to_stop;
pub(crate) mod timer_message_loss;
pub(crate) mod tls_unfit;
pub(crate) mod too_few_nodes;
pub(crate) mod topics_by_mistake;
pub(crate) mod unclean_master;
pub(crate) mod unknown_broker_key;
pub(crate) mod unmet_dependency;
pub(crate) mod unpinned_address;
pub(crate) mod unproven_broker_key;
pub(crate) mod version_unfit;
pub(crate) mod versions_apart;
pub(crate) mod volume_below_minimum;
pub(crate) mod vulnerable_version;
pub(crate) mod zone_count;

use super::context::LintContext;
use super::manifests::Check;
use super::model::{ModelCheck, ModelRule};
use super::server::Server;
use super::settings::ServerConfig;
use crate::diagnostic::Code;

/// The definition of a lint rule: its code, its checks, and the findings that it suppresses.
pub(super) struct Rule {
    /// The rule's number and name, which never change.
    pub(super) code: Code,
    /// True if the rule warns of lost messages or open access, so that its warnings fail `rmq lint --production`.
    pub(super) blocks_production: bool,
    /// The check that runs on the values, or on the cluster model derived from the input.
    /// `rmq render` runs only model checks.
    pub(super) model_check: Option<ModelCheck>,
    /// The checks of manifests and config files.
    pub(super) manifest_checks: &'static [Check],
    /// The findings of other rules that a finding of this rule makes redundant.
    pub(super) suppresses: &'static [Suppression],
}

/// A code whose findings are hidden, because they are only a consequence of another finding.
#[derive(Clone, Copy)]
pub(super) enum Suppression {
    /// Hides findings with this code anywhere in the file that contains the causing finding.
    InFile(Code),
    /// Hides findings with this code only at the location of the causing finding.
    AtLocation(Code),
}

/// Builds one table for each kind of check. A binary links only the tables that it uses, so the web UI's first module
/// contains the model checks but not the manifest checks.
macro_rules! tables {
    (with_model_check { $($model:ident)+ } manifests_only { $($other:ident)+ }) => {
        /// The rules that have a model check, in the order of their codes.
        pub const MODEL_RULES: &[&ModelRule] =
            &[$(&ModelRule { code: $model::RULE.code, rule: $model::RULE.model_check.unwrap() }),+];
        /// The codes of the rules that apply only to manifests and config files.
        pub const CODES: &[Code] = &[$($other::RULE.code),+];
        pub(super) const MANIFEST_CHECKS: &[&[Check]] =
            &[$($model::RULE.manifest_checks,)+ $($other::RULE.manifest_checks),+];
        /// The number of each rule, with its [`Rule::blocks_production`].
        pub(super) const BLOCKS_PRODUCTION: &[(u16, bool)] = &[
            $(($model::CODE.number, $model::RULE.blocks_production),)+
            $(($other::CODE.number, $other::RULE.blocks_production)),+
        ];
        /// The number of each rule, with the findings that it suppresses.
        pub(super) const SUPPRESSIONS: &[(u16, &[Suppression])] =
            &[$(($model::CODE.number, $model::RULE.suppresses),)+ $(($other::CODE.number, $other::RULE.suppresses)),+];
        $(const _: () = assert!($other::RULE.model_check.is_none(), "list this rule under `with_model_check`");)+
    };
}

// Each list is sorted by code.
tables! {
    with_model_check {
        name_server_single join_unfit
        dledger_message_loss unknown_broker_key broker_value_type derived_broker_key ineffective_broker_key
        heap_above_limit page_cache_starved request_above_limit shared_node too_few_nodes broker_name_clash
        duplicate_node implausible_amount ignored_variable zone_count spread_without_selector heap_above_request unmet_dependency
        server_in_mesh startup_fails groups_by_mistake
        raft_group_size peers_mismatch standalone_copies copies_missing version_unfit unproven_broker_key proxy_unfit
        accounts_unfit monitoring_without_metrics tls_unfit unclean_master agent_blocked agent_disabled
        forwarding_unavailable
        unpinned_address advertise_mismatch node_port_out_of_range port_clash group_stride_too_small
        node_port_range_changed host_alias_without_ip load_balancer_unknown proxy_ingress_unfit
        storage_ephemeral host_path log_volume_too_small store_too_small timer_message_loss retention_exceeds_volume
        large_deletion_batch volume_below_minimum cleaner_unsupported
        console_without_login password_in_config default_login vulnerable_version controller_port_open
        open_load_balancer open_node_port acl_incomplete client_list_ineffective console_without_tls
    }
    manifests_only {
        removed_api selector_mismatch service_name_missing object_twice object_refused quota_rejects_pod
        name_server_address
        role_and_id slave_without_master clusters_mixed scaled_by_load roles_in_one_pod bare_pod config_not_read
        config_folder_hidden ignored_word overridden_option config_line no_heap shell_in_front
        time_to_stop hook_fails ends_at_once floating_tag versions_apart topics_by_mistake broker_name_changes
        proxy_without_cluster rollout_stuck broker_in_deployment probe_kills_recovery console_login_fails claims_deleted
        sync_waits_for_nobody modes_exclude raft_id member_address
        loopback_address inside_address node_port_differs host_network_names roles_behind_service proxy_address
        nobody_listens metrics_address no_http broker_address policy_blocks_port host_port_clash
        store_shared store_not_writable cleaner_missing
        acl_without_effect accounts_not_kept copies_open acl_file_unreadable
    }
}
