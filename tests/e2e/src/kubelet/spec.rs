//! The Pod fields that the simulated kubelet supports. Any other field is an error, so none is silently ignored.
//!
//! **Accepted without effect:** seccomp profiles, image pull policy and pull secrets (images are directories), resource
//! limits (peak memory is measured instead), service link variables, and all fields that only the scheduler reads.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde::de::IgnoredAny;

#[derive(Debug, Deserialize)]
pub struct Pod {
    pub metadata: Metadata,
    pub spec: PodSpec,
    #[serde(default)]
    pub status: PodStatus,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Metadata {
    pub name: String,
    pub namespace: String,
    pub uid: String,
    #[serde(default)]
    pub labels: BTreeMap<String, String>,
    #[serde(default)]
    pub annotations: BTreeMap<String, String>,
}

/// The Pod conditions that other components, such as the scheduler, have already written.
#[derive(Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct PodStatus {
    #[serde(default)]
    pub conditions: Vec<serde_json::Value>,
}

/// The `spec` of a Pod. Fields whose names start with `_` are accepted and ignored; any unlisted field is an error.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct PodSpec {
    #[serde(default)]
    pub volumes: Vec<Volume>,
    #[serde(default)]
    pub init_containers: Vec<Container>,
    pub containers: Vec<Container>,
    pub restart_policy: RestartPolicy,
    pub termination_grace_period_seconds: u64,
    /// Parsed only to reject unsupported DNS policies: every Pod uses the cluster DNS.
    #[serde(rename = "dnsPolicy")]
    _dns_policy: DnsPolicy,
    pub service_account_name: Option<String>,
    #[serde(rename = "serviceAccount")]
    _service_account: Option<IgnoredAny>,
    #[serde(rename = "automountServiceAccountToken")]
    _automount_service_account_token: Option<IgnoredAny>,
    pub node_name: Option<String>,
    #[serde(default)]
    pub host_network: bool,
    pub hostname: Option<String>,
    pub subdomain: Option<String>,
    #[serde(default)]
    pub security_context: PodSecurityContext,
    #[serde(default)]
    pub host_aliases: Vec<HostAlias>,
    #[serde(rename = "enableServiceLinks")]
    _enable_service_links: Option<IgnoredAny>,
    #[serde(rename = "imagePullSecrets")]
    _image_pull_secrets: Option<IgnoredAny>,
    // The remaining fields are accepted and ignored, because only the scheduler reads them.
    #[serde(rename = "affinity")]
    _affinity: Option<IgnoredAny>,
    #[serde(rename = "schedulerName")]
    _scheduler_name: Option<IgnoredAny>,
    #[serde(rename = "tolerations")]
    _tolerations: Option<IgnoredAny>,
    #[serde(rename = "nodeSelector")]
    _node_selector: Option<IgnoredAny>,
    #[serde(rename = "priority")]
    _priority: Option<IgnoredAny>,
    #[serde(rename = "preemptionPolicy")]
    _preemption_policy: Option<IgnoredAny>,
    #[serde(rename = "topologySpreadConstraints")]
    _topology_spread_constraints: Option<IgnoredAny>,
}

#[derive(Clone, Copy, Debug, Deserialize, PartialEq, Eq)]
pub enum RestartPolicy {
    Always,
    OnFailure,
    Never,
}

#[derive(Clone, Copy, Debug, Deserialize)]
pub enum DnsPolicy {
    ClusterFirst,
    ClusterFirstWithHostNet,
}

#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct PodSecurityContext {
    pub run_as_non_root: Option<bool>,
    pub run_as_user: Option<u32>,
    pub run_as_group: Option<u32>,
    pub fs_group: Option<u32>,
    #[serde(rename = "fsGroupChangePolicy")]
    _fs_group_change_policy: Option<IgnoredAny>,
    #[serde(rename = "seccompProfile")]
    _seccomp_profile: Option<IgnoredAny>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct HostAlias {
    pub ip: String,
    pub hostnames: Vec<String>,
}

/// A container of a Pod. Fields whose names start with `_` are accepted and ignored.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Container {
    pub name: String,
    pub image: String,
    #[serde(default)]
    pub command: Vec<String>,
    #[serde(default)]
    pub args: Vec<String>,
    pub working_dir: Option<String>,
    #[serde(default)]
    pub env: Vec<EnvVar>,
    #[serde(default)]
    pub ports: Vec<ContainerPort>,
    #[serde(default)]
    pub resources: Resources,
    #[serde(default)]
    pub volume_mounts: Vec<VolumeMount>,
    pub startup_probe: Option<Probe>,
    pub liveness_probe: Option<Probe>,
    pub readiness_probe: Option<Probe>,
    #[serde(default)]
    pub lifecycle: Lifecycle,
    #[serde(default)]
    pub security_context: SecurityContext,
    #[serde(rename = "imagePullPolicy")]
    _image_pull_policy: Option<IgnoredAny>,
    pub termination_message_path: String,
    #[serde(rename = "terminationMessagePolicy")]
    _termination_message_policy: Option<IgnoredAny>,
}

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct EnvVar {
    pub name: String,
    #[serde(default)]
    pub value: String,
    pub value_from: Option<EnvSource>,
}

