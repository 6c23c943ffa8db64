//! What Kubernetes requires of single fields in a Pod spec.
//!
//! Source: kubernetes/kubernetes 1.37, `pkg/apis/core/validation/validation.go`.

use std::net::IpAddr;

use super::Visit;
use crate::diagnostic::{Message, msg};
use crate::k8s::Quantity;
use crate::k8s::dns::{is_dns_label, is_dns_subdomain};
use crate::values::schema::format;
use crate::yaml::{Node, Value};

#[derive(Clone, Copy)]
pub(super) enum Rule {
    Required,
    /// One of these space-separated words.
    OneOf(&'static str),
    Between(i64, i64),
    DnsLabel,
    ObjectName,
    LabelKey,
    LabelValue,
    /// A key of a ConfigMap or a Secret.
    DataKey,
    VariableName,
    RelativePath,
    NoParentPath,
    AbsolutePath,
    PortName,
    Port,
    Address,
    Trimmed,
    FieldPath,
    /// A quantity, or a mapping of them.
    Amount,
    HeaderName,
    DriverName,
    /// Kubernetes does not treat an empty string as unset.
    NotEmpty,
}

use Rule::{
    AbsolutePath, Address, Amount, Between, DataKey, DnsLabel, DriverName, FieldPath, HeaderName, LabelKey, LabelValue,
    NoParentPath, NotEmpty, ObjectName, OneOf, Port, PortName, RelativePath, Required, Trimmed, VariableName,
};

const INT32_MAX: i64 = i32::MAX as i64;
const FILE_MODE: Rule = Between(0, 0o777);

/// Each row has space-separated types, space-separated fields, and their rules. A rule applies to each item of a list.
const RULES: &[(&str, &str, &[Rule])] = &[
    ("PodSpec", "dnsPolicy", &[OneOf("ClusterFirst ClusterFirstWithHostNet Default None")]),
    ("PodSpec", "containers", &[Required]),
    ("PodSpec", "priorityClassName runtimeClassName serviceAccountName", &[ObjectName]),
    ("HostAlias", "ip", &[Required, Address]),
    ("HostAlias", "hostnames", &[ObjectName]),
    ("Toleration", "key", &[LabelKey]),
    ("Toleration", "operator", &[OneOf("Equal Exists Lt Gt")]),
    ("Toleration", "effect", &[OneOf("NoSchedule PreferNoSchedule NoExecute")]),
    ("Toleration", "value", &[LabelValue]),
    ("NodeSelector", "nodeSelectorTerms", &[Required]),
    ("NodeSelectorRequirement", "operator", &[Required, OneOf("In NotIn Exists DoesNotExist Gt Lt")]),
    ("meta/v1.LabelSelectorRequirement", "operator", &[Required, OneOf("In NotIn Exists DoesNotExist")]),
    ("NodeSelectorRequirement meta/v1.LabelSelectorRequirement", "key", &[Required, LabelKey]),
    ("meta/v1.LabelSelectorRequirement", "values", &[LabelValue]),
    ("PreferredSchedulingTerm WeightedPodAffinityTerm", "weight", &[Required, Between(1, 100)]),
    ("WeightedPodAffinityTerm", "podAffinityTerm", &[Required]),
    ("PodAffinityTerm", "topologyKey", &[Required, LabelKey]),
    ("PodAffinityTerm", "namespaces", &[DnsLabel]),
    ("PodAffinityTerm TopologySpreadConstraint", "matchLabelKeys mismatchLabelKeys", &[LabelKey]),
    ("TopologySpreadConstraint", "topologyKey", &[Required]),
    ("TopologySpreadConstraint", "maxSkew", &[Required, Between(1, INT32_MAX)]),
    ("TopologySpreadConstraint", "minDomains", &[Between(1, INT32_MAX)]),
    ("TopologySpreadConstraint", "whenUnsatisfiable", &[Required, OneOf("DoNotSchedule ScheduleAnyway")]),
    ("TopologySpreadConstraint", "nodeAffinityPolicy nodeTaintsPolicy", &[NotEmpty, OneOf("Honor Ignore")]),
    ("Container Volume", "name", &[Required, DnsLabel]),
    ("Container", "image", &[Required, Trimmed]),
    ("Container", "imagePullPolicy", &[OneOf("Always IfNotPresent Never")]),
    ("Container", "restartPolicy", &[NotEmpty, OneOf("Always OnFailure Never")]),
    ("Container", "terminationMessagePolicy", &[OneOf("File FallbackToLogsOnError")]),
    ("ContainerPort", "containerPort", &[Required, Between(1, 65535)]),
    ("ContainerPort", "hostPort", &[Between(0, 65535)]),
    ("ContainerPort", "name", &[PortName]),
    ("ContainerPort", "protocol", &[OneOf("TCP UDP SCTP")]),
    ("EnvVar", "name", &[Required, VariableName]),
    ("EnvFromSource", "prefix", &[VariableName]),
    ("ConfigMapKeySelector SecretKeySelector ConfigMapEnvSource SecretEnvSource", "name", &[Required, ObjectName]),
    ("ConfigMapKeySelector SecretKeySelector", "key", &[Required, DataKey]),
    ("ObjectFieldSelector", "fieldPath", &[Required, FieldPath]),
    ("ObjectFieldSelector", "apiVersion", &[OneOf("v1")]),
    ("ResourceFieldSelector", "resource", &[Required]),
    ("VolumeMount", "name mountPath", &[Required]),
    ("VolumeMount", "subPath subPathExpr", &[RelativePath]),
    ("VolumeMount", "mountPropagation", &[NotEmpty, OneOf("None HostToContainer Bidirectional")]),
    ("VolumeMount", "recursiveReadOnly", &[NotEmpty, OneOf("Disabled IfPossible Enabled")]),
    ("ConfigMapVolumeSource ConfigMapProjection SecretProjection", "name", &[Required]),
    ("SecretVolumeSource", "secretName", &[Required]),
    ("PersistentVolumeClaimVolumeSource", "claimName", &[Required]),
    (
        "ConfigMapVolumeSource SecretVolumeSource ProjectedVolumeSource DownwardAPIVolumeSource",
        "defaultMode",
        &[FILE_MODE],
    ),
    ("KeyToPath", "key", &[Required]),
    ("KeyToPath DownwardAPIVolumeFile", "mode", &[FILE_MODE]),
    ("KeyToPath DownwardAPIVolumeFile ServiceAccountTokenProjection", "path", &[Required, RelativePath]),
    ("ServiceAccountTokenProjection", "expirationSeconds", &[Between(600, 1 << 32)]),
    ("HostPathVolumeSource", "path", &[Required, NoParentPath]),
    (
        "HostPathVolumeSource",
        "type",
        &[OneOf("DirectoryOrCreate Directory FileOrCreate File Socket CharDevice BlockDevice")],
    ),
    ("NFSVolumeSource", "server", &[Required]),
    ("NFSVolumeSource", "path", &[Required, AbsolutePath]),
    ("CSIVolumeSource", "driver", &[Required, DriverName]),
    ("EphemeralVolumeSource", "volumeClaimTemplate", &[Required]),
    ("PersistentVolumeClaimTemplate", "spec", &[Required]),
    (
        "PersistentVolumeClaimSpec",
        "accessModes",
        &[Required, OneOf("ReadWriteOnce ReadOnlyMany ReadWriteMany ReadWriteOncePod")],
    ),
    ("PersistentVolumeClaimSpec", "resources", &[Required]),
    ("PersistentVolumeClaimSpec", "storageClassName", &[ObjectName]),
    ("PersistentVolumeClaimSpec", "volumeMode", &[OneOf("Filesystem Block")]),
    ("VolumeResourceRequirements", "requests", &[Required]),
    ("ResourceRequirements VolumeResourceRequirements", "requests limits", &[Amount]),
    ("EmptyDirVolumeSource ResourceFieldSelector", "sizeLimit divisor", &[NotEmpty, Amount]),
    ("SeccompProfile", "localhostProfile", &[RelativePath]),
    (
        "Probe",
        "initialDelaySeconds timeoutSeconds periodSeconds successThreshold failureThreshold",
        &[Between(0, INT32_MAX)],
    ),
    ("Probe", "terminationGracePeriodSeconds", &[Between(1, i64::MAX)]),
    ("ExecAction", "command", &[Required]),
    ("HTTPGetAction TCPSocketAction GRPCAction", "port", &[Required, Port]),
    ("HTTPGetAction", "scheme", &[OneOf("HTTP HTTPS")]),
    ("HTTPHeader", "name", &[Required, HeaderName]),
    ("SleepAction", "seconds", &[Between(0, i64::MAX)]),
    ("SecurityContext PodSecurityContext", "runAsUser runAsGroup fsGroup supplementalGroups", &[Between(0, INT32_MAX)]),
    ("SecurityContext", "procMount", &[OneOf("Default Unmasked")]),
    ("PodSecurityContext", "fsGroupChangePolicy", &[OneOf("OnRootMismatch Always")]),
    ("SeccompProfile AppArmorProfile", "type", &[Required, OneOf("RuntimeDefault Localhost Unconfined")]),
];

/// The fields of a Pod that a variable or a file can hold, apart from single labels and annotations.
const POD_FIELDS: &str = "metadata.name metadata.namespace metadata.uid metadata.labels metadata.annotations \
    spec.nodeName spec.serviceAccountName spec.host status.hostIP status.hostIPs status.podIP status.podIPs";

pub(super) fn check(visit: &mut Visit<'_, '_>, type_name: &str) {
    for (_, fields, rules) in RULES.iter().filter(|(types, ..)| has_word(types, type_name)) {
        for field in fields.split(' ') {
            check_field(visit, field, rules);
        }
    }
}

pub(super) fn check_field(visit: &mut Visit<'_, '_>, field: &'static str, rules: &[Rule]) {
    let violated = match visit.get(field) {
        None => {
            let is_empty_text = visit.node.get(field).and_then(Node::as_str) == Some("");
            rules.iter().find(|rule| matches!(rule, Required) || (is_empty_text && matches!(rule, NotEmpty)))
        }
        Some(node) => {
            let items = node.as_sequence().unwrap_or(std::slice::from_ref(node));
            rules.iter().find(|rule| !items.iter().all(|item| rule.accepts(item)))
        }
    };
    if let Some(rule) = violated {
        visit.report(field, rule.requirement());
    }
}

pub(super) fn has_word(words: &str, word: &str) -> bool {
    words.split(' ').any(|other| other == word)
}

impl Rule {
    /// A value of another type is accepted, because the schema check reports it.
    pub(super) fn accepts(self, node: &Node) -> bool {
        match (self, &node.value) {
            (Between(first, last), Value::Int(number)) => (first..=last).contains(number),
            (Port, Value::Int(number)) => (1..=65535).contains(number),
            (Amount, Value::Mapping(amounts)) => amounts.iter().all(|amount| self.accepts(&amount.value)),
            (_, Value::String(text)) => self.accepts_text(text),
            _ => true,
        }
    }

