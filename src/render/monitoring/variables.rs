//! The variables of the files in `templates/monitoring/`.

use std::collections::BTreeMap;
use std::fmt::Display;

use crate::cluster::acl_users::SYNC_COMPONENT;
use crate::cluster::retention::Retention;
use crate::cluster::store_size::FULL_PERCENT;
use crate::cluster::{Cluster, Release, Role, naming};
use crate::k8s::digest;
use crate::render::objects::CLAIM_TEMPLATE_NAME;
use crate::render::status_command;
use crate::values::PersistenceType;
use crate::values::schema::format;

const MASTER_COUNTER: &str = "rocketmq_pop_buffer_scan_time_consume_milliseconds_count";
/// The gauge in which a broker's agent counts the repairs that it could not install.
const REPAIRS_GAUGE: &str = "rmq_missing_repairs";
/// The gauges that the agent's cleaner adds, in `Gauges`.
const CLEANER_GAUGE: &str = "rmq_cleaner_idle_seconds";
const HELD_GAUGE: &str = "rmq_log_held_percent";
const DEAD_LETTER_GAUGE: &str = "rmq_dead_letters";
const TRANSACTION_GAUGE: &str = "rmq_open_transaction_seconds";
/// The label that the agent's `ProxyHealth` adds to `rocketmq_proxy_up`.
const PROXY_AGENT_LABEL: &str = "rmq_agent_complete";
/// The disk alert fires this many percentage points below the usage at which a broker rejects messages.
const ALERT_MARGIN_PERCENT: u64 = 5;
/// A disk counts as filling up from this many percentage points below the usage at which deletion starts.
const FILLING_MARGIN_PERCENT: u64 = 15;

/// Values by name. A variable is undefined if the cluster lacks what it describes.
#[derive(Default)]
pub(super) struct Variables(BTreeMap<String, String>);

impl Variables {
    pub(super) fn new(cluster: &Cluster) -> Self {
        let mut variables = Self::default();
        variables.add_release(cluster);
        variables.add_series(cluster);
        variables.add_replicas(cluster);
        variables.add_storage(cluster);
        variables
    }

    pub(super) fn set(&mut self, name: &str, value: &dyn Display) {
        self.0.insert(name.to_owned(), value.to_string());
    }

    /// Replaces each `${name}`, and returns `None` if one is undefined. The inserted values are not expanded again.
    pub(super) fn expand(&self, text: &str) -> Option<String> {
        let mut pieces = text.split("${");
        let mut expanded = pieces.next()?.to_owned();
        for piece in pieces {
            let (name, rest) = piece.split_once('}')?;
            expanded.extend([self.0.get(name)?, rest]);
        }
        Some(expanded)
    }

    fn add_release(&mut self, cluster: &Cluster) {
        let Release { name, namespace } = &cluster.release;
        self.set("release", name);
        self.set("namespace", namespace);
        self.set("hash", &digest::hex(format!("{namespace}/{name}").as_bytes()));
        // Grafana expands this variable.
        self.set("datasource", &"${datasource}");
        let labels = format!("app.kubernetes.io/instance={name}");
        let pods = format!("kubectl -n {namespace} get pods -o wide -l {labels}");
        let logs =
            format!("kubectl -n {namespace} logs --tail=50 --prefix -l {labels},app.kubernetes.io/component=broker");
        let status = status_command(cluster, "rmq");
        self.set("podsCommand", &pods);
        self.set("diagnosisCommand", status.as_ref().unwrap_or(&pods));
        self.set("brokerCommand", status.as_ref().unwrap_or(&logs));
    }

    fn add_series(&mut self, cluster: &Cluster) {
        // The Prometheus Operator names the job after the PodMonitor.
        let job = format!("job=\"{}/{}\"", cluster.release.namespace, naming::monitoring(&cluster.release.name));
        let interval = format::seconds(&cluster.monitoring.pod_monitor.interval).unwrap_or(30);
        // Four intervals tolerate a failed scrape.
        let window = format!("{}s", interval.saturating_mul(4));
        self.set("job", &job);
        self.set("window", &window);
        // After four scrapes of any target, every target has the two samples of a rate, even if one scrape failed.
        // The sum joins the series before and after a change of the label `ready`.
        let scrapes = format!("count_over_time(up{{{job}}}[{}s])", interval.saturating_mul(5));
        self.set("enoughScrapes", &format!("group(sum by (pod, container) ({scrapes}) >= 4)"));
        self.set("masterCounter", &MASTER_COUNTER);
        self.set("masters", &format!("rate({MASTER_COUNTER}{{{job}}}[{window}]) > 0"));
        self.set("oldest", &format!("rocketmq_storage_message_reserve_time_milliseconds{{{job}}}"));
        let delay = &cluster.monitoring.alerts.consumer_delay;
        if let Some(seconds) = format::seconds(delay) {
            self.set("delay", delay);
            self.set("delaySeconds", &seconds);
            self.set("delayScrapes", &(seconds / interval));
            self.set("lookbackSeconds", &seconds.saturating_add(3600));
        }
    }

