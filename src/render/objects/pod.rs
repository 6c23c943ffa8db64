//! What Pods and containers of all components have in common.

use std::collections::BTreeMap;

use minijinja::{Value, context};

use super::metadata::{StringMap, pod_labels, selector, string_map_subtree};
use super::network::Port;
use super::probe::{ProbeHandlers, ProbeTimings, exec_action, placeholder, probe};
use super::resources::{init_resources, resources};
use super::{acl_provider, agent, credentials, joined, members, metrics, placement, tls, toolbox, wait_for_dns};
use crate::cluster::access_control::ENFORCING_LABEL;
use crate::cluster::naming::{JOB_LABEL, NO_AGENT_ANNOTATION};
use crate::cluster::{Advertised, BrokerGroup, Cluster, Process, Role};
use crate::k8s::mesh;
use crate::k8s::view::escape_dollars;
use crate::render::Component;
use crate::render::subtree::{ListMerge, mapping, merge, sequence, subtree};
use crate::values::AntiAffinity;
use crate::yaml::{self, Node};

/// The default UID and GID of every container. `broker.groupOverrides` can override it for a broker group.
pub(crate) const UID: i64 = 3000;

/// These make Istio and Linkerd inject their proxy as a native sidecar. An ordinary one keeps a Job from finishing.
const NATIVE_SIDECAR_ANNOTATIONS: [&str; 2] =
    ["sidecar.istio.io/nativeSidecar", "config.alpha.linkerd.io/proxy-enable-native-sidecar"];

/// The Pod settings that differ between components.
pub(super) struct PodSettings<'a> {
    pub(super) component: Component,
    pub(super) process: &'a Process,
    /// `terminationGracePeriodSeconds`.
    pub(super) grace_period: u32,
    pub(super) anti_affinity: AntiAffinity,
    pub(super) annotations: StringMap,
    pub(super) uid: i64,
    /// The selector labels, if they are not those of `component`.
    pub(super) selector: Option<StringMap>,
    pub(super) is_job: bool,
    /// Whether this is the Secrets Job, which has API access and cannot wait for credentials.
    pub(super) creates_secrets: bool,
}

impl<'a> PodSettings<'a> {
    /// Returns the default Pod settings for a component.
    pub(super) fn new(process: &'a Process) -> Self {
        let (component, annotations) = (Component::Part(process.role), StringMap::new());
        Self {
            component,
            process,
            grace_period: 30,
            anti_affinity: AntiAffinity::None,
            annotations,
            uid: UID,
            selector: None,
            is_job: false,
            creates_secrets: false,
        }
    }
}

/// Returns the labels and the selector of a Job's Pods.
///
/// Kubernetes would generate a selector, and then reject a replacement without it, as by `helm upgrade --force`.
pub(super) fn job_labels(mut labels: StringMap, job: &str) -> (StringMap, Value) {
    labels.insert(JOB_LABEL.to_owned(), job.to_owned());
    (labels, string_map_subtree([(JOB_LABEL, job)]))
}

