//! The benchmarks that need a cluster. `cargo xtask bench --cluster NAME` runs one.

pub mod agent_cost;
pub mod default_clients;
pub mod flush_cost;
pub mod footprint;
pub mod group_avoidance;

use super::SharedMode::Controller;
use super::{
    Entry, availability::forwarding, availability::gaps, durability::chaos, named, observability::status,
    security::acl, storage::retention,
};

pub const SCENARIOS: &[Entry] = &[
    named(&agent_cost::SCENARIO),
    named(&flush_cost::SCENARIO),
    named(&retention::cost::SCENARIO),
    named(&chaos::recovery_cost::SCENARIO),
    named(&acl::clients::THROUGHPUT),
    named(&forwarding::IDLE_COST),
    named(&status::scale::SCENARIO).sharing(Controller),
    named(&footprint::SCENARIO),
    named(&gaps::UNTUNED_BENCHMARK),
    named(&default_clients::SCENARIO),
    named(&group_avoidance::SCENARIO),
];