    pub(super) fn accepts_text(self, text: &str) -> bool {
        match self {
            Required | NotEmpty | Between(..) => true,
            // Kubernetes reads a suffix without a number as zero.
            Amount => {
                !text.is_empty()
                    && Quantity::parse(&format!("0{}", text.trim().trim_start_matches(['+', '-']))).is_some()
            }
            HeaderName => text.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-'),
            DriverName => is_dns_subdomain(&text.to_ascii_lowercase()),
            OneOf(words) => has_word(words, text),
            DnsLabel => is_dns_label(text),
            ObjectName => is_dns_subdomain(text),
            LabelKey => format::LABEL_KEY.accepts(text),
            LabelValue => format::LABEL_VALUE.accepts(text),
            DataKey => text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte)),
            VariableName => text.bytes().all(|byte| (b' '..=b'~').contains(&byte) && byte != b'='),
            RelativePath => !text.starts_with('/') && NoParentPath.accepts_text(text),
            NoParentPath => text.split('/').all(|part| part != ".."),
            AbsolutePath => text.starts_with('/'),
            PortName | Port => {
                is_dns_label(text) && text.len() <= 15 && !text.contains("--") && text.contains(char::is_alphabetic)
            }
            Address => text.parse::<IpAddr>().is_ok(),
            Trimmed => text.trim() == text,
            FieldPath => {
                let is_entry =
                    ["metadata.labels['", "metadata.annotations['"].iter().any(|start| text.starts_with(start));
                has_word(POD_FIELDS, text) || (is_entry && text.ends_with("']"))
            }
        }
    }

    pub(super) fn requirement(self) -> Message {
        match self {
            Required => msg!("is required"),
            OneOf(words) => msg!("must be one of {}", words.replace(' ', ", ")),
            Between(first, INT32_MAX | i64::MAX) => msg!("must be at least {}", first),
            Between(first, last) => msg!("must be from {} to {}", first, last),
            DnsLabel => msg!("must be at most 63 lower-case letters, digits and inner `-`"),
            NotEmpty => msg!("must not be empty"),
            Amount => msg!("must hold only quantities such as `128Mi` or `100m`"),
            HeaderName => msg!("must be letters, digits and `-`"),
            ObjectName | DriverName => msg!("must be lower-case letters and digits, with inner `-` and `.`"),
            LabelKey => msg!("must be a label key, such as `example.com/name`"),
            LabelValue | DataKey => msg!("must be letters and digits, with inner `-`, `_` and `.`"),
            VariableName => msg!("must be printable ASCII without `=`"),
            RelativePath => msg!("must be a relative path without `..`"),
            NoParentPath => msg!("must be a path without `..`"),
            AbsolutePath => msg!("must be an absolute path"),
            PortName => msg!("must be at most 15 lower-case letters, digits and inner `-`, with a letter"),
            Port => msg!("must be a port's name, or its number without quotes"),
            Address => msg!("must be an IP address"),
            Trimmed => msg!("must not start or end with a space"),
            FieldPath => msg!("must be a supported field, such as `metadata.name` or `status.podIP`"),
        }
    }
}
