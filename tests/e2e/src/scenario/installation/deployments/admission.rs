//! Compares what `rmq plan` predicts under quotas and limit ranges with what the API server and the controllers do.
//!
//! Each case has its own namespace. The scenario marks every Pod as ready, in place of a kubelet.

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::admission_cases::Case;
use crate::control_plane::client::{Client, has_status};
use crate::manifest;
use crate::process::wait_for;
use crate::report::measured::Measurements;
use crate::scenario::Scenario;
use crate::scenario::harness::Harness;
use crate::scenario::shell::Shell;
use crate::testbed::Testbed;

pub const SCENARIO: Scenario = Scenario {
    name: "admission",
    description: "`rmq plan` predicts which generated changes the quotas and limit ranges of a namespace block",
    tools: &[],
    run,
};

const CASES: usize = 80;
const NAMESPACE_PREFIX: &str = "admission-";

/// The rollouts have ended or stalled if no Pod has been created for this time, twice in a row.
const QUIET_TIME: Duration = Duration::from_secs(5);

const LIVE_KINDS: [(&str, &str); 7] = [
    ("apps/v1", "StatefulSet"),
    ("apps/v1", "Deployment"),
    ("v1", "Pod"),
    ("v1", "Service"),
    ("v1", "PersistentVolumeClaim"),
    ("v1", "ResourceQuota"),
    ("v1", "LimitRange"),
];

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let testbed = &harness.testbed;
    let client = testbed.client();
    let seed = harness.inputs.seed.unwrap_or(1);
    let mut random = fastrand::Rng::with_seed(seed);
    let cases: Vec<Case> =
        (0..CASES).map(|index| Case::new(&mut random, format!("{NAMESPACE_PREFIX}{index}"))).collect();
    for case in &cases {
        testbed.create_privileged_namespace(&case.namespace)?;
        case.old.iter().try_for_each(|object| client.apply(object).map(drop))?;
    }
    let stalled = settle(client)?;
    ensure!(stalled.is_empty(), "the old workloads did not start in {stalled:?}");
    add_policies(client, &cases)?;
    let plans = cases.iter().map(|case| plan(testbed, case)).collect::<Result<Vec<Value>>>()?;

    let mut blocked = BTreeSet::new();
    for case in &cases {
        for object in &case.new {
            match client.apply(object) {
                Err(error) if has_status(&error, 403) => blocked.extend([case.namespace.clone()]),
                result => result.map(drop)?,
            }
        }
    }
    blocked.extend(settle(client)?);

    let (mut counts, mut mistakes) = (BTreeMap::<Option<bool>, usize>::new(), Vec::new());
    for (case, plan) in cases.iter().zip(&plans) {
        let (predicted, is_blocked) = (predicts_block(plan), blocked.contains(&case.namespace));
        *counts.entry(predicted).or_default() += 1;
        if predicted == Some(!is_blocked) {
            let quotas = list(client, "v1", "ResourceQuota", Some(&case.namespace))?;
            let quota = quotas.first().map(|quota| &quota["status"]);
            let input = json!({"old": case.old, "new": case.new, "policies": case.policies, "quota": quota});
            mistakes
                .push(format!("{}: blocked: {is_blocked}, plan: {}, input: {input}", case.namespace, plan["effects"]));
        }
    }
    let [blocks, admits, unknown] =
        [Some(true), Some(false), None].map(|verdict| counts.get(&verdict).copied().unwrap_or(0));
    measured.notes.push(format!("seed {seed}: {blocks} changes blocked, {admits} admitted, {unknown} not assessed"));
    for case in &cases {
        client.delete(
            &json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": case.namespace}}),
            &json!({}),
        )?;
    }
    client.take_warnings();
    ensure!(mistakes.is_empty(), "wrong verdicts:\n{}", mistakes.join("\n"));
    ensure!(blocks.min(admits) >= CASES / 5 && unknown <= CASES / 10, "the verdicts are too one-sided: {counts:?}");
    cases.iter().try_for_each(|case| testbed.delete_namespace(&case.namespace))
}

/// Creates the policies, and then lowers each quota to its usage plus the room of the case.
fn add_policies(client: &Client, cases: &[Case]) -> Result<()> {
    cases.iter().flat_map(|case| &case.policies).try_for_each(|policy| client.create(policy).map(drop))?;
    let quotas = await_quota_statuses(client)?;
    for case in cases {
        let Some(quota) = quotas.iter().find(|quota| quota["metadata"]["namespace"] == case.namespace.as_str()) else {
            continue;
        };
        let mut hard = json!({});
        for room in &case.rooms {
            let used = parse_amount(quota["status"]["used"][room.key].as_str().context("no usage")?, room.unit)?;
            hard[room.key] = json!(format!("{}{}", (used + room.amount).max(0), room.unit));
        }
        client.patch(quota, "", &json!({"spec": {"hard": hard}}))?;
    }
    await_quota_statuses(client).map(drop)
}

