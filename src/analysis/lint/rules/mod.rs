//! The lint rules. Each rule is a directory with its checks (`mod.rs`) and its documentation (`doc.md`, `doc.zh.md`).
//!
//! A rule with a model check also has values that violate it (`bad*.yaml`) and values that satisfy it (`good.yaml`).
//! To add a rule, follow `docs/contributing/recipes.md`.

use super::context::LintContext;
use super::manifests::Check;
use super::model::ModelCheck;
use super::server::Server;
use super::settings::ServerConfig;
use crate::diagnostic::Code;

/// The definition of a lint rule: its code, its checks, and the findings that it suppresses.
pub(super) struct Rule {
    /// The rule's number and name, which never change.
    pub(super) code: Code,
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

/// Declares one module for each rule name, and lists the `RULE` of each module in `ALL`.
macro_rules! rules {
    ($($name:ident)+) => {
        $(pub(crate) mod $name;)+

        /// Every rule, sorted by code. Use this constant only at compile time: see `lint::tables`.
        pub(super) const ALL: &[Rule] = &[$($name::RULE),+];
    };
}

rules! {
    // 1xx: Kubernetes objects
    removed_api
    selector_mismatch
    service_name_missing
    object_twice
    object_refused
    quota_rejects_pod
    // 2xx: Name servers
    name_server_single
    join_unfit
    name_server_address
    // 3xx: Servers, their config and their resources
    dledger_message_loss
    unknown_broker_key
    broker_value_type
    derived_broker_key
    ineffective_broker_key
    heap_above_limit
    page_cache_starved
    request_above_limit
    shared_node
    too_few_nodes
    broker_name_clash
    duplicate_node
    implausible_amount
    role_and_id
    slave_without_master
    clusters_mixed
    scaled_by_load
    roles_in_one_pod
    bare_pod
    config_not_read
    config_folder_hidden
    ignored_word
    ignored_variable
    overridden_option
    config_line
    no_heap
    shell_in_front
    time_to_stop
    hook_fails
    ends_at_once
    floating_tag
    versions_apart
    topics_by_mistake
    broker_name_changes
    proxy_without_cluster
    rollout_stuck
    broker_in_deployment
    probe_kills_recovery
    zone_count
    spread_without_selector
    heap_above_request
    unmet_dependency
    // 4xx: Replication and version requirements
    raft_group_size
    peers_mismatch
    standalone_copies
    copies_missing
    version_unfit
    unproven_broker_key
    proxy_unfit
    accounts_unfit
    monitoring_without_metrics
    sync_waits_for_nobody
    modes_exclude
    tls_unfit
    unclean_master
    raft_id
    member_address
    agent_blocked
    agent_disabled
    forwarding_unavailable
    // 5xx: Networking
    unpinned_address
    advertise_mismatch
    node_port_out_of_range
    port_clash
    group_stride_too_small
    node_port_range_changed
    host_alias_without_ip
    load_balancer_unknown
    loopback_address
    inside_address
    node_port_differs
    host_network_names
    roles_behind_service
    proxy_address
    nobody_listens
    metrics_address
    no_http
    broker_address
    policy_blocks_port
    host_port_clash
    proxy_ingress_unfit
    // 6xx: Storage
    storage_ephemeral
    host_path
    log_volume_too_small
    store_too_small
    store_shared
    store_not_writable
    timer_message_loss
    retention_exceeds_volume
    large_deletion_batch
    volume_below_minimum
    // 7xx: Security
    console_without_login
    password_in_config
    acl_without_effect
    accounts_not_kept
    copies_open
    acl_file_unreadable
    default_login
    vulnerable_version
    controller_port_open
    open_load_balancer
    open_node_port
    acl_incomplete
    client_list_ineffective
}
