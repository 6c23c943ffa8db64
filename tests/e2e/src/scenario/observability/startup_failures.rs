//! Makes brokers and controllers fail at startup, and passes their logs and exit codes to `rmq explain`.

use std::time::Duration;

use anyhow::{Result, ensure};
use serde_json::{Value, json};

use crate::manifest;
use crate::process::wait_for;
use crate::release::Release;
use crate::report::assertion::combine_checks;
use crate::report::measured::Measurements;
use crate::scenario::harness::Harness;
use crate::scenario::{ROCKETMQ_5, Scenario};

pub const SCENARIO: Scenario = Scenario {
    name: "startup-failures",
    description: "`rmq explain` names the cause when brokers and controllers start without permissions, disk space, \
            a quorum, the right addresses or an intact store",
    tools: &[ROCKETMQ_5],
    run,
};

struct Case {
    pod: &'static str,
    /// Prepares the Pod's store.
    script: &'static str,
    /// A text that the server logs.
    symptom: &'static str,
    /// The expected section of docs/client-errors.md.
    section: &'static str,
}

const READ_ONLY: Case = Case {
    pod: "broker-g1-0",
    script: "mkdir config controller; touch lock; chmod 400 lock; chmod 500 config controller",
    symptom: "Permission denied",
    section: "A server cannot write to its volume",
};
const FULL: Case = Case {
    pod: "broker-g2-0",
    script: "cat /dev/zero > filler",
    symptom: "No space left",
    section: "A server's disk is full",
};
const NO_QUORUM: Case = Case {
    pod: "broker-0",
    script: "true",
    symptom: "Failed to init controller metadata",
    section: "A broker cannot register with the controllers",
};
const DAMAGED: Case = Case {
    pod: "broker-g3-0",
    script: "mkdir config; echo '{\"topicConfigTable\":{\"a' | tee config/topics.json{,.bak}",
    symptom: "topics.json.bak Failed",
    section: "A metadata file is damaged",
};

/// With these faults, the controllers have no quorum.
const STORE_FAULTS: &[Case] = &[
    Case { pod: "controller-0", symptom: "Caused by: java.io.IOException", ..READ_ONLY },
    Case { pod: "controller-1", ..FULL },
    Case {
        pod: "controller-2",
        script: "mkdir -p controller/dledger-n2/data; echo x > controller/dledger-n2/data/00000000000000000000",
        symptom: "Load file failed",
        section: "A controller's log is damaged",
    },
    NO_QUORUM,
    Case { symptom: "AutoSwitchHAService.getRuntimeInfo", ..NO_QUORUM },
    READ_ONLY,
    FULL,
    DAMAGED,
    Case {
        pod: "broker-g4-0",
        script: "mkdir commitlog; echo x > commitlog/00000000000000000000",
        symptom: "length not matched",
        section: "A broker cannot open its store",
    },
];

const ADDRESS_FAULTS: &[Case] = &[
    Case { symptom: "fail to get next broker id", ..NO_QUORUM },
    Case {
        pod: "broker-g1-0",
        script: "echo -n 'DefaultCluster#other#1' > brokerIdentity",
        symptom: "is different from",
        section: "A broker has another broker's volume",
    },
];

const TIMEOUT: Duration = Duration::from_mins(3);

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let stores = check(harness, "stores", "broker.groups=5", STORE_FAULTS, measured, |_| ());
    // The controller tells brokers that the leader has a loopback address.
    let addresses =
        check(harness, "addresses", "controller.replicas=1,broker.groups=2", ADDRESS_FAULTS, measured, |object| {
            if let Some(Value::String(config)) = object.pointer_mut("/data/rocketmq-controller-0.conf") {
                config.push_str("controllerDLegerPeers=n0-127.0.0.1:9878\n");
            }
        });
    combine_checks([stores, addresses])
}

