//! Resolves the settings that all components inherit, Gateways, autoscaling and annotations by Service.

use std::collections::{BTreeMap, BTreeSet};

use super::ResolveInput;
use super::conflicts::conflict;
use crate::cluster::{Cluster, Fact, Role};
use crate::diagnostic::{Diagnostic, Diagnostics, Message, code, msg, nearest};
use crate::k8s::mesh;
use crate::values::schema::merge::merge;
use crate::values::{
    AUTOSCALING_FIELDS, Autoscaling, COMMON, GATEWAY_FIELDS, Gateway, INHERITED_KEYS, Inherited, Probes, StringMap,
    Workload,
};
use crate::yaml::{Entry, Mapping, Node, Value, string_map};

const SERVICES_FIELD: &str = "external.loadBalancer.services";

/// Returns a component's settings on top of the top-level ones. They merge like two values files.
pub(super) fn with_inherited(input: &ResolveInput<'_>, section: &str, own: &Workload) -> Workload {
    let (mut merged, mut overlay) = (Mapping::new(), Mapping::new());
    for (top_level_key, key) in INHERITED_KEYS {
        let entry = |value: &Node| Entry { key: key.to_owned(), key_location: None, value: value.clone() };
        if let Some(value) = input.yaml_node_at(top_level_key) {
            merged.insert(entry(value));
        }
        if let Some(value) =
            input.yaml_node_if_declared(&format!("{section}.{key}")).filter(|node| node.value != Value::Null)
        {
            overlay.insert(entry(value));
        }
    }
    if merged.is_empty() {
        return own.clone();
    }
    merge(&mut merged, overlay);
    let Inherited { labels, pod_annotations, node_selector, tolerations, priority_class_name } =
        super::decode_section(&[COMMON], Some(&Node::generated(merged)));
    Workload { labels, pod_annotations, node_selector, tolerations, priority_class_name, ..own.clone() }
}

/// Gives the Kubernetes fragments of a component their source locations, which decoding the values drops.
pub(super) fn restore_locations(input: &ResolveInput<'_>, section: &str, workload: &mut Workload) {
    let mut fragments = vec![("affinity".to_owned(), &mut workload.affinity)];
    if let Some(Probes { startup, liveness, readiness }) = &mut workload.probes {
        fragments.push(("probes.startup".to_owned(), startup));
        fragments.push(("probes.liveness".to_owned(), liveness));
        fragments.push(("probes.readiness".to_owned(), readiness));
    }
    for (key, fragment) in fragments {
        restore_location(fragment, input.yaml_node_if_declared(&format!("{section}.{key}")));
    }

    for (key, list) in [
        ("tolerations", &mut workload.tolerations),
        ("topologySpread", &mut workload.topology_spread),
        ("extraEnv", &mut workload.extra_env),
        ("extraVolumes", &mut workload.extra_volumes),
        ("extraVolumeMounts", &mut workload.extra_volume_mounts),
        ("initContainers", &mut workload.init_containers),
        ("sidecars", &mut workload.sidecars),
    ] {
        let own = input.yaml_node_if_declared(&format!("{section}.{key}")).and_then(Node::as_sequence);
        let written = own.or_else(|| input.yaml_node_if_declared(key)?.as_sequence()).unwrap_or_default();
        for (index, item) in list.iter_mut().enumerate() {
            restore_location(item, written.get(index));
        }
    }
}

fn restore_location(decoded: &mut Node, written: Option<&Node>) {
    match written {
        Some(written) if written.is_same(decoded) => decoded.clone_from(written),
        _ => decoded.location = written.and_then(|node| node.location),
    }
}

/// Reports an annotation that gives several of Argo CD's sync waves the same number.
pub(super) fn check_sync_waves(input: &ResolveInput<'_>, cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let of_brokers = (cluster.groups.len() > 1).then_some("broker.annotations");
    for field in ["commonAnnotations"].into_iter().chain(of_brokers) {
        let wave = input.yaml_node_at(field).and_then(|annotations| annotations.get("argocd.argoproj.io/sync-wave"));
        if let Some(wave) = wave.filter(|wave| wave.value != Value::Null) {
            let message = "this annotation replaces the sync waves, so Argo CD restarts all broker groups at once";
            let warning = Diagnostic::warning(code::CONTRADICTION, message).at(wave.location).path(field);
            diagnostics
                .push(warning.help("remove it; to order RocketMQ among other applications, annotate its Application"));
        }
    }
}

pub(super) fn gateway(input: &ResolveInput<'_>, role: Role) -> Option<Fact<Gateway>> {
    let field = format!("{}.gateway", role.section());
    let gateway: Gateway = super::decode_section(&[GATEWAY_FIELDS], Some(input.yaml_node_if_declared(&field)?));
    (!gateway.host.is_empty()).then(|| input.field_fact(&format!("{field}.host"), gateway))
}

/// Returns `proxy.autoscaling`, which is disabled without `maxReplicas`.
pub(super) fn autoscaling(input: &ResolveInput<'_>) -> Autoscaling {
    super::decode_section(&[AUTOSCALING_FIELDS], input.yaml_node_at("proxy.autoscaling"))
}

