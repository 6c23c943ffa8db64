//! The scripts that `render` writes into Pods, and that `plan` must recognize.

/// The topics Job of a cluster without the agent.
pub(crate) const TOPICS: &str = include_str!("../../templates/topics.sh");

/// Writes the ACL credentials from the Secrets into a Pod's config files.
pub(crate) const CREDENTIALS: &str = include_str!("../../templates/credentials.sh");

/// Merges a broker's config with the user's `configSecret`. With ACL, it follows [`CREDENTIALS`].
pub(crate) const CONFIG_SECRET: &str = include_str!("../../templates/config-secret.sh");

/// The init container of `agent.inImage`.
pub(crate) const IMAGE_CHECK: &str = include_str!("../../templates/check-image.sh");

/// The init container of every Pod.
pub(crate) const NAMESPACE_CHECK: &str = include_str!("../../templates/check-namespace.sh");

/// Fails if a controller is hung, or has counted master epochs wrongly.
///
/// Each controller derives epochs by counting the elections in the Raft log. If a controller is asked to apply an entry
/// that it does not have yet, it replays the whole log. It then counts every election twice (dledger 0.3.2, in RocketMQ
/// 5.5.0). This is common after the controllers restart. When another controller later becomes leader, brokers reject
/// that leader's epochs as stale: no broker becomes master, and all sends fail. Restarting the affected controller
/// corrects its count.
///
/// Other errors from the same logger do not fail the probe, because one of them is harmless. Once the Raft log has
/// 1,000 entries, each start logs an error about a snapshot that RocketMQ never populates. The controller then reads
/// the Raft log instead.
pub(crate) const CONTROLLER_LIVENESS: &str = include_str!("../../templates/controller-liveness.sh");

/// The probe command of a container that serves nothing.
pub(crate) const PLACEHOLDER_PROBE: &str = "true";

/// Connects to the port in the config that a broker started with. The path depends on whether Secrets are merged in.
pub(crate) const BROKER_PORT_PROBE: &str = "\
port=$(grep -hs ^listenPort= /run/broker.conf \"/run/rocketmq/$POD_NAME.conf\")
exec 3<> \"/dev/tcp/127.0.0.1/${port##*=}\"
";
