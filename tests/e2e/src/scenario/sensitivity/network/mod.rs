//! Tests the simulated network itself, on which all scenarios with node failures or partitions rely.
//!
//! The Services have no selectors, and the test writes their `EndpointSlices`, so no Pod is needed.

mod dial;
mod faults;
mod fixture;
mod names;
mod routing;

use anyhow::Result;

use crate::report::measured::Measurements;
use crate::scenario::Scenario;
use crate::scenario::harness::Harness;
use fixture::Fixture;

pub const SCENARIO: Scenario = Scenario {
    name: "network",
    description: "Services, node ports and DNS names reach the right endpoints, and nothing else is reachable",
    tools: &[],
    run,
};

fn run(harness: &mut Harness, _: &mut Measurements) -> Result<()> {
    let mut fixture = Fixture::new(&harness.testbed)?;
    routing::check_routing(&fixture)?;
    names::check_name_resolution(&fixture)?;
    faults::check_network_faults(&mut fixture)?;
    harness.testbed.delete_namespace(fixture::NAMESPACE)
}
