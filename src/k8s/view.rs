//! Typed views of Pod specs and Service ports, with the field names of `k8s-openapi`.
//!
//! A view borrows a [`Node`], so every field keeps its source location. Views do not validate: a list that is absent
//! or has another type is empty. Only fields that several modules read have an accessor. For other fields, a view
//! dereferences to its node.

use std::ops::Deref;

use crate::yaml::{FieldPath, Node, Value};

/// The path to the Pod spec in a Deployment, StatefulSet, `DaemonSet`, `ReplicaSet` or Job.
pub(crate) const POD_SPEC_PATH: [&str; 3] = ["spec", "template", "spec"];

/// The built-in kinds that contain a Pod spec.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum WorkloadKind {
    Pod,
    PodTemplate,
    ReplicationController,
    ReplicaSet,
    Deployment,
    StatefulSet,
    DaemonSet,
    Job,
    CronJob,
}

impl WorkloadKind {
    /// Parses the `kind` of an object. Returns `None` for any other kind, including custom resources.
    pub(crate) fn from_name(kind: &str) -> Option<Self> {
        Some(match kind {
            "Pod" => Self::Pod,
            "PodTemplate" => Self::PodTemplate,
            "ReplicationController" => Self::ReplicationController,
            "ReplicaSet" => Self::ReplicaSet,
            "Deployment" => Self::Deployment,
            "StatefulSet" => Self::StatefulSet,
            "DaemonSet" => Self::DaemonSet,
            "Job" => Self::Job,
            "CronJob" => Self::CronJob,
            _ => return None,
        })
    }

    /// Returns the keys that lead from an object of this kind to its Pod spec.
    pub(crate) const fn pod_spec_keys(self) -> &'static [&'static str] {
        match self {
            Self::Pod => &["spec"],
            Self::PodTemplate => &["template", "spec"],
            Self::CronJob => &["spec", "jobTemplate", "spec", "template", "spec"],
            Self::ReplicationController
            | Self::ReplicaSet
            | Self::Deployment
            | Self::StatefulSet
            | Self::DaemonSet
            | Self::Job => &POD_SPEC_PATH,
        }
    }
}

/// Defines a view of a node.
macro_rules! view {
    ($(#[$doc:meta])+ $name:ident) => {
        $(#[$doc])+
        #[derive(Clone, Copy, Debug)]
        pub(crate) struct $name<'a>(&'a Node);

        impl<'a> $name<'a> {
            /// Returns the underlying node. The reference can outlive the view, which a reference from `Deref` cannot.
            pub(crate) fn node(self) -> &'a Node {
                self.0
            }
        }

        impl Deref for $name<'_> {
            type Target = Node;

            fn deref(&self) -> &Node {
                self.node()
            }
        }
    };
}

view! {
    /// The spec of a Pod or of a Pod template.
    PodSpec
}

impl<'a> PodSpec<'a> {
    pub(crate) fn new(node: &'a Node) -> Self {
        Self(node)
    }

    /// Finds the Pod spec in an object, and returns its path and the view.
    ///
    /// The search uses the object's structure and ignores its `kind`, so it also finds Pod templates in custom
    /// resources.
    pub(crate) fn find(object: &'a Node) -> Option<(FieldPath, Self)> {
        use WorkloadKind::{CronJob, Deployment, Pod, PodTemplate};
        Self::find_at(object, &[Deployment, CronJob, PodTemplate, Pod].map(WorkloadKind::pod_spec_keys))
    }

    /// Returns the Pod spec at the first of `paths` that has a `containers` list, together with that path.
    pub(crate) fn find_at(object: &'a Node, paths: &[&[&str]]) -> Option<(FieldPath, Self)> {
        paths.iter().find_map(|keys| {
            let spec = object.get_path(keys)?;
            let has_containers = spec.get("containers").and_then(Node::as_sequence).is_some();
            let spec_path = || keys.iter().fold(FieldPath::root(), |path, key| path.key(*key));
            if has_containers { Some((spec_path(), Self(spec))) } else { None }
        })
    }

    pub(crate) fn containers(self) -> impl ExactSizeIterator<Item = Container<'a>> + Clone {
        self.0.items("containers").iter().map(Container)
    }

    pub(crate) fn init_containers(self) -> impl ExactSizeIterator<Item = Container<'a>> + Clone {
        self.0.items("initContainers").iter().map(Container)
    }

    /// Returns the init containers, then the regular containers. Ephemeral containers are not included.
    pub(crate) fn all_containers(self) -> impl Iterator<Item = Container<'a>> + Clone {
        self.init_containers().chain(self.containers())
    }

    /// Returns all containers, including ephemeral ones, each with its field path. `path` is the path of the Pod spec.
    pub(crate) fn containers_with_paths(self, path: &FieldPath) -> Vec<(FieldPath, Container<'a>)> {
        let mut containers = Vec::new();
        for list in ["initContainers", "containers", "ephemeralContainers"] {
            let items = self.0.items(list).iter().enumerate();
            containers.extend(items.map(|(index, node)| (path.clone().key(list).index(index), Container(node))));
        }
        containers
    }

    pub(crate) fn volumes(self) -> impl Iterator<Item = Volume<'a>> {
        self.0.items("volumes").iter().map(Volume)
    }

    /// Returns the `hostNetwork` field if it is `true`.
    pub(crate) fn host_network(self) -> Option<&'a Node> {
        self.0.get("hostNetwork").filter(|flag| flag.value == Value::Bool(true))
    }

    /// Returns a field of the Pod's `securityContext`.
    pub(crate) fn security_context(self, field: &str) -> Option<&'a Node> {
        self.0.get_path(&["securityContext", field])
    }
}