    fn add_replicas(&mut self, cluster: &Cluster) {
        let replicas = *cluster.brokers.replicas;
        if replicas >= 2 {
            self.set("minReplicas", &2);
        }
        if replicas > 2 {
            self.set("allReplicas", &replicas);
        }
        if cluster.has_agent() {
            self.set("repairsGauge", &REPAIRS_GAUGE);
        }
        if let Some(proxies) = &cluster.proxies {
            self.set("proxies", &*proxies.replicas);
            if cluster.has_agent() {
                self.set("proxyAgentLabel", &PROXY_AGENT_LABEL);
            }
        }
        if cluster.acl_sync().is_some() {
            self.set("syncContainer", &SYNC_COMPONENT);
            self.set("syncDeployment", &naming::acl_sync(&cluster.release.name));
        }
        if let Some(controllers) = cluster.controllers.as_ref().filter(|_| cluster.version.has_controller_metrics()) {
            let role = if cluster.has_embedded_controllers() { Role::NameServer } else { Role::Controller };
            self.set("controllers", &*controllers.replicas);
            self.set("controllerQuorum", &(*controllers.replicas / 2 + 1));
            if *controllers.replicas > 2 {
                self.set("allControllers", &*controllers.replicas);
            }
            self.set("controllerContainer", &role.label());
        }
    }

    /// Counts the last hour's dead letters. An orderly remoting consumer names its group only in the retry topic.
    fn add_new_dead_letters(&mut self) {
        let Some(counter) = self.expand("rocketmq_send_to_dlq_messages_total{${job}}") else { return };
        let recent = format!("({counter} unless {counter} offset 1h) or increase({counter}[1h])");
        let by_group = format!("label_replace({recent}, \"consumer_group\", \"$1\", \"topic\", \"%RETRY%([^+]+)\")");
        self.set("newDeadLetters", &format!("sum by (consumer_group) ({by_group})"));
    }

    fn add_storage(&mut self, cluster: &Cluster) {
        let usage = disk_usage_query(cluster);
        if let Some(usage) = &usage {
            self.set("diskUsage", usage);
        }
        let full_percent = if cluster.keeps_unconsumed() {
            self.set("cleanerGauge", &CLEANER_GAUGE);
            self.set("heldGauge", &HELD_GAUGE);
            self.set("deadLetterGauge", &DEAD_LETTER_GAUGE);
            self.set("transactionGauge", &TRANSACTION_GAUGE);
            FULL_PERCENT
        } else {
            self.add_early_deletion(cluster, usage);
            self.add_new_dead_letters();
            // RocketMQ's `DefaultMessageStore` clamps the key to this range.
            cluster.brokers.config_number("diskSpaceWarningLevelRatio").unwrap_or(90).clamp(35, 90).into()
        };
        self.set("fullPercent", &full_percent);
        self.set("almostFullPercent", &(full_percent - ALERT_MARGIN_PERCENT));
    }

    fn add_early_deletion(&mut self, cluster: &Cluster, usage: Option<String>) {
        let retention = Retention::new(cluster);
        // One deletion batch removes the oldest part of the store. Messages are at risk from four fifths of the age at
        // which that part begins, as a percentage of the oldest message's age.
        let risk_percent = ((100 - retention.batch_percent()) * 4 / 5).max(10);
        let millis = retention.seconds() * 1000;
        self.set("riskPercent", &risk_percent);
        self.set("riskMillis", &(millis / 100 * risk_percent));
        self.set("retentionMillis", &millis);
        self.set("retentionHours", &retention.hours);
        self.set("halfRetentionSeconds", &(retention.seconds() / 2));

        let Some(usage) = usage else { return self.set("orFillingUp", &"") };
        let (usage, percent) = (usage.replace('\n', " "), retention.limit_percent - FILLING_MARGIN_PERCENT);
        // Volume metrics name only the PVC, from which these arguments derive the label `pod`.
        let pod_from_pvc = format!(r#""pod", "$1", "persistentvolumeclaim", "{CLAIM_TEMPLATE_NAME}-(.*)""#);
        self.set("orFillingUp", &format!("\n  or label_replace({usage} > 0.{percent}, {pod_from_pvc})"));
    }
}

/// Returns the query for each broker's disk usage, computed as RocketMQ computes it.
///
/// Returns `None` for `hostPath` and `emptyDir` volumes, because the kubelet reports volume metrics only for PVCs.
fn disk_usage_query(cluster: &Cluster) -> Option<String> {
    let has_pvcs = matches!(cluster.brokers.persistence.r#type, PersistenceType::Claim | PersistenceType::Local);
    if !has_pvcs {
        return None;
    }
    let pod_pattern = format!("{}(-g[0-9]+)?-[0-9]+", naming::broker_group(&cluster.release.name, 0));
    let mut pvc_pattern = naming::claim(CLAIM_TEMPLATE_NAME, &pod_pattern);
    for claim in cluster.brokers.existing_claims.values() {
        pvc_pattern.extend(["|", &claim.replace('.', "[.]")]);
    }
    let matchers = format!("namespace=\"{}\", persistentvolumeclaim=~\"{pvc_pattern}\"", cluster.release.namespace);
    let bytes = |kind: &str| format!("kubelet_volume_stats_{kind}_bytes{{{matchers}}}");
    let (used, free) = (bytes("used"), bytes("available"));
    Some(format!("{used}\n/ ({used} + {free})"))
}
