//! The `disruption-budget` pass.

use crate::run::{Case, Expected, check_pass, indent, run_pass};

/// Returns a name server StatefulSet. `metadata` is extra YAML lines, and `labels` is a flow mapping of Pod labels.
fn namesrv_manifest(name: &str, replicas: u32, metadata: &str, labels: &str) -> String {
    format!(
        "---
# Source: mq/templates/ns.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {name}{metadata}
spec:
  replicas: {replicas}
  selector:
    matchLabels: {labels}
  template:
    metadata:
      labels: {labels}
    spec:
      containers:
      - name: a
        image: apache/rocketmq:4.9.7
        command: [sh, mqnamesrv]
"
    )
}

fn pdb_manifest(name: &str, selector: &str) -> String {
    format!(
        "---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata:\n  name: {name}\nspec:\n  minAvailable: 1\n  selector: {selector}\n"
    )
}

#[test]
fn a_pdb_is_added_after_a_workload_without_one() {
    let pdb_lines = &[
        "---",
        "# Source: mq/templates/ns.yaml",
        "apiVersion: policy/v1",
        "kind: PodDisruptionBudget",
        "metadata:",
        "name: ns",
        "namespace: mq",
        "labels:",
        "chart: x",
        "spec:",
        "maxUnavailable: 1",
        "selector:",
        "matchLabels:",
        "app: ns",
    ];
    let metadata = "\n  namespace: mq\n  labels: {chart: x}";
    check_pass(
        "disruption-budget",
        vec![
            Case {
                name: "none",
                stream: namesrv_manifest("ns", 3, metadata, "{app: ns}"),
                expected: Expected::Changed { added: pdb_lines.to_vec(), removed: vec![] },
            },
            Case {
                name: "a PDB for other Pods",
                stream: pdb_manifest("other", "{matchLabels: {app: db}}")
                    + &namesrv_manifest("ns", 3, metadata, "{app: ns}"),
                expected: Expected::Changed { added: pdb_lines.to_vec(), removed: vec![] },
            },
            Case {
                name: "a PDB without a selector selects nothing",
                stream: pdb_manifest("other", "null") + &namesrv_manifest("ns", 3, metadata, "{app: ns}"),
                expected: Expected::Changed { added: pdb_lines.to_vec(), removed: vec![] },
            },
        ],
    );
}

#[test]
fn no_pdb_is_added_if_one_exists_or_none_can_work() {
    let servers = || namesrv_manifest("ns", 3, "", "{app: ns}");
    check_pass(
        "disruption-budget",
        vec![
            Case {
                name: "before",
                stream: pdb_manifest("x", "{matchLabels: {app: ns}}") + &servers(),
                expected: Expected::Unchanged,
            },
            Case { name: "after", stream: servers() + &pdb_manifest("x", "{}"), expected: Expected::Unchanged },
            Case {
                name: "one replica",
                stream: namesrv_manifest("ns", 1, "", "{app: ns}"),
                expected: Expected::Skipped(
                    "with one Pod, a PodDisruptionBudget would protect nothing or block every node drain",
                ),
            },
            Case {
                name: "the name is taken",
                stream: servers() + &pdb_manifest("ns", "{matchLabels: {app: db}}"),
                expected: Expected::Skipped("PodDisruptionBudget ns already exists"),
            },
            Case {
                name: "a kind without a size",
                stream: servers()
                    .replace("apps/v1", "apps.kruise.io/v1beta1")
                    .replace("kind: StatefulSet", "kind: CloneSet"),
                expected: Expected::Skipped("a PodDisruptionBudget cannot count the replicas of a CloneSet"),
            },
        ],
    );
}

#[test]
fn workloads_with_the_same_selector_share_a_pdb() {
    let stream = namesrv_manifest("a", 1, "", "{app: ns}") + &namesrv_manifest("b", 1, "", "{app: ns}");
    let output = run_pass("disruption-budget", &stream).text;
    assert_eq!(output.matches("kind: PodDisruptionBudget").count(), 1, "{output}");
    assert_eq!(run_pass("disruption-budget", &output).text, output);
}

#[test]
fn a_new_pdb_matches_the_helm_annotations_and_format_of_the_input() {
    let servers = namesrv_manifest("ns", 3, "", "{app: ns}");
    let annotated = servers.replace(
        "  name: ns\n",
        "  name: ns\n  annotations:\n    postrenderer.helm.sh/postrender-filename: mq/a.yaml\n",
    );
    let output = run_pass("disruption-budget", &annotated).text;
    assert_eq!(output.matches("postrenderer.helm.sh/postrender-filename: mq/a.yaml\n").count(), 2, "{output}");

    let output = run_pass("disruption-budget", &servers.replace('\n', "\r\n")).text;
    assert!(
        output.ends_with("app: ns\r\n") && output.split('\n').all(|line| line.is_empty() || line.ends_with('\r')),
        "{output}"
    );

    let output = run_pass("disruption-budget", servers.trim_end()).text;
    assert!(output.contains("command: [sh, mqnamesrv]\n---\n"), "{output}");

    // In a `List`, the PDB must become another item. Drop the `---` and `# Source` lines to build that list.
    let item = indent(servers.split_once("yaml\n").unwrap().1, 2);
    let list = format!("apiVersion: v1\nkind: List\nitems:\n- {}", item.trim_start());
    let output = run_pass("disruption-budget", &list).text;
    assert!(
        output.contains("\n- apiVersion: policy/v1\n  kind: PodDisruptionBudget\n") && !output.contains("---"),
        "{output}"
    );
    assert_eq!(run_pass("disruption-budget", &output).text, output);
}

#[test]
fn no_pod_gets_two_pdbs() {
    let stream = namesrv_manifest("ns", 2, "", "{app: mq}") + &namesrv_manifest("other", 2, "", "{app: mq, role: x}");
    let output = run_pass("disruption-budget", &stream);
    let reason = "skipped StatefulSet ns (mq/templates/ns.yaml): its selector also matches Pods of StatefulSet other";
    assert!(output.report.contains(reason), "{}", output.report);
    assert!(output.text.contains("kind: PodDisruptionBudget\nmetadata:\n  name: other\n"), "{}", output.text);
    assert_eq!(output.text.matches("kind: PodDisruptionBudget").count(), 1, "{}", output.text);
}
