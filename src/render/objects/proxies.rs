//! The proxies.

use minijinja::context;
use serde_json::{Value, json};

use super::java;
use super::logback;
use super::metadata::{Metadata, StringMap, selector, string_map_subtree};
use super::network::ConfigMapFile;
use super::pod::{ContainerSettings, Env, PodSettings};
use super::probe::{ProbeHandler, ProbeHandlers, ProbeTiming, ProbeTimings};
use super::routes::{self, Backend};
use super::{Object, ObjectRenderer, agent, credentials, disruption_budget, network, tls, workload_object};
use crate::cluster::acl_users::PROXY_CACHE_SECONDS;
use crate::cluster::config::SHARED_LIMITS;
use crate::cluster::{Cluster, Proxies, Role, naming};
use crate::diagnostic::Diagnostics;
use crate::render::Component;
use crate::render::broker_config::shared_acl_settings;
use crate::render::builtin_metrics::BuiltinMetrics;
use crate::render::subtree::{port_or_null, subtree};
use crate::rocketmq::keys::{ConfigFile, KeyType};
use crate::rocketmq::ports;
use crate::values::AntiAffinity;

const COMPONENT: Component = Component::Part(Role::Proxy);
const CONFIG_FILE: &str = "rmq-proxy.json";

/// The startup probe is long, because a proxy may have to wait for a broker's crash recovery.
const PROBE_TIMINGS: ProbeTimings = ProbeTimings {
    startup: ProbeTiming { period: 5, timeout: 5, failure_threshold: 720 },
    liveness: ProbeTiming { period: 20, timeout: 5, failure_threshold: 6 },
    readiness: ProbeTiming { period: 3, timeout: 5, failure_threshold: 3 },
};

/// The termination grace period. It includes the preStop delay, during which nodes stop routing to the proxy.
const GRACE_PERIOD_SECONDS: u32 = 60;
/// Delays SIGTERM until the nodes have stopped routing connections to the terminating proxy.
const PRE_STOP_COMMAND: [&str; 2] = ["sleep", "5"];

pub(super) fn render(cluster: &Cluster, renderer: &mut ObjectRenderer) -> Result<(), Diagnostics> {
    let Some(proxies) = &cluster.proxies else { return Ok(()) };
    let name = naming::proxies(&cluster.release.name);
    let settings = ConfigMapFile { name: CONFIG_FILE.to_owned(), text: config_json(cluster, proxies) };
    let mut files = vec![settings, logback::render_config_file(cluster, Role::Proxy, renderer)?];
    let checksum = network::checksum_annotation(&files);
    files.extend(cluster.has_agent().then(|| agent::probe_wrapper_script(cluster, Role::Proxy, "proxy.sh")));
    let meta = Metadata::new(cluster, COMPONENT, config_map_name(cluster)).outlasting_rollout();
    renderer.emit(network::config_map(meta, files)?)?;
    renderer.emit(service(cluster, proxies))?;
    routes::render(cluster, &backend(cluster), &cluster.proxy_publications(), renderer)?;
    renderer.emit(deployment(cluster, proxies, checksum))?;
    if let Some(autoscaler) = autoscaler(cluster, proxies) {
        renderer.emit(autoscaler)?;
    }
    renderer.emit(disruption_budget::build(cluster, COMPONENT, name))
}

/// Returns the text of the proxy's config file, which changes these RocketMQ defaults:
///
/// - The proxy advertises the port that the client connected to. Access through a node port requires this.
/// - The proxy refreshes routes every 3 s instead of every 20 s, to find the new master sooner after a failover.
/// - A push consumer's messages are invisible for 30 s instead of 60 s, unless the proxy renews them. An ordered queue
///   delivers nothing for that long after a broker's response is lost.
/// - The proxy shuts down gRPC after 3 s instead of 30 s. While a terminating proxy keeps its clients' telemetry
///   streams open, other proxies reject those clients as unknown.
fn config_json(cluster: &Cluster, proxies: &Proxies) -> String {
    let mut settings = json!({
        "rocketMQClusterName": cluster.cluster_name,
        "namesrvAddr": &*cluster.name_servers.address_list,
        "proxyMode": "CLUSTER",
        "defaultInvisibleTimeMills": 30_000,
        "grpcServerPort": ports::PROXY_GRPC,
        "grpcShutdownTimeSeconds": 3,
        "useEndpointPortFromRequest": true,
        "remotingListenPort": *proxies.remoting_port,
        "remotingAccessAddr": proxies.remoting_host,
        "topicRouteServiceCacheRefreshSeconds": 3,
    });
    if let Some(settings) = settings.as_object_mut() {
        if cluster.acl.is_some() {
            for (key, value) in ACL_SETTINGS.into_iter().chain(shared_acl_settings(cluster, Role::Proxy)) {
                settings.insert(key.to_owned(), value.into());
            }
        }
        if cluster.acl_sync().is_some() {
            // A proxy answers from an outdated entry while it reloads it, so an idle user's entry must expire soon.
            settings.extend(ACL_CACHE_KEYS.map(|key| (key.to_owned(), PROXY_CACHE_SECONDS.into())));
        }
        settings.extend(tls::proxy_settings(cluster));
        settings.extend(settings_from_values(cluster));
    }
    for (key, value) in BuiltinMetrics::new(cluster).settings() {
        // The port must be a JSON number; the other settings stay strings.
        settings[key] = value.parse::<u16>().map_or_else(|_| value.clone().into(), Into::into);
        if value == "PROM" && cluster.version.needs_numeric_proxy_exporter() {
            settings[key] = 2.into();
        }
    }
    format!("{settings:#}\n")
}

