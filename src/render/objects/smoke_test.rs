//! The smoke test, which produces and consumes a message: as a Job, and as a script in the toolbox.

use minijinja::context;

use super::java;
use super::pod::{ContainerSettings, Env, PodSettings};
use super::{Object, workload_object};
use crate::cluster::{Cluster, naming};
use crate::render::shell_quote;

const SCRIPT: &str = include_str!("../../../templates/smoke-test.sh");

/// The seconds between the smoke test script's own timeout and the Job's deadline, so that the script can exit first.
const DEADLINE_MARGIN_SECONDS: u32 = 60;

/// Returns the Job's `activeDeadlineSeconds`.
pub(crate) fn deadline(cluster: &Cluster) -> u32 {
    cluster.smoke_test.timeout.saturating_add(DEADLINE_MARGIN_SECONDS)
}

/// On shared name servers, a topic of the usual name would also have queues in the other clusters.
fn script(cluster: &Cluster) -> String {
    if !cluster.shares_name_servers() {
        return SCRIPT.to_owned();
    }
    SCRIPT.replacen("topic=rmq-smoke-test", &format!("topic=rmq-smoke-test-{}", cluster.release.name), 1)
}

/// Returns the Job's script, preceded by the variables that the toolbox's environment lacks.
pub(super) fn toolbox_script(cluster: &Cluster) -> String {
    format!(
        "POD_UID=$(cat /proc/sys/kernel/random/uuid)\n\
         CLASS_PATH=\"$ROCKETMQ_HOME/conf:$ROCKETMQ_HOME/lib/*\"\nCLUSTER_NAME={}\nTIMEOUT={}\n{}",
        shell_quote(&cluster.cluster_name),
        cluster.smoke_test.timeout,
        script(cluster)
    )
}

/// Returns the Job. `content_hash` is the suffix of its name.
pub(in crate::render) fn smoke_test(cluster: &Cluster, content_hash: &str) -> Object {
    let test = &cluster.smoke_test;
    let settings = PodSettings { grace_period: 5, is_job: true, ..PodSettings::new(&test.process) };
    let env = Env::default()
        .set_from_field("POD_UID", "metadata.uid")
        .set("ROCKETMQ_HOME", &cluster.image.home)
        .set("CLASS_PATH", &java::class_path(cluster))
        .set("NAMESRV_ADDR", &cluster.name_servers.address_list)
        .set("CLUSTER_NAME", &cluster.cluster_name)
        .set("TIMEOUT", &test.timeout.to_string());
    let command = ["/bin/sh", "-c"].map(str::to_owned).to_vec();
    let env = java::with_tool_options(cluster, env);
    let container = ContainerSettings { command, args: vec![script(cluster)], env, ..ContainerSettings::default() };
    let extra_context = context! { deadline => deadline(cluster) };
    let name = naming::smoke_test(&cluster.release.name, content_hash);
    workload_object("smoke-test-job.yaml.j2", cluster, name, settings, container, extra_context)
}
