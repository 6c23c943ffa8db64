//! ACL and TLS reject unauthorized clients, also while users and certificates change.

pub mod accounts;
pub mod acl;
pub mod agent_in_image;
pub mod credential_rotation;
pub mod production;
pub mod production_limits;
pub mod teams;
pub mod tls_switched;

use super::{Entry, core, full, push};

pub const SCENARIOS: &[Entry] = &[
    full(&accounts::SCENARIO),
    full(&acl::defaults::SCENARIO),
    push(&acl::matrix::SCENARIO),
    full(&acl::matrix::WHILE_FORWARDING),
    full(&acl::clients::SCENARIO),
    full(&acl::reinstalled::SCENARIO),
    full(&acl::ports::UPGRADED),
    full(&acl::ports::MODES),
    full(&acl::ports::GUESTS),
    full(&acl::translated::SCENARIO),
    full(&acl::sync::SCENARIO),
    full(&acl::sync::BY_HELM),
    full(&acl::new_brokers::SCENARIO),
    full(&acl::rollouts::ENABLED),
    core(&production::SCENARIO),
    full(&production_limits::SCENARIO),
    full(&agent_in_image::SCENARIO),
    full(&credential_rotation::SCENARIO),
    full(&tls_switched::SCENARIO),
    core(&teams::SCENARIO),
];
