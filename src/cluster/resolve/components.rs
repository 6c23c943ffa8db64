//! Resolves the name servers, proxies, console, metrics, toolbox and smoke test.

use super::brokers::config_entries;
use super::images::mirrored_reference;
use super::{ResolveInput, platform, pod_addresses, resolve_process};
use crate::cluster::{
    Console, Exporter, External, ExternalAddress, Fact, Image, Login, Metrics, Monitoring, NameServers, Process,
    Proxies, Release, Role, SmokeTest, naming,
};
use crate::rocketmq::Version;
use crate::values::{Exposure, ServiceType, Values};

/// The image repository of the official RocketMQ Dashboard.
const DASHBOARD_REPOSITORY: &str = "apacherocketmq/rocketmq-dashboard";

pub(super) fn name_servers(
    input: &ResolveInput<'_>,
    image: &Image,
    release: &Release,
    external: &External,
) -> NameServers {
    let namesrv = &input.values.namesrv;
    let jvm = input.jvm_settings(Role::NameServer, &namesrv.jvm.heap, None, &namesrv.jvm.options);
    let stateful_set = naming::name_servers(&release.name);
    let addresses = match namesrv.replicas {
        0 => namesrv.join.clone(),
        replicas => pod_addresses(input, release, &stateful_set, (replicas, namesrv.port)),
    };
    // `namesrv.join` lists the name servers of another cluster, which brokers also register with.
    let join_address =
        |(index, address): (usize, &String)| input.field_fact(&format!("namesrv.join[{index}]"), address.clone());
    NameServers {
        process: resolve_process(input, Role::NameServer, image.mirrored_and_original(), &namesrv.workload, Some(jvm)),
        replicas: input.field_fact("namesrv.replicas", namesrv.replicas),
        port: input.field_fact("namesrv.port", namesrv.port),
        first_node_port: match *external.exposure {
            Exposure::Inside | Exposure::LoadBalancer => None,
            Exposure::NodePort | Exposure::HostNetwork => Some(input.field_fact("namesrv.nodePort", namesrv.node_port)),
        },
        address_list: addresses.join(";").into(),
        joined: namesrv.join.iter().enumerate().map(join_address).collect(),
        config: config_entries(input, "namesrv.config", &namesrv.config),
    }
}

/// Resolves the proxies; `None` if they are disabled.
pub(super) fn proxies(
    input: &ResolveInput<'_>,
    image: &Image,
    release: &Release,
    external: &External,
) -> Option<Proxies> {
    let proxy = &input.values.proxy;
    let jvm = input.jvm_settings(Role::Proxy, &proxy.jvm.heap, None, &proxy.jvm.options);
    let name = naming::proxies(&release.name);
    let external_address = match proxy.service {
        ServiceType::ClusterIp if proxy.address.is_empty() => None,
        ServiceType::ClusterIp => {
            Some(ExternalAddress { at: name.clone(), address: proxy.address.clone(), is_node: false })
        }
        ServiceType::NodePort => node_port_address(input, &proxy.address),
        ServiceType::LoadBalancer => external.load_balancer_at(&name),
    };
    let service_fqdn = || naming::service_fqdn(&name, &release.namespace, &input.values.dns.cluster_domain);
    let has_node_ports = proxy.service == ServiceType::NodePort;
    proxy.enabled.then(|| Proxies {
        process: resolve_process(input, Role::Proxy, image.mirrored_and_original(), &proxy.workload, Some(jvm)),
        replicas: match proxy.autoscaling.min_replicas {
            Some(minimum) => input.field_fact("proxy.autoscaling.minReplicas", minimum),
            None => input.field_fact("proxy.replicas", proxy.replicas),
        },
        service: input.field_fact("proxy.service", proxy.service),
        node_port: has_node_ports.then(|| input.field_fact("proxy.nodePort", proxy.node_port)),
        remoting_port: match proxy.service {
            ServiceType::ClusterIp | ServiceType::LoadBalancer => {
                input.field_fact("proxy.remotingPort", proxy.remoting_port)
            }
            ServiceType::NodePort => input.field_fact("proxy.remotingNodePort", proxy.remoting_node_port),
        },
        remoting_host: external_address.as_ref().map_or_else(service_fqdn, |external| external.address.clone()),
        entrance: external_address,
        config: config_entries(input, "proxy.config", &proxy.config),
        ingress: (!proxy.ingress.host.is_empty())
            .then(|| input.field_fact("proxy.ingress.host", proxy.ingress.clone())),
        gateway: platform::gateway(input, Role::Proxy, &proxy.gateway),
    })
}

