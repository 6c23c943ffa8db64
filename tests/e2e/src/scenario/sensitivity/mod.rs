//! The simulated network behaves like a real one, and the tests detect deliberately broken manifests.

pub mod cluster_checks;
pub mod mutants;
pub mod network;

use super::SharedMode::{Controller, Dledger};
use super::{Entry, full, push};

pub const SCENARIOS: &[Entry] = &[
    push(&network::SCENARIO),
    full(&mutants::SCENARIO).sharing(Dledger),
    full(&mutants::WITH_CONTROLLERS).sharing(Controller),
    full(&mutants::security::SCENARIO),
];
