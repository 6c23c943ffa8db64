//! Resolves the settings that all components inherit, Gateways, autoscaling and annotations by Service.

use std::collections::BTreeSet;

use super::ResolveInput;
use super::conflicts::conflict;
use crate::cluster::{Cluster, Fact, Role};
use crate::diagnostic::{Diagnostic, Diagnostics, Edit, Message, code, msg, nearest};
use crate::k8s::mesh;
use crate::values::{Gateway, Probes, StringMap, Workload};
use crate::yaml::{Node, Value};

const SERVICES_FIELD: &str = "external.loadBalancer.services";

/// Returns a component's settings on top of the top-level ones. They merge like two values files.
pub(super) fn with_inherited(input: &ResolveInput<'_>, section: &str, own: &Workload) -> Workload {
    let shared = input.values;
    let merge = |key: &str, shared: &StringMap, own: &StringMap| {
        // A `null` in the component's map removes the inherited entry.
        let written = input.yaml_node_if_declared(&format!("{section}.{key}"));
        let mut merged = shared.clone();
        merged.retain(|name, _| written.is_none_or(|map| map.get(name).is_none()));
        merged.extend(own.clone());
        merged
    };
    let mut workload = own.clone();
    workload.labels = merge("labels", &shared.common_labels, &own.labels);
    workload.pod_annotations = merge("podAnnotations", &shared.pod_annotations, &own.pod_annotations);
    workload.node_selector = merge("nodeSelector", &shared.node_selector, &own.node_selector);
    if !input.loaded.is_set(&format!("{section}.tolerations")) {
        workload.tolerations.clone_from(&shared.tolerations);
    }
    if !input.loaded.is_set(&format!("{section}.priorityClassName")) {
        workload.priority_class_name.clone_from(&shared.priority_class_name);
    }
    workload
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

/// Returns a component's Gateway, if it has a host.
pub(super) fn gateway(input: &ResolveInput<'_>, role: Role, gateway: &Gateway) -> Option<Fact<Gateway>> {
    (!gateway.host.is_empty()).then(|| input.field_fact(&format!("{}.gateway.host", role.section()), gateway.clone()))
}

/// Returns the key that adds a component's Pods to a service mesh, at the field that has it.
pub(super) fn mesh_request(input: &ResolveInput<'_>, section: &str, workload: &Workload) -> Option<Fact<&'static str>> {
    let Workload { labels, pod_annotations, .. } = workload;
    let key = mesh::injection_request(labels, pod_annotations)?;
    let (own, shared) =
        if labels.contains_key(key) { ("labels", "commonLabels") } else { ("podAnnotations", "podAnnotations") };
    let own_field = format!("{section}.{own}");
    let is_own = input.yaml_node_if_declared(&own_field).is_some_and(|map| map.get(key).is_some());
    Some(input.multiline_fact(if is_own { &own_field } else { shared }, key))
}

pub(super) fn check(input: &ResolveInput<'_>, cluster: &Cluster, diagnostics: &mut Diagnostics) {
    if cluster.proxies.is_some() {
        check_gateway(input, Role::Proxy, &input.values.proxy.gateway, diagnostics);
        check_autoscaling(input, cluster, diagnostics);
    }
    if let Some(console) = &cluster.console {
        check_gateway(input, Role::Console, &input.values.console.gateway, diagnostics);
        if console.has_sessions() && console.gateway.as_ref().is_some_and(|gateway| gateway.create_route) {
            let message = "logins fail unless the Gateway sends each browser to one RocketMQ Dashboard replica";
            let help = msg!("set `{}`, or configure sticky sessions in your Gateway", Edit::set("console.replicas", 1));
            diagnostics.push(console.replicas.warning(code::CONTRADICTION, message).help(help));
        }
    }
    check_services(input, cluster, diagnostics);
}

fn check_gateway(input: &ResolveInput<'_>, role: Role, gateway: &Gateway, diagnostics: &mut Diagnostics) {
    let field = format!("{}.gateway", role.section());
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
    let Some(maximum) = input.values.proxy.autoscaling.max_replicas else {
        if input.values.proxy.autoscaling.min_replicas.is_some() {
            let message = msg!("`{}` is missing the required field `{}`", section.field, "maxReplicas");
            let help = msg!("set `{}` or more", Edit::set("proxy.autoscaling.maxReplicas", *proxies.replicas));
            diagnostics.push(section.error(code::INVALID_VALUE, message).help(help));
        }
        return;
    };
    let field = input.field_fact("proxy.autoscaling.maxReplicas", ());
    if maximum < *proxies.replicas {
        let error = conflict(&field, &proxies.replicas.field, msg!("the maximum is below the minimum"));
        diagnostics.push(error.help(msg!("set `{}` or more", Edit::set(&field.field, *proxies.replicas))));
    }
    let resources = &proxies.process.memory.resources;
    if resources.requests.get("cpu").or(resources.limits.get("cpu")).is_none_or(|cpu| cpu.milli() == 0) {
        let error = conflict(&section, "proxy.resources.requests.cpu", msg!("the autoscaler needs a CPU request"));
        diagnostics.push(error.help(msg!("set `{}`", Edit::set("proxy.resources.requests.cpu", "500m"))));
    }
}

/// A misspelt name would leave a load balancer without its annotations, which can make it public.
fn check_services(input: &ResolveInput<'_>, cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let mut names = BTreeSet::new();
    names.extend(Role::ALL.iter().flat_map(|role| cluster.load_balancers(*role)));
    let Some(first) = names.first() else { return };
    if let Some(unknown) = cluster.external.load_balancer.services.keys().find(|name| !names.contains(*name)) {
        let help = match nearest(unknown, names.iter().map(String::as_str)) {
            Some(name) => Message::suggestion(unknown, name),
            None => msg!("use the name of a Service of type `LoadBalancer`, such as `{}`", first),
        };
        let field = input.multiline_fact(&format!("{SERVICES_FIELD}.{unknown}"), ());
        diagnostics.push(field.error(code::INVALID_VALUE, msg!("`{}` names no load balancer", field.field)).help(help));
    }
}
