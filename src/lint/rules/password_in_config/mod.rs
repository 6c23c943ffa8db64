//! A plain-text password in a `ConfigMap`.
//!
//! Sources:
//! - Kubernetes documentation, "ConfigMaps": they are not meant for confidential data.

use super::{Check, LintContext, ModelCheck, Rule};
use crate::cluster::model::{Model, ModelSource};
use crate::cluster::{Cluster, ConfigEntry, Role};
use crate::diagnostic::{Code, Diagnostic, Diagnostics, msg};
use crate::discovery::is_rendered_by_rmq;
use crate::discovery::server::has_placeholder;
use crate::load::kind::{SECRET_KEY_VARIABLE, is_acl_file};
use crate::values::schema::without_secrets;
use crate::yaml::Node;

pub(crate) const CODE: Code = Code { number: 702, name: "password-in-config" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: true,
    model_check: Some(ModelCheck::Both(check_model, check_unchecked_config)),
    manifest_checks: &[Check::Global(check_config_maps)],
    suppresses: &[],
};

/// The broker.conf keys that hold ACL credentials. With `acl.enabled`, the credentials come from a Secret instead.
const ACL_KEYS: [&str; 2] = ["initAuthenticationUser", "innerClientAuthenticationCredentials"];

/// Reports passwords in the brokers' config. `model.source` is the input kind: values or manifests.
fn check_model(model: &Model, diagnostics: &mut Diagnostics) {
    let config = model.brokers.iter().filter_map(|brokers| brokers.config.as_ref().ok()).flatten();
    config.filter_map(|entry| check_entry(model.source, entry)).for_each(|finding| diagnostics.push(finding));
}

/// Reports passwords in the values field `broker.configUnchecked`.
fn check_unchecked_config(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let config = cluster.brokers.config_unchecked.iter();
    config.filter_map(|entry| check_entry(ModelSource::Values, entry)).for_each(|finding| diagnostics.push(finding));
}

/// Reports a config line that contains a password.
///
/// **Invariant:** the finding never contains the value.
fn check_entry(source: ModelSource, entry: &ConfigEntry) -> Option<Diagnostic> {
    let key = entry.key.escape_debug();
    let help = match source {
        ModelSource::Manifests => "move the whole file to a Secret, and mount it instead of the ConfigMap",
        ModelSource::Values if ACL_KEYS.contains(&entry.key.as_str()) => {
            "remove the key, and use `acl`, which reads the password from a Secret"
        }
        ModelSource::Values => {
            "move this line to the `broker.conf` key of a Secret, and set `broker.configSecret` to the Secret's name"
        }
    };
    is_secret(&entry.key, &entry.value).then(|| {
        entry
            .key
            .warning(CODE, msg!("`{}` contains a plain-text password", key))
            .note(
                "it is stored in a ConfigMap, which is more widely readable than a Secret, and in Git if you commit \
                 the manifests",
            )
            .help(help)
    })
}

/// Returns true if `rmq` would redact this value in its output.
fn is_secret(key: &str, value: &str) -> bool {
    let node = Node::generated(value);
    let is_boolean_or_empty = ["true", "false", ""].iter().any(|literal| value.trim().eq_ignore_ascii_case(literal));
    !is_boolean_or_empty && without_secrets(key, &node).value != node.value
}

/// Reports plain-text passwords in ConfigMap entries, such as ACL files and the dashboard's `users.properties`.
fn check_config_maps(context: &LintContext<'_>, findings: &mut Vec<Diagnostic>) {
    let mounted = context.inventory.config_maps.iter().flat_map(|map| {
        // In the `users.yml` that `rmq` renders, each `secretKey` is a reference to a Secret.
        let has_references = context.object(&map.place).is_some_and(is_rendered_by_rmq);
        map.entries.iter().filter(move |file| !(has_references && file.key == "users.yml"))
    });
    let unmounted = context
        .unmounted
        .iter()
        .flat_map(|config_map| &config_map.map.entries)
        .filter(|file| file.key == SECRET_KEY_VARIABLE || is_acl_file(&file.text));
    for file in mounted.chain(unmounted) {
        let has_dashboard_password =
            file.key == "users.properties" && file.settings().iter().any(|user| !has_placeholder(&user.value));
        let is_secret_key_variable = file.key == SECRET_KEY_VARIABLE && !file.text.trim().is_empty();
        if has_dashboard_password || is_secret_key_variable || file.text.lines().any(sets_literal_secret_key) {
            let message = msg!("`{}` contains a plain-text password", file.key);
            findings.push(file.text.warning(CODE, message).help("move the password to a Secret"));
        }
    }
    let proxy_configs = context.servers_with_role(Role::Proxy).map(|server| &server.config);
    let unmounted_configs = context.unmounted.iter().flat_map(|config_map| &config_map.files);
    let config_entries = proxy_configs.chain(unmounted_configs).flat_map(|file| file.iter());
    findings.extend(config_entries.filter_map(|entry| check_entry(ModelSource::Manifests, entry)));
}

/// Returns true for a line such as `- secretKey: VALUE` or `rocketmq.config.secretKey=VALUE` with a literal value.
fn sets_literal_secret_key(line: &str) -> bool {
    let setting = line.trim_start_matches([' ', '-']).trim_start_matches("rocketmq.config.");
    let Some(value) = setting.strip_prefix("secretKey") else { return false };
    let is_empty = value.trim_matches([' ', ':', '=', '"', '\'', '\r']).is_empty();
    !is_empty && !has_placeholder(value)
}
