//! The order in which the manifest checks run. A new rule needs no entry here.
//!
//! `rmq lint` sorts its findings, but `plan` and `survives` print them in the order in which they are reported.

use super::rules;

/// Turns the names of rule modules into a slice of their code numbers.
macro_rules! rule_numbers {
    ($($name:ident)+) => { &[$(rules::$name::CODE.number),+] };
}

/// Rule numbers in execution order. A rule appears once for each of its checks: the nth occurrence runs its nth check.
/// Unlisted checks run afterwards, ordered by code.
pub(super) const RUN_ORDER: &[u16] = rule_numbers! {
    acl_file_unreadable config_not_read acl_without_effect password_in_config
    loopback_address broker_address broker_address broker_address inside_address inside_address proxy_address
    role_and_id slave_without_master slave_without_master sync_waits_for_nobody broker_name_clash broker_name_clash
    broker_name_clash clusters_mixed proxy_without_cluster
    console_without_login default_login default_login
    config_not_read config_not_read config_not_read ends_at_once config_folder_hidden
    unknown_broker_key config_line unknown_broker_key
    config_line config_line config_line
    raft_id raft_id raft_id member_address raft_group_size raft_id raft_id member_address raft_id
    no_heap overridden_option ends_at_once
    name_server_address name_server_address name_server_address
    object_refused object_refused
    removed_api object_refused selector_mismatch service_name_missing object_refused object_refused object_refused
    port_clash
    floating_tag vulnerable_version shared_node name_server_address store_too_small
    store_not_writable
    bare_pod broker_in_deployment roles_in_one_pod roles_in_one_pod scaled_by_load rollout_stuck shared_node
    host_network_names
    nobody_listens nobody_listens nobody_listens roles_behind_service roles_behind_service no_http copies_open
    probe_kills_recovery
    ends_at_once ends_at_once hook_fails hook_fails
    ends_at_once ends_at_once ends_at_once ends_at_once ignored_word ignored_word ignored_word ends_at_once
    shell_in_front shell_in_front time_to_stop
    storage_ephemeral store_shared store_shared
    acl_without_effect accounts_not_kept accounts_not_kept sync_waits_for_nobody modes_exclude ineffective_broker_key
    ineffective_broker_key unclean_master topics_by_mistake metrics_address heap_above_limit sync_waits_for_nobody
    ignored_variable ignored_variable
    floating_tag versions_apart vulnerable_version
};