fn check(
    harness: &Harness,
    namespace: &str,
    settings: &str,
    cases: &[Case],
    measured: &mut Measurements,
    edit: fn(&mut Value),
) -> Result<()> {
    let settings = format!(
        "{settings},namesrv.replicas=1,console.enabled=false,\
         toolbox.enabled=false,acceptKnownDataLoss=true,broker.persistence.type=emptyDir,broker.antiAffinity=none"
    );
    let release = Release::install_modified(&harness.testbed, namespace, &["--set", &settings], |objects| {
        for object in objects {
            edit(object);
            if object["kind"] == "StatefulSet" {
                prepare_stores(object, cases);
            }
        }
        Ok(())
    })?;
    let mut results: Vec<Result<()>> = cases.iter().map(|case| check_case(&release, case, measured)).collect();
    results.push(check_exit_codes(&release, measured));
    harness.testbed.force_drain_namespace(namespace)?;
    combine_checks(results)
}

/// Puts the store on a small file system of its own, and runs each Pod's script before its server starts.
fn prepare_stores(stateful_set: &mut Value, cases: &[Case]) {
    if manifest::is_broker_group(stateful_set) {
        stateful_set["spec"]["replicas"] = json!(1);
    }
    let pod = &mut stateful_set["spec"]["template"]["spec"];
    let mut volumes = pod["volumes"].as_array_mut().into_iter().flatten();
    let Some(store) = volumes.find(|volume| volume["name"] == "store") else { return };
    store["emptyDir"] = json!({"medium": "Memory", "sizeLimit": "256Mi"});
    let branches: Vec<String> = cases.iter().map(|case| format!("rocketmq-{}) {};;", case.pod, case.script)).collect();
    let script = format!("cd /store; case $POD in {} esac; true", branches.concat());
    let fault = json!({
        "name": "fault",
        "image": pod["containers"][0]["image"],
        "command": ["bash", "-c", script],
        "env": [{"name": "POD", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}}],
        "securityContext": pod["containers"][0]["securityContext"],
        "volumeMounts": [{"name": "store", "mountPath": "/store"}],
    });
    let others = pod["initContainers"].as_array().cloned().unwrap_or_default();
    pod["initContainers"] = [vec![fault], others].concat().into();
}

fn check_case(release: &Release, case: &Case, measured: &mut Measurements) -> Result<()> {
    let Case { pod, symptom, section, .. } = *case;
    let container = pod.split('-').next().unwrap_or_default();
    let read_log = || release.pod_logs(&format!("rocketmq-{pod}_{container}"));
    wait_for(&format!("`{symptom}` in the log of {pod}"), TIMEOUT, || Ok(read_log().contains(symptom).then_some(())))?;
    let log = read_log();
    // A user pastes the error with the lines around it.
    let position = log.lines().position(|line| line.contains(symptom)).unwrap_or_default();
    let excerpt: Vec<&str> = log.lines().skip(position.saturating_sub(5)).take(30).collect();
    let title = explain(release, &excerpt.join("\n"))?;
    ensure!(title == section, "{pod}: `{title}` instead of `{section}`");
    measured.notes.push(format!("{pod}: {title}"));
    Ok(())
}

fn check_exit_codes(release: &Release, measured: &mut Measurements) -> Result<()> {
    for pod in release.testbed.kubelet.pods(&release.namespace) {
        let Some(exit) = release.testbed.kubelet.last_termination(&pod.uid).filter(|exit| exit.exit_code != 0) else {
            continue;
        };
        let explained =
            manifest::run_rmq(&release.testbed.tools, &["explain", &format!("Exit Code: {}", exit.exit_code)], "")?;
        ensure!(explained.contains(&format!("- {}:", exit.exit_code)), "exit code {} is not explained", exit.exit_code);
        measured.notes.push(format!("{}: exit code {}", pod.name, exit.exit_code));
    }
    Ok(())
}

/// Returns the title of the explanation.
fn explain(release: &Release, text: &str) -> Result<String> {
    let explanation = manifest::run_rmq(&release.testbed.tools, &["explain", "--", text], "")?;
    Ok(explanation.lines().next().unwrap_or_default().to_owned())
}
