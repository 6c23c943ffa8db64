//! Aliases of `rules::*::CODE`.

pub(crate) use super::rules::acl_without_effect::CODE as ACL_WITHOUT_EFFECT;
pub(crate) use super::rules::default_login::CODE as DEFAULT_LOGIN;
pub(crate) use super::rules::hook_fails::CODE as HOOK_FAILS;
pub(crate) use super::rules::host_port_clash::CODE as HOST_PORT_CLASH;
pub(crate) use super::rules::ignored_variable::CODE as IGNORED_VARIABLE;
pub(crate) use super::rules::ignored_word::CODE as IGNORED_WORD;
pub(crate) use super::rules::metrics_address::CODE as METRICS_ADDRESS;
pub(crate) use super::rules::object_refused::CODE as OBJECT_REFUSED;
pub(crate) use super::rules::object_twice::CODE as OBJECT_TWICE;
pub(crate) use super::rules::overridden_option::CODE as OVERRIDDEN_OPTION;
pub(crate) use super::rules::policy_blocks_port::CODE as POLICY_BLOCKS_PORT;
pub(crate) use super::rules::removed_api::CODE as REMOVED_API;
pub(crate) use super::rules::selector_mismatch::CODE as SELECTOR_MISMATCH;
pub(crate) use super::rules::shell_in_front::CODE as SHELL_IN_FRONT;
pub(crate) use super::rules::store_shared::CODE as STORE_SHARED;
pub(crate) use super::rules::sync_waits_for_nobody::CODE as SYNC_WAITS_FOR_NOBODY;
pub(crate) use super::rules::time_to_stop::CODE as TIME_TO_STOP;
pub(crate) use super::rules::unclean_master::CODE as UNCLEAN_MASTER;
