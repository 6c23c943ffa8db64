//! Runs the commands of the getting-started page and the guides verbatim.

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, ensure};

use crate::manifest;
use crate::node::NodeMode;
use crate::process::{EXIT_SUCCESS, wait_for};
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::harness::Harness;
use crate::scenario::shell::{Shell, create_symlink};
use crate::scenario::{ROCKETMQ_5, Scenario, live};
use crate::testbed::Testbed;
use crate::tools::Tool;

/// Runs the commands that the README leads to.
pub const README_SCENARIO: Scenario = Scenario {
    name: "readme",
    description: "real nodes: the getting-started page and the GitOps guide work, and `--live` agrees with the pipelines",
    tools: &[ROCKETMQ_5, Tool::Helm, Tool::RealNodes],
    run: |harness, measured| {
        run_documented_commands(harness, measured, "readme", &[GETTING_STARTED])?;
        run_documented_commands(harness, measured, "gitops", &["docs/guides/gitops.md", "docs/guides/argo-cd.md"])
    },
};

pub const SCENARIO: Scenario = Scenario {
    name: "pages",
    description: "the commands of the guides install a cluster, send a message, drain a node and remove the cluster",
    tools: &[ROCKETMQ_5, Tool::Helm],
    run: |harness, measured| {
        GUIDES.iter().enumerate().try_for_each(|(number, pages)| {
            run_documented_commands(harness, measured, &format!("pages-{number}"), pages)
        })
    },
};

const GETTING_STARTED: &str = "docs/getting-started.md";

/// The guides to run, in order. The guides in one inner list share a cluster.
const GUIDES: &[&[&str]] = &[
    &["docs/guides/bare-metal.md", "docs/guides/cannot-connect.md", "docs/guides/production.md"],
    &["docs/guides/air-gapped.md"],
];

/// The Markdown comment that marks the next code block to be run.
const RUN_MARKER: &str = "<!-- runs -->";
/// The Markdown comment that marks the next code block to be run with `--dry-run=server`.
/// Pages use this marker for a block that would repeat the effect of another block.
const DRY_RUN_MARKER: &str = "<!-- runs: dry -->";
/// The Markdown comment that precedes the expected log of the smoke test.
const LOG_MARKER: &str = "<!-- prints: smoke-test -->";
/// The namespace for commands that do not specify a namespace.
const NAMESPACE: &str = "default";
/// How long `rmq status` may report problems after an installation.
const HEALTH_TIMEOUT: Duration = Duration::from_mins(2);

/// A command that creates a stub of Argo CD's repo server Deployment, which `argo-cd.md` patches.
/// The stub has no replicas, but has the volumes that plugins mount.
const CREATE_ARGO_CD_STUB: &str = "kubectl create namespace argocd && kubectl -n argocd create -f - <<END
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
fn run_documented_commands(
    harness: &mut Harness,
    measured: &mut Measurements,
    name: &str,
    pages: &[&str],
) -> Result<()> {
    let project = &harness.testbed.tools.project;
    let helm_4 = &harness.testbed.tools.helm()?.four;
    let shell = Shell::new(&harness.testbed, name, &[("helm", helm_4)])?;
    for dir in ["charts", "examples", "packaging"] {
        create_symlink(&project.join(dir), &shell.dir.join(dir))?;
    }
    // The pages use the Helm 4 plugin at this path. Link the plugin variant that calls the native `rmq` binary: the
    // `install` step of the CI suite tests the WebAssembly variant.
    let plugins = shell.dir.join(".local/share/rmq/helm4");
    std::fs::create_dir_all(&plugins)?;
    create_symlink(&project.join("packaging/helm-4"), &plugins.join("rmq-post-renderer"))?;
    shell.run("git init", EXIT_SUCCESS)?;
    for page in pages {
        let text = std::fs::read_to_string(project.join(page)).with_context(|| format!("cannot read {page}"))?;
        let mut commands = code_blocks_after(&text, DRY_RUN_MARKER).concat();
        for command in &mut commands {
            command.push_str(" --dry-run=server");
        }
        commands.extend(code_blocks_after(&text, RUN_MARKER).concat());
        ensure!(!commands.is_empty(), "{page} has no block behind {RUN_MARKER}");
        for command in &commands {
            let result = run_command(&harness.testbed, &shell, command).with_context(|| format!("{page}: {command}"));
            Assertion::Commands.label_error(result)?;
        }
        measured.notes.push(format!("{page}: {} commands", commands.len()));
        if *page == GETTING_STARTED {
            Assertion::Commands.label_error(live::check(&shell))?;
        }
    }
    // Delete the workloads and PVCs, because the next group of guides expects an empty cluster.
    shell.run("kubectl delete statefulsets,deployments,jobs,pvc --all", EXIT_SUCCESS)?;
    harness.testbed.delete_namespaces()
}

