//! Brokers keep a message until it is consumed, and operators can recover from full or lost volumes.

pub mod disk_full;
pub mod disk_lost;
pub mod disks_grown;
pub mod node_replaced;
pub mod recovery;
pub mod retention;

use super::{Entry, core, full, push};

pub const SCENARIOS: &[Entry] = &[
    push(&retention::misbehaving::SCENARIO),
    full(&retention::misbehaving::upgraded::SCENARIO),
    core(&retention::CONTROLLER),
    full(&retention::STANDALONE),
    full(&retention::REPLICATED),
    full(&retention::DLEDGER),
    full(&retention::restored::SCENARIO),
    full(&retention::stock::SCENARIO),
    full(&disk_full::SCENARIO),
    full(&disks_grown::SCENARIO),
    full(&disk_lost::SCENARIO),
    full(&node_replaced::SCENARIO),
    core(&recovery::controllers_lost::SCENARIO),
    full(&recovery::behind::SCENARIO),
    full(&recovery::clone::SCENARIO),
];
