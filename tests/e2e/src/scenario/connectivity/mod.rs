//! The official clients connect from inside and outside Kubernetes, also after a failover.

pub mod address_unpinned;
pub mod clients;
pub mod coredns;
pub mod host_network;
pub mod load_balancers;
pub mod outside;
pub mod proxies;

use super::SharedMode::{Controller, Dledger};
use super::{Entry, core, full, push};

pub const SCENARIOS: &[Entry] = &[
    push(&coredns::SCENARIO),
    full(&coredns::DIRECTIVES),
    full(&outside::BY_NAME).sharing(Dledger),
    full(&clients::BY_NAME).sharing(Dledger),
    full(&outside::WITH_CONTROLLERS).sharing(Controller),
    full(&outside::BY_ADDRESS),
    full(&clients::BY_ADDRESS),
    full(&clients::EACH_MODE),
    core(&proxies::SCENARIO),
    full(&load_balancers::SCENARIO),
    full(&host_network::SCENARIO),
    full(&address_unpinned::SCENARIO),
];
