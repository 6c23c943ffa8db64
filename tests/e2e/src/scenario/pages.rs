//! Runs the commands of the README and the guides verbatim.

use std::sync::Arc;

use anyhow::{Context, Result, ensure};

use super::desk::{Desk, link};
use super::stage::Stage;
use super::{Extent, FIVE, Scenario};
use crate::manifest;
use crate::node::Nodes;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measured;
use crate::tools::Tool;
use crate::world::World;

/// Part of the default run, because users try the README first.
pub const README: Scenario = Scenario {
    name: "readme",
    about: "real nodes: the commands of the README and the GitOps guide send a message on one node and start a cluster \
            on three",
    extent: Extent::Always,
    tools: &[FIVE, Tool::Helm, Tool::RealNodes],
    run: |stage, measured| {
        read_by(stage, measured, "readme", &["README.md"])?;
        read_by(stage, measured, "gitops", &["docs/guides/gitops.md"])
    },
};

pub const SCENARIO: Scenario = Scenario {
    name: "pages",
    about: "the commands of the guides install a cluster, send a message, drain a node and remove the cluster",
    extent: Extent::All,
    tools: &[FIVE, Tool::Helm],
    run: |stage, measured| {
        GUIDES
            .iter()
            .enumerate()
            .try_for_each(|(number, pages)| read_by(stage, measured, &format!("pages-{number}"), pages))
    },
};

/// The guides in order. The guides in one inner list share a cluster.
const GUIDES: &[&[&str]] = &[
    &["docs/guides/bare-metal.md", "docs/guides/cannot-connect.md", "docs/guides/production.md"],
    &["docs/guides/air-gapped.md"],
];

/// Marks a block of commands to run.
const TYPED: &str = "<!-- runs -->";
/// Marks a block that another block repeats. It runs as a server-side dry run.
const ASKED: &str = "<!-- runs: dry -->";
/// Marks the expected log of the smoke test.
const PRINTED: &str = "<!-- prints: smoke-test -->";
/// The namespace of commands that specify none.
const NAMESPACE: &str = "default";

/// Creates the parts of Argo CD that the guide patches: its repo server, without Pods, with the volumes that plugins mount.
const ARGO_CD: &str = "kubectl create namespace argocd && kubectl -n argocd create -f - <<END
apiVersion: apps/v1
kind: Deployment
metadata: {name: argocd-repo-server}
spec:
  replicas: 0
  selector: {matchLabels: {app: argocd-repo-server}}
  template:
    metadata: {labels: {app: argocd-repo-server}}
    spec:
      containers: [{name: argocd-repo-server, image: argocd}]
      volumes: [{name: var-files, emptyDir: {}}, {name: plugins, emptyDir: {}}]
END";

/// Runs the commands of these pages in order, in a new shell.
fn read_by(stage: &mut Stage, measured: &mut Measured, name: &str, pages: &[&str]) -> Result<()> {
    stage.spend()?;
    let project = &stage.world.tools.project;
    let desk = Desk::new(&stage.world, name, &[("helm", &stage.world.tools.helm()?.four)])?;
    for folder in ["charts", "examples", "packaging"] {
        link(&project.join(folder), &desk.folder.join(folder))?;
    }
    // The step `install` tests the WebAssembly plugin at this path. Here, the plugin that calls the native `rmq` replaces it.
    let plugins = desk.folder.join(".local/share/rmq/helm4");
    std::fs::create_dir_all(&plugins)?;
    link(&project.join("packaging/helm-4"), &plugins.join("rmq-post-renderer"))?;
    desk.typed("git init", 0)?;
    for page in pages {
        let text = std::fs::read_to_string(project.join(page)).with_context(|| format!("cannot read {page}"))?;
        let asked = blocks(&text, ASKED).concat().into_iter().map(|command| command + " --dry-run=server");
        let commands: Vec<String> = asked.chain(blocks(&text, TYPED).concat()).collect();
        ensure!(!commands.is_empty(), "{page} has no block behind {TYPED}");
        for command in &commands {
            let done = typed(&stage.world, &desk, command).with_context(|| format!("{page}: {command}"));
            Assertion::Commands.holds_if(done)?;
        }
        measured.notes.push(format!("{page}: {} commands", commands.len()));
    }
    // The next list of pages expects an empty cluster.
    desk.typed("kubectl delete statefulsets,deployments,jobs,pvc --all", 0).map(drop)
}

/// Runs one command, with the manual steps that its page describes.
fn typed(world: &Arc<World>, desk: &Desk, command: &str) -> Result<()> {
    let values = desk.folder.join("values.yaml");
    if command.contains("kubectl apply") && values.is_file() {
        let values = values.display().to_string();
        let objects = manifest::render(&world.tools, Release::NAME, NAMESPACE, &["-f", &values])?;
        Release::of_others(world, NAMESPACE, objects).make_folders()?;
    }
    if command.starts_with("kubectl -n argocd create") {
        desk.typed(ARGO_CD, 0)?;
    }
    if !command.starts_with("kubectl logs") {
        return desk.typed(command, 0).map(drop);
    }
    // The simulated kubelet does not serve logs.
    let log = match world.nodes() {
        Nodes::Real => desk.typed(command, 0)?,
        Nodes::Simulated => Release::of_others(world, NAMESPACE, Vec::new()).log_of("rocketmq-smoke-test"),
    };
    message_is_read(world, &log)
}

/// Checks that the smoke test's log matches the README, except for generated names.
fn message_is_read(world: &World, log: &str) -> Result<()> {
    let readme = std::fs::read_to_string(world.tools.project.join("README.md"))?;
    let shown = blocks(&readme, PRINTED).concat().join("\n");
    ensure!(without_names(log) == without_names(&shown), "README shows\n{shown}\nand the log is\n{log}");
    Ok(())
}

/// Masks the names that RocketMQ and Kubernetes generate, which are longer than any word.
fn without_names(log: &str) -> Vec<&str> {
    log.split_whitespace().map(|word| if word.len() > 20 { "…" } else { word }).collect()
}

/// Returns the lines of each code block that follows this marker.
fn blocks(text: &str, mark: &str) -> Vec<Vec<String>> {
    let after = text.split(mark).skip(1).filter_map(|rest| rest.split("```").nth(1));
    after
        .map(|block| block.lines().skip(1).map(|line| line.trim().to_owned()).filter(|line| !line.is_empty()).collect())
        .collect()
}
