//! The Kubernetes API types that can be embedded in values.

use crate::macros::string_enum;

string_enum! {
    /// A Kubernetes API type that can be embedded in values. Its string form is the type's name in `types.txt`.
    Fragment {
        /// `affinity` of a Pod.
        Affinity = "Affinity",
        /// `containers` or `initContainers` of a Pod.
        Containers = "[]Container",
        /// `securityContext` of a container.
        ContainerSecurityContext = "SecurityContext",
        /// `envFrom` of a container.
        EnvFromSources = "[]EnvFromSource",
        /// `env` of a container.
        EnvVars = "[]EnvVar",
        /// `hostAliases` of a Pod.
        HostAliases = "[]HostAlias",
        /// `imagePullSecrets` of a Pod.
        ImagePullSecrets = "[]LocalObjectReference",
        /// `lifecycle` of a container.
        Lifecycle = "Lifecycle",
        /// `spec` of a `PersistentVolumeClaim`.
        PersistentVolumeClaimSpec = "PersistentVolumeClaimSpec",
        /// `securityContext` of a Pod.
        PodSecurityContext = "PodSecurityContext",
        /// `spec` of a Pod.
        PodSpec = "PodSpec",
        /// One of the three probes of a container.
        Probe = "Probe",
        /// `resources` of a container.
        ResourceRequirements = "ResourceRequirements",
        /// Labels, annotations or a node selector.
        StringMap = "{}string",
        /// `tolerations` of a Pod.
        Tolerations = "[]Toleration",
        /// `topologySpreadConstraints` of a Pod.
        TopologySpreadConstraints = "[]TopologySpreadConstraint",
        /// `volumeMounts` of a container.
        VolumeMounts = "[]VolumeMount",
        /// `volumes` of a Pod.
        Volumes = "[]Volume",
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::k8s::schema::types;

    #[test]
    fn every_fragment_is_in_the_type_table() {
        // `StringMap` is a map of scalars, so it has no entry in the table.
        for fragment in Fragment::ALL.iter().filter(|fragment| **fragment != Fragment::StringMap) {
            assert!(types::fields(fragment.as_str().trim_start_matches("[]")).is_some(), "{fragment:?}");
        }
    }
}
