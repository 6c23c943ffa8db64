//! Runs the checks of the cluster model, which is built from values or from manifests.

use super::MODEL_RULES;
use crate::cluster::Cluster;
use crate::cluster::model::Model;
use crate::diagnostic::{Code, Diagnostics};

/// A lint rule that checks the cluster model rather than raw manifests.
#[derive(Clone, Copy, Debug)]
pub struct ModelRule {
    /// The rule's stable number and name.
    pub code: Code,
    /// The function that checks the cluster.
    pub rule: ModelCheck,
}

/// A check of a whole cluster. The variant selects its input.
#[derive(Clone, Copy, Debug)]
pub enum ModelCheck {
    /// Checks the model, so it applies to both values and manifests.
    Model(fn(&Model, &mut Diagnostics)),
    /// Applies only to `rmq` values. The string explains why the check cannot apply to manifests.
    Values(fn(&Cluster, &mut Diagnostics), &'static str),
    /// Two checks: the first runs on the model, and the second runs only on `rmq` values.
    Both(fn(&Model, &mut Diagnostics), fn(&Cluster, &mut Diagnostics)),
}

/// Runs every model check on a cluster that was resolved from values.
///
/// # Diagnostics
/// Reports the codes of [`MODEL_RULES`].
pub(crate) fn check_cluster(cluster: &Cluster) -> Diagnostics {
    let mut diagnostics = Diagnostics::new();
    let model = Model::from(cluster);
    for rule in MODEL_RULES {
        match rule.rule {
            ModelCheck::Model(check) => check(&model, &mut diagnostics),
            ModelCheck::Values(check, _) => check(cluster, &mut diagnostics),
            ModelCheck::Both(check, check_values) => {
                check(&model, &mut diagnostics);
                check_values(cluster, &mut diagnostics);
            }
        }
    }
    diagnostics
}

/// Runs the model checks that do not need values.
///
/// # Diagnostics
/// Reports the codes of the [`MODEL_RULES`] whose check does not need values.
pub(crate) fn check_model(model: &Model) -> Diagnostics {
    let mut diagnostics = Diagnostics::new();
    for rule in MODEL_RULES {
        if let ModelCheck::Model(check) | ModelCheck::Both(check, _) = rule.rule {
            check(model, &mut diagnostics);
        }
    }
    diagnostics
}
