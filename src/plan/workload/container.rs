//! Assesses changes to the containers in the Pods of a RocketMQ server.

use serde_json::Value;

use super::storage::StoreChange;
use super::{Context, image, jvm, pod};
use crate::cluster::scripts;
use crate::diagnostic::msg;
use crate::discovery::DiscoveredComponent;
use crate::plan::comparison::ObjectVersion;
use crate::plan::diff::Change;
use crate::plan::json::{ABSENT, Lookup, scalar_to_string};
use crate::plan::objects::metadata;
use crate::plan::verdict::{NOT_ASSESSED, Verdict, harmful, harmless_if, reported_elsewhere_if, unknown};
use crate::plan::{Severity, config};

/// Resource requests above these values (16 CPUs, 64 GiB) fit only on large nodes. The values are in milli-units.
const LARGE_REQUEST_THRESHOLDS: [(&str, u64); 3] =
    [("cpu", 16_000), ("memory", (64 << 30) * 1000), ("ephemeral-storage", (64 << 30) * 1000)];

/// The assumed capacity of the largest node: 256 CPUs and 4 TiB, in milli-units.
const MAX_NODE_CAPACITY: [(&str, u64); 2] = [("cpu", 256_000), ("memory", (4 << 40) * 1000)];

/// Below this CPU limit, in millicores, a JVM may start too slowly to pass its probes.
const MIN_CPU_LIMIT: u64 = 250;

/// The old and the new version of a container.
pub(super) struct Container<'a> {
    pub(super) old: &'a Value,
    pub(super) new: &'a Value,
    /// The RocketMQ server in the new container; `None` for a sidecar or init container.
    pub(super) server: Option<&'a DiscoveredComponent>,
}

/// Assesses a changed field of the container `name`. `list_field` is `containers` or `initContainers`, and `path` is
/// relative to the container.
pub(super) fn assess_change(
    context: &Context<'_>,
    [list_field, name]: [&str; 2],
    path: &[&str],
    change: &Change<'_>,
) -> Verdict {
    let pair = context.pair;
    let server = pair.new.components().find(|component| {
        list_field == "containers" && component.container.as_ref().is_some_and(|container| container.name == name)
    });
    let container = Container {
        old: find_container(&pair.old, list_field, name),
        new: find_container(&pair.new, list_field, name),
        server,
    };
    let is_rendered = pair.is_rendered_by_rmq();
    match path {
        ["image"] => image::assess_change(context, &container),
        _ if image::is_versioned_path_change(context, path, change, &container) => {
            Verdict::Harmless("the path matches the image version")
        }
        ["imagePullPolicy"] => {
            harmless_if(change.is_unset_or_in(&["Always", "IfNotPresent"]), "the image is pulled if it is missing")
        }
        ["ports" | "volumeMounts"] if change.is_reordered => Verdict::Harmless("the order does not matter"),
        ["resources", bound @ ("requests" | "limits"), resource] => {
            assess_resources(context, &container, [bound, resource], change)
        }
        // `-n` passes the name server list, and `-c` and `-pc` pass the path of a config file.
        ["args" | "command", "-n"] if server.is_some() => {
            config::assess_name_server_list(pair.comparison, &change.values())
        }
        ["args" | "command", "-c" | "-pc"]
            if change.values().iter().flatten().all(|path| !path.contains(char::is_whitespace)) =>
        {
            reported_elsewhere_if(
                server.is_some() && context.has_known_config && (!is_rendered || pair.is_acl_switched()),
            )
        }
        ["args" | "command", option] if server.is_some() => {
            jvm::assess_option(context, &container, option, &change.values())
        }
        ["env", variable] | ["env", variable, "value"] => assess_env_var(context, &container, variable),
        ["ports", port, ..] if port.contains("metrics") => assess_metrics_port(context, &container),
        ["ports", _, rest @ ..] => assess_port(&container, rest, change),
        ["startupProbe", ..] if is_rendered && is_placeholder_switched(&container) => {
            Verdict::Harmless("the probe always succeeds")
        }
        ["startupProbe" | "livenessProbe", ..] if server.is_some() && pod::is_coordinator_switched(pair) => {
            Verdict::Covered
        }
        [probe @ ("startupProbe" | "livenessProbe" | "readinessProbe"), rest @ ..] => {
            self::assess_probe(context, &container, probe, rest, change)
        }
        ["securityContext", rest @ ..] => pod::assess_security_context(context, rest, change),
        ["volumeMounts", "/run/tls"] if is_rendered => reported_elsewhere_if(jvm::is_tls_switched(pair)),
        ["volumeMounts", "/run/rocketmq" | "/run/broker.conf"] if is_rendered => {
            reported_elsewhere_if(pair.is_acl_switched())
        }
        ["volumeMounts", ..] => reported_elsewhere_if(matches!(context.store, StoreChange::Moved(_))),
        ["terminationMessagePath" | "terminationMessagePolicy"] => {
            Verdict::Harmless("it only affects the Pod's status")
        }
        _ => NOT_ASSESSED,
    }
}

