//! How a cluster comes to Kubernetes: what is done before, how it is applied, and how it is tried; for each tool that people use.
//!
//! The steps stand once: the page shows them for a tool, and a terminal gets them as text.

mod after;
mod before;
mod terminal;
mod tools;

use serde::Serialize;

use crate::cluster::Cluster;
use crate::i18n::{Language, Said};
use crate::macros::words;

pub use terminal::{Typed, next_steps};

/// A way to bring a cluster to Kubernetes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Way {
    /// The word for it.
    pub word: &'static str,
    /// The tool, as its makers write it.
    pub title: &'static str,
    /// What is done, in order; the values lie in `values.yaml`.
    pub steps: Vec<Step>,
}

words! {
    /// When a step is done.
    Phase {
        /// What must be there, or Pods wait for it.
        Before = "before",
        /// The cluster itself.
        Apply = "apply",
        /// What shows that it works, and what people do first.
        Try = "try",
    }
}

/// One step of a way.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Step {
    /// When it is done.
    pub phase: Phase,
    /// What it is for, without the last point.
    pub about: String,
    /// The same in Chinese.
    pub about_zh: String,
    /// The commands, or the file; empty where there is none.
    pub text: String,
    /// The same for each machine, where commands belong to one: they run as they are.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub machines: Vec<Machine>,
}

/// What is typed on one machine.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Machine {
    /// The name of the node; nothing for every node.
    pub node: Option<String>,
    /// The commands.
    pub text: String,
}

/// Returns every way, the plainest first.
pub fn ways(cluster: &Cluster) -> Vec<Way> {
    let release = &cluster.release;
    let ways = [
        ("kubectl", "kubectl", tools::kubectl(cluster)),
        ("helm3", "Helm 3", tools::helm3(release)),
        ("helm4", "Helm 4", tools::helm4(release)),
        ("argocd", "Argo CD", tools::argocd(release)),
    ];
    let way = |(word, title, own): (&'static str, &'static str, Vec<Step>)| {
        let mut steps = before::steps(cluster);
        let (apply, tried): (Vec<Step>, Vec<Step>) = own.into_iter().partition(|step| step.phase == Phase::Apply);
        steps.extend(apply.into_iter().chain(after::balancers(cluster)).chain(tried).chain(after::steps(cluster)));
        Way { word, title, steps }
    };
    ways.map(way).into()
}

fn step(phase: Phase, about: Said, given: &[&str], text: impl Into<String>) -> Step {
    let said = |language| about.with(language, given);
    Step {
        phase,
        about: said(Language::English),
        about_zh: said(Language::Chinese),
        text: text.into(),
        machines: Vec::new(),
    }
}