/// Returns the context of `_pod.yaml.j2`.
pub(super) fn pod_context(cluster: &Cluster, settings: PodSettings<'_>) -> Value {
    let workload = &settings.process.workload;
    let mut labels = workload.labels.clone();
    labels.extend(settings.selector.unwrap_or_else(|| pod_labels(cluster, settings.component)));
    if cluster.is_enforcing(settings.process.role) {
        labels.insert(ENFORCING_LABEL.0.to_owned(), ENFORCING_LABEL.1.to_owned());
    }
    let mut annotations = StringMap::new();
    if settings.is_job {
        annotations.extend(NATIVE_SIDECAR_ANNOTATIONS.map(|name| (name.to_owned(), "true".to_owned())));
    }
    annotations.extend(workload.pod_annotations.clone());
    annotations.extend(settings.annotations);
    // A mesh's proxy hides the addresses by which these servers know each other.
    if cluster.is_enforcing(settings.process.role) && settings.process.role != Role::Proxy {
        mesh::opt_out(&mut labels, &mut annotations);
    }
    let is_broker = matches!(settings.component, Component::Broker(_));
    if !cluster.has_agent()
        && ((is_broker && cluster.has_master_and_replicas() && cluster.version.is_v5())
            || settings.process.role == Role::Proxy)
    {
        annotations.insert(NO_AGENT_ANNOTATION.to_owned(), "true".to_owned());
    }
    let credentials = if settings.creates_secrets {
        credentials::Credentials::default()
    } else {
        credentials::for_role(cluster, settings.process.role)
    };
    let image_check = super::agent_image::init_container(cluster, settings.process.role);
    let init_containers = image_check.into_iter().chain(credentials.init_container);
    let init_containers = init_containers.chain(wait_for_dns::init_container(cluster, settings.component));
    let init_containers = init_containers.chain(joined::init_container(cluster, settings.component));
    let init_containers = init_containers.chain(metrics::init_container(cluster, settings.process));
    let init_containers = init_containers.chain(yaml_values(&workload.init_containers));
    // Users' JSON patches address the earlier containers by index. None of `rmq`'s writes to a server.
    let init_containers = init_containers.chain([super::namespace_check::init_container(cluster)]);
    // The rebuild comes last, because a user's init container can restore the store.
    let init_containers = init_containers.chain(super::rebuild::init_container(cluster, settings.component));
    let volumes = credentials.volumes.into_iter().chain(tls::volume(cluster, settings.process.role));
    let volumes =
        volumes.chain(joined::volume(cluster, settings.process.role)).chain(yaml_values(&workload.extra_volumes));
    // The following volumes and their mounts come last, because users' JSON patches address the other items by index.
    let volumes = volumes.chain(agent::volume(cluster, settings.process.role));
    let volumes = volumes.chain(acl_provider::volume(cluster, settings.process.role)).chain(tls::ca_volume(cluster));
    let volumes = volumes.chain(toolbox::smoke_test_volume(cluster, settings.process.role));
    let reads_admin_secret = settings.creates_secrets || members::checks_signatures(cluster, settings.process.role);
    let volumes = volumes.chain(members::volume(cluster, settings.process.role).filter(|_| reads_admin_secret));
    let pull_secrets = cluster.image.pull_secrets.iter().map(|name| mapping([("name", name.as_str().into())]));
    let account = &workload.service_account;
    let is_on_host_network = is_broker && cluster.external.is_on_host_network();
    let affinity = placement::anti_affinity(settings.anti_affinity, selector(cluster, settings.component));
    let zone_spread = placement::zone_spread(settings.process, selector(cluster, settings.component));
    context! {
        labels => string_map_subtree(labels),
        annotations => string_map_subtree(annotations),
        service_account => if account.is_empty() { &cluster.release.name } else { account },
        has_api_access => subtree(settings.creates_secrets),
        image_pull_secrets => subtree(sequence(pull_secrets)),
        priority_class_name => subtree(workload.priority_class_name.as_str()),
        grace_period => settings.grace_period,
        ids => subtree(security_ids(cluster, settings.uid)),
        host_aliases => host_aliases(cluster, settings.component),
        node_selector => string_map_subtree(&workload.node_selector),
        affinity => subtree(merge(affinity, &workload.affinity.value, ListMerge::Concatenate)),
        tolerations => list_subtree(&workload.tolerations),
        topology_spread => subtree(sequence(yaml_values(&workload.topology_spread).chain(zone_spread))),
        host_network => subtree(if is_on_host_network { true.into() } else { yaml::Value::Null }),
        // By default, a Pod on the host network uses the node's resolver, which cannot resolve cluster DNS names.
        dns_policy => subtree(if is_on_host_network { "ClusterFirstWithHostNet" } else { "" }),
        init_containers => subtree(sequence(init_containers)),
        sidecars => list_subtree(&workload.sidecars),
        extra_volumes => subtree(sequence(volumes)),
    }
}

/// Returns the UID and GID fields of the Pod's `securityContext`.
///
/// If the platform assigns the IDs, the Pod also needs the image's group: the official image installs RocketMQ in a
/// home directory that other users cannot access.
fn security_ids(cluster: &Cluster, uid: i64) -> yaml::Value {
    if cluster.values.pod_security.fixed_ids {
        return mapping(["runAsUser", "runAsGroup", "fsGroup"].map(|name| (name, yaml::Value::Int(uid))));
    }
    mapping([("supplementalGroups", sequence([yaml::Value::Int(UID)]))])
}

/// Returns `hostAliases` if brokers advertise names in `external.domain`. Every Pod that connects to brokers must
/// resolve these names at JVM startup, even before DNS is set up.
///
/// A broker gets aliases only for its own group. A name server gets aliases only if it embeds a controller. Adding a
/// group therefore restarts no other broker, and no name server without a controller. Aliases are grouped by IP
/// address, because the API server rejects duplicate addresses.
fn host_aliases(cluster: &Cluster, component: Component) -> Value {
    if *cluster.external.advertise != Advertised::Name || cluster.external.domain.is_empty() {
        return subtree(sequence([]));
    }
    let connects_to = |group: &&BrokerGroup| match component {
        Component::Part(Role::NameServer) => cluster.has_embedded_controllers(),
        Component::Broker(index) => group.index == index,
        _ => true,
    };
    let mut aliases: BTreeMap<&str, Vec<yaml::Value>> = BTreeMap::new();
    for member in cluster.groups.iter().filter(connects_to).flat_map(|group| &group.members) {
        let Some(node) = member.node.and_then(|index| cluster.nodes.get(index)) else { continue };
        aliases.entry(node.address.as_str()).or_default().push(member.advertised.as_str().into());
    }
    let alias = |(address, hostnames): (&str, Vec<yaml::Value>)| {
        mapping([("ip", address.into()), ("hostnames", sequence(hostnames))])
    };
    subtree(sequence(aliases.into_iter().map(alias)))
}

