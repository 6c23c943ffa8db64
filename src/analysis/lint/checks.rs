//! Aliases of items in `lint` and of `rules::*::CODE`.

#![expect(unused_imports, reason = "not every alias has a caller")]

pub(crate) use super::code_sets::REJECTED_NODE_PORTS as REFUSED_NODE_PORTS;
pub(crate) use super::rules::broker_name_clash::CODE as TWINS;
pub(crate) use super::rules::broker_value_type::CODE as BROKER_VALUE_TYPE;
pub(crate) use super::rules::console_without_login::CODE as CONSOLE_WITHOUT_LOGIN;
pub(crate) use super::rules::copies_missing::CODE as COPIES_MISSING;
pub(crate) use super::rules::dledger_message_loss::CODE as DLEDGER_MESSAGE_LOSS;
pub(crate) use super::rules::heap_above_limit::CODE as HEAP_ABOVE_LIMIT;
pub(crate) use super::rules::ineffective_broker_key::CODE as INEFFECTIVE_KEY;
pub(crate) use super::rules::password_in_config::CODE as PASSWORD_IN_CONFIG;
pub(crate) use super::rules::raft_group_size::CODE as RAFT_GROUP_SIZE;
pub(crate) use super::rules::request_above_limit::CODE as REQUEST_ABOVE_LIMIT;
pub(crate) use super::rules::shared_node::CODE as SHARED_NODE;
pub(crate) use super::rules::storage_ephemeral::CODE as STORAGE_EPHEMERAL;
pub(crate) use super::rules::unknown_broker_key::CODE as UNKNOWN_KEY;
pub(crate) use super::rules::unproven_broker_key::CODE as UNPROVEN_KEY;
pub(crate) use super::rules::version_unfit::CODE as VERSION_UNFIT;
pub use super::{
    MODEL_RULES as ALL, ModelCheck as Rule, ModelRule as Check, check_cluster as run, check_model as judge,
};
pub(crate) use super::{describe_absence as absent, describe_expected as expected, redacted_key as shown_key};