/// Converts a quantity from the API server's canonical form to `unit`.
fn parse_amount(text: &str, unit: &str) -> Result<i64> {
    let (number, suffix) = text.split_at(text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len()));
    let factor = match (suffix, unit) {
        ("", "m") => 1000,
        ("Gi", "Mi") => 1024,
        _ => 1,
    };
    Ok(number.parse::<i64>()? * factor)
}

fn await_quota_statuses(client: &Client) -> Result<Vec<Value>> {
    wait_for("the statuses of the quotas", Duration::from_mins(1), || {
        let quotas = list(client, "v1", "ResourceQuota", None)?;
        let is_current = |quota: &Value| {
            let keys = |amounts: &Value| amounts.as_object().map(serde_json::Map::len);
            quota["status"]["hard"] == quota["spec"]["hard"]
                && keys(&quota["status"]["used"]) == keys(&quota["spec"]["hard"])
        };
        Ok(quotas.iter().all(is_current).then_some(quotas))
    })
}

/// Lists the objects in the namespaces of the cases, each with its kind.
fn list(client: &Client, api_version: &str, kind: &str, namespace: Option<&str>) -> Result<Vec<Value>> {
    let mut objects = client.list(api_version, kind, namespace)?;
    objects.retain(|object| {
        object["metadata"]["namespace"].as_str().is_some_and(|name| name.starts_with(NAMESPACE_PREFIX))
    });
    for object in &mut objects {
        (object["apiVersion"], object["kind"]) = (json!(api_version), json!(kind));
    }
    Ok(objects)
}

fn plan(testbed: &Testbed, case: &Case) -> Result<Value> {
    let mut live = Vec::new();
    for (api_version, kind) in LIVE_KINDS {
        live.extend(list(testbed.client(), api_version, kind, Some(&case.namespace))?);
    }
    let to_list = |items: &[Value]| json!({"apiVersion": "v1", "kind": "List", "items": items}).to_string();
    let new = Shell::new(testbed, &case.namespace, &[])?.dir.join("new.json");
    std::fs::write(&new, to_list(&case.new))?;
    let arguments = ["plan", "-", &new.display().to_string(), "-o", "json"];
    Ok(serde_json::from_str(&manifest::run_rmq(&testbed.tools, &arguments, &to_list(&live))?)?)
}

/// Returns whether the plan says that a policy blocks the change; `None` if that is not assessed.
fn predicts_block(plan: &Value) -> Option<bool> {
    let names_policy = |field: &str| {
        ["ResourceQuota quota", "LimitRange range"].iter().any(|name| plan[field].to_string().contains(name))
    };
    if names_policy("effects") { Some(true) } else { (!names_policy("notAssessed")).then_some(false) }
}

/// Marks new Pods as ready until no more appear. Returns the namespaces that then have an unfinished rollout.
fn settle(client: &Client) -> Result<BTreeSet<String>> {
    let ready = json!({"status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}});
    let (mut last_progress, mut retries) = (Instant::now(), 0);
    loop {
        for pod in list(client, "v1", "Pod", None)?.iter().filter(|pod| pod["status"]["phase"] == "Pending") {
            match client.patch(pod, "/status", &ready) {
                Err(error) if has_status(&error, 404) => {}
                result => result.map(drop)?,
            }
            (last_progress, retries) = (Instant::now(), 0);
        }
        let mut unfinished = list(client, "apps/v1", "StatefulSet", None)?;
        unfinished.extend(list(client, "apps/v1", "Deployment", None)?);
        unfinished.retain(|workload| !is_rolled_out(workload));
        if unfinished.is_empty() || (retries > 0 && last_progress.elapsed() > QUIET_TIME) {
            return Ok(unfinished
                .iter()
                .filter_map(|workload| workload["metadata"]["namespace"].as_str())
                .map(str::to_owned)
                .collect());
        }
        if last_progress.elapsed() > QUIET_TIME {
            // A controller backs off after a rejection. A changed annotation makes it try again at once.
            let annotations = json!({"retry": format!("{:?}", Instant::now())});
            for workload in &unfinished {
                client.patch(workload, "", &json!({"metadata": {"annotations": annotations}}))?;
            }
            (last_progress, retries) = (Instant::now(), retries + 1);
        }
        std::thread::sleep(Duration::from_millis(500));
    }
}

fn is_rolled_out(workload: &Value) -> bool {
    let status = &workload["status"];
    status["observedGeneration"] == workload["metadata"]["generation"]
        && ["replicas", "updatedReplicas", "readyReplicas"]
            .iter()
            .all(|field| status[field] == workload["spec"]["replicas"])
}
