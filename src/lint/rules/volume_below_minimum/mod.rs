//! A PVC that is smaller than the smallest disk of its StorageClass.
//!
//! Sources:
//! - apecloud/kubeblocks#2233, vultr/vultr-csi#86 and kubernetes-sigs/gcp-compute-persistent-disk-csi-driver#2038.

use super::{ModelCheck, Rule};
use crate::cluster::Cluster;
use crate::diagnostic::{Code, Diagnostics, msg};
use crate::k8s::size::GIB;

pub(crate) const CODE: Code = Code { number: 610, name: "volume-below-minimum" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Values(check_values, "only values have a default size")),
    manifest_checks: &[],
    suppresses: &[],
};

/// A part of a StorageClass's name, and the reported size of its smallest disk in GiB.
const MINIMUM_SIZES: [(&str, u64); 3] = [("alicloud-disk", 20), ("vultr-block-storage", 10), ("hyperdisk", 4)];

fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    for (size, class) in &cluster.provisioned_claims {
        let Some((_, minimum)) = MINIMUM_SIZES.iter().find(|(part, _)| class.contains(part)) else { continue };
        if size.units() < minimum * GIB {
            let message = msg!(
                "`{}` is {}, but StorageClass `{}` may provision no disk below {}Gi",
                size.field,
                size.value,
                class.value,
                minimum
            );
            let finding =
                if size.location.is_some() { size.warning(CODE, message) } else { class.warning(CODE, message) };
            let help = msg!(
                "for a new cluster, set `{}: {}Gi`; PVCs that are already bound need no change",
                size.field,
                minimum
            );
            diagnostics.push(finding.note("the Pods would stay Pending").help(help));
        }
    }
}
