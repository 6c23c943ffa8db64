//! The kubectl calls of each query.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::{FailedStart, Failure, Fetched, MAX_OUTPUT_BYTES, Query, REQUIRED_KINDS, Request, Response, kubectl};

const ROCKETMQ_SELECTOR: &str = "--selector=app.kubernetes.io/name=rocketmq";

/// The kinds that a user may not be allowed to list, or that may not be installed, each with its selector.
const OPTIONAL_KINDS: [(&str, Option<&str>); 6] = [
    ("nodes", None),
    ("resourcequotas,limitranges", None),
    ("persistentvolumes", Some(ROCKETMQ_SELECTOR)),
    ("ingresses.networking.k8s.io", None),
    ("httproutes.gateway.networking.k8s.io,grpcroutes.gateway.networking.k8s.io", None),
    ("certificates.cert-manager.io", None),
];

/// Reads from the cluster. `collector` returns the script that [`Query::Snapshot`] runs in the toolbox.
pub fn fetch(request: &Request, collector: fn() -> String) -> Response {
    match request.query {
        Query::Objects => fetch_objects(request),
        Query::Snapshot => {
            let (cluster, pods) = find_pods(request)?;
            let missing_secrets = find_missing_secrets(request, &pods);
            let failed_starts: Vec<FailedStart> = pods.iter().filter_map(FailedStart::from_pod).collect();
            let pod = match find_toolbox(cluster, &pods) {
                Err(_) if !missing_secrets.is_empty() => return Err(Failure::MissingSecrets(missing_secrets)),
                Err(_) if !failed_starts.is_empty() => return Err(Failure::FailedStarts(failed_starts)),
                toolbox => format!("pod/{}", toolbox?),
            };
            let text = kubectl::run(request, "exec", &["-i", &pod, "-c", "toolbox", "--", "sh"], collector())?;
            Ok(Fetched { text, missing_secrets, failed_starts, ..Fetched::default() })
        }
    }
}

/// Reads the Services and PVCs that complete a snapshot. Returns `None` unless `response` holds one.
pub fn fetch_claims(request: &Request, response: &Response) -> Option<Response> {
    if request.query != Query::Snapshot || response.is_err() {
        return None;
    }
    let list = get_yaml(request, "services,persistentvolumeclaims", Some(ROCKETMQ_SELECTOR));
    Some(list.map(|text| Fetched { text, ..Fetched::default() }))
}

fn fetch_objects(request: &Request) -> Response {
    let mut fetched = Fetched::default();
    for (kinds, selector) in [(REQUIRED_KINDS, None)].into_iter().chain(OPTIONAL_KINDS) {
        fetch_kinds(request, kinds, selector, &mut fetched)?;
    }
    Ok(fetched)
}

/// Appends the objects of `kinds`. If access is denied, asks for each kind separately, to keep the permitted ones.
fn fetch_kinds(request: &Request, kinds: &str, selector: Option<&str>, fetched: &mut Fetched) -> Result<(), Failure> {
    match get_yaml(request, kinds, selector) {
        Ok(list) => fetched.text.extend([if fetched.text.is_empty() { "" } else { "---\n" }, &list]),
        Err(Failure::Denied(_)) if kinds.contains(',') => {
            for kind in kinds.split(',') {
                fetch_kinds(request, kind, selector, fetched)?;
            }
        }
        // Without the brokers, there is nothing to compare.
        Err(Failure::Denied(_)) if kinds != "statefulsets" => fetched.denied_kinds.push(kinds.to_owned()),
        Err(Failure::Failed(_, stderr))
            if kinds != REQUIRED_KINDS && stderr.contains("doesn't have a resource type") => {}
        Err(failure) => return Err(failure),
    }
    if fetched.text.len() > MAX_OUTPUT_BYTES { Err(Failure::TooLarge) } else { Ok(()) }
}

