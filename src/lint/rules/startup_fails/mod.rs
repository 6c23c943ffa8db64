//! A config value or a JVM option with which a server exits at startup.
//!
//! Source: a RocketMQ 5.5.0 broker on Java 8, started with examples of each kind of config value.

mod jvm_options;

use std::net::IpAddr;

use super::{ModelCheck, Rule};
use crate::cluster::{Cluster, ConfigEntry};
use crate::diagnostic::{Code, Diagnostics, Message, msg};
use crate::rocketmq::delay_levels::longest_delay_seconds;
use crate::rocketmq::keys::ConfigFile;
use crate::values::derived_keys::{CONFIG_SECTIONS, section_key, source_field};

pub(crate) const CODE: Code = Code { number: 344, name: "startup-fails" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Values(check_values, "another chart's start script or image can change any setting")),
    manifest_checks: &[],
    suppresses: &[],
};

/// The ends of the keys that size a `ThreadPoolExecutor` or its queue, which must not be empty.
const POOL_KEY_ENDS: [&str; 4] = ["ThreadPoolNums", "PoolQueueCapacity", "ThreadQueueCapacity", "serverWorkerThreads"];

/// These pools are created only for a feature that is off by default.
const OPTIONAL_POOLS: [&str; 3] =
    ["recoverThreadPoolNums", "batchDispatchRequestThreadPoolNums", "loadBalanceProcessorThreadPoolNums"];

/// Other numbers that a broker needs to be positive.
const POSITIVE_KEYS: [&str; 2] = ["cleanResourceInterval", "flushConsumerOffsetInterval"];

fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    for (_, file) in CONFIG_SECTIONS {
        for entry in cluster.config_entries(file) {
            let is_read =
                section_key(cluster.keys.table, file, &entry.key).is_some() && source_field(file, &entry.key).is_none();
            if is_read && let Some(help) = find_fix(cluster, file, &entry) {
                let message = msg!("the server exits at startup, because it cannot use the value of `{}`", *entry.key);
                diagnostics.push(entry.value.error(CODE, message).help(help));
            }
        }
    }
    jvm_options::check(cluster, diagnostics);
}

/// Returns how to correct a value, or `None` if the server starts with it.
fn find_fix(cluster: &Cluster, file: ConfigFile, entry: &ConfigEntry) -> Option<Message> {
    let key = entry.key.as_str();
    let value = entry.value.trim();
    match key {
        "messageDelayLevel" if longest_delay_seconds(value).is_none() => {
            Some(msg!("separate the levels by one space, and end each with `s`, `m`, `h` or `d`, as in `1s 5m 2h`"))
        }
        "socksProxyConfig" if !value.is_empty() && !value.starts_with('{') => Some(msg!("use a JSON object")),
        "bindAddress" if cluster.external.is_on_host_network() => None,
        "bindAddress" if value.parse::<IpAddr>().is_ok_and(|ip| !ip.is_unspecified() && !ip.is_loopback()) => {
            Some(msg!("remove the key: a Pod has no fixed address, and `external.advertise` sets the advertised one"))
        }
        _ if must_be_positive(file, key) && value.parse::<i64>().is_ok_and(|number| number <= 0) => {
            Some(msg!("use a positive integer, or remove the key"))
        }
        _ => None,
    }
}

fn must_be_positive(file: ConfigFile, key: &str) -> bool {
    // A proxy replaces a pool size of 0 in some pools.
    let is_pool = file != ConfigFile::Proxy && POOL_KEY_ENDS.iter().any(|end| key.ends_with(end));
    (is_pool && !OPTIONAL_POOLS.contains(&key)) || POSITIVE_KEYS.contains(&key)
}
