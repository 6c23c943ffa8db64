//! Checks that a broker group still fails over after a change.

use std::time::{Duration, Instant};

use anyhow::Result;

use crate::release::Release;
use crate::scenario::faults;
use crate::scenario::harness::BROKER_GROUP;
use crate::scenario::traffic::Traffic;

/// How long producers get to find the new master before the old master restarts.
const RESUME_TIME: Duration = Duration::from_secs(15);

/// Kills the master and later restarts it. Records in `notes` whether a replica is elected and producers resume.
///
/// Producers need not resume: with `acknowledge: twoCopies`, a group of two brokers rejects sends while one is down.
pub fn test_failover(
    release: &Release,
    traffic: &mut Traffic,
    broker_count: usize,
    notes: &mut Vec<String>,
) -> Result<()> {
    if broker_count < 2 || !release.has_elections() {
        notes.push("failover: not tested, this cluster has none".to_owned());
        return Ok(());
    }
    let (address, master) = faults::await_master(release, BROKER_GROUP)?;
    traffic.record_fault(&format!("kill -9 {}, the master", master.name))?;
    let killed = Instant::now();
    master.keep_down()?;
    let elected = faults::await_failover(release, BROKER_GROUP, &address);
    if elected.is_ok() {
        let seconds = killed.elapsed().as_secs();
        let has_resumed = traffic.acknowledged_during(RESUME_TIME).is_ok_and(|count| count > 0);
        let sending = if has_resumed { "resumes" } else { "does not resume" };
        notes.push(format!("failover: new master after {seconds} s; sending {sending} while the old master is down"));
    } else {
        notes.push("failover: no new master is elected".to_owned());
    }
    // Let the old master restart before a failed election ends the test.
    master.allow_restart();
    elected?;
    faults::await_healthy(release, BROKER_GROUP, broker_count)?;
    traffic.await_acknowledgements()
}