fn get_yaml(request: &Request, kinds: &str, selector: Option<&str>) -> Result<String, Failure> {
    let mut args = vec![kinds, "-o", "yaml", "--show-managed-fields"];
    args.extend(selector);
    let list = kubectl::run(request, "get", &args, String::new())?;
    // A proxy or a wrapper script can answer with a login page, or with nothing.
    if !list.lines().any(|line| line.starts_with("apiVersion:")) {
        return Err(Failure::Failed("get".to_owned(), format!("{kinds}: the output is not a list of objects")));
    }
    Ok(list)
}

/// Returns the name and the Pods of the requested cluster.
///
/// It lists all RocketMQ Pods, so that a cluster without a toolbox is not mistaken for another in the same namespace.
fn find_pods(request: &Request) -> Result<(String, Vec<Value>), Failure> {
    let json = kubectl::run(request, "get", &["pods", ROCKETMQ_SELECTOR, "-o", "json"], String::new())?;
    let list: Value =
        serde_json::from_str(&json).map_err(|error| Failure::Failed("get".to_owned(), format!("JSON: {error}")))?;
    let mut pods_by_cluster = BTreeMap::<&str, Vec<&Value>>::new();
    for pod in list["items"].as_array().into_iter().flatten() {
        // The Pods of finished Jobs can outlive their cluster.
        let is_finished = pod["status"]["phase"] == "Succeeded" || pod["status"]["phase"] == "Failed";
        if !is_finished && let Some(cluster) = pod["metadata"]["labels"]["app.kubernetes.io/instance"].as_str() {
            pods_by_cluster.entry(cluster).or_default().push(pod);
        }
    }
    let selected = match &request.name {
        Some(name) => pods_by_cluster.get_key_value(name.as_str()),
        None if pods_by_cluster.len() == 1 => pods_by_cluster.first_key_value(),
        None => None,
    };
    let Some((cluster, pods)) = selected else {
        return Err(Failure::NoSingleCluster(pods_by_cluster.into_keys().map(str::to_owned).collect()));
    };
    Ok(((*cluster).to_owned(), pods.iter().copied().cloned().collect()))
}

/// Returns the Secrets that the kubelet reports as missing for Pods that it has not started. The events are optional.
fn find_missing_secrets(request: &Request, pods: &[Value]) -> Vec<String> {
    let waiting: Vec<&Value> = pods.iter().filter(|pod| waits_for_volumes(pod)).collect();
    if waiting.is_empty() {
        return Vec::new();
    }
    let args = ["events", "--field-selector=reason=FailedMount", "-o", "json"];
    let json = kubectl::run(request, "get", &args, String::new()).unwrap_or_default();
    let events: Value = serde_json::from_str(&json).unwrap_or_default();
    let mut names = BTreeSet::new();
    for event in events["items"].as_array().into_iter().flatten() {
        if waiting.iter().any(|pod| pod["metadata"]["uid"] == event["involvedObject"]["uid"]) {
            let parts = event["message"].as_str().unwrap_or_default().split("secret \"").skip(1);
            names.extend(parts.filter_map(|part| Some(part.split_once("\" not found")?.0.to_owned())));
        }
    }
    names.into_iter().collect()
}

/// The kubelet mounts the volumes before it creates the Pod's sandbox.
fn waits_for_volumes(pod: &Value) -> bool {
    let status = &pod["status"];
    let has_sandbox = status["conditions"]
        .as_array()
        .into_iter()
        .flatten()
        .any(|condition| condition["type"] == "PodReadyToStartContainers" && condition["status"] == "True");
    status["phase"] == "Pending" && pod["spec"]["nodeName"].is_string() && !has_sandbox
}

/// Returns the name of a running toolbox Pod.
fn find_toolbox(cluster: String, pods: &[Value]) -> Result<String, Failure> {
    let mut failure = Failure::NoToolbox(cluster);
    for pod in pods.iter().filter(|pod| pod["metadata"]["labels"]["app.kubernetes.io/component"] == "toolbox") {
        let name = pod["metadata"]["name"].as_str().unwrap_or_default().to_owned();
        if pod["status"]["phase"] == "Running" && pod["metadata"]["deletionTimestamp"].is_null() {
            return Ok(name);
        }
        failure = Failure::ToolboxNotRunning(name);
    }
    Err(failure)
}
