//! Named sets of rule codes, for callers that treat several rules alike.

use super::rules;
use crate::diagnostic::Code;

/// Manifest rules that report a way to lose acknowledged messages.
pub(crate) const MESSAGE_LOSS_CODES: [Code; 3] =
    [rules::sync_waits_for_nobody::CODE, rules::unclean_master::CODE, rules::store_shared::CODE];

/// Rules whose errors prevent every client from finding a broker.
pub(crate) const BROKER_UNREACHABLE_CODES: [Code; 2] =
    [rules::name_server_address::CODE, rules::loopback_address::CODE];

/// Rules about node ports that the API server rejects.
pub(crate) const REJECTED_NODE_PORT_CODES: [Code; 2] = [rules::node_port_out_of_range::CODE, rules::port_clash::CODE];

/// Rules about the addresses that clients connect to.
pub(super) const CLIENT_ADDRESS_CODES: [Code; 11] = [
    rules::name_server_address::CODE,
    rules::loopback_address::CODE,
    rules::inside_address::CODE,
    rules::node_port_differs::CODE,
    rules::host_network_names::CODE,
    rules::roles_behind_service::CODE,
    rules::proxy_address::CODE,
    rules::nobody_listens::CODE,
    rules::metrics_address::CODE,
    rules::no_http::CODE,
    rules::broker_address::CODE,
];

/// Rules that can report one config line twice: from a model check and from a manifest check.
pub(super) const DEDUPLICATED_CODES: [Code; 4] = [
    rules::unknown_broker_key::CODE,
    rules::broker_value_type::CODE,
    rules::ineffective_broker_key::CODE,
    rules::password_in_config::CODE,
];
