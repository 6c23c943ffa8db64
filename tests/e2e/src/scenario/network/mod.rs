//! Tests the simulated network itself, on which all scenarios with node failures or partitions rely.
//!
//! The Services have no selectors, and the test writes their EndpointSlices, so no Pod is needed.

mod dial;
mod faults;
mod lab;
mod names;
mod ways;

use anyhow::Result;

use super::stage::Stage;
use super::{Extent, Scenario};
use crate::report::measured::Measured;
use lab::Lab;

pub const SCENARIO: Scenario = Scenario {
    name: "network",
    about: "Services, node ports and DNS names reach the right endpoints, and nothing else is reachable",
    extent: Extent::Always,
    tools: &[],
    run,
};

fn run(stage: &mut Stage, _: &mut Measured) -> Result<()> {
    let mut lab = Lab::new(&stage.world)?;
    ways::prove(&lab)?;
    names::prove(&lab)?;
    faults::prove(&mut lab)?;
    stage.world.delete_namespace(lab::NAMESPACE)
}
