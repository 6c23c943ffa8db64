//! A config line that RocketMQ parses differently than its author intended, such as one with an inline comment.

use super::{
    Check, Rule, ServerConfig, Suppression, broker_address, broker_name_clash, broker_value_type, member_address,
    name_server_address,
};
use crate::cluster::{ConfigEntry, Role};
use crate::diagnostic::{Code, Diagnostic, Severity, msg};
use crate::lint::settings::{Completeness, JsonSyntaxError};
use crate::lint::shared::config_keys::newest_key_definition;
use crate::rocketmq::keys::{ConfigFile, Table};
use crate::yaml::typo;

pub(crate) const CODE: Code = Code { number: 325, name: "config-line" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[
        Check::Line(check_trailing_space),
        Check::Line(check_value_text),
        Check::Line(check_duplicate_key),
        Check::File(check_json),
    ],
    suppresses: &[
        Suppression::AtLocation(name_server_address::CODE),
        Suppression::AtLocation(broker_value_type::CODE),
        Suppression::AtLocation(broker_name_clash::CODE),
        Suppression::AtLocation(member_address::CODE),
        Suppression::AtLocation(broker_address::CODE),
    ],
};

/// The prefixes of shell and template placeholders.
const PLACEHOLDER_PREFIXES: [&str; 2] = ["$", "{{"];

/// Straight quotes, and the typographic quotes that word processors and input methods substitute.
const QUOTES: [char; 14] = ['"', '\'', '“', '”', '„', '‘', '’', '‚', '«', '»', '「', '」', '＂', '＇'];

/// Reports trailing whitespace in a value if the RocketMQ version is unknown. For a known version, the
/// `broker-value-type` rule decides whether the whitespace is trimmed.
fn check_trailing_space(config: &ServerConfig, entry: &ConfigEntry) -> Option<Diagnostic> {
    let is_name_or_path = ["brokerName", "brokerClusterName", "brokerIP1"].contains(&entry.key.as_str())
        || entry.key.starts_with("storePath");
    let has_trailing_space = entry.value.ends_with([' ', '\t']) && !entry.value.trim().is_empty();
    (config.version.is_none() && is_name_or_path && has_trailing_space).then(|| {
        let message = msg!("before RocketMQ 5.2.0, trailing whitespace is part of the value of `{}`", entry.key.value);
        entry.value.info(CODE, message).help("remove the whitespace")
    })
}

/// Reports stray text in a config value, such as a comment, quotes or a second key. The finding never quotes the value,
/// which can be a password.
fn check_value_text(config: &ServerConfig, entry: &ConfigEntry) -> Option<Diagnostic> {
    let (key, value) = (entry.key.as_str(), entry.value.as_str());
    if matches!(config.completeness, Completeness::Scripted(_))
        || config.role == Role::Proxy
        || value.starts_with("{\"")
    {
        return None;
    }
    // A line without a valid key is reported by `unknown-broker-key`.
    if !key.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(&byte)) {
        return None;
    }
    let has_comment = [" #", "\t#", " //"].iter().any(|marker| value.contains(marker));
    if let Some(finding) = check_keys_in_value(config, entry, has_comment) {
        return Some(finding);
    }
    let is_quoted = value.trim_end().strip_prefix(QUOTES).is_some_and(|rest| rest.ends_with(QUOTES));
    let is_broker_ip = key == "brokerIP1";
    // Quotes in the name server list are reported by `name-server-address`.
    let is_name_server_list = key == "namesrvAddr";
    // A value that is invalid for its type is reported by `broker-value-type`.
    let is_valid_for_type = || {
        newest_key_definition(config.file_kind(), key).is_none_or(|definition| {
            broker_value_type::check_config_value(&definition, &entry.value, config.version).is_none()
        })
    };
    let stray_text_severity = if is_broker_ip { Severity::Error } else { Severity::Warning };
    let (severity, message, help) = if PLACEHOLDER_PREFIXES.iter().any(|opening| value.contains(opening)) {
        (
            Severity::Error,
            msg!("the value of `{}` contains a variable or a command, which RocketMQ does not expand", key),
            "use a literal value, or generate the file with a script at Pod startup",
        )
    } else if is_broker_ip && value.contains(['\n', '\r']) {
        (Severity::Error, msg!("the value of `{}` contains a line break", key), "keep only the address")
    } else if has_comment {
        (
            stray_text_severity,
            msg!("the comment is part of the value of `{}`: RocketMQ has no inline comments", key),
            "move the comment to its own line, starting with `#`",
        )
    } else if is_quoted && !is_name_server_list && (value.starts_with('"') || is_valid_for_type()) {
        (stray_text_severity, msg!("the quotes are part of the value of `{}`", key), "remove the quotes")
    } else if value.contains(typo::is_invisible) && is_valid_for_type() {
        (
            stray_text_severity,
            msg!("the value of `{}` contains an invisible character, such as a no-break space", key),
            "delete the value and type it again",
        )
    } else {
        return None;
    };
    Some(entry.value.finding(severity, CODE, message).help(help))
}

/// Reports a value that contains further `key=value` settings, which belong on lines of their own.
fn check_keys_in_value(config: &ServerConfig, entry: &ConfigEntry, has_comment: bool) -> Option<Diagnostic> {
    let (key, value) = (entry.key.as_str(), entry.value.as_str());
    let is_broker_key = |name: &&str| Table::all().any(|table| table.key(ConfigFile::Broker, name).is_some());
    let assignments = value.split(' ').skip(1).filter_map(|token| token.split_once('='));
    let mut embedded_keys = assignments.map(|(name, _)| name).filter(is_broker_key);
    let embedded_key = embedded_keys.next()?;
    // The YAML block style `>` folds the whole file into one line.
    let is_folded = config.entries.len() == 1 && embedded_keys.next().is_some();
    if is_folded {
        let message =
            msg!("the file is folded into one line: only `{}` is set, and the rest of the file becomes its value", key);
        return Some(entry.value.error(CODE, message).help("replace `>` with `|` after the file name"));
    }
    // The setting may be part of the comment, which `check_value_text` reports.
    if has_comment {
        return None;
    }
    let message = msg!("`{}` is ignored: it is part of the value of `{}`", embedded_key, key);
    Some(entry.value.error(CODE, message).help("put each key on its own line"))
}

/// Reports a key that is set twice. Skips configs that are not fully known: per-Pod files may set different values.
fn check_duplicate_key(config: &ServerConfig, entry: &ConfigEntry) -> Option<Diagnostic> {
    if !config.is_complete() {
        return None;
    }
    // `get` returns the last entry with this key, which is the one that takes effect.
    let last = config.get(&entry.key).filter(|last| last.value.as_str() != entry.value.as_str())?;
    let finding = last.value.warning(CODE, msg!("duplicate key `{}`: only this line takes effect", entry.key.value));
    Some(finding.help("remove one of them").label(entry.value.location, "this line is overridden"))
}

/// Reports invalid JSON in a proxy config. Only truncation is an error, because the proxy's parser tolerates some
/// invalid syntax, such as comments.
fn check_json(config: &ServerConfig) -> Option<Diagnostic> {
    if config.role != Role::Proxy {
        return None;
    }
    let JsonSyntaxError { location, is_truncated } = config.json_error?;
    let finding = if is_truncated {
        Diagnostic::error(CODE, "the proxy exits at startup: the JSON in its config file is incomplete")
    } else {
        Diagnostic::warning(CODE, "the proxy's config file is not valid JSON, so its keys are not checked")
    };
    Some(finding.at(location).help("check the quotes, commas and braces, and remove any comments"))
}