/// Assesses a changed container port. `path` is relative to the port.
fn assess_port(container: &Container<'_>, path: &[&str], change: &Change<'_>) -> Verdict {
    let binds_node = matches!(path, ["hostPort" | "hostIP"])
        || [change.old, change.new].iter().any(|port| !port.at("hostPort").is_null());
    // The `routing` module checks the Service ports that refer to a container port by its name.
    let has_effect = binds_node || matches!(path, ["protocol"]) || is_probed_port_changed(container);
    harmless_if(!has_effect, "container ports are only informational")
}

fn find_container<'a>(resource: &'a ObjectVersion<'_>, list_field: &str, name: &str) -> &'a Value {
    resource.value.pod_spec().items(list_field).iter().find(|container| container.at("name") == name).unwrap_or(&ABSENT)
}

/// Assesses a changed `metrics` container port. Prometheus finds the port by name, so the port number must match the
/// server's config.
fn assess_metrics_port(context: &Context<'_>, container: &Container<'_>) -> Verdict {
    let Some(component) = container.server.filter(|_| context.has_known_config) else { return NOT_ASSESSED };
    let setting = |key| context.pair.new.side.inventory.setting(*component.config_files_or_templates().first()?, key);
    let is_exported = matches!(setting("metricsExporterType").as_deref(), Some("PROM" | "2"));
    let configured_port = if is_exported { setting("metricsPromExporterPort") } else { None };
    let declared_port =
        container.new.items("ports").iter().find(|port| port.at("name") == "metrics" && port.at("hostPort").is_null());
    let is_tcp = declared_port.and_then(|port| port.text("protocol")).is_none_or(|protocol| protocol == "TCP");
    let declared_number = declared_port.and_then(|port| scalar_to_string(port.at("containerPort")));
    harmless_if(is_tcp && declared_number == configured_port, "it is the configured metrics port")
}

/// Returns true if a probe refers to a named port that the change renumbers, adds or removes.
fn is_probed_port_changed(container: &Container<'_>) -> bool {
    let port_number = |container: &Value, name: &str| {
        container
            .items("ports")
            .iter()
            .find(|port| port.at("name") == name)
            .map(|port| port.at("containerPort").clone())
    };
    let probes = ["startupProbe", "livenessProbe", "readinessProbe"].map(|probe| container.new.at(probe));
    let mut names =
        probes.into_iter().flat_map(|probe| [probe.text("tcpSocket.port"), probe.text("httpGet.port")]).flatten();
    names.any(|name| port_number(container.old, name) != port_number(container.new, name))
}

/// Looks up a resource, such as `cpu`, in a table of quantities.
fn quantity_of(resource: &str, table: &[(&str, u64)]) -> Option<u64> {
    table.iter().find(|(name, _)| *name == resource).map(|(_, quantity)| *quantity)
}