view! {
    /// A container in a [`PodSpec`].
    Container
}

impl<'a> Container<'a> {
    pub(crate) fn new(node: &'a Node) -> Self {
        Self(node)
    }

    pub(crate) fn name(self) -> Option<&'a str> {
        self.0.get("name")?.as_str()
    }

    pub(crate) fn image(self) -> Option<&'a str> {
        self.0.get("image")?.as_str()
    }

    pub(crate) fn command(self) -> &'a [Node] {
        self.0.items("command")
    }

    pub(crate) fn args(self) -> &'a [Node] {
        self.0.items("args")
    }

    /// Returns the items of `command`, then those of `args`.
    pub(crate) fn command_line(self) -> impl Iterator<Item = &'a Node> + Clone {
        self.command().iter().chain(self.args())
    }

    pub(crate) fn env(self) -> impl DoubleEndedIterator<Item = EnvVar<'a>> + ExactSizeIterator + Clone {
        self.0.items("env").iter().map(EnvVar)
    }

    pub(crate) fn ports(self) -> impl DoubleEndedIterator<Item = ContainerPort<'a>> + ExactSizeIterator {
        self.0.items("ports").iter().map(ContainerPort)
    }

    pub(crate) fn volume_mounts(self) -> &'a [Node] {
        self.0.items("volumeMounts")
    }

    /// Returns the `preStop` hook.
    pub(crate) fn pre_stop(self) -> Option<&'a Node> {
        self.0.get_path(&["lifecycle", "preStop"])
    }

    /// Returns a field of the container's own `securityContext`, without falling back to the Pod's.
    pub(crate) fn security_context(self, field: &str) -> Option<&'a Node> {
        self.0.get_path(&["securityContext", field])
    }
}

view! {
    /// An entry of a container's `env`.
    EnvVar
}

impl<'a> EnvVar<'a> {
    pub(crate) fn name(self) -> Option<&'a str> {
        self.0.get("name")?.as_str()
    }

    pub(crate) fn value(self) -> Option<&'a Node> {
        self.0.get("value")
    }

    /// Returns `valueFrom.fieldRef.fieldPath`.
    pub(crate) fn field_path(self) -> Option<&'a str> {
        self.0.get_path(&["valueFrom", "fieldRef", "fieldPath"])?.as_str()
    }

    /// Returns the name and the key in `valueFrom.configMapKeyRef`.
    pub(crate) fn config_map_key_ref(self) -> Option<(String, String)> {
        let reference = self.0.get_path(&["valueFrom", "configMapKeyRef"])?;
        Some((reference.get("name")?.scalar_to_string()?, reference.get("key")?.scalar_to_string()?))
    }
}

view! {
    /// An entry of a container's `ports`.
    ContainerPort
}

impl<'a> ContainerPort<'a> {
    pub(crate) fn name(self) -> Option<&'a Node> {
        self.0.get("name")
    }

    pub(crate) fn container_port(self) -> Option<&'a Node> {
        self.0.get("containerPort")
    }

    pub(crate) fn host_port(self) -> Option<&'a Node> {
        self.0.get("hostPort")
    }
}

view! {
    /// An entry of a Pod's `volumes`.
    Volume
}

impl<'a> Volume<'a> {
    pub(crate) fn name(self) -> Option<&'a str> {
        self.0.get("name")?.as_str()
    }

    pub(crate) fn config_map(self) -> Option<&'a Node> {
        self.0.get("configMap")
    }

    pub(crate) fn host_path(self) -> Option<&'a Node> {
        self.0.get("hostPath")
    }
}

view! {
    /// An entry of a Service's `ports`.
    ServicePort
}

impl<'a> ServicePort<'a> {
    pub(crate) fn all(service: &'a Node) -> impl Iterator<Item = Self> {
        service.get("spec").map_or(&[][..], |spec| spec.items("ports")).iter().map(Self)
    }

    pub(crate) fn name(self) -> Option<&'a str> {
        self.0.get("name")?.as_str()
    }

    pub(crate) fn port(self) -> Option<&'a Node> {
        self.0.get("port")
    }

    pub(crate) fn target_port(self) -> Option<&'a Node> {
        self.0.get("targetPort")
    }

    pub(crate) fn node_port(self) -> Option<&'a Node> {
        self.0.get("nodePort")
    }
}

/// Escapes `$$`, which Kubernetes reduces to `$` in arguments and environment variables.
///
/// The variable reference `$(NAME)` and its escaped form `$$(NAME)` are left unchanged.
pub(crate) fn escape_dollars(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    let mut rest = text;
    while let Some(start) = rest.find("$$") {
        let (before, from_dollars) = rest.split_at(start);
        let after = from_dollars.trim_start_matches('$');
        let dollars = from_dollars.strip_suffix(after).unwrap_or_default();
        escaped.extend([before, dollars]);
        // Double the run of dollar signs, unless it starts a variable reference.
        if !after.starts_with('(') {
            escaped.push_str(dollars);
        }
        rest = after;
    }
    escaped + rest
}