/// The container settings that differ between components. An empty field keeps the image's default.
#[derive(Default)]
pub(super) struct ContainerSettings {
    pub(super) working_dir: String,
    pub(super) command: Vec<String>,
    pub(super) args: Vec<String>,
    pub(super) env: Env,
    pub(super) ports: Vec<Port>,
    /// The handlers and timings of the probes.
    pub(super) probes: Option<(ProbeHandlers, &'static ProbeTimings)>,
    /// The command of the preStop hook.
    pub(super) pre_stop: Vec<String>,
    /// The same as [`PodSettings::creates_secrets`].
    pub(super) creates_secrets: bool,
}

/// Returns the context of `_container.yaml.j2`.
pub(super) fn container_context(cluster: &Cluster, process: &Process, settings: ContainerSettings) -> Value {
    let workload = &process.workload;
    let overrides = workload.probes.as_ref();
    let (startup, liveness, readiness) = match &settings.probes {
        Some((handlers, timings)) => (
            probe(&handlers.startup, timings.startup, overrides.map(|probes| &probes.startup)),
            probe(&handlers.liveness, timings.liveness, overrides.map(|probes| &probes.liveness)),
            probe(&handlers.readiness, timings.readiness, overrides.map(|probes| &probes.readiness)),
        ),
        None => (placeholder(), yaml::Value::Null, yaml::Value::Null),
    };
    let credentials = credentials::mount(cluster, process.role).filter(|_| !settings.creates_secrets);
    let mounts = [credentials, tls::mount(cluster, process.role)].into_iter().flatten();
    let mounts = mounts.chain(joined::mounts(cluster, process.role)).chain(yaml_values(&workload.extra_volume_mounts));
    let mounts = mounts.chain(agent::main_container_mount(cluster, process.role));
    let mounts = mounts.chain(acl_provider::mount(cluster, process.role)).chain(tls::ca_mount(cluster));
    let mounts = mounts.chain(toolbox::smoke_test_mount(cluster, process.role));
    let reads_admin_secret = settings.creates_secrets || members::checks_signatures(cluster, process.role);
    let mounts = mounts.chain(reads_admin_secret.then(|| members::mount(cluster, process.role)));
    let pre_stop = match settings.pre_stop.as_slice() {
        [] => yaml::Value::Null,
        command => mapping([("preStop", mapping([("exec", exec_action(command))]))]),
    };
    context! {
        image => &process.image,
        pull_policy => &cluster.image.pull_policy,
        working_dir => subtree(settings.working_dir.as_str()),
        command => escaped_arguments(&settings.command),
        args => escaped_arguments(&settings.args),
        env => settings.env.into_value(cluster, &workload.extra_env),
        ports => container_ports(settings.ports),
        startup_probe => subtree(startup),
        liveness_probe => subtree(liveness),
        readiness_probe => subtree(readiness),
        lifecycle => subtree(pre_stop),
        resources => subtree(resources([&process.memory.resources.requests, &process.memory.resources.limits])),
        extra_mounts => subtree(sequence(mounts)),
    }
}

/// The environment variables of a container, in order. The main container gets `TZ` before these.
#[derive(Default)]
pub(super) struct Env(Vec<yaml::Value>);

impl Env {
    /// Returns `POD_NAME` and `POD_NAMESPACE`.
    pub(super) fn pod_identity() -> Self {
        Self::default()
            .set_from_field("POD_NAME", "metadata.name")
            .set_from_field("POD_NAMESPACE", "metadata.namespace")
    }

    pub(super) fn set(mut self, name: &str, value: &str) -> Self {
        self.0.push(env_variable(name, value));
        self
    }

    /// Sets a variable, unless the user's `extraEnv` defines it.
    pub(super) fn set_default(self, name: &str, value: &str, extra_env: &[Node]) -> Self {
        let is_defined = extra_env.iter().any(|variable| variable.get("name").and_then(Node::as_str) == Some(name));
        if is_defined { self } else { self.set(name, value) }
    }

    /// Sets a variable to `prefix` and the value of `POD_NAME`, which must already be set.
    pub(super) fn set_before_pod_name(mut self, name: &str, prefix: &str) -> Self {
        let value = format!("{}$(POD_NAME)", escape_dollars(prefix));
        self.0.push(mapping([("name", name.into()), ("value", value.into())]));
        self
    }