/// Assesses a changed request or limit. `bound` is `requests` or `limits`, and `resource` is a name such as `cpu`.
fn assess_resources(
    context: &Context<'_>,
    container: &Container<'_>,
    [bound, resource]: [&str; 2],
    change: &Change<'_>,
) -> Verdict {
    let [old, new] = change.milli_quantities();
    // With Nodes in the input, the `scheduling` module compares the requests with their capacity.
    let knows_capacity =
        context.pair.old.side.status.nodes.values().any(|node| !node.allocatable.field(resource).is_null());
    let node_capacity = quantity_of(resource, &MAX_NODE_CAPACITY).filter(|_| !knows_capacity);
    // A request defaults to the limit.
    let is_request = bound == "requests" || container.new.at("resources.requests").field(resource).is_null();
    let exceeds = |threshold: Option<u64>| new.zip(threshold).is_some_and(|(new, threshold)| new > threshold);
    if is_request && exceeds(node_capacity) {
        return harmful(
            Severity::Outage,
            msg!("The rollout stalls: no node can satisfy this request, so the first new Pod stays Pending"),
        );
    }
    let is_large = exceeds(quantity_of(resource, &LARGE_REQUEST_THRESHOLDS));
    let is_added_or_raised = new > old;
    if is_request && is_large && is_added_or_raised && !knows_capacity {
        return unknown(msg!("only large nodes can satisfy this request"));
    }
    let is_unparsable = new.is_none() && !change.is_removal();
    if is_unparsable {
        return NOT_ASSESSED;
    }
    // Adding a limit counts as lowering it.
    let is_lowered = new.is_some_and(|new| old.is_none_or(|old| new < old));
    let server_container = container.server.and_then(|component| component.container.as_ref());
    let has_known_heap = server_container.is_some_and(|server| server.memory.jvm.is_some());
    let main_container = context.pair.new.components().find_map(|component| component.container.as_ref());
    let main_image = main_container.map(|main| find_container(&context.pair.new, "containers", &main.name).at("image"));
    let is_own_helper = context.pair.is_rendered_by_rmq() && main_image == Some(container.new.at("image"));
    match (bound, resource) {
        ("requests", "cpu" | "memory" | "ephemeral-storage") => {
            Verdict::Harmless("it only affects scheduling, provided that the nodes have capacity")
        }
        ("limits", "cpu" | "memory" | "ephemeral-storage") if !is_lowered => Verdict::Harmless("the limit is raised"),
        ("limits", "cpu") => harmless_if(
            (container.server.is_some() || is_own_helper) && new >= Some(MIN_CPU_LIMIT),
            "the server may be throttled, but keeps running",
        ),
        ("limits", "memory") if has_known_heap => {
            Verdict::Harmless("lint checks the limit against the JVM memory settings")
        }
        ("limits", "memory") => unknown(msg!("the memory requirement of this container is unknown")),
        _ => NOT_ASSESSED,
    }
}