/// Returns the settings that follow the brokers' config, and then those of `proxy.config`.
fn settings_from_values(cluster: &Cluster) -> Vec<(String, Value)> {
    let mut settings: Vec<(String, Value)> = Vec::new();
    for limit in SHARED_LIMITS {
        if let Some(value) = limit.of_brokers(cluster)
            && cluster.stock_default(ConfigFile::Proxy, limit.proxy_key) != Some(&value.to_string())
        {
            settings.push((limit.proxy_key.to_owned(), value.into()));
        }
    }
    if cluster.shares_name_servers() {
        // Proxies exchange their consumer lists through this topic, which must not span two clusters.
        let topic = format!("DefaultHeartBeatSyncerTopic-{}", cluster.release.name);
        settings.push(("heartbeatSyncerTopicName".to_owned(), topic.into()));
    }
    let mut entries = cluster.config_entries(ConfigFile::Proxy);
    if entries.iter().any(|entry| *entry.key == "useDelayLevel") {
        entries.extend(cluster.brokers.config_entry("messageDelayLevel").cloned());
    }
    for entry in entries {
        let text = entry.value.as_str();
        let typed = match cluster.keys.table.key(ConfigFile::Proxy, &entry.key).map(|key| key.kind) {
            Some(KeyType::Bool) => Some(text.eq_ignore_ascii_case("true").into()),
            Some(KeyType::Int | KeyType::Long) => text.parse::<i64>().ok().map(Value::from),
            _ => None,
        };
        settings.push((entry.key.value, typed.unwrap_or_else(|| text.into())));
    }
    settings
}

/// The settings that ingress-nginx needs for RocketMQ's gRPC protocol. A client's calls must reach the proxy that has
/// its telemetry stream, and that stream is long-lived and mostly idle.
const NGINX_SETTINGS: [(&str, &str); 4] = [
    ("upstream-hash-by", "$http_x_mq_client_id"),
    ("proxy-read-timeout", "86400"),
    ("proxy-send-timeout", "86400"),
    ("proxy-body-size", "0"),
];

fn backend(cluster: &Cluster) -> Backend {
    let protocol = ("backend-protocol", if cluster.tls.is_some() { "GRPCS" } else { "GRPC" });
    let mut ingress_annotations = StringMap::new();
    for (name, value) in NGINX_SETTINGS.into_iter().chain([protocol]) {
        ingress_annotations.insert(format!("nginx.ingress.kubernetes.io/{name}"), value.to_owned());
    }
    let service = naming::proxies(&cluster.release.name);
    Backend { role: Role::Proxy, service, port: ports::PROXY_GRPC, ingress_annotations }
}

fn autoscaler(cluster: &Cluster, proxies: &Proxies) -> Option<Object> {
    let autoscaling = &cluster.values.proxy.autoscaling;
    let extra_context = context! {
        min_replicas => *proxies.replicas,
        max_replicas => autoscaling.max_replicas?,
        utilization => autoscaling.target_cpu_utilization,
    };
    let meta = Metadata::new(cluster, COMPONENT, naming::proxies(&cluster.release.name));
    Some(super::object("proxy-autoscaler.yaml.j2", meta, extra_context))
}

/// Returns the `appProtocol` of the gRPC port. Only a Gateway needs to know the protocol. A service mesh that knew it
/// would spread one client's calls over the proxies, and only one of them knows that client.
fn grpc_protocol(cluster: &Cluster) -> &'static str {
    match cluster.proxy_gateway() {
        None => "tcp",
        Some(_) if cluster.requires_tls() => "https",
        Some(_) => "kubernetes.io/h2c",
    }
}

