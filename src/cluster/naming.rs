//! All object names and DNS names of a cluster, with one function for each.
//!
//! **Invariant:** no name depends on the number of groups or replicas, so scaling renames nothing.

/// The longest StatefulSet name whose Pods still get a valid `controller-revision-hash` label.
pub(crate) const STATEFUL_SET_NAME_LIMIT: usize = 52;

/// The maximum length of a DNS label, and therefore of a Service name, a label value and a Job name.
pub(crate) const LABEL_LIMIT: usize = 63;

/// The mount path of the config files.
pub(crate) const CONFIG_DIR: &str = "/etc/rocketmq";

/// The mount path of the config files after an init container has merged them with Secrets.
pub(crate) const MERGED_CONFIG_DIR: &str = "/run/rocketmq";

/// The default mount path of the agent.
pub(crate) const AGENT_DIR: &str = "/opt/rmq-agent";

/// The default mount path of the `store` volume.
pub(crate) const STORE_DIR: &str = "/home/rocketmq/store";

/// The default name of the agent's volume.
pub(crate) const AGENT_VOLUME: &str = "rmq-agent";
/// The init container of `broker.rebuild`.
pub(crate) const REBUILD_CONTAINER: &str = "rebuild";
/// The init container of `agent.inImage`.
pub(crate) const IMAGE_CHECK_CONTAINER: &str = "check-image";
/// The init container that stops a Pod in another namespace, and its variable with the expected one.
pub(crate) const NAMESPACE_CHECK_CONTAINER: &str = "rmq-namespace";
pub(crate) const RENDERED_FOR_VARIABLE: &str = "RENDERED_FOR";
/// The label by which a Job selects its Pods. Its value is the Job's name.
pub(crate) const JOB_LABEL: &str = "rmq.dev/job";
/// The volume with the toolbox's scripts.
pub(crate) const SCRIPTS_VOLUME: &str = "rmq-scripts";

/// The file name of the agent's jar.
pub(crate) const AGENT_JAR: &str = "rmq-agent.jar";
/// The jar with the second half of the agent. The `Class-Path` of the first jar names it.
pub(crate) const SECOND_AGENT_JAR: &str = "rmq-agent-2.jar";

/// The agent's main class, which starts a name server.
pub(crate) const AGENT_MAIN_CLASS: &str = "dev.rmq.agent.Launcher";

/// Marks the Pods of servers that would load the agent, but have `agent.enabled: false`.
pub(crate) const NO_AGENT_ANNOTATION: &str = "rmq.dev/agent-disabled";

/// Marks a jar's ConfigMap that is applied separately from the other manifests (`agent.embed: false`).
pub(crate) const SEPARATE_JAR_ANNOTATION: &str = "rmq.dev/applied-separately";

/// The default name of the ACL provider's volume.
pub(crate) const ACL_PROVIDER_VOLUME: &str = "rmq-acl";

/// The file name of the ACL provider's jar.
pub(crate) const ACL_PROVIDER_JAR: &str = "rmq-acl.jar";

/// The volume with the CA certificate. The kubelet names it in its event if `ca.crt` is missing.
pub(crate) const CA_VOLUME: &str = "ca-for-tls-verify";

/// The mount path of the CA certificate.
pub(crate) const CA_DIR: &str = "/run/tls-ca";

/// The environment variable that gives the agent the path of the CA certificate.
pub(crate) const CA_VARIABLE: &str = "RMQ_TLS_CA";

/// The name suffix of a workload's ConfigMap, if the workload's probes use the Java agent.
///
/// Earlier `rmq` releases stored probe scripts in the ConfigMap without this suffix. Running Pods still execute those
/// scripts, so an upgrade must create a new ConfigMap instead of changing the old one.
pub(crate) const CONFIG_MAP_V2_SUFFIX: &str = "-v2";

/// The name suffix of the brokers' and proxies' ConfigMaps with ACL. A Pod of an open cluster that restarts during an
/// upgrade must not load that config.
pub(crate) const CONFIG_MAP_ACL_SUFFIX: &str = "-acl";

/// The length of the content hash in a Job's name.
pub(crate) const CONTENT_HASH_LENGTH: usize = 6;

