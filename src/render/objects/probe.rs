//! Lenient probes: a broker's recovery may take an hour, and a disk stall must not kill it.

use crate::render::subtree::{Lists, mapping, merge, sequence};
use crate::yaml::{self, Node};

/// The period and timeout of a probe in seconds, and its failure threshold.
#[derive(Clone, Copy)]
pub(super) struct Timing {
    pub(super) period: i64,
    pub(super) timeout: i64,
    pub(super) failures: i64,
}

/// The timings of a component's three probes.
pub(super) struct Timings {
    pub(super) startup: Timing,
    pub(super) liveness: Timing,
    pub(super) readiness: Timing,
}

/// The probe timings of the console and the exporter.
pub(super) const SPRING_BOOT: Timings = Timings {
    startup: Timing { period: 5, timeout: 5, failures: 60 },
    liveness: Timing { period: 30, timeout: 10, failures: 5 },
    readiness: Timing { period: 10, timeout: 5, failures: 3 },
};

/// Returns an `exec` action.
pub(super) fn run(command: &[String]) -> yaml::Value {
    mapping([("command", sequence(command.iter().map(|word| word.as_str().into())))])
}

const HANDLERS: [&str; 4] = ["exec", "grpc", "httpGet", "tcpSocket"];

/// The handler of a probe.
#[derive(Clone)]
pub(super) enum Question {
    /// A `tcpSocket` check of this port.
    Port(u32),
    /// An `exec` check with this command.
    Command(Vec<String>),
}

/// The handlers of a container's three probes.
pub(super) struct Questions {
    pub(super) started: Question,
    pub(super) alive: Question,
    pub(super) ready: Question,
}

impl Questions {
    /// Returns handlers that all check the same TCP port.
    pub(super) fn port(port: u32) -> Self {
        Self { started: Question::Port(port), alive: Question::Port(port), ready: Question::Port(port) }
    }
}

/// Returns a probe with the user's overrides merged in.
///
/// A handler in the overrides replaces the default one, because the API server rejects a probe with two handlers.
pub(super) fn probe(question: &Question, timing: Timing, changes: Option<&Node>) -> yaml::Value {
    let given = |name: &&str| changes.and_then(|changes| changes.get(name));
    let is_replaced = HANDLERS.iter().filter_map(given).any(|handler| handler.value != yaml::Value::Null);
    let (name, handler) = match question {
        Question::Port(port) => ("tcpSocket", mapping([("port", yaml::Value::Int(i64::from(*port)))])),
        Question::Command(command) => ("exec", run(command)),
    };
    let whole = mapping([
        (name, if is_replaced { yaml::Value::Null } else { handler }),
        ("periodSeconds", yaml::Value::Int(timing.period)),
        ("timeoutSeconds", yaml::Value::Int(timing.timeout)),
        ("failureThreshold", yaml::Value::Int(timing.failures)),
    ]);
    match changes {
        Some(changes) => merge(whole, &changes.value, Lists::Replace),
        None => whole,
    }
}
