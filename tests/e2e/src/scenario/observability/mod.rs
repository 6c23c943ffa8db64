//! Alerts, `rmq status` and `rmq explain` name each injected fault, and none on a healthy cluster.

pub mod alerts;
pub mod startup_failures;
pub mod status;

use super::{Entry, core, full};

pub const SCENARIOS: &[Entry] = &[
    full(&alerts::SERIES_SCENARIO),
    core(&alerts::SCENARIO),
    core(&status::SCENARIO),
    full(&status::OTHER_CHART),
    full(&startup_failures::SCENARIO),
];
