//! Checks in which clusters a client can skip replication, as rocketmq-spring 2.2.1 asks to.

use std::thread::sleep;
use std::time::{Duration, SystemTime};

use anyhow::Result;

use crate::report::assertion::{Assertion, combine_checks};
use crate::report::measured::Measurements;
use crate::scenario::applications::Applications;
use crate::scenario::harness::{BROKER_GROUP, Harness, log_note};
use crate::scenario::traffic::unix_millis;
use crate::scenario::workload::{Client, Part, Workload};
use crate::scenario::{ROCKETMQ_5, Scenario, faults, processes};
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "acknowledge",
    description: "a master without replicas rejects the sends of Spring 2.2.1 and does not spin, in exactly the modes that \
            the manual names",
    tools: &[ROCKETMQ_5, Tool::Mixture("spring")],
    run,
};

const WORKLOAD: Workload = Workload(&[Part(Client::Spring, &["normal", "batch", "delayed", "transactional"])]);

/// A cluster, and what docs/clients.md and docs/modes.md say about it. `chaos` covers the default cluster.
struct Case {
    settings: &'static str,
    waits_for_replicas: bool,
    spins: bool,
}

const CASES: [Case; 4] = [
    Case { settings: "mode=replicated", waits_for_replicas: true, spins: false },
    Case { settings: "mode=dledger,version=4.9.7,acl.enabled=false", waits_for_replicas: true, spins: false },
    Case { settings: "mode=replicated,version=4.9.7,acl.enabled=false", waits_for_replicas: false, spins: false },
    Case { settings: "mode=controller,agent.enabled=false,acl.enabled=false", waits_for_replicas: false, spins: true },
];

const OUTAGE: Duration = Duration::from_secs(15);

/// A leader without a quorum steps down. Its last transaction check can then spin for a minute, as docs/modes.md says.
const LAST_CHECK_TIME: Duration = Duration::from_mins(1);

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let mut checks = Vec::new();
    for case in &CASES {
        checks.push(check(harness, case, measured)?);
    }
    combine_checks(checks)
}

/// Returns the verdict on one cluster.
fn check(harness: &mut Harness, case: &Case, measured: &mut Measurements) -> Result<Result<()>> {
    let declaration = WORKLOAD.declaration();
    let arguments = ["--set", case.settings, "--set", "broker.jvm.direct=null,broker.resources.limits.memory=4Gi"];
    let arguments = [&arguments[..], &["--set-json", &declaration]].concat();
    let release = harness.install_dedicated_cluster("acknowledge", &arguments, measured)?;
    let mut applications = Applications::start(&release, WORKLOAD)?;
    faults::await_full_group(&release)?;
    applications.await_acknowledgements(Duration::from_mins(2))?;
    applications.history.await_count(10, Duration::from_mins(1))?;

    let (_, master) = faults::await_master(&release, BROKER_GROUP)?;
    let mut replicas = release.pods("broker");
    replicas.retain(|pod| pod.uid != master.uid);
    replicas.iter().try_for_each(|pod| pod.keep_down())?;
    let start_ms = unix_millis(SystemTime::now())?;
    sleep(OUTAGE);
    let written = applications.history.topics_written_during(&(start_ms..unix_millis(SystemTime::now())?))?;

    drop(applications);
    sleep(if case.settings.contains("dledger") { LAST_CHECK_TIME } else { Duration::from_secs(5) });
    let cpu = processes::measure_broker_cpu(&release, Duration::from_secs(5))?;
    let result =
        format!("{}: acknowledged {written:?}; {} uses {:.2} cores", case.settings, cpu.thread_name, cpu.thread);
    log_note(measured, result.clone());
    harness.delete_release(&release)?;
    Ok(combine_checks([
        Assertion::Quorum.check(written.is_empty() == case.waits_for_replicas, || result.clone()),
        Assertion::Resources.check(cpu.is_spinning() == case.spins, || result.clone()),
    ]))
}
