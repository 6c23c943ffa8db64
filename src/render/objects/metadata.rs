//! Names, labels and annotations of objects.

use minijinja::Value;

use crate::cluster::{Cluster, Process, Role};
use crate::k8s::pruning;
use crate::render::Component;
use crate::render::subtree::{mapping, subtree};
use crate::values::Mode;
pub(super) use crate::values::StringMap;
use crate::yaml;

/// The Argo CD sync wave of the first broker group, which starts after name servers and controllers.
const FIRST_BROKER_SYNC_WAVE: u32 = 2;

/// The label that names the managing tool. It defaults to `rmq`. The input document can override it, because Helm
/// adopts an object only if the value is `Helm`.
const MANAGED_BY_LABEL: &str = "app.kubernetes.io/managed-by";

/// Makes Argo CD ask for confirmation before it prunes a broker group, whose messages would become unavailable.
const CONFIRM_PRUNE: (&str, &str) = (pruning::SYNC_OPTIONS, "Prune=confirm");

/// The `metadata` of an object.
pub(super) struct Metadata {
    pub(super) component: Component,
    pub(super) name: String,
    pub(super) namespace: Option<String>,
    pub(super) labels: StringMap,
    pub(super) annotations: StringMap,
}

/// A label or an annotation.
type KeyValue = (String, String);

impl Metadata {
    /// Returns the metadata of an object in the cluster's namespace, with the user's labels and annotations.
    pub(super) fn new(cluster: &Cluster, component: Component, name: String) -> Self {
        Self::with_annotations(cluster, component, name, wave_annotation(sync_wave(cluster, component)))
    }

    /// Returns metadata that puts an object in the last sync wave. Use it only if no Pod depends on the object.
    pub(super) fn in_last_sync_wave(cluster: &Cluster, component: Component, name: String) -> Self {
        Self::with_annotations(cluster, component, name, wave_annotation(last_sync_wave(cluster)))
    }

    /// Keeps a ConfigMap that a change can rename. Old Pods mount it again after a restart, until their rollout ends.
    pub(super) fn outlasting_rollout(mut self) -> Self {
        pruning::add_sync_option(&mut self.annotations, pruning::PRUNE_LAST_OPTION);
        let (key, value) = pruning::HELM_KEEP;
        self.annotations.insert(key.to_owned(), value.to_owned());
        pruning::keep_from_flux(&mut self.annotations);
        self
    }

    /// Adds labels by which other tools select the object.
    pub(super) fn with_labels(mut self, labels: &StringMap) -> Self {
        self.labels.extend(labels.clone());
        self
    }

    /// Returns the metadata of a workload. Argo CD must ask for confirmation before it prunes a broker StatefulSet.
    pub(super) fn for_workload(cluster: &Cluster, component: Component, name: String) -> Self {
        let (key, value) = CONFIRM_PRUNE;
        let confirm = matches!(component, Component::Broker(_)).then(|| (key.to_owned(), value.to_owned()));
        Self::with_annotations(
            cluster,
            component,
            name,
            wave_annotation(sync_wave(cluster, component)).into_iter().chain(confirm),
        )
    }

    /// Returns the metadata of a PV, which is cluster-scoped and must be kept as long as its PVC.
    pub(super) fn for_volume(cluster: &Cluster, component: Component, name: String) -> Self {
        // `helm uninstall` would delete the PVs, but leave the PVCs that are bound to them.
        let (key, value) = pruning::HELM_KEEP;
        let keep = (managed_by(cluster) == "Helm").then(|| (key.to_owned(), value.to_owned()));
        let (key, value) = pruning::IGNORE_EXTRANEOUS;
        let stay_synced = (key.to_owned(), value.to_owned());
        let defaults = wave_annotation(sync_wave(cluster, component)).into_iter().chain(keep).chain([stay_synced]);

        let mut meta = Self { namespace: None, ..Self::with_annotations(cluster, component, name, defaults) };
        pruning::protect(&mut meta.annotations);
        meta
    }

    /// Returns the metadata of a namespaced object. The user's annotations override `defaults`.
    fn with_annotations(
        cluster: &Cluster,
        component: Component,
        name: String,
        defaults: impl IntoIterator<Item = KeyValue>,
    ) -> Self {
        let (mut labels, mut annotations) = (cluster.labels.clone(), StringMap::new());
        annotations.extend(defaults);
        annotations.extend(cluster.annotations.clone());
        if let Some(Process { workload, .. }) =
            cluster.processes().find(|process| Some(process.role) == component.role())
        {
            labels.extend(workload.labels.clone());
            annotations.extend(workload.annotations.clone());
        }
        labels.extend(standard_labels(cluster, component));
        Self { component, name, namespace: Some(cluster.release.namespace.clone()), labels, annotations }
    }
}

