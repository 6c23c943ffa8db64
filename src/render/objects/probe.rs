//! Container probes. They are lenient: a broker's recovery may take an hour, and a disk stall must not restart it.

use crate::cluster::scripts::PLACEHOLDER_PROBE;
use crate::render::subtree::{ListMerge, mapping, merge, sequence};
use crate::yaml::{self, Node};

/// The period and timeout of a probe in seconds, and its failure threshold.
#[derive(Clone, Copy)]
pub(super) struct ProbeTiming {
    pub(super) period: i64,
    pub(super) timeout: i64,
    pub(super) failure_threshold: i64,
}

/// The timings of a component's three probes.
pub(super) struct ProbeTimings {
    pub(super) startup: ProbeTiming,
    pub(super) liveness: ProbeTiming,
    pub(super) readiness: ProbeTiming,
}

/// The probe timings of the console and the exporter.
pub(super) const SPRING_BOOT_PROBE_TIMINGS: ProbeTimings = ProbeTimings {
    startup: ProbeTiming { period: 5, timeout: 5, failure_threshold: 60 },
    liveness: ProbeTiming { period: 30, timeout: 10, failure_threshold: 5 },
    readiness: ProbeTiming { period: 10, timeout: 5, failure_threshold: 3 },
};

/// Returns an `exec` action.
pub(super) fn exec_action(command: &[String]) -> yaml::Value {
    mapping([("command", sequence(command.iter().map(|arg| arg.as_str().into())))])
}

/// The probe fields that select a handler. A probe may have only one of them.
const HANDLER_FIELDS: [&str; 4] = ["exec", "grpc", "httpGet", "tcpSocket"];

/// The handler of a probe.
#[derive(Clone)]
pub(super) enum ProbeHandler {
    /// A `tcpSocket` check of this port.
    Port(u32),
    /// An `exec` check with this command.
    Command(Vec<String>),
}

impl ProbeHandler {
    pub(super) fn script(text: &str) -> Self {
        Self::Command(["bash", "-c", text].map(str::to_owned).to_vec())
    }
}

/// The handlers of a container's three probes.
pub(super) struct ProbeHandlers {
    pub(super) startup: ProbeHandler,
    pub(super) liveness: ProbeHandler,
    pub(super) readiness: ProbeHandler,
}

impl ProbeHandlers {
    /// Returns handlers that all check the same TCP port.
    pub(super) fn tcp(port: u32) -> Self {
        Self {
            startup: ProbeHandler::Port(port),
            liveness: ProbeHandler::Port(port),
            readiness: ProbeHandler::Port(port),
        }
    }

    /// Returns handlers that find a port among the listening sockets. The kubelet cannot reach a loopback address.
    pub(super) fn listening(port: u32) -> Self {
        let socket = format!(":{port:04X} 0*:0000 0A");
        let command = ["grep", "-qs", &socket, "/proc/net/tcp", "/proc/net/tcp6"].map(str::to_owned);
        let handler = ProbeHandler::Command(command.to_vec());
        Self { startup: handler.clone(), liveness: handler.clone(), readiness: handler }
    }
}

/// Returns the startup probe of a container that serves nothing. Admission policies require a probe in each container.
///
/// It runs once. A liveness or readiness probe of a sidecar could take a working broker out of service.
pub(super) fn placeholder() -> yaml::Value {
    let timing = ProbeTiming { period: 1, timeout: 60, failure_threshold: 3600 };
    probe(&ProbeHandler::Command(vec![PLACEHOLDER_PROBE.to_owned()]), timing, None)
}

/// Returns a probe with the user's overrides merged in.
///
/// A handler in the overrides replaces the default one, because the API server rejects a probe with two handlers.
pub(super) fn probe(handler: &ProbeHandler, timing: ProbeTiming, overrides: Option<&Node>) -> yaml::Value {
    let is_set_by_user = |field: &&str| {
        let user_handler = overrides.and_then(|overrides| overrides.get(field));
        user_handler.is_some_and(|node| node.value != yaml::Value::Null)
    };
    let has_user_handler = HANDLER_FIELDS.iter().any(is_set_by_user);
    let (name, action) = match handler {
        ProbeHandler::Port(port) => ("tcpSocket", mapping([("port", yaml::Value::Int(i64::from(*port)))])),
        ProbeHandler::Command(command) => ("exec", exec_action(command)),
    };
    let defaults = mapping([
        (name, if has_user_handler { yaml::Value::Null } else { action }),
        ("periodSeconds", yaml::Value::Int(timing.period)),
        ("timeoutSeconds", yaml::Value::Int(timing.timeout)),
        ("failureThreshold", yaml::Value::Int(timing.failure_threshold)),
    ]);
    match overrides {
        Some(overrides) => merge(defaults, &overrides.value, ListMerge::Replace),
        None => defaults,
    }
}
