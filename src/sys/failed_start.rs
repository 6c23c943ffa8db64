//! The termination message with which the agent stops a server that lacks a required repair.

use serde::{Deserialize, Serialize};
use serde_json::Value;

/// The start of the message. `NAME, which PURPOSE: CAUSE` follows it.
const PREFIX: &str = "rmq-agent: cannot start without the repair ";

/// A Pod whose server exits at startup, because the agent cannot install a required repair.
#[derive(Debug, Deserialize, Serialize)]
pub struct FailedStart {
    pub(crate) pod: String,
    pub(crate) repair: String,
    /// The end of the message: the cause, and the agent's advice.
    pub(crate) cause: String,
}

impl FailedStart {
    /// Reads the message from a container that has not become ready since it last exited.
    pub fn from_pod(pod: &Value) -> Option<Self> {
        let containers = pod["status"]["containerStatuses"].as_array()?;
        containers.iter().filter(|container| container["ready"] != true).find_map(|container| {
            let last_exit =
                container["state"].get("terminated").or_else(|| container["lastState"].get("terminated"))?;
            let (_, rest) = last_exit["message"].as_str()?.split_once(PREFIX)?;
            let cause = rest.split_once(": ").map_or(rest, |(_, cause)| cause);
            Some(Self {
                pod: pod["metadata"]["name"].as_str()?.to_owned(),
                repair: rest.split([',', ':']).next()?.to_owned(),
                cause: cause.split_whitespace().collect::<Vec<_>>().join(" "),
            })
        })
    }
}