/// Returns `address`, or the address of the first node if `address` is empty. Every node serves every node port.
fn node_port_address(input: &ResolveInput<'_>, address: &str) -> Option<ExternalAddress> {
    let first_node_address = input.values.nodes.first().map_or("", |node| &node.address);
    let address = [address, first_node_address].into_iter().find(|address| !address.is_empty())?;
    let node_name = "any node".to_owned();
    Some(ExternalAddress { at: node_name, address: address.to_owned(), is_node: true })
}

/// Resolves RocketMQ Dashboard, which the values call `console`; `None` if it is disabled.
pub(super) fn console(input: &ResolveInput<'_>, version: &Fact<Version>) -> Option<Console> {
    let console = &input.values.console;
    let dashboard = version.dashboard();
    let origin = if console.image.is_empty() {
        format!("{DASHBOARD_REPOSITORY}:{}", dashboard.version)
    } else {
        console.image.clone()
    };
    console.enabled.then(|| Console {
        replicas: input.field_fact("console.replicas", console.replicas),
        process: resolve_process(
            input,
            Role::Console,
            (mirrored_reference(input, &origin), origin),
            &console.workload,
            None,
        ),
        port: dashboard.port,
        service: input.field_fact("console.service", console.service),
        node_port: (console.node_port != 0).then(|| input.field_fact("console.nodePort", console.node_port)),
        ingress: (!console.ingress.host.is_empty())
            .then(|| input.field_fact("console.ingress.host", console.ingress.clone())),
        gateway: platform::gateway(input, Role::Console, &console.gateway),
        login: console_login(input.values),
        open: console.auth.open,
        accepts_plaintext: console.auth.plaintext,
    })
}

/// Chooses how RocketMQ Dashboard authenticates users.
///
/// With ACL enabled, the only supported login is that of ACL users (`Login::Accounts`). The Dashboard connects to
/// brokers as the administrator, so a user with a separate Dashboard login could read all ACL passwords.
fn console_login(values: &Values) -> Login {
    let auth = &values.console.auth;
    let allows_anonymous_access = auth.open;
    if values.acl.enabled {
        return if allows_anonymous_access { Login::None } else { Login::Accounts };
    }
    if auth.existing_secret.is_empty() { Login::None } else { Login::Users(auth.existing_secret.clone()) }
}

/// Selects the source of metrics: the brokers if this version has built-in metrics, else the exporter if its image is
/// set.
pub(super) fn metrics(input: &ResolveInput<'_>, version: &Fact<Version>) -> Metrics {
    let metrics = &input.values.metrics;
    let exporter_image = &metrics.exporter.image;
    if !metrics.enabled {
        return Metrics::None;
    }
    if version.has_builtin_metrics() {
        return Metrics::Brokers(metrics.port);
    }
    if exporter_image.is_empty() {
        return Metrics::None;
    }
    let image = (mirrored_reference(input, exporter_image), exporter_image.clone());
    let process = resolve_process(input, Role::Exporter, image, &metrics.exporter.workload, None);
    Metrics::Exporter(Box::new(Exporter { process, port: metrics.port }))
}

/// Resolves the Prometheus and Grafana settings. Diagnostics about an object point at its `enabled` key.
pub(super) fn monitoring(input: &ResolveInput<'_>) -> Monitoring {
    let metrics = &input.values.metrics;
    Monitoring {
        port: input.field_fact("metrics.port", metrics.port),
        pod_monitor: input.field_fact("metrics.podMonitor.enabled", metrics.pod_monitor.clone()),
        alerts: input.field_fact("metrics.alerts.enabled", metrics.alerts.clone()),
        dashboard: input.field_fact("metrics.dashboard.enabled", metrics.dashboard.clone()),
    }
}

pub(super) fn toolbox(input: &ResolveInput<'_>, image: &Image) -> Option<Process> {
    let toolbox = &input.values.toolbox;
    toolbox
        .enabled
        .then(|| resolve_process(input, Role::Toolbox, image.mirrored_and_original(), &toolbox.workload, None))
}

pub(super) fn smoke_test(input: &ResolveInput<'_>, image: &Image) -> SmokeTest {
    let smoke_test = &input.values.smoke_test;
    let process = resolve_process(input, Role::SmokeTest, image.mirrored_and_original(), &smoke_test.workload, None);
    SmokeTest { process, timeout: smoke_test.timeout }
}
