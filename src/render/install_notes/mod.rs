//! Installation instructions for each supported tool: prerequisites, applying the manifests, and verification.
//!
//! The steps are defined once, for both the web UI and the terminal.

mod after;
mod before;
mod terminal;
mod tools;

use serde::Serialize;

use crate::cluster::Cluster;
use crate::i18n::{Language, Localized};
use crate::macros::string_enum;

pub use terminal::ApplyCommands;
pub(crate) use terminal::next_steps;
#[cfg(feature = "cli")]
pub(crate) use tools::helm_upgrade_command;

/// The instructions for installing a cluster with one tool.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct InstallMethod {
    /// The identifier of the tool, such as `helm3`.
    pub(crate) word: &'static str,
    /// The display name of the tool, such as `Argo CD`.
    pub(crate) title: &'static str,
    /// The steps, in order. They assume that the values are in `values.yaml`.
    pub(crate) steps: Vec<Step>,
}

string_enum! {
    /// The installation phase that a step belongs to.
    Phase {
        /// Prerequisites, without which Pods do not start.
        Before = "before",
        /// Applying the manifests.
        Apply = "apply",
        /// Verification and first use.
        Try = "try",
    }
}

/// The label that precedes a command in `Step::text` if the command must run on every node.
const EVERY_NODE: Localized = Localized("every node", "每个节点");

/// One installation step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Step {
    /// The phase of the step.
    pub(crate) phase: Phase,
    /// The description, without a final period.
    pub(crate) about: String,
    /// The description in Chinese.
    pub(crate) about_zh: String,
    /// The commands or the file content. May be empty.
    pub(crate) text: String,
    /// The commands of `text`, grouped by node and ready to run. Empty unless the commands run on nodes.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) machines: Vec<NodeCommands>,
}

/// The commands to run on one node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub(crate) struct NodeCommands {
    /// The name of the node; `None` means every node.
    pub(crate) node: Option<String>,
    /// The commands.
    pub(crate) text: String,
}

/// Returns the instructions for every tool, the simplest first.
pub fn install_methods(cluster: &Cluster) -> Vec<InstallMethod> {
    let release = &cluster.release;
    let methods = [
        ("helm", "Helm", tools::exported_chart_steps(release)),
        ("kubectl", "kubectl", tools::kubectl_steps(cluster)),
        ("helm3", "Helm 3 + rmq", tools::helm3_steps(release)),
        ("helm4", "Helm 4 + rmq", tools::helm4_steps(release)),
        ("argocd", "Argo CD", tools::argocd_steps(release)),
    ];
    let method = |(id, title, tool_steps): (&'static str, &'static str, Vec<Step>)| {
        let mut steps = before::prerequisite_steps(cluster);
        if id == "helm" {
            before::remove_unneeded_namespace_step(cluster, &mut steps);
        }
        let (apply, verify): (Vec<Step>, Vec<Step>) =
            tool_steps.into_iter().partition(|step| step.phase == Phase::Apply);
        steps.extend(apply);
        steps.extend(after::load_balancer_address_step(cluster));
        steps.extend(verify);
        steps.extend(after::first_use_steps(cluster));
        InstallMethod { word: id, title, steps }
    };
    methods.map(method).into()
}

/// Creates a step. `format_args` fill the placeholders in `about`, and `text` holds the commands or the file content.
fn step(phase: Phase, about: Localized, format_args: &[&str], text: impl Into<String>) -> Step {
    let localize = |language| about.format(language, format_args);
    Step {
        phase,
        about: localize(Language::English),
        about_zh: localize(Language::Chinese),
        text: text.into(),
        machines: Vec::new(),
    }
}
