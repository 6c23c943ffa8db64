//! Two clusters on the same name servers.

use anyhow::{Result, ensure};

use super::{SMALLEST, TIMEOUT, documented_values, toolbox_output};
use crate::release::{NAME_SERVER_PORT, Release};
use crate::report::measured::Measurements;
use crate::rocketmq::cluster::Cluster;
use crate::scenario::harness::{BROKER_GROUP, Harness, await_groups, check_smoke_test};
use crate::scenario::installation::topics::await_topics_created;
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{ROCKETMQ_5, Scenario, faults, observability::status};

pub const SCENARIO: Scenario = Scenario {
    name: "shared-name-servers",
    description: "a cluster without name servers joins another and fails over; each keeps its topics to itself",
    tools: &[ROCKETMQ_5],
    run,
};

const GUEST_GROUP: &str = "billing-broker";
const GUESTS: &str = "namesrv.guests[0]=billing-members.billing.svc.cluster.local";

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let testbed = &harness.testbed;
    let host = Release::install(testbed, "mq", &["--set", SMALLEST, "--set", GUESTS])?;
    await_groups(&host, &[BROKER_GROUP], 1, measured)?;
    let mut guest = Release::prepare(testbed, "billing", &[], |_| Ok(()))?;
    guest.name = "billing";
    let values = documented_values(testbed, "docs/clients.md", "shared")?;
    let settings = "console.enabled=false,topics[0].name=invoices,controller.config.controllerThreadPoolNums=7";
    let guest = guest.upgrade(&["-f", &values, "--set", settings])?;
    await_topics_created(&guest)?;
    ensure!(guest.pods("namesrv").is_empty(), "the second cluster has name servers");
    let printed = toolbox_output(
        &guest,
        "sh mqadmin getControllerConfig -a billing-controller-0.billing-controller-headless:9878",
    )?;
    ensure!(
        printed.replace(' ', "").contains("controllerThreadPoolNums=7"),
        "`controller.config` has no effect: {printed}"
    );
    let host = host.upgrade(&["--set", "topics[0].name=orders"])?;
    await_topics_created(&host)?;
    for (release, topic, group) in [(&host, "orders", BROKER_GROUP), (&guest, "invoices", GUEST_GROUP)] {
        let route = Cluster::topic_route(host.pod_address("namesrv", NAME_SERVER_PORT)?, topic)?;
        ensure!(route == [group], "{topic} is on {route:?}");
        check_smoke_test(release)?;
        status::expect_healthy(release, measured)?;
    }
    let restart_counts = faults::pod_restart_counts(&host);
    let client = ClientKind::direct_user(&host, guest.application_credentials()?);
    let mut traffic = Traffic::connect_to_topic(&host, "invoices", &client)?.start_workload()?;
    traffic.await_acknowledgements()?;
    traffic.record_fault("the second cluster's master is killed")?;
    let master = host.with_admin_client(|cluster| cluster.wait_for_master(GUEST_GROUP, None, TIMEOUT))?;
    let pod = guest.pod_advertising(&master)?;
    pod.keep_down()?;
    traffic.await_acknowledgements()?;
    traffic.verify(measured)?;
    faults::ensure_no_restart(&host, &restart_counts)?;
    harness.delete_release(&guest)?;
    harness.delete_release(&host)
}