pub(super) fn service_annotations(input: &ResolveInput<'_>) -> BTreeMap<String, StringMap> {
    let mut by_service = BTreeMap::new();
    for entry in input.yaml_node_at(SERVICES_FIELD).and_then(Node::as_mapping).into_iter().flatten() {
        if entry.value.value != Value::Null {
            by_service.insert(entry.key.clone(), string_map(entry.value.get("annotations")));
        }
    }
    by_service
}

/// Returns each field that adds brokers, controllers or name servers to a service mesh, with the key that does so.
pub(super) fn mesh_requests(input: &ResolveInput<'_>, cluster: &Cluster) -> Vec<Fact<&'static str>> {
    let mut requests: Vec<Fact<&'static str>> = Vec::new();
    for process in cluster.processes() {
        let Workload { labels, pod_annotations, .. } = &process.workload;
        let is_monitored = matches!(process.role, Role::Broker | Role::Controller | Role::NameServer);
        let Some(key) = mesh::injection_request(labels, pod_annotations).filter(|_| is_monitored) else { continue };

        let (own, shared) =
            if labels.contains_key(key) { ("labels", "commonLabels") } else { ("podAnnotations", "podAnnotations") };
        let own_field = format!("{}.{own}", process.role.section());
        let is_own = input.yaml_node_if_declared(&own_field).is_some_and(|map| map.get(key).is_some());
        let field = if is_own { &own_field } else { shared };
        if requests.iter().all(|request| request.field != field) {
            requests.push(input.multiline_fact(field, key));
        }
    }
    requests
}

pub(super) fn check(input: &ResolveInput<'_>, cluster: &Cluster, diagnostics: &mut Diagnostics) {
    if cluster.proxies.is_some() {
        check_gateway(input, Role::Proxy, diagnostics);
        check_autoscaling(input, cluster, diagnostics);
    }
    if let Some(console) = &cluster.console {
        check_gateway(input, Role::Console, diagnostics);
        if console.has_sessions() && gateway(input, Role::Console).is_some_and(|gateway| gateway.create_route) {
            let message = "logins fail unless the Gateway sends each browser to one RocketMQ Dashboard replica";
            let help = "set `console.replicas: 1`, or configure sticky sessions in your Gateway";
            diagnostics.push(console.replicas.warning(code::CONTRADICTION, message).help(help));
        }
    }
    check_services(input, cluster, diagnostics);
}

fn check_gateway(input: &ResolveInput<'_>, role: Role, diagnostics: &mut Diagnostics) {
    let field = format!("{}.gateway", role.section());
    let Some(node) = input.yaml_node_if_declared(&field) else { return };
    let gateway: Gateway = super::decode_section(&[GATEWAY_FIELDS], Some(node));
    let missing = match (gateway.host.is_empty(), gateway.name.is_empty()) {
        (true, true) if gateway.create_route => return,
        (true, _) => "host",
        (false, true) if gateway.create_route => "name",
        (false, _) => return,
    };
    let message = msg!("`{}` is missing the required field `{}`", field, missing);
    let error = input.multiline_fact(&field, ()).error(code::INVALID_VALUE, message);
    diagnostics
        .push(error.help("a route needs a `host` and the Gateway's `name`; your own route needs only the `host`"));
}

fn check_autoscaling(input: &ResolveInput<'_>, cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let Some(proxies) = &cluster.proxies else { return };
    let section = input.multiline_fact("proxy.autoscaling", ());
    let Some(maximum) = autoscaling(input).max_replicas else {
        if autoscaling(input).min_replicas.is_some() {
            let message = msg!("`{}` is missing the required field `{}`", section.field, "maxReplicas");
            let help = msg!("set `{}: {}` or more", "proxy.autoscaling.maxReplicas", *proxies.replicas);
            diagnostics.push(section.error(code::INVALID_VALUE, message).help(help));
        }
        return;
    };
    let field = input.field_fact("proxy.autoscaling.maxReplicas", ());
    if maximum < *proxies.replicas {
        let error = conflict(&field, &proxies.replicas.field, msg!("the maximum is below the minimum"));
        diagnostics.push(error.help(msg!("set `{}: {}` or more", field.field, *proxies.replicas)));
    }
    let resources = &proxies.process.memory.resources;
    if resources.requests.get("cpu").or(resources.limits.get("cpu")).is_none_or(|cpu| cpu.milli() == 0) {
        let error = conflict(&section, "proxy.resources.requests.cpu", msg!("the autoscaler needs a CPU request"));
        diagnostics.push(error.help(msg!("set `{}`", "proxy.resources.requests.cpu: 500m")));
    }
}

/// A misspelt name would leave a load balancer without its annotations, which can make it public.
fn check_services(input: &ResolveInput<'_>, cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let mut names = BTreeSet::new();
    names.extend(Role::ALL.iter().flat_map(|role| cluster.load_balancers(*role)));
    let Some(first) = names.first() else { return };
    if let Some(unknown) = cluster.resolved().service_annotations.keys().find(|name| !names.contains(*name)) {
        let help = match nearest(unknown, names.iter().map(String::as_str)) {
            Some(name) => Message::suggestion(name),
            None => msg!("use the name of a Service of type `LoadBalancer`, such as `{}`", first),
        };
        let field = input.multiline_fact(&format!("{SERVICES_FIELD}.{unknown}"), ());
        diagnostics.push(field.error(code::INVALID_VALUE, msg!("`{}` names no load balancer", field.field)).help(help));
    }
}
