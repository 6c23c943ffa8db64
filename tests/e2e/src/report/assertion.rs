//! Named assertions.
//!
//! Each deliberately broken manifest (a mutant) must fail one specific assertion. An error therefore stores the failed
//! assertion as a typed value, which can still be read after context is added to the error.

use std::fmt;

use anyhow::{Context, Error, Result};
use serde::Serialize;

/// Generates the `Assertion` enum, its `name` method and its `ALL` list from one definition.
macro_rules! assertions {
    ($($(#[doc = $text:literal])* $variant:ident = $name:literal,)*) => {
        /// A property that a scenario checks.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
        pub enum Assertion {
            $($(#[doc = $text])* #[serde(rename = $name)] $variant,)*
        }

        impl Assertion {
            /// Every assertion.
            pub const ALL: &[Self] = &[$(Self::$variant,)*];

            /// Returns the name that reports and docs use.
            pub fn name(self) -> &'static str {
                match self { $(Self::$variant => $name,)* }
            }
        }
    };
}

assertions! {
    /// Every process starts and opens its port in time.
    Boot = "boot",
    /// Every Pod becomes ready in time.
    Ready = "ready",
    /// Each broker group has one master, and all of its brokers are registered.
    OneMaster = "one-leader",
    /// Every Pod is created and scheduled without waiting for another Pod.
    Started = "started",
    /// Each per-Pod Service selects only the Pod of the same name.
    Services = "services",
    /// Every broker is registered with every name server.
    NameServers = "name-servers",
    /// A topic that is created on the master is replicated to every broker of its group.
    TopicSynced = "topic-synced",
    /// An in-cluster client can produce messages.
    InClusterSends = "inside-sends",
    /// Every acknowledged message can be read.
    NothingLost = "nothing-lost",
    /// No queue offset is acknowledged for two messages, and each message is stored at its acknowledged offset.
    UniqueOffsets = "positions-once",
    /// An idle consumer group keeps its consumer offset.
    ConsumerOffsetsKept = "positions-kept",
    /// The producer never goes longer than the allowed time without an acknowledged message.
    Gap = "gap",
    /// Between injected faults, producer throughput stays above a minimum.
    Rate = "rate",
    /// After SIGTERM, the process exits within its grace period and leaves no `abort` file.
    CleanStop = "clean-stop",
    /// The smoke test Job has the expected result.
    SmokeTest = "smoke-test",
    /// Clients are rejected unless their ACL user has a matching rule.
    Accounts = "accounts",
    /// Clients without TLS or with the wrong CA cannot connect. A renewed certificate is served without a restart.
    Tls = "tls",
    /// A Pod accepts only the connections that its NetworkPolicy allows.
    NetworkPolicy = "network-policy",
    /// An external client can produce messages.
    ExternalSends = "outside-sends",
    /// RocketMQ applies every config key as written.
    ConfigKeys = "config-keys",
    /// Every name resolves to the correct Pod.
    DnsName = "dns-name",
    /// A Pod runs on the expected node, or stays Pending with the expected scheduler message.
    Placement = "placement",
    /// The PodDisruptionBudget lets a drain evict only one broker of a group at a time.
    Budget = "budget",
    /// A changed config file restarts the Pods that mount it.
    Rollout = "rollout",
    /// A configuration change leaves unrelated text and Pods unchanged.
    Unchanged = "unchanged",
    /// The simulated kubelet supports everything in the manifests.
    Kubelet = "kubelet",
    /// The API server accepts the manifests without a warning.
    ApiServer = "api-server",
    /// A Helm command has the expected effect, or fails and changes nothing.
    Helm = "helm",
    /// A documented command does what its documentation says.
    Commands = "commands",
    /// The process runs as the expected user, without additional privileges.
    User = "user",
    /// Data that must outlive a Pod is stored on its PVC.
    Persistence = "persistence",
    /// A broker that no longer responds is restarted, with the reason in its termination message.
    Restart = "restart",
    /// The `coordinator` sidecar stays within its memory and CPU budget, and no container keeps zombie processes.
    Footprint = "footprint",
    /// A known upstream bug still reproduces.
    KnownDefect = "known-defect",
    /// A broker group rejects writes without a quorum, and accepts them again once the quorum is restored.
    Quorum = "quorum",
    /// Prometheus scrapes every series that an alert or a Grafana panel queries, and every panel has data.
    Series = "series",
    /// Prometheus accepts the rules, and each alert fires only for its own fault.
    Alerts = "alerts",
    /// Ordered messages are first consumed in the order in which they were acknowledged.
    Order = "order",
    /// No consumer gets a transaction that was rolled back.
    RolledBack = "rolled-back",
    /// A consumer keeps receiving while messages are available to it.
    Stall = "stall",
    /// An idle broker has no busy thread, and no server's resource use grows under a constant load.
    Resources = "resources",
    /// Every server has all of its repairs, except those that the scenario removes.
    Repairs = "repairs",
    /// A run exercised every client, kind of message and fault that it claims to.
    Coverage = "coverage",
}

impl Assertion {
    /// Fails with this assertion unless `condition` is true.
    pub fn check(self, condition: bool, detail: impl FnOnce() -> String) -> Result<()> {
        if condition { Ok(()) } else { Err(AssertionFailure { assertion: self, detail: detail() }.into()) }
    }

    /// Checks a performance budget. With `RMQ_BUDGETS=report`, a miss is only a warning in GitHub Actions' format.
    pub fn check_budget(self, is_met: bool, detail: impl FnOnce() -> String) -> Result<()> {
        if !is_met && std::env::var("RMQ_BUDGETS").is_ok_and(|mode| mode == "report") {
            println!("::warning title=Missed budget::{self}: {}", detail());
            return Ok(());
        }
        self.check(is_met, detail)
    }

    /// Converts an error into a failure of this assertion. An error that already names an assertion is unchanged.
    pub fn label_error<T>(self, result: Result<T>) -> Result<T> {
        result.map_err(|error| match AssertionFailure::assertion_of(&error) {
            Some(_) => error,
            None => AssertionFailure { assertion: self, detail: format!("{error:#}") }.into(),
        })
    }
}

impl fmt::Display for Assertion {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl std::str::FromStr for Assertion {
    type Err = Error;

    fn from_str(name: &str) -> Result<Self> {
        let found = Self::ALL.iter().find(|assertion| assertion.name() == name);
        found.copied().with_context(|| format!("there is no assertion {name}"))
    }
}

/// Combines independent check results: returns the first failure, with the other failures added as context.
pub fn combine_checks(checks: impl IntoIterator<Item = Result<()>>) -> Result<()> {
    let failures = checks.into_iter().filter_map(Result::err);
    let combined = failures.reduce(|first, other| first.context(format!("also failed: {other:#}; first failure")));
    combined.map_or(Ok(()), Err)
}

/// The error of a failed assertion.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AssertionFailure {
    pub assertion: Assertion,
    /// What the scenario observed instead of the asserted property.
    pub detail: String,
}

impl AssertionFailure {
    /// Returns the failed assertion that caused an error, even if context was added to the error.
    pub fn assertion_of(error: &Error) -> Option<Assertion> {
        error.downcast_ref::<Self>().map(|failed| failed.assertion)
    }
}

impl fmt::Display for AssertionFailure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.assertion, self.detail)
    }
}

impl std::error::Error for AssertionFailure {}
