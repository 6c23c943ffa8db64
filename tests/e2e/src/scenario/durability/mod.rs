//! No acknowledged message is lost to crashes, partitions, power loss or empty volumes.

pub mod acknowledge;
pub mod all_killed;
pub mod chaos;
pub mod controllers;
pub mod idle_epoch;
pub mod idle_queues;
pub mod known_defect;
pub mod leader_killed;
pub mod master_replaced;
pub mod network_cut;
pub mod offsets;
pub mod partitioned;
pub mod power_cut;
pub mod quorum_lost;
pub mod replicated;
pub mod rolling_restart;
pub mod standalone;
pub mod store_emptied;

use super::SharedMode::{Controller, Dledger};
use super::{Entry, connectivity::outside, core, full, push};

pub const SCENARIOS: &[Entry] = &[
    core(&leader_killed::SCENARIO).sharing(Dledger),
    full(&network_cut::SCENARIO).sharing(Dledger),
    full(&rolling_restart::SCENARIO).sharing(Dledger),
    full(&quorum_lost::SCENARIO).sharing(Dledger),
    full(&all_killed::SCENARIO).sharing(Dledger),
    full(&store_emptied::SCENARIO).sharing(Dledger),
    full(&outside::REBOOTED).sharing(Dledger),
    full(&rolling_restart::WITH_CONTROLLERS).sharing(Controller),
    full(&all_killed::WITH_CONTROLLERS).sharing(Controller),
    full(&store_emptied::WITH_CONTROLLERS).sharing(Controller),
    full(&outside::REBOOTED_WITH_CONTROLLERS).sharing(Controller),
    full(&network_cut::PARTITIONED_FROM_CONTROLLERS).sharing(Controller),
    full(&partitioned::NAME_SERVER_PARTITION).sharing(Controller),
    full(&partitioned::BRIEF_PARTITION).sharing(Controller),
    full(&partitioned::PARTITION_UNTIL_FAILOVER).sharing(Controller),
    full(&controllers::STORE_EMPTIED).sharing(Controller),
    full(&controllers::EPOCH_BEHIND).sharing(Controller),
    push(&master_replaced::SCENARIO).sharing(Controller),
    full(&all_killed::NEW_CLUSTER),
    full(&standalone::SCENARIO),
    full(&replicated::SCENARIO),
    core(&offsets::SCENARIO),
    core(&acknowledge::SCENARIO),
    core(&idle_epoch::SCENARIO),
    core(&idle_queues::SCENARIO),
    full(&idle_queues::REPLICATED),
    full(&idle_queues::DLEDGER),
    full(&idle_queues::repaired::SCENARIO),
    core(&power_cut::SCENARIO),
    full(&known_defect::SCENARIO),
    core(&chaos::profiles::SHORT),
    full(&chaos::profiles::WORST_CASES),
    core(&chaos::profiles::SECURED).long(),
    full(&chaos::profiles::TWO_GROUPS).long(),
    full(&chaos::profiles::PEAK_LOAD),
    full(&chaos::profiles::SOAK).long(),
    full(&chaos::profiles::SOAK_OTHERS).long(),
];