/// The `valueFrom` of an environment variable.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub enum EnvSource {
    #[serde(rename = "fieldRef", rename_all = "camelCase")]
    Field {
        #[serde(rename = "apiVersion")]
        _api_version: Option<IgnoredAny>,
        field_path: String,
    },
    #[serde(rename = "configMapKeyRef")]
    ConfigMapKey(KeyRef),
    #[serde(rename = "secretKeyRef")]
    SecretKey(KeyRef),
}

/// A `configMapKeyRef` or `secretKeyRef`: one key of the ConfigMap or Secret `name`.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct KeyRef {
    pub name: String,
    pub key: String,
    #[serde(default)]
    pub optional: bool,
}

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct ContainerPort {
    pub name: Option<String>,
    #[serde(rename = "containerPort")]
    pub number: u16,
    /// Ignored: only the scheduler reads `hostPort`, to avoid port conflicts.
    #[serde(rename = "hostPort")]
    _host_port: Option<IgnoredAny>,
    #[serde(rename = "protocol")]
    _protocol: Option<IgnoredAny>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Resources {
    #[serde(default)]
    pub limits: BTreeMap<String, String>,
    #[serde(rename = "requests")]
    _requests: Option<IgnoredAny>,
}

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct VolumeMount {
    pub name: String,
    pub mount_path: String,
    #[serde(default)]
    pub sub_path: String,
    #[serde(default)]
    pub sub_path_expr: String,
    #[serde(default)]
    pub read_only: bool,
}

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Probe {
    pub tcp_socket: Option<TcpSocketAction>,
    pub exec: Option<ExecAction>,
    #[serde(default)]
    pub initial_delay_seconds: u32,
    pub period_seconds: u32,
    pub timeout_seconds: u32,
    pub success_threshold: u32,
    pub failure_threshold: u32,
    pub termination_grace_period_seconds: Option<u64>,
}

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TcpSocketAction {
    pub port: PortReference,
}

#[derive(Clone, Debug, Deserialize)]
#[serde(untagged)]
pub enum PortReference {
    Number(u16),
    Name(String),
}

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ExecAction {
    pub command: Vec<String>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Lifecycle {
    pub pre_stop: Option<PreStop>,
}

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PreStop {
    pub exec: ExecAction,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct SecurityContext {
    pub run_as_non_root: Option<bool>,
    pub run_as_user: Option<u32>,
    pub run_as_group: Option<u32>,
    pub allow_privilege_escalation: Option<bool>,
    #[serde(default)]
    pub read_only_root_filesystem: bool,
    #[serde(default)]
    pub capabilities: Capabilities,
    #[serde(rename = "seccompProfile")]
    _seccomp_profile: Option<IgnoredAny>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Capabilities {
    #[serde(default)]
    pub drop: Vec<String>,
}

#[derive(Debug, Deserialize)]
pub struct Volume {
    pub name: String,
    #[serde(flatten)]
    pub source: VolumeSource,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum VolumeSource {
    ConfigMap(ConfigMapVolume),
    Secret(SecretVolume),
    EmptyDir(EmptyDir),
    PersistentVolumeClaim(PvcVolumeSource),
    HostPath(HostPath),
    Projected(ProjectedVolume),
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct ProjectedVolume {
    pub sources: Vec<Projection>,
    pub default_mode: u32,
}

/// One source of a projected volume.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub enum Projection {
    Secret(ProjectedObject),
    ConfigMap(ProjectedObject),
    ServiceAccountToken(TokenProjection),
    #[serde(rename = "downwardAPI")]
    DownwardApi {
        items: Vec<DownwardApiFile>,
    },
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct TokenProjection {
    pub path: String,
    pub expiration_seconds: u64,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct DownwardApiFile {
    pub path: String,
    pub field_ref: FieldRef,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct FieldRef {
    pub field_path: String,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ProjectedObject {
    pub name: String,
    #[serde(default)]
    pub optional: bool,
    #[serde(default)]
    pub items: Vec<KeyToPath>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct ConfigMapVolume {
    pub name: String,
    #[serde(default)]
    pub items: Vec<KeyToPath>,
    pub default_mode: u32,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct SecretVolume {
    pub secret_name: String,
    #[serde(default)]
    pub optional: bool,
    #[serde(default)]
    pub items: Vec<KeyToPath>,
    pub default_mode: u32,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct KeyToPath {
    pub key: String,
    pub path: String,
    pub mode: Option<u32>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct EmptyDir {
    /// Ignored: the simulated kubelet stores every `emptyDir` on a tmpfs.
    #[serde(rename = "medium")]
    _medium: Option<IgnoredAny>,
    pub size_limit: Option<String>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct PvcVolumeSource {
    pub claim_name: String,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct HostPath {
    pub path: String,
    /// The `type` field, such as `DirectoryOrCreate`.
    #[serde(default, rename = "type")]
    pub kind: String,
}

impl Container {
    /// Resolves a probe's port reference to a port number.
    pub fn resolve_port(&self, reference: &PortReference) -> Option<u16> {
        match reference {
            PortReference::Number(number) => Some(*number),
            PortReference::Name(name) => {
                self.ports.iter().find(|port| port.name.as_ref() == Some(name)).map(|port| port.number)
            }
        }
    }
}