    /// Sets a variable from a field of the Pod (downward API).
    pub(super) fn set_from_field(mut self, name: &str, field_path: &str) -> Self {
        let field = mapping([("fieldRef", mapping([("fieldPath", field_path.into())]))]);
        self.0.push(mapping([("name", name.into()), ("valueFrom", field)]));
        self
    }

    /// Sets a variable from a key of a Secret.
    pub(super) fn set_from_secret(mut self, name: &str, secret: &str, key: &str) -> Self {
        let source = mapping([("secretKeyRef", mapping([("name", secret.into()), ("key", key.into())]))]);
        self.0.push(mapping([("name", name.into()), ("valueFrom", source)]));
        self
    }

    /// Returns the main container's `env` list: `TZ`, then these variables, then the user's `extra_env`.
    fn into_value(self, cluster: &Cluster, extra_env: &[Node]) -> Value {
        subtree(sequence(
            [env_variable("TZ", &cluster.values.timezone)].into_iter().chain(self.0).chain(yaml_values(extra_env)),
        ))
    }
}

fn env_variable(name: &str, value: &str) -> yaml::Value {
    mapping([("name", name.into()), ("value", escape_dollars(value).into())])
}

fn container_ports(ports: Vec<Port>) -> Value {
    let port = |(name, port): Port| {
        mapping([("name", name.into()), ("containerPort", i64::from(port).into()), ("protocol", "TCP".into())])
    };
    subtree(sequence(ports.into_iter().map(port)))
}

fn escaped_arguments(arguments: &[String]) -> Value {
    subtree(sequence(arguments.iter().map(|arg| escape_dollars(arg).into())))
}

/// Returns a list of Kubernetes objects as the user wrote them.
fn list_subtree(nodes: &[Node]) -> Value {
    subtree(sequence(yaml_values(nodes)))
}

fn yaml_values(nodes: &[Node]) -> impl Iterator<Item = yaml::Value> {
    nodes.iter().map(|node| node.value.clone())
}

/// Returns a read-only volume mount.
pub(super) fn read_only_mount(volume: &str, path: &str) -> yaml::Value {
    mapping([("name", volume.into()), ("mountPath", path.into()), ("readOnly", true.into())])
}

/// Returns a writable volume mount.
pub(super) fn writable_mount(volume: &str, path: &str) -> yaml::Value {
    mapping([("name", volume.into()), ("mountPath", path.into())])
}

/// Returns a read-only mount of one file of a volume.
pub(super) fn file_mount(volume: &str, path: String, sub_path: &str) -> yaml::Value {
    mapping([
        ("name", volume.into()),
        ("mountPath", path.into()),
        ("subPath", sub_path.into()),
        ("readOnly", true.into()),
    ])
}

/// Returns a small init container that runs a Bash script, with `POD_NAME` set.
pub(super) fn script_container(
    cluster: &Cluster,
    name: &str,
    script: &str,
    env: Env,
    mounts: Vec<yaml::Value>,
) -> yaml::Value {
    let container = HelperContainer {
        name,
        command: vec!["bash".to_owned(), "-c".to_owned()],
        args: vec![script.to_owned()],
        env: env.set_from_field("POD_NAME", "metadata.name"),
        resources: init_resources(cluster, [32, 64]),
        mounts,
    };
    helper_container(cluster, container)
}

/// A small container that runs a script or the agent in the RocketMQ image.
pub(super) struct HelperContainer<'a> {
    pub(super) name: &'a str,
    pub(super) command: Vec<String>,
    pub(super) args: Vec<String>,
    pub(super) env: Env,
    pub(super) resources: yaml::Value,
    pub(super) mounts: Vec<yaml::Value>,
}

pub(super) fn helper_container(cluster: &Cluster, container: HelperContainer<'_>) -> yaml::Value {
    let Env(env_variables) = container.env;
    let security = mapping([
        ("allowPrivilegeEscalation", false.into()),
        ("readOnlyRootFilesystem", true.into()),
        ("capabilities", mapping([("drop", sequence(["ALL".into()]))])),
    ]);
    mapping([
        ("name", container.name.into()),
        ("image", cluster.image.reference.as_str().into()),
        ("imagePullPolicy", cluster.image.pull_policy.as_str().into()),
        ("command", sequence(container.command.into_iter().map(yaml::Value::from))),
        ("args", sequence(container.args.iter().map(|arg| escape_dollars(arg).into()))),
        ("env", sequence(env_variables)),
        ("resources", container.resources),
        ("securityContext", security),
        ("volumeMounts", sequence(container.mounts)),
    ])
}
