//! Producers and consumers resume within the documented time after a failure or a restart.

pub mod agent_off;
pub mod brokers_gone;
pub mod consumer_reconnected;
pub mod controller_frozen;
pub mod endurance;
pub mod forwarding;
pub mod frozen;
pub mod full_load;
pub mod gaps;
pub mod native_libraries;
pub mod placement;
pub mod proxy_restart;
pub mod responses_lost;
pub mod survives;
pub mod two_groups;
pub mod zones;

use super::SharedMode::{Controller, Dledger};
use super::{Entry, core, full};

pub const SCENARIOS: &[Entry] = &[
    full(&brokers_gone::SCENARIO).sharing(Dledger),
    // This leaves several name servers on one node, so no later scenario can reuse the cluster.
    full(&placement::DRAIN).sharing(Dledger),
    full(&consumer_reconnected::SCENARIO).sharing(Controller),
    full(&full_load::SCENARIO).sharing(Controller),
    core(&survives::SCENARIO),
    core(&zones::SCENARIO),
    full(&placement::MORE_BROKERS_THAN_NODES),
    full(&gaps::SCENARIO).long(),
    core(&forwarding::ONCE),
    full(&forwarding::SECURED).long(),
    full(&forwarding::KILLED),
    core(&proxy_restart::SCENARIO),
    core(&responses_lost::SCENARIO),
    core(&agent_off::SCENARIO),
    full(&agent_off::OTHER_MODES),
    full(&controller_frozen::SCENARIO),
    full(&frozen::SCENARIO),
    full(&two_groups::SCENARIO),
    full(&native_libraries::SCENARIO),
    full(&endurance::SCENARIO).long(),
];