/// Returns the Argo CD sync wave of a component. Argo CD starts a wave when all objects of earlier waves are healthy.
///
/// Each broker group has its own wave, including its ConfigMap and Services, so a bad config breaks only one group. A
/// `LoadBalancer` Service must be in the same wave as its broker, because each can wait for the other. Some load
/// balancers get an address only once they have a backend Pod. A broker waits for its advertised name to resolve.
fn sync_wave(cluster: &Cluster, component: Component) -> u32 {
    match component {
        Component::Shared | Component::Part(Role::NameServer) => 0,
        Component::Part(Role::Controller) => 1,
        Component::Broker(group) => FIRST_BROKER_SYNC_WAVE.saturating_add(group),
        Component::Part(_) => last_sync_wave(cluster),
    }
}

/// Returns the last Argo CD sync wave. An unhealthy object in this wave, such as an Ingress without an address, blocks
/// no other wave.
fn last_sync_wave(cluster: &Cluster) -> u32 {
    FIRST_BROKER_SYNC_WAVE.saturating_add(*cluster.brokers.groups)
}

/// Returns the Argo CD sync wave annotation; `None` for wave 0, which is the default.
fn wave_annotation(wave: u32) -> Option<(String, String)> {
    (wave > 0).then(|| ("argocd.argoproj.io/sync-wave".to_owned(), wave.to_string()))
}

/// Returns the selector labels of a component. Selectors are immutable, so they do not include the version.
pub(super) fn selector(cluster: &Cluster, component: Component) -> StringMap {
    let mut selector = StringMap::new();
    selector.extend([
        ("app.kubernetes.io/name".to_owned(), "rocketmq".to_owned()),
        ("app.kubernetes.io/instance".to_owned(), cluster.release.name.clone()),
        ("app.kubernetes.io/component".to_owned(), component.label().to_owned()),
    ]);
    if let Component::Broker(group) = component {
        selector.insert("rmq.dev/group".to_owned(), group.to_string());
    }
    selector
}

/// Returns the labels that select all Pods of the release.
pub(super) fn release_selector(cluster: &Cluster) -> StringMap {
    let mut labels = selector(cluster, Component::Shared);
    labels.remove("app.kubernetes.io/component");
    labels
}

/// Returns the labels that select one Pod of a component's StatefulSet.
pub(super) fn pod_selector(cluster: &Cluster, component: Component, pod: &str) -> StringMap {
    let mut labels = selector(cluster, component);
    labels.insert("statefulset.kubernetes.io/pod-name".to_owned(), pod.to_owned());
    labels
}

/// Returns the labels in a workload's Pod selector.
///
/// A broker's selector includes the mode, except in `dledger` mode. Selectors are immutable, so the API server rejects
/// a change of mode. This is intended: another mode could not read the existing PVCs. Service selectors omit the mode,
/// so that they keep selecting the running Pods.
pub(super) fn pod_labels(cluster: &Cluster, component: Component) -> StringMap {
    let mut labels = selector(cluster, component);
    if matches!(component, Component::Broker(_)) && *cluster.mode != Mode::Dledger {
        labels.insert("rmq.dev/mode".to_owned(), cluster.mode.as_str().to_owned());
    }
    labels
}

fn managed_by(cluster: &Cluster) -> &str {
    cluster.labels.get(MANAGED_BY_LABEL).map_or("rmq", String::as_str)
}

fn standard_labels(cluster: &Cluster, component: Component) -> StringMap {
    let mut labels =
        if component == Component::Shared { release_selector(cluster) } else { selector(cluster, component) };
    labels.insert(MANAGED_BY_LABEL.to_owned(), managed_by(cluster).to_owned());
    labels.insert("app.kubernetes.io/version".to_owned(), cluster.version.to_string());
    labels
}

/// Converts labels or annotations to a template value.
pub(super) fn string_map_subtree<K: Into<String>>(pairs: impl IntoIterator<Item = (K, K)>) -> Value {
    subtree(string_map_yaml(pairs))
}

/// Converts labels or annotations to a YAML mapping.
pub(super) fn string_map_yaml<K: Into<String>>(pairs: impl IntoIterator<Item = (K, K)>) -> yaml::Value {
    mapping(pairs.into_iter().map(|(name, value)| {
        let text: String = value.into();
        (name, text.into())
    }))
}
