//! Parts of objects that the values of `rmq` take as Kubernetes writes them.

use crate::macros::words;

words! {
    /// A part of an object, with its type as the table of types writes it.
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
    fn every_part_has_a_type_of_the_table() {
        for part in Fragment::ALL.iter().filter(|part| **part != Fragment::StringMap) {
            assert!(types::fields(part.word().trim_start_matches("[]")).is_some(), "{part:?}");
        }
    }
}
