//! Compares `status --live` and `plan --live` with the pipelines that they replace, natively and through the launcher.

use std::time::Duration;

use anyhow::{Result, ensure};
use serde_json::Value;

use crate::process::{EXIT_SUCCESS, wait_for};
use crate::scenario::shell::{Shell, create_symlink};

const STATUS_PIPELINE: &str =
    "rmq status --collector | kubectl exec -i deploy/rocketmq-toolbox -- sh | rmq status - -o json";
const PLAN_PIPELINE: &str = "kubectl get all,configmap,pvc,pdb,networkpolicy,quota,limits,nodes -o yaml --show-managed-fields | rmq plan - new.yaml";

/// Writes a kubeconfig for each of three users. `viewer` and `operator` have exactly the Roles of the manual.
const CREATE_USERS: &str = r#"set -e
kubectl apply -f roles.yaml
kubectl create role partial --verb=list --resource=sts,deploy,svc,cm,po,pvc,pdb,netpol
for binding in viewer=rmq-plan operator=rmq-status partial=partial; do
  user=${binding%=*}
  kubectl create rolebinding "$user" --role="${binding#*=}" --user="$user"
  kubectl config view --flatten > "$user"
  kubectl --kubeconfig "$user" config set "users.$(kubectl config view --minify -o jsonpath='{.users[0].name}').act-as" "$user"
done
"#;

/// Each case is the arguments, the exit code, and a part of stderr.
const ACCESS_CASES: [(&str, i32, &str); 7] = [
    ("status --live --kubeconfig viewer", 2, "denied access"),
    ("status --live --kubeconfig operator", 0, "Healthy"),
    ("plan --live --kubeconfig viewer new.yaml --fail-on-unknown", 0, "you may not list nodes, persistentvolumes, so"),
    ("plan --live --kubeconfig partial new.yaml --fail-on-unknown", 1, "the checks that need resourcequotas"),
    ("plan --live --kubeconfig viewer -n kube-system new.yaml", 2, "denied access"),
    ("plan --live -n kube-system new.yaml", 2, "the namespace has no cluster"),
    ("status --live --context absent", 2, "absent"),
];

/// Checks the healthy cluster that `values.yaml` in the shell's directory describes. The nodes must be real.
pub fn check(shell: &Shell) -> Result<()> {
    let launcher = shell.testbed.tools.helm()?.post_renderer.join("bin/rmq-post-renderer");
    create_symlink(&launcher, &shell.dir.join("kubectl-rmq"))?;
    let plugin = "PATH=$PWD:$PATH kubectl rmq";
    ensure!(shell.run(&format!("{plugin} version"), EXIT_SUCCESS)?.contains("WebAssembly"), "kubectl runs no launcher");
    std::fs::write(shell.dir.join("roles.yaml"), shell.read_code_block("docs/commands.md", "step: roles")?)?;
    shell.run(CREATE_USERS, EXIT_SUCCESS)?;
    std::fs::write(shell.dir.join("new.yaml"), "broker: {config: {fileReservedTime: 96}}")?;
    // A controller that fell behind during the start restarts once, possibly after the first healthy report.
    wait_for("healthy cluster", Duration::from_mins(3), || {
        Ok(shell.run(&format!("{STATUS_PIPELINE} && {STATUS_PIPELINE}"), EXIT_SUCCESS).ok())
    })?;
    let snapshot = shell.run("rmq status --collector | kubectl exec -i deploy/rocketmq-toolbox -- sh", EXIT_SUCCESS)?;
    ensure!(snapshot.matches("\"epoch\":").count() == 3, "not every broker reports its epoch:\n{snapshot}");
    let expected_status = stable_fields(&shell.run(STATUS_PIPELINE, EXIT_SUCCESS)?)?;
    let expected_plan = shell.run(PLAN_PIPELINE, EXIT_SUCCESS)?;
    ensure!(expected_plan.contains("rocketmq-broker"), "the plan misses the change:\n{expected_plan}");
    for program in ["rmq", plugin] {
        let status = stable_fields(&shell.run(&format!("{program} status --live -n default -o json"), EXIT_SUCCESS)?)?;
        ensure!(status == expected_status, "{program} reports\n{status}\nand the pipeline\n{expected_status}");
        let plan = shell.run(&format!("{program} plan --live new.yaml"), EXIT_SUCCESS)?;
        ensure!(plan == expected_plan, "{program} reports\n{plan}\nand the pipeline\n{expected_plan}");
        let unchanged = shell.run(&format!("{program} plan --live - < values.yaml"), EXIT_SUCCESS)?;
        ensure!(unchanged.starts_with("No changes"), "{program} finds a change:\n{unchanged}");
        for (arguments, exit_code, expected) in ACCESS_CASES {
            let printed = shell.run(&format!("{program} {arguments} 2>&1"), exit_code)?;
            ensure!(printed.contains(expected), "{program} {arguments}:\n{printed}");
        }
    }
    Ok(())
}

/// Parses a status report, without the fields that change from one snapshot to the next.
fn stable_fields(json: &str) -> Result<Value> {
    let mut report: Value = serde_json::from_str(json)?;
    report["time"].take();
    for group in report["brokerGroups"].as_array_mut().into_iter().flatten().filter_map(Value::as_object_mut) {
        group.retain(|field, _| !field.starts_with("disk") && !field.starts_with("oldest"));
    }
    Ok(report)
}