/// Assesses the added, changed or removed environment variable `name`. A variable with `valueFrom` is not assessed.
fn assess_env_var(context: &Context<'_>, container: &Container<'_>, name: &str) -> Verdict {
    let variables = [container.old, container.new]
        .map(|container| container.items("env").iter().rfind(|variable| variable.at("name") == name));
    let is_unused = context.pair.is_rendered_by_rmq()
        && [&context.pair.old, &context.pair.new].iter().all(|side| side.object.json.matches(name).count() <= 1);
    let is_literal = variables.iter().flatten().all(|variable| variable.at("valueFrom").is_null());
    if is_unused && is_literal && name != "ENV" && metadata::is_descriptive_name(name.trim_start_matches("DD_")) {
        return Verdict::Harmless("RocketMQ does not read the variable");
    }
    if !is_literal {
        return NOT_ASSESSED;
    }
    let values = variables.map(|variable| variable?.text("value").map(str::to_owned));
    let [_, new_value] = &values;
    let is_rendered = context.pair.is_rendered_by_rmq();
    match name {
        "TZ" => Verdict::Harmless("it shifts log timestamps and the hour of `deleteWhen`"),
        "RMQ_LOG_FORMAT" if is_rendered => Verdict::Harmless("it only configures logging"),
        "LC_ALL" if is_rendered && container.new.at("name") == "credentials" => {
            harmless_if(new_value.as_deref().is_none_or(|locale| locale == "C"), "the script accepts only ASCII")
        }
        "ROCKSDB_SHAREDLIB_DIR" if is_rendered => harmless_if(
            new_value.as_deref().is_none_or(|directory| directory == "/tmp"),
            "RocksDB extracts its library into the same volume",
        ),
        "NAMESRV_ADDR" => config::assess_name_server_list(context.pair.comparison, &values),
        "JAVA_OPT" | "JAVA_OPTS" | "JAVA_OPT_EXT" | "JAVA_TOOL_OPTIONS" | "HEAP_OPTS" if container.server.is_some() => {
            jvm::assess_options_variable(context, container, &values)
        }
        "TLS" if is_rendered => reported_elsewhere_if(jvm::is_tls_switched(context.pair)),
        // These variables duplicate keys in the proxy's config file, so the effect is reported for those keys.
        "CLUSTER_NAME" | "REMOTING_PORT" if is_rendered => {
            let key = if name == "CLUSTER_NAME" { "rocketMQClusterName" } else { "remotingListenPort" };
            let configured = container.server.and_then(|component| {
                context.pair.new.side.inventory.setting(*component.config_files_or_templates().first()?, key)
            });
            reported_elsewhere_if(configured.is_some() && *new_value == configured)
        }
        _ => NOT_ASSESSED,
    }
}

/// Assesses a changed field of a probe. `probe` is a field name such as `livenessProbe`, and `path` is relative to it.
fn assess_probe(
    context: &Context<'_>,
    container: &Container<'_>,
    probe: &str,
    path: &[&str],
    change: &Change<'_>,
) -> Verdict {
    let exists_on_both = [container.old, container.new].iter().all(|container| container.at(probe).is_object());
    match path {
        ["exec", "command"] | ["timeoutSeconds"] if is_controller_probe_replaced(container, probe) => {
            Verdict::Harmless("the probe restarts only a faulty controller")
        }
        ["tcpSocket", "port"] if exists_on_both => {
            let listeners = container
                .server
                .and_then(|component| context.pair.new.side.inventory.listen_ports(component, 0))
                .unwrap_or_default();
            harmless_if(listeners.iter().any(|(_, port)| change.new == *port), "the server listens on the probed port")
        }
        ["initialDelaySeconds" | "periodSeconds" | "timeoutSeconds" | "failureThreshold"] if exists_on_both => {
            if change.is_increased() || (probe == "readinessProbe" && matches!(path, ["periodSeconds"])) {
                return Verdict::Harmless("the probe does not fail sooner");
            }
            unknown(msg!("a stricter probe can fail while the server is recovering or busy"))
        }
        _ => NOT_ASSESSED,
    }
}

/// Returns true if the change adds or removes the probe of a container that serves nothing, without a delay.
fn is_placeholder_switched(container: &Container<'_>) -> bool {
    let [old, new] = [container.old, container.new].map(|container| container.at("startupProbe"));
    let probe = if old.is_null() { new } else { old };
    old.is_null() != new.is_null()
        && *probe.at("exec.command") == serde_json::json!([scripts::PLACEHOLDER_PROBE])
        && probe.at("initialDelaySeconds").is_null()
}

/// Returns true if one of `rmq`'s two liveness probes for controllers replaces the other, as in an upgrade or rollback.
fn is_controller_probe_replaced(container: &Container<'_>, probe: &str) -> bool {
    let [old, new] = [container.old, container.new].map(|container| container.at(probe).at("exec.command"));
    let known = [scripts::CONTROLLER_LIVENESS, "! grep -qs '^Apply task exception' /tmp/miscounted"]
        .map(|script| serde_json::json!(["bash", "-c", script]));
    old != new && known.contains(old) && known.contains(new)
}
