//! The checks of `rmq status`. Each is a directory with its code (`mod.rs`) and documentation (`doc.md`, `doc.zh.md`).
//!
//! They are separate from the lint rules, so that the web UI's first WebAssembly module does not link them.

mod backlog_released;
mod consumer_behind;
mod consumer_stalled;
mod controller_quorum;
mod delivery_blocked;
mod disk_pressure;
mod duplicate_client_id;
mod facts_contradict;
pub(super) mod guard_missing;
mod lag_without_consumer;
mod log_held;
mod messages_failing;
mod multiple_masters;
mod name_servers_disagree;
mod no_master;
mod proxy_down;
mod queue_offsets_differ;
mod replica_out_of_sync;
mod send_queue_waiting;
mod unconsumed_near_deletion;
mod unknown_consumer_group;

use super::outcome::Outcome;
use super::topology::Topology;
use crate::diagnostic::Code;

/// Defines `CODES` and `run` from a list of check modules, each of which has a `CODE` and a `check` function.
macro_rules! rules {
    ($($name:ident)+) => {
        /// The codes of the checks, in ascending order.
        pub const CODES: &[Code] = &[$($name::CODE),+];

        /// Runs every check, in the order of [`CODES`].
        pub(super) fn run(topology: &Topology<'_>) -> Vec<Outcome> {
            let run_check = |code, check: fn(&Topology<'_>, &mut Outcome)| {
                let mut outcome = Outcome::new(code);
                check(topology, &mut outcome);
                outcome
            };
            vec![$(run_check($name::CODE, $name::check)),+]
        }
    };
}

rules! {
    no_master
    multiple_masters
    replica_out_of_sync
    controller_quorum
    name_servers_disagree
    disk_pressure
    send_queue_waiting
    lag_without_consumer
    duplicate_client_id
    consumer_stalled
    consumer_behind
    messages_failing
    unconsumed_near_deletion
    delivery_blocked
    proxy_down
    facts_contradict
    guard_missing
    queue_offsets_differ
    log_held
    backlog_released
    unknown_consumer_group
}