/// Defines functions that append a fixed suffix to the release name.
macro_rules! suffixed {
    ($($(#[doc = $doc:literal])+ $name:ident = $suffix:literal;)+) => {$(
        $(#[doc = $doc])+
        pub fn $name(release: &str) -> String {
            [release, $suffix].concat()
        }
    )+};
}

suffixed! {
    /// Returns the name of the name server StatefulSet.
    name_servers = "-namesrv";
    /// Returns the name of the controller StatefulSet.
    controllers = "-controller";
    /// Returns the name of the proxy Deployment and Service.
    proxies = "-proxy";
    /// Returns the name of the console Deployment and Service.
    console = "-console";
    /// Returns the name of the Service that Prometheus scrapes.
    metrics = "-broker-metrics";
    /// Returns the name of the PodMonitor and the PrometheusRule. The `job` label of every series derives from it.
    monitoring = "";
    /// Returns the name of the cert-manager Certificate and its Secret.
    certificate = "-tls";
    /// Returns the name of the ConfigMap with the Grafana dashboard.
    dashboard = "-dashboard";
    /// Returns the name of the exporter Deployment.
    exporter = "-exporter";
    /// Returns the name of the headless Service of all Pods.
    members = "-members";
    /// Returns the name of the toolbox Deployment.
    toolbox = "-toolbox";
}

/// Returns the name of the ACL sync's Deployment and ConfigMap.
pub(crate) fn acl_sync(release: &str) -> String {
    format!("{release}-acl-sync")
}

/// Returns the name of the Secrets Job's ServiceAccount, its Role and their binding.
pub(crate) fn secrets_account(release: &str) -> String {
    format!("{release}-secrets")
}

/// Returns the name of the Job that creates Secrets. A Job is immutable, so its name includes a content hash.
pub(crate) fn secrets_job(release: &str, content_hash: &str) -> String {
    format!("{release}-secrets-{content_hash}")
}

/// Returns the name of the administrator's generated Secret.
pub(crate) fn admin_secret(release: &str) -> String {
    format!("{release}-admin")
}

/// Returns the name of a user's generated Secret. If the user name must be rewritten, a hash keeps the result unique.
pub(crate) fn user_secret(release: &str, user: &str) -> String {
    let name = user.to_ascii_lowercase().replace(['_', '.'], "-");
    if name == user && !name.ends_with('-') {
        return format!("{release}-user-{name}");
    }
    format!("{release}-user-{name}-{:.CONTENT_HASH_LENGTH$}", crate::k8s::digest::hex(user.as_bytes()))
}

/// Returns the name of a broker group's StatefulSet. The first group has no index in its name.
pub(crate) fn broker_group(release: &str, group: u32) -> String {
    match group {
        0 => format!("{release}-broker"),
        _ => format!("{release}-broker-g{group}"),
    }
}

/// Returns the name of a StatefulSet's Pod.
pub(crate) fn pod(stateful_set: &str, ordinal: u32) -> String {
    format!("{stateful_set}-{ordinal}")
}

/// Returns the name of a StatefulSet's headless Service.
pub(crate) fn headless(stateful_set: &str) -> String {
    format!("{stateful_set}-headless")
}

/// Returns the name of a StatefulSet's ConfigMap. `suffix` is empty, or a suffix that names the replication mode.
///
/// The mode is part of the StatefulSet's immutable selector, so the API server rejects a mode change. A separate
/// ConfigMap per mode keeps such a failed apply from overwriting the config of the running Pods.
pub(crate) fn config(stateful_set: &str, suffix: &str) -> String {
    let separator = if suffix.is_empty() { "" } else { "-" };
    format!("{stateful_set}-config{separator}{suffix}")
}

/// Returns the ConfigMap name for a workload whose probes use the agent. `suffix` has the same meaning as in
/// [`config`].
pub(crate) fn config_map_v2(workload: &str, suffix: &str) -> String {
    config(workload, suffix) + CONFIG_MAP_V2_SUFFIX
}

/// Returns the name of the Dashboard's or the exporter's ConfigMap. The suffix avoids ConfigMaps that users mount.
pub(crate) fn spring_boot_config_map(deployment: &str) -> String {
    format!("{deployment}-rmq-config")
}

/// Returns the name of the agent's ConfigMap. The ConfigMap is immutable, so its name includes a content hash.
pub(crate) fn agent_config_map(release: &str, content_hash: &str) -> String {
    format!("{release}-agent-{content_hash:.10}")
}

/// Returns the name of the ConfigMap with the agent's second jar.
pub(crate) fn second_agent_config_map(first: &str) -> String {
    format!("{first}-2")
}

/// Returns the name of the ACL provider's ConfigMap, which is immutable like the agent's.
pub(crate) fn acl_provider_config_map(release: &str, content_hash: &str) -> String {
    format!("{release}-acl-{content_hash:.10}")
}

/// Returns the name of the smoke test Job. A Job is immutable, so its name includes a content hash.
pub(crate) fn smoke_test(release: &str, content_hash: &str) -> String {
    format!("{release}-smoke-test-{content_hash}")
}

/// Returns the name of the Job that creates topics. A Job is immutable, so its name includes a content hash.
pub(crate) fn topics(release: &str, content_hash: &str) -> String {
    format!("{release}-topics-{content_hash}")
}

/// The component label and the agent command of the Deployment that applies each change of the topics and groups.
pub(crate) const TOPIC_SYNC: &str = "topic-sync";

/// The consumer group in which the topic sync records what it has applied.
pub(crate) const TOPIC_SYNC_GROUP: &str = "CID_RMQ_SYS_TOPIC_SYNC";

/// Returns the name of the topic sync's Deployment.
pub(crate) fn topic_sync(release: &str) -> String {
    format!("{release}-{TOPIC_SYNC}")
}

/// Returns the name of the PVC that a StatefulSet creates for one Pod.
pub(crate) fn claim(claim_template: &str, pod: &str) -> String {
    format!("{claim_template}-{pod}")
}

/// Returns the name of a Pod's local PV. PVs are cluster-scoped, so the name includes the namespace.
pub(crate) fn local_volume(namespace: &str, pod: &str) -> String {
    format!("{namespace}-{pod}-store")
}

/// Returns the DNS name that a headless Service gives a Pod.
pub(crate) fn pod_fqdn(pod: &str, headless: &str, namespace: &str, cluster_domain: &str) -> String {
    format!("{pod}.{headless}.{namespace}.svc.{cluster_domain}")
}

/// Returns the DNS name of a Service.
pub(crate) fn service_fqdn(service: &str, namespace: &str, cluster_domain: &str) -> String {
    format!("{service}.{namespace}.svc.{cluster_domain}")
}

/// Returns the DNS name of a Pod for external clients.
pub(crate) fn external_name(pod: &str, domain: &str) -> String {
    if domain.is_empty() { pod.to_owned() } else { format!("{pod}.{domain}") }
}

/// Returns the path of a Pod's store directory on its node.
pub(crate) fn node_directory(base_dir: &str, namespace: &str, pod: &str) -> String {
    format!("{}/{namespace}/{pod}", base_dir.trim_end_matches('/'))
}