/// Runs one command, with the manual steps that its page describes.
/// The output of a smoke test must match the getting-started page.
fn run_command(testbed: &Arc<Testbed>, shell: &Shell, command: &str) -> Result<()> {
    let values = shell.dir.join("values.yaml");
    if command.contains("kubectl apply") && values.is_file() {
        let values = values.display().to_string();
        let objects = manifest::render(&testbed.tools, Release::DEFAULT_NAME, NAMESPACE, &["-f", &values])?;
        Release::from_objects(testbed, NAMESPACE, objects).create_volume_directories()?;
    }
    if command.starts_with("kubectl -n argocd create") {
        shell.run(CREATE_ARGO_CD_STUB, EXIT_SUCCESS)?;
    }
    if command.starts_with("kubectl -n mq create secret docker-registry") {
        testbed.create_namespace("mq")?;
    }
    if command.starts_with("rmq status") {
        // A new broker needs up to 30 s to register with every name server, so retry.
        let retried = wait_for("healthy cluster", HEALTH_TIMEOUT, || Ok(shell.run(command, EXIT_SUCCESS).ok()));
        if retried.is_ok() {
            return Ok(());
        }
        // The retries discard their errors. Run the command once more to report why it fails.
        return shell.run(command, EXIT_SUCCESS).map(drop);
    }
    if !command.starts_with("kubectl logs") && !command.ends_with("sh smoke-test") {
        return shell.run(command, EXIT_SUCCESS).map(drop);
    }
    // The simulated kubelet does not serve logs.
    let log = match testbed.node_mode() {
        NodeMode::Real => shell.run(command, EXIT_SUCCESS)?,
        NodeMode::Simulated => Release::from_objects(testbed, NAMESPACE, Vec::new()).pod_logs("rocketmq-smoke-test"),
    };
    check_smoke_test_log(testbed, &log)
}

/// Checks that the smoke test's log matches the documented one, except for generated names.
fn check_smoke_test_log(testbed: &Testbed, log: &str) -> Result<()> {
    let page = std::fs::read_to_string(testbed.tools.project.join(GETTING_STARTED))?;
    let shown = code_blocks_after(&page, LOG_MARKER).concat().join("\n");
    ensure!(
        mask_generated_names(log) == mask_generated_names(&shown),
        "the page shows\n{shown}\nand the log is\n{log}"
    );
    Ok(())
}

/// Splits a log into words, and masks words over 20 bytes. Such words are names generated by RocketMQ or Kubernetes.
fn mask_generated_names(log: &str) -> Vec<&str> {
    log.split_whitespace().map(|word| if word.len() > 20 { "…" } else { word }).collect()
}

/// Returns the lines of each code block that follows this marker.
fn code_blocks_after(text: &str, marker: &str) -> Vec<Vec<String>> {
    let code_lines = |block: &str| -> Vec<String> {
        block.lines().map(str::trim).filter(|line| !line.is_empty()).map(str::to_owned).collect()
    };
    casebook::markdown::blocks_after(text, marker).into_iter().map(code_lines).collect()
}
