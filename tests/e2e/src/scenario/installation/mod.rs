//! Kubernetes accepts every example, and the documented commands start a working cluster.

pub mod apply;
pub mod boot;
pub mod commands;
pub mod copied;
pub mod deployments;
pub mod doc_commands;
pub mod fragments;
pub mod lint;
pub mod load_test;
pub mod manifests;
pub mod tasks;
pub mod topics;

use super::SharedMode::Dledger;
use super::{Entry, core, full, named, push};

pub const SCENARIOS: &[Entry] = &[
    push(&apply::SCENARIO),
    full(&apply::stock::SCENARIO),
    full(&lint::SCENARIO),
    full(&fragments::SCENARIO),
    named(&manifests::SCENARIO),
    named(&commands::SCENARIO),
    push(&boot::SCENARIO).sharing(Dledger),
    full(&copied::SCENARIO),
    core(&doc_commands::README_SCENARIO),
    full(&doc_commands::SCENARIO),
    full(&tasks::SCENARIO),
    full(&topics::SCENARIO),
    full(&load_test::SCENARIO),
    full(&deployments::admission::SCENARIO),
    full(&deployments::quota::SCENARIO),
    full(&deployments::smallest::SCENARIO),
    full(&deployments::gateway::SCENARIO),
    full(&deployments::platform::SCENARIO),
    full(&deployments::platform::VERSION_4),
    full(&deployments::volumes::SCENARIO),
    full(&deployments::shared::SCENARIO),
    full(&deployments::version_4::REPLICATED),
    full(&deployments::version_4::ACL),
    core(&deployments::restored::SCENARIO),
];