/// With ACL, a proxy fetches users and permissions from the brokers, using its own credentials.
const ACL_SETTINGS: [(&str, &str); 3] = [
    ("authenticationMetadataProvider", "org.apache.rocketmq.proxy.auth.ProxyAuthenticationMetadataProvider"),
    ("authorizationMetadataProvider", "org.apache.rocketmq.proxy.auth.ProxyAuthorizationMetadataProvider"),
    ("enableAclRpcHookForClusterMode", "true"),
];

fn service(cluster: &Cluster, proxies: &Proxies) -> Object {
    let grpc_node_port = proxies.node_port.as_ref().map(|port| **port);
    // The remoting node port equals the listen port.
    let remoting_node_port = grpc_node_port.is_some().then_some(*proxies.remoting_port);
    let extra_context = context! {
        selector => string_map_subtree(selector(cluster, COMPONENT)),
        grpc => ports::PROXY_GRPC,
        grpc_protocol => grpc_protocol(cluster),
        grpc_on_nodes => subtree(port_or_null(grpc_node_port)),
        remoting => *proxies.remoting_port,
        remoting_on_nodes => subtree(port_or_null(remoting_node_port)),
    };
    let meta = Metadata::new(cluster, COMPONENT, naming::proxies(&cluster.release.name));
    network::service(cluster, "proxy-service.yaml.j2", meta, *proxies.service, extra_context)
}

fn config_map_name(cluster: &Cluster) -> String {
    naming::config_map_v2(&naming::proxies(&cluster.release.name), "") + credentials::config_map_suffix(cluster)
}

/// Returns the proxies' Deployment. `checksum` is the Pod annotation that restarts them on a config change.
fn deployment(cluster: &Cluster, proxies: &Proxies, checksum: StringMap) -> Object {
    let name = naming::proxies(&cluster.release.name);
    let settings = PodSettings {
        grace_period: GRACE_PERIOD_SECONDS,
        anti_affinity: AntiAffinity::Preferred,
        annotations: checksum,
        ..PodSettings::new(&proxies.process)
    };
    let extra_context = context! {
        config => config_map_name(cluster),
        replicas => *proxies.replicas,
        is_autoscaled => cluster.values.proxy.autoscaling.max_replicas.is_some(),
    };
    workload_object("proxy-deployment.yaml.j2", cluster, name, settings, container(cluster, proxies), extra_context)
}

fn container(cluster: &Cluster, proxies: &Proxies) -> ContainerSettings {
    let offset_dir_option = "-Drocketmq.client.localOffsetStoreDir=/tmp/offsets".to_owned();
    let options = [offset_dir_option].into_iter().chain(cluster.proxy_processor_option());
    let jvm_args = java::arguments(cluster, &proxies.process, options, "org.apache.rocketmq.proxy.ProxyStartup");
    let readiness = if cluster.has_agent() {
        ProbeHandler::Command(agent::probe_command(cluster, Role::Proxy, "ready"))
    } else {
        ProbeHandler::Port(ports::PROXY_GRPC.into())
    };
    let config_args = ["-pc".to_owned(), format!("{}/{CONFIG_FILE}", credentials::config_dir(cluster, Role::Proxy))];
    let grpc = u32::from(ports::PROXY_GRPC);
    let ports = [("grpc".to_owned(), grpc), ("remoting".to_owned(), u32::from(*proxies.remoting_port))];
    let env = Env::default()
        .set("ROCKETMQ_HOME", &cluster.image.home)
        .set("NAMESRV_ADDR", &cluster.name_servers.address_list)
        .set("CLUSTER_NAME", &cluster.cluster_name)
        .set("REMOTING_PORT", &proxies.remoting_port.to_string());
    ContainerSettings {
        command: vec!["java".to_owned()],
        args: jvm_args.into_iter().chain(config_args).collect(),
        env: agent::with_env(cluster, env),
        ports: ports.into_iter().chain(BuiltinMetrics::new(cluster).port()).collect(),
        probes: Some((ProbeHandlers { readiness, ..ProbeHandlers::tcp(grpc) }, &PROBE_TIMINGS)),
        pre_stop: PRE_STOP_COMMAND.map(str::to_owned).to_vec(),
        ..ContainerSettings::default()
    }
}

const ACL_CACHE_KEYS: [&str; 2] = ["aclCacheExpiredSeconds", "userCacheExpiredSeconds"];
