//! Observes the live objects that Argo CD and Flux must keep.

use std::collections::BTreeMap;
use std::time::Duration;

use anyhow::Result;
use serde_json::Value;

use super::repository::EARLIER_AGENT;
use super::{SYNC_TIMEOUT, contains};
use crate::process::wait_for;
use crate::report::assertion::Assertion;
use crate::scenario::guide::NAMESPACE;
use crate::testbed::Testbed;

/// The UID of each object by name. A replaced object keeps its name.
pub(super) type Uids = BTreeMap<String, Value>;

/// Returns the objects of a kind that are not being deleted.
pub(super) fn uids(testbed: &Testbed, api_version: &str, kind: &str) -> Result<Uids> {
    let mut uids = Uids::new();
    for object in testbed.client().list(api_version, kind, Some(NAMESPACE))? {
        let metadata = &object["metadata"];
        if metadata["deletionTimestamp"].is_null() {
            uids.insert(metadata["name"].as_str().unwrap_or_default().to_owned(), metadata["uid"].clone());
        }
    }
    Ok(uids)
}

pub(super) fn claims(testbed: &Testbed) -> Result<Uids> {
    uids(testbed, "v1", "PersistentVolumeClaim")
}

/// Omits the Secrets in which Helm stores its releases.
pub(super) fn generated_secrets(testbed: &Testbed) -> Result<Uids> {
    let mut secrets = uids(testbed, "v1", "Secret")?;
    secrets.retain(|name, _| name.starts_with("rocketmq-"));
    Ok(secrets)
}

pub(super) fn ensure_secrets(testbed: &Testbed, expected: &Uids) -> Result<()> {
    let live = generated_secrets(testbed)?;
    Assertion::Persistence
        .check(!live.is_empty() && live == *expected, || format!("the Secrets are {live:?}, not {expected:?}"))
}

pub(super) fn ensure_claims(testbed: &Testbed, expected: &Uids) -> Result<()> {
    let live = claims(testbed)?;
    Assertion::Persistence
        .check(!live.is_empty() && live == *expected, || format!("the PVCs are {live:?}, not {expected:?}"))
}

/// Fails if a Pod mounts a ConfigMap that does not exist. Returns true if a Pod mounts the earlier agent.
pub(super) fn check_mounts(testbed: &Testbed) -> Result<bool> {
    // In this order, a Pod cannot end between the two requests and cause a false alarm.
    let config_maps = uids(testbed, "v1", "ConfigMap")?;
    let mut mounts_earlier_agent = false;
    for pod in testbed.client().list("v1", "Pod", Some(NAMESPACE))? {
        let is_needed = pod["metadata"]["deletionTimestamp"].is_null() && pod["status"]["phase"] != "Succeeded";
        if is_needed && contains(&pod["spec"]["volumes"], EARLIER_AGENT) {
            let name = &pod["metadata"]["name"];
            Assertion::Rollout
                .check(config_maps.contains_key(EARLIER_AGENT), || format!("{name} mounts a deleted ConfigMap"))?;
            mounts_earlier_agent = true;
        }
    }
    Ok(mounts_earlier_agent)
}

/// Waits until no Pod mounts the earlier agent, whose ConfigMap must exist until then.
pub(super) fn await_agent_replaced(testbed: &Testbed) -> Result<()> {
    wait_for("replacement of the earlier agent", SYNC_TIMEOUT, || {
        std::thread::sleep(Duration::from_secs(2));
        Ok((!check_mounts(testbed)?).then_some(()))
    })
}

pub(super) fn await_no_pods(testbed: &Testbed) -> Result<()> {
    wait_for("end of all Pods", SYNC_TIMEOUT, || {
        // The smoke test is not in the repository.
        Ok(testbed.kubelet.pods(NAMESPACE).iter().all(|pod| pod.name.contains("smoke-test")).then_some(()))
    })
}
