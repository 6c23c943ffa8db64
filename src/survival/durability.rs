//! The settings and RocketMQ bugs that determine whether acknowledged messages survive a failure.

use serde::Serialize;

use crate::cluster::Advertised;
use crate::cluster::agent::GUARD_MARKER;
use crate::cluster::model::Brokers;
use crate::diagnostic::Code;
use crate::lint::rules;
use crate::rocketmq::Version;
use crate::values::{Mode, PersistenceType};

/// Why acknowledged messages can be lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum LossCause {
    /// The store is deleted with its Pod (RMQ601).
    EphemeralStore,
    /// DLedger truncates its consume queue after an unclean restart (RMQ301).
    DledgerRecovery,
    /// In this RocketMQ version, replicas delete their topics or never replicate (RMQ405).
    ReplicationDefect,
    /// A config key such as `syncFromLastFile` makes replicas skip some messages (RMQ406).
    IncompleteReplicas,
    /// The new master may lack messages that the old one acknowledged.
    Unreplicated,
    /// All brokers that hold a message fail before they flush it to disk.
    Unflushed,
}

impl LossCause {
    /// Returns the code of the lint rule that reports this cause of message loss, if there is one.
    pub(crate) fn code(self) -> Option<Code> {
        match self {
            Self::EphemeralStore => Some(rules::storage_ephemeral::CODE),
            Self::DledgerRecovery => Some(rules::dledger_message_loss::CODE),
            Self::ReplicationDefect => Some(rules::version_unfit::CODE),
            Self::IncompleteReplicas => Some(rules::unproven_broker_key::CODE),
            Self::Unreplicated | Self::Unflushed => None,
        }
    }
}

/// When a broker writes a message to disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum FlushMode {
    /// The broker flushes a message before it acknowledges the message.
    Sync,
    /// Only the master flushes a message before it is acknowledged, and a replica that lacks it can be elected.
    MasterOnly,
    /// The broker flushes a message after it acknowledges the message.
    Async,
    /// A DLedger broker flushes a message after it acknowledges the message, regardless of `flushDiskType`.
    Dledger,
    Unknown,
}

/// Returns when these brokers flush messages. The result is `Sync` only if every `flushDiskType` entry says so.
pub(super) fn flush_mode(brokers: &Brokers) -> FlushMode {
    let mut types = config_values(brokers, "flushDiskType").peekable();
    if brokers.has_mode(Mode::Dledger) {
        FlushMode::Dledger
    } else if brokers.config.is_err() {
        FlushMode::Unknown
    } else if types.peek().is_some() && types.all(|value| value == "SYNC_FLUSH") {
        let (marker, expected) = GUARD_MARKER;
        let replicas_flush = config_values(brokers, marker).any(|value| value == expected);
        if brokers.has_mode(Mode::Controller) && !replicas_flush { FlushMode::MasterOnly } else { FlushMode::Sync }
    } else {
        FlushMode::Async
    }
}

/// Returns the value of a config key in each known config file of the brokers.
fn config_values<'a>(brokers: &'a Brokers, key: &'a str) -> impl Iterator<Item = &'a str> {
    brokers.config.iter().flatten().filter(move |entry| entry.key.value == key).map(|entry| entry.value.trim())
}

/// Returns true if at least one known config file of the brokers sets `key` to `true`.
pub(super) fn is_key_enabled(brokers: &Brokers, key: &str) -> bool {
    config_values(brokers, key).any(|value| value.eq_ignore_ascii_case("true"))
}

/// Returns true if the brokers' RocketMQ version is known and satisfies `is_affected`.
fn runs_version(brokers: &Brokers, is_affected: fn(Version) -> bool) -> bool {
    brokers.version.as_ref().is_ok_and(|version| is_affected(version.value))
}

/// Returns the settings and RocketMQ bugs that make these brokers lose messages. A lint rule reports each of them.
pub(super) fn message_loss_defects(brokers: &Brokers) -> impl Iterator<Item = LossCause> + use<> {
    let has_replicas = brokers.has_mode(Mode::Controller) || brokers.has_mode(Mode::Replicated);
    let advertises_dns_name = brokers.advertised.as_deref() == Ok(&Advertised::Service);
    let never_replicates = brokers.has_mode(Mode::Controller)
        && advertises_dns_name
        && runs_version(brokers, |version| version.is_v5() && !version.replicates_with_long_addresses());
    let replicas_lose_topics = has_replicas && runs_version(brokers, Version::replicas_lose_topics);
    let has_dledger_bug = brokers.has_mode(Mode::Dledger) && runs_version(brokers, Version::dledger_loses_messages);
    let has_incomplete_replicas =
        has_replicas && (is_key_enabled(brokers, "duplicationEnable") || is_key_enabled(brokers, "syncFromLastFile"));
    let candidates = [
        (LossCause::EphemeralStore, brokers.store.as_deref() == Ok(&PersistenceType::EmptyDir)),
        (LossCause::DledgerRecovery, has_dledger_bug),
        (LossCause::ReplicationDefect, never_replicates || replicas_lose_topics),
        (LossCause::IncompleteReplicas, has_incomplete_replicas),
    ];
    candidates.into_iter().filter(|(_, applies)| *applies).map(|(cause, _)| cause)
}
