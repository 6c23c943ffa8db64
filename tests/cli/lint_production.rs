//! `rmq lint --production`.

use serde_json::Value;
use support::{CommandOutput, TempDir};

use crate::rmq;

const PRODUCTION: &str = include_str!("../../examples/production.yaml");

fn lint(input: &str) -> CommandOutput {
    rmq(["lint", "--production", "--message-format", "concise", "-"]).stdin(input).run()
}

#[test]
fn each_omission_fails_only_the_checklist() {
    assert_eq!(lint(PRODUCTION).code, 0);
    for (old, new, codes) in [
        ("\nacl:\n", "\nacl:\n  enabled: false\n", &["RMQ070"][..]),
        ("sync: prune", "sync: prune\n  enforce: false", &["RMQ070", "RMQ712"]),
        ("sync: prune", "sync: update", &["RMQ071"]),
        ("tls:\n  enabled: true", "tls:\n  enabled: false", &["RMQ072"]),
        ("verify: true", "mode: preferred", &["RMQ072"]),
        ("networkPolicy:\n", "networkPolicy:\n  enabled: false\n", &["RMQ073"]),
        ("alerts:\n    enabled: true", "alerts:\n    enabled: false", &["RMQ075"]),
        ("traffic: {perSecond: 200, size: 1Ki}", "", &["RMQ076"]),
        ("version: 5.5.0", "", &["RMQ077"]),
        ("memory: 384Mi", "memory: 256Mi", &["RMQ341", "RMQ341"]),
        ("console: {enabled: false}", "console: {resources: {requests: {memory: 256Mi}}}", &["RMQ341"]),
    ] {
        let input = PRODUCTION.replace(old, new);
        let output = lint(&input);
        let mut found: Vec<&str> = output.stdout.split("error[").skip(1).filter_map(|rest| rest.get(..6)).collect();
        found.sort_unstable();
        assert_eq!((output.code, found.as_slice()), (1, codes), "{new}: {}", output.transcript());
        rmq(["lint", "-"]).stdin(input).run().success();
    }
}

#[test]
fn a_comment_acknowledges_an_item_with_and_without_the_flag() {
    let input = PRODUCTION.replace("sync: prune", "sync: update  # rmq:ignore RMQ071 users come from LDAP");
    assert_eq!(lint(&input).code, 0);
    rmq(["lint", "--deny", "warning", "-"]).stdin(input).run().success();
}

#[test]
fn manifests_never_pass() {
    let output = lint(&rmq(["render", "-f", "-"]).stdin(PRODUCTION).run().success());
    assert!(output.code == 1 && output.stdout.contains("found no values"), "{}", output.transcript());
}

#[test]
fn the_production_profile_passes() {
    let dir = TempDir::new();
    rmq(["init", "values.yaml", "--profile", "production"]).current_dir(dir.path()).run().success();
    rmq(["lint", "--production", "--deny", "warning", "."]).current_dir(dir.path()).run().success();
}

/// Returns the containers that Kyverno's `require-probes` or `require-pod-requests-limits` rejects.
fn rejected_containers(values: &str) -> Vec<String> {
    let mut rejected = Vec::new();
    for only in [&[][..], &["--only", "smoke-test"]] {
        let printed = rmq([&["render", "-f", "-", "-o", "json"], only].concat()).stdin(values).run().success();
        let list: Value = serde_json::from_str(&printed).unwrap();
        for object in list["items"].as_array().map_or(std::slice::from_ref(&list), Vec::as_slice) {
            for field in ["initContainers", "containers"] {
                for container in object["spec"]["template"]["spec"][field].as_array().into_iter().flatten() {
                    let probes = ["startupProbe", "livenessProbe", "readinessProbe"];
                    let has_probe = probes.iter().any(|probe| container[probe].is_object());
                    let amounts = ["/resources/requests/cpu", "/resources/requests/memory", "/resources/limits/memory"];
                    let has_amounts = amounts.iter().all(|path| container.pointer(path).is_some());
                    if !has_amounts || (field == "containers" && !has_probe) {
                        rejected.push(container["name"].as_str().unwrap().to_owned());
                    }
                }
            }
        }
    }
    rejected
}

#[test]
fn common_admission_policies_accept_the_production_profile() {
    assert_eq!(rejected_containers(PRODUCTION), [""; 0]);
    for mode in ["controller", "replicated", "standalone"] {
        let values = rmq(["init", "--profile", "production", "--mode", mode]).run().success();
        assert_eq!(rejected_containers(&values), [""; 0], "{mode}");
    }
    let unlimited =
        ["namesrv", "controller", "secrets", "console", "toolbox", "topics", "topics", "acl-sync", "smoke-test"];
    assert_eq!(rejected_containers("{}"), unlimited);
}
