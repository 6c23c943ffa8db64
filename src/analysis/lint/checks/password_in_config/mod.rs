//! A password among the keys of broker.conf, which lie in a `ConfigMap`.
//!
//! Sources:
//! - Kubernetes documentation, "ConfigMaps": they are not meant for confidential data.

use super::{Check, Rule};
use crate::cluster::model::{Model, Road};
use crate::cluster::{Cluster, ConfigEntry};
use crate::diagnostic::{Code, Diagnostic, Diagnostics, say};
use crate::values::schema::without_secrets;
use crate::yaml::Node;

pub(super) const CHECK: Check =
    Check { code: Code { number: 702, name: "password-in-config" }, rule: Rule::Both(run, run_unchecked) };

/// Keys that accounts make needless.
const OF_ACCOUNTS: [&str; 2] = ["initAuthenticationUser", "innerClientAuthenticationCredentials"];

fn run(model: &Model, diagnostics: &mut Diagnostics) {
    let config = model.brokers.iter().filter_map(|brokers| brokers.config.as_ref().ok()).flatten();
    config.filter_map(|entry| finding(model.road, entry)).for_each(|found| diagnostics.push(found));
}

fn run_unchecked(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let config = cluster.brokers.config_unchecked.iter();
    config.filter_map(|entry| finding(Road::Values, entry)).for_each(|found| diagnostics.push(found));
}

/// Returns what to say of a line with a password.
///
/// **Invariant:** the value is in no part of the finding.
pub(crate) fn finding(road: Road, entry: &ConfigEntry) -> Option<Diagnostic> {
    let key = entry.key.escape_debug();
    let help = match road {
        Road::Manifests => "keep the whole file in a Secret, and mount that instead of the ConfigMap",
        Road::Values if OF_ACCOUNTS.contains(&entry.key.as_str()) => {
            "take it out, and set `acl.enabled: true` and `acl.adminSecret`: the password then comes from a Secret"
        }
        Road::Values => {
            "write this line into the key `broker.conf` of a Secret, and set `broker.configSecret` to its name"
        }
    };
    is_secret(&entry.key, &entry.value).then(|| {
        entry
            .key
            .warning(CHECK.code, say!("`{}` holds a password in plain text", key))
            .note("it lies in a ConfigMap, which more people may read than Secrets, and in Git if the manifests do")
            .help(help)
    })
}

/// Returns true when what `rmq` shows of this value is not the value.
fn is_secret(key: &str, value: &str) -> bool {
    let node = Node::generated(value);
    let is_switch = ["true", "false", ""].iter().any(|word| value.trim().eq_ignore_ascii_case(word));
    !is_switch && without_secrets(key, &node).value != node.value
}
